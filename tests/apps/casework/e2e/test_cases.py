#!/usr/bin/python3
"""A case as a workplace: records that are corrected and removed, files, an owner, what is filed under it, and a group's tasks."""
import json
import os
import re
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import one_time_codes  # noqa: E402
import web  # noqa: E402
from browser import HOSTILE, Asker, Browser  # noqa: E402
from console.caseworkers import GROUNDS, PDF, RECORDS, attach, control, day, downloaded, prepare, put, submit, tab  # noqa: E402
from lib import check, check_equal, main, must, story  # noqa: E402

REQUEST, PUBLICATION, GROUP = 1, 2, 3  # enum case_tie_kind


def agencies(place, policy=RECORDS):
    node, partner = place.mesh("police.example", "partner.example", start=False)
    prepare(node, policy)
    place.start(node, partner)
    must(lambda: web.listens(node), 30, "the console is there")
    node("case", "open", "K-17", "--tlp", "green", *GROUNDS)
    return node, partner


def user(node, name, rights, label="amber", groups="*"):
    return Asker(node).enter(name, "analyst", "--may", rights, "--tlp-max", label, "--groups", groups)


def do(asker, request, **body):
    """The documents of the reply, or the error's code."""
    answer = asker("do", request=request, body=json.dumps(body))[1]
    return answer.get("error") or answer["documents"]


def records(node):
    return {each["summary"]: each for each in node("case", "show", "K-17", "--json").value["records"]}


def id_of(node, value):
    return node("case", "find", value, "--json").value["records"][0]["id"]


def correct(asker, record, text, **more):
    return asker("records", case="K-17", tlp="TLP:GREEN", corrects=record, text=text, **more)[1]


@story
def amending(place):
    """Only the new right corrects and removes, within the user's label. What the form does not have stays."""
    node, _ = agencies(place)
    node("case", "add", "K-17", "--value", "Clara Example 1971-02-11", "--role", "victim", "--text", "Head nurse", "--tlp", "amber")
    node("case", "add", "K-17", "--value", "typo.example", "--tlp", "amber", "--handling", "H1")
    clara, typo = id_of(node, "Clara Example"), id_of(node, "typo.example")
    keeper, low = user(node, "kim", "act,records,cases"), user(node, "leo", "records,amend", "green")
    anna = user(node, "anna", "records,amend")
    for asker, error in ((keeper, "ERR_DENIED"), (low, "ERR_NOT_FOUND")):
        check_equal([do(asker, "case remove", name="K-17", note=typo), correct(asker, typo, "right.example").get("error")],
                    [error] * 2, "neither without the right, nor above the label")
    check_equal(do(low, "case record", name="K-17", note=clara), "ERR_NOT_FOUND", "where the record does not open either")

    table = "full_name,date_of_birth,phone,role\nClara Example,1971-11-02,+43 660 555 0123,%s\n"
    check_equal(correct(anna, clara, table % "witness", personal="yes"), {"id": clara}, "a person keeps the id")
    record, = do(anna, "case record", name="K-17", note=clara)
    check_equal({each["field"]: each["value"] for each in record["fields"]},
                {"full_name": "Clara Example", "date_of_birth": "1971-11-02", "phone": "+436605550123"}, "and has the new data")
    check_equal((record["role"], record["tlp"], json.loads(record["text"])["description"], "1971-02-11" in record["text"]),
                ("witness", "TLP:AMBER", "Head nurse", False), "with her label and description, and without the wrong date")
    check_equal(correct(anna, typo, "one.example\ntwo.example").get("error"), "ERR_FORMAT", "a correction is one record")
    right = correct(anna, typo, "right.example")["id"]
    found, = node("case", "find", "right.example", "--json").value["records"]
    check(found["id"] == right != typo and found["tlp"] == "TLP:AMBER" and "H1" in found["conditions"],
          "a value becomes a new record under the old label and conditions", found)
    check_equal(node("case", "find", "typo.example").code, 1, "and the wrong one is gone")
    back = correct(anna, correct(anna, right, "other.example")["id"], "right.example")["id"]
    check_equal([(each["by"], each["title"]) for each in do(anna, "case record", name="K-17", note=back)[0]["changes"]],
                [("user anna", name + ".example") for name in ("other", "right", "typo")], "its changes follow it to each new id")

    node("evidence", "hold", right, "--order", "12 St 7")
    check_equal(do(anna, "case remove", name="K-17", note=right), [{"name": "K-17", "removed": right}], "a record is removed")
    check(node("case", "find", "right.example").code == 1 and "right.example" in node("evidence", "export", right).text,
          "of which a legal hold keeps its copy")
    check("user anna" in node("ledger", "show").text, "the ledger names the user")


