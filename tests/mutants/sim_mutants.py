#!/usr/bin/python3
"""mutants: planted bugs. Each is a small change of gossip/, built against the simulator with stand-in signatures, and must be caught
within 1,000 seeds.

Usage: tests/mutants/sim_mutants.py [--build DIR] [--seeds N] [--jobs N] [--texts] [NAME...]

A mutant names the text that it replaces; the text stands exactly once in gossip/, so that a change of the core that moves it is
noticed here. Only the changed file is compiled anew: the linker takes it before the archive's own. --texts builds nothing: it lists the
mutants whose texts do not stand where they should.
"""
import argparse
import concurrent.futures
import glob
import os
import re
import subprocess
import sys

import planting

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from tools import makefile  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))

# name, what is wrong, invariants that may catch it first, [(text, replacement), ...]
MUTANTS = [
    ("clock-believed", "what is over by a clock that nobody confirmed is erased", "ValidStays",
     [("    if (clocks_jumped(clocks, clock_ms, monotonic_ms)) return 0;\n    if (clocks->confirmed) return clock_ms;", "    return clock_ms;")]),
    ("clock-steady-at-once", "a clock counts as right a moment after it was set", "ValidStays",
     [("monotonic_ms - clocks->steady_ms >= CLOCKS_ALONE_MS", "monotonic_ms - clocks->steady_ms >= 1000")]),
    ("clock-of-its-own", "what is published is dated by a clock that partners contradict", "ValidStays",
     [("    return clocks->confirmed || clocks->told == 0 ? clock_ms : clock_ms + (uint64_t)clocks->partners_ms;", "    return clock_ms;")]),
    ("clock-settled-for-ever", "a clock that was right before it was set counts as right", "ValidStays",
     [("    clocks->settled = clocks->by_person = false;\n", "")]),
    ("clock-without-wait", "a clock that nobody confirmed erases at once, not after the days that the law leaves", "ValidStays",
     [("    if (clocks->waited_ms < CLOCKS_LAW_MS) return 0;\n", "")]),
    ("clock-of-any-partner", "the word of any one partner counts, in place of the median", "ValidStays",
     [("    qsort(ahead_ms, clocks->told, sizeof *ahead_ms, compare);\n", "    (void)compare;\n")]),
    ("recall-ahead", "a recall by an author whose clock is ahead takes effect at once", "ValidStays",
     [("{ return time_ms > now_ms + RECALL_AHEAD_MS; }", "{ return time_ms > now_ms && false; }")]),
    ("passed-over", "payloads that a clock ahead passed over are not looked for again", "Converge CatchUp OneHonestPath",
     [("        gossip->peers.list[i]->log.rescan = true;\n        sync_active(gossip, i);\n    }\n    return clocks;", "    }\n    return clocks;")]),
    ("certificate-too-new", "a certificate that has not begun takes the place of one that holds", "Converge OneHonestPath QuotaFair",
     [("agency_node_valid(peer->node, now_ms)", "now_ms + DAY_MS > peer->node->not_before_ms && now_ms < peer->node->not_after_ms")]),
    ("claim-before-sync", "an entry is claimed before it is on the disk", "AckAfterSync",
     [("    log->head = batch.last.seq;\n    memcpy(log->head_id, batch.last.id, HASH_BYTES);",
       "    log->head = log->durable = batch.last.seq;\n    memcpy(log->durable_id, batch.last.id, HASH_BYTES);\n"
       "    memcpy(log->head_id, batch.last.id, HASH_BYTES);")]),
    ("send-before-sync", "an own entry is pushed before its sync", "AckAfterSync",
     [("    action->store_entries.own = true;\n    action->store_entries.all_verified = true;\n    return OK;",
       "    action->store_entries.own = true;\n    action->store_entries.all_verified = true;\n"
       "    own_stored(gossip, pending->waits_for);\n    return OK;")]),
    ("offer-before-sync", "a payload is offered before it is on the disk", "AckAfterSync",
     [("    missing->storing = true;\n    sync_unask(gossip, missing);",
       "    missing->storing = true;\n    push_have(gossip, index, missing->seq, &missing->offered_by);\n    sync_unask(gossip, missing);")]),
    ("skip-signature", "the signature of an entry is not checked", "NoInvention",
     [("    err = entry_verify(&batch.last, peer->node->sign_public);", "    err = OK;")]),
    ("forward-unverified", "a pushed entry is passed on before it is checked", "NoInvention",
     [("    sync_heard(gossip, link, index, entry.seq);\n    err = accept_entries(gossip, index, message->push.entry, &last);",
       "    sync_heard(gossip, link, index, entry.seq);\n"
       "    push_entry(gossip, index, entry.seq, message->push.entry, PUSH_AWAITED, message->push.payload, link);\n"
       "    err = accept_entries(gossip, index, message->push.entry, &last);")]),
    ("skip-payload-hash", "a payload is not held against the entry that names it", "NoInvention",
     [("    if (!block_payload_matches(payload, &missing->body.seal)) return ERR_HASH;", "")]),
    ("out-of-order", "an entry is taken although the one before it is missing", "NoInvention",
     [("        if (expected == 0 && entry->seq > log->head + 1) return ERR_CHAIN;", ""),
      ("    if (entry.seq > log->head + 1) { sync_heard(", "    if (entry.seq > log->head + 2) { sync_heard(")]),
    ("store-twice", "a payload that is on its way to the disk is stored again", "Idempotent",
     [("    if (!missing || missing->storing) return OK;\n    if (message->push.state",
       "    if (!missing) return OK;\n    if (message->push.state")]),
    ("number-again", "a node publishes without asking where its log ends", "NoSelfFork",
     [("    if (gossip->own_known || gossip->own_answers >= others_count(gossip)) return false;", "    if (gossip) return false;")]),
    ("number-behind", "a node publishes although peers hold more of its log", "NoSelfFork NoHonestBan ForkEvidence",
     [("    return log->heard > log->head || gossip->own_reached > log->head || log->disputed ? GOSSIP_OWN_BEHIND : GOSSIP_OWN_READY;",
       "    return GOSSIP_OWN_READY;")]),
    ("claim-past-cut", "entries past a revocation's cut are claimed and served", "RevokeStop",
     [("    bool cut = peer->node->revoked && peer->log.durable > peer->node->revoked_seq;", "    bool cut = false;")]),
    ("serve-the-revoked", "a revoked node is told the news", "RevokeStop",
     [("        if (peer && peer->node->revoked)\n            overlay_cut(gossip, link, \"revoked\");\n        else if (link_open(link))",
       "        (void)peer;\n        if (link_open(link))")]),
    ("welcome-the-revoked", "a revoked node may connect", "RevokeStop",
     [("    return (!peer->node->revoked || peer->node->suspended) && !peer->split && monotonic_ms", "    return !peer->split && monotonic_ms"),
      ("return peer_vouched(peer, monotonic_ms) && !peer->node->revoked && ", "return peer_vouched(peer, monotonic_ms) && "),
      ("        if (peer && peer->node->revoked)\n            overlay_cut(gossip, link, \"revoked\");\n        else if (link_open(link))",
       "        (void)peer;\n        if (link_open(link))")]),
    ("direct-to-anyone", "a direct payload is given to any member", "Confidential",
     [("    if (author == gossip->self && own_reads(gossip, body->epoch_seq, link->node_id)) return true;",
       "    if (author == gossip->self) return true;")]),
    ("no-back-off", "who is not there is dialled every second", "BoundedWork",
     [("    peer->dial_backoff_ms = peer->dial_backoff_ms ? 2 * peer->dial_backoff_ms : DIAL_BACKOFF_FIRST_MS;",
       "    peer->dial_backoff_ms = DIAL_BACKOFF_FIRST_MS;")]),
    ("back-off-without-end", "a peer that was away for long is forgotten", "Converge OneHonestPath",
     [("    if (peer->dial_backoff_ms > DIAL_BACKOFF_LAST_MS) peer->dial_backoff_ms = DIAL_BACKOFF_LAST_MS;",
       "    if (peer->dial_backoff_ms > DIAL_BACKOFF_LAST_MS / 8) peer->dial_backoff_ms = 3600 * 1000;")]),
    ("no-cap-on-ranges", "any number of ranges is asked of one peer", "BoundedWork",
     [("link->gets >= LIMIT_GETS_IN_FLIGHT", "link->gets >= 10 * LIMIT_GETS_IN_FLIGHT")]),
    ("no-cap-on-lanes", "a peer that does not read is served all the same", "BoundedPeer",
     [("    return link->queued_bytes + link->serving * (uint64_t)LIMIT_ENTRIES_BYTES < LIMIT_LANE_BYTES || link->serving == 0;",
       "    return link != NULL;"),
      ("    while (link->asked_count > 0 && room(link) && link->queued_bytes < LIMIT_LANE_BYTES) {",
       "    while (link->asked_count > 0 && room(link)) {")]),
    ("digest-of-others", "the digest is over other logs than the common ones", "Converge Quiesce OneHonestPath QuotaFair CatchUp",
     [("    if (!link->logs[index].common || claim == 0) return false;",
       "    if (!link->logs[index].common || claim == 0 || index % 3 == 1) return false;")]),
    ("digest-of-numbers", "equal lengths are taken for equal logs, whatever the link trusts", "Converge OneHonestPath NoSelfFork ForkEvidence",
     [("    put_be64(row + NODE_ID_BYTES, claim);\n    memcpy(row + NODE_ID_BYTES + 8, id, HASH_BYTES);\n    hash_derive(out, link->key, \"comity-digest\"",
       "    put_be64(row + NODE_ID_BYTES, claim / 4);\n    memset(row + NODE_ID_BYTES + 8, 0, HASH_BYTES), (void)id;\n    hash_derive(out, link->key, \"comity-digest\"")]),
    ("proof-without-hello", "a lost HELLO makes an honest peer a culprit", "NoHonestBan",
     [("    if (link->state == LINK_HELLO) return ERR_BUSY; /* its HELLO was lost on the way: a new link, and no misdeed */\n", "")]),
    ("ban-the-early", "a message before a lost PROOF makes an honest peer a culprit", "NoHonestBan",
     [("    case ERR_MEMORY:\n    case ERR_BUSY:\n    case ERR_CHAIN:", "    case ERR_MEMORY:\n    case ERR_CHAIN:")]),
    ("ban-the-new", "an entry of a later version makes its bearer a culprit", "NoHonestBan OwnFormat NoInvention Converge",
     [("    if (err != OK || entry.size != message->push.entry.size) return ERR_FORMAT;",
       "    if (err != OK || entry.size != message->push.entry.size || entry.type > ENTRY_STATEMENT) return ERR_FORMAT;")]),
    ("promise-for-ever", "a range that was promised and never came is waited for for ever", "Converge OneHonestPath QuotaFair",
     [("    if (log->get_link && late) {", "    if (log->get_link == UINT32_MAX && late) {")]),
    ("no-scan", "payloads that were lost in a crash are not looked for at a start", "Converge CatchUp",
     [("    log_scan_want(log, 1, log->head);\n    sync_active(gossip, peer->index);", "    sync_active(gossip, peer->index);")]),
    ("epoch-too-late", "payloads that came before their epoch was opened are not asked for", "Converge CatchUp",
     [("    if (peer->log.head > event->epoch.seq) log_scan_want(&peer->log, event->epoch.seq + 1, peer->log.head);\n", "")]),
    ("talkative", "a digest is sent every second", "Quiesce",
     [("    gossip->sync_due_ms = gossip->monotonic_ms + SYNC_INTERVAL_MS * 3 / 4 + random_below(&gossip->random, SYNC_INTERVAL_MS / 2);",
       "    gossip->sync_due_ms = gossip->monotonic_ms + 1000 + random_below(&gossip->random, 100);")]),
    ("silent-sync", "nobody is ever asked whether there is news", "Converge OneHonestPath QuotaFair",
     [("    if (count > 0) tell_digest(gossip, &gossip->links.list[open[random_below(&gossip->random, count)]], true);", "")]),
    ("proof-kept-back", "the proof of a fork is told to nobody", "ForkEvidence",
     [("    if (gossip->fork_count == 0 || !link->generation_heard) return;", "    if (link) return;")]),
    ("serve-the-fork", "what lies behind a fork is served as if it were clean", "ForkEvidence",
     [("    if (peer->log.frozen || peer->node->revoked) return false; for (", "    if (peer->node->revoked) return false; for ("),
      ("    if (peer->node->revoked || peer->log.frozen) return false;", "    if (peer->node->revoked) return false;")]),
    ("direct-by-hearsay", "a reader waits for heads before it asks an author for its own payload", "Converge",
     [("holds = carrier || (direct && (int)slot == author->slot) || link->logs", "holds = carrier || link->logs"),
      ("if (!link && !anyone) link = best_for_payload", "if (false) link = best_for_payload")]),
    ("removal-forgotten", "who was removed from a group counts as a member", "Confidential",
     [("    return group && group->removed_ms != 0 && group->removed_ms <= question->context->now_ms &&",
       "    return group && group->removed_ms == UINT64_MAX &&")]),
    ("old-epoch-kept", "an open epoch serves another audience than its own", "Confidential",
     [("        if (!usable(epoch, now_ms) || memcmp(epoch->audience_key, audience->key, HASH_BYTES) != 0) continue;",
       "        if (!usable(epoch, now_ms) || audience->count == 0) continue;")]),
    ("old-epoch-by-size", "an open epoch serves any audience of the same size", "Confidential",
     [("    hash_of(audience->key, \"comity-audience\", bytes_of(ids, audience->count * NODE_ID_BYTES), bytes_of(NULL, 0));",
       "    hash_of(audience->key, \"comity-audience\", bytes_of(&audience->count, sizeof audience->count), bytes_of(NULL, 0));")]),
    ("ceiling-ignored", "a group carries labels above its ceiling", "Confidential",
     [("    return group && group->label_max != TLP_NONE && question->object->tlp > group->label_max &&",
       "    return group && group->label_max != TLP_NONE && question->object->tlp > TLP_RED &&")]),
    ("group-unknown-is-none", "an object of a group that is not known here counts as one of no group", "Confidential",
     [("    return question->marks->group.size > 0 && !group_of(question) &&",
       "    return question->marks->group.size > MARKS_GROUP_BYTES && !group_of(question) &&")]),
    ("group-has-no-end", "an object of a group that is over still goes out", "Confidential",
     [("(group->ends_ms != 0 && group->ends_ms <= question->context->now_ms))", "group->ends_ms == UINT64_MAX)")]),
    ("contested-stays", "who was removed by one of two contradicting rosters stays in", "Confidential",
     [("row_removed_ms(group, row) ? ROSTER_REMOVED",
       "row->removed_ms ? ROSTER_REMOVED")]),
    ("removed-row-is-in", "a roster's row of a removed agency counts as membership", "Confidential",
     [("group->contested_count == 0 ? row->removed_ms :", "group->contested_count == 0 ? 0 :")]),
    ("seal-to-the-revoked", "a revoked node is sealed to", "Confidential",
     [("        if (node->revoked) continue;\n        if (agency_index != 0", "        if (agency_index != 0")]),
    ("clause-without-label", "an agreement's clause covers every label", "Confidential",
     [("    if ((aspects & ASPECT_LABEL) && object->tlp > clause->label_max) return false;\n", "")]),
    ("members-shut-out", "a group's objects reach none of its members", "Reach",
     [("    return group && !group->member &&", "    return group && group->id[0] < 0x80 &&")]),
    ("strict-passed-on", "TLP:AMBER+STRICT is passed on without its author's permission", "Confidential",
     [("    return reshared(question, TLP_AMBER_STRICT) && !policy_permitted(question, 0) &&",
       "    return reshared(question, TLP_NONE) && !policy_permitted(question, 0) &&")]),
]

