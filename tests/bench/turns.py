"""turns: how long a writing request keeps the engine from other clients. A light client asks for the time every 5 ms. The figure
is the most processor time of the engine's thread between two of its answers, until the job's background work is done too.

Every writing request in the engine's table is tried, so a new one is timed without an entry here. The table does not say what a
field wants: `fitting` guesses by its name, and a list gets as many elements as the node accepts. What a command sends in several
requests is among the loads. `Lists` has the requests with long lists that need a partner's act first, or a body that cannot be
guessed. BENCH_TURNS names the requests or loads to try, with ";" between them; "lists" stands for all of `Lists`."""
import contextlib
import itertools
import json
import os
import re
import subprocess
import threading
import time
import uuid
from collections.abc import Callable, Iterable, Iterator
from typing import Any

import archive
import control
import make_stix
from nodes import Node, Pair, wait_until
from questions_all import DOMAIN, member_set

TURN_MS_MAX, PING_S, CALM_S, CALM_SHARE, BUSY_SHARE, ANSWER_S = 50, 0.005, 0.2, 0.15, 0.7, 60
HELD, COUNTS, TEXT_BYTES, SHOWN = 30_000, (10_000, 4096, 1000, 256, 32, 1), 1000, 6
GROUP, CASE = "net", "K-1"
# They make the node call a server, or end what the others need.
UNASKED = ("fetch ", "invite", "join", "trust suspend", "group leave", "group remove", "group close", "case close", "case erase")
NUMBERS = {"tlp": 2, "cause": 1, "count": 1, "label": 2, "label_max": 2, "ceiling": 2, "kind": 1}  # any other is its least
PROSE = ("reason", "note", "text", "purpose", "legal_basis")
WHOLE, PERMITTED, RULES, ANSWERED, STEP_VALUES, ASKED = 4999, 999, 256, 256, 256, 1024  # the requests' limits
OBJECTED, PASSED = 100, 2000  # a report of 4,999 is too large to be passed on
TAGS = ["tag-%d" % number for number in range(32)]


def delayed_ms() -> float:
    with open("/proc/thread-self/schedstat", encoding="ascii") as file:
        return int(file.read().split()[1]) / 1e6


class Watch:
    """The light client."""

    def __init__(self, node: Node, question: tuple[int, bytes]) -> None:
        self.engine = next(pid for pid in node.pids() if open("/proc/%d/comm" % pid, encoding="ascii").read() == "comity-engine\n")
        self.link, self.question, self.longest_ms, self.over = control.Control(node), question, 0.0, False
        self.answers = 0
        self.thread = threading.Thread(target=self.ask)
        self.thread.start()

    def engine_ms(self) -> tuple[float, float]:
        """How long its thread has run, and how long it has run or waited for a processor."""
        with open("/proc/%d/task/%d/schedstat" % (self.engine, self.engine), encoding="ascii") as file:
            ran, waited = (int(each) / 1e6 for each in file.read().split()[:2])
        return ran, ran + waited

    def ask(self) -> None:
        """While the client itself waits for a processor, the engine does many turns. So its share of that time does not count."""
        before = (*self.engine_ms(), delayed_ms())
        while not self.over:
            self.link.send_packed(*self.question)
            self.link.done()
            now = (*self.engine_ms(), delayed_ms())
            ran, busy, delayed = (later - earlier for later, earlier in zip(now, before, strict=True))
            self.longest_ms, before = max(self.longest_ms, ran - delayed * ran / max(busy, 1)), now
            self.answers += 1
            time.sleep(PING_S)

    def calm(self) -> bool:
        before, answers = self.engine_ms(), self.answers
        time.sleep(CALM_S)
        ran, busy = (later - earlier for later, earlier in zip(self.engine_ms(), before, strict=True))
        if not self.thread.is_alive():
            raise RuntimeError("the light client got no answer")
        return self.answers >= answers + 2 and ran < 1000 * CALM_S * CALM_SHARE and busy < 1000 * CALM_S * BUSY_SHARE

    def longest_of(self, work: Callable[[], object]) -> float:
        self.longest_ms = 0
        work()
        wait_until(self.calm, 600, 0)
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


def refusal(node: Node, frame: tuple[int, bytes]) -> str:
    """Empty: the node has carried the request out."""
    with contextlib.closing(control.Control(node)) as link:
        link.socket.settimeout(ANSWER_S)
        link.send_packed(*frame)
        try:
            link.done()
        except RuntimeError as error:
            return str(error)
    return ""


