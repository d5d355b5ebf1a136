/* subject: collects a node's data about a value or a person, the related ledger rows, and the places that were not searched; for
   `comity ledger subject` and `erase`. */
#ifndef NODE_SUBJECT_H
#define NODE_SUBJECT_H

#include "gossip/records/item.h"
#include "node/cmd/cli/agency_nodes.h"
#include "node/cmd/ledger/ledger_row.h"
#include "node/engine/ledger/subject_rules.h"

#define SUBJECT_HELD_MAX 10000 /* the most objects listed; with more, the name is too common to mean one person */

/* A stored object, or the block that carried it. */
struct held {
    uint64_t cursor, seq, arrived_ms;
    uint8_t node_id[NODE_ID_BYTES];
    char author[TRUST_NAME_BYTES_MAX + 1];
    bool personal;                  /* the object is marked as personal or police data */
    bool by_text;                   /* found by the text scan, not by the index */
    bool named;                     /* the object contains the value itself, not just a similar name */
    bool on_hold;                   /* a court order will keep a copy even after an erasure */
    bool kept;                      /* no longer searchable, but kept under a court order */
    char at[2 * NODE_ID_BYTES + 1]; /* the node of this agency that holds it; empty: this one, perhaps others too */
    struct buf encoded;
    struct buf readers; /* ids of the agencies that the object was disclosed to according to the ledger, each once */
};

/* A ledger row that concerns the value, as one line. */
struct found {
    uint64_t number;
    enum disclosure_kind kind;
    bool details; /* the row's details still exist */
    struct buf line;
};

struct subject {
    const struct invocation *invocation;
    const char *value;
    struct subject_meanings meanings;
    struct ledger_source source;
    struct ledger_names names;
    struct held *held;
    size_t held_count, held_capacity;
    struct found *found;
    size_t found_count, found_capacity;
    bool more;     /* more objects are stored than are listed */
    uint64_t read; /* number of texts scanned */
    bool memory_failed;
    bool scanning;                  /* the text scan is running; the index's results came before it */
    size_t indexed_count;           /* number of results from the index */
    bool readers_wanted;            /* also look up the recipients of each object */
    struct agency_nodes nodes;      /* the agency's other nodes and whether they answered; filled in by subject_nodes */
    char at[2 * NODE_ID_BYTES + 1]; /* the node whose answer is being read; empty: this node */
};

/* Queries the running node, and prints any error. Release with subject_close, also after a failure. */
enum outcome subject_open(struct subject *subject, const struct invocation *invocation, const char *value, bool readers) MUST_USE;
/* Adds the objects and ledger rows of this agency's other nodes. A node that does not answer is listed as not searched. */
enum outcome subject_nodes(struct subject *subject) MUST_USE;
void subject_close(struct subject *subject);

/* Buffer size for the description of a data source that may contain personal data and was not searched. The function below iterates
   over these sources, and returns false at the end. */
#define SUBJECT_PLACE_BYTES 320
bool subject_not_searched(char out[static SUBJECT_PLACE_BYTES], const struct subject *subject, size_t index);

#endif
