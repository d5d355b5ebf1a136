/* filter_flaw: a test that is well formed and yet cannot mean what its writer wants. `author != polce.example` excludes nobody,
   `type = ip` takes nothing, and `label != TLP:AMBER` lets TLP:AMBER through, because that field has STIX's tags. Pure. */
#ifndef NODE_FILTER_FLAW_H
#define NODE_FILTER_FLAW_H

#include "node/formats/filter/filter.h"

/* An author or a group that a filter may name. */
struct filter_name {
    struct bytes name;
    const uint8_t *id; /* of an author */
    bool group;
    bool told;   /* the filter's user may be told this name */
    bool former; /* a partner that was removed */
};

/* What a filter is held against. With all zeros, only those flaws are found that are the same at every node. */
struct filter_scene {
    const struct filter_name *names; /* null: they are not known */
    size_t name_count;
    /* May the user see an object that passes `FIELD = VALUE`? Null: not known. */
    bool (*stored)(void *context, const char *field, struct bytes value);
    void *context;
    enum { FILTER_FOR_OBJECTS, FILTER_FOR_VALUES, FILTER_FOR_BLOCKING } use;
    bool kept; /* the filter was written earlier, so its keeper should hear of a partner that has gone */
};

struct filter_flaw {
    const char *field;
    struct bytes value; /* lives as long as the filter */
    bool misplaced;     /* `meant` is a whole test, of another field; otherwise the value is unknown, and `meant` a similar one */
    char meant[160];    /* "": nothing can be suggested */
};

bool filter_asks_names(const struct filter *filter); /* of authors or groups */
bool filter_asks_words(const struct filter *filter); /* those, or types or tags */
/* Finds the first flaw. False: there is none. */
bool filter_flaw_find(const struct filter *filter, const struct filter_scene *scene, struct filter_flaw *out) MUST_USE;

#endif
