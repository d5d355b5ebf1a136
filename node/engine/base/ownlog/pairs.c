#include "node/engine/base/ownlog/pairs.h"

#include "crypto/pair.h"
#include "crypto/secret.h"
#include "crypto/units.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/pair_texts.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/sealing.h"

#include <stdlib.h>
#include <string.h>

#define SECRET_BYTES (4 + 32 + NODE_ID_BYTES)
/* index of the row with the ML-KEM secret that this node uses to seal to itself; never stored, because the key process derives it
   from the node's key */
#define OWN_ROW 0

/* --- secrets shared with recipient nodes --- */

static struct pair_row *row_find(const struct pairs *pairs, const uint8_t *node_id) {
    for (size_t i = 0; i < pairs->count; i++)
        if (memcmp(pairs->rows[i].node_id, node_id, NODE_ID_BYTES) == 0) return &pairs->rows[i];
    return NULL;
}

static struct pair_row *row_get(struct pairs *pairs, const uint8_t *node_id) {
    struct pair_row *row = row_find(pairs, node_id);
    if (row || pairs->count == PAIRS_MAX) return row;
    row = &pairs->rows[pairs->count++];
    memcpy(row->node_id, node_id, NODE_ID_BYTES);
    return row;
}

/* Loads one stored ML-KEM secret that this node shares with a recipient. Ignores a secret that was shared while this node had
   another key and id, because recipients look for the ciphertexts only in the log of the current key. */
static bool row_load(void *context, const struct stored_row *stored) {
    struct engine *engine = context;
    const bool expires = stored->value.size == SECRET_BYTES + 1;
    bool good =
        (expires || stored->value.size == SECRET_BYTES) && memcmp(stored->value.data + 4 + 32, engine->node_id, NODE_ID_BYTES) == 0;
    struct pair_row *row = good ? row_get(pairs_of(engine), stored->id) : NULL;
    if (!row) return true;
    row->prekey_id = get_be32(stored->value.data);
    memcpy(row->secret, stored->value.data + 4, sizeof row->secret);
    row->expires = expires;
    return true;
}

static void key_note(struct engine *engine, const uint8_t *node_id, uint32_t prekey_id) {
    size_t at = 0;
    while (at < kem_keys_of(engine)->count && memcmp(kem_keys_of(engine)->list[at].node_id, node_id, NODE_ID_BYTES) != 0) at++;
    struct pair_key *grown = array_room(kem_keys_of(engine)->list, at, &kem_keys_of(engine)->capacity, sizeof *grown);
    if (!grown) {
        engine_fail(engine, "out of memory for partners' ML-KEM keys");
        return;
    }
    kem_keys_of(engine)->list = grown;
    kem_keys_of(engine)->count += at == kem_keys_of(engine)->count;
    memcpy(kem_keys_of(engine)->list[at].node_id, node_id, NODE_ID_BYTES);
    kem_keys_of(engine)->list[at].prekey_id = prekey_id;
    kem_keys_of(engine)->list[at].replaced = false;
    engine->facts_changes++;
}

static bool key_load(void *context, const struct stored_row *row) {
    if (row->value.size == 4 + MLKEM_PUBLIC_BYTES) key_note(context, row->id, get_be32(row->value.data));
    return true;
}

/* Reads the ML-KEM public key that the recipient node published for its key reader->prekey_id. */
static bool kem_key(struct engine *engine, const struct epoch_reader *reader, struct buf *out) {
    buf_clear(out);
    return rows_get_or_halt(engine, ROW_KEY(ROW_KEM_KEY, reader->node_id), out) && out->size == 4 + MLKEM_PUBLIC_BYTES &&
           get_be32(out->data) == reader->prekey_id;
}

static struct pair_key *key_find(const struct engine *engine, const uint8_t *node_id) {
    for (size_t i = 0; i < kem_keys_of(engine)->count; i++)
        if (memcmp(kem_keys_of(engine)->list[i].node_id, node_id, NODE_ID_BYTES) == 0) return &kem_keys_of(engine)->list[i];
    return NULL;
}

void pairs_prekey_entry(struct engine *engine, const struct entry *entry) {
    struct pair_key *known = key_find(engine, entry->node_id);
    struct prekey before;
    SCOPED struct buf body = {0};
    if (known && rows_get_or_halt(engine, ROW_KEY(ROW_PREKEY, entry->node_id), &body) &&
        prekey_read(&before, bytes_of_buf(&body)) == OK && before.id == known->prekey_id) {
        memcpy(known->prekey_public, before.public_key, PREKEY_PUBLIC_BYTES);
        known->replaced = true;
    }
}

