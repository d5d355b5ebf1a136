#include "node/formats/json/json_equal.h"

#include "node/formats/json/jsonwalk.h"

#include <sodium.h>

/* The state of computing a digest of a JSON value. The digests of members and list entries are added up, so their order does not
   matter. */
struct reader {
    uint8_t key[crypto_shorthash_KEYBYTES]; /* hash key, random for each comparison so that no collision can be prepared */
    uint64_t sums[JSON_DEPTH_MAX + 2];
    uint64_t names[JSON_DEPTH_MAX + 2]; /* for each nesting level, the hash of the name of the JSON member being read */
    size_t depth;
};

static uint64_t digest(const struct reader *reader, uint64_t kind, struct bytes text) {
    uint8_t out[crypto_shorthash_BYTES], pair[16];
    crypto_shorthash(out, text.size > 0 ? text.data : pair, text.size, reader->key);
    put_be64(pair, kind);
    put_be64(pair + 8, get_be64(out));
    crypto_shorthash(out, pair, sizeof pair, reader->key);
    return get_be64(out);
}

static void add(struct reader *reader, uint64_t kind, struct bytes text) {
    uint8_t value[8];
    put_be64(value, digest(reader, kind, text));
    reader->sums[reader->depth] += digest(reader, reader->names[reader->depth], bytes_of(value, sizeof value));
    reader->names[reader->depth] = 0;
}

static void on_open(void *context, bool object) {
    struct reader *reader = context;
    (void)object;
    reader->depth++;
    reader->sums[reader->depth] = reader->names[reader->depth] = 0;
}

static void on_close(void *context, bool object) {
    struct reader *reader = context;
    uint8_t sum[8];
    put_be64(sum, reader->sums[reader->depth]);
    reader->depth--;
    add(reader, object ? 1 : 2, bytes_of(sum, sizeof sum));
}

static void on_key(void *context, struct bytes key) {
    struct reader *reader = context;
    reader->names[reader->depth] = digest(reader, 3, key);
}

static void on_string(void *context, struct bytes value) { add(context, 4, value); }
static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) { add(context, 5 + scalar, number); }

bool json_equal(struct bytes a, struct bytes b) {
    static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};
    struct jsonwalk *walk = jsonwalk_new(&events);
    struct jsonwalk_fault fault;
    struct reader first = {.depth = 0}, second;
    randombytes_buf(first.key, sizeof first.key);
    second = first;
    bool same = walk && jsonwalk_run(walk, a, &first, &fault) == OK && jsonwalk_run(walk, b, &second, &fault) == OK &&
                first.sums[0] == second.sums[0];
    jsonwalk_free(walk);
    return same;
}
