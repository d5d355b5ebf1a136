"""What blocks carry (gossip/PROTOCOL.md 5.3, 5.7 to 5.10): items with their observables and marks, rosters and standings of groups,
agreements, permissions and shares. Written as formats.py is, from part A."""
import re

import msgpack

from formats import hashed, need, read_proof, unpack

GREEN = 2


def is_text(value, most, least=0):
    return isinstance(value, str) and least <= len(value.encode()) <= most and not any(ord(each) < 32 or ord(each) == 127
            for each in value)


def is_name(value):
    return is_text(value, 64, 1)


def is_number(value, most=2**64 - 1, least=0):
    return isinstance(value, int) and not isinstance(value, bool) and least <= value <= most


def is_id(value):
    return isinstance(value, bytes) and len(value) == 32


def are_names(value):
    return isinstance(value, list) and len(value) <= 16 and all(map(is_name, value)) and value == sorted(set(value), key=str.encode)


def are(value, most, size, *rules):
    """Up to `most` rows of `size` fields, each field after its rule."""
    return (isinstance(value, list) and 1 <= len(value) <= most and
            all(isinstance(row, list) and len(row) == size and all(rule(field) for rule, field in zip(rules, row))
                for row in value))


# --- 5.3: items ---

ITEM = ("version", "type", "modified", "valid_until", "tlp", "revoked", "text", "id", "observables", "marks")


def is_label(name, most):
    """A type or an id: printable ASCII without blanks."""
    return isinstance(name, str) and re.fullmatch("[!-~]{1,%d}" % most, name) is not None


def is_network(value, size):
    if len(value) != size + 1 or value[size] > 8 * size:
        return False
    return int.from_bytes(value[:size], "big") & (1 << 8 * size - value[size]) - 1 == 0


def is_domain(value):
    return len(value) <= 253 and re.fullmatch(rb"[a-z0-9_-]{1,63}(\.[a-z0-9_-]{1,63})*", value) is not None


def is_url(value):
    found = re.fullmatch(rb"[a-z][a-z0-9+.-]*://(?:[^/?#]*@)?([^/?#@]+)(?:[/?#].*)?", value, re.S)
    return found is not None and not re.search(rb"[\0- \x7f]", value) and not re.search(rb"[A-Z\x80-\xff]",
            found[1]) and is_utf8(value)


def is_utf8(value):
    try:
        return bool(value.decode())
    except UnicodeDecodeError:
        return False


def is_address(value):
    user, _, domain = value.rpartition(b"@")
    return is_utf8(user) and not re.search(rb"[\0-\x1f\x7f]", user) and is_domain(domain)


OBSERVABLES = {
    1: lambda value: is_network(value, 4),
    2: lambda value: is_network(value, 16),
    3: is_domain,
    4: is_url,
    5: is_address,
    6: lambda value: len(value) == 16,
    7: lambda value: len(value) == 20,
    8: lambda value: len(value) == 32,
    9: lambda value: len(value) == 64,
    10: is_utf8,
}


def read_item(data):
    """Its fields by name. Observables of kinds that are not known here are left out."""
    fields = unpack(data, "5.3")
    need(isinstance(fields, list) and (len(fields), fields[0]) in ((9, 1), (10, 2), (10, 3)), "5.3", "an item of another version")
    item = dict(zip(ITEM, fields))
    text = item["text"]
    need(isinstance(text, bytes) and 0 < len(text) <= 1000 << 10, "5.3", "an item without a text, or with one that is too long")

    def placed(value):
        if not isinstance(value, list):
            return value
        need(len(value) == 2 and all(map(is_number, value)) and sum(value) <= len(text), "5.3",
             "a place that does not stand in the text")
        return text[value[0]:sum(value)]
    item["id"] = placed(item["id"])
    if isinstance(item["id"], bytes):
        item["id"] = item["id"].decode("ascii", "replace")
    need(is_label(item["type"], 64) and is_label(item["id"], 128), "5.3", "a type or id out of range")
    need(is_number(item["tlp"], 5) and is_number(item["modified"]) and is_number(item["valid_until"])
         and isinstance(item["revoked"], bool), "5.3", "a field out of range")
    need(isinstance(item["observables"], list) and len(item["observables"]) <= 1024, "5.3", "too many observables")
    need(all(isinstance(row, list) and len(row) == 2 and is_number(row[0]) for row in item["observables"]), "5.3",
         "an observable without kind and value")
    known = [(kind, placed(value)) for kind, value in item["observables"] if kind <= 10]
    need(known == sorted(set(known)), "5.3", "observables that are not in order, or there twice")
    for kind, value in known:
        need(kind in OBSERVABLES and isinstance(value, bytes) and 0 < len(value) <= 2048 and OBSERVABLES[kind](value), "5.3",
             "an observable that has not the form of its kind")
    item["observables"] = known
    if "marks" in item:
        check_marks(item["marks"])
        need(item["version"] == (3 if max(item["marks"]) > 14 else 2), "5.3", "marks of another version than the item's")
    return item


