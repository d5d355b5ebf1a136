/* holdings: what a sink knows of each object: whether the cluster has it, in which form, and which pass last saw it at the node. In
   memory only. Rows stay until the table is cleared. */
#ifndef NODE_HOLDINGS_H
#define NODE_HOLDINGS_H

#include "crypto/bytes.h"

#define SINK_KEY_BYTES 16
#define SINK_KEY_CHARS (2 * SINK_KEY_BYTES)

struct holding {
    uint8_t key[SINK_KEY_BYTES];
    uint64_t digest;   /* of the document that the cluster has */
    uint64_t handle;   /* by which the cluster removes that document, if it needs one */
    uint64_t cursor;   /* of the version that the node sent last */
    uint64_t until_ms; /* when it stops being an indicator to act on; 0: never */
    uint32_t pass;     /* the last one that the node told of it; 0: none */
    uint32_t batch;    /* the last one that changed it */
    uint32_t day;      /* on which its document was written, since 1970 */
    bool used, stored;
    bool withheld; /* as personal data */
    bool rejected; /* by the cluster */
};

/* Zero-initialise it. */
struct holdings {
    struct holding *rows;
    size_t count, capacity;
    uint8_t secret[16]; /* so that no author can choose ids that crowd one place */
};

void holdings_free(struct holdings *holdings);

/* Rows move when one is added. Null: there is none. */
struct holding *holdings_find(const struct holdings *holdings, const uint8_t key[static SINK_KEY_BYTES]);
/* Finds the row, or adds an empty one. Null without memory. */
struct holding *holdings_add(struct holdings *holdings, const uint8_t key[static SINK_KEY_BYTES]);

/* The name of an object in the cluster: the same at all nodes, and different for two agencies that use one id. */
void sink_key_of(uint8_t out[static SINK_KEY_BYTES], struct bytes agency, struct bytes id);
/* Reads a key in small hexadecimal digits. */
bool sink_key_parse(uint8_t out[static SINK_KEY_BYTES], struct bytes text);
/* Tells two documents apart, within one run of the program. */
uint64_t sink_digest(struct bytes document);

#endif
