#include "node/engine/base/memory/memory.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/memory/fact_pack.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FRESH_BYTES_MAX (1u << 20) /* of one round; the siblings fetch the rest, without hints */
#define SWEEP_MS        HOUR_MS
#define SWEEP_FACTS     2048 /* in one round */
#define PACKED_MIN      16   /* objects */
#define PACK_KEY_BYTES  16

SCHEMA_SHORT(memory_fact, 3, NULL, UINT(kind), BIN(key, 0, MEMORY_KEY_BYTES_MAX), BIN(value, 0, MEMORY_VALUE_BYTES_MAX),
             UINT(until_ms), BIN(hint, 0, MEMORY_HINT_BYTES_MAX));

/* A fact is stored under META_FACT and its name: kind and key. The value is its end (8 bytes) and its own value. An empty row
   under META_FACT_PLACE and its place lists it in its bucket. In the place of an end of 0, these may stand: */
#define AS_MEMBER   UINT64_MAX       /* it came in a pack, and is in no bucket and no sum */
#define AS_UNPACKED (UINT64_MAX - 1) /* it is a pack, and its members are stored */

struct place {
    uint8_t bytes[MEMORY_PLACE_BYTES_MAX];
    size_t size;
};
struct store_key {
    char text[STORE_META_KEY_BYTES_MAX + 1];
};
static_assert(sizeof META_FACT + 2 * (MEMORY_PLACE_BYTES_MAX - 2) <= sizeof(struct store_key), "a name fits a key");
static_assert(sizeof META_FACT_PLACE + 2 * MEMORY_PLACE_BYTES_MAX <= sizeof(struct store_key), "a place fits a key");

static struct bytes place_name(const struct place *place) { return bytes_of(place->bytes + 2, place->size - 2); }

static struct place place_of(uint8_t kind, struct bytes key) {
    struct place place = {{0, 0, kind}, 3 + key.size};
    uint8_t hash[HASH_BYTES];
    if (key.size > 0) memcpy(place.bytes + 3, key.data, key.size);
    hash_of(hash, "comity-fact-place", place_name(&place), bytes_of(NULL, 0));
    memcpy(place.bytes, hash, 2);
    return place;
}

static struct store_key key_of(const char *prefix, struct bytes rest) {
    struct store_key key;
    const int size = snprintf(key.text, sizeof key.text, "%s", prefix);
    hex_encode(key.text + size, rest);
    return key;
}

static struct store_key fact_key(uint8_t kind, struct bytes rest) {
    const struct store_key prefix = key_of(META_FACT, bytes_of(&kind, 1));
    return key_of(prefix.text, rest);
}

/* Decodes the hexadecimal end of a store key into `place`, from byte `at` on. */
static bool place_read(struct place *place, size_t at, const char *hex) {
    place->size = at + strlen(hex) / 2;
    return place->size >= 3 && place->size <= sizeof place->bytes &&
           hex_decode(place->bytes + at, place->size - at, bytes_of_text(hex));
}

static bool fact_read(struct memory_fact *fact, const struct place *place, struct bytes stored) {
    if (stored.size < 8) return false;
    *fact = (struct memory_fact){.kind = place->bytes[2],
                                 .key = bytes_of(place->bytes + 3, place->size - 3),
                                 .value = bytes_of(stored.data + 8, stored.size - 8),
                                 .until_ms = get_be64(stored.data) < AS_UNPACKED ? get_be64(stored.data) : 0};
    return true;
}

/* `stored` holds the bytes that `fact` points to. */
static enum err fact_get(const struct engine *engine, const struct place *place, struct buf *stored, struct memory_fact *fact) {
    const struct store_key key = key_of(META_FACT, place_name(place));
    if (memory_count(engine, place->bytes[2]) == 0) return ERR_NOT_FOUND;
    const enum err err = unwritten_get(&memory_of(engine)->unwritten, engine->store, key.text, stored);
    return err == OK && !fact_read(fact, place, bytes_of_buf(stored)) ? ERR_CORRUPT : err;
}

