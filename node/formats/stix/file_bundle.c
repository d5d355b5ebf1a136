#include "node/formats/stix/file_bundle.h"

#include "crypto/hash.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/file_words.h"
#include "node/formats/stix/request_object.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define PART_TEXT_BYTES sodium_base64_ENCODED_LEN(FILE_PART_BYTES, sodium_base64_VARIANT_ORIGINAL)

static_assert(FILE_PARTS_BYTES_MAX / FILE_PART_BYTES <= FILE_OBJECT_PARTS_MAX, "a file object lists all of its parts");

static const char *id_of(char out[static FILE_ID_BYTES], const struct file_bundle *file, const char *type, size_t index) {
    uint8_t uuid[HASH_BYTES];
    char text[UUID_CHARS + 1];
    snprintf(out, FILE_ID_BYTES, "%s %zu", type, index);
    hash_of(uuid, "comity-file-part", bytes_of(file->uuid, UUID_BYTES), bytes_of_text(out));
    if (strcmp(type, "file") == 0) memcpy(uuid, file->uuid, UUID_BYTES);
    uuid[6] = (uint8_t)((uuid[6] & 0x0f) | 0x40);
    uuid[8] = (uint8_t)((uuid[8] & 0x3f) | 0x80); /* mark the UUID as random: version 4, RFC 4122 variant */
    uuid_text(text, uuid);
    snprintf(out, FILE_ID_BYTES, "%s--%s", type, text);
    return out;
}

static void object_begin(struct json_out *json, const struct file_bundle *file, const char *type, size_t index) {
    char id[FILE_ID_BYTES];
    json_out_object(json);
    if (file->read && strcmp(type, "artifact") == 0)
        file_words_put(json, file->words, index, (file->content.size + FILE_PART_BYTES - 1) / FILE_PART_BYTES);
    json_out_keys(json, KEY("type", type), KEY("spec_version", "2.1"), KEY("id", id_of(id, file, type, index)));
}

/* Returns their number. */
static size_t parts_put(struct json_out *json, const struct file_bundle *file) {
    char *text = malloc(PART_TEXT_BYTES);
    size_t count = 0;
    json->out->failed |= !text;
    for (size_t at = 0; text && at < file->content.size; at += FILE_PART_BYTES) {
        sodium_bin2base64(text, PART_TEXT_BYTES, file->content.data + at, MIN(file->content.size - at, FILE_PART_BYTES),
                          sodium_base64_VARIANT_ORIGINAL);
        object_begin(json, file, "artifact", count++);
        json_out_keys(json, KEY("payload_bin", text));
        json_out_object_end(json);
    }
    free(text);
    return count;
}

static void file_put(struct json_out *json, const struct file_bundle *file, size_t count) {
    uint8_t hash[crypto_hash_sha256_BYTES];
    char id[FILE_ID_BYTES];
    crypto_hash_sha256(hash, file->content.data, file->content.size);
    object_begin(json, file, "file", 0);
    json_out_keys(json, KEY("name", file->name), KEY("size", file->content.size));
    json_out_key(json, "hashes");
    json_out_map(json, KEY_HEX("SHA-256", hash, sizeof hash));
    /* A single part also stands under the standard key content_ref, which every STIX reader understands. */
    json_out_keys(json, KEY_IF(file->about.size > 0, KEY("x_comity_about", file->about)),
                  KEY_IF(file->answers.size > 0, KEY(REQUEST_ANSWERED_KEY, file->answers)),
                  KEY_IF(count == 1, KEY("content_ref", id_of(id, file, "artifact", 0))));
    json_out_key(json, FILE_OBJECT_PARTS_KEY);
    json_out_array(json);
    for (size_t i = 0; i < count; i++) json_out_text(json, id_of(id, file, "artifact", i));
    json_out_array_end(json);
    json_out_object_end(json);
}

void file_bundle_write(struct buf *out, const struct file_bundle *file, char id[static FILE_ID_BYTES]) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("type", "bundle"), KEY("id", id_of(id, file, "bundle", 0)));
    json_out_key(&json, "objects");
    json_out_array(&json);
    file_put(&json, file, parts_put(&json, file));
    (void)id_of(id, file, "file", 0);
    for (size_t i = 0; i < FILE_LINKS_MAX && file->linked[i].size > 0; i++) {
        object_begin(&json, file, "relationship", i);
        json_out_keys(&json, KEY_MOMENT("created", file->now_ms), KEY_MOMENT("modified", file->now_ms),
                      KEY("relationship_type", "related-to"), KEY("source_ref", id), KEY("target_ref", file->linked[i]));
        json_out_object_end(&json);
    }
    json_out_array_end(&json);
    json_out_object_end(&json);
}
