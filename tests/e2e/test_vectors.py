#!/usr/bin/python3
"""The test vectors, read by an implementation that was written from PROTOCOL.md alone: tests/conformance."""
import json
import os
import sys

from lib import ROOT, check, check_equal, comity, main, skip, story

sys.path.insert(0, os.path.join(ROOT, "tests", "conformance"))
try:
    import nacl.bindings as sodium
    import msgpack
    import formats
    import items
    import link
    from formats import derived, hashed
except ImportError:
    sodium = None

ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
TEXTS = ("section", "name", "agency_name", "label", "error", "host", "code", "fingerprint", "group_name", "purpose", "object",
         "reason", "permission", "type", "title", "clauses", "levels")


def vectors(section, name):
    """Those of this name; texts of hexadecimal digits as bytes, in lists too."""
    with open(os.path.join(ROOT, "tests", "golden", "vectors.json"), encoding="utf-8") as file:
        found = [each for each in json.load(file) if each["section"] == section and each["name"] == name]
    check(found, "there are %d vectors of %s %s" % (len(found), section, name))
    return [{key: value if key in TEXTS else of_hex(value) for key, value in each.items()} for each in found]


def of_hex(value):
    if isinstance(value, list):
        return [of_hex(each) for each in value]
    return bytes.fromhex(value) if isinstance(value, str) else value


def need_nacl():
    if not sodium:
        skip("python3-nacl or another package of tests/conformance/README.md is not installed")


def check_refused(section, name, read):
    """`read` raises for each of them."""
    passed = []
    for each in vectors(section, name):
        try:
            read(each)
            passed.append(each)
        except formats.Refused:
            pass
    check(not passed, "all are refused", passed[:1])


@story
def formulas(place):
    """Hashes, signatures, ids and the code of an invitation come out as the vectors say."""
    del place
    need_nacl()
    for each in vectors("2.1", "H"):
        check_equal(hashed(each["label"], each["x"]), each["result"], "H")
    for each in vectors("2.1", "D"):
        check_equal(derived(each["key"], each["label"], each["x"]), each["result"], "D")
    for each in vectors("2.1", "Merkle root"):
        leaves = [each["leaves"][at:at + 32] for at in range(0, len(each["leaves"]), 32)]
        check_equal(formats.merkle(leaves), each["result"], "the Merkle root of %d" % len(leaves))
        check_equal([formats.root_of_path(leaf, index, len(leaves), formats.merkle_path(leaves, index)) for index,
                     leaf in enumerate(leaves)],
                    [each["result"]] * len(leaves), "to which all audit paths lead")
    for each in vectors("2.2", "signed string"):
        subject = (each["purpose"], each["type"], each["agency"], each["number"], each["hash"])
        check_equal(formats.signed_string(*subject), each["result"], "the signed string")
        check_equal(formats.sign(each["seed"], *subject), each["signature"], "and its signature")
    for each in vectors("4.1", "entry"):
        entry = formats.read_entries(each["entry"])[0]
        check_equal(entry.id, each["id"], "an entry's id")
        check(formats.verifies(formats.public_of(each["node_seed"]), entry.signature, 1, entry.kind, entry.agency, entry.number,
                               entry.id), "and its signature")
    for each in vectors("3.10", "invitation"):
        bits = int.from_bytes(each["secret"], "big") << 2 | hashed("comity-invite-check", each["secret"])[0] >> 6
        text = "".join(ALPHABET[bits >> 5 * at & 31] for at in range(25, -1, -1))
        check_equal(each["host"] + "/" + "-".join(text[at:at + 4] for at in range(0, 26, 4)), each["code"], "an invitation's code")
        key = hashed("comity-invite", each["secret"])
        check_equal((derived(key, "comity-invite-host"), derived(key, "comity-invite-guest")),
                    (each["host_curve_secret"], each["guest_curve_secret"]), "its keys")
        about = derived(key, "comity-invite-about", bytes([1, 1]) + each["more"].to_bytes(4, "big"))
        check_equal(derived(about, "comity-invite-card", each["card"]), each["sum"], "and the sum of a card")


