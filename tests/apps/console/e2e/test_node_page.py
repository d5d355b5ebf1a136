#!/usr/bin/python3
"""The pages "This node" and Users, the grid of hit/no-hit, a recall, the quarantine and an object's ledger, in Chromium."""
import datetime
import functools
import http.server
import os
import sys
import threading

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import web  # noqa: E402
from browser import HOSTILE, Asker, Browser  # noqa: E402
from lib import Node, check, check_equal, free_port, main, must, note, settle, story  # noqa: E402
from console.logins import at_another_login  # noqa: E402

AGREEMENT = b"""agreement: Fraud desk
parties: [self, police.example]
clauses: [{from: any, to: any, label_max: TLP:RED, reshare: with-permission}]
hit_no_hit: {kinds: [domain]}
until: 2099-01-01T00:00:00Z
on_end: policy
"""
# The numbers in a table of lists that stand on more than one line.
TORN = """const texts = document.createTreeWalker(document.querySelector("table:has(.origin)"), NodeFilter.SHOW_TEXT), torn = [];
while (texts.nextNode())
  for (const found of texts.currentNode.data.matchAll(/\\d[\\d.,]*\\d/g)) {
    const range = new Range();
    range.setStart(texts.currentNode, found.index);
    range.setEnd(texts.currentNode, found.index + found[0].length);
    if (new Set([...range.getClientRects()].map((box) => box.top)).size > 1) torn.push(found[0]);
  }
return torn;"""
OPERATOR = "--max-label", "amber+strict", "--may", "act,records,cases,pin,accounts,policy,suspend"


def console(node):
    web.enable(node)
    web.configure(node, "web.second_factor", "optional")


def policy(node, *partners):
    agencies = ", ".join("%s: {hit_no_hit: yes}" % each.name for each in partners)
    with open(os.path.join(node.dir, "policy.yaml"), "w") as file:
        file.write("# %s\nversion: 1\nagencies: {%s}\nexits: {console: {own_records: yes}}\n" % (HOSTILE[:40], agencies))


def agree(place, node, police):
    agreement = node("agreement", "propose", place.path("agreement.yaml", AGREEMENT), "--json").value["id"]
    must(lambda: police("agreement", "sign", agreement).code == 0, 20, "both sign")


def add_user(page, node):
    page.go("Users")
    page.click("Add a user")
    page.fill("Name", "ines")
    page.click("Investigates")
    page.sees("The account will lack what you may not do yourself", "correct and remove records", "shows the command")
    check("users.duties" not in page.text(), "each job says what it does")
    check("see own records" not in page.texts("dialog")[0], "the single rights are folded away")
    page.judge("user-jobs")
    for name, groups, refusal in (("Otto", "*", "a user of this name already"), ("ines", "typo", "knows no group typo")):
        page.fill("Name", name)
        page.fill("Groups", groups)
        page.click("Add and make a link")
        page.sees(refusal)
    page.fill("Groups", "*")
    page.click("Add and make a link")
    page.sees("#welcome/", "new rights wait", "comity user change ines --may ")
    check('"user change ines"' in node("matter", "list").text, "the other rights wait", lambda: node("matter", "list"))
    ines, = [each for each in node("user", "list", "--json").value["users"] if each["name"] == "ines"]
    check_equal((ines["role"], ines["rights"]), ("analyst", "records,share,requests,decide,cases"),
                "she has the rights that he may give")


def row_click(page, name, text):
    page.click(text, "tbody tr:nth-child(%d)" % (page.texts("tbody .name strong").index(name) + 1))


def stronger_user(page, node):
    """Dora has a right that Otto lacks. He locks or removes such a user alone, and resets her login with a second person."""
    node("user", "add", "emil", "--role", "officer", "--may", "privacy")
    dora = Asker(node).enter("dora", "officer", "--may", "privacy")
    page.driver.refresh()
    page.sees("dora")
    row_click(page, "dora", "Reset or lock")
    page.click("Lost device")
    page.click("Carry out")
    page.sees("a second person has to confirm it")
    page.judge("user-stronger")
    check_equal(dora("today")[0], 200, "until then she keeps her login")
    page.click("Lock:")
    page.click("Carry out")
    page.sees("cannot log in")
    check_equal(dora("today")[0], 401, "a lock ends her session")
    page.judge("users-locked")
    row_click(page, "emil", "Remove")
    page.click("Remove", "dialog")
    must(lambda: "emil" not in page.text(), 20, "he is removed", page.text)
    row_click(page, "otto", "Change")
    page.click("manage users")
    page.click("Save")
    page.sees("You would lock yourself out")
    page.click("Cancel")


