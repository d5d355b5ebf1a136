/* The field tables of the bodies in requests_tags.h. */
#include "node/control/requests_tags.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_tags, WORD("show"), STR(subject), STR(author));
SCHEMA(ask_tag, STR(verb), STRS(tags), STRS(subjects), STR(author), UINTS(cursors), STR(filter), UINT(after));
