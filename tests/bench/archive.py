"""archive: MISP events move into the list `own`: the first import, a repeated one, what they take on disk, and a filter by a tag.

BENCH_ARCHIVE_ATTRIBUTES gives another size than 1,000,000."""
import json
import os
import time
import uuid

from nodes import Node

EVENT_ATTRIBUTES, TAGGED = 250, 20
MISP_RATE = 50_000 / 59  # attributes a second of a tuned MISP's processor time (README.md, "Beside a real MISP")


def attribute(number, now):
    kind, value = (("domain", "host-%d.example" % number),
                   ("md5", "%032x" % (number * 0x9E3779B97F4A7C15F39CC0605CEDC835 % 2 ** 128)),
                   ("url", "https://site-%d.example/gate.php" % number), ("text", "Seen in sample %d" % number))[number % 4]
    return {"uuid": str(uuid.UUID(int=number + 1 << 80, version=4)), "type": kind, "category": "Other", "value": value,
            "to_ids": kind != "text", "distribution": "5", "timestamp": now, "comment": ""}


def events_write(path, count, distribution="1"):
    now = str(int(time.time()))
    with open(path, "w", encoding="utf-8") as file:
        for first in range(0, count, EVENT_ATTRIBUTES):
            json.dump({"Event": {"uuid": str(uuid.UUID(int=first + 1, version=4)), "info": "Campaign %d" % first,
                                 "date": "2026-01-01",
                                 "timestamp": now, "published": True, "distribution": distribution, "Tag": [{"name": "tlp:amber"}],
                                 "Attribute": [attribute(number, now)
                                               for number in range(first, min(count, first + EVENT_ATTRIBUTES))]}},
                      file)
            file.write("\n")


def tag_filter_ms(node, count):
    """The whole command, by the clock. Some values from all parts of the archive have the tag."""
    for number in range(TAGGED):
        node.must("tag", "host-%d.example" % (count // TAGGED * number // 4 * 4), "owner=anna")
    runs = []
    for _ in range(9):
        began = time.monotonic()
        found = node.must("feed", "--filter", 'private = "owner=anna"', "--json").splitlines()
        runs.append(1000 * (time.monotonic() - began))
        if len(found) != TAGGED:
            raise RuntimeError("the filter finds %d objects, not %d" % (len(found), TAGGED))
    return runs


def figure(bench, count):
    folder = bench.path("archive")
    os.makedirs(folder)
    node, path = Node(bench.comity, folder, "keeper"), os.path.join(folder, "events.json")
    events_write(path, count)
    rates = []
    try:
        node.start()
        for wanted in (count + -(-count // EVENT_ATTRIBUTES), 0):
            began = time.monotonic()
            accepted = json.loads(node.must("publish", path, "--to", "self", "--quiet", "--json"))["accepted"]
            rates.append(count / (time.monotonic() - began))
            if accepted != wanted:
                raise RuntimeError("%d parts were stored, not %d" % (accepted, wanted))
        disk, filtered = node.disk_bytes(), tag_filter_ms(node, count)
    finally:
        node.stop()
    bench.table.add("%d MISP attributes into the list own" % count, "attributes/s", rates[:1], at_least=5 * MISP_RATE,
                    beside=[("a tuned MISP", MISP_RATE)])
    bench.table.add("  the same again", "attributes/s", rates[1:])
    bench.table.add("  on disk", "bytes each", [disk / count])
    bench.table.add("  a filter for the %d that have a private tag" % TAGGED, "ms", filtered, at_most=10)
