/* catch_up: keeps a catalogue current, in turns. It reads the store like any other consumer, from a position among the objects and
   one among the withdrawals, so storing an object costs nothing more, and work that a crash interrupts is simply done again.

   A new object is compared. Rows are compared again when their object, its first version or their report is withdrawn or gets a
   new version, when another object may have changed their verdict, and when a time of theirs has come. All objects are compared
   again after a change of the policy, the never-block lists or the quarantine, and once a day for what depends on time alone, such
   as a filter on the score. */
#ifndef NODE_MISP_CATCH_UP_H
#define NODE_MISP_CATCH_UP_H

#include "node/engine/misp/catalogue.h"

enum catch_up {
    CATCH_UP_CURRENT,
    CATCH_UP_MORE, /* call again in the next round */
    /* Call again in a moment. Each change that a reader has seen uses up a second, and timestamps must stay near the clock. */
    CATCH_UP_WAIT
};

/* Does one turn of work. The catalogue counts as current once it has the objects before the cursor `until`. After an error
   (ERR_MEMORY, ERR_CORRUPT, ERR_IO) the catalogue is no longer in memory. */
enum err catch_up(struct engine *engine, struct misp_catalogue *catalogue, uint64_t until, enum catch_up *state) MUST_USE;

/* True if the catalogue has all objects and withdrawals so far. While all objects are compared again, it is complete in this
   sense but not current: a row's to_ids may be outdated, and an object that a wider policy now permits may be missing. */
bool catch_up_complete(const struct engine *engine, struct misp_catalogue *catalogue);

/* The module's job: keeps current the catalogues that tokens use, so that a request finds little to do. */
void catch_up_work(struct engine *engine);

#endif
