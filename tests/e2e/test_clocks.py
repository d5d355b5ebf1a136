#!/usr/bin/python3
"""Wrong clocks do no harm: nothing that is valid is erased by one, and a certificate that was dated by one shuts nobody out."""
import os
import time

from lib import OK, check, check_equal, happens, indicator, main, must, must_hold, story

DAY_MS = 24 * 3600 * 1000


def shifted(node, days):
    """What this node's programs are given from now on: a calendar that is so many days away."""
    node.env["COMITY_CLOCK_OFFSET_MS"] = str(days * DAY_MS)


def moment(days):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + days * 86400))


def ending(prefix, days, count=5):
    """Objects that end so many days from now."""
    return [indicator("%s%d.example" % (prefix, i), valid_until=moment(days)) for i in range(count)]


def restart(place, node, days, link=True):
    node.stop()
    shifted(node, days)
    place.start(node, link=link)


@story
def ahead_erases_nothing(place):
    """A reader, then the author, run with a clock 30 days ahead: what ends in ten days is hidden there, and is back with the right
    time."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c")
    objects = ending("ten", 10) + ending("forty", 40)
    a.publish_good(objects, "TLP:GREEN", [b, c])
    for node in (b, c):
        must_hold(node, 10, 30, "%s has them" % node.name, node.log_tail)
    for node in (b, a):
        restart(place, node, 30, link=False)
        must(lambda: len(node.links()) == 2, 40, "%s is linked although its clock is 30 days ahead" % node.name, node.log_tail)
        must(lambda: "30 days ahead" in node.status()["clock_reason"], 20, "and knows that it is", node.log_tail)
        check_equal(len(node.feed_ids()), 5, "it shows only what is valid by its own clock")
        restart(place, node, 0, link=False)
        place.link(a, b, c)
        for each in (a, b, c):
            must_hold(each, 10, 20, "%s shows all ten when it is right again" % each.name, each.log_tail)


@story
def keys_stay(place):
    """With a clock 80 days ahead a certificate would be renewed and a prekey made, and the old one forgotten: neither happens."""
    a, b = place.mesh("agency.a", "agency.b")
    def told(path):
        node = a("card", "show", path, "--json").value["nodes"][0]
        return node["valid_until"], node["prekey"]["id"]

    before = told(a.card_path)
    restart(place, a, 80, link=False)
    must(lambda: a.linked(b) and "80 days ahead" in a.status()["clock_reason"], 40,
         "A is linked, and knows that its clock is wrong", a.log_tail)
    check(not happens(lambda: told(os.path.join(a.dir, "card")) != before, 4), "its card stays as it was", repr(before))
    restart(place, a, 0, link=False)
    place.link(a, b)
    objects = ending("after", 10)
    b.publish_good(objects, "TLP:RED", [a])
    must_hold(a, 5, 30, "with the right time it reads what is sealed to it", a.log_tail)


@story
def alone_erases_nothing(place):
    """A node that nobody can tell the time erases nothing in its first day either; what is over is hidden all the same."""
    a, b = place.mesh("agency.a", "agency.b")
    objects = ending("ten", 10)
    ids = {each["id"] for each in objects}
    a.publish_good(objects, "TLP:GREEN", "all")
    b.stop()
    restart(place, a, 30, link=False)
    check(not happens(a.feed_ids, 4), "nothing is shown that is over by its clock")
    restart(place, a, 0, link=False)
    check_equal(set(a.feed_ids()), ids, "all is back when the clock is right")


def clock_of(node, *words):
    result = node("node", "clock", *words, "--json")
    if result.code != OK:
        check(False, "%s tells of its clock" % node.name, str(result))
    return result.value


@story
def confirmed_wrongly(place):
    """An operator confirms a clock that is 30 days ahead. The node erases and recalls what is over by it; partners keep what is
    valid, and what the author takes back on purpose goes there at once."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c")
    ten, stays = ending("ten", 10), [indicator("stays%d.example" % i) for i in range(2)]
    a.publish_good(ten + stays, "TLP:GREEN", [b, c])
    for node in (b, c):
        must_hold(node, 7, 30, "%s has them" % node.name, node.log_tail)
    must(lambda: clock_of(a)["confirmed"], 20, "A is confirmed by its partners", a.log_tail)
    restart(place, a, 30, link=False)
    place.link(a, b, c)
    apart = {"agency.b": "30 days behind", "agency.c": "30 days behind"}
    must(lambda: {each["agency"]: each["apart"] for each in clock_of(a)["partners"]} == apart, 20,
         "30 days ahead it is told by how much", a.log_tail)
    check(not clock_of(a)["confirmed"], "and it is not confirmed")
    check(clock_of(a, "--confirm")["confirmed"], "an operator confirms it")
    must(lambda: "agency.a 30 days ahead" in b.status()["clocks_wrong"], 20, "B says whose clock is wrong", b.log_tail)
    check(b"agency.a 30 days ahead" in b("status").out, "also for people")
    must(lambda: "recall.withdrawn" in a.log(), 30, "A recalls what is over by its clock", a.log_tail)
    check_equal(a("recall", stays[0]["id"], "--reason", "a mistake").code, OK, "and its operator takes back another object")
    for node in (b, c):
        must(lambda: stays[0]["id"] not in node.feed_ids(), 20, "which is gone from %s" % node.name, node.log_tail)
        check_equal(set(node.feed_ids()), {each["id"] for each in ten + stays[1:]}, "%s keeps all that is valid" % node.name)


@story
def misdated_certificates(place):
    """Renewed once with a clock 400 days behind and once 60 days ahead: the certificate of before still counts, at home and at the
    partner."""
    a, b = place.mesh("agency.a", "agency.b")
    a.stop()
    before = a("node", "list", "--json").value[0]
    for days in (-400, 60):
        shifted(a, days)
        check_equal(a("node", "renew", "--json").code, OK, "A is renewed by a clock that is %d days off" % days)
    shifted(a, 0)
    check_equal(a("node", "list", "--json").value[0], before, "what holds is the certificate of before")
    place.start(a, link=False)
    must(lambda: a.linked(b) and b.linked(a), 40, "A and B are linked again", a.log_tail, b.log_tail)
    must(lambda: [row["valid_until"] for row in b("peers", "--json").value["nodes"]
                  if row["agency"] == a.name] == [before["valid_until"]], 20,
         "B goes by the same certificate", b.log_tail)
    # The partner may have heard of the new ones only through the link that the old one opened: without that it stays.
    b.stop()
    place.start(b, link=False)
    must(lambda: a.linked(b) and b.linked(a), 40, "and still after a restart of B", a.log_tail, b.log_tail)


main()
