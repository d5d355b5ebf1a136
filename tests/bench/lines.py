#!/usr/bin/python3
"""lines: how much code the tables of records, requests and topics save, against a commit before them.

Usage: tests/bench/lines.py [COMMIT]      the commit is a20d11e when none is named

Counts lines of code without blank ones and comments, each once: functions that write or read records field by field, the tables, and what carries out
requests of the control socket and messages between agencies. What the commit could not do yet stands apart (LATER): only the rest can be compared."""
import collections
import fnmatch
import os
import re
import subprocess
import sys
import tempfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import fields

HERE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..")
RECORDS, TABLES, REQUESTS, TOPICS = "records, field by field", "tables, and the module that reads them", "requests, and who asks them", "permissions, sightings, requests for information, agreements"
FILES = {  # where the parts stand, before and now
    TABLES: "gossip/schema* crypto/layout.*",
    REQUESTS: """node/engine/server.* node/ledger/ledger_acts.* node/engine/requests.* node/engine/runtime/request* node/engine/runtime/answer.*
        node/control/requests* node/control/bodies* node/control/scope.c node/control/link* node/control/connect.c node/cmd/client* node/cmd/control_client.c
        node/hook/hook_links.c node/live/live_links.c node/web/web_links.c""",
    TOPICS: """gossip/permit.* gossip/sighting.* gossip/agreement.* gossip/inquiry.* node/sharing/permission* node/sharing/sighting* node/sharing/inquir*
        node/sharing/agreement* node/sharing/dealings.* node/engine/sharing/topic* node/engine/runtime/topic_head.h node/engine/sharing/exchange*
        node/engine/sharing/permission* node/engine/sharing/sighting* node/engine/sharing/inquir* node/engine/sharing/agreement* node/engine/sharing/reply.*
        node/engine/policy/agreement* node/engine/policy/permission_row.* node/engine/objects/sighting_row.*"""}
TABLE = re.compile(r"^(static |static inline )?(SCHEMA|LAYOUT|FIXED_LAYOUT)\w*\((\w+)")
# Functions of server.c that moved elsewhere: they carry out publications.
MOVED = """audience_agency audience_named on_publish item_counted item_told items_done item_take items_go_on on_items commit_go_on on_commit
    server_publications_end server_decisions_again server_publications_group on_trust_reload""".split()
# What came later: other nodes of an agency, second persons and reasons, laws, holds, invitations, accounts, assessment, never-block lists, own logs;
# withdrawn permissions; marks, terms and recalls of requests; sightings that are taken back.
LATER_FILES = """*/neverblock/* */retro/* */matters/* */nodes/* */blocking/* */sources/* */evidence/* */console/* */exchange_matters.c */topic_copy.c */topic_gate.c
    */sighting_word.h */common_records.* */shared_* */sister_blocks.* */accounts* */second_person.* */holds.* */lost_* */notices.* */orders.* */owed* */forked.*
    */stricter.c */origin.c */introductions.* gossip/heir.* gossip/introduction.* gossip/invitation.* gossip/preshared.* */tokend.* */observed_file.c */meaning.c
    */explain.c */requests/console.h */requests/evidence.h */requests/observed.h""".split()
LATER = """sighting_each sighting_confirmed marks_take sighting_uuid take_back sighting_withdrawn inquiry_due_ms INQUIRY_SPAN_MS INQUIRY_KIND_PERSON term_take late
    begun_find mark_text purposes_add marks_of reads_kind row_of reason_forget inquiry_withdrawn inquiry_show inquiry_extend inquiry_words_recall words_find
    inquiry_words_pump withdrawal_take agreements_merge AGREEMENTS_AWAITED copying record_answer agreement_ask_copy server_login second_person_ask looks reason_tell
    client_rows_print client_policy_note""".split()


def code(path):
    """Lines of code, with nothing in their strings and characters."""
    with open(path, encoding="utf-8") as file:
        text = re.sub(r'"(\\.|[^"\\\n])*"' + r"|'(\\.|[^'\\\n])+'", '""', file.read())
    return [line for line in re.sub(r"/\*.*?\*/|//[^\n]*", "", text, flags=re.S).split("\n") if line.strip()]


