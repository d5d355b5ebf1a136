#include "node/engine/base/memory/address.h"

#include "node/base/ids.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/memory/guest_address.h"

#include <string.h>
#include <sys/param.h>

/* With these limits an address fits into a fact. */
#define AWAY_BYTES     (48 * 8ul)
#define WITHHELD_BYTES (1 + 16ul * AGENCY_ID_BYTES)
#define EFFECTS_BYTES  (BLOCK_ITEMS_MAX / 4)
#define REFUSED_BYTES  (24 * sizeof(uint32_t))
#define KEY_BYTES      (NODE_ID_BYTES + 8)

SCHEMA(address, IS(1), BOOL(everybody), BOOL(ends_all), BIN(away, 0, AWAY_BYTES), BIN(withheld, 0, WITHHELD_BYTES),
       BIN(effects, 1, EFFECTS_BYTES), BIN(refused, 0, REFUSED_BYTES));

static struct bytes key_of(uint8_t out[static KEY_BYTES], const uint8_t *node_id, uint64_t seq) {
    memcpy(out, node_id, NODE_ID_BYTES);
    put_be64(out + NODE_ID_BYTES, seq);
    return bytes_of(out, KEY_BYTES);
}

void addresses_free(struct engine *engine) {
    for (size_t i = 0; i < ADDRESS_SLOTS; i++) {
        sent_readers_free(&addresses_of(engine)->slots[i].readers);
        buf_free(&addresses_of(engine)->slots[i].value);
    }
}

/* `effects` has a byte for each item, and is not empty. */
static struct bytes effects_pack(uint8_t out[static EFFECTS_BYTES], struct bytes effects) {
    size_t size = MIN((effects.size + 3) / 4, EFFECTS_BYTES);
    memset(out, 0, size);
    for (size_t i = 0; i < 4 * size; i++) out[i / 4] |= (uint8_t)((effects.data[MIN(i, effects.size - 1)] & 3) << (i % 4 * 2));
    while (size > 1 && out[size - 1] == out[size - 2]) size--;
    return bytes_of(out, size);
}

enum address_effect address_effect(const struct address *address, uint32_t index) {
    if (address->ends_all) return EFFECT_ENDS_ALL;
    return (enum address_effect)(address->effects.data[MIN(index / 4, address->effects.size - 1)] >> (index % 4 * 2) & 3);
}

static uint32_t member_mark(const struct roster_member *member) { return get_be32(member->agency_id) ^ (uint32_t)member->since_ms; }

/* Lists the pinned members to which this node sends the block neither now nor later, although the publisher meant them. */
static struct bytes refused_pack(uint8_t out[static REFUSED_BYTES], const struct engine *engine, const struct draft *draft) {
    const struct group_known *known = groups_find(engine, draft->group_id);
    size_t size = 0;
    for (size_t i = 0; known && known->group && i < known->group->roster.member_count && size < REFUSED_BYTES; i++) {
        const struct roster_member *member = &known->group->roster.members[i];
        const uint8_t *id = member->agency_id;
        if (group_place(known->group, id) != ROSTER_MEMBER) continue;
        if (!engine_agency(engine, id) || memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0) continue;
        if (!exclusion_lets(bytes_of_buf(&draft->withheld), id) || ids_have_agency(bytes_of_buf(&draft->recipients), id) ||
            ids_have_agency(bytes_of_buf(&draft->away), id) || ids_have_agency(bytes_of_buf(&known->newcomers), id))
            continue;
        put_be32(out + size, member_mark(member));
        size += sizeof(uint32_t);
    }
    return bytes_of(out, size);
}

bool address_refused(const struct address *address, const struct roster_member *member) {
    for (size_t at = 0; at + sizeof(uint32_t) <= address->refused.size; at += sizeof(uint32_t))
        if (get_be32(address->refused.data + at) == member_mark(member)) return true;
    return address->refused.size == REFUSED_BYTES;
}

void address_keep(struct engine *engine, struct store_batch *batch, const struct draft *draft) {
    uint8_t key[KEY_BYTES], away[AWAY_BYTES] = {0}, effects[EFFECTS_BYTES], nobody[1 + HASH_BYTES] = {EXCLUSION_BUT_TO};
    uint8_t refused[REFUSED_BYTES];
    if (draft->effects.size == 0) return;
    guest_address_keep(engine, batch, draft);
    struct address address = {.everybody = draft->everybody,
                              .ends_all = memchr(draft->effects.data, EFFECT_ENDS_ALL, draft->effects.size) != NULL,
                              .away = bytes_of(away, MIN(draft->away.size / AGENCY_ID_BYTES * 8, AWAY_BYTES)),
                              .withheld = bytes_of_buf(&draft->withheld),
                              .effects = effects_pack(effects, bytes_of_buf(&draft->effects)),
                              .refused = refused_pack(refused, engine, draft)};
    for (size_t i = 0; i < address.away.size / 8; i++) memcpy(away + 8 * i, draft->away.data + i * AGENCY_ID_BYTES, 8);
    if (address.withheld.size > WITHHELD_BYTES) {
        hash_of(nobody + 1, "comity-withheld", address.withheld, bytes_of(NULL, 0)); /* so that equal lists stay equal */
        address.withheld = bytes_of(nobody, sizeof nobody);
    }
    const enum err err =
        memory_put_record(engine, batch, FACT_ADDRESS, key_of(key, engine->node_id, draft->seq), address_schema(), &address);
    if (err != OK)
        engine_event(engine, LOG_RECALL_FAILED, NULL,
                     "block %llu will end no older versions, because its address cannot be kept: %s",
                     (unsigned long long)draft->seq, err_text(err));
}

/* Changes whenever an address may have, but not with a new end: a recall makes one for each object. Never UINT64_MAX. */
static uint64_t changes_of(const struct engine *engine) {
    return (memory_of(engine)->changes - memory_count(engine, MEMORY_END)) & INT64_MAX;
}

const struct addressed *address_of(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    struct addressed *slot = &addresses_of(engine)->slots[(seq + node_id[0]) % ADDRESS_SLOTS];
    uint8_t key[KEY_BYTES];
    const bool same = slot->seq == seq && memcmp(slot->node_id, node_id, NODE_ID_BYTES) == 0;
    if (same && slot->has_readers && slot->changes == changes_of(engine)) return slot;
    memcpy(slot->node_id, node_id, NODE_ID_BYTES);
    slot->seq = seq;
    buf_clear(&slot->value);
    slot->has_readers = sent_readers(engine, node_id, seq, &slot->readers) == OK;
    const enum err err = memory_get(engine, FACT_ADDRESS, key_of(key, node_id, seq), &slot->value);
    slot->has_address = err == OK && address_read(&slot->address, bytes_of_buf(&slot->value));
    if (!slot->has_address) slot->address = (struct address){0};
    slot->changes = err == OK || err == ERR_NOT_FOUND ? changes_of(engine) : UINT64_MAX; /* a failure is not cached */
    return slot;
}

bool address_retired(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct agency_node *node = agency_node_find(gossip_agency(engine->gossip, 0), node_id);
    return node && node->revoked;
}