def second_person(page, node):
    """The second person gets Dora's new link."""
    operator = at_another_login(node)
    if not operator:
        return note("no second person confirms: a second login cannot be had here")
    page.driver.get("about:blank")
    page.enter(operator, "clerk", "analyst", "--may", "confirm", "--max-label", "amber+strict")
    place = 1 + [index for index, text in enumerate(page.texts("li.matter[data-key^=signature]")) if "dora" in text][0]
    page.click("Confirm as second person", "li.matter:nth-child(%d of [data-key^=signature])" % place)
    page.sees("Reset the login of dora")
    page.click("Confirm and carry out")
    page.sees("Link for dora", "#welcome/")
    return page.judge("user-confirmed")


def private_addresses(page, node):
    page.open(node, "#search?value=10.1.2.3%0A192.168.7.7%0Anew.example%0Afd00::1")
    page.click("Share the unknown one")
    page.sees("What was read", "new.example")
    check_equal(page.all("main textarea")[0].get_attribute("value"), "new.example", "no private address is offered to partners")
    page.click("Discard")


def leaving(page, node):
    """A logout that does not reach the node says so. A used link leads to the login."""
    page.driver.execute_cdp_cmd("Network.enable", {})
    page.driver.execute_cdp_cmd("Network.setBlockedURLs", {"urls": ["*/api/logout"]})
    page.all("details.who summary")[0].click()
    page.click("Log out", "details.who")
    page.sees("You are still logged in")
    page.judge("logout-failed")
    page.driver.execute_cdp_cmd("Network.setBlockedURLs", {"urls": []})
    page.click("Log out", "details.who")
    page.sees("Passphrase")
    link = node("user", "add", "once", "--role", "reader", "--json").value["link"]
    Asker(node)("passphrase", link=link.rsplit("/", 1)[1], passphrase=HOSTILE)
    page.driver.get(link)
    page.sees("Have you set your passphrase")
    page.judge("welcome-used")
    page.click("Have you set your passphrase")
    must(lambda: page.all("input[name=name]:not([hidden])"), 20, "the login is there", page.text)


def retry(page, place, node):
    drop = place.path("drop.txt", b"one.example\n")
    os.utime(drop, (1e9, 1e9))  # the server tells a change by whole seconds
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=place.dir)
    with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        check_equal(node("fetch", "add", "drop", "http://127.0.0.1:%d/drop.txt" % server.server_port).code, 0, "a list is set")
        os.remove(drop)
        node("fetch", "now", "drop")
        must(lambda: node("fetch", "list", "--json").value["lists"][0]["state"] == "failing", 20, "it fails")
        page.go("This node")
        page.sees("Try again", "This node has no backup", "The list drop could not be fetched", "%d/…" % server.server_port)
        check("No fault is known" not in page.text(), "the node is not called well")
        page.judge("node-new")
        for width in (390, 900, 1280):
            page.size(width)
            check_equal(page.driver.execute_script(TORN), [], "at %d pixels no line ends inside a number" % width)
        place.path("drop.txt", b"one.example\ntwo.example\n")
        page.click("Try again")
        must(lambda: node("fetch", "list", "--json").value["lists"][0]["objects"] == 2, 40, "the button fetches it again")
        must(lambda: "current" in page.texts("main .badge"), 20, "and the page says so", page.text)
        server.shutdown()


def only_partner(page, place, node):
    """With one partner, there is nobody through whom it could be reached."""
    def state():
        page.go("Inbox")
        page.go("Partners")
        return page.texts(".partners .head .badge")

    partner = place.node("police.example")
    node.trust(partner)
    check_equal(state(), ["no link yet"], "a new partner whose node is off has no link")
    page.judge("partners-new")
    partner.trust(node)
    partner.start()
    seen = []
    must(lambda: seen.extend(state()) or "linked" in seen, 45, "then it is linked", page.text)
    check("reached through others" not in seen, "and never reached through others", seen)


@story
def first_day(place):
    """A new node shows its first steps, and offers no form that its policy would refuse."""
    node = place.node("cert.example")
    console(node)
    web.start(place, node, link=False)
    page = Browser()
    try:
        page.enter(node, "otto", "operator", *OPERATOR)
        page.click("First steps", "main")
        page.sees("Set up backups", "Invite an agency", "There is no policy file", "Version", "in use")
        page.go("Cases")
        page.sees("keeps cases out of the console")
        check("Open a case" not in page.text(), "no case can be opened")
        page.go("Hits")
        page.sees("allows hit/no-hit with no partner")
        add_user(page, node)
        stronger_user(page, node)
        retry(page, place, node)
        private_addresses(page, node)
        only_partner(page, place, node)
        leaving(page, node)
        second_person(page, node)
        check_equal([each for each in page.wrong() if each["source"] != "network"], [], "the browser complains of refusals only")
    finally:
        page.close()


