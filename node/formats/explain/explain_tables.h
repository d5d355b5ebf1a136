/* explain_tables: field tables for explain.h, following PROTOCOL.md: cards, agencies' records, and entries with their bodies. Their
   real decoders are hand-written for speed and have no table; tests check that these tables agree with them. */
#ifndef NODE_EXPLAIN_TABLES_H
#define NODE_EXPLAIN_TABLES_H

#include "gossip/codec/schema.h"

/* Field tables for log entries. explain_entry_head describes the header common to all entries. explain_entry_body returns the table
   for the body of an entry of this type; null if the body has no fields. */
extern const struct schema explain_entry_head;
const struct schema *explain_entry_body(unsigned type);
extern const struct schema explain_card_head, explain_request_head, explain_offer, explain_record_head, explain_root, explain_node,
    explain_revoke, explain_keyfile;

#endif
