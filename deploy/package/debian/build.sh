#!/bin/sh
# Makes a binary package of what make installs: build.sh FOLDER VERSION MAINTAINER comity|comity-sink, called by `make deb` and
# `make deb-sink` with MAKE and SOURCE_DATE_EPOCH. The same tree and compiler make the same package, byte for byte. Needs dpkg-dev; nothing of debhelper.
set -eu
umask 022
export LC_ALL=C SOURCE_DATE_EPOCH
# A package fits the libraries of one distribution, which its version names: 0.3.0~debian12 is older than 0.3.0~debian13.
# shellcheck disable=SC1091
distribution=$(. /etc/os-release && echo "${ID:-linux}${VERSION_ID:-}" | tr -cd 'a-z0-9.')
folder=$1 version=$2~$distribution maintainer=$3 name=$4
here=deploy/package/debian
[ "$name" = comity ] || here=deploy/package/sink
mkdir -p "$folder"
work=$(mktemp -d "$folder/work.XXXXXX")
trap 'rm -rf "$work"' EXIT
root=$work/root
architecture=$(dpkg --print-architecture)

$MAKE --no-print-directory "install${name#comity}" DESTDIR="$(cd "$work" && pwd)/root" PREFIX=/usr ZSHDIR=/usr/share/zsh/vendor-completions >"$work/log" 2>&1 || {
    cat "$work/log" >&2
    exit 1
}
# Unit files stand where all packages have them: /lib is /usr/lib on Debian 12, but dpkg knows the file by this name.
mkdir -p "$root/lib"
mv "$root/usr/lib/systemd" "$root/lib/systemd"
strip --remove-section=.comment --remove-section=.note "$root/usr/bin/$name"
doc=$root/usr/share/doc/$name
find "$root/usr/share/man" -type f -exec gzip -9n {} +

cp deploy/package/debian/copyright "$doc/copyright"
{
    printf '%s (%s) unstable; urgency=medium\n\n  * Release %s. /usr/share/doc/comity/CHANGELOG.md has the changes\n    and the steps of an upgrade.\n\n' "$name" "$version" "$version"
    printf ' -- %s  %s\n' "$maintainer" "$(date -u -R -d "@$SOURCE_DATE_EPOCH")"
} | gzip -9n >"$doc/changelog.gz"
mkdir -p "$root/DEBIAN"

# What the program links, with the versions that its symbols need.
mkdir -p "$work/debian"
cp "$root/usr/bin/$name" "$work/comity"
printf 'Source: comity\n\nPackage: comity\nArchitecture: any\n' >"$work/debian/control"
depends=$(cd "$work" && dpkg-shlibdeps -O --warnings=1 comity 2>shlibs) || { cat "$work/shlibs" >&2; exit 1; }
depends=${depends#shlibs:Depends=}
# Only the reader of files loads this library, and its package has another name in each Debian release.
qpdf=$(dpkg-query -W -f '${Depends}' libqpdf-dev | grep -o 'libqpdf[0-9][0-9a-z]*')

maintainer=$(printf %s "$maintainer" | sed 's,[\\/&],\\&,g')
sed -e "s/@VERSION@/$version/" -e "s/@ARCHITECTURE@/$architecture/" -e "s/@MAINTAINER@/$maintainer/" -e "s/@DEPENDS@/$depends/" \
    -e "s/@QPDF@/$qpdf/" -e "s/@SIZE@/$(du -k -s --apparent-size "$root" | cut -f1)/" "$here/control.in" >"$root/DEBIAN/control"
for script in postinst prerm postrm; do install -m 0755 "$here/$script" "$root/DEBIAN/$script"; done
(cd "$root" && find . -path ./DEBIAN -prune -o -type f -print | LC_ALL=C sort | sed 's,^\./,,' | xargs -d '\n' md5sum) >"$root/DEBIAN/md5sums"
find "$root" -type d -exec chmod 0755 {} +
find "$root" -newermt "@$SOURCE_DATE_EPOCH" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +

package=$folder/${name}_${version}_$architecture.deb
dpkg-deb --root-owner-group -Zxz --build "$root" "$work/package.deb" >/dev/null
mv "$work/package.deb" "$package"
echo "$package"
