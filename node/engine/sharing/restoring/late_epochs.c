#include "node/engine/sharing/restoring/late_epochs.h"

#include "crypto/secret.h"
#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/base/ids.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/restoring/gaps.h"
#include "node/engine/base/ownlog/prekeys.h"
#include "node/engine/base/ownlog/say.h"
#include "gossip/core/author.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/sharing/delivery/makeup.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/policy/preshared_keys.h"
#include "node/engine/base/policy/sealing.h"

#include <string.h>

/* if another node's prekey arrives this long after it was made, our epochs probably reach that node late too, when it may have
   deleted the prekeys that open them (after seven days) */
#define LATE_MS (5 * DAY_MS)
/* delay before epoch secrets are sent, so that the rest of a log can arrive first */
#define SOON_MS  10000
#define AGAIN_MS 60000

SCHEMA(late_ask, IS(1), UINT(since_ms));
SCHEMA(late_given, IS(1), BIN(epochs, LATE_SECRET_BYTES, (uint64_t)LATE_SECRET_BYTES *LATE_SECRETS_MAX));

/* --- sending --- */

/* The times of a row: since when the node gets secrets; since when it gets copies as a restored node, and because it has asked.
   A row may end early. The last two are then 0, which means no copies. */
enum { SECRETS, RESTORED, ASKED, TIMES };

static void times_read(uint64_t out[static TIMES], struct bytes value) {
    for (size_t i = 0; i < TIMES; i++) out[i] = value.size >= 8 * (i + 1) ? get_be64(value.data + 8 * i) : 0;
}

static void times_owe(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const uint64_t more[static TIMES]) {
    struct buf held = {0};
    uint64_t times[TIMES] = {more[SECRETS]};
    const struct row_key key = ROW_KEY(ROW_LATE_OWED, node_id);
    if (rows_get_or_halt(engine, key, &held)) times_read(times, bytes_of_buf(&held));
    buf_free(&held);
    if (more[SECRETS] < times[SECRETS]) times[SECRETS] = more[SECRETS];
    for (size_t i = RESTORED; i < TIMES; i++)
        if (more[i] != 0 && (times[i] == 0 || more[i] < times[i])) times[i] = more[i];
    rows_put_numbers(batch, key, times, TIMES);
    /* A restored node is served at once: from now on this agency's other nodes count on it, also if this one is lost. */
    late_epochs_of(engine)->due_ms = engine_monotonic_ms(engine) + (more[RESTORED] != 0 ? 1 : SOON_MS);
}

void late_epochs_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                     uint64_t since_ms, uint64_t copies_ms) {
    times_owe(engine, batch, node_id, (uint64_t[TIMES]){[SECRETS] = since_ms, [RESTORED] = copies_ms});
}

