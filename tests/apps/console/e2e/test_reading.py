#!/usr/bin/python3
"""An analyst's reading tasks in Chromium, with real reports and with hostile texts: the morning's overview, an alert, a value, 200
values, a campaign."""
import base64
import csv
import io
import json
import os
import re
import sys
import time
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, PICTURES, Asker, Browser, Keys  # noqa: E402
from lib import ROOT, check, check_equal, indicator, main, must, skip, story  # noqa: E402

DATA = os.path.join(os.environ.get("COMITY_SHARED", os.path.join(ROOT, "..", "shared")), "data")
APT1 = os.path.join(DATA, "stix21", "examples", "threat-reports", "apt1.json")
ATTACK = os.path.join(DATA, "stix21", "attack", "ics-attack-18.1.json")
GHOST = os.path.join(DATA, "misp", "eset-events", "dukes", "misp-dukes-operation-ghost-event.json")
MARKDOWN = ("# A heading\n\nIt is **bold**, and `code`.\n\n- one\n- two\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\n"
            "![picture](https://pictures.example/x.png) [link](https://links.example/) " + HOSTILE)


def ago(days):
    return time.strftime("%Y-%m-%dT%H:%M:%S.000Z", time.gmtime(time.time() - days * 86400))


def thing(kind, **more):
    return dict(dict(type=kind, spec_version="2.1", id="%s--%s" % (kind, uuid.uuid4()), created=ago(1), modified=ago(1)), **more)


def relation(source, verb, target, **more):
    return thing("relationship", relationship_type=verb, source_ref=source["id"], target_ref=target["id"], **more)


def dated(value, days, **more):
    return indicator(value, **dict(dict(created=ago(days), modified=ago(days), valid_from=ago(days)), **more))


def hostile_report():
    """Every text is hostile, and custom properties have the wrong types."""
    actor = thing("threat-actor", name=HOSTILE, aliases=["=cmd|x", HOSTILE + "2"], description=HOSTILE, x_mitre_aliases=7)
    technique = thing("attack-pattern", name=HOSTILE, kill_chain_phases=[{"kill_chain_name": "x", "phase_name": HOSTILE}],
                      external_references=[{"source_name": "mitre-attack", "external_id": "<b>T</b>", "description": HOSTILE}])
    values = [dated("portal.cert.example", 1, name=HOSTILE, description="=HYPERLINK(1)" + HOSTILE, labels=[HOSTILE])]
    parts = [actor, technique, relation(actor, "uses", technique, description=HOSTILE), relation(values[0], "indicates", actor)]
    report = thing("report", name="Hostile " + HOSTILE, description=MARKDOWN, published=ago(1),
                   object_refs=[each["id"] for each in parts + values])
    return [report, thing("note", abstract=HOSTILE, content=MARKDOWN, object_refs=[report["id"]])] + parts + values


def sandworm():
    """What ATT&CK says about one group."""
    with open(ATTACK, encoding="utf-8") as file:
        objects = {each["id"]: each for each in json.load(file)["objects"]}
    group = next(each for each in objects.values() if each.get("name") == "Sandworm Team")
    links = [each for each in objects.values() if group["id"] in (each.get("source_ref"), each.get("target_ref"))]
    ids = {each[end] for each in links for end in ("source_ref", "target_ref")}
    ids |= {each["id"] for each in objects.values() if each["type"] in ("identity", "marking-definition")}
    return links + [objects[each] for each in sorted(ids)]


