#!/usr/bin/python3 -B
"""costs: what the steps of a run cost. Each step adds a line to the file that COMITY_COSTS names; without it nothing is kept.

    costs.py NAME COMMAND...   runs a step
    costs.py                   prints the ten steps that computed longest
"""
import os
import resource
import subprocess
import sys
import time

SHOWN = 10


def add(name: str, computed: float, took: float) -> None:
    if os.environ.get("COMITY_COSTS"):
        with open(os.environ["COMITY_COSTS"], "a", encoding="utf-8") as file:
            file.write("%.1f\t%.1f\t%s\n" % (computed, took, name))


def step(name: str, command: list[str]) -> int:
    started = time.monotonic()
    code = subprocess.run(command, close_fds=False, check=False).returncode  # make's job server is a pair of descriptors
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    add(name, used.ru_utime + used.ru_stime, time.monotonic() - started)
    return code if code >= 0 else 128 - code


def show() -> int:
    """Shards of one test, and steps that ran twice, make one row."""
    sums: dict[str, tuple[float, float]] = {}
    with open(os.environ["COMITY_COSTS"], encoding="utf-8") as file:
        for computed, took, name in (line.rstrip("\n").split("\t") for line in file):
            before = sums.get(name, (0.0, 0.0))
            sums[name] = before[0] + float(computed), before[1] + float(took)
    print("== The most costly steps, of %.0f processor seconds in all" % sum(each[0] for each in sums.values()))
    print("computed      took")
    for name in sorted(sums, key=sums.__getitem__, reverse=True)[:SHOWN]:
        print("%6.0f s  %6.0f s  %s" % (*sums[name], name))
    return 0


if __name__ == "__main__":
    sys.exit(step(sys.argv[1], sys.argv[2:]) if sys.argv[1:] else show())
