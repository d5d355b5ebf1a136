#include "node/engine/holdings/blocking/quarantine.h"

#include "crypto/units.h"
#include "gossip/statements/share.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/recall/recalls.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EVERY_MS     5000 /* interval between writes of the agencies' daily volumes to disk */
#define TURN_VOLUMES 64   /* most agencies whose daily volumes are written in one round of the loop */

static uint32_t day_of(uint64_t ms) { return (uint32_t)(ms / DAY_MS); }

/* --- sources --- */

static struct quarantine_source *source_find(struct quarantine *all, const uint8_t *agency_id) {
    if (all->last < all->count && memcmp(all->sources[all->last]->agency_id, agency_id, AGENCY_ID_BYTES) == 0)
        return all->sources[all->last];
    for (size_t i = 0; i < all->count; i++) {
        if (memcmp(all->sources[i]->agency_id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        all->last = i;
        return all->sources[i];
    }
    return NULL;
}

struct quarantine_source *quarantine_source(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct quarantine *all = quarantine_of(engine);
    struct quarantine_source *source = source_find(all, agency_id);
    if (source) return source;
    struct quarantine_source **grown = array_room(all->sources, all->count, &all->capacity, sizeof *grown);
    if (!grown) return NULL;
    all->sources = grown;
    source = calloc(1, sizeof *source);
    if (!source) return NULL;
    memcpy(source->agency_id, agency_id, AGENCY_ID_BYTES);
    all->last = all->count;
    return all->sources[all->count++] = source;
}

static bool always(const struct quarantine_source *source, enum quarantine_reason reason) {
    for (size_t i = 0; i < source->count; i++)
        if (source->entries[i].reason == reason && source->entries[i].state == QUARANTINE_ALWAYS) return true;
    return false;
}

/* --- entries --- */

void quarantine_put(struct store_batch *batch, const struct quarantine_entry *entry) {
    SCOPED struct buf row = {0};
    quarantine_row_write(&row, entry);
    rows_put(batch, ROW_KEY(ROW_QUARANTINE, entry->number), bytes_of_buf(&row));
}

/* Deletes a quarantine entry. The entry may contain an observable's value, so the store is also told to erase the entry's old bytes
   from all files. */
void quarantine_drop(struct quarantine_source *source, struct store_batch *batch, const struct quarantine_entry *entry) {
    size_t at = (size_t)(entry - source->entries);
    rows_erase(batch, ROW_KEY(ROW_QUARANTINE, entry->number));
    memmove(&source->entries[at], &source->entries[at + 1], (source->count - at - 1) * sizeof *source->entries);
    source->count--;
}

static struct quarantine_entry *entry_add(struct quarantine_source *source, const struct quarantine_entry *made) {
    struct quarantine_entry *grown = array_room(source->entries, source->count, &source->capacity, sizeof *grown);
    if (!grown) return NULL;
    source->entries = grown;
    source->entries[source->count] = *made;
    return &source->entries[source->count++];
}

struct quarantine_entry *quarantine_entry_new(struct engine *engine, struct quarantine_source *source,
                                              enum quarantine_reason reason, uint64_t cursor) {
    struct quarantine_entry made = {.number = ++quarantine_of(engine)->number,
                                    .reason = reason,
                                    .state = QUARANTINE_WAITS,
                                    .since_ms = engine_wall_ms(engine),
                                    .first = cursor,
                                    .last = cursor};
    memcpy(made.agency_id, source->agency_id, AGENCY_ID_BYTES);
    struct quarantine_entry *entry = entry_add(source, &made);
    if (!entry) engine_fail(engine, "out of memory for a quarantine entry");
    return entry;
}

void quarantine_entry_grow(struct engine *engine, struct quarantine_source *source, struct quarantine_entry *entry, uint64_t cursor,
                           uint64_t objects) {
    if (cursor > entry->last) entry->last = cursor;
    entry->objects += objects;
    entry->changed = source->changed = quarantine_of(engine)->changed = true;
}

/* --- jumps: sudden surges in an agency's volume --- */

/* Finds the newest quarantine entry for the surge in an agency's publishing volume that this day belongs to. If a surge continues
   after a person refused its objects, the later objects are refused too; a new surge needs a new decision. */
static struct quarantine_entry *jump_find(struct quarantine_source *source, const struct volume_verdict *verdict) {
    struct quarantine_entry *newest = NULL;
    for (size_t i = source->count; i > 0; i--) {
        struct quarantine_entry *entry = &source->entries[i - 1];
        if (entry->reason != QUARANTINE_JUMP || entry->state == QUARANTINE_ALWAYS) continue;
        if (!newest) newest = entry;
        bool near = verdict->day + 1 >= entry->day && verdict->day <= entry->day_last + 1;
        if (near && (entry->state == QUARANTINE_WAITS || verdict->word == VOLUME_GOES_ON)) return entry;
    }
    return source->count >= QUARANTINE_ENTRIES_MAX ? newest : NULL;
}

static void jump_tell(struct engine *engine, const struct quarantine_entry *entry) {
    const char *who = engine_agency_name(engine, entry->agency_id);
    engine_event(engine, LOG_BLOCKING_HELD, LOG_FIELDS(LOG_TEXT("agency", who), LOG_NUMBER("entry", entry->number)),
                 "%s publishes far more than ever before: its new objects are quarantined from blocking exports until reviewed "
                 "(`comity held`, entry %u)",
                 who, (unsigned)entry->number);
}

static void jump_note(struct engine *engine, struct store_batch *batch, const struct quarantine_object *object) {
    struct quarantine_source *source = quarantine_source(engine, object->head->agency_id);
    const struct volume_seen seen = {.today = day_of(object->head->arrived_ms),
                                     .dated = day_of(object->item->modified_ms),
                                     .values = (uint32_t)object->item->observable_count,
                                     .cursor = object->cursor};
    if (!source) {
        engine_fail(engine, "out of memory for a partner's daily volume");
        return;
    }
    struct volume_verdict verdict = volume_add(&source->volume, &seen);
    source->counted = true;
    if (verdict.word == VOLUME_USUAL) return;
    if (always(source, QUARANTINE_JUMP)) {
        volume_release(&source->volume, seen.today);
        return;
    }
    struct quarantine_entry *entry = jump_find(source, &verdict);
    bool fresh = !entry;
    if (fresh) entry = quarantine_entry_new(engine, source, QUARANTINE_JUMP, object->cursor);
    if (!entry) return;
    if (fresh) {
        entry->day = entry->day_last = verdict.day;
        entry->settled = source->volume.settled;
        entry->usual = verdict.usual;
    }
    if (verdict.day < entry->day) entry->day = verdict.day;
    if (verdict.day > entry->day_last) entry->day_last = verdict.day;
    quarantine_entry_grow(engine, source, entry, object->cursor, verdict.objects);
    if (verdict.word != VOLUME_BEGINS) return;
    if (verdict.from < entry->first) entry->first = verdict.from;
    /* If the surge began before the page that is being stored, consumers may already have received the surge's first objects, and
       must be reset. */
    if (verdict.from < object->head->cursor) quarantine_of(engine)->fence = true;
    quarantine_volume_put(batch, source);
    if (fresh) jump_tell(engine, entry);
}

/* True if the object is among those that this quarantine entry holds back as a range of cursors. For a surge, the object must also
   be dated on or after the surge's first day; the object's day is computed as it was on arrival. */
bool quarantine_range_has(const struct quarantine_entry *entry, const struct quarantine_object *object) {
    if (object->cursor < entry->first || object->cursor > entry->last) return false;
    if (entry->reason == QUARANTINE_SUSPENDED) return claim_possible(object->item);
    if (memcmp(object->author, object->head->agency_id, AGENCY_ID_BYTES) != 0) return false;
    if (entry->reason != QUARANTINE_JUMP) return entry->reason == QUARANTINE_ERRORS;
    return volume_day_of(entry->settled, day_of(object->head->arrived_ms), day_of(object->item->modified_ms)) >= entry->day;
}

/* --- values in doubt --- */

static bool value_is(const struct quarantine_entry *entry, struct observable value) {
    return quarantine_by_value(entry->reason) && entry->kind == value.kind &&
           bytes_equal(bytes_of(entry->value, entry->value_bytes), value.value);
}

/* Returns the source agency's entry for this value and reason. If the value has no entry of its own, returns the common entry for
   all such values; null: there is none yet. */
static struct quarantine_entry *doubted_find(struct quarantine_source *source, enum quarantine_reason reason,
                                             struct observable value, uint64_t cursor) {
    struct quarantine_entry *shared = NULL;
    for (size_t i = source->count; i > 0; i--) {
        struct quarantine_entry *entry = &source->entries[i - 1];
        if (entry->reason != reason) continue;
        if (value_is(entry, value)) return entry;
        if (entry->kind == 0 && entry->state != QUARANTINE_ALWAYS && (entry->state == QUARANTINE_WAITS || cursor <= entry->last))
            shared = entry;
    }
    return shared;
}

/* The first reason for which a person has to decide on the value; 0: there is none. */
static enum quarantine_reason doubt_of(struct engine *engine, const struct quarantine_object *object, struct observable value) {
    static const enum quarantine_reason reasons[] = {QUARANTINE_FLAGGED, QUARANTINE_PROFILE, QUARANTINE_WIDE};
    if (memcmp(object->author, engine->agency_id, AGENCY_ID_BYTES) == 0) return 0;
    for (size_t i = 0; i < countof(reasons); i++) {
        if (!quarantine_doubts(engine, object, value, reasons[i])) continue;
        const struct quarantine_source *source = source_find(quarantine_of(engine), object->author);
        if (!source || !always(source, reasons[i])) return reasons[i];
    }
    return 0;
}

static void doubted_note(struct engine *engine, const struct quarantine_object *object, struct observable value) {
    const enum quarantine_reason reason = doubt_of(engine, object, value);
    struct quarantine_source *source = reason ? quarantine_source(engine, object->author) : NULL;
    if (!source) return;
    struct quarantine_entry *entry = doubted_find(source, reason, value, object->cursor);
    bool own = source->count < QUARANTINE_VALUES_MAX && value.value.size <= QUARANTINE_VALUE_BYTES_MAX;
    if (!entry || (entry->kind == 0 && own)) {
        entry = quarantine_entry_new(engine, source, reason, object->cursor);
        if (!entry) return;
        if (own) {
            entry->kind = (uint8_t)value.kind;
            entry->value_bytes = (uint8_t)value.value.size;
            memcpy(entry->value, value.value.data, value.value.size);
        }
        if (reason == QUARANTINE_FLAGGED) snprintf(entry->list, sizeof entry->list, "%s", neverblock_judge(engine, value).list);
    }
    quarantine_entry_grow(engine, source, entry, object->cursor, 1);
}

void quarantine_flags(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item) {
    struct share_facts facts;
    struct item original;
    struct quarantine_object object = {.head = head, .author = head->agency_id, .cursor = cursor, .item = item};
    if (bytes_equal_text(item->type, SHARE_TYPE)) {
        if (share_read(&facts, &original, item->text) != OK) return;
        object.author = facts.object.entry.agency_id;
        object.item = &original;
    }
    for (size_t i = 0; i < object.item->observable_count; i++) doubted_note(engine, &object, object.item->observables[i]);
    /* Consumers may have an object that was stored before. */
    if (quarantine_suspended_note(engine, &object) && cursor <= claims_end(engine)) quarantine_of(engine)->fence = true;
}

void quarantine_flags_begin(struct engine *engine) {
    for (size_t i = 0; i < quarantine_of(engine)->count; i++)
        for (size_t j = 0; j < quarantine_of(engine)->sources[i]->count; j++) {
            struct quarantine_entry *entry = &quarantine_of(engine)->sources[i]->entries[j];
            if (quarantine_by_value(entry->reason)) entry->objects = entry->census.from = 0;
        }
}

void quarantine_flags_end(struct engine *engine, struct store_batch *batch) {
    for (size_t i = 0; i < quarantine_of(engine)->count; i++) {
        struct quarantine_source *source = quarantine_of(engine)->sources[i];
        for (size_t j = source->count; j > 0; j--) {
            const struct quarantine_entry *entry = &source->entries[j - 1];
            bool over = quarantine_by_value(entry->reason) && entry->objects == 0 && entry->state == QUARANTINE_WAITS;
            if (over) quarantine_drop(source, batch, entry);
        }
    }
}

/* --- arrival and removal of objects --- */

void quarantine_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *arrived) {
    const struct page_head *page = arrived->head;
    const struct item *item = arrived->item;
    const struct quarantine_object object = {.head = page, .author = page->agency_id, .cursor = arrived->cursor, .item = item};
    if (memcmp(page->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return;
    if (item->observable_count > 0 && !statement_is(item->type)) {
        jump_note(engine, batch, &object);
        quarantine_errors_arrived(engine, &object);
    }
    quarantine_flags(engine, page, arrived->cursor, item);
}

void quarantine_stored(struct engine *engine, struct store_batch *batch) {
    struct quarantine *all = quarantine_of(engine);
    uint8_t number[4];
    if (!all->changed) return;
    put_be32(number, all->number);
    /* store the number of the newest quarantine entry, so that no number is used again after a restart */
    rows_put(batch, ROW_KEY(ROW_QUARANTINE_LAST), bytes_of(number, sizeof number));
    for (size_t i = 0; i < all->count; i++) {
        struct quarantine_source *source = all->sources[i];
        for (size_t j = 0; source->changed && j < source->count; j++) {
            if (source->entries[j].changed) quarantine_put(batch, &source->entries[j]);
            source->entries[j].changed = false;
        }
        source->changed = false;
    }
    all->changed = false;
}

/* Subtracts a removed object from the quarantine entry's count, and deletes the entry if that was its last object. */
static void entry_shrink(struct engine *engine, struct quarantine_source *source, struct store_batch *batch,
                         struct quarantine_entry *entry) {
    if (entry->state == QUARANTINE_ALWAYS) return;
    if (entry->objects > 1) {
        entry->objects--;
        entry->census.from = 0;
        entry->changed = source->changed = quarantine_of(engine)->changed = true;
    } else {
        quarantine_drop(source, batch, entry);
    }
}

void quarantine_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *withdrawn) {
    const struct quarantine_object *object =
        &(struct quarantine_object){withdrawn->head, withdrawn->author, withdrawn->cursor, withdrawn->item};
    if (quarantine_min_sources(engine) > 1) quarantine_unconfirmed(engine, object->item);
    struct quarantine_source *source = source_find(quarantine_of(engine), object->author);
    for (size_t i = source ? source->count : 0; i > 0; i--) {
        struct quarantine_entry *entry = &source->entries[i - 1];
        bool held = object->item->observable_count > 0 && quarantine_range_has(entry, object);
        for (size_t j = 0; !held && entry->kind != 0 && j < object->item->observable_count; j++)
            held = value_is(entry, object->item->observables[j]);
        if (held) entry_shrink(engine, source, batch, entry);
    }
}

/* --- checks when an object is about to leave --- */

struct quarantine_verdict quarantine_range(struct engine *engine, const struct quarantine_object *object) {
    struct quarantine_source *source = source_find(quarantine_of(engine), object->author);
    for (size_t i = source ? source->count : 0; i > 0; i--) {
        const struct quarantine_entry *entry = &source->entries[i - 1];
        bool holds = entry->state == QUARANTINE_WAITS || entry->state == QUARANTINE_REFUSED;
        if (holds && quarantine_range_has(entry, object)) return (struct quarantine_verdict){entry->reason, entry};
    }
    return (struct quarantine_verdict){0};
}

static struct quarantine_verdict doubted_verdict(struct engine *engine, const struct quarantine_object *object,
                                                 struct observable value) {
    const enum quarantine_reason reason = doubt_of(engine, object, value);
    struct quarantine_source *source = reason ? source_find(quarantine_of(engine), object->author) : NULL;
    const struct quarantine_entry *entry = source ? doubted_find(source, reason, value, object->cursor) : NULL;
    return entry && entry->state == QUARANTINE_RELEASED ? (struct quarantine_verdict){0}
                                                        : (struct quarantine_verdict){reason, entry};
}

/* Returns the quarantine entry that applies to this object if too few agencies report its values (min_sources), or null. */
static const struct quarantine_entry *sources_decided(struct engine *engine, const struct quarantine_object *object) {
    const struct quarantine_source *source = source_find(quarantine_of(engine), object->author);
    const struct quarantine_entry *waits = NULL;
    for (size_t i = source ? source->count : 0; i > 0; i--) {
        const struct quarantine_entry *entry = &source->entries[i - 1];
        if (entry->reason != QUARANTINE_SOURCES) continue;
        if (entry->state == QUARANTINE_ALWAYS) return entry;
        if (entry->state == QUARANTINE_WAITS)
            waits = entry;
        else if (object->cursor <= entry->last)
            return entry;
    }
    return waits;
}

/* Does the object wait for a second agency in this entry, or would it but for the entry's release? */
static bool sources_hold(struct engine *engine, const struct quarantine_entry *entry, const struct quarantine_object *object) {
    if (sources_decided(engine, object) != entry) return false;
    for (size_t i = 0; i < object->item->observable_count; i++)
        if (entry->state == QUARANTINE_REFUSED || !quarantine_confirmed(engine, object->author, object->item->observables[i]))
            return true;
    return false;
}

bool quarantine_entry_holds(struct engine *engine, const struct quarantine_entry *entry, const struct quarantine_object *object) {
    const struct item *item = object->item;
    if (memcmp(object->author, entry->agency_id, AGENCY_ID_BYTES) != 0 || statement_is(item->type)) return false;
    if (entry->reason == QUARANTINE_SOURCES) return sources_hold(engine, entry, object);
    if (!quarantine_by_value(entry->reason)) return item->observable_count > 0 && quarantine_range_has(entry, object);
    for (size_t i = 0; i < item->observable_count; i++)
        if (doubted_verdict(engine, object, item->observables[i]).entry == entry) return true;
    return false;
}

/* Copies a value out of its page, because reading other pages may move that page. */
static void value_keep(struct buf *values, struct observable value) {
    buf_put_u8(values, (uint8_t)value.kind);
    buf_put_u16(values, (uint16_t)value.value.size);
    buf_put(values, value.value);
}

static struct quarantine_verdict sources_verdict(struct engine *engine, const struct quarantine_object *object,
                                                 struct bytes values) {
    const struct quarantine_verdict none = {0};
    const struct quarantine_entry *entry = sources_decided(engine, object);
    uint8_t author[AGENCY_ID_BYTES];
    if (entry && (entry->state == QUARANTINE_RELEASED || entry->state == QUARANTINE_ALWAYS)) return none;
    const struct quarantine_verdict lacking = {QUARANTINE_SOURCES, entry};
    if (entry && entry->state == QUARANTINE_REFUSED) return lacking;
    memcpy(author, object->author, AGENCY_ID_BYTES);
    for (struct cursor in = cursor_of(values); in.left > 0;) {
        struct observable value = {.kind = (enum observable_kind)cursor_u8(&in)};
        value.value = cursor_take(&in, cursor_u16(&in));
        if (quarantine_confirmed(engine, author, value)) return none;
    }
    return lacking;
}

struct quarantine_verdict quarantine_verdict(struct engine *engine, const struct quarantine_object *object) {
    static struct buf values;
    const struct item *item = object->item;
    const bool sources = quarantine_min_sources(engine) > 1;
    struct quarantine_verdict verdict = quarantine_range(engine, object), none = {0};
    if (verdict.reason || item->observable_count == 0) return verdict;
    buf_clear(&values);
    for (size_t i = 0; i < item->observable_count; i++) {
        struct quarantine_verdict flagged = doubted_verdict(engine, object, item->observables[i]);
        if (flagged.reason) verdict = flagged;
        if (!flagged.reason && !sources) return none;
        if (!flagged.reason) value_keep(&values, item->observables[i]);
    }
    return values.size > 0 ? sources_verdict(engine, object, bytes_of_buf(&values)) : verdict;
}

size_t quarantine_item(struct engine *engine, const struct quarantine_object *object, struct item *left) {
    const struct item *item = object->item;
    const struct quarantine_entry *entry = quarantine_min_sources(engine) > 1 ? sources_decided(engine, object) : NULL;
    bool sources = quarantine_min_sources(engine) > 1 &&
                   !(entry && (entry->state == QUARANTINE_RELEASED || entry->state == QUARANTINE_ALWAYS));
    /* this function takes quarantined values out of an object with several values; an object with a single value is held back whole
       or not at all */
    if (item->observable_count < 2) return 0;
    *left = *item;
    left->observable_count = 0;
    for (size_t i = 0; i < item->observable_count; i++) {
        bool waits = doubted_verdict(engine, object, item->observables[i]).reason;
        if (!waits && sources) waits = !quarantine_confirmed(engine, object->author, item->observables[i]);
        if (!waits) left->observables[left->observable_count++] = item->observables[i];
    }
    return item->observable_count - left->observable_count;
}

struct quarantine_sums quarantine_sums(const struct engine *engine) {
    struct quarantine_sums sums = {0};
    for (size_t i = 0; i < quarantine_of(engine)->count; i++) {
        const struct quarantine_source *source = quarantine_of(engine)->sources[i];
        for (size_t j = 0; j < source->count; j++) {
            /* Skip entries for objects with too few sources (min_sources): they wait for another agency to report their values, not
               for a person's decision. */
            if (source->entries[j].state != QUARANTINE_WAITS || source->entries[j].reason == QUARANTINE_SOURCES) continue;
            sums.entries++;
            sums.objects += source->entries[j].objects;
        }
    }
    return sums;
}

/* --- on disk --- */

void quarantine_volume_put(struct store_batch *batch, struct quarantine_source *source) {
    SCOPED struct buf value = {0};
    buf_put_raw(&value, source->agency_id, AGENCY_ID_BYTES);
    volume_write(&value, &source->volume);
    rows_put(batch, ROW_KEY(ROW_VOLUME, source->agency_id), bytes_of_buf(&value));
    source->counted = false;
}

static enum err volume_load(void *context, const struct stored_row *row) {
    struct quarantine_source *source = row->value.size > AGENCY_ID_BYTES ? quarantine_source(context, row->value.data) : NULL;
    if (!source) return ERR_CORRUPT;
    return volume_read(&source->volume, bytes_of(row->value.data + AGENCY_ID_BYTES, row->value.size - AGENCY_ID_BYTES));
}

static enum err entry_load(void *context, const struct stored_row *row) {
    struct quarantine_entry entry;
    enum err err = quarantine_row_read(&entry, row->value);
    if (err != OK) return err;
    struct quarantine_source *source = quarantine_source(context, entry.agency_id);
    return source && entry_add(source, &entry) ? OK : ERR_MEMORY;
}

enum err quarantine_load(struct engine *engine) {
    enum err err = rows_load(engine->store, ROW_RANGE(ROW_VOLUME), volume_load, engine);
    if (err == OK) err = rows_load(engine->store, ROW_RANGE(ROW_QUARANTINE), entry_load, engine);
    buf_clear(&engine->scratch);
    if (err == OK) err = rows_get(engine->store, ROW_KEY(ROW_QUARANTINE_LAST), &engine->scratch, NULL);
    if (err == OK && engine->scratch.size == 4) quarantine_of(engine)->number = get_be32(engine->scratch.data);
    if (err == OK) err = quarantine_walk_load(engine);
    return err == OK ? quarantine_terms(engine) : err;
}

/* Writes the changed counts of published values per day to the store, for at most `most` agencies. True: more agencies may be
   left. */
static bool volumes_write(struct engine *engine, size_t most) {
    struct store_batch *batch = NULL;
    for (size_t i = 0; i < quarantine_of(engine)->count && most > 0; i++) {
        if (!quarantine_of(engine)->sources[i]->counted) continue;
        if (!batch) batch = store_batch_new(engine->store);
        quarantine_volume_put(batch, quarantine_of(engine)->sources[i]);
        most--;
    }
    if (quarantine_of(engine)->changed && !batch) batch = store_batch_new(engine->store);
    if (batch) {
        quarantine_stored(engine, batch);
        store_commit(engine->store, batch, 0);
    }
    return most == 0;
}

/* Resets the consumers: they may have received objects that are now held back, or skipped objects that are now released. */
void quarantine_fence(struct engine *engine, struct store_batch *batch) {
    quarantine_of(engine)->fence = false;
    quarantine_of(engine)->fences++;
    quarantine_of(engine)->fence_due_ms = 0;
    tombstones_fence(engine, batch, 1u << POLICY_BLOCKING);
}

void quarantine_pump(struct engine *engine) {
    struct quarantine *all = quarantine_of(engine);
    uint64_t now_ms = engine_monotonic_ms(engine);
    quarantine_walk_pump(engine, now_ms);
    const bool due = all->fence || (all->fence_due_ms != 0 && now_ms >= all->fence_due_ms);
    if (due && !recalls_of(engine)->writing) quarantine_fence(engine, store_batch_new(engine->store));
    quarantine_survey(engine, now_ms);
    if (now_ms < all->due_ms) return;
    all->due_ms = volumes_write(engine, TURN_VOLUMES) ? now_ms : now_ms + EVERY_MS;
}

void quarantine_free(struct engine *engine) {
    crowds_free(&quarantine_of(engine)->reporters);
    struct quarantine *all = quarantine_of(engine);
    if (engine->store) volumes_write(engine, SIZE_MAX);
    for (size_t i = 0; i < all->count; i++) {
        free(all->sources[i]->entries);
        free(all->sources[i]);
    }
    free(all->sources);
    lists_free(all->profile);
    *all = (struct quarantine){0};
}