@story
def two_persons(place):
    """A removal and a correction wait. A user asks only about a record that she sees."""
    node, _ = agencies(place, RECORDS + "two_persons: [erase]\n")
    node("case", "add", "K-17", "--value", "one.example")
    node("case", "add", "K-17", "--value", "strict.example", "--tlp", "amber+strict")
    anna = user(node, "anna", "records,amend,confirm")
    one = id_of(node, "one.example")
    check_equal([do(anna, "case remove", name="K-17", note=id_of(node, "strict.example")),
                 do(anna, "case remove", name="K-17", note=one), correct(anna, one, "two.example").get("error")],
                ["ERR_NOT_FOUND", "ERR_UNCONFIRMED", "ERR_UNCONFIRMED"], "nothing is done yet")
    waiting = [each for each in node("matter", "list", "--json").value["matters"] if each["id"].startswith("signature-act-")]
    check_equal((len(waiting), len(records(node))), (2, 2), "two actions wait, and both records are there")
    one_time_codes.enrol(anna)
    check_equal(sorted(do(anna, "matter act", name=each["id"])[0]["text"] for each in waiting),
                ["one.example", "one.example → two.example"], "a second person can read what would change")


@story
def files(place):
    """A file is kept or sent as it is, under the label that the user gives, and whole or not at all."""
    node, partner = agencies(place, RECORDS + "agencies: {partner.example: {label_max: TLP:GREEN}}\n")
    anna, reader = user(node, "anna", "act,records,cases"), user(node, "rita", "records")
    large = os.urandom(6500000)  # in base64, more than any other request of the console may have
    for name, fields, content, error in (("no label", {"tlp": ""}, PDF, "ERR_RANGE"), ("no content", {}, b"", "ERR_RANGE"),
                                         ("a label above her own", {"tlp": "TLP:RED"}, PDF, "ERR_DENIED"),
                                         ("a recipient too", {"to": partner.name}, PDF, "ERR_FORMAT")):
        check_equal(attach(anna, content, case="K-17", **fields)[1].get("error"), error, "a file with %s is refused" % name)
    check_equal([attach(reader, PDF, **where)[0] for where in ({"case": "K-17"}, {"to": partner.name})], [403, 403],
                "so is a reader's")
    check_equal(records(node), {}, "and nothing is kept of these")
    kept = attach(anna, large, case="K-17", about="Ben Example")[1]["id"]
    node("get", kept, "--out", place.path("kept"))
    check(open(place.path("kept"), "rb").read() == large, "the command line gets the file from the case")
    check_equal(id_of(node, "Ben Example"), kept, "and finds it by its person")
    check_equal([(each["id"], each["by"]) for each in do(reader, "case timeline", name="K-17")], [(kept, "user anna")],
                "the timeline says who added it")

    check_equal(attach(anna, PDF, to=partner.name)[1].get("error"), "ERR_DENIED", "the policy applies to a file for a partner")
    check(not isinstance(do(anna, "publish commit"), list) or not node.feed(), "nothing of it waits for a commit")
    sent = attach(anna, PDF, to=partner.name, tlp="TLP:GREEN")[1]["id"]
    must(lambda: partner("get", sent, "--out", place.path("sent")).code == 0, 30, "under a label that it allows, the file arrives")
    check(open(place.path("sent"), "rb").read() == PDF, "as it is")
    check_equal([each["tlp"] for each in partner.feed()], ["TLP:GREEN"] * 4, "and nothing else does")


def file_all(node, partner, anna):
    """Files a request, a publication and a group under K-17, and gives the case to anna. Returns the request's id."""
    asked = node("request", "send", "--to", partner.name, "--kind", "context", "--text", "Whose is it?", "--json").value["id"]
    node.publish(b"sent.example", "amber", [partner])
    node("group", "create", "kestrel")
    published = must(node.feed, 20, "the publication is stored")[0]["object"]["id"]
    for kind, what in ((REQUEST, asked), (PUBLICATION, published), (GROUP, "kestrel")):
        check_equal(do(anna, "case tie", name="K-17", kind=kind, id=what), [], "%s is filed" % what[:9])
    check_equal(node("case", "assign", "K-17", "anna", "--json").value["owner"], "user anna", "anna owns the case")
    return asked


