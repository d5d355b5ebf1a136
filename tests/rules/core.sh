#!/bin/sh
# core: the node without applications links, and runs README's first example. One TAP line each.
# Usage: tests/rules/core.sh [BUILD]
set -u
cd "$(dirname "$0")/../.." || exit 2
core=$(realpath "${1:-build}")/core
broken=0
echo "1..2"
if "$core/comity" help publish >/dev/null && ! nm "$core/comity" | grep -q ' app_'; then
    echo "ok 1 - the core has no application"
else
    echo "not ok 1 - the core has no application"
    broken=1
fi
if said=$(COMITY_BUILD=$core /usr/bin/python3 -B tests/e2e/test_tutorials.py --only readme 2>&1 </dev/null); then
    echo "ok 2 - README's first example holds without applications"
else
    echo "not ok 2 - README's first example holds without applications"
    echo "$said" | sed 's/^/#   /'
    broken=1
fi
exit "$broken"
