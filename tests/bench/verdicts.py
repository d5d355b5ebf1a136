"""verdicts: what a firewall's polls, a whole list, `comity match` and MISP's clients cost at a node that holds reports from five
authors, and how fast it takes publications compared with the last release.

BENCH_VERDICT_OBJECTS gives other numbers of objects, with commas between them. BENCH_VERDICT_BESIDE names the program to compare
with; by default the last release is built."""
import base64
import functools
import http.client
import json
import os
import ssl
import subprocess
import sys
import time
import uuid
from typing import Any, Callable

from nodes import Node, wait_until
from taxii import web_enable

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from commits import RELEASE, program  # noqa: E402

AUTHORS = 5
INDICATORS = 24  # of a report. With as many relationships, its malware and itself, it is 50 objects
REPORT_OBJECTS = 2 * INDICATORS + 2
BUNDLE_REPORTS = 200
POLLS = 200
LOOK_UPS = 2000
TURNS = 5
WHEN = "2026-01-05T00:00:00.000Z"


def report(number: int) -> list[dict[str, Any]]:
    """A third of the indicators name addresses, the others domains."""
    def made(kind: str, index: int, **more: Any) -> dict[str, Any]:
        name = uuid.UUID(bytes=uuid.uuid5(uuid.NAMESPACE_URL, "%s/%d/%d" % (kind, number, index)).bytes, version=4)
        return {"type": kind, "spec_version": "2.1", "id": "%s--%s" % (kind, name), "created": WHEN, "modified": WHEN, **more}

    objects = [made("malware", 0, name="Family %d" % number, is_family=True)]
    for index in range(INDICATORS):
        value = number * INDICATORS + index
        pattern = "[domain-name:value = 'h%08d.example']" % value
        if index % 3 == 0:
            pattern = "[ipv6-addr:value = '2001:db8::%x:%x']" % (1 + (value >> 16), value & 0xffff)
        objects.append(made("indicator", index, pattern=pattern, pattern_type="stix", valid_from=WHEN, confidence=70))
        objects.append(made("relationship", index, relationship_type="indicates", source_ref=objects[-1]["id"],
                            target_ref=objects[0]["id"]))
    return objects + [made("report", 0, name="Report %d" % number, published=WHEN, object_refs=[each["id"] for each in objects])]


def bundle(path: str, first: int, count: int) -> str:
    with open(path, "w", encoding="ascii") as file:
        json.dump({"type": "bundle", "id": "bundle--%s" % uuid.uuid4(),
                   "objects": [each for number in range(first, first + count) for each in report(number)]}, file)
    return path


def processor_s(node: Node) -> float:
    """Processor time of all the node's threads so far, to the nanosecond."""
    total = 0
    for pid in node.pids():
        for task in os.listdir("/proc/%d/task" % pid):
            with open("/proc/%d/task/%s/schedstat" % (pid, task), encoding="ascii") as file:
                total += int(file.read().split()[0])
    return total / 1e9


def cost(node: Node, work: Callable[[], Any]) -> float:
    before = processor_s(node)
    work()
    return processor_s(node) - before


def settle(node: Node) -> None:
    """Waits until the node's background work is done."""
    wait_until(lambda: cost(node, lambda: time.sleep(2)) < 0.02, 900)


def web_peak_mb(node: Node) -> float:
    for pid in node.pids():
        with open("/proc/%d/status" % pid, encoding="ascii") as file:
            fields = dict(line.split(":", 1) for line in file)
        if "web" in fields["Name"]:
            return int(fields["VmHWM"].split()[0]) / 1024
    raise RuntimeError("no web process runs")


