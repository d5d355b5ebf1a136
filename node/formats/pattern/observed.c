#include "node/formats/pattern/observed.h"

#include "crypto/bisect.h"
#include "node/base/moment.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

enum err observed_init(struct observed *observed, uint64_t seed) {
    *observed = (struct observed){.seed = seed};
    return jsontree_init(&observed->tree);
}

void observed_free(struct observed *observed) {
    jsontree_free(&observed->tree);
    free(observed->list);
    free(observed->objects);
    free(observed->roots);
    hashtable_free(&observed->ids);
    hashtable_free(&observed->texts);
    *observed = (struct observed){0};
}

/* Grows a list by one element; null if out of memory. */
static void *grown(void **list, size_t count, size_t *capacity, size_t size) {
    void *bigger = array_room(*list, count, capacity, size);
    if (bigger == NULL) return NULL;
    *list = bigger;
    return (uint8_t *)*list + count * size;
}

/* --- hash tables --- */

struct observed_slot {
    uint64_t hash;
    uint32_t node;
};

static uint64_t hashed(const struct observed *observed, struct bytes text) {
    uint8_t key[crypto_shorthash_KEYBYTES] = {0}, hash[crypto_shorthash_BYTES];
    uint64_t value;
    memcpy(key, &observed->seed, sizeof observed->seed);
    crypto_shorthash(hash, text.data, text.size, key);
    memcpy(&value, hash, sizeof value);
    return value;
}

/* --- adding objects --- */

static enum err observation_add(struct observed *observed, uint32_t node) {
    const struct jsontree *tree = &observed->tree;
    struct observation read = {.id = jsontree_string(tree, node, "id"), .count = 1, .object = node};
    uint32_t number = jsontree_member(tree, node, bytes_of_text("number_observed"));
    if (number != 0) {
        char digits[12] = "";
        struct bytes text = jsontree_at(tree, number)->text;
        if (text.size < sizeof digits) memcpy(digits, text.data, text.size);
        read.count = strtoull(digits, NULL, 10);
    }
    if (read.count == 0 || !moment_parse_signed(&read.first_us, jsontree_string(tree, node, "first_observed")) ||
        !moment_parse_signed(&read.last_us, jsontree_string(tree, node, "last_observed")) || read.last_us < read.first_us) {
        observed->unusable++;
        return OK;
    }
    struct observation *observation = grown((void **)&observed->list, observed->count, &observed->capacity, sizeof *observation);
    if (observation == NULL) return ERR_MEMORY;
    *observation = read;
    observed->count++;
    return OK;
}

/* True if the JSON object is STIX observed-data, by its type or else by its content (first_observed and objects). Content suffices
   because the OASIS reference matcher never checks the type in STIX 2.0. */
static bool tells_of_observations(const struct jsontree *tree, uint32_t node) {
    uint32_t objects = jsontree_member(tree, node, bytes_of_text("objects"));
    return bytes_equal_text(jsontree_string(tree, node, "type"), "observed-data") ||
           (jsontree_string(tree, node, "first_observed").size > 0 && jsontree_at(tree, objects)->kind == JSONTREE_OBJECT);
}

static enum err node_take(struct observed *observed, uint32_t node) {
    const struct jsontree *tree = &observed->tree;
    struct bytes type = jsontree_string(tree, node, "type");
    uint32_t inside = jsontree_at(tree, node)->kind == JSONTREE_ARRAY ? jsontree_at(tree, node)->child
                      : bytes_equal_text(type, "bundle")              ? jsontree_member(tree, node, bytes_of_text("objects"))
                                                                      : 0;
    if (bytes_equal_text(type, "bundle") && inside != 0) inside = jsontree_at(tree, inside)->child;
    for (; inside != 0; inside = jsontree_at(tree, inside)->next) {
        enum err err = node_take(observed, inside);
        if (err != OK) return err;
    }
    if (tells_of_observations(tree, node)) return observation_add(observed, node);
    if (type.size == 0 || jsontree_string(tree, node, "id").size == 0) return OK;
    uint32_t *root = grown((void **)&observed->roots, observed->root_count, &observed->root_capacity, sizeof *root);
    if (root == NULL) return ERR_MEMORY;
    *root = node;
    observed->root_count++;
    return OK;
}

enum err observed_add(struct observed *observed, struct bytes text, struct jsonwalk_fault *fault) {
    uint32_t root;
    enum err err = jsontree_add(&observed->tree, text, &root, fault);
    return err == OK ? node_take(observed, root) : err;
}

