/* observed: the observations in STIX observed-data, prepared for pattern matching. Reads STIX 2.0 (with embedded "objects") and 2.1
   (with "object_refs" to other objects of the same input). */
#ifndef NODE_OBSERVED_H
#define NODE_OBSERVED_H

#include "node/base/hashtable.h"
#include "node/formats/json/jsontree.h"

/* A cyber-observable object of an observation. */
struct observed_object {
    struct bytes id; /* the object's id; in STIX 2.0, its key in "objects" */
    struct bytes type;
    uint32_t node;
};

struct observation {
    struct bytes id;
    int64_t first_us, last_us;
    bool alone;                  /* this observation is a single observable that was not wrapped in observed-data */
    uint64_t count;              /* STIX's number_observed: pattern matching treats this observation as this many identical ones */
    uint32_t object, object_end; /* the range of this observation's objects in observed.objects, where they are sorted by id */
};

struct observed {
    struct jsontree tree;
    struct observation *list; /* the observations; observed_end sorts them by last_us */
    size_t count, capacity;
    struct observed_object *objects;
    size_t object_count, object_capacity;
    uint32_t *roots; /* JSON tree nodes of the STIX objects that have an id; used only until observed_end */
    size_t root_count, root_capacity;
    /* two hash tables: `ids` finds an object by its id; `texts` has every string of the input, to see quickly that a pattern's
       constant occurs nowhere */
    struct hashtable ids, texts;
    uint64_t seed;
    size_t unusable; /* number of observed-data objects skipped because they have no time, or were observed 0 times */
};

/* Initialises an empty set of observations. `seed` must be random, so that nobody can provoke hash collisions. Fails with
   ERR_MEMORY. */
enum err observed_init(struct observed *observed, uint64_t seed);
void observed_free(struct observed *observed);

/* Adds the observations in a JSON text: a bundle, a list of bundles, or one object. Returns the errors of jsonwalk_run. */
enum err observed_add(struct observed *observed, struct bytes text, struct jsonwalk_fault *fault);
/* Adds one STIX object to the observations: observed-data, or a bare observable, which is treated as one observation that fits any
   time window. */
enum err observed_add_alone(struct observed *observed, struct bytes text, struct jsonwalk_fault *fault);
/* Prepares the observations for pattern matching; call it after all were added. Fails with ERR_MEMORY. */
enum err observed_end(struct observed *observed);

/* Returns the JSON tree node of the object with this id in this observation; 0 if there is none. */
uint32_t observed_find(const struct observed *observed, const struct observation *observation, struct bytes id);
/* False if no string in the input equals this text. */
bool observed_has_text(const struct observed *observed, struct bytes text);

#endif
