/* common_records: an agency acts as one, whichever of its nodes an operator uses, and any of them may be off, lost or stolen.

   Say an operator pins partner B at A1 while A2 is off. When A2 starts, it asks A1 for the records, and pins B too
   (shared_pins.h). Tokens, users and the policy travel alike (shared_access.h). Each *grant*, a change that widens access, keeps
   the node that made it (origins.h): if A1 turns out stolen, A2 takes the pin back until a person confirms it (suspensions.h).
   What the agency has published and recalled is too much for records, and is in memory/memory.h.

   This file: records that belong to the agency and not to one of its nodes: agreements, groups, permissions, requests for
   information, trusted agencies, and access to the nodes. Each node has a copy. Copies are merged in the same way everywhere, in
   any order, so all nodes end with the same records. A node asks the other nodes when it starts, and sends them any record that
   it learns first. A new node publishes nothing until another node has sent it all records.

   A record is [kind uint, value bin]; the kind defines the format of the value (common_records.c). gossip/AGENCY.md */
#ifndef NODE_COMMON_RECORDS_H
#define NODE_COMMON_RECORDS_H

#include "node/engine/base/ownlog/statement.h"

#define COMMON_RECORDS_MAX 100000
/* Largest accepted increase of a record's generation, the counter that decides which change wins. Without a limit, a stolen node
   could set the highest possible generation, and no later change would win. */
#define COMMON_GENERATION_STEP_MAX UINT32_MAX

struct engine;
struct origin;
struct store_batch;

/* The numbers are sent and stored. A new kind also needs its rule in theft_rules.c. */
enum common_kind {
    COMMON_AGREEMENT = 1,
    COMMON_GROUP = 2,
    COMMON_PERMISSION = 3,
    COMMON_INQUIRY = 4,
    COMMON_PIN = 5,
    COMMON_ORDER = 6,
    COMMON_BLOCK = 7,
    COMMON_ACCESS = 8,
    COMMON_SIGHTING = 9
};

/* Called for each record that this agency's nodes share. `essence`: the bytes of `value` that are equal at all nodes. */
typedef void common_record_visit(void *context, unsigned kind, struct bytes value, struct bytes essence);
void common_records_each(struct engine *engine, common_record_visit *visit, void *context);
void common_news_each(struct engine *engine, common_record_visit *visit, void *context); /* those that are sent unasked */
void common_record_write(struct buf *out, unsigned kind, struct bytes value);
/* Merges a shared record that came from a sibling node into this node's records. ERR_VERSION: the kind of record is known only to a
   later release. `origin` (origins.h) names the node that signed the log entry that carried the record. */
enum err common_record_take(struct engine *engine, struct store_batch *batch, struct bytes record, const struct origin *origin);

#define COMMON_RECORDS_TYPE "comity-common-records"
/* Loads the state of the exchange of common records. Call once the store is open. */
enum err common_records_load(struct engine *engine);
statement_handler common_hear_ask, common_hear_records;
/* Is it a setting that access depends on (access_guards)? */
bool common_record_guards(struct bytes record);
/* Visits the permissions and requests in the text of a statement of type COMMON_RECORDS_TYPE. */
struct dialogue;
typedef void common_derived_visit(void *context, const struct dialogue *dialogue, struct bytes value);
void common_page_derived(struct bytes text, common_derived_visit *visit, void *context);
void common_record_derived(struct bytes record, common_derived_visit *visit, void *context);
const struct dialogue *common_derived_dialogue(uint64_t kind); /* null: records of this kind end with no source */

/* Notes that a shared record may have changed, so that the next round of the engine's loop checks them. */
void common_records_again(struct engine *engine);
/* Asks the siblings soon for the records that are missing here. */
void common_records_ask(struct engine *engine);
/* Call before the node's files are first read, so that changes made while the node was stopped are sent to the other nodes. */
void common_records_begin(struct engine *engine);
/* Exchanges shared records with this agency's other nodes. Call periodically, after pins_look. False: call again soon. */
bool common_records_tick(struct engine *engine, uint64_t monotonic_ms);
/* For a restored node: asks as a new node does, so that a sibling answers even if no record differs.
   `away`: a sibling that may know more has no link, so this node does not pass its own records off as complete. */
void common_records_need(struct engine *engine, bool away);
bool common_records_answered(const struct engine *engine); /* and the answer is applied to pins, standings and policy */
bool common_records_due(const struct engine *engine);
void common_records_free(struct engine *engine);

/* sister_blocks.c: blocks that this agency's nodes must deliver directly to their readers, without relays. */
struct copy_visitor;
void sister_blocks_each(struct engine *engine, const struct copy_visitor *visitor);
enum err sister_block_take(struct engine *engine, struct store_batch *batch, struct bytes value);
enum err sister_blocks_load(struct engine *engine);
/* Is this a sibling's block, with `reader` in its audience and no item that waits for its recall? False also if that cannot be
   read: the reader asks again. */
bool sister_reads(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq,
                  const uint8_t reader[static NODE_ID_BYTES]);

struct shown *agency_shown(const struct engine *engine);

#endif
