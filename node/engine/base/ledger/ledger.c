#include "node/engine/base/ledger/ledger.h"

#include "crypto/secret.h"
#include "node/base/dir.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/engine/base/runtime/records.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define LEDGER_POLICY_BYTES_MAX (1024 * 1024)

/* --- rows --- */

static void key_put(struct buf *out, const char *key) { pack_write_str(out, bytes_of_text(key)); }

void ledger_row_put(struct engine *engine, struct store_batch *batch, enum disclosure_kind kind, struct buf *details,
                    const uint8_t salt[static DISCLOSURE_SALT_BYTES]) {
    if (details->failed)
        engine_fail(engine, "out of memory for a row of the ledger");
    else
        store_batch_disclosure(batch, kind, engine_wall_ms(engine), salt, bytes_of_buf(details));
    buf_free(details);
}

static void row_add(struct engine *engine, struct store_batch *batch, enum disclosure_kind kind, struct buf *details) {
    uint8_t salt[DISCLOSURE_SALT_BYTES];
    random_bytes(&engine->random, salt, sizeof salt);
    ledger_row_put(engine, batch, kind, details, salt);
}

void ledger_in(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct block_body *body,
               size_t count) {
    struct buf details = {0};
    const size_t map = document_open(&details);
    document_put_uint(&details, "count", count);
    document_put_bin(&details, "from", head->agency_id, AGENCY_ID_BYTES);
    document_put_bin(&details, "node", head->node_id, NODE_ID_BYTES);
    document_put_bin(&details, "root", body->seal.root, HASH_BYTES);
    document_put_uint(&details, "seq", head->seq);
    document_close(&details, map);
    row_add(engine, batch, DISCLOSURE_IN, &details);
}

void ledger_by_put(struct buf *details, const struct principal *principal) {
    char by[PRINCIPAL_TEXT_BYTES];
    principal_text(by, principal);
    document_put_text(details, "by", by);
}

void ledger_act(struct engine *engine, struct store_batch *batch, const struct client *client, const char *act, const char *about) {
    ledger_act_of(engine, batch, client, act, about, (struct secrecy){0});
}

void ledger_act_of(struct engine *engine, struct store_batch *batch, const struct client *client, const char *act,
                   const char *about, struct secrecy of_case) {
    const bool labelled = of_case.tlp != TLP_NONE;
    struct store_batch *own = batch ? NULL : store_batch_new(engine->store);
    struct buf details = {0};
    const size_t map = document_open(&details);
    document_keys(&details, KEY("about", about), KEY("act", act));
    if (client) ledger_by_put(&details, &client->principal);
    if (labelled) document_put_text(&details, LEDGER_CASE_LABEL, tlp_name(of_case.tlp));
    document_keys(&details, KEY("pid", client ? client->pid : (uint64_t)getpid()),
                  KEY("uid", client ? client->uid : (uint64_t)geteuid()));
    document_close(&details, map);
    row_add(engine, batch ? batch : own, DISCLOSURE_ACT, &details);
    if (own) store_commit(engine->store, own, 0);
    if (!client) return;
    char by[PRINCIPAL_TEXT_BYTES];
    snprintf(by, sizeof by, "user %u", (unsigned)client->uid);
    if (client->principal.role & BY_ENTITLED) principal_text(by, &client->principal);
    log_event(LOG_ADMIN_ACT, LOG_FIELDS(LOG_TEXT("act", act), LOG_NUMBER("uid", client->uid), LOG_NUMBER("pid", client->pid)),
              "%s: %s", by, act);
}

/* --- the start --- */

static void begin_row(struct engine *engine, struct store_batch *batch) {
    struct buf details = {0};
    uint8_t previous[HASH_BYTES];
    const size_t map = document_open(&details);
    document_put_bin(&details, "agency", engine->agency_id, AGENCY_ID_BYTES);
    document_put_bin(&details, "node", engine->node_id, NODE_ID_BYTES);
    key_put(&details, "seq"); /* of the last entry that no row records */
    pack_write_uint(&details, gossip_own_next(engine->gossip, previous) - 1);
    document_close(&details, map);
    row_add(engine, batch, DISCLOSURE_BEGIN, &details);
}

static void policy_hash(uint8_t out[static HASH_BYTES], struct bytes file) {
    hash_of(out, "comity-ledger-policy", file, bytes_of(NULL, 0));
}

static void policy_look(const struct engine *engine, uint8_t out[static HASH_BYTES]) {
    struct buf file = {0};
    memset(out, 0, HASH_BYTES);
    if (dir_read(&file, engine->settings.dir, DIR_POLICY, LEDGER_POLICY_BYTES_MAX) == OK) policy_hash(out, bytes_of_buf(&file));
    buf_free(&file);
}

bool ledger_policy_set(struct engine *engine, struct bytes file) {
    uint8_t hash[HASH_BYTES] = {0};
    if (file.size > 0) policy_hash(hash, file);
    const bool changed = memcmp(hash, ledger_of(engine)->policy_hash, HASH_BYTES) != 0;
    memcpy(ledger_of(engine)->policy_hash, hash, HASH_BYTES);
    return changed;
}

void ledger_policy(struct engine *engine) { policy_look(engine, ledger_of(engine)->policy_hash); }

bool ledger_policy_changed(const struct engine *engine) {
    uint8_t now[HASH_BYTES];
    policy_look(engine, now);
    return memcmp(now, ledger_of(engine)->policy_hash, HASH_BYTES) != 0;
}

