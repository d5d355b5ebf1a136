#!/usr/bin/python3
"""The case is the record, in Chromium: sharing ticked records, a request's retention, and the export for a prosecutor."""
import glob
import json
import os
import re
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../.."))
import web  # noqa: E402
from browser import HOSTILE, Browser  # noqa: E402
from console.caseworkers import GROUNDS, PDF, control, day, exported, prepare, put, read, submit, tab, unpacked  # noqa: E402
from lib import ROOT, check, check_equal, main, must, story  # noqa: E402
from selenium.webdriver.common.keys import Keys  # noqa: E402

RIGHTS = "act,records,cases,amend,case-export"
VERIFY = os.path.join(ROOT, "deploy", "audit", "verify_evidence.py")
CASE = "#cases?name=K-17"


def share_ticked(page, node, partner):
    page.open(node, CASE)
    for value in ("one.example", "two.example"):
        must(lambda: page.all("input[aria-label='Share %s']" % value), 20, value + " can be ticked", page.text)[0].click()
    page.judge("case-records")
    page.click("Share with partners (2)")
    page.sees("2 records of the case", "two.example")
    page.fill("Title", "Lighthouse")
    page.click(partner.name, ".recipients")
    page.sees("3 objects will be sent")
    page.judge("case-share")
    must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "it may be sent", page.text)[0].click()
    page.sees("It is filed under the case")
    must(lambda: len(partner.feed()) == 3, 20, "the partner gets the two and their report")
    got = json.dumps(partner.feed())
    check("H1" in got and not any(each in got for each in ("K-17", "Clara", "three.example")),
          "with their conditions, and nothing else of the case", got)


def ask(page, node, partner, until):
    """`until`: the last day; None takes the case's."""
    page.open(node, CASE + "&tab=partners")
    page.click("Ask a partner")
    page.fill("Agency to ask", partner.name)
    page.fill("Question", "Whose is it? " + str(until))
    page.sees("The partner then keeps the request as long")
    check_equal(control(page, "Kept until").get_attribute("value"), "", "no day is chosen for the user")
    if until:
        put(page, "Kept until", until)
    else:
        page.click("Use the case's date")
        page.judge("case-request")
    submit(page, "Send")
    asked, = must(lambda: [each for each in partner("request", "list", "--json").value["requests"] if str(until) in each["text"]],
                  20, "the request arrives")
    check((until or day(90)) in asked["conditions"], "with its last day", asked)
    return asked["id"]


def verify(folder):
    return subprocess.run(["/usr/bin/python3", "-B", VERIFY, folder], capture_output=True).returncode


def export(page, place, node):
    folder = exported(page, place, files=("order.pdf", "letter.pdf"))
    check_equal(subprocess.run(["sha256sum", "--quiet", "-c", "SHA256SUMS"], cwd=folder).returncode, 0, "every file has its sum")
    check_equal(sorted(read(each) for each in glob.glob(folder + "/files/*")), [PDF, PDF + b"answer"], "both files are there")
    proofs = glob.glob(folder + "/evidence/*")
    verified = [subprocess.run(["/usr/bin/python3", "-B", VERIFY, each], capture_output=True, text=True) for each in proofs]
    check_equal([each.returncode for each in verified], [0] * 4, "the report, two requests with an answer, and a match verify")
    check_equal(verify(folder), 0, "and so does the index")
    said = "".join(each.stdout for each in verified)
    check('question: "Whose is it?' in said and 'answer: "It is ours.' in said, "with the words that were signed", said)
    check(b"Clara" not in read(folder, "index.html") + read(folder, "records.json"), "the victim is left out")
    check(b"Clara" in read(exported(page, place, "Clara Example"), "index.html"), "unless she is ticked")
    check("case export" in node("ledger", "show").text, "the ledger has the export")
    page.driver.get("file://" + folder + "/index.html")
    page.sees("Case K-17", "that were not chosen: 1", "Lighthouse", "It is ours. " + HOSTILE[:8], "letter.pdf", "Changed by",
              "Earlier texts of corrected records: 1", "H1", "Entered")
    check("The first words" not in page.text(), "an earlier text does not go unasked")
    check("missing" not in page.text() and not page.all("script, img, button"), "the index is whole, and only text", page.text())
    check(all(os.path.exists(os.path.join(folder, each.get_dom_attribute("href"))) for each in page.all("a")), "its links lead on")
    page.picture("case-index")
    with open(os.path.join(folder, "index.html"), "ab") as file:
        file.write(b" ")
    check_equal(verify(folder), 1, "a changed index is not proven")
    sums = subprocess.run(["sha256sum", *(line[66:] for line in read(folder, "SHA256SUMS").decode().splitlines())], cwd=folder,
                          capture_output=True).stdout
    with open(os.path.join(folder, "SHA256SUMS"), "wb") as file:
        file.write(sums)
    check_equal(verify(folder), 1, "nor is it with new checksums")


