/* requests_ledger: the disclosure ledger, and finding and erasing all data about a value.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* ANSWER_LEDGER..., DONE [count uint, last uint]. The answers are told_ledger_row for LEDGER_ROWS, told_ledger_head for
   LEDGER_HEADS (the signed ends), and otherwise told_ledger_block. */
REQUEST(136, ASK_LEDGER, "ledger", TABLE(ask_ledger), BY_LOGIN, 0, ledger_ask)
/* Records that the ledger is exported, then signs its end. DONE [number uint, 0] once both are durable. */
REQUEST(137, ASK_LEDGER_SIGN, "ledger sign", TABLE(ask_name), BY_LOGIN, 0, ledger_ask_sign)
/* Every stored version of every object that contains one of the values (kind 0: that has this id). ANSWER_HELD told_held..., DONE
   [count uint, more uint]. */
REQUEST(138, ASK_SUBJECT, "subject", TABLE(ask_values), BY_LOGIN, SHOWS, ledger_ask_subject)
/* For each row about a block of this node: ANSWER_HELD... for the block's objects that are still stored, then ANSWER_LEDGER
   told_disclosed. DONE [next row uint or 0 at the end, last uint: the `until` of the next request]. */
REQUEST(155, ASK_DISCLOSED, "ledger objects", TABLE(ask_disclosed), BY_LOGIN, SHOWS, disclosed_ask)
/* Erases the objects with these values (own objects are recalled), their copies in the outbox and in POST status documents, and the
   details of these rows. ANSWER_LEDGER told_erased, then the answer of `recall`. */
REQUEST(139, ASK_ERASE, "erase", TABLE(ask_erase), BY_LOGIN, 0, ledger_erase_ask)

/* The same for all nodes of this agency. For each node, this one first: a document {answered, here, node, why: the reason for no
   answer}, then that node's answer as described below. DONE [other nodes uint]. */
VERBS(154, ASK_NODES)
/* A document with the node's verdict on its ledger (ledger_check_document). */
VERB(ASK_NODES, "verify", "nodes verify", TABLE(ask_verb), BY_LOGIN, 0, nodes_ask_verify)
/* ANSWER_HELD, ANSWER_KEPT (the same for objects that only a legal hold keeps), ANSWER_LEDGER, and a document {more,
   texts_read}. */
VERB(ASK_NODES, "subject", "nodes subject", TABLE(ask_nodes_subject), BY_LOGIN, SHOWS, nodes_ask_subject)
/* A document {erased}. A node that does not answer now erases and answers when it returns. */
VERB(ASK_NODES, "erase", "nodes erase", TABLE(ask_noted), BY_LOGIN, 0, nodes_ask_erase)
/* Another node's erasure that waited for a second person here. DONE [] once it has begun. */
REQUEST(165, ASK_ERASE_FOR_NODE, "erase for another node", TABLE(ask_erase_for_node), BY_LOGIN, 0, nodes_ask_erase_here)

#elif !defined NODE_REQUESTS_LEDGER_H
#define NODE_REQUESTS_LEDGER_H

#include "node/control/bodies.h"
#include "node/store/store.h"

enum ledger_part { LEDGER_ROWS = 1, LEDGER_HEADS = 2, LEDGER_BLOCKS = 3, LEDGER_WITNESSES = 4 };
/* until 0: to the end. */
struct ask_ledger {
    enum ledger_part part;
    uint64_t from;
    uint64_t until;
};
SCHEMA_FOR(ask_ledger);

/* A row as it is stored; damaged or erased parts are empty. */
struct told_ledger_row {
    uint64_t number;
    struct bytes row;
    enum disclosure_state row_state, details_state;
    struct bytes written, salt, details;
    uint64_t gone; /* told_disclosed only: how many of the block's objects are no longer stored */
};
SCHEMA_FOR(told_ledger_row);
SCHEMA_AS(told_disclosed, told_ledger_row);
/* head empty: it is damaged. */
struct told_ledger_head {
    struct bytes head;
};
SCHEMA_FOR(told_ledger_head);

/* A BLOCK entry of this node, which must have rows; or a CHECKPOINT, with its content in place of the Merkle root. */
struct told_ledger_block {
    uint64_t seq;
    uint8_t node_id[NODE_ID_BYTES];
    uint8_t root[HASH_BYTES];
};
SCHEMA_FOR(told_ledger_block);

/* Selects rows by number (until 0: to the end), time and the recipient's agency id (empty: any). */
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

/* rows: ledger rows whose details are erased. cursors: items that have the value in their text only, which no index covers.
   before_ms: only versions that their author wrote until then; 0: all. */
struct ask_erase {
    struct schema_list values;
    struct schema_list rows;
    struct bytes reason;
    struct schema_list cursors;
    uint64_t before_ms;
};
SCHEMA_FOR(ask_erase);

/* Counts of other agencies' objects, ledger rows, objects in the outbox, and rows of POST status documents. */
struct told_erased {
    uint64_t others;
    uint64_t rows;
    uint64_t waited;
    uint64_t statuses;
};
SCHEMA_FOR(told_erased);

/* known: the question_version_mark of each version to leave out. */
struct ask_nodes_subject {
    struct bytes value;
    struct bytes known;
};
SCHEMA_FOR(ask_nodes_subject);

/* id, node_id: the question, and the node that asked it. since_ms: what was published later stays. */
struct ask_erase_for_node {
    uint8_t id[16], node_id[16];
    uint64_t since_ms;
    struct bytes by, value, reason;
};
SCHEMA_FOR(ask_erase_for_node);

#endif
