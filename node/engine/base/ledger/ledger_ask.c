/* ledger: requests of local commands, over the control socket. Rows are sent as stored; the command verifies them. */
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/ledger/ledger_check.h"
#include "node/engine/base/ledger/ledger_told.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/formats/values/search_key.h"
#include "node/control/requests_ledger.h"
#include "node/formats/stix/particular_terms.h"

#include <stdio.h>
#include <string.h>

#define HITS_MAX 4096

/* --- rows, signed ends, own blocks --- */

enum err ledger_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct ledger_walk *walk = &ledger_client_of(client)->walk;
    const struct ask_ledger *ask = frame->record;
    uint8_t hash[HASH_BYTES];
    store_wait(engine->store); /* so that the walk sees all committed rows and has a fixed end */
    uint64_t last = store_disclosure_last(engine->store, hash);
    if (ask->part != LEDGER_ROWS) last = UINT64_MAX;
    if (ask->part == LEDGER_ROWS) ledger_access(engine, client, "ledger");
    *walk = (struct ledger_walk){.active = true, .part = ask->part, .next = ask->from ? ask->from : 1};
    server_later(client, frame->tag, NULL);
    walk->until = ask->until == 0 || ask->until > last ? last : ask->until;
    ledger_ask_pump(engine, client);
    return OK;
}

static bool row_answer(void *context, uint64_t number, const struct disclosure_record *record) {
    struct client *client = context;
    const struct told_ledger_row told = ledger_record_told(number, record);
    server_record(client, FRAME_ANSWER_LEDGER, client->tag, told_ledger_row_schema(), &told);
    ledger_client_of(client)->walk.next = number + 1;
    ledger_client_of(client)->walk.count++;
    return true;
}

static enum err rows_pump(struct engine *engine, struct client *client) {
    const struct ledger_walk *walk = &ledger_client_of(client)->walk;
    if (walk->next > walk->until) return OK;
    uint64_t until = walk->until - walk->next >= LEDGER_RUN_ROWS ? walk->next + LEDGER_RUN_ROWS - 1 : walk->until;
    return store_disclosures(engine->store, walk->next, until, row_answer, client);
}

static bool head_answer(void *context, const struct disclosure_head *head) {
    struct client *client = context;
    uint8_t bytes[DISCLOSURE_HEAD_BYTES];
    disclosure_head_write(bytes, head);
    const struct told_ledger_head told = {bytes_of(bytes, head->number ? sizeof bytes : 0)};
    server_record(client, FRAME_ANSWER_LEDGER, client->tag, told_ledger_head_schema(), &told);
    ledger_client_of(client)->walk.count++;
    return true;
}

struct blocks_walk {
    struct client *client;
    unsigned seen;
    bool more;
};

static bool block_answer(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct blocks_walk *blocks = context;
    struct ledger_walk *walk = &ledger_client_of(blocks->client)->walk;
    struct entry entry;
    struct told_ledger_block told = {.seq = seq};
    (void)verified;
    if (blocks->seen++ == LEDGER_RUN_ROWS) {
        blocks->more = true;
        return false;
    }
    walk->next = seq + 1;
    if (entry_parse(&entry, bytes) != OK || !ledger_entry_read(told.root, &entry, walk->part)) return true;
    memcpy(told.node_id, entry.node_id, NODE_ID_BYTES);
    server_record(blocks->client, FRAME_ANSWER_LEDGER, blocks->client->tag, told_ledger_block_schema(), &told);
    walk->count++;
    return true;
}

void ledger_ask_pump(struct engine *engine, struct client *client) {
    struct ledger_walk *walk = &ledger_client_of(client)->walk;
    struct blocks_walk blocks = {.client = client};
    enum err err = OK;
    bool more = true;
    while (more && err == OK && client_has_room(client)) {
        blocks.seen = 0, blocks.more = false;
        if (walk->part == LEDGER_ROWS) err = rows_pump(engine, client);
        if (walk->part == LEDGER_HEADS) err = store_disclosure_heads(engine->store, walk->next, head_answer, client);
        if (walk->part == LEDGER_BLOCKS || walk->part == LEDGER_WITNESSES)
            err = store_entries(engine->store, engine->node_id, walk->next, block_answer, &blocks);
        more = walk->part == LEDGER_ROWS ? walk->next <= walk->until : blocks.more;
    }
    if (more && err == OK) return; /* continues when the client has read */
    walk->active = false;
    if (err == OK)
        (void)server_counts(client, client->tag,
                            (uint64_t[]){walk->count, walk->part == LEDGER_ROWS ? walk->until : walk->next - 1}, 2);
    else
        server_end(client, client->tag, server_refuse_as(client, err, "ledger.unreadable", WITH(why, err_text(err))));
}

/* --- the signed end --- */

static void sign_answer(struct engine *engine, struct client *client, enum err err) {
    ledger_client_of(client)->sign_waits = false;
    if (err == OK)
        (void)server_counts(client, client->tag, (uint64_t[]){ledger_of(engine)->signed_number, 0}, 2);
    else
        server_end(client, client->tag, server_refuse_as(client, err, "ledger.unsigned"));
}

