/* own_word: an agency does not block what it calls harmless. Say B and C report a supplier's domain, and an analyst of A objects
   to B's indicator, and calls the domain harmless. From then on no node of A blocks that domain, for any tool and whoever reports
   it. The indicator's other values stay blocked, and so does a value of which an objection says only that it is misdescribed.

   This file: the values that this agency's objections in force call harmless. Nothing is stored for that: every node
   derives it from the objections (node/apps/discussions/engine/objections/own_objections.c), so it ends when one is taken back, or
   its indicator ends or no longer has the value. An objection to a network frees that network, and not the addresses that others
   report within it. */
#ifndef NODE_OWN_WORD_H
#define NODE_OWN_WORD_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

struct own_word {
    struct hashtable objects; /* those that are objected to, by author and id */
    struct hashtable values;  /* by claim_key, with the time of the latest objection */
    uint64_t listing;         /* counts the calls of own_word_begin */
    bool due;                 /* `values` has to be made anew, once the store has the items up to `due_cursor` */
    uint64_t due_cursor, retry_ms;
    uint64_t told; /* a digest of the values that consumers know of (ROW_OWN_WORD) */
};
MODULE_STATE(own_word);

/* What an objection calls harmless: one of these, or own_word_harmless of one value. The numbers are stored. */
enum : uint64_t {
    HARMLESS_ONLY, /* the indicator's value, if it has only one */
    HARMLESS_NONE,
    HARMLESS_ALL
};
/* The number of an indicator's values, each counted in one spelling; 0 for any other object. */
size_t indicator_values(const struct item *item);
/* `said`: as in struct comment. */
uint64_t own_word_harmless(const struct engine *engine, struct bytes said);

/* Replaces the objections in force: call own_word_objection for each of them between the other two. */
void own_word_begin(struct engine *engine);
void own_word_objection(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id, uint64_t at_ms,
                        uint64_t harmless);
void own_word_end(struct engine *engine);

/* When this agency last objected to this value of the report; 0: it has not. Reads no page. */
uint64_t own_word_ms(const struct engine *engine, const struct object_view *report, struct observable value);

enum err own_word_load(struct engine *engine);
void own_word_free(struct engine *engine);
void own_word_work(struct engine *engine);
void own_word_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void own_word_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
