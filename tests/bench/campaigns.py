"""campaigns: what agencies send. Five authors take turns to publish campaigns of 100 objects to one reader: a report, three pieces
of malware, 60 indicators and 36 relationships. The last release and NATS JetStream get the same objects in the same run.

BENCH_CAMPAIGN_OBJECTS gives another number of objects. BENCH_BESIDE names the program to compare with; by default the last release
is built."""
import hashlib
import json
import os
import shutil
import statistics
import sys
import time
import uuid
from typing import Any, Callable, Iterable, Iterator

import make_stix
import nats
from nodes import Node, wait_until
from verdicts import processor_s

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from commits import RELEASE, program  # noqa: E402

AUTHORS = 5
OBJECTS, INDICATORS, RELATIONSHIPS, MALWARE = 100, 60, 36, 3
WHEN = "2026-01-05T00:00:00.000Z"
STORY = ("The operators sent invoices with a link to a look-alike portal. The loader fetched its second stage from rotating "
         "hosts, and kept its access through a scheduled task. ")

Value = tuple[str, str, str]  # the path in a pattern, the value, the family of malware


def campaign(number: int, values: list[Value]) -> list[str]:
    """The texts of one campaign about INDICATORS values. The report is the last."""
    def made(kind: str, index: int, **more: Any) -> dict[str, Any]:
        name = uuid.UUID(bytes=hashlib.md5(b"%s/%d/%d" % (kind.encode(), number, index)).digest(), version=4)
        return {"type": kind, "spec_version": "2.1", "id": "%s--%s" % (kind, name), "created_by_ref": make_stix.AUTHOR,
                "created": WHEN,
                "modified": WHEN, **more, "object_marking_refs": [make_stix.GREEN]}

    family = values[0][2]
    malware = [made("malware", i, name="%s %s" % (family, role), is_family=True, malware_types=[role], description=STORY)
               for i, role in enumerate(("downloader", "backdoor", "ransomware")[:MALWARE])]
    indicators = [made("indicator", i, name="%s: %s" % (family, value), indicator_types=["malicious-activity"],
                       pattern="[%s = '%s']" % (path, value), pattern_type="stix", valid_from=WHEN, confidence=70, labels=[family])
                  for i, (path, value, _) in enumerate(values)]
    links = [made("relationship", i, relationship_type="indicates", source_ref=indicators[i]["id"],
                  target_ref=malware[i % MALWARE]["id"])
             for i in range(RELATIONSHIPS)]
    objects = malware + indicators + links
    objects.append(made("report", 0, name="Campaign %d of %s" % (number, family), description=3 * STORY, report_types=["campaign"],
                        published=WHEN, object_refs=[each["id"] for each in objects]))
    return [json.dumps(each, separators=(",", ":")) for each in objects]


