#include "gossip/statements/inquiry.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/ledger/ledger.h"

#include <string.h>

/* Records the personal or police data that a block disclosed, as salted hashes. A search for a value or an id finds the row even
   after the data is gone, but no value can be read from the row. */

#define MARKS_MAX 2048 /* most salted hashes in one ledger row */

struct marking {
    const uint8_t *salt;
    struct buf *out;
    uint32_t count;
    uint64_t left_out;
};

static void mark_put(struct marking *marking, uint8_t kind, struct bytes value) {
    uint8_t asked[DISCLOSURE_ASKED_BYTES];
    if (marking->count == MARKS_MAX) {
        marking->left_out++;
        return;
    }
    disclosure_asked(asked, marking->salt, kind, value);
    pack_write_bin(marking->out, bytes_of(asked, sizeof asked));
    marking->count++;
}

static void item_mark(struct marking *marking, struct bytes encoded) {
    struct item item;
    struct marks marks;
    struct inquiry inquiry;
    if (item_decode(&item, encoded) != OK || item.marks.size == 0 || marks_decode(&marks, item.marks) != OK) return;
    if (!marks.personal && !marks.police) return;
    mark_put(marking, 0, item.id);
    for (size_t i = 0; i < item.observable_count; i++)
        mark_put(marking, (uint8_t)item.observables[i].kind, item.observables[i].value);
    if (bytes_equal_text(item.type, INQUIRY_TYPE) && inquiry_read(&inquiry, item.text) && inquiry.about_text.size > 0)
        mark_put(marking, OBSERVABLE_TEXT, inquiry.about_text);
}

uint64_t ledger_values_put(struct buf *out, const uint8_t salt[static DISCLOSURE_SALT_BYTES], const struct block *block) {
    struct buf marks = {0};
    struct marking marking = {.salt = salt, .out = &marks};
    for (size_t i = 0; i < block_frame_count(block); i++) {
        struct cursor walk = cursor_of(block_frame_plain(block, i));
        struct bytes encoded;
        while (block_frame_next(&walk, &encoded)) item_mark(&marking, encoded);
    }
    pack_write_array(out, marking.count);
    buf_put(out, bytes_of_buf(&marks));
    out->failed |= marks.failed;
    buf_free(&marks);
    return marking.left_out;
}