@story
def filing(place):
    """What is filed shows only to those who may see it, and no partner learns the case's name."""
    node, partner = agencies(place)
    anna, low = user(node, "anna", "act,records,cases"), user(node, "leo", "records,cases", "green", "-")
    user(node, "nina", "act")
    asked = file_all(node, partner, anna)
    check_equal([each["tie"] for each in do(anna, "case timeline", name="K-17")], ["group", "publication", "request"],
                "all three show")
    check_equal([do(each, "case having", name=asked)[0]["cases"] for each in (anna, low)], [[{"name": "K-17"}], []], "by label")
    check_equal(low("do", request="case timeline", body='{"name": "K-17"}')[1], {"documents": [], "done": [0, 0]},
                "a user below their label and outside the group gets neither rows nor a count")
    check_equal([do(low, "case tie", name="K-17", kind=kind, id=asked) for kind in (REQUEST, 0)], ["ERR_NOT_FOUND"] * 2,
                "and neither files them nor takes them out")
    check_equal([do(anna, "case assign", name="K-17", note=name) for name in ("nina", "nobody")], ["ERR_RANGE"] * 2,
                "an owner must be able to see the case")
    listed = must(lambda: partner("request", "list", "--json").value["requests"], 20, "the request arrives")
    check("K-17" not in json.dumps(listed + partner.feed()), "without the case's name")
    do(anna, "case tie", name="K-17", kind=0, id=asked)
    check_equal(len(do(anna, "case timeline", name="K-17")), 2, "it is taken out again")


def record_pages(page, place, node):
    node("case", "add", "K-17", "--value", "Clara Example 1971-02-11", "--role", "victim")
    node("case", "add", "K-17", "--value", "+43 660 555 0123")
    page.open(node, "#cases?name=K-17")
    page.click("Clara Example", "main")
    page.sees("Victim", "1971-02-11")
    page.click("Correct")
    put(page, "Date of birth", "1971-11-02")
    page.judge("record-correct")
    submit(page, "Save")
    page.sees("1971-11-02", "Victim")
    page.judge("record")
    page.click("", ".eyebrow")
    page.click("Telephone", "main tbody")
    page.click("Correct")
    page.fill("Telephone", "+43 660 555 0124")
    submit(page, "Save")
    page.sees("+436605550124", "Changed by anna", "+436605550123")
    page.click("Remove the record")
    submit(page, "Remove the record")
    tab(page, "Timeline")
    page.sees("Record corrected")
    page.click("Add a note")
    page.fill("Note", HOSTILE)
    submit(page, "Add")
    page.click("Open the record")
    page.click("Correct")
    page.fill("Note", "Called the clinic. " + HOSTILE)
    submit(page, "Save")
    page.sees("Changed by anna", "Before, it said:")
    page.click("", ".eyebrow")
    tab(page, "Timeline")
    page.sees("Changed by anna")
    page.click("Attach a file")
    control(page, "Files").send_keys(place.path("order.pdf", PDF))
    check_equal(page.texts("dialog select:invalid option:checked"), ["–"], "no label is chosen for the user")
    page.fill("Label of the files", "TLP:AMBER")
    page.judge("case-file")
    submit(page, "Add")
    check(downloaded(page, "order.pdf") == PDF, "the file comes back as it is")
    check_equal(len(records(node)), 3, "the case has the person, the note and the file")


def task_pages(page, node, partner):
    node("group", "create", "kestrel", "--tlp-max", "amber")
    node("group", "add", "kestrel", partner.name)
    must(lambda: partner("group", "join", "kestrel").code == 0, 30, "the partner joins a group")
    page.click("File a request, publication or group here")
    page.fill("What belongs", "Group: kestrel")
    submit(page, "File it")
    page.click("kestrel", ".story")
    page.click("Set a time of action")
    page.fill("What all members do", "All searches begin")
    put(page, "Time zone", "Europe/Lisbon")
    put(page, "Time of action", "2099-03-29T01:30")
    page.sees("The clocks change then")
    put(page, "Time zone", "Asia/Tehran")
    put(page, "Time of action", day(2) + "T08:45")
    page.judge("task-new")
    submit(page, "Send to the group")
    page.sees("06:15", "05:15 UTC")
    must(lambda: day(2) + "T05:15" in partner("group", "plan", "kestrel").text, 20, "the partner gets the same moment")
    partner("group", "task", "kestrel", "--for", node.name, "--text", "Seize the server " + HOSTILE, "--deadline", "3d")
    task = must(lambda: [each["object"]["id"] for each in node.feed() if "for_id" in each["object"]], 20, "a task arrives")[0]
    page.go("Alerts")
    page.sees("Task for " + node.name, "Deadline")
    page.judge("alerts-task")
    page.click("Mark as done")
    page.fill("Result", "Server seized")
    submit(page, "Mark as done")
    must(lambda: "done: " + task in partner("group", "plan", "kestrel").text, 20, "its author learns that it is done")
    page.open(node, "#groups?name=kestrel")
    page.sees("Done by " + node.name, "Server seized")
    page.judge("group-plan")


