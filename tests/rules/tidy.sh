#!/bin/sh
# tidy: the house rules that a compiler does not check. One TAP line a rule; under a broken one, where, and what to use instead.
# Usage: tests/rules/tidy.sh [BUILD], where BUILD (default build) holds crypto.a and gossip.a.
set -u
cd "$(dirname "$0")/../.." || exit 2
build=${1:-build}
number=0
broken=0
found=$(mktemp) && sums=$(mktemp) || exit 2
trap 'rm -f "$found" "$sums"' EXIT

# Files of the project, new ones included.
files() {
    if git rev-parse --git-dir >/dev/null 2>&1; then
        git ls-files -co --exclude-standard -- "$@" | while read -r file; do [ -f "$file" ] && echo "$file"; done
    else
        find . -path ./.git -prune -o -path './build*' -prune -o -name node_modules -prune -o -type f -print |
            sed 's,^\./,,' | grep -E "$(
            for pattern in "$@"; do printf '%s|' "$pattern"; done | sed 's/|$//; s/\./\\./g; s/\*/.*/g; s/^/(/; s/$/)$/')"
    fi
}

# verdict NAME: the rule holds when $found is empty.
verdict() {
    number=$((number + 1))
    if [ -s "$found" ]; then
        echo "not ok $number - $1"
        sed 's/^/#   /' "$found" | head -n 40
        broken=1
    else
        echo "ok $number - $1"
    fi
}

skip() {
    number=$((number + 1))
    echo "ok $number - $1 # SKIP $2"
}

# --- includes point left only: crypto <- gossip <- node -------------------------------------------------------------------
{
    files 'crypto/*.[ch]' | xargs -r grep -nE '^[[:space:]]*#[[:space:]]*include "(gossip|node|tests)/' /dev/null |
        sed 's/$/   (crypto may include crypto only: move the decision to the caller)/'
    files 'gossip/*.[ch]' | xargs -r grep -nE '^[[:space:]]*#[[:space:]]*include "(node|tests)/' /dev/null |
        sed 's/$/   (gossip may include crypto and gossip: let it arrive in an event, or leave in an action)/'
    files 'node/*.[ch]' | xargs -r grep -nE '^[[:space:]]*#[[:space:]]*include "tests/' /dev/null |
        sed 's/$/   (the product does not include its tests)/'
    files 'node/*.[ch]' | grep -v -e ^node/apps/ -e '^node/base/apps\.h$' | xargs -r grep -n '"node/apps/' /dev/null |
        sed 's,$,   (the core names no application: node/apps/README.md),'
} >"$found"
verdict "includes point from the applications to node to gossip to crypto"

files '*.c' '*.h' | xargs -r grep -nE '^[[:space:]]*#[[:space:]]*include "[^/"]*"' /dev/null |
    sed 's/$/   (include from the root: "crypto\/bytes.h")/' >"$found"
verdict "includes are from the root"

