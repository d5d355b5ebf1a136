/* offers: a member lets a whole community ask it blindly "have you seen this?". Say A offers its archive to the group "certs". Its
   answering node keeps a list (tag_lists.h) of the offered values (offered.h), and tells the members when there is more of it to
   fetch. B asks all members at once (community_ask.c), and A answers (answering.h) within B's budget (hit_budgets.h).

   No agreement is needed. The roster and the policy are asked at each question and each fetch, so an expelled member gets no more.
   What it has fetched answers no new value, so the keys stay. deploy/manual/hits/communities.md */
#ifndef NODE_OFFERS_H
#define NODE_OFFERS_H

#include "node/apps/hits/engine/alarm.h"
#include "node/apps/hits/engine/hit_link.h"
#include "node/apps/hits/engine/offered.h"

struct group_known;

struct offer {
    struct offered offered;
    struct tag_list *list;
    uint64_t basis;     /* a hash of what decides about its values, beside the objects */
    uint64_t arrived;   /* the cursor of the last candidate that has arrived, until it can be read; 0: none */
    bool narrowed;      /* it may be a stricter version of an offered object */
    bool ended, erased; /* candidates have ended since the last round; some were erased or narrowed */
    uint64_t review_ms; /* monotonic times of the next hourly pass, and of the next news */
    uint64_t news_ms;
    uint8_t told[VOPRF_POINT_BYTES]; /* a key of the edition that the members were told of last */
    bool used;
    /* Of a list of incidents. */
    struct alarm alarm;
    uint64_t followed;  /* the case rows up to this number have been looked at for losses */
    uint64_t told_tags; /* how many its filters had in the last news */
    uint64_t told_ms;
};

struct offers {
    struct offer **list;
    size_t count, capacity;
    uint64_t due_ms; /* monotonic time of the next look at the settings */
    uint64_t case_changes, case_losses;
};
MODULE_STATE(offers);

void offers_work(struct engine *engine);
void offers_free(struct engine *engine);
void offers_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void offers_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
struct person_query;
/* The finder (ledger/person_data.h) finds nothing. It notes an erasure, whose value may have been recalled before. */
enum err offers_person(struct person_query *query);
/* Brings the offers in line with the shared settings and the groups now. */
void offers_look(struct engine *engine);
/* By its id (struct offered). Null: there is none, or another node answers. */
struct offer *offer_to(const struct engine *engine, const uint8_t id[static HASH_BYTES]);
/* The group of an offer's id; null: it is unknown. The id is an alarm's unless it is the group's own. */
struct group_known *community_of(const struct engine *engine, const uint8_t id[static HASH_BYTES]);

/* Does the group run, has it an open roster, and is this agency a member? */
bool community_open(const struct engine *engine, const struct group_known *known);
/* Are this agency and the other, a partner in good standing, both members of that open group? `group_id` may be an alarm's id. */
bool community_shares(const struct engine *engine, const uint8_t group_id[static HASH_BYTES],
                      const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Gets the next member but this agency. *at is 0 at the start. */
const uint8_t *community_next(const struct engine *engine, const struct group_known *known, size_t *at);
/* The lowest of `label_max` and the ceilings of the group and of the decision to follow it. */
enum tlp community_label(const struct engine *engine, const struct group_known *known, enum tlp label_max);
/* Would the policy let a value go to this member of the group under the offer's label? One list serves all members, so a member
   that may not have all of it gets none. */
struct verdict;
void offer_decide(struct verdict *out, struct engine *engine, const struct offered *offered,
                  const uint8_t agency_id[static AGENCY_ID_BYTES]);
bool offer_allows(struct engine *engine, const struct offer *offer, const uint8_t agency_id[static AGENCY_ID_BYTES]);

statement_handler offers_news;

#endif
