#!/usr/bin/python3
"""An analyst's day in Chromium: share, correct, recall, report a sighting, ask and answer, alert, permit, release, export evidence.
Partners' texts and the analyst's own are hostile, and the command line checks what the console says."""
import datetime
import glob
import gzip
import json
import os
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import one_time_codes  # noqa: E402
import web  # noqa: E402
from browser import HOSTILE, PASSPHRASE, Asker, Browser, Keys  # noqa: E402
from lib import bundle, check, check_equal, indicator, main, must, note, story  # noqa: E402

ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../..")
EVENTS = os.path.join(os.environ.get("COMITY_SHARED", os.path.join(ROOT, "..", "shared")), "data", "misp", "eset-events")
MARKUP = HOSTILE[:HOSTILE.index(" [x]")]  # the part that a page shows as it is
VALUES = ["one.evil.example", "two.evil.example", "198.51.100.7", "http://three.evil.example/a?b=<c>", "typo.evil.example"]


def states(page, within="main"):
    """The first reach picture: each agency's state. "sent" turns into "received" whenever the nodes next compare their logs."""
    found = page.driver.execute_script(
        """const rows = document.querySelector(arguments[0] + " .reach")?.querySelectorAll("li") ?? [];
        return Object.fromEntries([...rows].map((row) => [row.dataset.agency, row.dataset.state]))""", within)
    return {agency: "sent" if state == "received" else state for agency, state in found.items()}


def shows(page, wanted, text, within="main"):
    must(lambda: states(page, within) == wanted, 30, text, lambda: (states(page, within), page.text()))


def send(page, text="Send"):
    must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "the dry run allows sending", page.text)
    page.click(text, ".sending")


def stored(node, value):
    found = node("search", value, "--json")
    return [each for each in found.values if "object" in each] if found.code == 0 else []


def sent_to(node, object_id, partners):
    return {each.name for each in partners if node("why", object_id, each.name, "--json").value["decisions"][0]["sent"] == "yes"}


def share(page, node, police, energy, press):
    """Open, paste, tick, send. The preview, the result and the command line name the same recipients."""
    page.go("Share")
    page.fill("Values", "\n".join(VALUES + ["left.evil.example", "wiki.ours.example", HOSTILE]))
    page.sees("What was read", "198.51.100.7", "refused", "One value is on a never-block list")
    page.click("Leave it out")
    page.sees("left out")
    page.click("left.evil.example", ".review")
    page.click(police.name, ".recipients")
    page.click(press.name, ".recipients")
    shows(page, {police.name: "blocked", press.name: "refused", energy.name: "unchosen"}, "the preview has a refusal")
    page.sees("goes to nobody")
    check_equal(len(page.all(".review label ~ small")), 2, "the review gives a shared reason once, beside the never-block list")
    dry = node("publish", "-", "--tlp", "amber", "--to", police.name + "," + press.name, "--dry-run", "--json",
               input=b"one.evil.example")
    check("reader.label" in dry.text, "which the command line's dry run has too", dry)
    check(not page.all(".sending button.main:enabled"), "nothing can be sent so")
    page.judge("share-refused")
    page.click(press.name, ".recipients")
    shows(page, {police.name: "planned", press.name: "unchosen", energy.name: "unchosen"}, "the preview follows the choice")
    send(page)
    page.sees("5 objects were sent")
    shows(page, {police.name: "sent"}, "the picture has the recipient")
    page.judge("share-sent")
    must(lambda: all(police.finds(value) for value in VALUES), 20, "the recipient has all five")
    check(not stored(police, "wiki.ours.example") and not police.finds("left.evil.example") and not energy.finds(VALUES[0]),
          "but not those left out, and nobody else has any")
    check_equal(sent_to(node, stored(node, VALUES[0])[0]["object"]["id"], (police, energy, press)), {police.name}, "`why` agrees")
    page.click("Open the publication")
    page.click(VALUES[0], "main tbody")
    shows(page, {police.name: "sent", press.name: "unsent", energy.name: "unsent"}, "one part's picture has the others too")
    page.click("Table", ".picture")
    rows = {cells[0]: (cells[1], cells[3]) for cells in page.driver.execute_script(
        "return [...document.querySelectorAll('.picture tbody tr')].map((row) => [...row.cells].map((cell) => cell.innerText))")}
    page.sees("reader.label")
    check_equal(rows, {police.name: ("yes", "yes"), energy.name: ("no", "yes"), press.name: ("no", "no")},
                "the table tells 'was sent' from 'may be sent'")


