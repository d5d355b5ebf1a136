#include "node/engine/objects/held.h"

#include "node/engine/objects/object.h"
#include "node/engine/objects/ranks.h"
#include "node/engine/objects/recall_rows.h"
#include "node/engine/objects/versions.h"
#include "node/engine/delivery/queue/owed.h"
#include "node/engine/policy/groups.h"
#include "node/engine/policy/kept.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/table/generate.h"
#include "node/store/read_failures.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

void held_cache_free(struct engine *engine) {
    struct held_cache *cache = held_cache_of(engine);
    for (struct held_slot *slot = cache->slots; slot < cache->slots + HELD_SLOTS; slot++) {
        free(slot->list);
        *slot = (struct held_slot){0};
    }
    cache->total = 0;
}

void held_cache_age(struct engine *engine) { held_cache_of(engine)->rounds++; }

void held_cache_stored(struct engine *engine, uint64_t ticket) {
    (void)ticket;
    held_cache_age(engine);
}

/* Grows with everything that can change a standing. Never 0. */
static uint64_t moment_now(const struct engine *engine) {
    return 1 + held_cache_of(engine)->rounds + store_cursor_end(engine->store) + end_table_of(engine)->changes +
           engine->facts_changes + engine->recipients_changes;
}

/* --- reading --- */

/* Only items of one author are compared by it, who decides their order anyway. So it needs no key. */
static uint64_t form_of(struct bytes encoded) {
    static const uint8_t key[crypto_shorthash_KEYBYTES];
    uint8_t hash[crypto_shorthash_BYTES];
    crypto_shorthash(hash, encoded.data, encoded.size, key);
    return get_be64(hash);
}

/* ERR_NOT_FOUND: the item is gone, or has another id. */
static enum err version_read(struct engine *engine, struct held_version *out, struct bytes id, uint64_t cursor) {
    struct page_head head;
    struct item item, inside;
    struct share_facts facts;
    struct marks marks;
    struct bytes encoded = {0};
    const enum err err = store_item(engine->store, cursor, &head, &item, &encoded);
    if (err != OK) return encoded.data ? ERR_NOT_FOUND : err; /* the page was read, and the item is empty or malformed */
    const bool passed_on = !bytes_equal(item.id, id);
    if (passed_on && (!bytes_equal_text(item.type, SHARE_TYPE) || share_read(&facts, &inside, item.text) != OK))
        return ERR_NOT_FOUND;
    const struct item *object = passed_on ? &inside : &item;
    if (!bytes_equal(object->id, id)) return ERR_NOT_FOUND;
    kept_head(engine, &head, &item);
    *out = (struct held_version){.cursor = cursor, .seq = head.seq, .form = form_of(passed_on ? facts.encoded : encoded)};
    memcpy(out->node_id, head.node_id, NODE_ID_BYTES);
    memcpy(out->author, passed_on ? facts.object.entry.agency_id : head.agency_id, AGENCY_ID_BYTES);
    out->grouped = object->marks.size > 0 && marks_decode(&marks, object->marks) == OK && marks.group.size == HASH_BYTES;
    if (out->grouped) memcpy(out->group_id, marks.group.data, HASH_BYTES);
    out->version = object_version(engine, &head, cursor, object, passed_on ? &facts : NULL);
    out->rank = ranks_stated(&head, passed_on ? &facts : NULL);
    return OK;
}

static int cursor_compare(const void *a, const void *b) {
    const struct held_version *x = a, *y = b;
    return x->cursor < y->cursor ? -1 : x->cursor > y->cursor;
}

static int date_compare(const void *a, const void *b) {
    const struct held_version *x = a, *y = b;
    if (x->version.modified_ms != y->version.modified_ms) return x->version.modified_ms < y->version.modified_ms ? -1 : 1;
    return cursor_compare(a, b);
}

/* Makes the slot's list that of these cursors. What stands at a cursor never changes, so only new ones are read. */
static void slot_fill(struct engine *engine, struct held_slot *slot, struct bytes id, const uint64_t *cursors, size_t count) {
    struct held_version *list = calloc(count + 1, sizeof *list);
    size_t found = 0;
    if (!list) slot->err = ERR_MEMORY;
    if (slot->count > 1) qsort(slot->list, slot->count, sizeof *list, cursor_compare);
    for (size_t i = 0; list && i < count; i++) {
        const struct held_version wanted = {.cursor = cursors[i]};
        const struct held_version *known =
            slot->count ? bsearch(&wanted, slot->list, slot->count, sizeof *list, cursor_compare) : NULL;
        const enum err err = known ? OK : version_read(engine, &list[found], id, cursors[i]);
        if (known) list[found] = *known;
        if (err != OK && err != ERR_NOT_FOUND) slot->err = err;
        found += err == OK;
    }
    if (found > 1) qsort(list, found, sizeof *list, date_compare);
    held_cache_of(engine)->total += found - slot->count;
    free(slot->list);
    slot->list = list;
    slot->count = found;
}

/* --- judging --- */

static bool is_shown(struct engine *engine, const struct held_version *held, struct ends ends) {
    struct object_view view;
    if (standing_ended(ends, &held->version)) return false;
    if (held->version.passed_on) return object_view_at(engine, &view, held->cursor) == OK;
    return !revocation_hides(engine, held->node_id, held->seq) && !owed_is_copy(engine, held->cursor);
}

static bool has_crossed(struct engine *engine, const struct held_version *held) {
    struct page_head head;
    const struct bytes group = bytes_of(held->group_id, HASH_BYTES);
    return held->grouped && groups_shut_out(engine, group, held->author, UINT64_MAX) &&
           store_page_head(engine->store, held->cursor, &head) == OK &&
           groups_shut_out(engine, group, held->author, head.arrived_ms);
}

