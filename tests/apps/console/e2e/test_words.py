#!/usr/bin/python3
"""People's words: no page shows a STIX pattern, an id as a name, a type of the program, a command or a flag."""
import base64
import glob
import json
import os
import re
import sys
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser, answers_check  # noqa: E402
from lib import ROOT, check, check_equal, indicator, main, must, settle, story  # noqa: E402

JARGON = re.compile(r"\[[\w-]+:[\w.'-]+ (?:=|IN|LIKE|MATCHES) |[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|x-comity-|x-misp-"
                    r"|without a name|ohne Namen|\bcomity [a-z]+|(?<![\w-])--[a-z]|\blogin \d|\d{4}-\d\d-\d\dT\d\d:")
# A time of day that no zone follows.
ZONELESS = re.compile(r"\b\d\d:\d\d(?!\s(?:[AP]M\s)?(?:UTC|GMT|[A-Z]{2,4}T|ME))(?![:\d])")
GROUNDS = ("--personal", "--purpose", "fraud", "--legal-basis", "Art. 3", "--retain-until", "90d")
EBURY = os.path.join(ROOT, "..", "shared", "data", "misp", "eset-events", "windigo", "ebury.misp.json")
AGREEMENT = b"""agreement: Heron
parties: [self, police.example]
clauses: [{from: self, to: any, label_max: "TLP:AMBER", retention: 36h},
          {from: any, to: self, label_max: "TLP:AMBER", retention: 2d}]
"""
RIGHTS = "act,records,cases,amend,hold,pass-on,evidence,privacy,groups,pin,join,accounts,confirm,policy"


def jargon(text):
    return sorted({text[max(0, each.start() - 40):each.end() + 40] for each in JARGON.finditer(text)})


@story
def catalogues(place):
    """No text of any language has jargon. A key may: it can be the node's own word."""
    for path in glob.glob(os.path.join(ROOT, "node", "languages", "*.json")):
        with open(path, encoding="utf-8") as file:
            check_equal(jargon("\n".join(json.load(file).values())), [], os.path.basename(path) + " is in people's words")


def thing(kind, **more):
    return dict(type=kind, spec_version="2.1", id="%s--%s" % (kind, uuid.uuid4()), created="2024-01-01T00:00:00.000Z",
                modified="2024-01-01T00:00:00.000Z", **more)


def done(one, *words):
    result = one(*words)
    check_equal(result.code, 0, "comity " + " ".join(words[:2]), result)
    return result


def week(place, node, partner):
    """Objects without names, a case, a group with a task, a request, an alert, and a matter that needs an operator."""
    phone = thing("indicator", pattern="[x-misp-attribute:phone_number = '+31655501234']", pattern_type="stix",
                  valid_from="2024-01-01T00:00:00Z")
    old = indicator("old.example", valid_until="2099-01-01T00:00:00Z",  # without an end, so old a report would not block
                    **{key: "2020-01-01T00:00:00.000Z" for key in ("created", "modified", "valid_from", "last_seen")})
    malware = thing("malware", name="Nightjar", is_family=True)
    parts = [phone, old, malware, thing("relationship", relationship_type="indicates", source_ref=old["id"],
                                        target_ref=malware["id"]), thing("sighting", sighting_of_ref=old["id"]),
             thing("x-acme-thing"), thing("note", content="Seen twice.", object_refs=[malware["id"]])]
    report = thing("report", name="Nightjar returns", published="2024-01-01T00:00:00Z", object_refs=[each["id"] for each in parts])
    partner.publish_good([*parts, report], "TLP:GREEN", [node])
    if os.path.exists(EBURY):
        partner("publish", EBURY, "--tlp", "green", "--to", node.name)
    done(node, "case", "open", "K-17", "--tlp", "amber", *GROUNDS[1:])
    done(node, "case", "add", "K-17", place.path("phone.json", json.dumps(phone).encode()), "--personal")
    done(partner, "group", "create", "kestrel")
    done(partner, "group", "add", "kestrel", node.name)
    must(lambda: node("group", "join", "kestrel").code == 0, 20, "the agency joins a group")
    done(partner, "group", "task", "kestrel", "--text", "Seize the server", "--at", "2d")
    done(partner, "request", "send", "--to", node.name, "--kind", "context", "--about", "+31655501234", "--deadline", "3d",
         *GROUNDS)
    done(partner, "alert", "send", "--kind", "warning", "--text", "Clinics are next", "--tlp", "amber", "--to", node.name)
    done(node, "evidence", "hold", malware["id"], "--order", "12 St 7")
    settle([node, partner])


