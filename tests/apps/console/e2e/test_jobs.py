#!/usr/bin/python3
"""Everyday jobs reach their end in Chromium, typed text stays, and an open page follows. All persons and values are invented."""
import json
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import PASSPHRASE, Asker, Browser, Keys  # noqa: E402
from console.caseworkers import PDF, RECORDS, control, day, downloaded, prepare, put, submit, tab  # noqa: E402
from lib import ROOT, check, check_equal, main, must, story  # noqa: E402

RIGHTS = "act,records,cases,amend,grounds,hold,suspend"
AGREEMENT = b"""agreement: Heron
parties: [self, police.example]
clauses: [{from: any, to: any, label_max: "TLP:AMBER+STRICT", reshare: with-permission}]
"""


def send(page, text="Send"):
    must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "it may be sent", page.text)
    page.click(text, ".sending")


def glance(page):
    """As when the user comes back to the window; otherwise the page looks every 20 seconds."""
    page.driver.execute_script("dispatchEvent(new Event('focus'))")
    return page.text()


def typed(page, within="main"):
    return page.driver.execute_script("return document.querySelector(arguments[0] + ' textarea')?.value", within)


def files(node):
    return {each["object"]["name"]: each for each in node.feed("--type", "file")}


def report_with_file(page, place, cert, police, energy):
    page.go("Share")
    page.fill("Values", "heron-login.example")
    page.fill("Title", "Heron")
    page.all("label.file input")[0].send_keys(place.path("TLP-RED notes.txt", b"other.example\n"))
    submit(page, "Continue")
    page.click(police.name, ".recipients")
    page.sees("TLP:RED stands in")
    check_equal(typed(page), "heron-login.example", "a chosen file does not replace the pasted values")
    page.click("Remove the files")
    page.all("main input[multiple]")[0].send_keys(place.path("analysis.pdf", PDF))
    must(lambda: "analysis.pdf" in "".join(page.texts(".review")), 20, "the preview has the file", page.text)
    page.judge("share-file")
    send(page)
    page.sees("Share more")
    must(lambda: "analysis.pdf" in files(police), 20, "the file arrives")
    report = police.feed("--type", "report")[0]["object"]
    check_equal([each.split("--")[0] for each in report["object_refs"]], ["indicator", "file"], "as a part of the report")
    page.open(cert, "#share?id=" + report["id"])
    page.click(energy.name, ".recipients")
    send(page)
    must(lambda: len(energy.feed("--type", "artifact")) == 3, 20, "a later recipient gets its content too", page.text)
    page.sees("analysis.pdf")
    page.judge("dossier-file")
    check(downloaded(page, "analysis.pdf") == PDF, "the dossier offers it")


def case_by_its_name(page, cert):
    page.go("Cases")
    for name in ("Mistake", "K-4"):
        page.click("Open a case")
        page.fill("Name", name)
        submit(page, "Open a case")
        tab(page, "Details")
        if name == "Mistake":
            page.click("Delete the case")
            page.fill("Reason", "a slip")
            submit(page, "Delete the case")
    check_equal([each["name"] for each in cert("case", "list", "--json").value["cases"]], ["K-4"], "a case can be deleted")
    tab(page, "Records")
    page.click("Add a person")
    page.fill("Name", "Runa Beispiel")
    put(page, "Date of birth", "1984-03-09")
    page.click("Add")
    page.fill("Purpose", "investigation")
    page.fill("Legal basis", "Art. 3")
    put(page, "Kept until", day(200))
    page.judge("case-grounds")
    submit(page, "Save")
    page.sees("Added: 1")
    tab(page, "Details")
    page.click("Change the grounds")
    page.fill("Legal basis", "Art. 8")
    submit(page, "Save")
    page.sees("Art. 8")


