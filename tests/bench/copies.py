"""copies: how long it takes to add a node to one that has many objects. BENCH_COPY_OBJECTS gives their number."""
import json
import os
import subprocess
import time
from typing import Any, Callable

import backups
import campaigns
from nodes import Node, free_port, wait_until


def is_complete(comity: str, folder: str) -> bool:
    asked = subprocess.run([comity, "node", "complete", "--json", "--dir", folder], capture_output=True, check=False)
    return asked.returncode == 0 and json.loads(asked.stdout)["complete"]


def figure(bench: Any, count: int, say: Callable[[str], None]) -> None:
    home, copy, added = bench.path("copies"), bench.path("copies-backup"), bench.path("copies-added")
    os.mkdir(home)
    first = Node(bench.comity, home, "agency.a")
    first.start()
    second = None
    try:
        say("copies: %d objects" % count)
        backups.publish(bench, first, range(count // campaigns.OBJECTS))
        began = time.monotonic()
        first.must("backup", copy)
        copied = time.monotonic()
        subprocess.run([bench.comity, "node", "add", copy, "--dir", added, "--key", os.path.join(first.dir, "root.key"),
                        "--listen", "tcp://127.0.0.1:%d" % free_port(), "--no-passphrase"], stdout=subprocess.DEVNULL, check=True)
        made = time.monotonic()
        second = subprocess.Popen([bench.comity, "run", "--dir", added], stderr=subprocess.DEVNULL)
        if not wait_until(lambda: is_complete(bench.comity, added), 600, 0.2):
            raise RuntimeError("the added node is not complete after ten minutes")
        ended = time.monotonic()
    finally:
        if second:
            second.terminate()
            second.wait()
        first.stop()
    name = "a node added to %d objects, " % count
    steps = {"backup": copied - began, "node add": made - copied, "catching up": ended - made, "in all": ended - began}
    for step, seconds in steps.items():
        bench.table.add(name + step, "s", [seconds])