/* Adds a fact to the sums, or takes it out. */
static void fact_count(struct memory *memory, const struct place *place, const struct memory_fact *fact, bool in) {
    struct memory_shelf *shelf = &memory->shelves[place->bytes[0]];
    const uint64_t step = in ? 1 : UINT64_MAX;
    uint8_t head[10 + MEMORY_KEY_BYTES_MAX] = {[8] = (uint8_t)fact->key.size}, hash[HASH_BYTES];
    put_be64(head, fact->until_ms);
    memcpy(head + 9, place->bytes + 2, place->size - 2);
    hash_of(hash, "comity-fact", bytes_of(head, 10 + fact->key.size), fact->value);
    memory->sum ^= get_be64(hash);
    shelf->sum ^= get_be64(hash);
    shelf->buckets[place->bytes[1]] ^= get_be64(hash);
    memory->count += step;
    shelf->count += step;
    if (in && fact->until_ms != 0 && fact->until_ms < memory->until_ms) memory->until_ms = fact->until_ms;
}

static bool fact_wins(const struct memory_fact *fact, const struct memory_fact *held) {
    const int order = bytes_compare(fact->value, held->value);
    return order != 0 ? order > 0 : held->until_ms != 0 && (fact->until_ms == 0 || fact->until_ms > held->until_ms);
}

static enum err name_write(struct memory *memory, struct store_batch *batch, const struct place *place, uint64_t until_ms,
                           struct bytes value) {
    SCOPED struct buf stored = {0};
    buf_put_u64(&stored, until_ms);
    buf_put(&stored, value);
    const struct bytes row = bytes_of_buf(&stored);
    return !stored.failed && unwritten_set(&memory->unwritten, batch, key_of(META_FACT, place_name(place)).text, &row) ? OK
                                                                                                                       : ERR_MEMORY;
}

static enum err place_write(struct memory *memory, struct store_batch *batch, const struct place *place) {
    const struct bytes nothing = bytes_of_text("");
    const struct store_key key = key_of(META_FACT_PLACE, bytes_of(place->bytes, place->size));
    return unwritten_set(&memory->unwritten, batch, key.text, &nothing) ? OK : ERR_MEMORY;
}

/* Who has made a fact, and with which batch it becomes durable. */
struct merging {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *from; /* null: it was stored before the start, and no module is told */
};

/* A member is written only once, in the next round. If a crash comes first, the start makes it again from its pack. */
static enum err fact_merge(const struct merging *merging, const struct memory_fact *fact, bool member, bool *changed) {
    struct engine *engine = merging->engine;
    struct memory *memory = memory_of(engine);
    struct memory_fact held;
    SCOPED struct buf stored = {0};
    *changed = false;
    if (fact->key.size > MEMORY_KEY_BYTES_MAX || fact->value.size > MEMORY_VALUE_BYTES_MAX ||
        fact->hint.size > MEMORY_HINT_BYTES_MAX || fact->until_ms >= AS_UNPACKED)
        return ERR_RANGE;
    const struct place place = place_of(fact->kind, fact->key);
    enum err err = fact_get(engine, &place, &stored, &held);
    const bool replaces = err == OK, listed = replaces && get_be64(stored.data) != AS_MEMBER;
    if (!replaces && err != ERR_NOT_FOUND) return err;
    if (replaces && (listed == member ? member : !fact_wins(fact, &held))) return OK;
    err = memory->came_from && merging->from ? memory->came_from(engine, merging->batch, fact, merging->from) : OK;
    if (err == OK && !member && !listed) err = place_write(memory, merging->batch, &place);
    if (err == OK)
        err = name_write(memory, member ? NULL : merging->batch, &place, member ? AS_MEMBER : fact->until_ms, fact->value);
    if (err != OK) return err;
    if (listed) fact_count(memory, &place, &held, false);
    if (!member) fact_count(memory, &place, fact, true);
    memory->counts[fact->kind] += !replaces;
    memory->cost += MEMORY_FACT_COST + fact->key.size + fact->value.size;
    memory->changes++;
    *changed = true;
    return OK;
}

static enum err fact_make(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    struct buf *fresh = &memory_of(engine)->fresh;
    bool changed;
    const enum err err = fact_merge(&(struct merging){engine, batch, engine->node_id}, fact, false, &changed);
    if (changed && fresh->size < FRESH_BYTES_MAX) (void)memory_fact_write(fresh, fact);
    return err;
}

/* --- packs --- */

static bool is_pack(const struct memory_fact *fact) { return fact->kind == FACT_PACK && fact->until_ms == 0; }

