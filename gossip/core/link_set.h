/* link_set: some of a node's links, named by their slots. Only a node with more than 64 links spends memory on one. */
#ifndef GOSSIP_LINK_SET_H
#define GOSSIP_LINK_SET_H

#include <stdint.h>

/* Initialise with zeros. */
struct link_set {
    uint64_t first; /* slots 0 to 63 */
    uint64_t *rest; /* the others, up to LIMIT_LINKS; null: none of them */
};

void link_set_clear(struct link_set *set); /* and frees it */
/* Without memory the slot stays out. No set decides more than whom to ask first. */
void link_set_add(struct link_set *set, unsigned slot);
void link_set_add_all(struct link_set *set, const struct link_set *others);
void link_set_remove(struct link_set *set, unsigned slot);
bool link_set_any(const struct link_set *set);

static inline bool link_set_has(const struct link_set *set, unsigned slot) {
    return (slot < 64 ? set->first : set->rest ? set->rest[slot / 64 - 1] : 0) >> slot % 64 & 1;
}

#endif
