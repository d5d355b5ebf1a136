/* hit: the messages of hit/no-hit, and the filters that they refer to. A holder publishes a signed filter of tags, which are the
   outputs of its secret function (crypto/voprf.h) for the keys that it lists. An asker gets the tag of one key for each blinded
   point that the holder answers, and looks it up. PROTOCOL.md 5.19 */
#ifndef GOSSIP_HIT_H
#define GOSSIP_HIT_H

#include "crypto/agency.h"
#include "crypto/voprf.h"
#include "gossip/codec/schema.h"

#define HIT_QUESTION_TYPE "comity-hit-question"
#define HIT_ANSWER_TYPE   "comity-hit-answer"
#define HIT_FETCH_TYPE    "comity-hit-fetch"
#define HIT_TAGS_TYPE     "comity-hit-tags"
#define HIT_NEWS_TYPE     "comity-hit-news"

#define HIT_ID_BYTES        16
#define HIT_KINDS           32 /* kinds of values are numbered below this, so that a set of them fits 32 bits */
#define HIT_POINTS_STEP     8  /* a padded question has a multiple of this many points */
#define HIT_POINTS_MAX      64
#define HIT_PADDING_INPUT   "padding" /* what the padding points blind; no key looks like this */
#define HIT_LISTS_MAX       32        /* lists that one holder offers to one asker */
#define HIT_TAG_BYTES       8
#define HIT_FILTER_TAGS_MAX (1u << 22)
#define HIT_PART_TAGS       1000 /* most tags of a filter in one message */
#define HIT_FETCH_TAGS      (32 * HIT_PART_TAGS)

struct hit_question {
    uint8_t id[HIT_ID_BYTES];
    uint8_t kind;
    uint64_t keys_version; /* the version of the rules that turn a value into comparison keys */
    struct bytes points;
};
SCHEMA_FOR(hit_question);

/* What a holder signs about the filter of one list and kind. While the key stays, the filter only grows at its end. */
struct hit_filter {
    uint8_t kind;
    uint64_t week; /* since 1970 */
    uint8_t public_key[VOPRF_POINT_BYTES];
    uint32_t tag_count;
    uint8_t digest[HASH_BYTES]; /* of all tags */
    uint8_t signature[SIGN_BYTES];
};
SCHEMA_FOR(hit_filter);

enum hit_refusal {
    HIT_NOT_REFUSED,
    /* the question is not allowed by the answering agency's policy, or by the agreements as that agency knows them */
    HIT_NOT_ALLOWED,
    HIT_NO_LIST,
    HIT_BUDGET_SPENT,
    HIT_NOT_READY,
    HIT_OTHER_KEYS, /* the holder makes its keys by another version of the rules */
    HIT_REFUSAL_MAX = 63
};

/* A question gets one answer for each list that is offered to the asker, or one refusal. */
struct hit_answer {
    uint8_t id[HIT_ID_BYTES];
    enum hit_refusal refusal;
    uint32_t budget, budget_left; /* points of this kind a day */
    /* This field and the following ones are left out if the answer is a refusal. */
    uint8_t list, list_count;
    struct hit_filter filter;
    struct bytes points;
    uint8_t proof[VOPRF_PROOF_BYTES];
};
SCHEMA_FOR(hit_answer);

/* Asks for `count` tags of the filter with this key, from tag number `from` on. */
struct hit_fetch {
    uint8_t public_key[VOPRF_POINT_BYTES];
    uint32_t from, count;
};
SCHEMA_FOR(hit_fetch);

/* A part of a filter. No tags: the holder no longer gives out this filter. */
struct hit_tags {
    uint8_t public_key[VOPRF_POINT_BYTES];
    uint32_t from;
    struct bytes tags;
};
SCHEMA_FOR(hit_tags);

/* Tells an asker that asking again is worth while. Both are sets of kinds. */
struct hit_news {
    uint32_t offered; /* questions of these kinds would be answered */
    uint32_t grown;   /* values of these kinds were added */
};
SCHEMA_FOR(hit_news);

static inline size_t hit_points_padded(size_t count) { return (count + HIT_POINTS_STEP - 1) / HIT_POINTS_STEP * HIT_POINTS_STEP; }

/* A filter withdraws a tag by its complement, in a later run. */
static inline uint64_t hit_tag_withdrawal(uint64_t tag) { return ~tag; }

/* Appends `fresh` tags to a filter's tags as one run: without repetitions, filled up with random tags, and sorted, so that the run
   shows neither the order of listing nor the exact number. `fresh` is emptied. ERR_FULL, ERR_MEMORY: `tags` is unchanged. */
enum err hit_filter_append(struct buf *tags, struct buf *fresh, struct random *random);
void hit_filter_digest(uint8_t out[static HASH_BYTES], struct bytes tags);
void hit_filter_subject(struct sign_subject *out, const struct hit_filter *filter, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Looks up at most 64 tags, and returns the set of those that the filter has, and has not withdrawn since. */
uint64_t hit_filter_find(struct bytes tags, struct bytes wanted);

#endif
