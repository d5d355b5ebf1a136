/* offer: the messages by which the members of a group ask each other blindly. Each names the group, and wraps a record of hit.h.
   The parts of a filter come as HIT_TAGS_TYPE. PROTOCOL.md 5.19 */
#ifndef GOSSIP_OFFER_H
#define GOSSIP_OFFER_H

#include "gossip/records/label.h"
#include "gossip/statements/hit.h"

#define OFFER_QUESTION_TYPE "comity-offer-question"
#define OFFER_ANSWER_TYPE   "comity-offer-answer"
#define OFFER_FETCH_TYPE    "comity-offer-fetch"
#define OFFER_NEWS_TYPE     "comity-offer-news"

struct offer_question {
    uint8_t group_id[HASH_BYTES];
    struct hit_question question;
};
SCHEMA_FOR(offer_question);

struct offer_answer {
    uint8_t group_id[HASH_BYTES];
    enum tlp tlp; /* the offer's label, which binds the asker; TLP_NONE in a refusal */
    struct hit_answer answer;
};
SCHEMA_FOR(offer_answer);

struct offer_fetch {
    uint8_t group_id[HASH_BYTES];
    struct hit_fetch fetch;
};
SCHEMA_FOR(offer_fetch);

/* The filters of an offer as they are now, so that a member can fetch them before it asks. None: the offer has ended. */
struct offer_news {
    uint8_t group_id[HASH_BYTES];
    struct schema_list filters; /* of struct hit_filter */
};
SCHEMA_FOR(offer_news);

#endif
