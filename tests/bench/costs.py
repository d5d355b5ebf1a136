"""costs: what a store of reports costs as it grows, beside 178df0a8: processor time and disk for an object, `restSearch`, a day
without changes, start and lists, a search during background work, judging all text, and TLP:RED behind bulk on a thin line.

BENCH_COST_OBJECTS gives the sizes, with commas between them. BENCH_OLD names the program to compare with; by default 178df0a8 is
built. The figure `sizing` fills one store of BENCH_SIZING_OBJECTS with this program alone, for the manual's table of sizes."""
import functools
import http.client
import operator
import os
import random
import shutil
import statistics
import subprocess
import sys
import threading
import time
from typing import Any, Callable, Iterator, Optional

import campaigns
import jobs
import nats
from nodes import Pair, Relay, wait_until
from taxii import web_enable
from verdicts import Firewall, cost, processor_s, settle, web_peak_mb

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.dirname(HERE))
from commits import program  # noqa: E402

BESIDE = "178df0a8"
FILE_CAMPAIGNS = 500
BULK_OBJECTS = 100_000
LINE_BYTES = 256_000 // 8
URGENT_TURNS = 5
SEARCHES = 200
VOCABULARY, DESCRIPTION_WORDS = 5000, 20
RESTRICTED = 1000
PLAIN = functools.partial(campaigns.texts, [])
Say = Callable[[str], None]


class Site:
    """An author and a reader of one program; the reader serves a firewall. `got` collects what is measured."""

    def __init__(self, comity: str, folder: str, count: int):
        self.folder, self.count = folder, count
        self.pair = Pair(comity, folder)
        self.reader = self.pair.b
        self.port = web_enable(self.reader)
        for node in (self.pair.a, self.reader):
            jobs.room_make(node)
        self.got: dict[str, float] = {"command": 0, "seconds": 0}

    def __enter__(self) -> "Site":
        self.pair.start()
        self.firewall = Firewall(self.reader, self.port)
        self.restart("empty")
        self.got["empty disk"] = self.reader.disk_bytes()
        self.pair.link()
        self.got.update(author=-processor_s(self.pair.a), reader=-processor_s(self.reader))
        return self

    def __exit__(self, *_: Any) -> None:
        self.pair.stop()
        shutil.rmtree(self.folder, ignore_errors=True)

    def fetch(self) -> bool:
        try:
            self.firewall.get("all.txt")
            return True
        except ConnectionError:  # the web process starts after the engine
            return False

    def restart(self, name: str, crash: bool = False) -> None:
        """Processor time from the start until the first list is fetched, and until all background work is done too."""
        began = time.monotonic()
        self.reader.stop(crash)
        self.got[name + ", stop"] = time.monotonic() - began
        self.reader.start()
        if not wait_until(self.fetch, 60, 0.1):
            raise RuntimeError("no list comes: %s" % self.reader.log_tail())
        self.got[name + ", list"] = processor_s(self.reader)
        settle(self.reader)
        self.got[name] = processor_s(self.reader)

    def publish(self, path: str) -> None:
        began = time.monotonic()
        self.got["command"] += self.pair.a.publish(path)
        if not wait_until(self.pair.caught_up, 600, 0.02):
            raise RuntimeError("not all arrived: %s" % self.reader.log_tail())
        self.got["seconds"] += time.monotonic() - began

    def filled(self) -> None:
        for name, node in (("author", self.pair.a), ("reader", self.reader)):
            settle(node)
            self.got[name] += processor_s(node)
        self.got["object"] = sum(self.got[part] for part in ("command", "author", "reader")) / self.count * 1e6
        self.got["memory"] = self.reader.memory_bytes() / 1e6
        self.pair.a.stop()

    def lists(self) -> None:
        """The second start is that of a node whose firewall has its list."""
        for name in ("crash", "start"):
            self.restart(name, crash=name == "crash")
            self.got[name] -= self.got["empty"]
        self.got["disk"] = (self.reader.disk_bytes() - self.got["empty disk"]) / self.count
        self.got["list"] = min(cost(self.reader, self.fetch) for _ in range(2))
        self.got["web"] = web_peak_mb(self.reader)
        if self.firewall.body.count(b"\n") != self.count // campaigns.OBJECTS * campaigns.INDICATORS:
            raise RuntimeError("the list has %d values" % self.firewall.body.count(b"\n"))

    def ask(self, path: str) -> Any:
        self.firewall.connection.close()
        self.firewall.connection.request("GET", path, headers=self.firewall.headers)
        answer = self.firewall.connection.getresponse()
        self.firewall.body = answer.read()
        return answer

    def look_up(self) -> bool:
        """178df0a8 breaks the answer off after a minute, and is asked again."""
        value = campaigns.value_of(1, 1)
        try:
            self.ask("/attributes/restSearch/value:" + value)
        except http.client.IncompleteRead:
            return False
        return value.encode() in self.firewall.body

    def manifest(self) -> None:
        if not wait_until(lambda: self.ask("/misp/manifest.json").getheader("X-Comity-Current") == "true", 7200, 1):
            raise RuntimeError("the MISP feed does not become current")

    def searches(self, during: Callable[[], Any], least: int = 1) -> float:
        """The median time of a `search` command in ms, by the clock, while `during` runs."""
        waits: list[float] = []
        errors: list[BaseException] = []

        def work() -> None:
            try:
                during()
            except (RuntimeError, OSError) as error:
                errors.append(error)

        thread = threading.Thread(target=work)
        thread.start()
        while len(waits) < least or (thread.is_alive() and len(waits) < SEARCHES):
            began = time.monotonic()
            self.reader.must("search", campaigns.value_of(len(waits), 0))
            waits.append(time.monotonic() - began)
        thread.join()
        if errors:
            raise errors[0]
        return 1000 * statistics.median(waits)

    def busy_searches(self) -> None:
        self.got["idle search"] = self.searches(lambda: None, 21)
        self.reader.stop(crash=True)  # so that the list has to be made
        self.reader.start()
        self.got["search, first list"] = self.searches(lambda: wait_until(self.fetch, 60, 0.1))
        settle(self.reader)

    def catalogue(self) -> None:
        """The searches cost the node far less than the catalogue, and are counted with it."""
        def made() -> None:
            self.got["restSearch"] = cost(self.reader, lambda: wait_until(self.look_up, 7200, 0.1))
            self.manifest()

        before = processor_s(self.reader)
        self.got["search, catalogue"] = self.searches(made)
        settle(self.reader)
        self.got["catalogue"] = processor_s(self.reader) - before

    def quiet_day(self) -> None:
        """A fetch of the feed a day later, less one after a start with no day between."""
        used = []
        for ahead_s in (900, 95_000):
            prefix = calendar_ahead(self.folder, ahead_s)
            if not prefix:
                return
            self.reader.stop()
            self.reader.start(prefix)
            settle(self.reader)
            used.append(cost(self.reader, lambda: (self.manifest(), settle(self.reader))))
        self.got["quiet day"] = max(0.0, used[1] - used[0]) / self.got["catalogue"]


