#!/bin/sh
# On a system without dpkg and apt: names what is missing of the Debian packages given as arguments. It installs nothing.
set -eu
has_command() { command -v "$1" >/dev/null; }
has_module() { has_command pkg-config && pkg-config --exists "$1"; }
has_header() { echo "#include <$1>" | ${CC:-cc} -E - >/dev/null 2>&1; }

# Sets `kind` and `name` to what stands for a package on every system.
sign_of() {
    kind=module
    case $1 in
    binutils) kind=command name=objdump ;;
    make | pkg-config | python3 | jq | curl | zstd | valgrind | clang-22 | clang-format | git) kind=command name=$1 ;;
    mmdebstrap | umoci | zopfli) kind=command name=$1 ;;
    mkdocs-material) kind=command name=mkdocs ;;
    dpkg-dev) kind=command name=dpkg-deb ;;
    poppler-utils) kind=command name=pdftotext ;;
    libc6-dev) kind=header name=stdio.h ;;
    libmsgpack-dev) kind=header name=msgpack.h ;;
    librocksdb-dev) kind=header name=rocksdb/c.h ;;
    libunistring-dev) kind=header name=unistr.h ;;
    libbz2-dev) kind=header name=bzlib.h ;;
    libnats-dev) kind=header name=nats/nats.h ;;
    libzmq3-dev) name=libzmq ;;
    libyaml-dev) name=yaml-0.1 ;;
    libgnutls28-dev) name=gnutls ;;
    libp11-kit-dev) name=p11-kit-1 ;;
    zlib1g-dev) name=zlib ;;
    libpcre2-dev) name=libpcre2-8 ;;
    libexpat1-dev) name=expat ;;
    libxml2-dev) name=libxml-2.0 ;;
    libssl-dev) name=libcrypto ;;
    libcurl4-gnutls-dev) name=libcurl ;;
    libyajl-dev | libyara-dev | libminizip-dev | libgmime-3.0-dev | libcmocka-dev) name=${1#lib} name=${name%-dev} ;;
    libclang-rt-*) return 1 ;;
    *-dev) name=${1%-dev} ;;
    *) return 1 ;; # data, or a tool of a test, which says itself that it is missing
    esac
}

status=0
for package in "$@"; do
    sign_of "$package" || continue
    case $kind in
    command) has_command "$name" ;;
    header) has_header "$name" ;;
    *) has_module "$name" ;;
    esac && continue
    [ "$status" = 1 ] ||
        echo "This system has no apt. Install these with its own tools, then try again (deploy/manual/install/systems.md):" >&2
    echo "  the $kind $name (Debian calls its package $package)" >&2
    status=1
done
exit "$status"
