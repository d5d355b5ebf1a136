#include "gossip/statements/hit.h"

#include "crypto/hash.h"
#include "gossip/codec/schema_table.h"

#include <assert.h>
#include <stdlib.h>

#define FIRST_RUN_TAGS_MIN 256
#define RUN_TAGS_MIN       32
#define POINTS_BYTES_MAX   (HIT_POINTS_MAX * VOPRF_POINT_BYTES)

static bool points_whole(struct bytes points) { return points.size > 0 && points.size % VOPRF_POINT_BYTES == 0; }

static bool question_sound(const void *record) { return points_whole(((const struct hit_question *)record)->points); }

static bool answer_sound(const void *record) {
    const struct hit_answer *answer = record;
    if (answer->refusal != HIT_NOT_REFUSED) return answer->list_count == 0 && answer->points.size == 0;
    return answer->list < answer->list_count && points_whole(answer->points);
}

static bool tags_sound(const void *record) { return ((const struct hit_tags *)record)->tags.size % HIT_TAG_BYTES == 0; }

SCHEMA_WITH(hit_question, 0, question_sound, IS(1), FIXED(id), UINT(kind, 1, HIT_KINDS - 1), UINT(keys_version),
            BIN(points, VOPRF_POINT_BYTES, POINTS_BYTES_MAX));
SCHEMA(hit_filter, UINT(kind, 0, HIT_KINDS - 1), UINT(week), FIXED(public_key), UINT(tag_count, 0, HIT_FILTER_TAGS_MAX),
       FIXED(digest), FIXED(signature));
SCHEMA_EITHER(hit_answer, 5, answer_sound, IS(1), FIXED(id), UINT(refusal, 0, HIT_REFUSAL_MAX), UINT(budget), UINT(budget_left),
              UINT(list, 0, HIT_LISTS_MAX - 1), UINT(list_count, 0, HIT_LISTS_MAX), RECORD(filter, hit_filter),
              BIN(points, 0, POINTS_BYTES_MAX), FIXED(proof));
SCHEMA(hit_fetch, IS(1), FIXED(public_key), UINT(from, 0, HIT_FILTER_TAGS_MAX), UINT(count, 1, HIT_FETCH_TAGS));
SCHEMA_WITH(hit_tags, 0, tags_sound, IS(1), FIXED(public_key), UINT(from, 0, HIT_FILTER_TAGS_MAX),
            BIN(tags, 0, HIT_PART_TAGS *HIT_TAG_BYTES));
SCHEMA(hit_news, IS(1), UINT(offered), UINT(grown));

/* --- filters --- */

static int tag_compare(const void *one, const void *other) { return memcmp(one, other, HIT_TAG_BYTES); }

static void repetitions_drop(struct buf *tags) {
    size_t kept = 0;
    if (tags->size > 0) qsort(tags->data, tags->size / HIT_TAG_BYTES, HIT_TAG_BYTES, tag_compare);
    for (size_t at = 0; at < tags->size; at += HIT_TAG_BYTES) {
        if (kept > 0 && tag_compare(tags->data + kept - HIT_TAG_BYTES, tags->data + at) == 0) continue;
        memmove(tags->data + kept, tags->data + at, HIT_TAG_BYTES);
        kept += HIT_TAG_BYTES;
    }
    tags->size = kept;
}

/* Rounds up to a multiple of `least` that has at most four significant bits, which adds an eighth at most to a large count. */
static size_t run_padded(size_t count, size_t least) {
    size_t step = least;
    while (step * 16 <= count) step *= 2;
    return count == 0 ? least : (count + step - 1) / step * step;
}

enum err hit_filter_append(struct buf *tags, struct buf *fresh, struct random *random) {
    if (fresh->failed) return ERR_MEMORY;
    repetitions_drop(fresh);
    const size_t count = run_padded(fresh->size / HIT_TAG_BYTES, tags->size == 0 ? FIRST_RUN_TAGS_MIN : RUN_TAGS_MIN);
    if (tags->size / HIT_TAG_BYTES + count > HIT_FILTER_TAGS_MAX) return ERR_FULL;
    uint8_t *run = buf_grow(tags, count * HIT_TAG_BYTES);
    if (!run) return ERR_MEMORY;
    if (fresh->size > 0) memcpy(run, fresh->data, fresh->size);
    random_bytes(random, run + fresh->size, count * HIT_TAG_BYTES - fresh->size);
    qsort(run, count, HIT_TAG_BYTES, tag_compare);
    buf_free(fresh);
    return OK;
}

void hit_filter_digest(uint8_t out[static HASH_BYTES], struct bytes tags) {
    hash_of(out, "comity-hit-tags", tags, bytes_of(NULL, 0));
}

void hit_filter_subject(struct sign_subject *out, const struct hit_filter *filter,
                        const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    uint8_t head[VOPRF_POINT_BYTES + 4];
    *out = (struct sign_subject){.purpose = SIGN_FILTER, .type = filter->kind, .suite = AGENCY_SUITE, .seq = filter->week};
    memcpy(out->agency, agency_id, AGENCY_ID_BYTES);
    memcpy(head, filter->public_key, VOPRF_POINT_BYTES);
    put_be32(head + VOPRF_POINT_BYTES, filter->tag_count);
    hash_of(out->hash, "comity-hit-filter", bytes_of(head, sizeof head), bytes_of(filter->digest, HASH_BYTES));
}

uint64_t hit_filter_find(struct bytes tags, struct bytes wanted) {
    uint64_t by_first_byte[256] = {0}, found = 0;
    assert(wanted.size <= HIT_POINTS_MAX * HIT_TAG_BYTES);
    for (size_t i = 0; i < wanted.size / HIT_TAG_BYTES; i++) {
        by_first_byte[wanted.data[i * HIT_TAG_BYTES]] |= 1ull << i;
        by_first_byte[UINT8_MAX - wanted.data[i * HIT_TAG_BYTES]] |= 1ull << i;
    }
    for (size_t at = 0; at + HIT_TAG_BYTES <= tags.size; at += HIT_TAG_BYTES)
        for (uint64_t left = by_first_byte[tags.data[at]]; left != 0; left &= left - 1) {
            const size_t i = (size_t)__builtin_ctzll(left);
            const uint64_t tag = get_be64(tags.data + at), sought = get_be64(wanted.data + i * HIT_TAG_BYTES);
            if (tag == sought) found |= 1ull << i;
            if (tag == hit_tag_withdrawal(sought)) found &= ~(1ull << i);
        }
    return found;
}
