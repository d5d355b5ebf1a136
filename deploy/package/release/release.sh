#!/bin/sh
# Makes the files of a release in BUILD/release: release.sh BUILD VERSION KEY.
# `make release` calls it, with MAKE and SOURCE_DATE_EPOCH.
set -eu
umask 022
export LC_ALL=C SOURCE_DATE_EPOCH
build=$(realpath "$1") version=$2 key=$(realpath "$3")
here=deploy/package/release out=$build/release
if [ -n "$(git status --porcelain --untracked-files=no 2>/dev/null)" ]; then
    echo "release: this tree has changes that are not committed. Commit them, or stash them" >&2
    exit 1
fi
work=$(mktemp -d "$build/release.XXXXXX")
trap 'rm -rf "$work"' EXIT
chmod 0755 "$work"
mkdir "$work/out"

# archive FILE PARENT FOLDER: the same files give the same archive.
archive() { tar -C "$2" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner -c "$3" | gzip -9n >"$1"; }

for goal in deb deb-sink; do $MAKE --no-print-directory $goal DEBDIR="$work/out" >/dev/null; done
package=$(echo "$work"/out/comity_*.deb)
system=${package##*~} system=${system%.deb} # such as debian13_amd64

sh "$here/bundle.sh" "$work/comity-offline" "$package" "$system"
archive "$work/out/comity-offline_$version~$system.tar.gz" "$work" comity-offline

cp -R "$build/html" "$work/comity-manual"
archive "$work/out/comity-manual_$version.tar.gz" "$work" comity-manual

sh deploy/package/sbom.sh "$build/comity" "$version" "$SOURCE_DATE_EPOCH" >"$work/out/comity_$version~$system.cdx.json"

cp -R deploy/api/python "$work/python"
(cd "$work/python" && /usr/bin/python3 -B -c 'import setuptools.build_meta as build; build.build_wheel("../out")' >log 2>&1) ||
    { cat "$work/python/log" >&2 && exit 1; }

sh deploy/package/image.sh "$package" "$version" "$work/out" >/dev/null

(cd "$work/out" && sha256sum -- *) >"$work/SHA256SUMS"
mv "$work/SHA256SUMS" "$work/out/"
ssh-keygen -q -Y sign -n comity-release -f "$key" "$work/out/SHA256SUMS"
rm -rf "$out"
mv "$work/out" "$out"
ls -1 -d "$out"/*
