#!/usr/bin/python3
"""A scripted partner for a node that speaks the protocol of gossip/PROTOCOL.md: dials it and is dialled by it, and says of each
step whether the node does as part A binds it. README.md beside this file tells how it is run."""
import argparse
import json
import os
import sys
import time
import uuid

import msgpack
import zmq
from zmq.utils.monitor import recv_monitor_message

import formats
import link as links
from formats import DIRECT, RECALL
from items import make_item
from link import CHARTERS, DIGEST, HAVE, HEADS, HELLO, PROOF, PUSH, SAYS, SKIPS_UNKNOWN, SUMS, TAGS, TRUST, VERIFIED, VERIFY, \
    Link, Mesh, Own

DICTIONARY = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "crypto", "dictionary.c")
CLEAR, GREEN, RED = 1, 2, 5
ASK_EVERY_S = 0.1  # within the budget of 1.2


class Stop(Exception):
    """The steps that follow need this one."""


class Script:
    def __init__(self, options):
        self.options, self.wrong, self.asked = options, 0, 0
        stranger = Own()  # of an agency that the node does not know, so that TRUST differs
        stranger = formats.Chain(formats.make_chain("stranger." + options.name, [(stranger.seed, stranger.curve, "")]))
        self.dialler, self.chartered = Own(others=[stranger]), Own(features=SKIPS_UNKNOWN | CHARTERS, others=[stranger])
        self.listener = Own(options.listen, SKIPS_UNKNOWN | CHARTERS | SAYS)
        self.liars = {name: Own() for name in ("proof", "version", "malformed", "signature", "order", "payload")}
        own = [self.dialler, self.listener, self.chartered, *self.liars.values()]
        chain = formats.Chain(formats.make_chain(options.name, [(node.seed, node.curve, node.endpoint) for node in own]))
        for node in own:
            node.join(chain)
        prekeys = self.dialler.append_prekey().data + self.listener.append_prekey().data
        self.card = formats.make_card(chain.data, prekeys)
        with open(options.peer, encoding="utf-8") as file:
            peer, entries = formats.read_card(file.read())
        self.mesh = Mesh(own, chain, peer, formats.read_dictionary(options.dictionary))
        del entries
        if options.trace:
            self.mesh.trace = lambda way, message: print("#", way, links.name_of(message), short(message[1:]), flush=True)

    # --- steps ---

    def step(self, name, section, expected, until, came="nothing", seconds=None, needed=False):
        """Waits until this is true. `came`: what there is instead, or a function that says it. What was wrong since the step before
        counts, too."""
        try:
            value = self.mesh.run(lambda: self.fault() or until(), self.options.patience if seconds is None else seconds)
            fault = self.fault()
        except formats.Refused as error:
            value, fault = None, str(error)
        except Exception as error:  # a payload or statement whose fields are not what they should be
            value, fault = None, "what cannot be read: %r" % error
        for link in self.mesh.links:
            link.fault = None
        if value and not fault:
            print("ok " + name, flush=True)
            return value
        self.fail(name, section, expected, fault or (came() if callable(came) else came))
        if needed:
            raise Stop(name)
        return None

    def fail(self, name, section, expected, came):
        self.wrong += 1
        print("not ok %s: expected %s; came %s; PROTOCOL.md %s" % (name, expected, came, section), flush=True)

    def fault(self):
        return next((link.fault for link in self.mesh.links if link.fault), None)

    def ask(self, link):
        """VERIFY, and {node id: (head, id of that entry)} of a VERIFIED that is rightly signed."""
        nonce = os.urandom(16)
        self.mesh.run(lambda: time.monotonic() > self.asked + ASK_EVERY_S, 1)
        self.asked = time.monotonic()
        link.send(VERIFY, nonce)
        answer = self.mesh.run(lambda: next((each for each in link.heard if each[0] == VERIFIED and each[1] == nonce), None),
                               self.options.patience)
        formats.need(answer, "6.7", "no VERIFIED")
        _, _, lacking, rows, signature = answer
        subject = links.rows_hash(nonce, link.own.id, lacking, rows)
        formats.need(formats.verifies(link.peer.key, signature, 4, 1, self.mesh.peer.id, 0, subject), "6.7",
                     "a VERIFIED whose signature does not verify")
        ids = [rows[at:at + 16] for at in range(0, len(rows), 56)]
        formats.need(ids == link.common, "6.7", "rows that are not those of all common logs in rising order")
        return {rows[at:at + 16]: (int.from_bytes(rows[at + 16:at + 24], "big"), rows[at + 24:at + 56])
                for at in range(0, len(rows), 56)}

    def held(self, link, entry):
        """Does the node hold our log up to this entry?"""
        return self.ask(link)[entry.node][0] >= entry.number

    def agreed(self, link):
        """An equal DIGEST ends the matter: no answer comes before that to a later question."""
        before = len(link.heard)
        link.tell_digest()
        rows = self.ask(link)
        return (not any(each[0] in (DIGEST, HEADS, SUMS) for each in link.heard[before:]) and
                all(rows[node][0] == len(self.mesh.logs[node]) for node in link.common))

    # --- opening a link ---

    def meet(self):
        """Dials until the node answers HELLO: it may not have pinned our card yet."""
        end = time.monotonic() + self.options.wait
        while True:
            link = Link(self.mesh, self.dialler)
            link.hello()
            if self.mesh.run(lambda: link.peer or link.fault, 1) or time.monotonic() > end:
                return link
            link.close()

    def open(self, own):
        """A link of another node of ours, all that 6.1 and 6.2 ask for done."""
        link = Link(self.mesh, own)
        link.hello()
        if self.mesh.run(lambda: link.peer, self.options.patience):
            link.prove()
            if self.mesh.run(lambda: link.proved, self.options.patience):
                link.tell_trust()
                self.mesh.run(lambda: link.common or link.fault, self.options.patience)
        if not link.common:
            self.fail("dialled: by another node", "6.2", "HELLO, PROOF and TRUST as before",
                      link.fault or "no agreement on what is common")
            raise Stop("dialled: by another node")
        return link

    def refused(self, own):
        """A new link of this node is turned away: by CURVE, or without an answer to HELLO."""
        link = Link(self.mesh, own)
        monitor = link.socket.get_monitor_socket(zmq.EVENT_HANDSHAKE_FAILED_AUTH | zmq.EVENT_HANDSHAKE_FAILED_PROTOCOL)
        link.hello()
        self.mesh.run(lambda: link.peer or monitor.poll(0), 3)
        if monitor.poll(0):
            recv_monitor_message(monitor)
        let_in = link.peer
        link.socket.disable_monitor()
        link.close()
        return not let_in

    # --- the script ---

    def item(self, value, tlp=GREEN):
        name, made = "indicator--%s" % uuid.uuid4(), time.strftime("%Y-%m-%dT%H:%M:%S.000Z", time.gmtime())
        text = json.dumps({"type": "indicator", "spec_version": "2.1", "id": name, "created": made, "modified": made,
                           "valid_from": made,
                           "pattern": "[domain-name:value = '%s']" % value, "pattern_type": "stix"}, separators=(",", ":")).encode()
        modified = formats.now() // 1000 * 1000
        return name, make_item("indicator", tlp, text, name, [(3, value.encode())], modified=modified)

    def dial(self):
        """What a node does with a partner that dials it."""
        link = self.meet()
        self.step("dialled: HELLO", "6.1", "HELLO of the card's agency, version 1", lambda: link.peer, seconds=0, needed=True)
        link.prove()
        self.step("dialled: PROOF", "6.1", "a signature over both keys and both nonces", lambda: link.proved, needed=True)
        link.tell_trust()
        self.step("dialled: TRUST", "6.2", "TRUST", lambda: link.last(TRUST), needed=True)
        self.step("dialled: TAGS", "6.2", "TAGS with both agencies, as the sums differ", lambda: link.last(TAGS), needed=True)
        self.step("dialled: DIGEST", "6.3", "a DIGEST of today's generations",
                  lambda: (link.last(DIGEST) or [])[1:3] == [link.theirs, link.generation],
                  lambda: short(link.last(DIGEST)))
        link.tell_digest(os.urandom(16))
        self.step("dialled: HEADS", "6.3", "HEADS with all buckets, as the digests differ",
                  lambda: (link.last(HEADS) or [0] * 4)[3] == links.ALL_BUCKETS,
                  lambda: short(link.last(HEADS)))
        self.step("dialled: ENTRIES", "6.4", "the entries that HEADS named, signed and chained", lambda: all(
            len(self.mesh.logs[link.by_tag[tag]]) >= number for tag, number in link.last(HEADS)[5]))
        self.step("dialled: equal digests", "6.3", "no answer to a DIGEST that is equal, and our log in VERIFIED",
                  lambda: self.agreed(link))
        self.read(link)
        self.write(link)
        if link.announced & CHARTERS:
            other = self.open(self.chartered)
            self.step("dialled: TAGS with charters", "6.2", "both agencies, each with what its chain has to say",
                      lambda: other.last(TAGS))
            other.close()
        return link

    def read(self, link):
        """An object that the node published for us."""
        asked = set()

        def found():
            for node, number in self.mesh.wanted(self.dialler):
                if (node, number) not in asked:
                    asked.add((node, number))
                    link.send(links.WANT, [[link.tag(node), number]])
            return [item for _, item in self.mesh.items(self.dialler) if not item["type"].startswith("comity-")]
        items = self.step("dialled: an object of yours", "5", "an object published to %s" % self.options.name, found,
                          seconds=self.options.wait)
        for item in items or []:
            print("# %s, %s" % (item["id"], ", ".join(value.decode(errors="replace") for _, value in item["observables"])))

    def write(self, link):
        """Objects that we publish for the node."""
        name, item = self.item("pushed.%s" % self.options.name)
        entry = link.publish([item])
        self.step("dialled: an entry with its payload", "6.6", "our BLOCK in VERIFIED", lambda: self.held(link, entry))
        print("# the node shows %s as an object of %s" % (name, self.options.name))
        link.publish([self.item("gap.%s" % self.options.name)[1]], tell=False)
        second = link.publish([self.item("behind.%s" % self.options.name)[1]])
        link.tell_heads(0)
        self.step("dialled: an entry that it missed", "6.4", "GET, and our log up to the last entry in VERIFIED",
                  lambda: self.held(link, second))
        if link.features & SKIPS_UNKNOWN:
            link.send(60000, "of a later version")
            self.step("dialled: an unknown message", "6.8", "a link that goes on", lambda: self.held(link, second))
        self.recall(link, "dialled")

    def recall(self, link, side):
        """A direct payload, its acknowledgement, and the answer to its recall."""
        name, item = self.item("direct.%s" % self.options.name, RED)
        entry = link.publish([item], DIRECT)
        self.step(side + ": a direct payload", "6.5", "WANT, then HAVE as the acknowledgement", lambda: any(
            [link.tag(entry.node), entry.number] in each[1] for each in link.heard if each[0] == HAVE))
        notice = msgpack.packb([1, entry.number, 1, formats.now(), "a test", [0], [name]])
        replacement = link.publish([make_item("comity-recall", CLEAR, notice, "comity-recall--%s" % uuid.uuid4())], DIRECT)
        recall = link.own.append(RECALL, formats.make_recall(entry.number, replacement.number, [0]))
        link.send(PUSH, recall.data, 2, None)

        def receipt():
            if link.features & SAYS:
                items = link.said
            else:
                for node, number in self.mesh.wanted(self.dialler):
                    link.send(links.WANT, [[link.tag(node), number]])
                items = [item for _, item in self.mesh.items(self.dialler)]
            texts = [formats.unpack(each["text"], "5.6") for each in items if each["type"] == "comity-receipt"]
            # A recall that comes before the node has read the payload finds no item there.
            return any(text[1:3] == [entry.node, entry.number] and text[3] <= 1 for text in texts)
        way = "by SAY" if link.features & SAYS else "in the log, as we did not announce SAY"
        self.step(side + ": a receipt of a recall", "5.6", "comity-receipt of the item, " + way, receipt)

    def listen(self):
        """What a node does with a partner that it dials."""
        def newest():
            return next((link for link in reversed(self.mesh.links) if link.own is self.listener and link.common), None)
        link = self.step("dialling: HELLO, PROOF and TRUST", "6.1", "a link to %s" % self.options.listen, newest,
                         seconds=self.options.wait, needed=True)
        self.step("dialling: one HELLO and one PROOF", "6.1", "each once", lambda: (link.count(HELLO), link.count(PROOF)) == (1, 1))
        self.step("dialling: equal digests", "6.3", "no answer to a DIGEST that is equal", lambda: self.agreed(newest()))
        if link.features & SAYS:
            self.recall(newest(), "dialling")

    def misbehave(self, good):
        """What a node has to refuse. Each misdeed is another node's of ours, since a node that was refused stays so for an hour."""
        liar = self.liars["proof"]
        link = Link(self.mesh, liar)
        link.hello()
        self.mesh.run(lambda: link.peer, self.options.patience)
        link.send(PROOF, bytes(64))
        self.turned_away("a PROOF that does not verify", "6.1", liar)

        link = Link(self.mesh, self.liars["version"])
        link.hello(version=2)
        self.step("refused: HELLO of version 2", "6.8", "no open link", lambda: self.ask(good) and not link.count(TRUST))
        link.close()
        self.open(self.liars["version"]).close()  # no misdeed: 8

        liar = self.liars["malformed"]
        self.open(liar).send(DIGEST, "no number")
        self.turned_away("a malformed message", "8", liar)

        liar = self.liars["signature"]
        entry = liar.make(formats.PREKEY, liar.prekey + formats.u64(formats.now()))
        self.open(liar).send(PUSH, entry.data[:-1] + bytes([entry.data[-1] ^ 1]), 2, None)
        self.turned_away("an entry with a bad signature", "8", liar)

        liar = self.liars["payload"]
        link = self.open(liar)
        self.turned_away_payload(link, liar)

        liar = self.liars["order"]
        link = self.open(liar)
        first = liar.make(formats.PREKEY, liar.prekey + formats.u64(formats.now()))
        third = liar.make(formats.PREKEY, liar.prekey + formats.u64(formats.now()), 3, first.id)
        link.send(links.ENTRIES, link.tag(liar.id), 1, first.data + third.data)
        self.turned_away("entries that do not follow one another", "4.3", liar)
        self.step("refused: nothing of it was kept", "4.3", "empty logs in VERIFIED", lambda: not any(
            self.ask(good)[self.liars[name].id][0] for name in ("signature", "order")))

    def turned_away_payload(self, link, liar):
        link.publish([self.item("other.%s" % self.options.name)[1]], tell=False)
        block = liar.log.pop()
        link.send(PUSH, block.data, 0, bytes(block.block()["size"]))
        self.turned_away("a payload that is not the one its entry names", "6.5", liar)

    def turned_away(self, what, section, liar):
        self.step("refused: " + what, section, "no new link for this node", lambda: self.refused(liar))

    def run(self):
        with open(self.options.card, "w", encoding="utf-8") as file:
            file.write(self.card)
        door = links.listen(self.mesh, self.listener) if self.options.listen else None
        print("# pin %s at your node (fingerprint %s) and publish an indicator to %s" %
              (self.options.card, formats.fingerprint(self.mesh.chain.id), self.options.name), flush=True)
        try:
            good = self.dial()
            if door:
                self.listen()
            self.misbehave(good)
        except Stop as step:
            print("# the steps behind '%s' were not tried" % step)
        finally:
            if door:
                door.stop()
        return 1 if self.wrong else 0


def short(value):
    if isinstance(value, (list, tuple)):
        return "[%s]" % " ".join(short(each) for each in value)
    return "%s:%d" % (value[:8].hex(), len(value)) if isinstance(value, bytes) else str(value)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--peer", required=True, metavar="CARD", help="card of the agency whose node is tried")
    parser.add_argument("--card", required=True, metavar="FILE", help="where to write the partner's own card")
    parser.add_argument("--listen", default="", metavar="ENDPOINT",
                        help="tcp://HOST:PORT at which the node can dial the partner; without it only one direction is tried")
    parser.add_argument("--name", default="conformance.example", help="name of the partner's agency")
    parser.add_argument("--dictionary", default=DICTIONARY, help="crypto/dictionary.c")
    parser.add_argument("--wait", type=float, default=300, metavar="SECONDS",
                        help="for what an operator does: pin the card, publish an object")
    parser.add_argument("--patience", type=float, default=10, metavar="SECONDS", help="for what the node does by itself")
    parser.add_argument("--trace", action="store_true", help="print each message")
    sys.exit(Script(parser.parse_args()).run())


if __name__ == "__main__":
    main()
