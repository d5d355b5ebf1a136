#include "node/apps/discussions/engine/comments/news_read.h"

#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/runtime/runtime.h"

#define READER_BYTES 8

/* The keys of facts are not sealed, so they are hashed under a key of the agency. News key 0 stands for the reader alone. */
static void reader_hash(const struct engine *engine, size_t secret, const struct principal *principal, uint64_t key,
                        uint8_t out[static END_HASH_BYTES]) {
    uint8_t news[AGENCY_ID_BYTES] = {0};
    char name[PRINCIPAL_TEXT_BYTES];
    put_be64(news, key);
    principal_text(name, principal);
    ends_hash(engine, secret, (struct object_name){news, bytes_of_text(name)}, out);
}

enum err news_read_put(struct engine *engine, const struct principal *principal, uint64_t key, uint64_t at_ms) {
    uint8_t name[READER_BYTES + END_HASH_BYTES], value[8];
    const size_t secret = ends_key(engine, NULL);
    reader_hash(engine, secret, principal, 0, name);
    reader_hash(engine, secret, principal, key, name + READER_BYTES);
    put_be64(value, key);
    const struct memory_fact fact = {.kind = FACT_NEWS_READ,
                                     .key = bytes_of(name, sizeof name),
                                     .value = bytes_of(value, sizeof value),
                                     .until_ms = at_ms + NEWS_KEPT_MS + DAY_MS};
    return memory_put(engine, NULL, &fact);
}

static bool key_take(void *keys, const struct memory_fact *fact) {
    if (fact->value.size == 8) (void)inflight_add(keys, get_be64(fact->value.data));
    return true;
}

enum err news_read_get(struct engine *engine, const struct principal *principal, struct inflight *keys) {
    enum err err = OK;
    for (size_t secret = 0; err == OK && secret < end_table_of(engine)->key_count; secret++) {
        uint8_t name[END_HASH_BYTES];
        reader_hash(engine, secret, principal, 0, name);
        err = memory_each(engine, FACT_NEWS_READ, bytes_of(name, READER_BYTES), key_take, keys);
    }
    return err;
}
