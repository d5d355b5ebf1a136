"""remembered: runs a linter on those files that it has not passed before, and prints what it says. Exit 1 if it refuses one.

    git ls-files '*.c' | remembered.py --includes --settings .clang-tidy -- clang-tidy {} -- -I.

The files come one a line on standard input, and take the place of {}. A pass is kept in the cache (tools/cache.py) under the
linter's version, its arguments and settings, and the file's name and text; with --includes also under every header of the project
that the file includes, directly or not. A refusal is never kept.
"""
import argparse
import concurrent.futures
import functools
import hashlib
import os
import re
import subprocess
import sys

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from tools import cache  # noqa: E402

INCLUDE = re.compile(rb'^\s*#\s*include\s*["<]([^">]+)[">]', re.MULTILINE)
INCLUDE_FOLDERS = (".", "build/generated")
PASSES_KEPT = 40000


@functools.cache
def read(path):
    """The digest of a file, and the project's headers that it names."""
    with open(path, "rb") as file:
        text = file.read()
    places = [os.path.normpath(os.path.join(folder, name.decode()))
              for name in INCLUDE.findall(text) for folder in (os.path.dirname(path), *INCLUDE_FOLDERS)]
    return hashlib.sha256(text).hexdigest(), [place for place in places if os.path.isfile(place)]


def with_headers(path):
    found, left = {path}, [path]
    while left:
        new = set(read(left.pop())[1]) - found
        found |= new
        left += new
    return sorted(found)


def lint(command, keys, paths):
    at = command.index("{}")
    done = subprocess.run(command[:at] + paths + command[at + 1:], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, check=False)
    for path in paths if done.returncode == 0 else ():
        cache.put("passes", keys[path])
    return done


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--includes", action="store_true")
    parser.add_argument("--settings", action="append", default=[])
    parser.add_argument("command", nargs=argparse.REMAINDER)
    options = parser.parse_args()
    command = options.command[1:]
    version = subprocess.run([command[0], "--version"], stdout=subprocess.PIPE, check=True).stdout
    linter = cache.key(version, *command, *(read(path)[0] for path in options.settings))
    keys = {}
    for path in filter(None, sys.stdin.read().splitlines()):
        seen = with_headers(path) if options.includes else [path]
        keys[path] = cache.key(linter, path, " ".join(each + read(each)[0] for each in seen))
    new = [path for path, key in keys.items() if cache.get("passes", key) is None]
    size = 4 if options.includes else 100  # files for one start: a linter that reads headers takes long over each
    refused = False
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for done in pool.map(functools.partial(lint, command, keys), [new[at:at + size] for at in range(0, len(new), size)]):
            sys.stdout.buffer.write(done.stdout)
            refused = refused or done.returncode != 0
    cache.trim("passes", PASSES_KEPT)
    return 1 if refused else 0


sys.exit(main())
