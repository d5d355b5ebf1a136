#!/bin/sh
# scripts: the console's scripts pass TypeScript's checks of their JSDoc types, make no markup of text, and have the texts that they
# use, in every language. One TAP line a rule.
set -u
cd "$(dirname "$0")/../../node/web/console/assets" || exit 2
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

if command -v tsc >/dev/null; then
    verdict "types, unused names and unreachable code" "$(tsc --noEmit --allowJs --checkJs --skipLibCheck --target es2022 \
        --module es2022 --moduleResolution node --lib es2022,dom,dom.iterable --typeRoots . --noUnusedLocals --noImplicitThis \
        --noFallthroughCasesInSwitch --allowUnreachableCode false --strictBindCallApply --strictFunctionTypes ./*.js 2>&1)"
else
    number=1
    echo "ok 1 - types # SKIP node-typescript is not installed"
fi
verdict "no text becomes markup or code" \
    "$(grep -nE 'innerHTML|outerHTML|insertAdjacentHTML|document\.write|DOMParser|\beval\(|new Function' ./*.js)"
verdict "no var, loose comparison or debugging" "$(grep -nE '^ *var | [=!]= |\bconsole\.log\b|\bdebugger\b' ./*.js)"
verdict "every language has every text, with its placeholders" "$(/usr/bin/python3 -B ../../../../tests/rules/languages.py 2>&1)"

echo "1..$number"
exit "$broken"
