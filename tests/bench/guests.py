"""guests: what 100 guests' polls cost at a node that holds many objects, and one guest's first pull of them all.

BENCH_GUEST_OBJECTS gives another number of objects, and BENCH_GUESTS of guests."""
import http.client
import json
import os
import ssl
import time
from typing import Any, Callable

from nodes import Node, free_port
from verdicts import BUNDLE_REPORTS, REPORT_OBJECTS, bundle, cost, settle

COMMON_REPORTS = 20  # which every guest gets
ROUNDS = 5


class Guest:
    def __init__(self, node: Node, port: int, name: str):
        self.key = json.loads(node.must("guest", "add", name, "--json"))["key"]
        context = ssl.create_default_context(cafile=os.path.join(node.dir, "web.crt"))
        self.connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=600, context=context)

    def ask(self, path: str, body: str | None = None) -> bytes:
        while True:
            self.connection.request("POST" if body else "GET", path, body, {"Authorization": self.key})
            answer = self.connection.getresponse()
            text = answer.read()
            if answer.status == 200:
                return text
            if answer.status not in (429, 503):
                raise RuntimeError("%s: status %d" % (path, answer.status))
            time.sleep(1)

    def poll(self) -> list[dict[str, Any]]:
        """With a new TLS connection, as MISP does."""
        self.connection.close()
        rows: list[dict[str, Any]] = json.loads(self.ask("/events/index", '{"minimal": 1, "published": 1}'))
        return rows

    def pull(self) -> None:
        for row in self.poll():
            self.ask("/events/view/" + row["uuid"])
        self.connection.close()


def figure(bench: Any, count: int, guests: int, say: Callable[..., None]) -> None:
    pair, port = bench.pair("guests"), free_port()
    pair.a.must("config", "set", "web.guests", "127.0.0.1:%d" % port)
    with pair.start() as pair:
        node, reports = pair.a, count // REPORT_OBJECTS
        large, *others = [Guest(node, port, "guest%d" % number) for number in range(guests)]
        path = os.path.join(os.path.dirname(node.dir), "reports.json")
        node.must("publish", bundle(path, 0, COMMON_REPORTS), "--tlp", "green", "--to", "guests")
        for first in range(COMMON_REPORTS, reports, BUNDLE_REPORTS):
            node.must("publish", bundle(path, first, min(BUNDLE_REPORTS, reports - first)), "--tlp", "green", "--to", "guest0")
        settle(node)

        def each(work: Callable[[Guest], Any], who: list[Guest], rounds: int) -> float:
            return cost(node, lambda: [work(guest) for guest in who * rounds]) / len(who) / rounds

        def row(name: str, unit: str, value: float, **target: float) -> None:
            bench.table.add("guests: %s, %d objects" % (name, count), unit, [value], **target)

        say("%d guests" % guests)
        row("first pull of all", "s", each(Guest.pull, [large], 1))
        row("first pull of %d reports" % COMMON_REPORTS, "s", each(Guest.pull, others, 1))
        settle(node)
        row("poll without news, %d reports" % COMMON_REPORTS, "ms", 1000 * each(Guest.poll, others, ROUNDS), at_most=10)
        row("poll without news, all", "ms", 1000 * each(Guest.poll, [large], ROUNDS))
