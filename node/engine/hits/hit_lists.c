#include "node/engine/hits/hit_lists.h"

#include "crypto/units.h"
#include "node/base/ids.h"
#include "crypto/secret.h"
#include "node/engine/hits/answerer.h"
#include "node/engine/hits/hit_link.h"
#include "node/engine/runtime/runtime.h"

#include <stdlib.h>

/* The work of building lists that one turn may do, in the units of KEY_WORK and RECORD_WORK: about 7 ms. A key takes 0.1 ms,
   reading a record less than that, and skipping a row next to nothing. */
#define TURN_WORK     4096
#define KEY_WORK      64
#define RECORD_WORK   32
#define SIGN_AGAIN_MS 5000

bool hit_list_offered_to(const struct hit_list *list, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return ids_have_agency(bytes_of_buf(&list->partners), agency_id);
}

static int member_compare(const void *case_id, const void *member) { return memcmp(case_id, member, CASE_ID_BYTES); }

static struct list_member *member_find(const struct hit_lists *lists, const uint8_t *case_id) {
    return lists->member_count ? bsearch(case_id, lists->members, lists->member_count, sizeof *lists->members, member_compare)
                               : NULL;
}

/* --- one list --- */

static void waiting_drop(struct hit_lists *lists) {
    if (lists->waiting.size > 0) secret_wipe(lists->waiting.data, lists->waiting.size);
    buf_clear(&lists->waiting);
    lists->waiting_at = 0;
    lists->waiting_list = NULL;
}

static void list_empty(struct hit_lists *lists, struct hit_list *list) {
    if (lists->waiting_list == list) waiting_drop(lists);
    for (size_t kind = 0; kind < COMPARISON_KIND_COUNT; kind++) {
        buf_free(&list->filters[kind].tags);
        buf_free(&list->filters[kind].fresh);
        list->filters[kind] = (struct list_filter){0};
    }
}

static void list_free(struct hit_lists *lists, struct hit_list *list) {
    list_empty(lists, list);
    secret_free(list->keys);
    buf_free(&list->partners);
    free(list);
}

/* Gives the list new keys, and has its cases read again. */
static void list_renew(struct engine *engine, struct hit_lists *lists, struct hit_list *list) {
    uint8_t seed[VOPRF_SEED_BYTES];
    list_empty(lists, list);
    list->week = engine_wall_ms(engine) / WEEK_MS;
    list->stale = false;
    for (size_t number = 1; number < COMPARISON_KIND_COUNT; number++) {
        const uint8_t kind = (uint8_t)number;
        random_bytes(&engine->random, seed, sizeof seed);
        if (voprf_key_derive(&list->keys[kind], seed, bytes_of(&kind, 1)) != OK) engine_fail(engine, "no key for hit/no-hit");
        list->filters[kind].head = (struct hit_filter){.kind = kind, .week = list->week};
        memcpy(list->filters[kind].head.public_key, list->keys[kind].public_key, VOPRF_POINT_BYTES);
    }
    secret_wipe(seed, sizeof seed);
    for (struct list_member *member = lists->members; member < lists->members + lists->member_count; member++)
        if (member->list == list) member->taken = member->rows = 0;
    lists->after = 0;
    lists->building = true;
}

static struct hit_list *list_for(struct hit_lists *lists, struct bytes partners) {
    for (size_t i = 0; i < lists->count; i++)
        if (bytes_equal(bytes_of_buf(&lists->lists[i]->partners), partners)) return lists->lists[i];
    struct hit_list *list = lists->count < HIT_LISTS_ALL_MAX ? calloc(1, sizeof *list) : NULL;
    if (!list) return NULL;
    list->keys = secret_new(COMPARISON_KIND_COUNT * sizeof *list->keys);
    list->stale = true;
    buf_put(&list->partners, partners);
    if (list->keys && !list->partners.failed) return lists->lists[lists->count++] = list;
    list_free(lists, list);
    return NULL;
}

/* --- which case is in which list --- */

static void audience_of(struct buf *out, const struct listed_case *listed) {
    buf_clear(out);
    for (size_t i = 0; i < listed->partner_count; i++)
        if (listing_offers(listed->partners[i].mode)) buf_put_raw(out, listed->partners[i].agency_id, AGENCY_ID_BYTES);
}

/* Makes the entry that ties a case to a hit/no-hit list. If the case's list and selection are unchanged, the entry keeps the
   progress of the former one, whose `list` is set to null to show that it was carried over. */