def calendar_ahead(folder: str, seconds: int) -> Optional[list[str]]:
    """The words in front of a command that set its calendar forward; None: this user may make no mount namespace. A node's
    processes start without an environment, so the library is named in a /etc/ld.so.preload that only they see."""
    layer = os.path.join(folder, "ahead-%d" % seconds)
    os.makedirs(layer)
    library = os.path.join(layer, "ahead.so")
    source = os.path.join(HERE, "clock", "ahead.c")
    subprocess.run(["cc", "-shared", "-fPIC", "-O2", "-DAHEAD_S=%d" % seconds, source, "-o", library], check=True)
    with open(os.path.join(layer, "ld.so.preload"), "w", encoding="utf-8") as file:
        file.write(library + "\n")
    prefix = ["unshare", "--mount", "--propagation", "private", "sh", "-c",
              'mount -t overlay overlay -o "lowerdir=$0:/etc" /etc && exec "$@"', layer]
    return prefix if subprocess.run(prefix + ["true"], stderr=subprocess.DEVNULL, check=False).returncode == 0 else None


def described(numbers: range) -> Iterator[str]:
    """Campaigns in which each indicator also has a sentence of its own, of words that are drawn evenly from a vocabulary."""
    dice = random.Random(1)
    words = ["".join(dice.choices("eeeaaiioountrslcdmpghbfw", k=dice.randrange(3, 11))) for _ in range(VOCABULARY)]
    dice.seed(numbers[0])
    for text in campaigns.texts([], numbers):
        if text.startswith('{"type":"indicator"'):
            text = '%s,"description":"%s."}' % (text[:-1], " ".join(dice.choices(words, k=DESCRIPTION_WORDS)).capitalize())
        yield text


def fill(bench: Any, sites: list[Site], texts: Callable[[range], Iterator[str]] = PLAIN) -> None:
    """The sites take turns with each file, and the one that begins changes."""
    count = sites[0].count // campaigns.OBJECTS
    for turn, first in enumerate(range(0, count, FILE_CAMPAIGNS)):
        path = campaigns.bundle(bench.path("costs.json"), texts(range(first, min(count, first + FILE_CAMPAIGNS))))
        for site in sites[::1 if turn % 2 else -1]:
            site.publish(path)
    for site in sites:
        site.filled()


