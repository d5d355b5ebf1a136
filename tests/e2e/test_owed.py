#!/usr/bin/python3
"""Who gets what, when a partner is away, or is named later than others: it alone gets what it lacks, and nobody gets anything
twice."""
import json

from lib import NOT_RUNNING, OK, REFUSED, USAGE, check, check_equal, indicator, indicators, main, must, must_hold, story
from world import virtual
from web import Web, enable, start, token

DAY_MS = 24 * 3600 * 1000


def at_day(place, day, *nodes):
    for node in nodes:
        node.stop()
        node.env["COMITY_CLOCK_OFFSET_MS"] = str(day * DAY_MS)
    place.start(*nodes)


def ids(objects):
    return sorted(each["id"] for each in objects)


def places(node):
    """Where the node's objects stand: one that came again stands in another place."""
    return [(each["cursor"], each["object"]["id"]) for each in node.feed()]


def away_of(result):
    """Who is named as away in the answer to a publication."""
    return [each["name"] for each in result.value["audience"] if each.get("away")]


def sealable(node, *others):
    """Has the node heard of their new prekeys?"""
    result = node("lint", "-", "--tlp", "green", "--to-all", "--json", input=json.dumps(indicator("asked.example")).encode())
    return {each["name"] for each in result.value["audience"] if each["nodes"] > 0} == {each.name for each in others}


@story
def one_is_away(place):
    """C has been off for 80 days: nothing can be sealed to it. B gets what is published to both at once, and C when it is back:
    what may go to it by then, once, though the author was restarted in between."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c")
    c.stop()
    at_day(place, 80, a, b)
    must(lambda: sealable(a, b), 60, "A and B are there, and renew their prekeys", a.log_tail)
    objects, _ = indicators("all", 30)
    result = a.publish(objects, "TLP:GREEN", "all")
    check_equal((result.code, away_of(result)), (OK, ["agency.c"]), "A publishes to all, and hears that C is away", str(result))
    red, _ = indicators("red", 3)
    result = a.publish(red, "TLP:RED", [c])
    check_equal((result.code, away_of(result)), (OK, ["agency.c"]), "and publishes TLP:RED for C alone", str(result))
    must_hold(b, 30, 30, "B has its part at once", b.log_tail)
    text = a("publish", "-", "--tlp", "green", "--to", "agency.b,agency.c", input=json.dumps(indicator("named.example")).encode())
    check(text.code == OK and b"agency.c is offline" in text.out, "whoever reads the answer is told so, too", str(text))
    waits = a.status()["waiting_for"]
    check([each["agency"] for each in waits] == ["agency.c"] and waits[0]["away"] and waits[0]["objects"] == 34,
          "so does the status", waits)
    check(b"agency.c" in a("status").out, "also in words", a("status"))
    result = a.publish(objects, "TLP:GREEN", "all")
    check_equal((result.value["accepted"], result.value["known"]), (0, 30), "published again it is known, also for C", str(result))
    check_equal(a("recall", objects[0]["id"], "--reason", "false positive").code, OK, "one is taken back meanwhile")
    short = indicator("short.example", valid_until="2026-01-02T00:00:00Z")
    check_equal(a.publish([short], "TLP:GREEN", "all").code in (OK, REFUSED), True, "what is over goes to nobody")
    at_day(place, 81, a, b)
    must(lambda: len(b.feed()) == 30, 30, "B has what is left", b.log_tail)
    before = places(b)
    wanted = ids(objects[1:] + red + [indicator("named.example")])
    c.env["COMITY_CLOCK_OFFSET_MS"] = str(81 * DAY_MS)
    place.start(c)
    must(lambda: sorted(c.feed_ids()) == wanted, 60, "C gets what waited for it, once it is back", lambda: c.feed_ids(), a.log_tail)
    check_equal(c.status()["items"], len(wanted), "each once")
    last, _ = indicators("last", 1)
    result = a.publish(last, "TLP:GREEN", "all")
    check_equal((result.code, away_of(result)), (OK, []), "it is away no more", str(result))
    must(lambda: b.finds("last") or len(b.feed()) == 31, 30, "B goes on")
    check_equal(places(b)[:-1], before, "and got nothing of all that")
    check_equal(a("ledger", "verify").code, OK, "every block stands in A's ledger")


@story
def recalled_in_part(place):
    """C leaves before it gets a block, and comes back when an object of that block has been taken back: it gets the others."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c")
    first, _ = indicators("before", 5)
    a.publish_good(first, "TLP:GREEN", "all")
    must_hold(c, 5, 30, "C has some objects")
    at_day(place, 20, a, b, c)
    must(lambda: "prekey.new" in c.log(), 30, "C is there for the last time, and makes a prekey", c.log_tail)
    there, _ = indicators("there", 1)
    c.publish_good(there, "TLP:GREEN", [a])
    must(lambda: there[0]["id"] in a.feed_ids(), 30, "which A has")
    before = places(c)
    c.stop()
    objects, _ = indicators("block", 10)
    a.publish_good(objects, "TLP:GREEN", "all")
    must_hold(b, 15, 30, "B gets more, while C is off", b.log_tail)
    at_day(place, 110, a, b)
    must(lambda: sealable(a, b), 60, "C has been off for long")
    for each in first[0], objects[0]:
        check_equal(a("recall", each["id"], "--reason", "false positive").code, OK, "an object is taken back")
    c.env["COMITY_CLOCK_OFFSET_MS"] = str(111 * DAY_MS)
    place.start(c)
    wanted = ids(first[1:] + objects[1:] + there)
    must(lambda: sorted(c.feed_ids()) == wanted, 60, "C is back, and gets what is left", c.feed_ids, a.log_tail)
    check_equal(places(c)[:5], [each for each in before if each[1] != first[0]["id"]], "and nothing of what it had")


