#include "node/apps/hits/engine/tag_lists.h"

#include "crypto/secret.h"
#include "crypto/units.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/url_form.h"

#include <stdlib.h>
#include <sys/param.h>

#define TAGS_A_TURN   64 /* about 7 ms */
#define SIGN_AGAIN_MS 5000
#define RETRY_MS      2000

/* The lowest bits of `key` are flags. */
struct listed_tag {
    uint64_t key, tag;
};
enum { LISTED_MARK = 1, LISTED_SEALED = 2, LISTED_FLAG_BITS = 2 };

/* --- keys --- */

static void key_put(void *keys, const struct comparison_key *key) {
    buf_put_u8(keys, (uint8_t)key->kind);
    buf_put_u16(keys, (uint16_t)key->key.size);
    buf_put(keys, key->key);
}

void tag_keys_add(struct buf *keys, const struct particular *particular, const struct country *home, bool with_host) {
    struct url_comparable url;
    (void)comparison_keys(particular, home, key_put, keys);
    if (with_host && particular->kind == PARTICULAR_OBSERVABLE && particular->observable.kind == OBSERVABLE_URL &&
        url_comparable(&url, particular->observable.value))
        (void)comparison_keys(&(struct particular){.kind = PARTICULAR_OBSERVABLE, .observable = url.site}, home, key_put, keys);
}

bool tag_keys_next(struct bytes *keys, enum comparison_kind *kind, struct bytes *key) {
    if (keys->size == 0) return false;
    struct cursor in = cursor_of(*keys);
    *kind = cursor_u8(&in);
    *key = cursor_take(&in, cursor_u16(&in));
    *keys = bytes_of(keys->data + keys->size - in.left, in.left);
    return true;
}

static uint64_t key_hash(struct bytes key) { return hashtable_hash(key) << LISTED_FLAG_BITS; }

/* --- editions --- */

static void waiting_drop(struct tag_edition *edition) {
    if (edition->waiting.size > 0) secret_wipe(edition->waiting.data, edition->waiting.size);
    buf_free(&edition->waiting);
    edition->waiting_at = 0;
}

static void edition_free(struct tag_edition *edition) {
    if (!edition) return;
    for (struct tag_filter *filter = edition->filters; filter < edition->filters + COMPARISON_KIND_COUNT; filter++) {
        buf_free(&filter->tags);
        buf_free(&filter->gone);
        hashtable_free(&filter->listed);
    }
    waiting_drop(edition);
    secret_free(edition->keys);
    free(edition);
}

static struct tag_edition *edition_new(struct engine *engine) {
    struct tag_edition *edition = calloc(1, sizeof *edition);
    uint8_t seed[VOPRF_SEED_BYTES];
    if (!edition) return NULL;
    edition->keys = secret_new(COMPARISON_KIND_COUNT * sizeof *edition->keys);
    edition->week = engine_wall_ms(engine) / WEEK_MS;
    edition->review = true;
    bool good = edition->keys != NULL;
    for (size_t number = 1; good && number < COMPARISON_KIND_COUNT; number++) {
        struct tag_filter *filter = &edition->filters[number];
        const uint8_t kind = (uint8_t)number;
        random_bytes(&engine->random, seed, sizeof seed);
        good = voprf_key_derive(&edition->keys[kind], seed, bytes_of(&kind, 1)) == OK;
        filter->head = (struct hit_filter){.kind = kind, .week = edition->week};
        filter->listed.spare_bits = LISTED_FLAG_BITS;
        memcpy(filter->head.public_key, edition->keys[kind].public_key, VOPRF_POINT_BYTES);
    }
    secret_wipe(seed, sizeof seed);
    if (good) return edition;
    edition_free(edition);
    return NULL;
}

static void debt_join(struct tag_debt *debt, struct tag_debt other) {
    if (!other.open) return;
    debt->since_ms = debt->open ? MIN(debt->since_ms, other.since_ms) : other.since_ms;
    debt->strict |= other.strict;
    debt->open = true;
}

static bool edition_has_work(const struct tag_edition *edition) {
    return edition && (edition->reading || edition->review || edition->added.open || edition->lost.open);
}

