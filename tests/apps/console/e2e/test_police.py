#!/usr/bin/python3
"""Police work in Chromium, without a shell. The command line checks what the console says."""
import base64
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, Asker, Browser  # noqa: E402
from console.caseworkers import GROUNDS, RECORDS, prepare, put, submit, tab  # noqa: E402
from lib import ROOT, check, check_equal, main, must, story  # noqa: E402


def case(page, node, police):
    """An officer opens a case, adds a person and a value, and offers it."""
    page.go("Cases")
    page.click("Open a case")
    for label, text in (("Name", "K-17"), ("Purpose", "fraud"), ("Legal basis", "Art. 3")):
        page.fill(label, text)
    page.driver.execute_script("document.querySelector('[name=until]').valueAsNumber = Date.now() + 90 * 86400e3")
    page.click("Open a case")
    page.click("Add a person")
    page.fill("Name", "Ilka Beispiel")
    page.driver.execute_script("document.querySelector('[name=date_of_birth]').value = '1981-02-17'")
    page.judge("case-person")
    page.click("Add")
    page.sees("Added: 1", "Beispiel")
    page.click("Add a person")
    page.fill("Name", "Timo Muster")
    page.click("Witness")
    page.click("Minor")
    page.click("Add")
    page.sees("Muster")
    check_equal([each["role"] for each in node("case", "find", "Timo Muster", "--json").value["records"]],
                ["witness, minor"], "the roles are in the record")
    page.click("Add values")
    page.fill("Values", "offered.example")
    page.click("Add")
    page.sees("offered.example")
    page.click("Partners", "[role=tablist]")
    page.click("Offer for hit/no-hit")
    page.click(police.name)
    page.click("Save")
    page.sees("Hit/no-hit with")
    page.judge("case-acts")
    check_equal([(each["case"], each["agency"], each["mode"]) for each in node("hit", "status", "--json").value["cases"]],
                [("K-17", police.name, "offered")], "`hit status` has the offer")


def files_send(place, node, police, record, grounds):
    """A photograph in three parts, a drawing with a script under a photograph's name, and a picture that claims to be vast."""
    with open(os.path.join(ROOT, "deploy", "demo", "portrait.png"), "rb") as file:
        portrait = file.read()
    files = {"face.png": portrait + bytes(300000), "vast.png": portrait[:16] + b"\0\1\0\0" * 2 + portrait[24:],
             "drawing.jpg": b"<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/>"}
    for name, content in files.items():
        sent = police("publish", place.path(name, content), "--file", "--linked-to", record, *grounds)
        check_equal(sent.code, 0, name + " is sent", sent)
    must(lambda: len(node.feed("--type", "relationship")) == len(files), 20, "the files arrive")
    return files["face.png"]


def photographs(page, node, content):
    page.sees("it is no JPEG or PNG picture", "64 megapixels")
    must(lambda: page.all(".photographs canvas"), 20, "the photograph is painted", page.text)
    check_equal([each.get_attribute("width") for each in page.all(".photographs canvas")], ["240"], "and nothing else")
    face = next(each["object"]["id"] for each in node.feed("--type", "file") if each["object"]["name"] == "face.png")
    check_equal(Asker(node).enter("gert", "reader", "--tlp-max", "green")("photograph", id=face), (200, {"state": "absent"}),
                "above a user's label it does not exist")
    reader = Asker(node).enter("rita", "reader")
    check_equal(reader("photograph", id=face, author="ministry.example")[1], {"state": "absent"}, "nor under another author")
    check(base64.b64decode(reader("photograph", id=face)[1]["content"]) == content, "a reader gets it whole")
    must(lambda: "user rita" in node("ledger", "subject", face).text, 20, "which the ledger records",
         lambda: node("ledger", "subject", face))


