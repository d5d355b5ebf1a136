#!/usr/bin/python3
"""How long the console waits for the inbox, a dossier of 5,000 parts, 10,000 values and filtered lists, among many other objects.

tests/bench/dossiers.py [OBJECTS]     prints JSON: the seconds of each run, over HTTPS, and the node's processor time"""
import json
import random
import sys
import time
import uuid

import console
import lists
import news
import web
from browser import Asker
from lib import Place, indicator, wait_until

PARTS = 5000
VALUES = 10000
PIECE = 500  # values in one request, as in lookup.js
RUNS = 5


def report(name, count):
    """A report with an actor, and with indicators and their relationships: `count` parts in all."""
    common = {"spec_version": "2.1", "created": "2026-01-01T00:00:00.000Z", "modified": "2026-01-01T00:00:00.000Z"}

    def thing(kind, **more):
        return dict(common, type=kind, id="%s--%s" % (kind, uuid.uuid4()), **more)

    actor = thing("intrusion-set", name="Actor of " + name)
    values = [indicator("%s-%d.example" % (name, number)) for number in range(count // 2)]
    parts = [actor] + values + [thing("relationship", relationship_type="indicates", source_ref=each["id"], target_ref=actor["id"])
                                for each in values[1:]]
    return parts + [thing("report", name=name, published=common["created"], object_refs=[each["id"] for each in parts])]


def timed(node, work):
    took, before = [], console.computed(node)
    for _ in range(RUNS):
        begin = time.monotonic()
        work()
        took.append(time.monotonic() - begin)
        time.sleep(0.5)  # a session may ask 50 times a second
    return {"seconds": took, "processor": (console.computed(node) - before) / RUNS}


def idle(node):
    before = console.computed(node)
    time.sleep(2)
    return console.computed(node) - before < 0.05


def measure(place, count):
    node, _ = console.filled(place, count)
    asker = Asker(node).enter("anna", "analyst")

    def ask(question, **fields):
        status, answer = asker(question, **fields)
        if status != 200:
            raise RuntimeError("%s: %d %s" % (question, status, answer))
        return answer

    wait_until(lambda: not asker("today")[1]["counting"], 1200, 0.5)
    wait_until(lambda: all(idle(each) for each in place.nodes), 1200)
    after_list = timed(node, lambda: news.inbox(ask, 0))
    news.fill(node, place.nodes[1], [console.value(number) for number in random.sample(range(count), news.SHOWN)])
    large = report("large", PARTS)
    for objects in [large] + [report("small%d" % number, 40) for number in range(30)]:
        place.nodes[1].publish_good(objects, "TLP:GREEN", [node])
    wait_until(lambda: node.finds("small29-0.example"), 120)
    lists.fill(node, place.nodes[1], report)
    wait_until(lambda: not asker("today")[1]["counting"], 1200, 0.5)
    wait_until(lambda: all(idle(each) for each in place.nodes), 1200)

    def inbox():
        assert len(news.inbox(ask, news.SHOWN)) == 20

    def dossier():
        answer = ask("dossier", id=large[-1]["id"])
        assert len(answer["parts"]) + len(answer["relationships"]) == PARTS + 1

    def look_up():
        """Half of the values are known, and lie all over the store."""
        known = [console.value(number) for number in random.sample(range(count), VALUES // 2)]
        values = ask("pasted", text="\n".join(known + ["u%d.example" % number for number in range(VALUES // 2)]))["values"]
        rows = [row for at in range(0, VALUES, PIECE) for row in ask("values", values="\n".join(values[at:at + PIECE]))]
        assert sum(row["found"] for row in rows) == VALUES // 2

    got = {"after a list": after_list, "inbox": timed(node, inbox),
           "dossier": timed(node, dossier), "look-up": timed(node, look_up)}
    got["lists"] = lists.slowest(ask, lambda work: timed(node, work))
    got["first list"] = lists.first(node, ask, lambda: web.listens(node))
    return got


if __name__ == "__main__":
    with Place("dossiers") as folder:
        print(json.dumps(measure(folder, int(sys.argv[1]) if len(sys.argv) > 1 else 200000)))
