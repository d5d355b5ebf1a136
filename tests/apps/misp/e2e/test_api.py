#!/usr/bin/python3
"""MISP's reading API and CrowdSec's decision stream, asked as the tools of response teams ask them."""
import ipaddress
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import time
import urllib.request
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
from lib import LATELY, OK, USAGE, check, check_equal, indicator, indicators, main, must, skip, story  # noqa: E402
from web import Web, start, token, web_mesh  # noqa: E402

THEN = str(LATELY)
HASH = "9e107d9d372bb6826bd81d3542a419d6"


class Tool(Web):
    """A client that sends its key as MISP's clients do."""

    def __init__(self, node, name, *options):
        super().__init__(node, name, token(node, name, "--rate", "10000", *options))
        self.authorization = self.secret

    def post(self, path, **body):
        return self(path, method="POST", body=json.dumps(body).encode(), Accept="application/json", Content_Type="application/json")

    def attributes(self, **body):
        return self.post("/attributes/restSearch", **body).value["response"]["Attribute"]

    def values(self, **body):
        return sorted(each["value"] for each in self.attributes(**body))

    def events(self, **body):
        return [each["Event"] for each in self.post("/misp/events/restSearch", **body).value["response"]]


def attribute(value, kind, **more):
    return dict({"uuid": str(uuid.uuid5(uuid.NAMESPACE_DNS, value)), "type": kind, "category": "Network activity", "to_ids": True,
                 "value": value, "timestamp": THEN}, **more)


def address(value, **more):
    kind = "ipv6" if ":" in value else "ipv4"
    return dict(indicator(value.replace("/", "-")), pattern="[%s-addr:value = '%s']" % (kind, value), **more)


