#!/usr/bin/python3
"""An investment fraud in Chromium. Lena of the German police leads; Georgi is with the Bulgarian police, Petra with a Czech CERT,
and Doris is the data protection officer. The shell sets up the nodes, their policies, one agreement and the users. All persons,
agencies and values are invented."""
import glob
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Asker  # noqa: E402
from console.caseworkers import GROUNDS, PDF, RECORDS, day, exported, prepare, put, submit, tab  # noqa: E402
from console.desks import Desks, first_login  # noqa: E402
from lib import check, check_equal, main, must, note, story  # noqa: E402

CASE, THEIR_CASE, REPORT, GROUP = "K 12-27", "DP 44", "False brokers of Goldfinch", "goldfinch"
VICTIM, HER_ACCOUNT = "Clara Beispiel", "DE89370400440532013000"
MULE, IN_CYRILLIC, BORN, ACCOUNT = "Ivan Primerov", "Иван Примеров", "1985-05-05", "LT779999900010001000"
SECOND_MULE, SECOND_ACCOUNT, BYSTANDER = "Timo Muster", "GB82WEST12345698765432", "Nora Irrtum"
WALLET, PHONE, HANDLE, DOMAIN = "0x" + "1a2b" * 10, "+442079460123", "@goldfinch_joe", "goldfinch-invest.example"
PROPOSED_DOMAIN, PROPOSED_ACCOUNT = "goldfinch-trade.example", "BG80BNBG96611020345678"
KNOWN_ACCOUNT = "NL91ABNA0417164300"
REASON = "The court has withdrawn the order."
STATEMENT = """In March I found %s, and a man called me from +44 20 7946 0123. On Telegram he was @Goldfinch_Joe.
I paid from my account DE89 3704 0044 0532 0130 00 to LT77 9999 9000 1000 1000, and later to the wallet %s.
He called again from +44 20 7946 0123.""" % (DOMAIN, WALLET)
KINDS = {ACCOUNT: "Bank account", WALLET: "Wallet", PHONE: "Telephone", HANDLE: "Chat handle"}
RIGHTS = "act,records,cases,amend,groups,pass-on,evidence,case-export"
AGREEMENT = """agreement: Goldfinch
parties: [self, bg.example]
clauses: [{from: any, to: any, label_max: "TLP:AMBER+STRICT", reshare: with-permission}]
hit_no_hit: {kinds: [person, iban]}
"""


def agencies(place):
    de, bg, cz, bank = nodes = place.mesh("de.example", "bg.example", "cz.example", "bank.example", start=False)
    police = RECORDS + "agencies: {%s: {police: yes, hit_no_hit: yes}}\n"
    prepare(de, police % bg.name, "required")
    prepare(bg, police % de.name)
    prepare(cz, "version: 1\n")
    place.start(*nodes)
    agreement = de("agreement", "propose", place.path("agreement.yaml", AGREEMENT), "--json").value["id"]
    must(lambda: bg("agreement", "sign", agreement).code == 0, 20, "the two police forces sign an agreement")
    must(lambda: all(web.listens(each) for each in (de, bg, cz)), 30, "the consoles are there")
    return de, bg, cz, bank


def kinds_shown(page, rows, kinds=KINDS):
    """Each value stands in a row with its kind's name and icon."""
    script = """return [...document.querySelectorAll(arguments[0])].filter((row) => row.innerText.includes(arguments[1]))
        .flatMap((row) => [...row.querySelectorAll(".kind:has(svg path[d])")].map((each) => each.textContent))"""
    for value, kind in kinds.items():
        must(lambda: kind in page.driver.execute_script(script, rows, value), 20, "%s is a %s" % (value, kind.lower()), page.text)


def report_open(desks, page, node, *texts):
    desks.open(node, "dossiers", REPORT)
    page.click(REPORT, "main")
    page.sees("Comments")
    desks.open(node, page.driver.current_url.partition("#")[2], *texts)


