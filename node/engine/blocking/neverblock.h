/* neverblock: the engine's never-block list. Only the engine decides whether a value may appear in a file that blocks
   (POLICY_BLOCKING). For such exports, verdicts.h removes listed observables from the item before it leaves the engine.

   The lists come from DIR/never-block.made (collect.h). The file is checked before each export begins and once a second, and is
   read again if it has changed. The addresses of linked partners come from the links (partners.h).

   Consumers that keep the objects they received (hooks, feeds) are reset when the verdict on a stored value changes(see
   node/engine/recall/visibility.h). DIR/never-block.told is the list that was in force when they received their objects. */
#ifndef NODE_NEVERBLOCK_H
#define NODE_NEVERBLOCK_H

#include "gossip/policy/policy.h"
#include "node/neverblock/lists.h"
#include "node/neverblock/partners.h"
#include "node/neverblock/stops.h"
#include "node/engine/runtime/state.h"

#define NEVERBLOCK_TOLD      "never-block.told"
#define NEVERBLOCK_LINKS_MAX 128

struct engine;
struct matter_visitor;

struct neverblock {
    struct lists *lists; /* the never-block lists in force; null until neverblock_load */
    /* fingerprint (time, inode, size) of the file that the lists came from; 0: no file, the shipped lists are in use */
    uint64_t stamp;
    struct buf skipped; /* the first fault that the start skipped when it made the lists; empty: none */
    struct partners partners;
    struct {
        uint32_t link; /* id of the open link that has this address; 0: the slot is free */
        char address[96];
    } links[NEVERBLOCK_LINKS_MAX];
    bool opened; /* the saved partner addresses and the previous lists have been loaded */
    /* hooks and feeds that block must fetch all objects again, because the verdict on a stored value changed */
    bool anew;
    bool untold;              /* the lists have changed since they were last saved to DIR/never-block.told */
    uint64_t due_ms, kept_ms; /* next check of the lists (monotonic); last save of the partners' addresses (wall clock) */
};
MODULE_STATE(neverblock);

/* Looks the observable up in the never-block lists: stopped (never exported for blocking), flagged (a person should review it) or
   free. The verdict also names the list. */
struct lists_verdict neverblock_judge(const struct engine *engine, struct observable value);
/* Like neverblock_judge, for people: also reports public suffixes, which the formats omit on their own. */
struct lists_verdict neverblock_explain(const struct engine *engine, struct observable value);

/* For `comity why`: appends a map {name: "stopped", value: "VALUE by LIST"} for each value of the item that the never-block list
   keeps out of the output `exit`, and returns the number of maps. If no value is left, the verdict reports that. */
uint32_t neverblock_why(const struct engine *engine, enum policy_exit exit, const struct item *item, struct buf *out,
                        struct verdict *verdict);

enum err neverblock_load(struct engine *engine) MUST_USE; /* call before the process enters its sandbox */
void neverblock_free(struct engine *engine);
void neverblock_fresh(struct engine *engine); /* brings the lists up to date; call before an export begins */
void neverblock_pump(struct engine *engine);  /* called periodically */
/* Records that a link to this address came up, or that the link closed (address null). */
void neverblock_link(struct engine *engine, uint32_t link, struct bytes address);

/* A matter while the lists in force lack something that the operator asked for. */
void neverblock_matters(struct engine *engine, const struct matter_visitor *visitor);

/* For ASK_STATUS: an array of {action: "refuse" or "flag", date, entries, name}. */
void neverblock_status(const struct engine *engine, struct buf *out);

#endif