def stocked(place):
    """A reader with a partner's MISP event, a GREEN list and an AMBER indicator."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    event = {"uuid": str(uuid.uuid4()), "info": "Nightfall", "date": "2026-01-01", "timestamp": THEN, "threat_level_id": "1",
             "Tag": [{"name": "tlp:green"}, {"name": "campaign:nightfall"}],
             "Attribute": [attribute("c2.example|45.83.64.7", "domain|ip"), attribute("google.com", "domain"),
                           attribute("http://drop.example/a%20b/c", "url", Tag=[{"name": "stage:one"}]),
                           attribute("seen.example", "domain", to_ids=False)],
             "Object": [{"uuid": str(uuid.uuid4()), "name": "file", "timestamp": THEN,
                         "Attribute": [attribute(HASH, "md5", category="Payload delivery", object_relation="md5")]}]}
    check_equal(partner("publish", "-", "--to-all", input=json.dumps({"Event": event}).encode()).code, OK, "an event is published")
    partner.publish_good([indicator("listed.example"), address("2a01:4f8::7")], "green", [node])
    partner.publish_good([indicator("amber.example")], "amber", [node])
    must(lambda: node("search", "amber.example").code == OK, 20, "all has arrived")
    return node, partner


@story
def searches(place):
    """Each filter selects what it does in MISP, within the token's rights; what is not understood is refused."""
    node, partner = stocked(place)
    tool, low = Tool(node, "soc"), Tool(node, "low", "--tlp-max", "green")
    url, pair = "http://drop.example/a%20b/c", "c2.example|45.83.64.7"
    event = sorted([HASH, pair, "google.com", url, "seen.example"])
    everything = sorted(event + ["listed.example", "2a01:4f8::7", "amber.example"])
    table = [({}, everything), ({"value": "LISTED.example"}, ["listed.example"]), ({"value": "45.83.64.7"}, [pair]),
             ({"value": pair}, [pair]), ({"value": "2a01:04f8:0::7"}, ["2a01:4f8::7"]), ({"value": url}, [url]),
             ({"value": "unknown.example"}, []), ({"value": "%.com"}, ["google.com"]), ({"value": "example"}, []),
             ({"value": [HASH.upper(), "0" * 32], "type": ["md5", "sha1"], "to_ids": 1}, [HASH]),
             ({"value": HASH, "type": "sha1"}, []), ({"category": "Payload delivery"}, [HASH]),
             ({"type": "md5&&url"}, [HASH, url]), ({"type": "md5,url"}, [HASH, url]), ({"tags": "!tlp:amber&&!tlp:green"}, []),
             ({"value": "http://drop.example/a b/c"}, [url]), ({"value": url + "#anna"}, [url]),
             ({"value": ["45.83.64.0/21", "2A01:04f8::/32"]}, ["2a01:4f8::7", pair]), ({"value": "45.83.65.0/24"}, []),
             ({"value": ["*.drop.example", "*.com", "!*.google.com"]}, [url]),
             ({"value": "seen.example&&listed.example"}, ["listed.example", "seen.example"]),
             ({"value": ["seen.example", "listed.example", "!Listed.example", "seen.example"]}, ["seen.example"]),
             ({"value": {"AND": ["C2.example", "45.83.64.7", "c2.example"]}}, [pair]),
             ({"value": {"AND": ["c2.example", "c2.example", "google.com"]}}, []),
             ({"value": ["goo%", "listed.example", "seen.%", "!%n.example"]}, ["google.com", "listed.example"]),
             ({"to_ids": 0}, ["google.com", "seen.example"]), ({"to_ids": [0, 1]}, everything),
             ({"type": "domain", "enforceWarninglist": True}, ["amber.example", "listed.example", "seen.example"]),
             ({"tags": "campaign:%"}, event), ({"tags": ["tlp:amber"]}, ["amber.example"]),
             ({"tags": {"AND": ["stage:one", "tlp:green"]}}, [url]), ({"tags": ["!tlp:green"], "eventid": []}, ["amber.example"]),
             ({"tags": "Stage:ONE"}, [url]), ({"tags": "stage"}, []),
             ({"tags": ["stage:one", "TLP:Amber"]}, ["amber.example", url]),
             ({"tags": ["campaign:nightfall", "!stage:one"]}, sorted(set(event) - {url})),
             ({"eventinfo": "night%", "threat_level_id": 1, "org": "agency.b"}, event), ({"to": "2026-01-01"}, event),
             ({"last": "1h", "published": True}, everything), ({"published": 0}, []),
             ({"timestamp": [0, int(time.time()) - 3600]}, []), ({"request": {"value": "seen.example"}}, ["seen.example"]),
             ({"returnFormat": "json", "withAttachments": 0, "includeContext": 0, "deleted": False, "org": None}, everything)]
    for body, wanted in table:
        check_equal(tool.values(**body), wanted, "the attributes for %s" % json.dumps(body))
    check_equal({(len(each["RelatedEvent"]), len(each["Galaxy"])) for each in tool.events()}, {(0, 0)}, "as in MISP")
    check_equal((low.values(value="amber.example"), len(low.values())), ([], 7), "a token sees nothing above its label")
    for path, wanted in (("value:listed.example", ["listed.example"]), ("value:http://drop.example/a%2520b/c/type:url", [url]),
                         ("json/type:md5||url/limit:5/", [HASH, url])):
        found = tool("/attributes/restSearch/" + path).value["response"]["Attribute"]
        check_equal(sorted(each["value"] for each in found), wanted, "GET %s" % path)
    for body in ({"object_name": "file"}, {"value": ""}, {"value": []}, {"value": None}, {"timestamp": "yesterday"},
                 {"order": "timestamp desc"},
                 {"returnFormat": "csv"}, {"to_ids": 2}, {"tags": {"XOR": ["a"]}}, {"limit": -1}, {"value": ["x"] * 10001},
                 {"returnFormat": "text", "deleted": [0, 1]}):
        answer = tool.post("/attributes/restSearch", **body)
        check_equal((answer.status, sorted(answer.value)), (400, ["message", "name", "url"]), "refused: %.40s" % json.dumps(body))
    check_equal(tool("/servers/getVersion", Authorization="wrong").status, 403, "a wrong key gets MISP's status")
    check_equal(tool("/users/view/me.json").value["User"]["email"], "soc", "PyMISP learns who it is")
    check_equal(tool("/taxii2/").status, 401, "TAXII takes no bare key")

    found = tool.attributes(value=HASH, includeEventTags=1)[0]
    numbers = [found[key] for key in ("id", "event_id", "object_id", "timestamp")] + [found["Event"]["publish_timestamp"]]
    check(all(re.fullmatch(r"[1-9]\d*", each) for each in numbers), "ids and times are numbers written as text", found)
    check(abs(int(found["timestamp"]) - time.time()) < 3600, "the time is that of the arrival", found)
    check("campaign:nightfall" in [tag["name"] for tag in found["Tag"]], "the event's tags are included on request", found)
    check_equal({tag["local"] for tag in found["Tag"] + found["Event"]["Tag"]}, {False}, "no tag is local")
    check_equal(tool.values(eventid=found["event_id"]), event, "an event is found by its id")
    whole = tool.events(value=HASH)
    check_equal([(each["id"], each["info"], each["published"], len(each["Attribute"]), each["Object"][0]["id"]) for each in whole],
                [(found["event_id"], "Nightfall", True, 4, found["object_id"])], "a search for events returns the whole event")
    check_equal(len(tool.events(value=HASH, enforceWarninglist=1)[0]["Attribute"]), 3, "without popular names, on request")
    check_equal([each["Object"] for each in tool.events(tags="tlp:amber")], [[]], "an event without objects has an empty list")
    check_equal(["Attribute" in each for each in tool.events(metadata=1)], [False] * 3, "metadata comes without attributes")
    check_equal([len(tool.events(limit=2, page=page, order="timestamp")) for page in (1, 2, 3)], [2, 1, 0], "events come in pages")

    gone = tool.attributes(value="listed.example")[0]
    check_equal(partner("recall", indicator("listed.example")["id"], "--reason", "wrong").code, OK, "an indicator is recalled")
    must(lambda: node("search", "listed.example").code != OK, 20, "the recall arrives")
    check_equal(tool.values(value="listed.example"), [], "the next look-up misses it")
    check_equal([(each["uuid"], each["deleted"]) for each in tool.attributes(deleted=1)], [(gone["uuid"], True)],
                "it counts as deleted")
    check_equal(["listed.example" in json.dumps(tool.events(deleted=1))], [False], "and its value is nowhere")


