#!/usr/bin/python3
"""An ordinary week: three agencies publish real files from ../shared/data under default settings.

The story lists each refusal, and each value that a reader does not block, with its reason. It reads the files itself, and fails
for a reason that neither the file nor a table below bears out. Ages are compared with the nodes' clock, so no date is fixed.
"""
import calendar
import collections
import glob
import ipaddress
import itertools
import json
import os
import re
import sys
import tarfile
import time

import zstandard

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import world  # noqa: E402
from lib import OK, REFUSED, ROOT, check, check_equal, main, note, settle, skip, story  # noqa: E402

DATA = os.path.join(os.environ.get("COMITY_SHARED", os.path.join(ROOT, "../shared")), "data")
LIFE_DAYS = {"address": 90, "url": 180, "domain": 365}
MISP_KINDS = {"ip-dst": "address", "ip-src": "address", "url": "url", "domain": "domain", "hostname": "domain",
              "md5": "hash", "sha1": "hash", "sha256": "hash"}
STIX_KINDS = {"ipv4-addr": "address", "url": "url", "domain-name": "domain", "file": "hash"}

# Entries that are wrong in their files, or need a person's word: the file, a part of the reason, and how many.
FAULTY = {
    ("malicious_pypi_packages.misp-event.json", "malformed JSON"): 1,
    ("modiloader.sha1", "no address, domain, URL"): 1,
    ("apt_darkhotel.txt", "a character that no domain name may have"): 1,
    ("whitesnake.txt", "port is higher than 65535"): 1,
    ("using-granular-markings.json", "TLP:RED goes to named recipients only"): 3,
    ("interop-objectmarking-test.json", "is not understood"): 1,
}
SPARED_MAX = 10  # values on the shipped never-block lists, which change


def files(pattern):
    return sorted(glob.glob(os.path.join(DATA, pattern), recursive=True))


