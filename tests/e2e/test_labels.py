#!/usr/bin/python3
"""The label that holds for an object goes with it: through TAXII and exports to whoever reads them, and back through `publish`."""
import json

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
    shown = must(lambda: (lambda found: found if len(found) == 3 else None)(web(path + "objects/").value["objects"]), 20,
                 "TAXII has all three, and nothing else")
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


main()
