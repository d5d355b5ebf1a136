#!/usr/bin/python3
"""The label that holds for an object goes with it: through TAXII and exports to whoever reads them, and back through `publish`."""
import json
import re
import uuid

from lib import OK, bundle, check, check_equal, indicator, main, must, story
from web import Web, enable, listens, token

AMBER = "marking-definition--55d920b0-5e8b-4f79-9ee9-91f868d9b421"
STATEMENT = {"type": "marking-definition", "spec_version": "2.1", "id": "marking-definition--31111111-2222-4333-8444-555555555555",
             "created": "2026-01-01T00:00:00.000Z", "definition_type": "statement",
             "definition": {"statement": "free to translate"}}


def published(node, data, *options):
    """How many were accepted, and how many were known."""
    result = node("publish", "-", "--json", *options, input=data)
    check_equal(result.code, OK, "it is published", lambda: result)
    return result.value["accepted"], result.value["known"]


@story
def travels(place):
    """A bundle without any marking, published as TLP:AMBER and PAP:AMBER, is that for clients of a reader, and for a third node
    that takes it from them."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c", start=False)
    enable(b)
    place.start(a, b, c)
    must(lambda: listens(b), 20, "TAXII is there", b.log_tail)
    plain = indicator("travels.example")
    value = {"type": "domain-name", "spec_version": "2.1", "id": "domain-name--11111111-2222-5333-8444-555555555555",
             "value": "value.example",
             "object_marking_refs": [STATEMENT["id"]]}
    file = bundle([plain, value, STATEMENT])
    bound = ("--tlp", "amber", "--pap", "amber", "--to", "agency.b")
    check_equal(published(a, file, *bound), (3, 0), "three objects")

    web = Web(b, "soc", token(b, "soc", "--rate", "10000"))
    path = web.collection("amber")
    must(lambda: len(web.all(path + "manifest/")) == 3, 20, "TAXII has all three")
    shown = web(path + "objects/").value["objects"][:3]
    refs = {ref for each in shown for ref in each["object_marking_refs"]}
    check(all(AMBER in each["object_marking_refs"] for each in shown), "each says that it is TLP:AMBER", shown)
    definitions = {ref: web(path + "objects/%s/" % ref).value["objects"][0] for ref in refs}
    check_equal({each["id"] for each in definitions.values()}, refs, "the collection has each definition that they refer to")
    check_equal(sorted(each.get("name", "") for each in definitions.values()), ["", "PAP:AMBER", "TLP:AMBER"],
                "of both labels, and the author's own")
    wanted = {"match[type]": "marking-definition"}
    every = [each["id"] for page in web.pages(path + "objects/", dict(wanted, limit=3)) for each in page.value["objects"]]
    check(refs <= set(every) and len(every) == len(set(every)), "by type, too, in pages, each once", every)
    rows = [each for page in web.pages(path + "manifest/", wanted) for each in page.value["objects"]]
    check_equal([each["id"] for each in rows], every, "as the manifest says")
    dates = [each["date_added"] for each in rows]
    check_equal(dates, sorted(set(dates)), "in the order of their dates")
    check_equal(web(path + "objects/", dict(wanted, added_after=dates[-1])).value["objects"], [], "and none of them is new again")

    envelope = json.dumps({"objects": shown}).encode()
    check_equal(published(c, envelope, "--tlp", "clear", "--to", "agency.b")[0], 3,
                "somebody takes them from there and publishes them as TLP:CLEAR")
    check_equal({each["tlp"] for each in c.feed()}, {"TLP:AMBER"}, "they are TLP:AMBER all the same")
    why = c("why", plain["id"], "export-blocking", "--json").value
    check(not why["decisions"][0]["allow"] and why["decisions"][0]["rule"] == "pap.blocking", "and PAP:AMBER", why)

    check_equal(published(a, file, *bound), (0, 3), "the author's file is known")
    for form in ("stix", "jsonl"):
        again = a("export", form, "--quiet").out
        check_equal(published(a, again, "--to", "agency.b"), (0, 3), "as is what its own node exports: %s" % form)
    narrow = json.loads(a("export", "stix", "--quiet", "--type", "domain-name").out)["objects"]
    check_equal({ref for each in narrow for ref in each.get("object_marking_refs", [])} - {each["id"] for each in narrow}, set(),
                "a bundle of one type has the definitions that its objects refer to")


def referred(objects):
    """The definitions that these objects refer to, apart from OASIS's extensions, in which the standard markings are written."""
    refs = {ref for each in objects for ref in each.get("object_marking_refs", [])}
    refs |= {each["created_by_ref"] for each in objects if each["type"] == "extension-definition"}
    return refs | {name for each in objects if each["type"] != "marking-definition" for name in each.get("extensions", {})}


