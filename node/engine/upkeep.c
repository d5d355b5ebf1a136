#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/engine/operation/migrations/conversion.h"
#include "node/engine/operation/migrations/recalled_import.h"
#include "node/engine/sharing/carriers/carrier_choice.h"
#include "node/engine/law/evidence/evidence.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/disk_share.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/forked.h"
#include "node/engine/holdings/recall/ends/orders.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/serving/tools/post_store.h"
#include "node/engine/sharing/restoring/recovery.h"
#include "node/engine/sharing/ingest/logs.h"
#include "node/engine/sharing/trust/own_chain.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/sharing/trust/trust.h"
#include "node/engine/base/ownlog/pair_texts.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/ownlog/preshared.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/holdings/recall/receipts/recalled.h"
#include "node/engine/base/ownlog/prekeys.h"
#include "node/engine/upkeep.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/serving/query/subscriptions.h"
#include "node/engine/serving/query/watch.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/store/health.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/engine/base/runtime/chains.h"
#include "node/engine/sharing/restoring/copies.h"

#include <stdio.h>
#include <string.h>

/* Start-up and periodic tasks: logs, prekeys, the card. */

#define UPKEEP_MS      60000
#define UPKEEP_SOON_MS 1000
/* The key process opens the key file first, and deriving the key from the passphrase takes minutes on a slow or busy machine. If
   the key process dies, that is noticed at once. The service manager allows five minutes for a start. */
#define STORE_KEY_MS 240000

/* --- the start --- */

static bool audience_take(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    struct event event = {.kind = EVENT_AUDIENCE};
    event.audience.epoch_seq = row->numbers[0];
    event.audience.readers = row->value;
    engine_must_step(engine, &event);
    return true;
}

/* The first entry of a new log was made by `comity init` and is in this agency's card. */
static enum err genesis_take(struct engine *engine, const struct card *own) {
    for (size_t i = 0; i < own->prekey_count; i++) {
        const struct entry *entry = &own->prekey_entries[i];
        if (memcmp(entry->node_id, engine->node_id, NODE_ID_BYTES) != 0 || entry->seq != 1) continue;
        struct store_batch *batch = store_batch_new(engine->store);
        store_batch_entry(batch, entry, true);
        rows_put(batch, ROW_KEY(ROW_PREKEY, engine->node_id), entry->body);
        store_commit(engine->store, batch, 0);
        store_wait(engine->store);
        return OK;
    }
    return OK;
}

static bool meta_drop(void *context, const struct stored_row *row) {
    struct store_batch *batch = store_batch_new(context);
    rows_drop(batch, row->key);
    store_commit(context, batch, 0);
    return true;
}

/* Consumers can move between the agency's nodes, so every node but the first marks its positions. */
static bool position_unmarked(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    return !tombstones_marked(tombstones_of(engine)) && memcmp(own->nodes[0].id, engine->node_id, NODE_ID_BYTES) != 0;
}

/* What the node that last used this store kept for itself becomes facts of the agency's memory, before a new node drops it. */
static enum err memory_begin(struct engine *engine) {
    uint8_t *former = memory_sync_of(engine)->former;
    struct buf before = {0};
    enum err err = rows_get(engine->store, ROW_KEY(ROW_OWN_NODE), &before, NULL);
    memcpy(former, before.size == NODE_ID_BYTES ? before.data : engine->node_id, NODE_ID_BYTES);
    buf_free(&before);
    if (err == OK) err = memory_load(engine);
    if (err == OK) err = sent_import(engine, former);
    if (err == OK) err = recalled_import(engine, former);
    if (err == OK) memory_work(engine);
    return err;
}

