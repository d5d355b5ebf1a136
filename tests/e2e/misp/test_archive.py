#!/usr/bin/python3
"""The agency's own archive: MISP events move into the list `own` and out again whole, and what they restrict stays restricted."""
import base64
import contextlib
import glob
import json
import os
import random
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import OK, REFUSED, ROOT, check, check_equal, indicator, main, must, settle, short, skip, story  # noqa: E402
from misp.subscriber import folder_reader  # noqa: E402
from web import Web, token, web_mesh  # noqa: E402
from world import in_turns, now, virtual  # noqa: E402

DAY = 86400
DATA = os.path.join(os.environ.get("COMITY_SHARED", os.path.join(ROOT, "../shared")), "data/misp")
DROPPED = {"id", "event_id", "object_id", "attribute_id", "referenced_id", "tag_id", "galaxy_id", "galaxy_cluster_id", "user_id",
           "old_id", "event_tag_id", "attribute_tag_id", "event_creator_email", "email", "RelatedEvent", "RelatedAttribute",
           "Attribute", "Object", "EventReport"}
CONTEXT = ("運転員の報告", "CVE-2030-4711", "dump.bin", "https://advisory.example/4711")


def named(name):
    return str(uuid.uuid5(uuid.NAMESPACE_URL, name))


def attribute(kind, value, to_ids=True, age=1, **more):
    return dict({"uuid": named(value), "type": kind, "category": "Other", "value": value, "to_ids": to_ids, "distribution": "5",
                 "timestamp": str(int(now()) - age * DAY), "comment": ""}, **more)


def event(name, attributes, later=0, **more):
    return {"Event": dict({"uuid": named(name), "info": name, "date": "2026-01-01", "timestamp": str(int(now()) - 600 + later),
                           "published": True, "distribution": "3", "Orgc": {"name": "Harbour Lab", "uuid": named("lab")},
                           "Tag": [{"name": "tlp:green", "colour": "#33FF00"}], "Attribute": attributes}, **more)}


def keep(node, document, *words, code=OK):
    result = node("publish", node.place.path("in.json", json.dumps(document)), "--to", "self", "--json", *words)
    check_equal(result.code, code, "the events are kept", result)
    return result


def archive(node):
    result = node("export", "misp", "--archive")
    check_equal(result.code, OK, "the archive is exported", result)
    return json.loads(result.text)


def blocked(node, *words):
    return sorted(line for line in node("export", "list", "--quiet", *words).text.splitlines() if line and line[0] != "#")


def plain(value, key=""):
    if isinstance(value, dict) and key not in ("meta", "Org", "Orgc", "Organisation"):
        dropped = DROPPED | ({"distribution"} if value.get("default") else set())
        return {name: plain(each, name) for name, each in value.items() if name not in dropped}
    return [plain(each) for each in value] if isinstance(value, list) else value


def things(events):
    """Each event, object, attribute and report by its UUID, with what it stands in."""
    found = {}
    for whole in (each.get("Event", each) for each in events):
        found[whole["uuid"]] = plain(whole)
        for part in whole.get("Attribute", []) + whole.get("Object", []) + whole.get("EventReport", []):
            found[part["uuid"]] = dict(plain(part), within=whole["uuid"])
            found.update({each["uuid"]: dict(plain(each), within=part["uuid"]) for each in part.get("Attribute", [])})
    return found


def differences(ours, theirs):
    return [(key, name, short(each.get(name), 99), short(theirs.get(key, {}).get(name), 99)) for key, each in ours.items()
            for name in set(each) | set(theirs.get(key, ())) if each.get(name) != theirs.get(key, {}).get(name)][:5]


def incident():
    sample = base64.b64encode(bytes(range(256)) * 1200).decode()
    server = attribute("ip-dst", "198.51.100.77", object_relation="ip")
    return event("Einbruch im Klärwerk", [
        attribute("domain", "pump.example", Tag=[{"name": "look-again-friday", "local": True}], comment="the loader's server"),
        attribute("text", "運転員の報告", False, unheard_of={"deep": [1, None]}), attribute("vulnerability", "CVE-2030-4711", False),
        attribute("attachment", "dump.bin", False, data=sample), attribute("link", "https://advisory.example/4711", False),
        attribute("hostname", "shift.example", distribution="4", sharing_group_id="3",
                  SharingGroup={"uuid": named("water"), "name": "Waterworks"})],
        Object=[{"uuid": named("port"), "name": "ip-port", "meta-category": "network", "distribution": "5", "Attribute": [server],
                 "ObjectReference": [{"uuid": named("ref"), "referenced_uuid": named("pump.example"), "relationship_type": "calls",
                                      "Attribute": {"uuid": named("pump.example"), "value": "pump.example"}}]}],
        EventReport=[{"uuid": named("report"), "name": "Timeline", "content": "Valve opened at noon", "distribution": "0"}])


