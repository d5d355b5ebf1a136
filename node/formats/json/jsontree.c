#include "node/formats/json/jsontree.h"

#include <stdlib.h>
#include <string.h>

static void node_add(struct jsontree *tree, enum jsontree_kind kind, struct bytes text) {
    if (tree->count == tree->capacity && !tree->failed) {
        size_t capacity = tree->capacity ? 2 * tree->capacity : 256;
        const size_t most = tree->capacity_max != 0 ? tree->capacity_max : UINT32_MAX;
        struct jsontree_node *nodes = capacity <= most ? reallocarray(tree->nodes, capacity, sizeof *nodes) : NULL;
        tree->failed = nodes == NULL;
        if (nodes != NULL) {
            tree->nodes = nodes;
            tree->capacity = capacity;
        }
    }
    if (tree->failed) return;
    uint32_t node = (uint32_t)tree->count++;
    tree->nodes[node] = (struct jsontree_node){.kind = kind, .key = tree->key, .text = arena_copy(&tree->arena, text)};
    tree->key = bytes_of(NULL, 0);
    if (text.size > 0 && tree->nodes[node].text.size == 0) tree->failed = true;
    if (tree->last[tree->depth] != 0)
        tree->nodes[tree->last[tree->depth]].next = node;
    else if (tree->depth > 0)
        tree->nodes[tree->open[tree->depth]].child = node;
    tree->last[tree->depth] = node;
}

static void on_open(void *context, bool object) {
    struct jsontree *tree = context;
    node_add(tree, object ? JSONTREE_OBJECT : JSONTREE_ARRAY, bytes_of(NULL, 0));
    uint32_t node = tree->last[tree->depth++];
    if (tree->spans && !tree->failed) tree->nodes[node].text.data = tree->source + jsonwalk_offset(tree->walk) - 1;
    tree->open[tree->depth] = node;
    tree->last[tree->depth] = 0;
}

static void on_close(void *context, bool object) {
    struct jsontree *tree = context;
    struct bytes *text = &tree->nodes[tree->open[tree->depth--]].text;
    (void)object;
    if (tree->spans && !tree->failed) text->size = jsonwalk_offset(tree->walk) - (size_t)(text->data - tree->source);
}

static void on_key(void *context, struct bytes key) {
    struct jsontree *tree = context;
    tree->key = arena_copy(&tree->arena, key);
    if (key.size > 0 && tree->key.size == 0) tree->failed = true;
}

static void on_string(void *context, struct bytes value) { node_add(context, JSONTREE_STRING, value); }

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    static const enum jsontree_kind kinds[] = {JSONTREE_NULL, JSONTREE_FALSE, JSONTREE_TRUE, JSONTREE_NUMBER};
    node_add(context, kinds[scalar], scalar == JSONWALK_NUMBER ? number : bytes_of(NULL, 0));
}

enum err jsontree_init(struct jsontree *tree) {
    static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};
    *tree = (struct jsontree){.walk = jsonwalk_new(&events)};
    /* add a dummy as the first node, because the index 0 means "no node" */
    if (tree->walk != NULL) node_add(tree, JSONTREE_NULL, bytes_of(NULL, 0));
    return tree->walk != NULL && !tree->failed ? OK : ERR_MEMORY;
}

void jsontree_free(struct jsontree *tree) {
    jsonwalk_free(tree->walk);
    arena_free(&tree->arena);
    free(tree->nodes);
    *tree = (struct jsontree){0};
}

void jsontree_clear(struct jsontree *tree) {
    tree->count = tree->count > 0;
    arena_reset(&tree->arena);
}

enum err jsontree_add(struct jsontree *tree, struct bytes text, uint32_t *root, struct jsonwalk_fault *fault) {
    size_t before = tree->count;
    tree->depth = 0;
    tree->source = text.data;
    tree->last[0] = 0;
    tree->key = bytes_of(NULL, 0);
    enum err err = jsonwalk_run(tree->walk, text, tree, fault);
    if (err == OK && tree->failed) err = ERR_MEMORY;
    if (err != OK) tree->count = before;
    *root = (uint32_t)before;
    return err;
}

uint32_t jsontree_member(const struct jsontree *tree, uint32_t object, struct bytes key) {
    if (tree->nodes[object].kind != JSONTREE_OBJECT) return 0;
    uint32_t node = tree->nodes[object].child;
    while (node != 0 && !bytes_equal(tree->nodes[node].key, key)) node = tree->nodes[node].next;
    return node;
}

struct bytes jsontree_string(const struct jsontree *tree, uint32_t object, const char *key) {
    uint32_t node = jsontree_member(tree, object, bytes_of_text(key));
    return node != 0 && tree->nodes[node].kind == JSONTREE_STRING ? tree->nodes[node].text : bytes_of(NULL, 0);
}
