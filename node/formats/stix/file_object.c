#define _GNU_SOURCE /* memmem */
#include "node/formats/stix/file_object.h"

#include "gossip/codec/pack.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/values/stixid.h"

#include <ctype.h>
#include <nettle/base64.h>
#include <sodium.h>
#include <string.h>

uint32_t file_object_parts(struct buf *ids, const struct item *item) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root, list = 0, count = 0;
    if (!bytes_equal_text(item->type, "file")) return 0;
    if (jsontree_init(&tree) != OK) {
        ids->failed = ids->memory_failed = true;
        return 0;
    }
    if (jsontree_add(&tree, item->text, &root, &fault) == OK)
        list = jsontree_member(&tree, root, bytes_of_text(FILE_OBJECT_PARTS_KEY));
    for (uint32_t at = list ? jsontree_at(&tree, list)->child : 0; at && count < FILE_OBJECT_PARTS_MAX;) {
        const struct jsontree_node *part = jsontree_at(&tree, at);
        at = part->next;
        if (part->kind != JSONTREE_STRING || !bytes_equal_text(stixid_type(part->text), "artifact")) continue;
        pack_write_str(ids, part->text);
        count++;
    }
    jsontree_free(&tree);
    return count;
}

/* libsodium's decoder takes constant time, which makes it several times slower than nettle's. */
static void payload_take(struct file_content *file, struct bytes text) {
    struct base64_decode_ctx decoder;
    size_t size = 0;
    const size_t before = file->content.size, room = BASE64_DECODE_LENGTH(text.size);
    uint8_t *place = before + room <= FILE_PARTS_BYTES_MAX + FILE_PART_BYTES ? buf_grow(&file->content, room) : NULL;
    base64_decode_init(&decoder);
    const bool good =
        place && base64_decode_update(&decoder, &size, place, text.size, (const char *)text.data) && base64_decode_final(&decoder);
    file->damaged |= !good;
    file->content.size = before + (good ? size : 0);
}

enum err file_content_take(struct file_content *file, const struct item *item) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root;
    if (jsontree_init(&tree) != OK) return ERR_MEMORY;
    if (jsontree_add(&tree, item->text, &root, &fault) != OK) {
        file->damaged = true;
    } else if (bytes_equal_text(item->type, "file") && file->count == 0) {
        const uint32_t hashes = jsontree_member(&tree, root, bytes_of_text("hashes"));
        const struct bytes hash = hashes ? jsontree_string(&tree, hashes, "SHA-256") : bytes_of(NULL, 0);
        if (hash.size == sizeof file->sha256 - 1) memcpy(file->sha256, hash.data, hash.size);
        file->count = file_object_parts(&file->ids, item);
    } else {
        payload_take(file, jsontree_string(&tree, root, "payload_bin"));
    }
    jsontree_free(&tree);
    return file->content.failed ? ERR_MEMORY : buf_result(&file->ids);
}

bool file_content_whole(const struct file_content *file) {
    uint8_t hash[crypto_hash_sha256_BYTES];
    char text[2 * sizeof hash + 1];
    crypto_hash_sha256(hash, file->content.data, file->content.size);
    hex_encode(text, bytes_of(hash, sizeof hash));
    return !file->damaged && !file->content.failed && strcmp(text, file->sha256) == 0;
}

void file_content_free(struct file_content *file) {
    buf_free(&file->ids);
    buf_free(&file->content);
}

struct bytes file_object_words(const struct item *item, struct buf *scratch) {
    static const char key[] = "\"payload_bin\"";
    const uint8_t *const text = item->text.data, *const end = text + item->text.size;
    const uint8_t *from = bytes_equal_text(item->type, "artifact") ? memmem(text, item->text.size, key, sizeof key - 1) : NULL;
    if (!from) return item->text;
    from += sizeof key - 1;
    while (from < end && (*from == ':' || isspace(*from))) from++;
    if (from == end || *from++ != '"') return item->text;
    static const bool encoded[256] = {
        ['0' ... '9'] = 1, ['A' ... 'Z'] = 1, ['a' ... 'z'] = 1, ['+'] = 1, ['/'] = 1, ['='] = 1, ['\\'] = 1};
    const uint8_t *until = from;
    while (until < end && encoded[*until]) until++;
    if (until == end || *until != '"' || until[-1] == '\\') return item->text;
    buf_clear(scratch);
    buf_put(scratch, bytes_of(text, (size_t)(from - text)));
    buf_put(scratch, bytes_of(until, (size_t)(end - until)));
    return scratch->failed ? item->text : bytes_of_buf(scratch);
}