# Where a bug needs a kind of trouble that most seeds do not have, its thousand seeds are of that profile.
PROFILES = {
    "skip-signature": "hostile", "forward-unverified": "hostile", "skip-payload-hash": "hostile", "direct-to-anyone": "hostile",
    "no-cap-on-lanes": "hostile", "proof-kept-back": "hostile", "serve-the-fork": "hostile", "number-again": "storage",
    "number-behind": "storage", "no-scan": "storage", "claim-past-cut": "safety", "clock-settled-for-ever": "safety",
    "serve-the-revoked": "safety", "welcome-the-revoked": "safety", "silent-sync": "liveness",
    "proof-without-hello": "liveness", "direct-by-hearsay": "liveness", "removal-forgotten": "confidential",
    "old-epoch-kept": "confidential", "old-epoch-by-size": "confidential", "ceiling-ignored": "confidential",
    "group-unknown-is-none": "confidential", "group-has-no-end": "confidential", "contested-stays": "confidential",
    "removed-row-is-in": "confidential", "seal-to-the-revoked": "confidential", "clause-without-label": "confidential",
    "strict-passed-on": "confidential", "members-shut-out": "confidential",
}

# Minutes of each seed, where five are too few for the trouble to come together.
MINUTES = {"clock-settled-for-ever": 8}


