#include "node/store/watermark.h"

#include "crypto/layout.h"
#include "node/base/dir.h"
#include "node/store/rocks_format.h"

#include <errno.h>
#include <unistd.h>

#define FIELDS_BYTES (1 + 16 + 5 * 8 + HASH_BYTES + NODE_ID_BYTES + 8 + WATERMARK_LOGS * 16)
#define MARK_BYTES   (FIELDS_BYTES + 4) /* with their CRC; within one sector */

FIXED_LAYOUT(mark_layout, watermark, ALWAYS(1, 1, ERR_VERSION), RAW(instance), NUMBER(manifest, 8), NUMBER(manifest_bytes, 8),
             NUMBER(sequence, 8), NUMBER(cursor_next, 8), NUMBER(ledger_number, 8), RAW(ledger_hash), RAW(own_node),
             NUMBER(own_seq, 8), RAW(logs));

void watermark_read(struct watermark *out, const char *folder) {
    SCOPED struct buf file = {0};
    *out = (struct watermark){0};
    if (dir_read(&file, folder, WATERMARK_FILE, MARK_BYTES) == OK && file.size == MARK_BYTES &&
        get_be32(file.data + FIELDS_BYTES) == crc32c_masked(bytes_of(file.data, FIELDS_BYTES))) {
        struct cursor fields = cursor_of(bytes_of_buf(&file));
        out->known = layout_read(out, mark_layout(), &fields) == OK;
    }
}

static struct bytes encoded(uint8_t out[static MARK_BYTES], const struct watermark *mark) {
    layout_put(out, mark_layout(), mark);
    put_be32(out + FIELDS_BYTES, crc32c_masked(bytes_of(out, FIELDS_BYTES)));
    return bytes_of(out, MARK_BYTES);
}

enum err watermark_write(const struct watermark *mark, int fd) {
    uint8_t raw[MARK_BYTES];
    return pwrite(fd, encoded(raw, mark).data, sizeof raw, 0) == sizeof raw ? OK : dir_err_of(errno);
}

enum err watermark_put(const struct watermark *mark, const char *folder) {
    uint8_t raw[MARK_BYTES];
    return dir_write(folder, WATERMARK_FILE, encoded(raw, mark), 0600);
}
