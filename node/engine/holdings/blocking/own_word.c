#include "node/engine/holdings/blocking/own_word.h"

#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/correction.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"

#include <sys/param.h>

struct objected {
    uint64_t key, at_ms, listing;
    struct buf said; /* what each objection calls harmless, 8 bytes each */
    uint64_t stamp;  /* a digest of `at_ms` and `said`; never 0 */
    uint64_t read;   /* the `stamp` for which `keys` were read; 0: they have to be read */
    struct buf name; /* the author, then the id */
    struct buf keys; /* of its values, 8 bytes each */
};

struct objected_value {
    uint64_t key, at_ms;
};

static uint64_t object_key(const struct engine *engine, const uint8_t *author, struct bytes id) {
    return store_id_mark(engine->store, id) ^ get_be64(author);
}

static uint64_t value_key(const struct engine *engine, struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    return claim_key(engine, search_key_of(value, room));
}

uint64_t own_word_ms(const struct engine *engine, const struct object_view *report, struct observable value) {
    const struct hashtable *values = &own_word_of(engine)->values;
    if (values->count == 0) return 0;
    const uint64_t key = value_key(engine, value);
    const struct objected_value *found = hashtable_find(values, key);
    if (!found) found = hashtable_find(values, key ^ object_key(engine, report->author, report->item.id));
    return found ? found->at_ms : 0;
}

/* --- the objections --- */

size_t indicator_values(const struct item *item) {
    size_t count = 0;
    for (size_t i = 0; i < item->observable_count; i++) count += !observable_doubles(item, i);
    return bytes_equal_text(item->type, "indicator") ? count : 0;
}

uint64_t own_word_harmless(const struct engine *engine, struct bytes said) {
    if (said.size == 0) return HARMLESS_ONLY;
    if (bytes_equal_text(said, COMMENT_HARMLESS_NONE)) return HARMLESS_NONE;
    return bytes_equal_text(said, COMMENT_HARMLESS_ALL) ? HARMLESS_ALL : store_id_mark(engine->store, said) | UINT64_C(1) << 63;
}

void own_word_begin(struct engine *engine) { own_word_of(engine)->listing++; }

void own_word_objection(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id, uint64_t at_ms,
                        uint64_t harmless) {
    struct own_word *word = own_word_of(engine);
    if (harmless == HARMLESS_NONE) return;
    struct objected *object = hashtable_put(&word->objects, sizeof *object, object_key(engine, author, id));
    if (object && object->name.size == 0) {
        buf_put_raw(&object->name, author, AGENCY_ID_BYTES);
        buf_put(&object->name, id);
    }
    if (object && object->listing != word->listing) buf_clear(&object->said);
    if (object) buf_put_u64(&object->said, harmless);
    if (!object || object->name.failed || object->said.failed) {
        engine_fail(engine, "out of memory for this agency's objections");
        return;
    }
    object->at_ms = MAX(at_ms, object->listing == word->listing ? object->at_ms : 1);
    object->stamp = fnv_add(object->at_ms, bytes_of_buf(&object->said)) | 1;
    object->listing = word->listing;
}

static void objected_free(struct objected *object) {
    buf_free(&object->name);
    buf_free(&object->said);
    buf_free(&object->keys);
}

void own_word_end(struct engine *engine) {
    struct own_word *word = own_word_of(engine);
    word->due |= word->listing == 1;
    for (size_t slot = 0; slot < word->objects.capacity;) {
        struct objected *object = hashtable_at(&word->objects, slot);
        word->due |= object && (object->listing != word->listing || object->read != object->stamp);
        if (object && object->listing != word->listing) {
            objected_free(object);
            hashtable_remove(&word->objects, object);
        } else {
            slot++;
        }
    }
}

static void object_touch(struct engine *engine, const uint8_t *author, struct bytes id, uint64_t cursor) {
    struct own_word *word = own_word_of(engine);
    struct objected *object = hashtable_find(&word->objects, object_key(engine, author, id));
    if (!object) return;
    object->read = 0;
    word->due = true;
    word->due_cursor = MAX(word->due_cursor, cursor);
}

void own_word_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    if (own_word_of(engine)->objects.count == 0) return;
    struct object_view view = {.author = object->head->agency_id, .item = *object->item};
    if (walk_unwrap(&view)) object_touch(engine, view.author, view.item.id, object->cursor);
}

void own_word_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    (void)batch;
    if (own_word_of(engine)->objects.count > 0) object_touch(engine, object->author, object->item->id, 0);
}

/* --- their values --- */

static bool is_called_harmless(struct engine *engine, struct bytes said, struct observable value, bool only) {
    struct buf text = {0};
    observable_text(&text, value);
    if (text.failed) engine_fail(engine, "out of memory for this agency's objections");
    const uint64_t named = own_word_harmless(engine, bytes_of_buf(&text));
    buf_free(&text);
    for (size_t at = 0; at < said.size; at += 8) {
        const uint64_t each = get_be64(said.data + at);
        if (each == HARMLESS_ALL || (each == HARMLESS_ONLY ? only : each == named)) return true;
    }
    return false;
}

