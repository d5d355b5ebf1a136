#include "node/apps/hits/engine/filters.h"

#include "crypto/units.h"
#include "gossip/statements/offer.h"
#include "node/engine/base/runtime/runtime.h"

#include <sodium.h>
#include <stdlib.h>
#include <sys/param.h>

#define FETCH_AGAIN_MS 10000
#define EXPECTED_MS    (10 * MINUTE_MS) /* a filter that has not come by then waits for the next news or question */
/* Beyond these, the copies that were used longest ago are dropped. */
#define COPIES_OF_ONE_MAX (2 * HIT_LISTS_MAX * COMPARISON_KIND_COUNT)
#define BYTES_OF_ONE_MAX  (64u << 20)
#define BYTES_MAX         (512u << 20)

static struct filter_copy *copy_find(const struct filters *filters, const struct hit_address *holder, const uint8_t *public_key) {
    for (struct filter_copy *copy = filters->copies; copy < filters->copies + filters->count; copy++)
        if (memcmp(copy->public_key, public_key, VOPRF_POINT_BYTES) == 0 && hit_address_equal(&copy->holder, holder)) return copy;
    return NULL;
}

static void copy_drop(struct filters *filters, struct filter_copy *copy) {
    buf_free(&copy->tags);
    *copy = filters->copies[--filters->count];
}

/* Drops the least recently used copy of a partner's filter if the copies from this agency (null: from all agencies) exceed their
   limits. Returns whether they did. */
