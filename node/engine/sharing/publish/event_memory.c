#include "node/engine/sharing/publish/event_memory.h"

#include "crypto/units.h"
#include "node/base/hashtable.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define MARK_BYTES   12 /* the key of a head, with which those of its parts begin */
#define MAKER_BYTES  8
#define PART_KEY     (MARK_BYTES + MAKER_BYTES + 4)
#define PART_UUIDS   126
#define FORGET_MS    (90 * DAY_MS)    /* a sibling that is away for longer brings dropped attributes back, which recalls nothing */
#define UNDER_WAY_MS (10 * MINUTE_MS) /* for so long a sibling may hold objects in its outbox, and its log does not show that */

/* Of two values the bytewise greater wins, so the fields stand in the order in which they count. */
struct head {
    uint8_t generation[8]; /* rises only with a change that would otherwise lose, such as an earlier timestamp */
    uint8_t timestamp[8];
    uint8_t dropped;
    uint8_t source[8];
    uint8_t uuid[UUID_BYTES];
};

struct part_value {
    uint8_t version[8]; /* the time at which its maker last added to it */
    uint8_t room;       /* for so many more attributes */
    uint8_t uuid[UUID_BYTES];
    uint8_t attributes[PART_UUIDS][UUID_BYTES];
};
static_assert(sizeof(struct part_value) <= MEMORY_VALUE_BYTES_MAX, "a part fits a fact");

struct part {
    uint8_t key[PART_KEY];
    struct part_value value;
};

static size_t part_count(const struct part_value *value) { return PART_UUIDS - (size_t)value->room; }
static struct bytes part_bytes(const struct part_value *value) {
    return bytes_of(value, offsetof(struct part_value, attributes) + part_count(value) * UUID_BYTES);
}

/* The facts of one event. */
struct facts {
    uint8_t uuid[UUID_BYTES];
    bool headed;
    struct head head; /* zeros unless `headed` */
    struct buf parts; /* struct part */
};

/* Loops over the parts, as `part`. */
#define PARTS_EACH(facts)                                                                                                          \
    for (struct part *part = (struct part *)(facts)->parts.data;                                                                   \
         part && (uint8_t *)part < (facts)->parts.data + (facts)->parts.size; part++)

/* --- reading --- */

/* The UUID of the fact's event. Null: the fact is malformed. */
static const uint8_t *fact_uuid(const struct memory_fact *fact) {
    const struct bytes value = fact->value;
    if (fact->key.size == MARK_BYTES) return value.size == sizeof(struct head) ? value.data + offsetof(struct head, uuid) : NULL;
    if (fact->key.size != PART_KEY || value.size < offsetof(struct part_value, attributes)) return NULL;
    const uint8_t room = value.data[offsetof(struct part_value, room)];
    const bool fits = room <= PART_UUIDS && value.size + (size_t)room * UUID_BYTES == sizeof(struct part_value);
    return fits ? value.data + offsetof(struct part_value, uuid) : NULL;
}

static bool fact_take(void *context, const struct memory_fact *fact) {
    struct facts *facts = context;
    const uint8_t *uuid = fact_uuid(fact);
    if (!uuid || memcmp(uuid, facts->uuid, UUID_BYTES) != 0) return true;
    if (fact->key.size == PART_KEY) {
        struct part part = {0};
        memcpy(part.key, fact->key.data, PART_KEY);
        memcpy(&part.value, fact->value.data, fact->value.size);
        buf_put_raw(&facts->parts, &part, sizeof part);
    } else if (memcmp(fact->value.data, &facts->head, sizeof facts->head) >= 0) {
        memcpy(&facts->head, fact->value.data, sizeof facts->head);
        facts->headed = true;
    }
    return true;
}

static void mark_make(uint8_t out[static MARK_BYTES], const struct engine *engine, size_t key, const uint8_t *uuid) {
    uint8_t hash[END_HASH_BYTES];
    ends_hash(engine, key, (struct object_name){engine->agency_id, bytes_of(uuid, UUID_BYTES)}, hash);
    memcpy(out, hash, MARK_BYTES);
}

