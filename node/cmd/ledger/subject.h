/* subject: collects a node's data about a value or a person, the related ledger rows, and the places that were not searched; for
   `comity ledger subject` and `erase`. */
#ifndef NODE_SUBJECT_H
#define NODE_SUBJECT_H

#include "node/cmd/cli/agency_nodes.h"
#include "node/cmd/ledger/ledger_row.h"
#include "node/engine/privacy/findings.h"

#define SUBJECT_HELD_MAX 10000 /* the most objects listed; with more, the name is too common to mean one person */

/* A ledger row that concerns the value, as one line. */
struct found {
    uint64_t number;
    enum disclosure_kind kind;
    bool similar;  /* it has only the hash of a name that sounds like the one asked for */
    bool recorded; /* it records a search for the value, its erasure, or its block */
    bool reason;   /* a text that somebody typed into it has the value */
    struct buf line;
};

struct subject {
    const struct invocation *invocation;
    const char *value;
    struct findings data;
    struct ledger_source source;
    struct ledger_names names;
    struct found *found;
    size_t found_count, found_capacity;
    uint64_t read;             /* number of stored objects whose text was scanned for the subject */
    bool readers_wanted;       /* for each object found about the subject, also look up which agencies received it */
    struct agency_nodes nodes; /* the agency's other nodes and whether they answered; filled in by subject_nodes */
};

/* Asks the running node for the objects and ledger rows about `value`, a value or a person's name, and prints any error. With
   `readers`, also finds the recipients of each object. Release with subject_close, also after a failure. */
enum outcome subject_open(struct subject *subject, const struct invocation *invocation, const char *value, bool readers) MUST_USE;
/* Adds the objects and ledger rows of this agency's other nodes. A node that does not answer is listed as not searched. */
enum outcome subject_nodes(struct subject *subject) MUST_USE;
/* Adds the requests, alerts and tasks that name one of the person's records by its id, or have one of its identifiers. */
enum outcome subject_links(struct subject *subject) MUST_USE;
void subject_close(struct subject *subject);

/* Buffer size for the description of a data source that may contain personal data and was not searched. The function below iterates
   over these sources, and returns false at the end. */
#define SUBJECT_PLACE_BYTES 320
bool subject_not_searched(char out[static SUBJECT_PLACE_BYTES], const struct subject *subject, size_t index);

#endif
