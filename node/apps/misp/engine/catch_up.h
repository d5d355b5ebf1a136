/* catch_up: keeps a MISP catalogue (the record of the events and attributes offered to a reader) up to date, in bounded steps. It
   reads the store like any other consumer, from a position among the objects and one among the withdrawals. So storing an object
   costs nothing more, and work that a crash interrupts is simply done again. Each new object is compared with the catalogue. An
   attribute is compared with its object again when that object, its first version or its STIX report is withdrawn or gets a new
   version, when another object may have changed the attribute's verdict, and when a time is reached at which the attribute may
   change. All objects are compared again after a change of the policy, the never-block lists or the quarantine. That is also done
   once a day if time alone may change what the reader sees (offer_timed). */
#ifndef NODE_MISP_CATCH_UP_H
#define NODE_MISP_CATCH_UP_H

#include "node/apps/misp/engine/catalogue.h"

enum catch_up {
    CATCH_UP_CURRENT,
    CATCH_UP_MORE, /* the catalogue is not up to date yet: call catch_up again in the next round of the engine's loop */
    /* Call again in a moment. Each change that a reader has seen uses up a second, and timestamps must stay near the clock. */
    CATCH_UP_WAIT
};

/* Does one bounded step of updating the MISP catalogue from the stored objects. The catalogue is up to date once it includes all
   objects before the cursor `until`. After an error (ERR_MEMORY, ERR_CORRUPT, ERR_IO) the catalogue is no longer in memory. */
enum err catch_up(struct engine *engine, struct misp_catalogue *catalogue, uint64_t until, enum catch_up *state);

/* True if the catalogue has all objects and withdrawals so far. While all objects are compared again, it is complete in this
   sense but not current: a row's to_ids may be outdated, and an object that a wider policy now permits may be missing. */
bool catch_up_complete(const struct engine *engine, struct misp_catalogue *catalogue);

#define CATCH_UP_OBJECTS_MAX 2048
/* Is the catalogue more than a step behind the store? */
bool catch_up_far(const struct engine *engine, const struct misp_catalogue *catalogue);
/* Is it still being made for the first time, or catching up with more than half of the store? */
bool catch_up_first(const struct misp_catalogue *catalogue);
/* Enters only these objects, ahead of their turn, so that a look-up of a value need not wait for the rest. Errors as above. */
enum err catch_up_objects(struct engine *engine, struct misp_catalogue *catalogue, const uint64_t *cursors, size_t count);

/* Background job: keeps up to date the MISP catalogues that tokens use, so that a request for the feed seldom has to wait for an
   update. */
void catch_up_work(struct engine *engine);

#endif
