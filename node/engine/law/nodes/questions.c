#include "crypto/units.h"
#include "node/control/requests_guards.h"
#include "node/control/requests_ledger.h"
#include "node/engine/law/nodes/questions.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/law/nodes/erasures.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/engine/law/nodes/ledger_look.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/waiting_act.h"
#include "node/base/hashtable.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define QUESTIONS_MAX 8     /* most questions to other nodes that can be pending at once */
#define FIRST_WORD_MS 15000 /* a linked node that sends no reply to a question within this time is reported as not answering */
/* when this node asks a sibling to which it has no link, it reports the sibling as not answering after this time; until then,
   partners may still relay the question */
#define AWAY_MS 5000
/* additional time to wait for the answer of a node that has reported that it has begun to search */
#define ANSWER_MS (10ull * 60000)
/* the longest that a console user waits for this node's check, and for the answer of a node that has begun: the web process ends
   if the engine is silent for half a minute */
#define USER_WAIT_MS 12000
/* appended to the requester's name in an erasure request that a second person has confirmed */
#define SECOND_PERSON " (second person)"

SCHEMA(node_question, IS(1), FIXED(id), UINT(what, QUESTION_LEDGER, QUESTION_TRANSFERS), STR(by, 0, PRINCIPAL_TEXT_BYTES),
       BIN(value, 0, ITEM_VALUE_BYTES_MAX), BIN(known, 0, 8 * QUESTION_KNOWN_MAX), STR(reason, 0, 1000));
SCHEMA(node_answer, IS(1), FIXED(id), UINT(part, 0, ANSWER_PARTS_MAX), UINT(parts, 0, ANSWER_PARTS_MAX),
       BIN(text, 0, ANSWER_PART_BYTES));

struct asked {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t due_ms;      /* when to stop waiting for this node's answer (monotonic) */
    uint64_t patience_ms; /* how long the node may take once it has begun */
    bool begun, over;
    struct buf *parts;
    uint64_t part_count, here;
};
struct question {
    uint8_t id[QUESTION_ID_BYTES];
    uint64_t client, tag; /* the number of the waiting client, and the tag of its request */
    struct asked *asked;
    size_t count;
    nodes_heard *heard;    /* takes the frames in the client's place; null: they are sent */
    struct hashtable rows; /* the siblings' ledger rows that were passed on */
};
struct questions {
    struct question list[QUESTIONS_MAX];
    size_t count;
    struct looks *looks;
    struct erasures *erasures;
};

uint64_t question_version_mark(const struct item *item) {
    uint8_t out[HASH_BYTES], modified[8];
    put_be64(modified, item->modified_ms);
    hash_of(out, "comity-version", bytes_of(modified, sizeof modified), item->id);
    return get_be64(out);
}

struct looks *questions_looks(const struct engine *engine) {
    return questions_of(engine)->looks;
}

enum err questions_load(struct engine *engine) {
    struct questions *questions = questions_set(engine, calloc(1, sizeof *questions));
    if (questions) questions->looks = looks_new();
    return questions && questions->looks ? erasures_load(engine, &questions->erasures) : ERR_MEMORY;
}

static void parts_free(struct asked *asked) {
    for (uint64_t i = 0; asked->parts && i < asked->part_count; i++) buf_free(&asked->parts[i]);
    free(asked->parts);
    asked->parts = NULL;
}

static void question_end(struct questions *questions, size_t index) {
    struct question *question = &questions->list[index];
    for (size_t i = 0; i < question->count; i++) parts_free(&question->asked[i]);
    free(question->asked);
    hashtable_free(&question->rows);
    *question = questions->list[--questions->count];
}

void questions_free(struct engine *engine) {
    struct questions *questions = questions_of(engine);
    if (!questions) return;
    while (questions->count > 0) question_end(questions, 0);
    looks_free(questions->looks);
    erasures_free(questions->erasures);
    free(questions);
    questions_set(engine, NULL);
}

enum err nodes_say(struct engine *engine, struct store_batch *batch, const char *type, const struct schema *schema,
                   const void *record, const uint8_t node_id[static NODE_ID_BYTES], uint64_t lasts_ms) {
    const struct statement statement = {.type = type,
                                        .schema = schema,
                                        .record = record,
                                        .tlp = TLP_AMBER_STRICT,
                                        .carriage = CARRIAGE_RELAY,
                                        .over_link = true,
                                        .node_id = node_id,
                                        .valid_until_ms = engine_wall_ms(engine) + lasts_ms};
    return statement_publish(engine, batch, &statement);
}

