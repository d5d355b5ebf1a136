"""lists: how long the console waits for the sorted and filtered lists of Dossiers and Feed. dossiers.py has the node."""
import json
import time

from lib import indicator, wait_until

REPORTS = 3000
# Each rare row lies at the far end of the store from where its list begins, and some choices fit nothing.
CHOICES = [("dossier objects", {"sort": "arrived", "kind": "url"}, 200),
           ("dossier objects", {"sort": "arrived", "tlp": 3, "author": "agency.b"}, 200),
           ("dossier objects", {"sort": "arrived", "down": True, "kind": "email"}, 0),
           ("dossier objects", {"sort": "author"}, 200),
           ("dossier objects", {"sort": "label", "down": True}, 200),
           ("dossier objects", {"sort": "kind", "author": "agency.a"}, 200),
           ("dossier sorted", {"kind": "report", "sort": "name"}, 50),
           ("dossier sorted", {"kind": "report", "sort": "date", "tlp": 3, "author": "agency.b", "from_ms": 1}, 50),
           ("dossier sorted", {"kind": "report", "sort": "author", "words": "absent"}, 0)]


def fill(node, partner, report):
    """Adds what the lists look for. `report` makes the objects of one."""
    partner.publish_good([each for number in range(REPORTS) for each in report("r%d" % number, 4)], "TLP:AMBER", [node])
    node.publish_good([indicator("u%d" % number, pattern="[url:value = 'http://u%d.example/']" % number) for number in range(300)],
                      "TLP:GREEN", [partner])
    wait_until(lambda: node.finds("r%d-0.example" % (REPORTS - 1)), 120)


def answered(ask, request, body, count):
    """As choices.js: asks until there are rows, or the list has ended."""
    while True:
        answer = ask("do", request=request, body=json.dumps(body))["documents"][0]
        if answer["waiting"] == 0 and (answer["rows"] or not answer["place"]):
            assert len(answer["rows"]) == count, (body, len(answer["rows"]))
            return
        body = dict(body, upto=answer["upto"], place=answer["place"])
        time.sleep(0.1 if answer["waiting"] else 0.02)


def slowest(ask, timed):
    """The runs of the choice that takes longest."""
    return max((timed(lambda choice=choice: answered(ask, *choice)) for choice in CHOICES), key=lambda got: max(got["seconds"]))


def first(node, ask, listens):
    """The first filtered list after a start waits until the node has read its store once."""
    node.stop()
    node.start(600)
    wait_until(listens, 60)
    begin = time.monotonic()
    answered(ask, *CHOICES[0])
    return {"seconds": [time.monotonic() - begin]}