static struct list_member member_of(struct hit_lists *lists, const struct listed_case *listed, struct hit_list *list) {
    struct list_member member = {.list = list, .selection = listed->selection};
    struct list_member *former = member_find(lists, listed->id);
    memcpy(member.case_id, listed->id, CASE_ID_BYTES);
    list->used = true;
    if (former && former->list == list && former->selection == member.selection) {
        member = *former;
        former->list = NULL;
    } else {
        lists->after = 0;
        lists->building = true;
    }
    return member;
}

static void members_assign(struct engine *engine, struct hit_lists *lists) {
    const struct listings *listings = listings_of(engine);
    struct list_member *members = calloc(listings->case_count + 1, sizeof *members);
    struct buf audience = {0};
    size_t count = 0, kept = 0;
    lists->overflow = !members;
    for (size_t i = 0; i < lists->count; i++) lists->lists[i]->used = false;
    for (size_t i = 0; members && lists->answering && i < listings->case_count; i++) {
        audience_of(&audience, &listings->cases[i]);
        if (audience.size == 0 && !audience.failed) continue;
        struct hit_list *list = audience.failed ? NULL : list_for(lists, bytes_of_buf(&audience));
        if (list) members[count++] = member_of(lists, &listings->cases[i], list);
        lists->overflow |= !list;
    }
    for (size_t i = 0; i < lists->member_count; i++)
        if (lists->members[i].list) lists->members[i].list->stale = true;
    for (size_t i = 0; i < lists->count; i++) {
        if (lists->lists[i]->used)
            lists->lists[kept++] = lists->lists[i];
        else
            list_free(lists, lists->lists[i]);
    }
    /* If a case found no room for its list while lists that are now freed still took up room, serial 0 makes the next round assign
       the cases again. */
    lists->serial = lists->overflow && kept < lists->count ? 0 : listings->serial;
    lists->count = kept;
    free(lists->members);
    lists->members = members;
    lists->member_count = count;
    buf_free(&audience);
}

