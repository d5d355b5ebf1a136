#!/usr/bin/python3
"""What a further node says before it is complete, and which passphrases make it."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import web  # noqa: E402
from lib import Node, NOT_FOUND, OK, REFUSED, check, check_equal, main, must, story  # noqa: E402

LACKS, INTERNAL = "lacks objects that its agency has", 5
TOOLS = ("/lists/domain.txt", "/lists/domain.jsonl", "/lists/all.txt?filter=kind%3Ddomain", "/feed.jsonl", "/misp/manifest.json",
         "/attributes/restSearch", "/v1/decisions/stream?startup=true", "/taxii2/api/collections/all/objects/", "/feed")


def refusals(node, secret, words):
    for path in TOOLS:
        client = web.Web(node, "siem", secret)
        client.connection.request("GET", path, headers={"Authorization": client.authorization, "X-Api-Key": secret})
        answer = client.connection.getresponse()
        text = answer.read().decode() if answer.status != 200 else ""
        check(answer.status == 503 and words in text, "%s is refused with the cause" % path, answer.status, text)
        client.connection.close()


@story
def from_the_card(place):
    """Every reader is told that the node lacks objects, and none is told "none"."""
    first, empty = place.node("cert.example"), Node(place, "cert.example-2", relayed=False, init=False)
    secret, caller = web.token(first, "siem"), web.token(first, "soar", "--may", "query")
    card, key = place.path("card", first("card").out), os.path.join(first.dir, "root.key")
    check_equal(empty("node", "add", "--card", card, "--key", key, "--no-passphrase").code, OK, "a node is made from the card")
    first("trust", "update", place.path("new.card", empty("card").out))
    web.enable(empty)
    first.start()
    empty.spawn()
    must(lambda: web.listens(empty) and web.Web(empty, "soar", caller)("/taxii2/").status == 200, 60, "it learns of the tokens",
         empty.log_tail)
    refusals(empty, secret, LACKS)
    check_equal(empty("node", "complete").code, NOT_FOUND, "it is not complete")
    absent = "indicator--00000000-0000-4000-8000-000000000001"
    nones = ["ledger subject old.example", "case show lark", "case find old.example", "search old.example"]
    lists = ["feed", "case list", "publication list", "today"]
    for line, code in [(each, INTERNAL) for each in nones] + [(each, OK) for each in lists] + [("get " + absent, NOT_FOUND)]:
        said = empty(*line.split())
        check_equal((said.code, str(said).count(LACKS)), (code, 1), "`%s` warns once" % line, said)
    check("older objects that this node lacks" in empty("ledger", "subject", "old.example").text,
          "a search for a person names the gap")
    check(LACKS not in str(empty("token", "list")), "what the node has whole comes without a warning")
    api = web.Web(empty, "soar", caller, bearer=True)
    check_equal([api("/api/v1/" + each).status for each in ("objects", "objects/" + absent, "publications", "groups")],
                [203, 503, 203, 200], "the API says so where it has read objects")
    check_equal([empty("node", "complete", *words).code for words in (["--confirm"], [])], [OK, OK], "it is declared complete")
    said = empty("ledger", "subject", "old.example")
    check_equal((said.code, LACKS in str(said), api("/api/v1/objects").status), (NOT_FOUND, False, 200), "and says none", said)


@story
def from_a_backup(place):
    """The root key has its own passphrase. A copy that waits does not call itself restored."""
    first, copy = place.node("cert.example"), Node(place, "cert.example-2", relayed=False, init=False)
    secret = web.token(first, "siem")
    first.start()
    first("backup", place.path("backup"))
    first.stop()
    key = os.path.join(first.dir, "root.key")
    of_node, of_key = place.path("node.pass", b"for the node"), place.path("key.pass", b"for the root")
    check_equal(first("root", "passphrase", key, "--new-passphrase-file", of_key).code, OK, "the root key gets a passphrase")
    add = "node", "add", place.path("backup"), "--key", key, "--passphrase-file", of_node, "--no-passphrase"
    said = copy(*add)
    check_equal((said.code, "--key-passphrase-file" in str(said)), (REFUSED, True), "the node's does not open it", said)
    said = copy(*add, "--key-passphrase-file", of_key)
    check_equal(said.code, OK, "its own does", said)
    web.enable(copy)
    copy.spawn()
    must(lambda: web.listens(copy), 30, "the copy runs", copy.log_tail)
    refusals(copy, secret, "has not caught up")
    for words in (["status"], ["search", "old.example"], ["node", "complete", "--confirm"]):
        said = str(copy(*words))
        check("new node has not caught up" in said and "restored" not in said, "`%s` calls it new" % words[0], said)


main()
