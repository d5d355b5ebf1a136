#include "node/assess/related.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

void related_free(struct related *related) {
    free(related->nodes);
    free(related->table);
    arena_free(&related->texts);
    *related = (struct related){0};
}

/* --- nodes --- */

static size_t slot_of(const struct related *related, bool object, struct bytes key) {
    uint64_t hash = object ? 0x9e3779b97f4a7c15u : 0xcbf29ce484222325u;
    for (size_t i = 0; i < key.size; i++) hash = (hash ^ key.data[i]) * 0x100000001b3u;
    size_t at = (size_t)(hash ^ hash >> 32) & (related->slots - 1);
    for (uint32_t node; (node = related->table[at]) != 0; at = (at + 1) & (related->slots - 1))
        if (related->nodes[node].object == object && bytes_equal(related->nodes[node].key, key)) break;
    return at;
}

static bool grow(struct related *related) {
    size_t capacity = related->capacity ? 2 * related->capacity : 256;
    struct related_node *nodes = realloc(related->nodes, capacity * sizeof *nodes);
    uint32_t *table = calloc(2 * capacity, sizeof *table);
    if (nodes != NULL) related->nodes = nodes;
    if (nodes == NULL || table == NULL) {
        free(table);
        related->failed = true;
        return false;
    }
    free(related->table);
    related->table = table;
    related->slots = 2 * capacity;
    related->capacity = capacity;
    if (related->count == 0) related->nodes[related->count++] = (struct related_node){0};
    for (uint32_t i = 1; i < related->count; i++) table[slot_of(related, nodes[i].object, nodes[i].key)] = i;
    return true;
}

uint32_t related_node(struct related *related, bool object, struct bytes key, struct bytes label) {
    if (related->count == related->capacity && !grow(related)) return 0;
    size_t slot = slot_of(related, object, key);
    if (related->table[slot] != 0) return related->table[slot];
    uint32_t node = (uint32_t)related->count++;
    related->nodes[node] = (struct related_node){
        .object = object, .key = arena_copy(&related->texts, key), .label = arena_copy(&related->texts, label)};
    if (related->nodes[node].key.size != key.size || related->nodes[node].label.size != label.size) related->failed = true;
    return related->table[slot] = node;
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