/* A directory with a new key has a new log. What is stored under the numbers of the old log's entries does not apply to it. */
static enum err own_node_check(struct engine *engine) {
    struct buf before = {0};
    bool used;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_OWN_NODE), &before, &used);
    if (used && bytes_equal(bytes_of_buf(&before), bytes_of(engine->node_id, NODE_ID_BYTES)) && !position_unmarked(engine))
        goto out;
    bool another = used && !bytes_equal(bytes_of_buf(&before), bytes_of(engine->node_id, NODE_ID_BYTES));
    if (another && before.size == NODE_ID_BYTES) err = forked_keep(engine, before.data);
    if (another && err == OK) err = copy_jobs_drop(engine);
    if (another && err != OK) goto out;
    if (another) err = rows_each(engine->store, ROW_RANGE(ROW_AUDIENCE), meta_drop, engine->store);
    if (another && err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_WITHHELD), meta_drop, engine->store);
    if (another && err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_RECALL_CARRIER), meta_drop, engine->store);
    if (err != OK) goto out;
    struct store_batch *batch = store_batch_new(engine->store);
    if (another || position_unmarked(engine)) tombstones_anew(engine, batch);
    rows_put(batch, ROW_KEY(ROW_OWN_NODE), bytes_of(engine->node_id, NODE_ID_BYTES));
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
out:
    buf_free(&before);
    return err;
}

static enum err core_open(struct engine *engine, const struct card *own) {
    struct gossip_options options = {.own_chain = own->chain};
    bool known = false;
    disk_share_settle(engine);
    options.payload_quota_bytes = engine->settings.payload_quota_bytes;
    options.limits = (struct allowance_limits){.disk_bytes = engine->settings.allowance_disk_bytes,
                                               .entry_bytes = engine->settings.allowance_entry_bytes,
                                               .work_us = engine->settings.allowance_time_ms * 1000};
    options.confirmed_only = engine->policy.confirm_nodes;
    memcpy(options.node_id, engine->node_id, NODE_ID_BYTES);
    options.own_reached = store_own_log(engine->store, engine->node_id);
    options.features = FEATURES_HERE;
    random_bytes(&engine->random, options.seed, sizeof options.seed);
    enum err err = gossip_open(&engine->gossip, &options);
    if (err == OK) err = pairs_load(engine); /* before any epoch is looked at */
    if (err == OK) err = preshared_load(engine);
    if (err != OK) return err;
    trust_load_all(engine);
    err = chains_load(engine);
    buf_clear(&engine->scratch_entry);
    if (err == OK && store_entry(engine->store, engine->node_id, 1, &engine->scratch_entry, &known) == ERR_NOT_FOUND)
        err = genesis_take(engine, own);
    if (err == OK) err = logs_load_all(engine);
    if (err == OK) own_card_complete(engine);
    if (err == OK) err = memory_begin(engine);
    if (err == OK) err = own_node_check(engine);
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_AUDIENCE), audience_take, engine);
    return err;
}

/* Asks the key process for this directory's store key and node identity. */
static enum err store_key_get(struct engine *engine, uint8_t out[static 32]) {
    struct channel *key = &engine->child.peers[ROLE_KEY];
    struct frame frame;
    enum err err = channel_send(key, FRAME_KEY_STORE_KEY, 0, bytes_of(NULL, 0));
    if (err == OK) err = channel_wait(key, &frame, STORE_KEY_MS);
    if (err != OK) return err;
    if (frame.type != FRAME_KEY_STORE || frame.body.size != 32 + SIGN_PUBLIC_BYTES) return ERR_FORMAT;
    memcpy(out, frame.body.data, 32);
    agency_node_id(engine->node_id, engine->agency_id, frame.body.data + 32);
    channel_wipe(key);
    return OK;
}

/* Ends `why` with what to do. An open store knows the file at fault, which tells more than the step that failed. */
static void repair_advise(struct store *store, char why[static 256]) {
    struct damage known = {0};
    struct buf text = {0};
    if (store) store_damage(store, &known);
    buf_put_text(&text, known.count > 0 ? "stored data is damaged: " : why);
    damage_text(&text, &known, 2);
    if (!text.failed)
        snprintf(why, 256, "%.*s. Check the disk, and run `comity rebuild`", (int)(text.size < 210 ? text.size : 210),
                 (const char *)text.data);
    buf_free(&text);
}

