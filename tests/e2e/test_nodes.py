#!/usr/bin/python3
"""The nodes of one agency: several beside each other, renewed, revoked, given a new key; while they run and while they stand still."""
import http.client
import os
import socket
import threading
import time

import web
from lib import Node, OK, NOT_FOUND, REFUSED, USAGE, check, check_equal, happens, indicator, indicators, main, must, must_hold, settle, story

DAY_MS = 24 * 3600 * 1000


def links(node):
    """The nodes that this one has open links with."""
    result = node("peers", "--json")
    return [link["node"] for link in result.value["links"] if link["state"] == "open"] if result.code == OK else []


def told_until(node, other):
    """When the certificate of the other agency's node ends, as this node knows."""
    return next(row["valid_until"] for row in node("peers", "--json").value["nodes"] if row["agency"] == other.name)


def nodes_of(node):
    result = node("node", "list", "--json")
    if result.code != OK:
        check(False, "%s lists its agency's nodes" % node.name, str(result))
    return result.value


def id_of(node):
    return next(row["node"] for row in nodes_of(node) if row["self"])


def sister(place, of, name):
    """A further node of the agency of `of`, in a directory of its own."""
    node = Node(place, name, init=False)
    public = node.relay.port if node.relay else node.port
    result = node("node", "add", "--from", of.dir, "--listen", "tcp://127.0.0.1:%d" % node.port, "--advertise",
                  "tcp://127.0.0.1:%d" % public, "--no-passphrase", "--json")
    check_equal(result.code, OK, "%s becomes a node of %s's agency" % (name, of.name), str(result))
    return node, result.value


@story
def two_nodes_of_one_agency(place):
    """A second node is added while the first one runs: both write logs of their own, both read, and a partner needs no new card."""
    a, b = place.mesh("agency.a", "agency.b")
    second, told = sister(place, a, "agency.a2")
    check(told["running"] and told["change"] == "added" and told["records"] == 3, "the running node took the record", repr(told))
    second.start().caught_up()
    must(lambda: len(links(second)) == 2, 30, "the new node is linked with its sister and with the partner", second.log_tail, b.log_tail)
    before, _ = indicators("to-both", 5)
    # From the moment its prekey is here, the partner seals to both.
    must(lambda: b.publish(indicators("probe", 1)[0], "TLP:GREEN", ["agency.a"]).value["audience"][0]["nodes"] == 2, 30,
         "the partner seals to both nodes", b.log_tail)
    b.publish_good(before, "TLP:RED", ["agency.a"])
    for node in (a, second):
        must(lambda: set(each["id"] for each in before) <= set(node.feed_ids()), 30, "%s reads what is for the agency" % node.name, node.log_tail)
    own, _ = indicators("of-second", 3)
    second.publish_good(own, "TLP:AMBER", ["agency.b"])
    for node in (a, b):
        must(lambda: set(each["id"] for each in own) <= set(node.feed_ids()), 30, "%s has what the second node wrote" % node.name, node.log_tail)
    check_equal(len(nodes_of(second)), 2, "the second node knows both")
    check_equal([each["problem"] for each in a("card", "--json").value["nodes"]], [None, None], "the card offers both nodes")


AGREEMENT = """agreement: "Only what is green"
parties: [self, agency.b]
from: 2026-01-01T00:00:00Z
until: 2036-01-01T00:00:00Z
clauses:
  - from: self
    to: agency.b
    label_max: TLP:GREEN
    reshare: "no"
"""


def by_card(place, of, name):
    """A further node as on another machine: with the card and a key, without the first one's directory."""
    node = Node(place, name, init=False)
    with open(of.card_path, "wb") as file:
        file.write(of("card").out)
    result = node("node", "add", "--card", of.card_path, "--key", os.path.join(of.dir, "ops.key"), "--listen", "tcp://127.0.0.1:%d" % node.port,
                  "--advertise", "tcp://127.0.0.1:%d" % node.relay.port, "--no-passphrase", "--request", os.path.join(place.dir, name + ".request"))
    check_equal(result.code, OK, "%s is asked for" % name, str(result))
    for step in ("sign", "apply"):
        check_equal(of("root", step, os.path.join(place.dir, name + ".request")).code, OK, "the request: " + step)
    check_equal(node("root", "apply", os.path.join(place.dir, name + ".request")).code, OK, "and at the new node")
    return node


