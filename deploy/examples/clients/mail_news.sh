#!/bin/sh
# mail_news.sh SERVER FROM TO: a hook that mails "there is news", and nothing else. hooks.yaml.example has its lines.
# SERVER is a relay, such as smtp://127.0.0.1:25 or smtps://mail.example. If the relay refuses, the node calls the script again.
set -eu
[ $# = 3 ] || { echo "usage: mail_news.sh SERVER FROM TO" >&2; exit 2; }

# Even which partner has written may be confidential, so the input is not used.
cat >/dev/null

printf '%s\r\n' "From: Comity <$2>" "To: $3" "Date: $(date -R)" "Subject: Comity: there is news" \
    "Auto-Submitted: auto-generated" "" "There is news in the inbox of your Comity console." |
    curl --disable --silent --show-error --max-time 50 --url "$1" --mail-from "$2" --mail-rcpt "$3" --upload-file -
