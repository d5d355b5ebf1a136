#!/usr/bin/python3
"""comity rebuild, and what the program tells of itself: it also runs under sanitizers, where the stories about texts do not."""
import re

from lib import NOT_RUNNING, OK, check, check_equal, comity, indicators, main, must_hold, story


@story
def rebuild(place):
    """Every index is made again, of a reader and of an author; what was found before is found afterwards, in the same order."""
    a, b = place.mesh("agency.a", "agency.b")
    objects, values = indicators("again", 40)
    a.publish_good(objects, "TLP:AMBER", [b])
    must_hold(b, 40, 45, "B has all", b.log_tail)
    for node in (a, b):
        before = node.feed()
        refused = node("rebuild")
        check(refused.code not in (OK, NOT_RUNNING) and refused.err, "%s: not while the node runs" % node.name, refused)
        node.stop()
        done = node("rebuild", "--quiet", "--json")
        check_equal(done.code, OK, "%s: rebuilt" % node.name, done)
        check(done.value["damaged"] == 0 and done.value["items"] >= 40 and done.value["entries"] > 0, "which tells how much", done)
        place.start(node, link=False)
        check_equal(node.feed(), before, "the feed is as it was")
        check(all(node.finds(value) for value in values[::13]), "and values are found")
    offered = comity("--complete", "trust", "remove", "--dir", b.dir, "")
    check("agency.a" in offered.text, "names are offered where one may stand", offered)
    more, _ = indicators("later", 1)
    a.publish_good(more, "TLP:AMBER", [b])
    must_hold(b, 41, 45, "it goes on", b.log_tail)


@story
def tells_of_itself(_):
    """Help, manual pages and completion of every command."""
    listed = comity("--manual")
    names = re.findall(r"(?m)^\.It Xr comity-(\S+) 1$", listed.text)
    check(listed.code == OK and "publish" in names, "the commands are listed", listed)
    check_equal(comity("version").out, comity("--version").out, "the version, either way")
    check("publish" in comity("help").text, "help names them")
    for name in names:
        shown, page, options = comity("help", name), comity("--manual", name, "2026-01-01"), comity("--complete", name, "--")
        check((shown.code, page.code, options.code) == (OK, OK, OK) and name in shown.text
              and ".Dt COMITY-%s" % name.upper() in page.text and "--" in options.text,
              "%s: help, page and options" % name, shown, page, options)


main()
