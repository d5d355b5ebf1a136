#include "node/engine/holdings/own_records/tags.h"

#include "gossip/codec/schema_table.h"
#include "node/base/texts.h"
#include "node/control/requests_tags.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/stixid.h"
#include "node/base/contains.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define TURN           1024
#define DOUBT_MS       3000 /* a version with a stricter label may follow the recall of its forerunner */
#define SEARCH_MS      MINUTE_MS
#define PIN_BYTES      8
#define EVENT_ID_BYTES (sizeof REFERENCES_EVENT + UUID_CHARS)
#define REMOVAL_DAYS   90 /* a sibling that is away for longer brings a removed tag back */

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
    struct tag_subject subject = {0};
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

static bool has_pin(struct bytes id) { return bytes_begins(id, "indicator--") || bytes_begins(id, "observed-data--"); }

static uint64_t pin_of(const struct item *item) {
    uint8_t hash[HASH_BYTES] = {0}, before[HASH_BYTES];
    if (!has_pin(item->id)) return 0;
    for (size_t i = 0; i < item->observable_count; i++) {
        memcpy(before, hash, HASH_BYTES);
        hash_of(hash, "comity-tag-pin", bytes_of(before, HASH_BYTES), item->observables[i].value);
    }
    return get_be64(hash) | 1;
}

struct tag_subject tag_subject_of_version(const struct object_view *view) {
    struct tag_subject subject = tag_subject_of_object(view->author, view->item.id);
    subject.pin = pin_of(&view->item);
    return subject;
}

struct tag tag_bare(struct observable value, enum tlp tlp) {
    return (struct tag){.value = value, .id = bytes_of_text(TAG_TYPE), .secrecy.tlp = tlp};
}

bool tag_is_bare(const struct tag *tag) { return memcmp(tag->author, (uint8_t[AGENCY_ID_BYTES]){0}, AGENCY_ID_BYTES) == 0; }

/* What a tag's row has in the place of a case's id, and the reverse. A node of release 0.7.0 removes all rows under a subject with
   the subject's last object, so bare ones stand under its complement. That node still finds them for a person's erasure. */
static struct tag_subject place_of(const uint8_t id[static CASE_ID_BYTES], const struct tag *tag) {
    struct tag_subject place = {0};
    const uint8_t mask = tag_is_bare(tag) ? 0xff : 0;
    for (size_t i = 0; i < CASE_ID_BYTES; i++) place.id[i] = id[i] ^ mask;
    return place;
}

static struct tag_subject subject_of(const struct tag *tag) {
    return tag->value.kind != 0 ? tag_subject_of_value(tag->value) : tag_subject_of_object(tag->author, tag->id);
}

/* False: the item is no part of a MISP event. */
static bool event_of(char out[static EVENT_ID_BYTES], const struct item *item) {
    uint8_t uuid[UUID_CHARS];
    if (!bytes_contain_text(item->text, MISP_EXTENSION) || property_event(item->text, uuid).size == 0) return false;
    snprintf(out, EVENT_ID_BYTES, REFERENCES_EVENT "%.*s", UUID_CHARS, (const char *)uuid);
    return true;
}

/* --- the witness --- */

struct secrecy tag_secrecy(struct engine *engine, const struct tag *tag) {
    struct secrecy secrecy = tag->secrecy;
    if (tag_is_bare(tag)) return secrecy;
    store_read_aside(engine->store, true);
    const struct stored_versions stored = stored_versions(engine, tag->id);
    const struct stored_version *current = stored_current(stored, tag->author);
    store_read_aside(engine->store, false);
    if (current) secrecy.tlp = tlp_stricter(secrecy.tlp, current->version.tlp);
    return stored.err == OK ? secrecy : secrecy_unknown();
}

/* 0: it holds for all versions. Release 0.7.0 wrote no pins, so its tags have that of the version which was here at their time. */
static uint64_t pin_read(struct engine *engine, const struct tag *tag, uint64_t written_ms) {
    if (tag->value.kind != 0 || !has_pin(tag->id)) return 0;
    if (tag->value.value.size == PIN_BYTES) return get_be64(tag->value.value.data);
    struct object_view view;
    uint64_t pin = 0;
    store_read_aside(engine->store, true);
    const struct stored_versions stored = stored_rivals(engine, tag->id);
    for (size_t i = stored.count; pin == 0 && i-- > 0;)
        if (stored_shown_of(&stored.list[i], tag->author) && object_view_at(engine, &view, stored.list[i].cursor) == OK &&
            view.head.arrived_ms <= written_ms)
            pin = pin_of(&view.item);
    store_read_aside(engine->store, false);
    return pin;
}

static bool is_shown(struct engine *engine, const struct principal *principal, const struct tag *tag) {
    if (!principal || principal->role == BY_LOGIN) return true;
    const struct secrecy secrecy = tag_secrecy(engine, tag);
    return secrecy_shown(engine, principal, &secrecy);
}

