"""turns: how long a writing request keeps the engine from other clients. A light client asks for the time every 5 ms. The figure
is the most processor time of the engine's thread between two of its answers, until the job's background work is done too.

Every writing request in the engine's table is tried, so a new one is timed without an entry here. The table does not say what a
field wants: `fitting` guesses by its name, and a list gets as many elements as the node accepts. What a command sends in several
requests is among the loads. BENCH_TURNS names the requests or loads to try, with ";" between them."""
import contextlib
import itertools
import json
import os
import subprocess
import threading
import time
import uuid
from collections.abc import Callable, Iterator
from typing import Any

import archive
import control
import make_stix
from nodes import Node, wait_until
from questions_all import DOMAIN, member_set

TURN_MS_MAX, PING_S, CALM_S, CALM_SHARE, ANSWER_S = 50, 0.005, 0.2, 0.15, 60
HELD, COUNTS, TEXT_BYTES, SHOWN = 30_000, (10_000, 4096, 1000, 256, 32, 1), 1000, 12
GROUP, CASE = "net", "K-1"
# They make the node call a server, or end what the others need.
UNASKED = ("fetch ", "invite", "join", "trust suspend", "group leave", "group remove", "group close", "case close", "case erase")
NUMBERS = {"tlp": 2, "cause": 1, "count": 1, "label": 2, "label_max": 2, "ceiling": 2, "kind": 1}  # any other is its least
PROSE = ("reason", "note", "text", "purpose", "legal_basis")
TAGS = ["tag-%d" % number for number in range(32)]


def delayed_ms() -> float:
    with open("/proc/thread-self/schedstat", encoding="ascii") as file:
        return int(file.read().split()[1]) / 1e6


class Watch:
    """The light client."""

    def __init__(self, node: Node, question: tuple[int, bytes]) -> None:
        self.engine = next(pid for pid in node.pids() if open("/proc/%d/comm" % pid, encoding="ascii").read() == "comity-engine\n")
        self.link, self.question, self.longest_ms, self.over = control.Control(node), question, 0.0, False
        self.thread = threading.Thread(target=self.ask)
        self.thread.start()

    def spent_ms(self) -> float:
        with open("/proc/%d/task/%d/schedstat" % (self.engine, self.engine), encoding="ascii") as file:
            return int(file.read().split()[0]) / 1e6

    def ask(self) -> None:
        """While the client itself waits for a processor, the engine does many turns. So that time does not count."""
        before = self.spent_ms() - delayed_ms()
        while not self.over:
            self.link.send_packed(*self.question)
            self.link.done()
            now = self.spent_ms() - delayed_ms()
            self.longest_ms, before = max(self.longest_ms, now - before), now
            time.sleep(PING_S)

    def calm(self) -> bool:
        before = self.spent_ms()
        time.sleep(CALM_S)
        return self.spent_ms() - before < 1000 * CALM_S * CALM_SHARE

    def longest_of(self, work: Callable[[], object]) -> float:
        self.longest_ms = 0
        work()
        wait_until(self.calm, 600, 0)
        if not self.thread.is_alive():
            raise RuntimeError("the light client got no answer")
        return self.longest_ms

    def close(self) -> None:
        self.over = True
        self.thread.join()
        self.link.close()


def encoded(lister: str, name: str, bodies: list[dict[str, Any]]) -> list[tuple[int, bytes]]:
    """The frames of those bodies that are well formed."""
    lines = "".join("%s\t%s\n" % (name, json.dumps(body)) for body in bodies)
    made = subprocess.run([lister, "encode"], input=lines, capture_output=True, text=True, check=True).stdout.splitlines()
    return [(int(kind), bytes.fromhex(body)) for kind, _, body in (line.partition(" ") for line in made if line != "-")]


def accepts(node: Node, frame: tuple[int, bytes]) -> bool:
    with contextlib.closing(control.Control(node)) as link:
        link.socket.settimeout(ANSWER_S)
        link.send_packed(*frame)
        try:
            link.done()
        except RuntimeError:
            return False
    return True


