/* related_look: fetches from the node what `comity related` needs about a value or an object, and caches what each object names. */
#ifndef NODE_RELATED_LOOK_H
#define NODE_RELATED_LOOK_H

#include "node/cmd/cli/client.h"
#include "node/control/answer.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/values/observable.h"
#include "node/assess/related.h"
#include "node/neverblock/lists.h"

struct related_look {
    struct client client;
    struct jsontree tree;
    struct related related;
    struct arena arena;
    struct lists *lists;       /* the never-block lists; a value on them is too common to show that two objects are related */
    struct related_held *held; /* cached data for each graph node that is an object */
    size_t held_count;
    uint32_t *ends; /* indexes of the graph nodes (values and objects) that are neighbours of the graph node being looked up */
    size_t end_count, end_capacity;
    uint64_t objects; /* number of objects that the engine has returned in the lookups for related values */
    /* what the user's text may mean; the first is the value that the search starts from */
    struct observable typed[OBSERVABLE_CANDIDATES_MAX];
    size_t typed_count;
};

/* Connects to the node for the lookups of `comity related`, and prints any error. Call related_look_close even after a failure. */
enum outcome related_look_open(struct related_look *look, const struct invocation *invocation) MUST_USE;
void related_look_close(struct related_look *look);

/* Returns the graph node for the user's text, which is a value or an object's id; 0 if it is neither. */
uint32_t related_look_node(struct related_look *look, struct bytes text);
/* Fetches all neighbours of this graph node, and links them to it. */
enum outcome related_look_at(struct related_look *look, uint32_t node) MUST_USE;

#endif