@story
def rules_go_along(place):
    """A new node refuses what the first one refuses: by its policy, and by agreements that were signed before it was there."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c", start=False)
    with open(os.path.join(a.dir, "policy.yaml"), "w") as file:
        file.write("version: 1\nexits:\n  live: {label_max: TLP:GREEN}\n")
    place.start(a, b, c)
    with open(place.path("terms.yaml"), "w") as file:
        file.write(AGREEMENT)
    number = a("agreement", "propose", place.path("terms.yaml"), "--json").value["id"]
    must(lambda: b("agreement", "sign", number).code == OK, 30, "B signs an agreement with A", b.log_tail)
    must(lambda: "in-force" in a("agreement", "list").text, 30, "it is in force", a.log_tail)
    publish = lambda node, label: node.publish([indicator("%s-%s.example" % (node.name, label[4:]))], label, ["agency.b"])

    second, _ = sister(place, a, "agency.a2")
    shown = lambda node: dict(node("policy", "show", "--json").value, two_persons_still=None)  # only a running node knows that
    check_equal(shown(second), shown(a), "the second node has the first one's policy")
    second.start().caught_up()
    must(second.writes, 30, "it publishes", second.log_tail)
    check_equal((publish(second, "TLP:AMBER").code, publish(second, "TLP:GREEN").code), (REFUSED, OK), "what the agreement lets go, and nothing else")

    third = by_card(place, a, "agency.a3")
    third.trust(b)
    must(lambda: len(b.nodes_of(a)) == 3, 20, "B learns of a third node", b.log_tail)
    a.stop(), second.stop()
    third.spawn()
    must(lambda: third("peers").code == OK, 30, "a third one runs, made on another machine, while the others do not", third.log_tail)
    refused = publish(third, "TLP:GREEN")
    check_equal((refused.code, "have not arrived" in str(refused)), (REFUSED, True), "it publishes nothing, and says why", str(refused))
    check("have not arrived" in third.status()["publishing_reason"], "so does its status", third.status())
    must(lambda: number[:8] in third("agreement", "list").text, 30, "its partner told what it had signed itself", b.log_tail, third.log_tail)
    place.start(a, link=False)
    must(lambda: "which values are restricted" in str(publish(third, "TLP:GREEN")), 60, "when the first one is back, it lacks only objects", third.log_tail)
    check_equal(third("node", "complete", "--confirm").code, OK, "it is declared complete")
    must(lambda: publish(third, "TLP:GREEN").code == OK, 60, "and publishes", third.log_tail)
    check_equal(publish(third, "TLP:AMBER").code, REFUSED, "by the agreement")
    check(not os.path.exists(os.path.join(third.dir, "joined")), "it waits for nothing more")

    fourth = by_card(place, c, "agency.c2")
    fourth.trust(b)
    fourth.start()
    check_equal(fourth("node", "complete", "--confirm").code, OK, "another agency declares its new node complete")
    must(lambda: publish(fourth, "TLP:AMBER").code == OK, 60, "an agency without agreements does not wait for any", fourth.log_tail)


class Proxy:
    """One address for several nodes: a connection goes to the first one that takes it."""

    def __init__(self, *ports):
        self.ports, self.listener = ports, socket.create_server(("127.0.0.1", 0))
        self.web_port = self.listener.getsockname()[1]
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        while True:
            client = self.listener.accept()[0]
            for port in self.ports:
                try:
                    node = socket.create_connection(("127.0.0.1", port))
                except OSError:
                    continue
                for one, other in ((client, node), (node, client)):
                    threading.Thread(target=self.carry, args=(one, other), daemon=True).start()
                break
            else:
                client.close()

    @staticmethod
    def carry(one, other):
        try:
            while data := one.recv(65536):
                other.sendall(data)
        except OSError:
            pass
        for each in (one, other):
            try:
                each.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass


@story
def one_address(place):
    """Tools know one address and one certificate for two nodes: they go on when one of them stands still, with the same token and added_after."""
    a, b = place.mesh("agency.a", "agency.b", start=False)
    web.enable(a)
    place.start(a, b)
    second, _ = sister(place, a, "agency.a2")
    web.enable(second)
    second.start().caught_up()
    must(lambda: b.publish(indicators("probe", 1)[0], "TLP:GREEN", ["agency.a"]).value["audience"][0]["nodes"] == 2, 30, "B seals to both", b.log_tail)
    proxy = Proxy(a.web_port, second.web_port)
    proxy.dir = a.dir
    client = web.Web(proxy, "siem", web.token(a, "siem"))
    path = client.collection("all") + "objects/"
    first, _ = indicators("first", 2)
    b.publish_good(first, "TLP:GREEN", ["agency.a"])
    for node in (a, second):
        must(lambda: set(each["id"] for each in first) <= set(node.feed_ids()), 30, "%s has the objects" % node.name, node.log_tail)
    answer = client(path)
    a.stop()
    late, _ = indicators("late", 2)
    b.publish_good(late, "TLP:GREEN", ["agency.a"])
    must(lambda: set(each["id"] for each in late) <= set(second.feed_ids()), 30, "the second node has what came later", second.log_tail)
    told = client(path, {"added_after": answer.headers["x-taxii-date-added-last"]})
    check(set(each["id"] for each in late) <= set(each["id"] for each in told.value["objects"]), "the client misses nothing", str(told))
    check(answer.headers["x-comity-node"] != told.headers["x-comity-node"], "and is told that another node answers", str(told.headers))


@story
def server_is_replaced(place):
    """The manual's steps, while a partner keeps publishing. A firewall polls both addresses all the time, and no list lacks a value
    that the first node had served five seconds before."""
    a, b = web.web_mesh(place, "agency.a", "agency.b")
    check_equal(a("publish", "-", "--to", "self", "--tlp", "green", input=b"archive.example").code, OK, "the agency keeps a value")
    secret, key = web.token(a, "wall", "--rate", "500"), os.path.join(a.dir, "root.key")
    new = Node(place, "agency.a2", relayed=False, init=False)
    walls, lists, over = [web.Web(a, "wall", secret)], [], threading.Event()

    def publish():
        for number in range(1000):
            b.publish("load-%d.example\n" % number, "TLP:GREEN", ["agency.a"])
            if over.wait(0.5):
                return

    def poll():
        while not over.wait(0.1):
            for index, wall in enumerate(list(walls)):
                asked = time.monotonic()
                try:
                    answer = wall("/lists/domain.txt")
                except (OSError, http.client.HTTPException):
                    wall.connection.close()
                    continue
                if answer.status == 200:
                    lists.append((index, asked, time.monotonic(), set(answer.body.decode().split())))

    must(lambda: b"archive.example" in walls[0]("/lists/domain.txt").body, 30, "the firewall blocks it", lambda: walls[0]("/lists/domain.txt"))
    check_equal(a("backup", place.path("copy")).code, OK, "the first node is backed up")
    threads = [threading.Thread(target=work, daemon=True) for work in (publish, poll)]
    for thread in threads:
        thread.start()
    try:
        must(lambda: lists and len(lists[-1][3]) > 12, 60, "values arrive that the backup lacks", a.log_tail)
        added = new("node", "add", place.path("copy"), "--key", key, "--listen", "tcp://127.0.0.1:%d" % new.port, "--no-passphrase")
        check_equal(added.code, OK, "a node is added from it", str(added))
        web.enable(new)
        walls.append(web.Web(new, "wall", secret))
        new.spawn()
        must(lambda: any(index == 1 for index, *_ in lists), 120, "the new node serves the firewall", new.log_tail)
        check("[link.down]" not in b.log(), "the first node's link with the partner was left alone", b.log_tail())
        check(not os.path.exists(os.path.join(new.dir, "former.key")), "and the new node has deleted that node's key")
        check_equal(new("node", "revoke", id_of(a), "--key", key).code, OK, "the first node is revoked")
        a.stop()
        size = max(len(values) for *_, values in lists)
        must(lambda: len(lists[-1][3]) > size + 2, 60, "the list goes on growing", new.log_tail)
    finally:
        over.set()
        for thread in threads:
            thread.join()
    short = [(index, sorted(before - values)) for index, asked, _, values in lists for earlier, _, answered, before in lists
             if before - values and answered <= asked - (0 if earlier == index else 5)]
    check_equal(short[:3], [], "no list was shorter than one before it")


@story
def copy_of_a_node_that_only_dials(place):
    """Nobody can call the first node, so its copy calls the partner with that node's key. The first node keeps its link."""
    a, b = Node(place, "agency.a", relayed=False, init=False), place.node("agency.b")
    check_equal(a("init", "--agency", "agency.a", "--no-passphrase").code, OK, "an agency without an address")
    place.path("agency.a.card", a("card").text)
    check_equal(b("trust", "add", place.path("agency.a.card"), "--as", "agency.a", "--yes").code, OK, "is pinned")
    a.trust(b)
    a.start(), b.start()
    b.publish_good(indicators("early", 2)[0], "TLP:GREEN", ["agency.a"])
    must_hold(a, 2, 60, "and gets objects", a.log_tail)
    check_equal(a("backup", place.path("copy")).code, OK, "it is backed up")
    new = Node(place, "agency.a2", relayed=False, init=False)
    added = new("node", "add", place.path("copy"), "--key", os.path.join(a.dir, "root.key"), "--listen", "tcp://127.0.0.1:%d" % new.port,
                "--no-passphrase")
    check_equal(added.code, OK, "a node is added from that", str(added))
    new.start()
    must(lambda: len(links(new)) == 2, 60, "both others link with it", new.log_tail, b.log_tail)
    check("[link.down]" not in a.log(), "and the first node has lost no link", a.log_tail())


