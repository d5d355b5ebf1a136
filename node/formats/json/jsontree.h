/* jsontree: JSON values as trees, for readers that follow paths through them. All values share one array of nodes and one arena. */
#ifndef NODE_JSONTREE_H
#define NODE_JSONTREE_H

#include "node/formats/text/arena.h"
#include "node/formats/json/jsonwalk.h"

enum jsontree_kind {
    JSONTREE_NULL,
    JSONTREE_FALSE,
    JSONTREE_TRUE,
    JSONTREE_NUMBER,
    JSONTREE_STRING,
    JSONTREE_ARRAY,
    JSONTREE_OBJECT
};

/* Nodes are named by their index; 0 is none. */
struct jsontree_node {
    enum jsontree_kind kind;
    uint32_t next;     /* the value behind it in the same array or object */
    uint32_t child;    /* the first one inside */
    struct bytes key;  /* in an object */
    struct bytes text; /* of a string, decoded; of a number, as written */
};

struct jsontree {
    struct jsontree_node *nodes;
    size_t count, capacity;
    struct arena arena;
    struct jsonwalk *walk;
    uint32_t last[JSON_DEPTH_MAX + 2], open[JSON_DEPTH_MAX + 2]; /* of each level while a value is read */
    size_t depth;
    struct bytes key;
    bool failed;
};

enum err jsontree_init(struct jsontree *tree) MUST_USE; /* ERR_MEMORY */
void jsontree_free(struct jsontree *tree);
void jsontree_clear(struct jsontree *tree); /* forgets all values, and keeps the memory */

/* Adds a value and copies its strings. Returns the errors of jsonwalk_run, and ERR_LIMIT beyond 2^32 nodes; the partly read value
   is then removed. */
enum err jsontree_add(struct jsontree *tree, struct bytes text, uint32_t *root, struct jsonwalk_fault *fault) MUST_USE;

static inline const struct jsontree_node *jsontree_at(const struct jsontree *tree, uint32_t node) { return &tree->nodes[node]; }
/* The member of an object, or 0. */
uint32_t jsontree_member(const struct jsontree *tree, uint32_t object, struct bytes key);
/* A member that is a string; else an empty view. */
struct bytes jsontree_string(const struct jsontree *tree, uint32_t object, const char *key);

#endif
