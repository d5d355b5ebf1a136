#include "node/engine/sharing/publish/restrictions.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/search_key.h"

#include <string.h>
#include <sys/param.h>

#define OBJECT_BYTES 4
#define KEY_BYTES    (END_HASH_BYTES + OBJECT_BYTES + 4)
#define LIFTED_MS    (150 * DAY_MS) /* for so long a node that was away cannot bring a lifted restriction back */

SCHEMA(restriction, UINT(at_ms), UINT(arrived_ms), RECORD(secrecy, secrecy), FIXED(author), FIXED(via));

static void value_hash(uint8_t out[static END_HASH_BYTES], const struct engine *engine, size_t key, struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX], form[HASH_BYTES];
    const uint8_t kind = (uint8_t)value.kind;
    hash_of(form, "comity-restricted", bytes_of(&kind, 1), search_key_for_identity(value, room).value);
    ends_hash(engine, key, (struct object_name){engine->agency_id, bytes_of(form, sizeof form)}, out);
}

/* One value in one version of an object. */
struct place {
    const uint8_t *author;
    const struct item *item;
    struct observable value;
};

static struct bytes key_of(uint8_t out[static KEY_BYTES], const struct engine *engine, size_t key, const struct place *place) {
    uint8_t object[END_HASH_BYTES];
    value_hash(out, engine, key, place->value);
    ends_hash(engine, key, (struct object_name){place->author, place->item->id}, object);
    memcpy(out + END_HASH_BYTES, object, OBJECT_BYTES);
    put_be32(out + END_HASH_BYTES + OBJECT_BYTES, (uint32_t)place->item->modified_ms);
    return bytes_of(out, KEY_BYTES);
}

/* A restriction that was never put is not lifted. */
static enum err fact_lift(struct engine *engine, struct store_batch *batch, struct bytes key) {
    struct restriction held;
    SCOPED struct buf value = {0};
    enum err err = memory_get(engine, FACT_RESTRICTED, key, &value);
    if (err == OK && restriction_read(&held, bytes_of_buf(&value)) && held.secrecy.tlp != TLP_NONE) {
        buf_clear(&value);
        err = restriction_write(&value, &(struct restriction){.at_ms = MAX(engine_wall_ms(engine), held.at_ms + 1)});
        const struct memory_fact fact = {FACT_RESTRICTED, key, bytes_of_buf(&value),
                                         .until_ms = engine_wall_ms(engine) + LIFTED_MS};
        if (err == OK) err = memory_put(engine, batch, &fact);
    }
    return err == ERR_NOT_FOUND ? OK : err;
}

void restrictions_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    uint8_t room[KEY_BYTES];
    const struct item *item = object->item;
    enum err err = OK;
    if (item->tlp < TLP_AMBER || memory_count(engine, FACT_RESTRICTED) == 0) return;
    for (size_t key = 0; key < end_table_of(engine)->key_count; key++)
        for (size_t i = 0; err == OK && i < item->observable_count; i++)
            err = fact_lift(engine, batch, key_of(room, engine, key, &(struct place){object->author, item, item->observables[i]}));
    if (err != OK) engine_notice(engine, "later nodes cannot be told that a restricted value has ended: %s", err_text(err));
}

bool restrictions_apply(const struct engine *engine) {
    return memory_count(engine, FACT_RESTRICTED) > 0 &&
           memcmp(gossip_agency(engine->gossip, 0)->nodes[0].id, engine->node_id, NODE_ID_BYTES) != 0;
}

struct visiting {
    struct engine *engine;
    restriction_visit *visit;
    void *context;
    const uint8_t *besides; /* the hash of an object; may be null */
};

static bool fact_visit(void *context, const struct memory_fact *fact) {
    const struct visiting *visiting = context;
    struct restriction restriction;
    struct page_head first;
    if (fact->key.size != KEY_BYTES) return true;
    if (visiting->besides && memcmp(fact->key.data + END_HASH_BYTES, visiting->besides, OBJECT_BYTES) == 0) return true;
    if (!restriction_read(&restriction, fact->value) || restriction.secrecy.tlp == TLP_NONE) return true;
    if (store_page_head(visiting->engine->store, 1, &first) != OK || restriction.arrived_ms < first.added_us / 1000)
        visiting->visit(visiting->context, &restriction);
    return true;
}

enum err restrictions_each(struct engine *engine, struct observable value, struct bytes besides, restriction_visit *visit,
                           void *context) {
    uint8_t hash[END_HASH_BYTES], object[END_HASH_BYTES];
    struct visiting visiting = {engine, visit, context, besides.size > 0 ? object : NULL};
    enum err err = OK;
    for (size_t key = 0; err == OK && key < end_table_of(engine)->key_count; key++) {
        value_hash(hash, engine, key, value);
        if (besides.size > 0) ends_hash(engine, key, (struct object_name){engine->agency_id, besides}, object);
        err = memory_each(engine, FACT_RESTRICTED, bytes_of(hash, sizeof hash), fact_visit, &visiting);
    }
    return err;
}
