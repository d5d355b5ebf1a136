#!/usr/bin/python3
"""A whole case in Chromium: ransomware at a chain of dialysis clinics. The Austrian police lead, the Dutch police have the server,
and a Portuguese CERT has a further victim. The shell sets up the nodes, their policies, one agreement and each agency's first user.
All else is done and checked in the browser. All persons are invented."""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from console.caseworkers import RECORDS, day, prepare, put, submit, tab  # noqa: E402
from console.desks import Desks, first_login  # noqa: E402
from lib import check, check_equal, main, must, note, story  # noqa: E402

CASE, THEIR_CASE = "ST 47-26", "PL 0815"
SERVER, MISTYPED, DOMAIN = "198.51.100.87", "198.51.100.78", "pay.kestrel-locker.example"
WALLET = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"
SUSPECT, IN_CYRILLIC, BORN, CITIZEN = "Ivan Primerov", "Иван Примеров", "1985-05-05", "Timo Muster"
ADVISORY, REPORT = "Kestrel locker at clinics", "What the server held"
FOUND = ["stage.kestrel-locker.example", "drop.kestrel-locker.example", "203.0.113.41"]
RIGHTS = "act,records,cases,amend,groups,hold,pass-on,evidence"
AGREEMENT = """agreement: Kestrel
parties: [self, nl.example]
clauses: [{from: any, to: any, label_max: "TLP:AMBER+STRICT", reshare: with-permission}]
hit_no_hit: {kinds: [person]}
"""


def agencies(place):
    at, nl, pt = nodes = place.mesh("at.example", "nl.example", "pt.example", start=False)
    police = RECORDS + "agencies: {%s: {police: yes, hit_no_hit: yes}}\n"
    prepare(at, police % nl.name, "required")
    prepare(nl, police % at.name)
    prepare(pt, "version: 1\n")
    place.start(*nodes)
    agreement = at("agreement", "propose", place.path("agreement.yaml", AGREEMENT), "--json").value["id"]
    must(lambda: nl("agreement", "sign", agreement).code == 0, 20, "the two police forces sign an agreement")
    must(lambda: all(web.listens(each) for each in nodes), 30, "the consoles are there")
    return nodes


def log_in(desks, page):
    """1: first login, with one-time codes."""
    page.enter(desks.nl, "daan", "analyst", "--may", RIGHTS, "--groups", "*")
    page.enter(desks.pt, "rui", "analyst", "--may", "act,groups", "--groups", "*")
    made = desks.at("user", "add", "lena", "--role", "officer", "--may", RIGHTS + ",accounts,privacy", "--groups", "*", "--json")
    first_login(page, made.value["link"])
    page.go("Users")
    page.click("Add a user")
    page.fill("Name", "dora")
    page.click("Protects data")
    page.fill("Groups", "*")
    page.click("Add and make a link")
    desks.officer_link = must(lambda: page.texts(".handover pre"), 20, "the data protection officer gets a link", page.text)[0]


def record(desks, page):
    """2 to 5: the case, the victim, the ransom note's values, a note and the ransom file."""
    desks.case_open(CASE)
    desks.person_add("Clara Beispiel", "1971-02-11", "+43 660 555 0123", "Victim")
    page.click("Add values")
    page.fill("Values", "\n".join([DOMAIN, SERVER, WALLET, "+31655501234", "kestrel@chat.example"]))
    submit(page, "Add")
    page.sees("Added: 5", WALLET, "+31655501234")
    tab(page, "Timeline")
    page.click("Add a note")
    page.fill("Note", "The chat name is kestrel_support. Dialysis goes on by hand.")
    submit(page, "Add")
    page.click("Attach a file")
    desks.attach("ransom-note.pdf")
    submit(page, "Add")
    desks.downloads("ransom-note.pdf")
    tab(page, "Records")
    page.click("Clara Beispiel", "main tbody")
    page.sees("Victim", "1971-02-11", "+436605550123")


def advise(desks, page):
    """6 and 7: a group, and an advisory for it."""
    desks.open(desks.at, "groups", "Create a group")
    page.click("Create a group")
    page.fill("Name", "kestrel")
    for node in (desks.nl, desks.pt):
        page.click(node.name)
    submit(page, "Create")
    for node in (desks.nl, desks.pt):
        desks.open(node, "groups?name=kestrel", "Agree to take part")
        page.click("Agree to take part")
        must(lambda: "Agree to take part" not in page.text(), 20, node.name + " takes part", page.text)
    desks.case("Add a note")
    page.click("File a request, publication or group here")
    page.fill("What belongs", "Group: kestrel")
    submit(page, "File it")
    page.sees("kestrel")
    tab(page, "Records")
    page.click("Share with partners")
    page.fill("Values", "The actor came in by CVE-2024-21762.\nIts server is %s, and it is paid at %s.\n"
                        "The note names the wallet %s." % (MISTYPED, DOMAIN, WALLET))
    page.fill("Title", ADVISORY)
    page.click("Group kestrel", ".recipients")
    page.sees("Wallets: " + WALLET, "CVE-2024-21762", "4 objects will be sent")
    desks.send()
    page.sees("It is filed under the case")
    desks.open(desks.pt, "search?value=" + DOMAIN, ADVISORY)


