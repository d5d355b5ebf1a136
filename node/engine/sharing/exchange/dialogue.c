#include "node/engine/sharing/exchange/dialogue.h"

#include "node/base/hashtable.h"
#include "gossip/records/list_id.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/control/bodies.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/traces.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/holdings/objects/guest_objects.h"

#include <assert.h>
#include <string.h>

#define DIALOGUE_KEYS_MAX 8

/* --- rows --- */

struct records *dialogue_records(const struct engine *engine, const struct dialogue *dialogue) {
    return dialogue->records(engine);
}

bool dialogue_at(const struct engine *engine, const struct dialogue *dialogue, size_t index, void *row) {
    return schema_read(row, dialogue->row(), records_at(dialogue_records(engine, dialogue), index)) == OK;
}

static struct bytes key_of(const void *row, const struct dialogue_key *key) {
    const uint8_t *member = (const uint8_t *)row + key->at;
    struct bytes text;
    if (!key->text) return bytes_of(member, key->size);
    memcpy(&text, member, sizeof text);
    return text;
}

/* FNV-1a hash. It need not resist collisions: an agency that makes keys collide slows down only lookups of its own rows. */
uint64_t dialogue_mark(struct bytes key) { return fnv_add(FNV_START, key); }

enum err dialogue_load(struct engine *engine) {
    enum err err = OK;
    for (const struct dialogue *const *at = engine->modules->dialogues; err == OK && *at; at++) {
        struct records *records = dialogue_records(engine, *at);
        union dialogue_any row;
        assert((*at)->row()->bytes <= sizeof row);
        records->each_max = (*at)->each_max;
        records->max = (*at)->max;
        err = records_load(records, engine->store, (*at)->kind, engine->agency_id);
        for (size_t i = 0; i < records->count; i++)
            if (dialogue_at(engine, *at, i, &row)) records->rows[i].mark = dialogue_mark(key_of(&row, (*at)->keys));
    }
    return err;
}

size_t dialogue_next(const struct engine *engine, const struct dialogue *dialogue, size_t at, const void *like, size_t keys,
                     void *held) {
    const struct records *records = dialogue_records(engine, dialogue);
    const uint64_t mark = like ? dialogue_mark(key_of(like, dialogue->keys)) : 0;
    for (; at < records->count; at++) {
        const struct dialogue_key *key = dialogue->keys, *end = key + keys;
        if ((like && records->rows[at].mark != mark) || !dialogue_at(engine, dialogue, at, held)) continue;
        while (key < end && key->size > 0 && bytes_equal(key_of(like, key), key_of(held, key))) key++;
        if (key == end || key->size == 0) return at;
    }
    return SIZE_MAX;
}

size_t dialogue_find(const struct engine *engine, const struct dialogue *dialogue, const void *row, void *held) {
    return dialogue_next(engine, dialogue, 0, row, DIALOGUE_KEYS_MAX, held);
}

bool dialogue_open(const struct dialogue *dialogue, const void *row, uint64_t now_ms) {
    const struct dialogue_head *head = row;
    if (!dialogue->states || dialogue->states[head->state].over) return false;
    return !dialogue->deadline_ms || now_ms <= dialogue->deadline_ms(row) + DIALOGUE_EXPIRED_MS;
}

bool dialogue_overdue(const struct dialogue *dialogue, const void *row, uint64_t now_ms) {
    if (dialogue->running && dialogue->running(row)) return false;
    return dialogue->deadline_ms && now_ms > dialogue->deadline_ms(row) && dialogue_open(dialogue, row, now_ms);
}

struct need {
    const struct dialogue *dialogue;
    uint64_t now_ms;
};

static bool may_go(const void *context, struct bytes value) {
    const struct need *need = context;
    union dialogue_any row;
    if (schema_read(&row, need->dialogue->row(), value) != OK) return true;
    return need->dialogue->stays ? !need->dialogue->stays(&row) : !dialogue_open(need->dialogue, &row, need->now_ms);
}

