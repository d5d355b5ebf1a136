#include "node/engine/base/policy/kept.h"

#include "gossip/records/marks.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

struct list_id kept_list(const struct item *item) {
    struct list_id list = {0};
    struct marks marks;
    if (item->marks.size > LIST_ID_BYTES && marks_decode(&marks, item->marks) == OK && marks.kept.size == LIST_ID_BYTES)
        memcpy(list.bytes, marks.kept.data, LIST_ID_BYTES);
    return list;
}

void kept_author(uint8_t out[static AGENCY_ID_BYTES], const struct engine *engine, const struct item *item) {
    const struct list_id list = kept_list(item);
    if (list_set(list))
        list_author(out, list);
    else
        memcpy(out, engine->agency_id, AGENCY_ID_BYTES);
}

void kept_head(const struct engine *engine, struct page_head *head, const struct item *item) {
    if (item->marks.size > LIST_ID_BYTES && memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        kept_author(head->agency_id, engine, item);
}

struct bytes kept_mark(struct list_id list, struct bytes encoded, struct buf *scratch) {
    struct item item;
    struct marks marks;
    SCOPED struct buf map = {0};
    if (!list_kept(list) || item_decode(&item, encoded) != OK || marks_decode(&marks, item.marks) != OK) return encoded;
    marks.kept = bytes_of(list.bytes, LIST_ID_BYTES);
    enum err err = marks_write(&map, &marks);
    item.marks = bytes_of_buf(&map);
    buf_clear(scratch);
    if (err == OK) err = item_encode(scratch, &item);
    return err == OK ? bytes_of_buf(scratch) : bytes_of(NULL, 0);
}