/* Two nodes may each have made a key for such hashes before they met. */
static enum err facts_load(struct facts *out, const struct engine *engine, const uint8_t uuid[static UUID_BYTES]) {
    uint8_t mark[MARK_BYTES];
    enum err err = OK;
    *out = (struct facts){0};
    memcpy(out->uuid, uuid, UUID_BYTES);
    for (size_t key = 0; err == OK && key < end_table_of(engine)->key_count; key++) {
        mark_make(mark, engine, key, uuid);
        err = memory_each(engine, FACT_EVENT, bytes_of(mark, sizeof mark), fact_take, out);
    }
    return err == OK ? buf_result(&out->parts) : err;
}

/* Facts take the link, and may overtake the objects in their maker's log. */
static bool is_under_way(const struct engine *engine, const struct part *part) {
    struct gossip_log_view log;
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        const uint8_t *node_id = sibling_at(engine, i);
        if (!node_id || memcmp(node_id, part->key + MARK_BYTES, MAKER_BYTES) != 0) continue;
        if (get_be64(part->value.version) > engine_wall_ms(engine) - UNDER_WAY_MS) return true;
        return !gossip_log_find(engine->gossip, node_id, &log) || log.head < log.head_heard || log.missing > 0;
    }
    return false;
}

static enum err state_make(struct event_state *out, struct buf *room, bool *found, const struct engine *engine,
                           const struct facts *facts) {
    buf_clear(room);
    PARTS_EACH(facts) buf_put_raw(room, part->value.attributes, part_count(&part->value) * UUID_BYTES);
    event_uuids_sort(room, 0);
    const size_t size = room->size;
    PARTS_EACH(facts) {
        if (is_under_way(engine, part)) buf_put_raw(room, part->value.attributes, part_count(&part->value) * UUID_BYTES);
    }
    event_uuids_sort(room, size);
    *out = (struct event_state){0};
    memcpy(out->uuid, facts->uuid, UUID_BYTES);
    *found = !room->failed && (size > 0 || (facts->headed && !facts->head.dropped));
    if (!*found) return buf_result(room);
    out->timestamp = facts->head.dropped ? 0 : get_be64(facts->head.timestamp);
    out->source = get_be64(facts->head.source);
    out->attributes = bytes_of(room->data, size);
    if (room->size > size) out->under_way = bytes_of(room->data + size, room->size - size);
    return OK;
}

enum err event_memory_get(struct engine *engine, const uint8_t uuid[static UUID_BYTES], struct event_state *out, struct buf *room,
                          bool *found) {
    struct facts facts;
    const enum err loaded = facts_load(&facts, engine, uuid), made = state_make(out, room, found, engine, &facts);
    buf_free(&facts.parts);
    return loaded != OK ? loaded : made;
}

struct walk {
    struct engine *engine;
    event_memory_visit *visit;
    void *context;
    bool begun;
    struct facts facts;       /* of the event at hand */
    struct hashtable visited; /* only if there are several keys */
    struct buf room;
    enum err err;
};

static void walk_visit(struct walk *walk) {
    struct event_state event;
    bool found = false;
    if (end_table_of(walk->engine)->key_count <= 1) {
        walk->err = walk->facts.parts.failed ? ERR_MEMORY : state_make(&event, &walk->room, &found, walk->engine, &walk->facts);
    } else {
        const enum err noted = hashtable_note(&walk->visited, hashtable_hash(bytes_of(walk->facts.uuid, UUID_BYTES)));
        if (noted != ERR_EXISTS)
            walk->err = noted != OK ? noted : event_memory_get(walk->engine, walk->facts.uuid, &event, &walk->room, &found);
    }
    if (walk->err == OK && found) walk->visit(walk->context, &event);
}

static bool walk_take(void *context, const struct memory_fact *fact) {
    struct walk *walk = context;
    const uint8_t *uuid = fact_uuid(fact);
    if (uuid && (!walk->begun || memcmp(uuid, walk->facts.uuid, UUID_BYTES) != 0)) {
        if (walk->begun) walk_visit(walk);
        walk->facts = (struct facts){.parts = walk->facts.parts};
        buf_clear(&walk->facts.parts);
        memcpy(walk->facts.uuid, uuid, UUID_BYTES);
        walk->begun = true;
    }
    return walk->err == OK && fact_take(&walk->facts, fact);
}

