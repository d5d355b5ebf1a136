#include "node/engine/privacy/findings.h"

#include "node/engine/cases/tags.h"
#include "gossip/records/marks.h"
#include "gossip/statements/share.h"
#include "node/base/ids.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/ledger/ledger_details.h"
#include "node/engine/ledger/ledger_scan.h"
#include "node/engine/nodes/questions.h"
#include "node/formats/stix/about.h"
#include "node/engine/runtime/records.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LINKS_MAX 32 /* ids and identifiers that are searched for */

bool findings_begin(struct findings *out, struct bytes value, size_t most) {
    *out = (struct findings){.value = value, .most = most};
    return subject_meanings_guess(&out->meanings, value);
}

void findings_free(struct findings *findings) {
    for (size_t i = 0; i < findings->count; i++) {
        buf_free(&findings->held[i].encoded);
        buf_free(&findings->held[i].readers);
    }
    free(findings->held);
    buf_free(&findings->readers);
    arena_free(&findings->meanings.arena);
    *findings = (struct findings){0};
}

/* --- objects --- */

bool finding_object(const struct subject_object *held, struct item *item, bool *passed_on) {
    if (item_decode(item, bytes_of_buf(&held->encoded)) != OK) return false;
    *passed_on = bytes_equal_text(item->type, SHARE_TYPE);
    return !*passed_on || ledger_original(item, item);
}

bool finding_same_thing(const struct subject_object *one, const struct subject_object *other) {
    struct item first, second;
    bool passed_on[2];
    if (one->earlier || other->earlier) return one == other;
    if (one->thing != other->thing || one->own_record != other->own_record || strcmp(one->author, other->author) != 0) return false;
    if (!finding_object(one, &first, &passed_on[0]) || !finding_object(other, &second, &passed_on[1])) return false;
    return passed_on[0] == passed_on[1] && bytes_equal(first.id, second.id) &&
           (!one->own_record || bytes_equal(first.marks, second.marks));
}

/* Counts one more object, and returns its place; null if the list is full, or out of memory. */
static struct subject_object *held_new(struct findings *findings) {
    findings->more |= findings->count >= findings->most;
    if (findings->count >= findings->most) return NULL;
    struct subject_object *grown = array_room(findings->held, findings->count, &findings->capacity, sizeof *grown);
    findings->memory_failed |= !grown;
    if (!grown) return NULL;
    findings->held = grown;
    return &findings->held[findings->count++];
}

/* Adds an object; with `by_text`, as a match of the scan of all texts. */
static struct subject_object *held_add(struct findings *findings, const struct told_held *told, bool by_text) {
    struct subject_object *held = held_new(findings);
    struct item item;
    struct marks marks;
    struct buf scratch = {0};
    uint8_t hash[HASH_BYTES];
    bool passed_on;
    if (!held) return NULL;
    *held = (struct subject_object){.cursor = told->cursor, .seq = told->seq, .arrived_ms = told->arrived_ms, .by_text = by_text};
    memcpy(held->node_id, told->node_id, NODE_ID_BYTES);
    snprintf(held->author, sizeof held->author, "%.*s", (int)told->author.size, (const char *)told->author.data);
    buf_put(&held->encoded, told->encoded);
    findings->memory_failed |= held->encoded.failed;
    if (item_decode(&item, told->encoded) == OK) {
        held->personal = marks_decode(&marks, item.marks) == OK && (marks.personal || marks.police);
        held->version = question_version_mark(&item);
        if (by_text) held->match = ledger_match(&findings->meanings.wanted, &item, &scratch);
    }
    held->named = !by_text || held->match.closeness == PERSON_EXACT;
    hash_of(hash, "comity-letter", finding_object(held, &item, &passed_on) ? item.id : bytes_of(NULL, 0), bytes_of(NULL, 0));
    held->thing = get_be64(hash);
    buf_free(&scratch);
    return held;
}

/* The index yields an object for each meaning of the value. The scan finds each once, but also those that the index returned. */
void findings_stored(struct findings *findings, const struct told_held *told) {
    if (!findings->scanning) findings->indexed_count = findings->count;
    for (size_t i = 0; i < findings->indexed_count; i++)
        if (findings->held[i].cursor == told->cursor) return;
    held_add(findings, told, findings->scanning);
    if (!findings->scanning) findings->indexed_count = findings->count;
}