def holds(page, cert):
    tab(page, "Records")
    page.click("Runa Beispiel", "main")
    page.sees("1984-03-09")
    page.click("Place a legal hold")
    page.fill("The court's order", "4 Gs 11")
    submit(page, "Place a legal hold")
    page.sees("Under a legal hold", "4 Gs 11")
    page.judge("record-hold")
    page.driver.back()
    tab(page, "Details")
    page.click("Place a legal hold")
    page.fill("The court's order", "4 Gs 12")
    submit(page, "Place a legal hold")
    page.sees("4 Gs 12")
    page.judge("case-hold")
    held = cert("evidence", "list", "--json").value
    check_equal(([each["order"] for each in held["holds"]], [(each["what"], each["by"]) for each in held["standing"]]),
                (["4 Gs 11"], [("K-4", "user anna")]), "both holds are in force")


def alert_from_record(page, cert, police):
    tab(page, "Records")
    page.click("Runa Beispiel", "main")
    page.click("Send an alert")
    page.fill("Text", "Seen at the harbour.")
    page.all("main input[multiple]")[0].send_keys(os.path.join(ROOT, "deploy", "demo", "portrait.png"))
    page.click(police.name, ".recipients")
    page.go("Inbox")
    page.driver.back()
    must(lambda: typed(page) == "Seen at the harbour.", 20, "an alert's draft outlasts another page", page.text)
    must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "it may be sent", page.text)
    page.judge("alert-record")
    send(page, "Send the alert")
    must(lambda: page.all(".photographs canvas"), 20, "the alert ends on its page, with the photograph", page.text)
    page.judge("alert-photograph")
    must(lambda: "harbour" in police("search", "Runa Beispiel 1984-03-09").text, 20, "the partner finds it under the person")
    alert, photograph = police.feed("--type", "x-comity-alert")[0], files(police)["portrait.png"]
    check(all("Art. 8" in str(each) and "K-4" not in str(each) for each in (alert, photograph)),
          "both have the record's conditions, and not the case's name", (alert, photograph))
    cert("recall", alert["object"]["id"], "--reason", "found")
    must(lambda: "portrait.png" not in files(police), 20, "the photograph ends with its alert")
    page.open(cert, "#alerts?new")
    page.fill("Text", "Who is this?")
    page.fill("About", "Timo Muster")
    page.sees("no recipient finds this alert")
    page.fill("About", "Timo Muster 1990-01-02")
    must(lambda: "no recipient finds" not in page.text(), 20, "with a date of birth it is found", page.text)
    page.click("Discard")


def follow_up(page, cert, police):
    sent = cert("request", "send", "--to", police.name, "--kind", "record-check", "--about", "Runa Beispiel 1984-03-09", "--text",
                "Known?", "--purpose", "investigation", "--legal-basis", "Art. 3", "--json")
    check_equal(sent.code, 0, "a record check is sent", sent)
    page.open(cert, "#requests?id=" + sent.value["id"])
    page.click("Follow up")
    page.fill("Question", "And her car?")
    submit(page, "Send")
    must(lambda: len(police("request", "list", "--json").value["requests"]) == 2, 20, "a record check is followed up", page.text)


def answers(page, place, cert, police):
    for text in ("First question", "Second question"):
        police("request", "send", "--to", cert.name, "--kind", "context", "--tlp", "green", "--text", text)
    must(lambda: "Second question" in cert("request", "list", "--json").text, 20, "two requests arrive")
    first, second = ("[data-key='%s']" % each["id"] for each in cert("request", "list", "--json").value["requests"]
                     if "question" in each["text"])
    page.go("Inbox")
    page.go("Requests")
    page.click("Refuse", first)
    page.fill("Reason", "Only for the first.")
    page.type(Keys.ESCAPE)
    page.click("Refuse", second)
    check_equal(typed(page, "dialog"), "", "a text does not turn up in the dialog of another row")
    page.click("Cancel", "dialog")
    for kept in ("Only for the first.", ""):
        page.click("Refuse", first)
        check_equal(typed(page, "dialog"), kept, "it outlasts Escape, and Cancel discards it")
        page.click("Cancel", "dialog")
    page.click("Answer with a file", first)
    control(page, "Files").send_keys(place.path("analysis.pdf", PDF))
    page.fill("Label of the files", "TLP:GREEN")
    page.click("Send")
    must(lambda: page.all("dialog .problem"), 20, "a file that went under TLP:AMBER is refused", page.text)
    page.click("Our own source", "dialog")
    page.all("dialog [name=own_source]")[0].send_keys("our own laboratory")
    submit(page, "Send")


