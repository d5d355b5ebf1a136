#!/bin/sh
# declared: prints the script that holds a page's answers against their types: check.js, called with the table of types.
# The table is made again only when a type has changed. `declared.sh tools` only gets the tools of package-lock.json.
set -eu
root=$(cd "$(dirname "$0")/../../.." && pwd)
here=$root/tests/e2e/answers
table=$root/build/answer_types.json
cd "$root/node/apps/console"

# Stories run side by side, and with tests/rules/scripts.sh.
exec 9<package-lock.json
flock 9
[ -n "$(find node_modules/.package-lock.json -newer package-lock.json 2>/dev/null)" ] || npm ci --ignore-scripts >&2
[ "${1:-}" != tools ] || exit 0

changed() { find types "$here" "$root/deploy/api/openapi.json" ! -type d ! -name openapi.d.ts -newer "$table"; }
if [ ! -s "$table" ] || [ -n "$(changed)" ]; then
    mkdir -p "$root/build"
    npm run --silent api >/dev/null
    node "$here/table.cjs" >"$table.new"
    mv "$table.new" "$table"
fi
printf '{\n%s\nwatch(%s);\n}\n' "$(cat "$here/check.js")" "$(cat "$table")"
