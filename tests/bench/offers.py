"""offers: a community is asked blindly. One member offers a large archive and replaces 1 % of it in a day; the others offer a
thousand values each.

BENCH_OFFER_VALUES and BENCH_OFFER_MEMBERS give other sizes; the targets are for 1,000,000 values and 30 members. BENCH_OFFER_LARGE
says how many members offer that much (1). Each such member costs every other one the memory that the table states."""
import json
import os
import re
import time
import uuid
from typing import Any, Callable

import control
from nodes import Node, wait_until

ASK_PEERS, ASK_HIT = 87, 173
HOURS = 24
SMALL = 1000
MB = 1e6


def value(number: int) -> tuple[str, str]:
    return ("domain", "host-%d.example" % number) if number % 2 == 0 else ("md5", "%032x" % (number * 0x9E3779B97F4A7C15))


def event_id(first: int) -> str:
    return str(uuid.UUID(int=first + 1, version=4))


def keep(node: Node, first: int, count: int, each: int) -> None:
    """Loads these values into the node's own archive, in events of `each`."""
    path, now = os.path.join(node.dir, "events.json"), str(int(time.time()))
    with open(path, "w", encoding="utf-8") as file:
        for start in range(first, first + count, each):
            attributes = [{"uuid": str(uuid.UUID(int=number + 1 << 80, version=4)), "type": value(number)[0], "category": "Other",
                           "value": value(number)[1], "to_ids": True, "distribution": "5", "timestamp": now}
                          for number in range(start, min(start + each, first + count))]
            json.dump({"Event": {"uuid": event_id(start), "info": "Campaign %d" % start, "date": "2026-01-01", "timestamp": now,
                                 "published": True, "distribution": "1", "Tag": [{"name": "tlp:amber"}], "Attribute": attributes}},
                      file)
            file.write("\n")
    node.must("publish", path, "--to", "self", "--quiet")
    os.remove(path)


def found(nodes: list[Node]) -> None:
    """The last node is the admin of the group `net`, and its roster pins the others."""
    admin = nodes[-1]
    for node in nodes:
        node.start()
    admin.must("group", "create", "net")
    admin.must("group", "follow", "net", "--tlp-max", "amber")
    for node in nodes[:-1]:
        admin.trust(node)
    admin.must("group", "add", "net", *[node.name for node in nodes[:-1]])
    path = os.path.join(admin.dir, "net.group")
    with open(path, "w", encoding="utf-8") as file:
        file.write(admin.must("group", "invite", "net"))
    fingerprint = re.findall(r"(?:[A-Z0-9]{4}-){7}[A-Z0-9]{4}", admin.must("group", "show", "net"))[0]
    for node in nodes[:-1]:
        node.must("group", "join", path, "--fingerprint", fingerprint, "--tlp-max", "amber")
    for node in nodes:
        if not wait_until(lambda: '"members":%d,' % (len(nodes) - 1) in
                          node.run("hit", "offer", "--to", "group:net", "--dry-run", "--json").stdout, 300, 0.5):
            raise RuntimeError("%s does not know all members" % node.name)


def listed(node: Node) -> float:
    """Waits until the node's offer is listed. Returns its slowest answer meanwhile."""
    asked, slowest = control.Control(node), 0.0
    while True:
        before = time.monotonic()
        state = asked.document(ASK_HIT, ["status"])["offers"][0]["state"]
        slowest = max(slowest, time.monotonic() - before)
        if state == "listed":
            asked.close()
            return slowest
        time.sleep(0.1)


def ask(node: Node, values: str, holder: Node, has: bool) -> float:
    """Asks all members, again while one has not answered. Checks the holder's answer, and returns the time that it took."""
    began = time.monotonic()
    while True:
        told = json.loads(node.run("search", values, "--ask", "group:net", "--json").stdout.splitlines()[-1])
        if time.monotonic() > began + 300 or not told["unanswered"]:
            break
    if told["unanswered"] or any((holder.name in each["yes"]) != has for each in told["values"]):
        raise RuntimeError("wrong answers: %s; not answered: %s" % (told["values"], told["unanswered"][:3]))
    return time.monotonic() - began