/* --- the index --- */

enum key { BY_SUBJECT, BY_WITNESS, BY_TEXT };

static uint64_t key_of(enum key key, struct bytes bytes) {
    uint8_t room[TAG_BYTES_MAX];
    return hashtable_hash(key == BY_TEXT ? small(room, bytes) : bytes) + key;
}

/* A subject may have thousands of tags, and each change asks for those of one name. */
#define ALL_NAMES bytes_of(NULL, 0)
static uint64_t subject_key(const struct tag_subject *subject, struct bytes name) {
    return key_of(BY_SUBJECT, bytes_of(subject->id, CASE_ID_BYTES)) + (name.size > 0 ? key_of(BY_TEXT, name) : 0);
}

static void index_follow(struct engine *engine) {
    struct tags *tags = tags_of(engine);
    struct case_row row;
    struct tag tag;
    if (tags->indexed + 1 == tag_rows_of(engine)->next) return;
    while (case_row_next(engine, NULL, CASE_ROW_TAG, &tags->indexed, &row)) {
        if (!tag_read(&tag, row.body)) continue;
        const struct tag_subject subject = place_of(row.case_id, &tag);
        const uint64_t keys[] = {subject_key(&subject, ALL_NAMES), subject_key(&subject, name_of(tag.text)),
                                 key_of(BY_WITNESS, tag.id), key_of(BY_TEXT, name_of(tag.text)), key_of(BY_TEXT, tag.text)};
        for (size_t i = 0; i < 5; i++)
            if ((i < 4 || keys[4] != keys[3]) && !multimap_add(&tags->index, keys[i], tags->indexed))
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

/* The same under a subject_key, and only those that a principal may see; null: all. */
static const struct case_entry *subject_next(struct engine *engine, const struct principal *principal,
                                             const struct tag_subject *subject, uint64_t key, uint32_t *at, struct tag *out) {
    for (const struct case_entry *entry; (entry = found_next(engine, key, at, out));) {
        if (memcmp(place_of(entry->row.case_id, out).id, subject->id, CASE_ID_BYTES) != 0) continue;
        const uint64_t pin = subject->pin != 0 ? pin_read(engine, out, entry->row.changed_ms) : 0;
        if ((pin == 0 || pin == subject->pin) && is_shown(engine, principal, out)) return entry;
    }
    return NULL;
}

/* --- reading --- */

static bool is_later(const struct case_entry *entry, const struct case_entry *other) {
    return !other || entry->row.changed_ms > other->row.changed_ms ||
           (entry->row.changed_ms == other->row.changed_ms && entry->digest > other->digest);
}

static const struct case_entry *latest(struct engine *engine, const struct principal *principal, const struct tag_subject *subject,
                                       struct bytes name) {
    const struct case_entry *entry, *best = NULL;
    struct tag tag;
    const uint64_t key = subject_key(subject, name);
    for (uint32_t at = 0; (entry = subject_next(engine, principal, subject, key, &at, &tag));)
        if (tag_fits(name, tag.text) && is_later(entry, best)) best = entry;
    return best;
}

void tags_each(struct engine *engine, const struct principal *principal, struct tag_subject subject, tag_visit *visit,
               void *context) {
    struct shown {
        const struct case_entry *entry;
        struct tag tag;
    } next;
    struct named {
        uint64_t name;
        const struct case_entry *latest;
    } * named;
    struct hashtable names = {0};
    SCOPED struct buf list = {0};
    const uint64_t key = subject_key(&subject, ALL_NAMES);
    for (uint32_t at = 0; (next.entry = subject_next(engine, principal, &subject, key, &at, &next.tag));)
        buf_put_raw(&list, &next, sizeof next);
    const struct shown *shown = (const void *)list.data;
    const size_t count = list.size / sizeof *shown;
    for (size_t i = 0; count > 1 && i < count; i++) {
        named = hashtable_put(&names, sizeof *named, key_of(BY_TEXT, name_of(shown[i].tag.text)));
        list.failed |= !named;
        if (named && is_later(shown[i].entry, named->latest)) named->latest = shown[i].entry;
    }
    if (list.failed) engine_fail(engine, "out of memory for private tags");
    for (size_t i = 0; i < count; i++) {
        named = count > 1 ? hashtable_find(&names, key_of(BY_TEXT, name_of(shown[i].tag.text))) : NULL;
        if (count == 1 || (named && named->latest == shown[i].entry)) visit(context, shown[i].entry, &shown[i].tag);
    }
    hashtable_free(&names);
}

static void line_put(void *out, const struct case_entry *entry, const struct tag *tag) {
    (void)entry;
    buf_put(out, tag->text);
    buf_put_u8(out, '\n');
}

void tags_lines(struct buf *out, struct engine *engine, const struct principal *principal, const struct object_view *view) {
    if (tag_rows_of(engine)->live == 0) return;
    tags_each(engine, principal, tag_subject_of_version(view), line_put, out);
    for (size_t i = 0; i < view->item.observable_count; i++)
        tags_each(engine, principal, tag_subject_of_value(view->item.observables[i]), line_put, out);
    /* A MISP event that was shared is no object, so its attributes carry its tags. */
    char event[EVENT_ID_BYTES];
    if (!list_is_author(view->author) && !bytes_begins(view->item.id, REFERENCES_EVENT) && event_of(event, &view->item))
        tags_each(engine, principal, tag_subject_of_object(view->author, bytes_of_text(event)), line_put, out);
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

static bool has_subject(const struct object_view *view, const struct tag *tag, const struct tag_subject *subject) {
    for (size_t i = 0; tag->value.kind != 0 && i < view->item.observable_count; i++)
        if (memcmp(tag_subject_of_value(view->item.observables[i]).id, subject->id, CASE_ID_BYTES) == 0) return true;
    if (tag->value.kind != 0 || memcmp(view->author, tag->author, AGENCY_ID_BYTES) != 0) return false;
    if (bytes_equal(view->item.id, tag->id))
        return tag->value.value.size != PIN_BYTES || get_be64(tag->value.value.data) == pin_of(&view->item);
    return bytes_begins(tag->id, REFERENCES_EVENT) &&
           bytes_equal(property_event(view->item.text, (uint8_t[UUID_CHARS]){0}), stixid_uuid(tag->id));
}

enum err tag_stands(struct engine *engine, const struct tag *tag, bool *stands) {
    const struct tag_subject subject = subject_of(tag);
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS};
    struct object_view view;
    *stands = tag_is_bare(tag);
    if (*stands) return OK;
    walk_find(&walk, tag_term(tag));
    if (tag->value.kind == 0 && bytes_begins(tag->id, REFERENCES_EVENT))
        walk_find(&walk, (struct observable){OBSERVABLE_TEXT, tag->id});
    while (!*stands && walk_next(&walk, &view)) *stands = has_subject(&view, tag, &subject);
    return walk_end(&walk);
}

static bool is_plain(struct bytes text) {
    static const char *const more[] = {"labels", "confidence", "extensions." MISP_EXTENSION ".attribute.comment",
                                       "extensions." MISP_EXTENSION ".event"};
    for (size_t i = 0; i < countof(more); i++)
        if (jsonpick_exists(text, more[i])) return false;
    return jsonpick_exists(text, "extensions." MISP_EXTENSION ".attribute.to_ids");
}

/* Only the command made them, and they say nothing but the value. */
bool tag_made(struct engine *engine, const struct object_view *view) {
    uint8_t own[AGENCY_ID_BYTES];
    struct tag tag;
    if (tag_rows_of(engine)->live == 0 || !bytes_equal_text(view->item.type, "observed-data")) return false;
    list_author(own, own_list(engine->agency_id));
    if (memcmp(view->author, own, sizeof own) != 0 || !is_plain(view->item.text)) return false;
    for (uint32_t at = 0; found_next(engine, key_of(BY_WITNESS, view->item.id), &at, &tag);)
        if (tag.value.kind != 0 && memcmp(tag.author, own, sizeof own) == 0 && bytes_begins(tag.by, principal_role_name(BY_LOGIN)))
            return true;
    return false;
}

/* --- writing --- */

/* A row whose witness has become stricter keeps its key. A writer who no longer sees it takes another. */
static void key_choose(struct engine *engine, const struct principal *principal, struct case_row *row, struct bytes secrecy,
                       struct bytes name) {
    struct case_row held;
    struct tag tag;
    memcpy(row->key, hashed("comity-tag", secrecy, name).id, CASE_KEY_BYTES);
    while (case_row_find(engine, row->case_id, CASE_ROW_TAG, row->key, &held) && tag_read(&tag, held.body) &&
           !is_shown(engine, principal, &tag))
        memcpy(row->key, hashed("comity-tag", bytes_of(held.key, CASE_KEY_BYTES), name).id, CASE_KEY_BYTES);
}

enum err tag_put(struct engine *engine, struct store_batch *batch, const struct principal *principal, struct tag_subject subject,
                 struct tag tag, uint64_t *changed) {
    struct case_row row = {.kind = CASE_ROW_TAG};
    SCOPED struct buf secrecy = {0}, body = {0};
    struct tag held;
    uint8_t text[TAG_BYTES_MAX], pin[PIN_BYTES];
    const struct bytes name = small(text, name_of(tag.text));
    memcpy(text + name.size, tag.text.data + name.size, tag.text.size - name.size);
    tag.text.data = text;
    put_be64(pin, subject.pin);
    if (subject.pin != 0) tag.value.value = bytes_of(pin, sizeof pin);
    const struct case_entry *before = latest(engine, principal, &subject, name);
    if (before && tag_read(&held, before->row.body) && bytes_equal(held.text, tag.text) &&
        secrecy_equal(&held.secrecy, &tag.secrecy))
        return OK;
    enum err err = secrecy_write(&secrecy, &tag.secrecy);
    if (err == OK) err = tag_write(&body, &tag);
    memcpy(row.case_id, place_of(subject.id, &tag).id, CASE_ID_BYTES);
    key_choose(engine, principal, &row, bytes_of_buf(&secrecy), name);
    row.changed_ms = before ? before->row.changed_ms : 0;
    row.body = bytes_of_buf(&body);
    if (err == OK) err = case_row_put(engine, batch, &row);
    *changed += err == OK;
    return err;
}

static enum err row_remove(struct engine *engine, struct store_batch *batch, struct case_row row) {
    return case_row_remove(engine, batch, row.case_id, CASE_ROW_TAG, row.key);
}

enum err tags_remove(struct engine *engine, struct store_batch *batch, const struct principal *principal,
                     struct tag_subject subject, struct bytes asked, uint64_t *changed) {
    const struct case_entry *entry;
    struct tag tag;
    enum err err = OK;
    const uint64_t key = subject_key(&subject, name_of(asked));
    subject.pin = 0;
    for (uint32_t at = 0; err == OK && (entry = subject_next(engine, principal, &subject, key, &at, &tag));) {
        if (!tag_fits(asked, tag.text)) continue;
        err = row_remove(engine, batch, entry->row);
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
    if (subject_next(engine, NULL, &subject, subject_key(&subject, ALL_NAMES), &(uint32_t){0}, &tag))
        buf_put_raw(&tags_of(engine)->doubted, &doubt, sizeof doubt);
}

/* A tag on a value outlasts its witness if another object has the value. It keeps the label that the witness had come to. */
static void labels_keep(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    const struct case_entry *entry;
    struct tag tag;
    for (uint32_t at = 0; (entry = found_next(engine, key_of(BY_WITNESS, object->item->id), &at, &tag));) {
        struct buf body = {0};
        if (tag.secrecy.tlp >= object->item->tlp || memcmp(tag.author, object->author, AGENCY_ID_BYTES) != 0) continue;
        if (!bytes_equal(tag.id, object->item->id) || object->head->arrived_ms < entry->row.changed_ms) continue;
        tag.secrecy.tlp = object->item->tlp;
        if (tag_write(&body, &tag) != OK || case_row_amend(engine, batch, &entry->row, bytes_of_buf(&body)) != OK)
            engine_notice(engine, "a private tag cannot take the stricter label of its object, which has ended");
        buf_free(&body);
    }
}

void tags_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    char event[EVENT_ID_BYTES];
    if (tag_rows_of(engine)->live == 0) return;
    labels_keep(engine, batch, object);
    doubt(engine, tag_subject_of_object(object->author, object->item->id));
    if (event_of(event, object->item)) doubt(engine, tag_subject_of_object(object->author, bytes_of_text(event)));
    for (size_t i = 0; i < object->item->observable_count; i++) doubt(engine, tag_subject_of_value(object->item->observables[i]));
    engine_wake_at(engine, engine_monotonic_ms(engine) + DOUBT_MS);
}

static enum err subject_sweep(struct engine *engine, struct store_batch **batch, const struct tag_subject *subject) {
    const struct case_entry *entry;
    struct tag tag;
    enum err err = OK;
    bool stands;
    for (uint32_t at = 0; err == OK && (entry = subject_next(engine, NULL, subject, subject_key(subject, ALL_NAMES), &at, &tag));) {
        err = tag_stands(engine, &tag, &stands);
        if (err != OK || stands) continue;
        if (!*batch) *batch = store_batch_new(engine->store);
        err = row_remove(engine, *batch, entry->row);
    }
    return err;
}

/* What cannot be read or changed now is found again by the tombstones. */
static void doubts_settle(struct engine *engine, struct store_batch **batch) {
    struct tags *tags = tags_of(engine);
    struct doubt doubt = {0};
    for (size_t i = 0; i < TURN && tags->doubted_at < tags->doubted.size; i++, tags->doubted_at += sizeof doubt) {
        memcpy(&doubt, tags->doubted.data + tags->doubted_at, sizeof doubt);
        if (doubt.due_ms > engine_monotonic_ms(engine)) break;
        tags->orphans |= subject_sweep(engine, batch, &doubt.subject) != OK;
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
        if (entry->from != 0 && !tags->orphans && tag_read(&tag, entry->row.body) && !tag_is_bare(&tag))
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
