#!/usr/bin/python3
"""verify_evidence.py FILE [AGENCY...]: checks an object that `comity evidence export` wrote (LAW.md): that a node of its author
signed it, in this wording, and who its author permitted to have it. AGENCY: the file of the author's current card, as you got it
from the author; or, which proves less, its fingerprint or id in hexadecimal; one for each author, as a request and its answer have
two. Prints what the author signed, then what the exporter only claims, then what was not checked. FILE may also be the unpacked
folder of a case's export: its exporter's signature and all its files are then checked. Exit 0: every signature is good; 1: not,
with each fault. Needs verify_ledger.py beside it, Python 3.7 and cryptography (Debian: python3-cryptography), and
nothing of Comity."""
import base64, hashlib, json, os, sys
from verify_ledger import DAMAGE, Signers, digest, escaped, moment, number, run, shown, signed, unpack

LABELS = ["no label", "TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT", "TLP:RED"]
MARKS = {4: "handling codes", 5: "text of H3", 7: "purposes", 8: "legal basis", 9: "case", 10: "kept until",
         11: "data (1 personal, 2 police, 3 both)"}
CLAIMS = {"author": "its name for the author", "received": "received", "via": "passed on by", "withdrawn": "withdrawn",
          "withdrawn_because": "because"}
# The texts of a request and of its answer, by their places in the message.
WORDS = {"comity-request": {7: "about", 10: "question"}, "comity-request-state": {4: "answer", 5: "it names"}}

class Fault(Exception):
    pass

def entries_of(log):
    """The signed entries of a log that stand in the proof: each with its id, its signature and its fields."""
    while log:
        size = 104 + number(log[100:104])
        whole, signature = log[:size], log[size:size + 64]
        yield {"id": digest("comity-entry", whole), "signature": signature, "type": whole[1], "agency": whole[4:36],
               "node": whole[36:52],
               "seq": number(whole[52:60]), "before": whole[60:92], "time": number(whole[92:100]), "body": whole[104:]}
        log = log[size + 64:]

def stands_under(root, leaf, index, count, path):
    """RFC 9162 section 2.1.3.2, with BLAKE2b."""
    at, last = index, count - 1
    for other in path:
        if last == 0:
            return False
        right = at % 2 == 1 or at == last
        leaf = hashlib.blake2b(b"\1" + (other + leaf if right else leaf + other), digest_size=32).digest()
        while right and at % 2 == 0 and at:
            at, last = at // 2, last // 2
        at, last = at // 2, last // 2
    return last == 0 and leaf == root

def past(cut, entry):
    return cut and (entry["seq"] > cut[0] or (entry["seq"] == cut[0] and entry["id"] != cut[1]))

def proven(proof, signers):
    """The item that a proof is about, its leaf, and the entry that its author signed."""
    _, log, count, index, salt, path, item = unpack(proof)[0]
    path, item = bytes.fromhex(path), bytes.fromhex(item)
    entries = list(entries_of(bytes.fromhex(log)))
    first, last = entries[0], entries[-1]
    for one, two in zip(entries, entries[1:]):
        if (two["before"], two["seq"], two["node"]) != (one["id"], one["seq"] + 1, one["node"]):
            raise Fault("the entries of the author's log do not follow one another")
    agency, node = signers.agency, first["node"]
    key, cut = signers.keys.get(node), signers.cuts.get(node)
    if first["agency"] != agency or not key:
        raise Fault("it was signed by no node " + ("that the card lists" if signers.by_card else "of this agency"))
    if not signed(key, last["signature"], 1, last["type"], agency, last["seq"], last["id"]):
        raise Fault("the signature is not good")
    if past(cut, last):
        raise Fault("the node that signed it had been revoked")
    if not cut and past(signers.suspended.get(node), last):
        raise Fault("the node that signed it had been revoked with the agency's ops key; its root keys have not decided yet")
    leaf = hashlib.blake2b(item, key=bytes.fromhex(salt), digest_size=32).digest()
    if first["type"] != 3 or not stands_under(first["body"][50:82], leaf, index, count,
                                              [path[i:i + 32] for i in range(0, len(path), 32)]):
        raise Fault("the object is not in what was signed: it was changed")
    return unpack(item)[0], leaf, first

