/* introductions: agencies for which partners vouch (gossip/introduction.h). Each word of a partner is a row; who was introduced is an open matter
   until a person accepts it (`comity trust accept`), or until as many have vouched for it as the policy file asks for. Nothing that a partner says
   pins an agency by itself, and nothing unpins one. */
#ifndef NODE_INTRODUCTIONS_H
#define NODE_INTRODUCTIONS_H

#include "gossip/introduction.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/records.h"
#include "node/engine/runtime/answer.h"
#include "node/engine/runtime/state.h"

#define INTRODUCTIONS_MAX      4096
#define INTRODUCTIONS_EACH_MAX 256 /* of one partner */

struct client;
struct engine;
struct frame;
struct matter_visitor;

/* A partner's word. The partner is the row's own agency_id; without a card and of the own agency: that agency is or was pinned here, and once an
   operator has removed it the policy file does not bring it back. */
struct introduction_row {
    uint8_t agency_id[AGENCY_ID_BYTES]; /* who is introduced */
    uint64_t at_ms;
    struct introduction said;
};
SCHEMA_FOR(introduction_row);

struct introductions {
    struct records rows;
    bool due; /* the policy may accept somebody */
};
MODULE_LATE_STATE(introductions);

enum err introductions_load(struct engine *engine) MUST_USE;
void introductions_free(struct engine *engine);
void introductions_work(struct engine *engine);
void introductions_matters(struct engine *engine, const struct matter_visitor *visitor);
statement_handler introduction_take;
void introductions_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* Hands the card pinned as NAME on to these agencies (ids, one after the other), and theirs to it. ERR_NOT_FOUND: it is not pinned; ERR_TOO_BIG: a card
   does not fit into a statement. */
enum err introduce(struct engine *engine, const char *name, const uint8_t *to, size_t count, struct bytes note) MUST_USE;

#endif
