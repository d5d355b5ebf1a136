"""The formats of sections 2 to 5 of gossip/PROTOCOL.md, bytes in and bytes out, written from its part A and not from the C code. No
network: partner.py has that. Whatever breaks a rule raises Refused with the section that has it."""
import ast
import base64
import hashlib
import os
import re
import struct
import time

import msgpack
import nacl.bindings as sodium
import zstandard
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms

ZEROS = bytes(32)
DAY_MS = 86400000
PREKEY, EPOCH, BLOCK, RECALL = range(1, 5)
RELAY, DIRECT = 1, 2
ORDER = 2**252 + 27742317777372353535851937790883648493  # L of RFC 8032


class Refused(Exception):
    """Bytes that a node has to refuse."""


def need(holds, section, text):
    if not holds:
        raise Refused("%s (%s)" % (text, section))


def now():
    return int(time.time() * 1000)


def u16(value):
    return value.to_bytes(2, "big")


def u32(value):
    return value.to_bytes(4, "big")


def u64(value):
    return value.to_bytes(8, "big")


class Reader:
    """Takes fields from bytes, one after the other."""

    def __init__(self, data, section):
        self.data, self.at, self.section = data, 0, section

    def take(self, size):
        need(self.at + size <= len(self.data), self.section, "cut short at byte %d" % len(self.data))
        self.at += size
        return self.data[self.at - size:self.at]

    def number(self, size):
        return int.from_bytes(self.take(size), "big")

    def many(self, count, size):
        return [self.take(size) for _ in range(count)]

    def end(self):
        need(self.at == len(self.data), self.section, "bytes behind the last field")


# --- 2: hashes and signatures ---

def hashed(label, text):
    """H"""
    return hashlib.blake2b(bytes([len(label)]) + label.encode() + text, digest_size=32).digest()


def derived(key, label, text=b""):
    """D"""
    return hashlib.blake2b(bytes([len(label)]) + label.encode() + text, digest_size=32, key=key).digest()


def inner(left, right):
    return hashlib.blake2b(b"\1" + left + right, digest_size=32).digest()


def merkle(leaves):
    if len(leaves) == 1:
        return leaves[0]
    half = 1 << (len(leaves) - 1).bit_length() - 1
    return inner(merkle(leaves[:half]), merkle(leaves[half:]))


def merkle_path(leaves, index):
    """From the leaf up."""
    if len(leaves) == 1:
        return b""
    half = 1 << (len(leaves) - 1).bit_length() - 1
    if index < half:
        return merkle_path(leaves[:half], index) + merkle(leaves[half:])
    return merkle_path(leaves[half:], index - half) + merkle(leaves[:half])


def root_of_path(leaf, index, count, path):
    """The root that an audit path leads to (RFC 9162, 2.1.3.2)."""
    last = count - 1
    for at in range(0, len(path), 32):
        need(last, "5.9", "an audit path that is too long")
        if index & 1 or index == last:
            leaf = inner(path[at:at + 32], leaf)
            while not index & 1 and index:
                index, last = index >> 1, last >> 1
        else:
            leaf = inner(leaf, path[at:at + 32])
        index, last = index >> 1, last >> 1
    need(not last, "5.9", "an audit path that is too short")
    return leaf


def signed_string(purpose, kind, agency, number, digest):
    return b"comity-sign-1\0\0\0" + bytes([purpose, kind, 1]) + bytes(5) + agency + u64(number) + digest


def public_of(seed):
    return sodium.crypto_sign_seed_keypair(seed)[0]


def sign(seed, *subject):
    return sodium.crypto_sign(signed_string(*subject), sodium.crypto_sign_seed_keypair(seed)[1])[:64]


def good_key(key):
    """Canonical, on the curve and of prime order: (L-1)P = -P."""
    try:
        return sodium.crypto_scalarmult_ed25519_noclamp((ORDER - 1).to_bytes(32, "little"),
                                                        key) == key[:31] + bytes([key[31] ^ 0x80])
    except Exception:
        return False


def verifies(key, signature, *subject):
    try:
        sodium.crypto_sign_open(signature + signed_string(*subject), key)
    except Exception:
        return False
    return good_key(key)


# --- 3: agencies ---

