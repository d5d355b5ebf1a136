#include "node/engine/law/privacy/findings.h"

#include "node/base/fields.h"
#include "node/engine/holdings/own_records/tags.h"
#include "gossip/records/marks.h"
#include "gossip/statements/inquiry.h"
#include "gossip/statements/share.h"
#include "node/base/ids.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/law/nodes/questions.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/references.h"
#include "node/engine/base/runtime/records.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_open.h"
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
        buf_free(&findings->held[i].blocks);
        buf_free(&findings->held[i].readers);
        buf_free(&findings->held[i].version_readers);
    }
    free(findings->held);
    buf_free(&findings->readers);
    buf_free(&findings->gaps);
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
    /* The replies to one request share an id, and are no versions of each other. */
    if (bytes_equal_text(first.type, INQUIRY_STATE_TYPE) && !bytes_equal(first.text, second.text)) return false;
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
    SCOPED struct buf scratch = {0};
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
    held->stays = person_entry_remedy((uint8_t[PERSON_REMEDY_BYTES]){}, told->cursor, told->encoded).size > 0;
    hash_of(hash, "comity-letter", finding_object(held, &item, &passed_on) ? item.id : bytes_of(NULL, 0), bytes_of(NULL, 0));
    held->thing = get_be64(hash);
    return held;
}

/* For what no index of this node has found. */
static void values_compare(const struct findings *findings, struct subject_object *held) {
    struct item item;
    if (!held || item_decode(&item, bytes_of_buf(&held->encoded)) != OK) return;
    for (size_t i = 0; i < findings->meanings.count; i++) held->named |= ledger_asked_tells(&item, findings->meanings.list[i]);
}

/* The index yields an object for each meaning of the value. The scan finds each once, but also those that the index returned. */
void findings_stored(struct findings *findings, const struct told_held *told) {
    if (!findings->scanning) findings->indexed_count = findings->count;
    for (size_t i = 0; i < findings->indexed_count; i++)
        if (findings->held[i].cursor == told->cursor) return;
    struct subject_object *held = held_add(findings, told, findings->scanning);
    if (person_entry_numbered(told->cursor)) values_compare(findings, held);
    if (!findings->scanning) findings->indexed_count = findings->count;
}

void findings_kept(struct findings *findings, const struct told_held *told) {
    struct item item;
    const enum subject_match match =
        item_decode(&item, told->encoded) == OK ? subject_in_kept(&item, findings->value) : SUBJECT_ABSENT;
    struct subject_object *held = held_add(findings, told, true);
    if (!held) return;
    held->kept = held->on_hold = true;
    held->by_text = false;
    held->cursor = 0;
    held->linked = match == SUBJECT_ABSENT; /* a file that was erased with the person's data */
    held->named = match != SUBJECT_SIMILAR_NAME;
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
    values_compare(findings, held);
    memcpy(held->at, findings->at, sizeof held->at);
    if (kept && !held->named && held->match.closeness == PERSON_ABSENT) held->named = held->linked = true;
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

void findings_answer(struct findings *findings, size_t request, const struct told_held *told) {
    const struct subject_object *listed = findings_at(findings, told->cursor);
    if (listed && (listed->named || listed->unread || listed->by_content)) return;
    struct subject_object *held = listed ? &findings->held[listed - findings->held] : held_add(findings, told, false);
    if (!held) return;
    held->named = held->answers = true;
    held->linked = findings->held[request].linked;
    held->undated = findings->held[request].undated;
    held->match = findings->held[request].match;
}

const struct subject_object *findings_at(const struct findings *findings, uint64_t cursor) {
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++)
        if (held->cursor == cursor && !held->kept && !held->at[0]) return held;
    return NULL;
}

static int held_compare(const void *a, const void *b) {
    const struct subject_object *x = a, *y = b;
    if (x->personal != y->personal) return x->personal ? -1 : 1;
    return x->cursor < y->cursor ? -1 : x->cursor > y->cursor;
}

void findings_sort(struct findings *findings) {
    if (findings->count > 1) qsort(findings->held, findings->count, sizeof *findings->held, held_compare);
}

/* --- as documents --- */

static void bin_put(struct buf *out, const char *key, struct bytes value) {
    pack_write_str(out, bytes_of_text(key));
    pack_write_bin(out, value);
}

