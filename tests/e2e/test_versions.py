#!/usr/bin/python3
"""Versions work together: meshes of the releases, the previous commit and the sources at hand, and an independent partner in
Python.
Their programs are built from this repository's history, once (tests/commits.py)."""
import itertools
import json
import os
import signal
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import commits  # noqa: E402
import one_time_codes  # noqa: E402
import web  # noqa: E402
from browser import PASSPHRASE, Asker  # noqa: E402
from lib import (BUILD, COMITY, OK, PATIENCE, REFUSED, ROOT, Node, bundle, check, check_equal, comity,  # noqa: E402
                 feed_id, indicator, indicators, main, must, note, skip, story, wait_until)
from released.differences import COMMIT  # noqa: E402

PARTNER = os.path.join(ROOT, "..", "shared", "partner", "partner.py")


class Version(Node):
    """A node of another build: its commands are that build's, too."""

    def __init__(self, place, name, program, sister_of=None):
        super().__init__(place, name, relayed=False, init=False)
        self.program = program
        if not sister_of:
            self.init()
            return
        address = "tcp://127.0.0.1:%d" % self.port
        added = self("node", "add", "--from", sister_of.dir, "--listen", address, "--advertise", address, "--no-passphrase")
        check_equal(added.code, OK, "%s becomes a node of %s's agency" % (name, sister_of.name), str(added))

    def __call__(self, *words, **more):
        more.setdefault("env", self.env)
        return comity(*words, "--dir", self.dir, program=self.program, **more)


def builds(names=None):
    """The programs of these commits, or of the first release and the previous commit; then this one."""
    try:
        return [commits.program(commit, BUILD, note, commits.PLAIN)
                for commit in names or (commits.RELEASED, commits.previous())] + [COMITY]
    except commits.Absent as why:
        return skip(str(why))


def mesh(place, names=("released", "previous", "current"), built=None):
    nodes = [Version(place, name, program) for name, program in zip(names, builds(built))]
    for node in nodes:
        node.trust(*[other for other in nodes if other is not node])
    place.start(*nodes)
    return nodes


def verdict(asked, other):
    """What comity verify says; None when it could not ask."""
    said = asked("verify", "--with", other.name, "--json")
    return (said.code, said.value) if said.out else None


def share(nodes, prefix):
    """Each publishes to all others; the objects of each."""
    made = {}
    for node in nodes:
        made[node], _ = indicators("%s-%s" % (prefix, node.name), 3)
        node.publish_good(made[node], "TLP:AMBER", [other for other in nodes if other is not node])
    everything = {each["id"] for objects in made.values() for each in objects}
    for node in nodes:
        must(lambda: everything <= set(node.feed_ids()), 60, "%s has what all published" % node.name, node.log_tail)
    return made


def recall(nodes, made):
    for node in nodes:
        gone = made[node][0]["id"]
        check_equal(node("recall", gone, "--reason", "a mistake").code, OK, "%s recalls an object" % node.name)
        must(lambda: not any(gone in other.feed_ids() for other in nodes), 60, "it is gone everywhere", node.log_tail)
        must(lambda: node("recall", "status", gone, "--json").value["complete"], 60, "and all said so",
             lambda: node("recall", "status", gone))


def group(nodes, admin):
    """The admin makes a group, adds both others, and removes one of them."""
    name = "group-of-" + admin.name
    stays, leaves = [node for node in nodes if node is not admin]

    def members(node):
        said = node("group", "show", name, "--json")
        return {row["agency"] for row in said.value["members"] if row["state"] == "member"} if said.code == OK else set()
    for words in (["create", name, "--tlp-max", "TLP:AMBER"], ["add", name, stays.name], ["add", name, leaves.name]):
        check_equal(admin("group", *words).code, OK, "%s: group %s" % (admin.name, words[0]))
    must(lambda: all(len(members(node)) == 3 for node in nodes), 60, "all three know the roster", admin.log_tail)
    first, _ = indicators("all-" + name, 1)
    must(lambda: leaves.publish(first, "TLP:GREEN", ["group:" + name]).code == OK, 30, "a member publishes to it")
    must(lambda: all(first[0]["id"] in node.feed_ids() for node in nodes), 60, "and the others have it", leaves.log_tail)
    check_equal(admin("group", "remove", name, leaves.name).code, OK, "a member is removed")
    must(lambda: len(members(stays)) == 2, 60, "the other member hears of it", stays.log_tail)
    second, _ = indicators("rest-" + name, 1)
    stays.publish_good(second, "TLP:GREEN", ["group:" + name])
    must(lambda: second[0]["id"] in admin.feed_ids(), 60, "what goes to the group now arrives", stays.log_tail)
    settled, _ = indicators("behind-" + name, 1)
    stays.publish_good(settled, "TLP:GREEN", [leaves])
    must(lambda: settled[0]["id"] in leaves.feed_ids(), 60, "and what came later, to who was removed", stays.log_tail)
    check(second[0]["id"] not in leaves.feed_ids(), "but not what went to the group")


