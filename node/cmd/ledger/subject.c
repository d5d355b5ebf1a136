#include "node/cmd/ledger/subject.h"

#include "gossip/records/marks.h"
#include "gossip/records/proof.h"
#include "gossip/statements/share.h"
#include "node/control/requests_ledger.h"
#include "node/cmd/cli/own_records.h"
#include "node/control/answer.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/ledger/ledger_details.h"
#include "node/engine/ledger/ledger_scan.h"
#include "node/engine/nodes/questions.h"
#include "node/engine/runtime/records.h"
#include "node/base/moment.h"
#include "node/formats/json/document.h"
#include "node/formats/stix/about.h"
#include "node/formats/text/person.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- asking the node for objects --- */

static bool personal_is(struct bytes encoded) {
    struct item item;
    struct marks marks;
    return item_decode(&item, encoded) == OK && marks_decode(&marks, item.marks) == OK && (marks.personal || marks.police);
}

static struct particular_match match_of(const struct subject *subject, struct bytes encoded) {
    struct item item;
    struct buf scratch = {0};
    struct particular_match match = {0};
    if (item_decode(&item, encoded) == OK) match = ledger_match(&subject->wanted, &item, &scratch);
    buf_free(&scratch);
    return match;
}

/* Sort order of the objects found: those with personal data first, then the oldest first. */
static int held_compare(const void *a, const void *b) {
    const struct held *x = a, *y = b;
    if (x->personal != y->personal) return x->personal ? -1 : 1;
    return x->cursor < y->cursor ? -1 : x->cursor > y->cursor;
}

/* Makes room for one more found object and returns its place, without counting it yet; null if out of memory. */
static struct held *held_new(struct subject *subject) {
    struct held *grown = array_room(subject->held, subject->held_count, &subject->held_capacity, sizeof *grown);
    subject->memory_failed |= !grown;
    if (!grown) return NULL;
    subject->held = grown;
    return &subject->held[subject->held_count];
}

/* True if the object is listed already. The text scan finds each object once, but also finds those that the index returned. */
static bool held_already(const struct subject *subject, uint64_t cursor) {
    const size_t count = subject->scanning ? subject->indexed_count : subject->held_count;
    /* search even among the results from the index: the object may be listed already because it matched another interpretation of
       the searched value */
    for (size_t i = 0; i < count; i++)
        if (subject->held[i].cursor == cursor) return true;
    return false;
}

static void held_take(struct subject *subject, struct bytes body) {
    struct told_held told;
    subject->more |= subject->held_count >= SUBJECT_HELD_MAX;
    if (subject->held_count >= SUBJECT_HELD_MAX) return;
    struct held *held = held_new(subject);
    if (!held || !told_held_read(&told, body) || held_already(subject, told.cursor)) return;
    *held = (struct held){.cursor = told.cursor, .seq = told.seq, .arrived_ms = told.arrived_ms};
    memcpy(held->node_id, told.node_id, NODE_ID_BYTES);
    snprintf(held->author, sizeof held->author, "%.*s", (int)told.author.size, (const char *)told.author.data);
    buf_put(&held->encoded, told.encoded);
    held->personal = personal_is(told.encoded);
    held->by_text = subject->scanning;
    if (subject->scanning) held->match = match_of(subject, told.encoded);
    held->named = !subject->scanning || held->match.closeness == PERSON_EXACT;
    subject->memory_failed |= held->encoded.failed;
    subject->held_count++;
}

static enum err held_answer(void *context, const struct frame *frame) {
    if (frame->type != FRAME_ANSWER_HELD) return ERR_FORMAT;
    held_take(context, frame->body);
    return OK;
}

/* Scans the texts of all stored objects in batches, for names in other spellings, free text, requests and their answers. */
static enum outcome texts_ask(struct subject *subject) {
    uint64_t counts[4] = {0};
    subject->scanning = true;
    subject->indexed_count = subject->held_count;
    do {
        struct buf list = {0};
        const struct ask_values ask = {ledger_scan_question(&list, counts[2], bytes_of_text(subject->value))};
        enum outcome outcome =
            client_counts(&subject->source.client, QUESTION_OF(SUBJECT, ask_values, &ask), held_answer, subject, counts, 4);
        buf_free(&list);
        if (outcome != OUTCOME_SUCCESS) return outcome;
        subject->read += counts[3];
    } while (counts[2] != 0 && subject->held_count < SUBJECT_HELD_MAX);
    return OUTCOME_SUCCESS;
}

