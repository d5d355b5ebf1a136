#!/usr/bin/python3
"""A national CERT's month, across all features.

The CERT has two nodes, a firewall, a SIEM, a MISP, and a closed network behind a diode. Its community has a partner with today's
program and one with the last release. A guest has no node. `Month.owed` says which of these places must have each domain, and after
each act every place must have exactly that: so a leak fails the story, and so does a loss.
"""
import json
import os
import re
import shutil
import ssl
import sys
import urllib.request
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import web  # noqa: E402
from fetch.serving import blocked, server  # noqa: E402
from lib import LATELY, NOT_FOUND, OK, REFUSED, SEEN_LATELY, check, check_equal, free_port, main, must, settle, story  # noqa: E402
from misp.guest import Guest  # noqa: E402
from misp.subscriber import Subscriber  # noqa: E402
from versions import Version, released  # noqa: E402

# The places. The firewall and the MISP read up to TLP:GREEN, the SIEM and the closed network up to TLP:AMBER.
NODES = {"first", "second"}
UP_TO_AMBER = NODES | {"siem", "inner"}
HOME = UP_TO_AMBER | {"firewall", "misp"}
MEMBERS = {"police", "old"}
EVERYWHERE = HOME | MEMBERS | {"guest's misp", "guest's firewall"}
NOWHERE = set()

TAXII = "/taxii2/api/collections/all/objects/"
HOSTS = {"cert.example": "45.10.0.7", "old.example": "45.20.0.7", "police.example": "45.30.0.7"}
PERSON = "Anna Example 1980-03-04"
TERMS = "--purpose", "investigation", "--legal-basis", "order 7"
AGREEMENT = """agreement: Joint checks
parties: [self, police.example]
clauses: [{from: any, to: any, label_max: "TLP:AMBER+STRICT"}]
hit_no_hit: {kinds: [person]}
"""
POLICY = """version: 1
own: {police: yes}
agencies:
  %s: {police: yes, hit_no_hit: yes}
"""


def named(text):
    return str(uuid.uuid5(uuid.NAMESPACE_DNS, text))


def event(title, label, values, inside=()):
    """A MISP event. The values `inside` are for the own organisation only."""
    rows = [{"uuid": named(value), "type": "domain", "category": "Network activity", "to_ids": True, "value": value,
             "timestamp": str(LATELY), "distribution": "0" if value in inside else "5"} for value in (*values, *inside)]
    return {"Event": {"uuid": named(title), "info": title, "date": SEEN_LATELY[:10], "published": True, "distribution": "3",
                      "timestamp": str(LATELY), "Tag": [{"name": "tlp:" + label}], "Attribute": rows}}


def do(node, *words, code=OK):
    """A command that must work at once."""
    result = node(*words)
    if result.code != code:
        check(False, "%s: comity %s" % (node.name, " ".join(words)), result)
    return result


def soon(node, *words, says=(), code=OK):
    """A command that works, and says these words, once the news has reached its node."""
    last = []

    def tried():
        last[:] = [node(*words)]
        return last[0].code == code and all(each in last[0].text for each in says) and last[0]
    return must(tried, 60, "%s: comity %s" % (node.name, " ".join(words[:3] + (("says", *says) if says else ()))), lambda: last[0])


class Month:
    """Who takes part, and what each place is owed."""

    def __init__(self, place):
        self.place, self.owed, self.places = place, {}, {}
        self.listed = []  # what the public list's server has now

    def expect(self, text, **changes):
        """Gives the domains NAME.example these places, and waits until every place has exactly what it is owed."""
        self.owed.update({name + ".example": places for name, places in changes.items()})
        for name, look in self.places.items():
            wanted = sorted(value for value, places in self.owed.items() if name in places)
            must(lambda: sorted(set(look())) == wanted, 60, "%s: %s" % (text, name),
                 lambda: "it has %s, and is owed %s" % (sorted(set(look())), wanted))

    def knowing(self, word):
        """The places outside the two nodes that have this word in any object."""
        self.guest.pull()
        self.misp.fetch()
        self.places["inner"]()
        had = {"police": self.police.feed(), "old": self.old.feed(), "inner": self.inner.feed(), "guest": self.guest.events,
               "siem": self.siem.all(TAXII), "misp": (self.misp.events, self.misp.attributes)}
        return {name for name, objects in had.items() if word in str(objects)}