def strict_answer(page, place, cert, police):
    """A file that answers a request has at least the request's label, so the asker's colleague below it gets neither."""
    asked = police("request", "send", "--to", cert.name, "--kind", "context", "--tlp", "amber+strict", "--text", "Whose boat?",
                   "--json").value["id"]
    must(lambda: asked in cert("request", "list", "--json").text, 20, "a stricter request arrives")
    page.open(cert, "#requests?id=" + asked)
    page.sees("Whose boat?", "All requests")
    page.click("Answer with a file")
    control(page, "Files").send_keys(place.path("mooring.txt", b"Berth nine is rented.\n"))
    check_equal([each.split()[0] for each in page.texts("dialog [name=file_tlp] option")], ["–", "TLP:AMBER+STRICT"],
                "no weaker label is offered")
    page.fill("Label of the files", "TLP:")
    submit(page, "Send")
    must(lambda: "mooring.txt" in files(police), 20, "the answer arrives")
    check_equal(files(police)["mooring.txt"]["tlp"], "TLP:AMBER+STRICT", "under the question's label")
    page.enter(police, "paul", "analyst", "--tlp-max", "amber")
    page.go("Feed")
    page.sees("analysis.pdf")
    check("mooring" not in page.text(), "a colleague who may not see the request does not get it", page.text)
    page.open(cert, "#inbox")
    page.ready()


def topics(page, cert, police):
    cert("group", "create", "ports")
    cert("group", "add", "ports", police.name)
    must(lambda: police("group", "join", "ports").code == 0, 30, "a partner joins the group")
    police("topic", "start", "ports", "--title", "Cranes", "--text", "Who runs them?", "--tlp", "amber")
    topic = police("topic", "list", "ports", "--json").value["topics"][0]["id"]
    post = police("topic", "reply", topic, "--text", "A hasty word.", "--json").value["id"]
    must(lambda: "hasty" in cert("topic", "show", topic).text, 20, "and gets a reply")
    page.go("Inbox")
    page.go("Topics")
    page.judge("topics-all")
    page.click("Cranes", "main")
    page.fill("Your reply", "We do.")
    page.go("Inbox")
    page.driver.back()
    must(lambda: typed(page) == "We do.", 20, "a reply outlasts Back", page.text)
    page.sees("A hasty word.")
    police("recall", post, "--reason", "hasty")
    must(lambda: "hasty" not in glance(page), 20, "a post that is taken back leaves the open page", page.text)
    check_equal(typed(page), "We do.", "and the reply stays")
    page.click("Send to the group")
    must(lambda: "We do." in "".join(page.texts(".message")), 20, "the reply is sent", page.text)
    check_equal(typed(page), "", "and is no draft any more")
    page.fill("Your reply", "For Anna alone.")


def listed(page, title):
    """The topic's name in the list, with what is unread."""
    page.go("Inbox")
    page.go("Topics")
    return next((each for each in page.texts("main td.name") if each.startswith(title)), None)


def topic_read(page, title, words):
    page.click(title, "main")
    page.sees(words)
    must(lambda: listed(page, title) == title, 20, "an opened topic is read", page.text)


def colleague(page, cert):
    """What another user of the same agency writes is unread too."""
    carl = Asker(cert).enter("carl", "analyst", "--may", "act")
    topic = {"group": "ports", "title": "Tugs", "tlp": 3, "text": "How many?"}
    started = carl("do", request="topic start", body=json.dumps(topic))
    must(lambda: listed(page, "Tugs") == "Tugs one unread", 20, "a colleague's topic is unread", started, page.text)
    topic_read(page, "Tugs", "How many?")
    carl("do", request="topic reply", body=json.dumps({"id": started[1]["documents"][0]["id"], "text": "I count four."}))
    must(lambda: listed(page, "Tugs") == "Tugs one unread", 20, "and so is his reply", page.text)


