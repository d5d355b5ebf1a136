#!/usr/bin/python3
"""In Chromium: buttons cover a report with its parts, one search covers the agency's cases, and what is left out is said."""
import os
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser  # noqa: E402
from lib import ROOT, check, check_equal, main, must, story  # noqa: E402

VALUES = ["one.harbour.example", "two.harbour.example", "198.51.100.78"]
SUSPECT = "Ben Example 1985-05-05"
WALLET = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"


def report_of(author, reader, title, place, values):
    listed = place.path(title + ".txt", "\n".join(values).encode())
    author("publish", listed, "--tlp", "amber", "--to", reader.name, "--title", title)
    named = lambda: [each["object"]["id"] for each in reader.feed("--type", "report") if each["object"]["name"] == title]
    return must(named, 20, "the report arrives")[0]


def pass_on(page, place, node, police, ministry):
    report = report_of(police, node, "Harbour wave", place, VALUES)
    page.open(node, "#dossier?id=" + report)
    page.click("Pass on")
    page.sees("4 objects need their author's permission")
    page.judge("pass-on")
    page.click("Send")
    must(lambda: police("permission", "grant", report, "--whole").code == 0, 20, "the author agrees to all of it", page.text)
    must(lambda: node("permission", "list").text.count("granted") == 4, 20, "which is known here")
    page.go("Requests")
    page.click("Pass on", "main")
    page.sees("4 objects will be passed on")
    page.click("Send")
    must(lambda: all(ministry.finds(each) for each in VALUES), 20, "the third agency gets every indicator", page.text)
    return report


def grant(page, place, node, police, ministry):
    report = report_of(node, police, "Our notes", place, ["three.harbour.example", "four.harbour.example"])
    police("permission", "ask", report, "--whole", "--to", ministry.name, "--reason", "their clinic")
    must(lambda: node("permission", "list").text.count("their clinic") == 3, 20, "a partner asks for a report")
    page.go("Inbox")
    page.sees("3 objects in all")
    page.go("Requests")
    page.click("Grant", "main")
    page.sees("these versions of 3 objects")
    page.judge("grant")
    page.click("Grant")
    must(lambda: police("share", report, "--whole", "--to", ministry.name).code == 0, 20, "one answer permits all", page.text)


def hold(page, node, report):
    page.open(node, "#dossier?id=" + report)
    page.click("Place a legal hold")
    page.sees("4 objects will be held")
    page.fill("The court's order", "12 St 7")
    page.click("Place a legal hold")
    page.sees("Under a legal hold", "4 of 4 objects", "12 St 7")
    page.judge("held")
    page.click("Export evidence")
    page.sees("The file will have 4 objects")
    saved = page.saved(lambda: page.click("Export evidence"))
    verified = subprocess.run(["/usr/bin/python3", "-B", os.path.join(ROOT, "deploy", "audit", "verify_evidence.py"), saved],
                              capture_output=True, text=True, check=False)
    check(verified.returncode == 0 and all(each in verified.stdout for each in VALUES),
          "the auditor's tool proves each part", verified)


def search(page, node, police):
    node("case", "open", "K-12", "--tlp", "amber", "--purpose", "fraud", "--legal-basis", "Art. 3", "--retain-until", "90d")
    node("case", "add", "K-12", "--value", SUSPECT)
    asked = police("request", "send", "--to", node.name, "--kind", "context", "--about", SUSPECT, "--text",
                   "Has he used %s?" % VALUES[0], "--json").value["id"]
    must(lambda: SUSPECT in node("request", "list").text, 20, "a partner asks about the suspect")
    page.open(node, "#requests?id=" + asked)
    page.sees("What this agency holds on it", "K-12", VALUES[0] + " is in one object")
    page.judge("holdings")
    page.click("No record")
    page.sees("all the same")
    page.click("Send")
    check(page.all("dialog[open] :invalid"), "'No record' is not sent against the records, unless the officer says so")
    page.click("Cancel")
    page.open(node, "#search?value=" + SUSPECT)
    page.sees("In this agency's cases", "K-12", "In requests and answers")
    page.judge("own-records")
    page.open(node, "#search")
    page.fill("Values, or a whole text", "nobody.example\n" + SUSPECT)
    page.click("Look up", "main")
    page.sees("in a case", "K-12")


def left_out(page, node, police):
    wrong = police.feed("--filter", 'value = "%s"' % VALUES[2])[0]["object"]["id"]
    police("correct", wrong, "--set", "pattern=[ipv4-addr:value = '198.51.100.87']", "--reason", "two digits were swapped")
    must(lambda: node.finds("198.51.100.87"), 20, "a correction arrives")
    for value in ("198.51.100.87", VALUES[2]):
        page.go("Inbox")
        page.open(node, "#search?value=" + value)
        page.sees("two digits were swapped")
    page.judge("corrected")
    page.go("Share")
    page.fill("Values", "The second stage came from cdn-harbour[.]example by CVE-2024-21762.\nPay to %s within a week." % WALLET)
    page.sees("Wallets: " + WALLET, "CVE-2024-21762")
    page.judge("untaken")


def recalled(page, node, police, report):
    police("publication", "recall", report, "--reason", "the case is closed")
    must(lambda: not node.finds(VALUES[0]), 30, "the author recalls the held report")
    page.open(node, "#dossier?id=" + report)
    page.sees("Under a legal hold")
    page.click("Export evidence")
    page.sees("all stored versions of 4 objects")
    page.judge("kept")


@story
def case_work(place):
    node, police, ministry = place.mesh("cert.example", "police.example", "ministry.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    with open(os.path.join(node.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\nexits: {console: {own_records: yes}}\n")
    place.start(node, police, ministry)
    must(lambda: web.listens(node), 30, "the console is there", node.log_tail)
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "act,records,hold,pass-on,evidence")
        report = pass_on(page, place, node, police, ministry)
        grant(page, place, node, police, ministry)
        hold(page, node, report)
        search(page, node, police)
        left_out(page, node, police)
        recalled(page, node, police, report)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


if __name__ == "__main__":
    main()
