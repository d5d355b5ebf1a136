#!/usr/bin/python3
"""layers: which functions and headers of the engine's folders are used from a folder below. Prints a line for each, nothing when all is well.

Usage: tests/layers.py BUILD. The object files in BUILD/node/engine tell who defines and who uses what (nm). Files of node/engine/ itself stand
above all folders."""
import collections
import os
import re
import subprocess
import sys


def folders():
    """The engine's folders from bottom to top, as the table in node/README.md lists them."""
    with open(os.path.join("node", "README.md"), encoding="utf-8") as file:
        table = file.read().split("| folder of `engine/` |")[1].split("\n\n")[0]
    return re.findall(r"^\| `(\w+)/` \|", table, re.M)


FOLDERS = folders()


def objects(root):
    """Object files that still have a source."""
    for folder, _, files in os.walk(os.path.join(root, "node", "engine")):
        for name in files:
            source = os.path.relpath(os.path.join(folder, name[:-2] + ".c"), root)
            if name.endswith(".o") and os.path.exists(source):
                yield os.path.join(folder, name), source


def height(source):
    parts = source.split(os.sep)
    if len(parts) == 3:
        return len(FOLDERS)
    return FOLDERS.index(parts[2]) if parts[2] in FOLDERS else -1


def headers():
    """(file, header) for each header of the engine that a file of the engine includes. The answers to requests are declared in one header for all."""
    for folder, _, names in os.walk(os.path.join("node", "engine")):
        for path in (os.path.join(folder, name) for name in sorted(names) if name.endswith((".c", ".h"))):
            with open(path, encoding="utf-8") as file:
                for header in re.findall(r'^#include "(node/engine/[^"]+)"', file.read(), re.M):
                    yield path, header


def main():
    defined, used = {}, collections.defaultdict(set)
    sources = dict(objects(sys.argv[1]))
    for source in sources.values():
        if height(source) < 0:
            print("%s   (name the folder in node/README.md, at its height)" % source)
    for line in subprocess.run(["nm", "-A"] + list(sources), check=True, capture_output=True, text=True).stdout.splitlines():
        source = sources[line.split(":")[0]]
        kind, name = line.split()[-2:]
        if kind == "U":
            used[source].add(name)
        elif kind in "TDBRV":
            defined[name] = source
    for source in sorted(used):
        for name in sorted(used[source]):
            other = defined.get(name)
            if other and height(other) > height(source):
                print("%s uses %s of %s   (move what both need down, or announce an event: node/engine/runtime/module.h)" % (source, name, other))
    for path, header in sorted(headers()):
        if height(header) > height(path):
            print("%s includes %s   (move the type that both need down; a module's state stands in its own header)" % (path, header))


if __name__ == "__main__":
    main()
