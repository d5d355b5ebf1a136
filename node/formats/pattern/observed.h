/* observed: observations, as STIX observed-data tells of them, for patterns to be evaluated on. Reads STIX 2.0 (with "objects"
   inside) and 2.1 (with "object_refs" to others of the same input). */
#ifndef NODE_OBSERVED_H
#define NODE_OBSERVED_H

#include "node/formats/json/jsontree.h"

/* A cyber-observable object of an observation. */
struct observed_object {
    struct bytes id; /* 2.0: its number in "objects" */
    struct bytes type;
    uint32_t node;
};

struct observation {
    struct bytes id;
    int64_t first_us, last_us;
    bool alone;                  /* the object is what was observed */
    uint64_t count;              /* number_observed: as many observations, all alike */
    uint32_t object, object_end; /* in observed.objects, in the order of their ids */
};

struct observed_slot {
    uint64_t hash;
    uint32_t node;
};

struct observed {
    struct jsontree tree;
    struct observation *list; /* after observed_end: the earliest last_us first */
    size_t count, capacity;
    struct observed_object *objects;
    size_t object_count, object_capacity;
    uint32_t *roots; /* STIX objects with an id, until observed_end */
    size_t root_count, root_capacity;
    struct observed_slot *ids, *texts; /* hash tables: objects by id; strings, to know at once what is nowhere */
    size_t id_slots, text_slots;
    uint64_t seed;
    size_t unusable; /* observed-data without a time, or that was observed 0 times */
};

/* `seed`: random, so that nobody chooses what collides. ERR_MEMORY. */
enum err observed_init(struct observed *observed, uint64_t seed) MUST_USE;
void observed_free(struct observed *observed);

/* A bundle, a list of bundles, or one object. Errors of jsonwalk_run. */
enum err observed_add(struct observed *observed, struct bytes text, struct jsonwalk_fault *fault) MUST_USE;
/* One object: observed data, or an observable, which counts as seen once, whenever. */
enum err observed_add_alone(struct observed *observed, struct bytes text, struct jsonwalk_fault *fault) MUST_USE;
/* When all were added, before patterns are evaluated. ERR_MEMORY. */
enum err observed_end(struct observed *observed) MUST_USE;

/* The object of this id in this observation; 0: none. */
uint32_t observed_find(const struct observed *observed, const struct observation *observation, struct bytes id);
/* False: no string of the input is this text. */
bool observed_says(const struct observed *observed, struct bytes text);

#endif
