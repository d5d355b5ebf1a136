#!/usr/bin/python3 -B
"""versus: measures Comity beside a real MISP, or beside another program of Comity, on the same made-up MISP events.

  MISP_KEY=... versus.py --misp https://127.0.0.1:8443 --misp-ca tls.crt --misp-pids 411 412 413
  versus.py --beside /usr/bin/comity

The MISP must be empty and on the loopback, and the events stay in it. `bench.py versus` measures beside the last release.
The figures are processor time, without that of this script. Every answer is checked against the events."""
import argparse
import collections
import contextlib
import functools
import os
import random
import string
import sys
import tempfile
import time
import uuid
from collections.abc import Callable, Sequence
from typing import Any

sys.path[:0] = [os.path.dirname(os.path.abspath(__file__)), os.path.dirname(os.path.dirname(os.path.abspath(__file__)))]
import commits  # noqa: E402
from nodes import Node, wait_until  # noqa: E402
from table import Table, say  # noqa: E402
from versus_sides import BLOCKED_TYPES, Comity, Event, Misp, Side  # noqa: E402

BEFORE = commits.RELEASE
EVENT_ATTRIBUTES = 250
TYPES = ["ip-dst"] * 5 + ["domain"] * 4 + ["sha256"] * 4 + ["url"] * 3 + ["md5"] * 2 + ["hostname", "email-src"]
QUIET_S, QUIET_SHARE = 1.0, 0.05  # background work is over when a side uses less than this share of a processor for so long
QUIET_TRIES = 600