void pairs_prekey_before(struct engine *engine, struct epoch_reader *reader) {
    const struct pair_key *known = key_find(engine, reader->node_id);
    const struct prekey *newest = gossip_prekey(engine->gossip, reader->node_id);
    if (!known || !known->replaced || !newest || newest->id != known->prekey_id + 1) return;
    /* the previous prekey is used for at most a day, long before its node deletes it */
    if (engine_wall_ms(engine) > newest->created_ms + DAY_MS) return;
    reader->prekey_id = known->prekey_id;
    memcpy(reader->prekey_public, known->prekey_public, PREKEY_PUBLIC_BYTES);
}

bool pairs_fill(const struct engine *engine, struct epoch_reader *reader) {
    const struct pair_row *row = row_find(pairs_of(engine), reader->node_id);
    const bool shared = row && row->prekey_id == reader->prekey_id;
    memset(reader->pair_secret, 0, sizeof reader->pair_secret); /* clear any secret left from an earlier use of `reader` */
    if (shared) memcpy(reader->pair_secret, row->secret, sizeof reader->pair_secret);
    return shared;
}

/* Should a new ML-KEM secret be shared with this recipient? `reserved`: the number of secrets that are about to be added to the
   table, and so count towards its limit. */
static bool needs_new_secret(const struct engine *engine, const struct epoch_reader *reader, enum pairs_form form,
                             size_t reserved) {
    const struct pair_row *row = row_find(pairs_of(engine), reader->node_id);
    const bool serves = row && (!row->expires || form == PAIRS_IN_PAYLOAD);
    if (row ? serves && row->prekey_id == reader->prekey_id : pairs_of(engine)->count + reserved >= PAIRS_MAX) return false;
    return row != &pairs_of(engine)->rows[OWN_ROW] && sealing_kem_known(engine, reader->node_id, reader->prekey_id);
}

bool pairs_due(const struct engine *engine, const struct audience *audience, enum pairs_form preferred) {
    for (size_t i = 0; i < audience->count; i++)
        if (needs_new_secret(engine, &audience->readers[i], preferred, 0)) return true;
    return false;
}

/* Reads a recipient's ML-KEM public key from the store; if the key is not on disk yet, first waits for pending writes. */
static bool announced_key(struct engine *engine, const struct epoch_reader *reader, struct buf *out) {
    if (kem_key(engine, reader, out)) return true;
    store_wait(engine->store);
    return kem_key(engine, reader, out);
}

