/* condition_table: one row for each mark that is a condition of use, with its forms as text and as JSON. Pure. */
#ifndef NODE_CONDITION_TABLE_H
#define NODE_CONDITION_TABLE_H

#include "gossip/records/marks.h"
#include "node/formats/json/json_out.h"

/* The functions get the member of struct marks that their row names. */
struct condition_form {
    size_t (*count)(const void *member); /* how often it is told; null: once, unless `put` appends nothing */
    void (*put)(struct buf *out, const void *member, size_t index);
    bool (*read)(void *member, struct bytes text);                                 /* what `put` wrote; null: it is never read */
    void (*json)(struct json_out *json, const char *key, const void *member);      /* appends nothing if the mark is not set */
    void (*extension)(struct json_out *json, const char *key, const void *member); /* null: as `json` */
};

struct condition {
    const char *name; /* in a line of conditions and, with dashes for blanks, in a MISP tag */
    size_t offset;    /* of the member; 0 also for a form that takes all of struct marks */
    const struct condition_form *form;
    const char *json_key;
    /* In Comity's STIX extension, which stixmarks.c reads: the key, and its place from 1 on; 0: it is not written there. */
    const char *extension_key;
    size_t extension_place;
};

/* The strictest kind first. */
extern const struct condition condition_table[];
extern const size_t condition_count;

/* Returns the part of *text before the first `separator` (all of it if there is none), and advances *text past both. */
struct bytes condition_take(struct bytes *text, const char *separator);

#endif
