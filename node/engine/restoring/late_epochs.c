#include "node/engine/restoring/late_epochs.h"

#include "crypto/secret.h"
#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/restoring/gaps.h"
#include "node/engine/ownlog/prekeys.h"
#include "node/engine/ownlog/say.h"
#include "gossip/core/author.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/delivery/makeup.h"
#include "node/store/keys.h"
#include "node/engine/ownlog/slots.h"
#include "node/engine/policy/preshared_keys.h"
#include "node/engine/policy/sealing.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* if another node's prekey arrives this long after it was made, our epochs probably reach that node late too, when it may have
   deleted the prekeys that open them (after seven days) */
#define LATE_MS (5 * DAY_MS)
/* delay before epoch secrets are sent, so that the rest of a log can arrive first */
#define SOON_MS  10000
#define AGAIN_MS 60000

SCHEMA(late_ask, IS(1), UINT(since_ms));
SCHEMA(late_given, IS(1), BIN(epochs, LATE_SECRET_BYTES, (uint64_t)LATE_SECRET_BYTES *LATE_SECRETS_MAX));

static void name_of(char out[static STORE_META_KEY_BYTES_MAX + 1], const char *prefix, const uint8_t *node_id) {
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    snprintf(out, STORE_META_KEY_BYTES_MAX + 1, "%s%s", prefix, hex);
}

/* --- sending --- */

/* The times of a row: since when the node gets secrets; since when it gets copies as a restored node, and because it has asked.
   A row may end early. The last two are then 0, which means no copies. */
enum { SECRETS, RESTORED, ASKED, TIMES };

static void times_read(uint64_t out[static TIMES], struct bytes value) {
    for (size_t i = 0; i < TIMES; i++) out[i] = value.size >= 8 * (i + 1) ? get_be64(value.data + 8 * i) : 0;
}

static void times_owe(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const uint64_t more[static TIMES]) {
    char name[STORE_META_KEY_BYTES_MAX + 1];
    struct buf held = {0};
    uint64_t times[TIMES] = {more[SECRETS]};
    name_of(name, META_LATE_OWED, node_id);
    if (store_meta(engine->store, name, &held) == OK) times_read(times, bytes_of_buf(&held));
    buf_free(&held);
    if (more[SECRETS] < times[SECRETS]) times[SECRETS] = more[SECRETS];
    for (size_t i = RESTORED; i < TIMES; i++)
        if (more[i] != 0 && (times[i] == 0 || more[i] < times[i])) times[i] = more[i];
    meta_numbers_put(batch, name, times, TIMES);
    /* A restored node is served at once: from now on this agency's other nodes count on it, also if this one is lost. */
    late_epochs_of(engine)->due_ms = engine_monotonic_ms(engine) + (more[RESTORED] != 0 ? 1 : SOON_MS);
}

void late_epochs_owe(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                     uint64_t since_ms, uint64_t copies_ms) {
    times_owe(engine, batch, node_id, (uint64_t[TIMES]){[SECRETS] = since_ms, [RESTORED] = copies_ms});
}

