#include "node/engine/sharing/exchange/traces.h"

#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

static struct object_name name_of(const struct dialogue_source *source) {
    return (struct object_name){source->author, bytes_of_text(source->id)};
}

bool traces_of_request(const struct dialogue_source *source) { return statement_is(bytes_of_text(source->id)); }

/* --- the ends of sources --- */

void traces_end_put(struct engine *engine, struct store_batch *batch, const struct dialogue_source *source, enum source_end end,
                    uint64_t until_ms) {
    uint8_t key[END_HASH_BYTES + 1] = {[END_HASH_BYTES] = (uint8_t)end}, value[8];
    ends_hash(engine, ends_key(engine, batch), name_of(source), key);
    put_be64(value, until_ms);
    const struct memory_fact fact = {.kind = FACT_SOURCE_ENDED, .key = bytes_of(key, sizeof key), .value = bytes_of(value, 8)};
    const enum err err = memory_put(engine, batch, &fact);
    if (err != OK)
        engine_event(engine, LOG_RECALL_FAILED, NULL, "the end of a request or permission cannot be kept: %s", err_text(err));
    traces_of(engine)->due = true;
}

void traces_words_end(struct engine *engine, struct store_batch *batch, const struct dialogue_source *source) {
    traces_end_put(engine, batch, source, SOURCE_WORDS, source->at_ms);
}

void traces_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    (void)batch;
    (void)fact;
    traces_of(engine)->due = true;
}

bool traces_has_end(struct engine *engine, const struct dialogue_source *source, enum end_kind kind) {
    const struct ends ends = ends_of(engine, name_of(source));
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        if (end->kind == kind && standing_in_force(ends, end)) return true;
    return false;
}

struct judging {
    uint64_t at_ms;
    enum source_end end;
};

static bool end_visit(void *context, const struct memory_fact *fact) {
    struct judging *judging = context;
    if (fact->key.size != END_HASH_BYTES + 1 || fact->value.size != 8 || get_be64(fact->value.data) < judging->at_ms) return true;
    const uint8_t end = fact->key.data[END_HASH_BYTES];
    if (end > judging->end && end <= SOURCE_ERASED) judging->end = (enum source_end)end;
    return true;
}

/* The end of a request also comes as an order through the log, to a sibling without a link. */
enum source_end traces_end_of(struct engine *engine, const struct dialogue_source *source) {
    struct judging judging = {source->at_ms, SOURCE_LIVES};
    uint8_t hash[END_HASH_BYTES];
    if (traces_of_request(source) && traces_has_end(engine, source, END_ERASED)) return SOURCE_ERASED;
    if (traces_of_request(source) && traces_has_end(engine, source, END_RECALLED)) judging.end = SOURCE_GONE;
    for (size_t i = 0; memory_count(engine, FACT_SOURCE_ENDED) > 0 && i < end_table_of(engine)->key_count; i++) {
        ends_hash(engine, i, name_of(source), hash);
        if (memory_each(engine, FACT_SOURCE_ENDED, bytes_of(hash, sizeof hash), end_visit, &judging) != OK)
            engine_event(engine, LOG_STORE_DAMAGED, NULL, "the ends of requests and permissions cannot be read");
    }
    return judging.end == SOURCE_WORDS && !source->words ? SOURCE_LIVES : judging.end;
}

/* --- rows --- */

uint64_t traces_filter_bit(const struct engine *engine, struct bytes id) {
    return store_id_mark(engine->store, id) % TRACES_FILTER_BITS;
}

void traces_row_kept(struct engine *engine, const struct dialogue *dialogue, const void *row) {
    struct dialogue_source source;
    if (!dialogue->source) return;
    dialogue->source(engine, row, &source);
    const uint64_t bit = traces_filter_bit(engine, bytes_of_text(source.id));
    traces_of(engine)->filter[bit / 8] |= (uint8_t)(1u << bit % 8);
    traces_of(engine)->due |= traces_end_of(engine, &source) != SOURCE_LIVES;
}

enum source_end traces_row_fade(struct engine *engine, const struct dialogue *dialogue, void *row) {
    struct dialogue_source source;
    if (!dialogue->source) return SOURCE_LIVES;
    dialogue->source(engine, row, &source);
    const enum source_end end = traces_end_of(engine, &source);
    if (end == SOURCE_WORDS) memset((uint8_t *)row + dialogue->words, 0, sizeof(struct bytes));
    return end;
}

bool traces_row_lives(struct engine *engine, const struct dialogue *dialogue, void *row) {
    return traces_row_fade(engine, dialogue, row) < SOURCE_GONE;
}