/* Reaches the disk in one batch with the members. */
static enum err unpacked_note(struct memory *memory, const struct memory_fact *pack) {
    const struct place place = place_of(pack->kind, pack->key);
    return name_write(memory, NULL, &place, AS_UNPACKED, pack->value);
}

static enum err pack_put(struct engine *engine) {
    struct memory *memory = memory_of(engine);
    uint8_t hash[HASH_BYTES];
    const struct memory_fact pack = {FACT_PACK, bytes_of(hash, PACK_KEY_BYTES), bytes_of_buf(&memory->pack->value), 0,
                                     bytes_of_buf(&memory->pack->hint)};
    if (pack.value.size == 0) return OK;
    hash_of(hash, "comity-fact-pack", pack.value, bytes_of(NULL, 0));
    enum err err = fact_make(engine, memory->pack_batch, &pack);
    if (err == OK) err = unpacked_note(memory, &pack);
    fact_pack_free(memory->pack);
    return err;
}

void memory_pack_begin(struct engine *engine, struct store_batch *batch, size_t count) {
    memory_pack_end(engine);
    if (count < PACKED_MIN || !batch) return;
    /* Release 0.7.0 would keep a pack, and act on none of its members. */
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++)
        if (sibling_at(engine, i) && !node_has_level(engine, sibling_at(engine, i))) return;
    memory_of(engine)->pack = calloc(1, sizeof(struct fact_pack));
    memory_of(engine)->pack_batch = batch;
}

void memory_pack_end(struct engine *engine) {
    struct memory *memory = memory_of(engine);
    const enum err err = memory->pack ? pack_put(engine) : OK;
    if (err != OK) engine_fail(engine, "a recall cannot be stored: %s", err_text(err));
    free(memory->pack);
    memory->pack = NULL;
}

/* ERR_FULL: it fits into no pack, and has to be put alone. */
static enum err member_make(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    struct fact_pack *pack = memory_of(engine)->pack;
    bool changed;
    enum err err = fact_merge(&(struct merging){engine, batch, engine->node_id}, fact, true, &changed);
    if (!changed) return err;
    err = fact_pack_add(pack, fact);
    return err == ERR_FULL && (err = pack_put(engine)) == OK ? fact_pack_add(pack, fact) : err;
}

/* --- putting and learning --- */

enum err memory_put(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    const struct memory *memory = memory_of(engine);
    const bool packs = memory->pack && batch == memory->pack_batch && fact_pack_takes(fact);
    const enum err err = packs ? member_make(engine, batch, fact) : ERR_FULL;
    return err == ERR_FULL ? fact_make(engine, batch, fact) : err;
}

enum err memory_put_record(struct engine *engine, struct store_batch *batch, uint8_t kind, struct bytes key,
                           const struct schema *schema, const void *record) {
    SCOPED struct buf value = {0};
    enum err err = schema_write(&value, schema, record);
    if (err == OK) err = memory_put(engine, batch, &(struct memory_fact){.kind = kind, .key = key, .value = bytes_of_buf(&value)});
    return err;
}

static enum err fact_learn(const struct merging *merging, const struct memory_fact *fact, bool member, bool *changed) {
    const enum err err = fact_merge(merging, fact, member, changed);
    for (const struct memory_kind *row = memory_of(merging->engine)->kinds; *changed && merging->from && row->learned; row++)
        if (row->kind == fact->kind) row->learned(merging->engine, merging->batch, fact);
    return err;
}

static enum err member_learn(void *merging, const struct memory_fact *member) {
    return fact_learn(merging, member, true, &(bool){0});
}

static enum err pack_learn(struct merging *merging, const struct memory_fact *pack) {
    const enum err err = fact_pack_each(pack, member_learn, merging);
    return err == OK ? unpacked_note(memory_of(merging->engine), pack) : err;
}

enum err memory_learn(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact,
                      const uint8_t from[static NODE_ID_BYTES], bool *changed) {
    *changed = false;
    if (fact->until_ms != 0 && fact->until_ms < clock_earliest_ms(engine) / DAY_MS * DAY_MS) return OK;
    struct merging merging = {engine, batch, from};
    enum err err = fact_learn(&merging, fact, false, changed);
    if (!*changed || !is_pack(fact)) return err;
    /* The sums have the pack now, so no sibling would send it again. The next start unpacks it. */
    if ((err = pack_learn(&merging, fact)) != OK) engine_fail(engine, "a sibling's recall cannot be stored: %s", err_text(err));
    return err;
}