def steady_review(page, police):
    """A new answer replaces no tick box, and keeps the focus and the length of the list."""
    def answered():
        must(lambda: page.all(".sending:not([data-checking])"), 20, "the node has answered", page.text)

    page.go("Share")
    page.fill("Values", "\n".join("host-%d.evil.example" % number for number in range(102)))
    page.click("Show more", ".review")
    boxes = page.all(".review input")
    page.fill("Title", "Hosts")
    page.click(police.name, ".recipients")
    answered()
    page.click("host-101.", ".review")
    answered()
    page.sees("left out")
    check_equal(page.driver.execute_script(
        """const now = [...document.querySelectorAll(".review input")], last = now[101];
        return [now.slice(0, 102).every((box, at) => box === arguments[0][at]), last.checked, last === document.activeElement]""",
        boxes), [True, False, True], "the boxes are the first ones, and the last is unticked and has the focus")
    page.click("Discard", "main")


def share_prose_and_file(page, place, police):
    page.go("Share")
    page.fill("Values", "The actor phished staff last week.\nIts server was prose[.]evil[.]com at first.\nWe are still looking.")
    page.sees("running text", "prose.evil.com")
    events = sorted(glob.glob(os.path.join(EVENTS, "*", "*.json")), key=os.path.getsize)
    if not events:
        note("no real MISP event is dropped: ../shared/data is absent")
    chosen = events[0] if events else place.path("report.json", bundle([indicator("file.evil.example", name=HOSTILE)]))
    page.all("input[type=file]")[0].send_keys(os.path.abspath(chosen))
    page.fill(os.path.basename(chosen)[:20], "Read its values")
    page.click("Continue")
    page.sees("Remove the file")
    if events:
        page.click("Also send events that are not published in MISP")
    page.click(police.name, ".recipients")
    before = len(police.feed())
    send(page)
    page.sees("Share more")
    count = page.all("main h1")[0].text.split()[0]
    must(lambda: len(police.feed()) - before == (1 if count == "One" else int(count)), 20, "a file arrives whole", page.text)


def correct(page, node, police, energy):
    """Open, Correct, change, send."""
    page.open(node, "#sent?id=" + stored(node, VALUES[0])[0]["object"]["id"])
    page.sees(VALUES[0], "Who has this")
    page.click("Correct", "main")
    page.fill("Description", HOSTILE)
    page.fill("Reason", HOSTILE)
    page.judge("correct")
    page.click("Send the correction")
    must(lambda: [each["object"].get("description") for each in stored(police, VALUES[0])] == [HOSTILE], 20,
         "the new version arrives")
    page.open(node, "#sent?id=" + stored(node, "typo.evil.example")[0]["object"]["id"])
    page.sees("typo.evil.example")
    page.click("Correct", "main")
    page.fill("Value", "right.evil.example")
    page.fill("Reason", "a typing error")
    page.click("Send the correction")
    must(lambda: police.finds("right.evil.example") and not police.finds("typo.evil.example"), 20, "a wrong value is replaced")
    check(not energy.finds("right.evil.example"), "where it went, and nowhere else")


