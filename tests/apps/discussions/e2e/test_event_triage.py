#!/usr/bin/python3
"""An analyst triages a partner's MISP event in Chromium."""
import json
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser  # noqa: E402
from lib import check, check_equal, main, must, story  # noqa: E402

UUID = "00000000-0000-4000-8000-00000000000"
TITLE = "Reedbed loader targets grid operators"
DOSSIER = "#dossier?id=x-misp-event--" + UUID + "e"


def event():
    now = str(int(time.time()))

    def attribute(number, kind, value, to_ids=True, **more):
        return {"uuid": UUID + str(number), "type": kind, "value": value, "category": "Network activity", "to_ids": to_ids,
                "timestamp": now, **more}

    tags = ['misp-galaxy:threat-actor="Marsh Heron"', 'misp-galaxy:mitre-attack-pattern="Phishing - T1566"',
            'admiralty-scale:source-reliability="b"']
    return json.dumps({"Event": {
        "uuid": UUID + "e", "info": TITLE, "date": "2026-01-05", "timestamp": now, "Tag": [{"name": each} for each in tags],
        "Attribute": [attribute(1, "domain", "portal.example"), attribute(2, "ip-dst|port", "45.10.1.23|8443"),
                      attribute(3, "ip-dst", "45.10.1.53", False, comment="public resolver, do not block"),
                      attribute(4, "vulnerability", "CVE-2026-12345", False)],
        "Object": [{"uuid": UUID + "a", "name": "file", "meta-category": "file", "timestamp": now,
                    "Attribute": [attribute(5, "filename", "invoice.xlsm", object_relation="filename")]}]}}).encode()


def read(page, node, author):
    page.click(TITLE, "main")
    page.sees("public resolver, do not block", "45.10.1.23:8443", "Reliability")
    check(page.driver.execute_script("const it = document.querySelector('.drawing'); return it.scrollWidth <= it.clientWidth"),
          "a laptop shows the whole graph")
    page.click("Comment", ".comments")
    page.sees("No other agency gets it")
    page.fill("Your words", "Which day?")
    page.click("Send")
    must(lambda: [each["title"] for each in author("news", "--json").value["news"]] == [TITLE], 30, "the author hears of the event")
    page.judge("event")
    page.open(node, "#search?value=45.10.1.53")
    page.sees("public resolver, do not block")
    page.open(node, "#search?value=45.10.1.23")
    page.sees("only in combination")
    check("8443" in page.texts("main dd") and not page.all(".chips"), "the port is named, and no type passes for a value")
    page.size(400)
    page.open(node, DOSSIER)
    page.sees("Which day?", "Connections")
    check_equal(page.all("svg.graph"), [], "a telephone gets the graph as a table")
    page.picture("event-400")
    page.size(1280)


def object_and_withdraw(page, node, author):
    page.open(node, "#search?value=portal.example")
    page.click("Object", "main .title")
    page.fill("Is the value harmless?", "Yes: stop blocking it")
    page.fill("Your words", "Our portal.")
    page.sees("No other agency gets it")
    page.click("Send")
    page.sees("Our own agency calls it harmless", "That overrules the reports of: " + author.name, "Our portal.")
    check("changes no verdict" not in page.text(), "our own objection does change it")
    page.judge("overruled")
    page.click("Take back", "main")
    page.sees("that value is blocked again")
    page.click("Take back")
    must(lambda: page.texts("#verdict") == ["Block"], 20, "it is blocked again", page.text)
    page.driver.execute_script("localStorage.setItem('language', 'de')")
    page.open(node, "#sent")
    page.driver.refresh()
    page.sees("Der Verfasser hat den Kommentar zurückgenommen.")


@story
def triage(place):
    """She finds it by its title, reads what its author has noted, asks about it, and objects to a value for a while."""
    node, author = nodes = place.mesh("cert.example", "energy.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    place.start(*nodes)
    must(lambda: web.listens(node), 20, "the web process listens")
    author("publish", place.path("event.json", event()), "--tlp", "amber", "--to", node.name)
    must(lambda: node.finds("portal.example"), 30, "the event arrives")
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "act")
        read(page, node, author)
        object_and_withdraw(page, node, author)
        check_equal(page.wrong(), [], "no page did anything wrong")
    finally:
        page.close()


if __name__ == "__main__":
    main()
