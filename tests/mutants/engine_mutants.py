#!/usr/bin/python3
"""engine_mutants: planted bugs in what the engine decides and keeps, and in the rules of agencies' chains. Each is a small change
of node/ or crypto/ that one quick unit test must catch.

Usage: tests/mutants/engine_mutants.py [--build DIR] [--jobs N] [--texts] [TEST...]

The tests have to be built (make tests). A mutant names the text that it replaces, which stands exactly once in
them, and the file of the test. Only the changed file is compiled anew: the linker takes it before the archive's own.
--texts builds nothing: it lists the mutants whose text or test does not stand where it should.
"""
import argparse
import concurrent.futures
import glob
import os
import re
import subprocess
import sys
import tempfile

import planting

sys.path.insert(0, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
from tools import makefile  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))

# A test that takes longer has met a bug.
SECONDS = 120 * float(os.environ.get("COMITY_PATIENCE", "1"))

# test, what is wrong, text, replacement
MUTANTS = [
    # reading values
    ("test_jsonrows", "a marking under a key that appears late is lost", "beside->late |= !column && matters(rows, cell);",
     "beside->late |= !column && matters(rows, cell) && false;"),
    ("test_blockable", "an address and a port block the address", "else if (!restates(&right, left))",
     "else if (!restates(&right, left) && !both)"),
    ("test_logscan", "a referrer's host is joined with the request's path", "if (role == UNRELATED) return;",
     "if (role == UNRELATED) record->keyed = false;"),
    # the gate: what may leave
    ("test_expiry", "an object past its retention leaves until the next sweep",
     "(engine, leaving->head, leaving->item, facts->context.now_ms)", "(engine, leaving->head, leaving->item, 1)"),
    ("test_expiry", "an object leaves whatever the policy decides",
     "    if (egress_decide(facts, &object)) return true;",
     "    if (egress_decide(facts, &object) || true) return true;"),
    ("test_expiry", "an agency's own objects fall under what holds for others'",
     "author_is_ours(engine, head->agency_id) ? 0 : lifetime_label_end_ms(",
     "author_is_ours(engine, head->agency_id) && false ? 0 : lifetime_label_end_ms("),
    ("test_expiry", "an object's own date counts only where the label has none",
     "(end_ms == 0 || label_ms < end_ms) ? label_ms : end_ms",
     "(end_ms == 0 || label_ms > end_ms) ? label_ms : end_ms"),
    ("test_stored", "another agency's newer object of one id hides this one",
     "        if (memcmp(stored->author, name.author, AGENCY_ID_BYTES) != 0) continue;\n", ""),
    ("test_export_misp", "an agency's own event returns to its MISP as newer",
     "    if (event->source_s > 0) return event->source_s * 1000;\n", ""),
    # the end of objects
    ("test_expiry", "nothing expires after the clock was set back",
     "    if (recalls->expired_until_ms > now_ms) recalls->expired_until_ms = 0;\n", ""),
    ("test_expiry", "a clock that nobody confirms erases",
     "    return clocks_erase_ms(&clock_check(engine)->clocks, engine_wall_ms(engine), engine_monotonic_ms(engine));",
     "    return engine_wall_ms(engine);"),
    ("test_expiry", "of a page with several dates only the first is kept in mind",
     "    if (next != 0) store_batch_due_page(batch, next, head.cursor);", "    (void)next;"),
    # the store's format
    ("test_store", "a store of a later format is opened", "    if (newer) return ERR_VERSION;\n", "    (void)newer;\n"),
    ("test_store", "an upgraded store stays open to earlier programs", "options->upgrade && record[0] < FORMAT ?",
     "options->upgrade && record[0] > FORMAT ?"),
    # what agencies settle by messages
    ("test_exchange", "a state goes back", "(dialogue->states[state].after & DIALOGUE_AFTER(held->state)) != 0",
     "(dialogue->states[state].after | DIALOGUE_AFTER(held->state)) != 0"),
    ("test_exchange", "one agency speaks for another", "return side && (heard->kind->says",
     "return (side || now) && (heard->kind->says"),
    ("test_exchange", "what is for another agency is taken", "memcmp(heard->to, heard->engine->agency_id, AGENCY_ID_BYTES) != 0",
     "memcmp(heard->to, heard->engine->agency_id, 0) != 0"),
    ("test_exchange", "an older count takes the place of a newer one", "return !held || dialogue->newer(held, row);",
     "return !held || dialogue->newer(held, row) || row;"),
    ("test_exchange", "what is still open makes room", "!dialogue_open(need->dialogue, &row, need->now_ms)", "need->now_ms > 0"),
    ("test_exchange", "a withdrawn permission comes back", "return !bytes_equal(before(heard)->grant_id, heard->item->id);",
     "return before(heard) != NULL;"),
    ("test_exchange", "a request that comes behind its cancellation stays open", "if (dialogue->late && other_side)",
     "if (dialogue->late && other_side && at == SIZE_MAX)"),
    ("test_exchange", "rows are not found after a restart", "records->rows[i].mark = dialogue_mark(key_of(&row, (*at)->keys));",
     "records->rows[i].mark = dialogue_mark(key_of(&row, (*at)->keys)) + 1;"),
    # what the control socket is asked
    ("world/test_control", "a request that is refused gets no answer", "    server_end(client, frame->tag, err);\n",
     "    (void)err;\n"),
    # derived data carries its source's label
    ("world/test_comparison", "a request's matter has a fixed label", ".tlp = inquiry_row_tlp(row), .marks = row->marks}",
     ".tlp = TLP_GREEN}"),
    ("world/test_comparison", "every analyst sees every recall",
     " || !secrecy_shown(found->engine, found->principal, &fact->source)", ""),
    ("world/test_comparison", "derived data loses its group", "memcpy(secrecy.group_id, marks.group.data, HASH_BYTES);", ";"),
    ("world/test_comparison", "a matter counts what its reader may not see",
     "if (count == 0 || !matter_sees(visitor, source)) return 0;",
     "if (!matter_sees(visitor, source)) return count;"),
    ("world/test_comparison", "trust in a source rests on objects of all labels",
     "sources ? records_of(sources, level) : NULL", "sources ? records_of(sources, SOURCES_ALL) : NULL"),
    ("world/test_comparison", "a user's filter scores with objects of all labels",
     "< REPORTS_MAX && sight_allows(&then, &view);", "< REPORTS_MAX;"),
    ("world/test_unreadable", "a reply ends well although a read failed", "last ? server_missed(client) : OK;", "OK;"),
    ("world/test_unreadable", "a position passes over damage", "walk->own.stopped = !walk->past_damage;",
     "walk->past_damage = true;"),
    ("world/test_unreadable", "a follower forgets what it missed", "follow_miss(walk->engine, follow, walk->missed, err);",
     "(void)err;"),
    ("world/test_unreadable", "nothing is remembered about a crowded value", "if (!crowds->slots) return;", "return;"),
    ("world/test_comparison", "a hidden version counts as the first", "(!is_within(first, labels, scope) || memcmp(", "(memcmp("),
    ("world/test_labels", "marks close no exit for derived data", "if ((secrecy.closed >> exit & 1) != 0) return false;", ""),
    ("world/test_labels", "a token replaces objects above its label", "held->tlp <= sender->replace_max &&", ""),
    ("world/test_labels", "a hidden group's members get names", "readers_tell(engine, batch, &nameless,",
     "readers_tell(engine, batch, row,"),
    ("world/test_labels", "only names that exist are limited", ".account = store_id_mark(engine->store, ask->name) | 1",
     ".account = user ? store_id_mark(engine->store, ask->name) | 1 : 0"),
    # an agency's chain, and thieves of its keys
    ("test_introducers", "one introducer is enough", "newcomer.listed >= rule->accept", "newcomer.listed >= 1"),
    ("test_introducers", "a word counts as often as it is said",
     "fits ? records_keep(rows, batch, at,",
     "fits ? records_keep(rows, batch, SIZE_MAX,"),
    # one account for each member
    ("world/test_allowances", "pushed entries pass a spent allowance",
     "if (!batch.fork && !account_takes_entries(gossip, peer)) return ERR_BUSY;", ""),
    ("world/test_allowances", "reading a payload costs its author nothing", "payload, epoch); meter_stop(engine, &meter, 0);",
     "payload, epoch);"),
    ("world/test_allowances", "a restart refills the allowances", "gossip_charge(engine->gossip, node_id, used);", ""),
    ("world/test_allowances", "an allowance never refills", "return allowance->used > refill ? allowance->used - refill : 0;",
     "return allowance->used;"),
    ("world/test_allowances", "a recall frees no disk in the account", "usage->object_bytes -= page_stored_bytes(",
     "usage->object_bytes -= 0 * page_stored_bytes("),
    ("world/test_allowances", "every question verifies the introduced cards again", "bool read = !out->file.binary.failed &&",
     "bool read = newcomer_read(out) &&"),
    ("test_pattern_match", "wide ranges compile for free", "if (!may_ignore_case(expression)) return cost;", "return cost;"),
    ("world/test_permissions", "the sharer's clock decides on a permission's end",
     "way->arrived_ms - grant->until_ms > SHARE_GRACE_MS", "false"),
    ("world/test_preshared", "nodes are sealed to with a key that they do not hold",
     "    return told && preshared_same(engine, told, key);", "    return told || key;"),
    ("world/test_key_strength", "a sibling's proof for a partner counts as its proof of the agency's secret",
     "!bytes_equal_text(seen->item->type, type_with(engine, seen->agency_id))", "false"),
    ("world/test_key_strength", "an epoch is as strong as its last slot", "        audience->strength &= strength;",
     "        audience->strength = strength;"),
    ("world/test_key_strength", "the author's own slot lacks the agency's secret",
     "    pair_mix(reader, preshared_with(engine, reader->agency_id));",
     "    if (memcmp(reader->node_id, engine->node_id, NODE_ID_BYTES) != 0) pair_mix(reader, preshared_with(engine, "
     "reader->agency_id));"),
    ("world/test_key_strength", "a replaced pre-shared key starts no epoch", "if (strength & STRENGTH_PRESHARED) memcpy(slot + 1,",
     "if (strength > STRENGTH_ALL) memcpy(slot + 1,"),
    ("world/test_key_strength", "a partner that requires a key shares its epoch",
     "    slots_apart(engine, &publication->audience, &publication->away);\n", ""),
    ("world/test_key_strength", "epoch secrets travel in any session",
     "*needs = send->strength & sealing_expected(engine, agency->id);", "*needs = STRENGTH_X25519;"),
    ("world/test_preshared", "a former key opens nothing any more", "    for (size_t i = 0; key && i <= PRESHARED_FORMER; i++) {",
     "    for (size_t i = 0; key && i < 1; i++) {"),
    ("test_thefts", "an ops key adds a node",
     "    return known != NULL && memcmp(known->curve_public, body->node.curve_public, CURVE_KEY_BYTES) == 0;",
     "    return known == NULL || memcmp(known->curve_public, body->node.curve_public, CURVE_KEY_BYTES) == 0;"),
    ("test_thefts", "an ops key takes back what a node wrote", "    if (agency->chartered && !vouched)\n",
     "    if (agency->chartered && !vouched && false)\n"),
    ("test_thefts", "a charter does not restore a node", "    memcpy(agency->nodes, charter->nodes, sizeof agency->nodes);\n", ""),
    ("test_thefts", "an ops key signs a charter", "is_ops = ops_suffice && key_listed(", "is_ops = key_listed("),
    ("test_thefts", "an ops key gives a node another CURVE key",
     "    return known != NULL && memcmp(known->curve_public, body->node.curve_public, CURVE_KEY_BYTES) == 0;",
     "    return known != NULL;"),
    ("test_thefts", "the longer chain counts, whoever signed it",
     "    if (a->vouched != b->vouched) return a->vouched > b->vouched ? 1 : -1;\n    if (a->record_count != b->record_count)",
     "    if (a->record_count != b->record_count)"),
    ("test_thefts", "the older charter counts", "    if (generation != other) return generation > other;\n",
     "    if (generation != other) return generation < other;\n"),
    ("test_thefts", "a key that nobody committed to rotates",
     "        if (root_record && !first && !key_committed(agency, key)) is_root = false;\n", ""),
    ("test_thefts", "the old ops keys stay in force after a rotation",
     "    memcpy(agency->ops_public, root->ops_public, sizeof agency->ops_public);\n",
     "    if (agency->generation == 0) memcpy(agency->ops_public, root->ops_public, sizeof agency->ops_public);\n"),
    ("test_thefts", "a node that a thief suspended is not taken back",
     "if (restored >> i & 1) after.nodes[i].revoked = after.nodes[i].suspended = false;", "(void)restored;"),
    # origins of grants, stolen nodes, two persons
    ("world/test_grants", "another node's change counts as this node's",
     "memcpy(origin.node_id, seen->node_id, NODE_ID_BYTES); memcpy(origin.by, said.by",
     "memcpy(origin.node_id, engine->node_id, NODE_ID_BYTES); memcpy(origin.by, said.by"),
    ("world/test_grants", "--after 0 does not imply --stolen", "(node->suspended ? node->suspended_seq : node->revoked_seq) == 0;",
     "false;"),
    ("world/test_grants", "the policy lets a suspended partner have objects",
     "reader->suspended = partner_suspended(engine, agency_id);", ""),
    ("world/test_grants", "a line gets in under another line's key",
     " && bytes_equal(access_key(line->text, kind->key_fields), line->key);", ";"),
    ("world/test_grants", "a late suspension undoes a removal", "key, state, narrows);", "key, state, false);"),
    ("world/test_grants", "a node reports a review in another's name", "!suspensions_report_by(said.key, origin->node_id)",
     "false"),
    ("world/test_matters", "a node acknowledges the alarm about itself",
     "if (matter->kind == MATTER_TRUST && matter->urgent) return false;", ""),
    ("world/test_matters", "a thief's acknowledgements stay", "if (first) acknowledgements_void(engine);", ""),
    ("world/test_matters", "a warning's acknowledgement covers the alarm", "known->seen != matter_seen(matter)", "false"),
    ("world/test_grants", "a planted introducer's partners stay", "news && introduced_attribute(engine, node_id)", "false"),
    ("world/test_makeup", "a version that leaves somebody out ends nothing",
     "if (!holders_agency(later, older->agencies.data + at)) return true;", ";"),
    ("world/test_makeup", "history ignores exclusions", "&& exclusion_lets(row.terms.withheld, queue->agency_id)", ""),
    ("world/siblings/test_memory", "a sibling's queue names no readers",
     "queued_each(engine, &first, queued_add, out) != OK", "false"),
    ("world/siblings/test_memory", "who waits for one object gets its whole block",
     "queued_has(&queued, listing->item->index)", "true"),
    ("world/siblings/test_memory", "a revoked node's queue is lost", "makeup_queue_adopt(engine, adopting->batch, node->id)", "OK"),
    ("world/siblings/test_memory", "a revoked node's copies are sent again", " && !has_left_queue(engine, queued, i)", ""),
    ("world/siblings/test_memory", "a thief's queue is sent",
     "revocation_hides(listing->engine, queued.node_id, queued.head)", "false"),
    ("world/siblings/test_memory", "a refused recipient gets a correction",
     "!queued_refused(engine, first, address->away.data + at, 0)", "first"),
    ("world/siblings/test_memory", "a sibling overlooks a refusal", "listing->item && queued_refused(", "false && queued_refused("),
    ("world/siblings/test_memory", "a refusal bars a later publication", " && refused.head > refusal->head", ""),
    ("world/siblings/test_memory", "a revoked node's refused copy is sent",
     "!queued_refused(engine, &first, agency_id, 0)", "first.seq"),
    ("world/siblings/test_memory", "why overlooks a sibling's queue",
     "found->waits |= holders_agency(", "found->waits &= holders_agency("),
    ("world/siblings/test_memory", "an old version stays at an added node",
     "!holders_node(later, older->nodes.data + at)", "false"),
    ("world/test_grants", "a restart ends two_persons", "enforce(engine, state->in_force | state->in_file)",
     "enforce(engine, state->in_file)"),
    ("world/test_grants", "one person erases at the other nodes", "needs_two_persons(engine) && !by_two_persons(question.by)",
     "false"),
    ("test_rights", "a stolen node's restriction is undone too",
     "if (rank(order, field->after) > rank(order, field->before) && rank(order, field->now) > rank(order, field->before))",
     "if (changed)"),
    ("test_policy_gain", "a limit that a stolen node deleted stays deleted", "before != 0 && (after == 0 || after > before)",
     "before != 0 && after > before"),
    ("test_trust_files", "an introduction pins a removed agency", "trust_was_removed(admission->dir, card->agency.id);", "false;"),
    # recall
    ("test_barred", "what was recalled comes back when it is only restamped", "(generated || says_the_same(engine, end, item))",
     "(generated || (!item && says_the_same(engine, end, item)))"),
    ("test_barred", "an older version of what was recalled comes back",
     "(standing_removal(ends, &version, true) || ends_bar_content(", "(!version.written_ms || ends_bar_content("),
    ("test_standing", "of several ends the oldest counts", "    return reaches(end, other->modified_ms, other->written_ms);",
     "    return true;"),
    ("test_standing", "what was published again on purpose stays ended",
     "    if (standing_in_force(ends, end))\n", "    if (end)\n"),
    ("test_tombstones", "a withdrawal is told before it is on the disk",
     "    tombstones_of(engine)->next++;\n", "    tombstones_of(engine)->last = tombstones_of(engine)->next++;\n"),
    ("test_tombstones", "a withdrawal that a consumer has not heard of goes early",
     "number <= pruning->heard ? TOMBSTONE_KEEP_MS : TOMBSTONE_WAIT_MS", "TOMBSTONE_KEEP_MS"),
    ("test_tombstones", "a withdrawal is told at exits that never showed the object",
     "        if (verdict.allow) exits |= 1u << exit;",
     "        exits |= 1u << exit;"),
    # the ledger
    ("test_ledger", "a changed row is not noticed", "known && memcmp(record->row, record->written, DISCLOSURE_ROW_BYTES) != 0",
     "false"),
    ("test_ledger", "changed details are not held against the row",
     "    if (memcmp(commitment, row->commitment, HASH_BYTES) != 0)",
     "    if (memcmp(commitment, row->commitment, HASH_BYTES) != 0 && row->number == 0)"),
    ("test_ledger", "rows that are cut off at the end are not missed", "check->heads[check->head_count - 1].number > check->last)",
     "check->heads[check->head_count - 1].number > check->last + 1000)"),
    ("test_ledger", "a block that no row tells of is not missed",
     "if (!check->blocks[i].told && check->blocks[i].seq > check->exempt_seq)",
     "if (check->blocks[i].seq == 0)"),
    ("test_ledger", "details may go without an erasure that names them", "            fault(check, check->erased[i], \"details\",",
     "            if (check->rows == 0) fault(check, check->erased[i], \"details\","),
    ("test_ledger", "another signed end is taken for this one",
     "    if (memcmp(check->heads[check->head_at].row_hash, hash, HASH_BYTES) != 0)",
     "    if (!hash)"),
    # subscriptions and other consumers
    ("test_tombstones", "a subscription's position moves back", "    if (to.cursor > at->cursor) at->cursor = to.cursor;",
     "    at->cursor = to.cursor;"),
    ("test_tombstones", "a subscription that was reset keeps its old position", "    if (lost(engine, subscription)) {",
     "    if (subscription->number == 77) {"),
    ("test_subscriptions", "after a restart a subscription does not know that it was told of objects",
     "(place.size == PLACE_BYTES_OLD || place.data[PLACE_BYTES - 1] != 0)", "place.size == PLACE_BYTES_OLD"),
    ("test_consumers", "a consumer whose terms changed goes on where it was",
     "    return row && memcmp(row->stand.terms, stand->terms, CONSUMERS_HASH_BYTES) == 0;", "    return row && stand;"),
    ("test_consumers", "a consumer's terms are forgotten at a restart", "    all->rows[all->count++] = row;", "    (void)row;"),
    # the key process and the store
    ("test_keyd", "two entries with one number are signed",
     "    if (subject->seq == keyd->floor && memcmp(subject->hash, keyd->floor_hash, 32) != 0) return false;\n", ""),
    ("test_keyd", "an entry is signed again under a number that an earlier life used",
     "if (cursor_done(&cursor) && floor > keyd->floor) {",
     "if (cursor_done(&cursor) && floor == 0) {"),
    ("test_durable", "a commit is told before its sync", "rocksdb_flush_wal(committer->rocks->db, 1, &error);",
     "rocksdb_flush_wal(committer->rocks->db, 0, &error);"),
    # between agencies
    ("world/test_groups", "a removed member gets what goes to its group",
     "if (group_place(known->group, id) == ROSTER_MEMBER && !put(", "if (!put("),
    ("world/test_groups", "a group whose time is over goes on", "group_phase(groups->list[i], now_ms) == ROSTER_OVER) over(",
     "!engine) over("),
    ("world/test_groups", "what others gave to a group outlives it", "        block_purge(engine, batch, known, &head);\n",
     "        (void)block_purge;\n"),
    ("world/test_groups", "what comes after the end of its group stays", "    if (known && known->over && !known->carried) late(",
     "    if (!engine) late("),
    ("world/test_recalls", "a recall is forgotten at a restart", "row.state == RECALL_ERASED ? NULL : waiting_new(engine);",
     "NULL;"),
    ("world/test_clocks", "what stays of a recalled block stands twice where the replacement came first",
     "    if (place.own) twins_out(", "    if (!engine) twins_out("),
    ("world/test_clocks", "an older version comes back when the newest is recalled",
     "    older_versions_out(engine, batch, waiting,", "    if (!engine) older_versions_out(engine, batch, waiting,"),
    ("world/test_recalls", "a reader does not say that it complied",
     "    if (!here && !reads) return;", "    if (!here && reads) return;"),
    ("world/test_ledger", "a block leaves without a row", "    if (draft->type == ENTRY_BLOCK) ledger_out(",
     "    if (!draft) ledger_out("),
    ("world/test_ledger", "what comes in has no row", "        if (err == OK && !known) ledger_in(",
     "        if (!engine) ledger_in("),
    ("world/test_ledger", "a publication is told of before it is on the disk",
     "    if (publication->last_seq > publisher_of(engine)->durable && publisher_of(engine)->count > 0) return OK;\n    if "
     "(publication->last_seq > publisher_of(engine)->durable)\n",
     "    if (!publication)\n"),
    ("world/test_subscriptions", "the position of a subscription is lost at a restart",
     "    subscription_put(batch, subscription);\n    subscription_claimed(",
     "    subscription_claimed("),
    ("world/test_recalls", "a receipt stands in the log, where relays see it",
     "    bool all = statement->text.size < LIMIT_SAY_BYTES / 2 && says_of(engine);",
     "    bool all = false;"),
    ("world/test_recalls", "a receipt that got lost is not said again",
     "    const bool again = queue->open != 0 && now_ms >= queue->answer_ms, waits",
     "    const bool again = false, waits"),
    # several nodes of one agency, several admins of one group
    ("world/siblings/test_agency_state", "a removed partner comes back by another node's pin",
     "    if (said->pinned != held->pinned) return !said->pinned;\n",
     "    if (said->pinned != held->pinned) return said->pinned;\n"),
    ("world/siblings/test_agency_state", "a pin that a node heard of before it died is taken for a removed one",
     "        if (!pin.due) continue;\n",
     "        if (!pin.due || engine_monotonic_ms(engine) < engine->started_monotonic_ms + 5000) continue;\n"),
    ("world/siblings/test_memory", "what was noted by a node that died before it told the others waits for a day",
     "if (back_ms >= records->ask_due_ms) return;", "if (back_ms > now_ms) return;"),
    ("world/siblings/test_memory", "what was changed in a node's files while it did not run is no news",
     "    if (!records->begun) news_tell(engine, true);\n",
     "    (void)records;\n"),
    ("world/siblings/test_agency_state", "nodes do not tell each other what is new",
     "if (records->begun && !alone && telling.page_count > 0 &&",
     "if (!engine &&"),
    ("world/siblings/test_direct_payloads", "a sibling keeps no copy that it cannot read",
     "    return author != gossip->self && !author->node->revoked &&", "    return false && !author->node->revoked &&"),
    ("world/siblings/test_direct_payloads", "a spare that a sibling lacks counts as a gap",
     "{ return !missing->done && !log_spare(log, &missing->body); }", "{ return log && !missing->done; }"),
    ("world/siblings/test_direct_payloads", "a sibling serves only the readers that it was told in the log",
     "    return sent_to_node(&address_of(engine, node_id, seq)->readers, reader) || was_told(", "    return was_told("),
    ("world/siblings/test_direct_payloads", "what a lost node without memory had not delivered is served by nobody",
     "    case COMMON_BLOCK: return sister_block_take(",
     "    case 99: return sister_block_take("),
    ("world/siblings/test_memory", "a permission stays as it was while its end is several steps away",
     "    return from != to && (reached & DIALOGUE_AFTER(to)) != 0;",
     "    return from != to && (dialogue->states[to].after & DIALOGUE_AFTER(from)) != 0;"),
    ("world/siblings/test_agency_state", "the place of a subscription counts at two nodes",
     "    place_void(engine, subscription);\n    place_write(engine, subscription, false);\n",
     "    (void)place_void, (void)place_write;\n"),
    ("world/siblings/test_agency_state", "a subscription that was removed stays at the other node",
     "    if (held) removed_here(engine, held);\n",
     "    (void)removed_here;\n"),
    ("world/siblings/test_agency_state", "what was decided about held values stays with its node",
     "quarantine_of(engine)->decided = decided_here;",
     "(void)decided_here;"),
    ("world/siblings/test_agency_state", "what was acknowledged is open at the other node",
     "if (!acknowledgement_read(out, line.text)) return false;", "if (engine) return false;"),
    ("world/siblings/test_agency_state", "a changed policy stays with its node",
     "    if (!same && !fresh && !replaces(&told, here)) {", "    if (engine) {"),
    ("world/siblings/test_copies", "an upgraded node does not say what it lacks", "return lacks ? here_ms : 0;",
     "return *held = false;"),
    ("world/police/test_evidence", "a court's order counts at one node only", "    access_do(engine, ACCESS_HOLD, heard);\n",
     "    (void)heard;\n"),
    ("world/police/test_evidence", "what a court released at one node is kept at the other one",
     "    if (hold_find(engine, id, &hold, &number)) hold_lift_told(engine, id);\n", ""),
    ("world/test_ledger", "a question to the agency stops at its own node",
     "    {QUESTION_TYPE, node_question_take, true, GOES_TO_ALL},\n", ""),
    ("world/test_ledger", "a node that did not answer is passed over",
     "    node_put(client, question, asked->node_id, false, complete ? NULL :",
     "    if (complete) node_put(client, question, asked->node_id, false, complete ? NULL :"),
    ("world/siblings/test_agency_state", "an erasure stays with its own node",
     "    if (outcome == OUTCOME_SUCCESS) outcome = erase_elsewhere(",
     "    if (!invocation) outcome = erase_elsewhere("),
    ("world/siblings/test_agency_state", "an erasure counts as done before it is",
     "    if (err == OK && (erasures->bound.own_end == ERASURE_FIRST || erasures->held > 0)) {",
     "    if (err == OK && erasures->rounds > 99) {"),
    ("world/siblings/test_agency_state", "a node that returns erases what was said after the erasure",
     "    if (bound.before_ms == 0 || object_written_ms(",
     "    if (bound.before_ms != 1 || object_written_ms("),
    ("world/siblings/test_switch", "added_after passes over what another node had not",
     "    return shown_matters(engine) && shown < cursor ? shown : cursor;",
     "    return shown ? cursor : cursor;"),
    ("world/siblings/test_switch", "a position of another node is taken for one's own",
     "    if (another || position_unmarked(engine)) tombstones_anew(",
     "    if (another) tombstones_anew("),
    ("world/siblings/test_shared_group_seeds", "a tool that was removed is let in again",
     "    if ((said->text.size == 0) != (held->text.size == 0)) return said->text.size == 0;\n",
     "    if ((said->text.size == 0) != (held->text.size == 0)) return said->text.size != 0;\n"),
    ("world/siblings/test_shared_group_seeds", "a member that was removed gets what goes to the group",
     "if (group_place(known->group, id) == ROSTER_MEMBER && !put(", "if (!put("),
    ("world/test_admins", "members hear of a change from its signers alone",
     "tells = ours || (hidden && roster_admin(&group->roster, engine->agency_id) >= 0)", "tells = ours"),
    ("world/test_admins", "an admin who left is not told", "    if (before) admins_add(engine, &admins, before);\n", ""),
    ("world/test_admins", "a closing beside the roster in force reaches no hidden member",
     "    if (roster_admin(&known->group->roster, engine->agency_id) < 0 || !group_closes(", "    if (known || !group_closes("),
    ("world/test_admins", "whose removal was contradicted cannot be added again",
     "    if (removal_stands(known->group, change))\n", "    if (err == OK && !known)\n"),
    ("world/test_admins", "a change that was overtaken is forgotten", "(ours ? version->version > group->roster.version :",
     "(ours ? true :"),
    ("world/siblings/test_agency_state", "an erasure is finished with the search for another value",
     "erasures->look ? row_find(erasures, erasures->id, &erasure) : SIZE_MAX;",
     "erasures->look ? row_next(engine, erasures, &erasure, &erasures->due_ms) : SIZE_MAX;"),
    ("world/siblings/test_agency_state", "an unreadable policy file counts as absent",
     "if (*why != OK) return POLICY_UNCOMPARED;", "if (!engine) return POLICY_UNCOMPARED;"),
    ("test_module", "a request to wake lasts for ever", "{ engine->wake_ms = UINT64_MAX; }", "{ (void)engine; }"),
    ("test_jsonpick", "a nested property counts as a top-level one", "pick->left || pick->depth != pick->entered", "pick->left"),
    ("test_jsonpick", "an escape hides a property", ' || has_escape(text);', ";"),
    ("test_prescan", "a list of references is taken for a creator", '"_by") || at[4] == \'s\')', '"_by"))'),
    ("test_module", "the last module's due time counts, not the earliest",
     "        if (due_ms < earliest_ms) earliest_ms = due_ms;", "        if (module->due_ms) earliest_ms = due_ms;"),
]