def make_item(kind, tlp, text, name, observables=(), until=0, modified=0, marks=None, revoked=False):
    """As nodes write it: what stands in the text is named by its place there."""
    def placed(value):
        data = value.encode() if isinstance(value, str) else value
        return [text.index(data), len(data)] if len(data) >= 6 and len(text) <= 16 << 10 and data in text else value
    fields = [1, kind, modified, until, tlp, revoked, text, placed(name),
              [[each, placed(value)] for each, value in sorted(observables)]]
    if marks:
        fields = [3 if max(marks) > 14 else 2, *fields[1:], marks]
    return msgpack.packb(fields)


# --- 5.3: marks ---

def is_exchange_policy(value):
    limits = (4, 5, 2, 3, 3, 3, 2**64 - 1, 2**64 - 1)
    return isinstance(value, list) and len(value) == 9 and is_name(value[0]) and all(map(is_number, value[1:], limits))


MARKS = {
    1: lambda value: is_number(value, 4, 1),
    2: is_exchange_policy,
    3: lambda value: are(value, 4, 4, is_name, is_name, are_names, are_names),
    4: lambda value: is_number(value, 15, 1),
    5: lambda value: is_text(value, 512, 1),
    6: lambda value: are(value, 4, 3, is_name, lambda text: is_text(text, 64), lambda text: is_text(text, 64))
    and all(row[1] or row[2] for row in value),
    7: lambda value: are_names(value) and value,
    8: is_name,
    9: is_name,
    10: lambda value: is_number(value, least=1),
    11: lambda value: is_number(value, 3, 1),
    12: is_id,
    13: lambda value: is_text(value, 512, 1),
    14: lambda value: is_text(value, 512, 1),
    15: lambda value: is_number(value, 2, 1),
}


def read_marks(data):
    marks = unpack(data, "5.3")
    check_marks(marks)
    return marks


def check_marks(marks):
    need(isinstance(marks, dict) and marks and len(msgpack.packb(marks)) <= 8192, "5.3", "marks that are no map, empty or too long")
    need(list(marks) == sorted(marks) and all(key in MARKS for key in marks), "5.3", "keys that are not known or do not rise")
    for key, value in marks.items():
        need(MARKS[key](value), "5.3", "mark %d out of range" % key)


# --- 5.7: groups ---

ROSTER = ("format", "group", "version", "previous", "time", "salt", "group_name", "purpose", "originator", "ceiling", "start",
          "history", "hidden",
          "admins", "threshold", "lead", "end", "closed", "members", "reserved")
FOR_EVER = ("salt", "group_name", "purpose", "originator", "ceiling", "start", "history", "hidden")
STANDING = ("format", "group", "version", "time", "group_name", "purpose", "ceiling", "start", "end", "closed", "removed", "admins",
            "threshold")


def make_roster(fields):
    first = fields["version"] == 1
    fields = dict(fields, format=1, reserved=None, group=b"" if first else fields["group"],
                  previous=b"" if first else fields["previous"])
    return msgpack.packb([fields[name] for name in ROSTER])


def check_common(group):
    """What holds of a roster and of a standing."""
    need(re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]{0,63}", group["group_name"]) and is_text(group["purpose"], 256), "5.7",
         "a name or purpose out of range")
    need(is_number(group["ceiling"], 5, 1) and is_number(group["version"], least=1), "5.7", "a ceiling or version out of range")
    need(group["end"] == 0 or group["end"] > group["start"], "5.7", "an end before the start")
    need(1 <= len(group["admins"]) <= 8 and all(map(is_id, group["admins"])), "5.7", "no admins, or too many")
    need(is_number(group["threshold"], len(group["admins"]), 1), "5.7", "a threshold that the admins cannot reach")


def read_roster(data):
    fields = unpack(data, "5.7")
    need(isinstance(fields, list) and len(fields) == len(ROSTER) and fields[0] == 1, "5.7", "a roster of another form")
    roster = dict(zip(ROSTER, fields))
    check_common(roster)
    first = roster["version"] == 1
    need((roster["group"] == b"") == (roster["previous"] == b"") == first, "5.7",
         "a first version that names one before it, or a later one that does not")
    need(roster["history"] in (0, 1) and isinstance(roster["hidden"], bool) and isinstance(roster["closed"], bool), "5.7",
         "a field out of range")
    need(are(roster["members"], 2048, 3, is_id, is_number, is_number), "5.7", "no members, or too many")
    ids = [member[0] for member in roster["members"]]
    need(ids == sorted(set(ids)), "5.7", "members that do not rise")
    for _, since, removed in roster["members"]:
        need(since <= roster["time"] and (removed == 0 or since <= removed <= roster["time"]), "5.7",
             "a row that is dated behind its version")
    members = {member[0] for member in roster["members"] if not member[2]}
    need(len(set(roster["admins"])) == len(roster["admins"]) and members.issuperset([*roster["admins"], roster["lead"]]), "5.7",
         "an admin or lead who is no member")
    need(not first or roster["admins"][0] == roster["originator"], "5.7", "a first version whose first admin is not its originator")
    return roster


