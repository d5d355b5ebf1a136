/* agreements: the agreements that this node knows of, as its parties signed them. PROTOCOL.md 5.8; the decisions stand in
   gossip/agreement.h and gossip/policy_agreement.c. Part of the engine. */
#ifndef NODE_AGREEMENTS_H
#define NODE_AGREEMENTS_H

#include "gossip/agreement.h"
#include "gossip/policy.h"
#include "node/base/frame.h"
#include "node/engine/runtime/answer.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/state.h"

#define AGREEMENTS_TYPE        "comity-agreement"
#define AGREEMENTS_PREFIX      "secret/agreement/" /* then 16 bytes of the id, in hexadecimal */
#define AGREEMENTS_OF_ONE_MAX  64                  /* that one other agency has brought */
#define AGREEMENTS_OF_PAIR_MAX 8                   /* in force between two agencies; more of them are not looked at */

struct client;

struct agreement_known {
    uint8_t id[HASH_BYTES];
    uint8_t introducer[AGENCY_ID_BYTES]; /* who told of it first */
    struct buf encoded;
    struct bytes text; /* a view of that */
    struct agreement agreement;
    struct agreement_state state;
};
/* As it is kept, and told to other nodes of this agency. */
SCHEMA_AS(agreement_kept, agreement_known);

struct agreements {
    struct agreement_known *list[LIMIT_AGREEMENTS];
    size_t count;
    struct common_records *records; /* node/engine/sharing/common_records.h */
    uint64_t lapse_since_ms;        /* those that end from then on close what they covered (lapsed.h) */
    bool awaited;                   /* this node is new and does not know yet what its agency has settled: nothing is published */
};
MODULE_STATE(agreements);
/* It is also a notice, and those are cut at 159 bytes. */
#define AGREEMENTS_AWAITED                                                                                                         \
    "a new node: its agency's agreements, groups and partners have not arrived. If no other node will come, stop this one and "    \
    "remove its file \"joined\""

enum err agreements_load(struct engine *engine) MUST_USE; /* once the store is open */
void agreements_free(struct engine *engine);

struct agreement_known *agreements_find(const struct engine *engine, const uint8_t id[static HASH_BYTES]);
/* By at least 8 digits of its id. ERR_NOT_FOUND; ERR_EXISTS: several begin so. */
enum err agreements_named(const struct engine *engine, struct bytes digits, struct agreement_known **out) MUST_USE;

/* Takes what a party says, this node's own agency included. `out` may be null. ERR_DENIED: the author or this agency is no party; ERR_EXISTS: said
   before. Else as agreement_decode, ERR_LIMIT. What is kept goes into the batch. */
enum err agreements_take(struct engine *engine, struct store_batch *batch, const uint8_t author[static AGENCY_ID_BYTES],
                         const struct agreement_said *said, struct agreement_known **out) MUST_USE;
/* Says it to the other parties, or to one of them alone. */
enum err agreements_say(struct engine *engine, struct store_batch *batch, const struct agreement_known *known,
                        enum agreement_word word, uint64_t time_ms, const uint8_t *only) MUST_USE;
/* Adds what another node of this agency has kept to what is known here. ERR_FORMAT and others of agreements_take. */
enum err agreements_merge(struct engine *engine, struct store_batch *batch, struct bytes value) MUST_USE;
/* Handler of AGREEMENTS_TYPE. */
statement_handler agreements_hear;

/* What policy_decide looks at: agreements in force between the own agency and another, as seen from here. `slot` 0 or 1 tells which of two
   answers may stand at once. Borrowed until the next call with the same slot. */
size_t agreements_facts(struct engine *engine, unsigned slot, const uint8_t agency_id[static AGENCY_ID_BYTES],
                        const struct policy_agreement **out);

/* agreement_ask.c: FRAME_ASK_AGREEMENT */

#endif
