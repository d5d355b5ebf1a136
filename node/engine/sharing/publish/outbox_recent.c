#include "node/engine/sharing/publish/outbox_recent.h"

#include "node/control/items_body.h"

#include <string.h>

#define ROW_BYTES 24

void outbox_recent_free(struct outbox_recent *recent) {
    inflight_free(&recent->marks);
    buf_free(&recent->queue);
}

static uint64_t item_mark(const struct outbox_recent *recent, struct bytes encoded, const uint8_t *audience_key) {
    return (inflight_mark_of(&recent->marks, encoded) ^ get_be64(audience_key)) | 1;
}

void outbox_recent_add(struct outbox_recent *recent, uint64_t number, struct bytes items,
                       const uint8_t audience_key[static HASH_BYTES]) {
    struct cursor cursor = cursor_of(items);
    struct items_row row;
    struct item item;
    while (cursor.left > 0 && items_body_next(&row, &cursor)) {
        uint8_t *noted = item_decode(&item, row.encoded) == OK ? buf_grow(&recent->queue, ROW_BYTES) : NULL;
        if (!noted) continue;
        put_be64(noted, number);
        put_be64(noted + 8, inflight_mark_of(&recent->marks, item.id));
        put_be64(noted + 16, item_mark(recent, row.encoded, audience_key));
        (void)inflight_add(&recent->marks, get_be64(noted + 8));
        (void)inflight_add(&recent->marks, get_be64(noted + 16));
        recent->label_ends[item.tlp] = number + 1;
    }
}

void outbox_recent_forget(struct outbox_recent *recent, uint64_t end) {
    struct buf *queue = &recent->queue;
    size_t gone = 0;
    while (gone < queue->size && get_be64(queue->data + gone) < end) gone += ROW_BYTES;
    if (gone == 0) return;
    memmove(queue->data, queue->data + gone, queue->size - gone);
    queue->size -= gone;
    inflight_clear(&recent->marks);
    for (size_t at = 0; at < queue->size; at += ROW_BYTES) {
        (void)inflight_add(&recent->marks, get_be64(queue->data + at + 8));
        (void)inflight_add(&recent->marks, get_be64(queue->data + at + 16));
    }
}

enum outbox_match outbox_recent_find(const struct outbox_recent *recent, const struct item *item, struct bytes encoded,
                                     const uint8_t audience_key[static HASH_BYTES]) {
    if (!inflight_has(&recent->marks, inflight_mark_of(&recent->marks, item->id))) return OUTBOX_ABSENT;
    return inflight_has(&recent->marks, item_mark(recent, encoded, audience_key)) ? OUTBOX_SAME_ITEM : OUTBOX_SAME_ID;
}