def founding(month):
    """The CERT's two nodes, and its community."""
    place = month.place
    month.first = first = Version(place, "cert.example")
    month.police, month.old = Version(place, "police.example"), Version(place, "old.example", released())
    month.inner = place.node("inside.cert.example", relayed=False)
    place.path("cert.example/policy.yaml", POLICY % "police.example" + "exits: {oneway: open}\ntell_sightings: [old.example]\n")
    place.path("police.example/policy.yaml", POLICY % "cert.example")
    first.trust(month.police, month.old)
    month.second = second = Version(place, "second", sibling_of=first)
    first.guest_port, first.page_port = free_port(), free_port()
    for node in first, second:
        web.enable(node)
    do(first, "config", "set", "web.guests", "127.0.0.1:%d" % first.guest_port,
       "constituents.listen", "127.0.0.1:%d" % first.page_port, "constituents.url", "https://127.0.0.1:%d" % first.page_port)
    month.root_key = shutil.copy(os.path.join(first.dir, "root.key"), place.dir)
    card = place.path("both.card", do(second, "card").out)
    for member in month.police, month.old:
        do(member, "trust", "add", card, "--as", first.name, "--yes")
    place.start(month.police, month.old, month.inner, link=False)
    web.start(place, first, second, link=False)
    second.caught_up()

    soon(first, "group", "create", "certs", "--tlp-max", "amber", "--history", "all")
    do(first, "group", "follow", "certs", "--tlp-max", "amber")
    do(first, "group", "add", "certs", month.police.name, month.old.name)
    for member in month.police, month.old:
        soon(member, "group", "join", "certs")
        do(member, "group", "follow", "certs", "--tlp-max", "amber")
    must(lambda: month.police.linked(month.old), 60, "the roster has introduced the members to each other")


def tools(month):
    """The tokens are made at the first node, and the firewall pulls at the second."""
    place, first = month.place, month.first
    firewall = web.Web(month.second, "fw", web.token(first, "fw", "--tlp-max", "green", "--rate", "10000"))
    month.siem = siem = web.Web(first, "siem", web.token(first, "siem", "--tlp-max", "amber", "--rate", "10000"))
    feed = web.Web(first, "misp", web.token(first, "misp", "--tlp-max", "green", "--rate", "10000"))
    month.misp = Subscriber(lambda name: feed("/misp/others/" + name, Accept="application/json").value)
    month.guest = guest = Guest(first, "cert.far", "--tlp-max", "green")
    must(lambda: firewall("/lists/domain.txt").status == 200, 60, "the second node knows the firewall's token")

    parcels = place.path("parcels")
    os.mkdir(parcels)
    place.path("cert.example/hooks.yaml",
               "version: 1\nhooks:\n  diode: {parcels-to: %s, max-label: TLP:AMBER, interval: 1 second}\n" % parcels)
    do(first, "parcel", "key", "diode", "--out", place.path("diode.link"))
    do(first, "reload")
    do(month.inner, "parcel", "trust", place.path("diode.link"))

    def inside():
        month.inner("parcel", "read", parcels)
        return blocked(month.inner)

    def patterns():
        return re.findall(r"value = '([^']+)'", json.dumps(siem.all(TAXII)))

    month.places = {
        "first": lambda: blocked(month.first), "second": lambda: blocked(month.second), "police": lambda: blocked(month.police),
        "old": lambda: blocked(month.old), "firewall": lambda: firewall("/lists/domain.txt").body.decode().split(),
        "siem": patterns, "misp": lambda: month.misp.fetch().holds(), "guest's misp": guest.pull,
        "guest's firewall": guest.listed, "inner": inside}


