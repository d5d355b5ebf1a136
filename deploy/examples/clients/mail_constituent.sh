#!/bin/sh
# mail_constituent.sh SERVER FROM: a hook that sends one constituent's mail. hooks.yaml.example has its lines.
# SERVER is a relay, such as smtp://127.0.0.1:25 or smtps://mail.example. FROM is an address, or "NAME <ADDRESS>".
# The input is the message without From and Date, and its first line is "To: ADDRESS". It has the constituent's link, so do not
# print it: what a hook prints goes to the log.
set -eu
export LC_ALL=C
[ $# = 2 ] || { echo "usage: mail_constituent.sh SERVER FROM" >&2; exit 2; }
server=$1 from=$2

IFS= read -r first
to=${first#To: }
to=${to%?} # the carriage return
rest=$(cat)

sender=${from##*<}
sender=${sender%>*}
name=${from%<*}
case $name in
"$from" | *=\?*) ;;
*[!A-Za-z0-9\ -]*) # any other name is encoded (RFC 2047)
    name=${name% } && name=${name#\"} && name=${name%\"}
    from='=?utf-8?Q?'
    while [ -n "$name" ]; do
        letter=${name%"${name#?}"}
        name=${name#?}
        case $letter in
        [A-Za-z0-9]) from=$from$letter ;;
        *) from=$from$(printf '=%02X' "'$letter") ;;
        esac
    done
    from="$from?= <$sender>" ;;
esac

send() {
    {
        printf '%s\r\n' "From: $from" "To: $to" "Date: $(date -R)" "Message-ID: <$(date +%s%N).$$@${sender#*@}>"
        printf '%s\n' "$rest"
    } | curl --disable --silent --show-error --max-time 25 --url "$server" --mail-from "$sender" --mail-rcpt "$to" \
        --upload-file - "$@"
}

case $server in smtps://*) send; exit ;; esac

# STARTTLS (RFC 3207). As between mail servers, the certificate is not checked (RFC 7435); smtps:// checks it.
code=0
said=$(send --ssl-reqd --insecure 2>&1) || code=$?
case $code,$said,${server#smtp://} in
0,*) exit 0 ;;
# The relay has no STARTTLS, or no EHLO; or its TLS is broken, and it is on this machine.
64,*"not supported"* | 9,* | 35,*,127.* | 64,*,127.* | 35,*,localhost:* | 64,*,localhost:* | 35,*,\[::1\]* | 64,*,\[::1\]*) send ;;
*) echo "$said" >&2; exit "$code" ;;
esac
