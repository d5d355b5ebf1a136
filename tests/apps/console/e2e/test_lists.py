#!/usr/bin/python3
"""Dossiers and Feed in Chromium: sorted and filtered by their controls, rows exported and put into a case; and the dossier of a
real MISP event."""
import csv
import io
import json
import os
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, Asker, Browser  # noqa: E402
from lib import ROOT, check, check_equal, main, must, settle, skip, story  # noqa: E402

DATA = os.path.join(os.environ.get("COMITY_SHARED", os.path.join(ROOT, "..", "shared")), "data")
EBURY = os.path.join(DATA, "misp", "eset-events", "windigo", "ebury.misp.json")
ATTACK = os.path.join(DATA, "stix21", "attack", "ics-attack-18.1.json")
FORMULA = "=cmd+calc@formula.example"
POLICY = "version: 1\nexits:\n  console: {own_records: yes}\n  export-stix: {label_max: TLP:GREEN}\n"


def started(place):
    node, police, bank = nodes = place.mesh("cert.example", "police.example", "bank.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    with open(os.path.join(node.dir, "policy.yaml"), "w") as file:
        file.write(POLICY)
    place.start(*nodes)
    must(lambda: web.listens(node), 20, "the web process listens")
    return node, police, bank


def report(author, node, title, label, values, *options):
    done = author("publish", "-", "--tlp", label, "--to", node.name, "--title", title, *options, input="\n".join(values).encode())
    check_equal(done.code, 0, "a report is published", done)


def rows_are(page, selector, wanted, text):
    must(lambda: page.texts(selector) == wanted, 20, text, lambda: page.texts(selector))


def tick(page, title):
    next(each for each in page.all("input.tick") if each.get_attribute("aria-label").startswith("Select " + title)).click()


def dossiers(page, node):
    titles = ".subjects .title a"
    page.go("Dossiers")
    page.fill("Order", "Name, A")
    rows_are(page, titles, ["Anchor", "Mule accounts", "Zebra"], "the list is sorted by name")
    must(lambda: "bank.example" in page.texts("select[name=author] option"), 20, "the authors are offered")
    page.fill("Author", "police.example")
    rows_are(page, titles, ["Anchor", "Zebra"], "and filtered by author")
    page.driver.refresh()
    rows_are(page, titles, ["Anchor", "Zebra"], "the address keeps the choice")
    page.click("Select all 2")
    page.judge("dossiers-selected")
    table = list(csv.DictReader(io.StringIO(page.saved_text("Export values"))))
    check_equal(sorted((row["value"], row["label"]) for row in table),
                [("'" + FORMULA, "TLP:GREEN"), ("anchor.example", "TLP:AMBER"), ("zebra.example", "TLP:GREEN")],
                "the table has the values with their labels, and no formula")
    objects = json.loads(page.saved_text("Export objects"))["objects"]
    check_equal([each["name"] for each in objects if each["type"] == "report"], ["Zebra"], "the policy's exit limits whole objects")
    page.sees("policy keeps 2 objects out of such exports")
    rows = [each["details"] for each in node("ledger", "show", "--json").values if "anna" in json.dumps(each)]
    check_equal([(each["command"], each["shown"]) for each in rows if each.get("command", "").startswith("export-")],
                [("export-list", 5), ("export-stix", 3)], "the ledger has both exports, with the user")
    page.click("Put into a case")
    page.click("Add", "dialog")
    page.sees("Added: 3.")
    records = {each["title"]: each for each in node("case", "show", "Kestrel", "--json").value["records"]}
    check_equal((sorted(records), records["anchor.example"]["tlp"]), ([FORMULA, "anchor.example", "zebra.example"], "TLP:AMBER"),
                "the case has the values, the stricter one under its label")
    check("PAP:AMBER" in node("search", "anchor.example", "--json").text.splitlines()[-1], "and with its conditions")
    page.fill("Label", "TLP:CLEAR")
    page.sees("Nothing that you may see fits")
    check("selected" not in page.text(), "what a filter hides is no longer selected")
    page.click("Clear the filters")
    rows_are(page, titles, ["Anchor", "Mule accounts", "Zebra"], "the filters are cleared, and the order stays")
    page.click("Anchor", ".subjects")
    page.click("Download JSON")
    page.sees("policy keeps 2 objects out of such exports")


def downloads(page, node, bank):
    """The page stays open while a comment is written and a value is recalled."""
    url = "https://mule.example/" + "a" * 600
    check_equal(bank("publish", "-", "--tlp", "green", "--to", node.name, "--title", "Mules again",
                     input=(url + "\nwrong.example\n").encode()).code, 0, "a report is published")
    shown = must(lambda: node("show", "Mules again", "--json").code == 0 and node("show", "Mules again", "--json").value, 20,
                 "it arrives")
    node("comment", "add", shown["id"], "--text", "For the author")
    page.go("Dossiers")
    page.click("Mules again", ".subjects")
    page.sees("wrong.example", "counts each value of the current report once")
    must(lambda: "For the author" in node("show", "Mules again").text, 20, "a comment is stored")
    check("For the author" in page.saved_text("Download JSON"), "the file has comments that may leave")
    node("comment", "add", shown["id"], "--internal", "--text", "Only for us")
    bank("recall", "wrong.example", "--reason", "a mistake")
    must(lambda: "Only for us" in node("show", "Mules again").text and not node.finds("wrong.example"), 20, "both have arrived")
    for button in ("Download CSV", "Download JSON"):
        text = page.saved_text(button)
        check(url in text and "wrong.example" not in text and "Only for us" not in text,
              button + " has whole values, no recalled one and no internal comment", text)
    page.sees("The file has no comments")


def feed(page):
    titles = ".rows .named > .line"
    page.go("Feed")
    page.sees("filler-599.example")
    page.fill("Kind", "IP address")
    rows_are(page, titles, ["203.0.113.9"], "an old object is found behind hundreds of newer ones")
    page.fill("Kind", "Domain")
    page.click("Label", ".headings")
    must(lambda: page.texts(titles)[:2] == ["anchor.example", "filler-599.example"], 20, "it is sorted by label", page.text)
    check("kind=domain" in page.driver.current_url and "sort=-label" in page.driver.current_url, "the address has the choice")
    tick(page, "anchor.example")
    tick(page, "filler-598.example")
    page.judge("feed-selected")
    table = csv.DictReader(io.StringIO(page.saved_text("Export values")))
    check_equal(sorted(row["value"] for row in table), ["anchor.example", "filler-598.example"], "the ticked rows are exported")
    must(lambda: page.driver.execute_script("document.querySelector('.scroll').scrollTop = 1e9") or "602 rows" in page.text(), 20,
         "the list goes on to its end", page.text)
    page.driver.get(page.driver.current_url.partition("#")[0] + "#feed?to=2001-01-01&sort=nonsense&author=" + HOSTILE[:30])
    page.sees("Nothing that you may see fits")


@story
def worked_on(place):
    """An analyst narrows both lists, and takes rows out; a reader below the label gets none of the stricter ones."""
    node, police, bank = started(place)
    report(police, node, "Zebra", "green", ["zebra.example", FORMULA])
    report(police, node, "Anchor", "amber", ["anchor.example"], "--pap", "amber")
    report(bank, node, "Mule accounts", "green", ["203.0.113.9"])
    settle([node, police, bank])
    bank("publish", "-", "--tlp", "green", "--to", node.name,
         input=b"".join(b"filler-%d.example\n" % number for number in range(600)))
    check_equal(node("case", "open", "Kestrel", "--tlp", "green").code, 0, "there is a case")
    settle([node, police, bank])
    low = Asker(node).enter("rita", "reader", "--tlp-max", "green")
    answer = low("export", format="csv", cursors=",".join(map(str, range(1, 700))))[1]
    check("zebra.example" in answer["file"] and "anchor" not in answer["file"] and answer["withheld"] == 0,
          "an export keeps to the user's label")
    check_equal([low("export", **each)[0] for each in ({"format": "pdf"}, {"format": "csv", "cursors": "x"},
                                                       {"format": "csv", "dossiers": "," * 200})], [400] * 3,
                "bad fields are refused")
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "records,cases")
        dossiers(page, node)
        feed(page)
        downloads(page, node, bank)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


