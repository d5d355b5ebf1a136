#!/usr/bin/python3 -B
"""run: runs tests and ends with "N passed, N failed[, N skipped]"; exit 1 when one failed.

Usage: tests/run.py [--all] [--build DIR] [--jobs N] [--suite NAME[,NAME]] [--without SUITE/NAME[,...]] [--results FILE]
                    [--share K/N] [--list | --programs DIR | --provide [--no-judges]] [FILTER...]
It runs the tests of `make check`, or all that a FILTER names, on the plain build. With --all it runs every test on the builds that
tests/builds.py gives it; with --build, once on that build; with --share, only that share of them under the sanitizers.
--programs lists what make has to build in DIR for them, and --provide gets the
packages that they need. --results keeps the results in FILE; those that stand there already are counted, and only tests that skipped
something run again.
Suites: tidy (tests/rules/*.sh), unit, world, sim and fuzz (binaries below DIR/tests), e2e (tests/e2e/test_*.py). An application's
tests of a suite stand in tests/apps/NAME/SUITE/. A FILTER is a part of a test's name.
Each test is a process that prints TAP (cmocka does with CMOCKA_MESSAGE_OUTPUT=TAP). Its output is kept below tests/log of its build and shown
only when it fails. JOBS sets how many processors to fill (default: all): as many tests that compute run at once, or three times as many
stories, which mostly wait, and up to six times as many while processors are idle. COMITY_TEST_SECONDS is the longest time of one process.
"""
import argparse
import glob
import json
import os
import re
import signal
import subprocess
import sys
import threading
import time

import builds
from tools import costs, needs

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
RESULT = re.compile(r"^\s*(not ok|ok)\b(?:\s+\d+)?(.*)$")
PLAN = re.compile(r"^\s*1\.\.(\d+)\b")
SKIP = re.compile(r"#\s*SKIP", re.IGNORECASE)
# A test may also leave out a part of a case, and say so on a line of its own.
LEFT_OUT = re.compile(r"^(?!ok ).*\b(skipped|not installed|not here)\b", re.MULTILINE)
BROWSER = re.compile(r"\b(Browser|Desks)\(")
# These skip only for known faults, which a second run would meet again.
SKIP_FAULTS = {"test_histories"}
KEPT = ("passed", "failed", "skipped", "used", "whole")
PRINTING = threading.Lock()
SHOWN = 120  # lines of a failed test's output

# Stories that take longest by the clock, and world and unit tests that compute longest.
LONG = {"test_old_stories", "test_histories", "test_markers", "test_acts", "test_years", "test_stored", "test_fraud", "test_casework",
        "test_hook_files", "test_hostile", "test_groups", "test_versions", "test_links", "test_doors", "test_hooks", "test_live", "test_permits",
        "test_backup", "test_delivery", "test_nodes", "test_recall", "test_mesh", "test_owed", "test_package", "test_roots", "test_taxii",
        "test_opensearch", "test_jetstream", "test_agency_state", "test_restored", "test_shared_group_seeds", "test_seeds", "test_store_faults", "test_exchange", "test_matters"}


# The longest time of one process, in seconds.
SECONDS = {"tidy": 2400, "unit": 600, "world": 1200, "sim": 900, "fuzz": 600, "e2e": 1800}