def text_of(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


# --- what the files say: a kind, a value and its own date in seconds, or None ---

def misp_events(text):
    try:
        loaded = json.loads(text)
    except ValueError:
        return []
    return [each.get("Event", each) for each in loaded.get("response", [loaded])]


def misp_values(text):
    for event in misp_events(text):
        for holder in (event, *event.get("Object", [])):
            for each in holder.get("Attribute", []):
                closed = {"0", "4"} & {str(part.get("distribution")) for part in (event, holder, each)}
                if each["type"] in MISP_KINDS and each["to_ids"] and not closed and not each.get("deleted"):
                    yield MISP_KINDS[each["type"]], each["value"], int(each["timestamp"])


def stix_values(text):
    loaded = json.loads(text)
    for each in loaded.get("objects", [loaded]):
        found = re.fullmatch(r"\[([a-z0-9-]+):(?:value|hashes\.\S+) ?= ?'([^']+)'\]", each.get("pattern", ""))
        if found and found[1] in STIX_KINDS and "granular_markings" not in each:
            day = max(each["modified"], each["valid_from"])[:10]
            yield STIX_KINDS[found[1]], found[2], calendar.timegm(time.strptime(day, "%Y-%m-%d"))


def list_values(text):
    """Those lines that are plainly a hash, an address or a name."""
    for line in text.splitlines():
        word = (line.split() or [""])[0]
        if re.fullmatch(r"[0-9a-fA-F]{40}", word):
            yield "hash", word, None
        elif re.fullmatch(r"[0-9.]{7,15}|([a-z0-9-]+\.)+[a-z]+", word):
            yield "address" if word[-1].isdigit() else "domain", word, None


def is_inner(kind, value):
    return kind == "address" and not ipaddress.ip_network(value, strict=False).is_global


class Week:
    def __init__(self, place):
        self.place = place
        self.nodes = place.mesh("cert.example", "police.example", "bank.example")
        self.reported = collections.defaultdict(list)  # for each value that went: its kind and date, of each report
        self.restricted = []                           # the texts of the inputs that went, in part, as TLP:AMBER
        self.faulty, self.false = collections.Counter(), []
        self.inputs = self.detours = 0

    def is_borne_out(self, name, text, refusal):
        reason, line = refusal["reason"], text.splitlines()[refusal["line"] - 1]
        if reason.startswith("distribution 0"):
            return bool(re.search(r'"distribution": ?"?0', text))
        if "a path without a host" in reason:
            return line.startswith("/")
        if refusal.get("rule") == "derived.held":
            value = reason.split()[0]
            return bool(re.fullmatch("[0-9a-f]{40}", value)) and any(value in each for each in self.restricted)
        known = [key for key in FAULTY if key[0] == name and key[1] in reason]
        self.faulty.update(known)
        return bool(known)

    def publish(self, node, name, text, values, *more):
        """As an analyst does it, who takes the way on that the command names for a vendor's draft."""
        words = ("publish", self.place.path(name, text), "--tlp", "green", "--to-all", "--json", "--verbose", *more)
        result = node(*words)
        self.inputs += 1
        if "--drafts" in result.value.get("nothing_published", ""):
            self.detours += 1
            result = node(*words, "--drafts")
        told = result.value
        for each in told["refusals"]:
            note("refused: %s, line %d: %s" % (name, each["line"], each["reason"]))
            if not self.is_borne_out(name, text, each):
                self.false.append((name, each["line"], each["reason"]))
        if result.code != (REFUSED if told["refused"] else OK) or told["accepted"] + told["known"] + told["refused"] == 0:
            self.false.append((name, result.code, told))
        if "TLP:AMBER" in told["labels"]:
            self.restricted.append(text.lower())
        refused = " ".join(each["reason"] for each in told["refusals"]).lower()
        for kind, value, date in values(text):
            if value.lower() not in refused:
                self.reported[value if kind == "url" else value.lower()].append((kind, date))

    def is_stale(self, value):
        return all(date is not None and kind in LIFE_DAYS and date // 86400 + LIFE_DAYS[kind] < world.now() // 86400
                   for kind, date in self.reported[value])

    def unblocked(self, reader):
        """Lists the values that the reader's list lacks. Returns their reasons, and the values that it must not have."""
        listed = set(reader("export", "list", "--quiet").text.split())
        lacking = [value for value in self.reported if value not in listed]
        answers = reader("search", "--stdin", "--json", input="\n".join(lacking).encode()).values
        check_equal(len(answers), len(lacking), "each value that the list lacks has a verdict")
        reasons = collections.defaultdict(list)
        for value, answer in zip(lacking, answers):
            reason = answer["verdict_reason"]
            if reason == "policy" and self.is_stale(value):
                reason = "stale"
            elif reason == "special" and is_inner(self.reported[value][0][0], value):
                reason = "inner"
            elif reason == "reported" and {value + "/", value.partition("://")[2], "http://" + value} & listed:
                continue
            note("not blocked: %s: %s" % (value, reason))
            reasons[reason].append(value)
        return reasons, [value for value in self.reported if value in listed and self.is_stale(value)]


def trails(count):
    """The first lists of a malware tracker, but for the long ones."""
    with open(files("lists/maltrail/*.zst")[0], "rb") as file, \
            tarfile.open(fileobj=zstandard.ZstdDecompressor().stream_reader(file), mode="r|") as archive:
        short = (member for member in archive if member.isfile() and member.size < 20000)
        return [(os.path.basename(each.name), archive.extractfile(each).read().decode()) for each in itertools.islice(short, count)]


@story
@world.virtual
def an_ordinary_week(place):
    """A CERT passes on a vendor's events, the police that vendor's hashes, and a bank its reports and lists."""
    if not files("misp/eset-events/*"):
        skip("%s is not here" % DATA)
    week = Week(place)
    cert, police, bank = week.nodes
    for path in files("misp/eset-events/**/*.json") + files("misp/pymisp-tests/5*.json"):
        if "blocklist" not in path:  # an adware's own settings, and no event
            week.publish(cert, os.path.basename(path), text_of(path), misp_values)
    settle(week.nodes)
    for path in files("lists/eset-hashes/[g-m]*/*.sha1"):
        week.publish(police, os.path.basename(os.path.dirname(path)) + ".sha1", text_of(path), list_values)
    for path in files("stix21/examples/**/*.json"):
        week.publish(bank, os.path.basename(path), text_of(path), stix_values)
    for name, text in trails(25):
        week.publish(bank, name, text, list_values)
    worst = "".join(text_of(files("lists/ipsum.txt")[0]).splitlines(True)[:1000])
    week.publish(bank, "ipsum.txt", worst, list_values, "--edition", "ipsum")
    settle(week.nodes)

    note("%d inputs, of which %d needed --drafts; %d values" % (week.inputs, week.detours, len(week.reported)))
    check_equal(week.false, [], "nothing is refused without cause")
    check_equal(dict(week.faulty), FAULTY, "the faulty entries are refused")
    reasons, old = week.unblocked(police)
    check_equal(old, [], "no stale value is blocked")
    check(len(reasons.pop("stale")) > 50 and len(week.reported) > 3000, "the week has old values, and many others")
    reasons.pop("inner", None)
    check(len(reasons.pop("never-block", [])) <= SPARED_MAX, "few are spared because many use them")
    check_equal(dict(reasons), {}, "all others are blocked")


main()