@story
@in_turns
def whole(place):
    """All of an event comes back; a tool that reads TLP:GREEN sees nothing that MISP keeps from it; each ending takes its parts."""
    a, b = place.mesh("agency.a", "agency.b")
    made = incident()
    keep(a, made)
    out = archive(a)
    check_equal(differences(things([made]), things(out["response"])), [], "the export has each member of each part")
    check_equal(keep(a, out).value["accepted"], 0, "a second round changes nothing")
    green = a("export", "stix", "--tlp-max", "green", "--quiet").text
    check("pump.example" in green and "4711" in green, "the open parts are TLP:GREEN")
    check_equal([word for word in ("look-again", "unheard_of", "shift.example", "Waterworks", "Valve") if word in green], [],
                "local tags, unknown members, a sharing group's attribute and an internal report are not")
    check_equal(blocked(a), ["198.51.100.77", "pump.example", "shift.example"], "texts, links and CVE numbers block nothing")
    check_equal(a("recall", "pump.example", "--reason", "wrong").code, OK, "an attribute is recalled")
    left = lambda: a("export", "stix", "--quiet").text  # noqa: E731
    must(lambda: "pump.example" not in left() and "look-again" not in left(), 20, "no part keeps its value or its local tag")
    keep(a, made)
    check("pump.example" not in left() and "look-again" not in left(), "loading the event again revives nothing")
    made["Event"]["Attribute"] = [each for each in made["Event"]["Attribute"] if each["type"] != "attachment"]
    made["Event"]["timestamp"] = str(int(now()))
    keep(a, made)
    must(lambda: "dump.bin" not in left() and "payload_bin" not in left(), 20, "what a later state lacks ends, with its file")
    check_equal(archive(a)["response"][0]["Event"]["timestamp"], made["Event"]["timestamp"], "the event has its later time")
    keep(a, event("another", [attribute("domain", "stays.example")]))
    result = a("ledger", "erase", "x-misp-event--" + made["Event"]["uuid"], "--reason", "asked for")
    check_equal(result.code, OK, "the head is erased", result)
    must(lambda: "Klärwerk" not in left() and "stays.example" in left(), 20, "with every part, and no other event's", left)
    settle([a, b])
    check_equal(b.feed(), [], "the partner got nothing")