/* --- objects kept by court order: no search finds them, but they are still stored --- */

struct keeping {
    struct subject *subject;
    struct buf ids; /* object ids, as MessagePack strings */
    uint32_t count;
};

static enum err kept_take(void *context, const struct frame *frame) {
    struct item item;
    struct keeping *keeping = context;
    struct subject *subject = keeping->subject;
    struct proof proof;
    struct held held = {.kept = true, .on_hold = true};
    struct bytes encoded = document_bin(frame->body, "item"), author = document_string(frame->body, "author");
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    /* Only withdrawn objects that an evidence hold keeps are wanted here. Skip the reply's other documents: those with an agency's
       chain, and those of objects that the ordinary search has found already. */
    if (document_number(frame->body, "withdrawn_ms") == 0) return OK;
    if (encoded.size == 0 && proof_decode(&proof, document_bin(frame->body, "proof")) == OK) encoded = proof.item;
    if (item_decode(&item, encoded) != OK) return ERR_FORMAT;
    const enum subject_match match = subject_in_kept(&item, bytes_of_text(subject->value));
    if (match == SUBJECT_ABSENT) return OK;
    held.named = match == SUBJECT_EXACT;
    held.match = match_of(subject, encoded);
    held.arrived_ms = document_number(frame->body, "received_ms");
    held.personal = personal_is(encoded);
    snprintf(held.author, sizeof held.author, "%.*s", (int)author.size, (const char *)author.data);
    struct held *place = held_new(subject);
    if (!place) return ERR_MEMORY;
    *place = held;
    buf_put(&place->encoded, encoded);
    subject->memory_failed |= place->encoded.failed;
    subject->held_count++;
    return OK;
}

static void hold_note(void *context, struct bytes row) {
    struct item item;
    struct keeping *keeping = context;
    for (size_t i = 0; i < keeping->subject->held_count; i++) {
        struct held *held = &keeping->subject->held[i];
        held->on_hold |=
            item_decode(&item, bytes_of_buf(&held->encoded)) == OK && bytes_equal(item.id, document_string(row, "object"));
    }
    if (document_number(row, "withdrawn") == 0) return;
    pack_write_str(&keeping->ids, document_string(row, "object"));
    keeping->count++;
}

static enum outcome kept_ask(struct subject *subject) {
    struct keeping keeping = {.subject = subject};
    struct client *client = &subject->source.client;
    struct buf document = {0};
    enum outcome outcome = client_document(client, QUESTION(EVIDENCE, ask_verb, asked_text("list")), &document);
    if (outcome == OUTCOME_SUCCESS) (void)document_each(bytes_of_buf(&document), "holds", hold_note, &keeping);
    subject->more |= document_number(bytes_of_buf(&document), "count") > document_count(bytes_of_buf(&document), "holds");
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&keeping.ids));
    for (uint32_t i = 0; i < keeping.count && outcome == OUTCOME_SUCCESS; i++)
        outcome = client_exchange(client, QUESTION(EVIDENCE, ask_named, asked_text("export"), pack_read_str(&ids)), kept_take,
                                  &keeping, NULL);
    buf_free(&document);
    buf_free(&keeping.ids);
    return outcome;
}

/* Own records are the same at all nodes of the agency, so only this node is asked for them. */
static enum err record_take(void *context, const struct told_own_record *told, const struct item *item) {
    struct subject *subject = context;
    (void)item;
    subject->more |= subject->held_count >= SUBJECT_HELD_MAX;
    if (subject->held_count >= SUBJECT_HELD_MAX) return OK;
    struct held *held = held_new(subject);
    if (!held) return ERR_MEMORY;
    *held = (struct held){.cursor = CASE_CURSOR | told->number,
                          .arrived_ms = told->changed_ms,
                          .personal = personal_is(told->encoded),
                          .by_text = true,
                          .named = told->exact,
                          .match = match_of(subject, told->encoded),
                          .own_record = true};
    snprintf(held->author, sizeof held->author, "%s", subject->source.own.card.agency.name);
    buf_put(&held->encoded, told->encoded);
    subject->held_count++;
    return buf_result(&held->encoded);
}