static bool excess_drop(struct filters *filters, const uint8_t *agency_id) {
    struct filter_copy *oldest = NULL;
    size_t count = 0, bytes = 0;
    for (size_t i = 0; i < filters->count; i++) {
        struct filter_copy *copy = &filters->copies[i];
        if (agency_id && memcmp(copy->holder.agency_id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (!oldest || copy->used_ms < oldest->used_ms) oldest = copy;
        count++;
        bytes += copy->tags.size;
    }
    const bool excess = agency_id ? count > COPIES_OF_ONE_MAX || bytes > BYTES_OF_ONE_MAX : bytes > BYTES_MAX;
    if (excess && oldest) copy_drop(filters, oldest);
    return excess;
}

static void room_make(struct filters *filters, const uint8_t *agency_id) {
    while (excess_drop(filters, agency_id) || excess_drop(filters, NULL)) {
    }
}

static struct filter_copy *copy_of(struct filters *filters, const struct hit_address *holder, const uint8_t *group_id,
                                   const uint8_t *public_key) {
    struct filter_copy *known = copy_find(filters, holder, public_key);
    if (known) return known;
    room_make(filters, holder->agency_id);
    struct filter_copy *grown = array_room(filters->copies, filters->count, &filters->capacity, sizeof *grown);
    if (!grown) return NULL;
    filters->copies = grown;
    struct filter_copy *copy = &grown[filters->count++];
    *copy = (struct filter_copy){.holder = *holder};
    memcpy(copy->public_key, public_key, VOPRF_POINT_BYTES);
    memcpy(copy->group_id, group_id, HASH_BYTES);
    return copy;
}

static enum err fetch_send(struct engine *engine, const struct filter_copy *copy, const struct hit_fetch *fetch) {
    struct offer_fetch wrapped = {.fetch = *fetch};
    memcpy(wrapped.group_id, copy->group_id, HASH_BYTES);
    if (sodium_is_zero(copy->group_id, HASH_BYTES))
        return hit_send(engine, NULL, &copy->holder, HIT_FETCH_TYPE, hit_fetch_schema(), fetch);
    return hit_send(engine, NULL, &copy->holder, OFFER_FETCH_TYPE, offer_fetch_schema(), &wrapped);
}

static void copy_fetch(struct engine *engine, struct filter_copy *copy, uint32_t tag_count) {
    struct hit_fetch fetch = {.from = (uint32_t)(copy->tags.size / HIT_TAG_BYTES)};
    if (fetch.from >= copy->asked_until || engine_monotonic_ms(engine) >= copy->asked_ms + FETCH_AGAIN_MS) {
        memcpy(fetch.public_key, copy->public_key, VOPRF_POINT_BYTES);
        fetch.count = MIN(tag_count - fetch.from, HIT_FETCH_TAGS);
        copy->asked_until = fetch.from + fetch.count;
        copy->asked_ms = engine_monotonic_ms(engine);
        if (fetch_send(engine, copy, &fetch) != OK) copy->withdrawn = true;
    }
    engine_wake_at(engine, copy->asked_ms + FETCH_AGAIN_MS);
}

enum hit_outcome filters_find(struct engine *engine, const struct hit_address *holder, const uint8_t group_id[static HASH_BYTES],
                              const struct hit_filter *head, struct bytes wanted, uint64_t *found) {
    struct filters *filters = filters_of(engine);
    struct filter_copy *copy = copy_of(filters, holder, group_id, head->public_key);
    if (!copy) return HIT_WAITING;
    copy->used_ms = engine_monotonic_ms(engine);
    const struct bytes tags = bytes_of(copy->tags.data, (size_t)head->tag_count * HIT_TAG_BYTES);
    if (copy->tags.size < tags.size && !copy->withdrawn) {
        copy_fetch(engine, copy, head->tag_count);
        return HIT_WAITING;
    }
    if (copy->tags.size < tags.size) {
        copy_drop(filters, copy);
        return HIT_LIST_CHANGED;
    }
    if (copy->checked != head->tag_count) hit_filter_digest(copy->digest, tags);
    copy->checked = head->tag_count;
    if (memcmp(copy->digest, head->digest, HASH_BYTES) != 0) {
        copy_drop(filters, copy);
        return HIT_INVALID;
    }
    *found = hit_filter_find(tags, wanted);
    return HIT_ANSWERED;
}

void filters_expect(struct engine *engine, const struct hit_address *holder, const uint8_t group_id[static HASH_BYTES],
                    struct schema_list heads) {
    struct filters *filters = filters_of(engine);
    struct hit_filter head;
    for (size_t i = filters->count; i-- > 0;) {
        struct filter_copy *copy = &filters->copies[i];
        bool stays = memcmp(copy->group_id, group_id, HASH_BYTES) != 0 ||
                     memcmp(copy->holder.agency_id, holder->agency_id, AGENCY_ID_BYTES) != 0;
        for (struct pack_reader each = pack_reader_of(heads.values); !stays && schema_next(&head, hit_filter_schema(), &each);)
            stays = !copy->withdrawn && memcmp(head.public_key, copy->public_key, VOPRF_POINT_BYTES) == 0;
        if (!stays) copy_drop(filters, copy);
    }
    for (struct pack_reader each = pack_reader_of(heads.values); schema_next(&head, hit_filter_schema(), &each);) {
        struct filter_copy *copy = copy_of(filters, holder, group_id, head.public_key);
        if (!copy) return;
        copy->expected = head.tag_count;
        copy->used_ms = engine_monotonic_ms(engine);
    }
}

void filters_part(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct hit_address holder = hit_address_of(seen->agency_id, seen->node_id);
    struct hit_tags part;
    (void)batch;
    if (!hit_from_partner(engine, seen) || !hit_tags_read(&part, seen->item->text)) return;
    struct filter_copy *copy = copy_find(filters_of(engine), &holder, part.public_key);
    /* A part that is repeated, or comes before its turn, is passed over: what is missing is asked for again. */
    if (!copy || part.from != copy->tags.size / HIT_TAG_BYTES || part.from + part.tags.size / HIT_TAG_BYTES > copy->asked_until)
        return;
    buf_put(&copy->tags, part.tags);
    copy->withdrawn = part.tags.size == 0 || copy->tags.failed;
    copy->asked_ms = engine_monotonic_ms(engine);
    room_make(filters_of(engine), seen->agency_id);
}

void filters_work(struct engine *engine) {
    struct filters *filters = filters_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    for (size_t i = filters->count; i-- > 0;) {
        struct filter_copy *copy = &filters->copies[i];
        const bool lacks = copy->tags.size / HIT_TAG_BYTES < copy->expected;
        if (lacks && !copy->withdrawn && now_ms - copy->used_ms < EXPECTED_MS) copy_fetch(engine, copy, copy->expected);
        if (now_ms - copy->used_ms > WEEK_MS || (lacks && copy->withdrawn)) copy_drop(filters, copy);
    }
}

void filters_free(struct engine *engine) {
    struct filters *filters = filters_of(engine);
    while (filters->count > 0) copy_drop(filters, filters->copies);
    free(filters->copies);
    *filters = (struct filters){0};
}