@story
@virtual
def careful(place):
    """Internal events and drafts are kept closed, old values block nothing, and persons need their terms."""
    a, b = place.mesh("agency.a", "agency.b")
    internal = event("internal", [attribute("domain", "inside.example")], distribution="0")
    keep(a, [internal, event("draft", [attribute("domain", "unsure.example")], published=False),
             event("old", [attribute("ip-dst", "198.51.100.9", age=100), attribute("domain", "lasting.example", age=100),
                           attribute("domain", "gone.example", age=400), attribute("md5", "1f" * 16, age=4000),
                           attribute("ip-dst", "198.51.100.10", last_seen="2019-05-01T00:00:00.000000+00:00")])])
    check_equal(blocked(a), ["1f" * 16, "inside.example", "lasting.example"], "neither a draft nor a stale value blocks")
    check_equal([each["tlp"] for name in ("inside", "unsure") for each in a("search", name + ".example", "--json").values],
                ["TLP:AMBER+STRICT"] * 2, "both are found, under a label that few read")
    check(things(archive(a)["response"])[named("unsure.example")]["to_ids"], "the draft's attribute keeps its to_ids")
    result = a("publish", place.path("out.json", json.dumps(internal)), "--to", b.name)
    check_equal(result.code, REFUSED, "an internal event still goes to no partner", result)
    a("publish", "-", "--tlp", "green", "--to", "self", "--edition", "own", "--recall-missing", input=b"x.example\n")
    check({"x.example", "inside.example"} <= set(blocked(a)), "no edition replaces the archive")
    one = a("export", "misp", "--archive", "--event", named("old").upper(), "--quiet").value["response"]
    check_equal([each["Event"]["info"] for each in one], ["old"], "one event can be taken out")
    keep(a, event("bare", [attribute("domain", "bare.example")], Tag=[]), "--tlp", "amber")
    check_equal(things(archive(a)["response"])[named("bare")]["Tag"], [], "a label that was given adds no tag")
    people = event("people", [attribute("full-name", "Jorinde Example", False), attribute("target-user", "j.example", False),
                              attribute("btc", "1BoatSLRHtKNngkdXEeobR76b53LETtpyT", False), attribute("domain", "beside.example")])
    result = keep(a, people, code=REFUSED)
    check_equal([named(each["value"]) in things(archive(a)["response"]) for each in people["Event"]["Attribute"]],
                [False, True, True, True], "only a real person needs terms", result)
    keep(a, people, "--personal", "--purpose", "inquiry", "--legal-basis", "a law", "--retain-until", "2d")
    tags = {key: json.dumps(each.get("Tag")) for key, each in things(archive(a)["response"]).items()}
    check_equal([key for key, text in tags.items() if "personal" in text or "inquiry" in text], [named("Jorinde Example")],
                "and they bind nothing else")
    result = a("sighting", "lasting.example", "--seen", "--count", "3", "--json")
    check_equal((result.code, result.value.get("to")), (OK, "nobody"), "a kept value is sighted", result)
    check_equal(a("search", "lasting.example", "--json").value["sightings"]["seen"], 3, "and shows it")
    result = a("publish", place.path("cve.json", json.dumps(event("gateways",
                                                                  [attribute("vulnerability", "cve-2030-0815", False)]))),
               "--to", b.name)
    settle([a, b])
    check_equal([each["object"].get("name") for each in b.feed()], ["CVE-2030-0815"],
                "the partner gets a CVE number, and no more", result)


@story
@virtual
def lossless(place):
    """What is large, secret or loaded again without its files comes back, or the command fails."""
    a = place.alone("agency.a")
    noise = lambda size: base64.b64encode(random.Random(size).randbytes(size)).decode()  # noqa: E731
    note = attribute("attachment", "note.txt", False, data=noise(99), Tag=[{"name": "read-first", "local": True}])
    made = event("large", [note, dict(attribute("text", "dump", False), value=noise(300000))], Tag=[{"name": "tlp:red"}],
                 EventReport=[{"uuid": named("pictures"), "name": "Pictures", "content": noise(300001)}])
    keep(a, made)
    whole = things([made])
    check_equal(differences(whole, things(archive(a)["response"])), [], "a TLP:RED event comes back, with its long texts")
    del note["data"]
    result = keep(a, made)
    check(result.value["accepted"] == 0 and "withAttachments" in result.text, "an export without files is named as such", result)
    note["comment"] = whole[note["uuid"]]["comment"] = "read at last"
    keep(a, made)
    check_equal(differences(whole, things(archive(a)["response"])), [], "and deletes none, also when the attribute changes")
    result = keep(a, event("namesake", [note]), code=REFUSED)
    check("UUID" in result.text and things(archive(a)["response"])[note["uuid"]]["within"] == named("large"),
          "another event does not take a part away", result)
    sample = attribute("malware-sample", "a.exe|" + "2e" * 16, data=noise(77))
    keep(a, event("sample", [sample], published=False))
    keep(a, event("sample", [{key: value for key, value in sample.items() if key != "data"}], later=9))
    must(lambda: "observed-data--" + sample["uuid"] not in a("export", "stix", "--quiet").text, 20, "a draft is published")
    check_equal(things(archive(a)["response"])[sample["uuid"]].get("data"), sample["data"], "and its sample keeps its file")
    shift = attribute("domain", "twice.example")
    keep(a, [event("first", [shift]), event("second", [shift])], code=REFUSED)
    keep(a, event("vendor", [attribute("domain", "bought.example"), attribute("text", "Seen in May", False)], published=False),
         "--edition", "vendor")
    check("bought.example" in blocked(a) and named("Seen in May") in things(archive(a)["response"]),
          "an edition has its events whole too, and blocks as before")
    a("correct", "x-misp-event--" + named("first"), "--tlp", "amber", "--reason", "an operation")
    check_equal(things(archive(a)["response"])[named("first")]["Tag"], [{"name": "tlp:amber"}], "a raised label replaces the tag")
    with open(os.path.join(a.dir, "policy.yaml"), "w", encoding="utf-8") as file:
        file.write("version: 1\nexits:\n  local: {label_max: TLP:AMBER}\n")
    check_equal(a("reload").code, OK, "the policy hides TLP:RED")
    path = place.path("archive.json")
    result = a("export", "misp", "--archive", "--out", path)
    check(result.code == REFUSED and not os.path.exists(path), "then no archive is written", result)