enum err memory_get(const struct engine *engine, uint8_t kind, struct bytes key, struct buf *value) {
    struct memory_fact fact;
    SCOPED struct buf stored = {0};
    if (key.size > MEMORY_KEY_BYTES_MAX) return ERR_RANGE;
    if (memory_count(engine, kind) == 0) return ERR_NOT_FOUND;
    const struct place place = place_of(kind, key);
    enum err err = fact_get(engine, &place, &stored, &fact);
    if (err == OK && value) {
        buf_put(value, fact.value);
        err = buf_result(value);
    }
    return err;
}

uint64_t memory_count(const struct engine *engine, uint8_t kind) { return memory_of(engine)->counts[kind]; }

/* --- walking --- */

struct walk {
    const struct engine *engine;
    memory_visit *visit;
    memory_visit_place *visit_place;
    void *context;
    enum err err;
};

static bool name_visit(void *context, const char *key, struct bytes value) {
    struct walk *walk = context;
    struct memory_fact fact;
    struct place place;
    if (place_read(&place, 2, key + strlen(META_FACT)) && fact_read(&fact, &place, value)) return walk->visit(walk->context, &fact);
    walk->err = ERR_CORRUPT;
    return false;
}

static enum err names_walk(const struct engine *engine, const char *prefix, const char *from, memory_visit *visit, void *context) {
    struct walk walk = {.visit = visit, .context = context};
    const enum err err = unwritten_from(&memory_of(engine)->unwritten, engine->store, prefix, from, name_visit, &walk);
    return err != OK ? err : walk.err;
}

enum err memory_from(const struct engine *engine, uint8_t kind, struct bytes prefix, struct bytes from, memory_visit *visit,
                     void *context) {
    if (prefix.size > MEMORY_KEY_BYTES_MAX || from.size > MEMORY_KEY_BYTES_MAX) return ERR_RANGE;
    if (memory_count(engine, kind) == 0) return OK;
    const struct store_key prefix_key = fact_key(kind, prefix), from_key = fact_key(kind, from);
    return names_walk(engine, prefix_key.text, from_key.text, visit, context);
}

enum err memory_each(const struct engine *engine, uint8_t kind, struct bytes prefix, memory_visit *visit, void *context) {
    return memory_from(engine, kind, prefix, prefix, visit, context);
}

static bool place_visit(void *context, const char *key, struct bytes value) {
    struct walk *walk = context;
    struct memory_fact fact;
    SCOPED struct buf stored = {0};
    struct place place;
    (void)value;
    const enum err err =
        place_read(&place, 0, key + strlen(META_FACT_PLACE)) ? fact_get(walk->engine, &place, &stored, &fact) : ERR_CORRUPT;
    const bool going =
        err == OK ? walk->visit_place(walk->context, bytes_of(place.bytes, place.size), &fact) : err == ERR_NOT_FOUND;
    if (err != ERR_NOT_FOUND) walk->err = err;
    return going;
}

enum err memory_places(const struct engine *engine, struct bytes prefix, struct bytes from, memory_visit_place *visit,
                       void *context) {
    struct walk walk = {.engine = engine, .visit_place = visit, .context = context};
    if (prefix.size > MEMORY_PLACE_BYTES_MAX || from.size > MEMORY_PLACE_BYTES_MAX) return ERR_RANGE;
    const struct store_key prefix_key = key_of(META_FACT_PLACE, prefix), from_key = key_of(META_FACT_PLACE, from);
    const enum err err =
        unwritten_from(&memory_of(engine)->unwritten, engine->store, prefix_key.text, from_key.text, place_visit, &walk);
    return err != OK ? err : walk.err;
}

/* --- facts that have ended --- */

struct sweep {
    struct memory *memory;
    uint64_t before_ms;
    unsigned left;
};

