#!/usr/bin/python3
"""Compares the ids of matter_cause in the node's source with the rows of the console's causes.de.js, and prints what differs."""
import glob
import os
import re

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
GERMAN = "node/web/console/assets/causes.de.js"
STRING = r'"(?:[^"\\]|\\.)*"'
ARGUMENT = r'(?:%s|\((?:%s|[^()"]|\([^()]*\))*\)|[^,()"])+' % (STRING, STRING)


def read(path):
    with open(os.path.join(ROOT, path), encoding="utf-8") as file:
        return file.read()


def causes():
    """Yields the file, the id and the number of values of each cause. The number is None if matter_value may add some."""
    for path in sorted(glob.glob("node/engine/**/*.c", root_dir=ROOT, recursive=True)):
        source = read(path)
        for choice, form in re.findall(r"matter_cause\(\s*&?\w+,(%s),(%s)" % (ARGUMENT, ARGUMENT), source):
            names = re.findall(r'(?:^|[?:])\s*"([^"]*)"', choice)
            if not names:
                print("%s: the id of a cause must be a literal, or a choice of literals: %s" % (path, choice.strip()))
            for name in names:
                yield path, name, None if "matter_value(" in source else form.replace("%%", "").count("%")


def main():
    rows = dict(re.findall(r'^  "([^"]+)":\s+((?:%s|\s|\+)+)' % STRING, read(GERMAN), re.M))
    found = list(causes())
    for path, name, count in found:
        if name not in rows:
            print('%s: add a row "%s" to %s' % (path, name, GERMAN))
        elif count is not None and max(map(int, re.findall(r"\{(\d+)", rows[name])), default=0) > count:
            print('%s: the row "%s" uses more than the %d values that %s gives' % (GERMAN, name, count, path))
    for name in sorted(set(rows) - {name for _, name, _ in found}):
        print('%s: no matter has the id "%s"' % (GERMAN, name))


if __name__ == "__main__":
    main()