class Node:
    """What a chain says of a node. A cut is (number, id of that entry)."""

    def __init__(self, agency, reader):
        self.key, self.curve = reader.take(32), reader.take(32)
        self.start, self.end = reader.number(8), reader.number(8)
        count = reader.number(1)
        need(count <= 4 and reader.take(3) == bytes(3), "3.2", "a node with more than four endpoints, or bytes that are not zero")
        need(self.start < self.end <= self.start + 91 * DAY_MS, "3.2",
             "a certificate that ends before it begins, or later than 91 days after")
        self.endpoints = [reader.take(reader.number(1)).decode() for _ in range(count)]
        self.id = hashed("comity-node", agency + self.key)[:16]
        self.cut, self.suspended = None, False


class Chain:
    """A chain whose rules and signatures hold."""

    def __init__(self, data):
        self.data, self.id, self.last, self.records = data, None, ZEROS, 0
        self.nodes, self.root = {}, {}
        self.charter, self.vouched = None, 0  # its body; records behind it that root keys signed
        need(0 < len(data) <= 256 << 10, "3", "a chain of no bytes, or of more than 256 KiB")
        reader = Reader(data, "3")
        while reader.at < len(data):
            self.add(reader.take(reader.number(2)))

    def add(self, record):
        is_charter = record[:2] == b"\2\4"
        reader = Reader(record, "3.9" if is_charter else "3")
        version, kind, suite, zero = reader.take(4)
        agency, index, before, made = reader.take(32), reader.number(4), reader.take(32), reader.number(8)
        del made
        need((version, suite, zero) == (2 if is_charter else 1, 1, 0), "3", "a record of another version or suite")
        need(index == self.records - is_charter and before == self.last, "3", "a record that does not follow the one before")
        need(agency == (self.id or ZEROS), "3", "a record of another agency")
        need(is_charter or kind in (1, 2, 3) and len(record) <= 4096, "3", "a record of no known kind, or of more than 4,096 bytes")
        accept = self.read_charter(reader) if is_charter else (self.read_root, self.read_node, self.read_revoke)[kind - 1](reader)
        digest, signers = hashed("comity-agency", record[:reader.at]), []
        for _ in range(reader.number(1)):
            key, signature = reader.take(32), reader.take(64)
            need(not signers or key > signers[-1], "3", "signatures that are not in rising order of their keys")
            need(verifies(key, signature, 2, kind, agency, index, digest), "3", "a signature that does not verify")
            signers.append(key)
        reader.end()
        need(1 <= len(signers) <= 8, "3", "a record without a signature, or with more than eight")
        by_root = accept(signers)
        if not is_charter:
            self.vouched += bool(self.charter and by_root)
            self.id, self.last, self.records = self.id or digest, digest, self.records + 1

    def read_root(self, reader):
        generation, threshold, roots, next_threshold, nexts, ops, staying, name, _ = reader.number(4), *reader.take(8)
        new = {"generation": generation, "threshold": threshold, "next_threshold": next_threshold, "keys": reader.many(roots, 32),
               "next": reader.many(nexts, 32), "ops": reader.many(ops, 32)}
        staying, new["name"], old = reader.many(staying, 16), reader.take(name).decode(), self.root
        need(1 <= threshold <= roots <= 8 and 1 <= next_threshold <= nexts <= 8 and ops <= 8, "3.1",
             "counts and thresholds that do not fit")

        def accept(signers):
            need(generation == (old["generation"] + 1 if old else 0), "3.1", "a ROOT of another generation than the next")
            need(all(key in new["keys"] for key in signers), "3.1", "a ROOT signed by who is no root key of it")
            need(len(signers) >= (old["next_threshold"] if old else threshold), "3.1", "a ROOT signed by too few")
            need(not old or all(hashed("comity-next-root", key) in old["next"] for key in signers), "3.1",
                 "root keys that the ROOT before did not commit to")
            for node in self.nodes.values():
                if node.id not in staying and not node.cut:
                    node.cut = (0, ZEROS)
            self.root = new
            return True
        return accept

    def entitled(self, signers, root_only=False):
        """True for root keys, false for one ops key."""
        need(self.root, "3", "a chain that does not begin with a ROOT")
        if len(signers) >= self.root["threshold"] and all(key in self.root["keys"] for key in signers):
            return True
        need(not root_only and len(signers) == 1 and signers[0] in self.root["ops"], "3.2", "a record signed by who may not")
        return False

    def read_node(self, reader):
        need(self.id, "3", "a chain that does not begin with a ROOT")
        new = Node(self.id, reader)

        def accept(signers):
            by_root, old = self.entitled(signers), self.nodes.get(new.id)
            need(not (old and old.cut), "3.2", "a NODE that renews a revoked one")
            need(all(node.curve != new.curve for node in self.nodes.values() if node is not old), "3.2",
                 "the CURVE key of another node")
            if not self.charter or by_root or old and old.curve == new.curve:
                self.nodes[new.id] = new
            need(len(self.nodes) <= 16, "3.2", "more than 16 nodes")
            return by_root
        return accept

    def read_revoke(self, reader):
        node, cut = self.nodes.get(reader.take(16)), (reader.number(8), reader.take(32))

        def accept(signers):
            by_root = self.entitled(signers)
            need(node, "3.3", "a REVOKE of a node that the chain does not have")
            if not node.cut or cut[0] < node.cut[0] or by_root and node.suspended:
                node.cut, node.suspended = cut, bool(self.charter) and not by_root
            return by_root
        return accept

    def read_charter(self, reader):
        generation, count, nodes = reader.number(4), reader.number(1), {}
        for _ in range(count):
            node = Node(self.id, reader)
            revoked = reader.number(1)
            node.cut = (reader.number(8), reader.take(32)) if revoked else None
            need(revoked <= 1 and (not nodes or node.key > list(nodes.values())[-1].key), "3.9",
                 "nodes of a charter that do not rise by their keys")
            nodes[node.id] = node
        body = reader.data[:reader.at]

        def accept(signers):
            self.entitled(signers, root_only=True)
            need(generation == self.root["generation"] and count <= 16, "3.9",
                 "a charter of another generation than the ROOT in force")
            need(not self.charter, "3.9", "a chain with two charters")
            self.nodes, self.charter = nodes, body
        return accept


