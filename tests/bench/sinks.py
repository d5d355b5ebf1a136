"""sinks: the figures of comity-sink and of `comity publish --follow`; sink_measure.py takes them."""
import json
import os
import statistics
import subprocess
import sys

SHARE_MIN, RECALL_S_MAX, LINE_S_MAX = 80, 2, 1


def measured(bench, kind, count, runs):
    program = os.path.join(os.path.dirname(os.path.abspath(__file__)), "sink_measure.py")
    done = subprocess.run([sys.executable, "-B", program, kind, str(count), str(runs)], stdin=subprocess.DEVNULL,
                          env=dict(os.environ, COMITY_BUILD=bench.build), capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(done.stderr[-2000:])
    return json.loads(done.stdout)


def figure(bench, count, runs):
    for kind in ("jetstream", "opensearch"):
        got = measured(bench, kind, count, runs)
        if "skipped" in got:
            bench.table.note("%s: %s" % (kind, got["skipped"]))
            continue
        shares = [100 * sink / bare for sink, bare in zip(got["sink"], got["bare"])]
        bench.table.add("sink, %s: %d objects" % (kind, count), "/s", got["sink"],
                        beside=[("bare", statistics.median(got["bare"]))])
        bench.table.add("sink, %s: of a bare client's rate" % kind, "%", shares, at_least=SHARE_MIN)
        bench.table.add("sink, %s: a partner's recall is gone" % kind, "s", got["recall"], at_most=RECALL_S_MAX)
        bench.table.add("sink, %s: a restart that finds all equal" % kind, "s", [got["restart"]])
    got = measured(bench, "follow", count, runs)
    bench.table.add("publish --follow: a line until it is reported on disk", "s", got["line"], at_most=LINE_S_MAX)
    bench.table.add("publish --follow: STIX lines", "/s", [got["rate"]])