@story
def nobody_there(place):
    """All partners are away, and the own prekey is as old as theirs: what is published stays, and goes to whoever comes back."""
    a, b = place.node("agency.a"), place.node("agency.b")
    a.trust(b), b.trust(a)
    a.env["COMITY_CLOCK_OFFSET_MS"] = b.env["COMITY_CLOCK_OFFSET_MS"] = str(80 * DAY_MS)
    a.start()
    objects, _ = indicators("alone", 10)
    result = a.publish(objects, "TLP:AMBER", [b])
    check_equal((result.code, result.value["accepted"], away_of(result)), (OK, 10, ["agency.b"]), "A publishes for B, who is away",
                str(result))
    a.stop()
    place.start(a, b)
    must(lambda: sorted(b.feed_ids()) == ids(objects), 60, "B is back, and gets it", a.log_tail)


@story
def posted(place):
    """Who posts by TAXII for a partner that is away is told so in the status of the POST."""
    a, b = place.node("agency.a"), place.node("agency.b")
    a.trust(b)
    enable(a)
    start(place, a, link=False)  # its certificate is of today
    a.stop()
    a.env["COMITY_CLOCK_OFFSET_MS"] = str(80 * DAY_MS)
    start(place, a, link=False)
    web = Web(a, "poster", token(a, "poster", "--read", "--write", "--publish-to", "agency.b"))
    body = json.dumps({"objects": indicators("posted", 2)[0]}).encode()
    number = web(web.collection("green") + "objects/", method="POST", body=body).value["id"]
    status = lambda: web("/taxii2/api/status/%s/" % number).value
    must(lambda: status()["status"] == "complete", 30, "a POST for B is published", a.log_tail)
    told = [each.get("message", "") for each in status()["successes"]]
    check(len(told) == 2 and all("agency.b" in each for each in told), "and its status names B, who is away", status)


