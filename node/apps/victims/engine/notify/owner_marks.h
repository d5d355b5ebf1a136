/* owner_marks: a clinic's site runs at a hosting company, and a row about it is both constituents'. A row has one mark, which its
   sender hears. So what one of them answers is kept here, and counts for that constituent alone; the row is marked when all have
   answered (constituent_hosts.c). The node that serves the page keeps these marks, under keyed hashes. */
#ifndef NODE_OWNER_MARKS_H
#define NODE_OWNER_MARKS_H

#include "node/base/hashtable.h"

#define OWNER_DISOWNS UINT64_MAX /* in the place of a problem: "not ours", which holds for all problems of the host */

struct engine;
struct store_batch;

/* A member of the index's state (finding_index.h). */
struct owner_marks {
    struct hashtable marks;
    uint64_t sweep_ms; /* monotonic */
};

struct owned {
    uint64_t constituent, host, problem;
};
/* When it has said "fixed" of the problem, or "not ours" of the host; 0: it has not. */
uint64_t owner_mark_ms(const struct engine *engine, struct owned owned);
enum err owner_mark_put(struct engine *engine, struct store_batch *batch, struct owned owned, uint64_t at_ms);

enum err owner_marks_load(struct engine *engine);
void owner_marks_free(struct engine *engine);
void owner_marks_work(struct engine *engine);

#endif
