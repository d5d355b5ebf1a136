"""community: thirty real nodes, of which six only dial out, are founded as the tutorial does it. Then one sends a report to all,
and the others write twice 100 comments on another for all readers.

The idle cost is compared with the same nodes under the last release, pinned by hand. BENCH_COMMUNITY_NODES and
BENCH_COMMUNITY_IDLE_S give other sizes; BENCH_COMMUNITY_BEFORE names that release's program, which is built otherwise."""
import contextlib
import json
import os
import shutil
import statistics
import sys
import time

from nodes import Node, Relay, wait_until

sys.path.append(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
import commits  # noqa: E402

BEFORE = commits.RELEASE
SETTLE_S = 90  # probes and the first choice of neighbours are over by then
REPORT_VALUES = 1000
COMMENTS = 100
COMMENT_BYTES = 200
QUIET_S = 10


@contextlib.contextmanager
def running(bench, comity, name, count):
    """Nodes that are not started yet, and a function that counts the bytes on all their links. Every fifth only dials out."""
    folder, relays, nodes = bench.path(name), [], []
    os.makedirs(folder)

    def advertise(port):
        relays.append(Relay(bench.build, port))
        return relays[-1].port
    try:
        nodes += [Node(comity, folder, "team%02d" % i, advertise, listen=i % 5 != 4) for i in range(count)]
        yield nodes, lambda: sum(relay.bytes() for relay in relays)
    finally:
        for node in nodes:
            node.stop()
        for relay in relays:
            relay.close()


def idle(nodes, traffic, seconds):
    """For one node: bytes a second, counted once for each link, and per cent of a processor."""
    def used():
        return traffic(), sum(sum(node.cpu_s().values()) for node in nodes), time.monotonic()
    time.sleep(SETTLE_S)
    first = used()
    time.sleep(seconds)
    sent, computed, took = (now - then for now, then in zip(used(), first))
    return sent / took / len(nodes), 100 * computed / took / len(nodes)


def until_all(nodes, condition, what):
    left = list(nodes)

    def done():
        left[:] = [node for node in left if not condition(node)]
        return not left
    if not wait_until(done, 600, 0.2):
        raise RuntimeError("%s: not at %s" % (what, ", ".join(node.name for node in left)))


def found(bench, nodes):
    """Returns the number of the secretariat's commands."""
    office, cards, listed = nodes[0], bench.path("cards"), bench.path("fingerprints.txt")
    os.makedirs(cards)
    with open(listed, "w", encoding="utf-8") as file:
        for node in nodes[1:]:
            shutil.copy(node.card, cards)
            file.write(json.loads(node.must("card", "show", node.card, "--json"))["fingerprint"] + "\n")
    commands = [("create", "network", "--history", "all"), ("follow", "network", "--tlp-max", "amber"),
                ("add", "network", "--cards", cards, "--fingerprints", listed), ("invite", "network")]
    invitation = [json.loads(office.must("group", *words, "--json")) for words in commands][-1]
    with open(bench.path("network.group"), "w", encoding="utf-8") as file:
        file.write(invitation["file"])
    for node in nodes[1:]:
        node.must("group", "join", file.name, "--fingerprint", invitation["fingerprint"], "--tlp-max", "amber")
    return len(commands)


def until_quiet(traffic, idle_rate):
    """Waits for some seconds in which the links carry at most twice their idle traffic."""
    for _ in range(60):
        before = traffic()
        time.sleep(QUIET_S)
        if traffic() - before <= 2 * idle_rate * QUIET_S:
            return
    raise RuntimeError("the links do not get quiet")


def discussion(bench, nodes, traffic, at_rest):
    """The members take turns. Nobody is asked before the links are quiet, so that the questions are not counted. A node's first
    publication of a day also shares ML-KEM secrets with all others, so a second round shows the comments alone."""
    def used():
        until_quiet(traffic, rate * len(nodes))
        return traffic(), [sum(node.cpu_s().values()) for node in nodes], time.monotonic()
    author, writers = nodes[0], nodes[1:]
    rate, load = at_rest
    author.must("publish", "--value", "discussed.example", "--title", "Discussed", "--to", "group:network", "--tlp", "amber")
    report = json.loads(author.must("publication", "list", "--json"))["publications"][0]["cover"]
    until_all(nodes, lambda node: node.finds("discussed.example"), "the discussed report")
    for rounds, which in enumerate(("the day's first", "further"), 1):
        sent, computed, began = used()
        for number in range(COMMENTS):
            words = "Comment %d: %s" % (number, os.urandom(COMMENT_BYTES // 2).hex())
            writers[number % len(writers)].must("comment", "add", report, "--readers", "--text", words)
        sent_now, computed_now, now = used()
        for node in nodes:
            read = [each["readers"] for each in json.loads(node.must("comment", "list", report, "--json"))["comments"]]
            if read != ["passed"] * COMMENTS * rounds:
                raise RuntimeError("%s has %d comments that were passed on" % (node.name, read.count("passed")))
        seconds = [after - before - load / 100 * (now - began) for after, before in zip(computed_now, computed)]
        bench.table.add("%s %d comments that all %d read: bytes on all links, above idle" % (which, COMMENTS, len(nodes)), "kB",
                        [(sent_now - sent - rate * len(nodes) * (now - began)) / 1000])
        bench.table.add("processor time of the report's author, above idle", "s", [seconds[0]])
        bench.table.add("of another member, the median", "s", [statistics.median(seconds[1:])])


def figure(bench, count, idle_s, say):
    with running(bench, bench.comity, "community", count) as (nodes, traffic):
        for node in nodes:
            node.start()
        say("founding a community of %d" % count)
        began = time.monotonic()
        commands = found(bench, nodes)
        until_all(nodes, lambda node: len(os.listdir(os.path.join(node.dir, "trust"))) >= count - 1, "all are pinned")
        bench.table.add("community of %d: commands of the secretariat" % count, "", [commands])
        bench.table.add("commands of a member: init and group join", "", [2], at_most=2)
        bench.table.add("from the first command until all have pinned all", "s", [time.monotonic() - began])
        rate, load = idle(nodes, traffic, idle_s)
        path, _ = bench.bundle(0, REPORT_VALUES)
        before, began = traffic(), time.monotonic()
        nodes[4].must("publish", path, "--to", "group:network", "--tlp", "amber", "--quiet")
        until_all(nodes, lambda node: node.finds(bench.values[REPORT_VALUES - 1][1]), "the report")
        bench.table.add("a report of %d values from a node that dials out, at all" % REPORT_VALUES, "s", [time.monotonic() - began])
        bench.table.add("bytes on all links until then", "kB", [(traffic() - before) / 1000])
        say("a discussion")
        discussion(bench, nodes, traffic, (rate, load))
    say("the same nodes under " + BEFORE)
    earlier = os.environ.get("BENCH_COMMUNITY_BEFORE") or commits.program(BEFORE, bench.build, say)
    with running(bench, earlier, "community-before", count) as (nodes, traffic):
        for node in nodes:
            for other in nodes:
                if other is not node:
                    shutil.copy(other.card, os.path.join(node.dir, "trust"))
            node.start()
        rate_before, load_before = idle(nodes, traffic, idle_s)
    bench.table.add("idle traffic of a node", "bytes/s", [rate], at_most=1.1 * rate_before, beside=[(BEFORE, rate_before)])
    bench.table.add("idle processor time of a node", "%", [load], beside=[(BEFORE, load_before)])
