/* related: finds the values and objects related to a value, through objects that name several values or refer to each other.
   Follows the strongest link first; a link through something that many objects share is weak (deploy/manual/RELATED.md has the
   rules). Pure: the caller does the lookups. */
#ifndef NODE_RELATED_H
#define NODE_RELATED_H

#include "node/formats/text/arena.h"

#define RELATED_SHOWN    0.33 /* weaker results are shown only on request: see the measurement in deploy/manual/RELATED.md */
#define RELATED_FOLLOWED 0.05 /* nothing weaker is looked up */
/* of what an object counts whose names all stand where anybody gets one (dynamic DNS) is taken away */
#define RELATED_HOSTED     0.9
#define RELATED_VALUES_BIG 50 /* an object with more values is a list: it says less of each */
#define RELATED_ASKED_BIG  10 /* a value that is asked for, and stands in more objects, says less of each */

/* A value, or an object by its id. Numbers of nodes are indices; 0 is none. */
struct related_node {
    bool object;
    struct bytes key;   /* the lookup key */
    struct bytes label; /* for people */
    double strength;    /* 0 to 1 */
    uint32_t from;      /* through which node it was reached best, */
    double share;       /* and how much that one gave it */
    uint32_t degree;    /* how many it leads to; 0: not looked up */
    bool asserts;       /* malware or a campaign: objects that refer to it belong together, however many they are */
    bool done;
};

struct related {
    struct related_node *nodes;
    size_t count, capacity;
    uint32_t *table; /* by key */
    size_t slots;
    struct arena texts;
    bool failed; /* without memory */
};

void related_free(struct related *related);
/* The node of this key, made if there is none; 0 without memory. Texts are copied. */
uint32_t related_node(struct related *related, bool object, struct bytes key, struct bytes label);
/* Where the search begins: strength 1. */
void related_start(struct related *related, uint32_t node);

/* The strongest node that was not looked up yet, or 0: no other is worth it. It counts as looked up now. */
uint32_t related_next(struct related *related);
/* Reports the lookup result for a node: `degree` neighbours, each of which gets its share by one call of related_link. `hosted`:
   for an object, the fraction of its names that are under a suffix where anyone can get a name. */
void related_found(struct related *related, uint32_t node, uint32_t degree, double hosted);
void related_link(struct related *related, uint32_t node, uint32_t end);

/* Nodes of at least this strength but the start, values or objects, the strongest first; freed by the caller. */
uint32_t *related_list(const struct related *related, bool objects, double least, size_t *count);

#endif