def stale_correction(page, node, police):
    """While the dialog is open, somebody else corrects the value."""
    made = stored(node, "right.evil.example")[0]["object"]["id"]
    page.open(node, "#sent?id=" + made)
    page.click("Correct", "main")
    page.fill("Confidence", "90")
    page.fill("Reason", "checked again")
    change = "pattern=[domain-name:value = 'third.evil.example']"
    check_equal(node("correct", made, "--reason", "still wrong", "--set", change).code, 0, "a colleague is first")
    page.click("Send the correction")
    page.sees("the object has changed since you opened it", "third.evil.example", "still wrong")
    check_equal(stored(node, "third.evil.example")[0]["object"].get("confidence"), None, "the late correction is refused")
    page.judge("correct-stale")
    page.wrong()  # the refusal is in the browser's log
    page.click("Send the correction")
    must(lambda: [each["object"].get("confidence") for each in stored(police, "third.evil.example")] == [90], 20,
         "sent again, it keeps the colleague's value", page.text)


def drafts(page, node, police):
    """A draft outlives another page and the end of the session, but not a logout."""
    def typed():
        return page.driver.execute_script("return document.querySelector('main textarea')?.value")

    def log_in():
        page.fill("Name", "anna")
        page.fill("Passphrase", PASSPHRASE)
        page.type(Keys.ENTER)
        page.ready()

    page.go("Share")
    page.fill("Values", "draft.evil.example")
    page.click(police.name, ".recipients")
    page.go("Inbox")
    page.driver.back()
    must(lambda: typed() == "draft.evil.example", 20, "the draft is there after Back", page.text)
    must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 20, "with its recipient", page.text)
    node("user", "end", "anna")
    # The button is gone already if one of the page's regular requests noticed the end first.
    page.driver.execute_script("document.querySelector('.sending button.main')?.click()")
    page.sees("was not carried out")
    check("draft.evil" not in page.driver.execute_script(
        "return document.documentElement.outerHTML + JSON.stringify([localStorage, sessionStorage, history.state, location.href])"),
        "the login page and the browser's storage have nothing of it")
    log_in()
    send(page)
    must(lambda: police.finds("draft.evil.example"), 20, "after the login it is sent", page.text)
    page.click("Share more")
    page.fill("Values", "secret.evil.example")
    page.click("anna", "header")
    page.click("Log out")
    must(lambda: page.all("input[type=password]"), 20, "she logs out", page.text)
    log_in()
    must(lambda: typed() == "", 20, "which discards a draft", page.text)
    page.wrong()  # the end of the session is in the browser's log


def permit_and_recall(page, node, police, energy, press):
    made = stored(node, VALUES[1])[0]["object"]["id"]
    check_equal(police("permission", "ask", made, "--to", energy.name, "--reason", HOSTILE).code, 0,
                "a partner wants to pass one on")
    must(lambda: node("permission", "list", "--json").value["permissions"], 20, "the request arrives")
    page.go("Requests")
    page.sees(MARKUP)
    page.judge("permission")
    page.click("Grant", "main")
    page.click("Grant", "dialog")
    page.sees("granted")
    must(lambda: police("share", made, "--to", energy.name).code == 0 and energy.finds(VALUES[1]), 20,
         "and does, with the permission")
    page.open(node, "#sent?id=" + made)
    shows(page, {police.name: "sent", energy.name: "passed", press.name: "unsent"}, "the reach shows who may have it so")
    police.stop()
    page.click("Recall", "main")
    page.fill("Reason", HOSTILE)
    page.judge("recall")
    page.click("Recall")
    must(lambda: states(page).get(police.name) == "not reached", 20, "an agency that is away has not erased it", page.text)
    page.go("Sent")
    page.sees("one agency has not answered", MARKUP, "to police.example")
    page.judge("sent")
    page.open(node, "#sent?id=" + made)
    police.start()
    must(lambda: states(page).get(police.name) == "erased", 30, "it has erased it once it is back", page.text)

    def receipts():
        rows = node("recall", "status", made, "--json").value["receipts"]
        return {each["agency"]: each["state"] for each in rows if each["agency"] != node.name}

    # The recall does not wait for a second-hand reader, so its receipt may come when the page has stopped asking.
    both = {police.name: "erased", energy.name: "erased"}
    must(lambda: receipts() == both, 30, "and so has the agency that it passed it on to", receipts)
    page.go("Sent")
    page.open(node, "#sent?id=" + made)
    shows(page, both, "the page shows what `recall status` says")
    page.judge("recalled")


