#!/bin/sh
# schemas: prints the header that lists every table of fields (gossip/codec/schema.h) in the given sources, for
# tests/unit/support/schemas.h.
set -eu
export LC_ALL=C
table='^(SCHEMA|LAYOUT)(_[A-Z]+)*\('

printf '#define SCHEMAS(X)'
grep -ohE "${table}[a-z_0-9]+" "$@" | sed 's/.*(//' | sort -u | sed 's/.*/ X(&)/' | tr -d '\n'
echo