class Test:
    def __init__(self, suite, name, build, arguments):
        self.suite, self.name, self.build, self.arguments = suite, name, os.path.join(ROOT, build), arguments
        self.shard = arguments[-1] if "--shard" in arguments else ""
        self.sanitized = build.rstrip("/").endswith("-san")
        self.passed = self.failed = self.skipped = 0
        self.whole = False  # did it run without leaving anything out?
        self.trouble, self.output, self.took, self.used = "", "", 0.0, 0.0

    def __str__(self):
        return (self.title + " " + self.shard).rstrip()

    @property
    def title(self):
        return "%-5s %s%s" % (self.suite, self.name, " (sanitized)" if self.sanitized else "")

    @property
    def kind(self):
        """Its row in the table of costs."""
        if self.sanitized:
            return "sanitized"
        if self.suite == "e2e":
            with open(self.words[-1], encoding="utf-8") as file:
                return "browser" if BROWSER.search(file.read()) else "stories"
        if self.name == "test_histories":
            return "histories"
        return {"tidy": "linters", "sim": "simulator", "fuzz": "unit"}.get(self.suite, self.suite)

    @property
    def stem(self):
        """Its source without the ending. The test "apps/hits/test_asking" of the suite world is tests/apps/hits/world/test_asking."""
        folder, name = os.path.split(self.name)
        return os.path.join("tests", *((folder, self.suite) if folder.startswith("apps/") else (self.suite, folder)), name)

    @property
    def words(self):
        if self.suite == "tidy":
            return ["sh", os.path.join(ROOT, "tests", "rules", self.name + ".sh"), self.build]
        if self.suite == "e2e":
            return ["/usr/bin/python3", "-B", os.path.join(ROOT, self.stem + ".py")]
        return [os.path.join(self.build, self.stem)]

    @property
    def sources(self):
        """The files that tell which packages it needs."""
        if self.suite in ("tidy", "e2e"):
            return [self.words[1 if self.suite == "tidy" else -1]]
        return [os.path.join(ROOT, self.stem + ".c")] if self.suite in ("unit", "world") else []

    @property
    def key(self):
        """Names this run in a file of results, in whichever folder the tree stands."""
        return " ".join([os.path.relpath(self.build, ROOT), self.suite, self.name] + self.arguments)

    @property
    def programs(self):
        """Targets of make."""
        if (self.suite, self.name) == ("tidy", "clang"):
            return ["with-clang"]
        if (self.suite, self.name) == ("tidy", "core"):
            return [os.path.relpath(os.path.join(self.build, "core", "comity"), ROOT)]
        if self.suite in ("tidy", "e2e"):
            return ["all", "sink"] if self.suite == "tidy" else ["story-programs"]
        return [os.path.relpath(self.words[0], ROOT)] + (["sim-plain"] if self.sanitized and self.name == "simfast" else [])

    @property
    def log(self):
        return os.path.join(self.build, "tests", "log", self.suite, self.name + self.shard.split("/")[0] + ".log")


def discover():
    """Suite and name of every test, by the sources: a program that was not built is a failed test."""
    yield from [("tidy", "tidy"), ("tidy", "lint"), ("tidy", "scripts"), ("tidy", "clang"), ("tidy", "core")]
    yield from [("sim", "sim"), ("sim", "simfast"), ("sim", "scale"), ("fuzz", "replay")]
    for suite, ending in (("unit", ".c"), ("world", ".c"), ("e2e", ".py")):
        folder = os.path.join(ROOT, "tests", suite)
        for path in sorted(glob.glob("**/test_*" + ending, root_dir=folder, recursive=True)):
            yield suite, path[:-len(ending)]
        for path in sorted(glob.glob("apps/*/%s/test_*%s" % (suite, ending), root_dir=os.path.join(ROOT, "tests"))):
            yield suite, path[:-len(ending)].replace("/%s/" % suite, "/")


def chosen(options):
    known = list(discover())
    gone = builds.NAMED - {"/".join(each) for each in known}
    if gone:
        sys.exit("tests/builds.py names tests that do not exist; remove or rename them there: " + ", ".join(sorted(gone)))
    tests = []
    for suite, name in known:
        test = suite + "/" + name
        wanted = any(each in name for each in options.filters) if options.filters else options.all or builds.quick(test)
        if wanted and suite in options.suite.split(",") and test not in options.without.split(","):
            for at, shard in enumerate(builds.shards(test, options.all or options.filters)):
                runs = builds.of(test, at, options.share) if options.all and not options.build else [(options.build or builds.PLAIN, [])]
                tests += [Test(suite, name, build, arguments + shard) for build, arguments in runs]
    return tests


def provide(tests, options):
    """The whole of `make check-all` gets every package, so that none is missed; the whole of `make check` gets no judge."""
    everything = options.all and not options.filters and "e2e" in options.suite
    wanted = needs.EVERYTHING if everything else needs.of(path for test in tests for path in test.sources)
    if options.no_judges or not (options.all or options.filters):
        wanted = wanted._replace(judges=[])
    return needs.provide(wanted)


def take_over(tests, path):
    """Gives tests the results that stand in the file; returns those that have to run. A failure is never tried again."""
    if not path or not os.path.exists(path) or os.path.getsize(path) == 0:
        return tests
    with open(path, encoding="utf-8") as file:
        earlier = {key: result for key, result in json.load(file).items() if result["failed"] or result["whole"]}
    for test in tests:
        for field in KEPT if test.key in earlier else ():
            setattr(test, field, earlier[test.key][field])
    return [test for test in tests if test.key not in earlier]


