"""carried: real nodes, of which nine in ten only dial out, found a community. Two of those exchange TLP:RED, and one recalls
a value that all had. The nodes need a network namespace of their own, whose loopback counts their traffic with TCP's headers."""
import os
import statistics
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

import community
from nodes import Node, wait_until

IDLE_S = 60


def traffic() -> int:
    return int(next(line for line in Path("/proc/self/net/dev").read_text("ascii").splitlines() if "lo:" in line).split()[1])


def private_bytes(node: Node) -> int:
    """Without the program's and the libraries' files, which all nodes of a machine share."""
    pages = [Path(f"/proc/{pid}/statm").read_text("ascii").split() for pid in node.pids()]
    return sum(int(each[1]) - int(each[2]) for each in pages) * os.sysconf("SC_PAGE_SIZE")


def timed(condition: Callable[[], object], what: str) -> float:
    began = time.monotonic()
    if not wait_until(condition, 900, 0.05):
        raise RuntimeError(f"{what} does not happen")
    return time.monotonic() - began


def work(bench: Any, nodes: list[Node], say: Callable[[str], None]) -> None:
    east, west, add = nodes[-1], nodes[-2], bench.table.add
    began = time.monotonic()
    community.found(bench, nodes)
    timed(lambda: time.sleep(1) or all(len(os.listdir(f"{node.dir}/trust")) >= len(nodes) - 1 for node in nodes), "pinning")
    add(f"{len(nodes)} members, nine in ten dial out: until all have pinned all", "s", [time.monotonic() - began])
    for node in (east, west):
        node.must("group", "follow", "network", "--tlp-max", "red")
    say("waiting until the links are quiet")
    community.until_quiet(traffic, 1000 * len(nodes))
    for value in ("first.example", "second.example"):
        east.must("publish", "--value", value, "--tlp", "red", "--to", west.name)
        add(f"TLP:RED between two that dial out: {value}", "s", [timed(partial(west.finds, value), "TLP:RED")])
    say("a publication to all, and its recall")
    east.must("publish", "--value", "mistake.example", "--tlp", "amber", "--to", "group:network")
    community.until_all(nodes, lambda node: node.finds("mistake.example"), "the publication")
    east.must("recall", "mistake.example", "--reason", "a false positive")
    add("a recall by one of them, until it has all receipts", "s",
        [timed(lambda: time.sleep(0.5) or "complete: yes" in east.run("recall", "status", "mistake.example").stdout, "the recall")])
    time.sleep(30)
    sent = traffic()
    time.sleep(IDLE_S)
    add("idle traffic of a node", "bytes/s", [(traffic() - sent) / IDLE_S / len(nodes)], at_most=1000)
    add("memory of a member that dials out, the median", "MB",
        [statistics.median(private_bytes(node) for node in nodes[len(nodes) // 10:]) / 1e6], at_most=60)
    add("of the secretariat, which carries for all", "MB", [private_bytes(nodes[0]) / 1e6])


def figure(bench: Any, count: int, say: Callable[[str], None]) -> None:
    if Path("/proc/self/net/dev").read_text("ascii").count(":") > 1:
        raise RuntimeError(f"run it alone in a namespace: unshare -rn sh -c 'ip link set lo up; {sys.argv[0]} carried'")
    os.makedirs(bench.path("carried"))
    nodes = [Node(bench.comity, bench.path("carried"), f"team{i:03d}", listen=i < count // 10) for i in range(count)]
    try:
        for node in nodes:
            node.start()
        work(bench, nodes, say)
    finally:
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(Node.stop, nodes))
