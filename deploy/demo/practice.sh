#!/bin/sh
# Two agencies to practise with: starts cert.example and police.example in ./practice, and makes them partners.
# `practice.sh stop` stops both. They listen on the loopback, at the two ports in PORTS. Their keys have no passphrase.
set -eu
if [ "${1:-}" = stop ]; then
    comity stop --dir practice/cert || true
    exec comity stop --dir practice/police
fi

start() {
    comity init --if-missing --dir "practice/$1" --agency "$1.example" --listen "tcp://127.0.0.1:$2" --no-passphrase >/dev/null
    comity status --alive --dir "practice/$1" >/dev/null 2>&1 || comity run --background --dir "practice/$1" >/dev/null
}

ports=${PORTS:-17447 17448}
mkdir -p practice
start cert "${ports% *}"
start police "${ports#* }"
if ! comity trust show cert.example --dir practice/police >/dev/null 2>&1; then
    code=$(comity invite --yes --dir practice/cert 2>/dev/null)
    comity join "$code" --yes --dir practice/police >/dev/null
fi
echo "cert.example and police.example run in ./practice, and are partners."
