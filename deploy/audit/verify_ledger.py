#!/usr/bin/python3
"""verify_ledger.py FILE [AGENCY]: checks an exported disclosure ledger (LEDGER.md): agency chain, rows, commitments, details, signed end.
AGENCY: the file of its current card, as you got it from the agency itself; or, which proves less, its fingerprint or its id in hexadecimal.
Exit 0: whole; 1: not, with each fault and its row. Needs Python 3.7 and cryptography (Debian: python3-cryptography), and nothing of Comity."""
import base64, hashlib, json, os, re, sys
from datetime import datetime, timezone
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

KINDS = [None, "begin", "out", "in", "look", "act", "erase"]
DAMAGE = (AttributeError, LookupError, OverflowError, RecursionError, TypeError, ValueError)
PLACE = ["the file"]  # what is being read, for the message about damage
# MessagePack: first byte -> kind, and width of the count behind it.
FORMS = dict(zip(bytes.fromhex("c4c5c6d9dadbdcdddedfcccdcecf"), "b1 b2 b4 s1 s2 s4 a2 a4 m2 m4 i1 i2 i4 i8".split()))

def number(data):
    return int.from_bytes(data, "big")

def digest(label, data):
    return hashlib.blake2b(bytes([len(label)]) + label.encode() + data, digest_size=32).digest()

def signed(key, signature, purpose, kind, agency, seq, what):
    """The signed string is always the same 96 bytes, whatever the purpose."""
    string = b"comity-sign-1".ljust(16, b"\0") + bytes([purpose, kind, 1]) + bytes(5) + agency + seq.to_bytes(8, "big") + what
    try:
        return Ed25519PublicKey.from_public_bytes(key).verify(signature, string) is None
    except (InvalidSignature, ValueError):
        return False

def node_size(r, at):
    """How long the part of a record is that describes a node, from its signing key on."""
    end = at + 84
    for _ in range(r[at + 80]):
        end += 1 + r[end]
    return end - at

def charter_nodes(r):
    """The signing keys that a charter lists, each with its cut (number, hash; None: it has none); and where the list ends."""
    at, listed = 85, []
    for _ in range(r[84]):
        key, at = r[at:at + 32], at + node_size(r, at)
        listed.append((key, (number(r[at + 1:at + 9]), r[at + 9:at + 41]) if r[at] else None))
        at += 41 if r[at] else 1
    return listed, at

def body_size(r):
    """How long the body of an agency record is: ROOT, NODE, REVOKE or charter."""
    return {1: lambda: 92 + 32 * (r[85] + r[87] + r[88]) + 16 * r[89] + r[90], 2: lambda: 80 + node_size(r, 80), 3: lambda: 136,
            4: lambda: charter_nodes(r)[1]}[r[1]]()

def records_of(chain):
    while chain:
        yield chain[2:2 + number(chain[:2])]
        chain = chain[2 + number(chain[:2]):]

