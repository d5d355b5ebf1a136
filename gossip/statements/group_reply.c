#include "gossip/statements/group_reply.h"

#include "gossip/records/marks.h"
#include "gossip/codec/schema_table.h"

SCHEMA(group_reply, IS(1), FIXED(group_id), UINT(answer, GROUP_JOINS, GROUP_LEAVES), UINT(at_ms));

static bool link_sound(const void *record) {
    const struct group_link *link = record;
    return link->agreement.size == 0 || link->agreement.size == HASH_BYTES;
}

SCHEMA_WITH(group_link, 0, link_sound, IS(1), FIXED(group_id), UINT(at_ms, 1), BIN(agreement, 0, HASH_BYTES),
            STR(case_ref, 0, MARKS_NAME_BYTES_MAX));
