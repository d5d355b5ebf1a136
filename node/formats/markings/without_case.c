#include "node/formats/markings/without_case.h"

#include "gossip/records/marks.h"

/* `legal_basis` replaces the item's own; null: that stays. */
static enum err item_put(struct buf *out, const struct item *item, const struct bytes *legal_basis) {
    struct item copy = *item;
    struct marks marks;
    SCOPED struct buf encoded = {0};
    enum err err = marks_decode(&marks, item->marks);
    marks.case_ref = bytes_of(NULL, 0);
    if (legal_basis) marks.legal_basis = *legal_basis;
    if (err == OK && !marks_empty(&marks)) err = marks_write(&encoded, &marks);
    copy.marks = bytes_of_buf(&encoded);
    if (err == OK) err = item_encode(out, &copy);
    return err;
}

enum err without_case(struct buf *out, const struct item *item, struct bytes legal_basis) {
    return item_put(out, item, legal_basis.size > 0 ? &legal_basis : NULL);
}

enum err without_case_and_basis(struct buf *out, const struct item *item) { return item_put(out, item, &(struct bytes){0}); }