def chain_nodes(chain, suspended=None):
    """The agency's id, the keys of its nodes, and what counts of those that were revoked: up to this entry (number, hash). Every record is signed by who may, by
    the records before it. A charter lists the nodes anew: it makes up for records between ROOTs that were taken out of a full chain.
    `suspended` gets the cuts that only an ops key signed behind the charter."""
    agency, before, index, roots, ops, following, needed_root, needed_next = bytes(32), bytes(32), 0, set(), set(), set(), 0, 0
    nodes, cuts, absent, chartered = {}, {}, False, False
    charter_ahead = any(record[1] == 4 for record in records_of(chain))
    for at, record in enumerate(records_of(chain)):
        body, marks = record[:body_size(record)], record[body_size(record) + 1:]
        what, kind, place = digest("comity-agency", body), body[1], number(body[36:40])
        pairs = [(marks[i:i + 32], marks[i + 32:i + 96]) for i in range(0, len(marks), 96)]
        signers = {key for key, mark in pairs if signed(key, mark, 2, kind, body[4:36], place, what)}
        by_ops = kind in (2, 3) and bool(signers & ops)
        needed, able = (1, ops) if by_ops else (needed_root, roots)
        follows = (place + (kind == 4), body[40:72]) == (index, before)
        if kind == 1:
            keys = [body[i:i + 32] for i in range(92, 92 + 32 * (body[85] + body[87] + body[88]), 32)]
            now, hashes = set(keys[:body[85]]), set(keys[body[85]:][:body[87]])
            needed, able = (needed_next, {key for key in now if digest("comity-next-root", key) in following}) if index else (body[84], now)
            roots, following, ops, needed_root, needed_next = now, hashes, set(keys[body[85] + body[87]:]), body[84], body[86]
            absent |= charter_ahead and not chartered and 0 < index < place
        follows = follows or (absent and not chartered and kind in (1, 4) and place + (kind == 4) >= index)
        if not follows or body[4:36] != agency or len(signers & able) < max(needed, 1) or len(signers) < len(pairs) or (kind == 4 and chartered):
            sys.exit("record %d of the agency's chain is not good: nothing in this file is proven" % at)
        agency, before, index = agency if index else what, body[40:72] if kind == 4 else what, place + 1
        name = lambda key: digest("comity-node", agency + key)[:16]
        if kind == 1:
            kept = {body[i:i + 16] for i in range(len(body) - body[90] - 16 * body[89], len(body) - body[90], 16)}
            cuts.update({node: (0, bytes(32)) for node in nodes if node not in kept and node not in cuts})
        elif kind == 4:
            listed, chartered = charter_nodes(body)[0], True
            nodes, cuts = {name(key): key for key, _ in listed}, {name(key): cut for key, cut in listed if cut}
        elif kind == 2 and not (chartered and by_ops):
            nodes[name(body[80:112])] = body[80:112]
        elif kind == 3 and not (chartered and by_ops):
            cuts[body[80:96]] = min(cuts.get(body[80:96], (1 << 64, b"")), (number(body[96:104]), body[104:136]), key=lambda cut: cut[0])
        elif kind == 3 and suspended is not None:
            cut = (number(body[96:104]), body[104:136])
            suspended[body[80:96]] = min(suspended.get(body[80:96], cut), cut)
    if absent and not chartered:
        sys.exit("records of the agency's chain are missing: nothing in this file is proven")
    return agency, nodes, cuts

def unpack(b, at=0):
    """One MessagePack value, binary as hexadecimal; and where it ends."""
    first, at, values = b[at], at + 1, []
    if first < 0x80 or first in (0xc0, 0xc2, 0xc3):
        return {0xc0: None, 0xc2: False, 0xc3: True}.get(first, first), at
    form = FORMS.get(first) or ("m0" if first < 0x90 else "a0" if first < 0xa0 else "s0")
    width = int(form[1])
    count, at = (number(b[at:at + width]), at + width) if width else (first & (0x1f if form == "s0" else 0x0f), at)
    if form[0] in "isb":
        size = 0 if form[0] == "i" else count
        return {"i": lambda v: count, "s": bytes.decode, "b": bytes.hex}[form[0]](b[at:at + size]), at + size
    for _ in range(count * (2 if form[0] == "m" else 1)):
        value, at = unpack(b, at)
        values.append(value)
    return (dict(zip(values[::2], values[1::2])) if form[0] == "m" else values), at

def shown(value):
    """Text from a file, in quotes and on one line: it cannot pass for a line of this tool, or steer a terminal."""
    return escaped(json.dumps(value, ensure_ascii=False))

def escaped(line):
    return "".join(c if c.isprintable() else json.dumps(c)[1:-1] for c in line)