def read(page, node, address):
    """What the page shows, and the pages that it links to."""
    page.driver.execute_script("location.hash = arguments[0]", address)
    must(lambda: page.all("main:not([aria-busy]) h1") and not page.all("main .progress"), 30, address + " opens", page.text)
    # An object's own pattern stands under that heading, for analysts.
    page.driver.execute_script("""for (const name of document.querySelectorAll("dt"))
        if (name.textContent === "Pattern") name.parentElement.remove()""")
    text = page.text()
    if address == "#node":  # An operator's page gives the commands for what only the shell can do. It may redraw itself meanwhile.
        page.driver.execute_script("document.querySelectorAll('main code').forEach((each) => each.remove())")
        text = re.sub(r"(?m)^copy\n.*$", "", page.text())
    return text, page.driver.execute_script(
        "return [...document.querySelectorAll('a[href^=\"#\"]')].map((each) => each.getAttribute('href'))")


def refused(page, name, body):
    """The id, the values and the words that a page gets for this request's refusal."""
    return page.driver.execute_async_script("""const [name, body, done] = arguments;
        import("./act.js").then(({ request }) => request(name, body))
            .catch((error) => done([error.id, error.values, error.message]))""", name, body)


def read_text(page, text):
    """All that the page for sharing is told about this text."""
    return page.driver.execute_async_script("""const [text, done] = arguments;
        import("./ask.js").then(({ ask }) => ask("share", { text, step: "read", tlp: "TLP:GREEN" }))
            .then((answer) => done(JSON.stringify([answer.rows.map((row) => row.reason), answer.notes, answer.left_out])))""", text)


def refusals(page, node):
    check_equal(refused(page, "held release", {"number": 7}), ["held.unknown", {"entry": 7}, "There is no entry 7."],
                "a refusal has an id, values, and the console's words")
    check("there is no entry 7; `comity held` lists them" in str(node("held", "release", "7")), "the command line has its own")
    check_equal(refused(page, "matter acknowledge", {"name": "{id} --x"})[2], "No matter “{id} --x” is open.",
                "a user's text stays as it is")
    check_equal(refused(page, "no such request", {})[:2], ["general.not-found", {}], "any other refusal has a general id")
    said = read_text(page, "domain,valid_until\na.example,01/02/2091\n")
    check("could be two dates" in said and not jargon(said), "a file's reader names no option to a user", said)
    page.driver.execute_async_script("import('./forms.js').then(({ toast }) => arguments[0](toast(new Error('No PDF'))))")
    page.sees("No PDF")
    page.go("Dossiers")
    check("No PDF" not in page.text(), "an error ends with its page")


def hidden_group(page, node):
    check_equal(node("group", "create", "shrike", "--hidden").code, 0, "the agency makes a hidden group")
    read(page, node, "#notify")
    check_equal(page.texts("select[name=group] option")[-2:], ["kestrel", "None: only our constituents"],
                "which is not offered for notifications")
    check("shrike" not in page.text(), "nor named there")


def wrong_answers(page):
    """The check of answers, which every story has, finds each kind of mismatch in answers that are made up here."""
    page.wrong()
    real = set(page.mismatches)
    page.driver.execute_async_script("""const real = fetch, done = arguments[0];
        window.fetch = async () => Response.json({ documents: [{ text: 7, more: true }], done: [] });
        %s
        const asked = (request) => fetch("api/do", { body: new URLSearchParams({ request }) }).then((answer) => answer.json());
        Promise.all(["policy text", "made up"].map(asked)).then(done);
        window.fetch = real;""" % answers_check())
    page.wrong()
    found, page.mismatches = page.mismatches - real, real
    check_equal(sorted(found), ['request("made up"): declare its type in node/apps/console/types/',
                                'request("policy text").changed: missing, but declared as boolean',
                                'request("policy text").text: number, but declared as string'], "a wrong answer would be found")