void late_epochs_prekey(struct engine *engine, struct store_batch *batch, const struct entry *entry) {
    struct prekey prekey, before = {0};
    char name[STORE_META_KEY_BYTES_MAX + 1];
    struct buf held = {0};
    if (prekey_read(&prekey, entry->body) != OK || memcmp(entry->node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    if (engine_wall_ms(engine) < prekey.created_ms + LATE_MS) return;
    /* Another node's new prekey has arrived late, so that node is sent our epoch secrets again. Look up its previous prekey: our
       epochs from before that key was made reached the node in time, and are left out. */
    name_of(name, META_PREKEY, entry->node_id);
    if (store_meta(engine->store, name, &held) != OK || prekey_read(&before, bytes_of_buf(&held)) != OK) before.created_ms = 0;
    buf_free(&held);
    if (before.created_ms < prekey.created_ms) late_epochs_owe(engine, batch, entry->node_id, before.created_ms, 0);
}

void late_epochs_asked(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct late_ask ask;
    if (!late_ask_read(&ask, seen->item->text) || memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    times_owe(engine, batch, seen->node_id, (uint64_t[TIMES]){[SECRETS] = ask.since_ms, [ASKED] = ask.since_ms});
    if (ask.since_ms == 0) lost_epochs_pinned(engine); /* that node has just pinned this agency */
}

static enum err given_text(struct buf *out, const struct giving *giving) {
    const struct late_given late_given = {bytes_of_buf(&giving->epochs)};
    struct lost_given back = {.epochs = late_given.epochs};
    if (!giving->author) return late_given_write(out, &late_given);
    memcpy(back.node_id, giving->author, NODE_ID_BYTES);
    return lost_given_write(out, &back);
}

/* Sets *needs to the kinds of keys (ML-KEM, pre-shared) that must protect the epoch secrets that are being sent to a node: the same
   kinds that protected those epochs. ERR_BUSY: the recipient has not published such keys yet. */
static enum err giving_check(const struct giving *giving, struct gossip_log_view *log, unsigned *needs) {
    struct engine *engine = giving->engine;
    const struct agency *agency =
        gossip_log_find(engine->gossip, giving->node_id, log) ? engine_agency(engine, log->agency_id) : NULL;
    const struct agency_node *node = agency ? agency_node_find(agency, giving->node_id) : NULL;
    if (!node || node->revoked) return ERR_NOT_FOUND;
    *needs = giving->strength & sealing_expected(engine, agency->id);
    /* If a pre-shared key is required or set for the recipient's agency, the epoch secrets wait for that key even when none of its
       nodes has yet proved to have it, as after the key was replaced. */
    const bool partner = memcmp(agency->id, engine->agency_id, AGENCY_ID_BYTES) != 0;
    if (sealing_needs_key(engine, agency->id) || (partner && !giving->author && preshared_with(engine, agency->id)))
        *needs = giving->strength;
    return strength_covers(sealing_node(engine, agency->id, node->id), *needs) ? OK : ERR_BUSY;
}

/* If the secret of one of this node's epochs is sent under weaker keys than the epoch was sealed with, lowers the epoch's recorded
   strength to that of those keys. */
static void strengths_lower(const struct giving *giving, unsigned needs) {
    for (size_t at = 0; !giving->author && at < giving->epochs.size; at += LATE_SECRET_BYTES) {
        const uint64_t epoch = get_be64(giving->epochs.data + at);
        const unsigned strength = slots_of_epoch(giving->engine, epoch);
        if (!strength_covers(needs, strength)) slots_keep(giving->batch, epoch, strength & needs);
    }
}

static void giving_send(struct giving *giving) {
    struct buf text = {0};
    struct gossip_log_view log = {0};
    unsigned needs = STRENGTH_X25519;
    if (giving->epochs.size == 0 || giving->err != OK) return;
    giving->err = giving_check(giving, &log, &needs);
    if (giving->err == OK) giving->err = given_text(&text, giving);
    const struct statement statement = {.type = giving->author ? LOST_GIVEN_TYPE : LATE_GIVEN_TYPE,
                                        .text = bytes_of_buf(&text),
                                        .agencies = log.agency_id,
                                        .agency_count = memcmp(log.agency_id, giving->engine->agency_id, AGENCY_ID_BYTES) != 0,
                                        .tlp = TLP_AMBER_STRICT,
                                        .carriage = CARRIAGE_DIRECT,
                                        .over_link = true,
                                        .node_id = giving->node_id,
                                        .needs = needs};
    if (giving->err == OK) giving->err = statement_publish(giving->engine, giving->batch, &statement);
    if (giving->err == OK) strengths_lower(giving, needs);
    if (text.size > 0) secret_wipe(text.data, text.size);
    buf_free(&text);
    secret_wipe(giving->epochs.data, giving->epochs.size);
    buf_clear(&giving->epochs);
}

void giving_put(struct giving *giving, uint64_t epoch, const uint8_t secret[static EPOCH_SECRET_BYTES]) {
    buf_put_u64(&giving->epochs, epoch);
    buf_put_raw(&giving->epochs, secret, EPOCH_SECRET_BYTES);
    /* We cannot know which keys (ML-KEM, pre-shared) protect another node's epoch, so assume all of them. */
    giving->strength |= giving->author ? STRENGTH_ALL : slots_of_epoch(giving->engine, epoch);
    if (giving->epochs.size == (size_t)LATE_SECRET_BYTES * LATE_SECRETS_MAX) giving_send(giving);
}

void giving_epochs(struct giving *giving, const uint8_t author[static NODE_ID_BYTES], store_visit_meta *visit, void *context) {
    char name[STORE_META_KEY_BYTES_MAX + 1];
    name_of(name, META_EPOCH, author);
    enum err err = store_meta_each(giving->engine->store, name, visit, context);
    if (giving->err == OK) giving->err = err;
    giving_send(giving);
}

bool giving_end(struct giving *giving, const char *row) {
    bool done = giving->err == OK || giving->err == ERR_NOT_FOUND;
    if (giving->epochs.size > 0) secret_wipe(giving->epochs.data, giving->epochs.size);
    buf_free(&giving->epochs);
    if (!done) {
        store_batch_free(giving->batch);
        return false;
    }
    store_batch_meta_delete(giving->batch, row);
    store_commit(giving->engine->store, giving->batch, 0);
    return true;
}

static bool reads(struct engine *engine, uint64_t epoch, const uint8_t *node_id) {
    char name[STORE_META_KEY_BYTES_MAX + 1];
    struct buf readers = {0};
    snprintf(name, sizeof name, META_AUDIENCE "%016llx", (unsigned long long)epoch);
    bool found = false;
    if (store_meta(engine->store, name, &readers) == OK)
        for (size_t at = 0; at + NODE_ID_BYTES <= readers.size; at += NODE_ID_BYTES)
            found = found || memcmp(readers.data + at, node_id, NODE_ID_BYTES) == 0;
    buf_free(&readers);
    return found;
}

struct owing {
    struct giving giving;
    uint64_t since_ms;
};

static bool own_epoch(void *context, const char *key, struct bytes value) {
    struct owing *owing = context;
    struct giving *giving = &owing->giving;
    struct entry entry;
    struct buf bytes = {0};
    bool verified;
    const uint64_t seq = strtoull(key + strlen(key) - 16, NULL, 16);
    uint8_t secret[EPOCH_SECRET_BYTES];
    const bool held = epochs_row_secret(value) != NULL;
    /* copy the secret, because the next read from the store may overwrite `value` */
    if (held) memcpy(secret, epochs_row_secret(value), sizeof secret);
    bool given = held && store_entry(giving->engine->store, giving->engine->node_id, seq, &bytes, &verified) == OK &&
                 entry_parse(&entry, bytes_of_buf(&bytes)) == OK && entry.time_ms >= owing->since_ms &&
                 reads(giving->engine, seq, giving->node_id);
    buf_free(&bytes);
    if (given) giving_put(giving, seq, secret);
    secret_wipe(secret, sizeof secret);
    return giving->err == OK;
}

static bool owed_one(void *context, const char *key, struct bytes value) {
    struct engine *engine = context;
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t times[TIMES];
    times_read(times, value);
    struct owing owing = {.giving = {.engine = engine, .node_id = node_id}, .since_ms = times[SECRETS]};
    struct gossip_log_view log;
    if (!hex_decode(node_id, sizeof node_id, bytes_of_text(key + strlen(META_LATE_OWED)))) return true;
    /* Copies are owed only once, so they wait while the node's agency is not pinned. */
    if ((times[RESTORED] != 0 || times[ASKED] != 0) && !gossip_log_find(engine->gossip, node_id, &log)) return true;
    if (!(owing.giving.batch = store_batch_new(engine->store))) return true;
    giving_epochs(&owing.giving, engine->node_id, own_epoch, &owing);
    if (owing.giving.err == OK && times[ASKED] != 0)
        owing.giving.err = makeup_asked(engine, owing.giving.batch, log.agency_id, node_id, times[ASKED]);
    if (owing.giving.err == OK && times[RESTORED] != 0) gaps_copy(engine, owing.giving.batch, node_id, times[RESTORED]);
    if (!giving_end(&owing.giving, key)) late_epochs_of(engine)->due_ms = engine_monotonic_ms(engine) + AGAIN_MS;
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

struct asking {
    struct engine *engine;
    struct store_batch *batch;
    uint8_t node_id[NODE_ID_BYTES]; /* the author that was asked last */
    enum err err;                   /* of that request */
};

static bool row_reopen(void *context, const char *key, struct bytes value) {
    const struct asking *asking = context;
    if (value.size >= 8) store_batch_meta(asking->batch, key, bytes_of(value.data, 8));
    ask_soon(asking->engine);
    return true;
}

void late_epochs_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    lost_epochs_pinned(engine);
    if (!agency || !may_have_missed(engine, agency)) return;
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = batch ? OK : ERR_MEMORY;
    for (const struct agency_node *node = agency->nodes; err == OK && node < agency->nodes + agency->node_count; node++) {
        char rows[STORE_META_KEY_BYTES_MAX + 1];
        name_of(rows, META_LATE_ASK, node->id);
        err = store_meta_each(engine->store, rows, row_reopen, &(struct asking){.engine = engine, .batch = batch});
        if (err != OK || node->revoked) continue;
        late_epochs_owe(engine, batch, node->id, 0, 0);
        err = node_ask(engine, batch, agency_id, node->id, 0);
    }
    if (batch) store_commit(engine->store, batch, 0);
    if (err != OK)
        engine_notice(engine, "cannot ask %s for the epochs that it sealed to this node earlier: %s",
                      engine_agency_name(engine, agency_id), err_text(err));
}

void late_epochs_ask(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                     uint64_t since_ms) {
    char node[STORE_META_KEY_BYTES_MAX + 1];
    char name[STORE_META_KEY_BYTES_MAX + 18];
    name_of(node, META_LATE_ASK, node_id);
    snprintf(name, sizeof name, "%s/%016llx", node, (unsigned long long)since_ms);
    meta_numbers_put(batch, name, &since_ms, 1);
    ask_soon(engine);
}

void late_epochs_tried(struct engine *engine, const struct epoch *epoch) {
    if (epoch->state != EPOCH_NOT_OURS || epoch->missed_ms == 0 || memcmp(epoch->node_id, engine->node_id, NODE_ID_BYTES) == 0)
        return;
    struct store_batch *batch = store_batch_new(engine->store);
    if (!batch) {
        engine_fail(engine, "out of memory for an epoch that did not open");
        return;
    }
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
    char node[STORE_META_KEY_BYTES_MAX + 1];
    char name[STORE_META_KEY_BYTES_MAX + 18];
    struct buf secret = {0};
    if (gone_ms < LATE_MS || entry->time_ms >= gone_ms - LATE_MS || memcmp(entry->node_id, engine->node_id, NODE_ID_BYTES) == 0)
        return;
    /* Before asking the author for this epoch's secret, check whether the answer to an earlier request has already brought it. */
    name_of(node, META_LATE_GIVEN, entry->node_id);
    snprintf(name, sizeof name, "%s/%016llx", node, (unsigned long long)entry->seq);
    const bool given = store_meta(engine->store, name, &secret) == OK;
    if (secret.size > 0) secret_wipe(secret.data, secret.size);
    buf_free(&secret);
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
static bool late_one(void *context, const char *key, struct bytes value) {
    struct asking *asking = context;
    struct engine *engine = asking->engine;
    struct gossip_log_view log;
    uint8_t node_id[NODE_ID_BYTES];
    char row[STORE_META_KEY_BYTES_MAX + 1];
    const char *hex = key + strlen(META_LATE_ASK);
    if (value.size < 8 || strlen(hex) < 2 * NODE_ID_BYTES || !hex_decode(node_id, sizeof node_id, bytes_of(hex, 2 * NODE_ID_BYTES)))
        return true;
    const struct agency *agency = gossip_log_find(engine->gossip, node_id, &log) ? engine_agency(engine, log.agency_id) : NULL;
    const uint64_t since_ms = get_be64(value.data);
    const bool asked = value.size > 8;
    snprintf(row, sizeof row, "%s", key);
    if (!agency && asked) meta_numbers_put(asking->batch, row, &since_ms, 1);
    if (!agency) return true;
    if (!asked && memcmp(node_id, asking->node_id, NODE_ID_BYTES) != 0) {
        memcpy(asking->node_id, node_id, NODE_ID_BYTES);
        asking->err = author_ask(engine, asking->batch, agency, node_id, since_ms);
    }
    if (!asked && asking->err == OK) meta_numbers_put(asking->batch, row, (uint64_t[]){since_ms, 1}, 2);
    if (asked && !any_queued(engine, agency))
        store_batch_meta_delete(asking->batch, row);
    else
        ask_soon(engine);
    return true;
}

static void authors_ask(struct engine *engine, uint64_t now_ms) {
    store_wait(engine->store);
    struct asking asking = {.engine = engine, .batch = store_batch_new(engine->store)};
    late_epochs_of(engine)->ask_ms = 0;
    if (!asking.batch || store_meta_each(engine->store, META_LATE_ASK, late_one, &asking) != OK)
        late_epochs_of(engine)->ask_ms = now_ms + AGAIN_MS;
    if (asking.batch && store_batch_bytes(asking.batch) > 0)
        store_commit(engine->store, asking.batch, 0);
    else if (asking.batch)
        store_batch_free(asking.batch);
}

/* --- receiving --- */

void late_epochs_keep(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t epoch,
                      const uint8_t secret[static EPOCH_SECRET_BYTES]) {
    char node[STORE_META_KEY_BYTES_MAX + 1], name[STORE_META_KEY_BYTES_MAX + 18];
    name_of(node, META_LATE_GIVEN, node_id);
    snprintf(name, sizeof name, "%s/%016llx", node, (unsigned long long)epoch);
    store_batch_meta(batch, name, bytes_of(secret, EPOCH_SECRET_BYTES));
    late_epochs_of(engine)->taken_ms = 1;
}

void late_epochs_taken(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct late_given late_given;
    if (!late_given_read(&late_given, seen->item->text)) return;
    gaps_given(engine, batch, seen->node_id);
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
        if (store_meta_each(engine->store, META_LATE_OWED, owed_one, engine) != OK) late_epochs->due_ms = now_ms + AGAIN_MS;
    }
    if (late_epochs->ask_ms != 0 && now_ms >= late_epochs->ask_ms) authors_ask(engine, now_ms);
}

static bool any(void *context, const char *key, struct bytes value) {
    (void)key;
    (void)value;
    *(uint64_t *)context = 1;
    return false;
}

enum err late_epochs_load(struct engine *engine) {
    enum err err = store_meta_each(engine->store, META_LATE_OWED, any, &late_epochs_of(engine)->due_ms);
    if (err == OK) err = store_meta_each(engine->store, META_LATE_ASK, any, &late_epochs_of(engine)->ask_ms);
    return err == OK ? store_meta_each(engine->store, META_LATE_GIVEN, any, &late_epochs_of(engine)->taken_ms) : err;
}
