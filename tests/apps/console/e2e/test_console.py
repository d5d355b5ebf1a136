#!/usr/bin/python3
"""The console: people log in, find, and are shown no more than they may see; in Debian's Chromium, with texts that would rather be
something else."""
import glob
import gzip
import json
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../e2e"))
import browser
import web
from browser import Asker, Browser
from lib import ROOT, check, check_equal, indicator, main, must, story

MARKUP = "<img src=x onerror=\"document.title='taken'\"><script>document.title='taken'</script>"
TURNED = "invoice\u202egnp.exe\u2066\u200b"
LONG = "long " + "x" * 2000
REASON = "withdrawn for the test " + MARKUP + TURNED + "y" * 300
CONSOLE = os.path.join(ROOT, "node", "apps", "console")


def looks(node):
    return [row["details"] for row in node("ledger", "show", "--json", "--kind", "look").values]


def rights(node, green, amber):
    """Direct questions: each role sees its part, whatever the pages would ask."""
    stranger, reader = Asker(node), Asker(node).enter("rita", "reader", "--max-label", "TLP:GREEN")
    officer = Asker(node).enter("olaf", "officer")
    for question in ("today", "matters", "search", "newest", "pasted", "dossier", "subjects", "value", "values", "readers", "why",
                     "work", "mesh", "ledger", "logout"):
        check_equal(stranger(question, value="x")[0], 401, "a stranger is told nothing by '%s'" % question)
    for question in ("readers", "why", "work", "mesh", "ledger"):
        check_equal(reader(question, id=green["id"], to="agency.b")[0], 403, "a reader may not ask '%s'" % question)
    ids = lambda answer: sorted(each["object"]["id"] for each in answer[1]["objects"])  # noqa: E731
    check_equal(ids(reader("newest")), [green["id"]], "a reader's label is the limit of the newest objects")
    check_equal(ids(reader("search", value="amber.example")) + ids(reader("search", value=amber["id"]))
                + ids(reader("newest", words="amber")), [], "of values, ids and words")
    found = lambda asker: [each["found"] for each in asker("values", values="amber.example\ngreen.example")[1]]  # noqa: E731
    check_equal((found(reader), found(officer)), ([0, 1], [1, 1]), "of pasted values")
    check_equal([len(each("dossier", id=amber["id"])[1]["heads"]) for each in (reader, officer)], [0, 1], "of dossiers")
    check_equal((ids(reader("newest", within="agency.a")), len(ids(officer("newest", within="agency.a")))), ([], 1),
                "of what is below a domain")
    check_equal(reader("today")[1]["now"], 1, "and of the sums")
    check_equal(officer("today")[1]["now"], 5, "an officer's reach further")
    concerns = lambda asker: [(each["value"], each["list"]) for each in asker("today")[1]["concerns"]]  # noqa: E731
    check_equal((concerns(officer), concerns(reader)), ([("markup.agency.a", "this-node")], []),
                "what names the agency concerns it, as far as somebody may read it")
    check_equal(ids(officer("search", value="amber.example")), [amber["id"]], "and sees it")
    check_equal(reader("why", id=amber["id"], to="agency.b")[0], 403, "what is not seen has no reasons")

    stolen = Asker(node, reader.cookies)
    check_equal(stolen("ledger")[0], 403, "a stolen session is worth what its owner may")
    check_equal(node("user", "change", "olaf", "--role", "reader").code, 0, "an officer is one no more")
    check_equal(officer("ledger")[0], 403, "at once")
    number = reader("self")[1]["session"]
    check_equal(reader("logout", number=number)[0], 200, "a session is ended")
    check_equal(stolen("newest")[0], 401, "and is worth nothing")
    check({"user rita", "user olaf"} <= {row["by"] for row in looks(node)}, "the ledger names who looked", lambda: looks(node))
    asked = [row["command"] for row in looks(node) if row["by"] == "user rita"]
    check({"search", "today"} <= set(asked), "and for what", asked)


