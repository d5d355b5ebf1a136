#!/usr/bin/python3 -B
"""bench: measures the product on real processes, and prints one table with each figure beside its peer.

  bench.py [--build build] [PART...]     without a part, those of README.md's table; README.md names the others too
BENCH_API_OBJECTS=N sizes the store of `api`, and BENCH_QUESTION_OBJECTS=SMALL,LARGE those of `all-questions`.
BENCH_QUICK=1 takes fewer and smaller runs. Everything stands in a temporary folder and is removed; `comity run` processes are ended
by their pids. Durable means fsync (fdatasync by RocksDB's log) before the acknowledgement, at both nodes, group commit on."""
import argparse
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import api
import archive
import backups
import busy
import campaigns
import carried
import community
import constituents
import copies
import costs
import editions
import exports
import files
import guests
import hits
import hookfiles
import incidents
import jobs
import make_stix
import matches
import names
import nats
import notify
import offers
import oneway
import persons
import questions
import recalls
import relations
import released
import rest
import singles
import sinks
import subscriptions
import taxii
import turns
import verdicts
import versus
from nodes import Node, Pair, Relay, wait_until
from table import Table, human, say

QUICK = os.environ.get("BENCH_QUICK") == "1"
RUNS = 1 if QUICK else 3
PUBLISH_ITEMS = 40_000 if QUICK else 200_000
HELD_ITEMS = 100_000 if QUICK else 1_000_000
API_ITEMS = int(os.environ.get("BENCH_API_OBJECTS", 100_000 if QUICK else 2_000_000))
ARCHIVE_ATTRIBUTES = int(os.environ.get("BENCH_ARCHIVE_ATTRIBUTES", 20_000 if QUICK else 1_000_000))
MIXED_ITEMS = 40_000
SINGLES = 200 if QUICK else 300  # all runs together stay below the 1,000 blocks after which a node paces itself
SEARCHES = 20_000 if QUICK else 100_000
PATTERNS = 200_000 if QUICK else 1_000_000
KINDS = {"ipv4-addr:value": 1, "domain-name:value": 3, "url:value": 4}


class Bench:
    """The folder, the values, and how programs are called."""

    def __init__(self, build):
        self.build = os.path.abspath(build)
        self.comity = os.path.join(self.build, "comity")
        self.dir = tempfile.mkdtemp(prefix="comity-bench-")
        self.table = Table()
        self.values = make_stix.values(HELD_ITEMS)
        self.made, self.jetstream = {}, []

    def path(self, name):
        return os.path.join(self.dir, name)

    def bundle(self, first, count):
        """(path, mean bytes of an indicator) of a bundle of those values; made once."""
        if (first, count) not in self.made:
            path = self.path("bundle-%d-%d.json" % (first, count))
            self.made[first, count] = path, make_stix.bundle_write(path, self.values[first:first + count])
        return self.made[first, count]

    def pair(self, name, advertise=None):
        return Pair(self.comity, self.path(name), advertise)

    def program(self, name):
        return os.path.join(self.build, "tests", "bench", name)

    def measure(self, name, *words, environment=None):
        """Runs one of our programs: its "name value" lines as a dictionary."""
        words = [self.program(name)] + [str(word) for word in words]
        result = subprocess.run(words, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, check=False,
                                env=dict(os.environ, TMPDIR=self.dir, **(environment or {})))
        if result.returncode != 0:
            raise RuntimeError("%s: exit %d\n%s" % (" ".join(words), result.returncode, result.stderr[-2000:]))
        return {fields[0]: float(fields[1]) for fields in map(str.split, result.stdout.splitlines()) if len(fields) >= 2}

    def rocks(self, what, count):
        folder = self.path("rocks")
        shutil.rmtree(folder, ignore_errors=True)
        got = self.measure("bench_raw", what, folder, count)
        shutil.rmtree(folder, ignore_errors=True)
        return got


def arrived(pair, values, seconds=120):
    """When everything of A was on B's disk; these values are found there then."""
    if not wait_until(pair.caught_up, seconds):
        raise RuntimeError("not all arrived: %s" % pair.b.log_tail())
    at = time.monotonic()
    if not all(pair.b.finds(value) for value in values):
        raise RuntimeError("not all that arrived is found")
    return at


