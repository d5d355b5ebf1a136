/* subject: what the engine's search (node/engine/law/privacy/privacy_find.h) has found about a value or a person, for
   `comity ledger subject` and `erase`. */
#ifndef NODE_SUBJECT_H
#define NODE_SUBJECT_H

#include "node/cmd/cli/agency_nodes.h"
#include "node/cmd/ledger/ledger_row.h"
#include "node/engine/law/privacy/findings.h"

enum subject_how {
    SUBJECT_HERE = 1,          /* the agency's other nodes are not asked */
    SUBJECT_LINKED_COUNT = 2,  /* what is `linked` counts as `named` */
    SUBJECT_UNDATED_COUNT = 4, /* so does the name without the date of birth that was asked for */
    SUBJECT_ERASING = 8        /* so does what every erasure of the value takes along */
};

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
    unsigned how;              /* bits of enum subject_how */
    struct agency_nodes nodes; /* the agency's other nodes and whether they answered */
};

/* Asks the running node for the objects and ledger rows about `value`, a value or a person's name, and prints any error. A node
   that does not answer is listed as not searched. Release with subject_close, also after a failure. */
enum outcome subject_open(struct subject *subject, const struct invocation *invocation, const char *value, unsigned how) MUST_USE;
void subject_close(struct subject *subject);

/* Buffer size for the description of a data source that may contain personal data and was not searched. The function below iterates
   over these sources, and returns false at the end. */
#define SUBJECT_PLACE_BYTES 320
bool subject_not_searched(char out[static SUBJECT_PLACE_BYTES], const struct subject *subject, size_t index);

#endif
