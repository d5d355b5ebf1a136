"""incidents: what is due among many incidents, and the alarm in a community whose members all have open ones.

BENCH_INCIDENTS and BENCH_ALARM_MEMBERS give other sizes; the targets are for 10,000 incidents and 30 members."""
import os
import time
from typing import Any, Callable

import control
import offers
from nodes import Node, wait_until

ASK_CASE = 161
AMBER = 3
OPEN, VALUES = 5, 20  # at each member, and in each of these


def timed(work: Callable[[], object]) -> float:
    began = time.monotonic()
    work()
    return 1000 * (time.monotonic() - began)


def spent(node: Node, work: Callable[[], object], times: int = 10) -> float:
    """The node's processor time for one call, in milliseconds. The system counts it in hundredths of a second."""
    used = sum(node.cpu_s().values())
    for _ in range(times):
        work()
    return 1000 * (sum(node.cpu_s().values()) - used) / times


def due(bench: Any, node: Node, count: int, runs: int) -> None:
    """All are open and overdue, which is the most work."""
    asked, now = control.Control(node), int(1000 * time.time())
    for number in range(count):
        aware = now - 100_000_000 - number * 7919 % count * 1000
        asked.document(ASK_CASE, ["incident", "I-%d" % number, AMBER, "", "Clinic", "", "", 0, 0, "", "nis2", aware])
    bench.table.add("`case list --due` among {:,} incidents".format(count), "ms",
                    [timed(lambda: node.must("case", "list", "--due")) for _ in range(runs + 2)], at_most=50)
    bench.table.add("  the node's part", "ms",
                    [timed(lambda: asked.document(ASK_CASE, ["incidents", True, 0, 0])) for _ in range(runs + 2)])
    bench.table.add("  the node's processor time", "ms", [spent(node, lambda: node.must("case", "list", "--due"))])
    bench.table.add("`matter list`, with a matter for each", "ms", [timed(lambda: node.run("matter", "list")) for _ in range(runs)])
    bench.table.add("  the node's processor time for that", "ms", [spent(node, lambda: node.run("matter", "list"))])
    asked.close()


def alarm(bench: Any, nodes: list[Node]) -> None:
    def alarmed(name: str, value: str, some: list[Node]) -> float:
        began = time.monotonic()
        for node in some:
            node.must("case", "add", name, "--value", value)
        for node in some:
            def heard(node: Node = node) -> bool:
                return bool(node.run("case", "show", name, "--json").stdout.count('"found":') == len(some) - 1)
            if not wait_until(heard, 900, 0.5):
                raise RuntimeError("%s has no alarm" % node.name)
        return time.monotonic() - began

    for node in nodes:
        for number in range(OPEN):
            node.must("case", "open", "A-%d" % number, "--constituent", "Clinic")
            node.must("case", "add", "A-%d" % number, *["--value=%s-%d-%d.example" % (node.name, number, i) for i in range(VALUES)])
        node.must("hit", "offer", "--to", "group:net", "--incidents")
    used = sum(nodes[0].cpu_s().values())
    bench.table.add("first alarm between 3 of %d members with %d values each" % (len(nodes), OPEN * VALUES), "s",
                    [alarmed("A-0", "first.example", nodes[:3])])
    bench.table.add("  processor time at one member", "s", [sum(nodes[0].cpu_s().values()) - used])
    bench.table.add("  a later value", "s", [alarmed("A-1", "later.example", nodes[:3])])


def figure(bench: Any, quick: bool, runs: int, say: Callable[[str], None]) -> None:
    count = int(os.environ.get("BENCH_INCIDENTS", 300 if quick else 10_000))
    members = int(os.environ.get("BENCH_ALARM_MEMBERS", 4 if quick else 30))
    folder = bench.path("incidents")
    os.makedirs(folder)
    nodes = [Node(bench.comity, folder, "node%02d" % number) for number in range(members + 1)]
    try:
        say("{:,} incidents".format(count))
        nodes[0].start()
        nodes[0].must("constituent", "add", "Clinic", "--domains", "clinic.example")
        due(bench, nodes[0], count, runs)
        nodes[0].stop()
        say("%d nodes for an alarm" % members)
        offers.found(nodes[1:])
        for node in nodes[1:]:
            node.must("constituent", "add", "Clinic", "--domains", "clinic.example")
        alarm(bench, nodes[1:])
    finally:
        for node in nodes:
            node.stop()
