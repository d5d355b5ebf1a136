#!/usr/bin/python3
"""From a foreign sender to a hospital without a node, and its answer all the way back: through a real mail server and Chromium."""
import email
import email.policy
import functools
import http.client
import http.server
import json
import os
import re
import shutil
import socket
import ssl
import sys
import threading
import time
import urllib.parse

from aiosmtpd.controller import Controller

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import Browser  # noqa: E402
from lib import ROOT, check, check_equal, free_port, main, must, story  # noqa: E402
from versions import Version, released  # noqa: E402

TABLE = ("name,networks,contact,language\n"
         "Harbour Clinic,45.10.0.0/24,it@clinic.example,\n"
         "Closed School,45.20.0.0/24,gone@school.example,de\n")


class Mailbox:
    """The mail server's handler. It knows no `gone`."""

    def __init__(self):
        self.mails, self.envelopes = [], []

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("gone@"):
            return "550 no such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        self.envelopes.append((envelope.mail_from, bool(session.ssl)))
        self.mails.append((envelope.rcpt_tos, email.message_from_bytes(envelope.content, policy=email.policy.default)))
        return "250 OK"


def serve(place, cert, relay_port, sender="notices@cert.example"):
    web.enable(cert)
    web.configure(cert, "web.second_factor", "optional")
    cert.portal_port = free_port()
    cert("config", "set", "constituents.listen", "127.0.0.1:%d" % cert.portal_port)
    cert("config", "set", "constituents.url", "https://localhost:%d" % cert.portal_port)
    script = shutil.copy(os.path.join(ROOT, "deploy", "examples", "clients", "mail_constituent.sh"), place.dir)
    with open(os.path.join(cert.dir, "hooks.yaml"), "w") as file:
        file.write("version: 1\nhooks:\n  constituents:\n    mail: [%s, 'smtp://127.0.0.1:%d', '%s']\n"
                   "    runs: [/usr/bin/curl, /usr/bin/cat, /usr/bin/date]\n    network: yes\n" % (script, relay_port, sender))


def community(place, relay_port):
    cert, abroad, older = nodes = (Version(place, "cert.example"), Version(place, "abroad.example"),
                                   Version(place, "older.example", released()))
    cert.trust(abroad, older)
    for sender in (abroad, older):
        sender.trust(cert)
    serve(place, cert, relay_port)
    place.start(*nodes, link=False)
    check_equal(cert("constituent", "load", place.path("list.csv", TABLE.encode())).code, 0, "the table is loaded")
    cert("group", "create", "teams")
    cert("group", "add", "teams", abroad.name, older.name)
    for sender in (abroad, older):
        must(lambda node=sender: node("group", "join", "teams").code == 0, 30, sender.name + " joins")
        sender("notify", "load", "teams", place.path("routes.csv", b"45.0.0.0/8,cert.example\n"))
    return nodes


def notify(place, sender, *addresses):
    rows = "timestamp,ip,port,cve\n" + "".join("2026-04-02T03:00:00Z,%s,443,cve-2031-4711\n" % each for each in addresses)
    done = sender("notify", place.path("scan.csv", rows.encode()), "--to", "group:teams", "--type", "vulnerable-system",
                  "--text", "From our own scanner", "--json")
    check_equal(done.code, 0, sender.name + " sends", str(done))
    return done.value["id"]


def answers(sender, notification):
    status = sender("notify", "status", notification, "--json").value
    return status["handled"], status["not_ours"]


def mailed(cert, mailbox):
    for _ in range(2):
        check_equal(cert("hook", "run", "constituents").code, 0, "the hook runs", cert.log_tail)
    check_equal([to for to, _ in mailbox.mails], [["it@clinic.example"]], "one mail, although another address is refused")
    mail = mailbox.mails[0][1]
    text = mail.get_content()
    check(mail["From"] == "notices@cert.example" and "Bitte öffnen Sie" in text and not mail.defects, "it is well formed", mail)
    check(not re.search(r"45\.10|CVE-|vulnerable|abroad", text), "and names no host, problem or sender", text)
    check("could not mail" in cert("matter", "list").text, "the refused one is a matter")
    return re.search(r"https://\S+", text)[0]


def fetch(cert, target, method="GET", body=None, **headers):
    connection = http.client.HTTPSConnection("127.0.0.1", cert.portal_port, timeout=30, context=ssl._create_unverified_context())
    try:
        connection.request(method, target, body, {name.replace("_", "-"): value for name, value in headers.items()})
        response = connection.getresponse()
        return response.status, response.headers, response.read().decode()
    finally:
        connection.close()