void findings_kept(struct findings *findings, const struct told_held *told) {
    struct item item;
    const enum subject_match match =
        item_decode(&item, told->encoded) == OK ? subject_in_kept(&item, findings->value) : SUBJECT_ABSENT;
    struct subject_object *held = match != SUBJECT_ABSENT ? held_add(findings, told, true) : NULL;
    if (!held) return;
    held->kept = held->on_hold = true;
    held->by_text = false;
    held->cursor = 0;
    held->named = match == SUBJECT_EXACT;
}

/* A sibling may store the same version in another block, and its cursors are unrelated to this node's. */
void findings_elsewhere(struct findings *findings, const struct told_held *told, bool kept) {
    struct item item;
    if (item_decode(&item, told->encoded) != OK) return;
    const uint64_t version = question_version_mark(&item);
    for (size_t i = 0; i < findings->count; i++)
        if (findings->held[i].version == version) return;
    struct subject_object *held = held_add(findings, told, true);
    if (!held) return;
    held->kept = held->on_hold = kept;
    for (size_t i = 0; i < findings->meanings.count; i++) held->named |= ledger_asked_tells(&item, findings->meanings.list[i]);
    memcpy(held->at, findings->at, sizeof held->at);
}

void findings_record(struct findings *findings, const struct told_own_record *told, const char *own_name) {
    const struct told_held record = {.cursor = CASE_CURSOR | told->number,
                                     .author = bytes_of_text(own_name),
                                     .arrived_ms = told->changed_ms,
                                     .encoded = told->encoded};
    struct subject_object *held = held_add(findings, &record, true);
    if (!held) return;
    held->named = told->exact;
    held->own_record = true;
    held->earlier = told->earlier;
}

static int held_compare(const void *a, const void *b) {
    const struct subject_object *x = a, *y = b;
    if (x->personal != y->personal) return x->personal ? -1 : 1;
    return x->cursor < y->cursor ? -1 : x->cursor > y->cursor;
}

void findings_sort(struct findings *findings) {
    if (findings->count > 1) qsort(findings->held, findings->count, sizeof *findings->held, held_compare);
}

/* --- ledger rows --- */

enum subject_match findings_in_row(const struct findings *findings, const struct disclosure_row *row,
                                   const struct disclosure_record *record) {
    const struct bytes details = bytes_of_buf(&record->details);
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    enum subject_match match = subject_in_row(&findings->meanings, details, record->salt);
    if (!subject_row_block(row, details, node_id, &seq)) return match;
    for (size_t i = 0; i < findings->count && match != SUBJECT_EXACT; i++)
        if (findings->held[i].seq == seq && memcmp(findings->held[i].node_id, node_id, NODE_ID_BYTES) == 0)
            match = findings->held[i].named ? SUBJECT_EXACT : SUBJECT_SIMILAR_NAME;
    return match;
}

/* Adds a row's recipients to a list of agencies' ids, each once. */
static void readers_add(struct findings *findings, struct buf *readers, struct bytes details) {
    struct pack_reader to;
    if (!ledger_details_find(details, "to", &to)) return;
    for (uint32_t count = pack_read_array(&to); count > 0 && !pack_failed(&to); count--) {
        const struct bytes reader = pack_read_bin(&to);
        if (reader.size == AGENCY_ID_BYTES && !ids_have(bytes_of_buf(readers), reader.data, reader.size)) buf_put(readers, reader);
    }
    findings->memory_failed |= readers->failed;
}

/* The row identifies an object by naming its block, or by a keyed hash of its id. */
void findings_readers(struct findings *findings, const struct disclosure_record *record, bool of_subject) {
    struct item item;
    const struct bytes details = bytes_of_buf(&record->details), node = ledger_details_bin(details, "node");
    const uint64_t seq = ledger_details_uint(details, "seq");
    for (struct subject_object *held = findings->held; held < findings->held + findings->count; held++) {
        if (held->own_record) continue;
        bool here = held->seq == seq && bytes_equal(node, bytes_of(held->node_id, NODE_ID_BYTES));
        if (!here && item_decode(&item, bytes_of_buf(&held->encoded)) == OK)
            here = ledger_details_asked(details, record->salt, 0, item.id);
        if (here) readers_add(findings, &held->readers, details);
    }
    if (of_subject) readers_add(findings, &findings->readers, details);
}

