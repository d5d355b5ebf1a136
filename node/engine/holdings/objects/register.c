#include "node/engine/holdings/objects/register.h"

#include "crypto/bisect.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/runtime/runtime.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#define PARTS_KEY_BYTES 24
#define PART_BYTES      12
#define PARTS_PER_FACT  (MEMORY_VALUE_BYTES_MAX / PART_BYTES)
#define IDLE_MS         (10 * 60 * 1000ull)

SCHEMA(publication_head, UINT(time_ms), UINT(last_count), BOOL(everybody), BOOL(others), FIXED_OR_EMPTY(group_id),
       BIN(readers, 0, REGISTER_READERS_MAX *REGISTER_READER_BYTES), BIN(withheld, 0, REGISTER_WITHHELD_BYTES),
       RECORD(source, secrecy), CHARS(by), UINT(first_ms));

uint32_t part_version(const struct item *item) {
    uint8_t key[crypto_shorthash_KEYBYTES] = {[8] = (uint8_t)item->tlp}, hash[crypto_shorthash_BYTES];
    put_be64(key, item->modified_ms);
    crypto_shorthash(hash, item->marks.size > 0 ? item->marks.data : key, item->marks.size, key);
    return get_be32(hash);
}

bool publication_grouped(const struct publication_head *head) { return !sodium_is_zero(head->group_id, HASH_BYTES); }

enum publication_reach publication_reaches(const struct publication_head *head, const uint8_t *agency_id, const uint8_t *group_id) {
    for (size_t at = 0; at + REGISTER_READER_BYTES <= head->readers.size; at += REGISTER_READER_BYTES)
        if (memcmp(head->readers.data + at, agency_id, REGISTER_READER_BYTES) == 0) return REACH_NAMED;
    const bool member = group_id && memcmp(head->group_id, group_id, HASH_BYTES) == 0;
    return head->everybody || head->others || member ? REACH_OPEN : REACH_NONE;
}

void register_id_text(char out[static REGISTER_ID_CHARS + 1], uint64_t id) {
    uint8_t bytes[8];
    put_be64(bytes, id);
    hex_encode(out, bytes_of(bytes, sizeof bytes));
}

uint64_t register_id_read(struct bytes text) {
    uint8_t bytes[8];
    return text.size == REGISTER_ID_CHARS && hex_decode(bytes, sizeof bytes, text) ? get_be64(bytes) : 0;
}

/* --- the index --- */

void register_free(struct engine *engine) {
    struct registry *registry = registry_of(engine);
    for (size_t i = 0; i < registry->count; i++) {
        buf_free(&registry->list[i].head);
        buf_free(&registry->list[i].listed);
    }
    free(registry->list);
    hashtable_free(&registry->inclusions);
    buf_free(&registry->times);
    buf_free(&registry->found);
    *registry = (struct registry){0};
}

static size_t place_of(const struct registry *registry, uint64_t id) {
    return BISECT(i, 0, registry->count, registry->list[i].id < id);
}

static struct registered *row_take(struct registry *registry, uint64_t id) {
    const size_t at = place_of(registry, id);
    if (at < registry->count && registry->list[at].id == id) return &registry->list[at];
    struct registered *grown = array_room(registry->list, registry->count, &registry->capacity, sizeof *grown);
    if (!grown) return NULL;
    registry->list = grown;
    memmove(grown + at + 1, grown + at, (registry->count++ - at) * sizeof *grown);
    grown[at] = (struct registered){.id = id};
    return &grown[at];
}

static bool part_index(struct registry *registry, struct registered *row, struct part part) {
    bool counted = false, several = false;
    uint64_t sharer = 0;
    for (const struct inclusion *other = NULL; (other = hashtable_next(&registry->inclusions, part.mark, other));) {
        if (other->id == row->id && other->version == part.version) return true;
        counted |= other->id == row->id;
        several |= sharer != 0 && sharer != other->id;
        sharer = other->id;
    }
    if (!counted && sharer != 0) row->shared_sum += part.mark;
    if (!counted && sharer != 0 && !several) registry->list[place_of(registry, sharer)].shared_sum += part.mark;
    struct inclusion *added = hashtable_add(&registry->inclusions, sizeof *added, part.mark);
    if (!added) return false;
    *added = (struct inclusion){added->mark, row->id, part.version, (uint32_t)(registry->times.size / 8 - 1)};
    if (row->parts == 0) row->marks[0] = part.mark;
    row->marks[1] = part.mark;
    row->parts += !counted;
    if (row->parts > REGISTER_LISTED_MAX) buf_free(&row->listed);
    if (row->parts <= REGISTER_LISTED_MAX && !counted) buf_put_raw(&row->listed, &part.mark, sizeof part.mark);
    return !row->listed.failed;
}

