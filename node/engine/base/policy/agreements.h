/* agreements: the agreements known to this node, as their parties signed them. PROTOCOL.md 5.8; the decisions are made in
   gossip/statements/agreement.h and gossip/policy/policy_agreement.c. Part of the engine. */
#ifndef NODE_AGREEMENTS_H
#define NODE_AGREEMENTS_H

#include "gossip/statements/agreement.h"
#include "gossip/policy/policy.h"
#include "node/control/frame.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

#define AGREEMENTS_TYPE        "comity-agreement"
#define AGREEMENTS_OF_PAIR_MAX 8 /* in force between two agencies; further ones are ignored */

struct client;

struct agreement_known {
    uint8_t id[HASH_BYTES];
    uint8_t introducer[AGENCY_ID_BYTES]; /* the agency that sent it first */
    uint64_t heard_ms;                   /* when that was; 0: before this node started */
    struct buf encoded;
    struct bytes text; /* a view of `encoded` */
    struct agreement agreement;
    struct agreement_state state;
    /* The daily budgets of hit/no-hit, by kind, that this agency set when it signed. The other parties are not told. */
    uint32_t budgets[POLICY_HIT_KINDS];
    size_t budget_count; /* 0: none were set, and the policy file alone decides */
};
/* The form that is stored, and sent to other nodes of this agency. */
SCHEMA_AS(agreement_kept, agreement_known);

struct agreements {
    struct agreement_known **list; /* also those that are over */
    size_t count, capacity;
    struct common_records *records; /* node/engine/sharing/siblings/common_records.h */
    uint64_t lapse_since_ms;        /* agreements that expire from then on block the sharing they covered (ended_agreements.h) */
    bool awaited;                   /* this node is new and still lacks its agency's records: nothing is published */
};
MODULE_STATE(agreements);
/* This text is also used as a notice. */
#define AGREEMENTS_AWAITED                                                                                                         \
    "a new node: its agency's agreements, groups and partners have not arrived. If no other node will come, stop this one and "    \
    "remove its file \"joined\"; then repeat your suspensions of partners"

enum err agreements_load(struct engine *engine) MUST_USE; /* once the store is open */
void agreements_free(struct engine *engine);

/* Does the agreement count against the limits (places.h)? Not once it was ended or has run out. */
bool agreement_takes_place(const struct engine *engine, const struct agreement_known *known);

struct agreement_known *agreements_find(const struct engine *engine, const uint8_t id[static HASH_BYTES]);
/* Finds an agreement by at least 8 digits of its id. ERR_NOT_FOUND; ERR_EXISTS: several ids match. */
enum err agreements_named(const struct engine *engine, struct bytes digits, struct agreement_known **out) MUST_USE;

/* Applies a statement of a party, which may be this node's own agency. ERR_DENIED: the author or this agency is
   not a party; ERR_EXISTS: a repeated statement. Otherwise errors of agreement_decode, or ERR_LIMIT. The new state goes into the
   batch. */
enum err agreements_take(struct engine *engine, struct store_batch *batch, const uint8_t author[static AGENCY_ID_BYTES],
                         const struct agreement_said *said, struct agreement_known **out) MUST_USE;
/* Stores the budgets of this agency's signature. If two of its nodes have signed at once, the lower of each counts. */
enum err agreements_budget(struct engine *engine, struct store_batch *batch, struct agreement_known *known,
                           const uint32_t budgets[static POLICY_HIT_KINDS]) MUST_USE;
/* Sends the statement to the other parties, or to `only`. */
enum err agreements_say(struct engine *engine, struct store_batch *batch, const struct agreement_known *known,
                        enum agreement_word word, uint64_t time_ms, const uint8_t *only) MUST_USE;
/* Tell a party again what this agency has signed and ended, of one agreement or of all. */
enum err agreement_repeat(struct engine *engine, struct store_batch *batch, const struct agreement_known *known,
                          const uint8_t *agency_id) MUST_USE;
enum err agreements_repeat(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id) MUST_USE;
/* Merges an agreement as another node of this agency has stored it. ERR_FORMAT, and the errors of agreements_take. */
enum err agreements_merge(struct engine *engine, struct store_batch *batch, struct bytes value) MUST_USE;
/* Handler of AGREEMENTS_TYPE. */
statement_handler agreements_hear;

/* The agreements on hit/no-hit with another agency that are in force or begin later. Valid until the next call. */
size_t agreements_hit_facts(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                            const struct policy_agreement **out);
/* Facts for policy_decide: the agreements in force between this agency and another, as this node sees them. `slot` (0 or 1) lets
   two results be valid at once. Borrowed until the next call with the same slot. */
size_t agreements_facts(struct engine *engine, unsigned slot, const uint8_t agency_id[static AGENCY_ID_BYTES],
                        const struct policy_agreement **out);

/* agreement_ask.c: FRAME_ASK_AGREEMENT */

#endif