def keyboard(page, node, amber):
    """Four tasks, without a mouse: the next request that is due, who has not erased what was recalled, who reports a value, who may
    not read it and why."""
    page.sees("agency.b asks for information", "(in 3 hours)")
    check(page.tab_to("Sent"), "the way to the pages is a few tabs long")
    page.type(browser.Keys.ENTER)
    page.sees("one agency has not answered", "withdrawn for the test", "agency.c", "not reached")
    page.type("/")
    page.type("amber.example", browser.Keys.ENTER)
    page.sees("Sources", "agency.b", "about amber.example")
    page.picture("search")
    check(page.tab_to("Only agency.b knows who else"), "a partner's object has one line for that")
    page.type(browser.Keys.ENTER)
    page.sees("its author", "not known here")
    in_reach = lambda: page.driver.execute_script("return document.activeElement.closest('.reach-of') !== null")  # noqa: E731
    check(any(page.tab_to("Table") and in_reach() for _ in range(3)), "the way to 'who has it' is a few tabs long")
    page.type(browser.Keys.ENTER)
    check(page.tab_to("Facts of the decision"), "and so is the way to the policy's reasons", page.text)
    page.type(browser.Keys.ENTER)
    page.sees("May be sent", "Rule")
    page.picture("why")
    page.open(node, "#search?value=" + amber["id"])
    page.sees("about amber.example")


def pages(page, node):
    page.open(node, "#inbox")
    page.sees("received", "agency.b", "Domain", "markup.agency.a", "agency.c is not linked")  # whose node stands still
    page.picture("today")
    page.open(node, "#feed")
    page.sees("5 rows", "TLP:AMBER")
    page.all(".rows button")[0].click()
    must(lambda: page.all(".detail .object"), 20, "a row opens its object", page.text)
    page.picture("feed")
    page.open(node, "#feed?filter=tlp%20%3D%20green")
    page.sees("One row")
    page.open(node, "#inbox")
    page.sees("Others wait for us", "agency.b asks for information")
    check(page.all("li.matter a[href^='#requests?id=']"), "a request leads to the page that answers it", page.text)
    page.open(node, "#sent")
    page.sees("not reached", MARKUP, "U+202E")
    page.picture("sent")
    page.open(node, "#groups")
    page.sees("nightfall")
    page.open(node, "#partners")
    page.sees("agency.b", "agency.c", "ms")
    page.picture("mesh")
    page.open(node, "#ledger?kind=look")
    page.sees("olga searched for objects")
    asked = {row["command"] for row in looks(node) if row["by"] == "user olga"}
    check({"today", "matter", "search", "why", "work", "peers", "ledger"} <= asked,
          "the ledger names the user for every question of the pages", asked)
    page.picture("ledger")


def foreign(page, node):
    """Markup is text, what would turn or hide is named, what is long can be opened."""
    page.open(node, "#search?value=markup.agency.a")
    page.sees(MARKUP)
    page.open(node, "#search?value=turned.example")
    page.sees("invoice", "U+202E", "U+200B")
    page.open(node, "#search?value=long.example")
    page.sees("more characters", "knows who else has this")
    page.click("1,705 more characters")
    page.sees("x" * 1900)
    check(page.driver.title.endswith("Comity"), "no text has become a script", page.driver.title)


def narrow(page, node):
    page.size(390, 844)
    for name in ("inbox", "search?value=amber.example", "feed", "sent", "partners", "ledger"):
        page.open(node, "#" + name)
        must(lambda: page.all("main h1"), 20, "%s is shown on a telephone" % name)
        must(lambda: page.driver.execute_script("return document.documentElement.scrollWidth") <= 390, 5, "and fits", page.text)
        page.picture("narrow-" + name.partition("?")[0])
    must(lambda: page.texts("button.menu .count") == page.texts("nav.pages [data-page=inbox] .count") != [""], 20,
         "the closed menu has the inbox's count", page.text)
    page.size(1280)


def accessible(page, node):
    for dark in (False, True):
        page.dark(dark)
        for name in ("inbox", "search?value=amber.example", "feed", "sent", "partners", "ledger"):
            page.open(node, "#" + name)
            must(lambda: page.all("main h1") and page.all("main section, main table, main .rows li"), 20, "%s is shown" % name,
                 page.text)
            check_equal(page.faults(), [], "and without faults, %s" % ("dark" if dark else "light"))
    page.dark(False)


def far(page, node, partner):
    """The feed's scrollbar leads to the oldest objects without all those between."""
    rows = "".join("row-%04d.example\n" % number for number in range(3000)).encode()
    check_equal(partner("publish", "-", "--format", "list", "--tlp", "green", "--to", node.name, input=rows).code, 0,
                "many objects come")
    must(lambda: node.now()["items"] > 3000, 30, "they are here")
    page.open(node, "#inbox")
    page.open(node, "#feed")
    page.sees("About 3,0", "row-2999.example")
    page.driver.execute_script("document.querySelector('.scroll').scrollTop = 1e9")
    page.sees("about green.example")
    check(len(page.all(".rows li")) < 100, "only what is in sight is in the page")
    page.driver.execute_script("document.querySelector('.scroll').scrollTop = 36 * 1500")
    page.sees("row-14")


