#include "node/engine/holdings/own_records/stored_file.h"

#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/base/policy/secrecy_of.h"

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

enum err stored_file_read(const struct stored_file *place, const struct item *file, struct file_content *out) {
    SCOPED struct buf room = {0};
    struct item part;
    enum err err = bytes_equal_text(file->type, "file") ? file_content_take(out, file) : OK;
    if (err == OK && out->count == 0) err = ERR_NOT_FOUND;
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&out->ids));
    for (uint32_t i = 0; err == OK && i < out->count; i++)
        err = stored_file_part(place, pack_read_str(&ids), &part, &room) ? file_content_take(out, &part) : ERR_TRUNCATED;
    if (room.failed) err = ERR_MEMORY;
    return err == OK && !file_content_whole(out) ? ERR_TRUNCATED : err;
}
