#include "node/access/guests.h"

#include "crypto/random.h"
#include "node/access/rights.h"
#include "node/base/dir.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#define FIELDS 7

/* The end of a guest's list id. A named list's id is a hash, and does not have it. */
static const uint8_t SUFFIX[] = {'g', 'u', 'e', 's', 't', 0};
static const char KEY_LETTERS[] = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
static const uint8_t NO_KEY[HASH_BYTES];

static bool line_read(struct guest_line *out, struct bytes line) {
    struct bytes fields[FIELDS];
    for (size_t i = 0; i < FIELDS; i++) fields[i] = fields_split(&line, '\t');
    *out = (struct guest_line){.writes = fields[4].size > 0 && memchr(fields[4].data, 'w', fields[4].size)};
    if (!fields_name_valid(fields[0]) || fields[0].size > GUEST_NAME_BYTES_MAX) return false;
    memcpy(out->name, fields[0].data, fields[0].size);
    return hex_decode(out->id, LIST_ID_BYTES, fields[1]) && guest_is(out->id) &&
           (bytes_equal_text(fields[2], "-") || hex_decode(out->key_hash, HASH_BYTES, fields[2])) &&
           rights_label_parse(&out->label_max, fields[3]) && hex_decode(out->node_id, NODE_ID_BYTES, fields[5]) &&
           fields_number(&out->since_ms, fields[6], UINT64_MAX);
}

bool guest_line_next(struct guest_line *out, struct bytes *text) {
    struct bytes line;
    for (size_t number = 0; fields_line(&line, text, &number);)
        if (line_read(out, line)) return true;
    return false;
}

void guest_line_write(struct buf *out, const struct guest_line *guest) {
    char id[2 * LIST_ID_BYTES + 1], key[2 * HASH_BYTES + 1] = "-", node[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(guest->id, LIST_ID_BYTES));
    if (memcmp(guest->key_hash, NO_KEY, HASH_BYTES) != 0) hex_encode(key, bytes_of(guest->key_hash, HASH_BYTES));
    hex_encode(node, bytes_of(guest->node_id, NODE_ID_BYTES));
    buf_put_format(out, "%s\t%s\t%s\t%s\t%s\t%s\t%" PRIu64 "\n", guest->name, id, key, tlp_name(guest->label_max),
                   guest->writes ? "rw" : "r", node, guest->since_ms);
}

bool guests_file_has(const char *dir, const char *name) {
    SCOPED struct buf file = {};
    struct guest_line guest;
    if (dir_read(&file, dir, GUESTS_FILE, GUESTS_FILE_BYTES_MAX) != OK) return false;
    for (struct bytes rest = bytes_of_buf(&file); guest_line_next(&guest, &rest);)
        if (!name || strcmp(guest.name, name) == 0) return true;
    return false;
}

/* --- ids --- */

bool guest_list_is(struct list_id list) {
    return list_kept(list) && memcmp(list.bytes + LIST_ID_BYTES - sizeof SUFFIX, SUFFIX, sizeof SUFFIX) == 0;
}

struct list_id guest_list(const uint8_t id[static AGENCY_ID_BYTES]) {
    struct list_id list;
    memcpy(list.bytes, id, LIST_ID_BYTES);
    return list;
}

bool guest_is(const uint8_t id[static AGENCY_ID_BYTES]) { return guest_list_is(guest_list(id)) && list_is_author(id); }

void guest_id_make(uint8_t out[static AGENCY_ID_BYTES], struct random *random) {
    struct list_id list;
    random_bytes(random, list.bytes, LIST_ID_BYTES - sizeof SUFFIX);
    memcpy(list.bytes + LIST_ID_BYTES - sizeof SUFFIX, SUFFIX, sizeof SUFFIX);
    list.bytes[0] |= 0x81;
    list_author(out, list);
}

/* --- keys --- */

bool guest_key_hash(uint8_t out[static HASH_BYTES], struct bytes text) {
    bool good = text.size == GUEST_KEY_CHARS;
    for (size_t i = 0; good && i < text.size; i++) good = memchr(KEY_LETTERS, text.data[i], sizeof KEY_LETTERS - 1);
    hash_of(out, "comity-guest-key", text, bytes_of(nullptr, 0));
    return good;
}

void guest_key_issue(struct guest_line *guest, char out[static GUEST_KEY_CHARS + 1], struct random *random) {
    size_t size = 0;
    while (size < GUEST_KEY_CHARS) {
        uint8_t byte;
        random_bytes(random, &byte, 1);
        if (byte % 64u < sizeof KEY_LETTERS - 1) out[size++] = KEY_LETTERS[byte % 64u];
    }
    out[size] = 0;
    const bool good = guest_key_hash(guest->key_hash, bytes_of(out, size));
    assert(good);
}