@story
def complete(place):
    """Bundles and pages have the definitions that their objects refer to, and STIX 2.0 objects stay valid."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    enable(a)
    place.start(a, b)
    must(lambda: listens(a), 20, "TAXII is there", a.log_tail)
    old = {key: value for key, value in indicator("old.example").items() if key not in ("spec_version", "pattern_type")}
    published(a, bundle([dict(old, labels=["malicious-activity"])]), "--tlp", "amber", "--pap", "amber", "--to-all")
    marked = [dict(indicator("marked%d.example" % at), object_marking_refs=[AMBER, STATEMENT["id"]]) for at in range(12)]
    published(a, bundle([STATEMENT] + marked), "--tlp", "clear", "--pap", "green", "--purpose", "investigation", "--to-all")
    hashed = {"uuid": "5c1f6a52-7d0e-4b8a-9c3d-2e4f6a8b0c1d", "type": "ssdeep", "category": "Payload delivery", "to_ids": True,
              "timestamp": "1767225600", "value": "3072:abcDEFghi\r\n jklMNO:abcDEF\u00a0"}
    event = {"uuid": "6d2a7b63-8e1f-4c9b-8d4e-3f5a7b9c1d2e", "info": "wrapped", "date": "2026-01-01", "timestamp": "1767225600",
             "distribution": "3", "Attribute": [hashed]}
    published(a, json.dumps({"Event": event}).encode(), "--tlp", "amber", "--to-all")

    objects = json.loads(a("export", "stix", "--quiet").out)["objects"]
    by_id = {each["id"]: each for each in objects}
    check_equal(referred(objects) - set(by_id), set(), "the bundle has all definitions")
    check_equal(len(by_id), len(objects), "each once")
    check_equal(sum(each["type"] == "extension-definition" for each in objects), 2, "both extensions among them")
    check_equal({uuid.UUID(ref[-36:]).version for ref in by_id[old["id"]]["object_marking_refs"]}, {4},
                "STIX 2.0 has its kind of UUID")
    check_equal(by_id["indicator--" + hashed["uuid"]]["pattern"], "[file:hashes.SSDEEP = '3072:abcDEFghijklMNO:abcDEF']",
                "a wrapped hash is joined")
    definitions = [by_id[each] for each in referred(objects) - {STATEMENT["id"]}]
    check_equal(published(a, bundle(definitions + [indicator("beside.example")]), "--tlp", "green", "--to-all")[0], 1,
                "none of the node's definitions becomes an object when it is published")

    web = Web(a, "soc", token(a, "soc", "--rate", "10000", "--read", "--write", "--publish-to", "agency.b"))
    path = web.collection("amber") + "objects/"
    indicators = sorted(each["id"] for each in objects if each["type"] == "indicator")
    for limit in (1, 2, 9, 100):
        had, lacking = [], set()
        for page in web.pages(path, {"limit": limit}):
            check(len(page.value["objects"]) <= limit, "a page keeps its limit of %d" % limit, page)
            had += page.value["objects"]
            lacking |= referred(had) - {each["id"] for each in had}
        check_equal(sorted(each["id"] for each in had if each["type"] == "indicator"), indicators, "each object comes once")
        check(limit < 9 or not lacking, "with its definitions, if the limit has room for them", lacking)
    check_equal({each["type"] for each in web.all(path, {"match[type]": "indicator"})}, {"indicator"}, "a filter gets no others")
    check_equal(web(path + old["id"] + "/versions/", {"added_after": "2099-01-01T00:00:00Z"}).value, {"more": False},
                "an empty list of versions is omitted")

    posted = web(path, method="POST", body=json.dumps({"objects": [indicator("posted.example"), by_id[AMBER]]}).encode()).value
    check(re.search(r"\.\d{6}Z$", posted["request_timestamp"]), "a status has microseconds", posted)
    status = must(lambda: (lambda now: now["status"] == "complete" and now)(web("/taxii2/api/status/%s/" % posted["id"]).value), 20,
                  "the post is done")
    check_equal([posted["total_count"], status["total_count"], status["success_count"]], [2, 2, 2], "and keeps its total")


main()