void findings_sum_write(struct buf *out, const struct findings *findings, uint64_t texts_read) {
    const size_t map = document_open(out);
    document_keys(out, KEY("more", findings->more), KEY("texts_read", texts_read));
    bin_put(out, "readers", bytes_of_buf(&findings->readers));
    bin_put(out, "gaps", bytes_of_buf(&findings->gaps));
    document_close(out, map);
}

#define FINDING_FLAGS(X)                                                                                                           \
    X(personal)                                                                                                                    \
    X(by_text) X(named) X(on_hold) X(kept) X(undated) X(linked) X(by_content) X(unread) X(own_record) X(earlier) X(stays) X(answers)

#define FINDING_NUMBERS(X)  X(cursor) X(seq) X(arrived_ms) X(thing) X(version)
#define MEMBER_PUT(member)  KEY(#member, held->member),
#define FLAG_TAKE(member)   .member = document_flag(document, #member),
#define NUMBER_TAKE(member) .member = document_number(document, #member),

void finding_write(struct buf *out, const struct subject_object *held) {
    const size_t map = document_open(out);
    document_keys(out, FINDING_FLAGS(MEMBER_PUT) FINDING_NUMBERS(MEMBER_PUT) KEY("author", held->author), KEY("at", held->at),
                  KEY("closeness", (unsigned)held->match.closeness), KEY("birth", (unsigned)held->match.birth),
                  KEY_HEX("node", held->node_id, NODE_ID_BYTES));
    bin_put(out, "item", bytes_of_buf(&held->encoded));
    bin_put(out, "readers", bytes_of_buf(&held->readers));
    bin_put(out, "version_readers", bytes_of_buf(&held->version_readers));
    document_close(out, map);
}

void findings_read(struct findings *findings, struct bytes document, uint64_t *texts_read) {
    const struct bytes item = document_bin(document, "item"), author = document_string(document, "author"),
                       at = document_string(document, "at");
    struct subject_object *held = item.size > 0 ? held_new(findings) : NULL;
    if (item.size == 0) {
        findings->more |= document_flag(document, "more");
        *texts_read += document_number(document, "texts_read");
        buf_put(&findings->readers, document_bin(document, "readers"));
        buf_put(&findings->gaps, document_bin(document, "gaps"));
        findings->memory_failed |= findings->readers.failed || findings->gaps.failed;
    }
    if (!held) return;
    *held = (struct subject_object){FINDING_FLAGS(FLAG_TAKE) FINDING_NUMBERS(NUMBER_TAKE)};
    held->match.closeness = (enum person_closeness)document_number(document, "closeness");
    held->match.birth = (enum particular_birth)document_number(document, "birth");
    snprintf(held->author, sizeof held->author, "%.*s", (int)author.size, (const char *)author.data);
    snprintf(held->at, sizeof held->at, "%.*s", (int)at.size, (const char *)at.data);
    buf_put(&held->encoded, item);
    buf_put(&held->readers, document_bin(document, "readers"));
    buf_put(&held->version_readers, document_bin(document, "version_readers"));
    findings->memory_failed |= !hex_decode(held->node_id, NODE_ID_BYTES, document_string(document, "node")) ||
                               held->encoded.failed || held->readers.failed || held->version_readers.failed;
}

/* --- ledger rows --- */

static bool is_own_block(const struct subject_object *held, struct bytes node, uint64_t seq) {
    return held->seq == seq && bytes_equal(node, bytes_of(held->node_id, NODE_ID_BYTES));
}

static bool was_in_block(const struct subject_object *held, struct bytes node, uint64_t seq) {
    for (size_t at = 0; at + NODE_ID_BYTES + 8 <= held->blocks.size; at += NODE_ID_BYTES + 8)
        if (get_be64(held->blocks.data + at + NODE_ID_BYTES) == seq &&
            bytes_equal(node, bytes_of(held->blocks.data + at, NODE_ID_BYTES)))
            return true;
    return is_own_block(held, node, seq);
}

void findings_block(struct findings *findings, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    struct subject_object *held = &findings->held[findings->count - 1];
    if (was_in_block(held, bytes_of(node_id, NODE_ID_BYTES), seq)) return;
    buf_put_raw(&held->blocks, node_id, NODE_ID_BYTES);
    buf_put_u64(&held->blocks, seq);
    findings->memory_failed |= held->blocks.failed;
}

