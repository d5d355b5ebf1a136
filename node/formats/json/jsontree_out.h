/* jsontree_out: writes the values of a tree as JSON again. Pure. */
#ifndef NODE_JSONTREE_OUT_H
#define NODE_JSONTREE_OUT_H

#include "node/formats/json/json_out.h"
#include "node/formats/json/jsontree.h"

/* Loops over the values inside an array or object; `parent` may be 0. */
#define JSONTREE_EACH(node, tree, parent)                                                                                          \
    for (uint32_t node = (parent) ? jsontree_at(tree, parent)->child : 0; node; (node) = jsontree_at(tree, node)->next)

void jsontree_key_out(struct json_out *json, struct bytes key);
void jsontree_out(struct json_out *json, const struct jsontree *tree, uint32_t node);
/* Writes a member of an object with its key. */
void jsontree_member_out(struct json_out *json, const struct jsontree *tree, uint32_t node);

#endif
