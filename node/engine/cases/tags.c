#include "node/engine/cases/tags.h"

#include "gossip/codec/schema_table.h"
#include "node/control/requests_tags.h"
#include "node/engine/objects/walk.h"
#include "node/engine/policy/secrecy_of.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/recall/withdrawals/tombstones.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/values/search_key.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define TURN         1024
#define DOUBT_MS     3000 /* a version with a stricter label may follow the recall of its forerunner */
#define SEARCH_MS    MINUTE_MS
#define REMOVAL_DAYS 90 /* a sibling that is away for longer brings a removed tag back */

SCHEMA(tag, IS(1), LINE(text, 1, TAG_BYTES_MAX), UINT(value.kind, 0, OBSERVABLE_KIND_COUNT - 1),
       BIN(value.value, 0, ITEM_VALUE_BYTES_MAX), FIXED(author), STR(id, 1, ITEM_ID_BYTES_MAX), RECORD(secrecy, secrecy),
       STR(by, 0, PRINCIPAL_TEXT_BYTES));

/* --- texts and subjects --- */

static struct bytes name_of(struct bytes text) {
    const uint8_t *sign = text.size > 0 ? memchr(text.data, '=', text.size) : NULL;
    return sign ? bytes_of(text.data, (size_t)(sign - text.data)) : text;
}

static struct bytes small(uint8_t room[static TAG_BYTES_MAX], struct bytes text) {
    if (text.size > TAG_BYTES_MAX) text.size = TAG_BYTES_MAX;
    for (size_t i = 0; i < text.size; i++) room[i] = (uint8_t)tolower(text.data[i]);
    return bytes_of(room, text.size);
}

bool tag_text_valid(struct bytes text) {
    const struct bytes name = name_of(text);
    if (name.size == 0 || name.size + 1 == text.size || text.size > TAG_BYTES_MAX || name.data[0] == '-') return false;
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t byte = text.data[i];
        if (byte < ' ' || byte == 0x7f || (i < name.size && byte < 0x80 && !isalnum(byte) && !strchr("._:/-", byte))) return false;
    }
    return true;
}

bool tag_fits(struct bytes asked, struct bytes text) {
    if (name_of(asked).size == asked.size) text = name_of(text);
    return asked.size == text.size && asked.size > 0 &&
           strncasecmp((const char *)asked.data, (const char *)text.data, asked.size) == 0;
}

static struct tag_subject hashed(const char *purpose, struct bytes first, struct bytes second) {
    struct tag_subject subject;
    uint8_t hash[HASH_BYTES];
    hash_of(hash, purpose, first, second);
    memcpy(subject.id, hash, sizeof subject.id);
    return subject;
}

struct tag_subject tag_subject_of_value(struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    value = search_key_for_identity(value, room);
    return hashed("comity-tag-value", bytes_of(&(uint8_t){(uint8_t)value.kind}, 1), value.value);
}

struct tag_subject tag_subject_of_object(const uint8_t author[static AGENCY_ID_BYTES], struct bytes id) {
    return hashed("comity-tag-object", bytes_of(author, AGENCY_ID_BYTES), id);
}

static struct tag_subject subject_of(const struct tag *tag) {
    return tag->value.kind != 0 ? tag_subject_of_value(tag->value) : tag_subject_of_object(tag->author, tag->id);
}

/* --- the index --- */

enum key { BY_SUBJECT, BY_WITNESS, BY_TEXT };

static uint64_t key_of(enum key key, struct bytes bytes) {
    uint8_t room[TAG_BYTES_MAX];
    return hashtable_hash(key == BY_TEXT ? small(room, bytes) : bytes) + key;
}