/* Records the pinned agencies and the policy at start-up, so that changes made while the node was stopped are visible. */
static void start_row(struct engine *engine, struct store_batch *batch) {
    struct buf details = {0};
    size_t pinned = gossip_agency_count(engine->gossip) - 1;
    static const uint8_t zeros[HASH_BYTES] = {0};
    bool policy = memcmp(ledger_of(engine)->policy_hash, zeros, sizeof zeros) != 0;
    const size_t map = document_open(&details);
    document_keys(&details, KEY("about", ""), KEY("act", "start"));
    document_put_bin(&details, "node", engine->node_id, NODE_ID_BYTES);
    document_put_uint(&details, "pid", (uint64_t)getpid());
    key_put(&details, "pinned");
    pack_write_array(&details, (uint32_t)pinned);
    for (size_t i = 1; i <= pinned; i++) pack_write_bin(&details, bytes_of(gossip_agency(engine->gossip, i)->id, AGENCY_ID_BYTES));
    document_put_bin(&details, "policy", ledger_of(engine)->policy_hash, policy ? HASH_BYTES : 0);
    document_put_uint(&details, "uid", (uint64_t)geteuid());
    document_close(&details, map);
    row_add(engine, batch, DISCLOSURE_ACT, &details);
}

static bool head_last(void *context, const struct disclosure_head *head) {
    struct ledger *ledger = context;
    if (head->number > ledger->signed_number) ledger->signed_number = head->number;
    return true;
}

enum err ledger_open(struct engine *engine) {
    uint8_t hash[HASH_BYTES];
    bool labelled;
    struct store_batch *batch = store_batch_new(engine->store);
    const uint64_t last = store_disclosure_last(engine->store, hash);
    ledger_of(engine)->unlabelled = last; /* for this run, if the row is unreadable */
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_LEDGER_LABELS), &ledger_of(engine)->unlabelled, 1, &labelled);
    if (err == OK && !labelled) rows_put_numbers(batch, ROW_KEY(ROW_LEDGER_LABELS), &last, 1);
    if (last == 0) begin_row(engine, batch);
    start_row(engine, batch);
    /* The setting takes effect here, whoever has changed the file, and however. */
    if (engine->settings.factor_optional) ledger_act(engine, batch, NULL, "second factor optional", "web.second_factor");
    store_commit(engine->store, batch, 0);
    ledger_of(engine)->signed_ms = engine_monotonic_ms(engine);
    ledger_witness_load(engine);
    ledger_of(engine)->due_ms = ledger_of(engine)->sessions_due_ms = UINT64_MAX;
    return store_disclosure_heads(engine->store, 0, head_last, ledger_of(engine));
}

/* --- the signed end --- */

static void head_ask(struct engine *engine) {
    struct sign_subject subject;
    disclosure_head_subject(&subject, &ledger_of(engine)->head, engine->agency_id);
    engine_sign(engine, key_tag(KEY_TAG_LEDGER, 0), &subject);
}

void ledger_sign(struct engine *engine) {
    struct ledger *ledger = ledger_of(engine);
    struct disclosure_head *head = &ledger->head;
    if (ledger->asked) return;
    head->number = store_disclosure_last(engine->store, head->row_hash);
    if (head->number == 0 || head->number == ledger->signed_number) return;
    head->time_ms = engine_wall_ms(engine);
    memcpy(head->node_id, engine->node_id, NODE_ID_BYTES);
    ledger->signed_ms = engine_monotonic_ms(engine);
    ledger->asked = true;
    head_ask(engine);
}

/* The signature is stored after the rows that it covers, because commits keep their order. */
void ledger_signed(struct engine *engine, const uint8_t *signature) {
    struct ledger *ledger = ledger_of(engine);
    ledger->asked = false;
    if (!signature) {
        engine_notice(engine, "the end of the ledger could not be signed");
        ledger_ask_signed(engine, ERR_DENIED);
        return;
    }
    struct store_batch *batch = store_batch_new(engine->store);
    memcpy(ledger->head.signature, signature, SIGN_BYTES);
    ledger->signed_number = ledger->head.number;
    store_batch_disclosure_head(batch, &ledger->head);
    ledger->head_ticket = ++ledger->tickets;
    store_commit(engine->store, batch, ticket_of(TICKET_LEDGER, ledger->head_ticket));
}

void ledger_key_restarted(struct engine *engine) {
    if (ledger_of(engine)->asked) head_ask(engine);
}

uint64_t ledger_due_ms(const struct engine *engine) {
    const struct ledger *ledger = ledger_of(engine);
    return ledger->due_ms < ledger->sessions_due_ms ? ledger->due_ms : ledger->sessions_due_ms;
}

void ledger_stored(struct engine *engine, uint64_t ticket) {
    struct ledger *ledger = ledger_of(engine);
    if (ticket_owner(ticket) != TICKET_LEDGER) return;
    ledger->tickets_durable = ticket_number(ticket);
    ledger_ask_signed(engine, OK);
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used) ledger_access_turn(engine, &engine->clients[i]);
}

void ledger_tick(struct engine *engine, uint64_t monotonic_ms) {
    struct ledger *ledger = ledger_of(engine);
    uint8_t hash[HASH_BYTES];
    /* The round that it asked for has come. An erasure that still waits asks again; one whose client has left does not. */
    if (monotonic_ms >= ledger->due_ms) ledger->due_ms = UINT64_MAX;
    if (monotonic_ms >= ledger->sessions_due_ms) ledger->sessions_due_ms = ledger_sessions_tick(engine, monotonic_ms);
    uint64_t rows = store_disclosure_last(engine->store, hash) - ledger->signed_number;
    bool due = rows >= LEDGER_SIGN_ROWS || (rows > 0 && monotonic_ms - ledger->signed_ms >= LEDGER_SIGN_MS) ||
               (rows > 0 && ledger_witness_due(engine));
    if (due) ledger_sign(engine);
}