def held(a, b):
    """What the partner has: each object's type and label by the UUID of its id."""
    settle([a, b])
    return {each["object"]["id"][-36:]: (each["object"]["type"], each["tlp"]) for each in b.feed()}


@story
@virtual
def shared(place):
    """An event goes to a partner without its file, but for what MISP restricts; later acts reach the original and its twin."""
    a, b = place.mesh("agency.a", "agency.b")
    made = incident()
    made["Event"]["Attribute"] += [attribute("ip-dst", "198.51.100.3", age=200),
                                   attribute("domain", "cellar.example", distribution="0")]
    head, pump = "x-misp-event--" + made["Event"]["uuid"], "indicator--" + named("pump.example")
    keep(a, made, "--pap", "amber")
    check_equal(a("comment", "add", pump, "--text", "still the loader's").code, OK, "a kept attribute takes a comment")
    check("AMBER+STRICT" in a("show", head).text, "the dossier has the label of the restricted attributes")
    result = a("share", head, "--to", b.name)
    check(result.code == REFUSED and "correct indicator--" + named("cellar.example") in result.err.decode(),
          "what stays is named", result)
    got = held(a, b)
    check_equal(sorted(got), sorted(map(named, ["Einbruch im Klärwerk", "pump.example", "CVE-2030-4711", "198.51.100.77",
                                                "https://advisory.example/4711", "198.51.100.3"])),
                "the open values go, with head and link")
    check_equal([got[named(value)] for value in ("pump.example", "198.51.100.3")],
                [("indicator", "TLP:GREEN"), ("observed-data", "TLP:GREEN")], "a stale value goes as an observation")
    theirs = lambda: held(a, b) and b("export", "stix", "--quiet").text  # noqa: E731
    check_equal([word for word in ("look-again", "unheard_of", "Waterworks", '"rest"', "still the") if word in theirs()], [],
                "and no more")
    check("PAP:AMBER" in b("search", "pump.example").text, "its conditions go with it")

    def correct(what, *words):
        result = a("correct", what, *words, "--reason", "checked again")
        check_equal(result.code, OK, "%s is corrected" % what[:12], result)

    cellar = "indicator--" + named("cellar.example")
    check_equal(a("share", cellar, "--to", b.name).code, REFUSED, "an internal attribute is refused by itself too")
    correct(cellar, "--set", "distribution=5")
    result = a("share", cellar, "--to", b.name)
    check_equal((result.code, held(a, b).get(named("cellar.example")), len(held(a, b))), (OK, ("indicator", "TLP:GREEN"), 7),
                "until it is released; then it has its own label", result)
    correct(pump, "--set", "value=pumps.example")
    correct("indicator--" + named("198.51.100.3"), "--set", "value=198.51.100.4")
    correct(cellar, "--tlp", "amber+strict")
    ours = things(archive(a)["response"])
    check_equal([ours[named(value)]["value"] for value in ("pump.example", "198.51.100.3")], ["pumps.example", "198.51.100.4"],
                "the export has the corrections")
    check({"name": "tlp:amber+strict"} in ours[named("cellar.example")]["Tag"], "and the stricter label")
    check("pumps.example" in theirs() and "198.51.100.4" in theirs() and "pump.example" not in theirs(), "so has the partner")
    check_equal(held(a, b)[named("cellar.example")][1], "TLP:AMBER+STRICT", "with the label")
    check_equal(a("correct", pump, "--set", "distribution=0", "--reason", "no").code, REFUSED, "no distribution is narrowed")
    keep(a, made, "--pap", "amber")
    check("pump.example" not in blocked(a), "the old file undoes nothing")
    result = a("share", head, "--to", b.name, "--texts", "--files")
    check("運転員" in theirs() and "payload_bin" in theirs() and "Valve" not in theirs(), "texts and files go on request", result)
    sent = things([made])
    for name, whole in (("feed", folder_reader(b)), ("export", lambda _: b("export", "misp", "--quiet").value["response"][0])):
        whole("manifest.json")
        got = things([whole(made["Event"]["uuid"] + ".json")])
        check_equal([(got[named(value)]["value"], got[named(value)].get("data")) for value in CONTEXT],
                    [(value, sent[named(value)].get("data")) for value in CONTEXT], "the partner's %s has each kind of part" % name)
        check_equal([(each["object_uuid"], each["referenced_uuid"], each["relationship_type"])
                     for each in got[named("port")]["ObjectReference"]], [(named("port"), named("pump.example"), "calls")],
                    "and the object's reference")
    a("recall", "indicator--" + named("198.51.100.3"), "--reason", "wrong")
    must(lambda: named("198.51.100.3") not in held(a, b), 20, "a recall reaches the twin in its other form")
    check_equal(a("recall", head, "--reason", "wrong event").code, OK, "the head is recalled")
    must(lambda: held(a, b) == {} and archive(a)["response"] == [], 20, "with all parts, on both sides", lambda: held(a, b))