@story
def pages(place):
    """A client that pages, or follows the timestamps, gets each attribute; a long answer is complete."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    tool, wanted, had, since = Tool(node, "soc"), set(), set(), "0"
    for batch, count in enumerate((4500, 3, 40)):
        objects, _ = indicators("batch%d" % batch, count)
        node.publish_good(objects, "green", [partner])
        wanted |= {each["pattern"].split("'")[1] for each in objects}
        got = []
        for page in range(1, 20):
            more = tool.attributes(timestamp=since, order="timestamp", page=page, limit=1300)
            got += more
            if not more:
                break
        times = [int(each["timestamp"]) for each in got]
        check(times == sorted(times) and len({each["id"] for each in got}) == len(got), "pages are in order, without repeats")
        had |= {each["value"] for each in got}
        since = got[-1]["timestamp"]
        check_equal(len(wanted - had), 0, "the cursor misses nothing of publication %d" % batch)
    every = [each["uuid"] for each in tool.attributes()]
    check_equal((len(every), len(set(every))), (len(wanted), len(wanted)), "an answer of megabytes has each once")
    check_equal([each["uuid"] for each in tool.attributes(page=3, limit=2100)], every[4200:], "a page may be asked for first")
    check_equal(tool.attributes(order="timestamp", to_ids=0), [], "a search in which nothing passes comes to an end")
    again = [dict(indicator("same%d" % at), pattern="[domain-name:value = 'same.example']") for at in range(600)]
    node.publish_good(again, "green", [partner])
    check_equal(len(tool.attributes(value="same.example")), 600, "a value's reports are all found, however many")
    check_equal(tool.attributes(page=2), [], "without a limit there is one page")


@story
def many_values(place):
    """A request may have 10,000 values, and each spelling finds its own attributes, also if two tools ask in the same second."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    stored = ["2a01:4f8::%x" % number for number in range(1, 1301)]
    node.publish_good([address(value) for value in stored[:1000]], "green", [partner])
    node.publish_good([address(value) for value in stored[1000:]], "amber", [partner])
    tool, low = Tool(node, "soc"), Tool(node, "low", "--tlp-max", "green")
    asked = [ipaddress.ip_address(value).exploded for value in stored[100:]] + ["%064x" % number for number in range(8800)]
    check_equal(tool.values(value=asked), sorted(stored[100:]), "all that is stored is found, in an answer of several pieces")
    check_equal(low.values(value=asked), sorted(stored[100:1000]), "another token gets only its share of the same query")
    check_equal(tool.values(value=asked[:-1] + ["!" + asked[0]]), sorted(stored[101:]), "one term with ! takes its value out")