def log_in(desks, page):
    """1: Lena logs in with codes."""
    page.enter(desks.bg, "georgi", "analyst", "--may", RIGHTS, "--groups", "*")
    page.enter(desks.cz, "petra", "analyst", "--may", "act,groups", "--groups", "*")
    for name, role, rights in (("lena", "analyst", RIGHTS), ("doris", "officer", "records,cases,amend,privacy")):
        link = desks.de("user", "add", name, "--role", role, "--may", rights, "--groups", "*", "--json").value["link"]
        first_login(page, link if name == "lena" else link.replace("127.0.0.1", "localhost"))


def doris(page, node, address):
    """She has her own session, under the node's other name."""
    page.driver.get("about:blank")
    page.driver.get("https://localhost:%d/console/#%s" % (node.web_port, address))
    page.ready()


def persons(desks, page):
    """2 to 4: the case, the victim, and two mules; a mistyped account is caught."""
    desks.open(desks.de, "inbox")
    desks.case_open(CASE)
    desks.person_add(VICTIM, "1971-02-11", role="Victim")
    page.click("Add a person")
    page.fill("Name", BYSTANDER)
    put(page, "Date of birth", "2090-09-09")
    page.click("Add", "dialog .buttons")
    page.sees("a date of birth cannot lie in the future")
    page.judge("person-unborn")
    put(page, "Date of birth", "1990-09-09")
    submit(page, "Add")
    page.sees(BYSTANDER)
    for name, born, account in ((MULE, BORN, ACCOUNT), (SECOND_MULE, "1999-01-02", SECOND_ACCOUNT)):
        page.click("Add a person")
        page.fill("Name", name)
        put(page, "Date of birth", born)
        page.fill("IBAN", account[:-1] + "7")
        page.click("Add", "dialog .buttons")
        must(lambda: page.all("dialog .problem"), 20, "the mistyped account is refused", page.text)
        check("column" not in page.texts("dialog .problem")[0], "in the words of the form", page.text)
        page.fill("IBAN", account)
        submit(page, "Add")
        page.sees(name)


def statement(desks, page):
    """5: a pasted statement offers its values. The victim's own account is not taken."""
    page.click("Add values")
    page.fill("Values", STATEMENT)
    page.sees("Values in the text: 6")
    kinds_shown(page, ".offers label")
    page.click("Add", "dialog .buttons")
    page.sees("Tick the values to take")
    for value in (*KINDS, DOMAIN):
        page.click(value, ".offers")
    page.judge("statement")
    submit(page, "Add")
    page.sees("Added: 5")
    kinds_shown(page, "main tbody tr")
    check(HER_ACCOUNT not in page.text(), "the victim's account is no record")


def notes(desks, page):
    """6 and 7: Doris corrects a note, and Lena attaches files."""
    tab(page, "Timeline")
    page.click("Add a note")
    page.fill("Note", "The loss is 84,000 euros.")
    submit(page, "Add")
    doris(page, desks.de, "cases?name=" + CASE)
    page.click("The loss is", "main tbody")
    page.click("Correct", "main")
    page.fill("Note", "The loss is 48,000 euros.")
    submit(page, "Save")
    page.sees("Before, it said", "84,000")
    desks.case("48,000", "Changed by doris")
    page.click("Attach a file")
    desks.attach("transfer.pdf")
    submit(page, "Add")
    desks.downloads("transfer.pdf")
    page.judge("fraud-case")