/* --- at the node that is asked --- */

static bool needs_two_persons(const struct engine *engine) {
    return policy_names_has(&engine->policy.two_persons, bytes_of_text("erase"));
}

static bool by_two_persons(struct bytes by) {
    const size_t size = strlen(SECOND_PERSON);
    return by.size >= size && memcmp(by.data + by.size - size, SECOND_PERSON, size) == 0;
}

/* Keeps an erasure that one person has ordered at another node, until a second person confirms it here. */
static enum err erasure_hold(struct engine *engine, struct store_batch *batch, const struct erasure *erasure) {
    struct ask_erase_for_node held = {
        .since_ms = erasure->since_ms, .by = erasure->by, .value = erasure->value, .reason = erasure->reason};
    static_assert(sizeof held.id == sizeof erasure->id && sizeof held.node_id == sizeof erasure->node_id, "the same ids");
    memcpy(held.id, erasure->id, sizeof held.id);
    memcpy(held.node_id, erasure->node_id, sizeof held.node_id);
    struct waiting_act act = {.name = "erase for another node", .at_ms = engine_wall_ms(engine), .type = FRAME_ASK_ERASE_FOR_NODE};
    SCOPED struct buf body = {0};
    snprintf(act.by, sizeof act.by, "node %.*s", (int)held.by.size, (const char *)held.by.data);
    enum err err = ask_erase_for_node_write(&body, &held);
    act.body = bytes_of_buf(&body);
    if (err == OK) err = waiting_act_put(engine, batch, &act, held.id);
    return err;
}

enum err nodes_ask_erase_here(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_erase_for_node *ask = frame->record;
    struct erasure erasure = {.since_ms = ask->since_ms, .by = ask->by, .value = ask->value, .reason = ask->reason};
    memcpy(erasure.id, ask->id, sizeof erasure.id);
    memcpy(erasure.node_id, ask->node_id, sizeof erasure.node_id);
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = erasure_take(engine, batch, questions_of(engine)->erasures, &erasure);
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    if (err != OK) return server_refuse_as(client, err, "erasure.not-begun", WITH(why, err_text(err)));
    return server_counts(client, frame->tag, NULL, 0);
}

void node_question_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct node_question question;
    char by[FIELDS_NAME_BYTES_MAX + 1], hex[9];
    /* ignore the message unless it comes from a node of this agency */
    if (memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0) return;
    if (memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    if (seen->item->valid_until_ms <= engine_wall_ms(engine) || !node_question_read(&question, seen->item->text)) return;
    hex_encode(hex, bytes_of(seen->node_id, 4));
    (void)snprintf(by, sizeof by, "%s %.*s", hex, (int)question.by.size, (const char *)question.by.data);
    question.by = bytes_of_text(by);
    struct erasure erasure = {.since_ms = seen->item->valid_until_ms - ABSENCE_MS_MAX,
                              .by = question.by,
                              .value = question.value,
                              .reason = question.reason};
    memcpy(erasure.id, question.id, sizeof erasure.id);
    memcpy(erasure.node_id, seen->node_id, sizeof erasure.node_id);
    enum err err;
    if (question.what != QUESTION_ERASE)
        err = looks_add(engine, batch, seen->node_id, &question);
    else if (needs_two_persons(engine) && !by_two_persons(question.by))
        err = erasure_hold(engine, batch, &erasure);
    else
        err = erasure_take(engine, batch, questions_of(engine)->erasures, &erasure);
    if (err != OK) engine_notice(engine, "a query from another node of this agency is not answered: %s", err_text(err));
}

/* --- answers --- */

static struct asked *asked_find(struct questions *questions, const uint8_t *id, const uint8_t *node_id) {
    for (size_t i = 0; i < questions->count; i++)
        for (size_t k = 0; k < questions->list[i].count; k++)
            if (memcmp(questions->list[i].id, id, QUESTION_ID_BYTES) == 0 &&
                memcmp(questions->list[i].asked[k].node_id, node_id, NODE_ID_BYTES) == 0)
                return &questions->list[i].asked[k];
    return NULL;
}

