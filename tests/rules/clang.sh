#!/bin/sh
# clang: runs the demonstration with the program of `make with-clang`. One TAP line.
set -u
cd "$(dirname "$0")/../.." || exit 2
echo "1..1"
if said=$(COMITY=build-clang/comity KEEP='' bash deploy/demo/demo.sh 2>&1 </dev/null); then
    echo "ok 1 - the demonstration holds with clang's program"
else
    echo "not ok 1 - the demonstration holds with clang's program"
    echo "$said" | sed 's/^/#   /'
    exit 1
fi
