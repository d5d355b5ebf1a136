/* conjuncts: does each value of a pattern mean something alone, although AND joins its comparisons? It does where the other side of
   each AND only restates it: the type of the same reference (dst_ref.type = 'ipv4-addr'), or another hash or the size of the same
   file. Pure. */
#ifndef NODE_CONJUNCTS_H
#define NODE_CONJUNCTS_H

#include "node/formats/pattern/pattern.h"

#define CONJUNCTS_MAX (3 * PATTERN_DEPTH_MAX) /* stack size: the most operands that can wait for their operator */

/* The state of the check whether a pattern's values can be blocked separately. Zero-initialise it, and feed it the events of
   pattern_read_joined. */
struct conjuncts {
    bool narrowed; /* the result: some AND, FOLLOWEDBY or repetition requires more than one value to match */
    struct conjunct {
        enum { CONJUNCT_OTHER, CONJUNCT_TYPE, CONJUNCT_VALUE, CONJUNCT_HASH, CONJUNCT_SIZE } what;
        struct bytes object, reference;
        unsigned kinds; /* a bit for each observable_kind that this operand allows or has */
    } stack[CONJUNCTS_MAX];
    size_t count;
    bool in_set; /* the last operand is an IN whose values are still arriving */
};

void conjuncts_compare(struct conjuncts *conjuncts, const struct pattern_comparison *comparison);
void conjuncts_join(struct conjuncts *conjuncts, const struct pattern_join *join);

#endif
