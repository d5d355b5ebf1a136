#!/bin/bash
# demo: three agencies share real indicators over an encrypted mesh on this machine; exits 0 only if everything it claims held.
#   make demo                the sample of deploy/demo/sample.json
#   make demo FILE=feed.json your own file: STIX, a list of values, or CSV
#   make demo KEEP=1         leaves the nodes running and says how to talk to them
# On a terminal it goes on with some weeks of invented work (weeks.sh), gives links into the three consoles, and waits for Enter.
# A is the CERT, B the police, and C the ministry; the output calls them by their names.
# A publishes a third of the file to B as TLP:AMBER, a third to B as TLP:RED, and the rest to all as TLP:GREEN. Then B must have
# all of it, C only the green part, and nothing of B's part may stand in C's files in clear.
set -u
root=$(cd "$(dirname "$0")/../.." && pwd)
comity=$(realpath -m "${COMITY:-$root/build/comity}")
file=${FILE:-$root/deploy/demo/sample.json}
A=cert.north B=police.east C=ministry.west
values_per_label=6
work=$(mktemp -d "${TMPDIR:-/tmp}/comity-demo.XXXXXX")
declare -A pid port
broken=0
said=""
consoles=${KEEP:-}
if [ -t 0 ] && [ -t 1 ]; then consoles=1; fi
hours_ago=0 # by which the nodes' clocks are set back

say() { printf '%s\n' "$@"; }
fail() { say "" "FAILED: $*"; exit 1; }
as() { # agency, command. Without the warning about the clock, which every command would print.
    local node=$1 verb=$2 code
    shift 2
    COMITY_CLOCK_OFFSET_MS=$((-hours_ago * 3600000)) "$comity" "$verb" "$@" --dir "$work/$node" 2>"$work/said"
    code=$?
    grep -v "wall time is shifted" "$work/said" >&2
    return $code
}
fingerprint() { "$comity" card show "$1" --json | jq -r .fingerprint; }
# Progress: one line that changes on a terminal, a line every ten seconds elsewhere.
tell() {
    if [ -t 1 ]; then printf '\r\033[K   %s' "$1, $2 s"; elif [ $(($2 % 10)) = 0 ] && [ "$said" != "$*" ]; then said="$*"; say "   $1, $2 s"; fi
}
told() { if [ -t 1 ]; then printf '\r\033[K'; fi; [ -z "$1" ] || say "   $1"; said=""; }

