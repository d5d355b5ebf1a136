#include "node/engine/serving/query/consumers.h"

#include "crypto/bisect.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/serving/query/subscriptions.h"

#include <stdlib.h>
#include <string.h>

#define ROW_BYTES (CONSUMERS_HASH_BYTES + 8)

/* --- identity and terms --- */

static void key_of(uint8_t out[static CONSUMERS_HASH_BYTES], enum fetch_kind kind, struct bytes name) {
    const uint8_t byte = (uint8_t)kind;
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-consumer", bytes_of(&byte, 1), name);
    memcpy(out, hash, CONSUMERS_HASH_BYTES);
}

static int ids_compare(const void *a, const void *b) { return memcmp(a, b, HASH_BYTES); }

bool consumer_of(struct consumer_stand *out, const struct fetch_question *question) {
    uint8_t facts[4 + 4], hash[HASH_BYTES];
    struct scope scope = question->scope;
    *out = (struct consumer_stand){0};
    if (question->kind == FETCH_KIND_NONE) return false;
    /* The order in which a token names its groups is irrelevant. */
    qsort(scope.groups, scope.count, HASH_BYTES, ids_compare);
    put_be32(facts, question->labels);
    put_be32(facts + 4, (uint32_t)(scope.any | scope.only << 1) | scope_given(&scope) << 2);
    hash_of(hash, "comity-consumer-scope", bytes_of(facts, sizeof facts),
            bytes_of(scope.groups, scope.any ? 0 : scope.count * HASH_BYTES));
    hash_of(hash, "comity-consumer-terms", bytes_of(hash, sizeof hash), question->terms);
    memcpy(out->terms, hash, CONSUMERS_HASH_BYTES);
    key_of(out->key, question->kind, question->who);
    return true;
}

void consumer_of_subscription(struct consumer_stand *out, const struct subscription *subscription) {
    *out = (struct consumer_stand){0};
    key_of(out->key, FETCH_KIND_SUBSCRIPTION, bytes_of_text(subscription->name));
    /* A subscription's filter, label and exit never change. The values that a filter names are stored only in the filter itself. */
    put_be64(out->terms, subscription->number);
    put_be64(out->terms + 8, subscription->created_ms);
}

/* --- rows --- */

static size_t place_of(const struct consumers *all, const uint8_t *key, bool *found) {
    const size_t at = BISECT(i, 0, all->count, memcmp(all->rows[i].stand.key, key, CONSUMERS_HASH_BYTES) < 0);
    *found = at < all->count && memcmp(all->rows[at].stand.key, key, CONSUMERS_HASH_BYTES) == 0;
    return at;
}

const struct consumer_row *consumers_find(const struct consumers *all, const struct consumer_stand *stand) {
    bool found;
    size_t at = place_of(all, stand->key, &found);
    return found ? &all->rows[at] : NULL;
}

static bool agrees(const struct consumer_row *row, const struct consumer_stand *stand) {
    return row && memcmp(row->stand.terms, stand->terms, CONSUMERS_HASH_BYTES) == 0;
}

bool consumers_agree(const struct consumers *all, const struct consumer_stand *stands, size_t count, uint64_t *fence) {
    *fence = 0;
    for (size_t i = 0; i < count; i++) {
        const struct consumer_row *row = consumers_find(all, &stands[i]);
        if (!agrees(row, &stands[i])) return false;
        if (row->fence > *fence) *fence = row->fence;
    }
    return true;
}

/* Drops the row that changed longest ago. */
static void oldest_forget(struct consumers *all, struct store_batch *batch) {
    size_t oldest = 0;
    for (size_t i = 1; i < all->count; i++)
        if (all->rows[i].fence < all->rows[oldest].fence) oldest = i;
    rows_drop(batch, ROW_KEY(ROW_CONSUMER, all->rows[oldest].stand.key));
    memmove(&all->rows[oldest], &all->rows[oldest + 1], (all->count - oldest - 1) * sizeof *all->rows);
    all->count--;
}

static enum err grow(struct consumers *all) {
    struct consumer_row *grown = array_room(all->rows, all->count, &all->capacity, sizeof *grown);
    if (grown) all->rows = grown;
    return grown ? OK : ERR_MEMORY;
}

static enum err row_set(struct consumers *all, struct store_batch *batch, const struct consumer_row *row) {
    uint8_t value[ROW_BYTES];
    bool found;
    place_of(all, row->stand.key, &found);
    if (!found && all->count == CONSUMERS_MAX) oldest_forget(all, batch);
    enum err err = grow(all);
    if (err != OK) return err;
    size_t at = place_of(all, row->stand.key, &found);
    if (!found) {
        memmove(&all->rows[at + 1], &all->rows[at], (all->count - at) * sizeof *all->rows);
        all->count++;
    }
    all->rows[at] = *row;
    memcpy(value, row->stand.terms, CONSUMERS_HASH_BYTES);
    put_be64(value + CONSUMERS_HASH_BYTES, row->fence);
    rows_put(batch, ROW_KEY(ROW_CONSUMER, row->stand.key), bytes_of(value, sizeof value));
    return OK;
}

enum err consumers_fence(struct engine *engine, struct store_batch *batch, const struct consumer_stand *stands, size_t count) {
    struct consumers *all = consumers_of(engine);
    uint64_t fence = tombstones_number(tombstones_of(engine));
    enum err err = OK;
    for (size_t i = 0; err == OK && i < count; i++) {
        const struct consumer_row row = {stands[i], fence};
        if (!agrees(consumers_find(all, &stands[i]), &stands[i])) err = row_set(all, batch, &row);
    }
    return err;
}

/* --- on disk --- */

/* The rows arrive in the order of their keys. */
static enum err one_load(void *context, const struct stored_row *stored) {
    struct consumers *all = context;
    struct consumer_row row = {0};
    enum err err = stored->value.size == ROW_BYTES ? grow(all) : ERR_CORRUPT;
    if (err != OK) return err;
    memcpy(row.stand.key, stored->id, sizeof row.stand.key);
    memcpy(row.stand.terms, stored->value.data, CONSUMERS_HASH_BYTES);
    row.fence = get_be64(stored->value.data + CONSUMERS_HASH_BYTES);
    all->rows[all->count++] = row;
    return OK;
}

enum err consumers_load(struct engine *engine) {
    return rows_load(engine->store, ROW_RANGE(ROW_CONSUMER), one_load, consumers_of(engine));
}

void consumers_free(struct engine *engine) {
    free(consumers_of(engine)->rows);
    *consumers_of(engine) = (struct consumers){0};
}