static void index_follow(struct engine *engine) {
    struct tags *tags = tags_of(engine);
    struct case_row row;
    struct tag tag;
    if (tags->indexed + 1 == tag_rows_of(engine)->next) return;
    while (case_row_next(engine, NULL, CASE_ROW_TAG, &tags->indexed, &row)) {
        if (!tag_read(&tag, row.body)) continue;
        const uint64_t keys[] = {key_of(BY_SUBJECT, bytes_of(row.case_id, CASE_ID_BYTES)), key_of(BY_WITNESS, tag.id),
                                 key_of(BY_TEXT, name_of(tag.text)), key_of(BY_TEXT, tag.text)};
        for (size_t i = 0; i < 4; i++)
            if ((i < 3 || keys[3] != keys[2]) && !multimap_add(&tags->index, keys[i], tags->indexed))
                engine_fail(engine, "out of memory for private tags");
    }
}

/* Gets the next tag under this key; *at is 0 at the start. Rows may be removed meanwhile. */
static const struct case_entry *found_next(struct engine *engine, uint64_t key, uint32_t *at, struct tag *out) {
    uint64_t number;
    if (*at == 0) index_follow(engine);
    while (multimap_next(&tags_of(engine)->index, key, at, &number)) {
        const struct case_entry *entry = case_entry_at(engine, number);
        if (entry && tag_read(out, entry->row.body)) return entry;
    }
    return NULL;
}

/* The same for a subject, and only those that a principal may see; null: all. */
static const struct case_entry *subject_next(struct engine *engine, const struct principal *principal,
                                             const struct tag_subject *subject, uint32_t *at, struct tag *out) {
    const uint64_t key = key_of(BY_SUBJECT, bytes_of(subject->id, CASE_ID_BYTES));
    for (const struct case_entry *entry; (entry = found_next(engine, key, at, out));)
        if (memcmp(entry->row.case_id, subject->id, CASE_ID_BYTES) == 0 &&
            (!principal || secrecy_shown(engine, principal, &out->secrecy)))
            return entry;
    return NULL;
}

/* --- reading --- */

static const struct case_entry *latest(struct engine *engine, const struct principal *principal, const struct tag_subject *subject,
                                       struct bytes name) {
    const struct case_entry *entry, *best = NULL;
    struct tag tag;
    for (uint32_t at = 0; (entry = subject_next(engine, principal, subject, &at, &tag));)
        if (tag_fits(name, tag.text) && (!best || entry->row.changed_ms > best->row.changed_ms ||
                                         (entry->row.changed_ms == best->row.changed_ms && entry->digest > best->digest)))
            best = entry;
    return best;
}

void tags_each(struct engine *engine, const struct principal *principal, struct tag_subject subject, tag_visit *visit,
               void *context) {
    const struct case_entry *entry;
    struct tag tag;
    for (uint32_t at = 0; (entry = subject_next(engine, principal, &subject, &at, &tag));)
        if (latest(engine, principal, &subject, name_of(tag.text)) == entry) visit(context, entry, &tag);
}

static void line_put(void *out, const struct case_entry *entry, const struct tag *tag) {
    (void)entry;
    buf_put(out, tag->text);
    buf_put_u8(out, '\n');
}

void tags_lines(struct buf *out, struct engine *engine, const struct principal *principal, const struct object_view *view) {
    if (tag_rows_of(engine)->live == 0) return;
    tags_each(engine, principal, tag_subject_of_object(view->author, view->item.id), line_put, out);
    for (size_t i = 0; i < view->item.observable_count; i++)
        tags_each(engine, principal, tag_subject_of_value(view->item.observables[i]), line_put, out);
}

bool tags_fitting(struct engine *engine, struct bytes asked, size_t most, tag_visit *visit, void *context) {
    const uint64_t key = key_of(BY_TEXT, asked);
    const struct case_entry *entry;
    struct tag tag;
    for (uint32_t at = 0; found_next(engine, key, &at, &tag);)
        if (most-- == 0) return false;
    for (uint32_t at = 0; (entry = found_next(engine, key, &at, &tag));) visit(context, entry, &tag);
    return true;
}

