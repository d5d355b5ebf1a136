/* origins: who widened access. A grant is a token, a pinned partner, the policy file, a case's lowered label, or whatever else
   has a row in grant_kinds.c. Each node writes a ledger row for every change of a grant, and keeps a row here for every change that
   widened one, as long as a theft could make it take that change back. A change is *spent* once the grant has lost all that the
   change added, as when a constituent gets another contact. Its row goes then, so the table grows with the rights in force and not
   with their history. It has no limit of its own: a change of access is never refused for the sake of its record.

   The node of a change is the signer of the log entry that brought it, never a field. The node that makes a change also sends it in
   a statement that names the principal. A change that arrives without this statement (from an earlier release, or passed on by
   another node) is attributed to the node that sent it, until the maker's statement arrives. gossip/AGENCY.md 4

   suspensions.h takes grants back after a theft; decisions.h does both for other decisions, by theft_rules.h. policy/policy_gain.h
   says which policy is wider, and node/identity/trust_admission.h checks every pin. */
#ifndef NODE_ORIGINS_H
#define NODE_ORIGINS_H

#include "node/access/access_files.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/records_index.h"
#include "node/engine/base/runtime/request.h"

#define ORIGIN_TYPE       "comity-change"
#define ORIGIN_NAME_BYTES 80

/* One change of an access grant. The byte fields point to memory that the struct does not own. */
struct grant_change {
    uint64_t kind;    /* the kind of access that was granted, such as a token or a console user: an enum access_file */
    struct bytes key; /* identifies the grant: the key of its line in an access file, or a partner's agency id */
    uint64_t generation;
    /* the grant's old and new state: its line in an access file, whether the partner is pinned (pin_state), or the policy file;
       empty: the grant does not exist */
    struct bytes before, after;
};
SCHEMA_FOR(grant_change);

struct origin {
    uint8_t node_id[NODE_ID_BYTES];
    char by[PRINCIPAL_TEXT_BYTES]; /* the user or token that made the change, as named by the node `node_id`; empty: unknown */
    /* true: the node `node_id` stated that it made this change of access itself; false: it may only have passed on another node's
       change */
    bool maker;
};
SCHEMA_FOR(origin);

struct origin_row {
    struct grant_change change;
    struct origin origin;
    uint64_t at_ms;
    bool reviewed;  /* the node that made this change was stolen, and the change has been reverted */
    bool inherited; /* the change was made elsewhere, by a user who owes rights to the node of `origin` (descent.h) */
};
SCHEMA_FOR(origin_row);

struct origins {
    struct records rows;
    /* for each kind of grant: who made the local changes that are not recorded yet */
    char asked_by[ACCESS_PLAIN_END][PRINCIPAL_TEXT_BYTES];
    /* for each kind: the request that made these changes, if it does not declare that it widens */
    const struct request *narrowing[ACCESS_PLAIN_END];
    /* the recorded origins have changed, so suspensions.c must check them again for grants by stolen nodes */
    bool changed;
    bool swept;                    /* the spent rows that an earlier release has left are gone */
    uint64_t noted;                /* counts the changes of grants */
    struct lost_grants_walk *walk; /* set while lost_grants_settle runs */
    struct records_index index;
};
MODULE_STATE(origins);

enum err origins_load(struct engine *engine);
void origins_free(struct engine *engine);
void origins_work(struct engine *engine);
bool origin_at(const struct engine *engine, size_t index, struct origin_row *out);
uint64_t origin_kind_at(const struct engine *engine, size_t index); /* without decoding the row */
/* Finds the next recorded change of the grant with this kind and key, from index `at` on. Returns its index; SIZE_MAX: there is
   none. */
size_t origin_next(const struct engine *engine, size_t at, uint64_t kind, struct bytes key, struct origin_row *out);

/* Deletes the rows of those grants of this kind that no longer exist. */
void origins_forget_gone(struct engine *engine, struct store_batch *batch, uint64_t kind);

/* Does the node record who changes grants of this kind (enum access_file)? */
bool origin_kind_recorded(uint64_t kind);
/* Can a change of such a grant be spent? Only if the grant is a shared setting, and taking back never restores an earlier value
   that an older change would then take back in its turn. */
bool origin_kind_spends(uint64_t kind);
/* Is the key of such a grant a partner's id? */
static inline bool origin_kind_of_partner(uint64_t kind) {
    return kind == ACCESS_PIN || kind == ACCESS_LIMIT || kind == ACCESS_STANDING;
}
/* Does such a grant stand while it is suspended, and only count for nothing (policy/suspended.h)? */
static inline bool origin_kind_stands(uint64_t kind) {
    return kind == ACCESS_PIN || kind == ACCESS_AGREEMENT || kind == ACCESS_GROUP;
}
bool origin_key_fits(uint64_t kind, struct bytes key);
const char *origin_kind_name(uint64_t kind);
/* The name of the token, client, user or partner. */
void origin_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, uint64_t kind, struct bytes key);
/* Reverts a change: appends to `out` the grant's current state, `now`, without the rights that `change` added. */
void origin_take_back(struct buf *out, const struct grant_change *change, struct bytes now);
bool origin_widens(const struct grant_change *change);
/* Appends the grant's present state; nothing if it does not exist. */
enum err grant_state(struct buf *out, const struct engine *engine, uint64_t kind, struct bytes key);
/* Sets a grant to `state` in the name of `by`; one that stands is left as it is. `narrows`: as for access_impose. */
enum err grant_impose(struct engine *engine, uint64_t kind, struct bytes key, struct bytes state, const char *by, bool narrows);

/* Notes that `by` asked for the next changes to grants of this kind, so that they are recorded under that name. origins_asked_end
   clears the name. */
void origins_asked(struct engine *engine, uint64_t kind, const char *by);
void origins_asked_by(struct engine *engine, uint64_t kind, const struct client *client);
void origins_asked_end(struct engine *engine, uint64_t kind);
struct origin origin_here(const struct engine *engine, uint64_t kind);

/* Records a change of a grant and who made it. A null `origin` means that the grant predates these records. ERR_MEMORY. */
enum err origin_note(struct engine *engine, struct store_batch *batch, const struct grant_change *change,
                     const struct origin *origin);
/* Adds a row, and nothing to the ledger, unless its node already has one for the same state of the grant. */
enum err origin_add(struct engine *engine, struct store_batch *batch, const struct origin_row *row);
/* Corrects the recorded origin of a change to a grant that was first attributed to a node that had only passed it on.
   `change->before` is ignored. */
enum err origin_correct(struct engine *engine, struct store_batch *batch, const struct grant_change *change,
                        const struct origin *origin);
/* Sends the sibling nodes a common record (common_records.h) that this node changed, with the name of the principal who changed
   it. */
enum err origin_say(struct engine *engine, struct store_batch *batch, unsigned kind, const struct schema *schema, const void *row,
                    const char *by);
statement_handler origin_hear;
/* Tells a new node of this agency which changes to grants this node made: sends again the statements about those changes that are
   still in force. */
enum err origins_repeat(struct engine *engine, struct store_batch *batch);

#endif
