#include "node/engine/holdings/recall/ends/narrow.h"

#include "node/engine/holdings/objects/holders.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/novelty.h"
#include "node/store/read_failures.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/formats/stix/correction.h"

#include <string.h>

#define REASON "a newer version is for fewer readers"

static void older_end(struct engine *engine, struct store_batch *batch, struct bytes id, uint64_t modified_ms) {
    ending_add(engine, batch, id, modified_ms, RECALL_BY_AUTHOR, bytes_of_text(REASON));
}

struct loading {
    struct engine *engine;
    struct store_batch *batch;
};

static enum err old_row_load(void *context, const struct stored_row *row) {
    struct loading *loading = context;
    struct page_head head;
    struct item item;
    struct bytes encoded;
    if (!loading->batch) loading->batch = store_batch_new(loading->engine->store);
    for (size_t at = 0; at + 8 <= row->value.size; at += 8)
        if (store_item(loading->engine->store, get_be64(row->value.data + at), &head, &item, &encoded) == OK)
            older_end(loading->engine, loading->batch, item.id, item.modified_ms);
    rows_drop(loading->batch, row->key);
    return OK;
}

enum err narrow_load(struct engine *engine) {
    struct loading loading = {.engine = engine};
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_NARROWED), old_row_load, &loading);
    if (loading.batch) store_commit(engine->store, loading.batch, 0);
    return err;
}

bool narrow_lists_own(struct engine *engine, struct list_id list, struct bytes id) {
    if (list_kept(list)) return false;
    const struct stored_versions stored = stored_versions(engine, id);
    bool any = false;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        if (!holders_own(engine, each) || owed_is_copy(engine, each->cursor)) continue;
        if (!list_same(list_of_block(engine, each->node_id, each->seq), list)) return false;
        any = true;
    }
    return any && stored.err == OK;
}

/* A recipient that does not get a row's stricter terms with a list's edition must not keep the weaker. */
static bool restricts_listed(struct engine *engine, struct list_id list, const struct item *item) {
    const struct publisher *publisher = publisher_of(engine);
    struct page_head head;
    struct item held;
    struct bytes encoded;
    for (size_t i = 0; list_set(list) && i < publisher->hit_count; i++)
        if (store_item(engine->store, publisher->hits[i], &head, &held, &encoded) == OK && bytes_equal(held.id, item->id) &&
            later_restricts(&held, item))
            return true;
    return false;
}

/* A kept event went to B, is then corrected or imported again, and goes to C. That copy has a later date, but takes nothing back,
   and B's follows the original by itself (publish/kept_follow.h). */
static bool is_further_copy(struct engine *engine, const struct item *item, unsigned flags) {
    struct object_view earlier, original;
    SCOPED struct buf room = {};
    if (publisher_of(engine)->hit_count < 2 || (flags & (CONTROL_ITEM_GENERATED | CONTROL_ITEM_CONVERTED))) return false;
    if (!originals_find(engine, item->id, &original) || originals_outdated(&original.item, item)) return false;
    if (object_view_newest(engine, &earlier, item->id, engine->agency_id) != OK) return false;
    buf_put(&room, earlier.encoded); /* its page may leave the cache */
    earlier.author = engine->agency_id;
    return item_decode(&earlier.item, bytes_of_buf(&room)) == OK && item->modified_ms >= earlier.item.modified_ms &&
           !later_restricts(&earlier.item, item) && !correction_is(item->text) && originals_of(engine, &earlier, &original);
}