@story
@virtual
def one_more_reader(place):
    """The same file again, for one agency more: it alone gets it. A newer version goes to all that are named."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c")
    check_equal(a("subscription", "add", "own", "--filter", "", "--from", "start").code, OK, "A's own SIEM has a subscription")
    take = lambda: [json.loads(line)["object"]["id"] for line in a("feed", "--subscription", "own", "--json").out.splitlines()]
    objects, _ = indicators("wider", 40)
    a.publish_good(objects, "TLP:AMBER", [b])
    must_hold(b, 40, 30, "B has them")
    check_equal(sorted(take()), ids(objects), "and so has A's SIEM")
    before = places(b)
    result = a.publish(objects, "TLP:AMBER", [b, c])
    check_equal((result.code, result.value["accepted"]), (OK, 40), "they are published to B and C", str(result))
    must_hold(c, 40, 30, "C gets them", a.log_tail)
    result = a.publish(objects, "TLP:AMBER", [b, c])
    check_equal((result.value["accepted"], result.value["known"]), (0, 40), "then both have them", str(result))
    newer = [dict(objects[0], modified="2026-02-01T00:00:00.000Z", name="another")]
    check_equal(a.publish(newer, "TLP:AMBER", [b, c]).value["accepted"], 1, "a newer version of one")
    newest = lambda node: [each["object"]["name"] for each in node.feed() if each["object"]["id"] == newer[0]["id"]]
    must(lambda: newest(b) == newest(c) == ["another"], 30, "goes to both")
    check_equal(places(b)[:-1], [each for each in before if each[1] != newer[0]["id"]], "B got that one only")
    check_equal(take(), ids(newer), "and so did A's SIEM")
    check_equal(a("recall", objects[1]["id"], "--reason", "false positive").code, OK, "what both have is taken back")
    must(lambda: objects[1]["id"] not in b.feed_ids() + c.feed_ids(), 30, "from both")


@story
@virtual
def one_more_partner(place):
    """An agency joins late. It gets what was published for everybody, though its author dies on the way; and nothing that was for
    others."""
    place.kills = True
    a, b, c = place.node("agency.a"), place.node("agency.b"), place.node("agency.c")
    a.trust(b), b.trust(a), c.trust(a)
    place.start(a, b)
    first, _ = indicators("first", 4000)
    a.publish_good(first, "TLP:GREEN", "all")
    named, _ = indicators("named", 20)
    a.publish_good(named, "TLP:GREEN", [b])
    second, _ = indicators("second", 1000)
    a.publish_good(second, "TLP:CLEAR", "all")
    a.publish_good(named[:5], "TLP:GREEN", "all")  # now it is for everybody, though B has it
    check_equal(a("recall", first[0]["id"], "--reason", "false positive").code, OK, "one is taken back")
    must(lambda: len(b.feed()) == 5019, 60, "B has all that is left", b.log_tail)
    add = lambda: a("trust", "add", c.card_path, "--as", c.name, "--fingerprint", c.fingerprint(), "--with-history", "--json")
    a.stop()
    check_equal(add().code, NOT_RUNNING, "C is to be pinned with the history, and A does not run")
    check_equal(a("trust", "list", "--json").value[0]["name"], "agency.b", "so C is not pinned")
    place.start(a, link=False)
    result = add()
    check_equal((result.code, result.value["history"]), (OK, 5005), "A runs: C is pinned, and is to get what was for everybody",
                str(result))
    c.start()
    must(lambda: c.status()["items"] > 0, 60, "it begins to come", c.log_tail)
    a.kill()
    a.start()
    place.link(a, c)
    for each in first[3990:]:
        check_equal(a("recall", each["id"], "--reason", "false positive").code, OK,
                    "an object is taken back that may be on its way")
    wanted = ids(first[1:3990] + second + named[:5])
    must(lambda: sorted(c.feed_ids()) == wanted, 90, "A died and lives again, and C gets the rest: just what was for everybody",
         a.log_tail)
    left = a("ledger", "show", "--objects", "--to", "agency.c", "--json").values
    check_equal(sorted({each["id"] for row in left for each in row["objects"]}), wanted,
                "an auditor is told the same of what left for C")
    must(lambda: len(b.feed()) == 5009, 60, "B has lost those, too", b.log_tail)
    before, there = places(b), places(c)
    check_equal(a("publish", "--again-to", "agency.c").code, OK, "it is asked for once more")
    last, _ = indicators("last", 1)
    a.publish_good(last, "TLP:GREEN", "all")
    must(lambda: last[0]["id"] in c.feed_ids() and last[0]["id"] in b.feed_ids(), 60, "what comes then is for all")
    check_equal((places(b)[:-1] == before, places(c)[:-1] == there), (True, True), "nobody got anything twice")
    check_equal(a("publish", "--again-to", "agency.x").code, REFUSED, "an agency that is not pinned is refused")
    check_equal(a("publish", "--again-to", "agency.c", "--to-all").code, USAGE, "and so are other recipients beside it")


main()