@story
def counted_alike(place):
    """A report's row counts what its dossier shows: each value once, also those that a relationship or observation brings in."""
    node, police, _ = started(place)
    stamp = "2026-01-01T00:00:00.000Z"

    def thing(kind, **more):
        return dict(type=kind, spec_version="2.1", id="%s--%s" % (kind, uuid.uuid4()), created=stamp, modified=stamp, **more)

    first, twin, related = (thing("indicator", pattern="[domain-name:value = '%s.example']" % name, pattern_type="stix",
                                  valid_from=stamp) for name in ("twice", "twice", "related"))
    domain = {"type": "domain-name", "spec_version": "2.1", "id": "domain-name--%s" % uuid.uuid4(), "value": "seen.example"}
    listed = [first, twin, thing("relationship", relationship_type="related-to", source_ref=related["id"], target_ref=first["id"]),
              thing("observed-data", first_observed=stamp, last_observed=stamp, number_observed=1, object_refs=[domain["id"]])]
    whole = thing("report", name="Counted", published=stamp, object_refs=[each["id"] for each in listed])
    police.publish_good(listed + [related, domain, whole], "TLP:GREEN", [node])
    settle([node, police])
    anna = Asker(node).enter("anna", "analyst")
    values = [each for each in anna("dossier", id=whole["id"])[1]["parts"] if each["section"] == "value"]
    check_equal((len(values), [row["indicators"] for row in anna("subjects")[1]["subjects"]]), (3, [3]), "both count three")


