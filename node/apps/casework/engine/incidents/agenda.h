/* agenda: the open incidents with their next deadlines, and their matters. Working out one incident's duties takes microseconds
   (steps.h), which is too long for ten thousand at each look. The results do not depend on the time, so they stay in memory until
   one of the case's rows changes. */
#ifndef NODE_AGENDA_H
#define NODE_AGENDA_H

#include "node/apps/casework/engine/incidents/steps.h"
#include "node/base/hashtable.h"

struct agenda_line {
    uint64_t key;
    uint8_t case_id[CASE_ID_BYTES];
    uint64_t due_ms;      /* of the duty that is due first; 0: nothing is owed */
    uint64_t matter_ms;   /* from then on a duty is a matter; UINT64_MAX: never */
    uint64_t constituent; /* its id */
    enum tlp tlp;
    bool stale;
};

struct agenda {
    struct hashtable lines;
    uint64_t after; /* it has the case rows up to this number */
};
MODULE_STATE(agenda);
void agenda_free(struct engine *engine);

/* Brings it up to date, and returns its lines, in no order. Null: out of memory. */
const struct hashtable *agenda_lines(struct engine *engine);
void agenda_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
