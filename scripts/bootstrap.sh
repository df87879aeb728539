#!/bin/sh
# Installs what is missing and builds: bootstrap.sh [--try] STAGE
# The stages are none, run, lab, monitoring and test-all (each with those before it), modes, bench, package and debian.
# With --try it goes on without system packages and native addons that it cannot get.
set -eu
cd "$(dirname "$0")/.."

warn() {
  echo "warning: $*" >&2
}

fail() {
  echo "error: $*" >&2
  exit 1
}

without=fail
if [ "${1-}" = --try ]; then
  without=warn
  shift
fi

packages='g++ make python3 libvotequorum-dev libcmap-dev'
lab='corosync corosync-qnetd corosync-qdevice iproute2 nftables'
monitoring='prometheus prometheus-alertmanager systemd-journal-remote openssl'
pacemaker='pacemaker pacemaker-cli-utils iputils-ping'
packaging='git rpm binutils dpkg-dev apt-utils createrepo-c gnupg'
# Tests install our .deb on a copy of this host. It depends on the package nodejs, even if another Node.js runs the tests.
all="$packaging nodejs clang-format shellcheck lintian chromium fonts-dejavu-core systemd-sysv curl jq wget debootstrap podman docker-compose crun $pacemaker victoria-metrics python3-aiosmtpd apache2-utils"
case "${1-}" in
  none) packages= ;;
  debian) packages=debootstrap ;;
  run) ;;
  lab) packages="$packages $lab" ;;
  modes) packages="$packages $lab $pacemaker" ;;
  monitoring) packages="$packages $lab $monitoring" ;;
  bench) packages="$packages $lab $monitoring curl prometheus-hacluster-exporter" ;;
  package) packages="$packages $packaging" ;;
  test-all) packages="$packages $lab $monitoring $all" ;;
  *) fail "bootstrap.sh '${1-}': expected none, run, lab, monitoring, test-all, modes, bench, package or debian" ;;
esac

node -e 'const [a, b] = process.versions.node.split(".").map(Number); process.exit(a > 20 || (a === 20 && b >= 19) ? 0 : 1)' ||
  fail "Node.js $(node -v) is too old: 20.19 or newer is needed"

# Prints the links that enable a unit or a SysV service.
enabled_links() {
  for scope in /etc/systemd/system /etc/systemd/user; do
    for link in "$scope"/* "$scope"/*.wants/* "$scope"/*.requires/*; do
      # A removed package leaves its links behind. They enable nothing, unless the host has its own unit of that name.
      if [ -L "$link" ] && { [ -f "$link" ] || [ -f "$scope/${link##*/}" ]; }; then printf '%s\n' "$link"; fi
    done
  done
  find /etc/rc?.d -type l -name 'S*' -executable 2>/dev/null || true
}

# Turns links into what they enable. That leaves out which target wants a unit and in which order a service starts,
# because an upgrade may change those for one that is already enabled.
units_of_links() {
  sed -E 's,[^/]+\.(wants|requires)/,*/,; s,(/rc.\.d/S)[0-9]{2},\1,'
}

# Disables what is not in the given output of units_of_links. "systemctl disable" and "update-rc.d disable" would also
# disable units that were enabled before: those under Also=, and the host's own unit with the name of a SysV script.
disable_all_but() {
  enabled_links | while read -r link; do
    printf '%s\n' "$link" | units_of_links | grep -qvxF "$1" || continue
    case $link in
      # An upgrade would create missing SysV links again, but it keeps those that stop a service.
      /etc/rc?.d/*) mv "$link" "${link%/*}/K${link##*/S}" ;;
      # deb-systemd-helper has recorded this link, so an upgrade takes its absence for the administrator's choice.
      *) rm -f "$link" ;;
    esac
  done
  systemctl daemon-reload 2>/dev/null || true
}

install_packages() {
  # Their daemons must not start on this host: they are for private clusters. Packages start them with these two programs,
  # which do nothing in the PATH that dpkg gets. Unlike a policy-rc.d, that cannot outlast an interruption.
  stubs=$PWD/build/no-daemons
  mkdir -p "$stubs"
  ln -sf /bin/true "$stubs/invoke-rc.d"
  ln -sf /bin/true "$stubs/deb-systemd-invoke"
  export DEBIAN_FRONTEND=noninteractive
  # An update also fails because of a repository that is not needed.
  apt-get update -qq >build/apt.log 2>&1 || true
  # If the terminal is closed, apt finishes its work. If apt is terminated, the units are still disabled below.
  trap '' HUP
  trap : TERM
  enabled_before=$(enabled_links | units_of_links)
  status=0
  # shellcheck disable=SC2086 # a list of words
  apt-get install -y -qq --no-install-recommends -o "DPkg::Path=$stubs:/usr/sbin:/usr/bin:/sbin:/bin" $missing \
    >>build/apt.log 2>&1 || status=$?
  # Nor may the daemons start at the next boot.
  disable_all_but "$enabled_before"
  [ $status -eq 0 ] ||
    $without "apt-get failed, see build/apt.log. To try again: apt-get install --no-install-recommends$missing"
}

mkdir -p build
installing=
if command -v dpkg-query >/dev/null; then
  missing=
  for package in $packages; do
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing="$missing $package"
  done
  if [ -n "$missing" ] && [ "$(id -u)" -ne 0 ]; then
    $without "Debian packages are missing. As root: apt-get install --no-install-recommends$missing"
  elif [ -n "$missing" ]; then
    echo "==> installing Debian packages:$missing" >&2
    install_packages &
    installing=$!
    # Otherwise apt would go on, and stand in the way of the next try, when npm fails.
    trap wait EXIT
  fi
fi

if [ -n "$(find package-lock.json -newer node_modules/.package-lock.json 2>&1)" ]; then
  echo '==> installing npm packages' >&2
  npm ci --ignore-scripts --no-progress --loglevel=error >&2
  touch node_modules/.package-lock.json
fi
[ -z "$installing" ] || wait "$installing"

if [ $without = fail ]; then
  [ "$1" = none ] || [ "$1" = debian ] || sh scripts/build-native.sh
elif ! sh scripts/build-native.sh 2>build/addons.log; then
  # An addon of older sources must not stand in.
  rm -f native/build/Release/*.node
  warn 'cannot build the native addons: build/addons.log says what to do'
fi
if [ -n "$(find src docs README.md scripts/docs.ts -newer dist/main.js 2>&1)" ]; then
  echo '==> compiling' >&2
  npm run --silent build:ts
fi
