#!/bin/sh
# Prints the list for late_calls.S: the functions of each LIBRARY (a file libNAME.so) that ARCHIVE calls.
#   late_list.sh ARCHIVE LIBRARY...
set -eu
export LC_ALL=C
wanted=$(nm --undefined-only "$1" | awk '$1 == "U" && !seen[$2]++ { print "wanted", $2 }')
shift
for library; do
    file=$(objdump -p "$library" | awk '$1 == "SONAME" { print $2 }')
    echo "late_library ${file:?$library is missing}"
    { echo "$wanted"; nm -D --defined-only --without-symbol-versions "$library"; } |
        awk '$1 == "wanted" { wanted[$2] = 1 } $2 ~ /^[TWi]$/ && wanted[$3]-- > 0 { print "late_function", $3 }'
done