def person(page, place, node, police, ministry):
    """A partner's record of the same person, who is wanted. The officer places a hold, and passes it on with permission."""
    table = b"name,date_of_birth,phone,passport\nIlka Beispiel,1981-02-17,+43 664 555 0188,X7654321\n"
    grounds = ("--tlp", "amber", "--to", node.name, "--personal", "--purpose", "fraud", "--legal-basis", "Art. 3",
               "--retain-until", "90d")
    police("publish", "-", "--format", "csv", *grounds, input=table)
    must(lambda: node.finds("+436645550188"), 20, "a partner's record arrives")
    record = node("search", "+436645550188", "--json").values[0]["object"]["id"]
    check_equal(police("alert", "send", "--kind", "wanted", "--about", record, "--text", "May be armed", *grounds).code, 0,
                "with an alert")
    must(lambda: node("matter", "list", "--kind", "alert", "--json").value["matters"], 20, "which arrives too")
    portrait = files_send(place, node, police, record, grounds)
    page.open(node, "#search?value=%2B43+664+555+0188%0Aother.example")
    page.sees("Known values: 1 of 2", "Wanted person")
    page.open(node, "#alerts")
    page.sees("About: Ilka Beispiel", "legal basis: Art. 3")
    page.open(node, "#search?value=Ilka+Beispiel")
    page.sees("In names and texts", "Wanted person")
    page.click("Ilka Beispiel", "main .object")
    page.sees("Wanted person", "May be armed", "1981-02-17", "X7654321", "+436645550188", "K-17")
    check_equal(page.texts("main h1"), ["Ilka Beispiel"], "the page is headed by the name")
    photographs(page, node, portrait)
    page.judge("person")
    page.click("Place a legal hold")
    page.fill("The court's order", "12 St 7")
    page.click("Place a legal hold")
    must(lambda: record in node("evidence", "list").text, 20, "the hold is in force", page.text)
    page.sees("Under a legal hold")
    page.click("Pass on")
    page.sees("needs its author's permission")
    page.click("Send")
    must(lambda: police("permission", "grant", record).code == 0, 20, "the author is asked, and agrees", page.text)
    must(lambda: "granted" in node("permission", "list").text, 20, "which is known here")
    page.click("Pass on")
    page.click("Send")
    must(lambda: ministry.finds("+436645550188"), 20, "the third agency gets it", page.text)


def agreements(page, node, ministry):
    """A supervisor sets hit/no-hit up. The policy has no line on it."""
    def budgets():
        return {(each["agency"], each["kind"]): each["budget"] for each in node("hit", "status", "--json").value["budgets"]}

    page.enter(node, "chief", "supervision")
    page.click("Read and sign", "main")
    page.click("Sign", "main")
    page.fill("Domains", "300")
    page.judge("agreement-sign")
    page.click("Sign")
    must(lambda: budgets() == {("police.example", "domain"): 300}, 20, "the signature sets the budget", page.text)
    page.click("Propose an agreement")
    page.fill("Title", "Wanted persons")
    page.fill("Agency", ministry.name)
    check("Telephones" not in page.all("dialog")[0].text, "hit/no-hit is not allowed unasked")
    page.click("With hit/no-hit")
    page.fill("Telephones", "20")
    page.judge("agreement-propose")
    page.click("Sign and send")
    offered, = must(lambda: ministry("agreement", "list", "--json").value["agreements"], 20, "a proposal arrives", page.text)
    ministry("agreement", "sign", offered["id"])
    must(lambda: budgets().get((ministry.name, "phone")) == 20, 20, "its budgets count once both have signed")
    page.driver.refresh()
    page.click("Wanted persons", "main")
    page.sees("Telephones: 20")
    page.judge("agreements")
    page.click("End the agreement", "details[open]")
    page.click("End the agreement")
    must(lambda: len(budgets()) == 1, 20, "and end with it", page.text)
    page.driver.get("about:blank")


def community(page, node, police):
    """One button asks the group, and one drafts the request to the member that says yes. Neither needs the right to cases."""
    node("group", "create", "certs")
    node("group", "add", "certs", police.name)
    police("case", "open", "wren")
    police("case", "add", "wren", "--value", "seen-there.example")
    must(lambda: police("hit", "offer", "--to", "group:certs", "--cases", "wren").code == 0, 20, "a member offers")
    page.driver.get("about:blank")
    node("user", "change", "anna", "--may", "requests,ask")
    page.open(node, "#search?value=seen-there.example")
    page.click("Who has seen this?")
    page.sees("same value; TLP:AMBER")
    page.judge("question")
    page.click("Ask for more")
    page.click("Send")
    must(lambda: "seen-there.example" in [each["about"] for each in police("request", "list", "--json").value["requests"]], 20,
         "the request arrives", page.text)
    page.open(node, "#search?value=seen-there.example")
    page.sees("Members that have seen it")
    page.open(node, "#search?value=one.example%0Atwo.example")
    page.sees("asks about 2 values", "Left for this agency today")
    page.judge("lookup-budget")
    page.click("Known", "main .tools")
    must(lambda: "Who has seen this?" not in page.text(), 20, "only the values of the chosen tab are asked", page.text)
    page.open(node, "#search")
    page.click("Earlier questions")
    page.sees("certs")
    page.judge("questions")