void node_answer_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct node_answer answer;
    if (memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0 || !node_answer_read(&answer, seen->item->text)) return;
    if (answer.parts > 0) erasure_done(engine, batch, questions_of(engine)->erasures, answer.id, seen->node_id);
    struct asked *asked = asked_find(questions_of(engine), answer.id, seen->node_id);
    if (!asked || asked->over) return;
    if (!asked->begun) asked->due_ms = engine_monotonic_ms(engine) + asked->patience_ms;
    asked->begun = true;
    if (!asked->parts && answer.parts > 0) {
        asked->parts = calloc(answer.parts, sizeof *asked->parts);
        asked->part_count = asked->parts ? answer.parts : 0;
    }
    /* Ignore a piece of the answer that is out of range or has arrived before. */
    if (!asked->parts || answer.part >= asked->part_count || asked->parts[answer.part].size > 0) return;
    buf_put(&asked->parts[answer.part], answer.text);
    asked->here++;
}

enum err node_answer_erasure(struct engine *engine, struct store_batch *batch, const uint8_t id[static QUESTION_ID_BYTES],
                             const uint8_t node_id[static NODE_ID_BYTES], bool over) {
    struct node_answer answer = {.parts = over};
    SCOPED struct buf document = {0}, text = {0};
    document_map(&document, KEY("erased", (bool)true));
    pack_write_uint(&text, FRAME_ANSWER_DOCUMENT);
    pack_write_bin(&text, bytes_of_buf(&document));
    memcpy(answer.id, id, sizeof answer.id);
    answer.text = bytes_of(text.data, over ? text.size : 0);
    enum err err = document.failed || text.failed ? ERR_MEMORY : OK;
    if (err == OK) err = nodes_say(engine, batch, ANSWER_TYPE, node_answer_schema(), &answer, node_id, ABSENCE_MS_MAX);
    return err;
}

/* --- for the command that asked --- */

static void frame_give(struct client *client, const struct question *question, enum frame_type type, struct bytes body) {
    if (question->heard)
        question->heard(client, &(struct frame){.type = type, .body = body, .fd = -1});
    else
        server_answer(client, type, question->tag, body);
}

static void node_put(struct client *client, const struct question *question, const uint8_t *node_id, bool here, const char *why) {
    SCOPED struct buf document = {0};
    document_map(&document, KEY("answered", (bool)!why), KEY("here", here), KEY_HEX("node", node_id, NODE_ID_BYTES),
                 KEY("why", why ? why : ""));
    if (document.failed) client->closing = true;
    frame_give(client, question, FRAME_ANSWER_DOCUMENT, bytes_of_buf(&document));
}

/* A node that began as a copy has the ledger of its sibling up to then. Has this node, or one that has answered, the same row? */
static bool row_repeats(struct engine *engine, struct question *question, struct bytes body) {
    struct told_ledger_row told;
    struct disclosure_record here = {0};
    if (!told_ledger_row_read(&told, body) || told.row_state != DISCLOSURE_GOOD || told.details_state != DISCLOSURE_GOOD)
        return false;
    const bool own = store_disclosure(engine->store, told.number, &here) == OK && here.details_state == DISCLOSURE_GOOD &&
                     bytes_equal(told.row, bytes_of(here.row, sizeof here.row));
    buf_free(&here.details);
    return own || hashtable_note(&question->rows, hashtable_hash(told.row)) == ERR_EXISTS;
}

static void answer_pass_on(struct engine *engine, struct client *client, struct question *question, const struct asked *asked) {
    SCOPED struct buf text = {0};
    for (uint64_t i = 0; i < asked->part_count; i++) {
        buf_put(&text, bytes_of_buf(&asked->parts[i]));
        text.failed |= asked->parts[i].failed;
    }
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&text));
    while (reader.cursor.left > 0 && !pack_failed(&reader)) {
        const uint64_t type = pack_read_uint(&reader);
        const struct bytes body = pack_read_bin(&reader);
        bool known =
            type == FRAME_ANSWER_HELD || type == FRAME_ANSWER_KEPT || type == FRAME_ANSWER_LEDGER || type == FRAME_ANSWER_DOCUMENT;
        if (type == FRAME_ANSWER_LEDGER && row_repeats(engine, question, body)) continue;
        if (known && !pack_failed(&reader)) frame_give(client, question, (enum frame_type)type, body);
    }
    /* close the client's connection if a node's answer cannot be passed on in full, since an incomplete answer is useless */
    if (text.failed || pack_failed(&reader)) client->closing = true;
}

static bool linked(const struct engine *engine, const uint8_t *node_id) {
    for (size_t i = 0; i < gossip_log_count(engine->gossip); i++) {
        struct gossip_peer_view peer;
        gossip_peer_view(engine->gossip, i, &peer);
        if (memcmp(peer.node_id, node_id, NODE_ID_BYTES) == 0) return peer.linked;
    }
    return false;
}

