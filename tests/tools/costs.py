#!/usr/bin/python3 -B
"""costs: what the steps of a run cost. Each step adds a line to the file that COMITY_COSTS names; without it nothing is kept.

    costs.py KIND NAME COMMAND...   runs a step
    costs.py SECONDS                says where the time of a run went that took so long: by kind, and its ten costliest steps
"""
import collections
import os
import resource
import subprocess
import sys
import time

SHOWN = 10
KINDS = ("downloads", "builds", "linters", "unit", "simulator", "world", "histories", "stories", "browser", "sanitized")


def add(kind: str, name: str, computed: float, took: float) -> None:
    assert kind in KINDS, kind
    if os.environ.get("COMITY_COSTS"):
        with open(os.environ["COMITY_COSTS"], "a", encoding="utf-8") as file:
            file.write("%.1f\t%.1f\t%s\t%s\n" % (computed, took, kind, name))


def step(kind: str, name: str, command: list[str]) -> int:
    started = time.monotonic()
    code = subprocess.run(command, close_fds=False, check=False).returncode  # make's job server is a pair of descriptors
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    add(kind, name, used.ru_utime + used.ru_stime, time.monotonic() - started)
    return code if code >= 0 else 128 - code


def show_kinds(kinds: dict[str, float], seconds: float) -> None:
    """Steps overlap, so each kind gets the minutes in which it would fill all processors. With the rest they make the whole run."""
    processors = len(os.sched_getaffinity(0))
    whole = max(seconds, 1) * processors
    print("== Where %.1f minutes on %d processors went" % (seconds / 60, processors))
    print("computed  minutes  share")
    for kind, computed in [*kinds.items(), ("idle, the kernel's threads and other programs", whole - sum(kinds.values()))]:
        print("%6.0f s  %7.1f  %3.0f %%  %s" % (computed, computed / processors / 60, 100 * computed / whole, kind))


def show(seconds: float) -> int:
    """Shards of one test, and steps that ran twice, make one row."""
    kinds = dict.fromkeys(KINDS, 0.0)
    computed: dict[str, float] = collections.defaultdict(float)
    took: dict[str, float] = collections.defaultdict(float)
    with open(os.environ["COMITY_COSTS"], encoding="utf-8") as file:
        for used, clock, kind, name in (line.rstrip("\n").split("\t") for line in file):
            kinds[kind] += float(used)
            computed[name] += float(used)
            took[name] += float(clock)
    show_kinds(kinds, seconds)
    print("== The most costly steps")
    print("computed      took")
    for name in sorted(computed, key=computed.__getitem__, reverse=True)[:SHOWN]:
        print("%6.0f s  %6.0f s  %s" % (computed[name], took[name], name))
    return 0


if __name__ == "__main__":
    if len(sys.argv) not in (1, 3):
        sys.exit(step(sys.argv[1], sys.argv[2], sys.argv[3:]) if sys.argv[3:] else show(float(sys.argv[1])))
    sys.exit(__doc__)