def urgent_once(bench: Any, pair: Pair, turn: int) -> dict[str, float]:
    """Publishes one indicator under each label. Returns the seconds by the clock until the reader has each."""
    began, took = {}, {}
    for label in ("amber", "red"):
        with open(bench.path("urgent.txt"), "w", encoding="ascii") as file:
            file.write("%s%d.example\n" % (label, turn))
        pair.a.must("publish", bench.path("urgent.txt"), "--tlp", label, "--to", pair.b.name)
        began[label] = time.monotonic()

    def arrived() -> bool:
        for label, since in began.items():
            if label not in took and pair.b.finds("%s%d.example" % (label, turn)):
                took[label] = time.monotonic() - since
        return len(took) == len(began)

    if not wait_until(arrived, 900, 0.1):
        raise RuntimeError("of TLP:AMBER and TLP:RED, only these arrive: %s" % list(took))
    return took


def urgent_s(bench: Any, comity: str, folder: str) -> list[dict[str, float]]:
    """Several turns while bulk fills the line, each at another moment of the block that is under way."""
    relays: list[Relay] = []

    def advertise(port: int) -> int:
        relays.append(Relay(bench.build, port))
        return relays[-1].port

    turns: list[dict[str, float]] = []
    try:
        with Pair(comity, folder, advertise).start() as pair:
            for relay in relays:
                relay.say("rate %d" % LINE_BYTES)
            pair.a.publish(bench.bundle(0, BULK_OBJECTS)[0])
            time.sleep(10)
            while len(turns) < URGENT_TURNS and pair.b.status()["cursor"] < BULK_OBJECTS // 2:
                time.sleep(1.5 * len(turns))
                turns.append(urgent_once(bench, pair, len(turns)))
    finally:
        for relay in relays:
            relay.close()
    return turns


def object_rows_add(bench: Any, what: str, new: dict[str, float], old: dict[str, float]) -> None:
    for name, key, unit, most in (("processor time", "object", "us", 0.6), ("disk", "disk", "bytes", 0.7)):
        bench.table.add("%s for an object, %s" % (name, what), unit, [new[key]], at_most=most * old[key],
                        beside=[(BESIDE, old[key])])


def described_add(bench: Any, beside: str, count: int) -> None:
    with Site(beside, bench.path("costs-old"), count) as old, Site(bench.comity, bench.path("costs-new"), count) as new:
        fill(bench, [old, new], described)
        old.lists()
        new.lists()
    object_rows_add(bench, "%d with descriptions" % count, new.got, old.got)


def restrict(bench: Any, site: Site) -> None:
    """The author gets values under TLP:RED that nothing names, so that it has to read all that it sends."""
    author, path = site.pair.a, bench.path("restricted.txt")
    with open(path, "w", encoding="ascii") as file:
        file.writelines("restricted-%d.example\n" % number for number in range(RESTRICTED))
    site.reader.must("publish", path, "--tlp", "red", "--to", author.name)
    if not wait_until(lambda: author.finds("restricted-%d.example" % (RESTRICTED - 1)), 60, 0.1):
        raise RuntimeError("the restricted values do not arrive: %s" % author.log_tail())
    for name, node in (("author", author), ("reader", site.reader)):
        settle(node)
        site.got[name] = -processor_s(node)


def judging_add(bench: Any, count: int) -> None:
    """What judging all text costs: this program with a partner's restricted values, beside itself without any."""
    for what, texts in (("without descriptions", PLAIN), ("with descriptions", described)):
        with Site(bench.comity, bench.path("free"), count) as free, Site(bench.comity, bench.path("held"), count) as held:
            restrict(bench, held)
            fill(bench, [free, held], texts)
        more_us = (held.got["author"] - free.got["author"]) / count * 1e6
        bench.table.add("judging all text, %d objects %s" % (count, what), "us", [more_us])
        bench.table.add("an object with that, by one without, %s" % what, "times", [1 + more_us / free.got["object"]], at_most=1.05)


def rows_add(bench: Any, count: int, new: dict[str, float], old: dict[str, float]) -> None:
    def add(name: str, unit: str, value: Callable[[dict[str, float]], float], **target: float) -> None:
        bench.table.add("%s, %d objects" % (name, count), unit, [value(new)], beside=[(BESIDE, value(old))], **target)

    object_rows_add(bench, "%d objects" % count, new, old)
    add("first restSearch for one value", "ms of CPU", lambda got: 1000 * got["restSearch"], at_most=100 * new["catalogue"])
    add("first making of the MISP feed", "s of CPU", lambda got: got["catalogue"])
    if "quiet day" in new:
        add("a day without changes, by that making", "times", lambda got: got["quiet day"], at_most=0.25)
    else:
        bench.table.note("a day without changes was not measured: it needs a mount namespace, which root may make")
    add("a list of the running node", "s of CPU", lambda got: got["list"])
    add("start and first list", "s of CPU", lambda got: got["start"], at_most=3 * max(new["list"], old["list"]))
    add("the same after a crash", "s of CPU", lambda got: got["crash"])
    add("memory of the web process for a list", "MB", lambda got: got["web"])
    add("a search at the idle node", "ms", lambda got: got["idle search"])
    for key, name in (("search, first list", "the first list"), ("search, catalogue", "the making of the MISP feed")):
        add("a search during " + name, "ms", operator.itemgetter(key), at_most=3 * new["idle search"])
    for name, got in (("this program", new), (BESIDE, old)):
        bench.table.note("costs, %d objects, %s, us an object: %s; %.0f objects/s by the clock" % (
            count, name, ", ".join("%s %.1f" % (part, got[part] / count * 1e6) for part in ("command", "author", "reader")),
            count / got["seconds"]))