class Subjects:
    """What the node holds. A request that ends objects gets others than those before it."""

    def __init__(self, values: list[tuple[str, str, str]], partner: str) -> None:
        self.values = [each for each in values if each[0] == "domain-name:value"]
        self.partner, self.first = partner, 0

    def fitting(self, field: dict[str, Any], name: str, count: int) -> Any:
        """None: the field stays empty."""
        key, taken = field["name"].rpartition("/")[2], self.values[self.first:self.first + count]
        ids = [make_stix.id_of(value) for _, value, _ in taken]
        lists = {"ids": ids, "objects": ids, "further": ids, "subjects": [value for _, value, _ in taken], "tags": TAGS[:count]}
        if field["kind"] == "number":
            return max(field["least"], NUMBERS.get(key, 0))
        if field["kind"] == "values":
            return [{"kind": DOMAIN, "value": value} for _, value, _ in taken]
        if field["kind"] == "texts":
            return [self.partner] if key in ("recipients", "readers", "partners", "agencies") else lists.get(key)
        if field["kind"] == "numbers":
            return None
        if key in PROSE:
            return ("measured " * TEXT_BYTES)[:min(field["most"] or TEXT_BYTES, TEXT_BYTES) // 5]
        return {"name": name, "id": ids[0], "object": ids[0], "group": GROUP, "case_name": CASE, "other": self.partner}.get(key)

    def body(self, request: dict[str, Any], name: str, count: int) -> dict[str, Any]:
        body: dict[str, Any] = {}
        for field in request["fields"]:
            if (value := self.fitting(field, name, count)) is not None:
                body = member_set(body, field | {"kind": "as it is"}, value)
        return body

    def bodies(self, request: dict[str, Any]) -> list[dict[str, Any]]:
        """The largest first."""
        named = any(field["name"] == "name" for field in request["fields"])
        listed = any(field["kind"] in ("texts", "values") for field in request["fields"])
        names = (GROUP, CASE, self.partner, make_stix.id_of(self.values[self.first][1]), "new") if named else ("",)
        made = [self.body(request, name, count) for count, name in itertools.product(COUNTS if listed else (1,), names)]
        self.first += (COUNTS[0] if listed and request["name"] in ("recall", "erase") else 1) * request["ends"]
        return [body for body, before in zip(made, [None] + made) if body != before]


def requests_of(node: Node, lister: str, subjects: Subjects, refused: list[str]) -> Iterator[tuple[str, Callable[[], object]]]:
    listed = subprocess.run([lister, "writing"], capture_output=True, check=True).stdout.splitlines()
    for request in sorted(map(json.loads, listed), key=lambda each: (each["ends"], each["name"] == "publication recall")):
        if request["asker"] != "login" or request["name"].startswith(UNASKED):
            continue
        frames = encoded(lister, request["name"], subjects.bodies(request))

        def work(frames: list[tuple[int, bytes]] = frames, name: str = request["name"]) -> None:
            if not any(accepts(node, frame) for frame in frames):
                refused.append(name)
        yield request["name"], work


def loads_of(bench: Any, node: Node, partner: str) -> Iterator[tuple[str, Callable[[], object]]]:
    def file(name: str, head: str, line: Callable[[int], str], count: int) -> str:
        with open(bench.path(name), "w", encoding="ascii") as out:
            out.writelines([head] + [line(number) + "\n" for number in range(count)])
        return bench.path(name)

    def command(*words: str) -> Callable[[], object]:
        return lambda: node.must(*words)

    event, now, to = str(uuid.uuid4()), str(int(time.time())), ("--tlp", "green", "--to")
    with open(bench.path("event.json"), "w", encoding="ascii") as out:
        json.dump({"Event": {"uuid": event, "info": "Large", "timestamp": now, "published": True, "distribution": "3",
                             "Attribute": [archive.attribute(number, now) for number in range(20_000)]}}, out)
    yield "import an event of 20,000", command("publish", bench.path("event.json"), *to, "self", "--quiet")
    yield "recall that event", command("recall", "x-misp-event--" + event, "--reason", "measured")
    urls = file("urls.txt", "", "https://turn-%d.example/gate.php".__mod__, 30_000)
    yield "publish 30,000 URLs", command("publish", urls, *to, partner, "--quiet")
    newest = node.json("publication", "list")["publications"][0]["id"]
    yield "recall their publication", command("publication", "recall", newest, "--reason", "measured")
    for first in (0, 10_000):
        names = file("edition.txt", "", lambda number, first=first: "edition-%d.example" % (first + number), 20_000)
        yield "an edition of 20,000" + ", half of them new" * bool(first), command(
            "publish", names, *to, partner, "--edition", "names", "--recall-missing", "--quiet")
    table = file("constituents.csv", "name,networks\n", lambda n: "School %d,20.%d.%d.0/24" % (n, n // 256, n % 256), 19_000)
    yield "load 19,000 constituents", command("constituent", "load", table)


def figure(bench: Any, say: Callable[[str], None]) -> None:
    lister, only = bench.program("bench_requests"), os.environ.get("BENCH_TURNS")
    got: dict[str, float] = {}
    refused: list[str] = []
    with bench.pair("turns").start() as pair:
        node = pair.a
        node.publish(bench.bundle(0, HELD)[0])
        node.must("group", "create", GROUP)
        node.must("case", "open", CASE, "--purpose", "investigation", "--legal-basis", "order 7", "--retain-until", "365d")
        subjects = Subjects(bench.values[:HELD], pair.b.name)
        with contextlib.closing(Watch(node, encoded(lister, "clock", [{}])[0])) as watch:
            wait_until(lambda: all(watch.calm() for _ in range(10)), 600, 0)
            for name, work in itertools.chain(requests_of(node, lister, subjects, refused), loads_of(bench, node, pair.b.name)):
                if only and name not in only.split(";"):
                    continue
                got[name] = watch.longest_of(work)
                say("%s: %.0f ms" % (name, got[name]))
    for name in sorted(got, key=got.__getitem__, reverse=True)[:SHOWN]:
        bench.table.add("the longest turn: " + name, "ms", [got[name]], at_most=TURN_MS_MAX)
    bench.table.note("%d requests and loads were tried, and %d kept to %d ms. Timed only with a refusal: %s" % (
        len(got), sum(each <= TURN_MS_MAX for each in got.values()), TURN_MS_MAX, ", ".join(refused)))