@story
def changed_meanwhile(place):
    """A value is not missed because its object gets a new version while a client is still reading the answer."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    values = ["slow%d.example" % number for number in range(300)]
    event = {"uuid": str(uuid.uuid4()), "info": "Long title " * 4000, "timestamp": THEN, "Tag": [{"name": "tlp:green"}],
             "Attribute": [attribute(value, "domain") for value in values]}
    last = dict(indicator("last"), pattern="[domain-name:value = 'last.example']")
    check_equal(node("publish", "-", "--to-all", input=json.dumps({"Event": event}).encode()).code, OK, "an event is published")
    node.publish_good([last], "green", [partner])
    tool = Tool(node, "soc")
    tool.connection.request("POST", "/attributes/restSearch", json.dumps({"value": values + ["last.example"]}),
                            {"Authorization": tool.secret, "Content-Type": "application/json"})
    answer = tool.connection.getresponse()  # each attribute repeats the title, so the answer is more than the sockets hold
    node.publish_good([dict(last, name="changed", modified="2026-06-01T00:00:00.000Z")], "green", [partner])
    found = {each["value"] for each in json.load(answer)["response"]["Attribute"]}
    check_equal(found ^ set(values), {"last.example"}, "it is found with all others")


@story
def as_text(place):
    """returnFormat text gives each value once, on a line of its own, and by default only those for detection."""
    node, partner = stocked(place)
    subject = attribute("Invoice\n9.9.9.9", "email-subject")
    event = {"uuid": str(uuid.uuid4()), "info": "Mails", "timestamp": THEN, "Tag": [{"name": "tlp:green"}],
             "Attribute": [subject, attribute("listed.example", "hostname")]}
    check_equal(node("publish", "-", "--to-all", input=json.dumps({"Event": event}).encode()).code, OK, "an event is published")
    tool = Tool(node, "soc", "--tlp-max", "green")

    def lines(**body):
        answer = tool.post("/attributes/restSearch", returnFormat="text", **body)
        check_equal((answer.status, answer.headers["content-type"]), (200, "text/plain; charset=UTF-8"), "a list is plain text")
        return sorted(answer.body.decode().splitlines(keepends=True))

    check_equal(lines(type=["domain", "hostname"]), ["listed.example\n"], "no repeat, no popular name, nothing above the label")
    check_equal(lines(type="domain", to_ids=0), ["google.com\n", "seen.example\n"], "the others come on request")
    check_equal(lines(type="email-subject", to_ids=[0, 1]), ["Invoice\\x0a9.9.9.9\n"], "a value cannot add a line")
    check_equal(lines(value="unknown.example"), [], "an empty list has no line")
    check_equal(tool.post("/events/restSearch", returnFormat="text").status, 400, "events have no such form")
    long = ["http://long.example/%d/%s" % (number, "x" * 900) for number in range(1300)]
    twice = [dict(indicator("long%d" % at), pattern="[url:value = '%s']" % url) for at, url in enumerate(long * 2)]
    node.publish_good(twice, "green", [partner])
    check_equal(lines(value="http://long.%"), sorted(url + "\n" for url in long), "a streamed list has each value once")


@story
def look_up_first(place):
    """A look-up of a value is answered before the catalogue is made, follows versions and recalls, and agrees with the feed."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    moved, recalled, kept = (dict(indicator(name), pattern="[domain-name:value = '%s.example']" % name)
                             for name in ("old", "gone", "kept"))
    node.publish_good(indicators("many", 2500)[0] + [moved, recalled, kept], "green", [partner])
    node.publish_good([dict(indicator("amber"), pattern="[domain-name:value = 'amber.example']")], "amber", [partner])
    tool = Tool(node, "soc", "--tlp-max", "green")
    early = {name: tool.attributes(value=name + ".example") for name in ("old", "gone", "kept", "amber")}
    check_equal([len(each) for each in early.values()], [1, 1, 1, 0], "each value that the token may see is found")
    node.publish_good([dict(moved, pattern="[domain-name:value = 'new.example']", modified="2026-06-01T00:00:00.000Z")], "green",
                      [partner])
    check_equal(node("recall", recalled["id"], "--reason", "wrong").code, OK, "one is recalled")
    check_equal([len(tool.attributes(value=name + ".example")) for name in ("old", "gone", "new")], [0, 0, 1], "look-ups follow")
    every = {each["value"]: (each["uuid"], each["event_id"]) for each in tool.attributes()}
    check_equal(len(every), 2502, "a whole search has all that stands")
    check_equal(every["kept.example"], (early["kept"][0]["uuid"], early["kept"][0]["event_id"]), "under the same ids")
    check(early["gone"][0]["uuid"] in [each["uuid"] for each in tool.attributes(deleted=1)], "what was shown is listed as deleted")


