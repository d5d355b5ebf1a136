#!/usr/bin/python3
"""A MISP that subscribes to the feed ends up with what the node holds, whatever changed in between."""
import json
import os
import random
import sys
import time
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
from lib import LATELY, OK, USAGE, check, check_equal, indicator, indicators, main, must, must_hold, story  # noqa: E402
from misp.subscriber import Subscriber, folder_reader  # noqa: E402
from web import Web, token, web_mesh  # noqa: E402
from world import now, virtual  # noqa: E402

DAY = 86400
THEN = LATELY - 30 * DAY


def moment(seconds):
    return time.strftime("%Y-%m-%dT%H:%M:%S.000Z", time.gmtime(seconds))


def attribute(value, **more):
    return dict({"uuid": str(uuid.uuid5(uuid.NAMESPACE_DNS, value)), "type": "domain", "category": "Network activity",
                 "to_ids": True, "value": value, "timestamp": str(THEN)}, **more)


def event(name, attributes, label="green", **more):
    return json.dumps({"Event": dict({"uuid": str(uuid.uuid5(uuid.NAMESPACE_URL, name)), "info": name, "date": "2026-01-01",
                                      "timestamp": str(THEN), "Tag": [{"name": "tlp:" + label}], "Attribute": attributes}, **more)})


def recall(node, key):
    check_equal(node("recall", key, "--reason", "a mistake").code, OK, "%s is recalled" % key)


def comes_to(misp, values, text, what=Subscriber.detects):
    must(lambda: what(misp.fetch()) == sorted(values), 20, text, lambda: what(misp))


def titles(misp, value):
    return sorted(misp.events[each["place"][0]]["info"] for each in misp.attributes.values()
                  if each["value"] == value and not each["deleted"])


def blocked(node):
    return sorted(line for line in node("export", "list", "--quiet").text.splitlines() if line and not line.startswith("#"))


@story
@virtual
def taken_back(place):
    """Recalls, corrections, revocations and raised labels arrive, also across a crash; deletions leave the feed after 30 days."""
    a, b = place.mesh("agency.a", "agency.b")
    misp, low = Subscriber(folder_reader(b)), Subscriber(folder_reader(b, "--tlp-max", "green"))
    made = {name: indicator(name + ".example") for name in ("kept", "recalled", "typo", "revoked", "raised")}
    a.publish_good(list(made.values()), "green", [b])
    for each in (misp, low):
        comes_to(each, [name + ".example" for name in made], "both have the publication")
    check_equal((len(misp.events), misp.fetch().fetched), (1, []), "as one event, which is not read again while nothing changes")
    later = lambda name, **more: dict(made[name], modified=moment(now()), **more)
    recall(a, made["recalled"]["id"])
    a.publish_good([later("typo", pattern="[domain-name:value = 'right.example']"), later("revoked", revoked=True)], "green", [b])
    a.publish_good([later("raised")], "amber", [b])
    must(lambda: b.feed("--filter", "tlp = amber"), 20, "the changes are at B")
    b.kill()
    b.start()
    comes_to(misp, ["kept.example", "raised.example", "right.example"], "the old values are gone", Subscriber.holds)
    comes_to(low, ["kept.example", "right.example"], "and so is what rose above a reader's label", Subscriber.holds)
    check_equal((misp.labels("raised.example"), misp.refused), ({"tlp:amber"}, []), "the raised value has its new label alone")
    check_equal(misp.event("right.example")["uuid"], misp.event("kept.example")["uuid"], "a correction stays in its event")
    check_equal({each["value"] for each in misp.attributes.values() if each["deleted"]}, {"deleted"}, "deletions name no value")
    recall(a, made["raised"]["id"])
    comes_to(misp, ["kept.example", "right.example"], "an event's last value goes")
    check_equal(low.fetch().fetched, [], "which a reader below its label does not hear of")
    for days, events, deleted in ((29, 2, 4), (3, 1, 0)):
        a.stop()
        b.stop()
        b.world.run(days * DAY * 1000)
        b.start()
        left = Subscriber(misp.read).fetch()
        check_equal((len(left.events), len(left.attributes) - len(left.holds())), (events, deleted + events - 1),
                    "%d days later" % days)