static enum outcome held_ask(struct subject *subject) {
    struct buf list = {0};
    uint64_t counts[2];
    const struct ask_values ask = {observables_list(&list, subject->meanings.list, subject->meanings.count)};
    enum outcome outcome =
        client_counts(&subject->source.client, QUESTION_OF(SUBJECT, ask_values, &ask), held_answer, subject, counts, 2);
    buf_free(&list);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    subject->more = counts[1] != 0;
    outcome = texts_ask(subject);
    if (outcome == OUTCOME_SUCCESS && asked_text(subject->value).size > 0)
        outcome = own_records_each(&subject->source.client, bytes_of(NULL, 0), asked_text(subject->value), record_take, subject);
    if (outcome == OUTCOME_SUCCESS) outcome = kept_ask(subject);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (subject->held_count > 1) qsort(subject->held, subject->held_count, sizeof *subject->held, held_compare);
    return OUTCOME_SUCCESS;
}

/* --- the ledger rows about the subject --- */

/* A row concerns the subject through its hashes, or by naming the block of an object that is still stored. */
static enum subject_match row_match(const struct subject *subject, const struct disclosure_row *row,
                                    const struct disclosure_record *record) {
    const struct bytes details = bytes_of_buf(&record->details);
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    enum subject_match match = subject_in_row(&subject->meanings, details, record->salt);
    if (!subject_row_block(row, details, node_id, &seq)) return match;
    for (size_t i = 0; i < subject->held_count && match != SUBJECT_EXACT; i++)
        if (subject->held[i].seq == seq && memcmp(subject->held[i].node_id, node_id, NODE_ID_BYTES) == 0)
            match = subject->held[i].named ? SUBJECT_EXACT : SUBJECT_SIMILAR_NAME;
    return match;
}

static void found_line(struct subject *subject, struct found *found, const struct disclosure_row *row,
                       const struct disclosure_record *record) {
    struct buf *out = &found->line;
    if (!subject->invocation->json) {
        if (found->similar) buf_put_text(out, subject->wanted.named ? "SIMILAR NAME " : "SIMILAR ");
        ledger_row_line(out, row, record, &subject->names);
        if (subject->at[0]) buf_put_format(out, "\tat node %.8s", subject->at);
        return;
    }
    struct json_out json = json_out_of(out);
    ledger_put_row(&json, row);
    json_out_key(&json, "details");
    ledger_put_details(&json, record);
    json_out_key(&json, "similar");
    json_out_bool(&json, found->similar);
    if (subject->at[0]) {
        json_out_key(&json, "at");
        json_out_text(&json, subject->at);
    }
    json_out_object_end(&json);
}

/* Adds a row's recipients to a list of agencies' ids, each once. */
static void readers_add(struct subject *subject, struct buf *readers, struct bytes details) {
    struct pack_reader to;
    if (!ledger_details_find(details, "to", &to)) return;
    for (uint32_t count = pack_read_array(&to); count > 0 && !pack_failed(&to); count--) {
        struct bytes reader = pack_read_bin(&to);
        size_t at = 0;
        if (reader.size != AGENCY_ID_BYTES) continue;
        while (at < readers->size && memcmp(readers->data + at, reader.data, AGENCY_ID_BYTES) != 0) at += AGENCY_ID_BYTES;
        if (at >= readers->size) buf_put(readers, reader);
    }
    subject->memory_failed |= readers->failed;
}

/* Finds the objects about the subject that this ledger row disclosed, and adds the row's recipients to each of them. The row
   identifies an object by naming its block, or by a keyed hash of its id. */
