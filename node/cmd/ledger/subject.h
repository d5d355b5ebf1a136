/* subject: collects a node's data about a value or a person, the related ledger rows, and the places that were not searched; for
   `comity ledger subject` and `erase`. */
#ifndef NODE_SUBJECT_H
#define NODE_SUBJECT_H

#include "gossip/records/item.h"
#include "node/cmd/cli/agency_nodes.h"
#include "node/cmd/ledger/ledger_row.h"
#include "node/engine/ledger/subject_rules.h"
#include "node/formats/stix/particular_terms.h"

#define SUBJECT_HELD_MAX 10000 /* the most objects listed; with more, the name is too common to mean one person */

/* A stored object that concerns the subject, with the log entry of the block that carried it. */
struct held {
    uint64_t cursor, seq, arrived_ms;
    uint8_t node_id[NODE_ID_BYTES];
    char author[TRUST_NAME_BYTES_MAX + 1];
    bool personal;                 /* the object is marked as personal or police data */
    bool by_text;                  /* found by the text scan, not by the index */
    bool named;                    /* the object contains the value itself, not just a similar name */
    struct particular_match match; /* how closely the object matches the searched value or name, if the text scan found it */
    bool on_hold;                  /* a court order will keep a copy even after an erasure */
    bool kept;                     /* no longer searchable, but kept under a court order */
    bool linked;                   /* it was found by the id or an identifier of the person's record */
    uint64_t thing;                /* set by subject_links: a hash of the object's id */
    bool own_record;               /* it is kept under a case, and has no log entry */
    /* id, in hexadecimal, of the sibling that holds the object; empty: this node holds it, and perhaps siblings do too */
    char at[2 * NODE_ID_BYTES + 1];
    struct buf encoded;
    struct buf readers; /* ids of the agencies that the object was disclosed to according to the ledger, each once */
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
    struct subject_meanings meanings;
    struct person_wanted wanted;
    struct ledger_source source;
    struct ledger_names names;
    struct held *held;
    size_t held_count, held_capacity;
    struct found *found;
    size_t found_count, found_capacity;
    bool more;     /* more objects are stored than are listed */
    uint64_t read; /* number of stored objects whose text was scanned for the subject */
    bool memory_failed;
    /* the objects now arriving come from the scan of all texts, which follows the search in the index */
    bool scanning;
    /* number of objects that were found through the index of values, before the scan of all texts */
    size_t indexed_count;
    bool readers_wanted;       /* for each object found about the subject, also look up which agencies received it */
    struct buf readers;        /* with readers_wanted: ids of all agencies that got data on the subject, also data that are gone */
    struct agency_nodes nodes; /* the agency's other nodes and whether they answered; filled in by subject_nodes */
    /* hexadecimal id of the sibling node whose search results are being read; empty: the results are this node's own */
    char at[2 * NODE_ID_BYTES + 1];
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