def entry(page, words):
    """The innermost item of the index in sight that has these words."""
    found = [each for each in page.texts("article") if words in each]
    check(found, "the index has " + words, page.text)
    return min(found, key=len)


def entered(page, node):
    """A person and a value say who entered them."""
    page.open(node, CASE)
    page.click("Add a person")
    page.fill("Name", "Nele Sommer")
    page.click("Witness")
    submit(page, "Add")
    page.sees("Nele Sommer")
    page.click("Add values")
    page.fill("Values", "four.example")
    submit(page, "Add")
    for title in ("four.example", "Nele Sommer"):
        page.open(node, CASE)
        page.click(title, "main tbody")
        page.sees("Remove the record")
        check(re.search("Entered.*\\s.* · anna", page.text()), title + " has who entered it", page.text)


def earlier_texts(page, place, node):
    """The witness in sight was a slip for the suspect. Earlier texts go when they are chosen, and hers needs its own tick."""
    page.click("Correct", "main")
    page.fill("Name", "Udo Winter")
    page.click("Witness")
    submit(page, "Save")
    page.sees("Udo Winter", "Before, it said")
    page.open(node, CASE)
    folder = exported(page, place)
    usual, chosen = unpacked(folder), unpacked(exported(page, place, earlier=True))
    check_equal([[each in archive for each in (b"Udo Winter", b"The first words", b"Sommer")] for archive in (usual, chosen)],
                [[True, False, False], [True, True, False]], "the note's earlier text goes when chosen, and the witness never")
    page.driver.get("file://" + folder + "/index.html")
    page.sees("Earlier texts of corrected records: ")
    for title in ("four.example", "Udo Winter"):
        check(re.search("Entered.*\\sanna", entry(page, title)), "with who entered it", page.text)


@story
def record(place):
    node, partner = place.mesh("police.example", "partner.example", start=False)
    prepare(node)
    place.start(node, partner)
    must(lambda: web.listens(node), 30, "the console is there")
    node("case", "open", "K-17", "--tlp", "green", *GROUNDS)
    node("case", "add", "K-17", "--value", "one.example", "--value", "two.example", "--value", "three.example", "--handling", "H1")
    node("case", "add", "K-17", "--value", "Clara Example 1971-02-11", "--role", "victim")
    node("case", "add", "K-17", place.path("order.pdf", PDF), "--file")
    note = {"type": "x-comity-note", "spec_version": "2.1", "id": "x-comity-note--5d0c1e7a-92b4-4c3e-8f61-000000000001",
            "created": "2025-01-01T00:00:00.000Z"}
    for minute, text in enumerate(("The first words", HOSTILE)):
        version = {**note, "modified": "2025-01-01T00:0%d:00.000Z" % minute, "description": text}
        node("case", "add", "K-17", place.path("note.json", json.dumps(version).encode()))
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", RIGHTS + ",evidence", "--groups", "*")
        share_ticked(page, node, partner)
        asked = ask(page, node, partner, None)
        partner("request", "answer", asked, place.path("letter.pdf", PDF + b"answer"), "--file", "--text", "It is ours. " + HOSTILE)
        ask(page, node, partner, day(9))
        page.sees("ends on", "kept until")
        partner.publish(b"three.example", "green", [node])
        must(lambda: node("case", "show", "K-17", "--json").value["meetings"], 20, "a partner's object matches")
        must(lambda: "request-ends" in node("news").text, 40, "the shorter request is news")
        page.go("Inbox")
        page.sees("will be erased on")
        page.judge("case-news")
        page.click("Whose is it? " + day(9))
        page.sees("ends on", "It is ours.")
        page.judge("case-timeline")
        tab(page, "Timeline")
        page.type(Keys.ARROW_RIGHT)
        page.sees("What partners know")
        page.judge("case-partners")
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
        export(page, place, node)
        entered(page, node)
        earlier_texts(page, place, node)
    finally:
        page.close()