enum subject_match findings_in_row(const struct findings *findings, const struct disclosure_row *row,
                                   const struct disclosure_record *record) {
    const struct bytes details = bytes_of_buf(&record->details);
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    enum subject_match match = subject_in_row(&findings->meanings, details, record->salt);
    if (!subject_row_block(row, details, node_id, &seq)) return match;
    for (size_t i = 0; i < findings->count && match != SUBJECT_EXACT; i++)
        if (!findings->held[i].unread && was_in_block(&findings->held[i], bytes_of(node_id, NODE_ID_BYTES), seq))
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

/* The row identifies an object by naming its block, or by a keyed hash of its id. All versions have that id, but a row that is
   older than a version cannot have carried it. */
void findings_readers(struct findings *findings, const struct disclosure_record *record, bool of_subject) {
    struct item item;
    struct disclosure_row row;
    if (disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) != OK) return;
    const struct bytes details = bytes_of_buf(&record->details), node = ledger_details_bin(details, "node");
    const uint64_t seq = ledger_details_uint(details, "seq");
    for (struct subject_object *held = findings->held; held < findings->held + findings->count; held++) {
        if (held->own_record) continue;
        bool here = is_own_block(held, node, seq);
        bool before = false;
        if (!here && item_decode(&item, bytes_of_buf(&held->encoded)) == OK) {
            here = was_in_block(held, node, seq) || ledger_details_asked(details, record->salt, 0, item.id);
            before = row.time_ms < item.modified_ms && row.time_ms < held->arrived_ms;
        }
        if (here) readers_add(findings, &held->readers, details);
        if (here && !before) readers_add(findings, &held->version_readers, details);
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
    SCOPED struct buf text = {0};
    if (particular->kind != PARTICULAR_PERSON) particular_text(&text, particular);
    if (text.size > 0) link_add(links, bytes_of_buf(&text));
}

static void day_note(void *has, const struct particular *particular) {
    *(bool *)has |= particular->kind == PARTICULAR_PERSON && particular->born % 10000 != 0;
}

/* Notes, files and answers seldom give a date of birth. Another day of the same year is another date. */
static void undated_take(struct findings *findings, struct subject_object *held) {
    struct bytes name;
    struct item item;
    uint32_t born;
    if (held->named || held->match.birth == BIRTH_DIFFERS || !name_split_birth(findings->value, &name, &born) || born == 0) return;
    if (item_decode(&item, bytes_of_buf(&held->encoded)) != OK || subject_in_kept(&item, name) != SUBJECT_EXACT) return;
    bool other_day = false;
    if (held->match.birth == BIRTH_SAME_YEAR && born % 10000 != 0 && ledger_original(&item, &item))
        findings->memory_failed |= !particular_persons(&item, day_note, &other_day);
    held->named = held->undated = !other_day;
}

void findings_file(struct findings *findings, const struct told_held *told, enum file_finding how) {
    struct subject_object *held = held_add(findings, told, true);
    if (!held) return;
    held->own_record = (told->cursor & CASE_CURSOR) != 0;
    held->unread = how == FILE_UNREAD;
    held->by_content = how == FILE_HAS_VALUE;
    const bool same = held->match.closeness == PERSON_NO_COUNTRY ||
                      (held->match.closeness == PERSON_SAME_WORDS && held->match.birth == BIRTH_NOT_ASKED);
    held->named = held->linked = how == FILE_HAS_LINK || (how == FILE_HAS_VALUE && (held->named || same));
    if (held->linked || held->unread)
        held->match = (struct particular_match){0};
    else
        undated_take(findings, held);
}

void findings_links(struct findings *findings, struct buf *out) {
    struct links links = {findings, out};
    struct item item;
    bool passed_on;
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++) {
        if (!held->named || !finding_object(held, &item, &passed_on) || !person_record_type(item.type)) continue;
        /* Somebody else's record may mention the person, and an earlier text may stand under somebody else's id. */
        if (findings->meanings.wanted.named && !held->match.own_name && held->by_text) continue;
        if (!held->earlier) link_add(&links, item.id);
        findings->memory_failed |= !particulars_of_item(&item, identifier_link, &links);
    }
    for (size_t i = 0; i < findings->count; i++) undated_take(findings, &findings->held[i]);
}

