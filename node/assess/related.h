/* related: finds the values and objects related to a value, through objects that name several values or refer to each other.
   Follows the strongest link first; a link through something that many objects share is weak (deploy/manual/SEARCH.md has the
   rules). Pure: the caller does the lookups. */
#ifndef NODE_RELATED_H
#define NODE_RELATED_H

#include "node/formats/text/arena.h"

#define RELATED_SHOWN    0.33 /* weaker results are shown only on request: see the measurement in tests/bench/README.md */
#define RELATED_FOLLOWED 0.05 /* nothing weaker is looked up */
/* The fraction of an object's strength that is removed if all its names are under suffixes where anybody can get a name (dynamic
   DNS). */
#define RELATED_HOSTED     0.9
#define RELATED_STATED     0.5 /* what malware or a campaign passes on at least, unless it is as big as a list */
#define RELATED_VALUES_BIG 50  /* an object with more values is a list: each of its links is weaker */
#define RELATED_ASKED_BIG  10  /* if the value searched for is in more objects than this, its links are weaker */

/* A graph node: a value, or an object by its id. Nodes are numbered by index; 0 means none. */
struct related_node {
    bool object;
    struct bytes key;   /* the lookup key */
    struct bytes label; /* the text to display */
    double strength;    /* how strongly the node is related to the value searched for: 0 to 1 */
    uint32_t from;      /* the node through which the strongest link came */
    double share;       /* the strength that came through the strongest link */
    uint32_t degree;    /* number of neighbours; 0: not looked up */
    bool asserts;       /* the node is malware or a campaign: objects that refer to it belong together, however many they are */
    bool done;
};

struct related {
    struct related_node *nodes;
    size_t count, capacity;
    uint32_t *table; /* hash table of the nodes, by key */
    size_t slots;
    struct arena texts;
    bool failed; /* memory ran out */
};

void related_free(struct related *related);
/* Returns the node with this key, creating it if needed; 0 if out of memory. Texts are copied. */
uint32_t related_node(struct related *related, bool object, struct bytes key, struct bytes label);
/* Sets the start of the search, with strength 1. */
void related_start(struct related *related, uint32_t node);

/* Returns the strongest node that was not looked up yet, and marks it as looked up; 0: all others are too weak. */
uint32_t related_next(struct related *related);
/* Reports the lookup result for a node: `degree` neighbours, each of which gets its share by one call of related_link. `hosted`:
   for an object, the fraction of its names that are under a suffix where anyone can get a name. */
void related_found(struct related *related, uint32_t node, uint32_t degree, double hosted);
void related_link(struct related *related, uint32_t node, uint32_t end);
/* Links a URL to its host, which is as strongly related as the URL itself. */
void related_host(struct related *related, uint32_t url, uint32_t host);
/* Links a host to its URLs. The more it has, the weaker each link is. */
void related_urls(struct related *related, uint32_t host, const uint32_t *urls, size_t count);

/* Lists the values or the objects with at least this strength, strongest first, without the start. The caller frees the list. */
uint32_t *related_list(const struct related *related, bool objects, double least, size_t *count);

#endif