def first_week(month, address):
    """The archive moves in, beside a public list and the members' reports. The CERT shares nothing yet."""
    first, second = month.first, month.second
    archive = [event("Heron", "green", ["c2.example", "typo.example", "quiet.example", "bakery.example", "seized.example"],
                     inside=["inhouse.example"]),
               event("Dormant", "amber", ["dormant.example"])]
    month.archive = month.place.path("archive.json", json.dumps({"response": archive}))
    do(first, "publish", month.archive, "--to", "self")
    month.listed = ["listed.example", "twice.example"]
    do(first, "fetch", "add", "drop", address + "drop.txt", "--every", "1d")
    soon(month.old, "publish", month.place.path("old.txt", "phish.example\ntwice.example\n"), "--tlp", "green", "--to",
         "group:certs", "--title", "Parcel phishing")
    do(month.police, "publish", "--value", "raid.example", "--tlp", "amber", "--to", first.name)
    month.expect("the import, the list and the reports", c2=HOME, typo=HOME, quiet=HOME, bakery=HOME, seized=HOME,
                 inhouse=NODES, dormant=UP_TO_AMBER, listed=HOME, twice=HOME | MEMBERS, phish=HOME | MEMBERS,
                 raid=UP_TO_AMBER | {"police"})

    do(second, "tag", "c2.example", "suspect=kingfisher")
    do(first, "tag", "bakery.example", "tipoff=nightjar")
    soon(first, "tag", "c2.example", says=["kingfisher"])
    soon(second, "tag", "bakery.example", says=["nightjar"])


def second_week(month):
    """An event is shared. The CERT's logs, a comment and an objection answer."""
    first, second, police, old = month.first, month.second, month.police, month.old
    for readers in "group:certs", "cert.far":
        shared = do(first, "share", "x-misp-event--" + named("Heron"), "--to", readers, code=REFUSED)
        check(b"restricted parts that were not shared: 1" in shared.err, "the internal attribute does not go to " + readers, shared)
    month.expect("the shared event", c2=EVERYWHERE, typo=EVERYWHERE, quiet=EVERYWHERE, bakery=EVERYWHERE, seized=EVERYWHERE)
    check_equal(month.knowing("kingfisher") | month.knowing("nightjar"), NOWHERE, "it has gone without the private tags")

    do(first, "observed", "start", "--purpose", "find break-ins", "--days", "30")
    log = "".join("%s client 10.0.0.7 query: %s.example IN A\n" % (SEEN_LATELY, name) for name in ("phish", "late", "harmless"))
    matched = do(first, "match", "--remember", "--tell", month.place.path("dns.log", log))
    check_equal([line.split()[:2] for line in matched.text.splitlines()], [["phish.example", old.name]], "one log line matches")
    seen = lambda node: [row["agency"] for row in do(node, "search", "phish.example", "--json").value["sightings"]["by"]]
    must(lambda: seen(old) == [first.name], 60, "its author gets the sighting")
    do(police, "publish", "--value", "late.example", "--tlp", "green", "--to", "group:certs")
    soon(first, "matter", "--kind", "seen", says=["late.example"])

    do(old, "comment", "add", "c2.example", "--text", "Seen at two ministries")
    do(police, "objection", "add", "typo.example", "--value", "right.example", "--text", "A typing error")
    soon(second, "comment", "list", "c2.example", says=["two ministries"])
    soon(second, "matter", "--kind", "objection", says=["typo.example"])
    month.expect("an objection unblocks at the objector alone", late=HOME | MEMBERS, typo=EVERYWHERE - {"police"})
    do(second, "objection", "accept", "typo.example")
    month.expect("the correction", typo=NOWHERE, right=EVERYWHERE)
    soon(police, "news", says=["accepted"])
    check_equal((month.knowing("two ministries"), seen(police)), ({"old"}, []), "the comment and the sighting went to nobody else")


def sinkhole(month):
    """Each member gets its own host. A clinic without a node answers on its page."""
    place, first, second = month.place, month.first, month.second
    do(first, "constituent", "add", "City clinic", "--networks", "45.10.0.0/24", "--sector", "health")
    routes = "".join("%s,%s\n" % (host, name) for name, host in HOSTS.items())
    do(second, "notify", "load", "certs", place.path("routes.csv", routes))
    table = place.path("sinkhole.csv", "ip,timestamp\n" + "".join("%s,%s\n" % (host, SEEN_LATELY) for host in HOSTS.values()))
    month.notification = do(second, "notify", table, "--to", "group:certs", "--type", "infected-system", "--json").value["id"]
    for node in first, month.police, month.old:
        rows = soon(node, "notify", "rows", "--json", says=["infected-system"]).value["rows"]
        check_equal([row["address"] for row in rows], [HOSTS[node.name]], "%s has its own host alone" % node.name)
    do(month.old, "notify", "mark", month.notification, "handled", "--state", "open")

    link = do(first, "constituent", "link", "City clinic", "--json").value["link"]
    context = ssl.create_default_context(cafile=os.path.join(first.dir, "constituents.crt"))
    browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    page = browser.open(link).read().decode()
    check_equal(set(re.findall(r"45\.\d0\.0\.7", page)), {HOSTS[first.name]}, "so has the clinic's page")
    browser.open(link, b"answer=fixed&h=" + re.search(r'name="h" value="(\w+)"', page)[1].encode()).close()
    must(lambda: handled(month, second) == {first.name, month.old.name}, 60, "the sending node has both answers")