static bool is_list_value(struct engine *engine, const struct held_version *held) {
    struct object_view view;
    return object_view_at(engine, &view, held->cursor) == OK && generate_made(held->author, &view.item);
}

/* An item that crossed its author's removal from the group must not hide the same version if that came in time, or outside the
   group. A value of a list is the same under any date. */
static bool is_crossed_twin(struct engine *engine, const struct held_slot *slot, const struct held_version *held) {
    if (!has_crossed(engine, held)) return false;
    const bool any_date = is_list_value(engine, held);
    for (const struct held_version *other = slot->list; other < slot->list + slot->count; other++)
        if ((any_date || other->version.modified_ms == held->version.modified_ms) &&
            memcmp(other->author, held->author, AGENCY_ID_BYTES) == 0 && !has_crossed(engine, other))
            return true;
    return false;
}

/* Puts each version where it was first published. That matters only between those with the last `modified`, which end the list. */
static void ranks_restore(struct engine *engine, const struct held_slot *slot, const size_t *places, struct version *versions,
                          size_t count) {
    if (count < 2 || versions[count - 2].modified_ms != versions[count - 1].modified_ms) return;
    for (size_t i = count; i-- > 0 && versions[i].modified_ms == versions[count - 1].modified_ms;) {
        struct version *version = &versions[i];
        struct rank rank = slot->list[places[i]].rank;
        if (rank.seq == 0) rank = ranks_unstated(engine, version->node_id, version->seq, &version->index);
        if (rank.seq == 0) continue;
        memcpy(version->node_id, rank.node_id, NODE_ID_BYTES);
        version->seq = rank.seq;
        version->written_ms = rank.written_ms;
    }
}

/* Judges the versions of the author of the one at `first`, which is that author's first. */
static void author_judge(struct engine *engine, struct held_slot *slot, struct bytes id, size_t first, bool *judged) {
    struct version *versions = calloc(slot->count, sizeof *versions);
    size_t *places = calloc(slot->count, sizeof *places), count = 0;
    const struct object_name name = {slot->list[first].author, id};
    if (!versions || !places) slot->err = ERR_MEMORY;
    for (size_t i = first; versions && places && i < slot->count; i++) {
        struct held_version *held = &slot->list[i];
        if (memcmp(held->author, name.author, AGENCY_ID_BYTES) != 0) continue;
        judged[i] = true;
        held->current = false;
        held->shown = is_shown(engine, held, ends_of(engine, name));
        places[count] = i;
        versions[count] = held->version;
        count += held->shown && !is_crossed_twin(engine, slot, held);
    }
    ranks_restore(engine, slot, places, versions, count);
    const size_t current = standing_current((struct ends){0}, versions, count); /* none of them has ended */
    if (current < count) slot->list[places[current]].current = true;
    free(versions);
    free(places);
}

static void slot_judge(struct engine *engine, struct held_slot *slot, struct bytes id) {
    bool *judged = calloc(slot->count + 1, sizeof *judged);
    if (!judged) slot->err = ERR_MEMORY;
    for (size_t i = 0; judged && i < slot->count; i++)
        if (!judged[i]) author_judge(engine, slot, id, i, judged);
    free(judged);
}

/* --- asking --- */

static struct held_versions look_up(struct engine *engine, struct bytes asked, size_t least) {
    struct held_cache *cache = held_cache_of(engine);
    const uint64_t mark = store_id_mark(engine->store, asked), moment = moment_now(engine);
    struct held_slot *slot = &cache->slots[mark % HELD_SLOTS];
    uint8_t text[ITEM_ID_BYTES_MAX];
    uint64_t *cursors = NULL;
    size_t count = 0;
    if (asked.size == 0 || asked.size > sizeof text) return (struct held_versions){0};
    if (slot->mark == mark && slot->moment == moment && slot->err == OK)
        return (struct held_versions){slot->list, slot->count, slot->err};
    const struct bytes id = bytes_of(memcpy(text, asked.data, asked.size), asked.size);
    const enum err err = store_find_id_all(engine->store, id, &cursors, &count);
    if (count < least) {
        free(cursors);
        return (struct held_versions){.err = err};
    }
    if (slot->mark != mark) {
        if (cache->total > HELD_VERSIONS_MAX) held_cache_free(engine);
        cache->total -= slot->count;
        slot->count = 0;
    }
    slot->mark = mark;
    slot->moment = moment;
    slot->err = err;
    const struct read_mark reads = store_read_mark(engine->store);
    slot_fill(engine, slot, id, cursors, count);
    slot_judge(engine, slot, id);
    if (slot->err == OK) slot->err = store_read_since(engine->store, reads);
    free(cursors);
    if (slot->err == ERR_MEMORY) engine_fail(engine, "out of memory for the versions of an object");
    return (struct held_versions){slot->list, slot->count, slot->err};
}

struct held_versions held_versions(struct engine *engine, struct bytes id) {
    return look_up(engine, id, 1);
}

struct held_versions held_rivals(struct engine *engine, struct bytes id) {
    return versions_single_id(engine, id) ? (struct held_versions){0} : look_up(engine, id, 2);
}

const struct held_version *held_at(struct held_versions held, uint64_t modified_ms, uint64_t cursor) {
    const struct held_version wanted = {.version.modified_ms = modified_ms, .cursor = cursor};
    return held.count > 0 ? bsearch(&wanted, held.list, held.count, sizeof wanted, date_compare) : NULL;
}

const struct held_version *held_current(struct held_versions held, const uint8_t author[static AGENCY_ID_BYTES]) {
    for (size_t i = held.count; i-- > 0;)
        if (held.list[i].current && memcmp(held.list[i].author, author, AGENCY_ID_BYTES) == 0) return &held.list[i];
    return NULL;
}
