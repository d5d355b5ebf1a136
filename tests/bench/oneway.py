"""oneway: a full round through a one-way link, and the bytes of a day, also after a tenth of the objects were recalled at random.

BENCH_ONEWAY_OBJECTS gives another size; the promise is 1,000,000. A day is computed from measured parcels and the hook's defaults:
96 heartbeats and a seventh of all objects; with changes, a parcel every minute."""
import json
import os
import pathlib
import random
import resource
import time

import make_stix
from nodes import Node, Pair, wait_until

HEARTBEATS, MINUTES, REPEAT_DAYS = 96, 1440, 7
READING_MAX = 2  # times the cost of receiving from a partner
HOOK = ("version: 1\nhooks:\n"
        "  diode: {parcels-to: %s, max-label: TLP:GREEN, interval: 1 second, heartbeat: 2 seconds, repeat: 3650 days}\n")


def cpu_s(node):
    return sum(node.cpu_s().values())


def commands_s():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def rested(node):
    """Its processor time, once its background work is done too."""
    last = -1.0
    while cpu_s(node) - last > 0.05:
        last = cpu_s(node)
        time.sleep(1)
    return cpu_s(node)


class Link:
    def __init__(self, pair, inner, folder):
        self.pair, self.inner, self.folder = pair, inner, pathlib.Path(folder)
        self.folder.mkdir()

    def named(self, count):
        if not wait_until(lambda: json.loads(self.pair.b.must("parcel", "status", "--json"))["oneway_out"][0]["objects"] == count,
                          3600, 1):
            raise RuntimeError("the link does not name %d objects" % count)

    def files(self):
        return sorted(self.folder.glob("*.parcel"))

    def read(self):
        """Reads and deletes the parcels so far. Returns their sizes, and the seconds of reading by the clock and in the command."""
        held = self.folder.with_name("held")
        held.mkdir(exist_ok=True)
        paths = [path.rename(held / path.name) for path in self.files()]
        sizes, began, used = [path.stat().st_size for path in paths], time.monotonic(), commands_s()
        if paths:
            self.inner.must("parcel", "read", str(held))
        took = time.monotonic() - began, commands_s() - used
        for path in paths:
            path.unlink()
        return sizes, took

    def heartbeat(self, count):
        """Reads on until the inner node has so many objects. Returns the bytes of a heartbeat, and those of objects on the way."""
        self.named(count)
        sizes = []
        while True:
            sizes += self.read()[0]
            state = json.loads(self.inner.must("parcel", "status", "--json"))["oneway_in"][0]
            if (state["objects"], state["lacking"]) == (count, 0):
                break
            time.sleep(0.5)
        self.read()
        wait_until(self.files, 60, 0.2)
        beat = self.read()[0][0]
        return beat, sum(max(0, size - beat) for size in sizes)


def days(bench, link, count, change, round_bytes, what):
    """`change`: the label of the hundredth that is recalled, and the file of the hundredth that is new."""
    label, gone, path, new = change
    beat = link.heartbeat(count)[0]
    rotation = round_bytes * count / REPEAT_DAYS
    link.pair.a.publish(path)
    fresh = link.heartbeat(count + new)[1]
    link.pair.a.must("recall", "--filter", "label = " + label, "--reason", "mistaken")
    later = link.heartbeat(count + new - gone)[0]
    bench.table.add("  a quiet day" + what, "MB", [(HEARTBEATS * beat + rotation) / 1e6],
                    beside=[("its heartbeats", HEARTBEATS * beat / 1e6)])
    bench.table.add("  a day with 1 % change" + what, "MB", [(MINUTES * later + fresh + rotation) / 1e6],
                    beside=[("its inventories", MINUTES * later / 1e6)])
    return count + new - gone


def figure(bench, count, say):
    dice, hundredth = random.Random(101), count // 100
    values = make_stix.values(count + 2 * hundredth)
    chosen = dice.sample(range(count), 12 * hundredth)
    groups = {"first": chosen[:hundredth], "second": chosen[hundredth:2 * hundredth], "tenth": chosen[2 * hundredth:]}
    for label, numbers in groups.items():
        for number in numbers:
            values[number] = (*values[number][:2], "bench-" + label)
    paths = [bench.path("oneway-%d.json" % number) for number in range(3)]
    for path, part in zip(paths, (values[:count], values[count:count + hundredth], values[count + hundredth:])):
        make_stix.bundle_write(path, part)
    with Pair(bench.comity, bench.path("oneway")).start() as pair:
        outer, inner = pair.b, Node(bench.comity, bench.path("oneway"), "inner", listen=False)
        link = Link(pair, inner, bench.path("oneway/parcels"))
        say("oneway: %d objects from a partner" % count)
        began = rested(outer)
        pair.a.publish(paths[0])
        if not wait_until(pair.caught_up, 1800, 0.5):
            raise RuntimeError("not all arrived")
        receiving, memory = rested(outer) - began, outer.memory_bytes()
        inner.start()
        try:
            pathlib.Path(outer.dir, "policy.yaml").write_text("version: 1\nexits:\n  oneway: open\n", encoding="utf-8")
            outer.must("parcel", "key", "diode", "--out", bench.path("oneway/diode.link"))
            inner.must("parcel", "trust", bench.path("oneway/diode.link"))
            pathlib.Path(outer.dir, "hooks.yaml").write_text(HOOK % link.folder, encoding="utf-8")
            began, used = time.monotonic(), cpu_s(outer)
            outer.must("reload")
            if not wait_until(lambda: json.loads(outer.must("hook", "list", "--json"))["hooks"][0]["objects"] == count, 1800, 0.25):
                raise RuntimeError("the round does not end: " + outer.must("hook", "list"))
            bench.table.add("one-way link, %d objects: writing a full round" % count, "s", [time.monotonic() - began],
                            beside=[("processor time", cpu_s(outer) - used)])
            bench.table.add("  memory of the outer node", "MB", [outer.memory_bytes() / 1e6], beside=[("before", memory / 1e6)])
            used = rested(inner)
            sizes, (took, command) = link.read()
            reading = rested(inner) - used + command
            bench.table.add("  reading it", "s", [took], beside=[("processor time", reading)])
            bench.table.add("  its processor time, to that of receiving from a partner", "times", [reading / receiving],
                            at_most=READING_MAX)
            bench.table.add("  memory of the inner node", "MB", [inner.memory_bytes() / 1e6])
            bench.table.add("  its files", "MB", [sum(sizes) / 1e6], beside=[("files", len(sizes))])
            each = sum(sizes) / count
            left = days(bench, link, count, ("bench-first", hundredth, paths[1], hundredth), each, "")
            say("oneway: recalling a tenth")
            pair.a.must("recall", "--filter", "label = bench-tenth", "--reason", "mistaken")
            days(bench, link, left - 10 * hundredth, ("bench-second", hundredth, paths[2], hundredth), each,
                 ", after a tenth were recalled")
        finally:
            inner.stop()
    for path in paths:
        os.unlink(path)