def make_record(seed, kind, agency, index, before, rest):
    """A record with its length, and its hash."""
    body = bytes([1, kind, 1, 0]) + agency + u32(index) + before + u64(now()) + rest
    digest = hashed("comity-agency", body)
    record = body + b"\1" + public_of(seed) + sign(seed, 2, kind, agency, index, digest)
    return u16(len(record)) + record, digest


def make_chain(name, nodes):
    """A new agency. `nodes`: of each its signing seed, its CURVE key and an endpoint or none."""
    root, after, ops = os.urandom(32), os.urandom(32), os.urandom(32)
    chain, agency = make_record(root, 1, ZEROS, 0, ZEROS, u32(0) + bytes([1, 1, 1, 1, 1, 0, len(name), 0]) + public_of(root) +
                                hashed("comity-next-root", public_of(after)) + public_of(ops) + name.encode())
    before, start = agency, now() - 3600000
    for index, (seed, curve, endpoint) in enumerate(nodes, 1):
        address = bytes([len(endpoint)]) + endpoint.encode() if endpoint else b""
        record, before = make_record(ops, 2, agency, index, before,
                                     public_of(seed) + curve + u64(start) + u64(start + 30 * DAY_MS) +
                                     bytes([1 if endpoint else 0]) + bytes(3) + address)
        chain += record
    return chain


def fingerprint(agency):
    text = base64.b32encode(agency[:20]).decode()
    return "-".join(text[at:at + 4] for at in range(0, 32, 4))


def add_charter(chain, text):
    """3.6: the chain of a card with the charter that stands beside it."""
    found = re.search("-----BEGIN COMITY CHARTER-----(.*?)-----END COMITY CHARTER-----", text, re.S)
    if not found:
        return chain
    record, reader = base64.b64decode(found[1]), Reader(chain, "3.6")
    for _ in range(int.from_bytes(record[36:40], "big") + 1):
        reader.take(reader.number(2))
    return chain[:reader.at] + u16(len(record)) + record + chain[reader.at:]


def read_card(text):
    """The agency and the newest prekeys of its nodes."""
    found = re.search("-----BEGIN COMITY CARD-----(.*?)-----END COMITY CARD-----", text, re.S)
    need(found, "3.6", "a text without a card")
    data = base64.b64decode(found[1])
    need(data[:9] == b"CMTYCARD\1" and hashed("comity-card", data[:-32]) == data[-32:], "3.6", "a card with another sum")
    reader = Reader(data[9:-32], "3.6")
    chain = Chain(add_charter(reader.take(reader.number(4)), text))
    prekeys = read_entries(reader.take(reader.number(4)))
    reader.end()
    for entry in prekeys:
        need(entry.kind == PREKEY and entry.signed_by(chain), "3.6", "a prekey in the card that no node of the agency signed")
    return chain, prekeys


