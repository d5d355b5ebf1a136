/* The changes of a correction, made to another version of the object (correction.h). */
#include "node/formats/stix/correction.h"

struct transfer {
    struct bytes other, before;
    struct bytes sought; /* a property */
    bool differs;        /* in it, `other` from `before` */
    struct buf text;
    bool changed, conflict, failed;
};

static void difference_note(void *context, struct bytes property, struct bytes before, struct bytes after) {
    struct transfer *transfer = context;
    (void)before;
    (void)after;
    transfer->differs |= bytes_equal(property, transfer->sought);
}

static void change_make(void *context, struct bytes property, struct bytes before, struct bytes after) {
    struct transfer *transfer = context;
    struct buf key = {0}, text = {0};
    (void)before;
    if (bytes_equal_text(property, "object_marking_refs")) return;
    transfer->sought = property;
    transfer->differs = false;
    transfer->failed |= !correction_changes(transfer->other, transfer->before, difference_note, transfer);
    /* A description of its own is not the wrong one. But these two may have the wrong value beside others. */
    transfer->conflict |= transfer->differs && (bytes_equal_text(property, "pattern") || bytes_equal_text(property, "extensions"));
    if (transfer->differs) return;
    buf_put(&key, property);
    buf_put_u8(&key, 0);
    transfer->failed |= key.failed || !correction_member_set(&text, bytes_of_buf(&transfer->text), (const char *)key.data, after);
    transfer->changed = true;
    buf_free(&key);
    buf_free(&transfer->text);
    transfer->text = text;
}

enum err correction_transfer(struct buf *out, struct bytes other, struct bytes before, struct bytes after) {
    struct transfer transfer = {.other = other, .before = before};
    buf_put(&transfer.text, other);
    const bool good = correction_changes(before, after, change_make, &transfer) && !transfer.failed && !transfer.text.failed;
    buf_put(out, bytes_of_buf(&transfer.text));
    buf_free(&transfer.text);
    return !good || out->failed ? ERR_MEMORY : transfer.conflict ? ERR_DENIED : transfer.changed ? OK : ERR_NOT_FOUND;
}