def suspension(page, cert, energy):
    page.go("Partners")
    page.judge("partners-suspend")
    page.driver.execute_script("""[...document.querySelectorAll(".partners .card")].find(
        (each) => each.querySelector("h2").innerText === arguments[0]).querySelector("button").click()""", energy.name)
    page.sees("Suspend " + energy.name)
    page.click("Cancel")


def log_in(page, name):
    page.sees("Passphrase")
    page.fill("Name", name)
    page.fill("Passphrase", PASSPHRASE)
    page.click("Log in")
    page.ready()


def rights_and_logins(page, cert):
    Asker(cert).enter("bert", "analyst", "--may", "act")
    page.open(cert, "#ledger")
    must(lambda: page.all("main table.entries"), 20, "an officer reads the ledger", page.text)
    cert("user", "change", "anna", "--role", "reader", "--may", "none")
    page.open(cert, "#ledger?kind=out")
    # The page says that there is no such page if one of its regular requests has told it of the demotion first.
    must(lambda: page.all(".toast .problem") or "no such page" in page.text(), 20, "it is refused from now on", page.text)
    check("No row matches" not in page.text(), "and is not called empty", page.text)
    must(lambda: "Your rights have changed" in glance(page), 20, "the page learns of a demotion", page.text)
    check_equal(page.all("nav.pages [data-page=ledger], nav.pages [data-page=share]"), [], "and the menu changes")
    page.go("Inbox")
    page.go("Topics")
    page.sees("Cranes", "ports")
    cert("user", "change", "anna", "--role", "analyst", "--may", "act")
    for name, kept in (("anna", "For Anna alone."), ("bert", "")):
        cert("user", "end", "anna")
        must(lambda: "Passphrase" in glance(page), 20, "the session ends", page.text)
        log_in(page, name)
        must(lambda: page.all("nav.pages [data-page=share]"), 20, "the menu has the rights of this login", page.text)
        page.click("Cranes", "main")
        must(lambda wanted=kept: typed(page) == wanted, 20, "only its own user gets a draft after a login", page.text)
        check("alone" not in page.driver.execute_script("return JSON.stringify([localStorage, sessionStorage, history.state])"),
              "and the browser stores none")
        page.go("Topics")


def stays_read(page, police):
    """The newest post that the user has read is taken back."""
    police("topic", "start", "ports", "--title", "Pilots", "--text", "Who is on call?", "--tlp", "amber")
    topic, = [each["id"] for each in police("topic", "list", "ports", "--json").value["topics"] if each["title"] == "Pilots"]
    post = police("topic", "reply", topic, "--text", "A second thought.", "--json").value["id"]
    must(lambda: listed(page, "Pilots") == "Pilots 2 unread", 20, "a topic arrives with its reply", page.text)
    topic_read(page, "Pilots", "A second thought.")
    police("recall", post, "--reason", "a slip")
    must(lambda: police("recall", "status", post, "--json").value["complete"], 30, "the reply is erased")
    check_equal(listed(page, "Pilots"), "Pilots", "the first post is still read")


@story
def jobs(place):
    cert, police, energy = nodes = place.mesh("cert.example", "police.example", "energy.example", start=False)
    for node, other in ((cert, police), (police, cert)):
        prepare(node, RECORDS + "agencies: {%s: {police: yes}}\n" % other.name)
    place.start(*nodes)
    agreement = cert("agreement", "propose", place.path("agreement.yaml", AGREEMENT), "--json").value["id"]
    must(lambda: police("agreement", "sign", agreement).code == 0 and web.listens(cert), 20, "an agreement is signed")
    page = Browser()
    try:
        page.enter(cert, "anna", "officer", "--may", RIGHTS, "--tlp-max", "amber+strict")
        report_with_file(page, place, cert, police, energy)
        case_by_its_name(page, cert)
        holds(page, cert)
        alert_from_record(page, cert, police)
        follow_up(page, cert, police)
        answers(page, place, cert, police)
        strict_answer(page, place, cert, police)
        topics(page, cert, police)
        colleague(page, cert)
        suspension(page, cert, energy)
        rights_and_logins(page, cert)
        stays_read(page, police)
        check_equal([each for each in page.wrong() if each["source"] != "network"], [], "no script has failed")
    finally:
        page.close()


main()