/* A list is stale if one of the records that it was made from is gone. */
static void losses_find(struct engine *engine, struct hit_lists *lists) {
    uint64_t *rows = calloc(lists->member_count + 1, sizeof *rows);
    struct case_row row;
    for (uint64_t after = 0; rows && case_row_next(engine, NULL, CASE_ROW_RECORD, &after, &row);) {
        const struct list_member *member = member_find(lists, row.case_id);
        if (member && after <= member->taken) rows[member - lists->members]++;
    }
    for (size_t i = 0; i < lists->member_count; i++)
        if (!rows || rows[i] != lists->members[i].rows) lists->members[i].list->stale = true;
    free(rows);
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

/* --- building --- */

struct reading {
    struct buf *keys; /* the comparison keys of a record, each as its kind (1 byte), its size (2 bytes) and its bytes */
    uint32_t kinds;
    const struct country *home;
};

static void key_note(void *context, const struct comparison_key *key) {
    struct reading *reading = context;
    reading->kinds |= 1u << key->kind;
    buf_put_u8(reading->keys, (uint8_t)key->kind);
    buf_put_u16(reading->keys, (uint16_t)key->key.size);
    buf_put(reading->keys, key->key);
}

static void particular_note(void *context, const struct particular *particular) {
    struct reading *reading = context;
    (void)comparison_keys(particular, reading->home, key_note, reading);
}

static void record_read(struct engine *engine, struct hit_lists *lists, struct list_member *member, const struct case_row *row) {
    struct reading reading = {.keys = &lists->waiting, .home = listings_of(engine)->home};
    struct own_record record;
    member->taken = lists->after;
    member->rows++;
    lists->waiting_list = member->list;
    if (listing_record(engine, row, &record) &&
        (!particulars_of_item(&record.item, particular_note, &reading) || lists->waiting.failed))
        engine_fail(engine, "out of memory for a list of hit/no-hit");
    if (member->taken <= member->known) return;
    member->known = member->taken;
    if (lists->started) member->list->grown |= reading.kinds;
}

static void key_take(struct engine *engine, struct hit_lists *lists) {
    struct cursor in = cursor_of(bytes_of(lists->waiting.data + lists->waiting_at, lists->waiting.size - lists->waiting_at));
    const uint8_t kind = cursor_u8(&in);
    const struct bytes key = cursor_take(&in, cursor_u16(&in));
    struct list_filter *filter = &lists->waiting_list->filters[kind];
    uint8_t output[VOPRF_OUTPUT_BYTES];
    if (voprf_evaluate(output, &lists->waiting_list->keys[kind], key) == OK)
        buf_put_raw(&filter->fresh, output, HIT_TAG_BYTES);
    else
        engine_fail(engine, "a key of a list of hit/no-hit cannot be computed");
    filter->key_count++;
    lists->waiting_at = lists->waiting.size - in.left;
    if (in.left == 0) waiting_drop(lists);
}

static void build_turn(struct engine *engine, struct hit_lists *lists) {
    for (size_t work = 0; work < TURN_WORK && !engine->stopping; work++) {
        struct case_row row;
        if (lists->waiting.size > 0) {
            key_take(engine, lists);
            work += KEY_WORK;
            continue;
        }
        if (lists->member_count == 0 || !case_row_next(engine, NULL, CASE_ROW_RECORD, &lists->after, &row)) {
            lists->building = false;
            return;
        }
        struct list_member *member = member_find(lists, row.case_id);
        if (!member || lists->after <= member->taken) continue;
        record_read(engine, lists, member, &row);
        work += RECORD_WORK;
    }
}

void hit_lists_work(struct engine *engine) {
    struct hit_lists *lists = hit_lists_of(engine);
    const struct listings *listings = listings_of(engine);
    const uint64_t week = engine_wall_ms(engine) / WEEK_MS;
    if (lists->serial != listings->serial || lists->answering != answerer_is_here(engine)) {
        lists->answering = answerer_is_here(engine);
        members_assign(engine, lists);
    }
    if (lists->losses != cases_losses(engine) && lists->member_count > 0) losses_find(engine, lists);
    lists->losses = cases_losses(engine);
    for (size_t i = 0; i < lists->count; i++)
        if (lists->lists[i]->stale || lists->lists[i]->week != week) list_renew(engine, lists, lists->lists[i]);
    lists->building |= lists->records != listings->records;
    lists->records = listings->records;
    if (lists->building) build_turn(engine, lists);
    lists->started = lists->answering && (lists->started || !lists->building);
}

bool hit_lists_busy(const struct engine *engine) { return hit_lists_of(engine)->building; }

void hit_lists_free(struct engine *engine) {
    struct hit_lists *lists = hit_lists_of(engine);
    while (lists->count > 0) list_free(lists, lists->lists[--lists->count]);
    free(lists->members);
    buf_free(&lists->waiting);
    *lists = (struct hit_lists){0};
}

/* --- signing --- */

enum err hit_list_seal(struct engine *engine, struct hit_list *list, enum comparison_kind kind) {
    struct list_filter *filter = &list->filters[kind];
    struct sign_subject subject;
    if (filter->fresh.size > 0 || filter->fresh.failed || filter->tags.size == 0) {
        enum err err = hit_filter_append(&filter->tags, &filter->fresh, &engine->random);
        /* If the filter is full, the list is marked for rebuilding, which frees the room that the padding of many small additions
           has taken. */
        if (err != OK) list->stale = err == ERR_MEMORY || filter->tags.size > 0;
        if (err != OK) return err;
        filter->head.tag_count = (uint32_t)(filter->tags.size / HIT_TAG_BYTES);
        hit_filter_digest(filter->head.digest, bytes_of_buf(&filter->tags));
        filter->head_signed = false;
        filter->sign_request = 0;
    }
    if (filter->head_signed) return OK;
    if (filter->sign_request == 0 || engine_monotonic_ms(engine) >= filter->sign_ms + SIGN_AGAIN_MS) {
        filter->sign_request = ++hit_lists_of(engine)->sign_requests;
        filter->sign_ms = engine_monotonic_ms(engine);
        hit_filter_subject(&subject, &filter->head, engine->agency_id);
        engine_sign(engine, key_tag(KEY_TAG_FILTER, filter->sign_request), &subject);
    }
    engine_wake_at(engine, filter->sign_ms + SIGN_AGAIN_MS);
    return ERR_BUSY;
}

void hit_lists_signed(struct engine *engine, uint64_t request, const uint8_t *signature) {
    const struct hit_lists *lists = hit_lists_of(engine);
    for (size_t i = 0; signature && i < lists->count; i++)
        for (size_t kind = 1; kind < COMPARISON_KIND_COUNT; kind++) {
            struct list_filter *filter = &lists->lists[i]->filters[kind];
            if (filter->sign_request != request) continue;
            memcpy(filter->head.signature, signature, SIGN_BYTES);
            filter->head_signed = true;
        }
}