@story
def agencies(place):
    """Chains with rotations, revocations and charters say the same nodes, and a fork is proved."""
    del place
    need_nacl()
    for section, name in (("3", "chain with a rotation and a revocation"), ("3.9", "chain with a charter")):
        for each in vectors(section, name):
            chain = formats.Chain(each["chain"])
            check_equal(chain.id, each["agency"], "the agency's id")
            check_equal({node.id.hex(): node.cut is not None for node in chain.nodes.values()},
                        {node["id"]: node["revoked"] for node in each["nodes"]}, "its nodes")
            if "fingerprint" in each:
                check_equal((formats.fingerprint(chain.id), chain.root["generation"], chain.root["name"]),
                            (each["fingerprint"], each["generation"], each["agency_name"]), "its fingerprint, generation and name")
            else:
                check_equal((chain.records, hashed("comity-agency", chain.charter)), (each["records"], each["charter"]),
                            "its records and its charter")
    for each in vectors("4.5", "fork"):
        check_equal(formats.read_fork(each["first"], each["second"], formats.Chain(each["chain"])), each["number"],
                    "where the log forks")
    check_refused("3", "chain that is refused", lambda each: formats.Chain(each["chain"]))
    check_refused("3.9", "charter that is refused", lambda each: formats.Chain(each["chain"]))
    check_refused("4.1", "entry that is refused", lambda each: formats.Entry(formats.Reader(each["entry"], "4.1")))
    check_refused("4.5", "fork that is refused",
                  lambda each: formats.read_fork(each["first"], each["second"], formats.Chain(each["chain"])))


@story
def content(place):
    """A reader finds the epoch's secret in its slot, and opens a block with it; its items stand under the signed root."""
    del place
    need_nacl()
    dictionary = formats.read_dictionary(os.path.join(ROOT, "crypto", "dictionary.c"))
    for each in vectors("5.1", "epoch"):
        check_equal(opened(each, each["body"]), each["result"], "the epoch's secret")
    for each in vectors("5.15", "KEM_TEXTS"):
        context = each["author_agency"] + each["author_node"] + each["reader_agency"] + each["reader_node"] \
            + formats.u32(each["prekey_id"])
        check_equal(formats.find_text(each["body"], context, each["prekey_secret"]), each["ciphertext"], "a reader's ciphertext")
        check_equal(derived(each["shared"], "comity-pair", context), each["pair_secret"], "the pair's secret")
        check_equal(opened(each, each["epoch"], each["pair_secret"]), each["result"],
                    "the secret of an epoch that it helps to open")
        check_equal(opened(each, each["epoch"]), None, "which stays closed without it")
    for each in vectors("5.17", "pre-shared key"):
        check_equal(derived(each["key"], "comity-preshared", each["pair_secret"]), each["result"],
                    "the secret with a pre-shared key")
        check_equal(derived(each["key"], "comity-preshared-held", each["agency"] + each["node"] + each["other_agency"]),
                    each["proof"], "and the proof of who holds it")
    for each in vectors("5.2", "block"):
        facts = {"index": each["index"], "hash": each["payload_hash"], "size": len(each["payload"]), "root": each["root"],
                 "plain_class": 12}
        check_equal(formats.open_block(each["epoch_secret"], facts, each["payload"], dictionary), each["items"], "a block's items")
    for each in vectors("5.6", "RECALL"):
        check_equal(formats.read_recall(each["body"], each["number"]), (each["block"], each["replacement"], each["items"]),
                    "what is taken back")
        check_equal(formats.make_recall(each["block"], each["replacement"], each["items"]), each["body"], "and how that is said")
    for each in vectors("5.9", "proof"):
        check_equal(formats.read_proof(each["proof"], formats.Chain(each["chain"]))[:2], (each["item"], each["leaf"]),
                    "the item that is proved")
    check_refused("5.6", "RECALL that is refused", lambda each: formats.read_recall(each["body"], each["number"]))
    check_refused("5.9", "proof that is refused", lambda each: formats.read_proof(each["proof"], formats.Chain(each["chain"])))
    check_refused("5.15", "KEM_TEXTS that is refused", lambda each: formats.find_text(each["body"], b"", bytes([1] * 32)))


def opened(each, body, *pair):
    prekey = formats.u32(each["prekey_id"]) + sodium.crypto_scalarmult_base(each["prekey_secret"])
    return formats.open_epoch(body, each["author_agency"] + each["author_node"], each["reader_agency"] + each["reader_node"],
                              prekey, each["prekey_secret"], *pair)