class Events:
    """Made-up events. A tenth of the values recur. None is an example name or address, since no list may block those."""

    def __init__(self, count: int) -> None:
        self.dice = random.Random(115)
        self.types: dict[str, str] = {}
        self.holders: collections.Counter[str] = collections.Counter()
        self.values: list[str] = []
        self.all = [self.event(number) for number in range(count)]

    def word(self) -> str:
        return "".join(self.dice.choices(string.ascii_lowercase, k=self.dice.randrange(8, 13)))

    def value(self, kind: str) -> str:
        if kind in ("md5", "sha256"):
            return self.dice.randbytes(16 if kind == "md5" else 32).hex()
        if kind == "ip-dst":
            return ".".join(map(str, [self.dice.choice([46, 89, 176, 194])] + [self.dice.randrange(1, 255) for _ in range(3)]))
        domain = "%s.%s" % (self.word(), self.dice.choice(["com", "net", "biz", "top"]))
        return {"domain": domain, "hostname": "%s.%s" % (self.word(), domain), "email-src": "%s@%s" % (self.word(), domain),
                "url": "http://%s/%s/%s.html" % (domain, self.word(), self.word())}[kind]

    def named(self, **members: object) -> dict[str, Any]:
        return dict(members, uuid=str(uuid.UUID(bytes=self.dice.randbytes(16), version=4)), timestamp=str(int(time.time()) - 300))

    def attribute(self, value: str) -> dict[str, Any]:
        kind = self.types[value]
        return self.named(type=kind, value=value, to_ids=True, distribution="5", comment="found by " + self.word(),
                          category="Network activity" if kind in BLOCKED_TYPES + ["url"] else "Payload delivery")

    def event(self, number: int) -> Event:
        chosen = dict.fromkeys(self.dice.sample(self.values, min(len(self.values), EVENT_ATTRIBUTES // 10)))
        while len(chosen) < EVENT_ATTRIBUTES:
            kind = self.dice.choice(TYPES)
            value = self.value(kind)
            if value not in self.types:
                self.types[value], chosen[value] = kind, None
                self.values.append(value)
        self.holders.update(list(chosen))
        attributes = [self.attribute(value) for value in chosen]
        return {"Event": self.named(info="Operation %s, part %d" % (self.word(), number), date=time.strftime("%Y-%m-%d"),
                                    published=True, distribution="3", analysis="1", threat_level_id="3", Attribute=attributes,
                                    Tag=[{"name": "tlp:green"}, {"name": "operation-%d" % (number % 8)}])}


def settle(side: Side) -> None:
    for _ in range(QUIET_TRIES):
        before = side.spent_s()
        time.sleep(QUIET_S)
        if side.spent_s() - before < QUIET_S * QUIET_SHARE:
            return
    raise RuntimeError("%s does not come to rest" % side.name)


def cost_ms(side: Side, steps: Sequence[Callable[[], object]]) -> float:
    """The mean of the steps."""
    before = side.spent_s()
    for step in steps:
        step()
    return (side.spent_s() - before) * 1000 / len(steps)


def expect(side: Side, what: str, good: bool) -> None:
    if not good:
        raise RuntimeError("%s gives a wrong answer for %s" % (side.name, what))


def intake(side: Side, events: Events, send: Callable[[], None], how: str) -> dict[str, float]:
    def arrive() -> None:
        send()
        expect(side, "the last value", bool(wait_until(lambda: side.attributes(value=events.values[-1]), 900, 0.1)))

    return {"intake %s, until at rest" % how: cost_ms(side, [arrive]) + cost_ms(side, [lambda: settle(side)])}


def measure(side: Side, events: Events) -> dict[str, float]:
    """Milliseconds by the name of each row."""
    dice = random.Random(1)
    to_block = {value for value, kind in events.types.items() if kind in BLOCKED_TYPES}

    def look_up(values: list[str]) -> None:
        found = collections.Counter(each["value"] for each in side.attributes(value=values))
        wanted = {value: events.holders[value] for value in values if value in events.types}
        expect(side, "%d values" % len(values), found == wanted)

    def look_ups(size: int, times: int) -> float:
        return cost_ms(side, [functools.partial(look_up, dice.sample(events.values, min(size, len(events.values))))
                              for _ in range(times)])

    def block_list() -> None:
        listed = set(side.block_list())  # a few random addresses are on a never-block list
        expect(side, "the firewall's list", listed <= to_block and len(listed) > 0.98 * len(to_block))

    def everything() -> None:
        expect(side, "all attributes", collections.Counter(each["value"] for each in side.attributes()) == events.holders)

    say("%s: intake" % side.name)
    rows = intake(side, events, lambda: side.take(events.all), "by event")
    say("%s: questions" % side.name)
    rows["a firewall's list, first"] = cost_ms(side, [block_list])
    rows["a firewall's list, again"] = cost_ms(side, [block_list] * 3)
    rows["one stored value"] = look_ups(1, 200)
    rows["one unknown value"] = cost_ms(side, [functools.partial(look_up, [events.word() + ".org"]) for _ in range(200)])
    rows["1,000 values"] = look_ups(1000, 3)
    rows["all attributes, first"] = cost_ms(side, [everything])
    rows["all attributes, again"] = cost_ms(side, [everything])
    rows["1,000 values, after that"] = look_ups(1000, 3)
    return rows


def measure_comity(name: str, program: str, events: Events) -> dict[str, float]:
    with tempfile.TemporaryDirectory(prefix="comity-versus-") as folder:
        with contextlib.closing(Comity(name, program, os.path.join(folder, "events"))) as side:
            rows = measure(side, events)
        with contextlib.closing(Comity(name, program, os.path.join(folder, "file"))) as side:
            return rows | intake(side, events, lambda: side.publish({"response": events.all}), "of one file")


def tell(table: Table, ours: dict[str, float], other: str, theirs: dict[str, float]) -> None:
    for name, cost in ours.items():
        table.add("MISP events: " + name, "ms", [cost], beside=[(other, theirs.get(name))])


def figure(bench: Any, count: int) -> None:
    events = Events(count)
    theirs = measure_comity(BEFORE, os.environ.get("BENCH_OLD") or commits.program(BEFORE, bench.build, say), events)
    tell(bench.table, measure_comity("Comity", bench.comity, events), BEFORE, theirs)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", default="build", help="the folder of the program to measure")
    parser.add_argument("--events", type=int, default=200, help="of %d attributes each" % EVENT_ATTRIBUTES)
    other = parser.add_mutually_exclusive_group(required=True)
    other.add_argument("--misp", metavar="URL", help="its site administrator's key is read from MISP_KEY")
    other.add_argument("--beside", metavar="PROGRAM")
    parser.add_argument("--misp-ca", metavar="FILE", help="its certificate")
    parser.add_argument("--misp-pids", metavar="PID", type=int, nargs="+", help="its web server, PHP, database, Redis and workers")
    options = parser.parse_args()
    if options.events < 1:
        parser.error("--events needs 1 or more")
    if options.misp and not (options.misp_pids and os.environ.get("MISP_KEY")):
        parser.error("--misp needs --misp-pids, and the key in MISP_KEY")
    program = os.path.join(os.path.abspath(options.build), "comity")
    try:
        misp = Misp(options.misp, os.environ["MISP_KEY"], options.misp_ca, options.misp_pids) if options.misp else None
        events, table = Events(options.events), Table()
        ours = measure_comity("Comity", program, events)
        theirs = measure(misp, events) if misp else measure_comity("the other", options.beside, events)
    except (RuntimeError, OSError) as error:
        sys.exit("versus: %s" % error)
    tell(table, ours, "MISP" if misp else "the other", theirs)
    table.close_part("versus.py", Node.largest_bytes)
    table.show()


if __name__ == "__main__":
    main()