def written(bench: Any, name: str, lines: Iterable[str]) -> str:
    with open(bench.path(name), "w", encoding="ascii") as out:
        out.writelines(line + "\n" for line in lines)
    return str(bench.path(name))


def command(node: Node, *words: str) -> Callable[[], object]:
    return lambda: node.must(*words)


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
            if all(refusal(node, frame) for frame in frames):
                refused.append(name)
        yield request["name"], work


def loads_of(bench: Any, node: Node, partner: str) -> Iterator[tuple[str, Callable[[], object]]]:
    event, now, to = str(uuid.uuid4()), str(int(time.time())), ("--tlp", "green", "--to")
    head = {"uuid": event, "info": "Large", "timestamp": now, "published": True, "distribution": "3"}
    attributes = [archive.attribute(number, now) for number in range(20_000)]
    path = written(bench, "event.json", [json.dumps({"Event": head | {"Attribute": attributes}})])
    yield "import an event of 20,000", command(node, "publish", path, *to, "self", "--quiet")
    yield "recall that event", command(node, "recall", "x-misp-event--" + event, "--reason", "measured")
    urls = written(bench, "urls.txt", map("https://turn-{}.example/gate.php".format, range(30_000)))
    yield "publish 30,000 URLs", command(node, "publish", urls, *to, partner, "--quiet")
    newest = node.json("publication", "list")["publications"][0]["id"]
    yield "recall their publication", command(node, "publication", "recall", newest, "--reason", "measured")
    for first in (0, 10_000):
        names = written(bench, "edition.txt", map("edition-{}.example".format, range(first, first + 20_000)))
        yield "an edition of 20,000" + ", half of them new" * bool(first), command(
            node, "publish", names, *to, partner, "--edition", "names", "--recall-missing", "--quiet")
    schools = ["name,networks"] + ["School %d,20.%d.%d.0/24" % (n, n // 256, n % 256) for n in range(19_000)]
    yield "load 19,000 constituents", command(node, "constituent", "load", written(bench, "schools.csv", schools))


Steps = Iterator[tuple[str, Callable[[], object]]]


class Lists:
    """Each step is named "REQUEST: SIZE", and a refusal is an error. What stands between two steps is not timed. The bodies follow
    tests/world/markers/samples.c."""

    def __init__(self, bench: Any, pair: Pair, third: str, lister: str) -> None:
        self.bench, self.pair, self.node, self.partner, self.third, self.lister = bench, pair, pair.a, pair.b, third, lister

    def request(self, node: Node, name: str, /, **body: Any) -> Callable[[], object]:
        frame = encoded(self.lister, name, [body])[0]

        def work() -> None:
            if why := refusal(node, frame):
                raise RuntimeError("%s: %s" % (name, why))
        return work

    def step(self, name: str, size: str, /, **body: Any) -> tuple[str, Callable[[], object]]:
        return "%s: %s" % (name, size), self.request(self.node, name, **body)

    def exchanged(self) -> None:
        def has_all(reader: Node, author: Node) -> bool:
            return bool(reader.log_of(author.name)["entries"] == author.log_of(author.name)["head"])

        for _ in range(2):  # an answer may follow
            time.sleep(1)
            if not wait_until(lambda: has_all(self.node, self.partner) and has_all(self.partner, self.node), ANSWER_S, 0.1):
                raise RuntimeError("not all arrived: %s" % self.node.log_tail())

    def names(self, word: str, count: int) -> list[str]:
        return ["%s-%d.example" % (word, number) for number in range(count)]

    def report(self, author: Node, reader: Node, tlp: str, count: int) -> str:
        path = written(self.bench, "report.txt", self.names("%s-%s" % (author.name, tlp), count))
        author.must("publish", path, "--title", "Whole", "--tlp", tlp, "--to", reader.name, "--quiet")
        self.exchanged()
        reports = author.must("feed", "--filter", "type = report and author = " + author.name, "--json")
        return str(re.findall(r"report--[0-9a-f-]{36}", reports)[-1])

    def wholes(self) -> Steps:
        size, theirs = "%d parts" % WHOLE, self.report(self.partner, self.node, "green", WHOLE)
        yield self.step("whole hold", size, id=theirs, note="order 7")
        yield self.step("whole release", size, id=theirs, note="measured")
        theirs = self.report(self.partner, self.node, "clear", PASSED)
        yield self.step("whole share", "%d parts" % PASSED, id=theirs, readers=[self.third])

    def permissions(self) -> Steps:
        size, readers = "%d parts" % PERMITTED, [self.third]
        theirs = self.report(self.partner, self.node, "amber", PERMITTED)
        ours = self.report(self.node, self.partner, "amber", PERMITTED)
        yield self.step("whole ask", size, id=theirs, readers=readers, note="measured")
        for answer in ("whole deny", "whole grant"):
            self.request(self.partner, "whole ask", id=ours, readers=readers, note="measured")()
            self.exchanged()
            yield self.step(answer, size, id=ours, note="measured" if answer == "whole deny" else "")
            self.exchanged()
        yield self.step("whole withdraw", size, id=ours, note="measured")

    def objections(self) -> Steps:
        for answer in ("objection decline", "objection accept"):
            made = [("domain-name:value", value, "measured") for value in self.names(answer.split()[1], WHOLE)]
            make_stix.bundle_write(self.bench.path("objected.json"), made)
            self.node.publish(self.bench.path("objected.json"))
            self.exchanged()
            ids = [make_stix.id_of(value) for _, value, _ in made]
            for each in ids[:OBJECTED]:
                self.request(self.partner, "comment add", id=each, text="wrong", disputes=True)()
            self.exchanged()
            yield self.step(answer, "%d among %d objects" % (OBJECTED, WHOLE), id=ids[0], further=ids[1:], reason="measured")

    def rules(self) -> Steps:
        dates = dict.fromkeys(("created", "modified", "valid_from"), time.strftime("%Y-%m-%dT00:00:00Z", time.gmtime()))
        for answer in ("release", "refuse"):
            rules = [{"type": "indicator", "spec_version": "2.1", "id": "indicator--%s" % uuid.uuid4(), "pattern_type": "yara",
                      "pattern": 'rule %s%d { strings: $a = "mark-%d" condition: $a }' % (answer, n, n)} for n in range(RULES)]
            self.partner.publish(written(self.bench, "rules.jsonl", (json.dumps(rule | dates) for rule in rules)))
            self.exchanged()
            yield "rule %s: %d rules" % (answer, RULES), command(
                self.node, "rule", answer, "--waiting", "--from", self.partner.name)

    def answers(self) -> Steps:
        self.partner.must("request", "send", "--to", self.node.name, "--kind", "context", "--about", "asked.example",
                          "--deadline", "3d", "--purpose", "investigation", "--legal-basis", "order 7", "--text", "measured")
        self.exchanged()
        asked = self.node.json("request", "list")["requests"][-1]["id"]
        values = written(self.bench, "answer.txt", self.names("answer", ANSWERED))
        yield "request tell: %d objects" % ANSWERED, command(self.node, "request", "answer", asked, values, "--tlp", "amber")

    def cases(self) -> Steps:
        records = written(self.bench, "records.txt", self.names("record", COUNTS[0]))
        yield "case add: %d values" % COUNTS[0], command(self.node, "case", "add", CASE, records, "--format", "list")
        self.node.must("case", "open", "INC-1", "--constituent", "Clinic")
        yield self.step("case step", "%d values" % STEP_VALUES, name="INC-1", step="handled",
                        values=self.names("step", STEP_VALUES))
        for node, other in ((self.node, self.partner), (self.partner, self.node)):
            with open(os.path.join(node.dir, "policy.yaml"), "w", encoding="ascii") as file:
                file.write("version: 1\nagencies:\n  %s: {hit_no_hit: yes}\n" % other.name)
            node.must("reload")
        terms = ["agreement: Bench", "parties: [self, %s]" % self.partner.name,
                 "clauses: [{from: any, to: any, label_max: TLP:AMBER}]", "hit_no_hit: {kinds: [domain]}"]
        agreement = self.node.json("agreement", "propose", written(self.bench, "agreement.yaml", terms))["id"]
        self.exchanged()
        self.partner.must("agreement", "sign", agreement)
        self.exchanged()
        yield "hit list: %d values" % COUNTS[0], command(self.node, "hit", "offer", CASE, "--to", self.partner.name)
        yield self.step("hit ask", "%d values" % ASKED, case_name=CASE, values=self.names("record", ASKED))
        self.node.must("group", "create", "asked")
        self.node.must("group", "add", "asked", self.partner.name)
        self.exchanged()
        self.partner.must("group", "join", "asked")
        self.exchanged()
        yield self.step("hit community", "%d values" % ASKED, group="asked", values=self.names("asked", ASKED))

    def findings(self) -> Steps:
        routes = ["21.%d.%d.0/24,%s" % (n // 256, n % 256, self.node.name) for n in range(HELD)]
        yield "notify load: %d routes" % HELD, command(
            self.node, "notify", "load", GROUP, written(self.bench, "routes.csv", routes))
        day = time.strftime("%Y-%m-%d", time.gmtime(time.time() - 86400))
        rows = ["timestamp,ip,infection"] + ["%sT00:00:00Z,21.%d.%d.7,mirai" % (day, n // 256, n % 256) for n in range(HELD)]
        yield "notify send: %d rows" % HELD, command(
            self.node, "notify", written(self.bench, "hosts.csv", rows), "--to", "group:" + GROUP, "--type", "infected-system")
        sent = self.node.json("notify", "list")["notifications"][0]["id"]
        yield self.step("notify mark", "%d rows" % HELD, id=sent, state=2)

    def events(self) -> Steps:
        event, now = str(uuid.uuid4()), int(time.time())
        attributes = [archive.attribute(number, str(now - 60)) for number in range(HELD, HELD + COUNTS[0])]

        def imported(stamp: int, kept: list[dict[str, Any]]) -> Callable[[], object]:
            head = {"uuid": event, "info": "Changed", "timestamp": str(stamp), "published": True}
            path = written(self.bench, "changed.json", [json.dumps({"Event": head | {"Attribute": kept}})])
            return command(self.node, "publish", path, "--tlp", "green", "--to", "self", "--quiet")
        imported(now - 60, attributes)()
        half = len(attributes) // 2
        deleted = [each | {"deleted": True} for each in attributes[:half]]
        yield "publication gone: %d attributes" % half, imported(now, deleted + attributes[half:])
        yield "correct: the label of %d attributes" % half, command(
            self.node, "correct", "x-misp-event--" + event, "--tlp", "red", "--reason", "measured")

    def steps(self) -> Steps:
        return itertools.chain(self.wholes(), self.permissions(), self.objections(), self.rules(), self.answers(),
                               self.findings(), self.events(), self.cases())


def figure(bench: Any, say: Callable[[str], None]) -> None:
    lister, only = bench.program("bench_requests"), os.environ.get("BENCH_TURNS", "").split(";")
    got: dict[str, float] = {}
    refused: list[str] = []
    with bench.pair("turns").start() as pair, contextlib.ExitStack() as stack:
        node, third = pair.a, Node(bench.comity, bench.path("turns"), "gamma")
        node.publish(bench.bundle(0, HELD)[0])
        node.must("group", "create", GROUP)
        node.must("case", "open", CASE, "--purpose", "investigation", "--legal-basis", "order 7", "--retain-until", "365d")
        subjects = Subjects(bench.values[:HELD], pair.b.name)
        watch = stack.enter_context(contextlib.closing(Watch(node, encoded(lister, "clock", [{}])[0])))

        def timed(name: str, work: Callable[[], object], calm_count: int = 0) -> None:
            wait_until(lambda: all(watch.calm() for _ in range(calm_count)), 600, 0)
            got[name] = watch.longest_of(work)
            say("%s: %.0f ms" % (name, got[name]))

        for name, work in itertools.chain(requests_of(node, lister, subjects, refused), loads_of(bench, node, pair.b.name)):
            if only == [""] or name in only:
                timed(name, work, 0 if got else 10)
        if only == [""] or "lists" in only:
            for each in (pair.a, pair.b):
                each.trust(third)
                third.trust(each)
            stack.callback(third.stop)
            third.start()
            for name, work in Lists(bench, pair, third.name, lister).steps():
                timed(name, work, 6)
    for name in sorted(got, key=got.__getitem__, reverse=True)[:SHOWN]:
        bench.table.add("the longest turn: " + name, "ms", [got[name]], at_most=TURN_MS_MAX)
    listed = {name.partition(": ")[0] for name in got if ": " in name}
    bench.table.note("%d requests and loads were tried, and %d kept to %d ms. Timed only with a refusal: %s" % (
        len(got), sum(each <= TURN_MS_MAX for each in got.values()), TURN_MS_MAX, ", ".join(sorted(set(refused) - listed))))