@story
def revoked(place):
    """A node is revoked at its sister: every link with it is closed everywhere, what it wrote stays, nothing more of it is taken."""
    a, b, c = place.mesh("agency.a", "agency.b", "agency.c")
    second, _ = sister(place, a, "agency.a2")
    second.start().caught_up()
    lost = id_of(second)
    must(lambda: len(links(second)) == 3, 30, "the second node is in the mesh", second.log_tail)
    good, _ = indicators("good", 4)
    second.publish_good(good, "TLP:GREEN", ["agency.b", "agency.c"])
    for node in (a, b, c):
        must(lambda: set(each["id"] for each in good) <= set(node.feed_ids()), 30, "%s has what it wrote before" % node.name, node.log_tail)
    result = a("node", "revoke", lost[:12], "--json")
    check_equal(result.code, OK, "it is revoked by its agency", str(result))
    check_equal(result.value["change"], "revoked", "and that is told")
    for node in (a, b, c):
        must(lambda: lost not in links(node), 10, "%s has no link with it" % node.name, node.log_tail)
    must(lambda: not links(second), 10, "it has no link with anybody", second.log_tail)
    bad, _ = indicators("bad", 2)
    second.publish(bad, "TLP:GREEN", ["agency.b", "agency.c"], seconds=20)
    after, _ = indicators("after", 3)
    b.publish_good(after, "TLP:AMBER", ["agency.a"])
    must(lambda: set(each["id"] for each in after) <= set(a.feed_ids()), 30, "the rest of the mesh lives on", a.log_tail)
    for node in (a, b, c):
        check(not set(each["id"] for each in bad) & set(node.feed_ids()), "%s has nothing of what it wrote afterwards" % node.name)
    check_equal(a("node", "revoke", lost, "--json").code, REFUSED, "a second cut at the same place says nothing new")
    check_equal(a("node", "renew", lost).code, REFUSED, "and a revoked node never comes back")
    check_equal(a("node", "revoke", "0123456789").code, NOT_FOUND, "an unknown node is told apart")
    check_equal(a("node", "revoke", lost, "--after", "x").code, USAGE, "and so is a number that is none")
    row = next(each for each in nodes_of(c) + nodes_of(a) if each["node"] == lost)
    check_equal(row["state"], "revoked", "the list says so")


