#!/usr/bin/python3
"""A command whose reader has closed the pipe still ends with the code of what it has done."""
import os
import subprocess

from lib import COMITY, OK, REFUSED, check, check_equal, main, story


def unread(node, *words):
    reading, writing = os.pipe()
    os.close(reading)
    with os.fdopen(writing, "wb") as output:
        return subprocess.run([COMITY, *words, "--dir", node.dir], stdout=output, stderr=subprocess.DEVNULL, check=False).returncode


@story
def closed(place):
    """A refusal is not hidden, a publication is not cut short, and a reader ends quietly."""
    node = place.mesh("agency.a")[0]
    terms = ("--tlp", "green", "--to", "self", "--verbose")
    short, long = place.path("short", "no value\n"), place.path("long", "no value\n" * 300 + "last.example\n")
    check_equal([unread(node, "publish", path, "--format", "list", *terms) for path in (short, long)], [REFUSED] * 2, "refusals show")
    check(node.finds("last.example"), "what follows them was published")
    check_equal(unread(node, "lint", long, "--format", "list", "--verbose"), REFUSED, "they show in a check too")
    check_equal([unread(node, *words) for words in (["feed"], ["feed", "--follow"], ["export", "list"])], [OK] * 3, "readers end")


main()