def sources():
    paths = sorted(glob.glob(os.path.join(ROOT, "gossip", "*", "*.[ch]")))
    return planting.Sources({path: open(path, encoding="utf-8").read() for path in paths})


def apply(mutant, texts):
    """The files that the mutant changes, as it leaves them."""
    changed = {}
    for text, replacement in mutant[3]:
        path, changed[path] = texts.plant(text, replacement)
        texts = texts.with_file(path, changed[path])
    return changed


def misplaced(mutant, texts):
    """Why the mutant cannot be planted; None: it can."""
    try:
        apply(mutant, texts)
    except LookupError as error:
        return "%s: %s" % (mutant[0], error)
    return None


def objects(build):
    """What simfast is linked from, but for the archives."""
    for path in sorted(glob.glob(os.path.join(ROOT, "tests", "sim", "**", "*.c"), recursive=True)):
        name = os.path.basename(path)[:-2]
        if name != "real" and not name.startswith(("scale", "baseline")):
            yield os.path.join(build, os.path.relpath(path, ROOT)[:-2] + ".o")


def make(mutant, texts, build):
    folder = os.path.join(build, "mutants", mutant[0])
    os.makedirs(folder, exist_ok=True)
    compiled = []
    for path, text in apply(mutant, texts).items():
        source = os.path.join(folder, os.path.basename(path))
        with open(source, "w", encoding="utf-8") as file:
            file.write(text)
        compiled.append(source[:-2] + ".o")
        subprocess.run(makefile.compiler() + ["-O2", "-c", source, "-o", compiled[-1]], check=True, cwd=ROOT)
    program = os.path.join(folder, "simfast")
    wraps = ["-Wl,--wrap=" + name for name in ("malloc", "calloc", "realloc")]
    subprocess.run(makefile.compiler() + wraps + compiled + list(objects(build)) +
                   [os.path.join(build, "gossip.a"), os.path.join(build, "crypto.a"), *makefile.words("$(LIBS_GOSSIP) $(LIBS_CRYPTO)"),
                    "-lcmocka", "-o", program], check=True, cwd=ROOT)
    return program


