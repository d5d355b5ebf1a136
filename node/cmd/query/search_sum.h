/* search_sum: summarises all objects about one value: the agencies that report it, since when, their confidence, and the
   verdict. */
#ifndef NODE_SEARCH_SUM_H
#define NODE_SEARCH_SUM_H

#include "node/control/readers/answer_score.h"

struct search_sum {
    struct answer_score of;
    struct observable value; /* the value searched for */
    uint64_t first_ms, last_ms, seen_times;
    enum tlp tlp;
    struct value_verdict verdict; /* the verdict on the value searched for, as the node sent it */
    struct buf objections;        /* the answer of "objection list"; may be empty */
    struct buf doubts;            /* a line of text for each author whose confidence is scaled down as unreliable */
};

/* Starts the summary for a value; null if out of memory. `value` and `terms` (the scoring parameters; null: the defaults) are not
   copied. */
struct search_sum *search_sum_new(struct observable value, const struct policy_score *terms);
void search_sum_free(struct search_sum *sum);
void search_sum_add(struct search_sum *sum, const struct answer *answer);
/* Appends the summary of the value searched for, which is printed before its objects; with `explain`, also the terms of the formula
   for its score. */
void search_sum_put(struct search_sum *sum, bool explain, struct buf *out);
/* The same in few lines, the verdict first. False: no object reports the value, and nothing was appended. */
bool search_sum_brief(struct search_sum *sum, const char *value, struct buf *out);
/* Appends the value's score and the terms of its formula, as one JSON object on a line. */
void search_sum_json(struct search_sum *sum, struct buf *out);

#endif