def publish_timed(pair, path, values):
    """Seconds from the start of `comity publish` at A until B has all of it, durable and searchable; and that command's CPU time."""
    began = time.monotonic()
    used = pair.a.publish(path)
    return arrived(pair, values) - began, used


# --- publish, and one at a time ---

def figure_publish(bench):
    path, size = bench.bundle(0, PUBLISH_ITEMS)
    last = [value[1] for value in bench.values[PUBLISH_ITEMS - 3:PUBLISH_ITEMS]]
    rates, theirs, cpu = [], [], {}
    for run in range(RUNS):
        say("publish, run %d" % (run + 1))
        with bench.pair("publish-%d" % run).start() as pair:
            before = [pair.a.cpu_s(), pair.b.cpu_s()]
            took, used = publish_timed(pair, path, last)
            rates.append(PUBLISH_ITEMS / took)
            cpu.setdefault("comity publish", []).append(used / PUBLISH_ITEMS * 1e6)
            for node, earlier in zip((pair.a, pair.b), before):
                for role, used in node.cpu_s().items():
                    cpu.setdefault("%s %s" % (node.name, role), []).append((used - earlier.get(role, 0)) / PUBLISH_ITEMS * 1e6)
            status = pair.a.status()
        theirs.append(nats.rate(bench, path, PUBLISH_ITEMS))
        shutil.rmtree(bench.path("publish-%d" % run))
    peer = [("NATS JetStream, in %.0f MB" % (max(memory for _, memory in bench.jetstream) / 1e6), statistics.median(theirs))
            ] if bench.jetstream else []
    bench.table.add("%s indicators, until a partner has them on disk and finds them" % human(PUBLISH_ITEMS), "a second", rates,
                    at_least=1.5 * peer[0][1] if peer else None, beside=peer, memory=Node.largest_bytes)
    used = {role: statistics.median(samples) for role, samples in cpu.items()}
    bench.table.note("CPU, us an item: " + ", ".join("%s %.2f" % each for each in used.items() if each[1] >= 0.05)
                     + "; sum %.2f, so %d processors alone could do %d items/s" % (
                         sum(used.values()), os.cpu_count(), os.cpu_count() * 1e6 / sum(used.values())))
    bench.table.note("indicators of %.0f bytes; sealed %.1f bytes each; %s" % (
        size, status["payload_bytes"] / PUBLISH_ITEMS,
        "NATS: " + nats.why_not(bench) if nats.why_not(bench) else "NATS: TLS, file store with its own lazy sync, all acknowledged"))
    figure_rest(bench)


def figure_rest(bench):
    rest.figure_publish(bench, int(os.environ.get("BENCH_REST_ITEMS", PUBLISH_ITEMS)), say)


def figure_latency(bench):
    p50, p99, sums, pairs = [], [], [], []
    with bench.pair("latency").start() as pair:
        for run in range(RUNS):
            before = bench.rocks("puts", SINGLES)
            trip = bench.measure("bench_raw", "trip", 700, SINGLES)
            got = bench.measure("bench_control", "latency", pair.a.dir, pair.b.dir, SINGLES, pair.b.status()["cursor"])
            # The disk's mood changes: of a measurement before and one after, the faster is the reference.
            puts = min(before, bench.rocks("puts", SINGLES), key=lambda each: each["puts_us_p50"])
            p50.append(got["seen_us_p50"] / 1000)
            p99.append(got["seen_us_p99"] / 1000)
            sums.append((puts["puts_us_p50"] + trip["trip_us_p50"]) / 1000)
            pairs.append((puts["puts_us_p50"], trip["trip_us_p50"]))
    reference = statistics.median(sums)
    bench.table.add("one indicator, until a partner sees it: the median", "ms", p50, at_most=1.5 * reference + 1,
                    beside=[("two synced writes of RocksDB and a CURVE round trip", reference)])
    bench.table.add("one indicator, until a partner sees it: 99 %", "ms", p99)
    bench.table.note("two synced puts and the CURVE round trip of each run, us: "
                     + ", ".join("%.0f + %.0f" % each for each in pairs))


# --- bytes on the link ---

