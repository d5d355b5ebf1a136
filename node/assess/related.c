#include "node/assess/related.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

void related_free(struct related *related) {
    free(related->nodes);
    hashtable_free(&related->by_key);
    arena_free(&related->texts);
    *related = (struct related){0};
}

/* --- nodes --- */

uint32_t related_node(struct related *related, bool object, struct bytes key, struct bytes label) {
    const uint64_t hash = hashtable_hash(key);
    size_t node;
    for (const void *at = NULL; hashtable_index_next(&related->by_key, hash, &at, &node);)
        if (related->nodes[node].object == object && bytes_equal(related->nodes[node].key, key)) return (uint32_t)node;
    node = related->count > 0 ? related->count : 1; /* 0 means none */
    struct related_node *nodes = array_room(related->nodes, node, &related->capacity, sizeof *nodes);
    if (nodes) related->nodes = nodes;
    if (!nodes || !hashtable_index_add(&related->by_key, hash, node)) {
        related->failed = true;
        return 0;
    }
    if (node == 1) nodes[0] = (struct related_node){0};
    related->count = node + 1;
    related->nodes[node] = (struct related_node){
        .object = object, .key = arena_copy(&related->texts, key), .label = arena_copy(&related->texts, label)};
    if (related->nodes[node].key.size != key.size || related->nodes[node].label.size != label.size) related->failed = true;
    return (uint32_t)node;
}

/* --- the search --- */

void related_start(struct related *related, uint32_t node) { related->nodes[node].strength = 1; }

uint32_t related_next(struct related *related) {
    uint32_t best = 0;
    for (uint32_t i = 1; i < related->count; i++) {
        const struct related_node *node = &related->nodes[i];
        if (!node->done && node->strength >= RELATED_FOLLOWED && (best == 0 || node->strength > related->nodes[best].strength))
            best = i;
    }
    if (best != 0) related->nodes[best].done = true;
    return best;
}

void related_found(struct related *related, uint32_t number, uint32_t degree, double hosted) {
    struct related_node *node = &related->nodes[number];
    node->degree = degree;
    node->strength *= 1 - RELATED_HOSTED * hosted;
}

/* The fraction of its strength (how strongly it is related to the value searched for) that a graph node passes to each of its
   neighbours. */
static double share_of(const struct related_node *node) {
    bool start = node->from == 0;
    if (node->object && start) return 1;
    if (node->object && !node->asserts) return fmin(1, (double)RELATED_VALUES_BIG / node->degree);
    if (start) return fmin(1, (double)RELATED_ASKED_BIG / node->degree);
    if (!node->asserts) return 1.0 / node->degree;
    return fmax(1 / (1 + log2(node->degree)), RELATED_STATED * fmin(1, (double)RELATED_VALUES_BIG / node->degree));
}

static void share_pass(struct related *related, uint32_t number, uint32_t end, double share) {
    struct related_node *to = &related->nodes[end];
    if (end == 0 || end == number || to->done) return;
    if (share > to->share) {
        to->share = share;
        to->from = number;
    }
    /* An object's strength is the sum over all links that reach it, at most 1; a value's strength is that of its strongest link. */
    to->strength = to->object ? fmin(1, to->strength + share) : fmax(to->strength, share);
}

void related_link(struct related *related, uint32_t number, uint32_t end) {
    const struct related_node *node = &related->nodes[number];
    if (node->degree > 0) share_pass(related, number, end, node->strength * share_of(node));
}

void related_host(struct related *related, uint32_t url, uint32_t host) {
    share_pass(related, url, host, related->nodes[url].strength);
}

void related_urls(struct related *related, uint32_t host, const uint32_t *urls, size_t count) {
    const struct related_node from = {.from = related->nodes[host].from, .degree = (uint32_t)count};
    for (size_t i = 0; i < count; i++) share_pass(related, host, urls[i], related->nodes[host].strength * share_of(&from));
}

/* --- the result --- */

struct rank {
    double strength;
    uint32_t node;
};

static int rank_order(const void *a, const void *b) {
    const struct rank *x = a, *y = b;
    if (x->strength != y->strength) return x->strength > y->strength ? -1 : 1;
    return (x->node > y->node) - (x->node < y->node);
}

uint32_t *related_list(const struct related *related, bool objects, double least, size_t *count) {
    struct rank *ranks = calloc(related->count + 1, sizeof *ranks);
    uint32_t *list = calloc(related->count + 1, sizeof *list);
    *count = 0;
    for (uint32_t i = 1; ranks != NULL && list != NULL && i < related->count; i++) {
        const struct related_node *node = &related->nodes[i];
        if (node->object == objects && node->from != 0 && node->strength >= least)
            ranks[(*count)++] = (struct rank){node->strength, i};
    }
    if (*count > 0) qsort(ranks, *count, sizeof *ranks, rank_order);
    for (size_t i = 0; i < *count; i++) list[i] = ranks[i].node;
    free(ranks);
    return list;
}