enum err dialogue_keep(struct engine *engine, struct store_batch *batch, const struct dialogue *dialogue, size_t index,
                       const uint8_t cause[static AGENCY_ID_BYTES], const void *row) {
    struct records *records = dialogue_records(engine, dialogue);
    const struct need need = {dialogue, engine_wall_ms(engine)};
    const struct records_cause caused = {cause, may_go, &need};
    /* hash the key before the write, because `row` may point into the stored text that the write replaces */
    uint64_t mark = dialogue_mark(key_of(row, dialogue->keys));
    traces_row_kept(engine, dialogue, row);
    enum err err = records_keep(records, batch, index, dialogue->row(), row, &caused);
    if (err == OK) records->rows[index == SIZE_MAX ? records->count - 1 : index].mark = mark;
    return err;
}

/* --- messages --- */

bool dialogue_follows(const struct dialogue *dialogue, const struct dialogue_head *held, unsigned state) {
    return (dialogue->states[state].after & DIALOGUE_AFTER(held->state)) != 0;
}

/* Applies a message between two agencies, such as an answer to a request, to the row that holds the state of their exchange. False:
   the message does not concern this agency, or is out of date. */
static bool message_take(const struct dialogue *dialogue, struct dialogue_heard *heard, void *row) {
    const struct dialogue_message *kind = heard->kind;
    const struct schema *schema = kind->schema();
    const uint8_t *message = heard->message;
    struct dialogue_head *head = row;
    /* a copy of the row as it was before the message is applied; it can be static because only one thread runs this function */
    static union dialogue_any before;
    memcpy(&before, row, dialogue->row()->bytes);
    heard->before = &before;
    if (kind->to > 0) heard->to = message + kind->to;
    if (kind->state > 0) {
        head->state = kind->state;
        head->at_ms = heard->at_ms;
    }
    for (const struct schema_field *field = schema->fields; kind->into > 0 && field < schema->fields + schema->count; field++) {
        /* the memcpy below works only for a field that is a single struct member, without a separate length member */
        assert(field->length_size == 0);
        memcpy((uint8_t *)row + kind->into + field->at, message + field->at, field->size);
    }
    return !kind->take || kind->take(heard, row);
}

static enum dialogue_side side_of(const struct dialogue *dialogue, const struct dialogue_heard *heard,
                                  const struct dialogue_head *head) {
    return heard->kind->says ? heard->kind->says : dialogue->states[head->state].says;
}

/* Works out from the message's sender whether this agency or the other one made the request, and records that in `head`. False: the
   message is addressed to another agency. */
static bool sides_set(const struct dialogue *dialogue, const struct dialogue_heard *heard, struct dialogue_head *head) {
    const uint8_t *other = heard->own ? heard->to : heard->agency_id;
    if (!heard->own && heard->to && memcmp(heard->to, heard->engine->agency_id, AGENCY_ID_BYTES) != 0) return false;
    if (!dialogue->states) return true;
    head->of_us = (side_of(dialogue, heard, head) == DIALOGUE_ASKER) != heard->own;
    if (other) memcpy(head->other, other, AGENCY_ID_BYTES);
    return true;
}

/* May the row that results from a message replace the exchange's stored row `held` (null: none)? Not if the message comes from an
   agency that is not the exchange's party, or if the exchange's state would move backwards. */
static bool comes_after(const struct dialogue *dialogue, const struct dialogue_heard *heard, const void *held, const void *row) {
    const struct dialogue_head *before = held, *now = row;
    if (!dialogue->states) return !held || dialogue->newer(held, row);
    if (!held) return (dialogue->states[now->state].after & DIALOGUE_NEW) != 0;
    bool side = now->of_us == before->of_us && (heard->own || memcmp(now->other, before->other, AGENCY_ID_BYTES) == 0);
    return side && (heard->kind->says || dialogue_follows(dialogue, before, now->state));
}

static const struct dialogue_message *message_of(const struct engine *engine, struct bytes type, const struct dialogue **dialogue) {
    for (const struct dialogue *const *at = engine->modules->dialogues; *at; at++)
        for (const struct dialogue_message *message = (*at)->messages; message->type; message++)
            if (bytes_equal_text(type, message->type)) {
                *dialogue = *at;
                return message;
            }
    return NULL;
}