/* --- what is about the person without the name --- */

struct links {
    struct findings *findings;
    struct buf *texts;
};

static void link_add(struct links *links, struct bytes text) {
    size_t count = 0;
    for (size_t at = 0; at < links->texts->size; at += strlen((const char *)links->texts->data + at) + 1, count++)
        if (bytes_equal_text(text, (const char *)links->texts->data + at)) return;
    links->findings->more |= count == LINKS_MAX;
    if (count == LINKS_MAX || memchr(text.data, 0, text.size)) return;
    links->findings->memory_failed |= !buf_reserve(links->texts, text.size + 1);
    buf_put(links->texts, text);
    buf_put_u8(links->texts, 0);
}

static void identifier_link(void *links, const struct particular *particular) {
    struct buf text = {0};
    if (particular->kind != PARTICULAR_PERSON) particular_text(&text, particular);
    if (text.size > 0) link_add(links, bytes_of_buf(&text));
    buf_free(&text);
}

/* Notes, files and answers seldom give a date of birth. */
static void undated_take(struct findings *findings) {
    struct bytes name;
    struct item item;
    uint32_t born;
    if (!name_split_birth(findings->value, &name, &born) || born == 0) return;
    for (struct subject_object *held = findings->held; held < findings->held + findings->count; held++) {
        if (held->named || held->match.birth == BIRTH_DIFFERS || item_decode(&item, bytes_of_buf(&held->encoded)) != OK) continue;
        held->named = held->undated = subject_in_kept(&item, name) == SUBJECT_EXACT;
    }
}

void findings_links(struct findings *findings, struct buf *out) {
    struct links links = {findings, out};
    struct item item;
    bool passed_on;
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++) {
        if (!held->named || !finding_object(held, &item, &passed_on) || !person_record_type(item.type)) continue;
        link_add(&links, item.id);
        findings->memory_failed |= !particulars_of_item(&item, identifier_link, &links);
    }
    undated_take(findings);
}

static void linked_take(struct findings *findings, struct subject_object *found, struct bytes link) {
    struct item item;
    bool passed_on;
    if (!found->named || !finding_object(found, &item, &passed_on)) return;
    const bool file = bytes_equal_text(item.type, "file") && bytes_equal(item.id, link);
    if (!file && !about_is_notice(item.type) && !statement_is(item.type) && !bytes_equal_text(item.type, TAG_TYPE)) return;
    for (struct subject_object *known = findings->held; known < findings->held + findings->count; known++) {
        if (!bytes_equal(bytes_of_buf(&known->encoded), bytes_of_buf(&found->encoded))) continue;
        known->linked |= !known->named;
        known->named = true;
        return;
    }
    struct subject_object *place = held_new(findings);
    if (!place) return;
    *place = *found;
    place->linked = true;
    found->encoded = found->readers = (struct buf){0};
}

/* A photograph is tied to the person's record by a relationship. */
static void file_link(struct links *links, const struct subject_object *found) {
    uint8_t room[ITEM_ID_BYTES_MAX];
    struct item item;
    bool passed_on;
    if (!found->named || !finding_object(found, &item, &passed_on) || !bytes_equal_text(item.type, "relationship")) return;
    if (!person_record_type(stixid_type(jsonpick_string(item.text, "target_ref", room, sizeof room)))) return;
    const struct bytes source = jsonpick_string(item.text, "source_ref", room, sizeof room);
    if (bytes_equal_text(stixid_type(source), "file")) link_add(links, source);
}

void findings_linked(struct findings *findings, struct findings *other, struct buf *links) {
    const bool by_record = person_record_type(stixid_type(other->value));
    for (size_t i = 0; i < other->count; i++) linked_take(findings, &other->held[i], other->value);
    for (size_t i = 0; i < other->count && by_record; i++) file_link(&(struct links){findings, links}, &other->held[i]);
    findings->more |= other->more;
    findings->memory_failed |= other->memory_failed;
}

const char *findings_not_searched(const struct findings *findings, size_t index) {
    static const char *const places[] = {"letter.missed.outbox", "letter.missed.titles",  "letter.missed.reasons",
                                         "letter.missed.hits",   "letter.missed.exports", "letter.missed.partners",
                                         "letter.missed.gone"};
    return index < sizeof places / sizeof *places - !findings->meanings.wanted.named ? places[index] : NULL;
}
