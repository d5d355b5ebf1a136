/* guest_fetched: which items each guest has fetched from this node, and of which it has fetched the deletion. A guest confirms
   nothing, so this is all that is known of it. An item may stand in several attributes, so each has a count.

   A row is about one block and one guest. It has no id or value, and outlasts the objects and the guest. */
#ifndef NODE_GUEST_FETCHED_H
#define NODE_GUEST_FETCHED_H

#include "node/base/hashtable.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/base/runtime/guest_rows.h"

struct guest_fetched {
    char name[GUEST_NAME_BYTES_MAX + 1];
    uint64_t deleted_ms; /* when it last fetched a deletion */
    struct bytes counts; /* 2 bytes for each item: 0 if it never fetched it, otherwise 1 + the attributes that it still has */
};
SCHEMA_FOR(guest_fetched);

/* From the best to the worst. */
enum guest_hold { GUEST_NEVER_FETCHED, GUEST_FETCHED_DELETION, GUEST_HOLDS };
/* The worst among the items of `map`, which has a bit for each, lowest first. */
enum guest_hold guest_hold_of(const struct guest_fetched *fetched, struct bytes map);

/* Visits the guests that have fetched items which were first published in this block. */
typedef void guest_fetched_visit(void *context, const uint8_t *mark, const struct guest_fetched *fetched);
enum err guest_fetched_each(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                            guest_fetched_visit *visit, void *context);
/* Can this node know all that the guest has fetched of that block? Not if another node serves it, or did when the block was
   made. */
bool guest_fetched_known(struct engine *engine, const struct guest_row *guest, const uint8_t node_id[static NODE_ID_BYTES],
                         uint64_t seq);
/* "yes", "no" or "unknown", of the item at this cursor. */
const char *guest_fetched_word(struct engine *engine, const struct guest_row *guest, uint64_t cursor);
/* Sets, for each of guest_rows, the number of objects that it has. */
enum err guest_fetched_counts(const struct engine *engine, uint64_t *out);

/* --- changing the counts --- */

/* Zero-initialise. */
struct guest_tally {
    struct hashtable blocks;
    enum err err; /* the first */
};
/* A number, never 0, for the first place of the item at this cursor. 0: the item is gone, or cannot be read. */
uint64_t guest_item_of(struct engine *engine, uint64_t cursor);
/* The guest gets one more attribute of the item, or the deletion of one. */
void guest_tally_add(struct engine *engine, struct guest_tally *tally, const uint8_t *guest, uint64_t item, bool deletion);
/* Empties the tally; a null batch drops it. */
enum err guest_tally_write(const struct engine *engine, struct store_batch *batch, const uint8_t *guest, struct guest_tally *tally);

#endif
