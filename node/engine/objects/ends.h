/* ends: the ends of objects that this node knows (standing.h), for as long as the store lasts. An end reveals nothing about its
   object: it stands under a hash of author and id, made with a key that only this agency's nodes have. A node makes such a key when
   it needs one and knows none, so an agency may have several.

   The keys, and the ends that are acts of the agency, are facts of its memory (memory.h). What each node concludes by itself has
   the meta key "secret/end/HASH/MARK", where MARK tells the ends of one object apart. */
#ifndef NODE_ENDS_H
#define NODE_ENDS_H

#include "gossip/codec/schema.h"
#include "gossip/records/item.h"
#include "node/engine/objects/standing.h"
#include "node/engine/runtime/state.h"

#define MEMORY_END     1 /* key: the hash, and a mark; value: a struct end */
#define MEMORY_END_KEY 2 /* key: a mark; value: the key */
/* Like MEMORY_END, for a partner's object that one person has erased. A node whose policy needs two passes over it; every other
   keeps it as an end of its own. */
#define MEMORY_END_OF_ONE 3

#define END_HASH_BYTES 16
#define END_KEY_BYTES  16
#define END_KEYS_MAX   64

struct memory_fact;
struct store_batch;

SCHEMA_FOR(end);

struct object_name {
    const uint8_t *author; /* agency id */
    struct bytes id;
};

struct end_row {
    uint8_t hash[END_HASH_BYTES];
    struct end end; /* kind 0: a later end includes it */
    bool used;
};

struct end_table {
    struct end_row *rows; /* open addressing; the ends of one object share their hash */
    size_t count, capacity;
    uint8_t keys[END_KEYS_MAX][END_KEY_BYTES];
    size_t key_count;
    bool old;         /* some rows stand under this store's own hash of the id: old_recalls.c */
    uint64_t changes; /* counts added ends */
    struct end *found;
    size_t found_capacity;
};
MODULE_STATE(end_table);

enum err ends_load(struct engine *engine) MUST_USE;
void ends_free(struct engine *engine);

/* The object's ends; valid until the next call of a function of this file. Reads no disk. */
struct ends ends_of(struct engine *engine, struct object_name name);
/* Records an end, which is in force at once, for this node. */
void ends_add(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end);
/* The same for all nodes of the agency. Those that are linked get `hint` with it. */
void ends_share(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end,
                struct bytes hint);
/* Takes a sibling's fact of one of the kinds above. True: more versions may have ended. */
bool ends_learn(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact);

/* An end that this node makes now, for the versions up to this `modified`. */
struct end ends_now(struct engine *engine, struct object_name name, enum end_kind kind, uint64_t modified_ms);
/* The `said` of an end that bars this item's content. */
uint64_t ends_said(struct engine *engine, struct store_batch *batch, const struct item *item);

/* Must this agency not publish the item, because it has ended? A file that is published every hour still has what was recalled.
   `generated`: it was made from a list or table, so its date is only that of the reading. */
bool ends_bar(struct engine *engine, const struct item *item, bool generated);
/* Does an end of the object with this name, which need not be the item's, bar what the item says? */
bool ends_bar_content(struct engine *engine, struct object_name name, const struct item *item, bool generated);
/* Lets this agency publish the ended object again, because a user asked for exactly that. */
void ends_lift(struct engine *engine, struct store_batch *batch, struct object_name name);

/* The hash of an object under key number `key`, which is below key_count. ends_key gives the number of the key for new hashes. */
void ends_hash(const struct engine *engine, size_t key, struct object_name name, uint8_t out[static END_HASH_BYTES]);
size_t ends_key(struct engine *engine, struct store_batch *batch);

/* --- for old_recalls.c --- */
void ends_old_put(struct engine *engine, uint64_t id_mark, const struct end *end);
enum err old_recalls_load(struct engine *engine) MUST_USE;

#endif
