#include "node/engine/base/runtime/rows.h"

#include "crypto/secret.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/read_failures.h"

#include <assert.h>
#include <string.h>

static enum err answer_of(enum err read, bool *found) {
    if (found) *found = read == OK;
    return read == ERR_NOT_FOUND ? OK : read;
}

enum err rows_need(struct store *store, struct row_key key, struct buf *value) {
    SCOPED struct buf unwanted = {0};
    const enum err read = store_meta(store, key.text, value ? value : &unwanted);
    if (unwanted.size > 0) secret_wipe(unwanted.data, unwanted.size);
    return read;
}

enum err rows_get(struct store *store, struct row_key key, struct buf *value, bool *found) {
    return answer_of(rows_need(store, key, value), found);
}

enum err rows_get_settled(struct store *store, struct row_key key, struct buf *value, bool *found) {
    return answer_of(store_meta_settled(store, key.text, value), found);
}

enum err rows_get_numbers(struct store *store, struct row_key key, uint64_t *numbers, size_t count, bool *found) {
    SCOPED struct buf value = {0};
    enum err read = rows_need(store, key, &value);
    if (read == OK && value.size != 8 * count) read = store_read_note(store, ERR_CORRUPT);
    for (size_t i = 0; read == OK && i < count; i++) numbers[i] = get_be64(value.data + 8 * i);
    return answer_of(read, found);
}

/* It has either `visit` or `load`. */
struct rows_walk {
    struct store *store;
    const struct row_kind *kind;
    rows_visitor *visit;
    rows_loader *load;
    void *context;
    enum err err;
};

static bool walk_step(void *context, const char *key, struct bytes value) {
    struct rows_walk *walk = context;
    struct stored_row row;
    if (!row_key_parse(&row, walk->kind, key)) {
        walk->err = store_read_note(walk->store, ERR_CORRUPT);
        return false;
    }
    row.value = value;
    if (walk->visit) return walk->visit(walk->context, &row);
    walk->err = walk->load(walk->context, &row);
    return walk->err == OK;
}

static enum err walk_run(struct rows_walk *walk, const struct row_key *prefix, const struct row_key *from) {
    const char *first = strcmp(from->text, prefix->text) > 0 ? from->text : prefix->text;
    const enum err err = store_meta_from(walk->store, prefix->text, first, walk_step, walk);
    return err != OK ? err : walk->err;
}

enum err rows_each(struct store *store, struct row_range range, rows_visitor *visit, void *context) {
    return rows_each_from(store, range, range.prefix, visit, context);
}

enum err rows_each_from(struct store *store, struct row_range range, struct row_key from, rows_visitor *visit, void *context) {
    struct rows_walk walk = {.store = store, .kind = range.kind, .visit = visit, .context = context};
    return walk_run(&walk, &range.prefix, &from);
}

enum err rows_load(struct store *store, struct row_range range, rows_loader *load, void *context) {
    struct rows_walk walk = {.store = store, .kind = range.kind, .load = load, .context = context};
    return walk_run(&walk, &range.prefix, &range.prefix);
}

static bool first_note(void *found, const struct stored_row *row) {
    (void)row;
    *(bool *)found = true;
    return false;
}

enum err rows_any(struct store *store, struct row_range range, bool *found) {
    *found = false;
    return rows_each(store, range, first_note, found);
}

void rows_put(struct store_batch *batch, struct row_key key, struct bytes value) { store_batch_meta(batch, key.text, value); }

void rows_put_numbers(struct store_batch *batch, struct row_key key, const uint64_t *numbers, size_t count) {
    uint8_t value[8 * ROWS_NUMBERS_MAX];
    assert(count <= ROWS_NUMBERS_MAX);
    for (size_t i = 0; i < count; i++) put_be64(value + 8 * i, numbers[i]);
    rows_put(batch, key, bytes_of(value, 8 * count));
}

enum err rows_put_record(struct store_batch *batch, struct row_key key, const struct schema *schema, const void *record) {
    SCOPED struct buf value = {0};
    const enum err err = schema_write(&value, schema, record);
    if (err == OK) rows_put(batch, key, bytes_of_buf(&value));
    return err;
}

void rows_drop(struct store_batch *batch, struct row_key key) { store_batch_meta_delete(batch, key.text); }

void rows_erase(struct store_batch *batch, struct row_key key) { store_batch_erase_meta(batch, key.text); }

void rows_scrub(struct store_batch *batch, const struct row_kind *first, const struct row_kind *last) {
    struct row_key end = ROW_RANGE_AS(last).prefix;
    end.text[strlen(end.text)] = '~'; /* sorts behind every part */
    store_batch_erase_between(batch, first->prefix, end.text);
}

void rows_halt(struct engine *engine, struct row_key key, enum err err) {
    assert(err != OK);
    engine_fail(engine, "the store's row %s cannot be read: %s%s", key.text, err_text(err),
                err == ERR_MEMORY ? "" : ". Run `comity rebuild`");
    store_wait(engine->store); /* earlier commits would share the failure */
    struct store_batch *batch = store_batch_new(engine->store);
    store_batch_failed(batch, err);
    store_commit(engine->store, batch, 0);
}

bool rows_get_or_halt(struct engine *engine, struct row_key key, struct buf *value) {
    bool found;
    const enum err err = rows_get(engine->store, key, value, &found);
    if (err != OK) rows_halt(engine, key, err);
    return found;
}

bool rows_get_numbers_or_halt(struct engine *engine, struct row_key key, uint64_t *numbers, size_t count) {
    bool found;
    const enum err err = rows_get_numbers(engine->store, key, numbers, count, &found);
    if (err != OK) rows_halt(engine, key, err);
    return found;
}
