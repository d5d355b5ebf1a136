/* text_index_make: the background job that indexes each stretch of the store (ledger/text_index.h), and again after an erasure has
   taken its index away. The same reading gives the stretch's roll (objects/roll.h). It rests while objects arrive in bulk. */
#ifndef NODE_TEXT_INDEX_MAKE_H
#define NODE_TEXT_INDEX_MAKE_H

#include "node/engine/base/ledger/text_index.h"

void text_indexer_work(struct engine *engine);
void text_indexer_free(struct engine *engine);

#endif