static void reading_begin(struct tag_edition *edition) {
    edition->reading = true;
    edition->passing = edition->review || edition->lost.open;
    debt_join(&edition->covering, edition->lost);
    edition->lost = (struct tag_debt){0};
    edition->review = false;
    if (!edition->passing) return;
    edition->place = (struct tag_place){0};
    edition->mark = !edition->mark;
}

/* Withdraws what the pass has not met. Returns whether an asker may have any of it. */
static bool unmet_withdraw(struct tag_filter *filter, bool mark) {
    bool any = false;
    for (size_t slot = 0; slot < filter->listed.capacity;) {
        struct listed_tag *row = hashtable_at(&filter->listed, slot);
        if (!row || (row->key & LISTED_MARK) == mark) {
            slot++;
            continue;
        }
        if (row->key & LISTED_SEALED) buf_put_u64(&filter->gone, hit_tag_withdrawal(row->tag));
        any |= (row->key & LISTED_SEALED) != 0;
        hashtable_remove(&filter->listed, row);
    }
    filter->withdraws |= any;
    return any;
}

static void renewal_set(struct engine *engine, struct tag_list *list) {
    list->renew_ms = MIN(list->renew_ms, engine_monotonic_ms(engine) + list->grace_ms);
}

static void reading_end(struct engine *engine, struct tag_list *list, struct tag_edition *edition) {
    bool withdrawn = false;
    for (size_t kind = 1; edition->passing && kind < COMPARISON_KIND_COUNT; kind++)
        withdrawn |= unmet_withdraw(&edition->filters[kind], edition->mark);
    /* A new edition that is under way has heard of the loss too. */
    if (withdrawn && edition->covering.strict && !list->next) renewal_set(engine, list);
    edition->covering = (struct tag_debt){0};
    edition->reading = edition->ended = false;
    edition->whole = true;
    tag_lists_of(engine)->progress++;
}

/* Returns whether a tag was computed. */
static bool key_take(struct engine *engine, struct tag_edition *edition, enum comparison_kind kind, struct bytes key) {
    struct tag_filter *filter = &edition->filters[kind];
    struct listed_tag *row = hashtable_find(&filter->listed, key_hash(key));
    uint8_t output[VOPRF_OUTPUT_BYTES];
    const bool fresh = !row;
    if (fresh && voprf_evaluate(output, &edition->keys[kind], key) == OK) {
        row = hashtable_add(&filter->listed, sizeof *row, key_hash(key));
        if (row) row->tag = get_be64(output);
        filter->grown = true;
    }
    if (row)
        row->key = (row->key & ~(uint64_t)LISTED_MARK) | edition->mark;
    else
        engine_fail(engine, "a tag of a list of hit/no-hit cannot be computed or kept");
    return fresh;
}

static void source_read(struct engine *engine, struct tag_list *list, struct tag_edition *edition) {
    debt_join(&edition->covering, edition->added);
    edition->added = (struct tag_debt){0};
    const enum err err = list->source(engine, list->owner, &edition->place, &edition->waiting, &edition->ended);
    if (edition->waiting.failed) engine_fail(engine, "out of memory for a list of hit/no-hit");
    edition->failed = err != OK;
    edition->ended &= err == OK;
    if (err != OK) edition->retry_ms = engine_monotonic_ms(engine) + RETRY_MS;
}

static void edition_turn(struct engine *engine, struct tag_list *list, struct tag_edition *edition) {
    enum comparison_kind kind;
    struct bytes key;
    if (!edition->reading) reading_begin(edition);
    if (edition->waiting.size == 0) source_read(engine, list, edition);
    struct bytes left = bytes_of_buf(&edition->waiting);
    if (left.size > 0) left = bytes_of(left.data + edition->waiting_at, left.size - edition->waiting_at);
    for (size_t tags = 0; tags < TAGS_A_TURN && !engine->stopping && tag_keys_next(&left, &kind, &key);) {
        if (!key_take(engine, edition, kind, key)) continue;
        tags++;
        if (edition == list->now) list->grown |= 1u << kind;
    }
    edition->waiting_at = edition->waiting.size - left.size;
    if (left.size > 0) return;
    waiting_drop(edition);
    if (edition->ended) reading_end(engine, list, edition);
}