# Every process below a node, by its number.
family() { local child; echo "$1"; for child in $(cat /proc/"$1"/task/*/children 2>/dev/null); do family "$child"; done; }

leave() {
    local code=$?
    trap - EXIT INT TERM
    if [ "$code" = 0 ] && [ -n "${KEEP:-}" ]; then
        say "" "The nodes keep running. Talk to them, for example:"
        for node in $A $B $C; do say "  $comity feed --dir $work/$node"; done
        say "Stop them:  kill ${pid[*]} && rm -r $work"
        exit 0
    fi
    local all=""
    for node in "${!pid[@]}"; do all="$all $(family "${pid[$node]}")"; done
    [ -n "$all" ] && kill "${pid[@]}" 2>/dev/null
    for _ in $(seq 60); do
        local left=""
        for each in $all; do [ -e "/proc/$each" ] && ! grep -q '^State:.Z' "/proc/$each/status" 2>/dev/null && left="$left $each"; done
        [ -n "$left" ] || break
        sleep 0.1
    done
    [ -n "${left:-}" ] && kill -9 $left 2>/dev/null
    wait 2>/dev/null
    if [ "$code" != 0 ]; then
        say "What the nodes said is in $work/*.log; the end of it:"
        for node in $A $B $C; do [ -f "$work/$node.log" ] && tail -n 5 "$work/$node.log" | sed "s/^/  $node: /"; done
        rm -rf "${work:?}/$A" "${work:?}/$B" "${work:?}/$C" "$work"/*.key
    else
        rm -rf "$work"
    fi
    exit "$code"
}
trap leave EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# wait_for SECONDS WHAT COMMAND...: until the command succeeds.
wait_for() {
    local seconds=$1 what=$2 started=$SECONDS; shift 2
    until "$@" >/dev/null 2>&1; do
        for node in "${!pid[@]}"; do kill -0 "${pid[$node]}" 2>/dev/null || fail "the node of $node ended by itself"; done
        [ $((SECONDS - started)) -lt "$seconds" ] || { told ""; fail "not within $seconds s: $what"; }
        tell "waiting: $what" $((SECONDS - started))
        sleep 0.2
    done
    if [ -n "${quiet:-}" ]; then told ""; else told "$what"; fi
}

port_free() { ! (exec 3<>/dev/tcp/127.0.0.1/"$1") 2>/dev/null; }
port_choose() {
    local try
    for _ in $(seq 100); do
        try=$((20000 + RANDOM % 12000))
        case " ${port[*]:-} " in *" $try "*) continue ;; esac
        port_free "$try" && { echo "$try"; return; }
    done
    fail "no free port"
}

[ -x "$comity" ] || fail "$comity is not built: run make"
[ -r "$file" ] || fail "$file cannot be read"
command -v jq >/dev/null || fail "jq is missing: apt install jq"

# The consoles show earlier weeks, so the nodes begin five weeks ago.
[ -z "$consoles" ] || hours_ago=840

# --- 1. three agencies -----------------------------------------------------------------------------------------------------
say "1. Three invented agencies, each with keys and a directory of its own: a CERT that publishes ($A), the police that it" \
    "   confides in ($B), and a ministry that gets only what is for all ($C)"
for node in $A $B $C; do
    port[$node]=$(port_choose)
    port[web-$node]=$(port_choose)
    as $node init --agency $node --listen "tcp://127.0.0.1:${port[$node]}" --web "127.0.0.1:${port[web-$node]}" --no-passphrase \
        >"$work/$node.init" || fail "init of $node"
    # A real agency keeps this key on another machine.
    mv "$work/$node/root-next.key" "$work/$node.root-next.key" || fail "moving a root key of $node"
    as $node card >"$work/$node.card" || fail "card of $node"
    printf '   %-14s port %s  fingerprint %s\n' "$node" "${port[$node]}" "$(fingerprint "$work/$node.card")"
done

say "2. They pin each other's cards; the fingerprint is what people would compare over the telephone"
wrong=$(fingerprint "$work/$A.card")
if as $B trust add "$work/$C.card" --as $C --fingerprint "$wrong" >"$work/wrong.out" 2>&1; then fail "a wrong fingerprint was accepted"; fi
say "   with a wrong one: $(head -n 1 "$work/wrong.out")"
for node in $A $B $C; do
    # What the owner reads out comes from the owner's own directory, not from the card that was received.
    for other in $A $B $C; do
        [ $node = $other ] && continue
        as $other card >"$work/own.card" || fail "card of $other"
        as $node trust add "$work/$other.card" --as $other --fingerprint "$(fingerprint "$work/own.card")" >/dev/null ||
            fail "$node does not accept the card of $other"
    done
done
say "3. Three nodes start and link"
nodes_start() {
    for node in $A $B $C; do
        COMITY_CLOCK_OFFSET_MS=$((-hours_ago * 3600000)) "$comity" run --dir "$work/$node" >>"$work/$node.log" 2>&1 </dev/null &
        pid[$node]=$!
    done
}
nodes_start
status_ok() { as "$1" status; }
linked() { [ "$(as "$1" status --json | jq .links)" -ge 2 ]; }
for node in $A $B $C; do
    wait_for 30 "$node accepts publications" status_ok $node
    wait_for 60 "$node is linked to both others" linked $node
done

# --- 2. one file, three parts ----------------------------------------------------------------------------------------------
# A relationship goes where its indicator goes; what is no indicator (families, the report) goes to all.
split_stix() {
    jq -c -s --argjson part "$1" '
        [.[] | if type == "array" then .[] elif .objects? then .objects[] else . end] as $all |
        ([$all[] | select(.type == "indicator") | .id] | to_entries | map({key: .value, value: (.key % 3)}) | from_entries) as $of |
        {type: "bundle", id: "bundle--00000000-0000-4000-8000-00000000000\($part)",
         objects: [$all[] | select(($of[.id] // $of[.source_ref? // ""] // 2) == $part)]}' "$file"
}
split_lines() { # a CSV's first line goes into each part
    local head=0
    case $file in *.csv) head=1 ;; esac
    awk -v part="$1" -v head="$head" 'head && NR == 1 { print; next } /^[[:space:]]*(#|$)/ { next } n++ % 3 == part' "$file"
}
values_of() { # what an analyst would search for
    case $kind in
        stix) jq -r '.objects[] | select(.type == "indicator") | .pattern' "$1" | sed -nE "s/^\[[^=]*= ?'([^'\\]+)'\]$/\1/p" ;;
        *) grep -v '^#' "$1" | sed 's/[,;[:space:]].*//; /^$/d' ;;
    esac
}
kind=lines
# A node of its own reads the file as published; here only the first character matters.
case $(tr -d '[:space:]' <"$file" | head -c 1) in '{' | '[') kind=stix ;; esac
for part in 0 1 2; do
    if [ $kind = stix ]; then split_stix $part; else split_lines $part; fi >"$work/part.$part" || fail "$file cannot be split"
