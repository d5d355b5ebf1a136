/* requests_ledger: the disclosure ledger, and finding and erasing all data about a value.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* Reads the ledger. Reply: ANSWER_LEDGER frames, then [count, last number]. Each frame holds a told_ledger_row for LEDGER_ROWS, a
   told_ledger_head (a signature over the ledger) for LEDGER_HEADS, and otherwise a told_ledger_block. */
REQUEST(136, ASK_LEDGER, "ledger", TABLE(ask_ledger), BY_LOGIN, 0, ledger_ask)
/* Records that the ledger is exported, then signs it up to its last row. Reply, once both are on disk: [row number, 0]. */
REQUEST(137, ASK_LEDGER_SIGN, "ledger sign", TABLE(ask_name), BY_LOGIN | BY_OFFICERS,
        OWN_ROW | NEEDS(EVIDENCE) | IF_STOLEN(HARMLESS), ledger_ask_sign)
/* Finds every stored version of every object that contains one of the values (a value of kind 0 is an object id). Reply:
   ANSWER_HELD frames (struct told_held), then [count, more]. */
REQUEST(138, ASK_SUBJECT, "subject", TABLE(ask_values), BY_LOGIN, SHOWS, ledger_ask_subject)
/* Lists the objects that this node disclosed. Reply, for each ledger row about one of its blocks: ANSWER_HELD frames for the
   block's objects that are still stored, then the row (ANSWER_LEDGER, told_disclosed). Last comes [next row or 0 at the end, the
   `until` for the next request]. */
REQUEST(155, ASK_DISCLOSED, "ledger objects", TABLE(ask_disclosed), BY_LOGIN, SHOWS, disclosed_ask)
/* Erases the objects with the given values (own objects are recalled), their copies in the outbox and in TAXII status documents,
   and the details of the given ledger rows. Reply: ANSWER_LEDGER (struct told_erased), then the same as to ASK_RECALL. */
REQUEST(139, ASK_ERASE, "erase", TABLE(ask_erase), BY_LOGIN, DESTROYS | OWN_ROW | IF_STOLEN(LISTED), ledger_erase_ask,
        SECOND(when_erasing, shows_erasure, seen_without_limit, .confirmed = erasure_confirmed))

/* Ledger checks, searches and erasures at all nodes of this agency. Reply, for each node, this one first: a document {answered,
   here, node, why: the reason for no answer}, then that node's result. Last comes [number of other nodes]. */
VERBS(154, ASK_NODES)
/* Has each node of this agency check its ledger. Each returns a document with the result of its check (ledger_check_document). */
VERB(ASK_NODES, "verify", "nodes verify", TABLE(ask_verb), BY_LOGIN | BY_OFFICERS, 0, nodes_ask_verify)
/* Each node erases the data about a value, and returns a document {erased}. A node that is offline does so when it returns. */
VERB(ASK_NODES, "erase", "nodes erase", TABLE(ask_noted), BY_LOGIN, DESTROYS | OWN_ROW | IF_STOLEN(LISTED), nodes_ask_erase,
     SECOND(when_erasing_elsewhere, shows_erasure_elsewhere, seen_without_limit))
/* Starts an erasure that another node of this agency requested and that needed a second person's approval here. Reply: empty, once
   it has begun. */
REQUEST(165, ASK_ERASE_FOR_NODE, "erase for another node", TABLE(ask_erase_for_node), BY_LOGIN,
        DESTROYS | OWN_ROW | IF_STOLEN(LISTED), nodes_ask_erase_here,
        SECOND(when_erasing, shows_erasure_for_node, seen_without_limit))

#elif !defined NODE_REQUESTS_LEDGER_H
#define NODE_REQUESTS_LEDGER_H

#include "node/control/bodies.h"
#include "node/store/store.h"

enum ledger_part { LEDGER_ROWS = 1, LEDGER_HEADS = 2, LEDGER_BLOCKS = 3, LEDGER_WITNESSES = 4 };
/* Selects ledger records of one kind (`part`) by number; `until` 0 means up to the last one. */
struct ask_ledger {
    enum ledger_part part;
    uint64_t from;
    uint64_t until;
};
SCHEMA_FOR(ask_ledger);

/* A ledger row as it is stored; fields that are damaged or erased are empty. */
struct told_ledger_row {
    uint64_t number;
    struct bytes row;
    enum disclosure_state row_state, details_state;
    struct bytes written, salt, details;
    /* only in the reply to ASK_DISCLOSED: how many objects of the block that this ledger row records are no longer stored */
    uint64_t gone;
};
SCHEMA_FOR(told_ledger_row);
SCHEMA_AS(told_disclosed, told_ledger_row);
/* A signature over the ledger up to some row; `head` is empty if the stored record is damaged. */
struct told_ledger_head {
    struct bytes head;
};
SCHEMA_FOR(told_ledger_head);

/* An entry of this node's log, as sent to a client that checks the ledger against the log. For a BLOCK entry, the ledger must have
   rows about the block, and `root` is the block's Merkle root. For a CHECKPOINT entry, `root` holds the checkpoint's content
   instead. */
struct told_ledger_block {
    uint64_t seq;
    uint8_t node_id[NODE_ID_BYTES];
    uint8_t root[HASH_BYTES];
};
SCHEMA_FOR(told_ledger_block);

/* Selects ledger rows by number (`until` 0: up to the last), by time, and by the recipient's agency id (`to` empty: any). */
struct ask_disclosed {
    uint64_t from;
    uint64_t until;
    uint64_t since_ms;
    uint64_t until_ms;
    struct bytes to;
};
SCHEMA_FOR(ask_disclosed);

struct told_held {
    uint64_t cursor;
    struct bytes author;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    uint64_t arrived_ms;
    struct bytes encoded;
};
SCHEMA_FOR(told_held);

#define ERASURE_FIRST UINT64_MAX /* as `own_end`: it is carried out for the first time, and also covers what is in the outbox */

/* What a sibling's erasure covers when it is carried out later. */
struct erasure_bound {
    uint64_t before_ms; /* only versions written until then; 0: all */
    /* Also those that are dated until then, in this node's blocks below this number: they may have waited in its outbox. */
    uint64_t own_end;
};

/* An erasure of the objects with these values. rows: ledger rows whose details are erased too. cursors: further objects that have a
   value only in free text, which no index covers. */
struct ask_erase {
    struct schema_list values;
    struct schema_list rows;
    struct bytes reason;
    struct schema_list cursors;
    struct erasure_bound bound;
};
SCHEMA_FOR(ask_erase);

/* The result of an erasure: how many objects of other agencies, ledger rows, objects in the outbox, and rows of TAXII status
   documents it erased. */
struct told_erased {
    uint64_t others;
    uint64_t rows;
    uint64_t waited;
    uint64_t statuses;
    uint64_t records; /* the number of own records that were erased */
};
SCHEMA_FOR(told_erased);

/* An erasure that another node of this agency requested. id, node_id: identify the request and that node. since_ms: objects
   published after this time are not erased. */
struct ask_erase_for_node {
    uint8_t id[16], node_id[16];
    uint64_t since_ms;
    struct bytes by, value, reason;
};
SCHEMA_FOR(ask_erase_for_node);

#endif