/* --- lists --- */

struct tag_list *tag_list_new(struct engine *engine, tag_source *source, void *owner, uint64_t grace_ms) {
    struct tag_lists *all = tag_lists_of(engine);
    struct tag_list **grown = array_room(all->lists, all->count, &all->capacity, sizeof(struct tag_list *));
    if (grown) all->lists = grown;
    struct tag_list *list = grown ? malloc(sizeof *list) : NULL;
    if (!list) return NULL;
    *list = (struct tag_list){source, owner, grace_ms, edition_new(engine), NULL, UINT64_MAX, 0};
    all->lists[all->count++] = list;
    engine_wake_at(engine, 0);
    if (list->now) return list;
    tag_list_free(engine, list);
    return NULL;
}

void tag_list_free(struct engine *engine, struct tag_list *list) {
    struct tag_lists *all = tag_lists_of(engine);
    if (!list) return;
    for (size_t i = 0; i < all->count; i++)
        if (all->lists[i] == list) all->lists[i] = all->lists[--all->count];
    edition_free(list->now);
    edition_free(list->next);
    free(list);
    all->progress++;
    if (all->count > 0) return;
    free(all->lists);
    all->lists = NULL;
    all->capacity = 0;
}

void tag_list_added(struct engine *engine, struct tag_list *list) {
    const struct tag_debt debt = {true, false, engine_monotonic_ms(engine)};
    debt_join(&list->now->added, debt);
    if (list->next) debt_join(&list->next->added, debt);
}

void tag_list_lost(struct engine *engine, struct tag_list *list, bool strict) {
    const struct tag_debt debt = {true, strict, engine_monotonic_ms(engine)};
    debt_join(&list->now->lost, debt);
    if (list->next) debt_join(&list->next->lost, debt);
}

void tag_list_review(struct tag_list *list) { list->now->review = true; }

void tag_list_forget(struct engine *engine, struct tag_list *list) {
    list->now->lost.strict |= list->now->lost.open;
    list->now->covering.strict |= list->now->reading;
    for (size_t kind = 1; kind < COMPARISON_KIND_COUNT; kind++)
        if (list->now->filters[kind].withdraws) renewal_set(engine, list);
}

bool tag_list_ready(const struct tag_list *list, uint64_t at_ms) {
    const struct tag_edition *edition = list->now;
    struct tag_debt debt = edition->covering;
    debt_join(&debt, edition->added);
    debt_join(&debt, edition->lost);
    return edition->whole && !edition->failed && (!debt.open || debt.since_ms > at_ms);
}

bool tag_list_may_have(const struct tag_list *list, enum comparison_kind kind, struct bytes key) {
    return list->next || list->now->reading || hashtable_find(&list->now->filters[kind].listed, key_hash(key));
}

enum comparison_kind tag_list_kind_of(const struct tag_list *list, const uint8_t public_key[static VOPRF_POINT_BYTES]) {
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++)
        if (memcmp(list->now->filters[kind].head.public_key, public_key, VOPRF_POINT_BYTES) == 0) return kind;
    return 0;
}

static void keys_renew(struct engine *engine, struct tag_list *list) {
    /* The new edition is first shown when it lacks nothing, so that it never has a tag of what was erased while it was built. Under
       a stream of recalls that moment may not come, so those alone do not put it off. */
    if (list->next && list->next->whole && !list->next->lost.strict && !list->next->covering.strict) {
        edition_free(list->now);
        list->now = list->next;
        list->next = NULL;
        tag_lists_of(engine)->progress++;
    }
    if (list->next || !list->now->whole) return;
    if (engine_monotonic_ms(engine) < list->renew_ms && list->now->week == engine_wall_ms(engine) / WEEK_MS) {
        if (list->renew_ms != UINT64_MAX) engine_wake_at(engine, list->renew_ms);
        return;
    }
    list->renew_ms = UINT64_MAX;
    list->next = edition_new(engine);
    if (!list->next) engine_fail(engine, "out of memory for new keys of hit/no-hit");
}