def publication(page, node, police):
    """Values with a title become a report. Sent has one row for it, and a recall from its dossier takes its parts too."""
    values = ["wave-%d.evil.example" % number for number in range(4)]
    page.go("Share")
    page.fill("Values", "\n".join(values + ["unsent.evil.example"]))
    page.fill("Title", "Heron wave " + MARKUP)
    page.fill("Summary", "Four hosts of one **campaign**.")
    page.fill("Source", "https://vendor.example/heron")
    page.click("unsent.evil.example", ".review")
    page.click(police.name, ".recipients")
    page.sees("5 objects will be sent")
    page.judge("share-titled")
    send(page)
    must(lambda: police("show", "heron", "wave").code == 0, 20, "the partner gets a report", page.text)
    told = police("show", "heron", "wave", "--json").value
    check_equal((sorted(each["title"] for each in told["parts"] if each["section"] == "value"), told["missing"]), (values, 0),
                "which names what was sent, and nothing else")
    page.open(node, "#sent?words=wave-2.evil")
    page.sees("4 indicators", "to " + police.name)
    check_equal(len(page.all(".subjects > li")), 1, "Sent has one row for it")
    page.click("Heron wave", ".subjects")
    shows(page, {police.name: "sent"}, "with its readers")
    page.judge("publication")
    page.click("Read the report")
    page.sees("Four hosts of one campaign", "Indicators")
    page.click("Recall", "main")
    page.sees("All its 5 objects are recalled")
    page.fill("Reason", "the wrong agency")
    page.click("Recall")
    shows(page, {police.name: "erased"}, "the recipient erases it")
    check(not any(stored(police, value) for value in values), "with all its parts")
    page.judge("publication-recalled")


def evidence(page, node):
    page.open(node, "#sent?id=" + stored(node, VALUES[0])[0]["object"]["id"])
    page.sees(VALUES[0])
    must(lambda: page.all("main:not([aria-busy]) h1"), 20, "the object's page is there", page.text)
    saved = page.saved(lambda: page.click("Export evidence"))
    verified = subprocess.run(["/usr/bin/python3", "-B", os.path.join(ROOT, "deploy", "audit", "verify_evidence.py"), saved],
                              capture_output=True, text=True, check=False)
    check_equal(verified.returncode, 0, "and the auditor's tool accepts it", verified)


def request_of(node, request_id):
    return next((each for each in node("request", "list", "--json").value["requests"] if each["id"] == request_id), {})


