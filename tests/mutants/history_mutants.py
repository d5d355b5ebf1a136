#!/usr/bin/python3
"""history_mutants: planted bugs that the random histories of tests/world must find. Some bring back faults of earlier releases.

Usage: tests/mutants/history_mutants.py [--build DIR] [--jobs N] [--seeds N] [--texts] [WORD...]

A bug is found by the first seed that is wrong with it and right without it. WORDs choose the bugs whose description has one.
--texts builds nothing: it lists the mutants whose text does not stand exactly once.
"""
import argparse
import concurrent.futures
import glob
import os
import re
import subprocess
import sys
import tempfile

import engine_mutants

SEEDS_AT_ONCE = 4

# what is wrong, text, replacement
MUTANTS = [
    # faults of 0.3.0
    ("narrowing also ends the newest version", "modified_ms, RECALL_BY_AUTHOR, bytes_of_text(REASON));",
     "modified_ms + 3600000, RECALL_BY_AUTHOR, bytes_of_text(REASON));"),
    ("a follower keeps an object whose new version it may not see",
     "return judge(take, &sight, &view) == TAKE_GIVE;", "return true;"),
    ("an older version returns when the newest expires", "expiry_follows(engine, batch, name, &last.version);", "(void)0;"),
    ("a recalled file can be published again", "(by_author && end->kind != END_DROPPED && end->kind != END_IMPLIED)", "false"),
    ("a partner that is pinned again misses recalls", "err == OK && before->unpinned_ms != 0 ?", "false ?"),
    # others
    ("a reader that is left out keeps the older version", "if (!holders_agency(later, older->agencies.data + at)) return true;",
     "(void)0;"),
    ("the oldest version is current", "? a->modified_ms > b->modified_ms : b->passed_on",
     "? a->modified_ms < b->modified_ms : b->passed_on"),
    ("of two versions with one date, the earlier counts", "(a->seq != b->seq ? a->seq > b->seq : a->index > b->index)",
     "(a->seq != b->seq ? a->seq < b->seq : a->index > b->index)"),
    ("commits are not synced", "if (committer->sync) rocksdb_flush_wal", "if (false) rocksdb_flush_wal"),
    ("an end misses the version that it names", "(modified_ms == end->modified_ms && written_ms <= end->written_ms)", "false"),
]


def wrong_seeds(program, first, count):
    """{seed: its first fault}"""
    said = subprocess.run([program], env=dict(os.environ, HISTORY_SEEDS="%d:%d" % (first, count)), cwd=engine_mutants.ROOT,
                          stdout=subprocess.PIPE, check=False).stdout.decode(errors="replace")
    return {int(seed): fault for seed, fault in reversed(re.findall(r"^seed (\d+): ([a-z-]+):", said, re.MULTILINE))}


def hunt(mutant, base, known, options):
    """Whether a seed finds the bug, and a line for people."""
    wrong, old, new = mutant
    plain = os.path.join(options.build, "tests/world/test_histories")
    cflags, libs, world = engine_mutants.flags(options.build)
    with open(base + ".c", "w", encoding="utf-8") as file:
        file.write(known.plant(old, new)[1])
    sources = glob.glob("tests/world/histories/*.c", root_dir=engine_mutants.ROOT)
    parts = [plain + ".o"] + [os.path.join(options.build, source[:-1] + "o") for source in sources]
    archives = [os.path.join(options.build, name) for name in ("node.a", "gossip.a", "crypto.a")]
    compiler = ["cc", "-std=gnu11", "-O1", "-w", "-I."] + cflags
    built = engine_mutants.done(compiler + [base + ".c"] + parts + world + archives + libs + ["-lcmocka", "-o", base])
    if built.returncode != 0:
        return False, "%s: cannot be built: %s" % (wrong, built.stdout.decode()[-1500:])
    for first in range(1, options.seeds + 1, SEEDS_AT_ONCE):
        for seed, fault in sorted(wrong_seeds(base, first, SEEDS_AT_ONCE).items()):
            if not wrong_seeds(plain, seed, 1):
                return True, "%s: seed %d, %s" % (wrong, seed, fault)
    return False, "%s: not within %d seeds" % (wrong, options.seeds)


def misplaced(mutants, known):
    for wrong, old, new in mutants:
        try:
            known.plant(old, new)
        except LookupError as error:
            yield "%s: %s" % (wrong, error)


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--build", default="build")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--seeds", type=int, default=500)
    parser.add_argument("--texts", action="store_true")
    parser.add_argument("words", nargs="*")
    options = parser.parse_args()
    known = engine_mutants.sources()
    wanted = [mutant for mutant in MUTANTS if not options.words or any(word in mutant[0] for word in options.words)]
    faults = list(misplaced(wanted, known))
    for fault in faults:
        print(fault)
    if faults or options.texts:
        return 1 if faults else 0
    missed = 0
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        bases = [os.path.join(folder, str(number)) for number in range(len(wanted))]
        for found, text in pool.map(lambda mutant, base: hunt(mutant, base, known, options), wanted, bases):
            print("%s %s" % ("found    " if found else "NOT FOUND", text), flush=True)
            missed += not found
    print("%d passed, %d failed" % (len(wanted) - missed, missed))
    return 1 if missed else 0


sys.exit(main())
