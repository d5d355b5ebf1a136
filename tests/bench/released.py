"""released: publishing and exports beside the last release, in one run: the two programs take turns, so that a
machine whose speed drifts treats both alike. The old program is built once, from this repository's history, below the build
folder."""
import os
import subprocess
import sys
import time

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from commits import RELEASE, program  # noqa: E402

FORMATS = ["list", "csv", "rpz", "nftables", "suricata", "stix", "misp"]
AT_LEAST = 0.95
PARTS = 10


def export_seconds(node, name, target):
    began = time.monotonic()
    result = subprocess.run([node.comity, "export", name, "--out", target, "--quiet", "--dir", node.dir], check=False,
                            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
    if result.returncode != 0:
        raise RuntimeError("export %s: exit %d\n%s" % (name, result.returncode, result.stderr[-2000:]))
    return time.monotonic() - began


def ratios(took, each):
    """Speed of the new program by that of the old one, turn by turn."""
    return [old / new for old, new in zip(took[each, "old"], took[each, "new"])]


def figure(bench, pair_new, count, turns, publish_timed, say):
    """`pair_new(comity, name)` makes two nodes of a program. `count` objects in PARTS files; each export `turns` times."""
    programs = {"old": program(RELEASE, bench.build, say), "new": bench.comity}
    part = count // PARTS
    took = {}

    def turn(number, each, seconds):
        # Both programs do the same right after each other, and the one that begins changes: what else the machine does concerns
        # both.
        for which in (("old", "new") if number % 2 == 0 else ("new", "old")):
            took.setdefault((each, which), []).append(seconds(which))

    with pair_new(programs["old"], "released-old").start() as old, pair_new(programs["new"], "released-new").start() as new:
        pairs = {"old": old, "new": new}
        for number in range(PARTS):
            say("beside %s: publish, part %d of %d" % (RELEASE, number + 1, PARTS))
            path, _ = bench.bundle(number * part, part)
            last = [value[1] for value in bench.values[(number + 1) * part - 3:(number + 1) * part]]
            turn(number, "publish", lambda which, path=path, last=last: publish_timed(pairs[which], path, last)[0])
        for each in FORMATS:
            say("beside %s: export %s" % (RELEASE, each))
            for which in ("old", "new"):
                export_seconds(pairs[which].a, each, bench.path("exported"))  # the first one fills caches
            for number in range(turns):
                turn(number, each, lambda which, each=each: export_seconds(pairs[which].a, each, bench.path("exported")))
    for each in ["publish"] + FORMATS:
        what = "publish" if each == "publish" else "export " + each
        bench.table.add("%s of %d objects, by %s" % (what, part if each == "publish" else count, RELEASE), "times as fast",
                        ratios(took, each), at_least=AT_LEAST)