def keep(tests, path):
    with open(path, "w", encoding="utf-8") as file:
        json.dump({test.key: {field: getattr(test, field) for field in KEPT} for test in tests}, file)


def count(test, text):
    planned = seen = 0
    for line in text.splitlines():
        plan, result = PLAN.match(line), RESULT.match(line)
        if plan:
            planned += int(plan.group(1))
        elif result:
            seen += 1
            # cmocka writes "not ok N # SKIP name" for a skipped test.
            if SKIP.search(result.group(2)):
                test.skipped += 1
            elif result.group(1) != "ok":
                test.failed += 1
            else:
                test.passed += 1
    if planned > seen:
        test.trouble = test.trouble or "ended after %d of %d tests" % (seen, planned)


def environment(test):
    # Tests that run at once wait for each other, and sanitized ones are slower: no time limit here is a measurement.
    usual = {"COMITY_PATIENCE": "3" if test.sanitized else "2"}
    if os.environ.get("COMITY_LONG") == "1":
        usual.update(builds.WHOLE.get(test.suite + "/" + test.name, {}))
    return {**usual, **os.environ, "COMITY_COSTS": "", "CMOCKA_MESSAGE_OUTPUT": "TAP", "COMITY_BUILD": test.build, "PYTHONDONTWRITEBYTECODE": "1"}


def run(test):
    started = time.monotonic()
    try:
        process = subprocess.Popen(test.words + test.arguments, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, cwd=ROOT,
                                   env=environment(test), start_new_session=True)
    except OSError as error:
        test.trouble, test.failed = "does not start (%s); `make check` builds it" % error.strerror, 1
        report(test)
        return
    limit = float(os.environ.get("COMITY_TEST_SECONDS", SECONDS[test.suite] * (10 if os.environ.get("COMITY_LONG") == "1" else 1)))
    killing = threading.Timer(30, os.killpg, [process.pid, signal.SIGKILL])

    def end():
        """First politely, so that a story stops what it started."""
        test.trouble = "took longer than %g s" % limit
        os.kill(process.pid, signal.SIGTERM)
        killing.start()
    ending = threading.Timer(limit, end)
    ending.start()
    output = process.stdout.read()
    process.stdout.close()
    # Its id stays its own until wait4, which knows the processor time of the test and of all that it waited for.
    os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
    ending.cancel()
    ending.join()
    killing.cancel()
    _, status, used = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    test.used = used.ru_utime + used.ru_stime
    test.took = time.monotonic() - started
    test.output = output.decode("utf-8", "replace")
    count(test, test.output)
    test.whole = (not test.skipped or test.name in SKIP_FAULTS) and not LEFT_OUT.search(test.output)
    if process.returncode != 0 and test.failed == 0:
        test.trouble = test.trouble or ("died of signal %d" % -process.returncode if process.returncode < 0
                                        else "exit code %d" % process.returncode)
    if test.passed + test.failed + test.skipped == 0:
        test.trouble = test.trouble or "no test in it"
    if test.trouble:
        test.failed += 1
    os.makedirs(os.path.dirname(test.log), exist_ok=True)
    with open(test.log, "w", encoding="utf-8") as log:
        log.write(test.output)
    report(test)


def order(test):
    """The longest first, so that none is left alone at the end; unit tests, which are short, last."""
    if test.suite != "e2e":
        return ["sim", "tidy", "world", "unit", "fuzz"].index(test.suite), os.path.basename(test.name) not in LONG
    return os.path.basename(test.name) not in LONG, -os.path.getsize(test.words[-1])


class Idleness:
    """How many processors of this machine had nothing to do lately."""

    def __init__(self):
        self.asked, self.idle = time.monotonic(), self.idle_seconds()

    @staticmethod
    def idle_seconds():
        with open("/proc/stat", encoding="ascii") as file:
            words = file.readline().split()
        return (int(words[4]) + int(words[5])) / os.sysconf("SC_CLK_TCK")  # idle, and waiting for the disk

    def processors(self):
        """Over the last second; zero until it has passed, so that what was started since shows."""
        now = time.monotonic()
        if now - self.asked < 1:
            return 0.0
        idle = self.idle_seconds()
        free = (idle - self.idle) / (now - self.asked)
        self.asked, self.idle = now, idle
        return free


