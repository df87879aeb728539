# Packs the tree that scripts/package.sh has made, which defines the macros tree, packaging, homepage, version and revision.
Name:           votequorum-exporter
Version:        %{version}
Release:        %{revision}
Summary:        Prometheus exporter and alerting sidecar for corosync's votequorum
License:        Apache-2.0 AND MIT AND MIT-0 AND BSD-3-Clause AND ISC
URL:            %{homepage}
# SUSE names the package after the version.
Requires:       (nodejs(engine) >= 18.19 or nodejs20 or nodejs22 or nodejs24)
Requires:       /usr/bin/node
Requires(pre):  /usr/bin/systemd-sysusers
Suggests:       corosync

%global debug_package %{nil}
%global __os_install_post %{nil}
%global __provides_exclude_from ^/usr/lib/votequorum-exporter/
%global __requires_exclude_from ^/usr/lib/votequorum-exporter/node_modules/

%description
Runs beside corosync on every node of a high-availability cluster and serves
quorum, votes, quorum device, membership and links to Prometheus.

Changes between two scrapes are counted, the counters survive restarts and
fencing, and a loss of quorum is sent to Alertmanager at once.

It runs as its own user and only reads.

%install
cp -a %{tree}/. %{buildroot}/
install -D -m 644 %{packaging}/%{name}.default %{buildroot}/etc/sysconfig/%{name}
# The manual names the file of the .deb. As a second file, it would be overridden by the one in /etc/sysconfig.
mkdir %{buildroot}/etc/default
ln -s ../sysconfig/%{name} %{buildroot}/etc/default/%{name}

%post
systemd-sysusers /usr/lib/sysusers.d/%{name}.conf
# Not in the list of files, because its group does not exist before this script has run.
config=/etc/%{name}/config.yml
if [ ! -e $config ] && [ ! -L $config ]; then
  install -m 640 -g %{name} /usr/lib/%{name}/packaging/config.yml $config
fi
systemctl daemon-reload >/dev/null 2>&1 || :
if [ "$1" -eq 1 ]; then
  systemctl preset %{name}.service %{name}-qnetd.service >/dev/null 2>&1 || :
fi

%preun
# 0: removed, 1: upgraded
if [ "$1" -eq 0 ]; then
  systemctl disable --now %{name}.service %{name}-qnetd.service >/dev/null 2>&1 || :
  # Whoever gets this user's number next must not inherit its access to corosync.
  timeout 5 corosync-cmapctl -d "uidgid.uid.$(id -u %{name})" >/dev/null 2>&1 || :
fi

%postun
systemctl daemon-reload >/dev/null 2>&1 || :
if [ "$1" -ge 1 ]; then
  systemctl try-restart %{name}.service %{name}-qnetd.service >/dev/null 2>&1 || :
fi

%files
%config(noreplace) /etc/default/%{name}
%config(noreplace) /etc/sysconfig/%{name}
%dir /etc/%{name}
%doc /usr/share/doc/%{name}
%doc /usr/share/man/man1/%{name}.1.gz
/usr/bin/%{name}
/usr/lib/%{name}
/usr/lib/systemd/system/*
/usr/lib/sysusers.d/%{name}.conf
/usr/share/%{name}
