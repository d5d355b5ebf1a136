/* holdings: what a sink knows of each object: whether the cluster has it, in which form, and which pass last saw it at the node. In
   memory only. Rows stay until the table is cleared. */
#ifndef NODE_HOLDINGS_H
#define NODE_HOLDINGS_H

#include "crypto/bytes.h"

#define SINK_KEY_BYTES 16
#define SINK_KEY_CHARS (2 * SINK_KEY_BYTES)

struct holding {
    uint8_t key[SINK_KEY_BYTES];
    uint64_t digest;   /* a hash of the object's document as the cluster has it */
    uint64_t handle;   /* by which the cluster removes that document, if it needs one */
    uint64_t cursor;   /* the cursor of the object's version that the node sent last */
    uint64_t until_ms; /* when the object stops being an indicator to act on; 0: never */
    uint32_t pass;     /* the number of the last pass over the feed in which the node sent this object; 0: none */
    uint32_t batch;    /* the number of the last batch of changes that included this object */
    uint32_t day;      /* the day on which the object's document was written to the cluster, in days since 1970 */
    bool used, stored;
    bool withheld; /* the object is kept out of the cluster because it is personal data */
    bool rejected; /* the cluster has refused the object's document */
};

/* A hash table with a row for each object that the sink knows. Zero-initialise it. */
struct holdings {
    struct holding *rows;
    size_t count, capacity;
    uint8_t secret[16]; /* key of the table's hash function, so that no author can choose ids that collide */
};

void holdings_free(struct holdings *holdings);

/* Rows move when one is added. Null: there is none. */
struct holding *holdings_find(const struct holdings *holdings, const uint8_t key[static SINK_KEY_BYTES]);
/* Finds the row, or adds an empty one. Null without memory. */
struct holding *holdings_add(struct holdings *holdings, const uint8_t key[static SINK_KEY_BYTES]);

/* The name of an object in the cluster: the same at all nodes, and different for two agencies that use one id. */
void sink_key_of(uint8_t out[static SINK_KEY_BYTES], struct bytes agency, struct bytes id);
/* The name of the further document with this number of the object with this key. */
void sink_key_of_part(uint8_t out[static SINK_KEY_BYTES], const uint8_t key[static SINK_KEY_BYTES], uint32_t number);
/* Reads a key in small hexadecimal digits. */
bool sink_key_parse(uint8_t out[static SINK_KEY_BYTES], struct bytes text);
/* Tells two documents apart, within one run of the program. */
uint64_t sink_digest(struct bytes document);

#endif
