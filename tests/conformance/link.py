"""Links of a small node (gossip/PROTOCOL.md 1.1 and 6): they answer what the other side asks by themselves, and keep what it said
for the script."""
import os
import time

import msgpack
import nacl.bindings as sodium
import zmq
from zmq.auth.thread import ThreadAuthenticator
from zmq.utils import z85

import formats
from items import read_item
from formats import BLOCK, EPOCH, PREKEY, RELAY, ZEROS, derived, hashed, need, u32, u64

(HELLO, PROOF, TAGS, CHAIN, DIGEST, HEADS, GET, ENTRIES, WANT, PAYLOAD, PUSH, HAVE, ANNOUNCE, GRAFT, PRUNE, TRUST, FORK, VERIFY,
 VERIFIED, SUMS, STREAM,
 LACKS, SAY, SAID) = range(1, 25)
NAMES = ("", "HELLO", "PROOF", "TAGS", "CHAIN", "DIGEST", "HEADS", "GET", "ENTRIES", "WANT", "PAYLOAD", "PUSH", "HAVE", "ANNOUNCE",
         "GRAFT", "PRUNE",
         "TRUST", "FORK", "VERIFY", "VERIFIED", "SUMS", "STREAM", "LACKS", "SAY", "SAID")
ALL_BUCKETS = 2**64 - 1
RANGE_BYTES = 255 << 10
SKIPS_UNKNOWN, CHARTERS, SAYS = 1, 64, 128  # features, 6.8


def name_of(message):
    number = message[0] if isinstance(message, (list, tuple)) and message else 0
    return NAMES[number] if number in range(1, len(NAMES)) else "message %s" % number


def xor(one, other):
    return bytes(a ^ b for a, b in zip(one, other))


# --- what both sides of a link derive ---

def link_key(one, other):
    """6.1, of both nonces."""
    return hashed("comity-link-key", min(one, other) + max(one, other))


def proof_hash(curve, other_curve, nonce, other_nonce):
    """6.1: what a side's PROOF signs, its own key and nonce first."""
    return hashed("comity-link", curve + other_curve + nonce + other_nonce)


def trust_sum(key, side, agencies):
    """6.2. Of each agency its id, the number of its records, and the hash that tells its chain."""
    total = ZEROS
    for agency, records, tip in agencies:
        total = xor(total, hashed("comity-trust", agency + u32(records) + tip))
    return derived(key, "comity-trust", total + bytes([side]))[:16]


def tag_of(key, name):
    """6.2"""
    return derived(key, "comity-tag", name)[:8]


def digest_of(key, logs):
    """6.3. Of each log its node, how many entries it has, and the id of the last."""
    total = ZEROS
    for node, head, last in logs:
        if head:
            total = xor(total, derived(key, "comity-digest", node + u64(head) + last))
    return total[:16]


def rows_hash(nonce, asker, lacking, rows):
    """6.7: what VERIFIED signs."""
    return hashed("comity-heads", nonce + asker + u64(lacking) + rows)


class Own:
    """A node of our agency: its keys, its log and the payloads that it gives. `others`: chains that it trusts beside the two
    agencies'."""

    def __init__(self, endpoint="", features=SKIPS_UNKNOWN, others=()):
        self.features, self.others = features, list(others)
        self.seed, self.curve_secret, self.prekey_secret = os.urandom(32), os.urandom(32), os.urandom(32)
        self.curve, self.endpoint = sodium.crypto_scalarmult_base(self.curve_secret), endpoint
        self.log, self.payloads, self.epoch = [], {}, None

    def join(self, chain):
        self.agency, self.id = chain.id, hashed("comity-node", chain.id + formats.public_of(self.seed))[:16]
        self.name = self.agency + self.id
        self.prekey = u32(1) + sodium.crypto_scalarmult_base(self.prekey_secret)

    def make(self, kind, body, number=0, before=None):
        """The next entry, which is not in the log yet; or one of another place."""
        before = before or (self.log[-1].id if self.log else ZEROS)
        return formats.read_entries(formats.make_entry(self.seed, kind, self.agency, self.id, number or len(self.log) + 1, before,
                                                       body))[0]

    def append(self, kind, body, payload=None):
        entry = self.make(kind, body)
        self.log.append(entry)
        if payload:
            self.payloads[entry.number] = payload
        return entry

    def append_prekey(self):
        return self.append(PREKEY, self.prekey + u64(formats.now()))


