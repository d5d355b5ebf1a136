/* introductions: agencies for which partners vouch (gossip/statements/introduction.h). Each introduction by a partner is a row. An
   introduced agency is an open matter until a person accepts it (`comity trust accept`), or until as many partners have vouched for
   it as the policy file requires. A partner's statement never pins an agency by itself, and never unpins one. */
#ifndef NODE_INTRODUCTIONS_H
#define NODE_INTRODUCTIONS_H

#include "gossip/statements/introduction.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/state.h"
#include "node/identity/trust_files.h"

#define INTRODUCTIONS_MAX        (LIMIT_AGENCIES + LIMIT_GROUP_ADMINS * INTRODUCTIONS_EACH_MAX) /* pins, and admins' cards */
#define INTRODUCTIONS_EACH_MAX   LIMIT_GROUP_MEMBERS /* most introductions stored per introducing partner */
#define INTRODUCTIONS_EACH_BYTES (16u << 20)         /* and their size: they are all in memory */

struct client;
struct engine;
struct frame;
struct matter_visitor;

/* One introduction of an agency. The agency_id of the enclosing record names the introducing partner. If that id is this node's own
   agency and there is no card, the row is no introduction: it notes that the named agency is or was pinned here, so that the policy
   does not pin it again after an operator has removed it. */
struct introduction_row {
    uint8_t agency_id[AGENCY_ID_BYTES]; /* the introduced agency */
    uint64_t at_ms;
    struct introduction said;
};
SCHEMA_FOR(introduction_row);

struct named_newcomer {
    uint8_t agency_id[AGENCY_ID_BYTES];
    char name[TRUST_NAME_BYTES_MAX + 1];
};

struct introductions {
    struct records rows;
    uint64_t taken;   /* counts the introductions that have arrived since the start */
    struct buf named; /* struct named_newcomer: those that the policy would have pinned, but for their name */
    bool due;         /* introductions have changed: check whether the policy now accepts an agency automatically */
};
MODULE_LATE_STATE(introductions);

enum err introductions_load(struct engine *engine);
void introductions_free(struct engine *engine);
void introductions_work(struct engine *engine);
void introductions_matters(struct engine *engine, const struct matter_visitor *visitor);
statement_handler introduction_take;
void introductions_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* Sends the card pinned as NAME to these agencies (concatenated ids), and their cards to NAME. ERR_NOT_FOUND: NAME is not pinned;
   ERR_TOO_BIG: a card does not fit into a statement. */
enum err introduce(struct engine *engine, const char *name, const uint8_t *to, size_t count, struct bytes note);
/* Sends them the card pinned as NAME, and nothing to NAME. */
enum err introduction_say(struct engine *engine, const char *name, const uint8_t *to, size_t count, struct bytes note);

/* Gets the name that an introduced agency gives itself, and appends its newest card unless `card` is null. False: it is pinned, or
   no partner has introduced it. */
bool introduced_card(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                     char name[static AGENCY_NAME_BYTES_MAX + 1], struct buf *card);
bool introduced_name(const struct engine *engine, const uint8_t *agency_id, char *name); /* the same, for the folders below */
/* When the agency was first pinned at this node; 0: never. */
uint64_t introductions_pinned_ms(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
