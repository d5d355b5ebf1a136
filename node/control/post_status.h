/* post_status: the result of a TAXII POST, which the engine stores for the web process (post_store.h). The result is stored as
   MessagePack, so that the engine can parse it and remove data about a person or value that must be erased. The object ids and
   refusal reasons in it come from the client's input and its parser, and may contain any bytes. Pure. */
#ifndef NODE_POST_STATUS_H
#define NODE_POST_STATUS_H

#include "gossip/codec/schema.h"
#include "node/control/bodies.h"

/* Whether one object of a TAXII POST was accepted or refused. */
struct post_row {
    struct bytes id;      /* the object's id as posted; empty if it had none */
    struct bytes version; /* the object's version timestamp; empty if it had none */
    struct bytes message; /* why the object was refused; null if it was accepted */
};
SCHEMA_FOR(post_row);
static inline bool post_row_refused(const struct post_row *row) { return row->message.data != NULL; }

struct post_status {
    bool complete;
    uint64_t asked_ms;                   /* when the POST arrived (wall clock) */
    uint64_t total, successes, failures; /* numbers of posted objects: all, accepted and refused; `rows` may list fewer */
    struct bytes away;                   /* names the recipients that are unreachable and get the objects later; empty: none */
    struct schema_list rows;
};

void post_status_write(struct buf *out, const struct post_status *status);
/* returns an upper bound of the row's encoded size in a post's status document */
size_t post_row_bytes_max(const struct post_row *row);

/* Decodes the stored status of a TAXII POST; views point into the document. False: the document is not such a status. */
bool post_status_read(struct post_status *out, struct bytes document) MUST_USE;

/* The subject to erase: values (kind 0: an object's id), and the ids of objects that contain them, each prefixed with its size (2
   bytes). */
struct post_subject {
    struct schema_list values;
    struct bytes ids;
};
SCHEMA_FOR(post_subject);

/* Erases a subject from a post's status document: appends the document without the rows that name one of the subject's object ids,
   or whose reason for refusal contains one of its values as a word. The counts of objects stay unchanged. Returns how many rows
   were removed; if 0, nothing is appended. */
uint64_t post_status_without(struct buf *out, struct bytes document, const struct post_subject *subject);

#endif