def bounds(cert, link):
    """What a visitor without a browser gets."""
    query = "?" + urllib.parse.urlsplit(link).query
    status, headers, table = fetch(cert, "/findings.csv" + query)
    check_equal((status, headers["Cache-Control"], headers["Referrer-Policy"]), (200, "no-store", "no-referrer"), "the table")
    check_equal(table.splitlines()[1], "2026-04-02T03:00:00Z,45.10.0.1,443,vulnerable,vulnerable-system,CVE-2031-4711,open",
                "has the same hosts")
    unknown = [fetch(cert, target)[::2] for target in ("/?link=" + "0" * 64, "/?link=%3Cb%3E", "/", "/console/", "/api/v1/status")]
    check(all(each == unknown[0] for each in unknown) and unknown[0][0] == 404, "all else gets one answer", unknown)
    bodies = "answer=fixed", "answer=fixed&note=hello", "h=1&answer=fixed"
    check_equal([fetch(cert, "/" + query, "POST", body)[0] for body in bodies],
                [303, 400, 400], "an answer has ticked hosts and nothing else")
    check_equal(fetch(cert, "/" + query, "POST", Content_Length="100000")[0], 413, "a large one is not read")
    check(429 in [fetch(cert, "/findings.csv" + query)[0] for _ in range(12)], "a link has a rate")
    time.sleep(2)  # the rate's time, which no condition shows without using it
    return unknown[0]


def restarted(cert):
    """A proxy can check the page's own certificate, and only a new name replaces it."""
    def certificate():
        context = ssl.create_default_context(cafile=os.path.join(cert.dir, "constituents.crt"))
        with context.wrap_socket(socket.create_connection(("127.0.0.1", cert.portal_port)), server_hostname=host) as secured:
            return secured.getpeercert(True)

    host = "localhost"
    first = certificate()
    for host in ("localhost", "hosts.cert.example"):
        cert.stop()
        cert("config", "set", "constituents.url", "https://" + host)
        cert.start()
        check_equal(must(lambda: listens(cert.portal_port) and certificate(), 20, "the page is back") == first, host == "localhost",
                    "the certificate lasts as long as the name")


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def tick(page, *hosts):
    for box in page.all("label"):
        if box.text.strip() in hosts:
            box.click()


def constituent_answers(page, link):
    page.driver.get(link)
    page.sees("Harbour Clinic", "45.10.0.1", "CVE-2031-4711", "Install the maker's update")
    check(not re.search(r"45\.20|abroad|scanner", page.driver.page_source), "without other hosts, the sender or its text")
    page.judge("portal")
    tick(page, "45.10.0.1", "45.10.0.3")
    page.click("We have fixed these")
    page.sees("noted these as fixed")
    page.click("Deutsch")
    page.sees("behoben", "Was zu tun ist")
    tick(page, "45.10.0.2")
    page.click("Diese gehören uns nicht")
    page.sees("Wir prüfen")
    check("45.10.0.2" not in page.text(), "a disowned host is hidden")


def officer_decides(page, cert):
    page.enter(cert, "anna", "analyst", "--may", "act,constituents", "--max-label", "amber+strict")
    page.open(cert, "#constituents")
    page.sees("45.10.0.2", "failed")
    page.judge("constituents")
    page.click("Confirm")
    page.click("Confirm", "dialog")
    must(lambda: "45.10.0.2" not in page.text(), 20, "the answer is decided", page.text)
    page.click("Harbour Clinic")
    page.fill("Sector", "Government")
    page.fill("Contact", "soc@clinic.example, on-call-at-night@clinic.example, head-of-operations@clinic.example")
    page.click("Save", "dialog")
    page.sees("soc@clinic.example")
    lines = "return [...document.querySelectorAll('td.constituent .foreign')].map((each) => each.getClientRects().length)"
    check_equal(set(page.driver.execute_script(lines)), {1}, "long claims and contacts do not break a name or sector")


@story
def there_and_back(place):
    mailbox = Mailbox()
    relay = Controller(mailbox, hostname="127.0.0.1", port=free_port(), server_hostname="relay.example")
    relay.start()
    page = None
    try:
        cert, abroad, older = community(place, relay.port)
        sent, sent_by_older = notify(place, abroad, "45.10.0.1", "45.10.0.2", "45.20.0.1"), notify(place, older, "45.10.0.3")
        must(lambda: len(cert("notify", "rows", "--json").value["rows"]) == 4, 30, "the rows arrive")
        link = mailed(cert, mailbox)
        refusal = bounds(cert, link)
        page = Browser()
        constituent_answers(page, link)
        must(lambda: (answers(abroad, sent), answers(older, sent_by_older)) == ((1, 0), (1, 0)), 30, "both senders see 'handled'")
        officer_decides(page, cert)
        must(lambda: answers(abroad, sent) == (1, 1), 30, "'not ours' follows a person's word")
        check_equal(fetch(cert, "/?" + urllib.parse.urlsplit(link).query)[::2], refusal, "the new contact has ended the link")
        secret = re.search(r"link=(\w+)", link)[1]
        check(not cert.contains(secret.encode()) and secret not in cert.log_tail(1000), "no file or log has it")
        wrong = page.wrong()
        check(wrong == [], "no page did anything wrong", wrong)
        restarted(cert)
    finally:
        relay.stop()
        if page:
            page.close()