def story_goes_on(page, node, partner, asked):
    """A follow-up stays in its case, and a filed group brings its tasks."""
    page.open(node, "#requests?id=" + asked)
    page.click("Follow up")
    check_equal(control(page, "Case").get_attribute("value"), "K-17", "the follow-up's form has the case")
    page.sees("If the earlier request was given a last day")
    page.fill("Question", "And since when?")
    submit(page, "Send")
    node("group", "task", "lantern", "--text", "Search the flat", "--for", partner.name, "--deadline", "2d")
    task = must(lambda: re.search("x-comity-task--[0-9a-f-]{36}", json.dumps(partner.feed())), 20, "the task arrives")[0]
    must(lambda: partner("group", "done", "lantern", task, "--text", "Nothing found").code == 0, 20, "the partner does the task")
    node("group", "task", "lantern", "--text", "All doors at once", "--at", "2098-05-06T04:30:00Z")
    page.open(node, CASE + "&tab=timeline")
    page.click("File a request, publication or group here")
    page.fill("What belongs to this case", "Group: lantern")
    submit(page, "File it")
    must(lambda: "Nothing found" in node("feed", "--json").text, 20, "its result arrives")


def traces(page, place, node, partner):
    """Without her name: her statement is linked to her, and her telephone is in a request and in the earlier text of a note."""
    clara = node("case", "find", "Clara Example", "--json").value["records"][0]["id"]
    node("case", "add", "K-17", place.path("statement.txt", b"I stood on the balcony."), "--file", "--linked-to", clara)
    node("case", "add", "K-17", "--text", "The caller had +43 660 555 0142.")
    page.open(node, CASE + "&tab=partners")
    page.click("Ask a partner")
    page.fill("Agency to ask", partner.name)
    page.fill("Question", "Who rang +436605550142 in May?")
    submit(page, "Send")
    page.sees("We asked " + partner.name, "Who rang")
    page.open(node, CASE)
    page.click("The caller had", "main tbody")
    page.click("Correct", "main")
    page.fill("Note", "The caller hung up.")
    submit(page, "Save")
    page.sees("Before, it said")


def choice(page, place, node):
    """The user sees each item with the reason, and may leave any out. What is entered meanwhile does not go unseen."""
    page.open(node, CASE)
    page.click("Export for the prosecutor")
    page.sees("Protected: it stays out", "It names or is linked to Clara Example", "Clara paid twice.", "Bank account: AT6119",
              "0660 555 0178 is on no record that goes")
    page.judge("case-export")
    page.driver.execute_script("""[...document.querySelectorAll(".exhibit")].find(
        (each) => each.innerText.includes("A side remark")).querySelector("input").click()""")
    must(lambda: not page.all(".exhibits[aria-busy]"), 20, "the list follows")
    node("case", "add", "K-17", "--value", "late.example")
    page.click("Export", "dialog .buttons")
    page.sees("The case has changed since the preview", "late.example")
    page.wrong()  # that refusal
    with open(page.saved(lambda: submit(page, "Export")), "rb") as file:
        saved = file.read()
    check(b"late.example" in saved and b"side remark" not in saved, "the unticked note is left out")
    check(b"555 0178" not in saved, "and so is one with a number that may be hers")