def handled(month, node):
    return {row["agency"] for row in do(node, "notify", "status", month.notification, "--json").value["members"] if row["handled"]}


def incident(month):
    """The clinic is late with its early warning. The notice to another state does not name it."""
    first, second = month.first, month.second
    soon(second, "constituent", "list", says=["City clinic"])
    do(second, "case", "open", "INC-14", "--constituent", "City clinic", "--type", "system-compromise", "--deadlines", "nis2",
       "--aware", "30h", "--abroad", "DE")
    do(second, "case", "add", "INC-14", "--value", "c2.example")
    soon(first, "case", "list", "--due", says=["early-warning", "OVERDUE"])
    do(first, "case", "add", "INC-14", "--step", "early-warning", "--text", "Servers encrypted")
    notice = "case", "send", "INC-14", "--to", month.old.name, "--for", "DE", "--record", "c2.example", "--yes", "--text"
    soon(first, "case", "show", "INC-14", says=["c2.example"])
    do(first, *notice, "It began at %s" % HOSTS[first.name], code=REFUSED)
    do(first, *notice, "Through a supplier")
    soon(month.old, "alert", "list", says=["Through a supplier", "c2.example"])
    soon(first, "case", "show", "INC-14", says=["received; nobody has opened it"])
    check_equal((month.knowing("supplier"), month.knowing("clinic") | month.knowing("Servers encrypted")), ({"old"}, NOWHERE),
                "only that state has the notice, and nobody the victim or the case's notes")


def suspect(month):
    """A blind question finds her at the police, who learn her name only from the request that follows."""
    first, second, police = month.first, month.second, month.police
    agreement = do(first, "agreement", "propose", month.place.path("agreement.yaml", AGREEMENT), "--json").value["id"]
    soon(police, "agreement", "sign", agreement)
    for node, case, name in (second, "K-12", PERSON), (police, "S-3", "EXAMPLE, Ana 1980-03-04"):
        do(node, "case", "open", case, *TERMS, "--retain-until", "365d")
        do(node, "case", "add", case, "--value", name)
        soon(node, "agreement", "list", says=["in-force"])
    do(police, "hit", "offer", "S-3", "--to", first.name)
    soon(second, "hit", "ask", "K-12", "--to", police.name, says=["HIT"])
    check_equal(month.knowing("Anna"), NOWHERE, "the question has told nobody her name")
    do(second, "request", "send", "--to", police.name, "--kind", "record-check", "--about", PERSON, *TERMS)
    soon(police, "request", "list", "--json", says=[PERSON])
    soon(first, "case", "show", "K-12", says=["Anna Example"])


def third_week(month):
    """Victims, an incident and a suspect. None of that reaches a block list. The week ends with a backup."""
    sinkhole(month)
    incident(month)
    suspect(month)
    month.expect("the casework")
    do(month.first, "backup", month.place.path("backup"))


def receipts(node, value):
    said = node("recall", "status", "indicator--" + named(value), "--json")
    return {(row["agency"], row["state"]) for row in said.value["receipts"]} if said.code == OK else set()