@story
def guests_and_rights(place):
    """An operator sees and suspends a guest. A supervisor who cannot give an analyst's rights is shown the command that can."""
    node = place.node("cert.example")
    console(node)
    web.configure(node, "web.guests", "127.0.0.1:%d" % free_port())
    web.start(place, node, link=False)
    added = node("guest", "add", "cert.far")
    check_equal(added.code, 0, "a guest is added", added)
    page = Browser()
    try:
        page.enter(node, "olga", "node")
        page.go("Partners")
        page.sees("Guests", "cert.far")
        page.click("Add a recipient without a node")
        page.sees("comity guest add NAME")
        page.click("Suspend", "main td")
        page.click("Suspend", "dialog")
        page.sees("comity trust resume cert.far")
        page.judge("guests")
        node("user", "add", "bert", "--role", "analyst", "--tlp-max", "amber+strict")
        page.go("Users")
        row_click(page, "bert", "Change")
        page.click("Analyses")
        page.click("Save")
        page.sees("new rights wait")
        check_equal(node("user", "show", "bert", "--json").value["label"], "TLP:AMBER", "a job lowers the label")
        page.driver.get("about:blank")
        page.enter(node, "vera", "supervision")
        page.click("Confirm as second person")
        page.sees("You cannot confirm this", "comity user change bert --may ")
        check(not page.all("dialog button.main")[0].is_enabled(), "nobody is invited to confirm in vain")
        page.judge("user-barred")
    finally:
        page.close()


@story
def incomplete_node(place):
    """A node from the card tells a reader, who sees no matters, that it lacks objects. TAXII gives 503."""
    first, empty = place.node("cert.example"), Node(place, "cert.example-2", relayed=False, init=False)
    secret = web.token(first, "siem")
    card, key = place.path("card", first("card").out), os.path.join(first.dir, "root.key")
    check_equal(empty("node", "add", "--card", card, "--key", key, "--no-passphrase").code, 0, "a node is made from the card")
    first("trust", "update", place.path("new.card", empty("card").out))
    console(empty)
    first.start()
    empty.spawn()
    must(lambda: web.listens(empty) and "siem" in empty("token", "list").text, 60, "it learns of the token", empty.log_tail)
    taxii = lambda: web.Web(empty, "siem", secret)("/taxii2/api/collections/all/objects/").status
    must(lambda: taxii() != 401, 30, "and accepts it")
    check_equal(taxii(), 503, "TAXII is not available")
    page, notice = Browser(), "This node lacks objects that your agency has"
    try:
        page.enter(empty, "rita", "reader")
        page.go("Look up")
        page.sees(notice)
        page.judge("incomplete-node")
        check_equal(empty("node", "complete", "--confirm").code, 0, "it is declared complete")
        page.go("Feed")
        must(lambda: not page.all(".node-lacks"), 30, "the notice goes")
    finally:
        page.close()


def grid(page, place, node, police, ministry):
    for each in (node, police):
        each("case", "open", "lark", "--tlp", "amber", "--purpose", "fraud", "--legal-basis", "Art. 3", "--retain-until", "90d")
    police("case", "add", "lark", "--value", "listed.example")
    values = "absent.example", "listed.example", "+44 20 7946 0199", "Nora Beispiel 1979-05-06", "@nora_b"
    node("case", "add", "lark", *[word for each in values for word in ("--value", each)])
    node("case", "add", "lark", "--file", place.path("invoice.bin", b"\0invoice"))
    police("hit", "offer", "lark", "--to", node.name)
    must(lambda: node("hit", "ask", "lark", "other.example", "--to", police.name).code == 1, 30, "the partner answers")
    page.go("Hits")
    page.click("Ask", "main")
    page.sees("One value has a hit")
    must(lambda: "waiting" not in page.text(), 40, "all answers are there", page.text)
    heads = [each.strip() for each in page.texts(".hit-grid th")]
    check_equal(heads, ["Value", police.name, ministry.name], "the partner with the hit leads")
    cells = [" ".join(each.split()) for each in page.texts(".hit-grid td")]
    uncovered = "not compared no agreement covers it"
    check_equal(cells[:6], ["listed.example", "hit same value Ask for more", uncovered, "absent.example", "no hit", uncovered],
                "the hit comes first")
    check_equal(set(cells[7::3] + cells[8::3]), {uncovered, "not compared chat handles are not compared"},
                "the other kinds were not compared")
    check(b"send a request" in node("hit", "ask", "lark", "@nora_b", "--to", police.name).err, "nor is a typed handle")
    page.sees("invoice.bin the file's hash")
    page.judge("hit-grid")
    node("case", "add", "lark", "--value", "later.example", "--value", "@later_one")
    page.driver.refresh()
    page.sees("One value has a hit")
    check_equal([" ".join(each.split()) for each in page.texts(".hit-grid td")], cells, "later values do not join an old grid")


