/* answering: the holder's side of hit/no-hit, under agreements and in communities. It answers blinded points within the askers'
   budgets, keeps the points for the askers' supervisors, gives out filters, and tells partners when asking again is worth while. */
#ifndef NODE_ANSWERING_H
#define NODE_ANSWERING_H

#include "node/apps/hits/engine/hit_budgets.h"

#define ANSWERED_RECENT 256
struct answering {
    struct hit_inbox questions, members_questions;
    /* The store shows a question only when its batch is on disk, and a link may repeat a message before that. */
    struct row_key recent[ANSWERED_RECENT];
    uint64_t answered;
    uint64_t news_ms; /* monotonic time before which no news are sent */
};
MODULE_STATE(answering);

void answering_work(struct engine *engine);
void answering_free(struct engine *engine);
statement_handler answering_question, answering_fetch, answering_member_question, answering_member_fetch;

#endif