def judge(mutant, texts, build, seeds):
    """(caught as it should be, what to say)"""
    try:
        program = make(mutant, texts, build)
    except (LookupError, subprocess.CalledProcessError) as error:
        return False, str(error)
    run = subprocess.run([program, "--seeds", "1:%d" % seeds, "--profile", PROFILES.get(mutant[0], "all"), "--minutes", str(MINUTES.get(mutant[0], 5)),
                          "--first", "--no-shrink"], stdout=subprocess.PIPE,
                         stderr=subprocess.STDOUT, cwd=ROOT)
    output = run.stdout.decode("utf-8", "replace")
    found = re.search(r"^broken: (\w+): (.*) \(seed (\d+)\)$", output, re.MULTILINE)
    if not found:
        return False, "survived %d seeds" % seeds if run.returncode == 0 else "ended with %d and no verdict" % run.returncode
    good = found.group(1) in mutant[2].split()
    return good, "%s at seed %s%s" % (found.group(1), found.group(3), "" if good else ", expected " + mutant[2])


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--build", default="build")
    parser.add_argument("--seeds", type=int, default=1000)
    parser.add_argument("--jobs", type=int, default=int(os.environ.get("JOBS", "2")))
    parser.add_argument("--texts", action="store_true")
    parser.add_argument("names", nargs="*")
    options = parser.parse_args()
    build, texts, failed = os.path.join(ROOT, options.build), sources(), 0
    chosen = [mutant for mutant in MUTANTS if not options.names or mutant[0] in options.names]
    if options.texts:
        faults = [fault for fault in (misplaced(mutant, texts) for mutant in chosen) if fault]
        for fault in faults:
            print(fault)
        return 1 if faults else 0
    with concurrent.futures.ThreadPoolExecutor(max(1, options.jobs)) as pool:
        verdicts = pool.map(lambda mutant: judge(mutant, texts, build, options.seeds), chosen)
        for mutant, (good, what) in zip(chosen, verdicts):
            failed += not good
            print("%-7s %-22s %-70s %s" % ("caught" if good else "MISSED", mutant[0], mutant[1], what), flush=True)
    print("%d planted bugs, %d caught" % (len(chosen), len(chosen) - failed))
    return 1 if failed else 0


sys.exit(main())