static void readers_note(struct subject *subject, const struct disclosure_record *record) {
    struct item item;
    struct bytes details = bytes_of_buf(&record->details), node = ledger_details_bin(details, "node");
    const uint64_t seq = ledger_details_uint(details, "seq");
    for (size_t i = 0; i < subject->held_count; i++) {
        struct held *held = &subject->held[i];
        if (held->own_record) continue;
        bool here = held->seq == seq && bytes_equal(node, bytes_of(held->node_id, NODE_ID_BYTES));
        if (!here && item_decode(&item, bytes_of_buf(&held->encoded)) == OK)
            here = ledger_details_asked(details, record->salt, 0, item.id);
        if (here) readers_add(subject, &held->readers, details);
    }
}

static bool row_visit(void *context, uint64_t number, const struct disclosure_record *record) {
    struct subject *subject = context;
    struct disclosure_row row;
    (void)number;
    if (record->row_state != DISCLOSURE_GOOD || record->details_state != DISCLOSURE_GOOD) return true;
    if (disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) != OK) return true;
    if (subject->readers_wanted && row.kind == DISCLOSURE_OUT) readers_note(subject, record);
    /* skip a row of this node's own ledger unless it concerns the subject; rows from a sibling node need no check, because the
       sibling sends only rows that do */
    const enum subject_match match = row_match(subject, &row, record);
    const enum subject_match reason = subject_in_reason(&subject->meanings, bytes_of_buf(&record->details));
    if (!subject->at[0] && match == SUBJECT_ABSENT && reason == SUBJECT_ABSENT) return true;
    if (subject->readers_wanted && row.kind == DISCLOSURE_OUT && match == SUBJECT_EXACT)
        readers_add(subject, &subject->readers, bytes_of_buf(&record->details));
    struct found *grown = array_room(subject->found, subject->found_count, &subject->found_capacity, sizeof *grown);
    subject->memory_failed |= !grown;
    if (!grown) return false;
    subject->found = grown;
    struct found *found = &subject->found[subject->found_count++];
    *found = (struct found){.number = row.number,
                            .kind = row.kind,
                            .similar = (match ? match : reason) == SUBJECT_SIMILAR_NAME,
                            .recorded = match || !reason,
                            .reason = reason != SUBJECT_ABSENT};
    found_line(subject, found, &row, record);
    subject->memory_failed |= found->line.failed;
    return true;
}

/* --- the other nodes --- */

/* True if this version of the object is already among the search results. Versions are compared by `mark`, a hash of the object's
   id and modification time, because a sibling may store the same version in another block. */
static bool version_known(const struct subject *subject, uint64_t mark) {
    struct item item;
    for (size_t i = 0; i < subject->held_count; i++)
        if (item_decode(&item, bytes_of_buf(&subject->held[i].encoded)) == OK && question_version_mark(&item) == mark) return true;
    return false;
}

static bool indexed(const struct subject *subject, const struct item *item) {
    for (size_t i = 0; i < subject->meanings.count; i++)
        if (ledger_asked_tells(item, subject->meanings.list[i])) return true;
    return false;
}

static enum err elsewhere_held(struct subject *subject, const struct frame *frame) {
    struct item item;
    struct told_held told;
    if (!told_held_read(&told, frame->body) || item_decode(&item, told.encoded) != OK) return ERR_FORMAT;
    if (version_known(subject, question_version_mark(&item))) return OK;
    const size_t before = subject->held_count;
    subject->scanning = true;
    /* this object comes from a sibling node, whose cursors are unrelated to this node's, so turn off the check that detects
       duplicates by cursor */
    subject->indexed_count = 0;
    held_take(subject, frame->body);
    if (subject->held_count == before) return OK;
    struct held *held = &subject->held[before];
    held->kept = held->on_hold = frame->type == FRAME_ANSWER_KEPT;
    held->named = held->named || indexed(subject, &item);
    memcpy(held->at, subject->at, sizeof held->at);
    return OK;
}

