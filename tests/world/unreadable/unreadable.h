/* The parts of test_unreadable.c. */
#ifndef TESTS_WORLD_UNREADABLE_H
#define TESTS_WORLD_UNREADABLE_H

#include "tests/world/parts.h"

/* --- disk.c: one node's pages or index cannot be read --- */
enum harm { NO_HARM, PAGE_SEAL, PAGE_BLOCK, PAGE_IO, INDEX, HARM_END };

struct disk {
    size_t node; /* a, unless a test says otherwise */
    enum harm harm;
    uint64_t first, last; /* the pages with one of these cursors */
    uint64_t work;        /* cursors that the index gave, and pages that were asked for, by their size */
};
extern struct disk disk;

/* Harms the page of the newest object that has this name. */
void harm(enum harm how, const char *name);
void mend(struct world *world);

/* --- link.c --- */
void parcels_go_past_damage(void **unused);

#endif
