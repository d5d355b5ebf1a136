"""singles: publications of one indicator over eight connections, each of which waits for its acknowledgement. The reader is the
last release in all runs, and the author is this program or that release. BENCH_SINGLES gives another number of publications."""
import os
import shutil
import statistics
import time
from typing import Any, Callable

from campaigns import RELEASE, beside
from nodes import Node, wait_until
from verdicts import processor_s

CONNECTIONS = 8


def run_once(bench: Any, authors: str, readers: str, count: int) -> dict[str, float]:
    folder = bench.path("singles")
    os.makedirs(folder)
    author, reader = Node(authors, folder, "alpha"), Node(readers, folder, "beta")
    author.trust(reader)
    reader.trust(author)
    try:
        author.start()
        reader.start()
        if not wait_until(lambda: author.linked() and author.status()["publishing"], 60, 0.1):
            raise RuntimeError("the nodes do not find each other: %s" % author.log_tail())
        before, cursor, began = processor_s(author), reader.status()["cursor"], time.monotonic()
        seconds = bench.measure("bench_control", "singles", author.dir, count, CONNECTIONS)["acknowledged_us"] / 1e6
        if not wait_until(lambda: reader.status()["cursor"] >= cursor + count, 600, 0.05):
            raise RuntimeError("not all arrived: %s" % reader.log_tail())
        with open(reader.log, encoding="utf-8", errors="replace") as log:
            return {"acknowledged": count / seconds, "arrived": count / (time.monotonic() - began),
                    "cpu": (processor_s(author) - before) / count * 1e6, "entries": author.log_of(author.name)["head"],
                    "cuts": sum("budget" in line for line in log)}
    finally:
        author.stop()
        reader.stop()
        shutil.rmtree(folder, ignore_errors=True)


def figure(bench: Any, count: int, runs: int, say: Callable[[str], None]) -> None:
    release, old, new = beside(bench, say), [], []
    for run in range(runs):
        say("single publications, run %d" % (run + 1))
        old.append(run_once(bench, release, release, count // 5))
        new.append(run_once(bench, bench.comity, release, count))

    def median(results: list[dict[str, float]], key: str) -> float:
        return statistics.median(result[key] for result in results)

    for key in ("acknowledged", "arrived"):
        bench.table.add("%d single publications, %s" % (count, key), "1/s", [result[key] for result in new],
                        beside=[(RELEASE, median(old, key))])
    bench.table.add("acknowledged, ratio to %s" % RELEASE, "times",
                    [ours["acknowledged"] / theirs["acknowledged"] for ours, theirs in zip(new, old)])
    bench.table.add("links that a reader of %s cut" % RELEASE, "", [sum(result["cuts"] for result in new)], at_most=0)
    for label, results, made in (("this program", new, count), (RELEASE, old, count // 5)):
        bench.table.note("singles, %s: %d publications in %d entries, %.0f us of the author's CPU each, %d links cut" % (
            label, made, median(results, "entries"), median(results, "cpu"), median(results, "cuts")))