enum address_effect narrow_effect(struct engine *engine, const struct publication *publication, const struct item *item,
                                  unsigned flags) {
    const struct publisher *publisher = publisher_of(engine);
    struct page_head head;
    struct item held;
    struct bytes encoded;
    /* Its date is that of reading the list, so the same list for another partner makes no real newer version. */
    if ((flags & CONTROL_ITEM_GENERATED) && !restricts_listed(engine, publication->list, item)) return EFFECT_NONE;
    if (list_set(publication->list) && (publisher->hit_count == 0 || !narrow_lists_own(engine, publication->list, item->id)))
        return EFFECT_NONE;
    for (size_t i = 0; sender_limited(&publication->user) && i < publisher->hit_count; i++)
        if (store_item(engine->store, publisher->hits[i], &head, &held, &encoded) == OK && bytes_equal(held.id, item->id) &&
            memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 && !sender_replaces(&publication->user, &held))
            return EFFECT_NONE;
    if (is_further_copy(engine, item, flags)) return EFFECT_NONE;
    if (flags & CONTROL_ITEM_CONVERTED) return EFFECT_CONVERTED;
    return flags & CONTROL_ITEM_AGAIN ? EFFECT_AGAIN : EFFECT_NARROWS;
}

/* --- two versions --- */

/* Would a group's new or hidden members get this form of the older version, but not the later one? */
static bool group_left_out(const struct engine *engine, const struct stored_version *form, const struct holders *older,
                           const struct holders *later) {
    const struct group_known *known = form->grouped ? groups_find(engine, form->group_id) : NULL;
    if (!known || (known->group && known->group->roster.history != ROSTER_HISTORY_ALL)) return false;
    if (!later->shown->grouped || memcmp(later->shown->group_id, known->id, HASH_BYTES) != 0) return true;
    return later->withheld.size > 0 && !bytes_equal(bytes_of_buf(&older->withheld), bytes_of_buf(&later->withheld));
}

static bool came_afterwards(const struct holders *older, const struct holders *later) {
    return older->addressed && older->shown->cursor > later->shown->cursor;
}

static bool leaves_out(const struct engine *engine, struct stored_versions stored, const struct holders *older,
                       const struct holders *later) {
    for (size_t at = 0; at < older->agencies.size; at += 8)
        if (!holders_agency(later, older->agencies.data + at)) return true;
    for (size_t at = 0; came_afterwards(older, later) && at < older->nodes.size; at += NODE_ID_BYTES)
        if (!holders_node(later, older->nodes.data + at)) return true;
    for (size_t i = (size_t)(older->shown - stored.list) + 1; i-- > 0;) {
        const struct stored_version *form = &stored.list[i];
        if (form->version.modified_ms != older->shown->version.modified_ms) break;
        if (form->shown && holders_own(engine, form) && group_left_out(engine, form, older, later)) return true;
    }
    return older->stranger || (older->everybody && !later->everybody);
}

/* A converted version gets a new date whenever its source does. It is news only if it differs, or takes something back. */
static bool is_news(struct engine *engine, uint64_t older_cursor, uint64_t later_cursor) {
    struct page_head head;
    struct item older, later;
    struct bytes encoded;
    SCOPED struct buf copy = {0};
    if (store_item(engine->store, older_cursor, &head, &older, &encoded) != OK) return true;
    buf_put(&copy, encoded); /* its page may leave the cache */
    return item_decode(&older, bytes_of_buf(&copy)) != OK ||
           store_item(engine->store, later_cursor, &head, &later, &encoded) != OK ||
           novelty_of(&older, &later, CONTROL_ITEM_CONVERTED, false) == NOVELTY_CONTENT || later_restricts(&older, &later);
}

static bool replaces(struct engine *engine, const struct holders *older, const struct holders *later) {
    const bool afterwards = came_afterwards(older, later);
    if (afterwards && older->effect == EFFECT_AGAIN) return false;
    const bool converted = later->effect == EFFECT_CONVERTED || (afterwards && older->effect == EFFECT_CONVERTED);
    return !converted || is_news(engine, older->shown->cursor, later->shown->cursor);
}

/* Has the version been compared with all older ones? Then a later version that covers its readers covers theirs. */
static bool covers_older(const struct holders *version) {
    return version->shown && version->addressed && !version->unknown && version->effect == EFFECT_NARROWS;
}

/* --- one object --- */

