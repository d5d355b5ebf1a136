#!/bin/sh
# scripts: the console's scripts pass ESLint and TypeScript's strict checks of their JSDoc types, make no markup of text, and have
# the texts that they use, in every language. One TAP line a rule.
set -u
cd "$(dirname "$0")/../../node/apps/console" || exit 2
number=0
broken=0

# verdict NAME FOUND: the rule holds when nothing was found.
verdict() {
    number=$((number + 1))
    if [ -z "$2" ]; then
        echo "ok $number - $1"
    else
        echo "not ok $number - $1"
        echo "$2" | sed 's/^/#   /' | head -n 80
        broken=1
    fi
}

# The tools are those of package-lock.json, which the browser tests use too. The lock keeps those from a half-written file.
tools() { sh ../../../tests/e2e/answers/declared.sh tools; }
# Prints nothing if the script of package.json succeeds.
judged() { said=$(npm run --silent "$1" 2>&1) || echo "${said:-npm run $1 has failed}"; }

if ! said=$(tools 2>&1); then
    verdict "npm ci gets ESLint and TypeScript" "$said"
else
    verdict "tsc --strict accepts the types" "$({ flock 9 && judged types; } 9<package-lock.json)"
    verdict "ESLint finds nothing" "$(judged lint)"
fi
verdict "no type is any" \
    "$(grep -nE '@(type|typedef|param|returns|property) \{[^}]*\bany\b|@ts-(ignore|nocheck)' frame/*.js ../*/pages/*.js
    grep -nE '[:<,|=] ?any\b' --exclude=openapi.d.ts types/*.d.ts)"
verdict "no text becomes markup or code" \
    "$(grep -nE 'innerHTML|outerHTML|insertAdjacentHTML|document\.write|DOMParser|\beval\(|new Function' \
        frame/*.js ../*/pages/*.js)"
verdict "every language has every text, with its placeholders" "$(/usr/bin/python3 -B ../../../tests/rules/languages.py 2>&1)"

echo "1..$number"
exit "$broken"