enum err upkeep_open(struct engine *engine, char why[static 256]) {
    struct card_file own = {0};
    struct store_options options = {.cache_bytes = engine->settings.cache_bytes,
                                    .sync = engine->settings.sync,
                                    .upgrade = true,
                                    .now_ms = engine_wall_ms(engine)};
    char path[DIR_PATH_MAX];
    bool opened = false;
    enum err err = dir_path(path, engine->settings.dir, DIR_CARD);
    snprintf(why, 256, "this agency's card cannot be read");
    if (err == OK) err = card_file_read(&own, path);
    if (err != OK) goto out;
    memcpy(engine->agency_id, own.card.agency.id, AGENCY_ID_BYTES);
    snprintf(engine->own_name, sizeof engine->own_name, "%s", own.card.agency.name);
    buf_put(&engine->own_prekeys, own.card.prekeys);
    engine->own_records = own.card.agency.record_count;
    snprintf(why, 256, "the key process did not give the store key");
    err = store_key_get(engine, options.store_key);
    if (err == OK) err = dir_path(path, engine->settings.dir, DIR_STORE);
    options.path = path;
    if (err == OK) err = store_open(&engine->store, &options, why, 256);
    explicit_bzero(options.store_key, sizeof options.store_key);
    if (err == OK && store_rolled_back(engine->store)) {
        snprintf(why, 256, "the store lacks changes that it had acknowledged: its write-ahead log is cut or missing");
        err = ERR_CORRUPT;
    }
    if (err == ERR_CORRUPT || err == ERR_IO) repair_advise(NULL, why);
    if (err != OK) goto out;
    opened = true;
    snprintf(why, 256, "this agency's card names no node with the key of this directory: a request may await `comity root apply`");
    if (!agency_node_find(&own.card.agency, engine->node_id)) err = ERR_NOT_FOUND;
    if (err != OK) goto out;
    reader_count_load(engine);
    recovery_load(engine);
    snprintf(why, 256, "the withdrawal list cannot be read");
    err = tombstones_load(engine);
    if (err != OK) goto out;
    snprintf(why, 256, "the gossip core cannot be opened");
    err = core_open(engine, &own.card);
    if (err == OK) err = modules_load(engine);
    if (err == OK) recovery_opened(engine);
    if (err == OK) err = conversion_load(engine);
out:
    if (opened && (err == ERR_CORRUPT || err == ERR_IO)) repair_advise(engine->store, why);
    card_file_free(&own);
    return err;
}

/* --- prekeys and the card --- */

void upkeep_key_file(struct engine *engine, struct bytes file) {
    enum err err = dir_write(engine->settings.dir, DIR_NODE_KEY, file, 0600);
    if (err != OK) engine_fail(engine, "the key file could not be rewritten: %s", err_text(err));
}

/* The private key is on disk before the public key is published. */
void upkeep_new_prekey(struct engine *engine, struct bytes body) {
    engine->prekey_asked = false;
    if (body.size <= PREKEY_BODY_BYTES) return;
    upkeep_key_file(engine, bytes_of(body.data + PREKEY_BODY_BYTES, body.size - PREKEY_BODY_BYTES));
    if (engine->stopping) return;
    enum err err = publisher_entry(engine, ENTRY_PREKEY, bytes_of(body.data, PREKEY_BODY_BYTES));
    if (err != OK) engine_notice(engine, "a new prekey waits for its publication: %s", err_text(err));
}

void upkeep_prekey_stored(struct engine *engine) {
    engine->upkeep_due_ms = 0; /* its ML-KEM key follows at once */
    buf_clear(&engine->scratch_entry);
    if (!own_prekey_find(engine, engine->node_id, &engine->scratch_entry)) return;
    own_card_write(engine, bytes_of_buf(&engine->scratch_entry));
    log_event(LOG_PREKEY_NEW, NULL, "a new prekey was published, the card was rewritten");
}

/* Requests a new prekey when the newest one is old. Returns false if one is due but this node's log cannot be written yet, or if
   the time is unknown. */
