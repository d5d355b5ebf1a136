#!/usr/bin/python3
"""A lost node comes back by one command: it introduces itself to its partners, and says what is left for a person."""
import os
import pathlib
import shutil
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from backup_folders import backing_up, matters, now  # noqa: E402
from lib import Node, OK, REFUSED, check, check_equal, indicators, main, must, story  # noqa: E402


def pinned(*nodes):
    for node in nodes:
        node.trust(*[other for other in nodes if other is not node])


def dialling(place, name):
    """A node that only dials out."""
    node = Node(place, name, relayed=False, init=False)
    node("init", "--agency", name, "--no-passphrase")
    pathlib.Path(node.card_path).write_bytes(node("card").out)
    return node


def lose(node):
    """Takes the node's disk away, but for the root key. Returns the node's id."""
    node_id = node.status()["node"]
    node.kill()
    node.root = shutil.copy(node.dir + "/root.key", node.dir + ".root.key")
    shutil.rmtree(node.dir)
    return node_id


def restore(node, *words):
    result = node("restore", node.folder, "--key", node.root, *words)
    check_equal(result.code, OK, "one command restores", str(result))
    return result


def cause(node, prefix):
    return " ".join(text for name, text in matters(node).items() if name.startswith(prefix))


@story
def nobody_is_woken(place):
    """Two partners that do not know each other, one of which only dials out, learn of the restored node from itself."""
    a, b, c = backing_up(place), place.node("agency.b", relayed=False), dialling(place, "agency.c")
    pinned(a, b), pinned(a, c)
    place.start(a, b, c, link=False)
    place.link(a, b), place.link(a, c)
    check_equal(a("token", "add", "firewall").code, OK, "a firewall has a token")
    objects, values = indicators("own", 2)
    a.publish_good(objects, "TLP:GREEN", [b, c])
    made = now(a)["backup_at"]
    check_equal(a("recall", values[0], "--reason", "wrong").code, OK, "an object is recalled after the backup")
    must(lambda: b.finds(values[1]) and not b.finds(values[0]), 30, "B hears of that")
    lost = lose(a)
    c.stop()
    check_equal(a("restore", a.folder).code, REFUSED, "without the root key nothing is restored")
    check_equal(os.listdir(a.dir), [], "and nothing is left")
    check("--stolen" in restore(a).text and not os.path.exists(a.dir + "/root.key"), "it has advice for a theft, and no root key")
    a.start()
    must(lambda: a.status()["showing"], 45, "the node catches up with a partner that nobody has touched", a.log_tail)
    check(a.finds(values[1]) and not a.finds(values[0]), "the recall holds")
    must(lambda: not os.path.exists(a.dir + "/former.key"), 10, "the old key is deleted")
    access = cause(a, "problem-restored")
    check(all(word in access for word in (made[:19], "firewall", "agency.b", "agency.c")), "a matter lists who has access", access)
    must(lambda: "Not heard yet: agency.c." in cause(a, "problem-old-node"), 10, "another one names C as not heard",
         lambda: matters(a))
    c.start()
    must(lambda: cause(a, "problem-old-node").endswith(": revoke it"), 90,
         "C learns of the new node when it dials the old one", a.log_tail, c.log_tail)
    check_equal(a("node", "revoke", lost[:8], "--key", "-", input=pathlib.Path(a.root).read_bytes()).code, OK,
                "the old node is revoked")
    check_equal(a("recall", values[1], "--reason", "wrong too").code, OK, "what it had published can be recalled")
    must(lambda: not b.finds(values[1]) and not c.finds(values[1]), 30, "at both partners")
    check_equal(a("matter", "acknowledge", next(name for name in matters(a) if name.startswith("problem-restored"))).code, OK,
                "a person confirms")
    now(a)
    check(not cause(a, "problem-restored") and not cause(a, "problem-old-node"), "both matters are closed", matters(a))
    check("problem-backup-retired" in matters(a) and os.path.exists(os.path.join(a.folder, lost)),
          "the old node's backup stays, with a matter")
    now(a, "--drop-kept")
    check(not os.path.exists(os.path.join(a.folder, lost)), "until a person drops it")


@story
def backup_is_behind(place):
    """The chain has grown since the backup. A new node would be overruled, so nothing is sent."""
    a, b = backing_up(place), place.node("agency.b", relayed=False)
    pinned(a, b)
    place.start(a, b)
    old = place.path("old")
    check_equal(a("backup", old).code, OK, "a backup is made by hand")
    sibling = Node(place, "agency.a2", relayed=False, init=False)
    added = sibling("node", "add", "--from", a.dir, "--no-passphrase")
    check_equal(added.code, OK, "the agency adds a node", str(added))
    known = lambda: len(b("trust", "card", "agency.a", "--json").value["nodes"])
    must(lambda: known() == 2, 30, "B hears of it")
    lose(a)
    a.folder = old
    restore(a)
    a.start()
    must(lambda: "have changed since the backup" in cause(a, "problem-new-card"), 30, "a matter says that the backup is behind",
         a.log_tail)
    check_equal(known(), 2, "B's chain is as it was")
    a.stop()
    os.rename(a.dir, a.dir + ".old")
    restore(a, "--card", a.dir + ".old/backups/newest.card")
    a.start()
    must(lambda: a.linked(b), 45, "with the card that the node has saved, B admits it", a.log_tail)


@story
def revoked_key(place):
    """A partner that has revoked or removed the old node refuses its key too, and a matter says what to send to whom."""
    a, b = backing_up(place), place.node("agency.b", relayed=False)
    pinned(a, b)
    place.start(a, b)
    now(a)
    a.stop()
    shutil.copytree(a.folder, place.path("before"))
    check_equal(a("node", "revoke", "self").code, OK, "the node is revoked")
    card = place.path("revoked.card", a("card").out)
    check_equal(b("trust", "update", card).code, OK, "and B knows it")
    a.root, a.folder = shutil.copy(a.dir + "/root.key", place.dir), place.path("before")
    shutil.rmtree(a.dir)
    restore(a)
    a.start()
    must(lambda: "introduce itself to agency.b" in cause(a, "problem-new-card"), 30, "a matter names B", a.log_tail)
    check(not a.linked(b), "the revoked key has opened nothing")
    a.stop()
    shutil.rmtree(a.dir)
    check("cannot introduce itself" in restore(a, "--card", card).text and not os.path.exists(a.dir + "/former.key"),
          "a key that is known to be revoked is not kept")
    b.stop()
    a.start()
    check("introduce itself to agency.b" in cause(a, "problem-new-card"), "the matter needs no answer from B", matters(a))


@story
def alone(place):
    """A node without partners serves and publishes at once."""
    a = backing_up(place).start()
    objects, values = indicators("alone", 1)
    a.publish_good(objects, "TLP:GREEN", ["self"])
    now(a)
    lose(a)
    restore(a)
    a.start()
    must(lambda: a.status()["showing"] and a.writes(), 10, "it waits for nobody", a.log_tail)
    check(a.finds(values[0]) and not os.path.exists(a.dir + "/former.key"), "it has its objects, and not the old key")
    check("no link with" not in a("status").text, "it does not miss the node that it replaces", a("status").text)


if __name__ == "__main__":
    main()
