#include "node/engine/base/ownlog/preshared.h"

#include "crypto/secret.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/identity/agency_secret.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* number of bytes of an agency's id that go into the store key under which its pre-shared key is kept */
#define KEYS_MAX (PRESHARED_MAX + 1) /* one key per partner, plus the secret that this agency's own nodes share */
#define KEYS_ALL (PRESHARED_BYTES * (1 + PRESHARED_FORMER))

/* --- other nodes' proofs that they hold a pre-shared key --- */

/* Returns the type of the statements that announce a pre-shared key to this agency: one type for this node's own agency, another
   for partners. */
static const char *type_with(const struct engine *engine, const uint8_t *agency_id) {
    return agency_is_own(engine, agency_id) ? PRESHARED_OWN_TYPE : PRESHARED_TYPE;
}

static struct preshared_told *told_get(struct engine *engine, const uint8_t *node_id) {
    struct preshared *preshared = preshared_of(engine);
    struct preshared_told *told = preshared_told_by(engine, node_id);
    if (told || preshared->told_count == PRESHARED_TOLD) return told;
    if (preshared->told_count % 64 == 0) {
        struct preshared_told *grown = realloc(preshared->told, (preshared->told_count + 64) * sizeof *grown);
        if (!grown) return NULL;
        preshared->told = grown;
    }
    told = &preshared->told[preshared->told_count++];
    memcpy(told->node_id, node_id, NODE_ID_BYTES);
    return told;
}

/* Tells all nodes of that agency whether this node holds a pre-shared key for it. With a null batch the message is committed at
   once. */
static enum err proof_say(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, bool asks) {
    uint8_t proof[HASH_BYTES];
    const uint8_t *key = preshared_with(engine, agency_id);
    if (key) pair_proof(proof, key, engine->agency_id, engine->node_id, agency_id);
    const struct preshared_word word = {bytes_of(proof, key ? sizeof proof : 0), asks};
    const struct statement statement = {.type = type_with(engine, agency_id),
                                        .schema = preshared_word_schema(),
                                        .record = &word,
                                        .agencies = agency_id,
                                        .agency_count = !agency_is_own(engine, agency_id),
                                        .tlp = TLP_AMBER,
                                        .carriage = CARRIAGE_RELAY};
    return statement_publish(engine, batch, &statement);
}

void preshared_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct preshared_word word;
    if (memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    /* ignore the statement if its type shows that it is about a pre-shared key that the sender has with some other agency, not with
       this one */
    if (!bytes_equal_text(seen->item->type, type_with(engine, seen->agency_id))) return;
    if (!preshared_word_read(&word, seen->item->text) || (word.proof.size != 0 && word.proof.size != HASH_BYTES)) {
        engine->counters.blocks_bad++;
        return;
    }
    struct preshared_told *told = told_get(engine, seen->node_id);
    /* There is no room to record that the sending node holds the pre-shared key, so this node goes on encrypting for that node
       without the key. */
    if (!told) return;
    memcpy(told->agency_id, seen->agency_id, AGENCY_ID_BYTES);
    memset(told->proof, 0, sizeof told->proof);
    if (word.proof.size > 0) memcpy(told->proof, word.proof.data, sizeof told->proof);
    engine->facts_changes++;
    rows_put(batch, ROW_KEY(ROW_PRESHARED_PROOF, seen->node_id),
             bytes_of(told->agency_id, sizeof told->agency_id + sizeof told->proof));
    if (word.asks && proof_say(engine, batch, seen->agency_id, false) != OK)
        engine_notice(engine, "%s could not be notified whether this node holds the pre-shared key",
                      engine_agency_name(engine, seen->agency_id));
}

/* --- keys for decrypting epochs --- */

void preshared_give(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct buf *out) {
    const struct preshared_key *key = preshared_find(engine, agency_id);
    const size_t at = out->size;
    buf_put_u8(out, 0);
    for (size_t i = 0; key && i <= PRESHARED_FORMER; i++) {
        if (sodium_is_zero(key->keys[i], PRESHARED_BYTES)) continue;
        buf_put_raw(out, key->keys[i], PRESHARED_BYTES);
        if (!out->failed) out->data[at]++;
    }
}

/* --- this node's keys --- */

static void key_keep(struct store_batch *batch, const struct preshared_key *key) {
    uint8_t value[sizeof *key];
    memcpy(value, key, sizeof value);
    rows_put(batch, ROW_KEY(ROW_PRESHARED, key->agency_id), bytes_of(value, sizeof value));
    secret_wipe(value, sizeof value);
}

static struct preshared_key *key_add(struct preshared *preshared, const uint8_t *agency_id) {
    struct preshared_key *key = &preshared->keys[preshared->count++];
    *key = (struct preshared_key){0};
    memcpy(key->agency_id, agency_id, AGENCY_ID_BYTES);
    return key;
}

/* Makes `wanted` the current pre-shared key, and keeps the old one among the former keys, which open data still in transit. Setting
   the current key again pushes no former key out. */
static void key_replace(struct preshared_key *key, struct bytes wanted) {
    const bool same = wanted.size > 0 && sodium_memcmp(key->keys[0], wanted.data, PRESHARED_BYTES) == 0;
    if (!same && !sodium_is_zero(key->keys[0], PRESHARED_BYTES)) memmove(key->keys[1], key->keys[0], KEYS_ALL - PRESHARED_BYTES);
    memset(key->keys[0], 0, PRESHARED_BYTES);
    if (wanted.size > 0) memcpy(key->keys[0], wanted.data, PRESHARED_BYTES);
}

