#!/bin/sh
# Installs the Debian packages named as arguments that are missing, as root or with sudo. It names them first, and apt shows
# their size and its progress.
set -eu
command -v dpkg-query >/dev/null && command -v apt-get >/dev/null || exec sh "$(dirname "$0")/present.sh" "$@"
missing=""
for package in "$@"; do
    dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null | grep -qx installed || missing="$missing $package"
done
[ -n "$missing" ] || exit 0
echo "These Debian packages are missing. apt will install them as root, with the packages that they depend on:"
echo "$missing" | fold -s -w 100 | sed 's/^ */    /'
as_root=""
if [ "$(id -u)" != 0 ]; then
    command -v sudo >/dev/null || { echo "not root, and no sudo: please install these packages as root, then try again" >&2; exit 1; }
    as_root="sudo"
fi
export DEBIAN_FRONTEND=noninteractive
install() { $as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -q -o DPkg::Lock::Timeout=300 --no-install-recommends $missing </dev/null; }
# A package list that is empty or old is fetched anew.
# shellcheck disable=SC2086 # a list of names
{ apt-get install -s --no-install-recommends $missing >/dev/null 2>&1 && install; } || { $as_root apt-get update -q </dev/null && install; } || {
    case "$missing " in *-22\ *) echo "Debian 12 has clang 22 in its security archive: apt's sources need bookworm-security" >&2 ;; esac
    exit 1
}
