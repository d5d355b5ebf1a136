/* grant_kinds: a kind of grant (origins.h): its name, where its state stands, and how a change of it is taken back. */
#ifndef NODE_GRANT_KINDS_H
#define NODE_GRANT_KINDS_H

#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/theft_rules.h"

/* A table's rows leave out the last fields that they do not need. */
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"

struct grant_kind {
    enum access_file kind;
    const char *name;
    size_t key_bytes; /* 0: any number */
    void (*name_of)(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key);
    void (*take_back)(struct buf *out, const struct grant_change *change, struct bytes now);
    /* Both null: the state is the shared setting of this kind and key. */
    enum err (*state)(struct buf *out, const struct engine *engine, struct bytes key);
    enum err (*impose)(struct engine *engine, struct bytes key, struct bytes state, const char *by);
    /* The others are optional. This one appends what the grant allows, for `comity grant list`. */
    void (*describe)(struct buf *out, const struct engine *engine, struct bytes key, struct bytes state);
    bool (*well_formed)(struct bytes key, struct bytes state); /* of a setting that a sibling has sent */
    bool spends;                                               /* origin_kind_spends */
    /* Does a sibling's change take something away, by which others get more? It then counts as such work, for review. */
    bool (*drops)(struct bytes before, struct bytes after);
    enum sibling_work dropped;
};

/* Never null: a kind that only a later release knows has an empty name. */
const struct grant_kind *grant_kind_of(uint64_t kind);

/* For a key that is a group's id. */
void grant_group_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key);
/* For a grant that exists or does not. */
void grant_whole_back(struct buf *out, const struct grant_change *change, struct bytes now);

#endif