done

say "4. $A publishes $(basename "$file") in three parts"
publish() { # part, label, audience...
    local part=$1 label=$2; shift 2
    # Refused objects (exit 3) are shown and do not end the demonstration: real files have some.
    as $A publish "$work/part.$part" --tlp "$label" "$@" --json >"$work/publish.$part" 2>"$work/publish.$part.err"
    local code=$?
    [ $code = 0 ] || [ $code = 3 ] || { cat "$work/publish.$part" "$work/publish.$part.err"; fail "publish ended with $code"; }
    printf '   %-10s to %-14s %s accepted, %s refused\n' "$label" "${2:-all}" "$(jq -s 'map(.accepted // empty) | add' "$work/publish.$part")" \
        "$(jq -s 'map(.refused // empty | if type == "array" then length else . end) | add // 0' "$work/publish.$part")"
}
publish 0 TLP:AMBER --to $B
publish 1 TLP:RED --to $B
publish 2 TLP:GREEN --to-all
accepted() { jq -s 'map(.accepted // empty) | add // 0' "$work/publish.$1"; }
for_b=$(($(accepted 0) + $(accepted 1)))
for_all=$(accepted 2)
[ "$for_b" -gt 0 ] && [ "$for_all" -gt 0 ] || fail "nothing was accepted for $B, or for all"

# --- 3. arrival ------------------------------------------------------------------------------------------------------------
objects_at() { as "$1" feed --json | wc -l; }
holds() { [ "$(objects_at "$1")" -ge "$2" ]; }
carries() { [ "$(as $C status --json | jq "$carried_query")" -ge 1 ]; }
carried_query='.payloads - .payloads_readable'
limit=$((60 + (for_b + for_all) / 1000))
say "5. Arrival"
wait_for $limit "$B has all $((for_b + for_all)) objects" holds $B $((for_b + for_all))
wait_for $limit "$C has the $for_all that are for all" holds $C $for_all
wait_for $limit "$C carries what it cannot read" carries

say "" "6. Who has what"
printf '   %-14s %14s %16s %18s\n' agency "objects read" "blocks readable" "carried, unread"
for node in $A $B $C; do
    as $node status --json >"$work/status" || broken=1
    printf '   %-14s %14s %16s %18s\n' $node "$(objects_at $node)" "$(jq .payloads_readable "$work/status")" "$(jq "$carried_query" "$work/status")"
done
[ "$(objects_at $C)" = "$for_all" ] || { say "   FAILED: $C reads $(objects_at $C) objects, not $for_all"; broken=1; }