enum err observed_add_alone(struct observed *observed, struct bytes text, struct jsonwalk_fault *fault) {
    uint32_t root;
    enum err err = jsontree_add(&observed->tree, text, &root, fault);
    if (err != OK || tells_of_observations(&observed->tree, root)) return err == OK ? observation_add(observed, root) : err;
    struct observation *observation = grown((void **)&observed->list, observed->count, &observed->capacity, sizeof *observation);
    if (observation == NULL) return ERR_MEMORY;
    *observation = (struct observation){.alone = true, .count = 1, .object = root};
    observed->count++;
    return OK;
}

/* --- resolving references after the last object --- */

static enum err object_add(struct observed *observed, struct bytes id, uint32_t node) {
    struct observed_object *object =
        grown((void **)&observed->objects, observed->object_count, &observed->object_capacity, sizeof *object);
    if (object == NULL) return ERR_MEMORY;
    *object = (struct observed_object){id, jsontree_string(&observed->tree, node, "type"), node};
    observed->object_count++;
    return OK;
}

static int object_order(const void *a, const void *b) {
    return bytes_compare(((const struct observed_object *)a)->id, ((const struct observed_object *)b)->id);
}

static int observation_order(const void *a, const void *b) {
    const struct observation *x = a, *y = b;
    return x->last_us != y->last_us ? (x->last_us > y->last_us) - (x->last_us < y->last_us)
                                    : (x->object > y->object) - (x->object < y->object);
}

/* Collects an observation's objects: those embedded in "objects", and those named in "object_refs". A referenced object that the
   input lacks is left out. */
static enum err objects_find(struct observed *observed, struct observation *observation) {
    const struct jsontree *tree = &observed->tree;
    uint32_t own = observation->object, inside = jsontree_member(tree, own, bytes_of_text("objects"));
    uint32_t refs = jsontree_member(tree, own, bytes_of_text("object_refs"));
    observation->object = (uint32_t)observed->object_count;
    enum err err = observation->alone ? object_add(observed, jsontree_string(tree, own, "id"), own) : OK;
    inside = inside != 0 && jsontree_at(tree, inside)->kind == JSONTREE_OBJECT ? jsontree_at(tree, inside)->child : 0;
    for (; inside != 0 && err == OK; inside = jsontree_at(tree, inside)->next)
        err = object_add(observed, jsontree_at(tree, inside)->key, inside);
    refs = refs != 0 && jsontree_at(tree, refs)->kind == JSONTREE_ARRAY ? jsontree_at(tree, refs)->child : 0;
    for (; refs != 0 && err == OK; refs = jsontree_at(tree, refs)->next) {
        const struct jsontree_node *ref = jsontree_at(tree, refs);
        if (ref->kind != JSONTREE_STRING) continue;
        const struct observed_slot *slot = hashtable_find(&observed->ids, hashed(observed, ref->text));
        if (slot) err = object_add(observed, ref->text, slot->node);
    }
    observation->object_end = (uint32_t)observed->object_count;
    if (err == OK && observation->object < observation->object_end)
        qsort(observed->objects + observation->object, observation->object_end - observation->object, sizeof *observed->objects,
              object_order);
    return err;
}

enum err observed_end(struct observed *observed) {
    const struct jsontree *tree = &observed->tree;
    for (size_t i = 0; i < observed->root_count; i++) {
        const uint64_t hash = hashed(observed, jsontree_string(tree, observed->roots[i], "id"));
        struct observed_slot *slot = hashtable_put(&observed->ids, sizeof *slot, hash);
        if (!slot) return ERR_MEMORY;
        slot->node = observed->roots[i];
    }
    for (size_t i = 1; i < tree->count; i++)
        if (tree->nodes[i].kind == JSONTREE_STRING &&
            hashtable_note(&observed->texts, hashed(observed, tree->nodes[i].text)) == ERR_MEMORY)
            return ERR_MEMORY;
    enum err err = OK;
    for (size_t i = 0; i < observed->count && err == OK; i++) err = objects_find(observed, &observed->list[i]);
    if (err == OK && observed->count > 0) qsort(observed->list, observed->count, sizeof *observed->list, observation_order);
    return err;
}

uint32_t observed_find(const struct observed *observed, const struct observation *observation, struct bytes id) {
    const size_t at = BISECT(i, observation->object, observation->object_end, bytes_compare(observed->objects[i].id, id) < 0);
    return at < observation->object_end && bytes_equal(observed->objects[at].id, id) ? observed->objects[at].node : 0;
}

bool observed_has_text(const struct observed *observed, struct bytes text) {
    return hashtable_find(&observed->texts, hashed(observed, text)) != NULL;
}
