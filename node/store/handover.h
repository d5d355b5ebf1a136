/* handover: what a process has derived in memory, left at an orderly stop for the next opening of the store. It is one sealed file
   beside the database. Without it everything is derived again, so nothing here reports an error.

   It is valid for the store exactly as it was closed, and for one opening: every opening takes the file away, whether it uses it or
   not. So it never exists while objects are erased, and `rebuild` drops it. The store's own part is the table of new index terms.

   The parts are images of memory, read back in the order of writing. A caller begins with something that tells its own program from
   others, and uses a part only once all of it has been read.

   node/engine/engine_handover.c writes and reads it. What depends on the pages alone is stored beside them instead, and erased with
   them: node/engine/holdings/blocking/claims.h, ledger/text_index.h, objects/roll.h. */
#ifndef NODE_HANDOVER_H
#define NODE_HANDOVER_H

#include "node/store/store.h"

#define HANDOVER_FILE "handover"

struct handover;

/* Is the store large enough for it? */
bool store_handover_pays(const struct store *store);
/* Begins the file, which store_close completes. Null: a read or write has failed since the opening, so that memory may lack
   something; or there is no room. A page that is changed afterwards voids the file. */
struct handover *store_handover_begin(struct store *store);
void handover_put(struct handover *handover, const void *data, size_t size);

/* What the last closing left; null: nothing that is valid. */
struct handover *store_handover_taken(struct store *store);
/* False: the file is damaged or at its end, and so are all later calls. */
bool handover_get(struct handover *handover, void *out, size_t size) MUST_USE;
/* The same, into new memory that the caller frees. Null also for want of memory; a count of 0 is no failure. */
void *handover_get_array(struct handover *handover, size_t count, size_t size) MUST_USE;
/* Gives back the disk space of what was taken, or voids what was begun. */
void store_handover_drop(struct store *store);

#endif
