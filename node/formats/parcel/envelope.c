#include "node/formats/parcel/envelope.h"

#include "crypto/secret.h"
#include "gossip/codec/schema_table.h"
#include "node/formats/json/document_map.h"

#include <sodium.h>
#include <zstd.h>

#define MAGIC           "comity-parcel-1\n"
#define MAGIC_BYTES     (sizeof MAGIC - 1)
#define NONCE_BYTES     crypto_aead_xchacha20poly1305_ietf_NPUBBYTES
#define TAG_BYTES       crypto_aead_xchacha20poly1305_ietf_ABYTES
#define LAST_BEGIN      "{\"signature\":\""
#define LAST_END        "\"}\n"
#define LAST_BYTES      (sizeof LAST_BEGIN - 1 + 2ul * SIGN_BYTES + sizeof LAST_END - 1)
#define ZSTD_LEVEL      3
#define BYTE_ORDER_MARK "\xef\xbb\xbf"

SCHEMA(link_key, FIXED(link), CHARS(name), CHARS(agency), FIXED(agency_id), UINT(made_ms), FIXED(public_key), FIXED(secret));

/* --- the key file --- */

static bool word_valid(struct bytes name, size_t bytes_max, const char *signs) {
    for (size_t i = 0; i < name.size; i++) {
        const uint8_t c = name.data[i];
        const bool plain = (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
        if (!plain && (c == 0 || !strchr(signs, c))) return false;
    }
    return name.size > 0 && name.size <= bytes_max;
}

bool link_name_valid(struct bytes name) { return word_valid(name, LINK_NAME_BYTES_MAX, "-_"); }

void link_key_file_write(struct buf *out, const struct link_key *key) {
    struct json_out json = json_out_of(out);
    json_out_map(&json, KEY("comity_link", 1u), KEY("name", key->name), KEY("agency", key->agency),
                 KEY_HEX("agency_id", key->agency_id, sizeof key->agency_id), KEY_HEX("link", key->link, sizeof key->link),
                 KEY("made_ms", key->made_ms), KEY_HEX("key", key->public_key, sizeof key->public_key),
                 KEY_HEX("secret", key->secret, sizeof key->secret));
    buf_put_u8(out, '\n');
}

static enum err key_of_tree(struct link_key *out, const struct jsontree *tree, uint32_t root) {
    uint64_t version;
    if (jsontree_at(tree, root)->kind != JSONTREE_OBJECT || !parcel_number(&version, tree, root, "comity_link") || version == 0)
        return ERR_FORMAT;
    if (version > 1) return ERR_VERSION;
    const struct bytes name = jsontree_string(tree, root, "name"), agency = jsontree_string(tree, root, "agency");
    const bool good = link_name_valid(name) && agency.size > 0 && agency.size <= AGENCY_NAME_BYTES_MAX &&
                      hex_decode(out->agency_id, sizeof out->agency_id, jsontree_string(tree, root, "agency_id")) &&
                      hex_decode(out->link, sizeof out->link, jsontree_string(tree, root, "link")) &&
                      parcel_number(&out->made_ms, tree, root, "made_ms") &&
                      hex_decode(out->public_key, sizeof out->public_key, jsontree_string(tree, root, "key")) &&
                      hex_decode(out->secret, sizeof out->secret, jsontree_string(tree, root, "secret"));
    if (!good) return ERR_FORMAT;
    for (size_t i = 0; i < agency.size; i++)
        if (agency.data[i] < ' ' || agency.data[i] == 0x7f) return ERR_FORMAT;
    memcpy(out->name, name.data, name.size);
    memcpy(out->agency, agency.data, agency.size);
    return crypto_core_ed25519_is_valid_point(out->public_key) ? OK : ERR_KEY;
}

enum err link_key_file_read(struct link_key *out, struct bytes text) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root;
    *out = (struct link_key){0};
    if (text.size > LINK_KEY_FILE_BYTES_MAX) return ERR_FORMAT;
    if (text.size > 3 && memcmp(text.data, BYTE_ORDER_MARK, 3) == 0) text = bytes_of(text.data + 3, text.size - 3);
    enum err err = jsontree_init(&tree);
    if (err == OK) err = jsontree_add(&tree, text, &root, &fault) == OK ? key_of_tree(out, &tree, root) : ERR_FORMAT;
    jsontree_free(&tree);
    return err;
}

void link_key_mark(char out[static LINK_KEY_MARK_BYTES], const struct link_key *key) {
    hex_encode(out, bytes_of(key->public_key, LINK_KEY_MARK_BYTES / 2));
}

/* --- a parcel's file --- */