static void name_note(void *named, const struct particular *particular) { *(bool *)named |= particular->kind == PARTICULAR_PERSON; }

/* A record with a name of its own is another person's, who may share a telephone. */
static bool is_another(const struct item *item) {
    bool named = false;
    return bytes_equal_text(item->type, "identity") && (!particulars_of_item(item, name_note, &named) || named);
}

/* By an identifier, all that has it counts. By an id: the thing itself, and what is about it, but no report that lists it. */
static bool link_counts(const struct item *item, struct bytes link) {
    return !references_is_id(link) || bytes_equal(item->id, link) || about_is_notice(item->type) || statement_is(item->type) ||
           bytes_equal_text(item->type, TAG_TYPE);
}

/* Say a victim's telephone was entered for somebody else, and corrected. The earlier text has the victim's data under that name. */
static bool was_corrected_away(const struct findings *by_link, const struct subject_object *found) {
    for (const struct subject_object *now = by_link->held; now < by_link->held + by_link->count; now++)
        if (now->own_record && !now->earlier && now->thing == found->thing) return false;
    return found->earlier;
}

static void linked_take(struct links *links, const struct findings *by_link, struct subject_object *found, struct bytes link) {
    struct findings *findings = links->findings;
    struct item item;
    bool passed_on;
    /* People write a telephone number with its country or without, whatever the record has. */
    found->named |= found->match.closeness == PERSON_NO_COUNTRY;
    if (!found->named || !finding_object(found, &item, &passed_on) || !link_counts(&item, link)) return;
    if (is_another(&item) && !bytes_equal(item.id, link) && !was_corrected_away(by_link, found)) return;
    for (struct subject_object *known = findings->held; known < findings->held + findings->count; known++) {
        const bool same_entry = person_entry_numbered(found->cursor) && found->cursor == known->cursor;
        if (!same_entry && !bytes_equal(bytes_of_buf(&known->encoded), bytes_of_buf(&found->encoded))) continue;
        if (found->earlier != known->earlier || (found->earlier && found->cursor != known->cursor)) continue;
        known->linked |= !known->named;
        known->named = true;
        return;
    }
    if (bytes_equal(item.id, link) && !bytes_equal_text(item.type, "file"))
        findings->memory_failed |= !particulars_of_item(&item, identifier_link, links);
    struct subject_object *place = held_new(findings);
    if (!place) return;
    *place = *found;
    place->linked = true;
    place->match = (struct particular_match){0};
    found->encoded = found->blocks = found->readers = found->version_readers = (struct buf){0};
}

/* A photograph, a statement or an account is tied to the person's record by a relationship. */
static void ties_link(struct links *links, const struct subject_object *found, struct bytes record) {
    uint8_t rooms[2][ITEM_ID_BYTES_MAX];
    struct item item;
    bool passed_on;
    if (!found->named || !finding_object(found, &item, &passed_on) || !bytes_equal_text(item.type, "relationship")) return;
    const struct bytes source = jsonpick_string(item.text, "source_ref", rooms[0], sizeof rooms[0]);
    const struct bytes target = jsonpick_string(item.text, "target_ref", rooms[1], sizeof rooms[1]);
    const struct bytes other = bytes_equal(target, record) ? source : target, type = stixid_type(other);
    if (bytes_equal_text(type, "file") || bytes_equal_text(type, "user-account") || bytes_equal_text(type, "email-addr"))
        link_add(links, other);
}

void findings_linked(struct findings *findings, struct findings *other, struct buf *texts) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct links links = {findings, texts};
    const struct bytes link = bytes_of(memcpy(room, other->value.data, other->value.size), other->value.size);
    for (size_t i = 0; i < other->count; i++) {
        if (person_record_type(stixid_type(link))) ties_link(&links, &other->held[i], link);
        linked_take(&links, other, &other->held[i], link);
    }
    findings->more |= other->more;
    findings->memory_failed |= other->memory_failed;
}

const char *findings_not_searched(const struct findings *findings, size_t index) {
    struct bytes rest = bytes_of_buf(&findings->gaps);
    for (; index > 0; index--) (void)fields_split(&rest, 0);
    return rest.size > 0 ? (const char *)rest.data : nullptr;
}
