#include "node/apps/hits/engine/hit_lists.h"

#include "node/base/ids.h"
#include "node/apps/hits/engine/answerer.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

/* The work that one reading may do, where passing over a row counts 1. */
#define TURN_WORK   4096
#define RECORD_WORK 32

bool hit_list_offered_to(const struct hit_list *list, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return ids_have_agency(bytes_of_buf(&list->partners), agency_id);
}

static int member_compare(const void *case_id, const void *member) { return memcmp(case_id, member, CASE_ID_BYTES); }

static struct list_member *member_find(const struct hit_lists *lists, const uint8_t *case_id) {
    return lists->member_count ? bsearch(case_id, lists->members, lists->member_count, sizeof *lists->members, member_compare)
                               : NULL;
}

/* --- one list --- */

struct reading {
    struct buf *keys;
    const struct country *home;
    bool hosts;
};

static void particular_note(void *context, const struct particular *particular) {
    const struct reading *reading = context;
    tag_keys_add(reading->keys, particular, reading->home, reading->hosts);
}

static enum err list_read(struct engine *engine, void *list, struct tag_place *place, struct buf *keys, bool *ended) {
    struct own_record record;
    struct case_row row;
    for (size_t work = 0; work < TURN_WORK; work++) {
        *ended = !case_row_next(engine, NULL, CASE_ROW_RECORD, &place->row, &row);
        if (*ended) break;
        const struct list_member *member = member_find(hit_lists_of(engine), row.case_id);
        if (!member || member->list != list) continue;
        struct reading reading = {keys, listings_of(engine)->home, member->hosts};
        keys->failed |= listing_record(engine, &row, &record) && !particulars_of_item(&record.item, particular_note, &reading);
        work += RECORD_WORK;
    }
    return OK;
}

static void list_free(struct engine *engine, struct hit_list *list) {
    tag_list_free(engine, list->tags);
    buf_free(&list->partners);
    free(list);
}

static struct hit_list *list_for(struct engine *engine, struct hit_lists *lists, struct bytes partners) {
    for (size_t i = 0; i < lists->count; i++)
        if (bytes_equal(bytes_of_buf(&lists->lists[i]->partners), partners)) return lists->lists[i];
    struct hit_list *list = lists->count < HIT_LISTS_ALL_MAX ? calloc(1, sizeof *list) : NULL;
    if (!list) return NULL;
    list->tags = tag_list_new(engine, list_read, list, 0);
    buf_put(&list->partners, partners);
    if (list->tags && !list->partners.failed) return lists->lists[lists->count++] = list;
    list_free(engine, list);
    return NULL;
}

/* --- which case is in which list --- */

static void audience_of(struct buf *out, const struct listed_case *listed) {
    buf_clear(out);
    for (size_t i = 0; i < listed->partner_count; i++)
        if (listing_offers(listed->partners[i].mode)) buf_put_raw(out, listed->partners[i].agency_id, AGENCY_ID_BYTES);
}

static struct list_member member_of(const struct engine *engine, const struct listed_case *listed, struct hit_list *list) {
    struct case_row row;
    struct list_member member = {.list = list, .hosts = case_row_find(engine, listed->id, NOTE_HOSTS, NULL, &row)};
    const uint64_t facts[] = {get_be64(listed->id), listed->selection, member.hosts};
    memcpy(member.case_id, listed->id, CASE_ID_BYTES);
    list->used = true;
    list->recounted += hashtable_hash(bytes_of(facts, sizeof facts));
    return member;
}

static void members_assign(struct engine *engine, struct hit_lists *lists) {
    const struct listings *listings = listings_of(engine);
    struct list_member *members = calloc(listings->case_count + 1, sizeof *members);
    SCOPED struct buf audience = {0};
    size_t count = 0, kept = 0;
    lists->overflow = !members;
    for (size_t i = 0; i < lists->count; i++) {
        lists->lists[i]->used = false;
        lists->lists[i]->recounted = 0;
    }
    for (size_t i = 0; members && lists->answering && i < listings->case_count; i++) {
        audience_of(&audience, &listings->cases[i]);
        if (audience.size == 0 && !audience.failed) continue;
        struct hit_list *list = audience.failed ? NULL : list_for(engine, lists, bytes_of_buf(&audience));
        if (list) members[count++] = member_of(engine, &listings->cases[i], list);
        lists->overflow |= !list;
    }
    for (size_t i = 0; i < lists->count; i++) {
        if (lists->lists[i]->used)
            lists->lists[kept++] = lists->lists[i];
        else
            list_free(engine, lists->lists[i]);
    }
    /* If a case found no room for its list while lists that are now freed still took up room, serial 0 makes the next round assign
       the cases again. */
    lists->serial = lists->overflow && kept < lists->count ? 0 : listings->serial;
    lists->count = kept;
    free(lists->members);
    lists->members = members;
    lists->member_count = count;
}