def make_card(chain, prekeys):
    data = b"CMTYCARD\1" + u32(len(chain)) + chain + u32(len(prekeys)) + prekeys
    text = base64.b64encode(data + hashed("comity-card", data)).decode()
    return "\n".join(["-----BEGIN COMITY CARD-----", *re.findall(".{1,64}", text), "-----END COMITY CARD-----", ""])


# --- 4: logs ---

class Entry:
    def __init__(self, reader):
        start = reader.at
        version, self.kind, suite, zero = reader.take(4)
        need((version, suite, zero) == (1, 1, 0), "4.1", "an entry of another version or suite")
        self.agency, self.node, self.number = reader.take(32), reader.take(16), reader.number(8)
        self.before, self.time = reader.take(32), reader.number(8)
        need(0 < self.number < 2**63, "4.1", "an entry without a number")
        size = reader.number(4)
        need(size <= 57412, "4.1", "an entry of more than 57,412 bytes")
        self.body = reader.take(size)
        self.id = hashed("comity-entry", reader.data[start:reader.at])
        self.signature = reader.take(64)
        self.data = reader.data[start:reader.at]

    def signed_by(self, chain):
        node = chain.nodes.get(self.node)
        return bool(node and self.agency == chain.id and
                    verifies(node.key, self.signature, 1, self.kind, self.agency, self.number, self.id))

    def follows(self, before):
        return self.before == (before.id if before else ZEROS) and self.number == (before.number + 1 if before else 1)

    def block(self):
        """The fields of a BLOCK entry's body."""
        need(self.kind == BLOCK and len(self.body) == 102 and self.body[90:] == bytes(12), "4.1",
             "a BLOCK whose body has not its form")
        names = ("epoch", "index", "hash", "size", "plain_class", "carriage", "root", "expiry")
        return dict(zip(names, struct.unpack(">QI32sIBB32sQ12x", self.body)))


def read_entries(data):
    reader, entries = Reader(data, "4.1"), []
    while reader.at < len(data):
        entries.append(Entry(reader))
    return entries


def make_entry(seed, kind, agency, node, number, before, body):
    data = bytes([1, kind, 1, 0]) + agency + node + u64(number) + before + u64(now()) + u32(len(body)) + body
    return data + sign(seed, 1, kind, agency, number, hashed("comity-entry", data))


def read_fork(first, second, chain):
    """4.5: the number at which a node signed two entries."""
    runs = read_entries(first), read_entries(second)
    for run in runs:
        need(run and all(after.follows(before) for before, after in zip(run, run[1:])), "4.5",
             "a run whose entries do not follow one another")
        need([entry.signed_by(chain) for entry in run] == [False] * (len(run) - 1) + [True], "4.5",
             "a run that does not end at its first good signature")
    one, other = runs[0][0], runs[1][0]
    need((one.node, one.number, one.before) == (other.node, other.number, other.before), "4.5",
         "runs that do not begin at one place")
    need(one.id < other.id, "4.5", "runs in the wrong order, or the same entry twice")
    return one.number


# --- 5: content ---

def seal(key, plain, extra, nonce=bytes(24)):
    return sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(plain, extra, nonce, key)


def unseal(key, sealed, extra, section, nonce=bytes(24)):
    try:
        return sodium.crypto_aead_xchacha20poly1305_ietf_decrypt(sealed, extra, nonce, key)
    except Exception as error:
        raise Refused("what does not open (%s)" % section) from error


def slot_key(shared, author, reader, prekey, ephemeral, pair=ZEROS):
    """`author`, `reader`: agency id and node id; `prekey`: its id and public key."""
    return derived(shared, "comity-slot", b"\1" + author + reader + prekey + ephemeral + pair)


def names_ciphertexts(body):
    """5.15: is this the body of a BLOCK whose payload is ML-KEM ciphertexts? Such an entry names itself as its epoch."""
    return len(body) == 102 and body[50:82] == bytes(32)


def open_epoch(body, author, reader, prekey, secret, pair=ZEROS):
    """The epoch's secret, or None: not for this reader."""
    if names_ciphertexts(body):
        return None
    need(len(body) > 68 and body[:2] == b"\1\1" and 4 <= body[2] <= 10 and len(body) == 68 + (56 << body[2]), "5.1",
         "an EPOCH that has not its form")
    slots = {body[at:at + 8]: body[at + 8:at + 56] for at in range(68, len(body), 56)}
    need(list(slots) == sorted(slots) and len(slots) == 1 << body[2], "5.1", "hints that do not rise")
    commitment, ephemeral = body[4:36], body[36:68]
    key = slot_key(sodium.crypto_scalarmult(secret, ephemeral), author, reader, prekey, ephemeral, pair)
    hint = derived(key, "comity-hint")[:8]
    if hint not in slots:
        return None
    epoch = unseal(derived(key, "comity-seal"), slots[hint], commitment, "5.1")
    need(derived(epoch, "comity-commit", author + ephemeral) == commitment, "5.1", "another secret than the one committed to")
    return epoch


