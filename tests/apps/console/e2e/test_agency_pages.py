#!/usr/bin/python3
"""The agency's own pages in Chromium: one-time codes, tools, partners, groups, users, the ledger, and single sign-on."""
import functools
import http.server
import json
import os
import re
import signal
import subprocess
import sys
import threading
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))

from console import providers
import web
from browser import HOSTILE, PASSPHRASE, Asker, Browser
from lib import COMITY, check, check_equal, indicator, main, must, story
from one_time_codes import Phone

AUDITOR = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../..", "deploy", "audit", "verify_ledger.py")
MARKUP = HOSTILE.partition("<script")[0]


def handed(page):
    """The texts that the page offers for copying."""
    must(lambda: page.all(".handover pre"), 20, "the page hands something over", page.text)
    return [each.text for each in page.all(".handover pre")]


def refuses_hostile(page, label, good):
    page.fill(label, HOSTILE)
    check_equal(len(page.all("dialog input:invalid")), 1, "'%s' takes no hostile text" % label)
    page.fill(label, good)


def first_login(page, node):
    """Somebody with rights chooses a passphrase and puts off the codes."""
    page.driver.get(node("user", "add", "olga", "--role", "operator", "--tlp-max", "amber+strict", "--may",
                         "act,evidence,groups,pin,accounts", "--json").value["link"])
    page.sees("Comity", "agency.a", "Welcome, olga")
    page.fill("Passphrase", PASSPHRASE)
    page.fill("Repeat", PASSPHRASE)
    page.click("Set the passphrase")
    page.click("Cancel")
    page.ready()


def firewall(page, node):
    """Give a firewall a list: Tools, Connect a tool, its name, Make its token. The first action asks for a second factor."""
    page.go("Tools")
    page.sees("No tool reads from this node yet")
    page.click("Connect a tool")
    refuses_hostile(page, "Name", "edge")
    page.fill("Sees objects up to", "TLP:GREEN")
    page.judge("tools-connect")
    page.click("Make its token")
    phone = Phone(handed(page)[0])
    check_equal(node("token", "list", "--json").value, [], "nothing is done without a second factor")
    page.fill("Your passphrase", PASSPHRASE)
    page.fill("One-time code", HOSTILE[:6])
    page.click("Turn on")
    page.sees("The code is wrong")
    page.judge("enrol")
    page.fill("One-time code", phone.code())
    page.click("Turn on")
    page.sees("Enter this in edge", "none since the node's start")
    page.judge("tools-made")
    *lists, user, password = handed(page)
    tool = web.Web(node, user, password)
    path = re.sub("^https://[^/]*", "", lists[2])
    check_equal([line for line in tool(path).body.decode().split("\n") if line and line[0] != "#"], ["green.example"],
                "the firewall gets its list from the address on the page")
    page.click("What is left out")
    page.sees("One reported value is to be blocked", "its label or group is beyond the token", "its indicator is not valid yet")
    check("none since" not in page.text(), "the page knows of the fetch", page.text)
    page.judge("tools")
    page.click("Revoke")
    page.click("Revoke")
    page.sees("is revoked")
    check_equal(tool(path).status, 401, "a revoked token is refused")
    return phone


def invitation(page, place, node):
    """Invite a partner: Partners, Invite a partner, Make the code, Pin this agency."""
    guest = place.node("agency.d")
    page.click("Partners")
    page.click("Invite a partner")
    refuses_hostile(page, "Your name for the partner", "customs")
    page.fill("This node's address", HOSTILE)
    page.click("Make the code")
    page.sees("Give the address")
    page.fill("This node's address", "127.0.0.1:%d" % node.port)
    page.click("Make the code")
    code = handed(page)[0]
    page.judge("invite")
    joining = subprocess.Popen([COMITY, "join", code, "--yes", "--dir", guest.dir], stdout=subprocess.DEVNULL,
                               stderr=subprocess.PIPE)
    try:
        page.sees("An agency has used the code", "agency.d", guest.fingerprint())
        check(b"customs" not in node("trust", "list").out, "nothing is pinned before a person has seen who came")
        page.judge("invite-came")
        page.click("Trust this agency")
        page.sees("customs and this agency now trust each other")
        check_equal(joining.wait(30), 0, "the partner has joined", joining.stderr.read)
    finally:
        joining.kill()
    check(re.search(r"partner\s+customs.*user olga", node("grant", "list").text), "the pin is recorded under her name",
          lambda: node("grant", "list"))


def groups(page, node):
    page.go("Groups")
    page.click("Create a group")
    refuses_hostile(page, "Name", "nightfall")
    page.fill("Purpose", HOSTILE)
    page.click("agency.b")
    page.judge("group-create")
    page.click("Create", "dialog")
    page.sees(MARKUP, "U+202E", "agency.b")
    page.click("Add members")
    page.click("agency.c")
    page.click("Add")
    must(lambda: len(page.all("main tbody tr")) == 3, 20, "the group has three members", page.text)
    page.judge("group")
    check_equal(sorted(each["agency"] for each in node("group", "show", "nightfall", "--json").value["members"]),
                ["agency.a", "agency.b", "agency.c"], "as the command line says")
    node("group", "profile", "nightfall", "--name", MARKUP, "--email", "duty@a.example", "--networks", "192.0.2.0/24")
    page.open(node, "#search?value=192.0.2.7")
    page.sees("claim it", "192.0.2.0/24", "duty@a.example")
    page.open(node, "#groups?name=nightfall")
    page.sees("Last heard", "duty@a.example", MARKUP)
    page.judge("community")
    page.open(node, "#partners")
    page.sees("2 of 3 linked", "nightfall", "no link")
    check_equal(len(page.all(".mesh svg[role=img] line[class='']")), 2, "the mesh shows that two partners carry each other's data")
    page.judge("partners")