enum err ledger_ask_sign(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes text = ((const struct ask_name *)frame->record)->name;
    char about[128];
    uint8_t hash[HASH_BYTES];
    if (text.size >= sizeof about) return server_refuse_as(client, ERR_RANGE, "reason.long", WITH(most, sizeof about - 1));
    snprintf(about, sizeof about, "%.*s", (int)text.size, (const char *)text.data);
    ledger_act(engine, NULL, client, "ledger export", about);
    server_later(client, frame->tag, NULL);
    ledger_client_of(client)->sign_waits = true;
    ledger_sign(engine);
    ledger_client_of(client)->sign_number = store_disclosure_last(engine->store, hash);
    return OK;
}

void ledger_ask_signed(struct engine *engine, enum err err) {
    const struct ledger *ledger = ledger_of(engine);
    bool durable = ledger->tickets_durable >= ledger->head_ticket;
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        struct client *client = &engine->clients[i];
        if (!client->used || !ledger_client_of(client)->sign_waits) continue;
        if (err != OK || (durable && ledger->signed_number >= ledger_client_of(client)->sign_number))
            sign_answer(engine, client, err);
        else if (ledger->signed_number < ledger_client_of(client)->sign_number)
            ledger_sign(engine); /* the signature was for an earlier end */
    }
}

/* --- stored data about a value --- */

bool ledger_asked_tells(const struct item *item, struct observable asked) {
    if (asked.kind == 0) return bytes_equal(item->id, asked.value);
    for (size_t i = 0; i < item->observable_count; i++)
        if (search_key_equal(item->observables[i], asked)) return true;
    /* The terms of similar names, and of numbers without their country, do not show that the object is about the same person. */
    return asked.kind == OBSERVABLE_TEXT && term_kind_of(asked.value) < TERM_NATIONAL &&
           particular_terms_include(item, asked.value, NULL);
}

static bool held_answer(struct engine *engine, struct client *client, uint64_t tag, uint64_t cursor, struct observable asked) {
    struct item item;
    struct page_head head;
    struct bytes encoded;
    if (store_item(engine->store, cursor, &head, &item, &encoded) != OK || !ledger_asked_tells(&item, asked)) return false;
    struct told_held told = {.cursor = cursor, .seq = head.seq, .arrived_ms = head.arrived_ms, .encoded = encoded};
    told.author = bytes_of_text(engine_agency_name(engine, head.agency_id));
    memcpy(told.agency_id, head.agency_id, AGENCY_ID_BYTES);
    memcpy(told.node_id, head.node_id, NODE_ID_BYTES);
    server_record(client, FRAME_ANSWER_HELD, tag, told_held_schema(), &told);
    return true;
}

static bool asked_valid(struct observable asked) {
    if (asked.kind == 0) return asked.value.size > 0 && asked.value.size <= ITEM_ID_BYTES_MAX;
    return (unsigned)asked.kind < OBSERVABLE_KIND_COUNT && observable_valid(asked);
}

bool ledger_asked_read(struct observable *out, struct pack_reader *reader) {
    return schema_next(out, observable_schema(), reader) && asked_valid(*out);
}

enum err ledger_asked_take(struct observable out[static LEDGER_MEANINGS_MAX], size_t *count, struct client *client,
                           const struct schema_list *values) {
    struct pack_reader reader = pack_reader_of(values->values);
    bool good = values->count <= LEDGER_MEANINGS_MAX;
    for (*count = 0; good && *count < values->count; ++*count) good = ledger_asked_read(&out[*count], &reader);
    return good ? OK : server_refuse_as(client, ERR_FORMAT, "question.malformed");
}

size_t ledger_asked_find(struct store *store, struct observable asked, uint64_t *cursors, size_t max) {
    return asked.kind == 0 ? store_find_id(store, asked.value, cursors, max) : store_find_value(store, asked, cursors, max);
}

/* Includes all versions, also expired and withdrawn ones: a report of the stored data must be complete. */
enum err ledger_ask_subject(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_values *ask = frame->record;
    static uint64_t cursors[HITS_MAX];
    struct observable values[LEDGER_MEANINGS_MAX];
    uint64_t count = 0, full = 0;
    struct bytes question;
    size_t candidates;
    if (ledger_scan_asked(&question, &ask->values)) return ledger_scan(engine, client, frame, question);
    enum err err = ledger_asked_take(values, &candidates, client, &ask->values);
    if (err != OK) return err;
    ledger_access(engine, client, "subject");
    for (size_t i = 0; i < candidates; i++) {
        ledger_access_asked(engine, client, (uint8_t)values[i].kind, values[i].value);
        size_t hits = ledger_asked_find(engine->store, values[i], cursors, HITS_MAX);
        full |= hits == HITS_MAX;
        for (size_t j = 0; j < hits; j++) count += held_answer(engine, client, frame->tag, cursors[j], values[i]);
    }
    ledger_client_of(client)->look.shown += count;
    return server_counts(client, frame->tag, (uint64_t[]){count, full}, 2);
}

void ledger_id_add(struct buf *ids, struct bytes id) {
    buf_put_u16(ids, (uint16_t)id.size);
    buf_put(ids, id);
}