@story
def said(place):
    """Marks, groups, permissions and shares."""
    del place
    need_nacl()
    for each in vectors("5.3", "item"):
        marks = items.read_marks(each["marks"]) if each["marks"] else None
        fields = (each["type"], each["tlp"], each["text"], each["object"], [tuple(row) for row in each["observables"]])
        made = items.make_item(*fields, until=each["valid_until"], modified=each["modified"], marks=marks, revoked=each["revoked"])
        check_equal(made, each["result"], "an item")
        read = items.read_item(made)
        check_equal(tuple(read[name] for name in ("type", "tlp", "text", "id", "observables")), fields, "and what it says")
    for each in vectors("5.3", "marks"):
        marks = {int(key): bytes.fromhex(value) if key == "12" else value for key, value in each["says"].items()}
        check_equal((items.read_marks(each["result"]), msgpack.packb(marks)), (marks, each["result"]), "marks")
        check_equal(each["item_version"], 3 if max(marks) > 14 else 2, "and the version of an item with them")
    for each in vectors("5.7", "roster"):
        check_equal(items.make_roster(each), each["result"], "a roster")
        check_equal(hashed("comity-roster", each["result"]), each["hash"], "its hash")
        items.read_roster(each["result"])
    for each in vectors("5.7", "next version"):
        items.check_next(each["before"], each["next"])
    for each in vectors("5.7", "standing"):
        check_equal(items.make_standing(items.read_roster(each["roster"]), each["group"], each["removed"]), each["result"],
                    "a standing")
        items.read_standing(each["result"])
    for each in vectors("5.8", "agreement"):
        check_equal((items.make_agreement(each), hashed("comity-agreement", each["result"])), (each["result"], each["id"]),
                    "an agreement and its id")
        items.read_agreement(each["result"])
    for kind in items.PERMISSIONS:
        for each in vectors("5.10", kind):
            check_equal(items.make_permission(kind, each), each["result"], kind)
    for each in vectors("5.10", "comity-share"):
        check_equal(items.read_share(each["share"], formats.Chain(each["chain"]), each["by"], each["reader"]), each["item"],
                    "what is shared")
    check_refused("5.3", "item that is refused", lambda each: items.read_item(each["item"]))
    check_refused("5.3", "marks that are refused", lambda each: items.read_marks(each["marks"]))
    check_refused("5.7", "roster that is refused", lambda each: items.read_roster(each["roster"]))
    check_refused("5.7", "next version that is refused", lambda each: items.check_next(each["before"], each["next"]))
    check_refused("5.7", "standing that is refused", lambda each: items.read_standing(each["standing"]))
    check_refused("5.8", "agreement that is refused", lambda each: items.read_agreement(each["agreement"]))
    check_refused("5.10", "comity-share that is refused",
                  lambda each: items.read_share(each["share"], formats.Chain(each["chain"]), each["by"], each["reader"]))


@story
def links(place):
    """What both sides of a link derive from their keys and nonces."""
    del place
    need_nacl()
    for each in vectors("6.1", "link"):
        check_equal(link.link_key(each["nonce"], each["other_nonce"]), each["link_key"], "the link's key")
        subject = link.proof_hash(each["curve"], each["other_curve"], each["nonce"], each["other_nonce"])
        check_equal(formats.sign(each["node_seed"], 3, each["side"], each["agency"], 0, subject), each["proof"],
                    "the dialler's PROOF")
    for each in vectors("6.2", "tags"):
        check_equal((link.tag_of(each["link_key"], each["node"]),
                     link.tag_of(each["link_key"], each["agency"] + bytes([each["side"]]))),
                    (each["log_tag"], each["agency_tag"]), "tags of a log and an agency")
    for each in vectors("6.2", "TRUST"):
        check_equal(link.trust_sum(each["link_key"], each["side"], zip(each["agencies"], each["records"], each["last"])),
                    each["result"], "the sum of TRUST")
    for each in vectors("6.3", "DIGEST"):
        check_equal(link.digest_of(each["link_key"], zip(each["nodes"], each["heads"], each["last"])), each["result"], "the digest")
    for each in vectors("6.7", "VERIFIED"):
        subject = link.rows_hash(each["nonce"], each["asker"], each["lacking"], each["rows"])
        check_equal(formats.sign(each["node_seed"], 4, 1, each["agency"], 0, subject), each["signature"],
                    "the signature of VERIFIED")


@story
def refusals(place):
    """`comity decode` names a field in each of the inputs that must be refused."""
    for section, name, key, kind in (("3", "chain that is refused", "chain", "chain"),
                                     ("4.1", "entry that is refused", "entry", "entries"),
                                     ("6", "message that is refused", "message", "message")):
        for each in vectors(section, name):
            if not each[key]:
                continue
            result = comity("decode", place.path("input", each[key]), "--as", kind)
            check(result.code == 3 and b"byte " in result.err, "%s: %s" % (name, each["error"]), result)


main()
