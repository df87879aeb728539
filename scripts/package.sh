#!/bin/sh
# Makes a .deb, an .rpm, their SBOM and checksums in build/packages, for this machine's architecture: package.sh [REVISION]
set -eu
cd "$(dirname "$0")/.."
name=votequorum-exporter

sh scripts/bootstrap.sh package
# dpkg-shlibdeps expects the folder of a source package, and would warn of each function that Node.js provides.
mkdir -p build/deb/debian
touch build/deb/debian/control
libraries=$(cd build/deb && dpkg-shlibdeps --warnings=0 -O ../../native/build/Release/*.node)
libraries=${libraries#shlibs:Depends=}
distributions=$(node --import tsx scripts/distributions.ts "$libraries" native/build/Release/*.node)

# The number of commits comes first, so that each commit has a higher version than the one before.
version=$(node -p 'require("./package.json").version')
homepage=$(node -p 'require("./package.json").homepage')
architecture=$(dpkg --print-architecture)
revision=${1-0}
if [ $# -eq 0 ] && git rev-parse --quiet --verify HEAD >/dev/null 2>&1; then
  revision=$(git rev-list --count HEAD).$(git log -1 --format=%cd.%h --date=format:%Y%m%d)
fi

umask 022
tree=$PWD/build/package lib=$PWD/build/package/usr/lib/$name
rm -rf "$tree"
mkdir -p "$lib/native/build/Release" "$lib/packaging" "$tree/usr/bin" \
  "$tree/usr/lib/systemd/system/corosync.service.wants" "$tree/usr/lib/sysusers.d" \
  "$tree/usr/share/$name" "$tree/usr/share/doc/$name" "$tree/usr/share/man/man1" "$tree/etc/$name"

# The program, its addons and its dependencies, without their tests and what only a compiler reads.
cp -R dist package.json package-lock.json .npmrc "$lib/"
for addon in native/build/Release/*.node; do
  strip --strip-unneeded -o "$lib/$addon" "$addon"
done
(
  cd "$lib"
  npm ci --omit=dev --omit=optional --omit=peer --ignore-scripts --no-progress --loglevel=error >&2
  echo "$revision" >dist/revision
  rm -r package-lock.json .npmrc node_modules/.package-lock.json node_modules/.bin
  find . \( -name '*.map' -o -name '*.ts' -o -name '*.cts' -o -name '*.mts' \) -delete
  rm -rf node_modules/*/test node_modules/*/docs node_modules/nodemailer/dist/cjs node_modules/re2js/build/index.cjs node_modules/re2js/build/index.umd.js
  # The dependencies also ship the settings of their own tools, their docs and their commands. Their licences must stay.
  find node_modules -mindepth 1 -name '.*' -prune -exec rm -r {} +
  find node_modules -type f \( -name '*.md' -o -name '*.markdown' -o -name '*.html' -o -name '*.sh' \) \
    ! -iname 'licen[cs]e*' ! -iname 'notice*' -delete
  rm -rf node_modules/bcryptjs/bin node_modules/pino/bin.js node_modules/yaml/bin.mjs
  find . -type f -exec chmod 644 {} +
)

cp packaging/*.service "$tree/usr/lib/systemd/system/"
ln -s ../$name-uidgid-corosync.service "$tree/usr/lib/systemd/system/corosync.service.wants/"
cp packaging/$name.sysusers "$tree/usr/lib/sysusers.d/$name.conf"
cp -R alerts/*.yml alerts/minimal dashboards/*.json "$tree/usr/share/$name/"
cp -R README.md CHANGELOG.md LICENSE docs "$tree/usr/share/doc/$name/"
node dist/main.js --help-man >"$tree/usr/share/man/man1/$name.1"
gzip -9n "$tree/usr/share/man/man1/$name.1"
sed "s|@HOMEPAGE@|$homepage|" packaging/copyright >"$tree/usr/share/doc/$name/copyright"
rm -r "$tree/usr/share/doc/$name/docs/images"
# Links of the docs, such as ../alerts/votequorum.rules.yml, lead there as well.
ln -s ../../$name "$tree/usr/share/doc/$name/alerts"
ln -s ../../$name "$tree/usr/share/doc/$name/dashboards"
# The Node.js that the package depends on, whatever else is in the PATH.
sed 's|^exec node|exec /usr/bin/node|' packaging/start.sh >"$lib/packaging/start.sh"
cp packaging/back-off.sh packaging/config.yml "$lib/packaging/"
chmod 755 "$lib"/packaging/*.sh
ln -s ../lib/$name/packaging/start.sh "$tree/usr/bin/$name"
# The modes of the checkout may be stricter.
chmod -R u=rwX,go=rX "$tree"

rm -rf build/packages
mkdir build/packages
rpmbuild -bb --quiet packaging/$name.spec --define "_topdir $PWD/build/rpm" --define "_rpmdir $PWD/build/packages" \
  --define "_build_name_fmt %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm" --define '_build_id_links none' \
  --define "tree $tree" --define "packaging $PWD/packaging" --define "homepage $homepage" \
  --define "version $version" --define "revision $revision"

# postinst copies this file to /etc/default.
install -m 644 packaging/$name.default "$lib/packaging/"
# molly-guard is a Debian package.
install -D packaging/molly-guard "$tree/etc/molly-guard/run.d/40-$name"
# Debian's policy requires this file of every package.
gzip -9n >"$tree/usr/share/doc/$name/changelog.Debian.gz" <<END
$name ($version-$revision) stable; urgency=medium

  * CHANGELOG.md in this folder lists the changes.

 -- $(sed -n 's/^Maintainer: //p' packaging/deb/control)  $(date -R)
END
mkdir "$tree/DEBIAN"
echo /etc/molly-guard/run.d/40-$name >"$tree/DEBIAN/conffiles"
install packaging/deb/p* "$tree/DEBIAN/"
sed -e "s/@VERSION@/$version-$revision/" -e "s|@HOMEPAGE@|$homepage|" -e "s/@ARCHITECTURE@/$architecture/" \
  -e "s/@SIZE@/$(du -sk "$tree" | cut -f 1)/" -e "s/@LIBRARIES@/$libraries/" \
  packaging/deb/control >"$tree/DEBIAN/control"
dpkg-deb --root-owner-group -Zxz --build "$tree" build/packages

# A release has the files of several architectures in one folder.
node --import tsx scripts/sbom.ts "$lib" "$version-$revision" >"build/packages/${name}_$version-${revision}_$architecture.cdx.json"
(cd build/packages && sha256sum $name* >"sha256sums-$architecture.txt")
echo "$distributions"