def sources():
    found = {}
    for path in (path for top in ("crypto", "gossip", "node")
                 for path in glob.glob(os.path.join(ROOT, top, "**", "*.c"), recursive=True)):
        with open(path, encoding="utf-8") as file:
            found[os.path.relpath(path, ROOT)] = file.read()
    return planting.Sources(found)


def done(words):
    return subprocess.run(words, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False, timeout=SECONDS)


def flags(build):
    """The Makefile's compiler, its libraries, and what tests of tests/world are linked with besides."""
    return (makefile.compiler(), makefile.words("$(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO)"),
            makefile.words("$(WORLD_PARTS) $(B)/tests/sim/real.o $(WORLD_WRAPS) $(SIM_KNOWN)", build))


def place(build, test):
    """The path of a built test. A unit test is named without its folder, any other with it."""
    if "/" in test:
        return os.path.join(build, "tests", test)
    found = glob.glob("tests/**/unit/**/%s.c" % test, root_dir=ROOT, recursive=True)
    return os.path.join(build, found[0][:-2] if found else test)


def find(mutant, known):
    """The file that the mutant changes with its new text, and what is wrong with the mutant itself, if anything."""
    test, wrong, old, new = mutant
    if not os.path.exists(place(ROOT, test) + ".c"):
        return None, "%s: there is no test %s" % (wrong, test)
    try:
        return known.plant(old, new), None
    except LookupError as error:
        return None, "%s: %s" % (wrong, error)


