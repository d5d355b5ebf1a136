#!/usr/bin/python3
"""Versions work together: the last release as a partner and as a node of the own agency, and an independent partner in Python."""
import json
import os
import signal
import subprocess

import web
from lib import (LATELY, OK, PATIENCE, REFUSED, ROOT, bundle, check, check_equal, comity, feed_id, indicator, indicators, main,
                 must, skip, story, wait_until)
from versions import Version, released

PARTNER = os.path.join(ROOT, "..", "shared", "partner", "partner.py")


def mesh(place):
    nodes = [Version(place, "released", released()), Version(place, "current"), Version(place, "third")]
    for node in nodes:
        node.trust(*[other for other in nodes if other is not node])
    place.start(*nodes)
    return nodes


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
    for asked in nodes:
        for other in (each for each in nodes if each is not asked):
            must(lambda: asked("verify", "--with", other.name).code == OK, 60, "%s verifies with %s" % (asked.name, other.name),
                 lambda: asked("verify", "--with", other.name))


def talk(place, asker, asked):
    """A request with a file, and a comment on the other's object."""
    name = "order-of-%s.txt" % asker.name
    sent = asker("request", "send", "--to", asked.name, "--kind", "context", "--text", "Known to you?", "--attach",
                 place.path(name, b"An order of the court.\n"))
    check_equal(sent.code, OK, "%s sends a request with a file" % asker.name, sent)
    must(lambda: name in asked("feed", "--json").text and "context" in asked("request", "list").text, 60, "both arrive")
    value = "talk-%s.example" % asked.name
    asked.publish_good([indicator(value)], "TLP:AMBER", [asker])
    must(lambda: asker("comment", "add", value, "--text", "Seen here too").code == OK, 60, "it comments on an object")
    must(lambda: "Seen here too" in asked("comment", "list", value).text, 60, "which the author reads")


@story
def partner_of_the_last_release(place):
    """It is a full partner in all directions. Then its directory goes on with today's program."""
    nodes = old, new, _ = mesh(place)
    made = share(nodes, "first")
    for admin in (old, new):
        group(nodes, admin)
    recall(nodes, made)
    talk(place, old, new)
    talk(place, new, old)
    verify(nodes)
    check("did not go to" not in new("matter").text, "it was left out of nothing", new("matter"))
    before = sorted((feed_id(each), each["tlp"], each["author"]) for each in old.feed())
    old.upgrade()
    check_equal(sorted((feed_id(each), each["tlp"], each["author"]) for each in old.feed()), before,
                "an upgraded node has all its objects")
    place.link(*nodes)
    recall(nodes, share(nodes, "later"))


@story
def no_way_back(place):
    """The last release refuses a store that today's program has converted, and a backup of it."""
    node = Version(place, "old", released())
    node.start()
    node.upgrade()
    check_equal(node("backup", place.path("copy")).code, OK, "the upgraded node is backed up")
    node.stop()
    for words in (["run", "--dir", node.dir], ["rebuild", "--dir", node.dir],
                  ["restore", place.path("copy"), "--offline", "--dir", place.path("restored")]):
        done = comity(*words, program=released())
        check(done.code == REFUSED and b"format 6" in done.err, "its %s refuses, and names the format" % words[0], done)
    node.start()


@story
def sibling_of_the_last_release(place):
    """It gets objects, cases, tokens and recalls, and a matter names it until its upgrade."""
    new, partner = Version(place, "new"), Version(place, "partner")
    new.trust(partner)
    old = Version(place, "old", released(), new)
    partner("trust", "add", place.path("own.card", old("card").text), "--as", "own", "--yes")
    for node in (new, old, partner):
        node.start()
    named = lambda: [each for each in new("matter", "list", "--json").value["matters"] if "earlier release" in each["cause"]]
    check_equal([each["urgent"] for each in must(named, 60, "a matter names it")], [True], "one, which is urgent")
    for author, other in ((new, old), (old, new)):
        made = indicator("by-%s.example" % author.name)
        must(lambda: author.publish([made], "TLP:AMBER", [partner]).code == OK, 60, "%s publishes" % author.name)
        must(lambda: all(made["id"] in node.feed_ids() for node in (other, partner)), 60, "the others have it", author.log_tail)
        check_equal(other("recall", made["id"], "--reason", "a mistake").code, OK, "its sibling recalls it")
        must(lambda: other("recall", "status", made["id"], "--json").value["complete"], 60, "the recall completes")
        check(not any(made["id"] in node.feed_ids() for node in (new, old, partner)), "and nobody has the object")
    new("case", "open", "K-1")
    new("case", "add", "K-1", "--value", "suspect.example")
    must(lambda: "suspect.example" in old("case", "show", "K-1").text, 60, "it has the agency's cases")
    old.upgrade()
    must(lambda: not named(), 60, "its upgrade closes the matter")


