#!/usr/bin/python3
"""A kept MISP event and what was shared of it are one object: its parts and copies follow it, and a search finds it once."""
import base64
import hashlib
import json
import os
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from lib import OK, REFUSED, check, check_equal, indicator, main, must, settle, story  # noqa: E402
from world import in_turns, now, virtual  # noqa: E402


def named(name):
    return str(uuid.uuid5(uuid.NAMESPACE_URL, name))


HEAD = "x-misp-event--" + named("Bittern")


def attribute(kind, value, **more):
    return dict({"uuid": named(value), "type": kind, "category": "Other", "value": value, "to_ids": kind == "domain",
                 "distribution": "5", "timestamp": str(int(now()) - 900)}, **more)


def bittern():
    socket = {"uuid": named("socket"), "name": "domain-ip", "meta-category": "network", "distribution": "5",
              "Attribute": [attribute("domain", "sedge.example", object_relation="domain")]}
    return {"uuid": named("Bittern"), "info": "Bittern", "date": "2026-01-01", "timestamp": str(int(now()) - 600),
            "published": True, "distribution": "3", "Tag": [{"name": "tlp:green"}], "Object": [socket],
            "Attribute": [attribute("domain", "reed.example", Tag=[{"name": "look-at-marsh", "local": True}]),
                          attribute("text", "It booms at dusk."),
                          attribute("attachment", "call.bin", data=base64.b64encode(b"\x00boom" * 99).decode())]}


def run(node, *words):
    result = node(*words)
    assert result.code == OK, result
    return result


def keep(node, event):
    return run(node, "publish", node.place.path("in.json", json.dumps({"Event": event})), "--to", "self")


def labels(node, author):
    return sorted({each["tlp"] for each in node.feed() if each["author"] == author})


def types(nodes):
    settle(nodes)
    return sorted(each["object"]["type"] for each in nodes[-1].feed())


@story
@in_turns
def raised(place):
    """A head's stricter label covers every part, takes the copies back, and outlasts the event's next state."""
    a, b = nodes = place.mesh("agency.a", "agency.b")
    event = bittern()
    keep(a, event)
    run(a, "share", HEAD, "--to", b.name, "--texts", "--files")
    check("artifact" in types(nodes), "the partner has the event with its file")
    result = run(a, "correct", HEAD, "--tlp", "red", "--reason", "an operation has begun")
    check_equal(labels(a, "list:own"), ["TLP:RED"], "all parts are raised when the command ends", result)
    check("recalled: 4" in result.text, "it counts the copies that it recalls", result)
    check_equal((types(nodes), labels(b, a.name)), (["x-misp-event"], ["TLP:RED"]), "the partner keeps only the corrected head")
    keep(a, event)
    event["Attribute"].append(attribute("domain", "rush.example"))
    later = str(int(now()) + 5)
    must(lambda: now() > int(later), 10, "time passes")
    keep(a, dict(event, timestamp=later))
    check_equal((a.finds("rush.example", 1) and labels(a, "list:own")), ["TLP:RED"], "no old or later file lowers it")
    exported = run(a, "export", "misp", "--archive", "--quiet").value["response"][0]["Event"]
    check_equal((exported["Tag"], exported["timestamp"]), ([{"name": "tlp:red"}], later), "the export has the one new tag")
    check("tlp:" not in json.dumps(exported["Attribute"]), "and none on the parts")
    check_equal(types(nodes), ["x-misp-event"], "what the import has added is not sent")
    run(a, "share", HEAD, "--to", b.name)
    check_equal((types(nodes).count("indicator"), labels(b, a.name)), (3, ["TLP:RED"]), "until it is shared, under its new label")


@story
@in_turns
def closed(place):
    """That its title was corrected here does not keep an event open which MISP has closed since."""
    a, b = nodes = place.mesh("agency.a", "agency.b")
    event = bittern()
    keep(a, event)
    run(a, "share", HEAD, "--to", b.name, "--files")
    run(a, "correct", HEAD, "--set", "info=Little bittern", "--reason", "looked closer")
    check("artifact" in types(nodes), "the partner has the event with its file")
    keep(a, dict(event, timestamp=str(int(now()) + 2), distribution="0"))
    check_equal((types(nodes), a("share", HEAD, "--to", b.name).code), ([], REFUSED), "all copies end, and no new one goes")


