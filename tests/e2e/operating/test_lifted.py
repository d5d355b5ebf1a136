#!/usr/bin/python3
"""A store of the last release blocks other values than today's rules. The upgrade says once what has changed."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import OK, check, check_equal, indicator, main, must, story  # noqa: E402
from versions import Version, released  # noqa: E402

NOTICE = "with this upgrade, values have"


def blocked(node):
    return set(node("export", "list", "--quiet").text.split())


@story
def upgrade(place):
    """Each cause is counted, what nobody doubts still blocks, and a second start says nothing."""
    ours, partner = (Version(place, name + ".example", released()) for name in ("ours", "partner"))
    ours.trust(partner)
    partner.trust(ours)
    place.start(ours, partner, link=False)
    then = dict.fromkeys(("created", "modified", "valid_from", "last_seen"), "2016-03-01T00:00:00.000Z")
    reports = [indicator(name + ".example", **then) for name in ("old", "twice", "sighted")]
    reports += [indicator("twice.example", "again"), indicator("evil.example")]
    several = indicator("several", pattern="[domain-name:value IN ('one.example', 'two.example')]")
    doubted, wrong = indicator("doubted.example"), indicator("wrong.example")
    off = {"extension-definition--ea279b3e-5c71-4632-ac08-831c66a786ba": {"extension_type": "property-extension",
                                                                          "detection": False}}
    reports += [several, doubted, wrong, indicator("off.example", x_opencti_detection=False),
                indicator("extended.example", extensions=off),
                indicator("evil.example", "off", x_opencti_detection=False),
                indicator("labelled.example", labels=["false-positive"]),
                indicator("benign.example", labels=["benign"]), indicator("no-ids.example", x_misp_to_ids=False)]
    partner.publish_good(reports, "TLP:GREEN", [ours])
    staying = {"twice.example", "sighted.example", "evil.example"}
    leaving = {"old.example", "off.example", "extended.example", "labelled.example"}
    returning = {"one.example", "two.example", "doubted.example"}
    must(lambda: len(blocked(ours)) == 11, 30, "the release blocks it all", lambda: blocked(ours))
    for report, *words in ((several, "--false-positive"), (wrong, "--false-positive"), (doubted, "--opinion", "disagree")):
        check_equal(ours("sighting", report["id"], *words).code, OK, "an analyst objects")
    must(lambda: blocked(ours) == staying | leaving, 30, "which frees those values", lambda: blocked(ours))
    check_equal(ours("sighting", reports[2]["id"], "--seen").code, OK, "an analyst sees one of the old values")

    ours.upgrade()
    must(lambda: NOTICE in ours("status").text, 30, "status says what has changed", lambda: ours("status"))
    said = " ".join(ours("status").text.split())
    check("left the block lists: 1 too old by their own dates" in said, "one value is too old", said)
    check("2 with detection off (x_opencti_detection), 1 with a label such as false-positive" in said,
          "three are not meant to be blocked, which the release overlooked", said)
    check("entered the block lists: 3 that our objections do not call harmless" in said, "three are back", said)
    check_equal(blocked(ours), staying | returning, "the rest still blocks")
    told = ours.log().count(NOTICE)
    ours.upgrade()
    check_equal(blocked(ours), staying | returning, "also after a restart")
    check_equal(ours.log().count(NOTICE), told, "which does not say it again")


main()
