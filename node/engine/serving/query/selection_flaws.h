/* selection_flaws: holds filters against what this node knows (node/formats/filter/filter_flaw.h).

   A new filter with a flaw is refused. One that is kept must go on, or a firewall's list would stop because a partner was removed:
   the filters of subscriptions and hooks, and those that tools send with each poll. They get a matter. */
#ifndef NODE_SELECTION_FLAWS_H
#define NODE_SELECTION_FLAWS_H

#include "node/control/filter_refusal.h"
#include "node/engine/base/runtime/principal.h"
#include "node/engine/base/runtime/state.h"

#define FLAWS_POLLED_MAX 16

struct client;
struct matter_visitor;

struct selection_flaws {
    struct polled_flaw {
        char who[FIELDS_NAME_BYTES_MAX + 1], value[80];
        const char *field;
        bool token;
        uint64_t until_ms; /* monotonic: it is forgotten unless the tool asks so again */
    } polled[FLAWS_POLLED_MAX];
};
MODULE_STATE(selection_flaws);

/* Refuses the filter of a person or of the API if it has a flaw, and notes that of a tool. `exit`: what it selects for. */
enum err selection_flaws_check(struct engine *engine, struct client *client, const struct filter *filter, enum policy_exit exit);
void selection_flaws_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
