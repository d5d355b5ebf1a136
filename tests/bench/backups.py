"""backups: what the hourly backup costs when 1 % of a store is new. BENCH_BACKUP_OBJECTS gives the store's size."""
import json
import os
import time
from typing import Any, Callable

import campaigns
from nodes import Node
from verdicts import settle

FILE_CAMPAIGNS = 500
HOURS = 5


def publish(bench: Any, node: Node, numbers: range) -> None:
    for first in numbers[::FILE_CAMPAIGNS]:
        texts = campaigns.texts([], range(first, min(numbers.stop, first + FILE_CAMPAIGNS)))
        node.must("publish", campaigns.bundle(bench.path("backups.json"), texts), "--to", "self", "--tlp", "green", "--quiet")
    settle(node)


def backup(node: Node) -> tuple[float, float, float]:
    """Seconds by the clock, megabytes copied, and megabytes in all."""
    began = time.monotonic()
    made = json.loads(node.must("backup", "--now", "--json"))
    return time.monotonic() - began, made["backup_bytes_copied"] / 1e6, made["backup_bytes"] / 1e6


def figure(bench: Any, count: int, say: Callable[[str], None]) -> None:
    home, folder = bench.path("backups"), bench.path("backups-folder")
    os.mkdir(home)
    os.mkdir(folder)
    node = Node(bench.comity, home, "agency.a")
    settings = os.path.join(node.dir, "comity.yaml")
    with open(settings, encoding="utf-8") as file:
        text = file.read()
    with open(settings, "w", encoding="utf-8") as file:
        file.write(text.replace('backup.folder: ""', "backup.folder: " + folder))
    node.start()
    try:
        have, more = count // campaigns.OBJECTS, max(1, count // campaigns.OBJECTS // 100)
        backup(node)  # the next one by itself is an hour away
        say("backups: %d objects" % count)
        publish(bench, node, range(have))
        whole = backup(node)
        hours = []
        for first in range(have, have + HOURS * more, more):
            publish(bench, node, range(first, first + more))
            hours.append(backup(node))
            say("backups: %.2f s, %.1f of %.0f MB" % hours[-1])
        quiet = backup(node)
    finally:
        node.stop()
    name = "backup of %d objects, " % count
    for unit, at in ("s", 0), ("MB", 1):
        bench.table.add(name + "all new", unit, [whole[at]])
        bench.table.add(name + "1 % new", unit, [hour[at] for hour in hours], beside=[("all new", whole[at])])
        bench.table.add(name + "nothing new", unit, [quiet[at]])
