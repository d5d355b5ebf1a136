#!/usr/bin/python3
"""A MISP server is a list's source. Its answers in server.json were recorded from MISP 2.5.1.

To record them again, name a MISP that may be written to, has no background jobs, and reaches this machine's loopback:
  COMITY_MISP=http://127.0.0.1:8080 COMITY_MISP_KEY=FILE tests/e2e/misp/test_server.py"""
import json
import os
import sys
import time
import urllib.error
import urllib.request

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, ".."))
from fetch.serving import blocked, fetch, server  # noqa: E402
from lib import OK, REFUSED, check, check_equal, indicator, main, must, skip, story  # noqa: E402
from misp.subscriber import folder_reader  # noqa: E402

REAL, TAPE, KEY = os.environ.get("COMITY_MISP"), os.path.join(HERE, "server.json"), "k" * 40
FIRST, SECOND, THIRD, PRIVATE = ("5e1ec7ed-0000-4000-8000-00000000000%d" % number for number in range(4))


def real(path, body=None):
    with open(os.environ["COMITY_MISP_KEY"], encoding="ascii") as file:
        headers = {"Authorization": file.read().strip(), "Accept": "application/json", "Content-Type": "application/json"}
    request = urllib.request.Request(REAL + path, None if body is None else json.dumps(body).encode(), headers)
    try:
        with urllib.request.urlopen(request, timeout=120) as answer:
            return [answer.status, json.load(answer)]
    except urllib.error.HTTPError as error:
        return [error.code, json.load(error)]


class Misp:
    """Plays the tape, or records it. A step is what an analyst does, as requests to the API."""

    def __init__(self, feed):
        self.feed, self.tape, self.asked, self.name = feed, {}, [], None
        if not REAL:
            with open(TAPE, encoding="utf-8") as file:
                self.tape = json.load(file)

    def step(self, name, *requests):
        self.name, self.asked = name, []
        for path, body in requests if REAL else ():
            time.sleep(1.1)  # MISP's timestamps count seconds
            status, answer = real(path, body)
            check(status == 200 and not answer.get("errors"), "MISP takes " + path, answer)

    def answer(self, request):
        if request.path.startswith("/feed/"):
            return 200, {}, json.dumps(self.feed(request.path[len("/feed/"):])).encode()
        body = json.loads(request.body) if request.body else None
        asked = request.path + (" " + json.dumps(body) if body else "")
        if request.headers["Authorization"] != KEY:
            return 403, {}, b"{}"
        if body and body["page"] > 1:  # the first page has all events
            return 200, {}, b"[]"
        self.asked.append(request.path)
        if REAL:
            self.tape.setdefault(self.name, {})[asked] = real(request.path, body)
        status, answer = self.tape[self.name][asked.replace("includeAttachments:1", "includeAttachments:0")]  # they have none
        return status, {"Content-Type": "application/json"}, json.dumps(answer).encode()

    def keep(self):
        steps = ("%s: {\n%s}" % (json.dumps(name), ",\n".join(json.dumps({asked: answer})[1:-1] for asked, answer in step.items()))
                 for name, step in self.tape.items())
        with open(TAPE, "w", encoding="utf-8") as file:
            file.write("{%s}\n" % ",\n".join(steps))


def attribute_id(value):
    return "a77b0000-0000-4000-8000-" + value.encode().hex()[:12]


def attribute(value):
    return {"uuid": attribute_id(value), "type": "domain", "category": "Network activity", "to_ids": True, "value": value}


def add(uuid, values, tags=("tlp:green", "share"), distribution=2):
    event = {"uuid": uuid, "info": "Phishing at " + values[0], "distribution": distribution, "published": True,
             "Tag": [{"name": tag} for tag in tags], "Attribute": [attribute(value) for value in values]}
    return "/events/add", {"Event": event}


def tag(uuid, name, verb="attachTagToObject"):
    return "/tags/" + verb, {"uuid": uuid, "tag": name}


def subscribe(url):
    feed = {"name": "Comity", "provider": "Comity", "url": url + "feed", "source_format": "misp", "input_source": "network",
            "enabled": True, "distribution": 5}
    return ("/feeds/fetchFromFeed/" + real("/feeds/add", {"Feed": feed})[1]["Feed"]["id"], {}) if REAL else None