static const char *why_silent(const struct engine *engine, const struct asked *asked) {
    if (asked->begun) return "it did not finish in time";
    return linked(engine, asked->node_id) ? "it did not answer: its version may not know the query, or it waits for a second person"
                                          : "it is not linked with this node";
}

/* Sends the client one node's answer if it is complete, or a failure if it is overdue. True: this node's result has been sent. */
static bool asked_settle(struct engine *engine, struct question *question, struct client *client, struct asked *asked) {
    if (asked->over) return true;
    bool complete = asked->part_count > 0 && asked->here == asked->part_count;
    if (!complete && engine_monotonic_ms(engine) < asked->due_ms) return false;
    node_put(client, question, asked->node_id, false, complete ? NULL : why_silent(engine, asked));
    if (complete) answer_pass_on(engine, client, question, asked);
    return asked->over = true;
}

static struct client *client_of(struct engine *engine, uint64_t number) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && engine->clients[i].number == number) return &engine->clients[i];
    return NULL;
}

void questions_work(struct engine *engine) {
    struct questions *questions = questions_of(engine);
    for (size_t i = questions->count; i-- > 0;) {
        struct question *question = &questions->list[i];
        struct client *client = client_of(engine, question->client);
        size_t over = 0;
        for (size_t k = 0; client && k < question->count; k++) over += asked_settle(engine, question, client, &question->asked[k]);
        if (client && over == question->count && question->heard)
            frame_give(client, question, FRAME_ANSWER_DONE, bytes_of(NULL, 0));
        else if (client && over == question->count)
            (void)server_counts(client, question->tag, (uint64_t[]){question->count}, 1);
        if (!client || over == question->count) question_end(questions, i);
    }
    looks_work(engine, questions->looks);
    erasures_work(engine, questions->erasures);
}

void questions_matters(struct engine *engine, const struct matter_visitor *visitor) {
    erasures_matters(engine, questions_of(engine)->erasures, visitor);
}

uint64_t questions_due_ms(const struct engine *engine) {
    const struct questions *questions = questions_of(engine);
    if (!questions) return UINT64_MAX;
    if (looks_busy(questions->looks)) return 0;
    uint64_t due_ms = erasures_due_ms(questions->erasures);
    for (size_t i = 0; i < questions->count; i++)
        for (size_t k = 0; k < questions->list[i].count; k++)
            if (!questions->list[i].asked[k].over && questions->list[i].asked[k].due_ms < due_ms)
                due_ms = questions->list[i].asked[k].due_ms;
    return due_ms;
}

/* --- the request --- */

static void nodes_add(struct engine *engine, struct question *question, struct client *client) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    node_put(client, question, engine->node_id, true, NULL);
    for (size_t i = 0; i < own->node_count; i++) {
        const uint8_t *node_id = own->nodes[i].id;
        if (own->nodes[i].revoked || memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        struct asked *asked = &question->asked[question->count++];
        memcpy(asked->node_id, node_id, NODE_ID_BYTES);
        asked->due_ms = engine_monotonic_ms(engine) + (linked(engine, node_id) ? FIRST_WORD_MS : AWAY_MS);
        asked->patience_ms = client->principal.role == BY_LOGIN ? ANSWER_MS : USER_WAIT_MS;
    }
}

static enum err nodes_tell(struct engine *engine, struct store_batch *batch, const struct question *question,
                           const struct node_question *told) {
    const bool erase = told->what == QUESTION_ERASE;
    struct erasure erasure = {.since_ms = engine_wall_ms(engine), .by = told->by, .reason = told->reason};
    const uint64_t lasts_ms = erase ? ABSENCE_MS_MAX : QUESTION_LASTS_MS;
    SCOPED struct buf left = {0};
    enum err err = OK;
    for (size_t i = 0; i < question->count && err == OK; i++) {
        const uint8_t *node_id = question->asked[i].node_id;
        buf_put_raw(&left, node_id, NODE_ID_BYTES);
        err = nodes_say(engine, batch, QUESTION_TYPE, node_question_schema(), told, node_id, lasts_ms);
    }
    memcpy(erasure.id, told->id, sizeof erasure.id);
    memcpy(erasure.node_id, engine->node_id, sizeof erasure.node_id);
    erasure.left = bytes_of_buf(&left);
    if (err == OK && erase && left.size > 0) err = erasure_begin(engine, batch, questions_of(engine)->erasures, &erasure);
    return err;
}