void late_epochs_prekey(struct engine *engine, struct store_batch *batch, const struct entry *entry) {
    struct prekey prekey, before = {0};
    SCOPED struct buf held = {0};
    if (prekey_read(&prekey, entry->body) != OK || memcmp(entry->node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    if (engine_wall_ms(engine) < prekey.created_ms + LATE_MS) return;
    /* Another node's new prekey has arrived late, so that node is sent our epoch secrets again. Look up its previous prekey: our
       epochs from before that key was made reached the node in time, and are left out. Without that key it gets all. */
    if (rows_get(engine->store, ROW_KEY(ROW_PREKEY, entry->node_id), &held, NULL) != OK ||
        prekey_read(&before, bytes_of_buf(&held)) != OK)
        before.created_ms = 0;
    if (before.created_ms < prekey.created_ms) late_epochs_owe(engine, batch, entry->node_id, before.created_ms, 0);
}

void late_epochs_asked(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct late_ask ask;
    if (!late_ask_read(&ask, seen->item->text) || memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    times_owe(engine, batch, seen->node_id, (uint64_t[TIMES]){[SECRETS] = ask.since_ms, [ASKED] = ask.since_ms});
    if (ask.since_ms == 0) lost_epochs_pinned(engine); /* that node has just pinned this agency */
}

static enum err given_text(struct buf *out, const struct secrets_send *send) {
    const struct late_given late_given = {bytes_of_buf(&send->epochs)};
    struct lost_given back = {.epochs = late_given.epochs};
    if (!send->author) return late_given_write(out, &late_given);
    memcpy(back.node_id, send->author, NODE_ID_BYTES);
    return lost_given_write(out, &back);
}

/* Sets *needs to the kinds of keys (ML-KEM, pre-shared) that must protect the epoch secrets that are being sent to a node: the same
   kinds that protected those epochs. ERR_BUSY: the recipient has not published such keys yet. */
static enum err recipient_check(const struct secrets_send *send, struct gossip_log_view *log, unsigned *needs) {
    struct engine *engine = send->engine;
    const struct agency *agency =
        gossip_log_find(engine->gossip, send->node_id, log) ? engine_agency(engine, log->agency_id) : NULL;
    const struct agency_node *node = agency ? agency_node_find(agency, send->node_id) : NULL;
    if (!node || node->revoked) return ERR_NOT_FOUND;
    *needs = send->strength & sealing_expected(engine, agency->id);
    /* If a pre-shared key is required or set for the recipient's agency, the epoch secrets wait for that key even when none of its
       nodes has yet proved to have it, as after the key was replaced. */
    const bool partner = memcmp(agency->id, engine->agency_id, AGENCY_ID_BYTES) != 0;
    if (sealing_needs_key(engine, agency->id) || (partner && !send->author && preshared_with(engine, agency->id)))
        *needs = send->strength;
    return strength_covers(sealing_node(engine, agency->id, node->id), *needs) ? OK : ERR_BUSY;
}

/* If the secret of one of this node's epochs is sent under weaker keys than the epoch was sealed with, lowers the epoch's recorded
   strength to that of those keys. */
static void strengths_lower(const struct secrets_send *send, unsigned needs) {
    for (size_t at = 0; !send->author && at < send->epochs.size; at += LATE_SECRET_BYTES) {
        const uint64_t epoch = get_be64(send->epochs.data + at);
        const unsigned strength = slots_of_epoch(send->engine, epoch);
        if (!strength_covers(needs, strength)) slots_keep(send->batch, epoch, strength & needs);
    }
}

static void secrets_flush(struct secrets_send *send) {
    SCOPED struct buf text = {0};
    struct gossip_log_view log = {0};
    unsigned needs = STRENGTH_X25519;
    if (send->epochs.size == 0 || send->err != OK) return;
    send->err = recipient_check(send, &log, &needs);
    if (send->err == OK) send->err = given_text(&text, send);
    const struct statement statement = {.type = send->author ? LOST_GIVEN_TYPE : LATE_GIVEN_TYPE,
                                        .text = bytes_of_buf(&text),
                                        .agencies = log.agency_id,
                                        .agency_count = memcmp(log.agency_id, send->engine->agency_id, AGENCY_ID_BYTES) != 0,
                                        .tlp = TLP_AMBER_STRICT,
                                        .carriage = CARRIAGE_DIRECT,
                                        .over_link = true,
                                        .node_id = send->node_id,
                                        .needs = needs};
    if (send->err == OK) send->err = statement_publish(send->engine, send->batch, &statement);
    if (send->err == OK) strengths_lower(send, needs);
    if (text.size > 0) secret_wipe(text.data, text.size);
    secret_wipe(send->epochs.data, send->epochs.size);
    buf_clear(&send->epochs);
}

void secrets_send_add(struct secrets_send *send, uint64_t epoch, const uint8_t secret[static EPOCH_SECRET_BYTES]) {
    buf_put_u64(&send->epochs, epoch);
    buf_put_raw(&send->epochs, secret, EPOCH_SECRET_BYTES);
    /* We cannot know which keys (ML-KEM, pre-shared) protect another node's epoch, so assume all of them. */
    send->strength |= send->author ? STRENGTH_ALL : slots_of_epoch(send->engine, epoch);
    if (send->epochs.size == (size_t)LATE_SECRET_BYTES * LATE_SECRETS_MAX) secrets_flush(send);
}

void secrets_send_each(struct secrets_send *send, const uint8_t author[static NODE_ID_BYTES], rows_visitor *visit, void *context) {
    enum err err = rows_each(send->engine->store, ROW_RANGE(ROW_EPOCH, author), visit, context);
    if (send->err == OK) send->err = err;
    secrets_flush(send);
}

bool secrets_send_end(struct secrets_send *send, struct row_key request) {
    bool done = send->err == OK || send->err == ERR_NOT_FOUND;
    if (send->epochs.size > 0) secret_wipe(send->epochs.data, send->epochs.size);
    buf_free(&send->epochs);
    if (send->err == ERR_CORRUPT || send->err == ERR_IO)
        engine_event(send->engine, LOG_STORE_DAMAGED, NULL, "the epoch secrets that another node lacks cannot be read: %s",
                     err_text(send->err));
    if (!done) {
        store_batch_free(send->batch);
        return false;
    }
    rows_drop(send->batch, request);
    store_commit(send->engine->store, send->batch, 0);
    return true;
}

struct secrets_debt {
    struct secrets_send send;
    uint64_t since_ms;
};

/* Is the secret of this node's epoch owed to the node? Not if the epoch is older than the debt, or was sealed to others. */
static enum err is_owed(const struct secrets_debt *debt, uint64_t epoch, bool *owed) {
    struct engine *engine = debt->send.engine;
    SCOPED struct buf bytes = {0}, readers = {0};
    struct entry entry;
    bool verified;
    enum err err = store_entry(engine->store, engine->node_id, epoch, &bytes, &verified);
    if (err == OK && entry_parse(&entry, bytes_of_buf(&bytes)) == OK && entry.time_ms >= debt->since_ms)
        err = rows_get(engine->store, ROW_KEY(ROW_AUDIENCE, epoch), &readers, NULL);
    *owed = err == OK && ids_have_node(bytes_of_buf(&readers), debt->send.node_id);
    return err == ERR_NOT_FOUND ? OK : err;
}

static bool owed_epoch_add(void *context, const struct stored_row *row) {
    struct secrets_debt *debt = context;
    const uint8_t *secret = epochs_row_secret(row->value);
    bool owed = false;
    if (secret) debt->send.err = is_owed(debt, row->numbers[0], &owed);
    if (owed) secrets_send_add(&debt->send, row->numbers[0], secret);
    return debt->send.err == OK;
}

static bool debt_pay(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    const uint8_t *node_id = row->id;
    uint64_t times[TIMES];
    times_read(times, row->value);
    struct secrets_debt debt = {.send = {.engine = engine, .node_id = node_id}, .since_ms = times[SECRETS]};
    struct gossip_log_view log;
    /* Copies are owed only once, so they wait while the node's agency is not pinned. */
    if ((times[RESTORED] != 0 || times[ASKED] != 0) && !gossip_log_find(engine->gossip, node_id, &log)) return true;
    debt.send.batch = store_batch_new(engine->store);
    secrets_send_each(&debt.send, engine->node_id, owed_epoch_add, &debt);
    if (debt.send.err == OK && times[ASKED] != 0)
        debt.send.err = makeup_asked(engine, debt.send.batch, log.agency_id, node_id, times[ASKED]);
    if (debt.send.err == OK && times[RESTORED] != 0) gaps_copy(engine, debt.send.batch, node_id, times[RESTORED]);
    if (!secrets_send_end(&debt.send, row->key)) late_epochs_of(engine)->due_ms = engine_monotonic_ms(engine) + AGAIN_MS;
    return true;
}

/* --- asking ---

   A row has the time from which one author is to be asked. Unpinning drops a request that waits for a link, so the row stays until
   its request has left this node. Meanwhile it has a second number, which marks it as asked. */

static void ask_soon(struct engine *engine) {
    if (late_epochs_of(engine)->ask_ms == 0) late_epochs_of(engine)->ask_ms = engine_monotonic_ms(engine) + AGAIN_MS;
}

static enum err node_ask(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, const uint8_t *node_id,
                         uint64_t since_ms) {
    const struct late_ask ask = {since_ms};
    const struct statement statement = {.type = LATE_ASK_TYPE,
                                        .schema = late_ask_schema(),
                                        .record = &ask,
                                        .agencies = agency_id,
                                        .agency_count = memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0,
                                        .tlp = TLP_AMBER,
                                        .carriage = CARRIAGE_RELAY,
                                        .over_link = true,
                                        .node_id = node_id};
    return statement_publish(engine, batch, &statement);
}

/* Nothing is missed if this node still has all its prekeys, and has yet to read the agency's first entry. */
static bool may_have_missed(struct engine *engine, const struct agency *agency) {
    struct gossip_log_view log;
    for (size_t i = 0; i < agency->node_count; i++)
        if (gossip_log_find(engine->gossip, agency->nodes[i].id, &log) && log.head > 0) return true;
    return prekeys_of(engine)->over > 0;
}

struct ask_walk {
    struct engine *engine;
    struct store_batch *batch;
    uint8_t node_id[NODE_ID_BYTES]; /* the author that was asked last */
    enum err err;                   /* of that request */
};

static bool ask_reopen(void *context, const struct stored_row *row) {
    const struct ask_walk *walk = context;
    if (row->value.size >= 8) rows_put(walk->batch, row->key, bytes_of(row->value.data, 8));
    ask_soon(walk->engine);
    return true;
}

void late_epochs_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    lost_epochs_pinned(engine);
    if (!agency || !may_have_missed(engine, agency)) return;
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = OK;
    for (const struct agency_node *node = agency->nodes; err == OK && node < agency->nodes + agency->node_count; node++) {
        err = rows_each(engine->store, ROW_RANGE(ROW_LATE_ASK, node->id), ask_reopen,
                        &(struct ask_walk){.engine = engine, .batch = batch});
        if (err != OK || node->revoked) continue;
        late_epochs_owe(engine, batch, node->id, 0, 0);
        err = node_ask(engine, batch, agency_id, node->id, 0);
    }
    store_commit(engine->store, batch, 0);
    if (err != OK)
        engine_notice(engine, "cannot ask %s for the epochs that it sealed to this node earlier: %s",
                      engine_agency_name(engine, agency_id), err_text(err));
}

void late_epochs_ask(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                     uint64_t since_ms) {
    rows_put_numbers(batch, ROW_KEY(ROW_LATE_ASK, node_id, since_ms), &since_ms, 1);
    ask_soon(engine);
}

void late_epochs_tried(struct engine *engine, const struct epoch *epoch) {
    if (epoch->state != EPOCH_NOT_OURS || epoch->missed_ms == 0 || memcmp(epoch->node_id, engine->node_id, NODE_ID_BYTES) == 0)
        return;
    struct store_batch *batch = store_batch_new(engine->store);
    if (late_epochs_of(engine)->ask_ms == 0)
        engine_notice(engine,
                      "ML-KEM ciphertexts of %s did not arrive in time, so this node cannot tell whether it is a recipient of some "
                      "blocks: it asks their author, and reads them once that node answers",
                      engine_agency_name(engine, epoch->agency_id));
    late_epochs_ask(engine, batch, epoch->node_id, epoch->missed_ms);
    store_commit(engine->store, batch, 0);
}

void late_epochs_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry) {
    const uint64_t gone_ms = prekeys_of(engine)->gone[1];
    bool given;
    if (gone_ms < LATE_MS || entry->time_ms >= gone_ms - LATE_MS || memcmp(entry->node_id, engine->node_id, NODE_ID_BYTES) == 0)
        return;
    /* Before asking the author for this epoch's secret, check whether the answer to an earlier request has already brought it. If
       that is not known, it asks. */
    if (rows_get(engine->store, ROW_KEY(ROW_LATE_GIVEN, entry->node_id, entry->seq), NULL, &given) != OK) given = false;
    if (!given) late_epochs_ask(engine, batch, entry->node_id, entry->time_ms);
}

/* The other nodes of its agency answer for a revoked author. */
static enum err author_ask(struct engine *engine, struct store_batch *batch, const struct agency *agency, const uint8_t *node_id,
                           uint64_t since_ms) {
    const struct agency_node *author = agency_node_find(agency, node_id);
    enum err err = OK;
    for (size_t i = 0; err == OK && author && i < agency->node_count; i++) {
        const struct agency_node *node = &agency->nodes[i];
        if (node->revoked || memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        if (node == author || author->revoked) err = node_ask(engine, batch, agency->id, node->id, since_ms);
    }
    return err;
}

static bool any_queued(const struct engine *engine, const struct agency *agency) {
    for (size_t i = 0; i < agency->node_count; i++)
        if (say_queued(engine, agency->nodes[i].id) > 0) return true;
    return false;
}

/* The rows come sorted by author and time, so the request for an author's first row covers its others. Those of an agency that is
   not pinned wait for its next pin. */
static bool ask_advance(void *context, const struct stored_row *row) {
    struct ask_walk *walk = context;
    struct engine *engine = walk->engine;
    struct gossip_log_view log;
    const uint8_t *node_id = row->id;
    if (row->value.size < 8) return true;
    const struct agency *agency = gossip_log_find(engine->gossip, node_id, &log) ? engine_agency(engine, log.agency_id) : NULL;
    const uint64_t since_ms = get_be64(row->value.data);
    const bool asked = row->value.size > 8;
    if (!agency && asked) rows_put_numbers(walk->batch, row->key, &since_ms, 1);
    if (!agency) return true;
    if (!asked && memcmp(node_id, walk->node_id, NODE_ID_BYTES) != 0) {
        memcpy(walk->node_id, node_id, NODE_ID_BYTES);
        walk->err = author_ask(engine, walk->batch, agency, node_id, since_ms);
    }
    if (!asked && walk->err == OK) rows_put_numbers(walk->batch, row->key, (uint64_t[]){since_ms, 1}, 2);
    if (asked && !any_queued(engine, agency))
        rows_drop(walk->batch, row->key);
    else
        ask_soon(engine);
    return true;
}

static void authors_ask(struct engine *engine, uint64_t now_ms) {
    store_wait(engine->store);
    struct ask_walk walk = {.engine = engine, .batch = store_batch_new(engine->store)};
    late_epochs_of(engine)->ask_ms = 0;
    if (rows_each(engine->store, ROW_RANGE(ROW_LATE_ASK), ask_advance, &walk) != OK)
        late_epochs_of(engine)->ask_ms = now_ms + AGAIN_MS;
    if (store_batch_bytes(walk.batch) > 0)
        store_commit(engine->store, walk.batch, 0);
    else
        store_batch_free(walk.batch);
}

/* --- receiving --- */

void late_epochs_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t epoch,
                      const uint8_t secret[static EPOCH_SECRET_BYTES]) {
    rows_put(batch, ROW_KEY(ROW_LATE_GIVEN, node_id, epoch), bytes_of(secret, EPOCH_SECRET_BYTES));
    late_epochs_of(engine)->taken_ms = 1;
}

void late_epochs_taken(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct late_given late_given;
    if (!late_given_read(&late_given, seen->item->text)) return;
    gossip_direct_again(engine->gossip, seen->node_id); /* it serves a restored node only from now on */
    for (size_t at = 0; at + LATE_SECRET_BYTES <= late_given.epochs.size; at += LATE_SECRET_BYTES)
        late_epochs_keep(engine, batch, seen->node_id, get_be64(late_given.epochs.data + at), late_given.epochs.data + at + 8);
}

void late_epochs_work(struct engine *engine) {
    struct late_epochs *late_epochs = late_epochs_of(engine);
    uint64_t now_ms = engine_monotonic_ms(engine);
    if (late_epochs->due_ms != 0 && now_ms >= late_epochs->due_ms) {
        late_epochs->due_ms = 0;
        store_wait(engine->store);
        if (rows_each(engine->store, ROW_RANGE(ROW_LATE_OWED), debt_pay, engine) != OK) late_epochs->due_ms = now_ms + AGAIN_MS;
    }
    if (late_epochs->ask_ms != 0 && now_ms >= late_epochs->ask_ms) authors_ask(engine, now_ms);
}

enum err late_epochs_load(struct engine *engine) {
    struct late_epochs *late_epochs = late_epochs_of(engine);
    bool owed = false, asks = false, given = false;
    enum err err = rows_any(engine->store, ROW_RANGE(ROW_LATE_OWED), &owed);
    if (err == OK) err = rows_any(engine->store, ROW_RANGE(ROW_LATE_ASK), &asks);
    if (err == OK) err = rows_any(engine->store, ROW_RANGE(ROW_LATE_GIVEN), &given);
    if (owed) late_epochs->due_ms = 1;
    if (asks) late_epochs->ask_ms = 1;
    if (given) late_epochs->taken_ms = 1;
    return err;
}
