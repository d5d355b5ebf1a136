"""What goes out as an agency's own is its own, and tells of nothing that stands under a stricter label."""
import json
import os
import sys
import uuid

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from lib import OK, REFUSED, check, check_equal, main, must, story  # noqa: E402
from web import Web, token, web_mesh  # noqa: E402

API = "/taxii2/api/"
AMBER = "marking-definition--55d920b0-5e8b-4f79-9ee9-91f868d9b421"
MITRE = "identity--c78cb6e5-0c4b-4611-8297-d1b8b55e40b5"
OBSERVABLES = uuid.UUID("00abedb4-aa42-466c-9c01-fed23315a9b7")
NOW = "2026-01-02T00:00:00.000Z"


def made(kind, **more):
    return dict({"type": kind, "spec_version": "2.1", "id": "%s--%s" % (kind, uuid.uuid4()), "created": NOW, "modified": NOW},
                **more)


def of_domain(value, **more):
    return made("indicator", pattern="[domain-name:value = '%s']" % value, pattern_type="stix", valid_from=NOW, **more)


def of_address(value, **more):
    return made("indicator", pattern="[email-addr:value = '%s']" % value, pattern_type="stix", valid_from=NOW, **more)


def related(source, target, **more):
    return made("relationship", relationship_type="related-to", source_ref=source, target_ref=target, **more)


def id_of(value):
    return "domain-name--%s" % uuid.uuid5(OBSERVABLES, '{"value":"%s"}' % value)


def published(node, objects, tlp, to, *words, command="publish"):
    """{id: rule} of what was refused, and how many were not."""
    text = objects if isinstance(objects, (str, bytes)) else json.dumps({"type": "bundle", "id": "bundle--%s" % uuid.uuid4(),
                                                                         "objects": objects})
    label = ("--tlp", tlp) if tlp else ()
    report = node(command, "-", *label, "--to", to, "--json", "--quiet", *words,
                  input=text if isinstance(text, bytes) else text.encode())
    rows = report.value["refusals" if command == "publish" else "objects"]
    refused = {each["id"]: each for each in rows if not each.get("allow")}
    check_equal(report.code, REFUSED if refused else OK, "the exit code says whether all went", report)
    return refused, report.value["accepted" if command == "publish" else "allowed"] + report.value.get("known", 0)


def rules(refused):
    return sorted(each["rule"] for each in refused.values())


