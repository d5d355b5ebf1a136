#!/bin/sh
# lint: linters over the files that were added after the released version: clang-tidy, shellcheck, pyflakes, and mypy for annotated
# Python outside tests/. One TAP line a linter. Older files are left as they are.
# clang-tidy skips what it has passed (remembered.py).
set -u
cd "$(dirname "$0")/../.." || exit 2
number=0
broken=0
found=$(mktemp) || exit 2
trap 'rm -f "$found"' EXIT

if ! git rev-parse --git-dir >/dev/null 2>&1; then
    echo "ok 1 - linters # SKIP this is no git checkout: the project's files are not known"
    echo "1..1"
    exit 0
fi

# Files that the first release did not have, those not committed yet included.
added() {
    git ls-files -co --exclude-standard -- "$@" | grep -vxFf tests/rules/first-release.txt | sort -u |
        while read -r file; do [ -f "$file" ] && echo "$file"; done
}

# lint NAME PROGRAM FILES COMMAND...: runs the command, which reads the files one a line, and prints what is wrong.
lint() {
    name=$1 program=$2 files=$3
    shift 3
    number=$((number + 1))
    if ! command -v "$program" >/dev/null; then
        echo "ok $number - $name # SKIP $program is not installed"
    elif [ -z "$files" ]; then
        echo "ok $number - $name: no new file"
    elif echo "$files" | "$@" >"$found" 2>&1; then
        echo "ok $number - $name"
    else
        echo "not ok $number - $name"
        grep -v -e ' warnings\? generated' -e '] Processing file ' "$found" | sed 's/^/#   /' | head -n 80
        broken=1
    fi
}

# A Python file with an annotated function outside tests/ promises types: mypy holds it to them.
annotated=$(added '*.py' | grep -v '^tests/' | while read -r file; do grep -lE '^ *def .*(->|: *[A-Za-z])' "$file"; done)
flags=$(pkg-config --cflags libczmq libzmq msgpack gnutls libsystemd expat gmime-3.0 libxml-2.0 2>/dev/null |
    sed 's,-I\([^ ]*libxml2\),-isystem \1,')
for name in SONAME_ARCHIVE SONAME_CURL SONAME_GMIME SONAME_PDF SONAME_XML SONAME_YARA PUBLIC_SUFFIXES; do
    flags="$flags -D$name=__FILE__"
done

# Two tests include the list of tables that make generates, and the console that of its files.
make -s build/generated/tests/unit/schemas_found.h build/generated/node/apps/console/files.h >/dev/null

# The analyzer does not know that a failed assertion of cmocka ends a test: it judges the product alone.
# shellcheck disable=SC2317 # lint calls it
tidy() {
    # shellcheck disable=SC2086 # the flags are several words
    /usr/bin/python3 -B tests/rules/remembered.py --includes --settings tests/rules/clang-tidy.yaml -- \
        clang-tidy-22 --quiet --config-file=tests/rules/clang-tidy.yaml --checks="$2" '{}' -- \
        -std=gnu23 -I. -Ibuild/generated --embed-dir=. $1
}
# The analyzer gives up on a function after this many steps, so a fault that only a longer search finds stays unseen. Its own
# default, COMITY_LINT_STEPS=225000, takes about seven times as long.
paths="-Xclang -analyzer-config -Xclang max-nodes=${COMITY_LINT_STEPS:-10000}"
# A test that has no memory, or cannot rewind its file, fails anyway.
ends=-bugprone-suspicious-realloc-usage,-bugprone-unsafe-functions
lint "clang-tidy" clang-tidy-22 "$(added '*.c' | grep -v '^tests/')" tidy "$flags $paths" ""
lint "clang-tidy, tests" clang-tidy-22 "$(added 'tests/*.c')" tidy "$flags -DTARGETS=X(fuzz_any)" "-clang-analyzer-*,$ends"
lint "shellcheck" shellcheck "$(added '*.sh' '.ci/*')" xargs shellcheck
lint "pyflakes" pyflakes3 "$(added '*.py')" xargs pyflakes3
lint "mypy" mypy "$annotated" xargs -n 4 mypy --python-executable /usr/bin/python3 --no-error-summary --cache-dir /dev/null

echo "1..$number"
exit "$broken"
