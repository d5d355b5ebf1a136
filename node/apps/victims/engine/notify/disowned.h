/* disowned: the hosts of which a member has told a sender "not ours". The sender holds them back from that member, and the member's
   node repeats the answer if one comes again. Marks end with their notification, so both keep a keyed hash for DISOWNED_MS.

   Each node derives these rows from the marks (finding_indexer.c). A value has the time at which it is dropped (notified.h), the
   time of the mark, and its state: a later mark that takes "not ours" back stays too, so that an earlier one cannot return. */
#ifndef NODE_DISOWNED_H
#define NODE_DISOWNED_H

#include "node/base/hashtable.h"
#include "node/formats/affected/host_state.h"

#define DISOWNED_MS (90 * DAY_MS)

struct engine;
struct store_batch;

/* `host`: its term (finding_terms.h). */
uint64_t disowned_key(const struct engine *engine, const uint8_t *sender, const uint8_t *member, uint64_t host);
/* ERR_EXISTS: this agency must not send the row to the member. */
enum err disowned_lacks(struct engine *engine, const uint8_t *member, const struct finding *row);

/* The changes of one batch. Zero-initialise. */
struct disowning {
    struct hashtable changed;
};
/* The last word on the host; zero if there is none. */
enum err disowning_get(const struct disowning *disowning, struct engine *engine, uint64_t key, struct row_mark *out);
enum err disowning_note(struct disowning *disowning, struct engine *engine, uint64_t key, struct row_mark mark);
/* Writes and frees them. */
void disowning_end(struct disowning *disowning, struct store_batch *batch);

#endif
