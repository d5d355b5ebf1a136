"""hits: hit/no-hit on real processes: one command to many partners, and listing many keys while the node answers.

BENCH_HIT_PARTNERS and BENCH_HIT_KEYS give other sizes; the targets are for 40 partners and 100,000 keys."""
import json
import os
import time
from typing import Any, Callable

import control
from nodes import Node, wait_until

ASK_HIT = 173
VALUES = 64
KEYS_OF_PARTNER = 1000
Say = Callable[[str], None]


def write(node: Node, name: str, text: str) -> str:
    path = os.path.join(node.dir, name)
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)
    return path


def case_add(node: Node, first: int, count: int) -> None:
    """Adds domains, which have one key each."""
    hosts = "".join("host%d.example\n" % number for number in range(first, first + count))
    node.must("case", "add", "listed", write(node, "hosts.txt", hosts), "--format", "list")


def star(nodes: list[Node]) -> None:
    """Starts the nodes. The first has a policy and an agreement for hit/no-hit with each other one."""
    hub, others = nodes[0], nodes[1:]
    for node in nodes:
        partners = others if node is hub else [hub]
        for partner in partners:
            node.trust(partner)
        lines = "".join("  %s: {hit_no_hit: yes}\n" % partner.name for partner in partners)
        write(node, "policy.yaml", "version: 1\nagencies:\n" + lines)
        node.start()
        node.must("case", "open", "listed")
    if not wait_until(lambda: hub.linked() == len(others), 120, 0.2):
        raise RuntimeError("only %d partners have a link" % hub.linked())
    for other in others:
        text = ("agreement: Bench\nparties: [self, %s]\nclauses: [{from: any, to: any, label_max: TLP:AMBER}]\n"
                "hit_no_hit: {kinds: [domain]}\n" % other.name)
        made = json.loads(hub.must("agreement", "propose", write(hub, "agreement.yaml", text), "--json"))["id"]
        if not wait_until(lambda: other.run("agreement", "sign", made).returncode == 0, 60, 0.1):
            raise RuntimeError("%s does not get the agreement" % other.name)
    if not wait_until(lambda: hub.must("agreement", "list", "--json").count("in-force") == len(others), 60, 0.1):
        raise RuntimeError("not all agreements are in force")


def processor_s(nodes: list[Node]) -> float:
    return sum(sum(node.cpu_s().values()) for node in nodes)


def built(node: Node) -> tuple[float, float]:
    """Waits until the node's lists are complete. Returns the time that took, and its slowest answer meanwhile."""
    asked, began, slowest = control.Control(node), time.monotonic(), 0.0
    while True:
        before = time.monotonic()
        asked.document(control.ASK_STATUS, [])
        slowest = max(slowest, time.monotonic() - before)
        if not asked.document(ASK_HIT, ["status"])["building"]:
            asked.close()
            return time.monotonic() - began, slowest
        time.sleep(0.1)


def ask(node: Node, first: int, hits: int) -> float:
    """Asks 64 values of all partners, checks the result, and returns the time that the command took."""
    began = time.monotonic()
    values = ["host%d.example" % number for number in range(first, first + VALUES)]
    told = json.loads(node.run("hit", "ask", "listed", *values, "--wait", "60", "--json").stdout)
    if len(told["hits"]) != hits or told["unanswered"]:
        raise RuntimeError("%d hits instead of %d; not answered: %s" % (len(told["hits"]), hits, told["unanswered"][:3]))
    return time.monotonic() - began


def asking(bench: Any, nodes: list[Node], runs: int) -> None:
    hub, others = nodes[0], nodes[1:]
    for other in others:
        case_add(other, 0, KEYS_OF_PARTNER)
        other.must("hit", "offer", "listed", "--to", hub.name)
        built(other)
    name = "%d values asked of %d partners" % (VALUES, len(others))
    for what, count in (("the first time, with their filters", 1), ("again", runs)):
        before = processor_s(nodes), processor_s([hub])
        times = [ask(hub, KEYS_OF_PARTNER - 1, len(others)) for _ in range(count)]
        bench.table.add("%s, %s" % (name, what), "s", times, at_most=2)
        bench.table.add("  processor time of all nodes", "s", [(processor_s(nodes) - before[0]) / count])
        bench.table.add("  of the asker's node", "s", [(processor_s([hub]) - before[1]) / count])


def listing(bench: Any, nodes: list[Node], keys: int) -> None:
    asker, holder = nodes

    def step(name: str, change: Callable[[], Any], at_most: float | None = None) -> None:
        before, began = processor_s([holder]), time.monotonic()
        change()
        slowest = built(holder)[1]
        bench.table.add(name, "s", [time.monotonic() - began], at_most=at_most)
        bench.table.add("  processor time", "s", [processor_s([holder]) - before])
        bench.table.add("  slowest answer of the node meanwhile", "ms", [1000 * slowest])

    case_add(holder, 0, keys)
    step("listing {:,} keys".format(keys), lambda: holder.must("hit", "offer", "listed", "--to", asker.name), 15)
    bench.table.add("the first question to that list, with its filter", "s", [ask(asker, keys - 1, 1)])
    step("adding {:,} records to it".format(keys // 100), lambda: case_add(holder, keys, keys // 100))
    bench.table.add("the next question", "s", [ask(asker, keys + keys // 100 - 1, 1)])
    step("erasing one value from it", lambda: holder.must("ledger", "erase", "host0.example", "--reason", "measured"))
    ask(asker, 0, VALUES - 1)


def figure(bench: Any, partners: int, keys: int, runs: int, say: Say) -> None:
    for name, count in (("asking", partners + 1), ("listing", 2)):
        folder = bench.path("hits-" + name)
        os.makedirs(folder)
        say("%d nodes for hit/no-hit" % count)
        nodes = [Node(bench.comity, folder, "node%02d" % number) for number in range(count)]
        try:
            star(nodes)
            if name == "asking":
                asking(bench, nodes, runs)
            else:
                listing(bench, nodes, keys)
        finally:
            for node in nodes:
                node.stop()
