#include "node/control/items_body.h"

#include "node/control/protocol.h"

static void behind_put(struct buf *out, struct bytes text) {
    if (text.size > 0) buf_put_u32(out, (uint32_t)text.size);
    buf_put(out, text);
}

enum err items_body_put(struct buf *out, unsigned flags, const struct item *item, struct bytes references, struct bytes answers) {
    const size_t start = out->size;
    buf_put_u8(out, 0);
    buf_put_u32(out, 0);
    enum err err = item_encode(out, item);
    const size_t end = out->size;
    if (references.size > 0 && end - start + references.size + answers.size + 8 > FRAME_BODY_BYTES_MAX) {
        flags = (flags | CONTROL_ITEM_UNLISTED) & ~(unsigned)CONTROL_ITEM_EARLY;
        references.size = 0;
    }
    if (references.size > 0) flags |= CONTROL_ITEM_REFERS;
    if (answers.size > 0) flags |= CONTROL_ITEM_ANSWERED;
    behind_put(out, references);
    behind_put(out, answers);
    if (err == OK) err = buf_result(out);
    if (err == OK && out->size > FRAME_BODY_BYTES_MAX) err = ERR_TOO_BIG;
    if (err == OK) {
        out->data[start] = (uint8_t)flags;
        put_be32(out->data + start + 1, (uint32_t)(end - start - ITEMS_PREFIX_BYTES));
    } else {
        out->size = start;
        out->failed = out->memory_failed = false;
    }
    return err;
}

const char *items_body_why(enum err err) {
    return err == ERR_TOO_BIG ? "with its values and markings the object has more than 1 MiB: split it" : err_text(err);
}

static struct bytes behind_take(struct cursor *in, bool there) {
    return there ? cursor_take(in, cursor_u32(in)) : bytes_of(NULL, 0);
}

bool items_body_next(struct items_row *out, struct cursor *in) {
    const unsigned flags = cursor_u8(in);
    out->flags = flags & ~(unsigned)(CONTROL_ITEM_REFERS | CONTROL_ITEM_ANSWERED);
    out->encoded = behind_take(in, true);
    out->references = behind_take(in, flags & CONTROL_ITEM_REFERS);
    out->answers = behind_take(in, flags & CONTROL_ITEM_ANSWERED);
    return !in->failed;
}