class Mesh:
    """What all our nodes know: the agencies that they trust and the logs of these."""

    def __init__(self, own, chain, peer, dictionary):
        self.own, self.chain, self.peer, self.dictionary = own, chain, peer, dictionary
        self.logs = {node: [] for node in [*chain.nodes, *peer.nodes]}
        self.logs.update((node.id, node.log) for node in own)
        self.payloads, self.links, self.trace = {}, [], None
        self.listeners = {}  # sockets, and the node of each

    def run(self, until, seconds):
        """Lets all links work until this is true; its last value."""
        end = time.monotonic() + seconds
        while True:
            value = until()
            if value or time.monotonic() > end:
                return value
            poller = zmq.Poller()
            for socket in {link.socket for link in self.links} | set(self.listeners):
                poller.register(socket, zmq.POLLIN)
            for socket, _ in poller.poll(20):
                self.receive(socket)

    def receive(self, socket):
        *route, content = socket.recv_multipart(copy=False)
        route = [frame.bytes for frame in route]
        link = next((link for link in self.links if link.socket is socket and link.route == route), None)
        if not link:  # a link that the other side dialled
            link = Link(self, self.listeners[socket], socket, route)
            link.user = content.get("User-Id")
        link.take(content.bytes)

    def take_entries(self, data):
        """4.3, with every signature checked. False: there is a gap in front of them."""
        for entry in formats.read_entries(data):
            log = self.logs.get(entry.node)
            need(log is not None, "4.3", "an entry of a log that is not common")
            if entry.number <= len(log):
                continue
            if entry.number > len(log) + 1:
                return False
            need(entry.follows(log[-1] if log else None), "4.3", "an entry that does not follow its log")
            need(entry.signed_by(self.peer if entry.agency == self.peer.id else self.chain), "4.3",
                 "an entry whose signature does not verify")
            log.append(entry)
        return True

    def items(self, reader):
        """[(BLOCK entry, item)] of all that the peer's nodes sealed to this node and whose payload is here."""
        found = []
        for node in self.peer.nodes:
            for entry in self.logs[node]:
                payload = self.payloads.get((node, entry.number))
                secret = entry.kind == BLOCK and payload and self.epoch_of(entry, reader)  # a pushed one may be for others
                if secret:
                    items = formats.open_block(secret, entry.block(), payload, self.dictionary)
                    found += [(entry, read_item(item)) for item in items]
        return found

    def epoch_of(self, entry, reader):
        """The secret of a block's epoch, if this node is among its readers."""
        epoch = self.logs[entry.node][entry.block()["epoch"] - 1]
        need(epoch.kind == EPOCH or (epoch.number == entry.number and formats.names_ciphertexts(epoch.body)), "4.1",
             "a BLOCK that names an entry which is no EPOCH")
        return formats.open_epoch(epoch.body, entry.agency + entry.node, reader.name, reader.prekey, reader.prekey_secret)

    def wanted(self, reader):
        """Payloads that are meant for this node and not here."""
        return [(node, entry.number) for node in self.peer.nodes for entry in self.logs[node]
                if entry.kind == BLOCK and (node, entry.number) not in self.payloads and self.epoch_of(entry, reader)]


