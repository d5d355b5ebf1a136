/* value_score: the combined confidence of all objects about a value that the value is malicious now, as `comity search --explain`
   computes it. Only objects that the client may read count. */
#ifndef NODE_VALUE_SCORE_H
#define NODE_VALUE_SCORE_H

#include "gossip/records/item.h"

struct engine;
struct policy_facts;
struct scope;

/* The client that asks for a value's score, with the rights that limit which objects count towards the score. */
struct value_reader {
    struct engine *engine;
    const struct policy_facts *facts; /* the policy's inputs for the output through which the client reads */
    const struct scope *scope;        /* the groups that the client may see; null: all */
    unsigned labels;                  /* the labels that the client may see; bit n stands for enum tlp n */
};

/* Returns the value's score, 0 to 100. Reads other pages, which invalidates views into the open page, except for `value`. */
unsigned value_score(const struct value_reader *reader, struct observable value);

#endif