/* Returns the statement's time by its author's clock, but no later than its arrival here. Using the author's time keeps an old
   statement that arrived late, and is then passed to sibling nodes, from overriding a newer one. */
static uint64_t said_ms(struct engine *engine, const struct statement_seen *seen) {
    SCOPED struct buf text = {0};
    struct entry entry;
    bool verified, ours = memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0;
    uint64_t ms = seen->arrived_ms;
    if (!ours && store_entry(engine->store, seen->node_id, seen->seq, &text, &verified) == OK &&
        entry_parse(&entry, bytes_of_buf(&text)) == OK && entry.time_ms < ms)
        ms = entry.time_ms;
    return ms;
}

void dialogue_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct dialogue *dialogue;
    const struct dialogue_message *kind = message_of(engine, seen->item->type, &dialogue);
    union dialogue_any text, row = {0}, held;
    struct dialogue_heard heard = {.engine = engine,
                                   .kind = kind,
                                   .message = &text,
                                   .agency_id = seen->agency_id,
                                   .node_id = seen->node_id,
                                   .item = seen->item,
                                   .at_ms = said_ms(engine, seen),
                                   .own = memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0};
    if (schema_read(&text, kind->schema(), seen->item->text) != OK) {
        engine->counters.blocks_bad++;
        return;
    }
    if (!message_take(dialogue, &heard, &row) || !sides_set(dialogue, &heard, &row.head)) return;
    size_t at = dialogue_find(engine, dialogue, &row, &held);
    bool first = heard.first = at == SIZE_MAX;
    if (!comes_after(dialogue, &heard, first ? NULL : &held, &row)) {
        bool other_side = !first && !heard.own && memcmp(row.head.other, held.head.other, AGENCY_ID_BYTES) == 0;
        if (dialogue->repeated && !first && row.head.of_us == held.head.of_us && (heard.own || other_side))
            dialogue->repeated(engine, batch, at, &heard);
        if (dialogue->late && other_side) dialogue->late(engine, batch, at, row.head.state);
        return;
    }
    if (!first && !message_take(dialogue, &heard, &held)) return;
    enum err err = dialogue_keep(engine, batch, dialogue, at, seen->agency_id, first ? &row : &held);
    if (err == OK && dialogue->kept)
        dialogue->kept(engine, batch, first ? dialogue_records(engine, dialogue)->count - 1 : at, &heard);
    exchange_kept(engine, seen->agency_id, err);
}

void dialogue_foresee(const struct engine *engine, const struct item *item, void *row) {
    const struct dialogue *dialogue;
    const struct dialogue_message *kind = message_of(engine, item->type, &dialogue);
    union dialogue_any text, after;
    struct dialogue_heard heard = {.engine = engine,
                                   .kind = kind,
                                   .message = &text,
                                   .agency_id = engine->agency_id,
                                   .at_ms = engine_wall_ms(engine),
                                   .own = true};
    if (!kind || schema_read(&text, kind->schema(), item->text) != OK) return;
    memcpy(&after, row, dialogue->row()->bytes);
    if (message_take(dialogue, &heard, &after) && comes_after(dialogue, &heard, row, &after))
        memcpy(row, &after, dialogue->row()->bytes);
}

enum err dialogue_say(struct engine *engine, struct store_batch *batch, struct dialogue_said *said) {
    const struct dialogue *dialogue;
    struct ledger_basis cause = {0};
    /* A person hears at once that their words cannot go. Any other message counts here, and is left out when it is sealed. */
    const bool listed = list_is_author(said->to);
    const bool basic = !listed && (said->stays_inside || said->person) && dialogue_gate_leaves_out(engine, said);
    if (basic && !said->stays_inside) return ERR_DENIED;
    const bool unreachable = basic || listed || carried_only(engine, said->to);
    if (unreachable && (!said->stays_inside || said->over_link)) return said->stays_inside ? OK : ERR_UNKNOWN_AUTHOR;
    if (unreachable) said->to = engine->agency_id;
    enum err err = said->marks ? dialogue_gate(engine, said, &cause) : OK;
    const struct statement statement = {.type = said->type,
                                        .schema = message_of(engine, bytes_of_text(said->type), &dialogue)->schema(),
                                        .record = said->message,
                                        .agencies = said->to,
                                        .agency_count = memcmp(said->to, engine->agency_id, AGENCY_ID_BYTES) != 0,
                                        .tlp = said->tlp,
                                        .carriage = policy_carriage(said->tlp),
                                        .marks = bytes_of_buf(&said->encoded),
                                        .uuid = said->uuid,
                                        .modified_ms = said->modified_ms,
                                        .over_link = said->over_link,
                                        .judged = said->person != NULL,
                                        .cause = said->marks && !said->known_there ? &cause : NULL};
    if (err == OK && said->person) err = dialogue_gate_person(engine, batch, said, statement.schema);
    return err == OK ? statement_publish(engine, batch, &statement) : err;
}