def sources_fetched(place, cert):
    """A folder of advisories and a scan, from a web server."""
    today = time.strftime("%Y-%m-%dT00:00:00Z", time.gmtime())
    flaw = {"cve": "CVE-2031-4711", "product_status": {"known_affected": ["p"]},
            "first_known_exploitation_dates": [{"date": today, "exploitation_date": today}],
            "remediations": [{"category": "vendor_fix", "details": "Update to 11.1"}]}
    document = {"category": "csaf_security_advisory", "csaf_version": "2.1", "title": "Gate", "publisher": {"name": "Maker"},
                "tracking": {"id": "G-1", "status": "final", "initial_release_date": today, "current_release_date": today}}
    os.mkdir(os.path.join(place.dir, "site"))
    place.path("site/g-1.json", json.dumps({"document": document, "vulnerabilities": [flaw]}).encode())
    place.path("site/changes.csv", ('"g-1.json","%s"\n"old.json","2020-01-01T00:00:00Z"\n' % today).encode())
    place.path("site/scan.csv", ("timestamp,ip,port,cve\n%s,45.10.0.1,443,cve-2031-4711\n" % today).encode())
    files = functools.partial(http.server.SimpleHTTPRequestHandler, directory=os.path.join(place.dir, "site"))
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), files) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        site = "http://127.0.0.1:%d/" % server.server_port
        for words in (("maker", site + "changes.csv", "--tlp", "clear"),
                      ("scan", site + "scan.csv", "--notify", "--to", "self", "--type", "vulnerable-system")):
            added = cert("fetch", "add", *words)
            check_equal(added.code, 0, words[0] + " is fetched", str(added))
        must(lambda: "exploited" in cert("news").text, 40, "both facts make news", cert.log_tail)
        server.shutdown()


@story
def advice(place):
    cert, mailbox, tls = Version(place, "cert.example"), Mailbox(), ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    relay = Controller(mailbox, hostname="127.0.0.1", port=free_port(), server_hostname="relay.example", tls_context=tls)
    serve(place, cert, relay.port, "CERT Österreich <notices@cert.example>")
    abroad = Version(place, "abroad.example")
    cert.trust(abroad)
    abroad.trust(cert)
    place.start(cert, abroad, link=False)
    page = Browser()
    tls.load_cert_chain(os.path.join(cert.dir, "web.crt"), os.path.join(cert.dir, "web.key"))
    relay.start()
    try:
        cert("group", "create", "teams")
        cert("group", "add", "teams", abroad.name)
        must(lambda: abroad("group", "join", "teams").code == 0, 30, "a member joins")
        page.enter(cert, "anna", "analyst", "--may", "act,share,constituents,advise,tables", "--max-label", "amber+strict")
        page.open(cert, "#constituents")
        page.click("Load a table")
        must(lambda: page.all("dialog input[type=file]"), 20, "the dialog opens")[0].send_keys(place.path("t.csv", TABLE.encode()))
        page.sees("Added: 2", "45.10.0.0/24")
        page.click("Load", "dialog")
        must(lambda: not page.all("dialog[open]") and "Harbour Clinic" in page.text(), 20, "the table is loaded", page.text)
        sources_fetched(place, cert)
        page.open(cert, "#wave?problem=CVE-2031-4711")
        page.sees("Update to 11.1", "Open in the last scan")
        page.click("Publish our totals")
        page.click("Count", "dialog")
        page.click("Publish", "dialog")
        page.sees("Together", "under 5", "no figures")
        page.judge("wave-totals")
        page.click("Write to the affected")
        page.fill("Text", "Patch <b>Gate</b>\nToday, please.")
        page.click("Check, and count")
        page.sees("It goes to one constituent")
        page.click("Send", "dialog")
        page.sees("Correct the text")
        page.judge("advisory")
        mail = must(lambda: mailbox.mails, 30, "the mail goes at once", cert.log_tail)[0][1]
        check_equal((set(mailbox.envelopes), mail["From"].addresses[0].display_name),
                    ({("notices@cert.example", True)}, "CERT Österreich"), "with STARTTLS, and the sender's name")
        check("Gate" not in mail.as_string(), "it has the link, so not the text")
        page.driver.get(re.search(r"https://\S+", mail.get_content())[0])
        page.sees("Patch <b>Gate</b>", "45.10.0.1")
        page.judge("portal-alert")
        check("1 have opened" in cert("alert", "status").text, "the visit counts", cert("alert", "status").text)
        check_equal(page.wrong(), [], "no page did anything wrong")
    finally:
        relay.stop()
        page.close()


main()