def run(mutant, known, build, folder, number, compiler, libs, world):
    """Whether the named test fails, and a line for people."""
    test, wrong, _, _ = mutant
    planted, fault = find(mutant, known)
    if fault:
        return False, fault
    changed, text = planted
    base = os.path.join(folder, str(number))
    with open(base + ".c", "w", encoding="utf-8") as file:
        file.write(text)
    compiled = done(compiler + ["-O1", "-c", base + ".c", "-o", base + ".o"])
    archives = [os.path.join(build, name) for name in ("helpers.a", "node.a", "gossip.a", "crypto.a")]
    stand_in = [os.path.join(build, "tests/sim/fake_sign.o")] if test in ("test_thefts", "test_introducers") else []
    parts = [place(build, test) + ".o"] + stand_in + (world if "/" in test else [])
    with open(place(ROOT, test) + ".c", encoding="utf-8") as file:
        parts += ["-Wl,--wrap=" + name for name in set(re.findall(r"\b__wrap_(\w+)", file.read()))]
    linked = compiled.returncode == 0 and done(compiler + [base + ".o"] + parts + archives + libs + ["-lcmocka", "-o", base])
    if not linked or linked.returncode != 0:
        return False, "%s: cannot be built: %s" % (wrong, (linked or compiled).stdout.decode()[-1500:])
    ended = ""
    try:
        caught = done([base]).returncode != 0
    except subprocess.TimeoutExpired:
        caught, ended = True, ", no end within %d s" % SECONDS
    os.unlink(base)
    return caught, "%s: %s (%s%s)" % (test, wrong, changed, ended)


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--build", default="build")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--texts", action="store_true")
    parser.add_argument("tests", nargs="*")
    options = parser.parse_args()
    known = sources()
    wanted = [mutant for mutant in MUTANTS if not options.tests or mutant[0] in options.tests]
    if options.texts:
        faults = [fault for _, fault in (find(mutant, known) for mutant in wanted) if fault]
        for fault in faults:
            print(fault)
        return 1 if faults else 0
    compiler, libs, world = flags(options.build)
    for test in sorted({mutant[0] for mutant in wanted}):
        if done([place(options.build, test)]).returncode != 0:
            sys.exit(test + " fails without a bug: it would catch everything")
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        results = list(pool.map(lambda each: run(each[1], known, options.build, folder, each[0], compiler, libs, world),
                                enumerate(wanted)))
    for caught, text in results:
        print("%s %s" % ("caught    " if caught else "NOT CAUGHT", text))
    missed = sum(not caught for caught, _ in results)
    print("%d passed, %d failed" % (len(results) - missed, missed))
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