static bool prekey_look(struct engine *engine, uint64_t now_ms) {
    const struct prekey *newest = gossip_prekey(engine->gossip, engine->node_id);
    const char *why;
    uint8_t body[8];
    if (newest) now_ms = clocks_date_ms(&clock_check(engine)->clocks, now_ms);
    if (now_ms == 0) return false;
    /* A prekey of the first release has no ML-KEM key, for which partners' copies wait. */
    const bool plain = newest && newest->id == pairs_of(engine)->without && newest->created_ms < engine->started_ms;
    if (engine->prekey_asked || !(plain || prekeys_due(engine, newest, now_ms))) return true;
    if (gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY || (newest && !publisher_open(engine, &why))) return false;
    put_be64(body, now_ms);
    engine->prekey_asked = true;
    engine_to_key(engine, FRAME_KEY_PREKEY, key_tag(KEY_TAG_PREKEY, 0), bytes_of(body, sizeof body));
    return true;
}

/* Tasks that run once a minute. */
static void minute(struct engine *engine, uint64_t now_ms, uint64_t monotonic_ms) {
    uint8_t body[13];
    author_expire(publisher_of(engine)->author, now_ms);
    epochs_retry(engine, NULL);                         /* a payload for which they wait may be overdue by now */
    if (!clock_check(engine)->clocks.confirmed) return; /* the code below deletes old data */
    post_store_forget(engine, now_ms);
    pair_texts_forget(engine, now_ms);
    tombstones_tick(engine, now_ms, subscriptions_heard(engine));
    put_be64(body, now_ms);
    /* "Caught up" is trusted only if the node has a link and has been running for a while. */
    const bool linked = gossip_link_count(engine->gossip) > 0 && monotonic_ms - engine->started_monotonic_ms > 10 * UPKEEP_MS;
    body[8] = linked && gossip_caught_up(engine->gossip);
    put_be32(body + 9, prekeys_minute(engine, monotonic_ms, linked));
    engine_to_key(engine, FRAME_KEY_FORGET, 0, bytes_of(body, sizeof body));
    epochs_sweep(engine, now_ms);
}

void upkeep_tick(struct engine *engine) {
    uint64_t now_ms = engine_wall_ms(engine), monotonic_ms = engine_monotonic_ms(engine);
    own_chain_look(engine);
    ledger_tick(engine, monotonic_ms);
    room_look(engine);
    /* Changes are applied, and sent to this agency's other nodes, at once. */
    if (common_records_due(engine) || suspensions_due(engine)) engine->upkeep_due_ms = 0;
    if (monotonic_ms < engine->upkeep_due_ms) return;
    if (monotonic_ms >= engine->upkeep_minute_ms) {
        engine->upkeep_minute_ms = monotonic_ms + UPKEEP_MS;
        minute(engine, now_ms, monotonic_ms);
    }
    /* At start-up this node's log opens a little after the node. A prekey that is due must not wait for the next minute. */
    bool done = prekey_look(engine, now_ms) && pairs_look(engine) && carrier_choice_state(engine);
    bool certified = own_renew_tick(engine, now_ms);
    recovery_tick(engine, monotonic_ms);
    common_records_begin(engine);
    /* A sibling's change goes into a file only when its record is on disk. After a crash it would count as this node's own. */
    if (common_records_due(engine) || suspensions_due(engine)) engine_settle(engine);
    if (engine->stopping) return;
    if (common_records_due(engine)) pins_look(engine);
    unsigned written = access_look(engine);
    if (holds_share(engine)) subscriptions_share(engine);
    /* Before the services hear of the files, so that a stolen node's late grant is never in force. */
    if (suspensions_review(engine)) written |= access_look(engine);
    watch_files(engine, written);
    if (written & (1u << ACCESS_USERS | 1u << ACCESS_RIGHTS)) accounts_again(engine);
    bool ordered = orders_pump(engine), told = common_records_tick(engine, monotonic_ms);
    bool settled = done && certified && !engine->replaying && !engine->unbriefed && told && ordered && !access_due(engine) &&
                   !engine->room.full;
    engine->upkeep_due_ms = settled ? engine->upkeep_minute_ms : monotonic_ms + UPKEEP_SOON_MS;
}
