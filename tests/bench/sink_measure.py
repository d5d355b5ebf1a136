#!/usr/bin/python3 -B
"""sink_measure: comity-sink beside a bare client, and the time until a recall is gone. Prints one JSON object.

Usage: sink_measure.py jetstream|opensearch|follow COUNT RUNS. It is a program of its own because it uses the stories' nodes and
servers. The bare client sends the sink's own documents, prepared beforehand, in batches of the same size.
"""
import json
import os
import subprocess
import sys
import time

E2E = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e")
sys.path[:1] = [E2E, os.path.join(E2E, "clusters")]
import engines  # noqa: E402
from lib import COMITY, Place, Skipped, indicators, wait_until  # noqa: E402
from sinking import Sink, pair, recall  # noqa: E402

BATCH, RECALLS, LINES = 1000, 10, 20


def batches(documents, line):
    lines = [line(key, json.dumps(each, separators=(",", ":")).encode()) for key, each in documents.items()]
    return [lines[at:at + BATCH] for at in range(0, len(lines), BATCH)]


class Stream(engines.JetStream):
    def empty(self):
        self.ask("$JS.API.STREAM.DELETE.COMITY")

    def bare(self, documents):
        config = self.ask("$JS.API.STREAM.INFO.COMITY")["config"]
        self.empty()
        self.ask("$JS.API.STREAM.CREATE.COMITY", config)
        with engines.Nats(self.ports[0]) as nats:
            prepared = batches(documents, lambda key, text: nats.request("comity.green.object." + key, text))
            began = time.monotonic()
            for batch in prepared:
                nats.socket.sendall(b"".join(batch))
                if not all(b'"error"' not in nats.next()[1] for _ in batch):
                    raise RuntimeError("the stream refuses a message")
            return time.monotonic() - began

    def shows(self, key):
        try:
            return bool(self.ask("$JS.API.STREAM.MSG.GET.COMITY", {"last_by_subj": "comity.green.object." + key}))
        except ConnectionError:
            return False


class Index(engines.Index):
    def empty(self):
        self.server.ask("DELETE", "/comity-" + self.name)

    def bare(self, documents):
        mappings = self.server.ask("GET", "/%s/_mapping" % self.name)["comity-" + self.name]
        self.empty()
        self.server.ask("PUT", "/comity-" + self.name, dict(mappings, settings={"refresh_interval": "1s", "number_of_replicas": 0}))
        prepared = batches(documents, lambda key, text: b'{"index":{"_id":"%s"}}\n%s\n' % (key.encode(), text))
        began = time.monotonic()
        for batch in prepared:
            if self.server.ask("POST", "/comity-%s/_bulk?filter_path=errors" % self.name, b"".join(batch))["errors"]:
                raise RuntimeError("the index refuses a document")
        return time.monotonic() - began

    def shows(self, key):
        return self.server.ask("POST", "/%s/_count" % self.name, {"query": {"ids": {"values": [key]}}})["count"] > 0


def once(sink):
    began = time.monotonic()
    result = sink("run", "--once")
    if result.code != 0:
        raise RuntimeError(str(result))
    return time.monotonic() - began


def cluster_measure(place, store, count, runs):
    a, b = pair(place)
    a.publish_good(indicators("bench", count)[0], "TLP:GREEN", [b])
    sink = Sink([b], store)
    if not wait_until(lambda: sink("run", "--once").code == 0 and len(store.documents() or {}) == count, 300):
        raise RuntimeError("the cluster is not filled: %s" % sink("run", "--once"))
    documents, got = store.documents(), {"sink": [], "bare": [], "recall": []}
    for _ in range(runs):
        got["bare"].append(count / store.bare(documents))
        store.empty()
        got["sink"].append(count / once(sink))
    got["restart"] = once(sink)
    sink.start()
    wait_until(lambda: sink.metric("lag_seconds") == 0, 300)
    for key, each in list(documents.items())[:RECALLS]:
        if not store.shows(key):
            raise RuntimeError("an object is missing before its recall")
        began = time.monotonic()
        recall(a, (each.get("object") or each["comity"])["id"])
        if not wait_until(lambda: not store.shows(key), 30, every=0.01):
            raise RuntimeError("a recall does not arrive: " + sink.said())
        got["recall"].append(time.monotonic() - began)
    return got


def follow_measure(place, count):
    a, _ = pair(place)
    words = [COMITY, "publish", "-", "--follow", "--tlp", "green", "--to-all", "--json", "--dir", a.dir]
    got = {"line": []}
    with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as process:
        for number in range(LINES):
            began = time.monotonic()
            process.stdin.write(b"line%d.example\n" % number)
            process.stdout.readline()
            got["line"].append(time.monotonic() - began)
    text = "".join(json.dumps(each) + "\n" for each in indicators("follow", count)[0]).encode()
    began = time.monotonic()
    subprocess.run(words, input=text, stdout=subprocess.DEVNULL, check=True)
    got["rate"] = count / (time.monotonic() - began)
    return got


def main():
    kind, count, runs = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
    with Place("bench") as place:
        try:
            store = Stream(place) if kind == "jetstream" else Index(place, quick=False) if kind == "opensearch" else None
            print(json.dumps(cluster_measure(place, store, count, runs) if store else follow_measure(place, count)))
        except Skipped as why:
            print(json.dumps({"skipped": str(why)}))
        finally:
            engines.end_all()


main()
