#include "node/control/page_record.h"

#include "gossip/codec/schema_table.h"

#define FIXED_BYTES 28

size_t page_record_bytes(const struct page_record *record) {
    return FIXED_BYTES + record->author.size + record->encoded.size + record->agency.size + record->reasons.size;
}

LAYOUT(page_record, U64(cursor), U64(added_us), U8(tlp, 0, TLP_RED), U8(versions), U8(verdict.value, 0, VERDICT_REASON_END - 1),
       U8(verdict.own, 0, VERDICT_REASON_END - 1), BIN8(author), BIN32(encoded), BIN8(agency), BIN16(reasons));

bool page_record_next(struct page_record *out, struct cursor *in) {
    struct pack_reader reader = {*in};
    bool good = schema_next(out, page_record_schema(), &reader);
    *in = reader.cursor;
    return good;
}