class Link:
    """One link. `heard` has all messages that came, oldest first."""

    def __init__(self, mesh, own, socket=None, route=()):
        self.mesh, self.own, self.route = mesh, own, list(route)
        self.side, self.other = (2, 1) if socket else (1, 2)
        self.nonce, self.peer, self.key, self.user = os.urandom(32), None, None, None
        self.heard, self.fault, self.proved, self.announced, self.features = [], None, False, 0, 0
        self.generation, self.theirs, self.common, self.by_tag = 1, 0, [], {}
        self.session, self.said = None, []  # 6.9: the secret of what the other side says, and the items
        self.socket = socket or self.dial()
        mesh.links.append(self)

    def dial(self):
        node = next(node for node in self.mesh.peer.nodes.values() if node.endpoints and not node.cut)
        socket = zmq.Context.instance().socket(zmq.DEALER)
        socket.linger = 0
        socket.curve_publickey, socket.curve_secretkey = z85.encode(self.own.curve), z85.encode(self.own.curve_secret)
        socket.curve_serverkey = z85.encode(node.curve)
        socket.connect(node.endpoints[0])
        return socket

    def close(self):
        self.mesh.links.remove(self)
        if self.side == 1:
            self.socket.close()

    # --- messages ---

    def send(self, *message):
        self.send_bytes(msgpack.packb(message))
        if self.mesh.trace:
            self.mesh.trace(">", message)

    def send_bytes(self, data):
        self.socket.send_multipart([*self.route, data])

    def take(self, data):
        """Answers a message. Whatever is wrong with it is the other side's fault, and the link's first one is kept."""
        message = None
        try:
            message = formats.unpack(data, "6")
            if self.mesh.trace:
                self.mesh.trace("<", message)
            self.heard.append(message)
            answer = getattr(self, "on_" + name_of(message).lower(), None)
            if answer:
                answer(*message[1:])
        except formats.Refused as fault:
            self.fault = self.fault or "%s: %s" % (name_of(message), fault)
        except Exception as fault:  # fields of other types than 6 has, numbers that lead nowhere
            self.fault = self.fault or "%s that cannot be read: %r" % (name_of(message), fault)

    def last(self, kind):
        return next((message for message in reversed(self.heard) if message[0] == kind), None)

    def count(self, kind):
        return sum(message[0] == kind for message in self.heard)

    # --- 6.1 ---

    def hello(self, version=1):
        self.send(HELLO, version, self.own.agency, self.own.id, self.nonce, b"comity+f" + u32(0) + u32(self.own.features))

    def on_hello(self, version, agency, node, nonce, features):
        if self.peer:
            return
        need(version == 1 and agency == self.mesh.peer.id and node in self.mesh.peer.nodes, "6.1",
             "a HELLO of another agency than the card's")
        self.peer = self.mesh.peer.nodes[node]
        if self.side == 2:
            need(self.user == z85.encode(self.peer.curve).decode(), "6.1",
                 "a HELLO over a link with another CURVE key than the node's")
            self.hello()
        self.announced = int.from_bytes(features[12:], "big") if features[:8] == b"comity+f" else 0
        self.features = self.own.features & self.announced
        self.key = link_key(self.nonce, nonce)
        self.to_prove = proof_hash(self.peer.curve, self.own.curve, nonce, self.nonce)
        subject = proof_hash(self.own.curve, self.peer.curve, self.nonce, nonce)
        self.proof = formats.sign(self.own.seed, 3, self.side, self.own.agency, 0, subject)
        if self.side == 2:
            self.prove()

    def prove(self):
        self.send(PROOF, self.proof)

    def on_proof(self, signature):
        need(self.peer and formats.verifies(self.peer.key, signature, 3, self.other, self.mesh.peer.id, 0, self.to_prove), "6.1",
             "a PROOF that does not verify")
        self.proved = True
        if self.side == 2:
            self.tell_trust()

    # --- 6.2 ---

    def trusted(self):
        return [self.mesh.chain, self.mesh.peer, *self.own.others]

    def tip(self, chain):
        """The hash that tells one chain from another of the same agency."""
        if self.features & CHARTERS and chain.charter:
            return hashed("comity-charter", chain.last + hashed("comity-agency", chain.charter))
        return chain.last

    def weight(self, chain):
        """What makes it overrule another."""
        if not self.features & CHARTERS:
            return chain.records
        return min(chain.root["generation"], 254) << 24 | bool(chain.charter) << 23 | min(chain.vouched,
                127) << 16 | min(chain.records, 65535)

    def trust_sum(self, side, chains):
        return trust_sum(self.key, side, [(chain.id, chain.records, self.tip(chain)) for chain in chains])

    def tag(self, name):
        return tag_of(self.key, name)

    def agency_pair(self, chain, side):
        return [self.tag(chain.id + bytes([side])), self.weight(chain) << 32 | int.from_bytes(self.tag(self.tip(chain))[:4], "big")]

    def tell_trust(self):
        self.send(TRUST, self.generation, self.trust_sum(self.side, self.trusted()))

    def on_trust(self, generation, total):
        self.theirs = generation
        if total == self.trust_sum(self.other, self.trusted()):
            self.share()
        else:
            self.send(TAGS, self.generation, [self.agency_pair(chain, self.side) for chain in self.trusted()])

    def on_tags(self, generation, pairs):
        self.theirs = generation
        need([self.agency_pair(chain, self.other) in pairs for chain in (self.mesh.chain, self.mesh.peer)] == [True, True], "6.2",
             "TAGS that do not name both agencies with their chains")
        self.share()

    def share(self):
        self.common = sorted([*self.mesh.chain.nodes, *self.mesh.peer.nodes])
        self.by_tag = {self.tag(node): node for node in self.common}

    # --- 6.3, 6.4 ---

    def digest(self):
        """What DIGEST says of the common logs: their digest, and the sum of their heads."""
        logs = [(node, len(log), log[-1].id if log else ZEROS) for node,
                log in ((node, self.mesh.logs[node]) for node in self.common)]
        return digest_of(self.key, logs), sum(head for _, head, _ in logs)

    def tell_digest(self, digest=None):
        own, total = self.digest()
        self.send(DIGEST, self.generation, self.theirs, digest or own, True, total)

    def tell_heads(self, buckets=ALL_BUCKETS):
        heads = [[self.tag(node), len(self.mesh.logs[node])] for node in self.common if self.mesh.logs[node]]
        self.send(HEADS, self.generation, self.theirs, buckets, 0, heads)

    def on_digest(self, theirs, ours, digest, welcome, total):
        del theirs, ours, total
        if welcome and self.common and digest != self.digest()[0]:
            self.tell_heads()

    def on_heads(self, theirs, ours, buckets, credit, pairs):
        """Asks for what is missing here, and tells in turn where this side is ahead."""
        del theirs, ours, credit
        self.on_announce(pairs)
        told = {self.by_tag.get(tag): number for tag, number in pairs}
        ahead = [[self.tag(node), len(self.mesh.logs[node])] for node in self.common
                 if len(self.mesh.logs[node]) > told.get(node, 0)]
        if buckets and ahead:
            self.send(HEADS, self.generation, self.theirs, 0, 0, ahead)

    def on_announce(self, pairs):
        for tag, number in pairs:
            node = self.by_tag.get(tag)
            if node and number > len(self.mesh.logs[node]):
                self.send(GET, tag, len(self.mesh.logs[node]) + 1, RANGE_BYTES)

    def on_get(self, tag, first, size):
        data = b""
        for entry in self.mesh.logs[self.by_tag[tag]][first - 1:]:
            if len(data) + len(entry.data) > min(size, RANGE_BYTES):
                break
            data += entry.data
        self.send(ENTRIES, tag, first, data)

    def on_entries(self, tag, first, data):
        del tag, first
        self.mesh.take_entries(data)

    # --- 6.5, 6.6 ---

    def on_push(self, data, state, payload):
        entry = formats.read_entries(data)[0]
        if not self.mesh.take_entries(data):
            self.on_announce([[self.tag(entry.node), entry.number]])
        if state == 0:
            self.mesh.payloads[entry.node, entry.number] = payload

    def on_want(self, pairs):
        for tag, number in pairs:
            self.send(PAYLOAD, tag, number, self.own.payloads.get(number) if self.by_tag.get(tag) == self.own.id else None)

    def on_payload(self, tag, number, payload):
        if payload is not None:
            self.mesh.payloads[self.by_tag[tag], number] = payload

    # --- 6.7, 6.9 ---

    def on_verify(self, nonce):
        rows = b"".join(node + u64(len(log)) + (log[-1].id if log else ZEROS) for node,
                        log in ((node, self.mesh.logs[node]) for node in self.common))
        subject = rows_hash(nonce, self.peer.id, 0, rows)
        self.send(VERIFIED, nonce, 0, rows, formats.sign(self.own.seed, 4, 1, self.own.agency, 0, subject))

    def on_say(self, number, sealed):
        reader = formats.Reader(sealed, "6.9")
        need(reader.number(1) == 1, "6.9", "a SAY of another version")
        if reader.number(1):
            body, signature = reader.take(964), reader.take(64)
            subject = hashed("comity-say", body + self.own.id)
            need(formats.verifies(self.peer.key, signature, 3, 3, self.mesh.peer.id, 0, subject), "6.9",
                 "the opening of a session that the node did not sign")
            self.session = formats.open_epoch(body, self.mesh.peer.id + self.peer.id, self.own.name, self.own.prekey,
                                              self.own.prekey_secret)
        need(self.session, "6.9", "a SAY of a session that was not opened on this link, or not for this node")
        self.said.append(read_item(formats.unseal(derived(self.session, "comity-say"), sealed[reader.at:], b"", "6.9",
                                                  u64(number) + bytes(16))))
        self.send(SAID, number)

    def publish(self, items, carriage=RELAY, tell=True):
        """A block for the peer's nodes. The BLOCK entry."""
        if not self.own.epoch:
            readers = {}
            for node in self.mesh.peer.nodes:
                for entry in self.mesh.logs[node]:
                    if entry.kind == PREKEY:
                        readers[entry.agency + entry.node] = entry.body[:36]
            body, secret = formats.make_epoch(self.own.name, list(readers.items()))
            self.own.epoch = [self.own.append(EPOCH, body), secret, 0]
            self.send(PUSH, self.own.epoch[0].data, 2, None)
        epoch, secret, index = self.own.epoch
        self.own.epoch[2] += 1
        body, payload = formats.make_block(secret, epoch.number, index, items, formats.now() + 30 * formats.DAY_MS,
                                           self.mesh.dictionary, carriage)
        entry = self.own.append(BLOCK, body, payload)
        if tell and carriage == RELAY and len(payload) <= 4096:
            self.send(PUSH, entry.data, 0, payload)
        elif tell:
            self.send(PUSH, entry.data, 1, None)
        return entry


def listen(mesh, own):
    """A node of ours that others dial. Only nodes of the peer's agency get in."""
    keys = {node.curve for node in mesh.peer.nodes.values()}

    class Known:
        @staticmethod
        def callback(domain, key):
            del domain
            return z85.decode(key) in keys
    door = ThreadAuthenticator()
    door.start()
    door.configure_curve_callback(domain="*", credentials_provider=Known())
    socket = zmq.Context.instance().socket(zmq.ROUTER)
    socket.linger = 0
    socket.curve_server = True
    socket.curve_publickey, socket.curve_secretkey = z85.encode(own.curve), z85.encode(own.curve_secret)
    socket.bind(own.endpoint)
    mesh.listeners[socket] = own
    return door