bool hit_lists_have_room(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], struct bytes partners) {
    const struct listings *listings = listings_of(engine);
    struct buf *others = calloc(HIT_LISTS_ALL_MAX + 1, sizeof *others);
    size_t count = 0;
    for (size_t i = 0; others && i < listings->case_count && count < HIT_LISTS_ALL_MAX; i++) {
        audience_of(&others[count], &listings->cases[i]);
        const struct bytes audience = bytes_of_buf(&others[count]);
        bool known = audience.size == 0 || bytes_equal(audience, partners) || member_compare(case_id, listings->cases[i].id) == 0;
        for (size_t k = 0; k < count && !known; k++) known = bytes_equal(bytes_of_buf(&others[k]), audience);
        count += !known;
    }
    bool room = others && count < HIT_LISTS_ALL_MAX;
    for (size_t at = 0; room && at < partners.size; at += AGENCY_ID_BYTES) {
        size_t of_one = 0;
        for (size_t k = 0; k < count; k++) of_one += ids_have_agency(bytes_of_buf(&others[k]), partners.data + at);
        room = of_one < HIT_LISTS_MAX;
    }
    for (size_t k = 0; others && k <= HIT_LISTS_ALL_MAX; k++) buf_free(&others[k]);
    free(others);
    return room;
}

/* --- following the cases --- */

static uint64_t row_sum(uint64_t number) { return hashtable_hash(bytes_of(&number, sizeof number)); }

/* A list has to be read again if its cases are others, or one of the records that it knew is gone. */
static void changes_find(struct engine *engine, struct hit_lists *lists) {
    struct case_row row;
    members_assign(engine, lists);
    for (uint64_t after = 0;
         lists->member_count > 0 && case_row_next(engine, NULL, CASE_ROW_RECORD, &after, &row) && after <= lists->after;) {
        const struct list_member *member = member_find(lists, row.case_id);
        if (member) member->list->recounted += row_sum(after);
    }
    for (size_t i = 0; i < lists->count; i++) {
        struct hit_list *list = lists->lists[i];
        if (list->sum != list->recounted) tag_list_lost(engine, list->tags, true);
        list->sum = list->recounted;
    }
}

void hit_lists_work(struct engine *engine) {
    struct hit_lists *lists = hit_lists_of(engine);
    struct case_row row;
    const bool changed = lists->serial != listings_of(engine)->serial || lists->answering != answerer_is_here(engine) ||
                         lists->losses != cases_losses(engine);
    lists->answering = answerer_is_here(engine);
    lists->losses = cases_losses(engine);
    if (changed) changes_find(engine, lists);
    while (case_row_next(engine, NULL, CASE_ROW_RECORD, &lists->after, &row)) {
        const struct list_member *member = member_find(lists, row.case_id);
        if (!member) continue;
        member->list->sum += row_sum(lists->after);
        tag_list_added(engine, member->list->tags);
    }
    /* What a start lists again is no news. */
    for (size_t i = 0; !lists->started && i < lists->count; i++) lists->lists[i]->tags->grown = 0;
    lists->started = lists->answering && (lists->started || !hit_lists_building(engine));
}

bool hit_lists_building(const struct engine *engine) {
    const struct hit_lists *lists = hit_lists_of(engine);
    for (size_t i = 0; i < lists->count; i++)
        if (!tag_list_ready(lists->lists[i]->tags, UINT64_MAX)) return true;
    return false;
}

void hit_lists_free(struct engine *engine) {
    struct hit_lists *lists = hit_lists_of(engine);
    while (lists->count > 0) list_free(engine, lists->lists[--lists->count]);
    free(lists->members);
    *lists = (struct hit_lists){0};
}