# --- crypto.a and gossip.a reach for nothing of the world -----------------------------------------------------------------
banned='time|clock|clock_gettime|clock_nanosleep|gettimeofday|localtime|localtime_r|nanosleep|sleep|usleep|timer_.*|
socket|socketpair|connect|bind|listen|accept|accept4|send|sendto|sendmsg|recv|recvfrom|recvmsg|poll|select|epoll_.*|getaddrinfo|
open|open64|openat|creat|read|write|pread|pwrite|close|unlink|rename|mkdir|opendir|stat|fstat|ioctl|fcntl|mmap|
fopen|fopen64|fdopen|fread|fwrite|fclose|fgets|fputs|fputc|putc|putchar|puts|printf|fprintf|vprintf|vfprintf|perror|stdout|stderr|stdin|
pthread_.*|thrd_.*|mtx_.*|fork|vfork|exec.*|system|popen|kill|signal|sigaction|raise|exit|_exit|
rand|srand|random|srandom|rand_r|drand48|getrandom|getentropy|getenv|secure_getenv|setenv|syslog|dlopen|strtok|setlocale|zmq_.*|zsock_.*|rocksdb_.*'
banned=$(printf '%s' "$banned" | tr -d '\n')
undefined() { # archive, more banned names
    [ -f "$build/$1" ] || return 0
    nm -A -u "$build/$1" 2>/dev/null | sed -E 's/^[^:]*:([^:]*):[[:space:]]*U /\1 /; s/@.*//; s/ __([a-z0-9_]+)_chk$/ \1/; s/ __isoc99_/ /' |
        awk -v banned="^($banned${2:+|$2})\$" -v archive="$1" '$2 ~ banned {
            printf "%s(%s): %s   (no clock, socket, file, thread, randomness or printing here: take it from an event or a parameter, answer with an action)\n",
                archive, $1, $2 }'
}
if [ -f "$build/crypto.a" ] && [ -f "$build/gossip.a" ]; then
    { undefined crypto.a; undefined gossip.a 'randombytes.*'; } >"$found"
    verdict "crypto.a and gossip.a use no clock, socket, file, thread, randomness or printing"
    if nm "$build/gossip.a" "$build/crypto.a" 2>/dev/null | grep -qE '__asan_|__ubsan_'; then
        skip "gossip.a has no global that can change" "sanitisers add their own"
    else
        # Tables of pointers stand in .data.rel.ro: constant once the program is loaded.
        nm -f sysv "$build/gossip.a" 2>/dev/null | awk -F '|' '
            /^Symbols from/ { sub(/^Symbols from /, ""); sub(/:$/, ""); member = $0 }
            $4 ~ /OBJECT|TLS/ && $7 ~ /^\.(data|bss|tbss|tdata)/ && $7 !~ /^\.data\.rel\.ro/ { gsub(/ /, "", $1)
                printf "%s: %s   (keep it in struct gossip)\n", member, $1 }' >"$found"
        verdict "gossip.a has no global that can change"
    fi
else
    skip "crypto.a and gossip.a use no clock, socket, file, thread, randomness or printing" "not built"
fi

# --- folders: each uses those below it -------------------------------------------------------------------------------------
if [ -d "$build/node/engine" ]; then
    /usr/bin/python3 -B tests/rules/layers.py "$build" >"$found" 2>&1
    verdict "folders use folders below them only"
else
    skip "folders use folders below them only" "not built"
fi

# --- the store's keys stand in one table -------------------------------------------------------------------------------------
files 'node/engine/*.[ch]' 'node/apps/*/engine/*.[ch]' 'node/apps/*/app.c' 'node/store/*.[ch]' | xargs /usr/bin/python3 -B tests/rules/store_keys.py >"$found" 2>&1
verdict "keys of the store stand in node/store/keys.h only"

files 'node/*.[ch]' | xargs /usr/bin/python3 -B tests/rules/person_answers.py >"$found" 2>&1
verdict "each store answers for its personal data"

/usr/bin/python3 -B tests/rules/refusals.py >"$found" 2>&1
verdict "refusals fit their table, and no program reads a sentence"

if [ -x "$build/comity" ]; then
    /usr/bin/python3 -B tests/rules/commands.py "$build/comity" >"$found" 2>&1
    verdict "commands can be guessed"
else
    skip "commands can be guessed" "$build/comity is not built"
fi

files 'node/*.[ch]' | xargs grep -nE '^#define (FACT_|MEMORY_END)[A-Z_]* +[0-9]+\b' /dev/null |
    sed 's,$,   (add it to node/engine/base/memory/fact_kinds.h: then the compiler asks what a theft does to it),' >"$found"
verdict "kinds of facts stand in one enum"

files 'node/*.c' | xargs grep -nE '^ +static struct (item|object_view|marks|share_facts|recall_place) ' /dev/null |
    sed 's/$/   (shared by all threads and nested calls: leave out "static", the stack has room)/' >"$found"
