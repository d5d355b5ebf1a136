#!/usr/bin/python3
"""A report is written in Chromium: the demo's graph from the form, a name that the node knows, a new version, and what a partner's
tools get of it."""
import glob
import json
import math
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, Asker, Browser  # noqa: E402
from lib import bundle, check, check_equal, main, must, note, settle, story  # noqa: E402
from reading import oasis  # noqa: E402

TITLE = "Nightfall: a second wave"
DOMAINS = [name + "-login.example" for name in ("grid", "meter", "billing", "vpn", "mail")]
ADDRESSES = ["198.51.100.%d" % number for number in (17, 18, 19)]
# What deploy/demo/weeks.sh publishes as STIX.
DEMO = sorted([("Nightfall", "attributed-to", "Grey Heron")]
              + [("Nightfall", "uses", name) for name in ("Reedbed", "Mudflat", "Spearphishing Link", "Data Destruction")]
              + [(value, "indicates", "Reedbed") for value in DOMAINS] + [(value, "indicates", "Mudflat") for value in ADDRESSES])
STAMP = "2026-01-01T00:00:00.000Z"
LINE_ENDS = """return [...document.querySelectorAll(".graph .line path:not(.tip)")]
    .flatMap((line) => [0, line.getTotalLength()].map((at) => line.getPointAtLength(at))).map((end) => [end.x, end.y])"""


def thing(kind, number, **more):
    return dict(type=kind, spec_version="2.1", id="%s--7d0e5c1a-3b44-4c6f-9a21-%012d" % (kind, number), created=STAMP,
                modified=STAMP, **more)


def add(page, kind, name, code=None, tactic=None):
    page.fill("Kind", kind)
    page.fill("Name", name)
    if code:
        page.fill("Number in", code)
        page.fill("Tactic", tactic)
    before = len(page.all(".written li"))
    page.click("Add", "main")
    must(lambda: len(page.all(".written li")) > before, 20, name[:30] + " is added", page.text)


def relate(page, source, verb, target):
    must(lambda: any(each.startswith(source) for each in page.texts("select[name=from] option")), 20, "it can be chosen", page.text)
    for label, text in (("From", source), ("To", target), ("Relationship", verb)):
        page.fill(label, text)
    page.click("Add the relationship")


def label(page, text):
    """WebDriver's choice in a list lacks the event "input", which a person's has."""
    page.fill("Label", text)
    page.driver.execute_script("document.querySelector('[name=tlp]').dispatchEvent(new Event('input', {bubbles: true}))")


def boxes(page):
    script = "return [...document.querySelectorAll('.graph .box')].map((each) => each.textContent)"
    return sorted(page.driver.execute_script(script))


def send(page):
    must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 30, "the dry run allows sending", page.text)
    drawn = boxes(page)
    page.click("Send", ".sending")
    page.sees("Continue the report", "Who has")
    return drawn


def dossier(node):
    return node("show", TITLE, "--json").value


def lines(shown):
    return sorted((shown["parts"][each["from"]]["title"], each["verb"], shown["parts"][each["to"]]["title"])
                  for each in shown["relationships"])


def misp_events(place, node):
    folder = place.path("feed-" + node.name)
    check_equal(node("export", "misp-feed", "--out", folder).code, 0, "the MISP feed is written")
    events = []
    for name in glob.glob(folder + "/*-*.json"):
        with open(name, encoding="utf-8") as file:
            events.append(json.load(file)["Event"])
    return [each for each in events if each["info"] == TITLE]


def galaxies(event):
    return sorted(each["name"].partition(":")[2] for each in event["Tag"] if each["name"].startswith("misp-galaxy:"))