static enum err question_put(struct engine *engine, struct client *client, struct question question, struct node_question told) {
    struct questions *questions = questions_of(engine);
    char by[PRINCIPAL_TEXT_BYTES];
    if (questions->count == QUESTIONS_MAX) return server_refuse_as(client, ERR_BUSY, "nodes.busy");
    struct store_batch *batch = store_batch_new(engine->store);
    question.asked = calloc(AGENCY_NODES_MAX, sizeof *question.asked);
    if (!question.asked) {
        free(question.asked);
        store_batch_free(batch);
        return ERR_MEMORY;
    }
    random_bytes(&engine->random, question.id, sizeof question.id);
    memcpy(told.id, question.id, sizeof told.id);
    principal_text(by, &client->principal);
    /* If the policy here requires two persons for an erasure, a second person has already confirmed this request: tell the other
       nodes so. */
    if (told.what == QUESTION_ERASE && needs_two_persons(engine)) snprintf(by + strlen(by), sizeof by - strlen(by), SECOND_PERSON);
    told.by = bytes_of_text(by);
    nodes_add(engine, &question, client);
    questions->list[questions->count++] = question;
    enum err err = nodes_tell(engine, batch, &question, &told);
    store_commit(engine->store, batch, 0);
    if (err == OK) return OK; /* questions_work sends the answers to the client as they arrive */
    question_end(questions, questions->count - 1);
    return server_refuse_as(client, err, "nodes.unasked", WITH(why, err_text(err)));
}

static enum err nodes_ask(struct engine *engine, struct client *client, const struct frame *frame, struct node_question told) {
    return question_put(engine, client, (struct question){.client = client->number, .tag = frame->tag}, told);
}

enum err nodes_subject_ask(struct engine *engine, struct client *client, struct bytes value, struct bytes known,
                           nodes_heard *heard) {
    const struct node_question told = {.what = QUESTION_SUBJECT, .value = value, .known = known};
    return question_put(engine, client, (struct question){.client = client->number, .heard = heard}, told);
}

/* Sends the result of this node's own check once it is complete, and then asks the other nodes. */
static enum err own_check_go_on(struct engine *engine, struct client *client) {
    SCOPED struct buf document = {0};
    if (engine_monotonic_ms(engine) >= own_check_of(client)->until_ms) {
        own_check_left(engine, client);
        return server_refuse_as(client, ERR_TIMEOUT, "ledger.too-long");
    }
    enum err err = ledger_look_turn(engine, own_check_of(client)->look);
    engine_wake_at(engine, engine_monotonic_ms(engine));
    if (err == ERR_BUSY) return OK;
    if (err == OK) ledger_check_document(&document, &own_check_of(client)->look->check);
    if (err == OK) err = buf_result(&document);
    if (err == OK) server_answer(client, FRAME_ANSWER_DOCUMENT, client->tag, bytes_of_buf(&document));
    own_check_left(engine, client);
    if (err != OK) return server_refuse_as(client, err, "ledger.unchecked", WITH(why, err_text(err)));
    server_later(client, client->tag, NULL);
    return nodes_ask(engine, client, &(struct frame){.tag = client->tag}, (struct node_question){.what = QUESTION_LEDGER});
}

/* The command line checks this node's ledger itself. For a console user the engine does, and its result comes first. */
enum err nodes_ask_verify(struct engine *engine, struct client *client, const struct frame *frame) {
    if (client->principal.role == BY_LOGIN)
        return nodes_ask(engine, client, frame, (struct node_question){.what = QUESTION_LEDGER});
    own_check_of(client)->look = calloc(1, sizeof *own_check_of(client)->look);
    if (!own_check_of(client)->look) return ERR_MEMORY;
    own_check_of(client)->until_ms = engine_monotonic_ms(engine) + USER_WAIT_MS;
    ledger_look_begin(engine, own_check_of(client)->look);
    server_later(client, frame->tag, own_check_go_on);
    return own_check_go_on(engine, client);
}

enum err nodes_ask_transfers(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_period *ask = frame->record;
    uint8_t period[16];
    put_be64(period, ask->since_ms);
    put_be64(period + 8, ask->until_ms);
    return nodes_ask(engine, client, frame,
                     (struct node_question){.what = QUESTION_TRANSFERS, .value = bytes_of(period, sizeof period)});
}

enum err nodes_ask_erase(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    const struct node_question told = {.what = QUESTION_ERASE, .value = ask->name, .reason = ask->note};
    return nodes_ask(engine, client, frame, told);
}