static bool sweep_visit(void *context, const struct memory_fact *fact) {
    struct sweep *sweep = context;
    struct memory *memory = sweep->memory;
    const struct place place = place_of(fact->kind, fact->key);
    const struct store_key key = key_of(META_FACT, place_name(&place));
    const struct store_key list_key = key_of(META_FACT_PLACE, bytes_of(place.bytes, place.size));
    if (sweep->left-- == 0) {
        memcpy(memory->swept, key.text, sizeof memory->swept);
        return false;
    }
    if (fact->until_ms == 0) return true;
    if (fact->until_ms < sweep->before_ms && unwritten_set(&memory->unwritten, NULL, key.text, NULL)) {
        fact_count(memory, &place, fact, false);
        memory->counts[fact->kind]--;
        memory->ended++;
        return unwritten_set(&memory->unwritten, NULL, list_key.text, NULL);
    }
    if (fact->until_ms < memory->until_ms) memory->until_ms = fact->until_ms;
    return true;
}

/* Facts go by whole days, so that the siblings' sums seldom differ for that reason. */
static void sweep_turn(struct engine *engine) {
    struct memory *memory = memory_of(engine);
    struct sweep sweep = {memory, clock_earliest_ms(engine) / DAY_MS * DAY_MS, SWEEP_FACTS};
    struct store_key from;
    memory->sweep_ms = engine_monotonic_ms(engine) + SWEEP_MS;
    if (memory->swept[0] == 0 && memory->until_ms >= sweep.before_ms) return;
    if (memory->swept[0] == 0) memory->until_ms = UINT64_MAX;
    memcpy(from.text, memory->swept, sizeof from.text);
    memory->swept[0] = 0;
    const enum err err = names_walk(engine, META_FACT, from.text, sweep_visit, &sweep);
    if (err != OK) engine_event(engine, LOG_STORE_DAMAGED, NULL, "the agency's memory cannot be read: %s", err_text(err));
}

/* --- the module --- */

struct loading {
    struct memory *memory;
    struct buf packs; /* those whose members are not stored */
    enum err err;
};

static bool load_visit(void *context, const char *key, struct bytes stored) {
    struct loading *loading = context;
    struct memory_fact fact;
    struct place place;
    if (!place_read(&place, 2, key + strlen(META_FACT)) || !fact_read(&fact, &place, stored)) loading->err = ERR_CORRUPT;
    if (loading->err != OK) return false;
    loading->memory->counts[fact.kind]++;
    if (get_be64(stored.data) == AS_MEMBER) return true;
    const struct place whole = place_of(fact.kind, fact.key);
    fact_count(loading->memory, &whole, &fact, true);
    if (is_pack(&fact) && get_be64(stored.data) != AS_UNPACKED) loading->err = memory_fact_write(&loading->packs, &fact);
    return loading->err == OK;
}

enum err memory_load(struct engine *engine) {
    struct loading loading = {.memory = memory_of(engine)};
    struct memory_fact pack;
    loading.memory->until_ms = UINT64_MAX;
    enum err err = unwritten_from(&loading.memory->unwritten, engine->store, META_FACT, META_FACT, load_visit, &loading);
    if (err == OK) err = loading.err;
    struct pack_reader packs = pack_reader_of(bytes_of_buf(&loading.packs));
    loading.memory->unpacked_late = loading.packs.size > 0;
    while (err == OK && packs.cursor.left > 0 && schema_next(&pack, memory_fact_schema(), &packs))
        err = pack_learn(&(struct merging){.engine = engine}, &pack);
    buf_free(&loading.packs);
    return err;
}

void memory_free(struct engine *engine) {
    unwritten_free(&memory_of(engine)->unwritten);
    buf_free(&memory_of(engine)->fresh);
}

bool memory_busy(const struct engine *engine) {
    const struct memory *memory = memory_of(engine);
    return memory->unwritten.changed || memory->swept[0] != 0;
}

void memory_work(struct engine *engine) {
    struct memory *memory = memory_of(engine);
    if (memory->swept[0] != 0 || engine_monotonic_ms(engine) >= memory->sweep_ms) sweep_turn(engine);
    if (!memory->unwritten.changed) return;
    struct store_batch *batch = store_batch_new(engine->store);
    unwritten_write(&memory->unwritten, batch);
    store_commit(engine->store, batch, ticket_of(TICKET_MEMORY, memory->unwritten.writes));
}

void memory_stored(struct engine *engine, uint64_t ticket) {
    if (ticket_owner(ticket) == TICKET_MEMORY) unwritten_stored(&memory_of(engine)->unwritten, ticket_number(ticket));
}