@story
def by_itself(place):
    """A node revokes itself: its partners close the links, it says why it publishes nothing, and a new key makes it a member again."""
    a, b = place.mesh("agency.a", "agency.b")
    first, _ = indicators("first", 3)
    a.publish_good(first, "TLP:GREEN", [b])
    must_hold(b, 3, 30, "B has what A wrote", b.log_tail)
    result = a("node", "add", "--json")
    check_equal(result.code, OK, "a new key is certified while the old one can still tell", str(result))
    must(lambda: any(row["node"] == result.value["node"] for row in b("peers", "--json").value["nodes"]), 20, "B knows the new one", b.log_tail)
    check_equal(a("node", "revoke", "self", "--json").code, OK, "the old one is revoked")
    for node in (a, b):
        must(lambda: not links(node), 10, "%s has no link" % node.name, node.log_tail)
    status = a("status", "--json")
    check_equal((status.code, status.value["publishing"], status.value["revoked"]), (REFUSED, False, True), "A tells that it is revoked")
    check("node add" in status.value["publishing_reason"], "and what to do", repr(status.value))
    check_equal(a.publish(indicators("late", 1)[0], "TLP:GREEN", [b]).code, REFUSED, "nothing is published, and nothing put off")
    a.stop()
    place.start(a, link=False)
    must(lambda: links(a) and links(b), 40, "under the new key they are linked", a.log_tail, b.log_tail)
    check_equal(len(b.feed()), 3, "what A wrote before stays")


