/* table_journal: a load replaces the table whole or not at all, but to make 19,000 shared settings, each with its origin and its
   row in the ledger, would hold up all other clients. So the load stores its changes in pieces, in one batch, and is in force from
   then on: the table is the shared settings with the journal laid over them. Each round carries out one piece. */
#ifndef NODE_TABLE_JOURNAL_H
#define NODE_TABLE_JOURNAL_H

#include "node/engine/base/runtime/principal.h"
#include "node/engine/base/runtime/records.h"

struct engine;

struct constituents_journal {
    struct records pieces; /* each has who has loaded it, and then ids and encoded rows in turn; an empty row removes */
};

/* Set the first three, and zero the rest. The journal must be empty. */
struct journal_draft {
    struct engine *engine;
    struct store_batch *batch;
    char by[PRINCIPAL_TEXT_BYTES];
    struct buf piece;
    size_t count;
    enum err err;
};
void journal_draft_add(struct journal_draft *draft, uint64_t id, struct bytes text);
/* Commits the batch, in which the first piece is carried out already. After an error, the node stops. */
enum err journal_draft_commit(struct journal_draft *draft);

typedef void journal_visit(void *context, uint64_t id, struct bytes text);
void journal_each(const struct engine *engine, journal_visit *visit, void *context);
bool journal_is_empty(const struct engine *engine);
void journal_work(struct engine *engine);
/* Carries out all that is left. Call it before any other change of a constituent. */
void journal_drain(struct engine *engine);

#endif
