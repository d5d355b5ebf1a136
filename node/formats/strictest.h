/* strictest: records the strictest label that one input gives to each object and each value in it, so that no other object of the
   input mentions them under a weaker label. The id of a value's STIX observable (node/formats/values/scoid.h) is treated as that
   value. Keeps keyed hashes in memory; pure. */
#ifndef NODE_STRICTEST_H
#define NODE_STRICTEST_H

#include "gossip/records/item.h"
#include "node/base/hashtable.h"

#define STRICTEST_MAX (4u * 1024 * 1024) /* the most ids and values that are recorded; they take 72 MB */
#define STRICTEST_KEY 16

struct strictest {
    struct hashtable labels;    /* the strictest one for the hash of each id or value */
    uint8_t key[STRICTEST_KEY]; /* random key of the hash, so that nobody can provoke collisions */
};

void strictest_free(struct strictest *strictest); /* frees the table, but keeps the hash key for reuse */
/* Records the object's label for its id, and with `values` also for its values. ERR_LIMIT: more than STRICTEST_MAX; ERR_MEMORY. */
enum err strictest_note(struct strictest *strictest, const struct item *item, bool values);

/* Returns the strictest label that the input gives to the object with this id, or to the value whose STIX observable has this id.
   TLP_NONE: the input has neither. */
enum tlp strictest_id(const struct strictest *strictest, struct bytes id);
enum tlp strictest_value(const struct strictest *strictest, struct observable observable);

/* True if a value is distinctive. Numbers and short words, such as ports and file names, are not: two objects that share one reveal
   nothing about each other. */
bool strictest_distinctive(struct observable observable);

#endif