@story
def cut_in_the_past(place):
    """A node turns out to have been stolen a while ago: what it wrote after the cut is shown nowhere any more, what came before stays."""
    a, b = place.mesh("agency.a", "agency.b")
    second, _ = sister(place, a, "agency.a2")
    second.start().caught_up()
    must(lambda: len(links(second)) == 2, 30, "the second node is in the mesh", second.log_tail)
    good, values = indicators("good", 3)
    second.publish_good(good, "TLP:GREEN", ["agency.b"])
    # A node whose prekey came late gets copies in a later entry, which must be before the cut too.
    for node in (a, b):
        must(lambda: len(node.feed()) == 3, 30, "the good ones are at %s" % node.name, node.log_tail)
    cut = next(log["entries"] for log in second("status", "--json").value["logs"] if log["own"])
    stolen, lies = indicators("stolen", 3)
    second.publish_good(stolen, "TLP:GREEN", ["agency.b"])
    for node in (a, b):
        must(lambda: len(node.feed()) == 6, 30, "%s has all of it" % node.name, node.log_tail)
    check_equal(a("node", "revoke", id_of(second), "--after", cut, "--json").code, OK, "it is cut after the good ones")
    for node in (a, b):
        must(lambda: set(node.feed_ids()) == set(each["id"] for each in good), 10, "%s shows only those" % node.name, node.log_tail)
        check(node.finds(values[0]) and not node.finds(lies[0]), "and finds only those")
    b.stop()
    place.start(b)
    check_equal(set(b.feed_ids()), set(each["id"] for each in good), "also after a restart")


@story
def a_new_key(place):
    """A node gets a new key while it runs, starts again with it, and revokes the old one: old entries stay, new ones are taken."""
    a, b = place.mesh("agency.a", "agency.b")
    old = id_of(a)
    first, _ = indicators("first", 4)
    a.publish_good(first, "TLP:AMBER", [b])
    must_hold(b, 4, 30, "B has the entries under the old key", b.log_tail)
    result = a("node", "add", "--json")
    check_equal(result.code, OK, "a new key is made", str(result))
    new = result.value["node"]
    must(lambda: any(row["node"] == new for log in [b("status", "--json").value["logs"]] for row in log), 10, "B learns of it through the mesh", b.log_tail)
    a.stop()
    a.start()
    check_equal(id_of(a), new, "after a restart the new key is in force")
    check(not os.path.exists(os.path.join(a.dir, "node.key.next")), "and waits no longer")
    check_equal(a("node", "revoke", old, "--json").code, OK, "the old one is revoked, with its last entry here")
    more, _ = indicators("more", 4)
    must(lambda: links(a), 30, "A is linked again", a.log_tail, b.log_tail)
    a.publish_good(more, "TLP:RED", [b])
    must_hold(b, 8, 30, "B has the entries of both keys", b.log_tail)
    settle([a, b])  # a revocation that arrives during a publication stops it
    back, _ = indicators("back", 4)
    b.publish_good(back, "TLP:RED", [a])
    must_hold(a, 12, 30, "and A reads under its new one", a.log_tail)


@story
def renewed(place):
    """Near the end of its certificate a node renews it by itself; without the ops key it says so, and a command renews it."""
    a, b = place.mesh("agency.a", "agency.b")
    os.rename(os.path.join(b.dir, "ops.key"), os.path.join(place.dir, "b.ops.key"))
    until = {node: nodes_of(node)[0]["valid_until"] for node in (a, b)}
    for node in (a, b):
        node.stop()
        node.env["COMITY_CLOCK_OFFSET_MS"] = str(65 * DAY_MS)
    place.start(a, b)
    must(lambda: nodes_of(a)[0]["valid_until"] > until[a], 20, "A renewed its certificate", a.log_tail)
    must(lambda: "warn [certificate.ending] " in b.log() and "no ops key" in b.log(), 20, "B says that it cannot", b.log_tail)
    check_equal(nodes_of(b)[0]["valid_until"], until[b], "and did not")
    result = b("node", "renew", "--key", os.path.join(place.dir, "b.ops.key"), "--json")
    check_equal(result.code, OK, "the command does, with the key from elsewhere", str(result))
    check(result.value["valid_until"] > until[b] and result.value["running"], "for 90 days, at run time", repr(result.value))
    for node, other in ((a, b), (b, a)):
        must(lambda: told_until(node, other) == nodes_of(other)[0]["valid_until"], 30, "%s heard of %s's renewal" % (node.name, other.name), node.log_tail)
    for node in (a, b):
        node.stop()
        node.env["COMITY_CLOCK_OFFSET_MS"] = str(100 * DAY_MS)
    place.start(a, b)
    must(lambda: len(links(a)) == 1, 30, "after 100 days both still trust each other's certificate", a.log_tail, b.log_tail)
    objects, _ = indicators("late", 3)
    must(lambda: a.publish(objects, "TLP:AMBER", [b]).code == OK, 30, "and publish", a.log_tail)
    must_hold(b, 3, 30, "and read", b.log_tail)


