/* cluster: what a sink asks of an index or a stream. After a failure the sink closes the cluster and reads it anew, so no call
   has to know how far a failed one got. */
#ifndef NODE_SINK_CLUSTER_H
#define NODE_SINK_CLUSTER_H

#include "node/sink/documents.h"
#include "node/sink/holdings.h"
#include "node/sink/sink_settings.h"

#define CLUSTER_WHY_BYTES   1024
#define CLUSTER_ID_BYTES    96
#define CLUSTER_CHANGES_MAX 1000 /* most changes in one call to a cluster's `write` */

struct cluster_change {
    uint8_t key[SINK_KEY_BYTES];
    char cause[16];  /* why the document is removed; empty if this change writes a document */
    size_t at, size; /* offset and size of this change's document in the `documents` of the call to `write` */
    /* the cluster's own reference to the document: the caller gives it for a removal, and gets it back after a write */
    uint64_t handle;
    char id[CLUSTER_ID_BYTES]; /* of the document's object, fit for the log */
    bool rejected;             /* returned: the cluster does not take this document, and `why` has the reason */
};

struct cluster_found {
    uint8_t key[SINK_KEY_BYTES];
    uint64_t digest, handle;
    uint64_t written_ms;
    bool withdrawn; /* it is no document, but tells the cluster's readers to delete the one that was listed before */
};

struct cluster {
    const struct cluster_kind *kind;
    const struct cluster_settings *settings;
    bool read_only;
    void *context;
    /* Called at least once a second during a long call. False: give up. */
    bool (*waiting)(void *context);
    /* Called for each document of a listing. False: give up. *surplus: the handle of an earlier document with this key, or 0. */
    bool (*found)(void *context, const struct cluster_found *found, uint64_t *surplus);
    /* What `count_writes` gives if only this sink has written since the last listing began. `list` sets it, `write` adds to it. */
    uint64_t writes;
    uint64_t foreign;     /* entries of the last listing that no sink wrote; they are left alone */
    bool full;            /* a document was rejected for lack of room, so a later try may succeed; the follower clears it */
    bool unsettled;       /* the last failure may pass by itself, as when servers elect a leader; the follower clears it */
    size_t refused_bytes; /* the size of the smallest request that was refused as too large; 0: none */
    size_t server;        /* the index of the cluster's server that is tried first */
    void *state;          /* private state of the cluster's kind (OpenSearch or JetStream); null while the cluster is closed */
    char why[CLUSTER_WHY_BYTES];
};

/* The operations of one kind of cluster. If one returns false, cluster->why has the reason. */
struct cluster_kind {
    void (*document)(struct buf *out, const struct sink_object *object);
    /* Null, or writes the further document with this number, from 1. False: the object has no such one. */
    bool (*part)(struct buf *out, const struct sink_object *object, size_t number);
    bool ages; /* the tools that read this kind of cluster ignore documents written a month ago, so documents must be renewed */
    /* Connects, and creates what is missing unless it is read-only. Close it after a failure, too. */
    bool (*open)(struct cluster *cluster);
    bool (*list)(struct cluster *cluster);
    /* No key stands twice among the changes, and removals come first. */
    bool (*write)(struct cluster *cluster, struct cluster_change *changes, size_t count, struct bytes documents);
    /* Gives the number of writes that the index or stream has taken from anybody since it was made. */
    bool (*count_writes)(struct cluster *cluster, uint64_t *count);
    void (*close)(struct cluster *cluster);
};

/* Sets cluster->why, and returns false. */
bool cluster_fail(struct cluster *cluster, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Reads a file that only its owner and group may read. `out` has its text, terminated, without the last line end. False: `why`. */
bool sink_secret_read(struct buf *out, const char *path, char why[static CLUSTER_WHY_BYTES]) MUST_USE;
void sink_secret_free(struct buf *secret);

/* For answers in JSON: the number that is a member of an object; 0: there is none. */
uint64_t cluster_number(const struct jsontree *tree, uint32_t object, const char *key);
/* Follows keys that are joined by dots. 0: there is no such member. */
uint32_t cluster_member(const struct jsontree *tree, uint32_t object, const char *path);
/* The first element of an array; 0: none. */
uint32_t cluster_first(const struct jsontree *tree, uint32_t array);
/* The text at such a path; empty: there is none. */
struct bytes cluster_text(const struct jsontree *tree, uint32_t object, const char *path);

#endif