def requests(page, node, police):
    def asked(text):
        made = police("request", "send", "--to", node.name, "--kind", "context", "--urgency", "urgent", "--about", MARKUP, "--text",
                      text,
                      "--json").value["id"]
        must(lambda: request_of(node, made), 20, "a request arrives")
        page.open(node, "#requests?id=" + made)
        page.sees(text[:12], MARKUP)
        return made

    made = asked("In words? " + MARKUP)
    page.judge("request")
    page.click("Answer in words")
    page.fill("Your answer", "Rented since October. " * 400)
    page.click("Send")
    page.sees("longer than 8,192 bytes")
    page.fill("Your answer", HOSTILE)
    page.click("Send")
    must(lambda: (request_of(police, made).get("state"), request_of(police, made)["reason"]) == ("answered", HOSTILE), 20,
         "words answer")
    made, long = asked("At length? " + MARKUP), "Rented since October. " * 30 + "Do NOT contact the provider."
    page.click("Answer in words")
    page.fill("Your answer", long)
    page.click("Send")
    must(lambda: not page.all("dialog") and long in page.text(), 20, "a long answer stands in the conversation", page.text)
    note, = must(lambda: request_of(police, made).get("objects"), 20, "it is an object")
    must(lambda: [each["object"]["description"] for each in police.feed() if each["object"]["id"] == note] == [long], 20,
         "which arrives whole")
    named, = [each["object"].get("x_comity_answers", "") for each in police.feed() if each["object"]["id"] == note]
    check(named.startswith("x-comity-request--" + made[:8]), "and names its request, with which it is erased")
    made = asked("Any record? " + HOSTILE)
    page.click("No record")
    page.click("I have read this")  # this agency has published the subject
    page.click("Send")
    must(lambda: request_of(police, made).get("reason") == "No record.", 20, "so does 'no record'")
    made = asked("With a file, please")
    page.click("Answer with indicators")
    page.fill("Values", "answer.evil.example")
    send(page, "Send as the answer")
    page.sees("The request is answered")
    must(lambda: request_of(police, made).get("objects") and police.finds("answer.evil.example"), 20, "and so do objects")

    page.go("Requests")
    page.click("New request")
    page.fill("Agency to ask", police.name)
    page.fill("About", HOSTILE)
    page.fill("Question", "q" * 2001)
    check_equal(page.driver.execute_script("return [...document.querySelectorAll('dialog :invalid:is(textarea)')]"
                                           ".map((each) => each.value.length)"), [2001], "a long text is not cut, and not sent")
    page.fill("Question", HOSTILE)
    page.judge("request-new")
    page.click("Send")
    must(lambda: [each for each in police("request", "list", "--json").value["requests"]
                  if each["direction"] == "asked of us" and each["text"] == each["about"] == HOSTILE], 20, "the analyst asks, too")
    page.go("Requests")
    page.sees("Waiting for a partner", "Closed", "No record")
    page.judge("requests")


def alerts(page, node, police, energy, press):
    check_equal(police("alert", "send", "--kind", "imminent-threat", "--tlp", "amber", "--to", node.name, "--text", HOSTILE,
                       "--about",
                       HOSTILE).code, 0, "a partner warns")
    must(lambda: node("matter", "list", "--kind", "alert", "--json").value["matters"], 20, "the alert arrives")
    page.go("Alerts")
    page.sees("Imminent threat", MARKUP, "U+202E")
    page.judge("alerts")
    page.click("Mark as seen")
    must(lambda: any(each["seen"] for each in police("alert", "status", "--json").value["receipts"]), 20,
         "its author learns it was seen")
    page.click("New alert")
    page.fill("Text", HOSTILE)
    page.click(police.name, ".recipients")
    page.click(energy.name, ".recipients")
    send(page, "Send the alert")
    shows(page, {police.name: "sent", energy.name: "sent", press.name: "unsent"}, "the analyst's alert is received")
    must(lambda: energy("alert", "show", page.driver.current_url.rpartition("=")[2]).code == 0, 20, "a person reads it")
    page.driver.refresh()
    shows(page, {police.name: "sent", energy.name: "seen", press.name: "unsent"}, "which the picture shows")
    page.sees("End the alert")


