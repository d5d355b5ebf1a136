/* post_status: what became of a POST, as the web process has it kept by the engine (post_store.h): MessagePack, so that the engine, which reads no JSON,
   can take a subject out of it. Ids and reasons are what a client and the intake wrote: any bytes. Pure. */
#ifndef NODE_POST_STATUS_H
#define NODE_POST_STATUS_H

#include "gossip/schema_struct.h"
#include "node/control/bodies.h"

/* What became of one object. */
struct post_row {
    struct bytes id;      /* as posted; empty: it has none */
    struct bytes version; /* a moment; empty: it has none */
    struct bytes message; /* why it was refused; no data: it was not */
};
SCHEMA_FOR(post_row);
static inline bool post_row_refused(const struct post_row *row) { return row->message.data != NULL; }

struct post_status {
    bool complete;
    uint64_t asked_ms;                   /* wall clock */
    uint64_t total, successes, failures; /* objects; the rows may tell of fewer */
    struct bytes away;                   /* which recipients are away, and get what was published later; empty: none */
    struct schema_list rows;
};

void post_status_write(struct buf *out, const struct post_status *status);
size_t post_row_bytes_max(const struct post_row *row); /* it takes no more */

/* Views into the document. False: this is none. */
bool post_status_read(struct post_status *out, struct bytes document) MUST_USE;

/* Of whom nothing may stay: values (kind 0: an object's id), and the ids of objects that tell of them, each behind its size (2 bytes). */
SCHEMA_STRUCT(post_subject, (RECORDS, values, observable), (BIN, ids));
/* The document without rows that name one of these ids, or whose reason holds one of the values as a word; the counts stay. Returns how many rows
   went; 0: nothing is appended. */
uint64_t post_status_without(struct buf *out, struct bytes document, const struct post_subject *subject);

#endif