def blocks(path):
    """Functions, types, tables and single lines: (name, lines)."""
    block, depth = [], 0
    for line in code(path):
        block.append(line)
        depth += sum(line.count(sign) for sign in "{(") - sum(line.count(sign) for sign in "})")
        if depth == 0 and line.rstrip().endswith((";", "}")) or line.startswith("#") and not line.rstrip().endswith("\\"):
            names = re.findall(r"(\w+)\(|^(?:static |const )*(?:struct|enum|union) (\w+) \{|^#define (\w+)", "\n".join(block[:2]), re.M)
            yield next((one for name in names for one in name if one), ""), block
            block, depth = [], 0


def asked(tree):
    """Types of the requests that there are."""
    for path in ("node/process/frame.h", "node/control/requests.h"):
        if os.path.exists(os.path.join(tree, path)):
            return set(re.findall(r"\b(ASK_\w+)", "\n".join(code(os.path.join(tree, path))).replace("FRAME_", "")))
    return set()


def rows(path, types):
    """(lines, later) of the rows of a table of requests, and the bodies that only later ones have."""
    found = re.findall(r"^((?:REQUEST|VERBS?)\(.*?)(?=\n(?:REQUEST|VERB|#)|\Z)", "\n".join(code(path)), re.M | re.S)
    later = [row for row in found if re.search(r"ASK_\w+", row).group() not in types]
    bodies = lambda some: {name for row in some for name in re.findall(r"TABLE\((\w+)\)", row)}
    return sum(row.count("\n") + 1 for row in later), bodies(later) - bodies(row for row in found if row not in later)


def later_file(path):
    return any(fnmatch.fnmatch(path, pattern) for pattern in LATER_FILES)


def measure(tree, types):
    """Lines by (part, whether they came later)."""
    parts, later_bodies = collections.Counter(), set()
    paths = [os.path.relpath(os.path.join(folder, name), tree) for layer in fields.LAYERS for folder, _, names in os.walk(os.path.join(tree, layer))
             for name in sorted(names) if name.endswith((".c", ".h"))]
    for path in paths:
        if fnmatch.fnmatch(path, "node/control/requests*.h"):
            count, bodies = rows(os.path.join(tree, path), types)
            if not later_file(path):  # such a file is counted whole below
                parts.update({(REQUESTS, True): count, (REQUESTS, False): -count})
            later_bodies |= bodies
    for path in paths:
        part = next((part for part, patterns in FILES.items() if any(fnmatch.fnmatch(path, pattern) for pattern in patterns.split())), None)
        for name, block in blocks(os.path.join(tree, path)):
            table = TABLE.match(block[0])
            if table:
                kind = TABLES
            elif part != TABLES and block[-1] == "}" and len(fields.FIELD.findall("\n".join(block))) >= fields.FIELDS_MIN:
                kind = RECORDS
            else:
                kind = None if name in MOVED else part
            later = name in LATER or later_file(path) or bool(table and table.group(3) in later_bodies)
            parts[kind, later] += len(block)
    return parts


def main():
    commit = sys.argv[1] if len(sys.argv) > 1 else "a20d11e"
    with tempfile.TemporaryDirectory() as before:
        archive = subprocess.run(["git", "-C", HERE, "archive", commit, "--", *fields.LAYERS], check=True, capture_output=True)
        subprocess.run(["tar", "x", "-C", before], input=archive.stdout, check=True)
        types = asked(before)
        old, new = measure(before, types), measure(HERE, types)
    print("%-62s %8s %8s %8s %6s" % ("lines of code", commit, "now", "later", ""))
    total = [0, 0, 0]
    for part in (RECORDS, TABLES, REQUESTS, TOPICS):
        counts = old[part, False] + old[part, True], new[part, False], new[part, True]
        total = [a + b for a, b in zip(total, counts)]
        print("%-62s %8d %8d %8d %6s" % (part, *counts, "%d %%" % (100 * counts[1] / counts[0]) if counts[0] else ""))
    print("%-62s %8d %8d %8d %.1f %%" % ("all", *total, 100 * total[1] / total[0]))


if __name__ == "__main__":
    main()