@story
def planned(place):
    """Among many objects, a wildcard, a network and a type find the same before the catalogue is made and after, however an
    author has spelled the values."""
    node, partner = stocked(place)
    spelled = [dict(indicator("umlaut"), pattern="[domain-name:value = 'b\u00fccher.wren.example']"), address("45.83.65.9")]
    event = {"uuid": str(uuid.uuid4()), "info": "Escapes", "date": "2026-01-01", "timestamp": THEN, "Tag": [{"name": "tlp:green"}],
             "Attribute": [attribute("C:/wren/lark.exe", "filename", category="Payload delivery")]}
    node.publish_good(indicators("many", 1200)[0] + spelled + indicators("more", 1200)[0], "green", [partner])
    node.publish_good(json.dumps({"Event": event}), "green", [partner])
    tool = Tool(node, "soc", "--tlp-max", "green")
    wanted = [({"value": "xn--bcher%"}, ["xn--bcher-kva.wren.example"]), ({"value": "%:/WREN/lark%"}, ["C:/wren/lark.exe"]),
              ({"value": ["45.83.65.0/24", "%sted.example"]}, ["45.83.65.9", "listed.example"]), ({"value": "%amber.exa%"}, []),
              ({"type": "md5"}, [HASH]), ({"type": "ip-dst", "value": "!45.%"}, ["2a01:4f8::7"]), ({"type": "sha1"}, [])]
    for when in ("before", "after"):
        for query, values in wanted:
            check_equal(tool.values(**query), values, "%s: %s" % (when, query))
        check(len(tool.attributes(type="domain")) > 2400, "a type that many have is found, too")


@story
def sightings(place):
    """A sighting needs its own right, and reaches the author only by the rule of `match --tell`."""
    node, partner = stocked(place)
    plain, tool = Tool(node, "plain"), Tool(node, "zeek", "--sightings")
    key = indicator("listed.example")["id"]
    check_equal(plain.post("/sightings/add", values=["listed.example"]).status, 403, "a token that only reads may not")
    check_equal(tool.post("/sightings/add", value="listed.example", type="1").status, 400, "a tool calls nothing a false positive")
    check("Sighting" not in tool.post("/sightings/add", value="%.example").value, "an unknown value gets only a message")
    answer = tool.post("/sightings/add", values=["listed.example"], source="wazuh").value
    check_equal((answer["reported"], "Sighting" in answer), (0, True), "an unconfirmed indicator's author hears nothing")
    check_equal(node("sighting", key, "--opinion", "agree").code, OK, "somebody confirms it")
    found = tool.attributes(value="listed.example")[0]
    for name in (found["uuid"], found["id"]):
        answer = tool("/sightings/add/" + name, method="POST", body=b"").value
        check_equal((answer["reported"], answer["Sighting"]["attribute_id"]), (1, found["id"]), "now it is reported")
    seen = must(lambda: partner("get", key, "--json").value["sightings"]["seen"], 20, "the author hears of it")
    check_equal(seen, 1, "once an hour")


