#!/usr/bin/python3
"""The data protection officer's page: what it finds, what it tells of its limits, and that it erases only what it has shown."""
import json
import os
import re
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, Asker, Browser  # noqa: E402
from console.caseworkers import PDF, attach, exported, submit, tab, unpacked  # noqa: E402
from lib import check, check_equal, main, must, note, settle, story  # noqa: E402
from console.logins import at_another_login  # noqa: E402

CITIZEN, SUSPECT, ONCE_KNOWN = "Timo Muster", "Ilka Beispiel", "Runa Probe"
GROUNDS = ("--personal", "--purpose", "fraud", "--legal-basis", "Art. 3", "--retain-until", "90d")


def done(result):
    check_equal(result.code, 0, "comity " + " ".join(map(str, result.words))[:70], result)
    return result


def agencies(place, policy=""):
    node, partner = place.mesh("cert.example", "police.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    for one, other in ((node, partner), (partner, node)):
        with open(os.path.join(one.dir, "policy.yaml"), "w") as file:
            file.write("version: 1\nown: {police: yes}\nagencies: {%s: {police: yes}}\nexits: {console: {own_records: yes}}\n%s"
                       % (other.name, policy if one is node else ""))
    place.start(node, partner)
    must(lambda: web.listens(node), 30, "the console listens", node.log_tail)
    return node, partner


def record_send(node, to, name, phone, label="amber"):
    table = "name,date_of_birth,phone\n%s,1981-02-%s,%s\n" % (name, phone[-2:], phone)
    done(node("publish", "-", "--format", "csv", "--tlp", label, "--to", to.name, *GROUNDS, input=table.encode()))
    must(lambda: to.finds(phone), 20, "the record arrives")
    return node("search", phone, "--json").values[0]["object"]["id"]


def answered(node, partner, about, words):
    sent = done(node("request", "send", "--to", partner.name, "--kind", "context", "--about", about, "--text", "Whose is it?",
                     "--deadline", "3d", "--json"))
    must(lambda: partner("request", "answer", sent.value["id"], "--text", words).code == 0, 20, "the partner answers")
    settle([node, partner])
    return sent.value["id"]


class Officer:
    def __init__(self, node, name, rights, *options):
        self.asker = Asker(node).enter(name, "officer", "--may", rights, *options)

    def __call__(self, request, **body):
        status, answer = self.asker("do", request=request, body=json.dumps(body))
        return (answer["documents"] or [{}])[-1] if status == 200 else answer

    def order(self, rows, value=CITIZEN):
        """The preview of an erasure of these rows, and the body that orders it."""
        body = {"value": value, **{key: [each for row in rows for each in row[key]] for key in ("cursors", "records")}}
        preview = self("privacy preview", **body)
        return preview["goes"], dict(body, marks=[row["mark"] for row in preview["goes"]], label=preview["label"], reason="DS-7")


def held(node, value=CITIZEN):
    return node("ledger", "subject", value, "--json").value["held"]


@story
def limits(place):
    """The right is needed; what lies above the label is not shown, not hinted at and not erased; nor is what was not previewed."""
    node, partner = agencies(place)
    dora = Officer(node, "dora", "privacy", "--max-label", "amber", "--groups", "*")
    check_equal(Officer(node, "otto", "act,records,evidence,cases,hold")("privacy find", name=CITIZEN).get("error"), "ERR_DENIED",
                "no other right opens the page")
    before = dora("privacy find", name=CITIZEN)
    record_send(node, partner, CITIZEN, "+436645550101", "amber+strict")
    done(node("case", "open", "K-17", "--tlp", "amber", *GROUNDS[1:]))
    done(node("case", "add", "K-17", "-", "--format", "csv", "--personal", input=b"name,date_of_birth\nTimo Muster,1981-02-17\n"))
    after = dora("privacy find", name=CITIZEN)
    check_equal(after, before, "a stricter record and a case change nothing in her answer")
    check_equal((after["label"], after["records"], after["police"]), ("TLP:AMBER", False, True), "which says how far she sees")
    for letter in ("letter", "neutral"):
        check("{letter.searched.label|TLP:AMBER}; {letter.searched.records}" in after[letter], "as does the " + letter)
    check_equal(dora("privacy preview", value=CITIZEN, cursors=list(range(1, 200)), records=list(range(1, 50)))["goes"], [],
                "guessed numbers bring nothing into a preview")

    record = record_send(node, partner, CITIZEN, "+436645550102")
    record_send(node, partner, SUSPECT, "+436645550103")
    done(node("publish", place.path("face.jpg", b"a photograph"), "--file", "--linked-to", record, "--tlp", "amber", "--to",
              partner.name, *GROUNDS))
    answered(node, partner, "+436645550102", "No complaints.")
    found = dora("privacy find", name=CITIZEN)
    check_equal([(row["closeness"], row["type"], row["given_to"]) for row in found["found"]],
                [("exact", "identity", partner.name), ("linked", "file", partner.name),
                 ("linked", "comity-request", partner.name), ("linked", "comity-request-state", "")],
                "she finds the record, its photograph, and a request about its number with the reply, and their recipient")
    check_equal([(row["chosen"], row["text"]) for row in dora.order(found["found"][2:3])[0]][1:], [(False, "No complaints.")],
                "a request would take its reply along")
    goes, order = dora.order(found["found"][:2])
    check_equal(sorted((row["type"], row["chosen"]) for row in goes),
                [("artifact", False), ("file", True), ("identity", True), ("relationship", False)],
                "the preview has what she chose, and what belongs to it", goes)
    late = record_send(partner, node, CITIZEN, "+436645550104")
    check_equal(dora("privacy erase", **dict(order, marks=order["marks"] + ["0" * 16])).get("error"), "ERR_EXISTS",
                "an order that is not the preview is refused")
    check_equal(dora("privacy erase", **order).get("error"), None, "the previewed one is carried out")
    must(lambda: not partner.finds("+436645550102"), 20, "the recipient erases it too")
    left = held(node)
    check_equal((len(left), late in [each["id"] for each in left], record in [each["id"] for each in left]), (3, True, False),
                "the stricter record, the case's and the later one stay", left)
    check(node.finds("+436645550103") and node("request", "list", "--json").value["requests"], "and so does all else")
    check_equal(dora("privacy find", name=CITIZEN)["gone_to"], partner.name, "who got the erased record is still known")
    answered(node, partner, "203.0.113.7", "Is %s known? Ask %s." % (CITIZEN, SUSPECT))
    dated = dora("privacy find", name=CITIZEN + ", 1981-02-04")
    check_equal([(row["closeness"], row["others"]) for row in dated["found"] if row["type"] == "comity-request-state"],
                [("undated", ["Ask " + SUSPECT])], "with a date of birth, an answer without one is no mere similar name", dated)
    check("known? Ask" in dated["letter"].split("Not part of the answer")[0], "and is part of the letter")
    rows = node("ledger", "show").text
    check("user dora" in next(line for line in rows.splitlines() if "DS-7" in line), "the ledger has her erasure", rows)
    check("user dora" in node("ledger", "subject", CITIZEN).text, "records stay, so the ledger still tells who has looked", rows)
    record_send(node, partner, ONCE_KNOWN, "+436645550106")
    _, order = dora.order(dora("privacy find", name=ONCE_KNOWN)["found"], ONCE_KNOWN)
    check_equal(dora("privacy erase", **dict(order, reason="DS-8")).get("error"), None, "she erases all about another person")
    rows = node("ledger", "show").text
    unnamed = next(line for line in rows.splitlines() if "DS-8" in line).split(" rows=")[1].split()[0].split(",")
    check_equal({line.split("\t")[2] for line in rows.splitlines() if line.split("\t")[0] in unnamed}, {"look"},
                "her searches have lost that name, and no other row has", rows)
    done(node("ledger", "verify"))


@story
def person_in_a_file(place):
    """The citizen's name is in the name of a file about somebody else. The preview names that person."""
    node, _ = agencies(place)
    done(node("case", "open", "K-17", "--tlp", "amber", *GROUNDS[1:]))
    anna = Asker(node).enter("anna", "analyst", "--may", "records,cases", "--max-label", "amber", "--groups", "*")
    check_equal(attach(anna, PDF, case="K-17", about=SUSPECT, name=CITIZEN + " complains.pdf")[0], 200, "the file is in the case")
    dora = Officer(node, "dora", "privacy,records", "--max-label", "amber", "--groups", "*")
    goes, _ = dora.order(dora("privacy find", name=CITIZEN)["found"])
    check_equal([row["others"] for row in goes if row["chosen"]], [[SUSPECT]], "and no hash of the file stands for her", goes)


def search(browser, button="Search"):
    browser.fill("Person", CITIZEN)
    browser.click(button, "main")


def saved(browser, button):
    letter = browser.saved_text(button)
    check(not re.search(r"\{[a-z]+\.", letter), "and its template is filled", letter)
    return letter


def german_letters(browser):
    """The letter's own words follow the console. What is stored stays as it is, even the question "nobody"."""
    def speak(language, button):
        browser.driver.execute_script("localStorage.setItem('language', arguments[0])", language)
        browser.driver.refresh()
        search(browser, button)

    speak("de", "Suchen")
    letter, neutral = saved(browser, "Schreiben entwerfen"), saved(browser, "Weder bestätigen")
    wanted = ('lang="de"', "Daten bis zur Stufe TLP:AMBER", "<th>Geburtsdatum", "Vermisste Person", "Kontext", "<mark>nobody<",
              "pays the bill", "Aufsichtsbehörde")
    check_equal([each for each in wanted if each not in letter], [], "the letter is German", letter)
    check_equal(re.findall("<th>[a-z].*", letter + neutral), [], "with the name of each line")
    check("weder bestätigen" in neutral and "You may" not in letter + neutral, "and so is the neutral one", neutral)
    speak("en", "Search")


def numbers(browser, place, node):
    """A person's account is listed with her, and can be searched for by itself. A date of birth behind her name counts."""
    def searched(value):
        browser.fill("Person", value)
        browser.click("Search", "main")

    table = place.path("persons.csv", b"name,date_of_birth,iban\nEdda Vogt,1944-06-08,NL91ABNA0417164300\n")
    done(node("case", "add", "K-17", table, "--personal"))
    done(node("case", "add", "K-17", "--value", "NL91ABNA0417164300"))
    done(node("case", "add", "K-17", "--text", "Edda Vogt (born 1944-06-08) was called."))
    searched("NL91ABNA0417164300")
    browser.sees("Held on this person (2)", "Draft the letter")
    searched("Edda Vogt, 1944-06-08")
    browser.sees("Held on this person (2)", "About the person's record or number (1)", "was called")
    browser.click("Preview the erasure")
    browser.sees("Some linked entries stay", "Stays (1)")
    browser.judge("privacy-stays")
    browser.click("Cancel")
    browser.click("IBAN NL91")
    browser.judge("privacy-numbers")
    browser.click("Preview the erasure")
    browser.sees("Ticked (3)")
    browser.click("Cancel")


def second_person(browser, operator, name):
    browser.wrong()  # the refusal before is in the browser's log
    browser.driver.delete_all_cookies()
    browser.driver.get("about:blank")
    browser.enter(operator, name, "officer", "--may", "confirm,records", "--max-label", "amber", "--groups", "*")
    browser.click("Confirm as second person")


def confirmed(browser, node, partner):
    """A user whom another operator has added confirms the order."""
    operator = at_another_login(node)
    if not operator:
        return note("no second person confirms: a second login cannot be had here")
    second_person(browser, operator, "fritz")
    browser.sees("Ticked (2)")
    submit(browser, "Confirm and carry out")
    browser.sees("The action was carried out")
    must(lambda: "Confirm as second person" not in browser.text(), 20, "the order leaves the inbox", browser.text)
    must(lambda: not partner.finds("+436645550102"), 20, "the recipient erases the record")
    left = json.dumps(held(node))
    check("+436645550102" not in left and "K-17" not in left and "comity-request-state" in left, "only the answer stays", left)
    return check("user fritz" in node("ledger", "show").text, "the ledger names him")


@story
def page(place):
    """A citizen stands in a case and in a partner's answer on a suspect. The officer keeps the answer, and a second person
    confirms the order."""
    node, partner = agencies(place, "two_persons: [erase]\n")
    record = record_send(node, partner, CITIZEN, "+436645550102")
    done(node("alert", "send", "--kind", "missing", "--about", record, "--text", HOSTILE, "--tlp", "amber", "--to", partner.name,
              *GROUNDS))
    done(node("request", "send", "--to", partner.name, "--kind", "context", "--about", record, "--deadline", "3d",
              "--text", "nobody"))
    record_send(partner, node, "Timo Musterr", "+436645550105")
    done(node("case", "open", "K-17", "--tlp", "amber", *GROUNDS[1:]))
    done(node("case", "add", "K-17", "-", "--format", "csv", "--personal", input=b"name,date_of_birth\nTimo Muster,1981-02-17\n"))
    answered(node, partner, "203.0.113.7", "The subscriber is %s, +43 664 555 0188. %s pays the bill." % (SUSPECT, CITIZEN))
    browser = Browser()
    try:
        browser.enter(node, "dora", "officer", "--may", "privacy,records", "--max-label", "amber", "--groups", "*")
        browser.go("Data protection")
        numbers(browser, place, node)
        search(browser)
        browser.sees("Searched: data labelled up to TLP:AMBER", "Held on this person (3)", "Similar names (1)", "K-17",
                     "Also names: " + SUSPECT + " · Telephone +436645550188")
        check("Muster" not in browser.driver.current_url, "the name is not in the address")
        browser.judge("privacy")
        letter = saved(browser, "Draft the letter")
        check(all(each in letter for each in ("up to TLP:AMBER", "pays the bill", partner.name)) and "<script" not in letter,
              "with the label, the answer and the recipient", letter)
        german_letters(browser)
        browser.click("Preview the erasure")
        browser.sees("Other persons' data may go too", "Ticked (3)", "Goes with it (2)")
        browser.judge("privacy-preview")
        browser.click("Cancel")
        browser.click("Reply to a request")
        browser.click("Preview the erasure")
        browser.sees("Ticked (2)")
        browser.fill("Reason", "DS-7")
        browser.click("Erase these 4 entries")
        browser.sees("Nothing is erased yet")
        check(record in [each["id"] for each in held(node)], "and it is not")
        check(CITIZEN not in node("matter", "list").text, "the matter does not name the person")
        second_person(browser, node, "emil")
        browser.sees("Erase a person's data " + CITIZEN, "DS-7", "Ticked (2)", "Goes with it (2)")
        browser.judge("privacy-second")
        check_equal(browser.wrong(), [], "the browser has nothing to complain about")
        browser.click("Confirm and carry out")
        browser.sees("created or reset the accounts of both")
        check(record in [each["id"] for each in held(node)], "two accounts that one login has made are not two persons")
        confirmed(browser, node, partner)
    finally:
        browser.close()


VICTIM, HER_BIRTH, HER_PHONE, HER_ACCOUNT = "Alma Reiter", "1938-11-23", "+436645550177", "AT483200000012345864"
CASE = "#cases?name=K-17"


def traces(browser, place, node, partner):
    """The victim is in a case, a publication and a task. Her numbers are values, and in a request and an earlier text."""
    table = "name,date_of_birth,phone,iban,role\n%s,%s,%s,%s,victim\n" % (VICTIM, HER_BIRTH, HER_PHONE, HER_ACCOUNT)
    done(node("case", "open", "K-17", "--tlp", "amber", "--text", "The fraud on Mrs Reiter", *GROUNDS[1:]))
    done(node("case", "add", "K-17", place.path("persons.csv", table.encode()), "--personal"))
    done(node("case", "add", "K-17", place.path("calls.txt", b"9:15, 0664 555 0177, four minutes"), "--file"))
    done(node("case", "add", "K-17", place.path("hearing.pdf", PDF), "--file"))
    done(node("case", "add", "K-17", "--value", HER_PHONE, "--value", HER_ACCOUNT, "--value", "stays.example"))
    done(node("case", "add", "K-17", "--text", "%s (born %s) came to the desk." % (VICTIM, HER_BIRTH)))
    done(node("case", "add", "K-17", "--text", "The caller had %s." % HER_PHONE))
    done(node("publish", place.path("persons.csv"), "--tlp", "amber", "--to", partner.name, *GROUNDS))
    answered(node, partner, HER_PHONE, "A prepaid card.")
    done(node("group", "create", "linden"))
    done(node("group", "add", "linden", partner.name))
    done(node("group", "task", "linden", "--text", "Visit " + VICTIM, "--for", partner.name))
    task = must(lambda: re.search("x-comity-task--[0-9a-f-]{36}", json.dumps(partner.feed())), 20, "the task arrives")[0]
    must(lambda: partner("group", "done", "linden", task, "--text", "She was in the garden.").code == 0, 20, "and is done")
    settle([node, partner])
    browser.open(node, CASE)
    browser.click("The caller had", "main tbody")
    browser.click("Correct", "main")
    browser.fill("Note", "The caller hung up.")
    browser.judge("note-correct")
    submit(browser, "Save")
    browser.sees("Before, it said")
    browser.click("Who read it")
    must(lambda: ["dora" in row for row in browser.texts(".readers tbody tr")].count(True) == 1, 20, "she read it", browser.text)
    browser.judge("record-readers")
    browser.click("this object")
    browser.sees("Before, it said")
    browser.open(node, CASE + "&tab=timeline")
    for kind, line in (("Request", "A prepaid card."), ("Publication", "to " + partner.name)):
        browser.click("File a request, publication or group here")
        browser.fill("What belongs", "%s: %s" % (kind, "%s, %s" % (node.name, VICTIM) if kind == "Publication" else partner.name))
        submit(browser, "File it")
        browser.sees(line)
    browser.go("Inbox")
    browser.sees("She was in the garden.")


def is_entry(browser, number):
    must(lambda: any(number in each for each in browser.texts("main .held .byline")), 20, number + " is an entry", browser.text)


def number_searched(browser):
    """A telephone or an account that a case holds as a value leads to its entry, a letter and the erasure."""
    for number in (HER_PHONE, HER_ACCOUNT):
        browser.fill("Person", number)
        browser.click("Search", "main")
        is_entry(browser, number)
        check(number in saved(browser, "Draft the letter"), "the letter has it")
        browser.click("Preview the erasure")
        must(lambda: number in "".join(browser.texts("dialog .goes")), 20, "and so has the preview", browser.text)
        browser.click("Cancel")


def all_erased(browser):
    """Returns the letter that was drafted before."""
    browser.fill("Person", "%s, %s" % (VICTIM, HER_BIRTH))
    browser.click("Search", "main")
    browser.sees("About the person's record or number", "earlier text of a record", "Whose is it?")
    for number in (HER_PHONE, HER_ACCOUNT):
        is_entry(browser, number)
    browser.click("What is not searched")
    browser.sees("Description of a case", "The fraud on Mrs Reiter", "four minutes", "Files that could not be searched (1)",
                 "the content of files that are pictures or unread")
    check("Person: Telephone" not in browser.text(), "a number is not called a person", browser.text)
    check_equal([each for each in browser.texts(".held .notice") if re.search("Telephone|IBAN", each)], [],
                "her own numbers are not taken for other persons' data")
    browser.judge("privacy-linked")
    letter = saved(browser, "Draft the letter")
    check(letter.index("four minutes") < letter.index("Not part of the answer") < letter.index("hearing.pdf"),
          "the letter has the passage of a text file, and leaves a PDF to the officer", letter)
    doubts = ["not the date of birth" in next(each for each in letter.split("<h2>") if words in each)
              for words in ("came to the desk", "Visit " + VICTIM)]
    check_equal(doubts, [False, True], "the letter doubts a bare name, and not one with her date of birth behind it", letter)
    for box in browser.all(".held input:not(:checked)"):
        browser.driver.execute_script("arguments[0].click()", box)
    browser.click("Preview the erasure")
    browser.fill("Reason", "DS-9")
    submit(browser, "Erase these")
    browser.sees("entries were erased at this node")
    return letter


def no_stale_line(browser, place, node):
    gone = "A filed publication is gone.", "A filed request is gone"
    browser.judge("privacy-erased")
    browser.go("Inbox")
    check("in the garden" not in browser.text(), "the result of her task has left the inbox", browser.text)
    browser.open(node, CASE)
    browser.sees("stays.example", "The caller hung up.")
    check_equal([each for each in (VICTIM, HER_PHONE, HER_ACCOUNT) if each in browser.text()], [], "her records are gone")
    tab(browser, "Timeline")
    browser.sees(*gone)
    kinds = browser.texts(".story > li > p > strong")
    check_equal([each for each in kinds if each in ("Ended", "Publication", "Request", "Answer")], ["Ended"] * 2,
                "the publication and the request have one line each, about their end", browser.text)
    browser.judge("case-erased")
    folder = exported(browser, place, earlier=True)
    check_equal([each for each in (VICTIM, HER_PHONE, HER_ACCOUNT, "Whose is it?", "prepaid", "Reiter", "four minutes", "hearing")
                 if each.encode() in unpacked(folder)], [], "the export has nothing of her, not even as an earlier text")
    browser.driver.get("file://" + folder + "/index.html")
    browser.sees("The caller hung up.")
    check_equal([browser.text().count(each) for each in (*gone, "Sent to", "such a person")], [1, 1, 0, 0],
                "it has the same two lines, and keeps nothing back", browser.text)


@story
def erased_whole(place):
    """A victim is erased with her numbers, and no page or export shows what is gone."""
    node, partner = agencies(place)
    browser = Browser()
    try:
        browser.enter(node, "dora", "officer", "--may", "privacy,records,cases,amend,case-export", "--groups", "*")
        traces(browser, place, node, partner)
        browser.go("Data protection")
        number_searched(browser)
        letter = all_erased(browser)
        settle([node, partner])
        no_stale_line(browser, place, node)
        check_equal(re.findall("(?:iban|phone):[+A-Z0-9]+", letter), [], "her letter has the numbers as people write them")
        check_equal(browser.wrong(), [], "the browser has nothing to complain about")
    finally:
        browser.close()


if __name__ == "__main__":
    main()
