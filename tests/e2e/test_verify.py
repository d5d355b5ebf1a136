#!/usr/bin/python3
"""comity verify shows that two nodes hold the same, or what is missing."""
import re
import secrets

from lib import NOT_FOUND, NOT_RUNNING, OK, REFUSED, USAGE, check, check_equal, indicators, main, must, must_hold, story
from world import virtual


def verdict(node, other):
    return node("verify", "--with", other.name, "--json")


@story
@virtual
def the_same_or_not(place):
    """A and B hold the same; while B is cut off and A publishes on, they do not; after the heal they do again."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c")
    for at, node in enumerate((a, b, c)):
        objects, _ = indicators("first%d" % at, 20)
        node.publish_good(objects, "TLP:AMBER", [other for other in (a, b, c) if other is not node])
    red, _ = indicators("red", 5)
    b.publish_good(red, "TLP:RED", [a])
    must_hold(a, 65, 45, "A has all that is addressed to it", a.log_tail)
    must_hold(c, 60, 45, "and C")
    result = must(lambda: verdict(a, b) if verdict(a, b).code == OK else None, 30, "A and B hold the same", lambda: verdict(a, b))
    value = result.value
    check_equal((value["agency"], value["same"], value["missing"], value["missing_there"]), (b.name, True, 0, 0), "and it says so")
    check_equal({each["state"] for each in value["logs"]}, {"equal"}, "log by log")
    check_equal(len(value["logs"]), 3, "of all three")
    check(b"same: yes" in a("verify", "--with", b.name).out, "in words, too", lambda: a("verify", "--with", b.name))

    check_equal(verdict(a, a).code, NOT_FOUND, "not with itself")
    check_equal(a("verify").code, USAGE, "--with must be given")
    check_equal(a("verify", "--with", "nobody").code, NOT_FOUND, "an unknown name is not found")
    b.stop()
    must(lambda: verdict(a, b).code == REFUSED, 45, "nor with one that is gone", lambda: verdict(a, b))
    check_equal(b("verify", "--with", a.name).code, NOT_RUNNING, "nor without a running node")
    more, _ = indicators("more", 10)
    a.publish_good(more, "TLP:AMBER", [b, c])
    place.start(b, link=False)
    must(lambda: verdict(a, b).code == OK, 60, "and when it is back, they hold the same again", lambda: verdict(a, b), a.log_tail)


def quota(node, size):
    """The node's payload quota from its next start on."""
    path = node.dir + "/comity.yaml"
    with open(path, encoding="utf-8") as file:
        text = file.read()
    with open(path, "w", encoding="utf-8") as file:
        file.write(re.sub("(?m)^payload_quota: .*$", "payload_quota: " + size, text))


def refused(node):
    return sum(log["refused"] for log in node.status()["logs"])


@story
@virtual
def what_a_reader_refuses(place):
    """B's quota for A is full: both say that B lacks payloads, how many and why, until there is room again."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    quota(b, "1 MiB")
    place.start(a, b)
    check_equal(must(lambda: verdict(a, b) if verdict(a, b).code == OK else None, 45, "at first they hold the same").value["reasons"], [],
                "and nothing speaks against it")
    for part in range(4):
        values = "\n".join("%s.example" % secrets.token_hex(30) for _ in range(8000))
        result = a("publish", "-", "--tlp", "green", "--to", b.name, input=values.encode())
        check_equal(result.code, OK, "part %d is published" % part, result)
    must(lambda: refused(b) > 0 and verdict(b, a).value["logs"] and not verdict(b, a).value["looking"], 60, "B refuses some", b.log_tail)
    must(lambda: {row["state"] for row in verdict(a, b).value["logs"]} == {"equal"}, 45, "while both have all entries")
    for asked, other, key in ((a, b, "lacks_there"), (b, a, "lacks")):
        said = verdict(asked, other)
        row = next(row for row in said.value["logs"] if row["agency"] == a.name)
        check_equal((said.code, said.value["same"], row[key]["refused"]), (NOT_FOUND, False, refused(b)), "%s says how many" % asked.name)
        check(any("refused" in text and a.name in text for text in said.value["reasons"]), "and why, in words", said)
    check_equal(verdict(a, b).value["missing_there"], refused(b), "they count as missing")
    must(lambda: any(text.startswith(b.name + " refuses or cannot read") for text in a.status()["notices"]), 30, "the author's status tells it unasked", a.log_tail)
    told = must(lambda: a.status()["lacking_there"], 30, "by reader")
    check_equal([(each["agency"], each["refused"]) for each in told], [(b.name, refused(b))], "with the count")
    check(b"agency.b refuses" in a("status").out, "in words, too", lambda: a("status"))
    b.stop()
    quota(b, "1 GiB")
    place.start(b, link=False)
    must(lambda: verdict(a, b).code == OK and verdict(b, a).code == OK, 90, "with room for them they hold the same", lambda: verdict(a, b))


main()