@story
def a_sister_is_renewed(place):
    """The node that has the ops key renews its sister too, which learns of it through the mesh and goes on."""
    a, b = place.mesh("agency.a", "agency.b")
    second, _ = sister(place, a, "agency.a2")
    second.start().caught_up()
    must(lambda: len(links(second)) == 2, 30, "the second node is in the mesh", second.log_tail)
    until = {row["node"]: row["valid_until"] for row in nodes_of(a)}
    for node in (a, b, second):
        node.stop()
        node.env["COMITY_CLOCK_OFFSET_MS"] = str(65 * DAY_MS)
    place.start(a, b, second, link=False)
    for node in (a, second):
        must(lambda: all(row["valid_until"] > until[row["node"]] for row in nodes_of(node)), 90, "%s knows that both are renewed" % node.name, node.log_tail)
    must(lambda: len(links(second)) == 2, 30, "and the second node is linked", second.log_tail)


@story
def added_by_request(place):
    """A node on another machine, without any key of the agency: its request is signed where the key is and applied at both."""
    a, b = place.mesh("agency.a", "agency.b")
    node, request = Node(place, "agency.a3", init=False), os.path.join(place.dir, "request")
    result = node("node", "add", "--card", a.card_path, "--listen", "tcp://127.0.0.1:%d" % node.port, "--advertise",
                  "tcp://127.0.0.1:%d" % node.relay.port, "--no-passphrase", "--request", request, "--json")
    check_equal(result.code, OK, "the request is made", str(result))
    node.spawn()
    must(lambda: node.process.poll() is not None, 20, "the node does not run before it is a node of the agency", node.log_tail)
    node.process = None
    check_equal(a("root", "sign", request).code, OK, "it is signed")
    check_equal(a("root", "apply", request).code, OK, "applied where the agency's node runs")
    check_equal(node("root", "apply", request).code, OK, "and at the new one")
    node.trust(b)
    node.start()
    must(lambda: len(links(node)) == 2, 30, "which is linked with its sister and the partner", node.log_tail, b.log_tail)
    objects, _ = indicators("third", 3)
    must(lambda: b.publish(indicators("probe", 1)[0], "TLP:GREEN", ["agency.a"]).value["audience"][0]["nodes"] == 2, 30, "the partner seals to it", b.log_tail)
    b.publish_good(objects, "TLP:RED", ["agency.a"])
    must(lambda: set(each["id"] for each in objects) <= set(node.feed_ids()), 30, "and it reads", node.log_tail)


@story
def ended(place):
    """A certificate that was not renewed ends: no links, no publishing, and the reason is told; the command brings the node back."""
    a, b = place.mesh("agency.a", "agency.b")
    for node in (a, b):
        node.stop()
    os.rename(os.path.join(b.dir, "ops.key"), os.path.join(place.dir, "b.ops.key"))
    for node in (a, b):
        node.env["COMITY_CLOCK_OFFSET_MS"] = str(91 * DAY_MS)
    a.start()
    b.spawn()
    must(lambda: b("peers").code == OK, 30, "B runs", b.log_tail)
    result = b("status", "--json")
    check_equal(result.code, REFUSED, "but not well")
    status = result.value
    check(not status["publishing"] and "renew" in status["publishing_reason"], "B publishes nothing and says why", repr(status))
    check(not happens(lambda: links(a), 3), "nobody links with an ended certificate", a.log_tail)
    check_equal(b("node", "renew", "--key", os.path.join(place.dir, "b.ops.key")).code, OK, "B is renewed")
    # Both were away past their certificates' ends, and nobody else can tell them: the cards go by hand.
    for node, other in ((a, b), (b, a)):
        with open(other.card_path, "wb") as file:
            file.write(other("card").out)
        check_equal(node("trust", "update", other.card_path).code, OK, "%s takes the longer chain from a file" % node.name)
    must(lambda: len(links(a)) == 1, 40, "and they are linked again", a.log_tail, b.log_tail)


main()