@story
@virtual
def later(place):
    """A draft is shared once it is published. A kept list's object is corrected and shared."""
    a, b = place.mesh("agency.a", "agency.b")
    draft = event("unfinished", [attribute("domain", "maybe.example"), attribute("text", "Long story. " * 40, False)],
                  published=False,
                  EventReport=[{"uuid": named("notes"), "name": "Notes", "content": "First thoughts"}])
    head = "x-misp-event--" + named("unfinished")
    keep(a, draft)
    check("Long story." in a("show", head).text, "a long text has its beginning as a title")
    draft["Event"].update(EventReport=[], timestamp=str(int(now()) - 100))
    keep(a, draft, "--recall-missing")
    must(lambda: "First thoughts" not in a("export", "stix", "--quiet").text, 20, "a report that a later state lacks ends")
    result = a("share", head, "--to", b.name)
    check(result.code == REFUSED and "published=true" in result.err.decode() and held(a, b) == {}, "a draft stays", result)
    a("correct", head, "--set", "published=true", "--reason", "reviewed")
    result = a("share", head, "--to", b.name)
    check_equal(held(a, b).get(named("maybe.example")), ("indicator", "TLP:GREEN"), "until it is released", result)
    a("ledger", "erase", head, "--reason", "asked for")
    must(lambda: held(a, b) == {}, 20, "an erasure reaches the twins", lambda: held(a, b))
    a("publish", place.path("seen.txt", "quay.example\n"), "--to", "self", "--tlp", "green")
    kept = a("search", "quay.example", "--json").value["object"]["id"]
    result = a("correct", kept, "--set", "description=a decoy", "--reason", "looked closer")
    found = a("search", "quay.example", "--json").value
    check_equal((found["author"], found["object"].get("description")), ("list:seen.txt", "a decoy"), "it stays in its list", result)
    check_equal(held(a, b), {}, "and here")
    result = a("share", kept, "--to", b.name)
    check_equal(list(held(a, b)), [kept[-36:]], "until it is shared", result)
    with open(os.path.join(a.dir, "policy.yaml"), "w", encoding="utf-8") as file:
        file.write("version: 1\nmin_sources: 2\nown: {counts_as: 1}\n")
    check_equal((a("reload").code, blocked(a)), (OK, []), "the two are one source")
    a("correct", kept, "--set", "description=no decoy", "--tlp", "amber", "--reason", "looked again")
    settle([a, b])
    check_equal([(each["tlp"], each["object"]["description"]) for node in (a, b)
                 for each in node("search", "quay.example", "--json").values],
                [("TLP:AMBER", "no decoy")] * 2, "one correction reaches both")