def group_ends(page, place, node):
    page.open(node, "#groups?name=lantern")
    page.click("Close the group")
    page.sees("The case K-17 loses this group's tasks and results")
    page.judge("group-close")
    submit(page, "Close the group")
    must(lambda: "ended" in page.texts("main .head .badge"), 20, "the group has ended", page.text)
    check("no end" not in page.text(), "and its page says when", page.text)
    page.judge("group-ended")
    page.open(node, CASE + "&tab=timeline")
    page.sees("A filed group has ended, and its tasks and results are gone. Its name was lantern.")
    page.judge("case-group-ended")
    index = read(exported(page, place), "index.html")
    check(b"A filed group has ended" in index and b"lantern" in index and b"Group: lantern" not in index,
          "the export has that line, and no empty heading", index)


def tasks_listed(page):
    """In the index in sight."""
    task, action = entry(page, "Search the flat"), entry(page, "All doors at once")
    check(re.search("For\\spartner.example", task), "a task has its assignee", task)
    check(re.search("Time of action\\s.*2098.*04:30", action), "and a time of action its moment", action)


@story
def victim(place):
    """Share shows that a victim goes out. What was shared or asked about her does not bring her into the export."""
    node, partner = place.mesh("police.example", "partner.example", start=False)
    prepare(node)
    place.start(node, partner)
    must(lambda: web.listens(node), 30, "the console is there")
    node("case", "open", "K-17", "--tlp", "green", *GROUNDS)
    node("case", "add", "K-17", "--value", "one.example")
    table = b"full_name,date_of_birth,phone,iban,role\nClara Example,1971-02-11,+436605550142,AT611904300234573201,victim\n"
    node("case", "add", "K-17", place.path("persons.csv", table), "--personal")
    node("case", "add", "K-17", "--value", "AT611904300234573201")
    node("case", "add", "K-17", "--text", "Clara paid twice.")
    node("case", "add", "K-17", "--text", "A side remark.")
    node("case", "add", "K-17", "--text", "Call back on 0660 555 0178.")
    node("group", "create", "lantern")
    node("group", "add", "lantern", partner.name)
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", RIGHTS + ",evidence,groups", "--groups", "*")
        page.open(node, CASE)
        for value in ("one.example", "Clara Example"):
            must(lambda: page.all("input[aria-label^='Share %s']" % value), 20, value + " can be ticked", page.text)[0].click()
        page.click("Share with partners (2)")
        page.sees("victims or minors: Clara Example", "Victim", "Date of birth", "1971-02-11", "AT611904300234573201")
        page.fill("Title", "Lighthouse")
        page.click(partner.name, ".recipients")
        page.sees("3 objects will be sent")
        page.judge("case-share-victim")
        must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "it may be sent", page.text)[0].click()
        page.sees("It is filed under the case")
        asked = ask(page, node, partner, None)
        partner("request", "answer", asked, "--text", "The money came from AT61 1904 3002 3457 3201.")
        must(lambda: "The money" in node("request", "list", "--json").text, 20, "the answer arrives")
        story_goes_on(page, node, partner, asked)
        traces(page, place, node, partner)
        choice(page, place, node)
        folder = exported(page, place, earlier=True)
        without, ticked = unpacked(folder), unpacked(exported(page, place, "Clara Example", earlier=True))
        for each in (b"Clara", b"1971-02-11", b"AT611904", b"AT61 1904", b"6605550142", b"555 0142", b"Who rang", b"the balcony"):
            check(each not in without and each.hex().encode() not in without, "no file has %s" % each)
            check(each in ticked, "unless she is ticked")
        check(b"What is not included" in ticked and b"such a person" not in ticked, "then nothing is withheld")
        check(any(b"one.example" in read(each) for each in glob.glob(folder + "/evidence/*")), "the other part has evidence")
        group_ends(page, place, node)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
        page.driver.get("file://" + folder + "/index.html")
        page.sees("that were not chosen: 2", "linked to such a person", "Whose is it?", "And since when?", "Search the flat",
                  "Deadline", "State\ndone", "Result\nNothing found")
        tasks_listed(page)
        page.picture("case-index-victim")
    finally:
        page.close()


if __name__ == "__main__":
    main()
