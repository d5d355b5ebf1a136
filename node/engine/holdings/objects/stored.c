#include "node/engine/holdings/objects/stored.h"

#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/ranks.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/table/generate.h"
#include "node/store/read_failures.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

void stored_cache_free(struct engine *engine) {
    struct stored_cache *cache = stored_cache_of(engine);
    for (struct stored_slot *slot = cache->slots; slot < cache->slots + STORED_SLOTS; slot++) {
        free(slot->list);
        *slot = (struct stored_slot){0};
    }
    cache->total = 0;
}

void stored_cache_age(struct engine *engine) { stored_cache_of(engine)->rounds++; }

void stored_cache_committed(struct engine *engine, uint64_t ticket) {
    (void)ticket;
    stored_cache_age(engine);
}

/* Grows with everything that can change a standing. Never 0. */
static uint64_t moment_now(const struct engine *engine) {
    return 1 + stored_cache_of(engine)->rounds + store_cursor_end(engine->store) + end_table_of(engine)->changes +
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
static enum err version_read(struct engine *engine, struct stored_version *out, struct bytes id, uint64_t cursor) {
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
    *out = (struct stored_version){.cursor = cursor, .seq = head.seq, .form = form_of(passed_on ? facts.encoded : encoded)};
    memcpy(out->node_id, head.node_id, NODE_ID_BYTES);
    memcpy(out->author, passed_on ? facts.object.entry.agency_id : head.agency_id, AGENCY_ID_BYTES);
    out->grouped = object->marks.size > 0 && marks_decode(&marks, object->marks) == OK && marks.group.size == HASH_BYTES;
    if (out->grouped) memcpy(out->group_id, marks.group.data, HASH_BYTES);
    out->version = object_version(engine, &head, cursor, object, passed_on ? &facts : NULL);
    out->rank = ranks_stated(&head, passed_on ? &facts : NULL);
    return OK;
}

static int cursor_compare(const void *a, const void *b) {
    const struct stored_version *x = a, *y = b;
    return x->cursor < y->cursor ? -1 : x->cursor > y->cursor;
}

static int date_compare(const void *a, const void *b) {
    const struct stored_version *x = a, *y = b;
    if (x->version.modified_ms != y->version.modified_ms) return x->version.modified_ms < y->version.modified_ms ? -1 : 1;
    return cursor_compare(a, b);
}

/* Makes the slot's list that of these cursors. What stands at a cursor never changes, so only new ones are read. */
static void slot_fill(struct engine *engine, struct stored_slot *slot, struct bytes id, const uint64_t *cursors, size_t count) {
    struct stored_version *list = calloc(count + 1, sizeof *list);
    size_t found = 0;
    if (!list) slot->err = ERR_MEMORY;
    if (slot->count > 1) qsort(slot->list, slot->count, sizeof *list, cursor_compare);
    for (size_t i = 0; list && i < count; i++) {
        const struct stored_version wanted = {.cursor = cursors[i]};
        const struct stored_version *known =
            slot->count ? bsearch(&wanted, slot->list, slot->count, sizeof *list, cursor_compare) : NULL;
        const enum err err = known ? OK : version_read(engine, &list[found], id, cursors[i]);
        if (known) list[found] = *known;
        if (err != OK && err != ERR_NOT_FOUND) slot->err = err;
        found += err == OK;
    }
    if (found > 1) qsort(list, found, sizeof *list, date_compare);
    stored_cache_of(engine)->total += found - slot->count;
    free(slot->list);
    slot->list = list;
    slot->count = found;
}

/* --- judging --- */

static bool is_shown(struct engine *engine, const struct stored_version *stored, struct ends ends) {
    struct object_view view;
    if (standing_ended(ends, &stored->version)) return false;
    if (stored->version.passed_on) return object_view_at(engine, &view, stored->cursor) == OK;
    return !revocation_hides(engine, stored->node_id, stored->seq) && !owed_is_copy(engine, stored->cursor);
}

static bool has_crossed(struct engine *engine, const struct stored_version *stored) {
    struct page_head head;
    const struct bytes group = bytes_of(stored->group_id, HASH_BYTES);
    return stored->grouped && groups_shut_out(engine, group, stored->author, UINT64_MAX) &&
           store_page_head(engine->store, stored->cursor, &head) == OK &&
           groups_shut_out(engine, group, stored->author, head.arrived_ms);
}

static bool is_list_value(struct engine *engine, const struct stored_version *stored) {
    struct object_view view;
    return object_view_at(engine, &view, stored->cursor) == OK && generate_made(stored->author, &view.item);
}

/* An item that crossed its author's removal from the group must not hide the same version if that came in time, or outside the
   group. A value of a list is the same under any date. */
static bool is_crossed_twin(struct engine *engine, const struct stored_slot *slot, const struct stored_version *stored) {
    if (!has_crossed(engine, stored)) return false;
    const bool any_date = is_list_value(engine, stored);
    for (const struct stored_version *other = slot->list; other < slot->list + slot->count; other++)
        if ((any_date || other->version.modified_ms == stored->version.modified_ms) &&
            memcmp(other->author, stored->author, AGENCY_ID_BYTES) == 0 && !has_crossed(engine, other))
            return true;
    return false;
}

/* Puts each version where it was first published. That matters only between those with the last `modified`, which end the list. */
static void ranks_restore(struct engine *engine, const struct stored_slot *slot, const size_t *places, struct version *versions,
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
static void author_judge(struct engine *engine, struct stored_slot *slot, struct bytes id, size_t first, bool *judged) {
    struct version *versions = calloc(slot->count, sizeof *versions);
    size_t *places = calloc(slot->count, sizeof *places), count = 0;
    const struct object_name name = {slot->list[first].author, id};
    if (!versions || !places) slot->err = ERR_MEMORY;
    for (size_t i = first; versions && places && i < slot->count; i++) {
        struct stored_version *stored = &slot->list[i];
        if (memcmp(stored->author, name.author, AGENCY_ID_BYTES) != 0) continue;
        judged[i] = true;
        stored->current = false;
        stored->shown = is_shown(engine, stored, ends_of(engine, name));
        places[count] = i;
        versions[count] = stored->version;
        count += stored->shown && !is_crossed_twin(engine, slot, stored);
    }
    ranks_restore(engine, slot, places, versions, count);
    const size_t current = standing_current((struct ends){0}, versions, count); /* none of them has ended */
    if (current < count) slot->list[places[current]].current = true;
    free(versions);
    free(places);
}

static void slot_judge(struct engine *engine, struct stored_slot *slot, struct bytes id) {
    bool *judged = calloc(slot->count + 1, sizeof *judged);
    if (!judged) slot->err = ERR_MEMORY;
    for (size_t i = 0; judged && i < slot->count; i++)
        if (!judged[i]) author_judge(engine, slot, id, i, judged);
    free(judged);
}

/* --- asking --- */

static struct stored_versions look_up(struct engine *engine, struct bytes asked, size_t least) {
    struct stored_cache *cache = stored_cache_of(engine);
    const uint64_t mark = store_id_mark(engine->store, asked), moment = moment_now(engine);
    struct stored_slot *slot = &cache->slots[mark % STORED_SLOTS];
    uint8_t text[ITEM_ID_BYTES_MAX];
    uint64_t *cursors = NULL;
    size_t count = 0;
    if (asked.size == 0 || asked.size > sizeof text) return (struct stored_versions){0};
    if (slot->mark == mark && slot->moment == moment && slot->err == OK)
        return (struct stored_versions){slot->list, slot->count, slot->err};
    const struct bytes id = bytes_of(memcpy(text, asked.data, asked.size), asked.size);
    const enum err err = store_find_id_all(engine->store, id, &cursors, &count);
    if (count < least) {
        free(cursors);
        return (struct stored_versions){.err = err};
    }
    if (slot->mark != mark) {
        if (cache->total > STORED_VERSIONS_MAX) stored_cache_free(engine);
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
    return (struct stored_versions){slot->list, slot->count, slot->err};
}

struct stored_versions stored_versions(struct engine *engine, struct bytes id) {
    return look_up(engine, id, 1);
}

struct stored_versions stored_rivals(struct engine *engine, struct bytes id) {
    return versions_single_id(engine, id) ? (struct stored_versions){0} : look_up(engine, id, 2);
}

const struct stored_version *stored_at(struct stored_versions stored, uint64_t modified_ms, uint64_t cursor) {
    const struct stored_version wanted = {.version.modified_ms = modified_ms, .cursor = cursor};
    return stored.count > 0 ? bsearch(&wanted, stored.list, stored.count, sizeof wanted, date_compare) : NULL;
}

const struct stored_version *stored_current(struct stored_versions stored, const uint8_t author[static AGENCY_ID_BYTES]) {
    for (size_t i = stored.count; i-- > 0;)
        if (stored.list[i].current && memcmp(stored.list[i].author, author, AGENCY_ID_BYTES) == 0) return &stored.list[i];
    return NULL;
}