/* Counts the values that the indicator asks to block, and puts their keys in `out`: all, or those that `said` calls harmless. */
static size_t keys_read(struct engine *engine, const struct item *item, const struct buf *said,
                        uint64_t out[static ITEM_OBSERVABLES_MAX]) {
    struct claim claim;
    const bool only = indicator_values(item) == 1;
    size_t count = 0;
    claim_read(&claim, item);
    for (size_t i = 0; i < item->observable_count; i++)
        if (claim_says(&claim, i) == VERDICT_REPORTED &&
            (!said || is_called_harmless(engine, bytes_of_buf(said), item->observables[i], only)))
            out[count++] = value_key(engine, item->observables[i]);
    return count;
}

/* Finds the values that the indicator had at the objection, and still has. If only later versions are left, their values are freed
   for this indicator alone, or its author could choose which of the others' reports stop blocking. */
static enum err objected_read(struct engine *engine, struct objected *object) {
    const uint8_t *author = object->name.data;
    const struct stored_versions stored =
        stored_versions(engine, bytes_of(object->name.data + AGENCY_ID_BYTES, object->name.size - AGENCY_ID_BYTES));
    uint64_t then[ITEM_OBSERVABLES_MAX], now[ITEM_OBSERVABLES_MAX], first = 0, seen = 0, current = 0;
    struct object_view view;
    if (stored.err != OK) return stored.err;
    for (const struct stored_version *each = stored.list; each && each < stored.list + stored.count; each++) {
        if (!stored_shown_of(each, author)) continue;
        if (first == 0) first = each->cursor;
        if (each->version.written_ms <= object->at_ms) seen = each->cursor;
        if (each->current) current = each->cursor;
    }
    buf_clear(&object->keys);
    if (current == 0 || object_view_at(engine, &view, seen ? seen : first) != OK) return OK;
    const bool known = seen != 0 || view.head.arrived_ms <= object->at_ms;
    if (!known && correction_changed(view.item.text, "pattern")) return OK;
    const size_t then_count = keys_read(engine, &view.item, &object->said, then);
    const size_t now_count = object_view_at(engine, &view, current) == OK ? keys_read(engine, &view.item, NULL, now) : 0;
    for (size_t i = 0; i < then_count; i++)
        for (size_t k = 0; k < now_count; k++)
            if (then[i] == now[k]) buf_put_u64(&object->keys, known ? now[k] : now[k] ^ object->key);
    return buf_result(&object->keys);
}

/* Returns a digest of the values. */
static uint64_t values_make(struct engine *engine) {
    struct own_word *word = own_word_of(engine);
    uint64_t digest = 0;
    hashtable_clear(&word->values);
    for (struct objected *object = NULL; (object = hashtable_each(&word->objects, object)) != NULL;) {
        const struct read_mark mark = store_read_mark(engine->store);
        const enum err err = object->read == object->stamp ? OK : objected_read(engine, object);
        const bool read = err == OK && store_read_since(engine->store, mark) == OK;
        object->read = read ? object->stamp : 0;
        word->due |= !read;
        for (size_t at = 0; at + 8 <= object->keys.size; at += 8) {
            struct objected_value *value = hashtable_put(&word->values, sizeof *value, get_be64(object->keys.data + at));
            if (!value) engine_fail(engine, "out of memory for this agency's objections");
            if (value) value->at_ms = MAX(value->at_ms, object->at_ms);
        }
    }
    for (const struct objected_value *value = NULL; (value = hashtable_each(&word->values, value)) != NULL;)
        digest += value->key ^ value->at_ms;
    return digest;
}

void own_word_work(struct engine *engine) {
    struct own_word *word = own_word_of(engine);
    if (!word->due || claims_end(engine) < word->due_cursor || recalls_of(engine)->writing) return;
    if (engine_monotonic_ms(engine) < word->retry_ms) {
        engine_wake_at(engine, word->retry_ms);
        return;
    }
    word->due = false;
    const uint64_t digest = values_make(engine);
    word->retry_ms = word->due ? engine_monotonic_ms(engine) + STORED_RETRY_MS : 0;
    if (digest == word->told) return;
    struct store_batch *batch = store_batch_new(engine->store);
    word->told = digest;
    rows_put_numbers(batch, ROW_KEY(ROW_OWN_WORD), &word->told, 1);
    quarantine_fence(engine, batch);
}

enum err own_word_load(struct engine *engine) {
    return rows_get_numbers(engine->store, ROW_KEY(ROW_OWN_WORD), &own_word_of(engine)->told, 1, NULL);
}

void own_word_free(struct engine *engine) {
    struct own_word *word = own_word_of(engine);
    for (struct objected *object = NULL; (object = hashtable_each(&word->objects, object)) != NULL;) objected_free(object);
    hashtable_free(&word->objects);
    hashtable_free(&word->values);
}