def decisions(web, startup=False, **query):
    answer = web("/v1/decisions/stream", dict(query, startup=str(startup).lower()), Authorization=None, X_Api_Key=web.secret).value
    return tuple(sorted(each["value"] for each in answer[key] or []) for key in ("new", "deleted"))


@story
def stream(place):
    """A bouncer gets the addresses to block, then the changes; after a restart of the node everything is renewed."""
    node, partner = web_mesh(place, "agency.a", "agency.b")
    web = Web(node, "fw", token(node, "fw", "--rate", "10000", "--tlp-max", "green"))
    blocked = ["2a01:4f8::7", "45.83.64.7", "45.83.65.0/24"]
    objects = [address(each) for each in blocked]

    def changes():  # a renewal may fall on any request
        new, deleted = decisions(web)
        check(not set(new) & set(deleted), "no value is both new and deleted")
        return [each for each in new if each not in blocked], deleted
    node.publish_good(objects + [address("10.0.0.1"), address("45.83.66.1", revoked=True), indicator("c2.example")], "green",
                      [partner])
    node.publish_good([address("45.83.67.1")], "amber", [partner])
    check_equal(decisions(web, True), (blocked, []), "at the start all whose verdict is block")
    check_equal(changes(), ([], []), "then nothing")
    node.publish_good([address("45.83.68.1")], "green", [partner])
    check_equal(node("recall", objects[1]["id"], "--reason", "wrong").code, OK, "one is recalled")
    check_equal(changes(), (["45.83.68.1"], ["45.83.64.7"]), "then the changes")
    ask = lambda value: web("/v1/decisions", {"ip": value}, Authorization=None, X_Api_Key=web.secret).value
    check_equal([bool(ask(each)) for each in ("45.83.65.9", "45.83.64.7", "45.83.67.1")], [True, False, False], "single addresses")
    check_equal(web("/v1/decisions/stream", Authorization=None, X_Api_Key="wrong").status, 403, "a wrong key is refused")
    node.stop()
    start(place, node, link=False)
    check_equal(decisions(web, scopes="range"), (["45.83.65.0/24"], []), "a renewal deletes nothing, and has the scopes asked for")
    check_equal(decisions(web, True), (["2a01:4f8::7", "45.83.65.0/24", "45.83.68.1"], []), "nor does a bouncer's own restart")
    check_equal(node("recall", objects[0]["id"], "--reason", "wrong").code, OK, "another is recalled")
    key = {"Authorization": None, "X_Api_Key": web.secret}
    check_equal([web("/v1/decisions/stream", method="HEAD", **key).status,
                 web("/v1/usage-metrics", method="POST", body=b"{}", **key).status],
                [200, 201], "a look whether the node is there, and a bouncer's statistics")
    check_equal(decisions(web)[1], ["2a01:4f8::7"], "neither takes a change away")


