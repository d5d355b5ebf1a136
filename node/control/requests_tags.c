/* The field tables of the bodies in requests_tags.h. */
#include "node/control/requests_tags.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_tags, WORD("show"), STR(subject), STR(author));
SCHEMA_SHORT(ask_tag, 7, NULL, STR(verb), STRS(tags), STRS(subjects), STR(author), UINTS(cursors), STR(filter), UINT(after),
             UINT(tlp, 0, TLP_RED));