def figure_bytes(bench):
    relays = []

    def advertise(port):
        relays.append(Relay(bench.build, port))
        return relays[-1].port

    if not os.path.exists(os.path.join(bench.build, "tests", "e2e", "link_relay")):
        bench.table.note("bytes on the link: build/tests/e2e/link_relay is missing, not measured")
        return
    path, size = bench.bundle(0, PUBLISH_ITEMS)
    # The first ones were published already when all were mixed: take from those that were not.
    published = {value[1] for value in bench.values[:PUBLISH_ITEMS]}
    mixed = [value for value in make_stix.values(2 * MIXED_ITEMS, True) if value[1] not in published][:MIXED_ITEMS]
    mixed_path = bench.path("mixed.json")
    make_stix.bundle_write(mixed_path, mixed)
    try:
        with bench.pair("bytes", advertise).start() as pair:
            counted = sum(relay.bytes() for relay in relays)
            publish_timed(pair, path, [bench.values[PUBLISH_ITEMS - 1][1]])
            full = sum(relay.bytes() for relay in relays) - counted
            counted += full
            publish_timed(pair, mixed_path, [mixed[-1][1]])
            mixed_bytes = sum(relay.bytes() for relay in relays) - counted
            counted += mixed_bytes
            cursor = pair.b.status()["cursor"]
            bench.measure("bench_control", "latency", pair.a.dir, pair.b.dir, SINGLES, cursor)
            single = sum(relay.bytes() for relay in relays) - counted
    finally:
        for relay in relays:
            relay.close()
    bench.table.add("on the link: one indicator of a long list", "bytes", [full / PUBLISH_ITEMS], at_most=70,
                    beside=[("its STIX", size)])
    bench.table.add("on the link: one indicator of many lists, mixed", "bytes", [mixed_bytes / len(mixed)])
    bench.table.add("on the link: one indicator that is published alone", "bytes", [single / SINGLES], at_most=700)
    bench.table.note("bytes on the link: all that TCP carried in both directions (CURVE, headers, signatures, padding, credit, "
                     "keep-alives); TCP's and IP's own headers are not in it")


# --- look-ups ---

def figure_store(bench):
    """The engine's store alone, in its own process: tests/bench/bench_store.c."""
    items = HELD_ITEMS
    misses, hits, networks = [], [], []
    got = {}
    for run in range(RUNS):
        say("store alone, run %d" % (run + 1))
        got = bench.measure("bench_store", items)
        misses.append(got["find_miss"])
        hits.append(got["find_hit_with_object"])
        networks.append(got["find_address_in_networks"])
    bench.table.add("search, engine alone, exact value, miss", "1/s", misses, at_least=300_000)
    bench.table.add("search, engine alone, exact value, hit with object", "1/s", hits, at_least=50_000)
    bench.table.add("search, engine alone, address among networks", "1/s", networks, at_least=40_000)


def figure_search(bench):
    """Over the control socket of a node that received them."""
    path, _ = bench.bundle(0, PUBLISH_ITEMS)
    wanted = bench.path("wanted")
    with open(wanted, "w", encoding="utf-8") as file:
        for i in range(0, 50_000):
            kind, value, _ = bench.values[i * 7919 % PUBLISH_ITEMS]
            file.write("%d %s\n" % (KINDS[kind], value))
    with bench.pair("search").start() as pair:
        publish_timed(pair, path, [bench.values[PUBLISH_ITEMS - 1][1]])
        hits, misses = [], []
        for _ in range(RUNS):
            got = bench.measure("bench_control", "search", pair.b.dir, SEARCHES, wanted)
            hits.append(got["searches_per_s"])
            if got["objects"] < got["searches"]:
                bench.table.note("search over the socket: %d of %d values were found" % (got["objects"], got["searches"]))
            misses.append(bench.measure("bench_control", "search", pair.b.dir, SEARCHES, "-")["searches_per_s"])
    bench.table.add("look-ups over the control socket, each with its object", "a second", hits, at_least=20_000)
    bench.table.add("look-ups over the control socket, of unknown values", "a second", misses, at_least=20_000)


# --- a million ---

