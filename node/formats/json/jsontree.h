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

/* One JSON value. Nodes refer to each other by index; 0 means none. */
struct jsontree_node {
    enum jsontree_kind kind;
    uint32_t next;     /* the next value in the same array or object */
    uint32_t child;    /* the first value inside an array or object */
    struct bytes key;  /* this JSON value's name, if it is a member of an object */
    struct bytes text; /* the decoded text of a string, or a number as it was written */
};

struct jsontree {
    struct jsontree_node *nodes;
    size_t count, capacity;
    size_t capacity_max; /* the caller may set it: a tree that would grow beyond fails as without memory; 0: no limit */
    bool spans;          /* the caller may set it: the `text` of an array or object is then a view of it in the parsed text */
    const uint8_t *source;
    struct arena arena;
    struct jsonwalk *walk;
    /* for each nesting level while parsing: the index of the last value added (`last`), and of the array or object that is open
       (`open`) */
    uint32_t last[JSON_DEPTH_MAX + 2], open[JSON_DEPTH_MAX + 2];
    size_t depth;
    struct bytes key;
    bool failed;
};

enum err jsontree_init(struct jsontree *tree); /* fails only with ERR_MEMORY */
void jsontree_free(struct jsontree *tree);
void jsontree_clear(struct jsontree *tree); /* forgets all values, and keeps the memory */

/* Parses the JSON text and adds its value to the tree, copying its strings. Returns the errors of jsonwalk_run, and ERR_LIMIT
   beyond 2^32 nodes; the partly read value is then removed. */
enum err jsontree_add(struct jsontree *tree, struct bytes text, uint32_t *root, struct jsonwalk_fault *fault);

static inline const struct jsontree_node *jsontree_at(const struct jsontree *tree, uint32_t node) { return &tree->nodes[node]; }
/* Returns the index of the object's member with this key; 0 if there is none. */
uint32_t jsontree_member(const struct jsontree *tree, uint32_t object, struct bytes key);
/* Returns the object's member with this key if it is a string; otherwise empty bytes. */
struct bytes jsontree_string(const struct jsontree *tree, uint32_t object, const char *key);

#endif