@story
def console(place):
    """Three agencies; people at one of them."""
    node, partner, other = place.mesh("agency.a", "agency.b", "agency.c", start=False)
    web.enable(node)
    place.start(node, partner, other)
    must(lambda: web.listens(node), 20, "the web process listens", node.log_tail)
    green, amber = indicator("green.example"), indicator("amber.example")
    own = indicator("own.example")
    strange = [indicator("markup.agency.a", name=MARKUP, description=MARKUP), indicator("turned.example", name=TURNED),
               indicator("long.example", name=LONG, description=LONG)]
    first = Asker(node).enter("anna", "analyst")
    partner.publish_good([green], "TLP:GREEN", [node])
    partner.publish_good([amber] + strange, "TLP:AMBER", [node])
    must(lambda: first("today")[1]["now"] == 5, 30, "objects are counted as they come", lambda: first("today"))
    rights(node, green, amber)
    node.publish_good([own], "TLP:GREEN", [other])
    other.stop()
    check_equal(node("recall", own["id"], "--reason", REASON).code, 0, "a recall that somebody does not hear")
    asked = partner("request", "send", "--to", node.name, "--kind", "context", "--deadline", "3h", "--text", LONG + MARKUP)
    check_equal(asked.code, 0, "somebody asks for information", asked)
    check_equal(node("group", "create", "nightfall", "--purpose", MARKUP + TURNED).code, 0, "and a group begins")
    must(lambda: node("matter", "list", "--kind", "request", "--json").value["matters"], 20, "the request waits")

    page = Browser(whole=True)
    try:
        link = node("user", "add", "olga", "--role", "operator", "--json").value["link"]
        page.driver.get(link)
        page.sees("Welcome, olga")
        page.type("correct horse battery staple", browser.Keys.TAB, "correct horse battery staple", browser.Keys.ENTER)
        page.sees("received", "Others wait for us")
        keyboard(page, node, amber)
        pages(page, node)
        foreign(page, node)
        narrow(page, node)
        accessible(page, node)
        far(page, node, partner)
        check_equal(page.wrong(), [], "the browser has nothing to complain about")
    finally:
        page.close()


def lasting(place, node):
    """A session outlives the node, and one that was ended stays ended."""
    stays, leaves = Asker(node).enter("anna", "analyst"), Asker(node).enter("bert", "reader")
    check_equal(leaves("logout")[0], 200, "somebody logs out")
    node.kill()
    web.start(place, node)
    stays, leaves = Asker(node, stays.cookies), Asker(node, leaves.cookies)
    check_equal(stays("self")[1].get("name"), "anna", "a session is known after a crash of the node")
    check_equal(leaves("newest")[0], 401, "and the one that was ended is not")


@story
def small(place):
    """All that a browser loads, compressed; and one node over a start. It loads one catalogue."""
    place.kills = True
    node, = place.mesh("agency.a", start=False)
    web.enable(node)
    web.start(place, node)
    lasting(place, node)
    asker, sizes = Asker(node), {}
    parts = ("frame/*", "../*/pages/*.js", "styles/*", "../../languages/*.json")
    for path in [path for part in parts for path in glob.glob(CONSOLE + "/" + part)]:
        name = os.path.basename(path)
        asker.connection.request("GET", "/console/" + name, headers={"Accept-Encoding": "gzip"})
        response = asker.connection.getresponse()
        data = response.read()
        read = json.loads if name.endswith(".json") else bytes
        with open(path, "rb") as file:
            check(response.status == 200 and read(gzip.decompress(data)) == read(file.read()), "%s is served as it stands" % name,
                  response.status)
        asker.connection.request("GET", "/console/" + name, headers={"If-None-Match": response.getheader("ETag")})
        again = asker.connection.getresponse()
        check_equal((again.status, again.read()), (304, b""), "and once")
        sizes[name] = len(data)
    catalogues = [sizes.pop(name) for name in list(sizes) if name.endswith(".json")]
    size = sum(sizes.values()) + max(catalogues)
    check(size < 380000, "together less than 380 kB", size)


if __name__ == "__main__":
    main()
