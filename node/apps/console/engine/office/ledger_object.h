/* ledger_object: which rows of the ledger concern some objects? The ledger keeps no content. A row about a block names the block,
   and a look has the cursors of what it showed (ledger_shown.h) and salted hashes of what was asked for. The stored objects lead
   from a value or an id to those, and after a recall their footprints do (footprints.h). Only objects that the asker may see
   count. */
#ifndef NODE_LEDGER_OBJECT_H
#define NODE_LEDGER_OBJECT_H

#include "gossip/records/disclosure.h"
#include "node/base/hashtable.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/principal.h"
#include "node/formats/text/arena.h"

/* Begins as zeros. */
struct ledger_objects {
    struct buf cursors;           /* uint64_t, ascending: all their versions, copies and shares; the places of own records */
    struct buf terms;             /* struct observable: what a reader asks for to see one; kind 0 is an id */
    struct hashtable ids, blocks; /* of those that are withdrawn: store_id_mark, and a hash of node and number */
    struct bytes case_name;       /* of a case that has the id as an own record, if no stored object has it */
    struct arena arena;
};
void ledger_objects_free(struct ledger_objects *objects);

/* Adds the objects that have this value, or the objects and own records with this id if the kind is 0. Views end. */
enum err ledger_objects_add(struct ledger_objects *objects, struct engine *engine, const struct principal *principal,
                            struct observable term);
size_t ledger_objects_terms(const struct ledger_objects *objects);

/* Did the row's block carry one of them, did its look show one, or does its act name one? */
bool ledger_objects_concerned(const struct ledger_objects *objects, struct engine *engine, const struct disclosure_row *row,
                              struct bytes details, const uint8_t salt[static DISCLOSURE_SALT_BYTES]);
/* The cursor of one of them that the row's block carried, or its look showed; 0: none. */
uint64_t ledger_objects_carried(const struct ledger_objects *objects, struct engine *engine, const struct disclosure_row *row,
                                struct bytes details);

#endif