def report(desks, page):
    """8 and 9: a report of ticked records for both partners, without the victim's data. It is news for Georgi."""
    desks.open(desks.de, "share?case=" + CASE, "Values")
    page.fill("Values", STATEMENT)
    page.click("Choose the values to take")
    for value in (*KINDS, DOMAIN):
        page.click(value, ".offers")
    submit(page, "Take the ticked values")
    must(lambda: page.all("main textarea")[0].get_property("value").split() == [PHONE, ACCOUNT, WALLET, HANDLE, DOMAIN], 20,
         "Share takes the ticked values of a statement", page.text)
    page.sees("published only as personal data")
    page.click("Discard the draft")
    desks.case(HANDLE, at="records")
    for value in (*KINDS, DOMAIN):
        page.all("input[aria-label='Share %s']" % value)[0].click()
    page.click("Share with partners (5)")
    page.sees("5 records of the case")
    page.fill("Title", REPORT)
    for node in (desks.bg, desks.cz):
        page.click(node.name, ".recipients")
    page.sees("6 objects will be sent")
    kinds_shown(page, ".review tr")
    page.judge("fraud-share")
    desks.send()
    page.sees("It is filed under the case")
    desks.open(desks.bg, "inbox", "News", REPORT)
    page.click(REPORT, ".unread")
    kinds_shown(page, "main tbody tr")
    check(HER_ACCOUNT not in page.text(), "the victim's account has not left")
    page.judge("fraud-report")
    desks.open(desks.bg, "feed", HANDLE)
    kinds_shown(page, "main li")
    for value, kind in KINDS.items():
        desks.open(desks.bg, "search?value=" + value.replace("+", "%2B"), REPORT, "for people to follow up")
        kinds_shown(page, "main .title", {value: kind})
    page.judge("fraud-value")


def say(page, button, text, value=None):
    page.click(button, ".comments")
    if value:
        page.fill("Value to add", value)
    page.fill("Your words", text)
    submit(page, "Send")
    page.sees(text)


def discuss(desks, page):
    """10 to 12: a comment and its reply. Proposed values join the report; one is declined with a reason."""
    report_open(desks, page, desks.cz)
    say(page, "Comment", "The registrar is asked.")
    say(page, "Propose", "Same server.", PROPOSED_DOMAIN)
    desks.open(desks.de, "inbox", "The registrar is asked.", PROPOSED_DOMAIN)
    report_open(desks, page, desks.de, "Same server.")
    say(page, "Reply", "Thank you.")
    page.click("Accept", ".comments li")
    submit(page, "Accept")
    page.sees("accepted")
    report_open(desks, page, desks.bg, PROPOSED_DOMAIN)
    say(page, "Propose", "The money went on to this account.", "bg80 bnbg 9661 1020 3456 78")
    say(page, "Propose", "Perhaps this one too.", "+359 2 555 0199")
    report_open(desks, page, desks.de, "Perhaps this one too.")
    kinds_shown(page, ".comments li", {PROPOSED_ACCOUNT: "Bank account", "+35925550199": "Telephone"})
    page.judge("fraud-proposals")
    page.click("Accept", ".comments li")
    submit(page, "Accept")
    must(lambda: len(page.all(".comments li button.main")) == 1, 20, "the account is accepted", page.text)
    page.click("Decline", ".comments li:has(button.main)")
    page.fill("Why not", "That is the bank's hotline.")
    submit(page, "Decline")
    desks.open(desks.bg, "inbox", "That is the bank's hotline.", PROPOSED_ACCOUNT)
    report_open(desks, page, desks.cz, "Thank you.", PROPOSED_ACCOUNT)
    kinds_shown(page, "main tbody tr", {PROPOSED_ACCOUNT: "Bank account"})


def hit(desks, page):
    """13: hit/no-hit for an account, and for a mule whose name Georgi has in Cyrillic."""
    desks.open(desks.bg, "inbox")
    desks.case_open(THEIR_CASE)
    desks.person_add(IN_CYRILLIC, BORN)
    desks.bg("case", "add", THEIR_CASE, "--value", KNOWN_ACCOUNT)
    tab(page, "Partners")
    page.click("Offer for hit/no-hit")
    page.click(desks.de.name)
    submit(page, "Save")

    def hits():
        desks.open(desks.de, "hits?case=" + CASE, "Values or persons")
        page.fill("Values or persons", "%s\n%s %s\n%s" % (ACCOUNT, MULE, BORN, KNOWN_ACCOUNT))
        page.click(desks.bg.name, "main")
        page.click("Ask", "main")
        return desks.comes("2 values have a hit", "Ask for more", "no hit")

    must(hits, 60, "the partner knows him", page.text)
    check(MULE in page.texts(".hit-grid td")[0], "the hit comes first", page.text)
    kinds_shown(page, ".hit-grid tr", {ACCOUNT: "Bank account"})
    page.judge("fraud-hits")
    desks.case("knows " + KNOWN_ACCOUNT)
    check("iban:" not in page.text(), "the timeline has an account as people write it", page.text)