@story
def hit(place):
    """Open, type, Ask: one partner knows the value. The hit leads to a request. Then a case, and a person."""
    node, police, ministry = place.mesh("cert.example", "police.example", "ministry.example", start=False)
    nodes = node, police
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    for one, line in ((node, ""), (police, "agencies: {%s: {hit_no_hit: yes}}\n" % node.name)):
        with open(os.path.join(one.dir, "policy.yaml"), "w") as file:
            file.write("version: 1\n%sexits: {console: {own_records: yes}}\n" % line)
    place.start(*nodes, ministry)
    terms = b"""agreement: Police
parties: [self, cert.example]
clauses: [{from: any, to: any, label_max: TLP:RED, reshare: with-permission}]
hit_no_hit: {kinds: [domain]}
"""
    check_equal(police("agreement", "propose", place.path("agreement.yaml", terms)).code, 0, "the partner proposes")
    for each in nodes:
        each("case", "open", "lark", "--tlp", "amber", "--purpose", "fraud", "--legal-basis", "Art. 3", "--retain-until", "90d")
    police("case", "add", "lark", "--value", "listed.example")
    must(lambda: web.listens(node) and "Police" in node("agreement", "list").text, 30, "which arrives", node.log_tail)
    page = Browser()
    try:
        agreements(page, node, ministry)
        must(lambda: police("hit", "offer", "lark", "--to", node.name).code == 0, 20, "the partner lists its case")
        must(lambda: node("hit", "ask", "lark", "other.example").code == 1, 30, "and answers", node.log_tail)
        page.enter(node, "anna", "analyst", "--may", "requests,records,cases,hold,pass-on,ask", "--groups", "*")
        page.go("Hits")
        page.fill("Values or persons", "listed.example\n" + HOSTILE)
        page.click("Ask", "main")
        page.sees("Value 2 cannot be asked")
        page.wrong()  # the refusal is in the browser's log
        page.fill("Values or persons", "listed.example")
        page.click("Ask", "main")
        page.sees("same value")
        page.judge("hit")
        check_equal([each["agency"] for each in node("hit", "found", "--json").value["hits"]], [police.name], "`hit found` agrees")
        page.click("Ask for more")
        page.click("Send")
        must(lambda: [each["about"] for each in police("request", "list", "--json").value["requests"]] == ["listed.example"], 20,
             "the drafted request arrives", page.text)
        case(page, node, police)
        person(page, place, node, police, ministry)
        community(page, node, police)
        page.go("Partners")
        page.sees("member")
        page.judge("partners")
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


def record_correct(page, record, label, value):
    page.driver.get(record)
    page.click("Correct", "main")
    put(page, label, value)
    submit(page, "Save")


def alert_send(page):
    """Returns the address of the alert's page."""
    must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "it may be sent", page.text)
    page.click("Send the alert", ".sending")
    page.sees("End the alert")
    return page.driver.current_url


def alert_begin(page, record, partner):
    page.driver.get(record)
    page.click("Send an alert", "main")
    page.fill("Text", "Armed")
    page.click(partner.name, ".recipients")


def alerts_end(page, first, second, partners):
    for address, words in ((first, "another of our alerts needs it"), (second, "Recall the record of Viktor Mustermann")):
        check(all(each.finds("P1234567") for each in partners), "the record stays while an alert needs it")
        page.driver.get(address)
        page.click("End the alert", "main")
        page.sees(words)
        if address == second:
            page.judge("alert-end")
        page.fill("Reason", "arrested")
        submit(page, "Recall")
        if address == first:
            page.driver.get(first.split("#")[0] + "#cases?name=K-14&tab=timeline")
            page.sees("A filed alert has ended.", "and 1 more")
            check_equal([each for each in page.texts(".story > li > p > strong") if each in ("Alert", "Publication")],
                        ["Alert"] * 2, "the timeline has both alerts still")
    must(lambda: not any(each.finds("P1234567") for each in partners), 20, "the record ends with the last alert")