def object_lines(text, in_words):
    """The object as it was signed, whatever else the file holds."""
    try:
        value = json.loads(text)
    except ValueError:
        value = None  # what agencies ask each other is not JSON
    if in_words is not None and value != in_words:
        raise Fault("the object in words is not the one that was signed")
    return [] if value is None else [escaped(line) for line in json.dumps(value, indent=2, ensure_ascii=False).split("\n")]

def signed_lines(version, signers):
    """What the author signed. Nothing that the exporter could change comes into these lines."""
    told = version["evidence"]
    if not told["proof"]:
        raise Fault("there is no proof; the exporter claims: " + shown(told["problem"]))
    item, leaf, entry = proven(bytes.fromhex(told["proof"]), signers)
    text = bytes.fromhex(item[6])
    name = item[7] if isinstance(item[7], str) else text[item[7][0]:][:item[7][1]].decode()
    lines = ["%s by agency %s, which calls itself %s" % (escaped(name), signers.agency.hex(), shown(signers.name)),
             "  signed: %s, by its author's clock, as entry %d of node %s"
             % (moment(entry["time"]), entry["seq"], entry["node"].hex()),
             "  root: %s, which a reader's ledger has in a row \"in\"" % entry["body"][50:82].hex(),
             "  label: " + LABELS[item[4]]]
    for mark, value in (item[9] if len(item) > 9 else {}).items():
        if mark in MARKS:
            lines.append("  %s: %s" % (MARKS[mark], moment(value) if mark == 10 else shown(value)))
    for consent in told["consents"]:
        grant, _, given = proven(bytes.fromhex(consent["proof"]), signers)
        _, _, about, grantee, reader, until, codes = unpack(bytes.fromhex(grant[6]))[0]
        if grant[1] != "comity-permission" or about != leaf.hex():
            raise Fault("a permission is about another object")
        lines.append("  permitted: %s, agency %s may pass it on to agency %s%s%s" % (
            moment(given["time"]), escaped(grantee), escaped(reader), " until " + moment(until) if until else "",
            ", handling codes " + " ".join("H%d" % code for code in range(8) if codes >> code & 1) if codes else ""))
    for at, words in WORDS.get(item[1], {}).items():
        lines.append("  %s: %s" % (words, shown(unpack(text)[0][at])))
    return lines + object_lines(text, version["object"])

def claim_lines(told):
    claims = [(words, told.get(key)) for key, words in CLAIMS.items()] + [("its name for a permitted recipient", each["to"])
                                                                          for each in told["consents"]]
    return ["claimed by the exporter, not signed:"] + ["  %s: %s" % (words, shown(value)) for words, value in claims if value]

def content_lines(version, parts, signers):
    """For a file: checks its parts, and their content against the hash in the file object."""
    signed_part = lambda each: json.loads(bytes.fromhex(proven(bytes.fromhex(each["evidence"]["proof"]), signers)[0][6]))
    file, own = signed_part(version), [each for each in parts if each["evidence"]["agency"] == version["evidence"]["agency"]]
    if "x_comity_parts" not in file:
        return []
    payloads = {part["id"]: base64.b64decode(part["payload_bin"]) for part in map(signed_part, own)}
    if any(name not in payloads for name in file["x_comity_parts"]):
        raise Fault("a part of the file's content is missing")
    content = b"".join(payloads[name] for name in file["x_comity_parts"])
    if hashlib.sha256(content).hexdigest() != file["hashes"]["SHA-256"]:
        raise Fault("the file's content does not have the hash that its author signed")
    return ["  content: %d bytes in this export, with the SHA-256 above" % len(content)]