# --- 4. who can read it ----------------------------------------------------------------------------------------------------
# Values of B's parts that no part for all mentions.
chosen() {
    values_of "$work/part.$1" | awk 'length >= 7' | sort -u | while read -r value; do
        grep -q -F -i -- "$value" "$work/part.2" || printf '%s\n' "$value"
    done | shuf -n $values_per_label --random-source=<(yes)
}
mapfile -t amber < <(chosen 0)
mapfile -t red < <(chosen 1)
mapfile -t green < <(values_of "$work/part.2" | sort -u | head -n 3)
[ ${#amber[@]} -gt 0 ] && [ ${#red[@]} -gt 0 ] && [ ${#green[@]} -gt 0 ] || fail "no value to look for in $file"

# Text in any case, and a hash also as the bytes that it stands for.
clear_in() {
    grep -r -a -i -F -l -e "$2" "$work/$1" 2>/dev/null | head -n 1
    if [[ $2 =~ ^([0-9a-fA-F]{2}){16,64}$ ]]; then
        LC_ALL=C grep -r -a -P -l -e "$(sed 's/../\\x&/g' <<<"$2")" "$work/$1" 2>/dev/null | head -n 1
    fi
}
found() { if as "$1" search "$2" >/dev/null 2>&1; then echo yes; else [ $? = 1 ] && echo no || echo error; fi; }
row() { # label, value, wanted at B, wanted at C
    local at_b at_c clear shown=$2 mark=""
    at_b=$(found $B "$2") at_c=$(found $C "$2")
    [ ${#shown} -le 46 ] || shown="${shown:0:43}..."
    clear=$(clear_in $C "$2"); clear=${clear:+YES}; clear=${clear:-no}
    [ "$at_b/$at_c/$clear" = "$3/$4/no" ] || { mark="  <-- FAILED"; broken=1; }
    printf '   %-10s %-46s %-12s %-14s %s%s\n' "$1" "$shown" "$at_b" "$at_c" "$clear" "$mark"
}
say "" "7. Who finds it, and does it stand in clear in the files of $C?"
printf '   %-10s %-46s %-12s %-14s %s\n' label value $B $C "in clear"
for value in "${amber[@]}"; do row TLP:AMBER "$value" yes no; done
for value in "${red[@]}"; do row TLP:RED "$value" yes no; done
for value in "${green[@]}"; do row TLP:GREEN "$value" yes yes; done
# The search of C's files is worth something only if it finds what does stand there.
grep -r -a -i -F -q -e "$C" "$work/$C" || { say "   FAILED: not even the name of $C was found in its own files"; broken=1; }

[ "$broken" = 0 ] || fail "not everything held"
say "" "All of it held: $B reads what was meant for it, $C carries that and cannot read it," \
    "and all have what was for all."

# A's sinkhole has seen infected hosts of both. Each gets its own, and nobody blocks them.
notification() { # the step's number
    local seen id
    say "" "$1. $A tells each of the others about the infected hosts in its own networks"
    as $A group create teams >/dev/null && as $A group add teams $B $C >/dev/null || fail "the group teams"
    for node in $B $C; do quiet=1 wait_for 60 "$node joins the group" as "$node" group join teams; done
    printf '%s\n' "192.0.2.0/25,$B" "192.0.2.128/25,$C" >"$work/routes.csv"
    as $A notify load teams "$work/routes.csv" >/dev/null || fail "the routing table"
    seen=$(date -u -d "2 hours ago" +%Y-%m-%dT%H:%M:%SZ)
    { echo seen,ip,port,malware; for host in 21 22 23 201 202; do echo "$seen,192.0.2.$host,$((49000 + host)),Reedbed"; done; } >"$work/sinkhole.csv"
    id=$(as $A notify "$work/sinkhole.csv" --to group:teams --type infected-system --text "These hosts called our sinkhole" --json | jq -r .id)
    quiet=1 wait_for 60 "$C has its rows" as $C notify rows "$id"
    quiet=1 wait_for 60 "$B marks a host as handled" as $B notify mark "$id" handled --about 192.0.2.21
    answered() { [ "$(as $A notify status "$id" --json | jq -c '[([.members[].received] | add), .handled]')" = "[5,1]" ]; }
    quiet=1 wait_for 60 "$A sees who has acted" answered
    as $A notify status "$id" | sed -n '/^member/,$s/^/   /p'
    if as $C notify rows --about 192.0.2.0/25 >/dev/null; then fail "$C has rows of $B"; fi
    # The search also finds a network of the sample that contains the address.
    if as $B search 192.0.2.21 --json 2>/dev/null | grep -qF "'192.0.2.21'"; then fail "a victim has become an indicator"; fi
}

# A has an event in its archive that it would never send. B learns that A has seen a domain, and nobody learns which.
question() { # the step's number
    local value=locker.example
    say "" "$1. $A offers its archive to the group, and $B asks blindly who has seen $value"
    jq -n --arg value $value '{Event: {uuid: "3d6b1c90-52aa-4f07-9c31-7e0a8b5d2f11", info: "A locker", date: "2026-01-05",
        published: true, distribution: "3", Attribute: [{uuid: "3d6b1c90-52aa-4f07-9c31-7e0a8b5d2f12", type: "domain",
        category: "Network activity", value: $value, to_ids: true}]}}' >"$work/archive.json"
    as $A publish "$work/archive.json" --to self --tlp amber >/dev/null || fail "the archive of $A"
    for node in $A $C; do as "$node" hit offer --to group:teams >/dev/null || fail "the offer of $node"; done
    as $B search $value --ask group:teams >"$work/asked" || fail "nobody says yes: $(cat "$work/asked")"
    sed -n '/^yes\|^no /s/^/   /p' "$work/asked"
    [ -z "$(clear_in $C $value)" ] || fail "$value stands in the files of $C"
}

# --- 5. the consoles -------------------------------------------------------------------------------------------------------
if [ -z "$consoles" ]; then
    notification 8
    question 9
    say "" "On a terminal, or with KEEP=1, the demonstration goes on to the agencies' consoles."
    exit 0
fi
say "" "8. Some weeks of invented work, to look at in the consoles"
# shellcheck source=deploy/demo/weeks.sh
. "$root/deploy/demo/weeks.sh"
notification 9
question 10
say "" "Open a link and choose a passphrase; begin with $A. The browser warns, since each node signed its own certificate."
for node in $A $B $C; do
    link=$(as $node user add guest --role officer --may act,records,cases,amend,hold,pass-on,evidence,ask) || fail "user of $node"
    printf '  %-14s %s\n' $node "$link"
done
if [ -z "${KEEP:-}" ]; then
    trap 'exit 0' INT
    read -r -p $'\nEnter stops the nodes and removes their files. ' _ || true
fi