@story
def wanted(place):
    """A wanted person's date of birth is wrong. The officer corrects it everywhere, alerts a second partner, and ends both."""
    north, south, west = nodes = place.mesh("north.example", "south.example", "west.example", start=False)
    for node in nodes:
        prepare(node, RECORDS + "agencies: {%s}\n" % ", ".join(
            "%s: {police: yes, hit_no_hit: yes}" % each.name for each in nodes if each is not node))
    place.start(*nodes)
    terms = b"""agreement: Police
parties: [self, south.example, west.example]
clauses: [{from: any, to: any, label_max: TLP:RED}]
hit_no_hit: {kinds: [person]}
"""
    agreement = north("agreement", "propose", place.path("agreement.yaml", terms), "--json").value["id"]
    for node in (south, west):
        must(lambda each=node: each("agreement", "sign", agreement).code == 0 and web.listens(north), 20, "all sign")
    for node, born in ((north, b"1984-12-03"), (south, b"1984-03-12")):
        node("case", "open", "K-14", "--tlp", "amber", *GROUNDS)
        node("case", "add", "K-14", place.path("person.csv", b"name,date_of_birth\nViktor Mustermann,%s\n" % born), "--personal")
    must(lambda: south("hit", "offer", "K-14", "--to", north.name).code == 0, 20, "the partner lists its case")
    must(lambda: north("hit", "ask", "K-14", "--to", south.name).code == 0, 30, "name and year hit", north.log_tail)
    question = north("hit", "found", "--json").value["hits"][0]["question"]
    page = Browser()
    try:
        page.enter(north, "olga", "officer", "--may", "act,records,cases,amend")
        page.open(north, "#cases?name=K-14&tab=timeline")
        page.sees("Person added")
        tab(page, "Records")
        page.sees("1984-12-03")
        page.judge("case-particulars")
        page.click("Viktor Mustermann", "main")
        page.sees("Send an alert")
        record = page.driver.current_url
        alert_begin(page, record, south)
        first = alert_send(page)
        record_correct(page, record, "Date of birth", "1984-03-12")
        page.sees("Partners have another version")
        page.judge("record-differs")
        page.click("Send the correction", "main")
        page.fill("Reason", "day and month were swapped")
        page.judge("person-correct")
        submit(page, "Send the correction")
        must(lambda: "1984-03-12" in str(south.feed("--type", "identity")), 20, "the partner has the right date")
        page.open(north, "#hits?id=" + question)
        page.sees("its answers went with it")
        alert_begin(page, record, west)
        must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "the corrected record may go", page.text)
        page.sees("2 objects will be sent")
        page.click("Discard")
        record_correct(page, record, "Passport", "P1234567")
        alert_begin(page, record, west)
        page.sees("Choose them too: south.example")
        check_equal(page.all(".sending button.main:enabled"), [], "the first partner must not lose the record")
        page.judge("alert-barred")
        page.click(south.name, ".recipients")
        second = alert_send(page)
        must(lambda: all("WANTED" in each("search", "P1234567").text for each in (south, west)), 20, "both find him")
        alerts_end(page, first, second, (south, west))

        south("alert", "send", "--kind", "wanted", "--about", "Timo Muster 1990-01-02", "--text", "Armed", "--tlp", "amber",
              "--to", north.name, *GROUNDS)
        west("request", "send", "--to", north.name, "--kind", "record-check", "--about", "Viktor Mustermann 1984-03-12",
             "--urgency", "immediate", "--tlp", "amber", "--purpose", "investigation", "--legal-basis", "order 19")
        must(lambda: north("request", "list", "--json").value["requests"], 20, "a request arrives")
        page.go("Inbox")
        page.sees("has seen: Wanted person", "Timo Muster, 1990-01-02: Armed", "immediate")
        page.go("Requests")
        page.sees("Answer with this record")
        page.judge("request-record")
        page.click("Answer with this record")
        page.click("Some of this was recalled")
        must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "it may be sent", page.text)
        page.all(".sending button.main")[0].click()
        must(lambda: west.finds("P1234567") and "answered" in west("request", "list").text, 20, "the record answers", page.text)
        got = west("search", "P1234567", "--json").text
        check("order 19" in got and "Art. 3" not in got, "under the request's legal basis, and without its case's", got)
        check_equal([each for each in page.wrong() if each["source"] != "network"], [], "no script has failed")
    finally:
        page.close()


if __name__ == "__main__":
    main()
