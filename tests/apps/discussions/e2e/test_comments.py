#!/usr/bin/python3
"""Two agencies talk about a report in Chromium, and a third learns nothing. News in the tab's title and by mail. A proposal at a
node of the last release."""
import json
import os
import shutil
import socketserver
import sys
import threading

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, Asker, Browser, Keys  # noqa: E402
from lib import ROOT, check, check_equal, indicator, main, must, note, settle, skip, story  # noqa: E402
from reading import oasis  # noqa: E402

TITLE = "Harbour phishing"
MARKUP = HOSTILE[:HOSTILE.index(" a\u202e")]  # the part that a page shows as it is
# Stands in for the browser's notices, which a headless one does not show, and makes the tab a hidden one.
HIDDEN = """window.notices = [];
    window.Notification = class extends EventTarget {
      static permission = "granted";
      static requestPermission = async () => "granted";
      constructor(title, more) { super(); notices.push([title, more.body]); }
    };
    document.hasFocus = () => false;
    Object.defineProperty(document, "hidden", { value: true });"""


def comments_at(node):
    return [each["object"] for each in node.feed() if each["object"]["type"] in ("note", "opinion")]


def news_at(node):
    """Without the news that a report, or a disputed part, has come, changed or gone."""
    usual = ("report", "changed", "recalled", "heeded")
    return [each for each in node("news", "--json").value["news"] if each["kind"] not in usual]


def id_of(node, value):
    return next(each["object"]["id"] for each in node("search", value, "--json").values if "object" in each)


def blocked(node):
    return node("export", "rpz", "--tlp-max", "amber").text


def do(asker, request, **body):
    return asker("do", request=request, body=json.dumps(body))


def stays_text(page):
    page.sees(MARKUP, "U+202E")
    check_equal(page.all("main img, main script, main a[href^=javascript]"), [], "the comment's markup is only text")
    check("taken" not in page.driver.title, "and has not run")


def write(page, *readers):
    page.go("Share")
    page.fill("Title", TITLE)
    page.fill("Values", "harbour-lgoin.example\nharbour-mail.example")
    page.click("Malware, actors")
    page.fill("Kind", "Malware")
    page.fill("Name", "Reedbed")
    page.click("Add", "main")
    page.sees("Reedbed")
    for each in readers:
        page.click(each.name, ".recipients")
    must(lambda: page.all(".sending:not([data-checking]) button.main:enabled"), 30, "the dry run allows sending", page.text)
    page.click("Send", ".sending")
    page.sees("Continue the report")


def dispute(page, author):
    page.click(TITLE, "main")
    page.click("Object", ".comments")
    page.fill("Wrong value", "harbour-lgoin")
    page.fill("Right value", "harbour-login[.]example")
    page.fill("Your words", HOSTILE)
    page.sees(author.name + " gets this, and learns from it that we have read the original")
    page.judge("comment-form")
    page.click("Send")
    page.sees("Proposes harbour-login.example in place of harbour-lgoin.example")
    page.click("Propose a value")
    page.fill("Value to add", "the other one")
    page.fill("Your words", "The same server has this name too.")
    page.click("Send")
    page.sees("telephone or @handle can be proposed.")
    check_equal([each["source"] for each in page.wrong()], ["network"], "the browser has logged only this refusal")
    page.fill("Value to add", "harbour-cdn.example")
    page.click("Send")
    page.sees("Proposes to add harbour-cdn.example")
    page.click("Comment", ".comments")
    page.fill("Your words", "Compare with case 17.")
    page.type(Keys.ESCAPE)
    must(lambda: not page.all("dialog[open]"), 20, "Escape closes the form", page.text)
    page.click("Comment", ".comments")
    page.fill("Recipient", "Only our agency")
    page.sees("No partner learns of it")
    check_equal(page.all("dialog textarea")[0].get_property("value"), "Compare with case 17.", "and the comment outlasts it")
    page.click("Send")
    page.sees("Compare with case 17.")
    stays_text(page)