class Firewall:
    def __init__(self, node: Node, port: int):
        secret = node.must("token", "add", "firewall", "--rate", "1000000").strip()
        context = ssl.create_default_context(cafile=os.path.join(node.dir, "web.crt"))
        self.connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=600, context=context)
        self.headers = {"Authorization": "Basic " + base64.b64encode(b"firewall:" + secret.encode()).decode()}
        self.body, self.etag, self.position = b"", "", "0" * 16

    def get(self, path: str, status: int = 200) -> None:
        self.connection.close()  # the node closes connections that are idle for long
        self.again(path, status)

    def again(self, path: str, status: int) -> None:
        headers = dict(self.headers, **{"If-None-Match": self.etag}) if status == 304 else self.headers
        self.connection.request("GET", "/lists/" + path, headers=headers)
        answer = self.connection.getresponse()
        self.body, self.etag = answer.read(), answer.getheader("ETag") or ""
        if answer.status != status:
            raise RuntimeError("/lists/%s: status %d" % (path, answer.status))

    def polls(self, path: str) -> None:
        for _ in range(POLLS):
            self.again(path, 304)

    def changes(self, lines: int = 0) -> None:
        self.get("all.jsonl?after=" + self.position)
        self.position = json.loads(self.body.splitlines()[-1])["position"]
        if lines and self.body.count(b"\n") != lines + 1:
            raise RuntimeError("%d changes came, not %d" % (self.body.count(b"\n") - 1, lines))


def first_match_s(node: Node, log: str) -> float:
    """Processor time of the command and the node, for a log whose only line matches."""
    with open(log, "w", encoding="ascii") as file:
        file.write("query h00000001.example IN A\n")
    before = os.times()
    used = cost(node, lambda: subprocess.run([node.comity, "match", log, "--dir", node.dir], check=True, stdout=subprocess.DEVNULL))
    return used + sum(os.times()[2:4]) - sum(before[2:4])


def fill(bench: Any, node: Node, authors: list[Node], first: int, end: int) -> None:
    """The authors take turns with the reports from `first` up to `end`. All that the quarantine holds is released."""
    for turn, start in enumerate(range(first, end, BUNDLE_REPORTS)):
        count = min(BUNDLE_REPORTS, end - start)
        authors[turn % AUTHORS].publish(bundle(bench.path("reports.json"), start, count))
        if not wait_until(lambda last=start + count: node.finds("h%08d.example" % (last * INDICATORS - 1)), 300, 0.2):
            raise RuntimeError("the reports do not arrive: %s" % node.log_tail())
    for number in range(1, 2 * AUTHORS):
        node.run("held", "release", str(number), "--always")
    settle(node)


def lists_measure(bench: Any, node: Node, firewall: Firewall, reports: int) -> None:
    def add(name: str, unit: str, value: float, **target: float) -> None:
        bench.table.add("%s, %d objects" % (name, reports * REPORT_OBJECTS), unit, [value], **target)

    add("first list after a start", "s of CPU", cost(node, lambda: firewall.get("all.txt")))
    add("a whole list", "s of CPU", cost(node, lambda: firewall.get("all.txt")), at_most=5)
    if firewall.body.count(b"\n") != reports * INDICATORS:
        raise RuntimeError("the list has %d values, not %d" % (firewall.body.count(b"\n"), reports * INDICATORS))
    add("memory of the web process for it", "MB", web_peak_mb(node), at_most=100)
    add("poll of an unchanged list", "ms of CPU", 1000 * cost(node, lambda: firewall.polls("all.txt")) / POLLS, at_most=10)
    add("match until its first result", "s of CPU", first_match_s(node, bench.path("log")), at_most=2)
    firewall.changes()
    for count in (1, 100):
        node.publish(bundle(bench.path("reports.json"), 10**6 + reports + count, count))
        settle(node)
        add("%d changes since a position" % (count * INDICATORS), "ms of CPU",
            1000 * cost(node, lambda lines=count * INDICATORS: firewall.changes(lines)))
        node.must("recall", "--filter", "author = %s" % node.name, "--reason", "measured")
        settle(node)
        firewall.changes(count * INDICATORS)


