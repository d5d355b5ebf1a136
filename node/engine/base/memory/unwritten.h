/* unwritten: changes to keys of the store's meta that can be read back before they are on disk. Zero-initialise. */
#ifndef NODE_UNWRITTEN_H
#define NODE_UNWRITTEN_H

#include "node/store/store.h"

struct unwritten_row;

struct unwritten {
    struct unwritten_row *root; /* a treap, ordered by key */
    bool changed;               /* some row has changed since unwritten_write */
    uint64_t writes;            /* calls of unwritten_write */
};

void unwritten_free(struct unwritten *unwritten);
/* Sets a key, or deletes it if `value` is null. A batch, if one is given, gets the change too. False: out of memory. */
bool unwritten_set(struct unwritten *unwritten, struct store_batch *batch, const char *key, const struct bytes *value) MUST_USE;
/* Like store_meta and store_meta_from, with the changes. `visit` may set keys. */
enum err unwritten_get(const struct unwritten *unwritten, struct store *store, const char *key, struct buf *out);
enum err unwritten_from(const struct unwritten *unwritten, struct store *store, const char *prefix, const char *from,
                        store_visit_meta *visit, void *context);
/* Puts the last state of all changed keys into the batch. So it does not matter in which order the batches of unwritten_set were
   committed, or whether they were. When this one is durable, call unwritten_stored with `writes` as this call left it. */
void unwritten_write(struct unwritten *unwritten, struct store_batch *batch);
void unwritten_stored(struct unwritten *unwritten, uint64_t write);

#endif