static enum err body_encrypt(struct buf *file, struct bytes text, const struct link_key *key, struct random *random) {
    const size_t bound = ZSTD_compressBound(text.size);
    uint8_t *room = buf_grow(file, MAGIC_BYTES + NONCE_BYTES + bound + TAG_BYTES);
    if (!room) return ERR_MEMORY;
    uint8_t *nonce = room + MAGIC_BYTES, *packed = nonce + NONCE_BYTES;
    memcpy(room, MAGIC, MAGIC_BYTES);
    random_bytes(random, nonce, NONCE_BYTES);
    const size_t size = ZSTD_compress(packed, bound, text.data, text.size, ZSTD_LEVEL);
    if (ZSTD_isError(size)) return ERR_MEMORY;
    crypto_aead_xchacha20poly1305_ietf_encrypt(packed, NULL, packed, size, room, MAGIC_BYTES, NULL, nonce, key->secret);
    file->size -= bound - size;
    return OK;
}

static void last_line_put(struct buf *out, const uint8_t signature[static SIGN_BYTES]) {
    char hex[2 * SIGN_BYTES + 1];
    hex_encode(hex, bytes_of(signature, SIGN_BYTES));
    buf_put_format(out, LAST_BEGIN "%s" LAST_END, hex);
}

enum err envelope_close(struct buf *file, struct bytes text, const struct link_key *key, const uint8_t seed[static SIGN_SEED_BYTES],
                        struct random *random) {
    uint8_t hash[HASH_BYTES], signature[SIGN_BYTES], public_key[SIGN_PUBLIC_BYTES], private_key[crypto_sign_SECRETKEYBYTES];
    if (text.size > PARCEL_BYTES_MAX) return ERR_TOO_BIG;
    if (!random) buf_put(file, text);
    const enum err err = random ? body_encrypt(file, text, key, random) : buf_result(file);
    if (err != OK) return err;
    hash_of(hash, "comity-parcel", bytes_of_buf(file), bytes_of(NULL, 0));
    crypto_sign_seed_keypair(public_key, private_key, seed);
    crypto_sign_detached(signature, NULL, hash, sizeof hash, private_key);
    secret_wipe(private_key, sizeof private_key);
    last_line_put(file, signature);
    return file->size > PARCEL_BYTES_MAX ? ERR_TOO_BIG : buf_result(file);
}

bool envelope_split(struct envelope *out, struct bytes file) {
    SCOPED struct buf line = {0};
    if (file.size <= LAST_BYTES || file.size > PARCEL_BYTES_MAX) return false;
    out->body = bytes_of(file.data, file.size - LAST_BYTES);
    const uint8_t *last = file.data + out->body.size;
    if (!hex_decode(out->signature, SIGN_BYTES, bytes_of(last + sizeof LAST_BEGIN - 1, 2ul * SIGN_BYTES))) return false;
    last_line_put(&line, out->signature); /* one spelling only */
    const bool good = bytes_equal(bytes_of_buf(&line), bytes_of(last, LAST_BYTES));
    if (good) hash_of(out->hash, "comity-parcel", out->body, bytes_of(NULL, 0));
    return good;
}

bool envelope_signed(const struct envelope *envelope, const struct link_key *key) {
    return crypto_sign_verify_detached(envelope->signature, envelope->hash, HASH_BYTES, key->public_key) == 0;
}

static enum err unpack(struct buf *out, struct bytes packed) {
    const unsigned long long size = ZSTD_getFrameContentSize(packed.data, packed.size);
    if (size == 0 || size == ZSTD_CONTENTSIZE_UNKNOWN || size == ZSTD_CONTENTSIZE_ERROR) return ERR_FORMAT;
    if (size > PARCEL_BYTES_MAX) return ERR_TOO_BIG;
    uint8_t *room = buf_grow(out, size);
    if (!room) return ERR_MEMORY;
    return ZSTD_decompress(room, size, packed.data, packed.size) == size ? OK : ERR_FORMAT;
}

enum err envelope_open(struct bytes *text, struct buf *room, const struct envelope *envelope, const struct link_key *key) {
    const struct bytes body = envelope->body;
    struct buf packed = {0};
    *text = body;
    if (body.size < MAGIC_BYTES || memcmp(body.data, MAGIC, MAGIC_BYTES) != 0) return OK;
    if (body.size <= MAGIC_BYTES + NONCE_BYTES + TAG_BYTES) return ERR_FORMAT;
    const uint8_t *nonce = body.data + MAGIC_BYTES;
    const size_t size = body.size - MAGIC_BYTES - NONCE_BYTES;
    if (!buf_grow(&packed, size - TAG_BYTES)) return ERR_MEMORY;
    const bool opened = crypto_aead_xchacha20poly1305_ietf_decrypt(packed.data, NULL, NULL, nonce + NONCE_BYTES, size, body.data,
                                                                   MAGIC_BYTES, nonce, key->secret) == 0;
    buf_clear(room);
    const enum err err = opened ? unpack(room, bytes_of_buf(&packed)) : ERR_DECRYPT;
    buf_free(&packed);
    *text = bytes_of_buf(room);
    return err;
}