def users(page, node):
    page.go("Users")
    page.click("Add a user")
    refuses_hostile(page, "Name", "bert")
    page.click("More: role")
    page.fill("Role", "analyst")
    page.fill("Groups", HOSTILE)
    page.click("share and recall")
    page.click("Add and make a link")
    page.sees("only letters, digits")
    page.fill("Groups", "nightfall")
    page.judge("user-add")
    page.click("Add and make a link")
    check("#welcome/" in handed(page)[0], "the page has the new user's link")
    page.judge("users")
    bert, = [each for each in node("user", "list", "--json").value["users"] if each["name"] == "bert"]
    check_equal([bert[key] for key in ("role", "collections", "rights")], ["analyst", "all,group:nightfall", "share"],
                "and the node has the user")


def ledger(page, node):
    page.go("Ledger")
    page.sees("olga asked to add the user bert", "Access was granted: the account of bert, by olga")
    page.click("Verify")
    page.sees("intact")
    page.judge("ledger")
    page.fill("Partner", "agency.c")
    page.fill("Kind", "sent")
    page.click("Filter")
    page.sees("sent to agency.c")
    must(lambda: {"agency.c" in each for each in page.texts("main td > p")} == {True}, 20, "only rows about this partner are left",
         page.text)
    page.fill("Person", HOSTILE)
    page.click("Filter")
    page.sees("No row matches")
    page.open(node, "#ledger?by=olga&from=%s" % time.strftime("%Y-%m-%d"))
    page.sees("olga asked for a token for edge")
    carl = Asker(node).enter("carl", "officer")
    check_equal([carl("search", value="green[.]example")[0], carl("ledger", value="green.example")[0]], [200, 403],
                "an officer searches; to learn who did, the right to export evidence is needed")
    page.open(node, "#ledger?by=carl&value=GREEN.example")
    page.sees("carl searched")
    page.judge("ledger-value")
    page.open(node, "#ledger?by=carl&value=amber.example")
    page.sees("No row matches")
    page.open(node, "#ledger?to=2020-01-01")
    page.sees("No row matches")
    page.open(node, "#ledger")
    page.sees("olga")
    saved = page.saved(lambda: page.click("Export"))
    audit = subprocess.run([sys.executable, AUDITOR, saved, node.fingerprint()], capture_output=True, check=False)
    check_equal(audit.returncode, 0, "and the auditor's own tool accepts it", audit)


def log_out(page):
    page.all("details.who summary")[0].click()
    page.click("Log out", "details.who")
    page.sees("Log in with Agency login")


def again(page, node, phone):
    """She changes her passphrase, and logs in with it and a code."""
    page.open(node, "#account")
    page.click("Change the passphrase")
    page.fill("Your passphrase", PASSPHRASE)
    page.fill("New passphrase", HOSTILE)
    page.fill("Repeat", HOSTILE)
    page.click("Set the passphrase")
    page.sees("The passphrase is changed")
    page.judge("account")
    log_out(page)
    page.fill("Name", "olga")
    page.fill("Passphrase", HOSTILE)
    page.click("Log in", "form")
    page.fill("One-time code", phone.code())
    page.judge("login")
    page.click("Log in", "form")
    page.ready()


def german(page, node):
    page.driver.execute_script("localStorage.setItem('language', 'de')")
    page.driver.refresh()
    for name, text in (("partners", "Verlässlichkeit"), ("groups?name=nightfall", "Mitglieder"), ("tools", "Werkzeug anbinden"),
                       ("users", "Konto anlegen"), ("ledger", "meldete sich mit Einmalcode an"), ("account", "Zweiter Faktor")):
        page.open(node, "#" + name)
        page.sees(text)
        check_equal(re.findall(r"\b(?:agency\.(?![a-d]\b)|(?:tools|users|groups|ledger|partners|factor)\.)[a-z]\S*|\{\w+\}",
                               page.text()),
                    [], "%s has all its German words" % name)
        page.picture("de-" + name.partition("?")[0])
    page.driver.execute_script("localStorage.setItem('language', 'en')")
    page.driver.refresh()
    page.ready()