verdict "decoded objects are not static"

files 'node/*.[ch]' | grep -v '^node/formats/json/document' | xargs grep -n 'pack_write_map(' /dev/null |
    sed 's,$,   (let the writer count: node/formats/json/document_map.h or document_open.h),' >"$found"
verdict "no map is counted by hand"

# --- foreign JSON has one parser (node/engine/README.md says why) ------------------------------------------------------------
{
    files 'node/*.[ch]' 'gossip/*.[ch]' 'crypto/*.[ch]' | grep -vx node/formats/json/jsonwalk.c |
        xargs grep -nE '#include <(yajl|json|jansson|cjson)' /dev/null | sed 's/$/   (parse with node\/formats\/json\/jsonwalk.h)/'
    # fetch_wire.c reads back a fixed text that it wrote itself.
    files 'node/engine/*.c' 'node/apps/*/engine/*.c' 'node/apps/*/requests.c' 'node/store/*.c' 'node/control/*.c' 'node/assess/*.c' |
        grep -vx node/control/fetch_wire.c |
        xargs grep -nE '\\"[a-z_]+\\":|(memmem|strstr)\([^,]*(item(->|\.)text|[ (]text\.data)|memmem\(text\.data' /dev/null |
        sed 's/$/   (do not search JSON for substrings: node\/formats\/json\/jsonpick.h)/'
} >"$found"
verdict "JSON is read by jsonwalk only"

# --- one way to read stored objects (node/engine/holdings/README.md says why) ------------------------------------------------
# only_in CALLS ADVICE PLACE...: in the engine these functions are called only in these files and folders, and in each of them.
# A place is named below its wing, or below its application's engine/.
only_in() {
    calls=$1 advice=$2
    shift 2
    files 'node/engine/*.c' 'node/apps/*/engine/*.c' | xargs grep -nE "\b($calls)\(" >"$sums"
    parts='^node/(engine/[a-z]+|apps/[a-z]+/engine)/'
    printf '%s\n' "$@" | sed "s,^,$parts," | grep -vEf - "$sums" | sed "s,\$,   ($advice),"
    for place in "$@"; do
        grep -qE "$parts$place" "$sums" || echo "$place no longer calls $calls: take it off the list in $0"
    done
}
{
    # ledger_scan stands below objects/. The others rewrite whole pages, or seal their items again byte for byte.
    only_in 'store_page_from|store_page_at' 'use node/engine/holdings/objects/walk.h' objects/ ledger/ledger_scan.c recall/ends/expiry.c \
        recall/ends/revocation.c recall/withdraw.c delivery/owed_send.c passing/group_pass.c groups/group_purge.c \
        delivery/makeup_review.c
    # These stand below objects/, handle an item before it is stored, or deal with the share itself.
    only_in share_read 'use the depths of node/engine/holdings/objects/walk.h' objects/ ledger/ policy/secrecy_of.c recall/ comments/remarks.c \
        blocking/quarantine.c passing/corrections.c passing/group_pass.c groups/group_purge.c inquiries/lapses.c passing/leaving_judge.c \
        passing/reshare.c news/happenings.c
    only_in egress_allowed 'use node/engine/holdings/blocking/sight.h' blocking/egress.c blocking/sight.c
} >"$found"
verdict "stored objects are read by a walk, and judged by a sight"

