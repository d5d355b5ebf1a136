/* neverblock: the engine's never-block list. Only the engine decides whether a value may appear in a file that blocks
   (POLICY_BLOCKING). For such exports, verdicts.h removes listed observables from the item before it leaves the engine.

   The lists come from DIR/never-block.made (collect.h), the agency's other nodes (node/engine/sharing/siblings/shared_neverblock.h)
   and fetches (neverblock_edition.h). Their files are checked before each export begins and once a second. The addresses of linked
   partners come from the links (partners.h).

   Consumers that keep the objects they received (hooks, feeds) are reset when the verdict on a stored value changes(see
   node/engine/holdings/recall/withdrawals/visibility.h). DIR/never-block.told is the list that was in force when they received
   their objects. */
#ifndef NODE_NEVERBLOCK_H
#define NODE_NEVERBLOCK_H

#include "gossip/policy/policy.h"
#include "node/neverblock/lists.h"
#include "node/neverblock/partners.h"
#include "node/neverblock/stops.h"
#include "node/engine/base/runtime/state.h"
#include "gossip/records/limits.h"

#define NEVERBLOCK_TOLD      "never-block.told"
#define NEVERBLOCK_LINKS_MAX LIMIT_LINKS

struct engine;
struct matter_visitor;

struct neverblock {
    struct lists *lists; /* the never-block lists in force; null until neverblock_load */
    /* fingerprint (time, inode, size) of the files that the lists came from; 0: no file, the shipped lists are in use */
    uint64_t stamp;
    bool made;          /* DIR/never-block.made was among them */
    struct buf skipped; /* the first fault that the start skipped when it made the lists; empty: none */
    struct partners partners;
    struct {
        uint32_t link; /* id of the open link that has this address; 0: the slot is free */
        char address[96];
    } links[NEVERBLOCK_LINKS_MAX];
    bool opened; /* the partners' addresses and the previous never-block lists have been loaded from disk */
    /* hooks and feeds that block must fetch all objects again, because the verdict on a stored value changed */
    bool anew;
    /* the never-block lists have changed since they were last saved to DIR/never-block.told; that file keeps the lists on which the
       consumers' current exports are based */
    bool untold;
    /* due_ms: monotonic time of the next check of the never-block lists. kept_ms: wall time at which the partners' addresses, which
       must never be blocked, were last saved */
    uint64_t due_ms, kept_ms;
};
MODULE_STATE(neverblock);

/* Looks the observable up in the never-block lists: stopped (never exported for blocking), flagged (a person should review it) or
   free. The verdict also names the list. */
struct lists_verdict neverblock_judge(const struct engine *engine, struct observable value);
/* Looks the value up in the never-block lists like neverblock_judge, for explanations to people. Also reports public suffixes (such
   as co.uk), which the export formats omit by themselves. */
struct lists_verdict neverblock_explain(const struct engine *engine, struct observable value);

/* For `comity why`: appends a map {name: "stopped", value: "VALUE by LIST"} for each value of the item that the never-block list
   keeps out of the output `exit`, and returns the number of maps. If the list stops all of the item's values, `verdict` is changed
   to a refusal. */
uint32_t neverblock_why(const struct engine *engine, enum policy_exit exit, const struct item *item, struct buf *out,
                        struct verdict *verdict);

/* loads the never-block lists; call before the process enters its sandbox */
enum err neverblock_load(struct engine *engine);
/* Reads lists in their compact form from a file in the node's directory. After an error *out is null. */
enum err neverblock_file_read(struct lists **out, const struct engine *engine, const char *name);
void neverblock_free(struct engine *engine);
/* reloads the never-block lists if their file has changed; call before an export begins */
void neverblock_fresh(struct engine *engine);
void neverblock_pump(struct engine *engine); /* periodic job that keeps the never-block lists up to date */
/* Records that a link to a partner at this address came up, so that the address is never blocked; a null address records that the
   link closed. */
void neverblock_link(struct engine *engine, uint32_t link, struct bytes address);

/* A matter while the lists in force lack something that the operator asked for. */
void neverblock_matters(struct engine *engine, const struct matter_visitor *visitor);

/* Writes the never-block lists in force for the status reply (ASK_STATUS), as an array of {action: "refuse" or "flag", date,
   entries, name, old}. Only the list of shared front ends can be old. */
void neverblock_status(const struct engine *engine, struct buf *out);

#endif
