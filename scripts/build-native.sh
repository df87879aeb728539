#!/bin/sh
# Builds the native addons in native/build/Release, or with --debug in native/build/Debug for the sanitizers.
# npm runs it as well, on the machine where the package is installed.
set -eu
cd "$(dirname "$0")/.."

missing=
for tool in g++ make python3; do
  command -v $tool >/dev/null || missing="$missing $tool"
done
for header in votequorum.h cmap.h; do
  [ -e "/usr/include/corosync/$header" ] || missing="$missing corosync/$header"
done
[ -z "$missing" ] || {
  cat >&2 <<END
error: cannot compile the addons for corosync, because this is missing:$missing
Install these packages, then try again:
  Debian, Ubuntu, Proxmox VE: g++ make python3 libvotequorum-dev libcmap-dev
  RHEL, AlmaLinux, Rocky Linux: gcc-c++ make python3 corosynclib-devel
  SLES, openSUSE: gcc-c++ make python3 corosync-devel (libcorosync-devel for corosync 2)
END
  exit 1
}

# Node.js' own headers if it brought them, so that nothing is downloaded.
prefix=$(node -p 'path.dirname(path.dirname(fs.realpathSync(process.execPath)))')
[ ! -e "$prefix/include/node/node_api.h" ] || set -- "$@" --nodedir="$prefix"
# In a package, which has no tests: warnings of a newer compiler must not stop the installation.
[ -e test ] || export CXXFLAGS="${CXXFLAGS-} -Wno-error"

mkdir -p build
log=build/native.log
# Tests build as well, side by side.
exec 9>build/.lock
flock 9
# An installed package has no node-gyp, but npm brings its own.
PATH=$PWD/node_modules/.bin:$PATH node-gyp -C native configure build -j 2 "$@" >$log 2>&1 || {
  cat $log >&2
  exit 1
}
