#!/usr/bin/python3
"""Everyday tasks at the command line: changing a setting, writing a time, naming the output file, one value from start to end."""
import json
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import NOT_FOUND, OK, REFUSED, USAGE, check, check_equal, indicator, main, must, story  # noqa: E402

KEPT = ["--tlp", "green", "--to", "self"]


def read(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


def values_of(result):
    return [name for name in ("first.example", "second.example") if name.encode() in result.out]


@story
def settings(place):
    """`config set` changes a value where it stands, in either spelling, and writes nothing that the node would refuse."""
    a = place.node("agency.a")
    path = os.path.join(a.dir, "comity.yaml")
    text = ("# Größe: ours\nagency: agency.a\nbackup:   # the share\n  folder: '/mnt/it''s' # old\n"
            "log: {level: warn}\nweb.metrics: # none yet\nscrub.every: 7 days")
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    check_equal(a("config", "get", "backup.folder").out, b"/mnt/it's\n", "get finds a key in a section")
    check_equal(a("config", "--json").value["cache"], "64 MiB", "show has the defaults too")
    folder = place.path('ü: "b" #1')
    result = a("config", "set", "backup.folder", folder, "log.level", "info", "web.metrics", "", "scrub.every", "2w",
               "cache", "8 MiB", "--json")
    check_equal(result.value, {"changed": True, "restart_needed": False}, "a stopped node needs no restart", result)
    text = text.replace("'/mnt/it''s'", json.dumps(folder, ensure_ascii=False)).replace("warn", "info").replace("7 days", "2w")
    text = text.replace("metrics:", 'metrics: ""') + "\ncache: 8 MiB\n"
    check_equal(read(path), text, "only the values changed")
    check_equal(a("config", "get", "scrub.every").out, b"14 days\n", "a span is written as everywhere")
    for words, code in ((["cache", "much"], REFUSED), (["sync", "false", "web.key", "/k.pem"], REFUSED),
                        (["agency", "other"], REFUSED), (["log_level", "warn\nsync: false"], REFUSED),
                        (["cach", "9 MiB"], NOT_FOUND), (["sync", "true", "cache"], USAGE)):
        check_equal((a("config", "set", *words).code, read(path)), (code, text), "%r changes nothing" % words)
    check(b"'cache'" in a("config", "get", "cach").err, "a mistyped name gets a suggestion")
    outside = place.path("outside.yaml", text.encode())
    result = a("config", "set", "sync", "false", env=dict(os.environ, COMITY_CONFIG=outside))
    check(result.code == REFUSED and outside.encode() in result.err and read(path) == text, "--config is only read", result)
    check_equal(a("config", "set", "backup.folder", "").code, OK, "a value can be emptied")
    a.start()
    check_equal(a("config", "set", "cache", "8 MiB", "--json").value, {"changed": False, "restart_needed": False}, "nothing new")
    check(b"needs a restart" in a("config", "set", "cache", "9 MiB").out, "a running node needs a restart")
    check_equal(a("config", "set", "cache", "9 MiB", "--json").value, {"changed": False, "restart_needed": True}, "and still does")


@story
def times(place):
    """Options and filters take a span, a day and RFC 3339; what siblings get is spelled as every release reads it."""
    a = place.alone("agency.a")
    a("publish", "--value", "first.example", *KEPT)
    check_equal(a("search", "first.example", "--wait", "1m").code, OK, "--wait takes a span")
    check_equal(a("search", "first.example", "--wait", "5").code, OK, "and bare seconds")
    check_equal([a("today", "--hours", each).code for each in ("7d", "24", "8d", "1470m")], [OK, OK, USAGE, USAGE], "whole hours")
    for words in (["feed"], ["feed", "--withdrawn"], ["export", "list"],
                  ["feed", "--filter", "kind = url or kind = domain"]):
        for since, found in (("1h", ["first.example"]), ("2021-03-04", ["first.example"]), ("2199-01-01T01:00:00+01:00", [])):
            result = a(*words, "--since", since)
            check_equal((result.code, values_of(result)), (OK, found), "%s since %s" % (words, since), result)
    check_equal([a("export", "misp-feed", "--out", place.path("feed"), "--since", each).code for each in ("7d", "2021-03-04")],
                [USAGE, OK], "a MISP feed takes no moving start")
    check_equal(a("feed", "--since", "lately").code, USAGE, "a word is no time")
    check(a("ledger", "show", "--since", "2 days").out and not a("ledger", "show", "--until", "2d", "--json").out.count(b"first"),
          "the ledger looks back by a span")
    typed = "arrived>2021-03-04 modified <= 2199-03-04 age < '2 weeks' after=2021-03-04T02:30:00+01:00 name != 2021-03-04"
    result = a("subscription", "add", "new", "--filter", typed)
    check_equal(a("subscription", "show", "new", "--json").value["filter"], typed, "a subscription's filter stays as typed", result)
    a("evidence", "hold", "--filter", "arrived > 2021-03-04", "--order", "7 Js 1/21")
    check(b'arrived > 2021-03-04"' in a("evidence", "list", "--json").out, "so does a standing hold's")
    policy = "version: 1\nlabels:\n  TLP:AMBER:\n    retention_max: %s\n"
    check_equal([a("policy", "check", place.path("p.yaml", (policy % each).encode())).code
                 for each in ("14 days", "14d", "2 weeks")], [OK] * 3, "the policy reads spans as commands do")


@story
def one_value(place):
    """A value is published without a file, found by a word, recalled, and its recall is looked up by the value."""
    a, b = place.mesh("agency.a", "agency.b")
    digest = "9e107d9d372bb6826bd81d3542a419d6"
    result = a("publish", "--value", "first.example", "--value", digest, "--tlp", "green", "--to", b.name)
    check_equal(result.code, OK, "two values are published", result)
    must(lambda: b.finds("first.example") and b.finds(digest), 20, "and arrive")
    check_equal(a("publish", "--value", "a.example\nb.example", *KEPT).code, USAGE, "a value is one line")
    a.publish_good([indicator("third.example", description='the "heron" kit')], "TLP:GREEN", [b])
    said = must(lambda: [line for line in b("search", "heron").text.splitlines() if line.startswith("it says")], 20, "found")
    check_equal(said[0].split(None, 2)[2], 'the "heron" kit', "and shown in its text")
    for value in ("first.example", digest):
        check_equal(a("recall", value, "--reason", "wrong").code, OK, "%s is recalled" % value)
        must(lambda: b"erased" in a("recall", "status", value.upper()).out, 60, "and its status is found by the value",
             lambda: a("recall", "status", value))
    check_equal(a("recall", "status", "second.example").code, NOT_FOUND, "another value has no recall")


@story
def own_things_and_files(place):
    """The own fingerprint and never-block list are shown, and --out names the file that a command writes."""
    a = place.alone("agency.a")
    check_equal(a("card", "show").out, a("card", "show", os.path.join(a.dir, "card")).out, "without a file, the own card is shown")
    a("never-block", "add", "mail.first.example", "--note", "our mail")
    check_equal(a("never-block", "show", "--json").values,
                [{"entry": "mail.first.example", "block_anyway": False, "note": "our mail"}], "the entries are shown")
    a("case", "open", "heron")
    a("case", "add", "heron", "--value", "second.example")
    report = place.path("report.txt", b"The kit calls evil[.]example[.]ru every hour.\n")
    for number, words in enumerate((["card"], ["extract", report], ["ledger", "export"], ["case", "export", "heron"],
                                    ["client", "keygen"], ["backup"], ["trust", "card", "partner.agency.a"])):
        path = place.path("out%d" % number)
        result = a(*words, "--out", path)
        check(result.code == OK and os.path.getsize(path) > 0, "%s takes --out" % words, result)
    check_equal(read(place.path("out0")), a("card").text, "the file is what would be printed")
    check(a("extract", place.path("absent"), "--out", place.path("out0")).code != OK and read(place.path("out0")) == a("card").text,
          "a failure leaves the file as it was")
    check_equal([a("ledger", "export", *words).code for words in ([], [report, "--out", report])], [USAGE, USAGE], "one file, once")
    check_equal(a("ledger", "show", "--out", report).code, USAGE, "no verb ignores --out")


main()