def run_all(tests, jobs):
    """Stories leave much of a processor to others: while there are some, half of the processors compute, and the rest of the time is theirs."""
    room = threading.Condition()
    left = sorted(tests, key=order)
    running = {True: 0, False: 0}  # stories, and others
    threads = []

    def carry_out(test):
        try:
            run(test)
        finally:
            with room:
                running[test.suite == "e2e"] -= 1
                room.notify_all()

    def fitting():
        """The next test for which there is room."""
        story = next((test for test in left if test.suite == "e2e"), None)
        other = next((test for test in left if test.suite != "e2e"), None)
        if other and running[False] < (max(1, jobs // 2) if story else jobs):
            return other
        if story and running[True] + 2 * running[False] < 3 * jobs:
            return story
        return story if story and running[True] < 6 * jobs and idleness.processors() > 0.3 else None
    idleness = Idleness()
    while left:
        with room:
            while not (test := fitting()):
                room.wait(1.1)
            running[test.suite == "e2e"] += 1
        left.remove(test)
        threads.append(threading.Thread(target=carry_out, args=(test,)))
        threads[-1].start()
    for thread in threads:
        thread.join()


def failures(test):
    """The numbers of the output's lines that tell of a failed check."""
    results = ((at, RESULT.match(line)) for at, line in enumerate(test.output.splitlines()))
    return [at for at, result in results if result and result.group(1) != "ok" and not SKIP.search(result.group(2))]


def report(test):
    with PRINTING:
        costs.add(test.kind, test.title, test.used, test.took)
        print("%-7s %-56s %4d passed%s%s  %.1f s, computed %.1f s" % (
            "FAILED" if test.failed else "ok", test, test.passed,
            ", %d failed" % test.failed if test.failed else "", ", %d skipped" % test.skipped if test.skipped else "", test.took, test.used))
        if test.failed:
            lines = test.output.splitlines()
            # From just before the first failed check; the end, if it broke off without one.
            failed = failures(test)
            start = max(0, failed[0] - 3 if failed else len(lines) - SHOWN)
            for line in lines[start:start + SHOWN]:
                print("    " + line)
            if len(lines) > SHOWN:
                print("    (from line %d of %d; all of them: %s)" % (start + 1, len(lines), os.path.relpath(test.log, ROOT)))
            if test.trouble:
                print("    " + test.name + ": " + test.trouble)
        sys.stdout.flush()


def share(text):
    number, count = map(int, text.split("/"))
    if not 1 <= number <= count:
        raise ValueError(text)
    return number, count


def main():
    parser = argparse.ArgumentParser(add_help=True, usage=__doc__)
    parser.add_argument("--all", action="store_true")
    parser.add_argument("--build")
    parser.add_argument("--jobs", type=int, default=int(os.environ.get("JOBS") or len(os.sched_getaffinity(0))))
    parser.add_argument("--share", type=share, default=(1, 1))
    parser.add_argument("--suite", default="tidy,unit,world,sim,fuzz,e2e")
    parser.add_argument("--without", default="")
    parser.add_argument("--results")
    parser.add_argument("--provide", action="store_true")
    parser.add_argument("--no-judges", action="store_true")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--programs")
    parser.add_argument("filters", nargs="*")
    options = parser.parse_intermixed_args()
    tests = chosen(options)
    if options.provide:
        return 0 if provide(tests, options) else 1
    if options.programs:
        print(" ".join(dict.fromkeys(each for test in tests if test.build == os.path.join(ROOT, options.programs) for each in test.programs)))
        return 0
    if options.list:
        for test in tests:
            print(test)
        return 0
    run_all(take_over(tests, options.results), max(1, options.jobs))
    if options.results:
        keep(tests, options.results)
    passed, failed, skipped = (sum(getattr(test, field) for test in tests) for field in ("passed", "failed", "skipped"))
    if not tests:
        print("no test matches")
    for test in tests:
        if test.failed:
            print("FAILED: %s" % test)
            lines = test.output.splitlines()
            for at in failures(test)[:5]:
                print("    " + lines[at])
    used = sum(test.used for test in tests)
    print("processor time %.0f s: on %d processors no less than %.0f s" % (used, options.jobs, used / max(1, options.jobs)))
    print("%d passed, %d failed%s" % (passed, failed, ", %d skipped" % skipped if skipped else ""))
    return 1 if failed or not tests else 0


sys.exit(main())
