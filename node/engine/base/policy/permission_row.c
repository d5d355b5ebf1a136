#define _GNU_SOURCE /* memmem */
#include "node/engine/base/policy/permission_row.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/policy/facts.h"

#include <string.h>

SCHEMA(permission_row, IS(1), BOOL(head.of_us), UINT(head.state, PERMISSION_ASKED, PERMISSION_WITHDRAWN), STR(permit.object_id),
       FIXED(permit.node_id), UINT(permit.seq), UINT(permit.index), FIXED(permit.leaf), FIXED(head.other), FIXED(permit.reader),
       UINT(permit.until_ms), UINT(permit.codes), STR(permit.reason), STR(permit.grant_id), UINT(head.at_ms));

bool permission_row_having(const struct engine *engine, struct bytes field, size_t *at, struct permission_row *row) {
    for (const struct records *records = permission_rows_of(engine); *at < records->count; ++*at) {
        const struct bytes value = records_at(records, *at);
        if (field.size > 0 && memmem(value.data, value.size, field.data, field.size) && permission_row_read(row, value))
            return true;
    }
    return false;
}

size_t permission_facts(const struct engine *engine, struct policy_permission *out, size_t max, const uint8_t *leaf,
                        const uint8_t author[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]) {
    const struct bytes field = leaf ? bytes_of(leaf, HASH_BYTES) : bytes_of(reader, AGENCY_ID_BYTES);
    struct permission_row row;
    size_t count = 0;
    for (size_t i = 0; count < max && permission_row_having(engine, field, &i, &row); i++) {
        if (row.head.of_us || row.head.state != PERMISSION_GRANTED) continue;
        if (memcmp(row.head.other, author, AGENCY_ID_BYTES) != 0 || memcmp(row.permit.reader, reader, AGENCY_ID_BYTES) != 0)
            continue;
        if (leaf && memcmp(row.permit.leaf, leaf, HASH_BYTES) != 0) continue;
        /* Mark the permission as verified: it came in its author's own log, whose signatures are checked before it is read. */
        out[count] = (struct policy_permission){
            .object_id = row.permit.object_id, .handling = row.permit.codes, .until_ms = row.permit.until_ms, .verified = true};
        memcpy(out[count++].to, row.permit.reader, AGENCY_ID_BYTES);
    }
    return count;
}
