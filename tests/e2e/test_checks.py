#!/usr/bin/python3
"""The checks' own short cuts hide nothing: a cache never answers for other input, and shares and shards leave no test out."""
import glob
import os
import subprocess
import sys

sys.path.append(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from lib import ROOT, check, check_equal, indicators, main, settle, story  # noqa: E402
from tools import cache  # noqa: E402

# Notes the files that it is given, and refuses them while one of the project's files says "fault".
LINTER = """#!/bin/sh
[ "$1" != --version ] || exit 0
echo "$@" >>asked
! grep -q fault *.c *.h
"""


@story
def linters_remember(place):
    """A file is linted again when it, a header behind its header, or the settings change; a refusal is never remembered."""
    os.chmod(place.path("linter", LINTER), 0o755)
    files = {"a.c": '#include "outer.h"\n', "b.c": "", "outer.h": '#include "inner.h"\n', "inner.h": "", "rules": ""}
    for name, text in files.items():
        place.path(name, text)

    def lint():
        asked = place.path("asked", "")
        done = subprocess.run([sys.executable, "-B", os.path.join(ROOT, "tests", "rules", "remembered.py"), "--includes",
                               "--settings", "rules", "--", "./linter", "{}"], input=b"a.c\nb.c\n", cwd=place.dir,
                              env=dict(os.environ, COMITY_CACHE=place.path("cache")), check=False)
        with open(asked, encoding="ascii") as file:
            return done.returncode, file.read().split()

    check_equal(lint(), (0, ["a.c", "b.c"]), "with an empty cache all files are linted")
    check_equal(lint(), (0, []), "and then none")
    place.path("inner.h", "fault")
    check_equal(lint(), (1, ["a.c"]), "a fault in a header is found through the file that includes it")
    check_equal(lint(), (1, ["a.c"]), "and found again")
    place.path("inner.h", "")
    place.path("b.c", "fault")
    check_equal(lint(), (1, ["b.c"]), "a fault in a source is found")
    place.path("b.c", "")
    place.path("rules", "stricter")
    check_equal(lint(), (0, ["a.c", "b.c"]), "other settings judge all files anew")
    for entry in glob.glob(place.path("cache/*/*")):
        os.truncate(entry, 5)
    check_equal(lint(), (0, ["a.c", "b.c"]), "a damaged cache counts as empty")


@story
def damaged_program(place):
    """The cache gives back what was put in, or nothing."""
    os.environ["COMITY_CACHE"] = place.dir
    one, other = cache.key("one"), cache.key("other")
    cache.put("programs", one, b"a program")
    check_equal(cache.get("programs", one), b"a program", "a program comes back")
    os.link(place.path("programs/" + one), place.path("programs/" + other))
    check_equal(cache.get("programs", other), None, "not under another name")
    with open(place.path("programs/" + one), "ab") as file:
        file.write(b"!")
    check_equal(cache.get("programs", one), None, "and not when it has changed")
    os.environ["COMITY_CACHE"] = place.path("a file", "")
    cache.put("programs", one, b"a program")
    check_equal(cache.get("programs", one), None, "a cache that cannot be written is empty")


@story
def shares(place):
    """Each share runs every test on some build, and the shares together make every sanitized run."""
    del place

    def runs(*words):
        listed = subprocess.run([os.path.join(ROOT, "tests", "run.py"), "--all", "--list", *words], stdout=subprocess.PIPE,
                                text=True, check=True)
        return set(listed.stdout.splitlines())

    def tests(lines):
        return {line.replace(" (sanitized)", "") for line in lines}

    whole, parts = runs(), [runs("--share", "%d/3" % number) for number in (1, 2, 3)]
    check(all(tests(part) == tests(whole) for part in parts), "no share leaves a test out")
    check(whole <= set().union(*parts) and not any(whole <= part for part in parts), "only the shares together make all runs")
    parsers = {line for line in whole if "(sanitized)" in line and (line.startswith("fuzz") or "node/formats/" in line)}
    check(parsers and all(parsers <= part for part in parts), "each has the parsers and the corpus under the sanitizers")
    for name in ("test_markers", "acts/test_acts"):
        dealt = [sum(" %s (sanitized)" % name in line for line in runs("--share", "%d/4" % number, name)) for number in range(1, 5)]
        check_equal(dealt, [1] * 4, "each of four shares has one shard of " + name)


@story
def costs(place):
    """The table of costs accounts for a run's whole time, and sums the shards of a test."""
    rows = "90\t95\thistories\tshards\n30\t31\thistories\tshards\n"
    environment = dict(os.environ, COMITY_COSTS=place.path("costs", rows))
    tool = os.path.join(ROOT, "tests", "tools", "costs.py")
    check_equal(subprocess.run([tool, "builds", "a step", "false"], env=environment, check=False).returncode, 1, "a step can fail")
    said = subprocess.run([tool, "600"], env=environment, stdout=subprocess.PIPE, text=True, check=True).stdout
    kinds, steps = (part.splitlines()[2:] for part in said.split("==")[1:])
    check(abs(sum(float(line.split()[2]) for line in kinds) - 10) < 0.2, "the kinds' minutes make the run's", said)
    check_equal([line.split()[0] for line in kinds if line.endswith("histories")], ["120"], "a kind has its seconds", said)
    check_equal(steps[0].split(), ["120", "s", "126", "s", "shards"], "the costliest step comes first", said)


@story
def settling(place):
    """After settle, a story may count without waiting."""
    a, b = place.mesh("agency.a", "agency.b")
    a.relay("delay 400")
    b.relay("delay 400")
    a.publish_good(indicators("settle", 5)[0], "TLP:AMBER", [b])
    settle([a, b])
    check_equal(len(b.feed()), 5, "the reader has all")


main()
