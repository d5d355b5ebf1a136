#!/usr/bin/python3
"""layers: checks that every folder of the source uses only the folders below it, that the core uses no application, and an
application only those that its README names, and that the key and network processes cannot reach the JSON parser. Prints a line for
each violation.

Usage: tests/rules/layers.py BUILD. The order is that of the table "Folders" in node/README.md, where a folder whose README has such
a table stands for its rows. Includes are read from the sources, and calls from the object files in BUILD (nm)."""
import functools
import glob
import os
import re
import subprocess
import sys


def readme(folder):
    path = os.path.join(folder, "README.md")
    if not os.path.exists(path):
        return ""
    with open(path, encoding="utf-8") as file:
        return file.read()


def listed(folder):
    """The folders below this one, the lowest first."""
    section = readme(folder).partition("\n## Folders\n")[2].split("\n## ")[0]
    if not section:
        yield folder
    for name in re.findall(r"^\| \[?`([\w./]+)/`", section, re.M):
        below = os.path.normpath(os.path.join(folder, name))
        yield from [below] if below == folder or not below.startswith("node/") else listed(below)


def heights():
    """Each folder's position. The parts of recall/ share one, and every application's pages/ has that of the console's web/."""
    folders = list(listed("node"))
    shared = ((r"(.*/recall)/.*", r"\1"), (r"node/apps/\w+/pages", "node/apps/console/web"))
    return {folder: folders.index(re.sub(*shared[1], re.sub(*shared[0], folder))) for folder in folders}


def app_of(path):
    """None for a file of the core. The pages belong to the console."""
    match = re.match(r"node/apps/(\w+)/(pages/)?", path)
    return match and ("console" if match[2] else match[1])


@functools.cache
def apps_used(app):
    return re.findall(r"`(\w+)`", "".join(re.findall(r"^\| Uses \|.*", readme("node/apps/" + app), re.M)))


def use_fault(height, path, other):
    """Why the file may not use the other one, or None."""
    app, its = app_of(path), app_of(other)
    if its and not app:
        return "the core names no application: node/apps/README.md"
    if app and its and app != its and its not in apps_used(app):
        return "if %s stands below, name it under Uses in node/apps/%s/README.md" % (its, app)
    # An application's app.c stands above all its folders, and app.h below everything.
    if other == "node/apps/app.h" or (path.endswith("/app.c") and app == its):
        return None
    if height[os.path.dirname(other)] > height[os.path.dirname(path)]:
        return "move what both need down, or announce an event: node/engine/base/runtime/module.h"
    return None


def includes(sources):
    """(file, header, header) for each header of the project that a file includes."""
    for path in sources:
        with open(path, encoding="utf-8") as file:
            for header in re.findall(r'^#include "([^"]+)"', file.read(), re.M):
                yield path, header, header


def calls(sources, build):
    """(file, name, defining file) for each function or variable that a file takes from another one."""
    objects = {os.path.join(build, path[:-2] + ".o"): path for path in sources if path.endswith(".c")}
    # Only one of the two implementations of ML-KEM is built, and plain `make` leaves comity-sink out.
    optional = ("crypto/mlkem", "node/sink/program/")
    objects = {name: path for name, path in objects.items() if os.path.exists(name) or not path.startswith(optional)}
    listing = subprocess.run(["nm", "-A", *objects], check=True, capture_output=True, text=True).stdout
    defined, used = {}, []
    for line in listing.splitlines():
        source = objects[line.split(":")[0]]
        kind, name = line.split()[-2:]
        if kind == "U":
            used.append((source, name))
        elif kind in "TDBR" and name != "main":
            defined[name] = source
    return [(source, name, defined[name]) for source, name in used if name in defined]


def json_reached(uses):
    """Chains of calls from the key, token and network processes' code to the JSON parser. The parent's files, which start every
    kind of process, are not followed."""
    chains = {path: [path] for path, _, _ in uses if re.match(r"node/(net/|curve/|process/(keyd|tokend))", path)}
    queue = list(chains)
    for path in queue:
        for other in sorted({other for source, _, other in uses if source == path} - set(chains)):
            chains[other] = [*chains[path], other]
            if other == "node/formats/json/jsonwalk.c":
                yield chains[other]
            elif other not in ("node/process/proc.c", "node/process/proc_spawn.c"):
                queue.append(other)


def main():
    height = heights()
    sources = sorted(path for top in ("crypto", "gossip", "node") for path in glob.glob(top + "/**/*.[ch]", recursive=True)
                     if "/node_modules/" not in path)
    folders = {os.path.dirname(path) for path in sources}
    for folder in sorted((folders - set(height)) | {folder for folder in height if not os.path.isdir(folder)}):
        print("%s   (the table of folders in the README above it must list it, or not if it is gone)" % folder)
    if not folders <= set(height):
        return
    uses = calls(sources, sys.argv[1])
    for chain in json_reached(uses):
        print("%s   (processes that hold the node's keys or the mesh's port parse no JSON)" % " -> ".join(chain))
    for path, name, other in [*includes(sources), *uses]:
        if fault := use_fault(height, path, other):
            print("%s uses %s of %s/   (%s)" % (path, name, os.path.dirname(other), fault))


if __name__ == "__main__":
    main()
