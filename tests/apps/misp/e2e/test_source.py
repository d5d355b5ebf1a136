#!/usr/bin/python3
"""What a MISP server does not show: hidden tags, dropped rows, changes without a timestamp. The server here is a model of
EventsController::index and Sighting::attachOrgToSightings in MISP 2.5.1."""
import json
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
from fetch.serving import blocked, fetch, server  # noqa: E402
from lib import OK, check, check_equal, main, story  # noqa: E402

CREATOR = {"id": "7", "name": "Harbour CERT", "uuid": "0c4e7a52-91b3-4d68-a2f0-5e8d17c3b946"}
DAY_MS = 86_400_000


class Misp:
    def __init__(self):
        self.events, self.viewed = [], []

    def add(self, name, protected=False):
        number = len(self.events) + 1
        value = {"uuid": "a77b0000-0000-4000-8000-%012d" % number, "type": "domain", "category": "Network activity", "to_ids": True,
                 "timestamp": "1750000000", "value": name + ".example"}
        event = {"uuid": "e7e70000-0000-4000-8000-%012d" % number, "info": name, "date": "2025-06-15", "timestamp": "1750000000",
                 "published": True, "distribution": "3", "orgc_id": CREATOR["id"], "Orgc": CREATOR, "Attribute": [value]}
        self.events.append({"shown": event, "hidden": set(), "protected": protected})
        return self.events[-1]

    def answer(self, request):
        if request.path != "/events/index":
            self.viewed.append(request.path.split("/")[3])
            (event,) = [each["shown"] for each in self.events if each["shown"]["uuid"] == self.viewed[-1]]
            return 200, {}, json.dumps({"Event": event}).encode()
        asked = json.loads(request.body)
        barred = {tag[1:] for tag in asked.get("tag", []) if tag[0] == "!"}
        found = [each for each in self.events
                 if not each["hidden"] & barred and asked.get("eventid") in (None, each["shown"]["uuid"])]
        page = found[(asked["page"] - 1) * asked["limit"]:][:asked["limit"]]
        rows = [dict(each["shown"], Attribute=[]) for each in page if not each["protected"]]
        return 200, {"X-Result-Count": len(found)}, json.dumps(rows).encode()


def comes_to(node, names, text, *words):
    code, row = fetch(node, *(words or ("now", "misp")))
    check_equal((code, sorted(blocked(node))), (OK, sorted(name + ".example" for name in names)), text, row)


def added(place, url):
    return "add", "misp", url, "--format", "misp-server", "--credentials", place.path("key", "k" * 40), "--tlp", "green"


def started(place):
    node = place.node("cert.example")
    place.start(node, link=False)
    return node, Misp()


@story
def the_index_is_asked(place):
    """Pages that protected events have shortened or emptied are not the last, and a tag excludes although no answer shows it."""
    node, misp = started(place)
    first = misp.add("first")
    for _ in range(1999):
        misp.add("protected", protected=True)
    misp.add("last")
    misp.add("internal")["hidden"].add("keep-here")
    with server(misp.answer) as url:
        comes_to(node, ["first", "last"], "the third page is read, without the excluded event", *added(place, url), "--tag",
                 "!keep-here")
        first["hidden"].add("keep-here")
        comes_to(node, ["last"], "an event that gets the tag later ends")


@story
def events_are_read_again(place):
    """A sighting raises no timestamp. Within a week each event is read once more, and not all on one day."""
    node, misp = started(place)
    names = ["n%d" % number for number in range(40)]
    events = [misp.add(name)["shown"] for name in names]
    for number, event in enumerate(events):
        event["publish_timestamp"] = str(1750000000 + number)
    with server(misp.answer) as url:
        comes_to(node, names, "all events are taken", *added(place, url))
        expired = {"type": "2", "date_sighting": "1750000100"}
        events[0]["Attribute"][0]["Sighting"] = [dict(expired, org_id=CREATOR["id"])]
        events[1]["Attribute"][0]["Sighting"] = [dict(expired, org_id="8")]
        days = []
        for day in range(1, 8):
            node.stop()
            misp.viewed = []
            node.env["COMITY_CLOCK_OFFSET_MS"] = str(day * DAY_MS)
            node.start()
            fetch(node, "now", "misp")
            days.append(misp.viewed)
        check_equal(set(sum(days, [])), {event["uuid"] for event in events}, "each event was read again")
        check(max(map(len, days)) < 20 and sum(map(len, days)) < 45, "a share on each day", list(map(len, days)))
        comes_to(node, names[1:], "the creator's expiration ends its value, and another's does not")


main()
