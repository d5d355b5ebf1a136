/* hit_lists: the lists that the answering node offers under agreements. A list (tag_lists.h) holds the values of all cases that are
   listed for the same set of partners. Its keys are renewed as soon as it has lost a value. */
#ifndef NODE_HIT_LISTS_H
#define NODE_HIT_LISTS_H

#include "node/apps/hits/engine/listings.h"
#include "node/apps/hits/engine/tag_lists.h"

#define HIT_LISTS_ALL_MAX 256

struct hit_list {
    struct buf partners; /* their ids, sorted */
    struct tag_list *tags;
    uint64_t sum, recounted; /* checksums of its cases and of their records' row numbers: as known, and during a count */
    bool used;
};

struct list_member {
    uint8_t case_id[CASE_ID_BYTES];
    struct hit_list *list;
    bool hosts; /* its URLs also hit for their hosts */
};

struct hit_lists {
    struct hit_list *lists[HIT_LISTS_ALL_MAX];
    size_t count;
    struct list_member *members; /* sorted by case */
    size_t member_count;
    bool overflow; /* some case is in no list, so no answer would be complete */
    bool answering;
    bool started;   /* the lists have been complete once since this node began to answer */
    uint64_t after; /* the own records up to this row number are in the lists' checksums */
    uint64_t serial, losses;
};
MODULE_STATE(hit_lists);

void hit_lists_work(struct engine *engine);
/* Does any list lack a change of its cases? */
bool hit_lists_building(const struct engine *engine);
void hit_lists_free(struct engine *engine);

bool hit_list_offered_to(const struct hit_list *list, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Would this agency stay within its limit of hit/no-hit lists if the case were listed for exactly these partners (ids, sorted)? */
bool hit_lists_have_room(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], struct bytes partners);

#endif
