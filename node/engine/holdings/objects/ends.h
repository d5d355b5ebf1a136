/* ends: the ends of objects that this node knows (standing.h), for as long as the store lasts. An end reveals nothing about its
   object: it stands under a hash of author and id, made with a key that only this agency's nodes have. A node makes such a key when
   it needs one and knows none, so an agency may have several.

   The keys, and the ends that are acts of the agency, are facts of its memory (memory.h). What each node concludes by itself has
   the meta key "secret/end/HASH/MARK", where MARK tells the ends of one object apart.

   Ends are read from the store. Memory holds a filter, which spares that read for most objects without an end, and the ends of the
   objects that were last asked for. Both have a fixed size. */
#ifndef NODE_ENDS_H
#define NODE_ENDS_H

#include "gossip/codec/schema.h"
#include "gossip/records/item.h"
#include "node/engine/base/memory/fact_kinds.h"
#include "node/engine/holdings/objects/standing.h"
#include "node/engine/base/runtime/state.h"
#include "node/store/store.h"

#define END_HASH_BYTES 16
#define END_KEY_BYTES  16
#define END_KEYS_MAX   64

struct memory_fact;

SCHEMA_FOR(end);

struct object_name {
    const uint8_t *author; /* agency id */
    struct bytes id;
};

#define END_FILTER_WORDS (1u << 21) /* 16 MB. It errs for one object in 3,000 at a million ends, and one in 17 at 20 million. */
#define END_SLOTS        32768      /* a recall asks for the same few thousand objects in each of its passes */

/* Ends of which none includes another. */
struct end_list {
    struct end *ends;
    size_t count, capacity;
};

struct end_slot {
    uint8_t hash[END_HASH_BYTES];
    bool whole; /* `list` has all ends under `hash` */
    struct end_list list;
};

struct end_table {
    uint64_t *filter;       /* null until the first end; nothing leaves it before the next start */
    struct end_slot *slots; /* allocated with the filter */
    uint64_t count;         /* of the ends that were put into the filter */
    uint8_t keys[END_KEYS_MAX][END_KEY_BYTES];
    size_t key_count;
    bool old;             /* some ends stand under this store's own hash of the id: old_recalls.c */
    uint64_t changes;     /* counts added ends, and failed reads: who has asked before must ask again */
    uint64_t facts_ended; /* memory->ended when the slots were last emptied */
    struct end_list found;
    uint64_t until_ms; /* no end of this node's own is over earlier, apart from those that a sweep has yet to reach; 0: none is */
    char swept[STORE_META_KEY_BYTES_MAX + 1]; /* where the sweep goes on; empty: none is under way */
    /* Is told of each end that this node gives to an object of its agency; may be null. `batch` may be null too. */
    void (*own_ends)(struct engine *engine, struct store_batch *batch, struct bytes id);
    unsigned misses; /* chooses the slot that is given to another object */
};
MODULE_STATE(end_table);

enum err ends_load(struct engine *engine);
void ends_free(struct engine *engine);
void ends_work(struct engine *engine); /* deletes the ends whose time is over */

/* The object's ends; valid until the next call of a function of this file. A failure is in their `err`, and counts as a failed read
   of the store (node/store/read_failures.h). */
struct ends ends_of(struct engine *engine, struct object_name name);
/* Records an end, which is in force at once, for this node. */
void ends_add(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end);
/* The same for all nodes of the agency. Those that are linked get `hint` with it. */
void ends_share(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end,
                struct bytes hint);
/* Has all nodes of the agency remember this END_LEFT for good. */
void ends_keep(struct engine *engine, struct store_batch *batch, struct object_name name, struct end end);
/* Takes a sibling's fact of one of the kinds above. True: more versions may have ended. */
bool ends_learn(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact);

/* An end that this node makes now, for the versions up to this `modified`. */
struct end ends_now(struct engine *engine, struct object_name name, enum end_kind kind, uint64_t modified_ms);
/* The `said` of an end that bars this item's content. */
uint64_t ends_said(struct engine *engine, struct store_batch *batch, const struct item *item);

/* Must this agency not publish the item, because it has ended? A file that is published every hour still has what was recalled.
   `generated`: it was made from a list or table, so its date is only that of the reading. Ends that cannot be read bar it. */
bool ends_bar(struct engine *engine, const struct item *item, bool generated);
/* Does an end of the object with this name, which need not be the item's, bar what the item says? */
bool ends_bar_content(struct engine *engine, struct object_name name, const struct item *item, bool generated);
/* Has this agency erased the partner's item? False also if that cannot be read. */
bool ends_erased(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], const struct item *item);
/* Lets this agency publish the ended object again, because a user asked for exactly that. */
void ends_lift(struct engine *engine, struct store_batch *batch, struct object_name name);

/* The hash of an object under key number `key`, which is below key_count. ends_key gives the number of the key for new hashes. */
void ends_hash(const struct engine *engine, size_t key, struct object_name name, uint8_t out[static END_HASH_BYTES]);
size_t ends_key(struct engine *engine, struct store_batch *batch);

/* --- for old_recalls.c --- */
void ends_old_note(struct engine *engine, uint64_t id_mark);
enum err old_recall_get(struct engine *engine, uint64_t id_mark, struct end *out); /* ERR_NOT_FOUND: it has none */
enum err old_recalls_load(struct engine *engine);

#endif
