/* pattern_match: decides whether a STIX pattern matches a set of observations, and which of them. Follows STIX 2.1, 9.4 to 9.7;
   deploy/manual/SEARCH.md lists where the OASIS matcher reads the specification differently, and which reading is used. */
#ifndef NODE_PATTERN_MATCH_H
#define NODE_PATTERN_MATCH_H

#include "node/formats/pattern/observed.h"
#include "node/formats/pattern/pattern_plan.h"

#define PATTERN_STEPS 20000000 /* work budget for one pattern: about a third of a second */

/* The assignment of one observation to one [bracketed] expression of a STIX pattern. */
struct pattern_binding {
    uint32_t part;
    /* time bounds from FOLLOWEDBY and the pattern's qualifiers: the observation must start by first_max, and end no earlier than
       last_min */
    int64_t first_max, last_min;
    uint32_t observation;
    /* previous and next in the list of the pattern's [bracketed] expressions that are assigned to the same observation; several can
       share an observation whose number_observed is above 1 */
    uint32_t before, after;
};

/* The state of a pattern evaluation. Zero-initialise it, and reuse it for the next pattern. Use one for each set of
   observations. */
struct pattern_match {
    uint64_t budget; /* evaluation steps that are left; set it before each run */
    const struct pattern_plan *plan;
    const struct observed *observed;
    uint32_t *found; /* after a match: the matching observations, each once, in order */
    size_t found_count, found_capacity;
    /* The remaining members are the pattern matcher's internal working memory. */
    struct pattern_binding *bindings;
    size_t binding_count, binding_capacity;
    struct pattern_leaf *leaves;
    size_t leaf_count, leaf_capacity;
    struct pattern_candidate *candidates;
    size_t candidate_count, candidate_capacity;
    struct pattern_goal *goals;
    size_t goal_count, goal_capacity;
    struct pattern_use *uses; /* for each observation: which [bracketed] expressions of the pattern it is assigned to */
    size_t use_count;
    uint32_t *queue;
    size_t queue_capacity;
    uint64_t search;
    unsigned depth;
    struct buf scratch;
    bool failed; /* memory ran out */
};

/* Evaluates a compiled pattern on the observations. ERR_LIMIT: the budget ran out before the answer was known. ERR_MEMORY. */
enum err pattern_match_run(struct pattern_match *match, const struct pattern_plan *plan, const struct observed *observed,
                           bool *fits);
void pattern_match_free(struct pattern_match *match);

/* pattern_object.c: true if one object of an observation matches a bracket's content (`part` and its operands). */
bool pattern_object_fits(struct pattern_match *match, uint32_t part, const struct observation *observation,
                         const struct observed_object *object);
/* A quick test before matching: false if no observed object at all can match `part`, a [bracketed] expression of the pattern. */
bool pattern_object_possible(struct pattern_match *match, uint32_t part);

#endif