@story
@in_turns
def followed(place):
    """What a later state of a shared event takes back ends at the partner."""
    a, b = place.mesh("agency.a", "agency.b")
    names = {named(name + ".example"): name for name in ("stays", "deleted", "harmless", "mistyped", "tagged", "internal")}
    state = {name: attribute("domain", name + ".example") for name in names.values()}
    state["old"] = attribute("ip-dst", "198.51.100.31", age=200)
    head, theirs = "x-misp-event--" + named("wave"), lambda: {names.get(key, key): tlp for key, (_, tlp) in held(a, b).items()}
    keep(a, event("wave", list(state.values())))
    a("share", head, "--to", b.name)
    whole = theirs()
    keep(a, event("wave", list(state.values()), later=10, published=False))
    check_equal((len(whole), theirs()), (8, whole), "a draft takes nothing back")
    del state["deleted"]
    for name, change in (("harmless", {"to_ids": False}), ("mistyped", {"value": "retyped.example"}),
                         ("tagged", {"Tag": [{"name": "tlp:amber"}]}), ("internal", {"distribution": "0"})):
        state[name].update(change, timestamp=str(int(now()) - 590))
    result = a("publish", place.path("in.json", json.dumps(event("wave", list(state.values()), later=20))), "--to", "self")
    check("5 parts that you had shared are recalled" in result.text, "the import says what it has recalled", result)
    check_equal(sorted(theirs()), sorted(["stays", named("wave"), named("198.51.100.31")]), "the partner keeps the rest")
    a("share", head, "--to", b.name)
    check_equal([theirs().get(name) for name in ("deleted", "mistyped", "tagged", "internal")],
                [None, "TLP:GREEN", "TLP:AMBER", None], "sharing again sends what may go now")
    check_equal(blocked(b), ["retyped.example", "stays.example", "tagged.example"], "and the partner blocks only that")
    keep(a, event("wave", list(state.values()), later=30, distribution="0"))
    check_equal(theirs(), {}, "an event that turns internal ends there")


@story
@virtual
def mapped(place):
    """A sharing group's part goes to the group that the policy names for it, and to no other recipient."""
    a, b = place.mesh("agency.a", "agency.b")
    for name in ("utilities", "harbours"):
        a("group", "create", name)
        a("group", "add", name, b.name)
        must(lambda name=name: b("group", "join", name).code == OK, 30, "the partner joins")
    settle([a, b])
    keep(a, incident())
    shift = "indicator--" + named("shift.example")
    check_equal(a("share", shift, "--to", "group:utilities").code, REFUSED, "the part stays")
    with open(os.path.join(a.dir, "policy.yaml"), "w", encoding="utf-8") as file:
        file.write("version: 1\nmisp_sharing_groups:\n  %s: utilities\n" % named("water"))
    check_equal(a("reload").code, OK, "the policy maps its sharing group")
    check_equal([a("share", shift, "--to", to).code for to in ("group:harbours", b.name, "group:utilities+" + b.name)],
                [REFUSED] * 3,
                "others still do not get it")
    result = a("share", shift, "--to", "group:utilities")
    check_equal(held(a, b), {named("shift.example"): ("indicator", "TLP:AMBER")}, "that group does", result)


@story
@virtual
def subjects(place):
    """A galaxy's synonyms lead to tagged events, and a CVE number to those that have it."""
    a = place.alone("agency.a")
    actor = lambda name, *synonyms: {"meta": {"synonyms": synonyms}, "uuid": named(name), "value": name}  # noqa: E731
    galaxy = {"authors": ["Various"], "category": "actor", "type": "threat-actor", "uuid": named("galaxy"),
              "values": [actor("Otter Seven", "Lutra", "River Folk"), actor("Beaver Two", "Castor", "River Folk")], "version": 3}
    tagged = lambda name, tag, *more: event(name, [attribute("domain", name + ".example"), *more],  # noqa: E731
                                            Tag=[{"name": "tlp:green"}, {"name": "misp-galaxy:" + tag}], Galaxy=[{"name": "any"}])
    keep(a, [tagged("weir", 'threat-actor="Lutra"', attribute("vulnerability", "CVE-2030-0042", False)),
             tagged("sluice", 'threat-actor="Otter Seven"'), tagged("lodge", 'threat-actor="Castor"'),
             tagged("kit", 'tool="Lutra"')])
    check("weir" in a("show", "lutra").text, "a tag's name finds its events")
    check_equal([keep(a, galaxy, "--tlp", "clear").value["accepted"] for _ in range(2)], [2, 0], "a galaxy is stored once")

    def events(name):
        return sorted(each["title"] for each in a("show", name, "--json").value["parts"] if each["type"] == "x-misp-event")

    check_equal([events("Otter Seven"), events("Lutra"), events("Beaver Two")], [["sluice", "weir"]] * 2 + [["lodge"]],
                "an actor has the events of its own names")
    offered = a("show", "River Folk").text
    check("Several" in offered and "Otter Seven" in offered and "Beaver Two" in offered, "a shared synonym offers both", offered)
    result = a("publish", "--value", "cve-2030-0042", "--value", "CVE-2030-0043", "--tlp", "clear", "--to", "self")
    check_equal((result.code, events("CVE-2030-0042"), events("CVE-2030-0043")), (OK, ["weir"], []), "CVE numbers have dossiers",
                result)
    check("CVE-2030-0042" in a("show", "x-misp-event--" + named("weir")).text, "and stand in their event's")
    check("CVE" not in "".join(blocked(a)) and "CVE-2030-0043" in a("export", "stix", "--quiet").text, "they never block")
    check("weir" in a("show", "weir").text and "STRICT" not in a("show", "weir").text, "a rest gives no event its label")