def fourth_week(month):
    """A label is raised, a value is recalled at the node that did not share it, and the suspect is cleared."""
    first, second, police, old = month.first, month.second, month.police, month.old
    do(first, "correct", "quiet.example", "--tlp", "amber", "--reason", "it is being watched")
    month.expect("the raised label", quiet=UP_TO_AMBER | MEMBERS)
    for member in police, old:
        must(lambda: [row.get("tlp") for row in member("search", "quiet.example", "--json").values] == ["TLP:AMBER"], 60,
             "%s has it as TLP:AMBER alone" % member.name)

    do(second, "recall", "bakery.example", "--reason", "a false positive")
    erased = {(node.name, "erased") for node in (first, police, old)}
    must(lambda: receipts(first, "bakery.example") == erased | {("cert.far", "guest: deletion waits")}, 60,
         "all nodes have erased it, and the guest has yet to come", lambda: receipts(first, "bakery.example"))
    month.expect("the recall", bakery=NOWHERE)
    must(lambda: receipts(first, "bakery.example") == erased | {("cert.far", "guest: fetched the deletion; cannot confirm")}, 60,
         "the guest has come", lambda: receipts(first, "bakery.example"))
    check_equal(month.knowing("bakery"), NOWHERE, "no object anywhere names it")
    must(lambda: all("nightjar" not in do(node, "tag").text for node in (first, second)), 60, "its tag has ended with it")

    do(first, "ledger", "erase", PERSON, "--reason", "the suspicion was cleared", "--yes")
    for node in first, second:
        soon(node, "ledger", "subject", PERSON, code=NOT_FOUND)
    must(lambda: "Anna" not in do(police, "request", "list", "--json").text, 60, "the police lose the request about her")
    check("EXAMPLE, Ana" in do(police, "case", "show", "S-3").text, "and keep their own record")


def lost_disk(month):
    """The first node is lost before its tools and the guest have fetched a recall. Its backup has all that ended last week."""
    place, first, second = month.place, month.first, month.second
    lost = first.now()["node"]
    do(second, "recall", "seized.example", "--reason", "the police run it now")
    must(lambda: not month.old.finds("seized.example") and not month.police.finds("seized.example"), 60, "the members lose a value")
    first.kill()
    shutil.rmtree(first.dir)
    do(first, "restore", place.path("backup"), "--key", month.root_key)
    web.start(place, first, link=False)
    soon(first, "search", "c2.example")
    month.expect("the restore", seized=NOWHERE)
    soon(first, "matter", says=["waits for no more partners"])
    do(first, "node", "revoke", lost, "--key", month.root_key)
    soon(first, "ledger", "subject", PERSON, code=NOT_FOUND)

    do(first, "publish", month.archive, "--to", "self")
    month.listed = ["fresh.example", "twice.example"]
    do(first, "fetch", "now", "drop")
    do(month.old, "recall", "twice.example", "--reason", "a duplicate")
    month.expect("the old archive again, the list's next edition, and a member's recall", listed=NOWHERE, fresh=HOME, twice=HOME)


def last_day(month):
    """What is left to do, and who has seen what."""
    first, second, police, old = month.first, month.second, month.police, month.old
    settle([first, second, police])
    month.expect("the month's end")
    check_equal([month.knowing(word) for word in ("Anna", "bakery", "seized", "kingfisher")], [NOWHERE] * 4,
                "what has ended, and what is private, is nowhere")
    for node in first, second:
        check_equal([line.split()[0] for line in do(node, "tag").text.splitlines()], ["suspect=kingfisher"], "one tag is left")
        check_equal(handled(month, node), {first.name, old.name}, "the police still owe an answer about their host")
        check_equal(do(node, "status", "--details", "--json").value["blocked_values"],
                    sum("first" in places for places in month.owed.values()), "the status counts the blocked values")

    def inbox(node):
        return sorted(re.sub(r"-[0-9a-f]+$", "", each["id"]) for each in do(node, "matter", "--json").value["matters"])
    check_equal(inbox(first), ["case-due", "problem-restored", "problem-shared-again", "seen"],
                "the inbox has the owed step, the restore and the log's hit", first("matter"))
    check_equal(inbox(second), ["case-due", "trust-record", "trust-record"],
                "the other node's has the step, the new node and the revocation", second("matter"))

    def readers(value):
        rows = re.findall(r"\tout\t.* to=(\S+)", second("ledger", "subject", value).text)
        return {name for names in rows for name in names.split(",")}
    check_equal([readers(value) for value in ("c2.example", "dormant.example", PERSON)],
                [{old.name, police.name, "cert.far"}, set(), {police.name}], "the ledger says who got what, also after an erasure")
    soon(first, "ledger", "verify")
    for member in police, old:
        soon(first, "verify", "--with", member.name)


@story
def a_month(place):
    """Every value is where it is owed, and nowhere else."""
    month = Month(place)
    with server(lambda _: (200, {}, "".join(value + "\n" for value in month.listed).encode())) as address:
        founding(month)
        tools(month)
        first_week(month, address)
        second_week(month)
        third_week(month)
        fourth_week(month)
        lost_disk(month)
        last_day(month)


main()
