/* origins: who widened access. A grant is a token, a live client, a console user, a pinned partner, the lifted label limit of an
   introduced partner, or the policy file. Each node writes a ledger row for every change of a grant, and keeps a row here for every
   change that widened one, until the grant is removed.

   The node of a change is the signer of the log entry that brought it, never a field. The node that makes a change also sends it in
   a statement that names the principal. A change that arrives without this statement (from an earlier release, or passed on by
   another node) is attributed to the node that sent it, until the maker's statement arrives. gossip/AGENCY.md 4 */
#ifndef NODE_ORIGINS_H
#define NODE_ORIGINS_H

#include "node/access/access_files.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/principal.h"

#define ORIGIN_TYPE       "comity-change"
#define ORIGINS_MAX       65536
#define ORIGIN_NAME_BYTES 80

/* Views are borrowed. */
struct grant_change {
    uint64_t kind;    /* enum access_file */
    struct bytes key; /* of the shared line; of a partner: its agency id */
    uint64_t generation;
    struct bytes before, after; /* the line, pin_state, or the policy file; empty: there is none */
};
SCHEMA_FOR(grant_change);

struct origin {
    uint8_t node_id[NODE_ID_BYTES];
    char by[PRINCIPAL_TEXT_BYTES]; /* the principal, as that node names it; empty: unknown */
    bool maker;                    /* the node said that it made the change; otherwise it may only have passed it on */
};
SCHEMA_FOR(origin);

struct origin_row {
    struct grant_change change;
    struct origin origin;
    uint64_t at_ms;
    bool reviewed; /* the node was stolen, and this change has been taken back */
};
SCHEMA_FOR(origin_row);

struct origins {
    struct records rows;
    char asked_by[ACCESS_PLAIN_END][PRINCIPAL_TEXT_BYTES]; /* for each kind: who made the changes that are not recorded yet */
    bool changed;                                          /* suspensions.c has to look at the rows again */
};
MODULE_STATE(origins);

enum err origins_load(struct engine *engine) MUST_USE;
void origins_free(struct engine *engine);
bool origin_at(const struct engine *engine, size_t index, struct origin_row *out);
/* The next row of this grant from `at` on; SIZE_MAX: there is none. */
size_t origin_next(const struct engine *engine, size_t at, uint64_t kind, struct bytes key, struct origin_row *out);

/* Is a change of this kind recorded? */
bool origin_kind_recorded(uint64_t kind);
const char *origin_kind_name(uint64_t kind);
/* The name of the token, client, user or partner. */
void origin_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, uint64_t kind, struct bytes key);
/* Appends the state `now` of a grant without what this change added. */
void origin_take_back(struct buf *out, const struct grant_change *change, struct bytes now);

/* Names the principal of the changes of this kind that this node records next; origins_asked_end forgets it again. */
void origins_asked(struct engine *engine, uint64_t kind, const char *by);
void origins_asked_by(struct engine *engine, uint64_t kind, const struct client *client);
void origins_asked_end(struct engine *engine, uint64_t kind);
struct origin origin_here(const struct engine *engine, uint64_t kind);

/* Records a change. With a null origin, the grant is from before origins were recorded. ERR_FULL, ERR_MEMORY. */
enum err origin_note(struct engine *engine, struct store_batch *batch, const struct grant_change *change,
                     const struct origin *origin) MUST_USE;
/* Corrects the origin of a change that another node had passed on. `change->before` is ignored. */
enum err origin_correct(struct engine *engine, struct store_batch *batch, const struct grant_change *change,
                        const struct origin *origin) MUST_USE;
/* Sends the other nodes a common record (common_records.h) that this node changed, with the principal. */
enum err origin_say(struct engine *engine, struct store_batch *batch, unsigned kind, const struct schema *schema, const void *row,
                    const char *by) MUST_USE;
statement_handler origin_hear;
/* For a new node of this agency: repeats the statements about this node's changes that are still in force. */
enum err origins_repeat(struct engine *engine, struct store_batch *batch) MUST_USE;
/* Adds a row that `comity node add` copied from another node's store. */
enum err origin_copy(struct engine *engine, struct store_batch *batch, struct bytes value) MUST_USE;

#endif