enum err tag_stands(struct engine *engine, const struct tag *tag, bool *stands) {
    const struct tag_subject subject = subject_of(tag);
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS};
    struct object_view view;
    *stands = false;
    walk_find(&walk, tag_term(tag));
    while (!*stands && walk_next(&walk, &view)) {
        *stands =
            tag->value.kind == 0 && bytes_equal(view.item.id, tag->id) && memcmp(view.author, tag->author, AGENCY_ID_BYTES) == 0;
        for (size_t i = 0; tag->value.kind != 0 && i < view.item.observable_count && !*stands; i++)
            *stands = memcmp(tag_subject_of_value(view.item.observables[i]).id, subject.id, CASE_ID_BYTES) == 0;
    }
    return walk_end(&walk);
}

/* --- writing --- */

enum err tag_put(struct engine *engine, struct store_batch *batch, const struct principal *principal, struct tag tag,
                 uint64_t *changed) {
    const struct tag_subject subject = subject_of(&tag);
    struct case_row row = {.kind = CASE_ROW_TAG};
    struct buf secrecy = {0}, body = {0};
    struct tag held;
    uint8_t text[TAG_BYTES_MAX];
    const struct bytes name = small(text, name_of(tag.text));
    memcpy(text + name.size, tag.text.data + name.size, tag.text.size - name.size);
    tag.text.data = text;
    const struct case_entry *before = latest(engine, principal, &subject, name);
    if (before && tag_read(&held, before->row.body) && bytes_equal(held.text, tag.text) &&
        secrecy_equal(&held.secrecy, &tag.secrecy))
        return OK;
    enum err err = secrecy_write(&secrecy, &tag.secrecy);
    if (err == OK) err = tag_write(&body, &tag);
    memcpy(row.case_id, subject.id, CASE_ID_BYTES);
    memcpy(row.key, hashed("comity-tag", bytes_of_buf(&secrecy), name).id, CASE_KEY_BYTES);
    row.changed_ms = before ? before->row.changed_ms : 0;
    row.body = bytes_of_buf(&body);
    if (err == OK) err = case_row_put(engine, batch, &row);
    *changed += err == OK;
    buf_free(&secrecy);
    buf_free(&body);
    return err;
}

enum err tags_remove(struct engine *engine, struct store_batch *batch, const struct principal *principal,
                     struct tag_subject subject, struct bytes asked, uint64_t *changed) {
    const struct case_entry *entry;
    struct tag tag;
    enum err err = OK;
    for (uint32_t at = 0; err == OK && (entry = subject_next(engine, principal, &subject, &at, &tag));) {
        if (principal && !tag_fits(asked, tag.text)) continue;
        err = case_row_remove(engine, batch, subject.id, CASE_ROW_TAG, entry->row.key);
        *changed += err == OK;
    }
    return err;
}

/* --- the end of a subject --- */

struct doubt {
    uint64_t due_ms;
    struct tag_subject subject;
};

static void doubt(struct engine *engine, struct tag_subject subject) {
    const struct doubt doubt = {engine_monotonic_ms(engine) + DOUBT_MS, subject};
    struct tag tag;
    if (subject_next(engine, NULL, &subject, &(uint32_t){0}, &tag)) buf_put_raw(&tags_of(engine)->doubted, &doubt, sizeof doubt);
}

void tags_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    (void)batch;
    if (tag_rows_of(engine)->live == 0) return;
    doubt(engine, tag_subject_of_object(object->author, object->item->id));
    for (size_t i = 0; i < object->item->observable_count; i++) doubt(engine, tag_subject_of_value(object->item->observables[i]));
    engine_wake_at(engine, engine_monotonic_ms(engine) + DOUBT_MS);
}

/* What cannot be read or changed now is found again by the tombstones. */
static void doubts_settle(struct engine *engine, struct store_batch **batch) {
    struct tags *tags = tags_of(engine);
    struct doubt doubt = {0};
    struct tag tag;
    uint64_t changed = 0;
    bool stands;
    for (size_t i = 0; i < TURN && tags->doubted_at < tags->doubted.size; i++, tags->doubted_at += sizeof doubt) {
        memcpy(&doubt, tags->doubted.data + tags->doubted_at, sizeof doubt);
        if (doubt.due_ms > engine_monotonic_ms(engine)) break;
        if (!subject_next(engine, NULL, &doubt.subject, &(uint32_t){0}, &tag)) continue;
        enum err err = tag_stands(engine, &tag, &stands);
        if (err == OK && !stands && !*batch) *batch = store_batch_new(engine->store);
        if (err == OK && !stands) err = tags_remove(engine, *batch, NULL, doubt.subject, bytes_of(NULL, 0), &changed);
        tags->orphans |= err != OK;
    }
    if (tags->doubted_at < tags->doubted.size) {
        engine_wake_at(engine, doubt.due_ms);
        return;
    }
    tags->orphans |= tags->doubted.failed;
    tags->doubted_at = 0;
    buf_free(&tags->doubted);
}

