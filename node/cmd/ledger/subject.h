/* subject: collects a node's data about a value or a person, the related ledger rows, and the places that were not searched; for
   `comity ledger subject` and `erase`. */
#ifndef NODE_SUBJECT_H
#define NODE_SUBJECT_H

#include "gossip/records/item.h"
#include "node/cmd/cli/agency_nodes.h"
#include "node/cmd/ledger/ledger_row.h"
#include "node/formats/values/observable.h"

#define SUBJECT_CANDIDATES_MAX (OBSERVABLE_CANDIDATES_MAX + 1)
#define SUBJECT_HELD_MAX       10000 /* objects that are told; of more the name is too common to mean one person */

/* An object that is held, or the block that brought it. */
struct held {
    uint64_t cursor, seq, arrived_ms;
    uint8_t node_id[NODE_ID_BYTES];
    char author[TRUST_NAME_BYTES_MAX + 1];
    bool personal;                  /* marked as personal or police data */
    bool by_text;                   /* no index led to it, but its words */
    bool named;                     /* the value itself stands in it; else only a name like it */
    bool on_hold;                   /* a copy of it will stay, by a court's order */
    bool kept;                      /* nobody finds it any more: a court has ordered to keep it */
    char at[2 * NODE_ID_BYTES + 1]; /* the node of this agency that holds it; empty: this one, perhaps others too */
    struct buf encoded;
    struct buf readers; /* agencies that it was disclosed to, by the ledger: ids, each once */
};

/* A row that has to do with the value, as one line. */
struct found {
    uint64_t number;
    enum disclosure_kind kind;
    bool details; /* they are there */
    struct buf line;
};

struct subject {
    const struct invocation *invocation;
    const char *value;
    struct arena arena;
    struct observable candidates[SUBJECT_CANDIDATES_MAX];
    size_t candidate_count;
    struct ledger_source source;
    struct ledger_names names;
    struct held *held;
    size_t held_count, held_capacity;
    struct found *found;
    size_t found_count, found_capacity;
    bool more;     /* held than were handed out */
    uint64_t read; /* texts that were read for it */
    bool memory_failed;
    bool scanning;                  /* texts are read; what the index knows has come before: */
    size_t indexed_count;           /* so many */
    bool readers_wanted;            /* also look up the recipients of each object */
    struct agency_nodes nodes;      /* asked by subject_nodes */
    char at[2 * NODE_ID_BYTES + 1]; /* whose answer is read; empty: this node's */
};

/* Asks the running node; says what is wrong. Release with subject_close, also after a failure. */
enum outcome subject_open(struct subject *subject, const struct invocation *invocation, const char *value, bool readers) MUST_USE;
/* Adds what the other nodes of this agency hold, and what their ledgers tell. A node that does not answer is among what was not
   searched. */
enum outcome subject_nodes(struct subject *subject) MUST_USE;
void subject_close(struct subject *subject);

/* Where personal data may stand that nobody looked at: each in turn; false: there are no more. */
#define SUBJECT_PLACE_BYTES 320
bool subject_not_searched(char out[static SUBJECT_PLACE_BYTES], const struct subject *subject, size_t index);

#endif
