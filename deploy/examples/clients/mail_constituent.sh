#!/bin/sh
# mail_constituent.sh SERVER FROM: a hook that sends one constituent's mail. hooks.yaml.example has its lines.
# SERVER is a relay, such as smtp://127.0.0.1:25 or smtps://mail.example. The input is the message without From and Date, and
# its first line is "To: ADDRESS". It has the constituent's link, so do not print it: what a hook prints goes to the log.
set -eu
[ $# = 2 ] || { echo "usage: mail_constituent.sh SERVER FROM" >&2; exit 2; }

IFS= read -r first
to=${first#To: }
to=${to%?} # the carriage return

{
    printf '%s\r\n' "From: $2" "To: $to" "Date: $(date -R)" "Message-ID: <$(date +%s%N).$$@${2#*@}>"
    cat
} | curl --disable --silent --show-error --max-time 50 --url "$1" --mail-from "$2" --mail-rcpt "$to" --upload-file -