def moment(ms):
    return datetime.fromtimestamp(ms / 1000, timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")

def fingerprint(agency):
    return "-".join(re.findall("....", base64.b32encode(agency[:20]).decode()))

def card_chain(path):
    """The chain in a card's text, with the charter that stands beside it (PROTOCOL.md 3.6)."""
    with open(path, encoding="ascii", errors="replace") as file:
        text = file.read()
    part = lambda kind: base64.b64decode("".join(re.findall("-----BEGIN COMITY %s-----(.*?)-----END COMITY %s-----" % (kind, kind), text, re.S)[:1]))
    card, charter = part("CARD"), part("CHARTER")
    if card[:9] != b"CMTYCARD\1" or digest("comity-card", card[:-32]) != card[-32:]:
        sys.exit("%s is not a whole card: `comity card` at the agency prints one" % path)
    records = list(records_of(card[13:13 + number(card[9:13])]))
    if charter:
        records.insert(number(charter[36:40]) + 1, charter)
    return b"".join(len(record).to_bytes(2, "big") + record for record in records)

class Signers:
    """The nodes that sign for the agency whose chain a file holds. `named` is from the command line: a card, a fingerprint, an id, or nothing.
    Whoever made the file may have left out the records that disown a node, so a card takes the place of the file's chain."""

    def __init__(self, chain, named):
        word = named.replace("-", "").upper()  # a fingerprint or an id stays one, even if the exporter sent a file of that name along
        self.suspended, self.by_card = {}, os.path.isfile(named) and not re.fullmatch("[A-Z2-7]{32}|[0-9A-F]{64}", word)
        self.agency, self.keys, self.cuts = chain_nodes(chain, self.suspended)
        self.limits = ["NOT CHECKED: whether the agency has revoked the signing node, or ever allowed it: the list of nodes is the file's own. Whoever holds "
                       "a stolen node key or ops key can make such a file. Give the agency's current card to check that."]
        if self.by_card:
            PLACE.append("the card")
            chain = self.card_take(card_chain(named), chain)
            PLACE.pop()
        else:
            if len(word) not in (0, 32, 64):
                sys.exit("AGENCY is a fingerprint, such as JE4O-..., an id of 64 hexadecimal digits, or the file of a card; there is no file %s" % shown(named))
            self.meant = word in ("", fingerprint(self.agency).replace("-", ""), self.agency.hex().upper())
        if not named:
            self.limits.append("NOT CHECKED: whose agency this is. Anybody can create an agency of any name.")
        root = [record[:body_size(record)] for record in records_of(chain) if record[1] == 1][-1]
        self.name = root[len(root) - root[90]:].decode(errors="replace")

    def card_take(self, card, chain):
        cut_in_file, self.suspended = {**self.suspended, **self.cuts}, {}
        agency, self.keys, self.cuts = chain_nodes(card, self.suspended)
        self.meant = agency == self.agency
        self.limits = ["Checked against the card of %s. Compare that fingerprint with the agency; a revocation after the card was printed is not seen." % fingerprint(agency)]
        bodies = lambda chain: {record[:body_size(record)] for record in records_of(chain) if record[1] != 4}
        if bodies(card) < bodies(chain):
            self.limits.append("NOT CURRENT: the file's chain has records that the card lacks. Its revocations count; its new nodes do not. Ask for a new card.")
            self.cuts = {**cut_in_file, **self.cuts}
        return card if self.meant else chain

def single_keys(pairs):
    """A key that stands twice would show one value to a reader and another to this tool."""
    if len(dict(pairs)) < len(pairs):
        raise ValueError("a key stands twice")
    return dict(pairs)

def withheld(line):  # the exporter says that it may not see the details; only acts and disclosures can name a case
    return line.get("withheld") is True and line["packed"] is None and line["kind"] in ("act", "out")

def unexplained(rows, since, until):
    """The numbers of rows from `since` to `until` that lack their details although no erasure accounts for that (LEDGER.md)."""
    outside = lambda line: line["time"] < (since or "") or (until and line["time"] >= until)
    erasures = [line for line in rows if line["kind"] == "erase"]
    if any(line["packed"] is None and outside(line) for line in erasures):
        return []  # an erasure after `until` comes without the list of its rows
    erased = {each for line in erasures for each in (line["details"] or {}).get("rows", [])}
    last_erasure = erasures[-1]["number"] if erasures else 0  # an earlier search may have lost its salt by it
    return [line["number"] for line in rows if line["packed"] is None and line["number"] not in erased and not withheld(line)
            and not outside(line) and not (line["kind"] == "look" and line["number"] < last_erasure)]

def numbered(lines, start):
    for at, line in enumerate(lines, start):
        PLACE[0] = "line %d" % at
        yield line
    PLACE[0] = "the end of the file"

def main():
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    first, *rows, last = [json.loads(line.decode(), object_pairs_hook=single_keys) for line in numbered(open(sys.argv[1], "rb"), 1)]
    PLACE[0] = "line 1"
    signers = Signers(bytes.fromhex(first["chain"]), "".join(sys.argv[2:]))
    agency, faults, before, told = signers.agency, [], None, 0
    if first["agency"] != agency.hex() or not signers.meant:
        faults.append("line 1: this is the ledger of agency %s, and another one was named" % agency.hex())
    for at, line in enumerate(numbered(rows, 2), next((row["number"] for row in numbered(rows, 2)), 0)):
        row = bytes.fromhex(line["row"] or "").ljust(88, b"\0")
        time_ms = round(datetime.strptime(line.get("time", "1970-01-01T00:00:00.000Z")[:-1] + "+0000", "%Y-%m-%dT%H:%M:%S.%f%z").timestamp() * 1000)
        if (row[0], row[2:8], number(row[8:16]), line["number"]) != (1, bytes(6), at, at) or len(row) != 88:
            faults.append("row %d: this is not row %d" % (line["number"], at))
        elif (KINDS.index(line["kind"]), time_ms) != (row[1], number(row[16:24])):
            faults.append("row %d: kind or time in words are not the row's" % at)
        if row[24:56] != (before or (bytes(32) if at == 1 else row[24:56])):
            faults.append("row %d: it does not follow the row before: one of the two was changed, or one is missing" % at)
        before, told = digest("comity-ledger-row", row), told + (line["packed"] is not None)
        if line["packed"] is not None and digest("comity-ledger-details", bytes.fromhex(line["salt"] + line["packed"])) != row[56:]:
            faults.append("row %d: the details are not those that the row commits to" % at)
        elif line["packed"] is not None and unpack(bytes.fromhex(line["packed"]))[0] != line["details"]:
            faults.append("row %d: the details in words are not those that were committed to" % at)
        elif line["packed"] is None and line["details"] is not None:
            faults.append("row %d: the details in words come without the bytes that were committed to" % at)
    if not faults:
        faults += ["row %d: its details are missing, and no erasure names it" % at
                   for at in unexplained(rows, first.get("since"), first.get("until"))]
    node = bytes.fromhex(last["node"])
    end, key = bytes.fromhex(last["row_hash"]) + node, signers.keys.get(node)
    what = digest("comity-ledger-head", last["signed"].to_bytes(8, "big") + last["time_ms"].to_bytes(8, "big") + end)
    if not rows or (last["signed"], end[:32]) != (rows[-1]["number"], before):
        faults.append("end: what the node signed is not the last row here")
    if not key or not signed(key, bytes.fromhex(last["signature"]), 5, 1, agency, last["signed"], what):
        faults.append("end: the signature is by no node of this agency")
    elif node in signers.cuts or node in signers.suspended:
        faults.append("end: the node that signed has been revoked, and the file cannot show that it signed before that")
    print("\n".join(faults + ["%s: %d rows of %s (agency %s), %d of them with details" % (
        "BROKEN" if faults else "whole", len(rows), escaped(signers.name), agency.hex(), told)]))
    if not faults:
        print("signed by node %s: rows %d to %d, at %s by its clock" % (node.hex(), rows[0]["number"], last["signed"], moment(last["time_ms"])))
    kept = [str(line["number"]) for line in rows if withheld(line)]
    if kept:
        print("WITHHELD: the details of %d of the rows (%s), because the exporter claims to lack the right to see them. `comity ledger export` has them."
              % (len(kept), ", ".join(kept[:20] + ["..."] * (len(kept) > 20))))
    print("claimed by the exporter, not signed: " + ", ".join("%s %s" % (key, shown(first.get(key))) for key in ("name", "exported", "since", "until")))
    print("\n".join(signers.limits + ["NOT CHECKED: earlier and later rows, details that were left out, and the ledgers of the agency's other nodes."]))
    sys.exit(1 if faults else 0)

def run(check):
    try:
        check()
    except OSError as error:
        sys.exit("%s: %s" % (error.filename, error.strerror))
    except DAMAGE as error:
        fault = "lacks the field %s" % shown(error.args[0]) if isinstance(error, KeyError) and isinstance(error.args[0], str) else "is damaged"
        sys.exit("%s %s: nothing is proven. Ask the agency for a new copy" % (PLACE[-1], fault))

if __name__ == "__main__":
    run(main)
