#include "node/engine/cases/stored_file.h"

#include "node/engine/cases/cases.h"
#include "node/engine/objects/object_shown.h"
#include "node/engine/policy/secrecy_of.h"

#include <string.h>

#define TEXT_BYTES_MAX (4u << 20)

bool stored_file_part(const struct stored_file *place, struct bytes id, struct item *out, struct buf *room) {
    struct own_record record;
    struct object_view view;
    struct case_row row;
    uint8_t key[CASE_KEY_BYTES];
    if (!place->case_id) {
        if (object_view_newest_for(place->engine, &view, id, place->author, place->principal) != OK) return false;
        *out = view.item;
        return true;
    }
    own_record_key(key, id);
    buf_clear(room);
    if (!case_row_find(place->engine, place->case_id, CASE_ROW_RECORD, key, &row)) return false;
    return own_record_read_by(place->engine, place->principal, &row, &record) && own_record_encode(room, &record) == OK &&
           item_decode(out, bytes_of_buf(room)) == OK;
}

/* UTF-16 and archives can be valid UTF-8, and so can a PDF, whose words are encoded. */
static bool may_be_text(struct bytes content) {
    const bool pdf = content.size >= 5 && memcmp(content.data, "%PDF-", 5) == 0;
    return !pdf && (content.size == 0 || !memchr(content.data, 0, content.size));
}

static enum err parts_join(const struct stored_file *place, const struct item *file, bool text, struct file_content *out) {
    struct buf room = {0};
    struct item part;
    enum err err = bytes_equal_text(file->type, "file") ? file_content_take(out, file) : OK;
    if (err == OK && out->count == 0) err = ERR_NOT_FOUND;
    if (err == OK && text && out->count > TEXT_BYTES_MAX / FILE_PART_BYTES) err = ERR_FORMAT;
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&out->ids));
    for (uint32_t i = 0; err == OK && i < out->count; i++) {
        err = stored_file_part(place, pack_read_str(&ids), &part, &room) ? file_content_take(out, &part) : ERR_TRUNCATED;
        if (err == OK && text && out->content.size > TEXT_BYTES_MAX) err = ERR_FORMAT; /* a partner's parts may be larger */
        if (err == OK && text && (i == 0 || i + 1 == out->count) && !may_be_text(bytes_of_buf(&out->content))) err = ERR_FORMAT;
    }
    if (room.failed) err = ERR_MEMORY;
    buf_free(&room);
    if (err == OK && text && !pack_utf8_valid(bytes_of_buf(&out->content))) err = ERR_FORMAT;
    return err == OK && !file_content_whole(out) ? ERR_TRUNCATED : err;
}

enum err stored_file_read(const struct stored_file *place, const struct item *file, struct file_content *out) {
    return parts_join(place, file, false, out);
}

enum err stored_file_text(const struct stored_file *place, const struct item *file, struct file_content *out) {
    return parts_join(place, file, true, out);
}