def readers(page, place, node, police):
    """An object's page leads to its readers and recipients. It is the second of its block."""
    node("publish", place.path("own.txt", b"first.example\nsecond.example\n"), "--tlp", "amber", "--to", police.name)
    police.finds("second.example")
    second = node("search", "second.example", "--json").values[0]["object"]["id"]
    Asker(node).enter("rita", "reader")("dossier", id=second)
    page.open(node, "#dossier?id=" + second)
    page.sees("To whom it went")
    page.judge("object-ledger")
    page.click("Who read it")
    must(lambda: sum("rita" in row for row in page.texts(".readers tbody tr")) == 1, 20, "she is listed once", page.text)
    page.judge("ledger-object")
    page.click("Each access")
    page.sees("rita looked at dossiers")
    page.driver.back()
    page.click("To whom it went")
    page.sees("sent to %s: Indicator" % police.name, "second.example")
    return second


def officer_enters(page, node, name, *options):
    page.driver.delete_all_cookies()
    page.driver.get("about:blank")
    page.enter(node, name, "officer", *options)


def officer_asks(page, node, police, second):
    """The ledger's own fields find the same, by the object or by its value. Rita has only followed a link to it."""
    officer_enters(page, node, "ida", "--may", "evidence")
    for label, text in (("Object", second), ("Value", "second.example")):
        page.go("Inbox")
        page.go("Ledger")
        page.fill(label, text)
        page.click("Filter")
        page.sees("rita looked at dossiers")
        page.fill("Kind", "sent")
        page.click("Filter")
        must(lambda: [("sent to " + police.name in each, "second.example" in each) for each in page.texts("main td > p")]
             == [(True, True)], 20, "the field '%s' finds to whom it went" % label, page.text)


def hidden_rows(page, node):
    """An officer who may not see cases is told that rows are hidden, and reads none in the node's own words."""
    officer_enters(page, node, "gerd", "--max-label", "green")
    page.open(node, "#ledger?kind=act")
    page.sees("This row is about a case that you may not see")
    check_equal([each for each in ("were erased", "login 0", "asked for “") if each in page.text()], [], "each row reads plainly")


def quarantine(page, node):
    with open(os.path.join(node.dir, "policy.yaml"), "a") as file:
        file.write("min_sources: 2\n")
    page.go("This node")
    page.sees("policy.yaml has changed", "comity reload")
    node("reload")
    must(lambda: "sources" in node("held", "--json").text, 20, "values wait for a second agency")
    page.go("Quarantine")
    page.sees("too few others confirm it", "lure.example")
    page.judge("quarantine-sources")


def tokens(page, node):
    """A token that ends tonight is named with its remedy. A term is given with its last day, and its year."""
    year = datetime.date.today().year + 1
    page.go("Tools")
    page.click("Connect a tool")
    page.fill("Name", "yearly")
    page.driver.execute_script("document.querySelector('dialog [name=until]').value = '%d-01-07'" % year)
    page.click("Make its token")
    page.sees("Enter this in yearly")
    page.go("This node")
    page.sees("The token edge expires soon", "comity token change edge --until 365d")
    ends, = [each for each in page.texts("tbody tr") if each.startswith("yearly")]
    check("7" in ends.replace(str(year), "") and str(year) in ends, "its last day is 7 January of next year", ends)


def recall(page, place, node, police):
    values = place.path("values.txt", b"lure.example\nbait.example\nhook.example\nline.example\n")
    police("publish", values, "--title", "Bogus brokers", "--tlp", "amber", "--to", "group:brokers")
    node.finds("lure.example")
    report = police("publication", "list", "--json").value["publications"][0]["cover"]
    police("correct", "bait.example", "--set", "description=Checked", "--reason", "More detail")
    must(lambda: "More detail" in node("news").text, 20, "a correction is news")
    page.go("Inbox")
    page.sees("4 indicators")
    check_equal([each for each in page.texts(".subjects .title") if "bait" in each], [], "it is no arrival of its own")
    quarantine(page, node)
    police("publication", "recall", report, "--reason", "The court has lifted its order.")
    must(lambda: "lifted" in node("news").text, 20, "the recall of a group's report is news")
    page.open(node, "#dossier?id=" + report)
    page.sees("This object is not here", "The court has lifted its order.")
    # The page does this too, but nothing shows when it is done. The news has to outlast it.
    page.driver.execute_async_script("import('./unread.js').then((it) => it.mark_read([arguments[0]])).then(arguments[1])", report)
    page.go("Inbox")
    page.sees("has recalled what it had sent", "The court has lifted its order.")
    page.judge("inbox-recall")


