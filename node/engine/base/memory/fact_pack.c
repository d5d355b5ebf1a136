#include "node/engine/base/memory/fact_pack.h"

#include "gossip/codec/schema_table.h"

#include <sys/param.h>

/* A text is the first `front` bytes of the one before, `middle`, and the last `back` bytes of the one before. */
struct fact_difference {
    uint64_t front, back;
    struct bytes middle;
};
SCHEMA_FOR(fact_difference);
SCHEMA(fact_difference, UINT(front, 0, MEMORY_VALUE_BYTES_MAX), UINT(back, 0, MEMORY_VALUE_BYTES_MAX), BIN(middle));

void fact_pack_free(struct fact_pack *pack) {
    buf_free(&pack->value);
    buf_free(&pack->hint);
    buf_free(&pack->last.key);
    buf_free(&pack->last.value);
    buf_free(&pack->last.hint);
    *pack = (struct fact_pack){0};
}

bool fact_pack_takes(const struct memory_fact *fact) {
    return (fact->kind == MEMORY_END || fact->kind == FACT_RECALLED_OBJECT || fact->kind == FACT_ENDED_ITEM) && fact->until_ms == 0;
}

static void difference_put(struct buf *out, const struct buf *last, struct bytes text) {
    const size_t most = MIN(last->size, text.size);
    size_t front = 0, back = 0;
    while (front < most && last->data[front] == text.data[front]) front++;
    while (front + back < most && last->data[last->size - 1 - back] == text.data[text.size - 1 - back]) back++;
    const struct bytes middle = text.size > 0 ? bytes_of(text.data + front, text.size - front - back) : text;
    out->failed |= fact_difference_write(out, &(struct fact_difference){front, back, middle}) != OK;
}

static bool text_keep(struct buf *last, struct bytes text) {
    buf_clear(last);
    buf_put(last, text);
    return !last->failed;
}

enum err fact_pack_add(struct fact_pack *pack, const struct memory_fact *member) {
    const size_t value_size = pack->value.size, hint_size = pack->hint.size;
    if (value_size > 0 && pack->value.data[0] != member->kind) return ERR_FULL;
    if (value_size == 0) buf_put_u8(&pack->value, member->kind);
    difference_put(&pack->value, &pack->last.key, member->key);
    difference_put(&pack->value, &pack->last.value, member->value);
    difference_put(&pack->hint, &pack->last.hint, member->hint);
    if (pack->value.failed || pack->hint.failed) return ERR_MEMORY;
    if (pack->value.size > MEMORY_VALUE_BYTES_MAX || pack->hint.size > MEMORY_HINT_BYTES_MAX) {
        pack->value.size = value_size;
        pack->hint.size = hint_size;
        return ERR_FULL;
    }
    const bool kept = text_keep(&pack->last.key, member->key) && text_keep(&pack->last.value, member->value) &&
                      text_keep(&pack->last.hint, member->hint);
    return kept ? OK : ERR_MEMORY;
}

/* Makes `last` the next text. False: there is none of at most `most` bytes; `last` is then empty. */
static bool difference_take(struct buf *last, struct pack_reader *reader, size_t most) {
    struct fact_difference next;
    struct buf text = {0};
    const bool good = reader->cursor.left > 0 && schema_next(&next, fact_difference_schema(), reader) &&
                      next.front + next.back <= last->size && next.front + next.back + next.middle.size <= most;
    if (good && next.front > 0) buf_put_raw(&text, last->data, next.front);
    if (good) buf_put(&text, next.middle);
    if (good && next.back > 0) buf_put_raw(&text, last->data + last->size - next.back, next.back);
    if (!good) *reader = pack_reader_of(bytes_of(NULL, 0));
    buf_free(last);
    *last = text;
    return good;
}

enum err fact_pack_each(const struct memory_fact *pack, fact_pack_visit *visit, void *context) {
    if (pack->value.size == 0 || !fact_pack_takes(&(struct memory_fact){.kind = pack->value.data[0]})) return OK;
    struct pack_reader values = pack_reader_of(bytes_of(pack->value.data + 1, pack->value.size - 1));
    struct pack_reader hints = pack_reader_of(pack->hint);
    SCOPED struct buf key = {0}, value = {0}, hint = {0};
    enum err err = OK;
    while (err == OK && difference_take(&key, &values, MEMORY_KEY_BYTES_MAX) &&
           difference_take(&value, &values, MEMORY_VALUE_BYTES_MAX)) {
        (void)difference_take(&hint, &hints, MEMORY_HINT_BYTES_MAX);
        const struct memory_fact member = {pack->value.data[0], bytes_of_buf(&key), bytes_of_buf(&value), 0, bytes_of_buf(&hint)};
        err = key.failed || value.failed || hint.failed ? ERR_MEMORY : visit(context, &member);
    }
    return err;
}