def make_epoch(author, readers):
    """`readers`: of each its agency id and node id, and its prekey's id and public key. The body and the secret."""
    secret, own = os.urandom(32), os.urandom(32)
    ephemeral = sodium.crypto_scalarmult_base(own)
    commitment, slots = derived(secret, "comity-commit", author + ephemeral), []
    for reader, prekey in readers:
        key = slot_key(sodium.crypto_scalarmult(own, prekey[4:]), author, reader, prekey, ephemeral)
        slots.append(derived(key, "comity-hint")[:8] + seal(derived(key, "comity-seal"), secret, commitment))
    size = max(4, (len(slots) - 1).bit_length())
    slots += [os.urandom(56) for _ in range((1 << size) - len(slots))]
    return bytes([1, 1, size, 0]) + commitment + ephemeral + b"".join(sorted(slots)), secret


def find_text(body, context, secret):
    """5.15: the ciphertext for this reader, or None. `context`: author, reader and the prekey's id."""
    need(len(body) > 36 and body[:2] == b"\1\1" and 1 <= body[2] <= 36 and body[3] == 0 and len(body) == 36 + 1576 * body[2],
         "5.15", "KEM_TEXTS that have not their form")
    texts = {body[at:at + 8]: body[at + 8:at + 1576] for at in range(36, len(body), 1576)}
    need(list(texts) == sorted(texts) and len(texts) == body[2], "5.15", "hints that do not rise")
    return texts.get(derived(sodium.crypto_scalarmult(secret, body[4:36]), "comity-pair-hint", context)[:8])


def read_dictionary(path):
    """The dictionary stands in a C file alone; its string literals are those of Python but for one escape."""
    with open(path, encoding="utf-8") as file:
        text = re.search(r"dictionary_bytes\[\d+\] =(.*?);\n", file.read(), re.S)[1]
    text = re.sub(r"(\\\\)|\\\?", lambda found: found[1] or "?", text)
    data = ast.literal_eval("(" + re.sub(r'^\s*"', ' b"', text, flags=re.M) + ")")
    need(hashlib.blake2b(data, digest_size=32).hexdigest() == "56deba32e87cccccc88b13b0914e31299d20cf4446a170bdf17dff6a361d4129",
         "5.2", "another dictionary")
    return zstandard.ZstdCompressionDict(data)


def salts(block_key, count):
    stream = Cipher(algorithms.ChaCha20(derived(block_key, "comity-leaf"), bytes(16)), None).encryptor().update(bytes(32 * count))
    return [stream[at:at + 32] for at in range(0, len(stream), 32)]


def leaf_of(salt, item):
    return hashlib.blake2b(item, digest_size=32, key=salt).digest()


