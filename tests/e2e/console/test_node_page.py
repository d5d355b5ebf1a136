#!/usr/bin/python3
"""The page "This node", the grid of hit/no-hit, and the news of a recall, in Chromium."""
import functools
import http.server
import os
import sys
import threading

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import web  # noqa: E402
from browser import HOSTILE, Browser  # noqa: E402
from lib import check, check_equal, main, must, story  # noqa: E402

AGREEMENT = b"""agreement: Fraud desk
parties: [self, police.example]
clauses: [{from: any, to: any, label_max: TLP:RED, reshare: with-permission}]
hit_no_hit: {kinds: [domain]}
"""
OPERATOR = "--max-label", "amber+strict", "--may", "act,records,cases,pin,accounts,policy,suspend"


def console(node):
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")


def policy(node, *partners):
    agencies = ", ".join("%s: {hit_no_hit: yes}" % each.name for each in partners)
    with open(os.path.join(node.dir, "policy.yaml"), "w") as file:
        file.write("# %s\nversion: 1\nagencies: {%s}\nexits: {console: {own_records: yes}}\n" % (HOSTILE[:40], agencies))


def agree(place, node, police):
    agreement = node("agreement", "propose", place.path("agreement.yaml", AGREEMENT), "--json").value["id"]
    must(lambda: police("agreement", "sign", agreement).code == 0, 20, "both sign")


def add_user(page, node):
    page.go("Users")
    page.click("Add a user")
    page.fill("Name", "ines")
    page.click("Investigates")
    page.sees("The account will lack what you may not do yourself: correct and remove records")
    check("see own records" not in page.texts("dialog")[0], "the single rights are folded away")
    page.judge("user-jobs")
    page.click("Add and make a link")
    page.sees("#welcome/")
    ines, = [each for each in node("user", "list", "--json").value["users"] if each["name"] == "ines"]
    check_equal((ines["role"], ines["rights"]), ("analyst", "records,share,requests,decide,cases"), "she has the job's rights")


def retry(page, place, node):
    drop = place.path("drop.txt", b"one.example\n")
    os.utime(drop, (1e9, 1e9))  # the server tells a change by whole seconds
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=place.dir)
    with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        check_equal(node("fetch", "add", "drop", "http://127.0.0.1:%d/drop.txt" % server.server_port).code, 0, "a list is set")
        os.remove(drop)
        node("fetch", "now", "drop")
        must(lambda: node("fetch", "list", "--json").value["lists"][0]["state"] == "failing", 20, "it fails")
        page.go("This node")
        page.sees("Try again")
        page.judge("node-new")
        place.path("drop.txt", b"one.example\ntwo.example\n")
        page.click("Try again")
        must(lambda: node("fetch", "list", "--json").value["lists"][0]["objects"] == 2, 40, "the button fetches it again")
        must(lambda: "current" in page.texts("main .badge"), 20, "and the page says so", page.text)
        server.shutdown()


@story
def first_day(place):
    """A new node shows its first steps, and offers no form that its policy would refuse."""
    node = place.node("cert.example")
    console(node)
    web.start(place, node, link=False)
    page = Browser()
    try:
        page.enter(node, "otto", "operator", *OPERATOR)
        page.click("First steps", "main")
        page.sees("Set up backups", "Invite an agency", "There is no policy file", "Version", "in use")
        page.go("Cases")
        page.sees("keeps cases out of the console")
        check("Open a case" not in page.text(), "no case can be opened")
        page.go("Hits")
        page.sees("allows hit/no-hit with no partner")
        add_user(page, node)
        retry(page, place, node)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


def grid(page, node, police, ministry):
    for each in (node, police):
        each("case", "open", "lark", "--tlp", "amber", "--purpose", "fraud", "--legal-basis", "Art. 3", "--retain-until", "90d")
    police("case", "add", "lark", "--value", "listed.example")
    values = "absent.example", "listed.example", "+44 20 7946 0199", "Nora Beispiel 1979-05-06", "@nora_b"
    node("case", "add", "lark", *[word for each in values for word in ("--value", each)])
    police("hit", "offer", "lark", "--to", node.name)
    must(lambda: node("hit", "ask", "lark", "other.example", "--to", police.name).code == 1, 30, "the partner answers")
    page.go("Hits")
    page.click("Ask", "main")
    page.sees("One value has a hit")
    must(lambda: "waiting" not in page.text(), 40, "all answers are there", page.text)
    heads = [each.strip() for each in page.texts(".hit-grid th")]
    check_equal(heads, ["Value", police.name, ministry.name], "the partner with the hit leads")
    cells = [" ".join(each.split()) for each in page.texts(".hit-grid td")]
    uncovered = "not compared no agreement covers it"
    check_equal(cells[:6], ["listed.example", "hit same value Ask for more", uncovered, "absent.example", "no hit", uncovered],
                "the hit comes first")
    check_equal(set(cells[7::3] + cells[8::3]), {uncovered, "not compared chat handles are not compared"},
                "the other kinds were not compared")
    check(b"send a request" in node("hit", "ask", "lark", "@nora_b", "--to", police.name).err, "nor is a typed handle")
    page.judge("hit-grid")


def recall(page, place, node, police):
    values = place.path("values.txt", b"lure.example\nbait.example\n")
    police("publish", values, "--title", "Bogus brokers", "--tlp", "amber", "--to", node.name)
    must(lambda: "Bogus brokers" in node("news").text, 20, "a report is news")
    report = police("publication", "list", "--json").value["publications"][0]["cover"]
    police("publication", "recall", report, "--reason", "The court has lifted its order.")
    must(lambda: "lifted" in node("news").text, 20, "so is its recall")
    page.go("Inbox")
    page.sees("has recalled what it had sent", "The court has lifted its order.")
    page.judge("inbox-recall")


@story
def with_partners(place):
    """Hit/no-hit as a grid, the news of a recall, the terms, and a suspension."""
    node, ministry, police = nodes = place.mesh("cert.example", "ministry.example", "police.example", start=False)
    console(node)
    policy(node, ministry, police)
    policy(police, node)
    place.start(*nodes)
    agree(place, node, police)
    must(lambda: web.listens(node), 20, "the web process listens")
    node("token", "add", "edge", "--until", "20d")
    page = Browser()
    try:
        page.enter(node, "otto", "operator", *OPERATOR)
        grid(page, node, police, ministry)
        recall(page, place, node, police)
        page.go("This node")
        page.sees("hit_no_hit: yes", HOSTILE[:40], "Remedy in the node's shell", "Tokens that end within 30 days: 1")
        page.click("Fraud desk")
        page.sees("with permission")
        page.click("Suspend", "main")
        page.sees("Suspend " + ministry.name)
        page.click("Suspend")
        page.sees("comity trust resume " + ministry.name)
        page.judge("node")
        check("user otto" in node("ledger", "show").text, "the ledger names the user")
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


if __name__ == "__main__":
    main()