def sign_on(page, node, mock):
    """The provider is another site. An action that needs a fresh second factor visits it in a window of its own."""
    log_out(page)
    mock.claims = {"groups": ["chiefs"], "preferred_username": HOSTILE}
    page.click("Log in with Agency login")
    page.sees("Your account", "sso._img_src_x", "single sign-on")
    name, = [each["name"] for each in node("user", "list", "--json").value["users"] if each["factor"] == "provider"]
    node("user", "change", name, "--may", "accounts")
    page.driver.refresh()
    page.go("Tools")
    page.click("Connect a tool")
    page.fill("Tool", "Splunk")
    page.fill("Name", "siem")
    page.click("Make its token")
    mock.claims["amr"] = ["mfa"]
    page.click("Open the window")
    page.sees("Enter this in siem", "MISP API key")


@story
def agency(place):
    node, partner, other = place.mesh("agency.a", "agency.b", "agency.c", start=False)
    mock = providers.Mock(place)
    web.enable(node)
    providers.configure(place, node, mock)
    place.start(node, partner, other)
    must(lambda: web.listens(node), 20, "the web process listens", node.log_tail)
    partner.publish_good([indicator("green.example"), indicator("later.example", valid_from="2099-01-01T00:00:00Z")],
                         "TLP:GREEN", [node])
    partner.publish_good([indicator("amber.example")], "TLP:AMBER", [node])
    node.publish_good([indicator("own.example")], "TLP:AMBER", [other])
    node.finds("amber.example")
    page = Browser()
    try:
        first_login(page, node)
        phone = firewall(page, node)
        invitation(page, place, node)
        groups(page, node)
        users(page, node)
        ledger(page, node)
        again(page, node, phone)
        german(page, node)
        sign_on(page, node, mock)
        check(page.driver.title.endswith("Comity"), "no text has become a script", page.driver.title)
        check_equal([each for each in page.wrong() if each["source"] != "network"], [], "the browser complains of refusals only")
    finally:
        page.close()


@story
def joins(place):
    """Partners, Join by a code, Call the partner, Pin this agency. The inviting agency introduces a partner of its own."""
    host, other = place.node("host.example", relayed=False), place.node("other.example")
    host.trust(other)
    place.kills = True
    node = place.node("new.example")
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")
    place.start(host, node, link=False)
    must(lambda: web.listens(node), 20, "the web process listens", node.log_tail)
    spent = host("invite", "--json").value["code"]
    host("invite", "end")
    code = host("invite", "--introduce", "all", "--json").value["code"]
    anybody = Asker(node).enter("paul", "operator", "--may", "act,pin,accounts")
    check_equal(anybody("do", request="join", body=json.dumps({"code": code}))[0], 403, "joining is a right of its own")
    page = Browser()
    try:
        page.enter(node, "olga", "analyst", "--may", "join")
        page.go("Partners")
        page.click("Join by a code")
        page.fill("The code", code[:-1])
        page.click("Call the partner")
        page.sees("Check the code")
        page.fill("The code", spent)
        page.click("Call the partner")
        page.sees("no agency was trusted", "does not know this code")
        page.judge("join-failed")
        page.click("Join by a code")
        page.fill("The code", "comity join " + code.lower())
        page.fill("Your name for the partner", "police")
        page.click("Call the partner")
        page.sees("This agency invites you", host.fingerprint(), other.fingerprint(), node.fingerprint())
        page.judge("join-review")
        olga = Asker(node, {each["name"]: each["value"] for each in page.driver.get_cookies()})
        wrong = json.dumps({"fingerprint": other.fingerprint()})
        check_equal(olga("do", request="join accept", body=wrong)[0], 404, "only the agency that was shown can be accepted")
        os.kill(node.pid_of("net"), signal.SIGKILL)
        page.click("Trust this agency")
        page.sees("Waiting for the partner")
        must(lambda: host("invite", "show", "--json").value["agreed"], 20, "the acceptance outlasts a broken connection", page.text)
        check("police" not in node("trust", "list").text, "nothing is pinned before the other side accepts")
        check_equal(host("invite", "accept", "--yes").code, 0, "it accepts")
        page.sees("police and this agency now trust each other", "One partner that it introduces", "other.example")
        check_equal([each for each in page.wrong() if each["source"] != "network"], [], "the browser complains of refusals only")
    finally:
        page.close()
    check(re.search(r"partner\s+police.*user olga", node("grant", "list").text), "the pin is recorded under her name",
          lambda: node("grant", "list"))
    check("introduced by police" in node("trust", "list").text, "the other one rests on the host's word",
          lambda: node("trust", "list"))
    host.publish_good([indicator("welcome.example")], "TLP:GREEN", [node])
    must(lambda: node.finds("welcome.example"), 30, "the new partner's objects arrive", node.log_tail)


@story
def fetched(place):
    """An officer sees a list that the node fetches."""
    node = place.node("cert.example")
    web.enable(node)
    web.start(place, node, link=False)
    place.path("drop.txt", b"one.example\ntwo.example\n")
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=place.dir)
    with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        added = node("fetch", "add", "drop", "http://127.0.0.1:%d/drop.txt" % server.server_port)
        server.shutdown()
    check_equal(added.code, 0, "an operator sets it", added)
    page = Browser()
    try:
        page.enter(node, "olga", "officer")
        page.go("Partners")
        page.sees("Fetched lists", "drop", "current", "this agency alone")
        page.judge("fetched")
    finally:
        page.close()


if __name__ == "__main__":
    main()