def size_classes():
    sizes = list(range(32, 513, 32))
    while sizes[-1] < 262144:
        sizes.append(min(sizes[-1] + sizes[-1] * 12 // 100 // 32 * 32, 262144))
    return sizes


def open_block(secret, facts, payload, dictionary):
    """The items of a payload. `facts`: what the BLOCK entry says."""
    need(len(payload) == facts["size"] and hashed("comity-payload", payload) == facts["hash"], "5.2",
         "a payload that is not the one named")
    need(len(payload) in size_classes(), "5.2", "a payload of no size class")
    index = u32(facts["index"])
    key = derived(secret, "comity-block", index)
    reader = Reader(unseal(derived(key, "comity-block-seal"), payload[24:], b"comity-block" + index, "5.2", payload[:24]), "5.2")
    need(reader.number(1) == 1, "5.2", "a container of another version")
    items, frames = [], [(reader.number(4), reader.number(4), reader.number(2)) for _ in range(reader.number(2))]
    need(sum(plain for _, plain, _ in frames) <= 1 << facts["plain_class"] <= 4 << 20, "5.2", "more content than the entry says")
    for packed, plain, count in frames:
        need(1 <= count <= 32 and plain <= 200 * packed, "5.2", "a frame that is packed too well, or of more than 32 items")
        frame = Reader(zstandard.ZstdDecompressor(dict_data=dictionary).decompress(reader.take(packed), max_output_size=plain),
                       "5.2")
        items += [frame.take(frame.number(4)) for _ in range(count)]
        frame.end()
    need(not any(reader.data[reader.at:]), "5.2", "padding that is not zero")
    need(merkle([leaf_of(*pair) for pair in zip(salts(key, len(items)), items)]) == facts["root"], "5.2", "another Merkle root")
    return items


def make_block(secret, epoch, index, items, expiry, dictionary, carriage=RELAY):
    """A BLOCK entry's body and its payload, of one frame."""
    key = derived(secret, "comity-block", u32(index))
    plain = b"".join(u32(len(item)) + item for item in items)
    packed = zstandard.ZstdCompressor(dict_data=dictionary, write_content_size=False, write_checksum=False,
                                      write_dict_id=False).compress(plain)
    missing = -(-len(plain) // 200) - len(packed)
    if missing > 0:  # RFC 8878, 3.1.2: a skippable frame
        packed += struct.pack("<II", 0x184D2A50, max(0, missing - 8)) + bytes(max(0, missing - 8))
    container = b"\1" + u16(1) + u32(len(packed)) + u32(len(plain)) + u16(len(items)) + packed
    size = next(size for size in size_classes() if size >= len(container) + 40)
    nonce = os.urandom(24)
    payload = nonce + seal(derived(key, "comity-block-seal"), container.ljust(size - 40, b"\0"), b"comity-block" + u32(index),
                           nonce)
    root = merkle([leaf_of(*pair) for pair in zip(salts(key, len(items)), items)])
    return struct.pack(">QI32sIBB32sQ12x", epoch, index, hashed("comity-payload", payload), len(payload),
                       max(12, (len(plain) - 1).bit_length()), carriage, root, expiry), payload


def unpack(data, section):
    """Canonical MessagePack: nothing but its own shortest form."""
    try:
        value = msgpack.unpackb(data, strict_map_key=False)
        same = msgpack.packb(value) == data
    except Exception as error:
        raise Refused("bytes that are no MessagePack (%s)" % section) from error
    need(same, section, "MessagePack that is not in its shortest form")
    return value


def read_recall(body, number):
    """5.6: block, replacement and the items taken back, of the RECALL entry with this number."""
    reader = Reader(body, "5.6")
    need(reader.take(2) == b"\1\0", "5.6", "a RECALL of another version")
    block, replacement = reader.number(8), reader.number(8)
    marked = reader.take(reader.number(2))
    reader.end()
    need(0 < len(marked) <= 512 and marked[-1], "5.6", "a map that is empty, too long, or ends in a zero")
    need(0 < block < number and (not replacement or block < replacement < number), "5.6",
         "blocks that do not stand in front of the RECALL")
    return block, replacement, [item for item in range(8 * len(marked)) if marked[item // 8] >> item % 8 & 1]


def make_recall(block, replacement, items):
    marked = bytearray(max(items) // 8 + 1)
    for item in items:
        marked[item // 8] |= 1 << item % 8
    return b"\1\0" + u64(block) + u64(replacement) + u16(len(marked)) + bytes(marked)


def read_proof(data, chain):
    """5.9: the item that a proof shows to be the agency's, its leaf and its BLOCK entry."""
    fields = unpack(data, "5.9")
    need(isinstance(fields, list) and len(fields) == 7 and fields[0] == 1, "5.9", "a proof of another version")
    _, entries, count, index, salt, path, item = fields
    need(index < count <= 4096 and len(salt) == 32 and len(path) % 32 == 0 and len(path) <= 12 * 32, "5.9",
         "a proof whose fields are out of range")
    entries = read_entries(entries)
    need(entries and all(after.follows(before) for before, after in zip(entries, entries[1:])), "5.9",
         "entries that do not follow one another")
    need([entry.signed_by(chain) for entry in entries] == [False] * (len(entries) - 1) + [True], "5.9",
         "entries that this agency did not sign")
    cut = chain.nodes[entries[-1].node].cut
    need(not cut or entries[-1].number <= cut[0], "5.9", "an entry past its node's cut")
    leaf = leaf_of(salt, item)
    need(root_of_path(leaf, index, count, path) == entries[0].block()["root"], "5.9",
         "an item that does not stand under the signed root")
    return item, leaf, entries[0]