static bool parts_index(struct registry *registry, struct registered *row, const struct memory_fact *fact) {
    buf_put_u64(&registry->times, fact->key.size == PARTS_KEY_BYTES ? get_be64(fact->key.data + 16) : 0);
    bool good = !registry->times.failed;
    for (size_t at = 0; good && at + PART_BYTES <= fact->value.size; at += PART_BYTES)
        good = part_index(registry, row, (struct part){get_be64(fact->value.data + at), get_be32(fact->value.data + at + 8)});
    return good;
}

/* False: out of memory. */
static bool fact_index(void *context, const struct memory_fact *fact) {
    struct registry *registry = context;
    if (fact->key.size < 8 || get_be64(fact->key.data) == 0) return true;
    struct registered *row = row_take(registry, get_be64(fact->key.data));
    bool good = row != NULL;
    if (good && fact->kind == FACT_PUBLICATION) {
        buf_clear(&row->head);
        if (publication_head_read(&(struct publication_head){0}, fact->value)) buf_put(&row->head, fact->value);
        good = !row->head.failed;
    }
    if (good && fact->kind == FACT_PUBLICATION_RECALLED && fact->value.size == 8) row->recalled_ms = get_be64(fact->value.data);
    if (good && fact->kind == FACT_PUBLICATION_PARTS) good = parts_index(registry, row, fact);
    registry->loaded = good;
    return good;
}

void register_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    (void)batch;
    if (registry_of(engine)->loaded) fact_index(registry_of(engine), fact);
}

enum err register_open(struct engine *engine) {
    struct registry *registry = registry_of(engine);
    enum err err = OK;
    if (!registry->loaded) {
        register_free(engine);
        registry->loaded = true;
        for (uint8_t kind = FACT_PUBLICATION; kind <= FACT_PUBLICATION_RECALLED && err == OK && registry->loaded; kind++)
            err = memory_each(engine, kind, bytes_of(NULL, 0), fact_index, registry);
    }
    registry->used_ms = engine_monotonic_ms(engine);
    if (err != OK) registry->loaded = false;
    return err == OK && !registry->loaded ? ERR_MEMORY : err;
}

void register_work(struct engine *engine) {
    const struct registry *registry = registry_of(engine);
    if (registry->count > 0 && engine_monotonic_ms(engine) > registry->used_ms + IDLE_MS) register_free(engine);
}

/* --- reading --- */

const struct registered *register_find(const struct engine *engine, uint64_t id, struct publication_head *head) {
    const struct registry *registry = registry_of(engine);
    const size_t at = place_of(registry, id);
    if (at == registry->count || registry->list[at].id != id || registry->list[at].head.size == 0) return NULL;
    return !head || publication_head_read(head, bytes_of_buf(&registry->list[at].head)) ? &registry->list[at] : NULL;
}

static struct inclusions found_add(struct engine *engine, uint64_t mark) {
    struct registry *registry = registry_of(engine);
    for (const struct inclusion *each = NULL; (each = hashtable_next(&registry->inclusions, mark, each));)
        buf_put_raw(&registry->found, each, sizeof *each);
    if (registry->found.failed) engine_fail(engine, "out of memory for the register of publications");
    return (struct inclusions){(const void *)registry->found.data, registry->found.size / sizeof(struct inclusion)};
}

struct inclusions register_of_mark(struct engine *engine, uint64_t mark) {
    buf_clear(&registry_of(engine)->found);
    return found_add(engine, mark);
}

bool register_includes(struct engine *engine, uint64_t id, uint64_t mark) {
    const struct inclusions found = register_of_mark(engine, mark);
    for (size_t i = 0; i < found.count; i++)
        if (found.list[i].id == id) return true;
    return false;
}

size_t register_marks(const struct engine *engine, struct bytes id, uint64_t out[static REGISTER_MARKS_MAX]) {
    static_assert(END_KEYS_MAX <= REGISTER_MARKS_MAX, "an object has a mark under each key");
    uint8_t hash[END_HASH_BYTES];
    const size_t count = end_table_of(engine)->key_count;
    for (size_t key = 0; key < count; key++) {
        ends_hash(engine, key, (struct object_name){engine->agency_id, id}, hash);
        out[key] = get_be64(hash);
    }
    return count;
}

uint64_t register_keys(const struct engine *engine) {
    uint64_t marks[REGISTER_MARKS_MAX], sum = 0;
    for (size_t i = register_marks(engine, bytes_of(NULL, 0), marks); i-- > 0;) sum += marks[i];
    return sum | 1;
}

struct inclusions register_of_object(struct engine *engine, struct bytes id) {
    struct inclusions found = {0};
    uint64_t marks[REGISTER_MARKS_MAX];
    const size_t count = register_marks(engine, id, marks);
    buf_clear(&registry_of(engine)->found);
    for (size_t i = 0; i < count; i++) found = found_add(engine, marks[i]);
    return found;
}

