#!/usr/bin/python3
"""What waits before it may block: a partner's sudden jump stays out of every list that blocks, and nowhere else, until somebody
decides."""
import json
import os
import time

from lib import NOT_FOUND, OK, USAGE, check, check_equal, indicator, main, must, story
from world import now, virtual

DAY = 24 * 3600
JUMP = 1500


def dated(value, days_ago, **fields):
    moment = time.strftime("%Y-%m-%dT%H:%M:%S.000Z", time.gmtime(now() - days_ago * DAY))
    return indicator(value, created=moment, modified=moment, **fields)


def history(name, days, each):
    return [dated("%s-%d-%d.example" % (name, day, i), day) for day in range(days, 0, -1) for i in range(each)]


def jump(name, count=JUMP):
    return [dated("%s-%d.example" % (name, i), 0) for i in range(count)]


def blocked(node):
    """The values of the list that blocks."""
    result = node("export", "list", "--quiet")
    check(result.code == OK, "the list is written", result)
    return set(result.text.split())


def held(node, *words):
    result = node("held", *words, "--json")
    check(result.code == OK, "comity held %s" % " ".join(str(word) for word in words), result)
    return result.value.get("entries", result.value)


def of(values, name):
    return {each for each in values if each.startswith(name)}


@story
def a_jump(place):
    """Two years of history block at once; 1,500 objects in a day do not. Released, they reach files that passed them long ago;
    refused, they never do."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    path = place.path("hosts")
    with open(os.path.join(b.dir, "hooks.yaml"), "w") as file:
        file.write("version: 1\nhooks:\n  dns:\n    file: %s\n    format: list\n    max-label: TLP:AMBER\n    interval: 1 "
                   "seconds\n" % path)
    place.start(a, b)
    in_file = lambda: set(open(path).read().split()) if os.path.exists(path) else set()

    a.publish_good(history("old", 730, 3) + jump("today", 10), "TLP:GREEN", [b])
    must(lambda: len(of(in_file(), "old")) == 2190, 60, "history is no jump", lambda: len(in_file()), b.log_tail)
    check_equal(held(b), [], "nothing is held back")
    check(b"Nothing" in b("held").err, "and the list says so")

    a.publish_good(jump("many"), "TLP:GREEN", [b])
    must(lambda: b.finds("many-%d.example" % (JUMP - 1)), 30, "the jump can be found", b.log_tail)
    entries = held(b)
    check_equal([(each["from"], each["reason"], each["state"]) for each in entries], [("agency.a", "jump", "waits")],
                "it is one entry")
    check(entries[0]["objects"] >= JUMP - 100 and len(entries[0]["examples"]) == 3, "with its objects and examples", entries)
    check(len(of(blocked(b), "many")) <= 100, "at most a hundred of them block")
    check(len(of(blocked(b), "old")) == 2190 and len(of(blocked(b), "today")) == 10, "what came before blocks still")
    check(len(of(b("export", "csv", "--quiet").text.split("\n"), "many")) == JUMP, "a list that blocks nothing has them all")
    must(lambda: len(of(in_file(), "many")) <= 100 and len(of(in_file(), "old")) == 2190, 30, "the hook's file is as the export")
    check("comity held" in b("export", "list").err.decode(), "the export names the command")
    check("comity held" in b("status").text, "so does the status", b("status"))
    why = b("why", dated("many-%d.example" % (JUMP - 1), 0)["id"], "export-blocking", "--json").value["decisions"][0]
    check(not why["allow"] and why["rule"] == "held.jump" and "agency.a" in why["reason"], "comity why says it", why)

    b.stop()
    b.start()
    entry = held(b)[0]
    check(entry["entry"] == entries[0]["entry"] and entry["objects"] == entries[0]["objects"], "it outlives a restart", entry)
    held(b, "refuse", entry["entry"])
    check(len(of(blocked(b), "many")) <= 100, "refused, it stays out")
    check(b("held", "refuse", entry["entry"]).code != OK, "it is refused once")
    held(b, "undo", entry["entry"])
    held(b, "release", entry["entry"])
    check_equal(held(b), [], "released, it is gone from the list")
    check_equal(len(of(blocked(b), "many")), JUMP, "and blocks")
    must(lambda: len(of(in_file(), "many")) == JUMP, 30, "the hook's file gets what it had passed", lambda: len(in_file()),
         b.log_tail)
    acts = [row["details"]["act"] for row in b("ledger", "show", "--json").values if row.get("details", {}).get("act")]
    check([act for act in acts if act.startswith("held")] == ["held refuse", "held undo", "held release"], "the ledger tells of it",
          acts)

    a.publish_good(jump("more"), "TLP:GREEN", [b])
    must(lambda: b.finds("more-%d.example" % (JUMP - 1)), 30, "more of the same comes")
    check_equal(len(of(blocked(b), "more")), JUMP, "and is usual now")
    check(b("held", "release", 99).code == NOT_FOUND and b("held", "release").code == USAGE and b("held", "free", 1).code == USAGE,
          "what is no entry is refused")


@story
@virtual
def two_sources(place):
    """A value blocks when two agencies assert it; an agency that the operator trusts is enough, and so is this one. What waits is
    listed by its source."""
    a, b, c, d = place.mesh("agency.a", "agency.b", "agency.c", "agency.d", start=False)
    with open(os.path.join(c.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\nmin_sources: 2\nagencies:\n  agency.d: {counts_as: 2}\n")
    check(c("policy", "check").code == OK and "min_sources: 2" in c("policy", "show").text, "the policy is understood",
          c("policy", "check"))
    place.start(a, b, c, d)
    a.publish_good([indicator("both.example"), indicator("lone.example")], "TLP:GREEN", [c])
    must(lambda: c.finds("lone.example"), 30, "C reads what A publishes")
    check_equal(blocked(c), set(), "one agency is not enough")
    b.publish_good([indicator("both.example", "of b")], "TLP:GREEN", [c])
    d.publish_good([indicator("trusted.example")], "TLP:GREEN", [c])
    c.publish_good([indicator("own.example")], "TLP:GREEN", [a])
    must(lambda: blocked(c) == {"both.example", "trusted.example", "own.example"}, 30, "two are, and who counts for two",
         lambda: blocked(c))
    listed = lambda: [each for each in c("held", "--json").value["entries"] if each["objects"] == 1]
    entry = must(listed, 40, "what waits is counted", lambda: c("held"))[0]
    check_equal([entry["from"], entry["reason"]], ["agency.a", "sources"], "and listed with its source")
    check(c("status").text.count("comity held") == 0, "it asks nobody, so status is silent")
    check_equal(c("why", indicator("lone.example")["id"], "export-blocking", "--json").value["decisions"][0]["rule"],
                "held.sources", "why says it")
    b("recall", indicator("", "of b")["id"], "--reason", "a mistake")
    must(lambda: "both.example" not in blocked(c), 30, "a recalled object asserts nothing")
    held(c, "release", entry["entry"], "--always")
    check_equal(blocked(c), {"both.example", "lone.example", "trusted.example", "own.example"},
                "the word of A is enough from now on")
    a.publish_good([indicator("later.example")], "TLP:GREEN", [c])
    must(lambda: "later.example" in blocked(c), 30, "also for what comes later")


@story
def flagged(place):
    """What a warninglist flags waits by itself: the other values of its object block, decisions are about one name, and a list that
    comes later counts for what is here."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    os.makedirs(os.path.join(place.dir, "lists", "hosting"))
    place.path("lists/hosting/list.json",
               json.dumps({"name": "Hosting", "description": "where everybody may put a page", "version": 1, "type": "hostname",
                                                      "matching_attributes": ["hostname", "domain"],
                           "list": ["pages.example.org"]}))
    place.start(a, b)
    both = "[domain-name:value = 'evil.example' OR domain-name:value = 'one.pages.example.org']"
    a.publish_good([indicator("x", "both", pattern=both), indicator("two.pages.example.org")], "TLP:GREEN", [b])
    b.publish_good([indicator("own.pages.example.org")], "TLP:GREEN", [a])
    everything = {"evil.example", "one.pages.example.org", "two.pages.example.org", "own.pages.example.org"}
    must(lambda: blocked(b) == everything, 30, "without the list all of it blocks", lambda: blocked(b))
    b.stop()
    with open(os.path.join(b.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\nnever_block: {warninglists: %s, flag: all}\n" % os.path.join(place.dir, "lists"))
    b.start()
    check_equal(blocked(b), {"evil.example", "own.pages.example.org"}, "with it, what it flags waits, but for this agency's own")
    names = must(lambda: len(held(b)) == 2 and {each["value"]: each for each in held(b)}, 30, "each name is an entry",
                 lambda: b("held"), b.log_tail)
    check({each["reason"] for each in names.values()} == {"flagged"} and names["two.pages.example.org"]["list"] == "hosting",
          "by its list", names)
    held(b, "release", names["one.pages.example.org"]["entry"])
    check_equal(blocked(b), everything - {"two.pages.example.org"}, "a decision is about one name")
    a("recall", indicator("two.pages.example.org")["id"], "--reason", "a mistake")
    must(lambda: {each["value"] for each in held(b)} == {"one.pages.example.org"}, 30, "what is recalled leaves the list",
         lambda: b("held"))


if __name__ == "__main__":
    main()
