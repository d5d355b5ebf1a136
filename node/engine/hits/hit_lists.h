/* hit_lists: the lists that the answering node offers. A list holds the values of all cases that are listed for the same set of
   partners. It has a key and a filter for each kind of value. Keys exist in memory only. A list gets new keys at each start, each
   week, and whenever it loses a value, because the old filter would still hit. Additions cost only their own keys. */
#ifndef NODE_HIT_LISTS_H
#define NODE_HIT_LISTS_H

#include "node/engine/hits/listings.h"

#define HIT_LISTS_ALL_MAX 256

struct frame;

/* The filter of one hit/no-hit list for one kind of value: the values' tags (keyed hashes), in which askers look for hits. New tags
   are appended only when a question needs them, so that many additions share one padding of random tags. */
struct list_filter {
    struct hit_filter head; /* describes `tags` */
    struct buf tags, fresh;
    uint64_t key_count; /* the number of comparison keys that were added to the filter, counting repeated ones */
    bool head_signed;
    uint64_t sign_request; /* names the request to the key process; 0: none is under way */
    uint64_t sign_ms;      /* monotonic time of that request */
};

struct hit_list {
    struct buf partners;    /* their ids, sorted */
    struct voprf_key *keys; /* the list's secret keys, one for each kind of value; in guarded memory */
    struct list_filter filters[COMPARISON_KIND_COUNT];
    uint64_t week;
    uint32_t grown; /* the kinds that have gained values, of which the partners were not told yet */
    bool used, stale;
};

struct list_member {
    uint8_t case_id[CASE_ID_BYTES];
    struct hit_list *list;
    uint64_t selection; /* as in struct listed_case */
    /* row numbers of the case's records: the last one that is in the list now, and the last one that has ever been in it */
    uint64_t taken, known;
    /* how many of the case's records were read for the list (up to row `taken`) */
    uint64_t rows;
};

struct hit_lists {
    struct hit_list *lists[HIT_LISTS_ALL_MAX];
    size_t count;
    struct list_member *members; /* sorted by case */
    size_t member_count;
    bool overflow; /* some case is in no list, so no answer would be complete */
    bool answering, building;
    bool started;   /* the lists have been complete once since this node began to answer */
    uint64_t after; /* the lists are built from the own records in order, and this is the number of the last row that was read */
    uint64_t serial, losses, records, sign_requests;
    /* The keys of the record that was read last, which wait for their tags. */
    struct buf waiting;
    size_t waiting_at;
    struct hit_list *waiting_list;
};
MODULE_STATE(hit_lists);

void hit_lists_work(struct engine *engine);
bool hit_lists_busy(const struct engine *engine);
void hit_lists_free(struct engine *engine);

bool hit_list_offered_to(const struct hit_list *list, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Completes and signs the filter of one kind. ERR_BUSY: the key process has not answered yet. ERR_FULL, ERR_MEMORY. */
enum err hit_list_seal(struct engine *engine, struct hit_list *list, enum comparison_kind kind) MUST_USE;
/* Takes the key process's answer; null: it refused. */
void hit_lists_signed(struct engine *engine, uint64_t request, const uint8_t *signature);
/* Would this agency stay within its limit of hit/no-hit lists if the case were listed for exactly these partners (ids, sorted)? */
bool hit_lists_have_room(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], struct bytes partners);

#endif