def accept(page, reader):
    must(lambda: page.driver.title.startswith("(2) "), 40, "a hidden tab's title counts the news", lambda: page.driver.title)
    check_equal({tuple(each) for each in page.driver.execute_script("return notices")},
                {("Comity", "There is news in your inbox.")}, "the notice has no content")
    page.go("Inbox")
    page.sees(reader.name + " says that this should be harbour-login.example")
    stays_text(page)
    page.judge("inbox-news")
    page.click(TITLE, ".unread")
    page.sees("Proposes to add harbour-cdn.example")
    stays_text(page)
    must(lambda: page.driver.execute_script("return scrollY") > 0, 20, "the link from the news leads to the comments")
    check("case 17" not in page.text(), "the internal comment is not there")
    must(lambda: not page.driver.title.startswith("("), 20, "what was opened is read", lambda: page.driver.title)
    page.click("Accept", ".comments")
    page.click("Accept")
    page.sees("Proposed the correction to harbour-login.example")
    page.click("Reply", ".comments")
    page.sees(reader.name + " gets this")
    page.fill("Your words", "Thank you, our slip.")
    page.click("Send")
    page.sees("Thank you, our slip.")
    page.judge("comments")
    page.click("Accept", ".comments")
    page.click("Accept")
    must(lambda: len(page.all(".comments .badge.good")) == 2, 20, "both proposals are accepted", page.text)


def alert_and_request(page, node, partner):
    alert = partner("alert", "send", "--kind", "warning", "--tlp", "amber", "--to", node.name, "--text", "Warn the clinic.")
    asked = node("request", "send", "--to", partner.name, "--kind", "context", "--about", "harbour.example", "--json").value["id"]
    must(lambda: partner("request", "answer", asked, "--text", "A reseller.").code == 0, 20, "a request is answered", alert)
    settle([node, partner])
    page.go("Inbox")
    page.sees(partner.name + " has answered our request", "A reseller.")
    page.click("harbour.example", ".unread")
    page.click("Follow up")
    page.fill("Question", "Which reseller?")
    page.click("Send")
    page.sees("Follows up an earlier request", "Which reseller?")
    page.judge("follow-up")
    must(lambda: asked in [each.get("follows") for each in partner("request", "list", "--json").value["requests"]], 20, "it came")
    page.go("Alerts")
    page.click("Comments", "main")
    page.click("Comment", ".comments")
    page.fill("Your words", "Victim reached.")
    page.click("Send")
    page.sees("Victim reached.")
    must(lambda: [each["text"] for each in news_at(partner)] == ["Victim reached."], 20, "the alert's author has the reply")
    page.click("Take back")
    page.click("Take back")
    must(lambda: not news_at(partner) and "Victim reached." not in page.text(), 20, "it can be taken back", page.text)


def nothing_learned(asker, report, who):
    check_equal(asker("unread"), (200, {"more": False, "unread": []}), who + " has no count")
    check_equal(do(asker, "news list")[1]["documents"][0]["news"], [], "no news")
    status, listed = do(asker, "comment list", id=report)
    check(status == 404 or not any(listed["documents"][0].values()), "and no comment", listed)


@story
def conversation(place):
    """Write a report, dispute a value, accept the proposal, recall the whole."""
    cert, police, energy = nodes = place.mesh("cert.example", "police.example", "energy.example", start=False)
    for node in nodes:
        web.enable(node)
        web.configure(node, "web.second_factor", "optional")
    place.start(*nodes)
    must(lambda: all(web.listens(node) for node in nodes), 20, "the web processes listen")
    green, third = Asker(cert).enter("gerd", "analyst", "--max-label", "green"), Asker(energy).enter("erik", "analyst")
    page = Browser()
    try:
        page.enter(cert, "anna", "analyst", "--may", "act")
        write(page, police, energy)
        settle(nodes)
        report = cert("publication", "list", "--json").value["publications"][0]["cover"]
        do(third, "news read", all=True)
        today, status = green("today")[1]["now"], cert("status").code
        page.go("The week")
        page.driver.execute_script(HIDDEN)
        page.click("anna", "header")
        page.click("Notify me of news")
        first = page.driver.current_window_handle
        page.driver.switch_to.new_window("tab")
        page.enter(police, "paul", "analyst", "--may", "act")
        dispute(page, cert)
        settle(nodes)
        check("harbour-login" not in blocked(cert) + blocked(police), "the proposal blocks nothing")
        check_equal(cert("status").code, status, "news changes no exit code")
        if oasis.present():
            check_equal(oasis.errors(comments_at(police)), [], "the comments are valid STIX 2.1")
        else:
            note("the comments are not checked against OASIS's schemas: ../shared/data is absent")
        nothing_learned(green, report, "a user below the label")
        check_equal(green("today")[1]["now"], today, "nor do that user's totals change")
        nothing_learned(third, report, "a third reader")
        page.driver.switch_to.window(first)
        accept(page, police)
        must(lambda: all(each in blocked(energy) for each in ("harbour-login", "harbour-cdn")), 20, "every reader blocks both")
        check("harbour-lgoin" not in blocked(energy), "and no longer the wrong one")
        check_equal([(each["kind"], each["agency"]) for each in news_at(energy)], [("corrected", cert.name)], "it knows no more")
        check_equal((comments_at(energy), police.name in json.dumps(energy.feed())), ([], False), "and has nothing of the proposer")
        nothing_learned(green, report, "still, the user below the label")
        page.click("Recall", ".statements")
        page.fill("Reason", "The campaign is over.")
        page.click("Recall")
        must(lambda: not any(node.feed() or news_at(node) for node in nodes), 30, "no object, comment or news of one is left",
             lambda: [node.feed() for node in nodes])
        alert_and_request(page, cert, police)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