def content(*path: str) -> bytes:
    with open(os.path.join(*path), "rb") as file:
        return file.read()

def signers_of(chain: str, named: list) -> Signers:
    """Of the agencies that the command line names, the one whose chain this is counts. Its card wins over its fingerprint."""
    return max((Signers(bytes.fromhex(chain), each) for each in named or [""]), key=lambda each: (each.meant, each.by_card))

def case_check(folder: str, named: list) -> None:
    """The node has signed the list of checksums. The folder must have exactly the files of that list."""
    sums, seal = content(folder, "SHA256SUMS"), json.loads(content(folder, "SHA256SUMS.sig"))
    signers, node = signers_of(seal["chain"], named), bytes.fromhex(seal["node"])
    if not signers.meant:
        sys.exit("NOT PROVEN: its exporter is agency %s" % signers.agency.hex())
    if node not in signers.keys or not signed(signers.keys[node], bytes.fromhex(seal["signature"]), 7, 1, signers.agency,
                                              seal["made_ms"], digest("comity-case-export", sums)):
        sys.exit("NOT PROVEN: no node of the agency has signed this SHA256SUMS")
    if node in signers.cuts or node in signers.suspended:
        sys.exit("NOT PROVEN: the node that signed it has been revoked, and nothing proves that it signed before that")
    listed = {line[66:]: line[:64] for line in sums.decode().splitlines()}
    paths = {os.path.relpath(os.path.join(place, name), folder).replace(os.sep, "/")
             for place, _, names in os.walk(folder) for name in names} - {"SHA256SUMS", "SHA256SUMS.sig"}
    faults = ["%s %s" % (shown(path), "is missing" if path not in paths else "was added" if path not in listed else "was changed")
              for path in sorted(paths | set(listed))
              if path not in paths or hashlib.sha256(content(folder, path)).hexdigest() != listed.get(path)]
    print("\n".join(["NOT PROVEN: " + fault for fault in faults] or [
        "proven: %d files, exported by agency %s, which calls itself %s, on %s by its own clock"
        % (len(listed), signers.agency.hex(), shown(signers.name), moment(seal["made_ms"]))]))
    print("\n".join(signers.limits + ["NOT CHECKED: the authors' own signatures. Give this program each file of evidence/."]))
    sys.exit(1 if faults else 0)

def main():
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    if os.path.isdir(sys.argv[1]):
        case_check(sys.argv[1], sys.argv[2:])
    with open(sys.argv[1], encoding="utf-8") as file:
        evidence = json.load(file)
    authors, limits, faults = {}, [], 0
    for name, chain in evidence["chains"].items():
        authors[name] = signers_of(chain, sys.argv[2:])
        if authors[name].agency.hex() != name:
            sys.exit("the chain of agency %s is that of another one: nothing in this file is proven" % shown(name))
        limits += [line for line in authors[name].limits if line not in limits]
    for at, version in enumerate(evidence["versions"], 1):
        try:
            signers = authors[version["evidence"]["agency"]]
            if not signers.meant:
                raise Fault("its author is agency %s" % signers.agency.hex())
            lines = signed_lines(version, signers)
            if "parts" in evidence:
                lines += content_lines(version, evidence["parts"], signers)
            lines += claim_lines(version["evidence"])
            print("proven: version %d%s: %s" % (at, "" if signers.by_card else ", if the file's own list of nodes is true",
                                                "\n".join(lines)))
        except (Fault, *DAMAGE) as fault:
            faults += 1
            print("NOT PROVEN: version %d: %s" % (at, fault if isinstance(fault, Fault) else "it is damaged"))
    print("\n".join(limits + ["NOT CHECKED: whether the author has since changed or recalled the object, or withdrawn a "
                              "permission."]))
    sys.exit(1 if faults or not evidence["versions"] else 0)

if __name__ == "__main__":
    run(main)