struct judging {
    struct engine *engine;
    struct stored_versions held;
    const uint8_t *refused; /* the agency for which the later version was refused; null: any that it leaves out */
    struct holders older, later;
    bool ends, awaited;
    uint64_t ends_ms; /* the latest `modified` that ends */
};

/* Compares the version whose first copy has this index with older ones, until one ends or covers the rest. */
static void later_judge(struct judging *judging, size_t index) {
    struct engine *engine = judging->engine;
    const struct stored_version *list = judging->held.list;
    const struct holders *older = &judging->older, *later = &judging->later;
    holders_of(engine, judging->held, list[index].version.modified_ms, NULL, &judging->later);
    judging->awaited |= later->awaited;
    if (!later->shown || !later->addressed || later->awaited || later->effect == EFFECT_NONE) return;
    if (later->unknown && later->effect != EFFECT_ENDS_ALL && !judging->refused) return;
    for (size_t i = index; i-- > 0;) {
        const uint64_t modified_ms = list[i].version.modified_ms;
        if (modified_ms == list[i + 1].version.modified_ms) continue;
        holders_of(engine, judging->held, modified_ms, NULL, &judging->older);
        judging->awaited |= older->awaited;
        if (!older->shown) continue;
        const bool left_out =
            judging->refused ? holders_agency(older, judging->refused) : leaves_out(engine, judging->held, older, later);
        if (later->effect == EFFECT_ENDS_ALL || (left_out && replaces(engine, older, later))) {
            if (!judging->ends || modified_ms > judging->ends_ms) judging->ends_ms = modified_ms;
            judging->ends = true;
            return;
        }
        if (covers_older(older) && !left_out) return;
    }
}

static void judging_end(struct judging *judging, struct store_batch *batch, struct bytes id) {
    holders_free(&judging->older);
    holders_free(&judging->later);
    if (judging->ends) older_end(judging->engine, batch, id, judging->ends_ms);
}

/* Judges the versions from `from_ms` on. Those after `until_ms` were judged before, and only meet an older one that came late. */
static void versions_judge(struct judging *judging, uint64_t from_ms, uint64_t until_ms) {
    for (size_t i = 1; i < judging->held.count; i++) {
        const uint64_t modified_ms = judging->held.list[i].version.modified_ms;
        if (modified_ms < from_ms || modified_ms == judging->held.list[i - 1].version.modified_ms) continue;
        later_judge(judging, i);
        if (modified_ms > until_ms && covers_older(&judging->later)) break;
    }
}

uint64_t narrow_oldest_kept(struct engine *engine, struct bytes id) {
    struct judging judging = {.engine = engine, .held = stored_rivals(engine, id)};
    versions_judge(&judging, 0, UINT64_MAX);
    holders_free(&judging.older);
    holders_free(&judging.later);
    return judging.ends ? judging.ends_ms + 1 : 0;
}

bool narrow_judge(struct engine *engine, struct store_batch *batch, const struct item *item) {
    const struct read_mark reads = store_read_mark(engine->store);
    struct judging judging = {.engine = engine, .held = stored_rivals(engine, item->id)};
    versions_judge(&judging, item->modified_ms, item->modified_ms);
    if (store_read_since(engine->store, reads) != OK) judging.ends = false; /* the review comes back to it */
    judging_end(&judging, batch, item->id);
    return !judging.awaited;
}

void narrow_refused(struct engine *engine, const struct item *item, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct judging judging = {.engine = engine, .held = stored_rivals(engine, item->id), .refused = agency_id};
    size_t index = 0;
    while (index < judging.held.count && judging.held.list[index].version.modified_ms < item->modified_ms) index++;
    if (index < judging.held.count) later_judge(&judging, index);
    struct store_batch *batch = judging.ends ? store_batch_new(engine->store) : NULL;
    judging_end(&judging, batch, item->id);
    if (batch) store_commit(engine->store, batch, 0);
}