def verify(nodes):
    """All hold the same. Who asks a node that cannot tell what it refuses says that this is not known, and nothing else."""
    for asked in nodes:
        for other in (each for each in nodes if each is not asked):
            def settled():
                said = verdict(asked, other)
                if not said:
                    return False
                code, value = said
                known = value.get("all_told", True)  # the released version knows no such word
                # how an earlier commit judges what is not known is its own
                same = code == OK and value["same"] or asked is not nodes[-1]
                return same if known else same and [other.name in each for each in value["reasons"]] == [True]
            must(settled, 60, "%s verifies with %s" % (asked.name, other.name), lambda: asked("verify", "--with", other.name))


@story
def three_builds(place):
    """They share, manage groups, recall and verify in all directions; then the released one's directory goes on with the newest
    program."""
    nodes = mesh(place)
    made = share(nodes, "first")
    for admin in nodes:
        group(nodes, admin)
    recall(nodes, made)
    verify(nodes)
    old = nodes[0]
    check(verdict(nodes[2], old)[1]["all_told"] is False, "what the released version refuses is not known")
    before = sorted((feed_id(each), each["tlp"], each["author"]) for each in old.feed())
    old.stop()
    old.program = COMITY
    place.start(old, link=False)
    check_equal(sorted((feed_id(each), each["tlp"], each["author"]) for each in old.feed()), before,
                "an upgraded node has all its objects")
    place.link(*nodes)
    share(nodes, "later")
    must(lambda: (verdict(nodes[2], old) or [1])[0] == OK, 60, "now it tells, and both hold the same",
         lambda: nodes[2]("verify", "--with", old.name))


def sealed_with(author, readers, partner, prefix):
    """Publishes to the partner, waits until all readers have the object, and returns what `why` says about its seal."""
    made, _ = indicators(prefix, 1)
    must(lambda: author.publish(made, "TLP:AMBER", [partner]).code == OK, 60, "%s publishes" % author.name, author.log_tail)
    for node in readers:
        must(lambda: made[0]["id"] in node.feed_ids(), 60, "%s reads it" % node.name, node.log_tail)
    inputs = author("why", made[0]["id"], partner.name, "--json").value["decisions"][0]["inputs"]
    return next((each["value"] for each in inputs if each["name"] == "sealed_with"), None)


