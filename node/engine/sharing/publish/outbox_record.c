#include "node/engine/sharing/publish/outbox_record.h"

#include "gossip/codec/schema_table.h"
#include "node/control/items_body.h"

#define VERSION 4 /* version 3 named no list, version 2 no publisher either, and version 1 had no exclusion list */

#define AFTER_VERSION U8(tlp, 0, TLP_RED), U8(recipients), FLAG(group_set), IDS16(agencies, AGENCY_ID_BYTES)
LAYOUT_OF(outbox_record, outbox_record, U8(version, 1, 2), AFTER_VERSION, REST(items));
LAYOUT_OF(outbox_record_group, outbox_record, U8(version, 1, 2), AFTER_VERSION, FIXED(group_id), BIN32(withheld), REST(items));
LAYOUT_OF(outbox_record_group_first, outbox_record, U8(version, 1, 2), AFTER_VERSION, FIXED(group_id), REST(items));
LAYOUT_OF(outbox_record_user, outbox_record, U8(version, 3, 3), AFTER_VERSION, FIXED(group_id), BIN32(withheld), CHARS8(by),
          U32(uid), REST(items));
LAYOUT_OF(outbox_record_list, outbox_record, U8(version, VERSION, VERSION), AFTER_VERSION, FIXED(group_id), BIN32(withheld),
          CHARS8(by), U32(uid), FIXED(list.bytes), U64(valid_for_ms), REST(items));

enum err outbox_record_write(struct buf *out, const struct outbox_record *record) {
    struct outbox_record newest = *record;
    newest.version = VERSION;
    return schema_write(out, outbox_record_list_schema(), &newest);
}

bool outbox_record_read(struct outbox_record *out, struct bytes bytes) {
    if (bytes.size < 4) return false;
    const uint8_t version = bytes.data[0];
    const struct schema *form = version == VERSION   ? outbox_record_list_schema()
                                : version == 3       ? outbox_record_user_schema()
                                : bytes.data[3] == 0 ? outbox_record_schema()
                                : version > 1        ? outbox_record_group_schema()
                                                     : outbox_record_group_first_schema();
    *out = (struct outbox_record){0};
    return schema_read(out, form, bytes) == OK;
}

void outbox_record_item(struct buf *items, unsigned flags, struct bytes encoded) {
    buf_put_u8(items, (uint8_t)flags);
    buf_put_u32(items, (uint32_t)encoded.size);
    buf_put(items, encoded);
}

uint64_t outbox_record_count(const struct outbox_record *record) {
    struct cursor cursor = cursor_of(record->items);
    struct items_row row;
    uint64_t count = 0;
    while (cursor.left > 0 && items_body_next(&row, &cursor)) count++;
    return count;
}
