#!/bin/sh
# Makes the container image as an OCI archive, of Debian's packages and the node's: image.sh PACKAGE VERSION FOLDER.
# `make image` calls it, with SOURCE_DATE_EPOCH. It needs no registry and no engine. A user other than root needs subordinate ids.
set -eu
umask 022
export LC_ALL=C SOURCE_DATE_EPOCH
package=$(realpath "$1") version=$2 folder=$3
system=${package##*~} system=${system%.deb} # such as debian13_amd64
# mmdebstrap works under other user ids, which may be unable to enter the checkout.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 0755 "$work"
cp "$package" "$work/comity.deb"

# The package fits the libraries of this machine's release, so the image is made of that release, from this machine's mirrors.
# shellcheck disable=SC1091
release=$(. /etc/os-release && echo "$VERSION_CODENAME")
# shellcheck disable=SC2016 # apt expands them
apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) main' 'Created-By: Packages' 'Origin: Debian' 'Component: main' |
    sort -u >"$work/sources.list"
[ -s "$work/sources.list" ] ||
    { echo "image: apt knows no mirror of Debian. Run apt-get update as root, and try again" >&2 && exit 1; }
recommended=$(dpkg-deb --field "$package" Recommends | tr -d , | tr ' ' '\n' | grep -vx systemd | paste -s -d ,)

# The user has a fixed number, so that a volume of one image belongs to the user of the next. Of the manuals only the node's stays,
# for the console shows it. Nothing that names this machine or its mirrors goes into the image.
# shellcheck disable=SC2016 # the hooks get the root as $1
mmdebstrap --variant=essential --include="$recommended" --include="$work/comity.deb" \
    --hook-dir=/usr/share/mmdebstrap/hooks/file-mirror-automount \
    --aptopt='Acquire::Check-Valid-Until "'"$(apt-config dump --format '%v' Acquire::Check-Valid-Until | grep . || echo true)"'"' \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --dpkgopt='path-exclude=/usr/share/doc/*' \
    --dpkgopt='path-include=/usr/share/doc/*/copyright' --dpkgopt='path-include=/usr/share/doc/comity/*' \
    --essential-hook='echo "comity:x:7447:7447:Comity node:/var/lib/comity:/usr/sbin/nologin" >>"$1/etc/passwd"' \
    --essential-hook='echo "comity:x:7447:" >>"$1/etc/group"' \
    --customize-hook='rm -rf "$1/etc/apt/sources.list" "$1"/etc/apt/sources.list.d/* "$1"/etc/apt/apt.conf.d/99mmdebstrap' \
    --customize-hook=': >"$1/etc/hostname"; : >"$1/etc/resolv.conf"' \
    "$release" - "$work/sources.list" >"$work/root.tar"

image=$work/oci:comity:$version
made=$(date -u -d "@$SOURCE_DATE_EPOCH" +%FT%TZ)
umoci init --layout "$work/oci"
umoci new --image "$image"
umoci raw add-layer --image "$image" --history.created "$made" "$work/root.tar"
# The ports are those of the mesh, and of the web process if web.listen names it.
umoci config --image "$image" --no-history --created "$made" --config.user 7447:7447 --config.entrypoint comity --config.cmd run \
    --config.env PATH=/usr/sbin:/usr/bin --config.env COMITY_DIR=/var/lib/comity --config.volume /var/lib/comity \
    --config.exposedports 7447/tcp --config.exposedports 8443/tcp --config.stopsignal SIGTERM \
    --config.label org.opencontainers.image.version="$version"
umoci gc --layout "$work/oci"
# Docker's own list of the same files, which `docker load` reads in place of the index.
(cd "$work/oci" && /usr/bin/python3 - "comity:$version" >manifest.json) <<'END'
import json, sys
path = lambda blob: "blobs/" + blob["digest"].replace(":", "/")
image = json.load(open(path(json.load(open("index.json"))["manifests"][0])))
print(json.dumps([{"Config": path(image["config"]), "RepoTags": sys.argv[1:], "Layers": list(map(path, image["layers"]))}]))
END

mkdir -p "$folder"
archive=$folder/comity-image_$version~$system.tar
tar -C "$work/oci" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner --mode=u+rw,go+rX \
    -cf "$archive" oci-layout index.json manifest.json blobs
echo "$archive"
