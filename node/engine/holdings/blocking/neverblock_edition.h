/* neverblock_edition: takes an edition of a fetched never-block list. Whoever serves that list could lift every block, so an
   edition waits for a person if it would lift more than NEVERBLOCK_LIFTS_MAX blocks, or protect a large further part of the
   internet. So does one that has lost most of its entries. A fetched list only protects: it has no exceptions and no patterns. */
#ifndef NODE_NEVERBLOCK_EDITION_H
#define NODE_NEVERBLOCK_EDITION_H

#include "node/base/hashtable.h"
#include "node/control/requests_fetcher.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/base/runtime/state.h"
#include "node/neverblock/lists.h"

#define NEVERBLOCK_LIFTS_MAX 20

struct neverblock_edition {
    struct lists *offered;   /* the edition being judged; null: there is none */
    bool certain;            /* a person has accepted it */
    uint64_t at;             /* the indicators after this cursor are yet to be weighed */
    struct hashtable lifted; /* the blocked values that it protects */
    bool failed;             /* memory ran out for those */
    struct claims claims;
};
MODULE_STATE(neverblock_edition);

/* Begins with the edition that the fetch process has left in COLLECT_OFFERED. False, with `error`: it cannot be read. */
bool neverblock_edition_begin(struct engine *engine, const char *name, bool certain, char error[static FETCHER_ERROR_BYTES]);
/* Goes on judging it. True: it is in force now, or else `error` says why not. */
bool neverblock_edition_turn(struct engine *engine, char error[static FETCHER_ERROR_BYTES]);
void neverblock_edition_drop(struct engine *engine);

/* The fetched list of this name protects no longer. */
enum err neverblock_fetched_remove(struct engine *engine, const char *name);

#endif
