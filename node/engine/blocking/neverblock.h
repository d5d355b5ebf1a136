/* neverblock: the engine's never-block list. The engine is the one place that decides whether a value may stand in a file that blocks
   (POLICY_BLOCKING): there the observables that are stopped leave the item before the item leaves the engine.

   The lists come from DIR/never-block.made (collect.h), which is read again when it changed: before each export that begins, and once a second.
   The addresses of linked partners come from the links (partners.h).

   Consumers that keep what they were told (hooks, feeds) begin anew when a value that is held is judged otherwise than before: a fence of
   node/engine/recall/visibility.h's kind. DIR/never-block.told is the list under which they were told. */
#ifndef NODE_NEVERBLOCK_H
#define NODE_NEVERBLOCK_H

#include "gossip/policy.h"
#include "node/neverblock/lists.h"
#include "node/neverblock/partners.h"
#include "node/neverblock/stops.h"
#include "node/engine/runtime/state.h"

#define NEVERBLOCK_TOLD      "never-block.told"
#define NEVERBLOCK_LINKS_MAX 128

struct engine;

struct neverblock {
    struct lists *lists; /* null until neverblock_load */
    uint64_t stamp;      /* of the file that they came from; 0: of none, they are the shipped ones */
    struct partners partners;
    struct {
        uint32_t link; /* 0: free */
        char address[96];
    } links[NEVERBLOCK_LINKS_MAX];
    bool opened;              /* what the store keeps was read */
    bool anew;                /* consumers are to begin anew */
    bool untold;              /* DIR/never-block.told is not this list */
    uint64_t due_ms, kept_ms; /* monotonic; wall clock */
    struct buf encoded;
};
MODULE_STATE(neverblock);

/* Is this observable stopped, flagged or free, and by which list? A flagged value may be exported; it is for a person to look at. */
struct lists_verdict neverblock_judge(const struct engine *engine, struct observable value);
/* The same for people: also of public suffixes, which formats leave out by themselves. */
struct lists_verdict neverblock_explain(const struct engine *engine, struct observable value);

/* An item as it leaves by an exit: `encoded` itself, or without the observables that are stopped. Valid until the next call. `stops` may be null. */
struct bytes neverblock_item(struct engine *engine, enum policy_exit exit, const struct item *item, struct bytes encoded,
                             struct stops *stops);
/* For `comity why`: appends a map {name: "stopped", value: "VALUE by LIST"} for each value of the item that files of this exit will not hold, and
   returns how many. When no value is left, the verdict says so. */
uint32_t neverblock_why(const struct engine *engine, enum policy_exit exit, const struct item *item, struct buf *out,
                        struct verdict *verdict);

enum err neverblock_load(struct engine *engine) MUST_USE; /* before the sandbox closes */
void neverblock_free(struct engine *engine);
void neverblock_fresh(struct engine *engine); /* before an export begins: what is true at this moment */
void neverblock_pump(struct engine *engine);  /* from time to time */
/* A link came up, to this address; or went (null). */
void neverblock_link(struct engine *engine, uint32_t link, struct bytes address);

/* For ASK_STATUS: an array of {action: "refuse" or "flag", date, entries, name}. */
void neverblock_status(const struct engine *engine, struct buf *out);

#endif
