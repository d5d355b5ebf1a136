#!/usr/bin/python3 -B
"""coverage: which lines of the program no test reached. Usage: tests/tools/coverage.py BUILD, after `make coverage` ran tests.

Prints a figure for each folder, and writes the lines to BUILD/unreached.txt.
"""
import collections
import glob
import itertools
import json
import os
import subprocess
import sys

LAYERS = ("crypto", "gossip", "node")


def lines_of(build: str) -> dict[str, dict[int, bool]]:
    """For each source file its lines with code, and whether each ran. A header's line counts once, whoever included it."""
    notes = [path for layer in LAYERS for path in glob.glob(os.path.join(build, layer, "**", "*.gcno"), recursive=True)
             if os.path.exists(os.path.relpath(path, build)[:-len("gcno")] + "c")]
    found: dict[str, dict[int, bool]] = collections.defaultdict(dict)
    for start in range(0, len(notes), 10):  # gcov's time grows with the square of the files in one call
        said = subprocess.run(["gcov", "--json-format", "--stdout"] + notes[start:start + 10], stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, text=True, check=True).stdout
        for file in (file for line in said.splitlines() for file in json.loads(line)["files"]):
            name = os.path.normpath(file["file"])
            if name.split("/")[0] not in LAYERS:
                continue
            for line in file["lines"]:
                found[name][line["line_number"]] = found[name].get(line["line_number"], False) or line["count"] != 0
    return found


def unreached(lines: dict[int, bool]) -> list[str]:
    """Such as ["12", "40-47"]; a range goes on over lines without code."""
    runs = [list(numbers) for ran, numbers in itertools.groupby(sorted(lines), key=lambda number: lines[number]) if not ran]
    return ["%d" % run[0] if len(run) == 1 else "%d-%d" % (run[0], run[-1]) for run in runs]


def main() -> int:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    files = lines_of(sys.argv[1])
    if not files:
        sys.exit("%s was not built with --coverage: run `make coverage`" % sys.argv[1])
    folders = collections.defaultdict(list)
    for name, lines in files.items():
        folders[os.path.dirname(name)] += list(lines.values())
    rows = sorted(folders.items()) + [("all", [ran for each in folders.values() for ran in each])]
    print("%-28s %7s %9s %8s" % ("folder", "lines", "unreached", "reached"))
    for folder, ran in rows:
        print("%-28s %7d %9d %6.1f %%" % (folder, len(ran), ran.count(False), 100 * ran.count(True) / max(1, len(ran))))
    path = os.path.join(sys.argv[1], "unreached.txt")
    with open(path, "w", encoding="utf-8") as out:
        out.writelines("%s: %s\n" % (name, " ".join(unreached(files[name]))) for name in sorted(files) if unreached(files[name]))
    print("The lines that no test reached are in %s." % path)
    return 0


sys.exit(main())