@story
def others_objects(place):
    """B does not publish what A gave it, by whatever file it comes back; with A's permission it does. What is nobody's, or B's own,
    goes."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c")
    theirs, technique = of_domain("theirs.test"), made("attack-pattern", name="a technique", created_by_ref=MITRE)
    check_equal(published(a, [theirs, technique], "amber", "agency.b")[1], 2, "A gives B two objects")
    a("publish", "-", "--tlp", "amber", "--to", "agency.b", input=b"listed.test\n")
    must(lambda: len(b.feed()) == 3, 30, "B has them", b.log_tail)

    ours = of_domain("ours.test")
    refused, went = published(b, [theirs, ours, technique], "amber", "agency.c")
    check_equal((list(refused), went), ([theirs["id"]], 2), "A's object stays, the rest goes")
    refusal = refused[theirs["id"]]
    check("agency.a" in refusal["reason"] and "comity share" in refusal["reason"] and refusal["rule"] == "publish.foreign",
          "and it is said why", refusal)
    check_equal(rules(published(b, [theirs, ours, technique], "amber", "agency.c", command="lint")[0]), ["publish.foreign"],
                "lint says the same")
    for form, label in (("stix", None), ("misp", None), ("csv", None)):
        text = b("export", form, "--quiet", *(("--distribution", "1") if form == "misp" else ())).out
        refused, _ = published(b, text, label, "agency.c")
        check_equal(rules(refused)[:2], ["publish.foreign"] * 2, "nor does it go by %s" % form, refused)
    check_equal(published(b, [dict(ours, modified="2026-01-03T00:00:00.000Z")], "amber", "agency.c")[1], 1,
                "B's own object gets a new version")
    check_equal(published(b, [theirs], "amber", "agency.a")[1], 1, "A may have its own back")

    b("permission", "ask", theirs["id"], "--from", "agency.a", "--to", "agency.c")
    must(lambda: a("permission", "grant", theirs["id"], "--to", "agency.c").code == OK, 30, "A permits it")
    must(lambda: not published(b, [theirs], "amber", "agency.c", command="lint")[0], 30, "then B may publish it")
    must(lambda: c.feed(), 30, "C has what went")
    check("theirs.test" not in str([each["object"] for each in c.feed()]), "C never got A's object", c.feed)


@story
def stricter_ones(place):
    """What is under a stricter label is not told of by others: in one input, whatever the order, and by what is held, unless B
    names a source."""
    a, b, _ = place.mesh("agency.a", "agency.b", "agency.c")
    held = of_domain("held.test")
    published(a, [held, of_address("Box@held.test")], "amber", "agency.b")
    must(lambda: len(b.feed()) == 2, 30, "B has A's objects", b.log_tail)
    check_equal(rules(published(b, [of_address("BOX@held.test")], "green", "agency.c")[0]), ["derived.held"],
                "an address in another case is the same")
    refused = published(b, [of_address("One@free.test", object_marking_refs=[AMBER]), of_address("one@free.test")], "green",
                        "agency.c")[0]
    check_equal(rules(refused), ["derived.value"], "also within one input")

    hushed, repeats, free = of_domain("hushed.test", object_marking_refs=[AMBER]), of_domain("hushed.test"), of_domain("free.test")
    refers, names, plain = (related(each, "tool--%s" % uuid.uuid4()) for each in (hushed["id"], id_of("hushed.test"), free["id"]))
    wanted = {repeats["id"]: "derived.value", refers["id"]: "derived.reference", names["id"]: "derived.reference"}
    for objects in ([hushed, repeats, refers, names, free, plain], [plain, free, names, refers, repeats, hushed]):
        refused, went = published(b, objects, "green", "agency.c")
        check_equal(({key: each["rule"] for key, each in refused.items()}, went), (wanted, 3), "the order does not matter")

    value, to_object, to_value = of_domain("held.test"), related(held["id"], free["id"]), related(id_of("held.test"), free["id"])
    refused, _ = published(b, [value, to_object, to_value], "green", "agency.c")
    check_equal(rules(refused), ["derived.held", "derived.held", "derived.reference"], "nor what is held")
    check("--own-source" in refused[value["id"]]["reason"] and "agency.a" in refused[value["id"]]["reason"],
          "and it is said what to do", refused)
    refused, went = published(b, [value, to_object, to_value], "green", "agency.c", "--own-source", "our own sinkhole")
    check_equal((rules(refused), went), (["derived.reference"], 2),
                "with a source of its own a value may go, a reference to A's object not")
    rows = b("ledger", "show", "--json").out.decode()
    check("own source: our own sinkhole" in rows and "derived.own-source" in rows, "the ledger tells of it", rows[-2000:])


@story
def who_may_not_read(place):
    """To a writer who may not read an object, its value answers like any other; one who may read it is told."""
    a, b = web_mesh(place, "agency.a", "agency.b")
    published(a, [of_domain("secret.test"), of_domain("hidden.test")], "amber", "agency.b")
    must(b.feed, 30, "B has A's object", b.log_tail)

    def posted(name, label, *objects):
        web = Web(b, name, token(b, name, "--read", "--write", "--publish-to", "agency.a", "--max-label", label))
        answer = web(web.collection("green") + "objects/", method="POST", body=json.dumps({"objects": list(objects)}).encode())
        where = API + "status/%s/" % answer.value["id"]
        return must(lambda: web(where).value if web(where).value["status"] == "complete" else None, 30, "it is published").copy()

    status = posted("low", "TLP:GREEN", of_domain("secret.test"), of_domain("unheard.test"),
                    related(id_of("secret.test"), id_of("unheard.test")))
    check_equal((status["success_count"], status["failure_count"]), (3, 0), "who may read up to TLP:GREEN hears nothing", status)
    status = posted("high", "TLP:AMBER", of_domain("hidden.test"), of_domain("unheard.test"))
    check_equal((status["success_count"], "derived.held" in status["failures"][0]["message"]), (1, True), "who may read it does",
                status)


main()
