/* hit_values: the values and persons that are about to be asked, with their keys. */
#ifndef NODE_HIT_VALUES_H
#define NODE_HIT_VALUES_H

#include "node/apps/hits/engine/hit_notes.h"

struct hit_value {
    enum comparison_kind kind;
    uint8_t subject[CASE_KEY_BYTES]; /* the key of the case row that stores this value */
    uint8_t record[CASE_KEY_BYTES];
    bool typed; /* a user typed the value; it comes from no own record */
    struct buf text;
    struct buf keys; /* of struct hit_key */
    size_t key_count;
};

/* A list of the values for hit/no-hit questions. Zero-initialise it. */
struct hit_values {
    struct hit_value *list;
    size_t count, capacity;
    size_t key_count;
    bool failed; /* for want of memory */
};
/* Keeps the first `count` values; 0 also frees the list. */
void hit_values_cut(struct hit_values *values, size_t count);

/* Adds a value of another list, whose text and keys it takes over. */
void hit_values_move(struct hit_values *values, struct hit_value *value);

/* Adds what a user typed, unless it is there already. Returns null, or why it cannot be asked. */
const char *hit_values_typed(struct hit_values *values, struct bytes text, const struct country *home, struct random *random);

/* Adds the values of an own record that have one of these kinds. Values that are there already, or have no key (keyless.h), are
   left out. */
struct hit_record_walk {
    const struct case_row *row;
    const struct item *item;
    uint32_t kinds;
    const struct country *home;
};
void hit_values_of_record(struct hit_values *values, const struct hit_record_walk *walk);

#endif