@story
def tools(place):
    """A token writes for the agency alone. It can weaken no partner's label, and replace nothing that it may not read."""
    a, b = web_mesh(place, "agency.a", "agency.b")
    b.publish_good([indicator("confided.example")], "TLP:AMBER", [a])
    keep(a, event("internal", [attribute("domain", "inside.example")], distribution="0"))
    check(a.finds("confided.example"), "the partner's value is here")
    sandbox = Web(a, "sandbox", token(a, "sandbox", "--may", "query,share", "--publish-to", "self", "--tlp-max", "amber"))

    def post(**body):
        return sandbox("/api/v1/publications", method="POST", body=json.dumps(dict({"tlp": "TLP:GREEN", "to": ["self"]}, **body)),
                       Accept="application/json", Content_Type="application/json")

    check_equal(post(values=["dropper.example"]).status, 200, "a value is taken")
    check_equal(a("search", "dropper.example", "--json").value["author"], "list:own", "into the list own")
    post(values=["confided.example"])
    post(objects=[indicator("other.example", id="indicator--" + named("inside.example"), modified="2090-01-01T00:00:00.000Z")])
    check_equal(blocked(a, "--tlp-max", "green"), ["dropper.example"], "but no partner's secret, and no version of a closed part")
    keep(a, event("old", [attribute("ip-dst", "80.92.65.7", age=100), attribute("ip-dst", "80.92.65.8")]))
    firewall = Web(a, "edge", token(a, "edge"))
    listed = firewall("/lists/ipv4.txt").body.decode()
    check("80.92.65.8" in listed and "80.92.65.7" not in listed, "a firewall's list has no old value of the archive", listed)
    check_equal(firewall("/lists/ipv4.txt", {"filter": "private = reviewed"}).status, 403, "and selects by no private tag")
    draft = event("draft", [attribute("domain", "unfinished.example")], published=False)
    result = post(content=json.dumps(draft), dry_run=True)
    check(b"as drafts" in result.body, "a writer hears why a draft is above its label", result.body)
    check_equal(post(values=["wider.example"], to=[b.name]).status, 403, "the token reaches no partner")


@story
@virtual
def real(place):
    """ESET's published events."""
    if not os.path.isdir(DATA):
        skip("../shared/data is not there")
    a = place.alone("agency.a")
    events = []
    for path in sorted(glob.glob(DATA + "/eset-events/*/*.json")):
        with open(path, encoding="utf-8") as file:
            with contextlib.suppress(ValueError):  # one file is damaged
                document = json.load(file)
                events += [each for each in document.get("response", [document]) if "Event" in each]
    keep(a, {"response": events}, "--tlp", "clear", "--personal", "--purpose", "research", "--legal-basis", "a law",
         "--retain-until", "9d")
    out = archive(a)
    ours, theirs = things(events), things(out["response"])
    for key, each in theirs.items():
        if "comity:data" not in json.dumps(each.get("Tag")):
            continue
        added = [tag for tag in each.get("Tag", []) if tag in ours[key].get("Tag", [])]
        each.update({"Tag": added} if "Tag" in ours[key] else {"Tag": None})
    check(len(ours) > 1000, "%d events have %d parts" % (len(events), len(ours)))
    check_equal(differences(ours, theirs), [], "each comes back; only persons have their terms added")


main()
