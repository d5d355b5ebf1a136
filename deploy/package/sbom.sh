#!/bin/sh
# Prints the software bill of materials of a built program, in CycloneDX 1.6: sbom.sh PROGRAM VERSION EPOCH.
# Shared libraries are listed as this machine's loader finds them, with the versions of their Debian packages where dpkg knows them.
set -eu
export LC_ALL=C
program=$1 version=$2 epoch=$3 product=${1##*/}
distribution=$(sed -n 's/^ID=//p' /etc/os-release 2>/dev/null | tr -d '"')

# Lines of: reference, file.
files=$(ldd "$program" | sed -n 's/^[[:space:]]*\([^ ]*\) => \(\/[^ ]*\) .*/\1 \2/p' | grep -v '^ld-' | sort)
[ -n "$files" ] || { echo "sbom.sh: ldd lists no library of $program" >&2; exit 1; }
files=$(printf 'msgpack /usr/include/msgpack.h\n%s\n' "$files" |
    while read -r name path; do echo "$name $(realpath -m "$path")"; done)

# Each question to dpkg reads its whole database, so there are only two. It knows files below /lib by that name, although the folder
# is a link.
# shellcheck disable=SC2016
components() {
    dpkg-query -W -f 'package ${binary:Package} ${Package} ${Version} ${Architecture} ${source:Package}\n' 2>/dev/null || true
    echo "$files" | awk '{ print $2; sub(/^\/usr/, "", $2); print $2 }' | xargs dpkg-query -S 2>/dev/null |
        sed 's/^/owner /; s/: / /'
    echo "$files" | sed 's/^/file /'
}

components_json() {
    components | awk -v distribution="${distribution:-debian}" '
        function coded(text) { gsub(/\+/, "%2B", text); return text }
        $1 == "package" { name[$2] = $3; version[$2] = $4; rest[$2] = "?arch=" $5 "&upstream=" coded($6) }
        $1 == "owner" { sub(/^\/usr/, "", $3); owner[$3] = $2 }
        $1 == "file" {
            sub(/^\/usr/, "", $3)
            package = owner[$3]
            known = package in name
            printf ",\n    {\"type\": \"library\", \"bom-ref\": \"%s\", \"name\": \"%s\", ", $2, known ? name[package] : $2
            printf "\"description\": \"%s\"", $2 == "msgpack" ? "compiled in, from its headers" : "shared library " $2
            if (known) printf ", \"version\": \"%s\", \"purl\": \"pkg:deb/%s/%s@%s%s\"",
                version[package], distribution, coded(name[package]),
                coded(version[package]), rest[package]
            printf "}"
        }'
}

# dependency REFERENCE FILE MORE: the libraries that the file names itself.
dependency() {
    readelf -d "$2" | awk -F '[][]' -v name="$1" -v list="$3" '
        /\(NEEDED\)/ && $2 !~ /^ld-/ { list = list (list ? ", " : "") "\"" $2 "\"" }
        END { printf "    {\"ref\": \"%s\", \"dependsOn\": [%s]}", name, list }'
}

cat <<END
{
  "bomFormat": "CycloneDX",
  "specVersion": "1.6",
  "version": 1,
  "metadata": {
    "timestamp": "$(date -u -d "@$epoch" +%Y-%m-%dT%H:%M:%SZ)",
    "lifecycles": [{"phase": "build"}],
    "component": {"type": "application", "bom-ref": "$product", "name": "$product", "version": "$version",
      "licenses": [{"license": {"id": "Apache-2.0"}}]}
  },
  "components": [
END
if [ "$product" = comity ]; then
    printf '    {"type": "data", "bom-ref": "popular-names", "name": "The Majestic Million, first 1,000 names", '
    printf '"description": "compiled in", '
    printf '"licenses": [{"license": {"id": "CC-BY-3.0"}}]}'
    printf ',\n    {"type": "data", "bom-ref": "encoding-labels", "name": "The labels of the WHATWG Encoding Standard", '
    printf '"description": "compiled in", "licenses": [{"license": {"id": "BSD-3-Clause"}}]}'
    printf ',\n    {"type": "library", "bom-ref": "libgmime-3.0.so.0", "name": "libgmime-3.0-0", '
    printf '"description": "loaded only to read a mail", "version": "%s"}' "$(pkg-config --modversion gmime-3.0)"
    printf ',\n    {"type": "library", "bom-ref": "libxml2.so.2", "name": "libxml2", '
    printf '"description": "loaded only to read HTML", "version": "%s"}' "$(pkg-config --modversion libxml-2.0)"
    printf ',\n    {"type": "library", "bom-ref": "libarchive.so.13", "name": "libarchive13", '
    printf '"description": "loaded only to read an archive", "version": "%s"}' "$(pkg-config --modversion libarchive)"
    printf ',\n    {"type": "library", "bom-ref": "libqpdf", "name": "%s", ' \
        "$(dpkg-query -W -f '${Depends}' libqpdf-dev 2>/dev/null | grep -o 'libqpdf[0-9][0-9a-z]*' || echo libqpdf)"
    printf '"description": "loaded only to read a PDF", "version": "%s"}' "$(pkg-config --modversion libqpdf)"
    components_json
    compiled='"msgpack", "popular-names", "encoding-labels", "libgmime-3.0.so.0", "libxml2.so.2", "libarchive.so.13", "libqpdf"'
else
    components_json | sed 1d
    compiled='"msgpack"'
fi
printf '\n  ],\n  "dependencies": [\n'
dependency "$product" "$program" "$compiled"
echo "$files" | sed 1d | while read -r name path; do
    printf ',\n'
    dependency "$name" "$path" ""
done
printf '\n  ]\n}\n'