def write(page, police):
    page.go("Share")
    page.fill("Values", "\n".join(DOMAINS + ADDRESSES))
    page.click(police.name, ".recipients")
    must(lambda: page.all(".sending button.main:enabled"), 30, "values alone can be sent", page.text)
    page.click("Malware, actors")
    page.fill("Kind", "Intrusion set")
    page.fill("Name", "grey")
    must(lambda: [each.get_attribute("value") for each in page.all("datalist option")] == ["Grey Heron"], 20,
         "the name that the node knows is offered")
    add(page, "Intrusion set", "Grey Heron")
    page.sees("The report needs a title.")
    must(lambda: page.all(".sending:not([data-checking]) button.main:disabled"), 30, "context alone cannot", page.text)
    page.fill("Title", TITLE)
    page.fill("Summary", "Since Monday, **Grey Heron** has sent links. " + HOSTILE)
    add(page, "Campaign", "Nightfall")
    for name in ("Reedbed", "Mudflat"):
        add(page, "Malware", name)
    add(page, "Technique", "Spearphishing Link", "T1566.002", "Initial access")
    page.fill("Name", "destruction")
    must(lambda: page.all("datalist option[value='Data Destruction (T1485)']"), 20, "so is a technique")
    add(page, "Technique", "Data Destruction (T1485)")
    relate(page, "Nightfall", "is attributed to", "Grey Heron")
    for name in ("Reedbed", "Mudflat", "Spearphishing Link", "Data Destruction"):
        relate(page, "Nightfall", "uses", name)
    relate(page, "All of the kind Domain", "indicates", "Reedbed")
    relate(page, "All of the kind IPv4", "indicates", "Mudflat")
    label(page, "TLP:GREEN")
    page.sees("“Grey Heron” from an object that is TLP:AMBER")
    label(page, "TLP:AMBER ")
    must(lambda: "from an object that is" not in page.text() and len(page.all(".draft .graph .box")) == 7, 20,
         "the preview has the graph", page.text)
    page.driver.execute_script("scrollTo(0, 0)")
    page.judge("report")
    check_equal(send(page), boxes(page), "the dossier has the preview's graph")
    ends = page.driver.execute_script(LINE_ENDS)
    near = [(one, other) for at, one in enumerate(ends) for other in ends[:at] if math.dist(one, other) < 10]
    check(len(ends) >= 10 and not near, "no two arrows begin or end at one place", (ends, near))


def go_on(page, energy):
    page.click("Continue the report")
    page.sees("8 values of the earlier version", "5 indicators indicate Reedbed")
    page.fill("Further values", "\n".join("wave-%d.example" % number for number in range(20)))
    add(page, "Vulnerability", "cve-2026-12345")
    relate(page, "Reedbed", "exploits", "CVE-2026-12345")
    page.click("8 values of the earlier")
    page.click(ADDRESSES[2], ".kept")
    page.sees("The new version leaves out 2 parts")
    page.judge("report-continued")
    send(page)
    page.sees("27 indicators")
    check(not energy.finds(DOMAINS[0]), "an agency that was never chosen has nothing")


def from_a_list(page, node, police):
    """A report that `--title` made gets context, and a further recipient gets all of it."""
    node("publish", "-", "--tlp", "green", "--to", "energy.example", "--title", "Parcel fees", input=b"parcel.example\n")
    page.go("Dossiers")
    page.click("Parcel fees")
    page.click("Continue the report")
    page.sees("One value of the earlier version")
    label(page, "TLP:AMBER ")
    page.sees("It ends all comments")
    label(page, "TLP:GREEN")
    page.fill("Name", "Postman")
    page.click(police.name, ".recipients")
    page.sees("“Postman” is not in the report yet")
    add(page, "Actor", "Postman")
    relate(page, "parcel.example", "indicates", "Postman")
    send(page)
    must(lambda: "parcel.example indicates Postman" in police("show", "Parcel fees").text, 30,
         "the new recipient has old and new parts")
    check_equal(police("search", "parcel.example", "--json").values[0]["tlp"], "TLP:GREEN", "under the report's label")


