"""rest: all that an object costs. The processor time of the command, the author and the reader is counted until both nodes are at
rest, so with the indexes and summaries that they make after the acknowledgement.

BENCH_REST_ITEMS gives another number of objects."""
import json
import resource
import statistics
import time
from collections.abc import Callable
from typing import Any

import archive
from nodes import Node, Pair, wait_until

CALM_S, CALM_SHARE, STEP_S, REST_MAX_S = 6, 0.01, 0.5, 1800  # the estimate of the sources' reliability begins after 5 s
RECALLED, RECALL_TIMES_MAX = 30_000, 3
REFUSED = 3


def spent_s(node: Node) -> float:
    """Of all its processes so far, by the clocks that clock_getcpuclockid(3) gives."""
    return sum(time.clock_gettime(~pid << 3 | 2) for pid in node.pids())


def commands_s() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def until_rest(nodes: list[Node], calm_s: float = CALM_S) -> None:
    calm_since = time.monotonic()

    def rests() -> bool:
        nonlocal calm_since
        before = sum(map(spent_s, nodes))
        time.sleep(STEP_S)
        if sum(map(spent_s, nodes)) - before > STEP_S * CALM_SHARE:
            calm_since = time.monotonic()
        return time.monotonic() - calm_since >= calm_s

    if not wait_until(rests, REST_MAX_S, 0):
        raise RuntimeError("the nodes do not come to rest")


def cost(pair: Pair, work: Callable[[], object]) -> list[float]:
    """Seconds of the command, the author and the reader."""
    before = commands_s(), spent_s(pair.a), spent_s(pair.b)
    work()
    until_rest([pair.a, pair.b])
    if not pair.caught_up():
        raise RuntimeError("not all arrived: %s" % pair.b.log_tail())
    return [now - then for now, then in zip((commands_s(), spent_s(pair.a), spent_s(pair.b)), before, strict=True)]


def inputs(bench: Any, count: int) -> dict[str, str]:
    listed, events = bench.path("rest.txt"), bench.path("rest-events.json")
    with open(listed, "w", encoding="utf-8") as file:
        file.writelines(value + "\n" for _, value, _ in bench.values[:count])
    archive.events_write(events, count, "3")
    return {"STIX": bench.bundle(0, count)[0], "a plain list": listed, "MISP events": events}


def publish(node: Node, path: str) -> int:
    """The number of objects. A list may not have the few real names without a top-level domain, and MISP's texts stay at home."""
    done = node.run("publish", path, "--to-all", "--tlp", "green", "--quiet", "--json")
    if done.returncode not in (0, REFUSED):
        raise RuntimeError("publish: exit %d: %s" % (done.returncode, done.stderr[-400:]))
    return int(json.loads(done.stdout)["accepted"])


def figure_publish(bench: Any, count: int, say: Callable[[str], None]) -> None:
    for number, (name, path) in enumerate(inputs(bench, count).items()):
        say("%s, until rest" % name)
        with bench.pair("rest-%d" % number).start() as pair:
            until_rest([pair.a, pair.b], 1)
            sent: list[int] = []
            used = [1e6 * each / sent[0] for each in cost(pair, lambda: sent.append(publish(pair.a, path)))]
            memory = max(node.memory_bytes() for node in (pair.a, pair.b))
        theirs = statistics.median(us for us, _ in bench.jetstream) if bench.jetstream and name == "STIX" else None
        bench.table.add("processor time until both nodes rest: %s, %s objects" % (name, format(sent[0], ",")), "µs each",
                        [sum(used)], beside=[("NATS JetStream", theirs)], memory=memory)
        bench.table.note("%s: command %.1f, author %.1f, reader %.1f µs" % (name, *used))


def figure_recall(bench: Any, count: int = RECALLED) -> None:
    path = bench.path("recalled.txt")
    with open(path, "w", encoding="ascii") as file:
        file.writelines("https://site-%d.example/gate.php\n" % number for number in range(count))
    with bench.pair("whole-recall").start() as pair:
        until_rest([pair.a, pair.b], 1)
        published = cost(pair, lambda: pair.a.publish(path))
        publication = pair.a.json("publication", "list")["publications"][0]["id"]
        recalled = cost(pair, lambda: pair.a.must("publication", "recall", publication, "--reason", "measured"))
        if pair.b.finds("https://site-%d.example/gate.php" % (count - 1)):
            raise RuntimeError("the reader still has what was recalled")
    bench.table.add("processor time until both nodes rest: a recall of %s URLs" % format(count, ","), "s", [sum(recalled)],
                    at_most=RECALL_TIMES_MAX * sum(published), beside=[("their publication", sum(published))])
    bench.table.note("seconds of command, author and reader: publishing %.2f, %.2f, %.2f; recalling %.2f, %.2f, %.2f" % (
        *published, *recalled))