# --- nothing is sealed past the files that decide who gets it (deploy/manual/SECURITY.md) -----------------------------------
{
    past='this seals past the policy: use items_publish or statement_publish'
    only_in 'block_close|author_epoch_start' "$past" ownlog/publisher.c
    only_in epoch_seal "$past" ownlog/say_session.c
    only_in 'block_add|block_add_noted|publisher_block_put|publisher_put' "$past" ownlog/publisher.c publish/items.c \
        recall/recall_make.c
    only_in publisher_statement "$past" ownlog/publisher.c ownlog/statement.c
    only_in say_seal "$past" ownlog/say_session.c ownlog/say.c
    only_in say_keep "$past" ownlog/say.c ownlog/statement.c
    only_in share_encode "$past" passing/share_send.c
    # Each of these files still asks.
    only_in items_decide 'use items_publish' publish/items_decide.c publish/items.c
    only_in readers_judge 'use statement_publish' ownlog/statement.c
    for place in publish/items_decide.c exchange/leaving.c recall/recall_make.c; do
        grep -q 'policy_decide(' node/engine/*/"$place" || echo "$place no longer asks the policy"
    done
    files 'node/*.c' | grep -v '/engine/' | xargs grep -nE '\b(block_close|author_epoch_start|epoch_seal)\(' |
        sed "s,\$,   ($past),"
} >"$found"
verdict "nothing is sealed past the files that decide who gets it"

# --- planted bugs (make mutants, policy-mutants, engine-mutants, history-mutants) -------------------------------------------
for script in tests/mutants/*_mutants.py; do
    /usr/bin/python3 -B "$script" --texts 2>&1 | sed "s,\$,   ($script: give it the text that stands there now),"
done >"$found"
verdict "planted bugs name code that stands exactly once"

/usr/bin/python3 -B tests/rules/named_tests.py deploy/manual/*.md deploy/manual/*/*.md tests/PROMISES.md >"$found" 2>&1
verdict "the tests that the manual names exist"

sed -n '/define EXEMPTIONS/,/^$/s/^ *X([A-Z_]*, "\([a-z-]*\)").*/\1/p' tests/world/histories/model.h | while read -r name; do
    grep -q "^| \`$name\` |" tests/world/histories/README.md || echo "tests/world/histories/README.md has no row for $name"
done >"$found"
verdict "each exemption of the histories' model is explained"

files '*' | xargs -r grep -HnoIE '\b[A-Z][A-Z0-9]+\.md\b' | while IFS=: read -r file line page; do
    [ "$page" = README.md ] || [ -e "deploy/manual/$page" ] || [ -e "gossip/$page" ] || [ -e "deploy/$page" ] || [ -e ".github/$page" ] ||
        [ -e "node/apps/console/$page" ] ||
        echo "$file:$line: $page"
done >"$found"
verdict "the pages that are named exist"

files '*.md' | xargs -r /usr/bin/python3 -B tests/rules/links.py >"$found" 2>&1
verdict "links between pages lead to a page and a heading"

# --- style, in files that the first release did not have --------------------------------------------------------------------
newer() { files "$@" | grep -vxFf tests/rules/first-release.txt; }
newer '*.c' '*.h' | xargs -r /usr/bin/python3 -B tests/rules/statements.py >"$found" 2>&1
verdict "one statement a line"

newer '*.c' '*.h' '*.py' '*.sh' '*.js' '*.css' | LC_ALL=C.UTF-8 xargs -r grep -nE '^.{133}' /dev/null |
    cut -d: -f1,2 | sed 's/$/   (at most 132 columns)/' >"$found"
verdict "lines end at column 132"

# --- sizes ----------------------------------------------------------------------------------------------------------------
# As clang-format lays code out, a function starts at the margin with a line that ends in "{" and ends with "}" at the margin.
files '*.c' '*.h' | xargs -r awk '
    FNR == 1 { start = 0 }
    /^[[A-Za-z_].*[)] \{$/ { start = FNR; name = $0; next }
    /^[[A-Za-z_].*[(]/ && !/;$/ && !/\{$/ { start = FNR; name = $0; next }
    /^\}/ { if (start && FNR - start + 1 > 80) printf "%s:%d: %d lines: %s   (at most 80: branches above, pure leaves below)\n", FILENAME, start, FNR - start + 1, substr(name, 1, 60); start = 0 }
    /^[^ }\/#]/ && /;$/ { start = 0 }' >"$found"
verdict "functions fit the screen (80 lines)"

# A dictionary is as long as it is.
files '*.c' '*.h' | grep -v -e '^crypto/dictionary' | xargs -r wc -l |
    awk '$2 != "total" && $1 > 600 { printf "%s:%d: %d lines   (at most 600: a second noun is trying to get out)\n", $2, $1, $1 }' >"$found"
verdict "files end before 600 lines"

files '*' | sed -n 's,/[^/]*$,,p' | grep -v '^tests/golden' | sort | uniq -c |
    awk '$1 > 90 { printf "%s: %d files   (at most 90: give a group of them a folder)\n", $2, $1 }' >"$found"
verdict "folders have at most 90 files"

grep -v '^#' tests/rules/first-release.txt | while read -r file; do
    [ -e "$file" ] || echo "$file   (tests/rules/first-release.txt names it: change the line if it moved, delete the line if it is gone)"
done >"$found"
verdict "the list of the first release's files is current"

# --- contents -------------------------------------------------------------------------------------------------------------
allowed='node gossip crypto tests deploy Makefile README.md LICENSE .ci .git .gitignore .gitattributes .clang-format .github'
for entry in $(files '*' | cut -d/ -f1 | sort -u); do
    case " $allowed " in
        *" $entry "*) ;;
        *) echo "$entry   (the top level holds: $allowed; put it into the folder it belongs to)" ;;
    esac
done >"$found"
verdict "the top level holds what it should"

for folder in node gossip crypto tests deploy; do
    [ -d "$folder" ] || echo "$folder is missing"
done >"$found"
verdict "the folders of the house stand"

# Written in pieces so that this file does not find itself.
unfinished='TO''DO|FIX''ME|XX''X|HA''CK|not yet implemen''ted'
files '*.c' '*.h' '*.py' '*.sh' '*.md' '*.mk' 'Makefile' | xargs -r grep -nE "\b($unfinished)\b" /dev/null |
    sed 's/$/   (finish it, or open an issue)/' >"$found"
verdict "nothing is left for later"

here='/wor''k/|/roo''t/|/hom''e/[a-z]'
files '*.c' '*.h' '*.py' '*.sh' '*.md' '*.mk' 'Makefile' '.ci/*' | xargs -r grep -nE "(^|[^A-Za-z0-9_.])($here)" /dev/null |
    sed 's/$/   (a path of one machine: use a path from the root, or an option)/' >"$found"
verdict "no paths of one machine"

files 'node/*.c' | xargs -r grep -nE '[.>]source(\.tlp)? = .*TLP_[A-Z]' /dev/null |
    sed 's/$/   (a fixed label: take it from the source, with secrecy_of_item, object_secrecy or secrecy_of_agency)/' >"$found"
verdict "no matter has a fixed label"

files 'node/*.c' 'node/*.h' | grep -vE '^node/(engine|control)/|^node/client/publish_batches\.c$' |
    xargs -r grep -nE 'FRAME_ASK_(ITEMS|COMMIT)\b|\((ITEMS|COMMIT)[,)]' /dev/null |
    sed 's|$|   (a second publisher: be a door to node/client/publish_send.h)|' >"$found"
verdict "objects are published in one place"

# --- layout ---------------------------------------------------------------------------------------------------------------
if clang-format --version 2>/dev/null | grep -q 'version 14\.'; then
    if files '*.c' '*.h' | /usr/bin/python3 -B tests/rules/remembered.py --settings .clang-format -- \
        clang-format --dry-run -Werror '{}' >"$sums" 2>&1; then
        : >"$found"
    else
        awk -F: '/error:/ && !seen[$1]++ { print $1 ":" $2 "   (make format)" }' "$sums" | grep . >"$found" || cp "$sums" "$found"
    fi
    verdict "layout is clang-format's"
else
    skip "layout is clang-format's" "clang-format 14 is not installed; other versions lay code out differently"
fi

echo "1..$number"
exit "$broken"
