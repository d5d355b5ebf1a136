#!/usr/bin/python3
"""A store of the last release blocks values that today's defaults do not. The upgrade lifts those blocks, and says so once."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import OK, check, check_equal, indicator, main, must, story  # noqa: E402
from versions import Version, released  # noqa: E402

NOTICE = "values have left the block lists"


def blocked(node):
    return set(node("export", "list", "--quiet").text.split())


@story
def upgrade(place):
    """Each cause is counted, what nobody doubts still blocks, and a second start says nothing."""
    ours, partner, former = (Version(place, name + ".example", released()) for name in ("ours", "partner", "former"))
    ours.trust(partner, former)
    for other in (partner, former):
        other.trust(ours)
    place.start(ours, partner, former, link=False)
    ours("group", "create", "ports")
    check_equal(ours("group", "profile", "ports", "--domains", "harbour.example").code, OK, "the agency has a profile")
    values = ["45.64.0.0/12", "mail.harbour.example", "23.227.38.74", "supplier.example", "evil.example"]
    wrong = indicator("supplier.example")
    partner.publish_good([wrong], "TLP:GREEN", [ours])
    lines = "\n".join(each for each in values if each != "supplier.example").encode()
    check_equal(partner("publish", "-", "--tlp", "green", "--to", ours.name, input=lines).code, OK, "a partner publishes")
    former.publish_good([indicator("left.example")], "TLP:GREEN", [ours])
    must(lambda: blocked(ours) == {*values, "left.example"}, 30, "the release blocks it all", lambda: blocked(ours))
    check_equal(ours("sighting", wrong["id"], "--false-positive").code, OK, "an analyst reports a false positive")
    check_equal(ours("trust", "remove", former.name).code, OK, "and a partner is removed")
    check_equal(blocked(ours), {*values, "left.example"}, "which changes nothing for the release")

    ours.upgrade()
    must(lambda: NOTICE in ours("status").text, 30, "status says what has left", lambda: ours("status"))
    said = " ".join(ours("status").text.split())
    for cause in ("that this agency objected to", "wider than /16", "of our profile", "of removed partners", "of shared front"):
        check("1 " + cause in said, "one value " + cause, said)
    check_equal(blocked(ours), {"evil.example"}, "the rest still blocks")
    ours.upgrade()
    check_equal(blocked(ours), {"evil.example"}, "also after a restart")
    check_equal(ours.log().count(NOTICE), 1, "which does not say it again")


main()
