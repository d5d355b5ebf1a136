/* matters: much that goes wrong in a mesh is silent, so the node lists what needs a person. Say B asks A for a permission. The
   module that stores the request reports a matter as long as it is unanswered; nobody has to close it.

   This file: collects the matters that wait for a person from all modules. It filters them by the reader's permissions, sorts
   the most urgent first, and adds their acknowledgements. Nothing is kept between requests: a pass over the modules' own state
   takes time in proportion to their matters, and memory for the requested number of rows. */
#ifndef NODE_MATTERS_H
#define NODE_MATTERS_H

#include "crypto/units.h"
#include "node/engine/serving/matters/acknowledgements.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/state.h"

#define MATTERS_DUE_MS   DAY_MS /* a matter is shown as "due" from this long before its deadline */
#define MATTERS_ROWS_MAX 500    /* most matters in one answer */

struct client;
struct engine;
struct frame;

/* Classes of matters, in the order in which they are shown. */
enum matter_rank { MATTER_RANK_URGENT = 1, MATTER_RANK_DUE, MATTER_RANK_DATED, MATTER_RANK_OPEN, MATTER_RANK_ACKNOWLEDGED };

struct matter_row {
    struct matter matter;
    /* sort key: the rank, then the deadline or the time since which the matter is open; ties are broken by id */
    uint64_t place;
    bool due;                            /* the matter's deadline is near or past */
    struct acknowledgement acknowledged; /* who acknowledged the matter, and when; at_ms 0: nobody has */
};

struct matters_question {
    const struct principal *principal;
    enum matter_kind kind; /* list only matters of this kind; MATTER_NONE: all kinds */
    const char *id;        /* list only the matter with this id; null: all */
    /* for paging: the sort key of the last matter already listed; only matters that sort after this key, with `after_id` breaking
       ties, are listed */
    uint64_t after_place;
    const char *after_id;
    size_t limit;
};

/* A list of open matters, with counts. The counts cover all matters that the principal may see; the rows are the first matters of
   the requested kind. Zero-initialise. */
struct matters {
    struct matter_row *rows;
    size_t count;
    uint64_t open, urgent, due, acknowledged; /* counts of matters; acknowledged ones count as open, but not as urgent or due */
    uint64_t kinds[MATTER_KIND_END];          /* for each kind, the number of matters that nobody has acknowledged */
    bool more;                                /* there are more matters than fit into the returned rows */
};

enum err matters_collect(struct engine *engine, const struct matters_question *question, struct matters *out);
void matters_free(struct matters *matters);

/* Returns a digest of the matter's facts, which is stored with an acknowledgement; never 0. The digest changes if the matter
   becomes urgent or its deadline or partner changes; the matter then needs a new acknowledgement, although its id is the same. */
uint64_t matter_seen(const struct matter *matter);
/* Has somebody acknowledged the matter as it is now, here or at another node of the agency? */
bool matter_acknowledged(const struct engine *engine, const struct acknowledgements *here, const struct matter *matter,
                         struct acknowledgement *out);
/* Does the matter have the same id at all nodes of the agency? */
bool matter_id_is_common(const struct matter *matter);
/* Computes the key under which the agency's nodes share acknowledgements of this matter; the key is equal at nodes where the matter
   has the same wording. False: the matter must be acknowledged at this node itself. That is so for alarms about trust, which
   another node of the agency may have caused. */
bool matter_common(char out[static MATTER_ID_BYTES], const struct matter *matter);

/* State of the periodic job (matters_ask.c) that deletes old acknowledgements of closed matters, so that a later matter with the
   same id does not appear acknowledged. */
struct forgetting {
    uint64_t due_ms; /* monotonic time at which old acknowledgements are next deleted; 0: not scheduled yet */
};
MODULE_STATE(forgetting);
void matters_forget(struct engine *engine);

#endif