@story
def count_leaves_a_session_idle(place):
    """A hidden tab asks for its count all night."""
    node, = place.mesh("cert.example", start=False)
    web.enable(node)
    node.start()
    must(lambda: web.listens(node), 20, "the web process listens")
    asker = Asker(node).enter("anna", "reader")
    sessions = lambda: node("user", "sessions", "--json").value
    before = sessions()
    check_equal((asker("unread")[0], sessions()), (200, before), "the count for the tab's title is no activity")
    check(asker("today")[0] == 200 and sessions() != before, "a page is")


class Relay(socketserver.StreamRequestHandler):
    """As much of SMTP as curl needs."""

    def handle(self):
        self.wfile.write(b"220 relay\r\n")
        for line in self.rfile:
            if line.startswith(b"DATA"):
                self.wfile.write(b"354 go on\r\n")
                self.server.mails.append(b"".join(iter(self.rfile.readline, b".\r\n")).decode())
            self.wfile.write(b"221 bye\r\n" if line.startswith(b"QUIT") else b"250 ok\r\n")


@story
def mail_without_content(place):
    """The example hook mails once for an answer, also across a restart, and never for an object."""
    if not os.path.exists("/usr/bin/curl"):
        skip("curl is not here")
    cert, police = place.mesh("cert.example", "police.example", start=False)
    script = shutil.copy(os.path.join(ROOT, "deploy", "examples", "clients", "mail_news.sh"), place.dir)
    with socketserver.TCPServer(("127.0.0.1", 0), Relay) as relay:
        relay.mails = []
        threading.Thread(target=relay.serve_forever, daemon=True).start()
        with open(os.path.join(cert.dir, "hooks.yaml"), "w") as file:
            file.write("version: 1\nhooks:\n  mail:\n"
                       "    command: [%s, 'smtp://127.0.0.1:%d', comity@cert.example, duty@cert.example]\n"
                       "    max-label: TLP:AMBER\n    news: only\n    runs: [/usr/bin/curl, /usr/bin/cat, /usr/bin/date]\n"
                       "    network: yes\n" % (script, relay.server_address[1]))
        place.start(cert, police)
        police.publish_good([indicator("quiet.example")], "TLP:GREEN", [cert])
        asked = cert("request", "send", "--to", police.name, "--kind", "context", "--text", "Whose harbour?", "--json").value["id"]
        must(lambda: cert.finds("quiet.example") and police("request", "show", asked).code == 0, 20, "object and request arrive")
        check_equal((cert("hook", "run", "mail").code, relay.mails), (0, []), "they cause no mail")
        police("request", "answer", asked, "--text", "A reseller.")
        must(lambda: relay.mails, 30, "the answer does", cert.log_tail)
        cert("hook", "run", "mail")
        check(not any(word in relay.mails[0] for word in ("police", "harbour", "reseller", asked)), "without content", relay.mails)
        cert.stop()
        cert.start()
        must(lambda: cert("hook", "run", "mail").code == 0, 20, "the hook runs again")
        check_equal((len(relay.mails), len(news_at(cert))), (1, 1), "it mails once, and people still have the news")
        relay.shutdown()


if __name__ == "__main__":
    main()