/* The edition whose turn it is; null: none can go on now. */
static struct tag_edition *edition_due(struct engine *engine, const struct tag_list *list) {
    struct tag_edition *const editions[] = {list->now, list->next};
    const bool both = edition_has_work(editions[0]) && edition_has_work(editions[1]);
    struct tag_edition *edition = editions[both ? random_below(&engine->random, 4) == 0 : !edition_has_work(editions[0])];
    if (!edition_has_work(edition)) return NULL;
    const bool pauses = edition->failed && engine_monotonic_ms(engine) < edition->retry_ms;
    engine_wake_at(engine, pauses ? edition->retry_ms : 0);
    return pauses ? NULL : edition;
}

void tag_lists_work(struct engine *engine) {
    struct tag_lists *all = tag_lists_of(engine);
    for (size_t i = 0; i < all->count; i++) keys_renew(engine, all->lists[i]);
    for (size_t i = 0; i < all->count; i++) {
        struct tag_list *list = all->lists[all->turn++ % all->count];
        struct tag_edition *edition = edition_due(engine, list);
        if (!edition) continue;
        edition_turn(engine, list, edition);
        return;
    }
}

/* --- sealing --- */

static enum err additions_append(struct engine *engine, struct tag_filter *filter) {
    SCOPED struct buf fresh = {0};
    for (struct listed_tag *row = NULL; (row = hashtable_each(&filter->listed, row));)
        if (!(row->key & LISTED_SEALED)) buf_put_u64(&fresh, row->tag);
    const enum err err = hit_filter_append(&filter->tags, &fresh, &engine->random);
    for (struct listed_tag *row = NULL; err == OK && (row = hashtable_each(&filter->listed, row));) row->key |= LISTED_SEALED;
    filter->grown = err != OK;
    return err;
}

/* The withdrawals come first, for a value may have left and come back. */
static enum err changes_append(struct engine *engine, struct tag_filter *filter) {
    enum err err = OK;
    if (filter->gone.size > 0 || filter->gone.failed) err = hit_filter_append(&filter->tags, &filter->gone, &engine->random);
    if (err == OK && (filter->grown || filter->tags.size == 0)) err = additions_append(engine, filter);
    if (err != OK || filter->head.tag_count == filter->tags.size / HIT_TAG_BYTES) return err;
    filter->head.tag_count = (uint32_t)(filter->tags.size / HIT_TAG_BYTES);
    hit_filter_digest(filter->head.digest, bytes_of_buf(&filter->tags));
    filter->head_signed = false;
    filter->sign_request = 0;
    return OK;
}

enum err tag_list_seal(struct engine *engine, struct tag_list *list, enum comparison_kind kind) {
    struct tag_filter *filter = &list->now->filters[kind];
    struct sign_subject subject;
    const enum err err = changes_append(engine, filter);
    /* New keys free the room that withdrawals and padding have taken. */
    if (err != OK && filter->tags.size > 0 && !list->next) list->renew_ms = 0;
    if (err != OK || filter->head_signed) return err;
    if (filter->sign_request == 0 || engine_monotonic_ms(engine) >= filter->sign_ms + SIGN_AGAIN_MS) {
        filter->sign_request = ++tag_lists_of(engine)->sign_requests;
        filter->sign_ms = engine_monotonic_ms(engine);
        hit_filter_subject(&subject, &filter->head, engine->agency_id);
        engine_sign(engine, key_tag(KEY_TAG_FILTER, filter->sign_request), &subject);
    }
    engine_wake_at(engine, filter->sign_ms + SIGN_AGAIN_MS);
    return ERR_BUSY;
}

void tag_lists_signed(struct engine *engine, uint64_t request, const uint8_t *signature) {
    struct tag_lists *all = tag_lists_of(engine);
    all->progress++;
    for (size_t i = 0; signature && i < all->count; i++)
        for (size_t kind = 1; kind < COMPARISON_KIND_COUNT; kind++) {
            struct tag_filter *filter = &all->lists[i]->now->filters[kind];
            if (filter->sign_request != request) continue;
            memcpy(filter->head.signature, signature, SIGN_BYTES);
            filter->head_signed = true;
        }
}