def texts(values: list[Value], numbers: Iterable[int]) -> Iterator[str]:
    """Campaigns beyond the end of `values` get made-up names."""
    for number in numbers:
        own = values[number * INDICATORS:(number + 1) * INDICATORS]
        if len(own) < INDICATORS:
            own = [("domain-name:value", value_of(number, i), "family %d" % (number // 50)) for i in range(INDICATORS)]
        yield from campaign(number, own)


def value_of(number: int, index: int) -> str:
    return "%s.example" % hashlib.md5(b"%d/%d" % (number, index)).hexdigest()[:14]


def bundle(path: str, objects: Iterable[str]) -> str:
    with open(path, "w", encoding="utf-8") as file:
        file.write('{"type":"bundle","id":"bundle--%s","objects":[\n' % uuid.uuid4())
        for number, text in enumerate(objects):
            file.write(",\n" + text if number else text)
        file.write("\n]}\n")
    return path


class Community:
    """A reader, and authors that pin only the reader."""

    def __init__(self, comity: str, folder: str):
        os.makedirs(folder)
        self.folder = folder
        self.reader = Node(comity, folder, "reader")
        self.authors = [Node(comity, folder, "author%d" % i) for i in range(AUTHORS)]
        for author in self.authors:
            self.reader.trust(author)
            author.trust(self.reader)

    def start(self) -> "Community":
        for node in self.authors + [self.reader]:
            node.start()
        if not wait_until(lambda: self.reader.linked() >= AUTHORS, 120, 0.1):
            raise RuntimeError("the nodes do not find each other: %s" % self.reader.log_tail())
        return self

    def publish(self, author: Node, path: str) -> dict[str, float]:
        """Seconds until the reader has the file on disk and searchable, and the processor time of each part."""
        def arrived() -> bool:
            there = self.reader.log_of(author.name)
            return bool(author.log_of(author.name)["head"] == there["entries"] and not there.get("missing"))

        before, began = (processor_s(author), processor_s(self.reader)), time.monotonic()
        command = author.publish(path)
        if not wait_until(arrived, 600):
            raise RuntimeError("not all arrived: %s" % self.reader.log_tail())
        return {"seconds": time.monotonic() - began, "command": command, "author": processor_s(author) - before[0],
                "reader": processor_s(self.reader) - before[1]}

    def __enter__(self) -> "Community":
        return self

    def __exit__(self, *_: Any) -> None:
        for node in self.authors + [self.reader]:
            node.stop()
        shutil.rmtree(self.folder, ignore_errors=True)


def beside(bench: Any, say: Callable[[str], None]) -> str:
    return os.environ.get("BENCH_BESIDE") or str(program(RELEASE, bench.build, say))


def run_once(bench: Any, programs: dict[str, str], files: list[str], last: str) -> dict[str, dict[str, float]]:
    """The programs take turns with each file, and the one that begins changes. Returns each program's sums."""
    sums: dict[str, dict[str, float]] = {name: {} for name in programs}
    with Community(programs["old"], bench.path("campaigns-old")) as old, Community(programs["new"],
                                                                                   bench.path("campaigns-new")) as new:
        turns = [("old", old.start()), ("new", new.start())]
        for number, path in enumerate(files):
            for name, community in turns[::1 if number % 2 else -1]:
                for part, used in community.publish(community.authors[number], path).items():
                    sums[name][part] = sums[name].get(part, 0) + used
        if not (old.reader.finds(last) and new.reader.finds(last)):
            raise RuntimeError("not all that arrived is found")
    return sums


def figure(bench: Any, count: int, runs: int, say: Callable[[str], None]) -> None:
    each = count // OBJECTS // AUTHORS
    count = each * AUTHORS * OBJECTS
    files = [bundle(bench.path("campaigns-%d.json" % i),
                    texts(bench.values, range(i * each, (i + 1) * each))) for i in range(AUTHORS)]
    whole = bundle(bench.path("campaigns.json"), texts(bench.values, range(AUTHORS * each)))
    last = json.loads(list(texts(bench.values, [AUTHORS * each - 1]))[MALWARE])["pattern"].split("'")[1]
    programs = {"old": beside(bench, say), "new": bench.comity}
    results, theirs = [], []
    for run in range(runs):
        say("campaigns, run %d" % (run + 1))
        results.append(run_once(bench, programs, files, last))
        try:
            theirs.append(nats.rate(bench, whole, count))
        except RuntimeError:
            theirs.append(None)
    rates = {name: [count / result[name]["seconds"] for result in results] for name in programs}
    bench.table.add("campaigns to durable and searchable, %d objects" % count, "objects/s", rates["new"],
                    beside=[(RELEASE, statistics.median(rates["old"]))])
    bench.table.add("the same, ratio to %s" % RELEASE, "times", [new / old for new, old in zip(rates["new"], rates["old"])],
                    at_least=2)
    if all(theirs):
        bench.table.add("the same, ratio to NATS JetStream", "times", [new / other for new, other in zip(rates["new"], theirs)])
    else:
        bench.table.note("NATS: %s" % (nats.why_not(bench) or "its client failed in every try"))
    for name, label in (("new", "this program"), ("old", RELEASE)):
        used = {part: statistics.median(result[name][part] for result in results) / count * 1e6 for part in ("command", "author",
                                                                                                             "reader")}
        bench.table.note("campaigns, CPU of %s, us an object: %s; sum %.1f" % (
            label, ", ".join("%s %.1f" % each for each in used.items()), sum(used.values())))
    bench.table.note("campaigns: objects of %.0f bytes" % (os.path.getsize(whole) / count))