@story
@virtual
def released(place):
    """A draft's attributes are kept as observations. Once it is released, only the fresh ones ask for a block."""
    a, b = nodes = place.mesh("agency.a", "agency.b")
    old = attribute("ip-dst", "198.51.100.8", to_ids=True, timestamp=str(int(now()) - 200 * 86400))
    keep(a, dict(bittern(), published=False, Object=[], Attribute=[old, attribute("ip-dst", "198.51.100.9", to_ids=True)]))
    run(a, "correct", HEAD, "--set", "published=true", "--reason", "reviewed")
    run(a, "share", HEAD, "--to", b.name)
    check_equal(types(nodes), ["indicator", "observed-data", "x-misp-event"], "the old one goes as an observation")
    check_equal([len(a("search", "198.51.100.%d" % last, "--json").values) for last in (8, 9)], [1, 1], "each is one object here")


@story
@virtual
def parts(place):
    """An object stands for its attributes. A search finds the event once, and a shared value with the partner's sighting."""
    a, b = nodes = place.mesh("agency.a", "agency.b")
    keep(a, bittern())
    run(a, "share", "x-misp-object--" + named("socket"), "--to", b.name)
    check_equal(types(nodes), ["indicator"], "an object's attributes are shared")
    run(a, "share", "x-misp-attribute--" + named("call.bin"), "--to", b.name)
    check_equal(types(nodes), ["artifact", "file", "indicator", "x-misp-attribute"], "an attachment goes with its content")
    run(a, "share", HEAD, "--to", b.name)
    settle(nodes)
    run(b, "sighting", "reed.example", "--seen", "--count", "2")
    found = lambda *words: [(each["author"], each["object"]["id"]) for each in a("search", *words, "--json").values]  # noqa: E731
    reed = "indicator--" + named("reed.example")
    must(lambda: a("search", "reed.example", "--json").values[0].get("sightings", {}).get("seen") == 2, 20, "the sighting shows")
    check_equal(found("reed.example"), [("list:own", reed)], "on the original, which is all that is found")
    check_equal([found(word, "--texts") for word in ("Bittern", "booms", "look-at-marsh")], [[("list:own", HEAD)]] * 3,
                "words of the title, of a part and of a local tag find the event")
    check_equal([each["author"] for each in run(a, "show", HEAD, "--json").value["heads"]], ["list:own"], "one dossier")
    for more in ([], ["--from", "list:own"]):
        run(a, "comment", "add", reed, "--text", "still alive", *more)
    run(a, "correct", "x-misp-object--" + named("socket"), "--tlp", "amber", "--reason", "found on a victim's machine")
    check_equal([a("search", name + ".example", "--json").value["tlp"] for name in ("sedge", "reed")], ["TLP:AMBER", "TLP:GREEN"],
                "an object's label covers its attributes, and no others")
    check_equal((types(nodes).count("indicator"), b("search", "reed.example").code), (1, OK), "and only their copies end")


@story
@virtual
def content(place):
    """An attachment whose hash a partner has restricted keeps its content at home. The event's other files go."""
    a, police, b = nodes = place.mesh("agency.a", "agency.police", "agency.b")
    memo, event = b"\x00hush" * 40000, bittern()
    event["Attribute"].insert(0, attribute("attachment", "memo.bin", data=base64.b64encode(memo).decode()))
    run(police, "publish", "--value", hashlib.sha256(memo).hexdigest(), "--tlp", "red", "--to", a.name)
    settle(nodes)
    keep(a, event)
    result = a("share", HEAD, "--to", b.name, "--files")
    settle(nodes)
    sent = [base64.b64decode(each["object"]["payload_bin"]) for each in b.feed() if each["object"]["type"] == "artifact"]
    check_equal((result.code, [each[:5] for each in sent]), (REFUSED, [b"\x00boom"]), "only the free file's content goes", result)
    result = run(a, "recall", HEAD, "--reason", "a wrong event")
    check(types(nodes) == [] and "remain" not in result.text, "a recall ends all parts, and does not say that some remain", result)


@story
@virtual
def plain(place):
    """A report needs a word on its parts."""
    a, b = nodes = place.mesh("agency.a", "agency.b")
    value = indicator("wader.example")
    report = {"type": "report", "spec_version": "2.1", "id": "report--" + named("waders"), "name": "Waders",
              "object_refs": [value["id"]], **dict.fromkeys(("created", "modified", "published"), value["modified"])}
    path = place.path("waders.json", json.dumps({"type": "bundle", "id": "bundle--" + named("all"), "objects": [value, report]}))
    run(a, "publish", path, "--to", "self", "--tlp", "green")
    result = a("share", report["id"], "--to", b.name)
    check(result.code == REFUSED and "--whole" in result.err.decode() and types(nodes) == [], "it does not go alone", result)
    run(a, "share", report["id"], "--to", b.name, "--whole")
    check_equal(types(nodes), ["indicator", "report"], "but whole")


main()