enum err event_memory_each(struct engine *engine, event_memory_visit *visit, void *context) {
    struct walk walk = {.engine = engine, .visit = visit, .context = context};
    const enum err err = memory_each(engine, FACT_EVENT, bytes_of(NULL, 0), walk_take, &walk);
    if (err == OK && walk.err == OK && walk.begun) walk_visit(&walk);
    buf_free(&walk.facts.parts);
    buf_free(&walk.room);
    hashtable_free(&walk.visited);
    return err != OK ? err : walk.err;
}

/* --- writing --- */

/* In a buffer of changes, the attributes follow this. */
struct change {
    uint8_t uuid[UUID_BYTES];
    uint64_t timestamp, source;
    size_t size;
    bool dropped;
};

struct writing {
    struct engine *engine;
    struct store_batch *batch;
    struct facts facts;
    uint8_t key[PART_KEY]; /* of this node's next new part */
    struct bytes wanted;   /* the event's attributes */
    struct cursor fresh;   /* those of them that no part has yet */
};

static enum err fact_put(const struct writing *writing, struct bytes key, struct bytes value, bool ends) {
    const uint64_t until_ms = ends ? engine_wall_ms(writing->engine) + FORGET_MS : 0;
    return memory_put(writing->engine, writing->batch, &(struct memory_fact){FACT_EVENT, key, value, .until_ms = until_ms});
}

static enum err head_write(const struct writing *writing, const struct change *change) {
    const struct head *held = &writing->facts.head;
    struct head head = *held;
    memcpy(head.uuid, change->uuid, UUID_BYTES);
    head.dropped = change->dropped;
    if (!change->dropped) put_be64(head.timestamp, change->timestamp);
    if (!change->dropped) put_be64(head.source, change->source);
    const int order = memcmp(&head, held, sizeof head);
    if (order == 0 && writing->facts.headed) return OK;
    if (order < 0) put_be64(head.generation, get_be64(held->generation) + 1);
    return fact_put(writing, bytes_of(writing->key, MARK_BYTES), bytes_of(&head, sizeof head), head.dropped);
}

static enum err part_write(struct writing *writing, struct part *part) {
    struct part_value *value = &part->value;
    const uint64_t version = get_be64(value->version);
    const bool own = memcmp(part->key, writing->key, MARK_BYTES + MAKER_BYTES) == 0 && version < UINT64_MAX;
    size_t count = 0;
    for (size_t i = 0; i < part_count(value); i++)
        if (event_uuids_have(writing->wanted, value->attributes[i]))
            memmove(value->attributes[count++], value->attributes[i], UUID_BYTES);
    const size_t more = own ? MIN(PART_UUIDS - count, writing->fresh.left / UUID_BYTES) : 0;
    if (more == 0 && count == part_count(value)) return OK;
    if (more > 0) {
        memcpy(value->attributes[count], cursor_take(&writing->fresh, more * UUID_BYTES).data, more * UUID_BYTES);
        put_be64(value->version, MAX(version + 1, engine_wall_ms(writing->engine)));
    }
    value->room = (uint8_t)(PART_UUIDS - count - more);
    return fact_put(writing, bytes_of(part->key, PART_KEY), part_bytes(value), count + more == 0);
}

static enum err parts_write(struct writing *writing) {
    uint8_t *number = writing->key + MARK_BYTES + MAKER_BYTES;
    enum err err = OK;
    PARTS_EACH(&writing->facts) {
        if (err == OK) err = part_write(writing, part);
        if (memcmp(part->key, writing->key, MARK_BYTES + MAKER_BYTES) == 0)
            put_be32(number, MAX(get_be32(number), get_be32(part->key + MARK_BYTES + MAKER_BYTES) + 1));
    }
    for (; err == OK && writing->fresh.left > 0; put_be32(number, get_be32(number) + 1)) {
        struct part part = {.value.room = PART_UUIDS};
        memcpy(part.key, writing->key, PART_KEY);
        memcpy(part.value.uuid, writing->facts.uuid, UUID_BYTES);
        err = part_write(writing, &part);
    }
    return err;
}