def misp_measure(bench: Any, node: Node, client: Firewall, reports: int) -> None:
    """The MISP feed's manifest, and look-ups of single values over one kept connection."""
    def add(name: str, unit: str, value: float, **target: float) -> None:
        bench.table.add("%s, %d objects" % (name, reports * REPORT_OBJECTS), unit, [value], **target)

    def ask(path: str) -> http.client.HTTPResponse:
        client.connection.request("GET", path, headers=client.headers)
        answer = client.connection.getresponse()
        client.body = answer.read()
        return answer

    def look_ups(pattern: str, hits: int) -> None:
        for turn in range(LOOK_UPS):
            begun = time.monotonic()
            ask("/attributes/restSearch/value:" + pattern % (turn * 7919 % reports * INDICATORS + 1))
            waits.append(time.monotonic() - begun)
            if len(json.loads(client.body)["response"]["Attribute"]) != hits:
                raise RuntimeError("a look-up got %r" % client.body[:200])

    def current() -> bool:
        return ask("/misp/manifest.json").getheader("X-Comity-Current") == "true"

    client.connection.close()
    add("MISP feed: first manifest", "s of CPU", cost(node, lambda: wait_until(current, 3600)))
    add("MISP feed: manifest", "s of CPU", cost(node, current), at_most=1)
    for name, pattern, hits in (("held", "h%08d.example", 1), ("unknown", "u%08d.example", 0)):
        waits: list[float] = []
        used = cost(node, functools.partial(look_ups, pattern, hits))
        add("restSearch of %s values" % name, "a CPU second", LOOK_UPS / used, at_least=2000)
        add("  99 % of them within", "ms", 1000 * sorted(waits)[LOOK_UPS * 99 // 100], at_most=10)
    add("memory of the web process", "MB", web_peak_mb(node), at_most=200)


def publishing_measure(bench: Any, old: str) -> None:
    """The two programs take turns. The node's later background work counts too."""
    nodes = []
    for name, comity in (("old", old), ("new", bench.comity)):
        os.makedirs(bench.path("verdicts-" + name))
        nodes.append(Node(comity, bench.path("verdicts-" + name), "alpha"))
        nodes[-1].trust(Node(comity, bench.path("verdicts-" + name), "beta"))
    ratios = []
    try:
        for node in nodes:
            node.start()
        for turn in range(TURNS):
            path, used = bundle(bench.path("reports.json"), turn * BUNDLE_REPORTS, BUNDLE_REPORTS), []
            for node in nodes:
                before, command = processor_s(node), node.publish(path)
                settle(node)
                used.append(processor_s(node) - before + command)
            ratios.append(used[0] / used[1])
    finally:
        for node in nodes:
            node.stop()
    bench.table.add("publishing reports, by processor time, beside %s" % RELEASE, "", ratios, at_least=0.85)


def figure(bench: Any, numbers: list[int], say: Callable[[str], None]) -> None:
    folder = bench.path("verdicts")
    os.makedirs(folder)
    node, authors = Node(bench.comity, folder, "reader"), [Node(bench.comity, folder, "author%d" % i) for i in range(AUTHORS)]
    port, held = web_enable(node), 0
    try:
        for author in authors:
            node.trust(author)
            author.trust(node)
            author.start()
        node.start()
        firewall = Firewall(node, port)
        for reports in (number // REPORT_OBJECTS for number in numbers):
            say("%d objects from %d authors" % (reports * REPORT_OBJECTS, AUTHORS))
            fill(bench, node, authors, held, reports)
            held = reports
            node.stop()
            node.start()
            settle(node)
            lists_measure(bench, node, firewall, reports)
            misp_measure(bench, node, firewall, reports)
    finally:
        for each in authors + [node]:
            each.stop()
    publishing_measure(bench, os.environ.get("BENCH_VERDICT_BESIDE") or program(RELEASE, bench.build, say))