def scene(place):
    """Two partners tell an agency about reports, an actor and a value; something waits for it."""
    if not os.path.exists(APT1):
        skip("%s is not here" % DATA)
    node, police, ministry = nodes = place.mesh("cert.example", "police.example", "ministry.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    node.root_key_away()
    with open(os.path.join(node.dir, "never-block.txt"), "a") as file:
        file.write("mail.ours.example\nwiki.ours.example\n")
    with open(os.path.join(node.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\nexits:\n  console: {own_records: yes}\n")
    place.start(*nodes)
    for partner, words, label in ((police, [APT1], "amber"), (ministry, [GHOST, "--drafts"], "green")):
        check_equal(partner("publish", *words, "--tlp", label, "--to", node.name).code, 0, "a real report is published")
    ministry.publish_good(sandworm(), "TLP:GREEN", [node])
    bear = thing("threat-actor", name="Voodoo Bear", description="Seen at **two** energy suppliers since October.")
    gate, old = dated("gate.example", 40, confidence=90, valid_until=ago(-20)), dated("gate.example", 60, key="old")
    police.publish_good([bear, gate, relation(gate, "indicates", bear), dated("mail.ours.example", 2)], "TLP:AMBER", [node])
    ministry.publish_good([old], "TLP:GREEN", [node])
    ministry.publish_good([dict(old, modified=ago(25), revoked=True)], "TLP:GREEN", [node])
    police.publish_good(hostile_report(), "TLP:GREEN", [node])
    police.publish_good([dated("known-%d.example" % number, 1) for number in range(120)], "TLP:GREEN", [node])
    police.publish_good([dated("inside", 1, pattern="[ipv4-addr:value = '203.0.113.9']")], "TLP:GREEN", [node])
    must(lambda: node.finds("203.0.113.9") and node("show", "operation ghost").code == 0, 60, "they arrive")
    must(lambda: node("held").text.count("is wider than /16") == 4, 30, "APT1's four widest networks wait", lambda: node("held"))
    check_equal([node("held", "release", entry).code for entry in "1234"], [0] * 4, "until the operator releases them")
    check_equal(node("sighting", gate["id"], "--seen").code, 0, "a value is seen here")
    police("alert", "send", "--kind", "imminent-threat", "--urgent", "--text", "Wipers are expected tonight. " + HOSTILE,
           "--tlp", "amber", "--to", node.name)
    ministry("request", "send", "--to", node.name, "--kind", "context", "--deadline", "3h", "--text", "Is gate.example yours?")
    must(lambda: {"alert", "request"} <= {each["kind"] for each in node("matter", "--json").value["matters"]}, 30, "matters wait",
         lambda: node("matter"))
    must(lambda: web.listens(node), 20, "the web process listens")
    return node, police


def search(page, text):
    page.driver.execute_script("document.activeElement.blur()")
    page.type("/", text, Keys.ENTER)


def saved(page, text):
    """The rows of the CSV file that this button gives."""
    return list(csv.DictReader(io.StringIO(page.saved_text(text), newline="")))


def morning(page, node):
    """The overview and the alert take no step at all."""
    page.sees("Wipers are expected tonight", "Is gate.example yours?", "APT1: Exposing", "12 indicators", "7 techniques",
              "Operation Ghost", "1 concerns us")
    check_equal([each.get_attribute("data-key") for each in page.all("li.matter:not(.unread *)")],
                [each["id"] for each in node("matter", "--json").value["matters"]], "the command line has the same matters")
    page.sees("120 indicators", "and 119 more", "Last backup of this node: ")
    page.judge("inbox")
    page.all("main form.filter input")[0].send_keys("known-77.example", Keys.ENTER)
    must(lambda: page.texts("main:not([aria-busy]) h1") == ["All that arrived"], 20, "the search answers", page.text)
    check_equal(len(page.all(".subjects > li")), 1, "a list without a report is one row, found by any of its values")
    page.click("about known-", ".subjects")
    page.sees("Its parts", "known-77.example")
    page.go("Inbox")


def campaign(page, node):
    page.click("APT1: Exposing")
    page.sees("Ugly Gorilla", "BANGAT", "is attributed to")
    told = node("show", "exposing", "espionage", "--json").value
    values = [each for each in told["parts"] if each["section"] == "value"]
    check_equal(len(page.all("#part-value tbody tr")), len(values), "the page has the indicators that `comity show` has")
    check(0 < len(page.all("svg.graph .box")) <= 50, "the graph has at most 50 boxes")
    page.judge("report")
    check_equal(len(page.all(".graph .line .tip")), len(page.all(".graph .line")), "each line has an arrow")
    check("uses" in [each.text for each in page.all(".graph .line text")], "and verbs stand beside them")
    boxes = len(page.all("svg.graph .box"))
    page.all(".box.bundle")[0].send_keys(Keys.ENTER)
    check(len(page.all("svg.graph .box")) > boxes, "a bundle opens")
    page.click("Table", ".picture:has(.graph)")
    check(page.all(".picture:has(.graph) tbody tr")[0].is_displayed(), "and a table")

    search(page, "sandworm team")
    page.sees("Dossiers with this name")
    page.click("Sandworm Team", ".subjects")
    page.sees("two energy suppliers", "as Voodoo Bear", "gate.example", "Initial access", "Industroyer")
    page.judge("actor")
    search(page, "operation ghost")
    page.click("Operation Ghost", ".subjects")
    page.sees("MISP EVENT", "T1001", "APT 29", "Context only")
    page.judge("event")
    page.click("Dossiers", "nav")
    page.sees("APT1: Exposing")
    page.judge("dossiers")


def value(page, node):
    search(page, "gate[.]example")
    page.sees("Voodoo Bear", "its indicator was revoked")
    check_equal((page.all("#verdict")[0].text.lower(), page.all(".score strong")[0].text),
                tuple(str(node("show", "gate.example", "--json").value[key]) for key in ("verdict", "score")),
                "console and command line have the same verdict and score")
    must(lambda: page.all("svg.timeline"), 20, "a timeline is drawn")
    check_equal(sorted(each.get_attribute("class") for each in page.all("svg.timeline .event")),
                ["event reported", "event reported", "event revoked", "event seen"], "the timeline has all that happened")
    page.judge("value")
    for text in ("mail.ours.example", "wiki.ours.example"):
        search(page, text)
        must(lambda: text in page.driver.title, 20, "the value's page is there")
        check_equal(page.all("#verdict")[0].text, "Never block", "the list protects it, reported or not")


def many(page):
    page.click("Look up", "nav")
    listed = ["known-%d.example" % number for number in range(120)] + ["other-%d.example" % number for number in range(77)]
    page.fill("Values", "\n".join(listed + ["wiki.ours.example", "203.0.113.0/24", "gate.example"]))
    page.click("Look up", "main")
    page.sees("Known values: 122 of 200", "Unknown 77", "Never block 1", "1 object inside", "Voodoo Bear")
    for order in ("ascending", "descending"):
        page.click("Score", "thead")
        must(lambda order=order: page.texts("th[aria-sort=%s]" % order) == ["Score"], 20, "the head says how it sorts")
        scores = page.texts("tbody td.number")
        given = sorted(filter(None, scores), key=int, reverse=order == "descending")
        check(given and scores == given + [""] * (200 - len(given)), "rows without a score come last", scores)
    page.judge("lookup")
    rows = saved(page, "Download CSV")
    check_equal((len(rows), sum(row["verdict"] == "block" for row in rows)), (200, 121), "the file has every value")
    page.click("New list")
    page.fill("Values", "\n".join("%s-%d.example" % ("known" if number < 120 else "x" * 20, number) for number in range(10000)))
    page.click("Look up", "main")
    page.sees("Known values: 120 of 10,000", seconds=60)
    for first in (["known-%d.example" % number for number in range(12)], ["x" * 20 + "-9999.example"]):
        page.click("Value", "thead")
        must(lambda first=first: page.texts("tbody td:first-child")[:len(first)] == first, 30,
             "a head sorts all rows, also those that are not shown yet, and numbers by their size", page.text)
    search(page, "It talks to known-7[.]example, and to nothing else.")
    page.sees("Known values: 1 of 1", "police.example")


def like_match(page, node, police):
    """Each line in which `comity match` finds something is known in the console, and no line is dropped."""
    table = b"name,date_of_birth,phone,passport\nIlka Beispiel,1981-02-17,+43 664 555 0188,X7654321\n"
    check_equal(police("publish", "-", "--format", "csv", "--tlp", "amber", "--to", node.name, "--personal", "--purpose", "fraud",
                       "--legal-basis", "order 3", "--retain-until", "90d", input=table).code, 0, "a partner reports a person")
    must(lambda: node.finds("+436645550188"), 20, "who arrives")
    lines = ["https://known-3.example/pay.php?id=7", "www.known-4.example",
             "https://mail.example/r?u=http%3A%2F%2Fknown-5.example%2F",
             "+43 664 555 0188", "BEISPIEL Ilka, 17.02.1981", "AT61 1904 3002 3457 3201", "https://unknown-3.example/"]
    matched = [line for line in lines if node("match", "-", input=line.encode() + b"\n").code == 0]
    check_equal(matched, lines[:5], "`match` finds five of the lines")
    page.click("Look up", "nav")
    page.fill("Values", "\n".join(lines))
    page.click("Look up", "main")
    page.sees("Known values: 5 of 6", "one other line", "nothing found in this line", "Ilka Beispiel, 1981-02-17")
    check_equal(sorted(row.split("\n")[0].split("\t")[0] for row in page.texts("main tbody tr") if "police.example" in row),
                sorted(matched), "and so does the console")
    page.judge("lookup-lines")
    search(page, "hxxps://known-3[.]example/pay.php")
    page.sees("Found in it", "known-3.example", "Block", "police.example")
    page.judge("value-matched")
    low = Asker(node).enter("gina", "reader", "--tlp-max", "green")
    check_equal([len(row["matched"]) + row["found"] for row in low("values", values="\n".join(lines[1:5]))[1]], [1, 1, 0, 0],
                "within the reader's label")


def hostile(page, node):
    page.open(node, "#inbox")
    page.click("Hostile", ".subjects")
    page.sees("A heading", "<script>", "U+202E", "(https://links.example/)")
    check_equal([len(page.all(".statements .markdown " + tag)) for tag in ("strong", "code", "li", "td", "img", "a", "script")],
                [1, 1, 2, 2, 0, 0, 0], "Markdown is formatted; it loads nothing and leads nowhere")
    page.judge("hostile")
    check(saved(page, "Download CSV")[0]["comment"].startswith("'="), "a formula stays text in a spreadsheet")
    page.click("portal.cert.example", "#part-value")
    page.sees("Belongs to", "U+200B")
    page.judge("hostile-value")
    check(page.driver.title.endswith("Comity") and not page.all("main img, main script"), "no text has become markup")
    for address, text in (("#dossier?id=report--%s" % uuid.uuid4(), "is not here"), ("#nowhere", "no such page")):
        page.open(node, address)
        page.sees(text)
    check_equal(page.texts("main h1"), ["Inbox"], "a dead link leads to the inbox")


def case(page, node):
    """An own record meets a partner's indicator, which leads on to its value."""
    check_equal([node("case", "open", "Night jar", "--tlp", "amber", "--text", "**Why** " + HOSTILE).code,
                 node("case", "add", "Night jar", "--value", "known-5.example").code], [0, 0], "a case has a record")
    must(lambda: "case" in [each["kind"] for each in node("matter", "--json").value["matters"]], 30, "which a partner knows")
    page.click("Inbox", "nav")
    page.click("Open the case")
    page.sees("What partners know")
    page.click("Cases", "nav")
    page.sees("Kept until")
    page.judge("cases")
    page.click("Night jar")
    page.click("Partners", "[role=tablist]")
    page.sees("What partners know", "police.example", "<script>")
    page.judge("case")
    page.all("main tbody a")[0].click()
    page.sees("The value's page")


def readme(page, node, police):
    """An own, made-up report that one of two partners was sent."""
    actor, campaign = thing("intrusion-set", name="Grey Heron"), thing("campaign", name="Nightfall")
    loader, wiper = thing("malware", name="Reedbed", is_family=True), thing("malware", name="Mudflat", is_family=True)
    steps = [thing("attack-pattern", name=name, external_references=[{"source_name": "mitre-attack", "external_id": code}],
                   kill_chain_phases=[{"kill_chain_name": "mitre-attack", "phase_name": tactic}])
             for code, name, tactic in (("T1566.002", "Spearphishing Link", "initial-access"),
                                        ("T1485", "Data Destruction", "impact"))]
    values = [dated("login-%d.example" % number, 1) for number in range(9)]
    values += [dated(str(number), 1, pattern="[ipv4-addr:value = '198.51.100.%d']" % number) for number in range(3)]
    links = [relation(campaign, "attributed-to", actor)] + [relation(campaign, "uses", each) for each in [loader, wiper] + steps]
    links += [relation(each, "indicates", loader if number < 9 else wiper) for number, each in enumerate(values)]
    parts = [actor, campaign, loader, wiper] + steps + values + links
    report = thing("report", name="Nightfall: a second wave against energy suppliers", published=ago(1),
                   object_refs=[each["id"] for each in parts],
                   description="Since Monday, **Grey Heron** has sent links to copies of two suppliers' login pages.\n\n"
                   "- The pages install the loader `Reedbed`.\n- One victim found the wiper `Mudflat` three days later.")
    node.publish_good([report] + parts, "TLP:AMBER", [police])
    must(lambda: police.finds("login-8.example"), 30, "a partner has the report")
    page.open(node, "#dossier?id=" + report["id"])
    page.sees("Since Monday", "Who has this publication", "police.example")
    page.judge("own-report")


def week(page, node):
    """Each figure opens as many objects as it counts, and the page prints on one sheet."""
    page.go("The week")
    page.sees("Who helped us", "mail.ours.example")
    figures = dict(page.driver.execute_script("""return [...document.querySelectorAll(".figure")].map(
        (each) => [each.dataset.figure, each.querySelector("strong").innerText])"""))
    check_equal([figures[key] for key in ("concerns", "seen-here", "published")],
                [str(len(node("today", "--json").value["concerns"])), "1", "12"], "the figures are those of the story")
    page.judge("week")
    sheet = base64.b64decode(page.driver.execute_cdp_cmd("Page.printToPDF", {"preferCSSPageSize": True})["data"])
    check_equal(len(re.findall(rb"/Type /Page\b(?!s)", sheet)), 1, "it prints on one sheet")
    if PICTURES:
        with open(os.path.join(PICTURES, "week.pdf"), "wb") as file:
            file.write(sheet)
    for figure in ("concerns", "blocked", "seen-here", "published"):
        page.open(node, "#week?figure=" + figure)
        page.sees(figures[figure] + " entries" if figures[figure] != "1" else "one entry")
    page.judge("week-behind")


def german(page, node):
    page.driver.execute_script("localStorage.setItem('language', 'de')")
    page.open(node, "#inbox")
    page.driver.refresh()
    page.sees("police.example hat einen dringenden Alarm gesendet", "bittet um Auskunft (Kontext)", "12 Indikatoren")
    check_equal(page.all("main [lang=en]"), [], "no matter stays English")
    page.judge("inbox-de")
    page.click("APT1: Exposing")
    page.sees("zugeschrieben")
    page.judge("report-de")
    page.go("Die Woche")
    page.sees("Wer uns half")
    page.judge("week-de")


@story
def reading(place):
    """All reading tasks in one browser."""
    node, police = scene(place)
    low = Asker(node).enter("rita", "reader", "--tlp-max", "green")
    check_equal([each.get("text") for each in low("matters")[1] if each.get("kind") == "alert"], [], "a label hides an alert")
    check("Wipers" not in node("matter", "--json").text, "only the console gets its text with the matter")
    check_equal(node("backup", place.path("backup")).code, 0, "the node has a backup")
    check_equal(Asker(node)("pasted", text="x" * 100000)[0], 413, "a stranger may not send much")
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "act,records")
        morning(page, node)
        campaign(page, node)
        value(page, node)
        many(page)
        like_match(page, node, police)
        hostile(page, node)
        case(page, node)
        readme(page, node, police)
        week(page, node)
        german(page, node)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


if __name__ == "__main__":
    main()