def ask(desks, page):
    """14 and 15: an urgent request with a PDF. The answer stays in the case."""
    desks.case("Ask a partner", at="partners")
    page.click("Ask a partner")
    for label, text in (("Agency to ask", desks.bg.name), ("About", PROPOSED_ACCOUNT), ("Question", "Who holds this account?"),
                        ("Urgency", "Urgent")):
        page.fill(label, text)
    page.click("Use the case's date")
    desks.attach("order.pdf")
    submit(page, "Send")
    desks.open(desks.bg, "inbox", "Open the request")
    page.click("Open the request")
    desks.downloads("order.pdf")
    page.click("Answer with a file")
    desks.attach("holder.pdf")
    page.fill("Words to go with it", "The bank's reply is attached.")
    submit(page, "Send")
    desks.case("The bank's reply is attached.")
    asked, = desks.bg("request", "list", "--json").value["requests"]
    check(day(365) in asked["conditions"], "the request and its answer are kept as long as the case", asked)
    page.click("Open what came with it")
    desks.downloads("holder.pdf")


def group(desks, page):
    """16 to 18: the invitation to a group is news, and so is a finished task."""
    desks.open(desks.de, "groups", "Create a group")
    page.click("Create a group")
    page.fill("Name", GROUP)
    for node in (desks.bg, desks.cz):
        page.click(node.name)
    submit(page, "Create")
    for node in (desks.bg, desks.cz):
        desks.open(node, "inbox", GROUP)
        page.click(GROUP, ".unread")
        page.click("Agree to take part")
        must(lambda: "Agree to take part" not in page.text(), 20, node.name + " takes part", page.text)
    desks.open(desks.de, "groups?name=" + GROUP, "New task")
    page.click("New task")
    page.fill("What is to be done", "Take the domains down")
    page.fill("For", desks.cz.name)
    put(page, "Time zone", "UTC")
    put(page, "Deadline", day(3) + "T05:20")
    submit(page, "Send to the group")
    desks.open(desks.cz, "groups?name=" + GROUP, "Take the domains down")
    page.driver.execute_cdp_cmd("Emulation.setTimezoneOverride", {"timezoneId": "Asia/Dubai"})
    desks.open(desks.cz, "groups?name=" + GROUP, "09:20")
    page.driver.execute_cdp_cmd("Emulation.setTimezoneOverride", {"timezoneId": ""})
    page.click("Mark as done")
    page.fill("Result", "Both domains are down.")
    submit(page, "Mark as done")
    desks.open(desks.de, "inbox", "Both domains are down.")
    page.judge("fraud-inbox")


def pass_on(desks, page):
    """19: Georgi passes the report on, with permission."""
    report_open(desks, page, desks.bg)
    page.click("Pass on")
    page.fill("To", desks.bank.name)
    page.sees("need their author's permission")
    submit(page, "Send")
    desks.open(desks.de, "requests", "Grant")
    page.click("Grant", "main")
    submit(page, "Grant")
    desks.open(desks.bg, "requests", "granted")
    page.click("Pass on", "main")
    page.sees("will be passed on")
    submit(page, "Send")
    must(lambda: desks.bank("search", ACCOUNT).code == 0, 30, "the bank has the account")


def protect(desks, page):
    """20 to 22: a mule becomes a victim. Doris answers an access request, and erases a wrongly recorded person."""
    desks.case(SECOND_MULE, at="records")
    page.click(SECOND_MULE, "main tbody")
    page.click("Correct", "main")
    page.click("Victim")
    submit(page, "Save")
    must(lambda: "Victim" in page.texts("main .head")[0], 20, "he is a victim", page.text)
    doris(page, desks.de, "privacy")
    page.fill("Person", VICTIM)
    page.click("Search", "main")
    page.sees(CASE)
    letter = page.saved_text("Draft the letter")
    check("1971" in letter and MULE not in letter, "the letter has her data, and nobody else's", letter)
    doris(page, desks.de, "privacy")
    page.fill("Person", BYSTANDER)
    page.click("Search", "main")
    page.click("Preview the erasure")
    page.fill("Reason", "DS-7")
    submit(page, "Erase")
    desks.case(VICTIM, at="records")
    check(BYSTANDER not in page.text(), "the case no longer has her name")


