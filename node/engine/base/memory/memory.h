/* memory: what one node has done, its siblings have to finish if it is lost. Say A1 has sent a report to B and then burns down.
   A2 can recall the report only if it knows who got it. So A1 has put that here as a fact (sent.h), and A2 has it too.

   This file: one table of facts that all nodes of this agency hold alike (gossip/AGENCY.md 6).

   Of two values for one kind and key the bytewise greater wins, so neither order nor repetition matters. Nothing is taken back: a
   fact is replaced by a greater value, or ends at its date. Kinds that this release does not know are kept and passed on.

   A large recall makes thousands of facts, which go into *packs* (fact_pack.h). Only the pack is summed and sent. Each node also
   stores its members under their own names, so that they are read like any fact. A fact that came alone wins over a member.

   Values are sealed on disk. Keys are not, so a key holds no indicator, name or object id. Only sums of the facts are in memory.
   memory_sync.h brings the facts to the siblings, and says what is known of them. */
#ifndef NODE_MEMORY_H
#define NODE_MEMORY_H

#include "gossip/codec/schema.h"
#include "gossip/records/entry.h"
#include "node/engine/base/memory/fact_kinds.h"
#include "node/engine/base/memory/unwritten.h"
#include "node/engine/base/runtime/state.h"

#define MEMORY_KEY_BYTES_MAX   24
#define MEMORY_VALUE_BYTES_MAX 2048
#define MEMORY_HINT_BYTES_MAX  2048
#define MEMORY_FACT_COST       128 /* against a sibling's limit, a fact counts with its key, its value and this */

/* Kinds 1 to 9: the ends of objects. 10 to 19: disclosures and receipts. 20 to 29: what readers are owed. */
struct memory_fact {
    uint8_t kind;
    struct bytes key, value; /* both may be empty */
    /* The fact is dropped within a day after this time; 0: never. Of two equal values the one that lasts longer wins. */
    uint64_t until_ms;
    /* Goes with the fact to the siblings that are linked when it is made. It is not kept, so others get the fact without it. */
    struct bytes hint;
};
SCHEMA_FOR(memory_fact);

/* Called after a sibling's fact has changed the table, under the rules of a statement_handler. It may put facts. */
typedef void memory_handler(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact);
/* A row of the table in learners.c, which ends with a null handler. A kind may have several rows. */
struct memory_kind {
    uint8_t kind;
    memory_handler *learned;
};

/* Adds a fact, unless the table has a greater one. It can be read at once. It becomes durable with `batch`, which is committed in
   this round of the loop; with a null batch, or one that is freed, in the next round. Never waits, so handlers may call it.
   ERR_RANGE: a size is over its limit. ERR_MEMORY, ERR_CORRUPT, ERR_IO. */
enum err memory_put(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact);
/* The same for a value that is a table of fields, without an end. */
enum err memory_put_record(struct engine *engine, struct store_batch *batch, uint8_t kind, struct bytes key,
                           const struct schema *schema, const void *record);
/* Between these two, the facts that are put with `batch` go into packs, if they are of a kind for that. `count`: about how many
   objects they are for. Call memory_pack_end before the batch is committed. */
void memory_pack_begin(struct engine *engine, struct store_batch *batch, size_t count);
void memory_pack_end(struct engine *engine);
/* Appends the value, unless `value` is null. ERR_NOT_FOUND; ERR_MEMORY, ERR_CORRUPT, ERR_IO. */
enum err memory_get(const struct engine *engine, uint8_t kind, struct bytes key, struct buf *value);

/* Returns false to end the walk. It may get and put facts; `fact` is valid until it returns. */
typedef bool memory_visit(void *context, const struct memory_fact *fact);
/* Visits the facts of a kind whose keys begin with `prefix`, by rising key. memory_from begins at the key `from`. */
enum err memory_each(const struct engine *engine, uint8_t kind, struct bytes prefix, memory_visit *visit, void *context);
enum err memory_from(const struct engine *engine, uint8_t kind, struct bytes prefix, struct bytes from, memory_visit *visit,
                     void *context);
uint64_t memory_count(const struct engine *engine, uint8_t kind);

/* --- for memory_sync.c and modules_memory.c --- */

/* A hash of kind and key puts each fact in one of MEMORY_FAN buckets in one of MEMORY_FAN shelves. */
#define MEMORY_FAN 256
/* A fact's place: shelf 1, bucket 1, kind 1, key. */
#define MEMORY_PLACE_BYTES_MAX (3 + MEMORY_KEY_BYTES_MAX)

/* A sum is the XOR of the hashes of facts. */
struct memory_shelf {
    uint64_t count, sum, buckets[MEMORY_FAN];
};

struct memory {
    const struct memory_kind *kinds;
    /* Is told from which of the agency's nodes each fact came that has changed the table; may be null. */
    enum err (*came_from)(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact, const uint8_t *node_id);
    struct memory_shelf shelves[MEMORY_FAN];
    uint64_t counts[UINT8_MAX + 1]; /* by kind */
    uint64_t count, sum;
    uint64_t changes; /* facts that were added or replaced since the start */
    uint64_t ended;   /* facts that were swept since the start */
    struct unwritten unwritten;
    struct buf fresh;                         /* this node's new facts with their hints, until memory_sync.c takes them */
    uint64_t until_ms;                        /* no fact ends earlier, apart from those that a sweep has yet to reach */
    uint64_t sweep_ms;                        /* monotonic time of the next look for facts that have ended */
    char swept[STORE_META_KEY_BYTES_MAX + 1]; /* where the sweep goes on; empty: none is under way */
    struct fact_pack *pack;                   /* that is being filled; null: none is */
    struct store_batch *pack_batch;
    uint64_t cost;      /* of all facts and members that were added since the start; see MEMORY_FACT_COST */
    bool unpacked_late; /* the start has found packs without their members, whose handlers may never have run */
};
MODULE_STATE(memory);

/* Like memory_put for a sibling's fact: it is not sent on at once, and the handlers of its kind are called. */
enum err memory_learn(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact,
                      const uint8_t from[static NODE_ID_BYTES], bool *changed);
/* Visits the facts whose places begin with `prefix`, by rising place, from the place `from` on. */
typedef bool memory_visit_place(void *context, struct bytes place, const struct memory_fact *fact);
enum err memory_places(const struct engine *engine, struct bytes prefix, struct bytes from, memory_visit_place *visit,
                       void *context);

/* Called before the modules load. learners_load sets `kinds`. */
enum err memory_load(struct engine *engine);
void memory_free(struct engine *engine);
void memory_work(struct engine *engine);
bool memory_busy(const struct engine *engine);
void memory_stored(struct engine *engine, uint64_t ticket);

#endif