@story
@virtual
def misp_events(place):
    """Inside a MISP object, a whole event, a raised label, to_ids switched off; and a second author who names the same event."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c")
    misp = Subscriber(folder_reader(b))
    inside = [attribute(name + ".example", object_relation="domain") for name in ("first", "second")]
    holder = {"uuid": str(uuid.uuid4()), "name": "domain-ip", "meta-category": "network", "timestamp": str(THEN),
              "Attribute": inside}
    a.publish_good(event("Operation Lantern", [attribute("outside.example")], Object=[holder]), None, [b])
    comes_to(misp, ["first.example", "outside.example", "second.example"], "the event is there")
    key = misp.event("first.example")["uuid"]
    check_equal((key, misp.attribute("first.example")["place"][1], misp.events[key]["info"]),
                (str(uuid.uuid5(uuid.NAMESPACE_URL, "Operation Lantern")), holder["uuid"], "Operation Lantern"),
                "as its author made it")
    c.publish_good(event("Operation Lantern", [attribute("outside.example")]).replace('"outside.', '"other.'), None, [b])
    comes_to(misp, ["first.example", "other.example", "outside.example", "second.example"], "another author's value is added")
    check(misp.event("other.example")["uuid"] != key, "in an event of its own")
    recall(a, "indicator--" + inside[0]["uuid"])
    comes_to(misp, ["other.example", "outside.example", "second.example"], "an attribute in an object is deleted")
    again = event("Operation Lantern", [attribute("outside.example", to_ids=False, timestamp=str(THEN + 9))], "amber",
                  Object=[dict(holder, Attribute=inside[1:])], timestamp=str(THEN + 9))
    a.publish_good(again, None, [b])
    must(lambda: misp.fetch().detects() == ["other.example", "second.example"] and "outside.example" in misp.holds() and
         misp.labels("second.example") == {"tlp:amber"}, 20, "to_ids goes off, and the label is replaced", lambda: misp.attributes)
    recall(a, "indicator--" + inside[1]["uuid"])
    recall(a, "observed-data--" + attribute("outside.example")["uuid"])
    comes_to(misp, ["other.example"], "the whole event is emptied", Subscriber.holds)
    check_equal(("Lantern" in misp.events[key]["info"], misp.objects[holder["uuid"]]["deleted"], misp.refused), (False, True, []),
                "with its title and its object")


@story
@virtual
def own_events(place):
    """The MISP that an event came from never gets it as newer, also if a partner's copy came first; other MISPs do."""
    a, b = place.mesh("agency.a", "agency.b")
    source, other = Subscriber(folder_reader(b, "--for-source")), Subscriber(folder_reader(b))
    a.publish_good(event("copied", [attribute("copy.example")]), None, [b])
    comes_to(other, ["copy.example"], "the partner's copy is there")
    b.publish_good(event("copied", [attribute("original.example")]), None, [a])
    b.publish_good(event("own", [attribute("one.example"), attribute("two.example")]), None, [a])
    comes_to(other, ["copy.example", "one.example", "original.example", "two.example"], "and the own events")
    recall(b, "indicator--" + attribute("two.example")["uuid"])
    comes_to(other, ["copy.example", "one.example", "original.example"], "other MISPs hear of a recall")
    check_equal([row["timestamp"] for row in source.fetch().manifest.values()], [str(THEN)] * 2,
                "the source sees its own timestamps")


@story
@virtual
def to_ids(place):
    """to_ids follows the verdict as it changes with time, the never-block list and this agency's word."""
    a, b = place.mesh("agency.a", "agency.b")
    misp = Subscriber(folder_reader(b))
    bare = {"type": "domain-name", "spec_version": "2.1", "id": "domain-name--%s" % uuid.uuid4(), "value": "bare.example"}
    a.publish_good([indicator("one.example"), indicator("two.example", modified=moment(now() + 5 * 3600)),
                    indicator("microsoft.com"), indicator("org.uk"), bare,
                    indicator("lan", pattern="[ipv4-addr:value = '192.168.0.0/16']"),
                    indicator("fine.example", indicator_types=["benign"]),
                    indicator("soon.example", valid_from=moment(now() + 200))], "green", [b])
    comes_to(misp, ["one.example", "two.example"], "only what blocks has to_ids")
    check_equal((len(misp.holds()), blocked(b)), (8, misp.detects()), "the rest is there without it, and the node's list agrees")
    check(all(int(each["timestamp"]) <= now() + 60 for each in misp.attributes.values()), "an author's date sets no timestamp")
    b.world.run(200 * 1000)
    comes_to(misp, ["one.example", "soon.example", "two.example"], "an indicator becomes valid")
    harmless = indicator("one.example", key="ours", indicator_types=["benign"])
    b.publish_good([harmless], "green", [a])
    comes_to(misp, ["soon.example", "two.example"], "this agency calls a value benign")
    recall(b, harmless["id"])
    comes_to(misp, ["one.example", "soon.example", "two.example"], "and takes that back")
    with open(os.path.join(b.dir, "never-block.txt"), "a", encoding="utf-8") as file:
        file.write("two.example\n")
    check_equal(b("never-block", "reload").code, OK, "the never-block list grows")
    comes_to(misp, ["one.example", "soon.example"], "which reaches MISP")