@story
def a_misp_event(place):
    """ESET's event on Ebury has its graph, its actor and its tactics; an event without tactics gets them from ATT&CK."""
    if not os.path.exists(EBURY):
        skip("%s is not here" % DATA)
    node, police, _ = started(place)
    bare = {"Event": {"uuid": str(uuid.uuid4()), "info": "Bare tags", "date": "2026-01-01", "timestamp": "1767225600",
                      "Tag": [{"name": 'misp-galaxy:mitre-attack-pattern="Data Destruction - T0809"'}],
                      "Attribute": [{"uuid": str(uuid.uuid4()), "type": "domain", "value": "bare.example", "to_ids": True}]}}
    for words in ((EBURY,), ("-",)):
        check_equal(police("publish", *words, "--tlp", "green", "--to", node.name, input=json.dumps(bare).encode()).code, 0,
                    "an event")
    settle([node, police])
    page = Browser()
    try:
        page.enter(node, "anna", "analyst")
        page.go("Dossiers")
        page.sees("209 indicators · 56 techniques", "2024")
        page.click("Ebury is alive")
        page.sees("209 indicators", "56 techniques", "Reconnaissance", "Credential access", "exfiltrates to")
        check("No tactic given" not in page.text() and "bb3ab4f3" not in page.text(), "it needs no ATT&CK, and shows no UUID")
        boxes = page.driver.execute_script("return [...document.querySelectorAll('.graph .box')].map((each) => each.textContent)")
        check({"EburyActor", "58 objectsfile", "15 objectsdomain-ip"} <= set(boxes),
              "the graph has its actor and its objects", boxes)
        page.judge("event")
        page.go("Dossiers")
        page.click("Bare tags")
        page.sees("No tactic given", "enterprise-attack.json")
        with open(ATTACK, encoding="utf-8") as file:
            techniques = [each for each in json.load(file)["objects"] if each["type"] in ("attack-pattern", "marking-definition")]
        done = node("publish", "-", "--tlp", "clear", "--to", "self",
                    input=json.dumps({"type": "bundle", "objects": techniques}).encode())
        check_equal(done.code, 0, "the operator imports ATT&CK as the manual says", done)
        page.driver.refresh()
        page.sees("Inhibit response function")
        check("enterprise-attack.json" not in page.text(), "and the advice goes")
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


if __name__ == "__main__":
    main()
