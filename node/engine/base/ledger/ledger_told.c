#include "node/engine/base/ledger/ledger_told.h"

#include <string.h>

static bool copy_exactly(void *out, size_t size, struct bytes from) {
    if (from.size == size) memcpy(out, from.data, size);
    return from.size == size;
}

struct told_ledger_row ledger_record_told(uint64_t number, const struct disclosure_record *record) {
    const bool row = record->row_state == DISCLOSURE_GOOD, details = record->details_state == DISCLOSURE_GOOD;
    return (struct told_ledger_row){.number = number,
                                    .row = bytes_of(record->row, row ? sizeof record->row : 0),
                                    .row_state = record->row_state,
                                    .details_state = record->details_state,
                                    .written = bytes_of(record->written, details ? sizeof record->written : 0),
                                    .salt = bytes_of(record->salt, details ? sizeof record->salt : 0),
                                    .details = bytes_of(record->details.data, details ? record->details.size : 0)};
}

void ledger_record_read(struct disclosure_record *record, const struct told_ledger_row *told) {
    record->row_state = told->row_state;
    record->details_state = told->details_state;
    if (!copy_exactly(record->row, sizeof record->row, told->row) && told->row_state == DISCLOSURE_GOOD)
        record->row_state = DISCLOSURE_DAMAGED;
    bool whole = copy_exactly(record->written, sizeof record->written, told->written) &&
                 copy_exactly(record->salt, sizeof record->salt, told->salt);
    if (!whole && told->details_state == DISCLOSURE_GOOD) record->details_state = DISCLOSURE_DAMAGED;
    buf_clear(&record->details);
    buf_put(&record->details, told->details);
}