def attachments(page, place, police):
    """The preview reads what is attached."""
    page.go("Share")
    page.click(police.name, ".recipients")
    label(page, "TLP:GREEN")
    picker = page.all("main input[type=file][multiple]")[0]
    picker.send_keys(place.path("minutes.txt", "TLP:RED\nWe go in at dawn.\n"))
    page.sees("TLP:RED stands in")
    page.wrong()  # the refusal is in the browser's log
    check(page.all(".sending button.main:disabled"), "a marked file cannot be sent")
    picker.clear()
    picker.send_keys(place.path("agenda.txt", "We meet at ten.\n"))
    must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 30, "a clean one can", page.text)


@story
def written_and_continued(place):
    """The form makes the demo's graph, and a new version of it."""
    node, police, energy = nodes = place.mesh("cert.example", "police.example", "energy.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    place.start(*nodes)
    must(lambda: web.listens(node), 20, "the web process listens")
    phases = [{"kill_chain_name": "mitre-attack", "phase_name": "impact"}]
    energy.publish_good([thing("intrusion-set", 1, name="Grey Heron", description="Only for the CERT."),
                         thing("attack-pattern", 2, name="Data Destruction", kill_chain_phases=phases,
                               external_references=[{"source_name": "mitre-attack", "external_id": "T1485"}])], "TLP:AMBER", [node])
    settle(nodes)
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "share")
        write(page, police)
        settle(nodes)
        first = dossier(police)
        check_equal(lines(first), DEMO, "the partner has the demo's graph")
        check_equal(sorted((each["code"], each["tactics"]) for each in first["parts"] if "code" in each),
                    [("T1485", "impact"), ("T1566.002", "initial-access")], "with the techniques under their tactics")
        check("Only for the CERT" not in police("export", "stix").text, "of a known object only the name was taken")
        [event] = misp_events(place, police)
        check_equal(sorted(each["value"] for each in event["Attribute"]), sorted(DOMAINS + ADDRESSES), "MISP gets one event")
        tags = ['campaign="Nightfall"', 'malpedia="Mudflat"', 'malpedia="Reedbed"',
                'mitre-attack-pattern="Data Destruction - T1485"',
                'mitre-attack-pattern="Spearphishing Link - T1566.002"', 'threat-actor="Grey Heron"']
        check_equal(galaxies(event), tags, "with the context as galaxies")
        go_on(page, energy)
        from_a_list(page, node, police)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
        attachments(page, place, police)
    finally:
        page.close()
    settle(nodes)
    second = dossier(police)
    check_equal((second["id"], second["heads"][0]["stored"]["object"]["created"]),
                (first["id"], first["heads"][0]["stored"]["object"]["created"]),
                "it is a version of the same report")
    check_equal(lines(second),
                sorted([each for each in DEMO if each[0] != ADDRESSES[2]] + [("Reedbed", "exploits", "CVE-2026-12345")]),
                "which has the changes")
    [later] = misp_events(place, police)
    check_equal((later["uuid"], galaxies(later)), (event["uuid"], tags + ['vulnerability="CVE-2026-12345"']), "as has MISP's event")
    if oasis.present():
        check_equal(oasis.errors(json.loads(police("export", "stix").out)["objects"]), [], "all of it is valid STIX 2.1")
    else:
        note("the schemas of STIX are not here")
    node("recall", next(each["id"] for each in second["parts"] if each["title"] == "Mudflat"), "--reason", "a mistake")
    settle(nodes)
    check('malpedia="Mudflat"' not in galaxies(misp_events(place, police)[0]), "a recalled part is no tag any more")
    check_equal(node("publication", "recall", first["id"], "--reason", "a test").code, 0, "both versions are one publication")
    must(lambda: len(police("export", "jsonl").out.splitlines()) == 4, 30, "whose recall leaves only the other report",
         lambda: police("export", "jsonl"))