def jetstream_add(bench: Any, count: int, seconds: float) -> None:
    path = campaigns.bundle(bench.path("costs.json"), campaigns.texts([], range(count // campaigns.OBJECTS)))
    theirs = nats.rate(bench, path, count)
    bench.table.add("to durable and searchable, %d objects" % count, "objects/s", [count / seconds],
                    beside=[("NATS JetStream", theirs)])
    if not theirs:
        bench.table.note("NATS: %s" % nats.why_not(bench))


def figure(bench: Any, sizes: list[int], say: Say) -> None:
    beside = os.environ.get("BENCH_OLD") or str(program(BESIDE, bench.build, say))
    web = []
    for count in sizes:
        with Site(beside, bench.path("costs-old"), count) as old, Site(bench.comity, bench.path("costs-new"), count) as new:
            say("costs: %d objects" % count)
            fill(bench, [old, new])
            for step in (Site.lists, Site.busy_searches, Site.catalogue, Site.quiet_day):
                say("costs: " + step.__name__.replace("_", " "))
                step(old)
                step(new)
                say("costs, so far, with %s in brackets: %s" % (
                    BESIDE, ", ".join("%s %.4g (%.4g)" % (key, value, old.got[key]) for key, value in new.got.items())))
        rows_add(bench, count, new.got, old.got)
        web.append((new.got["web"], old.got["web"]))
        if count == sizes[0]:
            jetstream_add(bench, count, new.got["seconds"])
            described_add(bench, beside, count)
            judging_add(bench, count)
    if len(sizes) > 1:
        bench.table.add("memory of the web process, %d objects by %d" % (sizes[-1], sizes[0]), "times", [web[-1][0] / web[0][0]],
                        at_most=1.5, beside=[(BESIDE, web[-1][1] / web[0][1])])
    say("costs: a thin line")
    ours, theirs = urgent_s(bench, bench.comity, bench.path("thin-new")), urgent_s(bench, beside, bench.path("thin-old"))
    for label, target in (("amber", {}), ("red", {"at_most": 3 * statistics.median(turn["amber"] for turn in ours)})):
        bench.table.add("TLP:%s behind %d objects at 256 kbit/s" % (label.upper(), BULK_OBJECTS), "s",
                        [turn[label] for turn in ours], beside=[(BESIDE, statistics.median(turn[label] for turn in theirs))],
                        **target)


def sizing(bench: Any, count: int, say: Say) -> None:
    def add(name: str, unit: str, value: float) -> None:
        bench.table.add("%s, %d objects" % (name, count), unit, [value])

    with Site(bench.comity, bench.path("sizing"), count) as site:
        node, got = site.reader, site.got
        say("sizing: %d objects" % count)
        fill(bench, [site])
        add("processor time for an object", "us", got["object"])
        add("memory of the reader once they have arrived", "MB", got["memory"])
        site.lists()
        add("an orderly stop", "s", got["start, stop"])
        for key, name in (("start", "start"), ("crash", "start after a crash")):
            add(name + " until the first list", "s of CPU", got[key + ", list"])
            add(name + ", first list and background work", "s of CPU", got[key])
        add("a list of the running node", "s of CPU", got["list"])
        add("peak memory of the web process", "MB", got["web"])
        add("memory of the reader with that list", "MB", node.memory_bytes() / 1e6)
        add("disk for an object", "bytes", got["disk"])
        add("payloads among that", "bytes", node.status()["payload_bytes"] / count)
        node.stop()
        began = time.monotonic()
        node.start()
        node.must("search", campaigns.value_of(1, 1))
        add("start until the first search", "s", time.monotonic() - began)
        settle(node)
        add("a search for a value", "ms", site.searches(lambda: None, 21))
        add("a search for a name that no object has", "ms of CPU",
            jobs.used_ms(node, lambda: node.run("search", "Irina Kovalenko")))
        values = [campaigns.value_of(turn * count // campaigns.OBJECTS // 4, campaigns.INDICATORS - 1) for turn in (1, 2, 3)]
        add("erasing one object", "s of CPU",
            statistics.median(jobs.used_ms(node, functools.partial(jobs.erase, node, value)) for value in values) / 1000)