def catch_up(pair, last):
    """Starts B, which missed all: (items/s from the start of its processes on, peak memory)."""
    began = time.monotonic()
    pair.b.start()
    peak = 0

    def done():
        nonlocal peak
        peak = max(peak, pair.b.memory_bytes())
        return pair.caught_up()

    wait_until(done, 120, 0.05)
    return HELD_ITEMS / (arrived(pair, last, 0) - began), peak


def figure_million(bench):
    path, size = bench.bundle(0, HELD_ITEMS)
    last = [value[1] for value in bench.values[HELD_ITEMS - 3:HELD_ITEMS]]
    rates, memory, disk, peaks = [], [], [], []
    with bench.pair("million").start() as pair:
        wait_until(lambda: pair.caught_up(), 30)
        pair.b.stop()
        away = pair.b.dir + ".away"
        shutil.copytree(pair.b.dir, away, ignore=shutil.ignore_patterns("*.sock"))
        say("publishing %d while the subscriber is away" % HELD_ITEMS)
        began = time.monotonic()
        pair.a.publish(path)
        alone = HELD_ITEMS / (time.monotonic() - began)
        for run in range(RUNS):
            say("catch-up, run %d" % (run + 1))
            if run > 0:
                shutil.rmtree(pair.b.dir)
                shutil.copytree(away, pair.b.dir)
            rate, peak = catch_up(pair, last)
            rates.append(rate)
            memory.append(pair.b.memory_bytes())
            peaks.append(peak / 1e6)
            pair.b.stop()
            disk.append(pair.b.disk_bytes() / HELD_ITEMS)
        memory_a = pair.a.memory_bytes() / 1e6
    bench.table.add("a node that has missed %s indicators catches up" % human(HELD_ITEMS), "a second", rates,
                    at_least=100_000, memory=max(memory))
    bench.table.add("its disk for each, with the copy that it relays", "bytes", disk, at_most=220, beside=[("its STIX", size)],
                    memory=max(memory))
    bench.table.note("catch-up counts from the start of the processes, linking included; peak memory meanwhile %d MB; the publisher "
                     "alone took %d items/s and stands at %d MB" % (max(peaks), alone, memory_a))


def figure_campaigns(bench):
    campaigns.figure(bench, int(os.environ.get("BENCH_CAMPAIGN_OBJECTS", PUBLISH_ITEMS)), RUNS, say)


def figure_singles(bench):
    singles.figure(bench, int(os.environ.get("BENCH_SINGLES", 10_000 if QUICK else 50_000)), RUNS, say)


def figure_jobs(bench):
    sizes = os.environ.get("BENCH_JOB_OBJECTS", "50000,500000" if QUICK else "500000,5000000")
    jobs.figure(bench, [int(size) for size in sizes.split(",")], say)


def figure_export(bench):
    exports.figure(bench, HELD_ITEMS, RUNS, say)


def figure_hooks(bench):
    hookfiles.figure(bench, HELD_ITEMS, RUNS, say)


def figure_taxii(bench):
    taxii.figure(bench, HELD_ITEMS, RUNS, say)


def figure_recall(bench):
    recalls.figure_recall(bench, int(os.environ.get("BENCH_RECALL_NODES", 4 if QUICK else 12)),
                          int(os.environ.get("BENCH_RECALL_ITEMS", HELD_ITEMS)), RUNS, say)


