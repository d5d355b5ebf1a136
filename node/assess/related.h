/* related: finds the values and objects related to a value, through objects that name several values or refer to each other.
   Follows the strongest link first; a link through something that many objects share is weak (deploy/manual/SEARCH.md has the
   rules). Pure: the caller does the lookups. */
#ifndef NODE_RELATED_H
#define NODE_RELATED_H

#include "node/base/hashtable.h"
#include "node/formats/text/arena.h"

/* results with a lower strength of relation are shown only on request: see the measurement in tests/bench/README.md */
#define RELATED_SHOWN    0.33
#define RELATED_FOLLOWED 0.05 /* the search does not continue from a value or object whose strength of relation is below this */
/* In the search for related values, an object's strength of relation is reduced by this fraction if all its domain names are under
   suffixes where anybody can get a name (dynamic DNS). */
#define RELATED_HOSTED 0.9
/* In the search for related values, a malware or campaign object passes at least this fraction of its strength of relation to each
   neighbour, unless it has so many neighbours that it is treated as a mere list. */
#define RELATED_STATED 0.5
/* an object with more values than this is treated as a mere list, and relates its values to each other more weakly */
#define RELATED_VALUES_BIG 50
/* if the value searched for occurs in more objects than this, each of those objects counts as more weakly related to it */
#define RELATED_ASKED_BIG 10

/* A graph node: a value, or an object by its id. Nodes are numbered by index; 0 means none. */
struct related_node {
    bool object;
    /* identifies this graph node in the hash table: an object's id, or a value's kind (1 byte) followed by the value */
    struct bytes key;
    struct bytes label; /* the text that is displayed for this value or object in the graph of related values */
    double strength;    /* how strongly this value or object is related to the value searched for: 0 to 1 */
    uint32_t from;      /* the neighbouring graph node through which this one is most strongly related to the value searched for */
    double share;       /* the part of this graph node's strength that came through its strongest link */
    uint32_t degree;    /* number of this graph node's neighbours; 0: its neighbours have not been looked up */
    /* this graph node is a malware or campaign object, so the objects that refer to it count as related to each other, however many
       they are */
    bool asserts;
    bool done;
};

struct related {
    struct related_node *nodes;
    size_t count, capacity;
    struct hashtable by_key; /* an index of `nodes` */
    struct arena texts;
    bool failed; /* memory ran out */
};

void related_free(struct related *related);
/* Returns the index of the graph node (an object or a value) with this key, creating the graph node if needed; 0 if out of memory.
   `key` and `label` are copied. */
uint32_t related_node(struct related *related, bool object, struct bytes key, struct bytes label);
/* Makes this graph node the one whose related values are searched for, and gives it the full strength of relation, 1. */
void related_start(struct related *related, uint32_t node);

/* Returns the graph node to look up next, and marks it as looked up: of those not yet looked up, the one most strongly related to
   the value searched for. 0: all that remain are too weakly related. */
uint32_t related_next(struct related *related);
/* Records that a node of the graph of related values has been looked up and has `degree` neighbours. Afterwards call related_link
   for each neighbour, which derives that neighbour's strength of relation from this node's. `hosted`: for an object, the fraction
   of its domain names that are under a suffix where anyone can get a name. */
void related_found(struct related *related, uint32_t node, uint32_t degree, double hosted);
void related_link(struct related *related, uint32_t node, uint32_t end);
/* Links a URL to its host in the graph of related values. The host becomes as strongly related to the value searched for as the URL
   is. */
void related_host(struct related *related, uint32_t url, uint32_t host);
/* Links a host to its URLs in the graph of related values. The more URLs the host has, the more weakly each is related to it. */
void related_urls(struct related *related, uint32_t host, const uint32_t *urls, size_t count);

/* Lists the graph's values, or with `objects` its objects, whose strength of relation is at least `least`, strongest first. The
   value searched for is left out. The caller frees the list. */
uint32_t *related_list(const struct related *related, bool objects, double least, size_t *count);

#endif