@story
def events_beside_the_last_release(place):
    """Each node deletes from its own event. After the upgrade, each deletes from the other's."""
    new, partner = Version(place, "new"), Version(place, "partner")
    new.trust(partner)
    old = Version(place, "old", released(), new)
    partner("trust", "add", place.path("own.card", old("card").text), "--as", "own", "--yes")
    for node in (new, old, partner):
        node.start()

    def send(node, event, left):
        uuid = "6e1f0a72-4c3d-4b8e-9a55-0000000000%d%%d" % event
        rows = [{"uuid": uuid % (i + 1), "type": "domain", "category": "Other", "to_ids": True, "timestamp": str(LATELY),
                 "value": "e%d-%d.example" % (event, i)} for i in range(left)]
        text = json.dumps({"Event": {"uuid": uuid % 0, "info": "A lure", "date": "2026-01-01", "distribution": "3",
                                     "published": True, "timestamp": str(LATELY + 10 - left), "Attribute": rows}})
        must(lambda: node("publish", place.path("event.json", text), "--tlp", "green", "--to", "partner").code == OK, 60,
             "%s publishes" % node.name, node.log_tail)
        must(lambda: all(each("export", "list").text.count("e%d-" % event) == left for each in (new, old, partner)), 60,
             "all nodes block %d values of the event" % left, node.log_tail)

    for event, node in enumerate((new, old)):
        send(node, event, 3)
        send(node, event, 2)
    old.upgrade()
    send(old, 0, 1)
    send(new, 1, 1)


@story
def later_node_of_the_last_release(place):
    """It began empty. Its upgraded sibling carries out the recall that it hands on. After its own upgrade it honours the
    restrictions that it was told, and its API calls nothing "all" or "none"."""
    first, partner = Version(place, "first", released()), Version(place, "partner")
    first.trust(partner)
    partner.trust(first)
    place.start(first, partner)

    def send(node, value, tlp, *more):
        return node("publish", "-", "--tlp", tlp, "--to", "partner", "--json", *more, input=value.encode())

    must(lambda: send(first, "restricted.example", "red").code == OK, 60, "the first node publishes", first.log_tail)
    early = send(first, "one.example\ntwo.example\n", "green").value["publication"]
    must(lambda: partner("search", "two.example").code == OK, 60, "the partner has its publication")
    later = Version(place, "later", released(), first)
    later.start()
    refuses = lambda: b"another of your nodes" in (said := send(later, "restricted.example", "green", "--dry-run")).out + said.err
    must(refuses, 90, "the later node is told the restricted value", later.log_tail)
    must(lambda: "added later" in later("matter", "list").text, 60, "and knows of its gap")
    first.upgrade()
    check_equal(later("publication", "recall", early, "--reason", "a mistake").code, OK, "it hands a recall on")
    must(lambda: partner("search", "two.example").code != OK, 60, "which its upgraded sibling carries out", first.log_tail)

    web.enable(later)
    later.upgrade()
    must(lambda: "problem-incomplete" in later("matter", "list").text, 60, "after its upgrade a matter says what it lacks")
    check_equal((refuses(), send(later, "restricted.example", "green").code), (True, REFUSED), "it still refuses that value")
    check_equal(send(later, "new.example", "green").code, OK, "and publishes others")
    must(lambda: web.listens(later), 30, "its web process listens")
    tool = web.Web(later, "tool", web.token(later, "tool", "--may", "query"), bearer=True)
    asked = lambda path: tool("/api/v1" + path, Accept="application/json")
    must(lambda: b"new.example" in asked("/objects").body, 30, "its API gives what it has", lambda: asked("/objects"))
    absent = "/objects/" + indicator("absent.example")["id"]
    check_equal([asked(path).status for path in ("/objects", "/publications", absent)], [203, 203, 503],
                "with 203, and 503 for what it has not")
    check_equal(later("node", "complete", "--confirm").code, OK, "it is declared complete")
    check_equal((asked("/objects").status, asked(absent).status), (200, 404), "then with 200 and 404")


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
    """It reads from both programs, answers its question of completeness, and publishes to it."""
    if not os.path.exists(PARTNER):
        skip("the shared folder is not beside this checkout")
    if subprocess.run(["/usr/bin/python3", "-c", "import nacl, zmq, msgpack, zstandard, cryptography"], stderr=subprocess.DEVNULL,
                      check=False).returncode:
        skip("a Python module of the partner is not installed")
    nodes = mesh(place)
    partner = Partner(place, "snake", nodes)
    for node in nodes[:2]:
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