static enum err change_write(struct engine *engine, struct store_batch *batch, const struct change *change,
                             struct bytes attributes) {
    struct writing writing = {.engine = engine, .batch = batch, .wanted = attributes};
    SCOPED struct buf room = {0}, fresh = {0};
    struct event_state held;
    bool found;
    mark_make(writing.key, engine, ends_key(engine, batch), change->uuid);
    memcpy(writing.key + MARK_BYTES, engine->node_id, MAKER_BYTES);
    enum err err = facts_load(&writing.facts, engine, change->uuid);
    if (err == OK) err = state_make(&held, &room, &found, engine, &writing.facts);
    for (size_t at = 0; err == OK && at < attributes.size; at += UUID_BYTES)
        if (!event_uuids_have(held.attributes, attributes.data + at)) buf_put_raw(&fresh, attributes.data + at, UUID_BYTES);
    writing.fresh = cursor_of(bytes_of_buf(&fresh));
    if (err == OK) err = fresh.failed ? ERR_MEMORY : parts_write(&writing);
    if (err == OK) err = head_write(&writing, change);
    buf_free(&writing.facts.parts);
    return err;
}

void event_memory_put(struct buf *changes, const struct event_state *event) {
    struct change change = {.timestamp = event->timestamp, .source = event->source, .size = event->attributes.size};
    memcpy(change.uuid, event->uuid, UUID_BYTES);
    buf_put_raw(changes, &change, sizeof change);
    buf_put(changes, event->attributes);
}

void event_memory_drop(struct buf *changes, const uint8_t uuid[static UUID_BYTES]) {
    struct change change = {.dropped = true};
    memcpy(change.uuid, uuid, UUID_BYTES);
    buf_put_raw(changes, &change, sizeof change);
}

enum err event_memory_write(struct engine *engine, struct store_batch *batch, const struct buf *changes) {
    struct change change;
    enum err err = buf_result(changes);
    for (struct cursor rest = cursor_of(bytes_of_buf(changes)); err == OK && rest.left > 0;) {
        memcpy(&change, cursor_take(&rest, sizeof change).data, sizeof change);
        err = change_write(engine, batch, &change, cursor_take(&rest, change.size));
    }
    return err;
}

enum err event_memory_merge(struct engine *engine, struct store_batch *batch, const struct event_state *event) {
    SCOPED struct buf room = {0}, all = {0};
    struct event_state known;
    bool found;
    enum err err = event_memory_get(engine, event->uuid, &known, &room, &found);
    const struct event_state *later = event->timestamp > known.timestamp ? event : &known;
    struct change change = {.timestamp = later->timestamp, .source = later->source};
    if (change.source == 0) change.source = MAX(known.source, event->source);
    memcpy(change.uuid, event->uuid, UUID_BYTES);
    buf_put(&all, known.attributes);
    buf_put(&all, event->attributes);
    event_uuids_sort(&all, 0);
    if (err == OK) err = all.failed ? ERR_MEMORY : change_write(engine, batch, &change, bytes_of_buf(&all));
    return err;
}

/* --- sets of UUIDs --- */

static int uuid_compare(const void *a, const void *b) { return memcmp(a, b, UUID_BYTES); }

void event_uuids_sort(struct buf *uuids, size_t from) {
    if (uuids->failed || uuids->size <= from) return;
    size_t kept = from + UUID_BYTES;
    qsort(uuids->data + from, (uuids->size - from) / UUID_BYTES, UUID_BYTES, uuid_compare);
    for (size_t at = kept; at < uuids->size; at += UUID_BYTES) {
        if (uuid_compare(uuids->data + kept - UUID_BYTES, uuids->data + at) == 0) continue;
        memmove(uuids->data + kept, uuids->data + at, UUID_BYTES);
        kept += UUID_BYTES;
    }
    uuids->size = kept;
}

bool event_uuids_have(struct bytes sorted, const uint8_t uuid[static UUID_BYTES]) {
    return sorted.size > 0 && bsearch(uuid, sorted.data, sorted.size / UUID_BYTES, UUID_BYTES, uuid_compare);
}