def figure_expiry(bench):
    recalls.figure_expiry(bench, int(os.environ.get("BENCH_EXPIRY_ITEMS", HELD_ITEMS // 10)), say)


def figure_subscriptions(bench):
    subscriptions.figure(bench, int(os.environ.get("BENCH_SUBSCRIPTIONS", 10_000)), PUBLISH_ITEMS, RUNS, publish_timed, say)


def figure_logs(bench):
    matches.growth(bench, RUNS, say)


def figure_match(bench):
    matches.figure(bench, RUNS, say)


def figure_guests(bench):
    guests.figure(bench, int(os.environ.get("BENCH_GUEST_OBJECTS", "1000000")), int(os.environ.get("BENCH_GUESTS", "100")), say)


def figure_verdicts(bench):
    numbers = os.environ.get("BENCH_VERDICT_OBJECTS", "50000" if QUICK else "50000,500000")
    verdicts.figure(bench, [int(number) for number in numbers.split(",")], say)


def figure_related(bench):
    relations.figure(bench, say)


def figure_names(bench):
    names.figure(bench, 10_000 if QUICK else 100_000)


def figure_console(bench):
    """The targets hold for BENCH_CONSOLE_OBJECTS=5000000."""
    held = int(os.environ.get("BENCH_CONSOLE_OBJECTS", HELD_ITEMS))
    script = os.path.join(os.path.dirname(os.path.abspath(__file__)), "dossiers.py")
    done = subprocess.run([sys.executable, "-B", script, str(held)],
                          env=dict(os.environ, COMITY_BUILD=bench.build), capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(done.stderr[-400:])
    got = json.loads(done.stdout.splitlines()[-1])
    for key, name, most in (("inbox", "inbox with 200 news", 1000), ("after a list", "inbox after one list of them all", 1000),
                            ("dossier", "5,000 parts", 500), ("look-up", "10,000 values", 2000),
                            ("lists", "slowest filtered list", 1000), ("first list", "first filtered list after a start", None)):
        bench.table.add("console, %s, %d objects held" % (name, held), "ms", [1000 * each for each in got[key]["seconds"]],
                        at_most=most)


def figure_patterns(bench):
    """STIX patterns read, checked and made ready to be evaluated, with their regular expressions compiled."""
    rates = []
    for _ in range(RUNS):
        got = bench.measure("bench_patterns", PATTERNS)
        rates.append(got["patterns"] / got["patterns_us"] * 1e6)
    bench.table.add("STIX patterns parsed, by one processor", "patterns/s", rates, at_least=300_000)


def figure_observed(bench):
    """Values that logs showed, remembered for 90 days: a look-up goes through all of them."""
    folder = bench.path("observed")
    os.makedirs(folder, exist_ok=True)
    got = bench.measure("bench_observed", folder, 1_000_000 if QUICK else 10_000_000)
    shutil.rmtree(folder, ignore_errors=True)
    bench.table.add("a value looked up in 90 remembered days", "ms", [got["lookup_ms"]], at_most=1)
    bench.table.add("values that no log had, called seen, of 10,000", "", [got["wrong_in_10000"]], at_most=1)
    bench.table.add("disk for a day of 10,000,000 values", "MB", [got["day_mb"] * (10 if QUICK else 1)], at_most=35)


def figure_busy(bench):
    numbers = os.environ.get("BENCH_BUSY_ITEMS", "100000" if QUICK else "1000000,10000000")
    busy.figure(bench, [int(number) for number in numbers.split(",")], RUNS, say)


def figure_backups(bench):
    backups.figure(bench, int(os.environ.get("BENCH_BACKUP_OBJECTS", 50_000 if QUICK else 2_000_000)), say)


def figure_hits(bench):
    hits.figure(bench, int(os.environ.get("BENCH_HIT_PARTNERS", 4 if QUICK else 40)),
                int(os.environ.get("BENCH_HIT_KEYS", 10000 if QUICK else 100000)), RUNS, say)


def figure_editions(bench):
    editions.figure(bench, int(os.environ.get("BENCH_EDITIONS", 5 if QUICK else 48)),
                    int(os.environ.get("BENCH_EDITION_VALUES", 10000 if QUICK else 100000)), say)
    editions.aged(bench, 14 if QUICK else 110, int(os.environ.get("BENCH_AGED_VALUES", 2000 if QUICK else 20000)), say)


def figure_oneway(bench):
    oneway.figure(bench, int(os.environ.get("BENCH_ONEWAY_OBJECTS", HELD_ITEMS)), say)


def figure_costs(bench):
    sizes = os.environ.get("BENCH_COST_OBJECTS", "50000" if QUICK else "200000,2000000")
    costs.figure(bench, [int(size) for size in sizes.split(",")], say)


def figure_all_questions(bench):
    sizes = os.environ.get("BENCH_QUESTION_OBJECTS", "5000,50000" if QUICK else "%d,%d" % questions.SIZES)
    questions.run(bench.build, [int(size) for size in sizes.split(",")])


def figure_sizing(bench):
    costs.sizing(bench, int(os.environ.get("BENCH_SIZING_OBJECTS", 10_000_000)), say)


def figure_community(bench):
    community.figure(bench, int(os.environ.get("BENCH_COMMUNITY_NODES", 30)), int(os.environ.get("BENCH_COMMUNITY_IDLE_S", 120)), say)


def figure_carried(bench):
    carried.figure(bench, int(os.environ.get("BENCH_COMMUNITY_NODES", 200)), say)


def figure_notify(bench):
    rows = int(os.environ.get("BENCH_NOTIFY_ROWS", 100_000 if QUICK else 1_000_000))
    notify.figure(bench, rows, 5 if QUICK else 30, 100_000, say)


def figure_released(bench):
    released.figure(bench, lambda comity, name: Pair(comity, bench.path(name)), PUBLISH_ITEMS, 2 if QUICK else 15, publish_timed, say)


FIGURES = {"campaigns": figure_campaigns, "singles": figure_singles, "jobs": figure_jobs,
           "publish": figure_publish, "latency": figure_latency, "bytes": figure_bytes, "store": figure_store,
           "search": figure_search, "million": figure_million, "export": figure_export, "hooks": figure_hooks,
           "recall": figure_recall, "expiry": figure_expiry, "taxii": figure_taxii, "subscriptions": figure_subscriptions, "busy": figure_busy, "match": figure_match,
           "guests": figure_guests,
           "logs": figure_logs, "verdicts": figure_verdicts, "related": figure_related, "names": figure_names,
           "console": figure_console, "backups": figure_backups,
           "copies": lambda bench: copies.figure(bench, int(os.environ.get("BENCH_COPY_OBJECTS", 50_000 if QUICK else 1_000_000)), say),
           "patterns": figure_patterns, "observed": figure_observed, "hits": figure_hits,
           "files": lambda bench: files.figure(bench, say),
           "persons": lambda bench: persons.figure(bench, [200, 2000] if QUICK else [2000, 20_000], say),
           "incidents": lambda bench: incidents.figure(bench, QUICK, RUNS, say),
           "offers": lambda bench: offers.figure(bench, QUICK, RUNS, say),
           "sinks": lambda bench: sinks.figure(bench, 10_000 if QUICK else 50_000, RUNS),
           "editions": figure_editions, "costs": figure_costs, "released": figure_released, "sizing": figure_sizing,
           "api": lambda bench: api.figure(bench, API_ITEMS, RUNS, say),
           "archive": lambda bench: archive.figure(bench, ARCHIVE_ATTRIBUTES),
           "versus": lambda bench: versus.figure(bench, 40 if QUICK else 200),
           "constituents": lambda bench: constituents.figure(bench, QUICK, say),
           "notify": figure_notify, "oneway": figure_oneway, "community": figure_community,
           "questions": lambda bench: questions.figure(bench, HELD_ITEMS), "all-questions": figure_all_questions,
           "carried": figure_carried, "rest": figure_rest, "whole-recall": rest.figure_recall,
           "turns": lambda bench: turns.figure(bench, say)}
TABLE = ["publish", "whole-recall", "latency", "bytes", "million", "search", "questions", "match", "turns"]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", default="build")
    parser.add_argument("figures", nargs="*", metavar="PART")
    options = parser.parse_args()
    for name in options.figures:
        if name not in FIGURES:
            parser.error("%s is none of %s" % (name, " ".join(FIGURES)))
    say("making values")
    bench = Bench(options.build)
    failed = False
    try:
        for name in options.figures or TABLE:
            Node.largest_bytes = 0
            try:
                FIGURES[name](bench)
            except (RuntimeError, OSError, KeyError) as error:
                failed = True
                bench.table.note("%s was not measured: %s" % (name, error))
                say("%s: %s" % (name, error))
            bench.table.close_part(name, Node.largest_bytes)
    finally:
        if os.environ.get("KEEP") == "1":
            say("kept: " + bench.dir)
        else:
            shutil.rmtree(bench.dir, ignore_errors=True)
    bench.table.note("sync policy: every acknowledgement waits for fdatasync, at both nodes")
    bench.table.note("values: %s" % ("maltrail and ipsum from the shared lists" if make_stix.real() else
                                     "MADE UP, because the shared lists are not there"))
    bench.table.note("machine: %d processors, with a load of %.1f; above 2, others were at work" % (
        os.cpu_count(), os.getloadavg()[1]))
    bench.table.show()
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