@story
@virtual
def meant_for_detection(place):
    """Composites and rules keep their author's to_ids, unless a value is one to spare. No two events have one timestamp."""
    a, b = place.mesh("agency.a", "agency.b")
    misp = Subscriber(folder_reader(b))
    kept = {"45.83.64.7|8443": "ip-dst|port", "pair.example|45.83.64.8": "domain|ip", "rule a {condition: filesize == 9}": "yara"}
    spared = {"8.8.8.8|53": "ip-dst|port", "microsoft.com|45.83.64.9": "domain|ip"}
    latest = 0
    for wave in (kept, spared):
        for value, kind in wave.items():
            a.publish_good(event("About " + value, [attribute(value, type=kind)]), None, [b])
        must(lambda: set(wave) <= set(misp.fetch().holds()), 20, "the attributes arrive", misp.holds)
        later = {int(row["timestamp"]) for row in misp.manifest.values() if int(row["timestamp"]) > latest}
        check_equal(len(later), len(wave), "a reader that takes only later events gets each one")
        latest = max(later)
    check_equal(misp.detects(), sorted(kept), "to_ids")


@story
@virtual
def events_have_a_meaning(place):
    """One for a report, a publication, or a day's single values; large ones are split; two catalogues name them alike."""
    a, b = place.mesh("agency.a", "agency.b")
    misp = Subscriber(folder_reader(b))
    named, values = indicators("named", 3)
    a.publish_good(named, "green", [b])
    for name in ("one", "two"):
        a.publish_good([indicator(name + ".example")], "green", [b])
    comes_to(misp, values + ["one.example", "two.example"], "three publications")
    check(len({misp.event(value)["uuid"] for value in (values[0], values[1], "one.example")}) == 2,
          "a list and single values are apart")
    report = lambda name, members: {"type": "report", "spec_version": "2.1",
                                    "id": "report--%s" % uuid.uuid5(uuid.NAMESPACE_URL, name),
                                    "created": moment(THEN), "modified": moment(THEN), "published": moment(THEN), "name": name,
                                    "object_refs": [each["id"] for each in members]}
    a.publish_good([report("A secret title", named[2:])], "amber", [b])
    a.publish_good([report("Spring campaign", named[:2])], "green", [b])
    must(lambda: misp.fetch().event(values[0])["info"] == "Spring campaign", 20, "a report takes its objects")
    check_equal((misp.holds(), misp.refused), (sorted(values + ["one.example", "two.example"]), []), "each value is there once")
    check("secret" not in misp.event(values[2])["info"], "a stricter report does not title a weaker event")
    a.publish_good([report("Summer campaign", named[1:2])], "green", [b])
    must(lambda: titles(misp.fetch(), values[1]) == ["Spring campaign", "Summer campaign"], 20,
         "a value is in the event of each report that names it", lambda: titles(misp, values[1]))
    recall(a, report("Spring campaign", [])["id"])
    must(lambda: not any("Spring" in each["info"] for each in misp.fetch().events.values()), 20, "a recalled report's title goes")
    check_equal((len(misp.detects()), titles(misp, values[1])), (5, ["Summer campaign"]), "and its objects stay")
    wide = [indicator("wide-%d" % i, pattern=" OR ".join("[domain-name:value = 'w%d-%d.example']" % (i, k) for k in range(500)))
            for i in range(30)]
    before = len(b.feed())
    a.publish_good(wide + [report("Wide", wide)], "green", [b])
    must_hold(b, before + 31, 60, "a report of 15,000 values is at B")
    parts = [each for each in misp.fetch().events.values() if each["info"].startswith("Wide")]
    check_equal(([each["info"] for each in parts], len(misp.holds())), (["Wide", "Wide (part 2)"], 15005), "it comes in two parts")
    check(parts[1]["extends_uuid"] == parts[0]["uuid"] and len(json.dumps(parts[0]["Attribute"], separators=",:")) < 3.2 * 2**20,
          "of bounded size")
    second = Subscriber(folder_reader(b, "--tlp-max", "amber")).fetch()
    check(all(misp.attributes[key]["place"] == each["place"] for key, each in second.attributes.items() if "w" != each["value"][0]),
          "another reader gets the same UUIDs")
    recall(a, wide[-1]["id"])
    must(lambda: len(misp.fetch().holds()) == 14505, 20, "a recall reaches the second part")
    a.publish_good([report("Week %d" % number, named[1:2]) for number in range(20)], "green", [b])
    must(lambda: len(titles(misp.fetch(), values[1])) == 16, 20, "a value is in at most 16 events")
    recall(a, named[1]["id"])
    must(lambda: not titles(misp.fetch(), values[1]), 20, "and its recall reaches them all")