def agencies(place):
    node, partner = place.mesh("cert.example", "police.example", start=False)
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    with open(os.path.join(node.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\nexits: {console: {own_records: yes}}\n")
    place.start(node, partner)
    must(lambda: web.listens(node), 30, "the console listens", node.log_tail)
    return node, partner


@story
def pages(place):
    """A user with every right follows the links, up to four of each kind."""
    node, partner = agencies(place)
    week(place, node, partner)
    page, seen, wrong = Browser(), {}, {}
    try:
        page.enter(node, "anna", "operator", "--may", RIGHTS, "--max-label", "amber+strict", "--groups", "*")
        queue = ["#feed", "#search?value=old.example", "#ledger?kind=all", "#ledger"]
        for address in queue:
            seen[address], links = read(page, node, address)
            wrong[address] = jargon(seen[address]) + ZONELESS.findall(seen[address])
            for link in links:
                kind = link.split("=")[0]
                if link != "#" and link not in queue and sum(each.split("=")[0] == kind for each in queue) < 4:
                    queue.append(link)
        check(len(seen) > 25, "she has seen %d pages" % len(seen), list(seen))
        check_equal({key: found for key, found in wrong.items() if found}, {}, "none has jargon, or a time without its zone")
        check("so they weigh little" in seen["#search?value=old.example"], "Block beside a low score is explained",
              seen["#search?value=old.example"])
        for sentence in ("police.example sent this agency: Alert Clinics are next", "police.example sent this agency: Request",
                         "The node's administrator asked to preserve evidence: Malware Nightjar"):
            check(sentence in seen["#ledger"], "the ledger says: " + sentence, seen["#ledger"])
        refusals(page, node)
        hidden_group(page, node)
        wrong_answers(page)
    finally:
        page.close()


def shows(page, node, address, *texts):
    read(page, node, address)
    page.sees(*texts)


def requests(page, node, partner):
    def ask(asker, asked, *options):
        sent = done(asker, "request", "send", "--to", asked.name, "--kind", "context", "--deadline", "3d", "--json", *options)
        settle([node, partner])
        return sent.value["id"]

    theirs = ask(partner, node, "--about", "a.example", "--handling", "H1", *GROUNDS)
    shows(page, node, "#requests?id=" + theirs,
          "H1: not as evidence without the provider's permission; personal data; only for fraud; legal basis: Art. 3; to be erased")
    page.click("No record")
    page.sees("That closes the request")
    page.click("Send")
    must(lambda: partner("request", "show", theirs, "--json").value.get("no_record"), 20, "the partner is told: no record")
    empty, refused_one = ask(node, partner, "--about", "b.example"), ask(node, partner, "--about", "c.example")
    done(partner, "request", "answer", empty, "--none")
    done(partner, "request", "refuse", refused_one, "--reason", "No record.")
    settle([node, partner])
    check_equal([each.get("no_record") for each in sorted(node("news", "--json").value["news"], key=lambda each: each["title"])],
                [True, None], "news tells that answer from a refusal in the same words")
    for asked, words in ((empty, "No record"), (refused_one, "No record.")):
        read(page, node, "#requests?id=" + asked)
        check_equal(page.texts(".message .words")[-1], words, "and so does the request's page")


def records(place, page, node):
    done(node, "case", "open", "K-17", "--tlp", "amber", *GROUNDS[1:])
    table = place.path("persons.csv", b"name,date of birth\nTimo Muster,2012-03-04\n")
    done(node, "case", "add", "K-17", table, "--role", "witness,minor")
    record = node("case", "show", "K-17", "--json").value["records"][0]
    check_equal((record["role"], record["roles"]), ("witness, minor", ["witness", "minor"]), "a record's roles are a list too")
    shows(page, node, "#cases?name=K-17&record=" + record["id"], "personal data; only for fraud; legal basis: Art. 3")
    check_equal(page.texts("main .badge.warn")[:2], ["Witness", "Minor"], "each has its badge")
    shows(page, node, "#search?value=Timo+Muster", "K-17")
    check_equal(page.texts(".known .badge.info"), ["Witness", "Minor"], "in Look up too")


def uploaded(page, question, file, **fields):
    """Why a form's file is refused."""
    content = base64.urlsafe_b64encode(file).decode().rstrip("=")
    return page.driver.execute_async_script("""const [question, fields, done] = arguments;
        import("./ask.js").then(({ ask }) => ask(question, fields)).then(JSON.stringify, (error) => error.message).then(done)""",
                                            question, dict(fields, content=content, tlp="TLP:AMBER"))


@story
def members(place):
    """Pages make their sentences of the members of answers, and take no sentence of the node apart."""
    node, partner = agencies(place)
    page = Browser()
    try:
        page.enter(node, "anna", "operator", "--may", RIGHTS, "--max-label", "amber+strict", "--groups", "*")
        requests(page, node, partner)
        records(place, page, node)
        seen = [indicator("seen.example"), indicator("seen-too.example")]
        node.publish_good(seen, "TLP:GREEN", [partner])
        done(node, "comment", "add", seen[0]["id"], "--text", "Seen twice")
        shows(page, node, "#dossier?id=" + seen[0]["id"], "Seen twice")
        check(page.texts(".message strong")[0].startswith("The "), "a comment names its author in words", page.text())
        ledger = read(page, node, "#ledger")[0]
        check(re.search(r"The .* published 2 objects", ledger), "the ledger counts what was published", ledger)
        check("the account of anna, by the " in ledger, "and says within a sentence who granted access", ledger)
        done(node, "group", "create", "kestrel")
        done(node, "notify", "load", "kestrel", place.path("routes.csv", b"192.0.2.0/24,cert.example\n"))
        for fields, cause in (({"zone": "Mars"}, "time zone Mars: write"), ({"columns": "Target=ip"}, "column Target: the table")):
            said = uploaded(page, "notify", b"ip,timestamp\n192.0.2.1,2024-01-01T00:00:00Z\n", group="kestrel", **fields)
            check(cause in said and not jargon(said), "a form's refusal names no option: " + cause, said)
        said = uploaded(page, "share", b"<!doctype html><html><body><p>K\xf6ln: evil.example</p></body></html>", name="report.html",
                        format="text", encoding="UTF-8", step="read")
        check("not UTF-8" in said and not jargon(said), "nor does the process that unpacks files", said)
        done(node, "agreement", "propose", place.path("agreement.yaml", AGREEMENT))
        read(page, node, "#node")
        page.click("Heron")
        page.sees("36 hours", "2 days")
    finally:
        page.close()


if __name__ == "__main__":
    main()
