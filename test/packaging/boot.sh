#!/bin/sh
# Boots the systemd of the Debian in ROOT, which may be this host's /: boot.sh ROOT
# What is written goes to memory, and is gone when it ends.
set -eu
# Its other users have to enter / as well.
umask 022
root=$1

if [ "${2-}" != inside ]; then
  groups=$(awk '$3 == "cgroup2" { print $2; exit }' /proc/self/mounts)
  # Only those of systems that have ended, because a running systemd has empty groups too.
  for group in "$groups"/votequorum-exporter-*; do
    [ -d "/proc/${group##*-}" ] || find "$group" -depth -type d -exec rmdir {} + 2>/dev/null || true
  done
  mkdir "$groups/votequorum-exporter-$$"
  echo $$ >"$groups/votequorum-exporter-$$/cgroup.procs"
  exec unshare --mount --pid --fork --cgroup --kill-child sh "$0" "$root" inside
fi

mount --make-rprivate /
mount -t tmpfs disk /mnt
mkdir /mnt/upper /mnt/work /mnt/root
mount -t overlay disk -o "lowerdir=$root,upperdir=/mnt/upper,workdir=/mnt/work" /mnt/root
cd /mnt/root
mount -t proc proc proc
mount --bind proc/sys proc/sys
mount -o remount,bind,ro proc/sys
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount --rbind /dev dev
mount -t tmpfs memory dev/shm
mount -t tmpfs memory run
mount -t tmpfs memory tmp
mount -t tmpfs memory var/tmp
# Only what a test starts: no services of the host, no login on its terminals, no packages from elsewhere.
rm -rf usr/sbin/policy-rc.d etc/systemd/system/*.wants etc/apt/sources.list etc/apt/sources.list.d/*
# A setting of the host, such as force-confold, could hide a question that dpkg asks our users.
rm -f etc/dpkg/dpkg.cfg.d/*
ln -sf /dev/null etc/systemd/system/getty.target
# A container's /etc/hosts is a mount, which the overlay does not show, and debootstrap writes none.
grep -qsw localhost etc/hosts || echo '127.0.0.1 localhost' >>etc/hosts
mkdir old
pivot_root . old
cd /
umount -l /old
rmdir /old
exec env -i container=other PATH=/usr/sbin:/usr/bin /lib/systemd/systemd --show-status=no --log-target=null