@story
@virtual
def any_history(place):
    """Random publications, new versions, recalls and crashes: after each fetch MISP detects what the node's list blocks."""
    a, b = place.mesh("agency.a", "agency.b")
    misp, dice, held = Subscriber(folder_reader(b)), random.Random(36), {}
    for step in range(40):
        key = "object-%d" % dice.randrange(8)
        if key in held and dice.random() < 0.3:
            recall(a, indicator("", key=held.pop(key)[0])["id"])
        else:
            name, label = held.get(key, ("%s-%d" % (key, step), "green"))
            held[key] = (name, "amber" if dice.random() < 0.2 else label)
            made = indicator("%s-%d.example" % (held[key][1], dice.randrange(6)), key=name, modified=moment(THEN + step + 1),
                             revoked=dice.random() < 0.1)
            a.publish_good([made, indicator("filler-%d.example" % step)][:dice.randrange(1, 3)], held[key][1], [b])
        b.world.run(dice.choice((0, 300, 3000)))
        if dice.random() < 0.1:
            b.kill()
            b.start()
        if dice.random() < 0.5:
            must(lambda: sorted(set(misp.fetch().detects())) == blocked(b), 10, "step %d" % step,
                 lambda: (misp.detects(), blocked(b)))
    check(misp.detects() and not misp.refused, "and MISP refused nothing")


@story
def published(place):
    """Over HTTPS: only TLP:CLEAR is published, unless the token says otherwise; a new token goes on where the old one stopped."""
    a, b = web_mesh(place, "agency.a", "agency.b")
    reader = lambda web: lambda name: web("/misp/" + name).value
    misp = Subscriber(reader(Web(b, "misp", token(b, "misp", "--max-label", "TLP:GREEN", "--rate", "100000"))))
    a.publish_good([indicator("clear.example")], "clear", [b])
    a.publish_good([indicator("amber.example")], "amber", [b])
    a.publish_good([indicator("green.example"), indicator("wrong.example")], "green", [b])
    a.publish_good(event("mixed", [attribute("open.example"), attribute("closed.example", Tag=[{"name": "tlp:green"}])], "clear"),
                   None, [b])
    values = ["clear.example", "closed.example", "green.example", "open.example"]
    comes_to(misp, values + ["wrong.example"], "MISP has what its token may see")
    check_equal([misp.event(value)["published"] for value in values], [True, False, False, False], "only TLP:CLEAR is published")
    recall(a, indicator("wrong.example")["id"])
    must(lambda: not b.finds("wrong.example"), 20, "a recall is at B")
    web = Web(b, "rules", token(b, "rules", "--max-label", "TLP:GREEN", "--misp-published", "--rate", "100000"))
    misp.read = reader(web)
    comes_to(misp, values, "another token with the same rights tells of it")
    check_equal({(misp.event(value)["published"], misp.event(value)["distribution"]) for value in values}, {(True, "0")},
                "with --misp-published all are, for this organisation only")
    check_equal([each["misp_published"] for each in b("token", "list", "--json").value], [False, True],
                "the list says which token has it")
    check_equal(b("token", "add", "x", "--write", "--publish-to", "*", "--misp-published").code, USAGE,
                "one that does not read cannot")
    many = [json.loads(event("event %d" % i, [attribute("e%d.example" % i)])) for i in range(300)]
    a.publish_good(json.dumps({"response": many}), None, [b])
    must(lambda: len(web("/misp/manifest.json").value) == 303, 30, "a manifest of several pieces is whole")
    check_equal(len(web("/misp/hashes.csv").body.splitlines()), 304, "and so are the hashes")


main()