@story
def analyst_shares_by_a_tag(place):
    """What the analyst does in MISP arrives at the partner, and what the partner sent into MISP does not come back."""
    node, partner = place.mesh("cert.example", "police.example")
    misp = Misp(folder_reader(node, "--for-source"))

    def comes_to(values, text, *words):
        code, row = fetch(node, *(words or ("now", "misp")))
        wanted = sorted(value + ".example" for value in values.split())
        check_equal((code, row["error"]), (OK, ""), "the fetch works", row)
        must(lambda: sorted(blocked(partner)) == wanted, 20, text, lambda: (blocked(partner), row))
        return row

    def labels(value):
        found = partner("export", "list", "--quiet", "--tlp-max", "green").text.split()
        return "green" if value in found else "stricter"

    with server(misp.answer) as url:
        words = ["add", "misp", url, "--format", "misp-server", "--credentials", place.path("key", KEY + "\n"), "--tlp", "green",
                 "--tag", "share", "--to", partner.name]
        check_equal(node("fetch", *words).code, REFUSED, "partners get no events of unnamed organisations")
        misp.step("first", add(FIRST, ["first.example", "mistake.example", "typo.example"]), add(SECOND, ["second.example"]),
                  add(THIRD, ["third.example"]), add(PRIVATE, ["private.example"], distribution=0))
        row = comes_to("first mistake typo second third", "tagged events arrive", *words, "--org", "ORGNAME")
        check(any("distribution is 0" in each["reason"] for each in row["left_out"]), "but for the own organisation's only", row)

        misp.step("same")
        comes_to("first mistake typo second third", "nothing changes")
        check_equal(misp.asked, ["/events/index"], "and only the index is asked for")

        misp.step("draft", ("/attributes/add/" + FIRST, attribute("added.example")),
                  ("/attributes/edit/" + attribute_id("typo.example"), {"value": "mended.example"}),
                  ("/attributes/delete/" + attribute_id("mistake.example"), {}))
        comes_to("first second third", "a draft adds nothing, and what it takes back goes")
        check_equal(len(misp.asked), 2, "only the changed event is downloaded", misp.asked)

        misp.step("published", ("/events/publish/" + FIRST, {}))
        comes_to("first added mended second third", "published again, the edit arrives")

        misp.step("raised", ("/tags/add", {"name": "tlp:amber"}), tag(SECOND, "tlp:amber"))
        comes_to("first added mended second third", "a raised label")
        must(lambda: (labels("first.example"), labels("second.example")) == ("green", "stricter"), 20, "applies at once")

        misp.step("ended", tag(SECOND, "share", "removeTagFromObject"), ("/events/delete/" + THIRD, {}))
        comes_to("first added mended", "a lost tag and a deleted event end their values")

        partner.publish_good([indicator("theirs.example")], "TLP:GREEN", [node])
        must(lambda: "theirs.example" in blocked(node), 20, "the partner's report is at the node")
        misp.step("round trip", subscribe(url))
        if REAL:
            theirs = real("/attributes/restSearch", {"value": "theirs.example"})[1]["response"]["Attribute"][0]["Event"]["uuid"]
            misp.step("round trip", tag(theirs, "share"), ("/events/publish/" + theirs, {}))
        before = node.feed_ids()
        row = comes_to("first added mended theirs", "the feed has not disturbed the own events")
        check(any("from a node's feed" in each["reason"] for each in row["left_out"]), "the partner's event is left out", row)
        check_equal(node.feed_ids(), before, "and nothing returns as the agency's own")
    if REAL:
        misp.keep()


@story
def own_events_are_not_overwritten(place):
    """A MISP overwrites and unpublishes an event that a feed offers as newer. That must not happen to a list for self."""
    if REAL:
        skip("it only plays the tape")
    node = place.alone("cert.example")
    misp = Misp(folder_reader(node, "--for-source"))
    with server(misp.answer) as url:
        for step, words in (("first", ["add", "misp", url, "--credentials", place.path("key", KEY), "--tlp", "green", "--tag",
                                       "share"]),
                            ("draft", ["now", "misp"]), ("published", ["now", "misp"])):
            misp.step(step)
            check_equal(fetch(node, *words)[0], OK, "the fetch works")
            check(any("includeAttachments:1" in path for path in misp.asked), "and asks for attachments", misp.asked)
            (index,) = [answer for asked, (_, answer) in misp.tape[step].items() if asked.startswith("/events/index")]
            offered = misp.feed("manifest.json")
            check(int(offered[FIRST]["timestamp"]) <= int(index[0]["timestamp"]), "the event is offered as no newer", offered,
                  index[0])
        misp.step("draft")
        misp.tape["draft"] = misp.tape["first"] | misp.tape["draft"]
        check_equal(fetch(node, "add", "late", url, "--credentials", place.path("key", KEY), "--tlp", "green", "--tag", "share")[0],
                    OK, "a list begins while the event is a draft")
        held = [each for each in node.feed("--from", "list:late") if FIRST in json.dumps(each["object"])]
        check_equal(({each["tlp"] for each in held}, "indicator" in {each["object"]["type"] for each in held}),
                    ({"TLP:AMBER+STRICT"}, False), "it keeps the draft closed, and blocks nothing of it")
        check_equal(node("fetch", "remove", "late").code, OK, "and is removed")
        misp.step("raised")
        misp.tape["raised"].update({asked: [500, {}] for asked in misp.tape["raised"] if SECOND in asked})
        check_equal((fetch(node, "now", "misp")[0], "second.example" in blocked(node), "first.example" in blocked(node)),
                    (OK, False, True),
                    "an event that cannot be downloaded does not keep a label that the index has raised")


main()