def check_next(before_data, next_data):
    """May this version come right behind that one? Who signed it is not looked at."""
    before, after, digest = read_roster(before_data), read_roster(next_data), hashed("comity-roster", before_data)
    need(after["version"] == before["version"] + 1 and after["previous"] == digest, "5.7",
         "a version that does not name the one before")
    need(after["group"] == (before["group"] or digest), "5.7", "a version of another group")
    need(not before["closed"] and not 0 < before["end"] <= after["time"], "5.7", "a version of a group that is over")
    need(after["time"] >= before["time"] and all(before[name] == after[name] for name in FOR_EVER), "5.7",
         "a change of what never changes")
    need(after["end"] in (0, before["end"]) or after["end"] >= after["time"], "5.7", "an end in the past")
    old, new = ({row[0]: row[1:] for row in roster["members"]} for roster in (before, after))
    need(set(old) <= set(new), "5.7", "a row that is gone")
    for member, (since, removed) in new.items():
        was = old.get(member)
        if was is None or was[1] and [since, removed] != was:
            need(since >= before["time"] and removed == 0, "5.7", "a member who was added in the past")
        elif [since, removed] != was:
            need(since == was[0] and removed >= before["time"], "5.7", "a member who was removed in the past")


def make_standing(roster, group, removed):
    return msgpack.packb([{"format": 2, "group": group, "removed": removed}.get(name, roster.get(name)) for name in STANDING])


def read_standing(data):
    fields = unpack(data, "5.7")
    need(isinstance(fields, list) and len(fields) == len(STANDING) and fields[0] == 2, "5.7", "a standing of another form")
    standing = dict(zip(STANDING, fields))
    need(is_id(standing["group"]) and isinstance(standing["admins"], list), "5.7", "a standing of no group, or without admins")
    check_common(standing)
    return standing


# --- 5.8: agreements ---

AGREEMENT = ("salt", "made", "title", "parties", "from", "until", "clauses", "levels")


def make_agreement(fields):
    return msgpack.packb([1] + [fields[name] for name in AGREEMENT])


def read_agreement(data):
    fields = unpack(data, "5.8")
    need(isinstance(fields, list) and len(fields) == 9 and fields[0] == 1 and len(data) <= 48 << 10, "5.8",
         "an agreement of another form")
    agreement = dict(zip(AGREEMENT, fields[1:]))
    parties = agreement["parties"]
    need(is_text(agreement["title"], 256, 1) and len(agreement["salt"]) == 16, "5.8", "a title or salt out of range")
    need(2 <= len(parties) <= 16 and all(map(is_id, parties)) and parties == sorted(set(parties)), "5.8",
         "parties that do not rise")
    need(agreement["until"] == 0 or agreement["until"] > agreement["from"], "5.8", "an end before the start")

    def is_party(value):
        return value == 255 or is_number(value, len(parties) - 1)
    need(not agreement["clauses"] or are(agreement["clauses"], 16, 7, is_party, is_party, lambda label: is_number(label, 5, 1),
                                         are_names, are_names,
                                         is_number, lambda reshare: is_number(reshare, 2)), "5.8", "a clause out of range")
    need(all(clause[0] != clause[1] or clause[0] == 255 for clause in agreement["clauses"]), "5.8",
         "a clause between a party and itself")
    need(not agreement["levels"] or are(agreement["levels"], 16, 4, is_name, is_name, is_name, is_name), "5.8",
         "an equivalence out of range")
    return agreement


# --- 5.10: permissions and shares ---

PERMISSIONS = {
    "comity-permission-ask": ("object", "node", "block", "index", "leaf", "reader", "reason"),
    "comity-permission": ("object", "leaf", "grantee", "reader", "until", "codes"),
    "comity-permission-denied": ("object", "leaf", "reader", "reason"),
    "comity-permission-withdrawn": ("object", "leaf", "grantee", "reader", "permission", "heard", "reason"),
}


def make_permission(kind, fields):
    return msgpack.packb([1] + [fields[name] for name in PERMISSIONS[kind]])


def read_share(data, author, by, reader):
    """The item that an agency passed on to this reader, if its author permits that."""
    fields = unpack(data, "5.10")
    need(isinstance(fields, list) and len(fields) == 4 and fields[0] == 1, "5.10", "a share of another form")
    _, shared, proof, permission = fields
    encoded, leaf, _ = read_proof(proof, author)
    item = read_item(encoded)
    must_consent = bool(item.get("marks", {}).get(4, 0) & 4)  # H2
    if not permission:
        need(1 <= item["tlp"] <= GREEN and not must_consent, "5.10", "a share that needs its author's permission")
        return encoded
    granted = read_item(read_proof(permission, author)[0])
    need(granted["type"] == "comity-permission", "5.10", "a permission that is none")
    grant = dict(zip(PERMISSIONS["comity-permission"], unpack(granted["text"], "5.10")[1:]))
    need((grant["object"], grant["leaf"], grant["grantee"], grant["reader"]) == (item["id"], leaf, by, reader), "5.10",
         "a permission for something else")
    need(grant["until"] == 0 or shared <= grant["until"], "5.10", "a permission that is over")
    need(not must_consent or grant["codes"] & 4, "5.10", "a permission that does not consent to H2")
    return encoded

