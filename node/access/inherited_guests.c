#include "node/access/inherited_guests.h"

#include "node/access/guests.h"
#include "node/base/dir.h"

#include <inttypes.h>
#include <string.h>

#define FILE_BYTES_MAX 65536

enum err inherited_guests_note(const char *dir, const uint8_t lost[static NODE_ID_BYTES], uint64_t now_ms) {
    SCOPED struct buf file = {};
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(lost, NODE_ID_BYTES));
    enum err err = dir_read(&file, dir, IN_PLACE_OF_FILE, FILE_BYTES_MAX);
    buf_put_format(&file, "%s\t%" PRIu64 "\n", hex, now_ms);
    if (err == OK || err == ERR_NOT_FOUND) err = buf_result(&file);
    return err == OK ? dir_write(dir, IN_PLACE_OF_FILE, bytes_of_buf(&file), 0600) : err;
}

/* *restored_ms is the time of the last restore, which made this node. */
static bool replaces(struct bytes file, const uint8_t *node_id, uint64_t *restored_ms) {
    uint8_t lost[NODE_ID_BYTES];
    struct bytes line;
    bool found = false;
    for (size_t number = 0; fields_line(&line, &file, &number);)
        if (hex_decode(lost, sizeof lost, fields_split(&line, '\t')) && fields_number(restored_ms, line, UINT64_MAX))
            found |= memcmp(lost, node_id, sizeof lost) == 0;
    return found;
}

enum err inherited_guests_take(struct buf *guests, const char *dir, const uint8_t own[static NODE_ID_BYTES]) {
    SCOPED struct buf file = {}, before = {};
    struct guest_line guest;
    uint64_t restored_ms = 0;
    const enum err err = dir_read(&file, dir, IN_PLACE_OF_FILE, FILE_BYTES_MAX);
    if (err != OK) return err == ERR_NOT_FOUND ? OK : err;
    before = *guests;
    *guests = (struct buf){};
    for (struct bytes rest = bytes_of_buf(&before); guest_line_next(&guest, &rest);) {
        if (replaces(bytes_of_buf(&file), guest.node_id, &restored_ms)) {
            memcpy(guest.node_id, own, NODE_ID_BYTES);
            guest.since_ms = restored_ms;
        }
        guest_line_write(guests, &guest);
    }
    return buf_result(guests);
}
