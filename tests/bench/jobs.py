"""jobs: what four small jobs cost in a store of campaigns, and in one that is ten times as large: `ledger subject` for a value, a
search for a name, a TAXII filter for a rare type, and erasing one object. Also the disk and memory that the objects take.

BENCH_JOB_OBJECTS gives the two sizes, with a comma between them."""
import functools
import json
import os
import statistics
import uuid
from typing import Any, Callable

import campaigns
from nodes import Node, Pair, wait_until
from taxii import web_enable
from verdicts import Firewall, cost, settle

FILE_CAMPAIGNS = 500
ERASURES = 3


def person(number: int) -> str:
    return json.dumps({"type": "threat-actor", "spec_version": "2.1", "id": "threat-actor--%s" % uuid.uuid4(),
                       "created": campaigns.WHEN,
                       "modified": campaigns.WHEN, "name": "Group %d" % number, "description": "Led by Irina Kowalenko."})


def room_make(node: Node) -> None:
    """Lifts the limits on what one partner may send."""
    with open(os.path.join(node.dir, "comity.yaml"), "r+", encoding="utf-8") as file:
        text = file.read().replace("payload_quota: auto", "payload_quota: 64 GiB").replace("time: 15 minutes", "time: 10 hours")
        file.seek(0)
        file.write(text)
        file.truncate()


def fill(bench: Any, pair: Pair, first: int, end: int) -> None:
    for start in range(first, end, FILE_CAMPAIGNS):
        pair.a.publish(campaigns.bundle(bench.path("jobs.json"),
                                        campaigns.texts([], range(start, min(end, start + FILE_CAMPAIGNS)))))
        if start == first:
            pair.a.publish(campaigns.bundle(bench.path("jobs.json"), [person(first)]))
    if not wait_until(pair.caught_up, 1800, 0.2):
        raise RuntimeError("not all arrived: %s" % pair.b.log_tail())


def used_ms(node: Node, work: Callable[[], Any]) -> float:
    """Processor time of the node and of the commands that `work` runs."""
    before = sum(os.times()[2:4])
    return 1000 * (cost(node, work) + sum(os.times()[2:4]) - before)


def rare_type(client: Firewall, count: int) -> None:
    """Follows TAXII's pages to the end."""
    found, more = 0, ""
    client.connection.close()
    while True:
        client.connection.request("GET", "/taxii2/api/collections/all/objects/?match[type]=threat-actor" + more,
                                  headers=dict(client.headers, Accept="application/taxii+json;version=2.1"))
        page = json.loads(client.connection.getresponse().read())
        found += len(page.get("objects", []))
        if not page.get("more"):
            break
        more = "&next=" + page["next"]
    if found != count:
        raise RuntimeError("TAXII has %d objects of the type, not %d: %s" % (found, count, page))


def erase(node: Node, value: str) -> None:
    """Returns when no file has the object any more."""
    def rounds() -> int:
        with open(node.log, encoding="utf-8", errors="replace") as log:
            return log.read().count("[recall.erased]")

    before = rounds()
    node.must("ledger", "erase", value, "--reason", "measured")
    if not wait_until(lambda: rounds() > before, 600, 0.05):
        raise RuntimeError("the erasure does not end: %s" % node.log_tail())


def measure(node: Node, client: Firewall, count: int, persons: int) -> dict[str, float]:
    def named() -> None:
        if node.must("search", "Irina Kovalenko", "--json").count("Led by") < persons:
            raise RuntimeError("the name is not found")

    def median(work: Callable[[], Any]) -> float:
        return statistics.median(used_ms(node, work) for _ in range(5))

    used = {"`ledger subject` for a value": median(lambda: node.must("ledger", "subject", campaigns.value_of(count // 2, 0))),
            "a search for a name": median(named), "a TAXII filter for a rare type": median(lambda: rare_type(client, persons))}
    erasures = []
    for turn in range(1, ERASURES + 1):
        value = campaigns.value_of(turn * count // (ERASURES + 1), campaigns.INDICATORS - persons)
        erasures.append(used_ms(node, functools.partial(erase, node, value)))
    return {**used, "erasing one object": statistics.median(erasures)}


def figure(bench: Any, sizes: list[int], say: Callable[[str], None]) -> None:
    pair = bench.pair("jobs")
    port, held, results = web_enable(pair.b), 0, []
    room_make(pair.b)
    with pair.start():
        client = Firewall(pair.b, port)
        for persons, size in enumerate(sizes, 1):
            say("jobs: %d objects" % size)
            count = size // campaigns.OBJECTS
            fill(bench, pair, held, count)
            later_s = cost(pair.b, lambda: settle(pair.b))
            results.append(measure(pair.b, client, count, persons))
            bench.table.note("jobs, %d objects: the reader has %.0f bytes on disk for each, %.0f of them payloads, and "
                             "%.0f MB of memory; its work after the arrival took %.1f us for each" % (
                                 size, pair.b.disk_bytes() / size, pair.b.status()["payload_bytes"] / size,
                                                                                   pair.b.memory_bytes() / 1e6,
                                 later_s / (size - held * campaigns.OBJECTS) * 1e6))
            held = count
    for job, small in results[0].items():
        bench.table.add("%s, %d objects beside %d" % (job, sizes[-1], sizes[0]), "times", [results[-1][job] / small], at_most=2)
        bench.table.note("%s: %s ms of CPU" % (job, ", ".join("%.0f" % result[job] for result in results)))