enum err dialogue_answer(struct engine *engine, struct store_batch *batch, const struct dialogue *dialogue, size_t index,
                         struct dialogue_said *said) {
    struct dialogue_heard heard = {.engine = engine,
                                   .kind = message_of(engine, bytes_of_text(said->type), &dialogue),
                                   .message = said->message,
                                   .agency_id = engine->agency_id,
                                   .at_ms = engine_wall_ms(engine),
                                   .own = true};
    union dialogue_any row;
    assert(heard.kind);
    if (!dialogue_at(engine, dialogue, index, &row)) return ERR_CORRUPT;
    said->to = row.head.other;
    enum err err = dialogue_say(engine, batch, said);
    (void)message_take(dialogue, &heard, &row);
    return err == OK ? dialogue_keep(engine, batch, dialogue, index, row.head.other, &row) : err;
}

enum err dialogue_commit(struct engine *engine, struct store_batch *batch, enum err err) {
    if (!batch) return err;
    const enum err given = guest_shares_end(engine, err == OK ? batch : NULL);
    if (err == OK) err = given;
    if (err != OK) {
        store_batch_free(batch);
        return err;
    }
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    return OK;
}

/* --- for clients --- */

enum err dialogue_done(struct engine *engine, struct client *client, struct store_batch *batch, enum err err, const char *what) {
    err = dialogue_commit(engine, batch, err);
    if (err == ERR_DENIED) return dialogue_gate_refuse(engine, client);
    if (err == ERR_BUSY) return server_refuse_as(client, err, "message.starting", WITH(what, what));
    return err == OK ? OK : server_refuse_as(client, err, "message.failed", WITH(what, what), WITH(why, err_text(err)));
}

/* Answers a client's request to list a dialogue's rows, such as permissions. The reply has their count, the number of overdue rows
   if the dialogue has deadlines, and as many rows as fit. */
bool dialogue_shown(struct engine *engine, const struct client *client, const struct dialogue *dialogue, const void *row) {
    if (client->principal.role == BY_LOGIN) return true;
    const struct secrecy secrecy = dialogue->secrecy ? dialogue->secrecy(engine, row) : secrecy_unknown();
    return secrecy_shown(engine, &client->principal, &secrecy);
}

enum err dialogue_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_number *ask = frame->record;
    const struct dialogue *const *at = engine->modules->dialogues;
    while ((*at)->asked.type != frame->type || (*at)->asked.verb != ask->number) at++;
    const struct dialogue *dialogue = *at;
    struct document_rows rows = {0};
    uint64_t overdue = 0, count = 0;
    union dialogue_any row;
    accounts_look(engine, client, dialogue->list);
    for (size_t i = 0; (i = dialogue_next(engine, dialogue, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        if (!dialogue_shown(engine, client, dialogue, &row)) continue;
        count++;
        if (rows.values.size <= FRAME_BODY_BYTES_MAX - 128 * 1024) {
            dialogue->put(engine, &rows.values, &row);
            rows.count++;
        }
        if (dialogue->foreseen) dialogue->foreseen(engine, &row);
        overdue += dialogue_overdue(dialogue, &row, engine_wall_ms(engine));
    }
    (void)reply(client, frame, KEY("count", count), KEY_IF(dialogue->deadline_ms != NULL, KEY("overdue", overdue)),
                KEY(dialogue->list, &rows));
    buf_free(&rows.values);
    return OK;
}
