/* explain_tables: the fields of what travels between nodes, as PROTOCOL.md lists them, for people (explain.h): cards, records of
   agencies, and entries with their bodies. Decoders that are faster by hand have no table of their own; tests hold these against
   them. */
#ifndef NODE_EXPLAIN_TABLES_H
#define NODE_EXPLAIN_TABLES_H

#include "gossip/codec/schema.h"

/* The header common to all entries, and the body of an entry of this type; null: a body without fields. */
extern const struct schema explain_entry_head;
const struct schema *explain_entry_body(unsigned type);
extern const struct schema explain_card_head, explain_request_head, explain_offer, explain_record_head, explain_root, explain_node,
    explain_revoke, explain_keyfile;

#endif
