/* finding_plan: the rows that one turn of a question about a constituent, a network or a domain has to read, by the index. */
#ifndef NODE_FINDING_PLAN_H
#define NODE_FINDING_PLAN_H

#include "node/apps/victims/engine/notify/finding_filter.h"
#include "node/apps/victims/engine/notify/finding_index.h"

/* Size 0: the index does not have this part yet, so all its rows count. */
struct planned_row {
    uint64_t cursor;
    size_t row;
    struct finding_span span;
};

/* Zero-initialise, and free `rows`. */
struct finding_plan {
    struct buf rows; /* struct planned_row, in order, each once. They may be too many, so the filter judges each */
    uint64_t end;    /* the cursor at which the next turn begins; 0: none is needed */
};

/* Plans the rows that were sent to this agency, from this cursor on. ERR_NOT_FOUND: the filter is too wide for the index. */
enum err finding_plan_make(struct finding_plan *plan, struct engine *engine, const struct finding_filter *filter, uint64_t cursor);

#endif
