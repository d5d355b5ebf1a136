#!/usr/bin/python3
"""Private tags: an analyst works through the feed in Chromium, and the example hook enriches through the API."""
import http.server
import json
import os
import shutil
import sys
import threading

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser  # noqa: E402
from lib import ROOT, check_equal, indicator, main, must, settle, story  # noqa: E402

TITLES = ".rows .named > .line"


def tags(node):
    listed = node("tag", "--json")
    assert listed.code == 0, listed
    return sorted(each["tag"] for each in listed.value["tags"])


def started(place, before=lambda node: None):
    node, bank = nodes = place.mesh("cert.example", "bank.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    before(node)
    place.start(*nodes)
    must(lambda: web.listens(node), 20, "the web process listens")
    return node, bank


def recalled(page, node, bank):
    """She finds what to take out of another tool, and the ledger still knows who saw it."""
    bank("recall", "two.example", "--reason", "wrong")
    must(lambda: not node.finds("two.example"), 20, "a value is recalled")
    page.open(node, "#search?value=one.example%0Atwo.example")
    page.click("Recalled", "main .tools")
    must(lambda: ["two.example" in each for each in page.texts("main tbody tr")] == [True], 20, "Look up says which", page.text)
    page.judge("lookup-recalled")
    page.driver.get("about:blank")
    page.enter(node, "olga", "supervision")
    page.open(node, "#ledger?value=two.example")
    page.sees("anna saw objects in a list", "The ledger cannot know")
    page.judge("ledger-seen")


@story
def triage(place):
    """She marks rows by keys and by buttons, and what is left to do shrinks."""
    node, bank = started(place)
    bank("publish", "-", "--tlp", "green", "--to", node.name, input=b"one.example\ntwo.example\nthree.example\nfour.example\n")
    settle([node, bank])
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "act,tags")
        page.go("Feed")
        page.click("Not reviewed")
        must(lambda: len(page.texts(TITLES)) == 4 and "private" in page.driver.current_url, 20, "all four are new", page.text)
        page.ready()
        page.type("j", "r", "x", "j", "x", "m")
        must(lambda: tags(node) == ["owner=anna", "owner=anna", "reviewed"], 20, "keys mark a row, and the ticked ones",
             lambda: tags(node))
        must(lambda: page.texts(".rows .badge") == ["reviewed", "owner=anna", "owner=anna"], 20, "the rows show it", page.text)
        page.click("Tags", "main")
        page.sees("owner=anna 2")
        page.judge("feed-tags")
        page.click("Mine", ".stages")
        must(lambda: page.texts(TITLES) == ["three.example", "two.example"], 20, "two are hers", page.text)
        page.click("Select all 2")
        page.click("Mark as reviewed")
        page.sees("2 objects have the tag reviewed")
        page.click("Not reviewed")
        must(lambda: page.texts(TITLES) == ["one.example"], 20, "one is left", page.text)
        page.all(".rows button")[0].click()
        page.click("Add a tag", ".detail")
        page.fill("Tag", "actor=<b>Mole</b>")
        page.click("Save", "dialog")
        must(lambda: page.texts(".detail .tags a") == ["actor=<b>Mole</b>"], 20, "the object shows its tag as text", page.text)
        page.all(".detail .tags .badge button")[0].click()
        must(lambda: len(tags(node)) == 5, 20, "it is removed again")
        page.go("Share")
        page.fill("Values", "kept.example")
        page.click("This agency alone", ".recipients")
        must(lambda: page.all(".sending button.main:enabled"), 20, "a value can be kept for the agency", page.text)[0].click()
        must(lambda: node("search", "kept.example", "--json").values, 20, "it is stored", page.text)
        page.sees("kept.example", "One object was kept for this agency")
        check_equal(node("search", "kept.example", "--json").value["author"], "list:own", "in the list own")
        recalled(page, node, bank)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


class Registry(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.asked.append(self.path)
        self.send_response(404 if "unknown" in self.path else 200)
        self.end_headers()
        self.wfile.write(json.dumps({"events": [{"eventAction": "registration", "eventDate": "2026-03-04T05:06:07Z"}]}).encode())

    def log_message(self, *_):
        pass


@story
def enrichment(place):
    """The example hook asks a registry about TLP:CLEAR domains alone, even if it is given more."""
    script = shutil.copy(os.path.join(ROOT, "deploy", "examples", "clients", "tag_registered.py"), place.dir)
    secret, certificate = os.path.join(place.dir, "enrich.token"), os.path.join(place.dir, "web.crt")
    with http.server.HTTPServer(("127.0.0.1", 0), Registry) as registry:
        registry.asked = []
        threading.Thread(target=registry.serve_forever, daemon=True).start()

        def hook(node):
            for path in (secret, certificate):
                open(path, "w").close()
            command = [script, "http://127.0.0.1:%d" % registry.server_port, "https://127.0.0.1:%d" % node.web_port, secret,
                       certificate]
            with open(os.path.join(node.dir, "hooks.yaml"), "w") as file:
                file.write("version: 1\nhooks:\n  enrich:\n    command: %s\n    max-label: TLP:GREEN\n    reads: %s\n"
                           "    network: yes\n" % (json.dumps(command), json.dumps([secret, certificate])))
        node, bank = started(place, hook)
        shutil.copyfile(os.path.join(node.dir, "web.crt"), certificate)
        with open(secret, "w") as file:
            file.write(web.token(node, "enrich", "--may", "query,tags", "--tlp-max", "clear"))
        bank.publish_good([indicator("closed.example")], "TLP:GREEN", [node])
        bank.publish_good([indicator("unknown.example"), indicator("open.example")], "TLP:CLEAR", [node])
        must(lambda: tags(node) == ["registered=2026-03-04"], 30, "the domain is tagged", node.log_tail)
        check_equal(sorted(set(registry.asked)), ["/domain/open.example", "/domain/unknown.example"], "nothing else was told")
        registry.shutdown()


if __name__ == "__main__":
    main()