static enum err elsewhere_take(void *context, const struct frame *frame) {
    struct subject *subject = context;
    struct told_ledger_row told;
    struct disclosure_record record = {0};
    if (subject->nodes.count == 0) return ERR_FORMAT;
    const struct bytes node = document_string(bytes_of_buf(&subject->nodes.list[subject->nodes.count - 1]), "node");
    (void)snprintf(subject->at, sizeof subject->at, "%.*s", (int)node.size, (const char *)node.data);
    if (frame->type == FRAME_ANSWER_HELD || frame->type == FRAME_ANSWER_KEPT) return elsewhere_held(subject, frame);
    if (frame->type != FRAME_ANSWER_LEDGER || !told_ledger_row_read(&told, frame->body)) return ERR_FORMAT;
    ledger_record_read(&record, &told);
    (void)row_visit(subject, told.number, &record);
    buf_free(&record.details);
    return OK;
}

enum outcome subject_nodes(struct subject *subject) {
    struct item item;
    struct buf known = {0};
    for (size_t i = 0; i < subject->held_count && i < QUESTION_KNOWN_MAX; i++)
        if (item_decode(&item, bytes_of_buf(&subject->held[i].encoded)) == OK) buf_put_u64(&known, question_version_mark(&item));
    const struct ask_nodes_subject ask = {bytes_of_text(subject->value), bytes_of_buf(&known)};
    subject->nodes.part = elsewhere_take;
    subject->nodes.context = subject;
    enum outcome outcome = agency_nodes_ask(&subject->nodes, &subject->source.client, QUESTION_OF(NODES, ask_nodes_subject, &ask));
    buf_free(&known);
    subject->at[0] = 0;
    for (size_t i = 0; i < subject->nodes.count; i++) {
        const struct bytes node = bytes_of_buf(&subject->nodes.list[i]);
        subject->more |= document_flag(node, "more");
        subject->read += document_number(node, "texts_read");
    }
    if (subject->held_count > 1) qsort(subject->held, subject->held_count, sizeof *subject->held, held_compare);
    if (outcome == OUTCOME_SUCCESS && subject->memory_failed)
        outcome = command_fail(subject->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    return outcome;
}

/* --- what is about the person without the name --- */

#define LINKS_MAX 32 /* ids and identifiers that are searched for */

struct links {
    struct buf texts; /* each with a zero byte behind it */
    size_t count;
};

static void link_add(struct links *links, struct bytes text) {
    for (size_t at = 0; at < links->texts.size; at += strlen((const char *)links->texts.data + at) + 1)
        if (bytes_equal_text(text, (const char *)links->texts.data + at)) return;
    if (memchr(text.data, 0, text.size) || links->count++ >= LINKS_MAX) return;
    buf_put(&links->texts, text);
    buf_put_u8(&links->texts, 0);
}

static void identifier_link(void *links, const struct particular *particular) {
    struct buf text = {0};
    if (particular->kind != PARTICULAR_PERSON) particular_text(&text, particular);
    if (text.size > 0) link_add(links, bytes_of_buf(&text));
    buf_free(&text);
}

static bool original_of(const struct held *held, struct item *item) {
    struct share_facts facts;
    if (item_decode(item, bytes_of_buf(&held->encoded)) != OK) return false;
    return !bytes_equal_text(item->type, SHARE_TYPE) || share_read(&facts, item, item->text) == OK;
}

static void linked_take(struct subject *subject, struct held *found) {
    struct item item;
    if (!found->named || !original_of(found, &item) || !(about_is_notice(item.type) || statement_is(item.type))) return;
    for (struct held *known = subject->held; known < subject->held + subject->held_count; known++) {
        if (!bytes_equal(bytes_of_buf(&known->encoded), bytes_of_buf(&found->encoded))) continue;
        known->linked |= !known->named;
        known->named = true;
        return;
    }
    struct held *place = held_new(subject);
    if (!place) return;
    *place = *found;
    place->linked = true;
    found->encoded = found->readers = (struct buf){0};
    subject->held_count++;
}

enum outcome subject_links(struct subject *subject) {
    struct links links = {0};
    struct subject other;
    struct item item;
    uint8_t hash[HASH_BYTES];
    enum outcome outcome = OUTCOME_SUCCESS;
    for (const struct held *held = subject->held; held < subject->held + subject->held_count; held++) {
        if (!held->named || !original_of(held, &item) || !person_record_type(item.type)) continue;
        link_add(&links, item.id);
        links.texts.failed |= !particulars_of_item(&item, identifier_link, &links);
    }
    subject->more |= links.count > LINKS_MAX;
    for (size_t at = 0; outcome == OUTCOME_SUCCESS && at < links.texts.size;
         at += strlen((const char *)links.texts.data + at) + 1) {
        outcome = subject_open(&other, subject->invocation, (const char *)links.texts.data + at, subject->readers_wanted);
        if (outcome == OUTCOME_SUCCESS) outcome = subject_nodes(&other);
        for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < other.held_count; i++) linked_take(subject, &other.held[i]);
        subject->more |= other.more;
        subject_close(&other);
    }
    for (struct held *held = subject->held; held < subject->held + subject->held_count; held++) {
        hash_of(hash, "comity-letter", original_of(held, &item) ? item.id : bytes_of(NULL, 0), bytes_of(NULL, 0));
        held->thing = get_be64(hash);
    }
    if (outcome == OUTCOME_SUCCESS && (links.texts.failed || subject->memory_failed))
        outcome = command_fail(subject->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    buf_free(&links.texts);
    return outcome;
}

bool subject_not_searched(char out[static SUBJECT_PLACE_BYTES], const struct subject *subject, size_t index) {
    static const char *const places[] = {
        "the outbox",
        "titles of cases, groups and agreements",
        "reasons of permissions and recalls",
        "values typed into blind questions (`comity hit audit` lists them, and an erasure removes them)",
        "files that were exported, and backups",
        "what partners hold",
        "objects that are gone, if they were sent before version 0.3.0 or named the person only in prose"};
    const size_t count = sizeof places / sizeof *places - !subject->wanted.named;
    (void)snprintf(out, SUBJECT_PLACE_BYTES, "%s", index < count ? places[index] : "");
    for (size_t i = 0, at = count; i < subject->nodes.count && index >= count; i++) {
        char name[AGENCY_NODE_TEXT_BYTES];
        const struct bytes why = agency_node_silent(&subject->nodes.list[i]);
        if (why.size == 0 || at++ != index) continue;
        agency_node_name(name, &subject->nodes.list[i]);
        (void)snprintf(out, SUBJECT_PLACE_BYTES, "%s of this agency: %.*s", name, (int)why.size, (const char *)why.data);
        return true;
    }
    return index < count;
}

enum outcome subject_open(struct subject *subject, const struct invocation *invocation, const char *value, bool readers) {
    *subject = (struct subject){.invocation = invocation, .value = value, .readers_wanted = readers};
    subject->source.lock = subject->source.client.link.channel.fd = -1;
    if (!subject_meanings_guess(&subject->meanings, bytes_of_text(value)))
        return command_usage(invocation, "invalid value: it is empty, or longer than %d bytes", ITEM_VALUE_BYTES_MAX);
    person_wanted_of(&subject->wanted, bytes_of_text(value));
    enum outcome outcome = ledger_source_open(&subject->source, invocation, true);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    ledger_names_read(&subject->names, &subject->source);
    outcome = held_ask(subject);
    if (outcome == OUTCOME_SUCCESS) outcome = ledger_source_rows(&subject->source, 1, 0, row_visit, subject);
    if (outcome == OUTCOME_SUCCESS && subject->memory_failed)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    return outcome;
}

void subject_close(struct subject *subject) {
    buf_free(&subject->readers);
    ledger_source_close(&subject->source);
    ledger_names_free(&subject->names);
    agency_nodes_free(&subject->nodes);
    for (size_t i = 0; i < subject->held_count; i++) {
        buf_free(&subject->held[i].encoded);
        buf_free(&subject->held[i].readers);
    }
    for (size_t i = 0; i < subject->found_count; i++) buf_free(&subject->found[i].line);
    free(subject->held);
    free(subject->found);
    arena_free(&subject->meanings.arena);
}
