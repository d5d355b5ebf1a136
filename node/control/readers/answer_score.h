/* answer_score: an object's contribution to the score of a value. Commands and the engine both use this code, so that `comity
   search --explain` and a filter's `score >= 60` mean the same number. */
#ifndef NODE_ANSWER_SCORE_H
#define NODE_ANSWER_SCORE_H

#include "node/control/answer.h"
#include "node/assess/score.h"

struct answer_score {
    struct score score;
    struct jsonwalk *walk;
    uint64_t now_ms;
};

/* Prepares `sum` for computing scores of values from objects. Fails only with ERR_MEMORY. */
enum err answer_score_init(struct answer_score *sum);
void answer_score_free(struct answer_score *sum);
/* Starts the score of the next value. `terms`, the policy's scoring parameters, is not copied; null: use the defaults. */
void answer_score_begin(struct answer_score *sum, enum observable_kind kind, const struct policy_score *terms, uint64_t now_ms);
/* Adds an object's report and sightings to the value's score. *over: the object has expired or was revoked. Returns false, and adds
   nothing, if the object's text is not JSON. */
bool answer_score_add(struct answer_score *sum, const struct answer *answer, bool *over);

/* The same in two steps, for the scores of several times. The first parses the object, and does not depend on the time. */
struct answer_term {
    struct score_report report;
    uint64_t since_ms; /* when the value was last known to be in use */
};
bool answer_term_read(struct answer_term *out, const struct answer_score *sum, const struct answer *answer) MUST_USE;
void answer_term_add(struct answer_score *sum, const struct answer_term *term, const struct answer *answer, bool *over);

#endif