bool register_has_version(struct engine *engine, const struct item *item, uint64_t until_ms) {
    const struct inclusions found = register_of_object(engine, item->id);
    const uint8_t *times = registry_of(engine)->times.data;
    for (const struct inclusion *each = found.list; each < found.list + found.count; each++)
        if (each->version == part_version(item) && get_be64(times + (size_t)8 * each->time_index) <= until_ms) return true;
    return false;
}

enum err register_head(struct engine *engine, uint64_t id, struct publication_head *head, struct buf *value) {
    uint8_t key[8];
    put_be64(key, id);
    const enum err err = memory_get(engine, FACT_PUBLICATION, bytes_of(key, sizeof key), value);
    return err == OK && !publication_head_read(head, bytes_of_buf(value)) ? ERR_CORRUPT : err;
}

enum err register_recalled(const struct engine *engine, uint64_t id) {
    uint8_t key[8];
    put_be64(key, id);
    return memory_get(engine, FACT_PUBLICATION_RECALLED, bytes_of(key, sizeof key), NULL);
}

enum err register_standing(struct engine *engine, uint64_t id, struct publication_head *head, struct buf *value) {
    const enum err err = register_recalled(engine, id);
    return err == ERR_NOT_FOUND ? register_head(engine, id, head, value) : err == OK ? ERR_NOT_FOUND : err;
}

/* --- writing --- */

uint64_t register_id_new(struct engine *engine) { return random_u64(&engine->random) | 1; }

static void fact_put(struct engine *engine, struct store_batch *batch, uint8_t kind, struct bytes key, const struct buf *value) {
    const struct memory_fact fact = {.kind = kind, .key = key, .value = bytes_of_buf(value)};
    const enum err err = value->failed ? ERR_MEMORY : memory_put(engine, batch, &fact);
    if (err == OK) register_learned(engine, batch, &fact);
    if (err != OK) engine_notice(engine, "the register of publications cannot be written: %s", err_text(err));
}

void register_put(struct engine *engine, uint64_t id, const struct publication_head *head, const struct part *parts, size_t count) {
    SCOPED struct buf value = {0};
    uint8_t key[8];
    put_be64(key, id);
    value.failed = publication_head_write(&value, head) != OK;
    fact_put(engine, NULL, FACT_PUBLICATION, bytes_of(key, sizeof key), &value);
    register_parts_put(engine, NULL, id, head->time_ms, parts, count);
}

void register_parts_put(struct engine *engine, struct store_batch *batch, uint64_t id, uint64_t time_ms, const struct part *parts,
                        size_t count) {
    SCOPED struct buf value = {0};
    uint8_t key[8 + HASH_BYTES];
    put_be64(key, id);
    for (size_t first = 0; first < count; first += PARTS_PER_FACT) {
        buf_clear(&value);
        for (size_t i = first; i < count && i < first + PARTS_PER_FACT; i++) {
            buf_put_u64(&value, parts[i].mark);
            buf_put_u32(&value, parts[i].version);
        }
        hash_of(key + 8, "comity-parts", bytes_of_buf(&value), bytes_of(NULL, 0));
        put_be64(key + 16, time_ms);
        fact_put(engine, batch, FACT_PUBLICATION_PARTS, bytes_of(key, PARTS_KEY_BYTES), &value);
    }
}

enum err register_comments_put(struct engine *engine, uint64_t id, enum comments_to to) {
    const uint8_t value = (uint8_t)to;
    uint8_t key[8];
    put_be64(key, id);
    return memory_put(
        engine, NULL,
        &(struct memory_fact){.kind = FACT_PUBLICATION_COMMENTS, .key = bytes_of(key, sizeof key), .value = bytes_of(&value, 1)});
}

enum err register_comments(const struct engine *engine, uint64_t id, enum comments_to *out) {
    SCOPED struct buf value = {0};
    uint8_t key[8];
    put_be64(key, id);
    const enum err err = memory_get(engine, FACT_PUBLICATION_COMMENTS, bytes_of(key, sizeof key), &value);
    *out = err != OK                                                 ? COMMENTS_UNSAID
           : value.size == 1 && value.data[0] == COMMENTS_TO_READERS ? COMMENTS_TO_READERS
                                                                     : COMMENTS_TO_AUTHOR;
    return err == ERR_NOT_FOUND ? OK : err;
}

void register_recall(struct engine *engine, struct store_batch *batch, uint64_t id) {
    SCOPED struct buf value = {0};
    uint8_t key[8];
    put_be64(key, id);
    buf_put_u64(&value, engine_wall_ms(engine));
    fact_put(engine, batch, FACT_PUBLICATION_RECALLED, bytes_of(key, sizeof key), &value);
}