struct search {
    struct engine *engine;
    size_t left;
};

static bool tombstone_take(void *context, const struct tombstone_row *row) {
    struct search *search = context;
    struct tag tag;
    for (uint32_t at = 0; found_next(search->engine, key_of(BY_WITNESS, bytes_of_text(row->id)), &at, &tag);)
        if (memcmp(tag.author, row->author, AGENCY_ID_BYTES) == 0) doubt(search->engine, subject_of(&tag));
    tags_of(search->engine)->searched = row->number + 1;
    return --search->left > 0;
}

static void tombstones_search(struct engine *engine) {
    struct tags *tags = tags_of(engine);
    struct search search = {engine, 8 * TURN};
    if (tags->searched == 0 && tags->orphans && engine_monotonic_ms(engine) >= tags->search_ms) {
        tags->searched = 1;
        tags->orphans = false;
    }
    if (tags->searched != 0) {
        const enum err err = tombstones_each(engine, tags->searched - 1, tombstone_take, &search);
        tags->orphans |= err != OK;
        tags->search_ms = engine_monotonic_ms(engine) + SEARCH_MS;
        if (err != OK || search.left > 0) tags->searched = 0;
    }
    if (tags->searched != 0 || tags->orphans) engine_wake_at(engine, tags->searched != 0 ? 0 : tags->search_ms);
}

/* All nodes forget a removal on the same day, so their sums stay equal. */
static void rows_check(struct engine *engine, struct store_batch **batch) {
    struct tags *tags = tags_of(engine);
    const uint64_t day = engine_wall_ms(engine) / DAY_MS;
    const struct case_entry *entry = NULL;
    struct tag tag;
    uint64_t cursor;
    tags->orphans |= tags->day == 0; /* the last run may have ended with doubts */
    if (tags->day != day) tags->checked = CASE_TAGS_AFTER;
    tags->day = day;
    for (size_t i = 0; i < TURN && (entry = case_entry_after(engine, tags->checked)); i++) {
        tags->checked = entry->number;
        if (entry->from != 0 && !tags->orphans && tag_read(&tag, entry->row.body))
            tags->orphans = store_find_id(engine->store, tag.id, &cursor, 1) == 0;
        if (entry->row.body.size > 0 || entry->row.changed_ms / DAY_MS + REMOVAL_DAYS >= day) continue;
        if (!*batch) *batch = store_batch_new(engine->store);
        case_row_forget(engine, *batch, entry->number);
    }
    if (entry) engine_wake_at(engine, 0);
}

void tags_work(struct engine *engine) {
    struct tags *tags = tags_of(engine);
    struct store_batch *batch = NULL;
    if (tag_rows_of(engine)->count == 0) return;
    if (tags->index.count > 8 * tag_rows_of(engine)->live + TURN) {
        multimap_free(&tags->index);
        tags->indexed = 0;
    }
    index_follow(engine);
    rows_check(engine, &batch);
    tombstones_search(engine);
    if (store_terms_ready(engine->store) && !recalls_of(engine)->writing)
        doubts_settle(engine, &batch);
    else if (tags->doubted.size > 0)
        engine_wake_at(engine, engine_monotonic_ms(engine) + DOUBT_MS);
    if (batch) store_commit(engine->store, batch, 0);
}

void tags_free(struct engine *engine) {
    multimap_free(&tags_of(engine)->index);
    buf_free(&tags_of(engine)->doubted);
}