@story
def bouncer(place):
    """Debian's CrowdSec bouncer, set up as `token add --for crowdsec` says, adds and removes addresses."""
    program = shutil.which("crowdsec-custom-bouncer") or skip("crowdsec-custom-bouncer is not installed")
    node, partner = web_mesh(place, "agency.a", "agency.b")
    objects = [address("45.83.64.7"), address("45.83.65.0/24")]
    node.publish_good(objects, "green", [partner])
    script, calls, settings = place.path("script"), place.path("calls"), place.path("bouncer.yaml")
    with open(script, "w", encoding="ascii") as out:
        out.write('#!/bin/sh\necho "$1 $2" >>%s\n' % calls)
    os.chmod(script, 0o755)
    with open(settings, "w", encoding="ascii") as out:
        out.write("bin_path: %s\nupdate_frequency: 200ms\nlog_mode: stdout\nlog_level: info\ndaemonize: false\n" % script)
        out.write("prometheus:\n  enabled: false\n" + node("token", "add", "fw", "--for", "crowdsec").text)

    def held():
        values = set()
        if os.path.exists(calls):
            with open(calls, encoding="ascii") as file:
                for verb, value in (line.split() for line in file):
                    (values.add if verb == "add" else values.discard)(str(ipaddress.ip_network(value)))
        return values
    environment = {"PATH": os.environ["PATH"], "SSL_CERT_FILE": os.path.join(node.dir, "web.crt")}
    with subprocess.Popen([program, "-c", settings], env=environment, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as process:
        try:
            must(lambda: held() == {"45.83.64.7/32", "45.83.65.0/24"}, 20, "the bouncer adds both", held)
            check_equal(node("recall", objects[0]["id"], "--reason", "wrong").code, OK, "one is recalled")
            must(lambda: held() == {"45.83.65.0/24"}, 20, "the bouncer removes it", held)
        finally:
            process.kill()


@story
def single_events(place):
    """n8n tests its key and fetches one event. A route that does not exist is not blamed on the key."""
    node, partner = stocked(place)
    tool, low = Tool(node, "soar"), Tool(node, "low", "--tlp-max", "green")
    for path in ("/tags", "/tags/index.json", "/misp/tags"):
        check_equal([each["name"] for each in low(path).value["Tag"]], ["tlp:clear", "tlp:green"], path + " has the token's labels")
    event = low.events(eventinfo="Nightfall")[0]  # other rights have other timestamps
    for name in (event["id"], event["uuid"], event["uuid"].upper() + ".json"):
        check_equal(low("/events/view/" + name).value, {"Event": event}, "an event comes whole as " + name)
    check_equal(low("/events/view/" + event["id"], method="HEAD").status, 200, "HEAD says that it exists")
    stricter = tool.events(value="amber.example")[0]
    check_equal(tool("/events/view/" + stricter["id"]).status, 200, "a stricter event is there")
    for name in (stricter["id"], stricter["uuid"], str(uuid.uuid4()), "", "%25", "!1", event["id"] + "/value:x"):
        answer = low.post("/events/view/" + name, eventid=event["id"]) if name == stricter["id"] else low("/events/view/" + name)
        check(answer.status in (400, 404) and "Event" not in answer.value, "the lower token gets no event as '%s'" % name)
    for method, path in (("GET", "/organisations"), ("GET", "/misp/galaxies/index"), ("POST", "/tags/add"), ("GET", "/admin/users"),
                         ("DELETE", "/events/delete/1"), ("POST", "/objects/restSearch")):
        check_equal((tool(path, method=method).status, tool(path, method=method, Authorization="wrong").status), (404, 403),
                    "%s %s is missing, and a wrong key is refused" % (method, path))
    check_equal([tool(path).status for path in ("/feed.jsonl", "/misp/manifest.json")], [401, 401], "feeds take no bare key")
    partner("recall", indicator("amber.example")["id"], "--reason", "a mistake")
    must(lambda: "amber.example" not in json.dumps(tool("/events/view/" + stricter["id"]).value), 20, "a recall takes effect")


@story
def settings(place):
    """The settings for each tool have the token and an address that answers."""
    node, _ = web_mesh(place, "agency.a", "agency.b")
    refused = node("token", "add", "x", "--for", "nonesuch")
    check_equal((refused.code, node("token", "list", "--json").value), (USAGE, []), "an unknown tool gets no token")
    tools = re.search(r"one of ([a-z0-9 -]+)", str(refused))[1].split()
    context = ssl.create_default_context(cafile=os.path.join(node.dir, "web.crt"))
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    tokens = {}
    for tool in tools:
        made = tokens[tool] = node("token", "add", tool, "--for", tool, "--json").value
        check(made["token"] in made["settings"] and made["url"] in made["settings"], "%s: its settings have both" % tool, made)
        check(tool != "misp2sentinel" or "misp_verifycert = 'web.crt'" in made["settings"], "and check the certificate", made)
    rates = {each["name"]: each["rate"] for each in node("token", "list", "--json").value}
    check_equal((rates["crowdsec"], rates["misp"]), (5000, 50), "a proxy may ask for each of its visitors")
    made = tokens["pymisp"]
    asked = urllib.request.Request(made["url"] + "/servers/getVersion", headers={"Authorization": made["token"]})
    check_equal(opener.open(asked).status, 200, "the address answers, under a name that the certificate has")


main()
