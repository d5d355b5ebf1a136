#include "node/engine/base/ownlog/slots.h"

#include "crypto/secret.h"
#include "gossip/core/author.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/policy/preshared_keys.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define LOOK_AGAIN_MS 1000

static bool is_partner(const struct engine *engine, const struct epoch_reader *reader) {
    return memcmp(reader->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0;
}

/* --- choosing each recipient's secrets --- */

void slots_renew(struct engine *engine, struct audience *audience) {
    for (size_t i = 0; i < audience->count; i++) {
        struct epoch_reader *reader = &audience->readers[i];
        const struct prekey *prekey = gossip_prekey(engine->gossip, reader->node_id);
        pairs_prekey_before(engine, reader);
        if (!prekey || prekey->id <= reader->prekey_id || !sealing_kem_known(engine, reader->node_id, prekey->id)) continue;
        reader->prekey_id = prekey->id;
        memcpy(reader->prekey_public, prekey->public_key, PREKEY_PUBLIC_BYTES);
    }
}

unsigned slots_fill_one(const struct engine *engine, struct epoch_reader *reader) {
    unsigned strength = pairs_fill(engine, reader) ? STRENGTH_ML_KEM : STRENGTH_X25519;
    if (!preshared_held(engine, reader->agency_id, reader->node_id)) return strength;
    pair_mix(reader, preshared_with(engine, reader->agency_id));
    /* This node's own slot in an epoch involves no key exchange, so mixing in the agency's own secret makes it as strong as ML-KEM
       makes other slots: report full strength. */
    return memcmp(reader->node_id, engine->node_id, NODE_ID_BYTES) == 0 ? STRENGTH_ALL : strength | STRENGTH_PRESHARED;
}

/* Sets the ML-KEM and pre-shared secrets of each recipient node. Also sets audience->slots to a hash over each recipient's kinds of
   keys and its pre-shared key. The hash leaves out the ML-KEM secrets, because they change with every new prekey. */
void slots_fill(const struct engine *engine, struct audience *audience) {
    uint8_t next[HASH_BYTES];
    audience->strength = STRENGTH_ALL;
    memset(audience->slots, 0, sizeof audience->slots);
    for (size_t i = 0; i < audience->count; i++) {
        struct epoch_reader *reader = &audience->readers[i];
        const unsigned strength = slots_fill_one(engine, reader);
        uint8_t slot[1 + PRESHARED_BYTES] = {(uint8_t)strength};
        if (strength & STRENGTH_PRESHARED) memcpy(slot + 1, preshared_with(engine, reader->agency_id), PRESHARED_BYTES);
        hash_derive(next, audience->slots, "comity-slots", bytes_of(slot, sizeof slot));
        memcpy(audience->slots, next, sizeof next);
        secret_wipe(slot, sizeof slot);
        audience->strength &= strength;
    }
}

static unsigned strength_of(const struct engine *engine, const struct epoch_reader *reader) {
    struct epoch_reader copy = *reader;
    const unsigned strength = slots_fill_one(engine, &copy);
    secret_wipe(&copy, sizeof copy);
    return strength;
}

/* --- all nodes that could be readers --- */

bool slots_all_due(struct engine *engine, struct audience *out) {
    const struct slots_all *state = slots_all_of(engine);
    if (state->facts_changes == engine->facts_changes && engine_monotonic_ms(engine) < state->looked_ms + LOOK_AGAIN_MS)
        return false;
    /* An agency that cannot be added now cannot be in any audience either. */
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++)
        if (audience_add(out, engine->gossip, i, engine_wall_ms(engine)) == ERR_MEMORY)
            engine_fail(engine, "out of memory for readers");
    audience_seal(out);
    slots_renew(engine, out);
    return true;
}

void slots_all_shared(struct engine *engine, struct audience *all) {
    struct slots_all *state = slots_all_of(engine);
    slots_fill(engine, all);
    hash_derive(state->mark, all->slots, "comity-all-slots", bytes_of(all->key, HASH_BYTES));
    state->facts_changes = engine->facts_changes;
    state->looked_ms = engine_monotonic_ms(engine);
}

/* How often a node was added or revoked. A copy of a reader has that reader's secrets of open epochs. It may be unconfirmed, or
   revoked before anything was sealed to it, and then the possible readers are the same as before it came. */
static uint64_t nodes_changed(const struct engine *engine) {
    uint64_t count = 0;
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        for (size_t k = 0; k < agency->node_count; k++) count += 1u + agency->nodes[k].revoked;
    }
    return count;
}

void slots_all_bind(const struct engine *engine, struct audience *audience) {
    uint8_t own[HASH_BYTES], all[HASH_BYTES + 8];
    memcpy(own, audience->slots, sizeof own);
    memcpy(all, slots_all_of(engine)->mark, HASH_BYTES);
    put_be64(all + HASH_BYTES, nodes_changed(engine));
    hash_derive(audience->slots, own, "comity-all-slots", bytes_of(all, sizeof all));
}

/* --- checking the keys against the policy --- */