def correct(desks, page):
    """9 and 10: an address is wrong, and is corrected."""
    desks.open(desks.nl, "search?value=" + MISTYPED, "Report a sighting")
    page.click("Report a sighting", "main")
    page.fill("What happened", "It was a false positive")
    submit(page, "Report")
    desks.case(ADVISORY)
    page.click(ADVISORY, ".story")
    page.click(MISTYPED, "main tbody")
    page.sees("Who has this")
    page.click("Correct", "main")
    page.fill("Value", SERVER)
    page.fill("Reason", "two digits were swapped")
    submit(page, "Send the correction")
    desks.open(desks.nl, "search?value=" + MISTYPED, "two digits were swapped")
    desks.open(desks.nl, "search?value=" + SERVER, "two digits were swapped", ADVISORY)


def ask(desks, page):
    """11 to 13: an urgent request with an order, more time, and the provider's PDF."""
    desks.case("Ask a partner", at="partners")
    page.click("Ask a partner")
    for label, text in (("Agency to ask", desks.nl.name), ("About", SERVER), ("Question", "Who rents this server?"),
                        ("Kind", "Subscriber"), ("Urgency", "Urgent")):
        page.fill(label, text)
    put(page, "Time zone", "UTC")
    put(page, "Fixed deadline", day(2) + "T11:47")
    desks.attach("order.pdf")
    page.judge("request-new")
    submit(page, "Send")
    page.sees("We asked " + desks.nl.name, ":47")
    desks.open(desks.nl, "inbox", "Open the request")
    page.click("Open the request")
    page.sees("Who rents this server?", ":47", "police data")
    desks.downloads("order.pdf")
    check(CASE not in page.text(), "the case's name has not left the agency")
    page.judge("request-attached")
    page.click("More time")
    page.fill("Reason", "The provider answers on Monday.")
    submit(page, "Send")
    page.sees("The provider answers on Monday.")
    page.click("Answer with a file")
    desks.attach("subscriber.pdf")
    page.fill("Person in the file", SUSPECT)
    page.fill("Words to go with it", "The subscriber is %s, +31 6 5550 1234. %s pays the bill." % (SUSPECT, CITIZEN))
    page.judge("request-answer-file")
    submit(page, "Send")
    desks.case("Reply of " + desks.nl.name, "pays the bill")
    page.click("Open what came with it")
    desks.downloads("subscriber.pdf")


def hit(desks, page):
    """15 and 16: a name in Cyrillic hits the same in Latin letters. The partner sees its own record before it answers."""
    desks.open(desks.nl, "inbox")
    desks.case_open(THEIR_CASE)
    desks.person_add(SUSPECT, BORN)
    tab(page, "Partners")
    page.click("Offer for hit/no-hit")
    page.click(desks.at.name)
    submit(page, "Save")
    desks.case("Add a person", at="records")
    desks.person_add(IN_CYRILLIC, BORN)

    def hits():
        desks.open(desks.at, "hits?case=" + CASE, "Values or persons")
        page.fill("Values or persons", "%s %s" % (IN_CYRILLIC, BORN))
        page.click(desks.nl.name, "main")
        page.click("Ask", "main")
        return desks.comes("Ask for more")

    must(hits, 60, "the partner knows him", page.text)
    page.click("Ask for more")
    submit(page, "Send")
    page.sees("Case " + CASE)
    desks.request(desks.nl, "Record check: " + IN_CYRILLIC)
    page.sees("What this agency holds on it", THEIR_CASE)
    page.click("File under a case")
    page.fill("Case", THEIR_CASE)
    submit(page, "File it")
    page.click("Answer in words")
    page.fill("Your answer", "He is our suspect too. Please call.")
    submit(page, "Send")
    desks.open(desks.nl, "search?value=" + SUSPECT, "In this agency's cases", THEIR_CASE)
    desks.open(desks.nl, "cases?tab=timeline&name=" + THEIR_CASE, desks.at.name + " asked us", "Our reply to")


def report_open(desks, page, node, *texts):
    desks.open(node, "dossiers", REPORT)
    page.click(REPORT, "main")
    page.sees(*FOUND, *texts)


def pass_on(desks, page):
    """17 and 18: a report goes on with its author's permission, and the CERT is to warn its clinic."""
    desks.open(desks.nl, "share", "Values")
    page.fill("Values", "\n".join(FOUND))
    page.fill("Title", REPORT)
    page.click(desks.at.name, ".recipients")
    page.sees("4 objects will be sent")
    desks.send()
    page.sees("4 objects were sent")
    report_open(desks, page, desks.at)
    page.click("Pass on")
    page.sees("4 objects need their author's permission")
    submit(page, "Send")
    desks.open(desks.nl, "requests", "Grant")
    page.click("Grant", "main")
    submit(page, "Grant")
    desks.open(desks.at, "requests", "granted")
    page.click("Pass on", "main")
    page.sees("4 objects will be passed on")
    submit(page, "Send")
    report_open(desks, page, desks.pt)
    desks.open(desks.at, "alerts?new", "Urgent")
    page.fill("Text", "A clinic in Porto is next. Please warn it.")
    page.click(desks.pt.name, ".recipients")
    desks.send("Send the alert")
    page.sees("Who has seen it")
    alert = page.driver.current_url.partition("#")[2]
    desks.open(desks.pt, "alerts", "A clinic in Porto", "Mark as seen")
    page.click("Mark as seen")
    page.sees("The author now knows")
    desks.open(desks.at, alert, "Who has seen it")
    must(lambda: page.all(".reach li[data-state=seen]") or page.driver.refresh(), 20, "its author learns that", page.text)