def refused_attachment(page, place, node, partner):
    tab(page, "Partners")
    page.click("Ask a partner")
    page.fill("Agency to ask", partner.name)
    page.fill("Question", "Whose is it?")
    control(page, "Files").send_keys(place.path("warrant.pdf", PDF))
    page.fill("Label of the files", "TLP:AMBER+STRICT")
    page.click("Send")
    page.sees("The request was sent, but")
    page.wrong()  # the refusal is in the browser's log
    page.fill("Label of the files", "TLP:GREEN")
    submit(page, "Send")
    asked, = must(lambda: partner("request", "list", "--json").value["requests"], 20, "one request arrives")
    must(lambda: partner("get", asked["attached"][0], "--out", place.path("got")).code == 0, 20, "and its file, at the second try")
    file, = partner.feed("--type", "file")
    check_equal((file["conditions"]["purposes"], "K-17" in json.dumps([asked, file])), (["investigation"], False),
                "under the case's purpose, without its name")
    check_equal(len(node("request", "list", "--json").value["requests"]), 1, "the request was not repeated")


def last_days(page, node, partner):
    """East and west of Greenwich, the last day is the one that was typed, on the page and at the command line."""
    for number, zone in enumerate(("America/Lima", "Asia/Tokyo")):
        page.driver.execute_cdp_cmd("Emulation.setTimezoneOverride", {"timezoneId": zone})
        page.open(node, "#cases")
        page.driver.refresh()
        page.click("Open a case", "main")
        page.fill("Name", "Z-%d" % number)
        put(page, "Kept until", "2097-12-31")
        submit(page, "Open a case")
        tab(page, "Details")
        must(lambda: re.search("31 Dec 2097|Dec 31, 2097", page.text()), 20, "the case has the day in " + zone, page.text)
        check("2097-12-31" in node("case", "show", "Z-%d" % number).text, "and the command line agrees")
    sent = node("request", "send", "--to", partner.name, "--kind", "context", "--about", "203.0.113.7", "--purpose", "fraud",
                "--retain-until", "2096-12-31T23:59:59Z", "--json")
    page.open(node, "#requests?id=" + sent.value["id"])
    must(lambda: re.search("31 Dec 2096|Dec 31, 2096", page.text()), 20, "so has a request", page.text)


@story
def pages(place):
    """In Chromium, whose clock is one hour ahead of UTC."""
    node, partner = agencies(place, RECORDS + "agencies: {partner.example: {label_max: TLP:AMBER}}\n")
    page = Browser()
    try:
        page.driver.execute_cdp_cmd("Emulation.setTimezoneOverride", {"timezoneId": "Africa/Lagos"})
        page.enter(node, "anna", "analyst", "--may", "act,records,cases,amend", "--groups", "*", "--tlp-max", "amber+strict")
        record_pages(page, place, node)
        refused_attachment(page, place, node, partner)
        task_pages(page, node, partner)
        page.open(node, "#cases?name=K-17")
        tab(page, "Details")
        page.click("Change the owner")
        submit(page, "Save")
        must(lambda: page.texts("main:not([aria-busy]) dd")[:1] == ["anna"], 20, "the tab stays", page.text)
        tab(page, "Timeline")
        page.sees("All searches begin", "Server seized", "Called the clinic")
        page.judge("case")
        check_equal(node("case", "list", "--json").value["cases"][0]["owner"], "user anna", "she has taken the case")
        last_days(page, node, partner)
        check_equal((page.wrong(), page.driver.title.count("taken")), ([], 0), "the browser has nothing to complain about")
    finally:
        page.close()


if __name__ == "__main__":
    main()
