#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/runtime/rows.h"

#include <string.h>

bool exclusion_copy(struct bytes word) { return word.size > 0 && word.data[0] == EXCLUSION_COPY; }

bool exclusion_lets(struct bytes word, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    bool named = false;
    if (word.size == 0) return true;
    for (size_t at = 1; at + AGENCY_ID_BYTES <= word.size && !named; at += AGENCY_ID_BYTES)
        named = memcmp(word.data + at, agency_id, AGENCY_ID_BYTES) == 0;
    return (word.data[0] == EXCLUSION_FROM && !named) || (word.data[0] == EXCLUSION_BUT_TO && named);
}

void exclusion_keep(struct store_batch *batch, uint64_t block, struct bytes word) {
    if (word.size == 0) return;
    rows_put(batch, ROW_KEY(ROW_WITHHELD, block), word);
}

void exclusion_of(struct store *store, uint64_t block, struct buf *out) {
    buf_clear(out);
    if (rows_get(store, ROW_KEY(ROW_WITHHELD, block), out, NULL) != OK) {
        buf_clear(out);
        buf_put_u8(out, EXCLUSION_BUT_TO);
    }
}