def action_day(desks, page):
    """19: a time of action and a task."""
    desks.open(desks.at, "groups?name=kestrel", "Set a time of action")
    page.click("Set a time of action")
    page.fill("What all members do", "All searches begin")
    put(page, "Time zone", "UTC")
    put(page, "Time of action", day(3) + "T05:20")
    submit(page, "Send to the group")
    page.click("New task")
    page.fill("What is to be done", "Seize the server")
    page.fill("For", desks.nl.name)
    submit(page, "Send to the group")
    desks.open(desks.nl, "inbox", "Seize the server", "Open the group")
    page.click("Open the group")
    page.sees("All searches begin", "05:20", "UTC")
    page.click("Mark as done", ".card:has(button.main)")
    page.fill("Result", "The server is seized.")
    submit(page, "Mark as done")
    desks.case("The server is seized.", "All searches begin", ADVISORY, "knows " + IN_CYRILLIC, "He is our suspect too",
               "ransom-note.pdf", "kestrel_support")
    page.judge("whole-case")
    desks.case("2 answers of partners", at="partners")


def hold(desks, page):
    """20: a legal hold and evidence cover the report with its indicators."""
    desks.case("File a request")
    page.click("File a request, publication or group here")
    page.fill("What belongs", "Publication: %s, %s" % (desks.nl.name, REPORT))
    submit(page, "File it")
    page.click(REPORT, ".story")
    page.click("Read the report")
    page.click("Place a legal hold")
    page.sees("4 objects will be held")
    page.fill("The court's order", "12 St 7")
    submit(page, "Place a legal hold")
    page.sees("Under a legal hold")
    page.click("Export evidence")
    page.sees("The file will have 4 objects")
    evidence = page.saved_text("Export evidence")
    check(all(each in evidence for each in FOUND), "the evidence has each indicator")


def citizen(desks, page):
    """21 and 22: an access request, and an erasure. The officer has her own session, under the node's other name."""
    first_login(page, desks.officer_link.replace("127.0.0.1", "localhost"))
    page.go("Data protection")
    page.fill("Person", CITIZEN)
    page.click("Search", "main")
    page.sees("Searched: data labelled up to TLP:AMBER", "pays the bill")
    letter = page.saved_text("Draft the letter")
    check("up to TLP:AMBER" in letter and desks.nl.name in letter, "the letter has the source, and how far was searched", letter)
    page.click("Preview the erasure")
    page.sees("Other persons' data may go too")
    check(SUSPECT in page.texts("dialog")[0], "the preview names the suspect, who stands in the same answer")
    page.fill("Reason", "DS-7")
    submit(page, "Erase")
    desks.case("He is our suspect too", IN_CYRILLIC)
    check(CITIZEN not in page.text(), "the case no longer has his name")


def recall(desks, page):
    """23: both authors recall all. The court's order keeps its copies."""
    for node, title, reader, values in ((desks.at, ADVISORY, desks.pt, (SERVER, DOMAIN)), (desks.nl, REPORT, desks.at, FOUND)):
        desks.open(node, "sent", title)
        page.click(title, ".subjects")
        page.click("Recall", "main .head")
        page.fill("Reason", "The operation is over.")
        submit(page, "Recall")
        for value in values:
            must(lambda: desks.open(reader, "search?value=" + value, value) or title not in page.text(), 40,
                 "%s no longer has %s" % (reader.name, value), page.text)

    def receipts():
        desks.open(desks.nl, "sent", "The operation is over.")
        page.driver.execute_script("document.querySelectorAll('details').forEach((each) => (each.open = true))")
        return page.text()
    must(lambda: "court order" in receipts(), 40, "the author learns of the court's order", page.text)
    desks.case("A filed publication is gone. %s recalled it." % desks.nl.name, "The operation is over.")
    tab(page, "Details")
    page.click("Close the case")
    page.sees("Open it again")


@story
def ransomware(place):
    nodes = agencies(place)
    desks = Desks(place, nodes[0], CASE)
    desks.at, desks.nl, desks.pt = nodes
    page = desks.page
    try:
        for step in (log_in, record, advise, correct, ask, hit, pass_on, action_day, hold, citizen, recall):
            note(step.__doc__)
            step(desks, page)
        check_equal([each for each in page.wrong() if each["source"] != "network"], [], "no script has failed")
    finally:
        page.close()


if __name__ == "__main__":
    main()