def recall(desks, page):
    """23: all parts of the report vanish, and the recipients are told why."""
    desks.open(desks.de, "sent", REPORT)
    page.click(REPORT, ".subjects")
    page.click("Recall", "main .head")
    page.fill("Reason", REASON)
    submit(page, "Recall")
    for node in (desks.bg, desks.cz):
        desks.open(node, "inbox", REASON)
    for node in (desks.bg, desks.cz, desks.bank):
        must(lambda: all(REPORT not in node("search", each).text and "indicator--" not in node("search", each).text
                         for each in (*KINDS, DOMAIN, PROPOSED_DOMAIN, PROPOSED_ACCOUNT)), 40, node.name + " has no part of it")


def export(desks, page):
    """24: the prosecutor gets the case, without what was erased."""
    desks.case("Export for the prosecutor")
    # A mule stays protected, and no record has the accounts that were asked about.
    folder = exported(page, desks.place, VICTIM, others=("Request: " + PROPOSED_ACCOUNT, "Hit: " + KNOWN_ACCOUNT),
                      files=("holder.pdf", "order.pdf", "transfer.pdf"))
    files = []
    for path in glob.glob(folder + "/files/*"):
        with open(path, "rb") as file:
            files.append(file.read())
    check_equal(sorted(files), [PDF + name for name in (b"holder.pdf", b"order.pdf", b"transfer.pdf")], "it has the three files")
    check(glob.glob(folder + "/evidence/*"), "and signed evidence")
    page.driver.get("file://" + folder + "/index.html")
    page.sees(VICTIM, MULE, ACCOUNT, "48,000", "The bank's reply is attached.", KNOWN_ACCOUNT)
    check("iban:" not in page.text(), "accounts read as people write them", page.text)
    check(BYSTANDER not in page.text(), "the erased person is not in it")


@story
def investment_fraud(place):
    nodes = agencies(place)
    desks = Desks(place, nodes[0], CASE)
    desks.de, desks.bg, desks.cz, desks.bank = nodes
    page = desks.page
    try:
        for step in (log_in, persons, statement, notes, report, discuss, hit, ask, group, pass_on, protect, recall, export):
            note(step.__doc__)
            step(desks, page)
        check_equal([each for each in page.wrong() if each["source"] != "network"], [], "no script has failed")
    finally:
        page.close()


@story
def statement_keeps_its_label(place):
    """The values that are taken from a statement have the label that it gives itself."""
    node, = place.mesh("de.example", start=False)
    prepare(node)
    web.start(place, node)
    node("case", "open", CASE, "--tlp", "green", *GROUNDS)
    lena = Asker(node).enter("lena", "analyst", "--may", RIGHTS)
    fields = {"case": CASE, "tlp": "TLP:GREEN", "personal": "yes"}
    check_equal(lena("records", **fields, offer="yes", text=DOMAIN + "\n" + HANDLE), (200, {}), "a list offers nothing")
    _, answer = lena("records", **fields, offer="yes", text=DOMAIN + "\n" + ACCOUNT[:-1] + "7")
    check("line 2" in answer["problem"], "a mistyped account in a list is named", answer)
    _, answer = lena("records", **fields, offer="yes", text="TLP:AMBER\n" + STATEMENT)
    check_equal(node("case", "show", CASE, "--json").value["records"], [], "an offer adds nothing")
    lena("records", **fields, text="\n".join([answer["label"], *(each["value"] for each in answer["offers"])]))
    records = node("case", "show", CASE, "--json").value["records"]
    check_equal([each["tlp"] for each in records], ["TLP:AMBER"] * 6, "all have the statement's label")


if __name__ == "__main__":
    main()