@story
def copy_before_the_upgrade(place):
    """Release 0.3.0 has told its sibling of no copy. It does so after its upgrade, and the sibling recalls the copy in its name.
    The history that the sibling got with a new member does not join two publications."""
    old = Version(place, "old", builds([COMMIT])[0])
    first, later = [Version(place, name, COMITY) for name in ("first", "later")]
    sibling = Version(place, "sibling", COMITY, old)
    with open(old.card_path, "wb") as file:
        file.write(sibling("card").out)
    for own, partner in ((old, first), (sibling, later)):
        own.trust(first, later)
        partner.trust(old)
    place.start(old, sibling, first, later, link=False)
    for node in (sibling, first, later):
        node.publish_good([indicator(node.name + ".example")], "TLP:GREEN", [first if node is sibling else old])
        must(lambda: old.finds(node.name + ".example"), 60, "the old node has its log, and so its keys", old.log_tail)
    check_equal(old("group", "create", "ring", "--history", "all").code, OK, "a group is made")
    check_equal(old("group", "add", "ring", first.name).code, OK, "with one member")
    parts = [indicator("part-%d.example" % number) for number in range(2)]
    for part in parts:
        old.publish_good([part], "TLP:GREEN", ["group:ring"])
        must(lambda: part["id"] in first.feed_ids(), 60, "a publication arrives", old.log_tail)
    check_equal(old("group", "add", "ring", later.name).code, OK, "a member is added")
    must(lambda: parts[1]["id"] in later.feed_ids(), 60, "and gets the history", old.log_tail)
    made, single = indicator("copied.example"), indicator("single.example")
    old.publish_good([single], "TLP:GREEN", [first])
    for partner in (first, later):
        old.publish_good([made], "TLP:GREEN", [partner])
        must(lambda: partner.finds("copied.example") and sibling.finds("copied.example"), 60, "it arrives", old.log_tail)
    old.stop()
    old.program = COMITY
    old.start()
    must(lambda: "Published to" in sibling("why", made["id"], first.name).text, 60, "the sibling learns the first reader")
    must(lambda: "Published to" in sibling("why", made["id"], later.name).text, 60, "and the reader of the copy")
    said = sibling("why", single["id"], later.name, "--json")
    check("sent_known_at" in said.text, "for other objects it names the node that knows of all copies", said)
    retired = old("status", "--json").value["node"]
    old.stop()
    check_equal(sibling("node", "revoke", retired, "--key", os.path.join(old.dir, "root.key")).code, OK, "the node is revoked")
    said = sibling("publication", "recall", parts[0]["id"], "--reason", "a mistake")
    check_equal(said.code, OK, "the sibling recalls one publication", said)
    check_equal(sibling("recall", made["id"], "--reason", "a mistake").code, OK, "and the copied object")
    must(lambda: not {made["id"], parts[0]["id"]} & set(later.feed_ids()), 60, "the copies end", sibling.log_tail)
    check(parts[1]["id"] in sibling.feed_ids() and parts[1]["id"] in later.feed_ids(), "the other publication stays")
    said = sibling("recall", "status", made["id"])
    check("may have sent copies" not in said.text, "no copy is in doubt", said)


@story
def older_own_nodes(place):
    """An agency has a node of each release. All read and publish, also under `ml_kem` and with a pre-shared key, and the newest
    node says how much the older ones weaken its seal."""
    try:
        first_release, second_release = [commits.program(commit, BUILD, note, commits.PLAIN) for commit in commits.RELEASES]
    except commits.Absent as why:
        skip(str(why))
    oldest, partner = Version(place, "oldest", first_release), Version(place, "partner", second_release)
    older, newest = Version(place, "older", second_release, oldest), Version(place, "newest", COMITY, oldest)
    own = [oldest, older, newest]
    with open(oldest.card_path, "wb") as file:
        file.write(newest("card").out)
    partner.trust(oldest)
    for node in own:
        node.trust(partner)
    for node in own + [partner]:
        node.start()

    def policy_set(settings):
        newest.stop()
        with open(os.path.join(newest.dir, "policy.yaml"), "w") as file:
            file.write("version: 1\nagencies:\n  partner: {%s}\n" % settings)
        newest.start()

    copied = os.path.join(older.dir, "policy.yaml")
    policy_set("ml_kem: yes")
    must(lambda: os.path.exists(copied), 60, "the second release gets a policy that it knows", older.log_tail)
    policy_set("ml_kem: yes, pre_shared_key: no")
    key = os.path.join(place.dir, "psk")
    check_equal(newest("trust", "psk", "partner", "--create", key).code, OK, "a pre-shared key is made")
    check_equal(partner("trust", "psk", "oldest", "--file", key).code, OK, "and installed")
    must(lambda: newest("trust", "psk", "--json").value["preshared"][0]["holding"] == 1, 60, "the partner proves it",
         newest.log_tail)
    check_equal(sealed_with(newest, own + [partner], partner, "newest"), "X25519", "the first release weakens the epoch")
    matters = newest("matter", "list", "--json").out.decode()
    check(all(name in matters for name in ("trust-ml-kem-", "trust-keyless-", "trust-policy-keys-")), "matters say so", matters)
    for node in (oldest, older):
        sealed_with(node, own + [partner], partner, node.name)
    check_equal(older("check-config").code, OK, "and no policy that it would refuse")


