#include "node/engine/ledger/ledger_told.h"

#include <string.h>

static bool copy_exactly(void *out, size_t size, struct bytes from) {
    if (from.size == size) memcpy(out, from.data, size);
    return from.size == size;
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
