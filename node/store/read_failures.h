/* read_failures: the store counts the reads of pages, index, entries and meta that failed, as a stream remembers its error. So who
   calls code that only answers yes or no can still tell "none" from "unknown":

       const struct read_mark mark = store_read_mark(store);
       const bool replaced = versions_superseded(engine, &view);
       if (store_read_since(store, mark) != OK) ...          `replaced` is not known: do not act on it, and do not cache it

   What is derived from pages and made again when it cannot be read (summaries, the index of texts) does not count. */
#ifndef NODE_READ_FAILURES_H
#define NODE_READ_FAILURES_H

#include "crypto/err.h"

#include <stdint.h>

struct store;

struct read_mark {
    uint64_t failures;
};

struct read_mark store_read_mark(const struct store *store);
/* OK if every read since the mark succeeded or found that nothing is stored. Otherwise ERR_CORRUPT, ERR_IO or ERR_MEMORY. */
enum err store_read_since(const struct store *store, struct read_mark mark);
/* The caller has made up for the failures since its mark, so that its own callers need not hear of them. */
void store_read_excuse(struct store *store, struct read_mark mark);
/* Counts the result of a read if it is a failure, and returns it. OK and ERR_NOT_FOUND are none. */
enum err store_read_note(struct store *store, enum err result);

#endif