def sent_bytes(holder: Node, to: Node) -> int:
    asked = control.Control(holder)
    links = asked.document(ASK_PEERS, [])["links"]
    asked.close()
    return sum(link["bytes_out"] for link in links if link["agency"] == to.name)


def at_rest(holder: Node, nodes: list[Node]) -> None:
    """Waits until the members have fetched the holder's list."""
    before = -1.0
    while (now := sum(sent_bytes(holder, node) for node in nodes)) > before + 100_000 or before < 0:
        before = now
        time.sleep(3)


def measure(bench: Any, nodes: list[Node], values: int, large: int, runs: int, say: Callable[[str], None]) -> None:
    holder, asker, others = nodes[0], nodes[-1], len(nodes) - 1
    each = max(2, values // 100 // HOURS)
    for node in nodes[1:]:
        keep(node, 0 if node in nodes[:large] else 10 * values, values if node in nodes[:large] else SMALL, 250)
        node.must("hit", "offer", "--to", "group:net")
        listed(node)
    say("the archive of {:,} values".format(values))
    keep(holder, 0, values, each)
    at_rest(holder, nodes[1:])
    memory, used, sent = (holder.memory_bytes(), asker.memory_bytes()), sum(holder.cpu_s().values()), sent_bytes(holder, asker)
    began = time.monotonic()
    holder.must("hit", "offer", "--to", "group:net")
    slowest = listed(holder)
    bench.table.add("offering {:,} values to {} members".format(values, others), "s", [time.monotonic() - began])
    bench.table.add("  processor time", "s", [sum(holder.cpu_s().values()) - used])
    bench.table.add("  slowest answer of the node meanwhile", "ms", [1000 * slowest])
    at_rest(holder, nodes[1:])
    bench.table.add("  sent to all members for each new key", "MB", [others * (sent_bytes(holder, asker) - sent) / MB])
    bench.table.add("  more memory at the holder", "MB", [(holder.memory_bytes() - memory[0]) / MB])
    bench.table.add("  more memory at each member", "MB", [(asker.memory_bytes() - memory[1]) / MB])
    last = value(values - 2)[1]
    bench.table.add("one question to %d members" % others, "s", [ask(asker, last, holder, True) for _ in range(runs + 2)],
                    at_most=2)
    # A question makes the asker fetch what the hourly news would, and its answers are larger than those news.
    sent, after_recall = sent_bytes(holder, asker), []
    for hour in range(HOURS):
        keep(holder, values + hour * each, each, each)
        holder.must("recall", "x-misp-event--" + event_id(hour * each), "--reason", "replaced")
        after_recall.append(ask(asker, " ".join(value(hour * each + i)[1] for i in range(2)), holder, False))
    bench.table.add("sent to all members in a day, with 1 % replaced in 24 steps", "MB",
                    [others * (sent_bytes(holder, asker) - sent) / MB], at_most=10)
    bench.table.add("a question just after a recall, which waits for a pass over the archive", "s", after_recall)
    bench.table.add("memory of the holder's node", "MB", [holder.memory_bytes() / MB])
    bench.table.add("memory of the asker's node", "MB", [asker.memory_bytes() / MB])


def figure(bench: Any, quick: bool, runs: int, say: Callable[[str], None]) -> None:
    values = int(os.environ.get("BENCH_OFFER_VALUES", 20_000 if quick else 1_000_000))
    members = int(os.environ.get("BENCH_OFFER_MEMBERS", 4 if quick else 30))
    folder = bench.path("offers")
    os.makedirs(folder)
    say("%d nodes for a community" % members)
    # The holder only dials out, so it keeps its links, whose counters tell what it has sent.
    nodes = [Node(bench.comity, folder, "node%02d" % number, listen=number > 0) for number in range(members)]
    try:
        found(nodes)
        measure(bench, nodes, values, int(os.environ.get("BENCH_OFFER_LARGE", 1)), runs, say)
    finally:
        for node in nodes:
            node.stop()
