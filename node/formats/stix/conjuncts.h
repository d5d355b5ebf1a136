/* conjuncts: decides whether each value of a STIX pattern may be blocked alone, although AND joins the comparisons. It may if the
   other side of each AND adds no real condition: it gives only the type of the same reference (dst_ref.type = 'ipv4-addr'), or
   another hash of the same file, or a detail such as its name or size. A folder is a condition. Pure. */
#ifndef NODE_CONJUNCTS_H
#define NODE_CONJUNCTS_H

#include "node/formats/pattern/pattern.h"

#define CONJUNCTS_MAX (3 * PATTERN_DEPTH_MAX) /* stack size: the most operands that can wait for their operator */

/* The state of the check whether a pattern's values can be blocked separately. Zero-initialise it, and feed it the events of
   pattern_read_joined. */
struct conjuncts {
    bool narrowed; /* the result: some AND, FOLLOWEDBY or repetition requires more than one value to match */
    struct conjunct {
        enum { CONJUNCT_OTHER, CONJUNCT_TYPE, CONJUNCT_VALUE, CONJUNCT_HASH, CONJUNCT_DETAIL } what;
        struct bytes object, reference;
        /* the kinds of value in this comparison, a bit for each observable_kind: for a comparison such as dst_ref.type =
           'ipv4-addr', the kinds that it allows; otherwise the kinds of its constants */
        unsigned kinds;
        bool joined; /* several details that AND joins: without a hash they are a real condition */
    } stack[CONJUNCTS_MAX];
    size_t count;
    bool in_set; /* the operand on top of the stack is an IN comparison, and more values of its set may follow */
};

void conjuncts_compare(struct conjuncts *conjuncts, const struct pattern_comparison *comparison);
void conjuncts_join(struct conjuncts *conjuncts, const struct pattern_join *join);

#endif