def flood(node, energy):
    now = datetime.datetime.now(datetime.timezone.utc)

    def dated(number, days):
        moment = (now - datetime.timedelta(days=days)).strftime("%Y-%m-%dT%H:%M:%S.000Z")
        return indicator("flood-%d.example" % number, created=moment, modified=moment)

    energy.publish_good([dated(number, 14 - number // 5) for number in range(50)], "TLP:GREEN", [node])
    must(lambda: node.finds("flood-49.example"), 20, "a partner's usual days arrive")
    energy.publish_good([dated(number, 0) for number in range(50, 412)], "TLP:GREEN", [node])
    must(lambda: node.finds("flood-411.example") and node("held", "--json").value["entries"], 20, "and then far more")


def quarantine(page, node, energy):
    flood(node, energy)
    page.go("Quarantine")
    page.sees("far more than ever before", "Download the list")
    listed = page.driver.execute_script("return [...document.querySelectorAll('.held-values li')].map((each) => each.textContent)")
    entry = node("held", "--json").value["entries"][0]
    check_equal((len(listed), listed), (entry["objects"], node("held", "show", str(entry["entry"])).text.split()),
                "every value is listed")
    page.judge("quarantine")
    page.click("Release", "main")
    page.click("Release")
    must(lambda: not page.all("dialog, .held-values"), 20, "nothing waits any more", page.text)
    check(listed[0] in node("export", "list", "--quiet").text, "released values block")


def sighting(page, node, police):
    """Look up, Report a sighting, Report."""
    theirs = indicator("theirs.evil.example", name=HOSTILE)
    police.publish_good([theirs], "TLP:GREEN", [node])
    must(lambda: node.finds("theirs.evil.example"), 20, "a partner reports a value")
    page.open(node, "#search?value=theirs.evil.example")
    page.click("Only police.example knows")
    page.sees("its author")
    page.judge("value")
    page.click("Report a sighting", "main")
    page.fill("How often", "3")
    page.click("Report")
    must(lambda: stored(police, "theirs.evil.example")[0]["sightings"]["seen"] == 3, 20, "and learns of the sighting")


def matters(page, node):
    """The inbox: a note on one matter. Another is an action of the operator who added the analyst, so she cannot confirm it."""
    node("group", "create", "nightfall")
    check_equal(node("group", "close", "nightfall").code, 3, "closing a group needs a second person")
    page.go("Inbox")
    page.click("Acknowledge", "main")
    page.fill("Note", MARKUP)
    page.click("Acknowledge")
    must(lambda: ("user anna",
                  MARKUP) in [(each["acknowledged_by"], each["note"]) for each in node("matter", "--json").value["matters"]],
         20, "a matter is acknowledged under her name")
    must(lambda: page.all("li.matter.seen"), 20, "the inbox is drawn anew", page.text)
    page.click("Confirm as second person")
    page.sees("Close the group nightfall")
    page.click("Confirm and carry out")
    page.sees("One of you two created or reset the account of the other")
    page.judge("second-person")
    page.click("Cancel")


def german(page, node):
    page.driver.execute_script("localStorage.setItem('language', 'de')")
    page.open(node, "#sent?id=" + stored(node, VALUES[0])[0]["object"]["id"])
    page.driver.refresh()
    page.sees("Wer hat das", "über der Grenze für diesen Partner", "Zurückrufen")
    page.judge("reach-german")


@story
def green_matters(place):
    """An analyst with the default rights gets the matters about TLP:GREEN objects that the command line lists."""
    node, police, energy = place.mesh("cert.example", "police.example", "energy.example", start=False)
    web.enable(node)
    place.start(node, police, energy)
    ours = indicator("ours.example")
    node.publish_good([ours], "TLP:GREEN", [police])
    must(lambda: police("permission", "ask", ours["id"], "--to", energy.name).code == 0, 20, "a partner wants to pass an object on")
    flood(node, energy)
    wanted = lambda matters: sorted((each["kind"], each["id"]) for each in matters if each.get("kind") in ("held", "permission"))
    listed = lambda: wanted(node("matter", "--json").value["matters"])
    must(lambda: len(listed()) == 2 and web.listens(node), 20, "both are matters", listed)
    check_equal(wanted(Asker(node).enter("anna", "analyst")("matters")[1]), listed(), "in the console too")


@story
def flagged(place):
    """A warninglist flags many values of a partner. The inbox has one matter, and the quarantine one table."""
    node, police = place.mesh("cert.example", "police.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    names = ["%s-%d.example" % (kind, number) for kind in ("probe", "mirror") for number in range(9)]
    os.makedirs(os.path.join(node.dir, "lists", "known"))
    with open(os.path.join(node.dir, "lists", "known", "list.json"), "w") as file:
        json.dump({"name": "Known hosts", "description": "Hosts", "version": 1, "type": "hostname", "list": names,
                   "matching_attributes": ["domain", "hostname"]}, file)
    with open(os.path.join(node.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\nnever_block: {warninglists: %s/lists, flag: all}\n" % node.dir)
    place.start(node, police)
    police.publish_good([indicator(name) for name in names], "TLP:GREEN", [node])
    states = lambda: sorted((each["state"], each["value"]) for each in node("held", "--json").value["entries"])
    must(lambda: len(states()) == 18 and web.listens(node), 20, "each value is an entry", states)
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "decide")
        page.sees("18 entries of the quarantine")
        check_equal((len(page.all("li.matter")), page.texts("[data-page=quarantine] .count")), (1, ["18"]), "they are one matter")
        page.go("Quarantine")
        page.sees(*names)
        page.judge("quarantine-values")
        page.fill("Value contains", "mirror")
        page.click("Refuse all 9")
        page.click("Refuse")
        page.sees("probe-0.example")
        page.all(".held input")[0].click()
        ticked = page.texts(".held a.value")[0]
        page.click("Release the ticked one")
        page.click("Release")
        page.sees("Release all 8")
        check_equal([each for each in states() if each[0] != "released"],
                    sorted(("refused" if "mirror" in name else "waits", name) for name in names if name != ticked),
                    "a decision covers what is ticked, or else what the filter shows")
    finally:
        page.close()


@story
def day(place):
    """Four agencies; an analyst with the right to act at the first."""
    nodes = node, police, energy, press = place.mesh("cert.example", "police.example", "energy.example", "press.example",
                                                     start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    with open(os.path.join(node.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\ntwo_persons: [close]\nagencies:\n  press.example: {label_max: TLP:GREEN}\n")
    with open(os.path.join(node.dir, "never-block.txt"), "a") as file:
        file.write("wiki.ours.example\n")
    place.start(*nodes)
    must(lambda: web.listens(node), 20, "the web process listens", node.log_tail)
    page = Browser()
    try:
        page.enter(node, "anna", "analyst", "--may", "act,evidence,confirm", "--max-label", "amber+strict")
        steady_review(page, police)
        share(page, node, police, energy, press)
        share_prose_and_file(page, place, police)
        correct(page, node, police, energy)
        stale_correction(page, node, police)
        drafts(page, node, police)
        publication(page, node, police)
        evidence(page, node)
        requests(page, node, police)
        alerts(page, node, police, energy, press)
        quarantine(page, node, energy)
        permit_and_recall(page, node, police, energy, press)
        sighting(page, node, police)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
        matters(page, node)
        german(page, node)
        check(page.driver.title.endswith("Comity"), "no text has become a script", page.driver.title)
    finally:
        page.close()
    acts = {row["details"]["act"] for row in node("ledger", "show", "--json", "--kind",
                                                  "act").values if row["details"].get("by") == "user anna"}
    check({"publish", "recall", "permission grant", "request send", "request tell", "alert seen", "held release",
           "evidence export"} <= acts,
          "the ledger has each action under the analyst's name", acts)


@story
def guards(place):
    """Nothing is shared without a session, the right and a second factor, nor from another site's page."""
    node, partner = web.web_mesh(place, "cert.example", "police.example")
    fields = {"step": "send", "text": "evil.example", "tlp": "green", "to": partner.name}
    check_equal(Asker(node)("share", **fields)[0], 401, "a stranger cannot share")
    anna = Asker(node).enter("anna", "operator")
    check_equal(anna("share", **fields)[1].get("error"), "ERR_DENIED", "nor can an operator without the right")
    check_equal(anna("do", request="status")[1].get("error"), "ERR_DENIED", "the command line's other requests are closed")
    check_equal(anna("do", request="recall", body="{\"ids\": 7}")[0], 400, "and a wrong body is named as such")
    check_equal([anna("do", request=name)[0] for name in ("factor enrol", "own passphrase")], [404, 404],
                "credentials change only by their own routes")
    longest = json.dumps({"name": "a" * (1200 * 1024 - 20)})
    check_equal([anna("do", request="dossier value", body=longest)[1].get("error"), anna("self")[1].get("name")],
                ["ERR_TOO_BIG", "anna"], "an answer that is too long is an error, and the node goes on")
    node("user", "change", "anna", "--may", "share")
    check_equal(anna("share", **fields)[1].get("error"), "ERR_PASSPHRASE", "the right needs a second factor")
    one_time_codes.enrol(anna)

    def status(**headers):
        headers.update({"Comity-Console": "1", "Cookie": "; ".join("%s=%s" % each for each in anna.cookies.items())})
        anna.connection.request("POST", "/console/api/do", "request=reach+partners", headers)
        response = anna.connection.getresponse()
        response.read()
        return response.status

    own = "https://127.0.0.1:%d" % node.web_port
    check_equal([status(**{"Sec-Fetch-Site": site}) for site in ("cross-site", "same-site", "same-origin")], [403, 403, 200],
                "a browser's word on the site decides")
    check_equal([status(Origin=origin) for origin in ("https://other.example", "null", own + ".other.example", own)],
                [403, 403, 403, 200],
                "or else its word on the origin")
    many = "".join("host-%d.example\n" % number for number in range(20001))
    check_equal(anna("share", **dict(fields, text=many))[1].get("error"), "ERR_TOO_BIG", "too many objects are refused")
    check(not node.finds("evil.example") and not node.finds("host-0.example"), "nothing was published so far")
    answer = anna("share", **fields)[1]
    check_equal((answer["accepted"], [each["name"] for each in answer["recipients"]]), (1, [partner.name]), "now it is",
                json.dumps(answer))


@story
def doors(place):
    """A file, a packed pipe and the console make the same of a text: the same values under the same label, and the same account."""
    node, partner = web.web_mesh(place, "cert.example", "police.example")
    anna = Asker(node).enter("anna", "operator")
    node("user", "change", "anna", "--may", "share")
    one_time_codes.enrol(anna)

    def command(path, data=None):
        return node("publish", path, "--tlp", "green", "--to", partner.name, "--json", input=data).value

    def table(text, prose):
        return node("extract", "-", input=text.encode()).out if prose else text.encode()

    ways = {"file": lambda text, prose: command(place.path("input", table(text, prose))),
            "pipe": lambda text, prose: command("-", gzip.compress(table(text, prose))),
            "console": lambda text, prose: anna("share", step="send", text=text, tlp="green", to=partner.name,
                                                prose="y" * prose)[1]}
    # Text, whether it is prose; objects accepted, refused and left out; the label of the first.
    inputs = [("Dear all,\nwe saw DOOR-0[.]example last night.\nThis mail is TLP:AMBER.\n", True, (1, 0, 0, "TLP:AMBER")),
              ("DOOR-1.example\nnot a value\nTLP:AMBER\n", False, (1, 1, 0, "TLP:AMBER")),
              ("domain,ip,note\nDOOR-2.example,,a\nDOOR-2.example,,b\n,,c\n", False, (1, 0, 2, "TLP:GREEN")),
              ("[proxy]\nport = 80\nmode = strict\nDOOR-3.example\n", False, (0, 1, 0, None))]
    for door, way in ways.items():
        for number, (text, prose, wanted) in enumerate(inputs):
            answer = way(text.replace("DOOR", door), prose)
            label = next((each["tlp"] for each in stored(node, "%s-%d.example" % (door, number))), None)
            left_out = sum(each["count"] for each in answer.get("left_out", []))
            check_equal((answer["accepted"], answer["refused"], left_out, label), wanted, "input %d by %s" % (number, door), answer)
    node("case", "open", "K-7")
    read = node("case", "add", "K-7", "-", "--dry-run", "--json", input=inputs[2][0].encode()).value
    check_equal(read, {"added": 0, "known": 0, "refused": 0, "left_out": 2, "read": 1}, "a case reads the same")
    check(node("case", "find", "door-2.example").code != 0, "and its dry run adds nothing")


if __name__ == "__main__":
    main()
