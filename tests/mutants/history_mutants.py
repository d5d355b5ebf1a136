#!/usr/bin/python3
"""history_mutants: planted bugs that the random histories of tests/world must find. Some bring back faults of earlier releases.

Usage: tests/mutants/history_mutants.py [--build DIR] [--jobs N] [--seeds N] [--texts] [WORD...]

A bug is found by a seed that is wrong with it and right without it. Of the seeds up to N, those run first whose history has the
steps that the bug is likely to need. WORDs choose the bugs whose description has one.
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

VERSIONS = r"publish \w+ o\d*(\d)\d* .* publish \w+ o\1 "

# what is wrong, text, replacement, likely steps
MUTANTS = [
    # faults of 0.3.0
    ("narrowing also ends the newest version", "modified_ms, RECALL_BY_AUTHOR, bytes_of_text(REASON));",
     "modified_ms + 3600000, RECALL_BY_AUTHOR, bytes_of_text(REASON));", VERSIONS),
    ("a follower keeps an object whose new version it may not see",
     "return judge(take, &sight, &view) == TAKE_GIVE;", "return true;",
     r"publish \w+ o\d*(\d)\d* green all [^;]*; settle;.* poll;.* publish \w+ o\1 (amber|red)\S* [a-d]+ \w+;(?!.* o\1 )"),
    ("an older version returns when the newest expires", "expiry_follows(engine, batch, name, &last.version);", "(void)0;",
     r"o(\d) \S+ \w+ (expiring|retained);(?!.* o\1 )"),
    ("a recalled file can be published again", "return ends.count > 0 && (standing_removal(", "return false && (standing_removal(",
     r"recall \w+ o(\d) \w+;.* resend \w+ o\1 \w+ newest;(?!.* o\1 )"),
    ("a version that ends its object is refused",
     "const bool ends = says_its_end(engine, item);", "const bool ends = false;", r" ended;"),
    # others
    ("a reader that is left out keeps the older version", "if (!holders_agency(later, older->agencies.data + at)) return true;",
     "(void)0;", r"publish \w+ o\d*(\d)\d* \S+ [a-d]*([a-d])[a-d]* plain;.* o\1 \S+ ((?!\2)[a-d])+ (plain|value);(?!.* o\1 )"),
    ("the oldest version is current", "? a->modified_ms > b->modified_ms : b->passed_on",
     "? a->modified_ms < b->modified_ms : b->passed_on", VERSIONS),
    ("of two versions with one date, the earlier counts", "(a->seq != b->seq ? a->seq > b->seq : a->index > b->index)",
     "(a->seq != b->seq ? a->seq < b->seq : a->index > b->index)", r"publish [bc]1 o(\d) \S+ \w+ tied;(?!.* o\1 )"),
    ("commits are not synced", "if (committer->sync) rocksdb_flush_wal", "if (false) rocksdb_flush_wal",
     r"publish (\w+) .* crash \1 "),
    ("an end misses the version that it names", "(modified_ms == end->modified_ms && written_ms <= end->written_ms)", "false",
     "recall"),
    ("only the first part of a file ends with it", "uint32_t count = file_object_parts(&content, whole) +",
     "uint32_t count = (file_object_parts(&content, whole) > 0) +",
     r"file \w+ o(\d) \S+ \w+ parts;.* (recall|erase)-file \w+ o\1"),
    ("a sibling keeps no direct copy", "return author != gossip->self && !author->node->revoked &&",
     "return false && !author->node->revoked &&", r"o012 (red|amber\+strict) .* stop .*-apart "),
    ("a lost node's copies are not sent anew", "if (!spans_has(owing->copies, run->copy)) return;", "if (run->copy) return;",
     r"o012 .* stop .*revoke-apart .*(recall|erase|days 76)"),
]


def histories(program, seeds, **variables):
    return subprocess.run([program], env=dict(os.environ, HISTORY_SEEDS=seeds, **variables), cwd=engine_mutants.ROOT,
                          stdout=subprocess.PIPE, check=False).stdout.decode(errors="replace")


def fault_of(program, seed):
    """The seed's first fault, or None."""
    found = re.search(r"^seed \d+: ([a-z-]+):", histories(program, str(seed)), re.MULTILINE)
    return found and found.group(1)


def hunt(mutant, base, known, options):
    """Whether a seed finds the bug, and a line for people."""
    wrong, old, new, likely = mutant
    plain = os.path.join(options.build, "tests/world/test_histories")
    compiler, libs, world = engine_mutants.flags(options.build)
    with open(base + ".c", "w", encoding="utf-8") as file:
        file.write(known.plant(old, new)[1])
    sources = glob.glob("tests/world/histories/*.c", root_dir=engine_mutants.ROOT)
    parts = [plain + ".o"] + [os.path.join(options.build, source[:-1] + "o") for source in sources]
    with open(os.path.join(engine_mutants.ROOT, "tests/world/histories/disk.c"), encoding="utf-8") as file:
        world = world + ["-Wl,--wrap=" + name for name in re.findall(r"^enum err __wrap_(\w+)", file.read(), re.MULTILINE)]
    archives = [os.path.join(options.build, name) for name in ("node.a", "gossip.a", "crypto.a")]
    built = engine_mutants.done(compiler + ["-O1", base + ".c"] + parts + world + archives + libs + ["-lcmocka", "-o", base])
    if built.returncode != 0:
        return False, "%s: cannot be built: %s" % (wrong, built.stdout.decode()[-1500:])
    steps = histories(plain, "1:%d" % options.seeds, HISTORY_LIST="1").splitlines()
    seeds = sorted(range(1, len(steps) + 1), key=lambda seed: not re.search(likely, steps[seed - 1] + ";"))
    for tried, seed in enumerate(seeds, 1):
        fault = fault_of(base, seed)
        if fault and not fault_of(plain, seed):
            return True, "%s: seed %d, %s (%d tried)" % (wrong, seed, fault, tried)
    return False, "%s: not within %d seeds" % (wrong, options.seeds)


def misplaced(mutants, known):
    for wrong, old, new, _ in mutants:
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
