/* text_index_make: the background job that indexes each complete stretch of the store (ledger/text_index.h), and again after an
   erasure has taken its index away. The same reading gives the stretch's roll (objects/roll.h). It rests while objects arrive
   in bulk. */
#ifndef NODE_TEXT_INDEX_MAKE_H
#define NODE_TEXT_INDEX_MAKE_H

#include "node/engine/runtime/state.h"

#include <stdint.h>

struct text_indexer {
    /* the stretch (range of cursors) to index next; earlier ones have an index, or cannot be read */
    uint64_t stretch;
    uint64_t due_ms;                /* no work before this monotonic time */
    uint64_t seen_cursor;           /* the store's end at the last look */
    struct text_index_draft *draft; /* the index that is being built for the range of cursors `stretch`; null: not begun */
};
MODULE_STATE(text_indexer);

void text_indexer_work(struct engine *engine);
void text_indexer_free(struct engine *engine);

#endif