enum err pairs_share(struct engine *engine, struct audience *audience, enum pairs_form preferred, struct shared_pairs *out) {
    static struct buf keys[PAIR_TEXTS_MAX];
    struct pairs *pairs = pairs_of(engine);
    struct pair fresh[PAIR_TEXTS_MAX];
    struct epoch_author self;
    size_t count = 0;
    for (size_t i = 0; i < audience->count && count < PAIR_TEXTS_MAX; i++) {
        struct epoch_reader *reader = &audience->readers[i];
        if (!needs_new_secret(engine, reader, preferred, count)) continue;
        const enum pairs_form form = node_is_basic(engine, reader->node_id) ? PAIRS_IN_ENTRY : preferred;
        if ((count > 0 && form != out->form) || !announced_key(engine, reader, &keys[count])) continue;
        out->form = form;
        fresh[count] = (struct pair){reader, keys[count].data + 4};
        count++;
    }
    memcpy(self.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    memcpy(self.node_id, engine->node_id, NODE_ID_BYTES);
    enum err err = count > 0 ? pair_seal(&out->texts, &self, fresh, count, &engine->random) : OK;
    for (size_t i = 0; i < count; i++) {
        struct pair_row *row = err == OK ? row_get(pairs, fresh[i].reader->node_id) : NULL;
        buf_free(&keys[i]);
        if (!row) continue;
        row->prekey_id = fresh[i].reader->prekey_id;
        memcpy(row->secret, fresh[i].reader->pair_secret, sizeof row->secret);
        row->expires = out->form == PAIRS_IN_PAYLOAD;
        buf_put_raw(&out->secrets, row, sizeof *row);
    }
    return err;
}

void pairs_keep(const struct engine *engine, struct store_batch *batch, struct bytes kept) {
    for (size_t at = 0; at + sizeof(struct pair_row) <= kept.size; at += sizeof(struct pair_row)) {
        struct pair_row row;
        uint8_t value[SECRET_BYTES + 1];
        memcpy(&row, kept.data + at, sizeof row);
        put_be32(value, row.prekey_id);
        memcpy(value + 4, row.secret, sizeof row.secret);
        memcpy(value + 4 + 32, engine->node_id, NODE_ID_BYTES);
        value[SECRET_BYTES] = 1;
        rows_put(batch, ROW_KEY(ROW_PAIR_SECRET, row.node_id), bytes_of(value, row.expires ? sizeof value : SECRET_BYTES));
        secret_wipe(&row, sizeof row);
        secret_wipe(value, sizeof value);
    }
}

size_t pairs_count(const struct engine *engine) {
    size_t count = 0;
    for (size_t i = 0; i < pairs_of(engine)->count; i++) {
        const struct pair_row *row = &pairs_of(engine)->rows[i];
        const struct prekey *prekey = gossip_prekey(engine->gossip, row->node_id);
        count += prekey && row->prekey_id == prekey->id && memcmp(row->node_id, engine->node_id, NODE_ID_BYTES) != 0;
    }
    return count;
}

/* --- this node's ML-KEM key --- */

static bool key_told(struct engine *engine, uint32_t prekey_id) {
    struct epoch_reader self = {.prekey_id = prekey_id};
    SCOPED struct buf value = {0};
    memcpy(self.node_id, engine->node_id, NODE_ID_BYTES);
    return kem_key(engine, &self, &value);
}

bool pairs_look(struct engine *engine) {
    struct pairs *pairs = pairs_of(engine);
    const struct prekey *newest = gossip_prekey(engine->gossip, engine->node_id);
    uint8_t body[4];
    if (!newest || newest->id == pairs->without) return true;
    if (newest->id != pairs->told && key_told(engine, newest->id)) pairs->told = newest->id;
    const bool own_secret = pairs->rows[OWN_ROW].prekey_id == newest->id;
    if (own_secret && newest->id == pairs->told) return true;
    if (pairs->asked || (own_secret && gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY)) return false;
    put_be32(body, newest->id);
    pairs->asked = true;
    engine_to_key(engine, FRAME_KEY_KEM, key_tag(KEY_TAG_KEM, newest->id), bytes_of(body, sizeof body));
    return false;
}

void pairs_key(struct engine *engine, uint32_t prekey_id, struct bytes body) {
    struct pairs *pairs = pairs_of(engine);
    struct pair_row *own = &pairs->rows[OWN_ROW];
    pairs->asked = false;
    if (body.size != 4 + MLKEM_PUBLIC_BYTES + sizeof own->secret) {
        pairs->without = prekey_id;
        engine->upkeep_due_ms = 0; /* which replaces that prekey */
        return;
    }
    own->prekey_id = prekey_id;
    memcpy(own->secret, body.data + 4 + MLKEM_PUBLIC_BYTES, sizeof own->secret);
    if (pairs->told != prekey_id && publisher_entry(engine, ENTRY_KEM_KEY, bytes_of(body.data, 4 + MLKEM_PUBLIC_BYTES)) == OK)
        pairs->told = prekey_id;
}

void pairs_key_entry(struct engine *engine, struct store_batch *batch, const struct entry *entry) {
    if (entry->body.size != 4 + MLKEM_PUBLIC_BYTES) return;
    rows_put(batch, ROW_KEY(ROW_KEM_KEY, entry->node_id), entry->body);
    if (!key_find(engine, entry->node_id)) owed_of(engine)->look_ms = 0; /* copies may wait for it */
    key_note(engine, entry->node_id, get_be32(entry->body.data));
}

bool pairs_key_heard(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    return key_find(engine, node_id) != NULL;
}

void pairs_key_restarted(struct engine *engine) {
    pairs_of(engine)->asked = false;
    pair_texts_resume(engine);
}

enum err pairs_load(struct engine *engine) {
    pairs_of(engine)->rows = secret_new(PAIRS_MAX * sizeof *pairs_of(engine)->rows);
    if (!pairs_of(engine)->rows) return ERR_MEMORY;
    pairs_of(engine)->rows[OWN_ROW] = (struct pair_row){.prekey_id = UINT32_MAX};
    memcpy(pairs_of(engine)->rows[OWN_ROW].node_id, engine->node_id, NODE_ID_BYTES);
    pairs_of(engine)->count = OWN_ROW + 1;
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_PAIR_SECRET), row_load, engine);
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_KEM_KEY), key_load, engine);
    if (err == OK) pairs_key_restarted(engine);
    return err;
}

void pairs_free(struct engine *engine) {
    secret_free(pairs_of(engine)->rows);
    free(kem_keys_of(engine)->list);
}