def recall_counted(page, place, node, police):
    """Five values without a report, of which one was corrected, are one piece of news."""
    values = ["net-%d.example" % number for number in range(5)]
    police("publish", place.path("five.txt", "\n".join(values).encode()), "--tlp", "amber", "--to", node.name)
    publication = police("publication", "list", "--json").value["publications"][0]["id"]
    police("correct", values[1], "--set", "description=Checked", "--reason", "Seen again")
    must(lambda: "Seen again" in node("news").text, 20, "one of five is corrected")
    police("publication", "recall", publication, "--reason", "The wrong list.")
    settle([node, police])
    page.driver.refresh()
    page.sees("The wrong list.")
    rows = [each for each in page.texts(".unread li") if "The wrong list." in each or "Seen again" in each]
    check(len(rows) == 1 and "Indicator and 4 more" in rows[0], "their recall has one row, which counts five", rows)


def same_disk(page):
    """On This node."""
    page.sees("on the node's own disk")
    row, = [each for each in page.texts(".remedies > li") if "would be lost with it" in each]
    check("comity config set backup.folder PATH" in row, "a backup on the node's own disk has a remedy that moves it", row)


def members(page, place, node, ministry, police):
    """A roster has no names, so a member that was never trusted here goes by the beginning of its fingerprint."""
    def row_is(name, state):
        must(lambda: any(each.startswith(name + "\t" + state) for each in page.texts("main tbody tr")), 20,
             "%s is %s" % (name, state), page.text)

    stranger = place.node("customs.example")
    police.trust(stranger)
    police("group", "add", "brokers", stranger.name)
    must(lambda: len(node("group", "show", "brokers", "--json").value["members"]) == 4, 20, "the group has a new member")
    page.open(node, "#groups?name=brokers")
    row_is(ministry.name, "suspended")
    row_is(stranger.fingerprint()[:9], "not trusted")
    page.judge("group-suspended")
    removed = node("trust", "remove", ministry.name)
    check_equal(removed.code, 0, "a partner is trusted no longer", removed)
    page.driver.refresh()
    row_is(ministry.name, "not trusted")


@story
def with_partners(place):
    """Hit/no-hit as a grid, the news of a recall, the terms, and a suspension."""
    node, ministry, police = nodes = place.mesh("cert.example", "ministry.example", "police.example", start=False)
    console(node)
    policy(node, ministry, police)
    policy(police, node)
    os.mkdir(place.path("backups"))
    node("config", "set", "backup.folder", place.path("backups"))
    place.start(*nodes)
    agree(place, node, police)
    must(lambda: web.listens(node), 20, "the web process listens")
    node("token", "add", "edge", "--until", "6h")
    police("group", "create", "brokers", "--tlp-max", "amber")
    police("group", "add", "brokers", node.name, ministry.name)
    must(lambda: node("group", "join", "brokers").code == 0, 20, "the node joins a group")
    page = Browser()
    try:
        page.enter(node, "otto", "operator", *OPERATOR)
        grid(page, place, node, police, ministry)
        recall(page, place, node, police)
        recall_counted(page, place, node, police)
        second = readers(page, place, node, police)
        must(lambda: node.status()["backup_at"], 30, "the node has made a backup")
        tokens(page, node)
        same_disk(page)
        page.sees("hit_no_hit: yes", HOSTILE[:40], "Remedy in the node's shell")
        page.click("Fraud desk")
        page.sees("with permission", "has signed", "Afterwards the policy alone decides")
        check("comity:on-end" not in page.text(), "the terms have no internal code")
        page.click("Suspend", "main")
        page.sees("Suspend " + ministry.name)
        page.click("Suspend")
        page.sees("comity trust resume " + ministry.name)
        page.judge("node")
        members(page, place, node, ministry, police)
        check("user otto" in node("ledger", "show").text, "the ledger names the user")
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
        officer_asks(page, node, police, second)
        hidden_rows(page, node)
    finally:
        page.close()


if __name__ == "__main__":
    main()