@story
def hits_and_older_nodes(place):
    """A partner of 0.2.0 signs an agreement with hit/no-hit and is asked nothing. An own node of 0.2.0 gets no such policy."""
    program = builds([commits.RELEASES[1]])[0]
    newest = Version(place, "newest", COMITY)
    older, partner = Version(place, "older", program, newest), Version(place, "partner", program)
    for node, other in (newest, partner), (older, partner), (partner, newest):
        node("trust", "add", place.path(other.name + ".card", other("card").text), "--as", other.name, "--yes")
    with open(os.path.join(newest.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\nagencies: {partner: {hit_no_hit: yes}}\n")
    for node in (newest, older, partner):
        node.start()
    text = ("agreement: Hits\nparties: [self, partner]\nclauses: [{from: any, to: any, label_max: TLP:AMBER}]\n"
            "hit_no_hit: {kinds: [domain]}\n")
    made = newest("agreement", "propose", place.path("hits.yaml", text), "--json").value["id"]
    must(lambda: partner("agreement", "sign", made).code == OK, 60, "the partner signs", partner.log_tail)
    must(lambda: all("in-force" in node("agreement", "list").text for node in (newest, older)), 60, "it is in force at both nodes")
    newest("case", "open", "K-1")
    asked = newest("hit", "ask", "K-1", "suspect.example", "--json")
    check("release" in asked.value["unanswered"][0]["why"] and not asked.value["waiting"], "the partner is not asked", asked)
    must(lambda: "hit_no_hit" in newest("matter").text, 60, "a matter names the own node")
    check(not os.path.exists(os.path.join(older.dir, "policy.yaml")), "which has not got the policy")


def published_at_an_older_node(place):
    """An own node of 0.3.0 has published two objects for two partners. Returns it, its sibling and the partners."""
    older = Version(place, "older", builds([COMMIT])[0])
    stays, dropped = Version(place, "stays", COMITY), Version(place, "dropped", COMITY)
    older.trust(stays, dropped)
    newest = Version(place, "newest", COMITY, older)
    for node in (stays, dropped):
        node("trust", "add", place.path("own.card", newest("card").text), "--as", "own", "--yes")
    for node in (older, newest, stays, dropped):
        node.start()
    probes = ("probe-%d.example" % number for number in itertools.count())

    def reaches_all():
        value = next(probes)
        older("publish", "-", "--tlp", "amber", "--to", "stays,dropped", input=value.encode())
        return wait_until(lambda: all(node.finds(value) for node in (newest, stays, dropped)), 2)

    must(reaches_all, 60, "the older node has everybody's keys")
    older.publish_good([indicator("narrowed.example"), indicator("other.example")], "TLP:AMBER", [stays, dropped])
    must(lambda: all(node.finds("narrowed.example") for node in (newest, stays, dropped)), 60, "all have the first version")
    return older, newest, stays, dropped


@story
def narrowing_beside_an_older_node(place):
    """Told to recall its older version, 0.3.0 would recall the newest one too. It recalls its own alone after its upgrade."""
    older, newest, stays, dropped = published_at_an_older_node(place)
    wide = indicator("wide.example", key="narrowed.example", modified="2026-02-01T00:00:00.000Z")
    narrow = indicator("narrow.example", key="narrowed.example", modified="2026-03-01T00:00:00.000Z")
    newest.publish_good([wide], "TLP:AMBER", [stays, dropped])
    must(lambda: dropped.finds("wide.example"), 60, "both readers have the second version")
    newest.publish_good([narrow], "TLP:AMBER", [stays])
    must(lambda: older.finds("narrow.example") and not dropped.finds("wide.example"), 60, "the third leaves one of them out")
    # Orders are carried out in turn, so this one shows that none is still on its way.
    other = indicator("other.example")["id"]
    check_equal(newest("recall", other, "--reason", "a mistake").code, OK, "another object is recalled")
    must(lambda: not stays.finds("other.example"), 60, "the older node has carried that out", older.log_tail)
    said = newest("recall", "status", narrow["id"])
    check("not reached" in said.text, "the recall of the older versions waits for that node", said)
    late = indicator("late.example")
    newest.publish_good([late], "TLP:AMBER", [stays, dropped])
    newest.publish_good([indicator("kept.example", key="late.example", modified=narrow["modified"])], "TLP:AMBER", [stays])
    must(lambda: "complete: yes" in newest("recall", "status", late["id"]).text, 60, "a second object is narrowed")
    older.publish_good([late], "TLP:AMBER", [stays, dropped])
    must(lambda: "not reached" in newest("recall", "status", late["id"]).text, 60, "and waits too once its old file goes out there")
    older.stop()
    older.program = COMITY
    older.start()
    must(lambda: newest("recall", "status", narrow["id"], "--json").value["complete"], 60, "the upgrade completes it",
         older.log_tail)
    check(all(node.finds("narrow.example") for node in (older, newest, stays)), "and the newest version stays")
    must(lambda: not {narrow["id"], late["id"]} & set(dropped.feed_ids()), 60, "the reader that was left out has neither object")


@story
def narrowing_outlives_an_older_node(place):
    """Only an own node of 0.3.0 knows to whom it sent a version. Once it is revoked, a later version ends that one."""
    older, newest, stays, dropped = published_at_an_older_node(place)
    retired = older("status", "--json").value["node"]
    older.stop()
    later = indicator("later.example", key="narrowed.example", modified="2026-02-01T00:00:00.000Z")
    newest.publish_good([later], "TLP:AMBER", [stays])
    must(lambda: stays.finds("later.example"), 60, "one reader has the second")
    said = newest("recall", "status", later["id"])
    check("one may be due: node " + retired[:8] in str(said), "the status names the node that knows the other readers", said)
    revoked = newest("node", "revoke", retired, "--key", os.path.join(older.dir, "root.key"))
    check_equal(revoked.code, OK, "the older node is revoked", revoked)
    must(lambda: not dropped.finds("narrowed.example"), 30, "the reader that was left out loses the first", newest.log_tail)
    check(stays.finds("later.example") and dropped.finds("other.example"), "and nothing else ends")
    other = indicator("other.example")["id"]
    check_equal(newest("recall", other, "--reason", "a mistake").code, OK, "another object is recalled")
    said = newest("recall", "status", other)
    check("revoked: may have sent copies" in said.text, "the status says what only the older node knew", said)


@story
def a_whole_report_between_older_nodes(place):
    """An older author answers part by part, and an older recipient gets the report with its indicators."""
    try:
        older = commits.program(commits.RELEASES[1], BUILD, note, commits.PLAIN)
    except commits.Absent as why:
        skip(str(why))
    nodes = author, middle, reader = [Version(place, *each) for each in (("author", older), ("middle", COMITY), ("reader", older))]
    for node in nodes:
        node.trust(*[other for other in nodes if other is not node])
    place.start(*nodes)
    parts, _ = indicators("whole", 3)
    report = {"type": "report", "spec_version": "2.1", "id": "report--" + parts[0]["id"].split("--")[1], "name": "Harbour wave",
              "created": parts[0]["created"], "modified": parts[0]["modified"], "published": parts[0]["created"],
              "object_refs": [each["id"] for each in parts]}
    ids = {each["id"] for each in (*parts, report)}
    author.publish_good([*parts, report], "TLP:AMBER", [middle])
    must(lambda: ids <= set(middle.feed_ids()), 60, "the report arrives", middle.log_tail)
    check_equal(middle("permission", "ask", report["id"], "--whole", "--to", reader.name).code, OK, "one request covers it")
    for each in ids:
        must(lambda one=each: author("permission", "grant", one).code == OK, 60, "the author grants each part")
    must(lambda: middle("share", report["id"], "--whole", "--to", reader.name).code == OK, 60, "it is passed on")
    must(lambda: ids <= set(reader.feed_ids()), 60, "and the older recipient has all of it", reader.log_tail)


@story
def codes_and_an_older_node(place):
    """A node of 0.2.0 knows no one-time codes, so it must not admit a user who has them."""
    try:
        older = Version(place, "older", commits.program(commits.RELEASES[1], BUILD, note, commits.PLAIN))
    except commits.Absent as why:
        skip(str(why))
    newest = Version(place, "newest", COMITY, older)
    for node in (older, newest):
        web.enable(node)
        node.start()
    must(lambda: web.listens(older) and web.listens(newest), 20, "both have a console")
    anna = Asker(newest).enter("anna", "analyst", "--may", "act")

    def users(node):
        with open(os.path.join(node.dir, "web.users")) as file:
            return sorted(line for line in file if not line.startswith("#"))

    def settled():
        must(lambda: os.path.exists(os.path.join(older.dir, "web.users")) and users(older) == users(newest), 60,
             "both nodes have the same users", older.log_tail)

    settled()
    there = Asker(older)
    check_equal(there("login", name="anna", passphrase=PASSPHRASE)[0], 200, "without codes she logs in at both")
    phone = one_time_codes.enrol(anna)
    link = newest("user", "link", "anna", "--json").value["link"].rsplit("/", 1)[1]
    settled()
    check_equal([there("self")[1], there("login", name="anna", passphrase=PASSPHRASE)[0],
                 there("passphrase", link=link, passphrase=PASSPHRASE)[0]], [{}, 403, 403],
                "with codes, her session there has ended, and neither passphrase nor link opens another")
    check_equal(older("user", "change", "anna", "--role", "officer").code, OK, "the older node rewrites her line")
    settled()
    again = Asker(newest)
    check_equal([again("login", name="anna", passphrase=PASSPHRASE, code=code)[0] for code in ("", phone.code())], [403, 200],
                "and her codes are still needed, and good")


def before_the_restart(node):
    """This version is installed, and 0.2.0 still runs. Returns a token of that release."""
    listed = node("export", "list", "--quiet").out
    check_equal(node("match", "-", input=listed).code, OK, "its own program finds its values in a log")
    for words in (["match", "-"], ["export", "misp"]):
        early = comity(*words, "--dir", node.dir, input=listed)
        check(early.code > 1, "before the restart, this version's %s fails, and gives no wrong answer" % words[0], early)
    web.enable(node)
    return web.token(node, "script")


@story
def requests_stay(_):
    """Until the restart this version's command asks the last release's node, which refuses fields that it does not know. So a field
    that a request has gained is one that is left out while it is empty."""
    def needed(text):
        rows = (line.split(" ", 1) for line in text.splitlines() if line.startswith("ask_"))
        return {name: fields.count(",") - fields.count("?") for name, fields in rows}

    golden = "tests/golden/schemas.txt"
    try:
        shown = subprocess.run(["git", "-C", ROOT, "show", "%s:%s" % (commits.whole(COMMIT), golden)], capture_output=True,
                               text=True, check=True)
    except commits.Absent as why:
        skip(str(why))
    with open(os.path.join(ROOT, golden), encoding="utf-8") as file:
        before, now = needed(shown.stdout), needed(file.read())
    del before["ask_sso_token"]  # only the node's own web process sends it
    check_equal([name for name, count in before.items() if now.get(name, 0) > count], [], "no request needs more fields")


def pages_stay(node, secret):
    must(lambda: web.listens(node), 20, "the web process listens", node.log_tail)
    old, new = web.Web(node, "script", secret), web.Web(node, "platform", web.token(node, "platform"))
    defines = lambda client: any(each["type"] == "marking-definition"
                                 for each in client("/taxii2/api/collections/all/objects/").value["objects"])
    check_equal([defines(old), defines(new)], [False, True], "a token of before keeps its TAXII pages")
    for name, wanted in (("script", "yes"), ("platform", "no")):
        check_equal(node("token", "change", name, "--definitions", wanted).code, OK, "a token is switched")
    check_equal([defines(old), defines(new)], [True, False], "either way")


@story
def all_releases(place):
    """Both releases and this version share and recall in all directions. An upgraded node keeps all, and its former program refuses
    the store."""
    nodes = mesh(place, ("first", "second", "current"), commits.RELEASES)
    recall(nodes, share(nodes, "before"))
    for node in nodes[:2]:
        held, former = sorted(node.feed_ids()), node.program
        secret = before_the_restart(node) if node is nodes[1] else None
        node.stop()
        node.program = COMITY
        check_equal(node("ledger", "verify").code, OK, "this version reads the ledger of %s" % node.name)
        node.program = former
        check_equal(node("ledger", "verify").code, OK, "and leaves the store to its former program")
        node.program = COMITY
        node.start()
        check_equal(sorted(node.feed_ids()), held, "upgraded, it has all its objects")
        check("converting the store from format 2" in node.log() and "way back" in node("status").text, "log and status say so")
        if secret:
            pages_stay(node, secret)
        node.stop()
        refused = comity("rebuild", "--dir", node.dir, program=former)
        check(refused.code != OK and b"format 4" in refused.err, "now its former program refuses the store", refused)
        node.start()
        place.link(*nodes)
        recall(nodes, share(nodes, "after-" + node.name))


@story
def a_later_form(place):
    """An object of a form that the released version cannot open goes to nobody who runs it, linked or not; the author hears who
    that is."""
    released = builds()[0]
    author = Version(place, "author", os.path.join(BUILD, "tests", "e2e", "comity_new_form"))
    old, new = Version(place, "old", released), Version(place, "new", COMITY)
    nodes = [author, old, new]
    for node in nodes:
        node.trust(*[other for other in nodes if other is not node])
    place.start(*nodes)

    def refused(attempt):
        objects, _ = indicators("later-form%d" % attempt, 1)
        said = author.publish(objects, "TLP:GREEN", [old, new])
        check_equal(said.code, REFUSED, "it is not published to both", said)
        check(b"old runs a version that cannot open an object with a later form" in said.out + said.err,
              "who cannot open it is named, and what", said)
        return objects[0]["id"]
    ids = [refused(1)]
    old.stop()
    author.stop()
    place.start(author, link=False)
    place.link(author, new)
    ids.append(refused(2))
    objects, values = indicators("later-form3", 1)
    author.publish_good(objects, "TLP:GREEN", [new])
    must(lambda: new.finds(values[0]), 45, "who can open it has it", author.log_tail)
    check(not any(each in new.feed_ids() for each in ids), "and nothing of what was refused")
    old.program = COMITY
    place.start(old, link=False)
    place.link(*nodes)
    objects, values = indicators("later-form4", 1)
    must(lambda: author.publish(objects, "TLP:GREEN", [old, new]).code == OK, 30, "after an upgrade it goes to both")
    must(lambda: old.finds(values[0]) and new.finds(values[0]), 45, "and arrives", author.log_tail)


class Partner:
    """The implementation in Python, as an agency of its own, linked with one node at a time."""

    def __init__(self, place, name, nodes):
        self.place, self.name, self.nodes = place, name, nodes
        self.card_path = place.path(name + ".card", self.run("--new", name).communicate(timeout=60 * PATIENCE)[0])
        for node in nodes:
            check_equal(node("trust", "add", self.card_path, "--as", name, "--yes").code, OK, "%s pins it" % node.name)

    def run(self, *words, output=subprocess.PIPE):
        return subprocess.Popen(["/usr/bin/python3", "-B", PARTNER, os.path.join(self.place.dir, self.name + ".state"), *words],
                                stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)

    def linked(self, node, output, *words):
        others = [each for each in self.nodes if each is not node]
        return self.run("--cards", *(each.card_path for each in [node] + others), "--dictionary",
                        os.path.join(ROOT, "crypto", "dictionary.c"),
                        *words, output=output)


def read(path):
    with open(path, encoding="utf-8", errors="replace") as file:
        return file.read()


@story
def a_partner_in_python(place):
    """It reads from each build, answers its question of completeness, and publishes to it."""
    if not os.path.exists(PARTNER):
        skip("the shared folder is not beside this checkout")
    if subprocess.run(["/usr/bin/python3", "-c", "import nacl, zmq, msgpack, zstandard, cryptography"], stderr=subprocess.DEVNULL,
                      check=False).returncode:
        skip("a Python module of the partner is not installed")
    nodes = mesh(place)
    partner = Partner(place, "snake", nodes)
    for node in nodes:
        objects, values = indicators("for-snake-" + node.name, 2)
        heard = place.path("heard-" + node.name, "")
        with open(heard, "wb") as output:
            process = partner.linked(node, output, "--seconds", str(600 * PATIENCE))
            try:
                must(lambda: partner.name in node.links(), 60, "it links with %s" % node.name, node.log_tail, lambda: read(heard))
                node.publish_good(objects, "TLP:AMBER", [partner.name])
                must(lambda: all(value in read(heard) for value in values), 60, "and reads what is published for it", node.log_tail,
                     lambda: read(heard))
                said = must(lambda: node("verify", "--with", partner.name, "--json").values, 60,
                            "it answers how far it has each log", node.log_tail)
                check_equal({row["state"] for row in said[0]["logs"]} - {"ahead"}, {"equal"}, "as it should", said)
            finally:
                process.send_signal(signal.SIGTERM)
                process.wait()
        sent, values = indicators("of-snake-" + node.name, 2)
        path = place.path("sent-" + node.name, bundle(sent))

        def arrives():
            with open(heard, "ab") as output:
                partner.linked(node, output, "--seconds", str(4 * PATIENCE), "--publish", path).wait()
            return wait_until(lambda: all(node.finds(value) for value in values), 10)
        must(arrives, 60, "%s reads what it publishes" % node.name, node.log_tail, lambda: read(heard))
    check(json.loads(nodes[0]("status", "--json").out)["agencies_pinned"] == 3, "and all of them go on")


main()