bool slots_allowed(const struct engine *engine, const struct audience *audience, unsigned labels) {
    bool for_label = false;
    if (audience->strength == STRENGTH_ALL) return true;
    for (unsigned label = 0; label <= TLP_RED; label++)
        for_label = for_label || ((labels >> label & 1) && engine->policy.labels[label].ml_kem);
    for (size_t i = 0; i < audience->count; i++) {
        const struct epoch_reader *reader = &audience->readers[i];
        if (!is_partner(engine, reader)) continue;
        const struct policy_agency *agency = policy_settings_agency(&engine->policy, engine_agency_name(engine, reader->agency_id));
        if (agency && agency->preshared && !(audience->strength & STRENGTH_PRESHARED)) return false;
        if ((for_label || (agency && agency->ml_kem)) && !(strength_of(engine, reader) & STRENGTH_ML_KEM)) return false;
    }
    return true;
}

static bool several_partners(const struct engine *engine, const struct audience *audience) {
    const uint8_t *first = NULL;
    for (size_t i = 0; i < audience->count; i++) {
        if (!is_partner(engine, &audience->readers[i])) continue;
        if (!first) first = audience->readers[i].agency_id;
        if (memcmp(first, audience->readers[i].agency_id, AGENCY_ID_BYTES) != 0) return true;
    }
    return false;
}

bool slots_await_first_kem(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency =
        memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0 ? engine_agency(engine, agency_id) : NULL;
    bool known = false, unknown = false;
    for (size_t i = 0; agency && i < agency->node_count; i++) {
        const uint8_t *id = agency->nodes[i].id;
        struct gossip_log_view log = {0};
        if (agency->nodes[i].revoked) continue;
        if (pairs_key_heard(engine, id) || node_is_basic(engine, id)) {
            known = true;
            continue;
        }
        const bool found = gossip_log_find(engine->gossip, id, &log);
        if (found && log.linked) return true; /* its key is on its way */
        /* A full node's log begins with its key and its level. A basic node behind a relay states neither. */
        const bool basic = found && log.head > 0 && log.head >= log.head_heard && !node_level_known(engine, id);
        known |= basic;
        unknown |= !basic;
    }
    /* A further node that nobody has started must not stop all objects for its agency. */
    return unknown && !known;
}

void slots_apart(const struct engine *engine, struct audience *audience, struct buf *apart) {
    const bool several = several_partners(engine, audience);
    size_t kept = 0;
    for (size_t i = 0; i < audience->count; i++) {
        const struct epoch_reader *reader = &audience->readers[i];
        size_t at = 0;
        if (!is_partner(engine, reader) ||
            !((several && sealing_needs_key(engine, reader->agency_id)) || slots_await_first_kem(engine, reader->agency_id))) {
            audience->readers[kept++] = *reader;
            continue;
        }
        while (at < apart->size && memcmp(apart->data + at, reader->agency_id, AGENCY_ID_BYTES) != 0) at += AGENCY_ID_BYTES;
        if (at == apart->size) buf_put_raw(apart, reader->agency_id, AGENCY_ID_BYTES);
    }
    audience->count = kept;
}

/* --- records of which keys protected each epoch --- */

void slots_used(struct engine *engine, const struct audience *audience) {
    unsigned partners = STRENGTH_ALL;
    bool any = false;
    slots_of(engine)->used_ms[audience->strength] = engine_wall_ms(engine);
    for (size_t i = 0; i < audience->count && partners != audience->strength; i++) {
        if (!is_partner(engine, &audience->readers[i])) continue;
        partners &= strength_of(engine, &audience->readers[i]);
        any = true;
    }
    /* Record the kinds of keys (ML-KEM, pre-shared) that do not protect this epoch only because one of this agency's own nodes
       lacks them. If no partner is a recipient, only missing ML-KEM is recorded, not a missing pre-shared key. */
    slots_of(engine)->weakened |= (any ? partners : STRENGTH_ML_KEM) & ~audience->strength;
}

bool slots_weakest(struct engine *engine, unsigned *strength) {
    bool any = false;
    *strength = STRENGTH_ALL;
    for (unsigned each = 0; each <= STRENGTH_ALL; each++) {
        const uint64_t used_ms = slots_of(engine)->used_ms[each];
        if (used_ms == 0 || used_ms + AUTHOR_EPOCH_MS < engine_wall_ms(engine)) continue;
        *strength &= each;
        any = true;
    }
    return any;
}

void slots_keep(struct store_batch *batch, uint64_t seq, unsigned strength) {
    const uint8_t value = (uint8_t)strength;
    rows_put(batch, ROW_KEY(ROW_STRENGTH, seq), bytes_of(&value, 1));
}

static unsigned stored_or(struct engine *engine, uint64_t seq, unsigned otherwise) {
    SCOPED struct buf value = {0};
    const bool known = rows_get_or_halt(engine, ROW_KEY(ROW_STRENGTH, seq), &value) && value.size == 1;
    const unsigned strength = known ? value.data[0] & STRENGTH_ALL : otherwise;
    return strength;
}

unsigned slots_of_epoch(struct engine *engine, uint64_t epoch) { return stored_or(engine, epoch, STRENGTH_X25519); }

unsigned slots_of_block(struct engine *engine, uint64_t block) {
    SCOPED struct buf bytes = {0};
    struct entry entry;
    struct block_body body;
    bool verified;
    const bool found = store_entry(engine->store, engine->node_id, block, &bytes, &verified) == OK &&
                       entry_parse(&entry, bytes_of_buf(&bytes)) == OK && entry.type == ENTRY_BLOCK &&
                       block_body_read(&body, entry.body) == OK;
    return found ? slots_of_epoch(engine, body.epoch_seq) & stored_or(engine, block, STRENGTH_ALL) : STRENGTH_X25519;
}