@story
def bound_by_its_parts(place):
    """The context is as restricted as the values, a new version as the old one, and nobody overwrites a colleague's version."""
    node, police, energy = nodes = place.mesh("cert.example", "police.example", "energy.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    place.start(*nodes)
    must(lambda: web.listens(node), 20, "the web process listens")
    anna, bert = (Asker(node).enter(name, "analyst", "--may", "share", "--groups", "*") for name in ("anna", "bert"))
    check_equal((node("group", "create", "kestrel", "--tlp-max", "amber").code,
                 node("group", "add", "kestrel", police.name).code), (0, 0), "there is a group")
    fields = {"text": "value,tlp\nopen.example,green\nquiet.example,amber\n", "tlp": "TLP:GREEN", "to": "group:kestrel",
              "pap": "PAP:AMBER"}
    values = [row["id"] for row in anna("share", step="read", **fields)[1]["rows"]]
    actor = thing("threat-actor", 1, name="Kite")
    report = thing("report", 2, name=TITLE, published=STAMP, object_refs=values + [actor["id"]])
    rows = anna("share", step="send", context=bundle([actor, report]), **fields)[1]["rows"]
    check_equal([(row["state"], row["tlp"]) for row in rows], [("goes", "TLP:GREEN")] + [("goes", "TLP:AMBER")] * 3,
                "the context has the strictest label of the values")
    settle(nodes)
    again = {"text": "new.example", "tlp": "TLP:CLEAR", "to": "group:kestrel", "continues": report["id"], "modified": STAMP,
             "keep": ",".join(report["object_refs"]), "context": bundle([dict(report, modified="2026-01-02T00:00:00.000Z")])}
    status, answer = bert("share", step="send", **again)
    check_equal((status, sorted(row["state"] for row in answer["rows"])), (200, ["goes"] * 2 + ["known"] * 3),
                "a colleague continues", answer)
    settle(nodes)
    new = police("search", "new.example", "--json").values[0]
    check("TLP:AMBER" == new["tlp"] and "PAP:AMBER" in json.dumps(new), "a new value has the report's label and conditions", new)
    check_equal(police("search", "open.example", "--json").values[0]["tlp"], "TLP:GREEN", "a kept one stays as it was")
    check_equal(len(node("publication", "list", "--json").value["publications"]), 1, "in one publication")
    status, answer = anna("share", step="send", **again)
    check(status == 400 and "changed the report meanwhile" in answer["text"], "a version that was begun earlier is refused", answer)
    node("recall", "new.example", "--reason", "a mistake")
    other = thing("report", 3, name="Another", published=STAMP, object_refs=[new["object"]["id"]])
    rows = anna("share", step="send", text="new.example", tlp="TLP:AMBER", to=energy.name, context=bundle([other]))[1]["rows"]
    check_equal([row["state"] for row in rows], ["refused"], "no report names a value that did not go out")

    fields = {"text": "raised.example", "tlp": "TLP:GREEN", "to": police.name}
    tool = thing("tool", 4, name="Lever")
    parts = [anna("share", step="read", **fields)[1]["rows"][0]["id"], tool["id"]]
    green = thing("report", 5, name="Raised", published=STAMP, object_refs=parts)
    anna("share", step="send", context=bundle([tool, green]), **fields)
    must(lambda: "raised.example" in police("export", "list", "--tlp-max", "green").text, 30, "a green report is out")
    anna("share", step="send", tlp="TLP:AMBER", to=police.name, continues=green["id"], modified=STAMP, keep=",".join(parts),
         context=bundle([dict(green, modified="2026-01-02T00:00:00.000Z")]))
    settle(nodes)
    lax = police("export", "jsonl", "--tlp-max", "green").text
    check("raised.example" not in lax and "Lever" not in lax, "a stricter label covers the parts that stay", lax)
    check_equal([each["tlp"] for each in police("show", "Raised", "--json").value["parts"]], ["TLP:AMBER"] * 3,
                "and they are there")


if __name__ == "__main__":
    main()