enum err preshared_set(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes wanted) {
    struct preshared *preshared = preshared_of(engine);
    struct preshared_key *key = preshared_find(engine, agency_id), before;
    if (!key && wanted.size == 0) return ERR_NOT_FOUND;
    if (agency_is_own(engine, agency_id) && wanted.size == 0) return ERR_DENIED;
    if (!key && preshared->count == KEYS_MAX) return ERR_FULL;
    struct store_batch *batch = store_batch_new(engine->store);
    if (!key) key = key_add(preshared, agency_id);
    before = *key;
    key_replace(key, wanted);
    memcpy(key->told_as, engine->node_id, NODE_ID_BYTES);
    key_keep(batch, key);
    enum err err = proof_say(engine, batch, agency_id, true);
    if (err == OK && agency_is_own(engine, agency_id)) err = agency_secret_replace(engine->settings.dir, key->keys[0]);
    if (err == OK)
        store_commit(engine->store, batch, 0);
    else {
        store_batch_free(batch);
        *key = before;
    }
    engine->facts_changes++;
    secret_wipe(&before, sizeof before);
    return err;
}

/* Does the agency have a node, other than this one, that we could tell about a pre-shared key? */
static bool has_listener(const struct engine *engine, const uint8_t *agency_id) {
    const struct agency *agency = engine_agency(engine, agency_id);
    return agency && (!agency_is_own(engine, agency_id) || agency->node_count > 1);
}

void preshared_work(struct engine *engine) {
    struct preshared *preshared = preshared_of(engine);
    if (!preshared->due) return;
    preshared->due = false;
    for (size_t i = 0; i < preshared->count; i++) {
        struct preshared_key *key = &preshared->keys[i];
        if (memcmp(key->told_as, engine->node_id, NODE_ID_BYTES) == 0 || !has_listener(engine, key->agency_id)) continue;
        struct store_batch *batch = store_batch_new(engine->store);
        memcpy(key->told_as, engine->node_id, NODE_ID_BYTES);
        key_keep(batch, key);
        if (proof_say(engine, batch, key->agency_id, true) == OK)
            store_commit(engine->store, batch, 0);
        else
            store_batch_free(batch);
    }
}

/* --- startup and shutdown --- */

static bool key_load(void *context, const struct stored_row *row) {
    struct preshared *preshared = preshared_of(context);
    if (preshared->count == KEYS_MAX) return false;
    if (row->value.size == sizeof *preshared->keys) memcpy(&preshared->keys[preshared->count++], row->value.data, row->value.size);
    return true;
}

static bool told_load(void *context, const struct stored_row *row) {
    if (row->value.size != AGENCY_ID_BYTES + HASH_BYTES) return true;
    struct preshared_told *told = told_get(context, row->id);
    if (!told) return false;
    memcpy(told->agency_id, row->value.data, AGENCY_ID_BYTES);
    memcpy(told->proof, row->value.data + AGENCY_ID_BYTES, HASH_BYTES);
    return true;
}

/* Loads the pre-shared key that this agency's nodes use among themselves. The current key is taken from its file in the node's
   directory, because that file outlives the store. The former keys come from the store. */
static enum err agency_secret_load(struct engine *engine) {
    struct preshared_key *key = preshared_find(engine, engine->agency_id);
    uint8_t secret[PRESHARED_BYTES];
    if (key)
        memcpy(secret, key->keys[0], sizeof secret);
    else if (preshared_of(engine)->count < KEYS_MAX)
        random_bytes(&engine->random, secret, sizeof secret);
    else
        return ERR_FULL;
    enum err err = agency_secret_get(secret, engine->settings.dir);
    if (err != OK)
        engine_notice(engine, AGENCY_SECRET_FILE " cannot be used (%s): copy it from a backup or another node, or remove it",
                      err_text(err));
    const bool changed = !key || sodium_memcmp(key->keys[0], secret, sizeof secret) != 0;
    if (changed) {
        struct store_batch *batch = store_batch_new(engine->store);
        if (!key) key = key_add(preshared_of(engine), engine->agency_id);
        key_replace(key, bytes_of(secret, sizeof secret));
        memset(key->told_as, 0, sizeof key->told_as);
        key_keep(batch, key);
        store_commit(engine->store, batch, 0);
    }
    secret_wipe(secret, sizeof secret);
    return OK;
}

enum err preshared_load(struct engine *engine) {
    struct preshared *preshared = preshared_of(engine);
    preshared->keys = secret_new(KEYS_MAX * sizeof *preshared->keys);
    if (!preshared->keys) return ERR_MEMORY;
    preshared->due = true;
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_PRESHARED), key_load, engine);
    if (err == OK) err = agency_secret_load(engine);
    return err == OK ? rows_each(engine->store, ROW_RANGE(ROW_PRESHARED_PROOF), told_load, engine) : err;
}

void preshared_free(struct engine *engine) {
    secret_free(preshared_of(engine)->keys);
    free(preshared_of(engine)->told);
    *preshared_of(engine) = (struct preshared){0};
}
