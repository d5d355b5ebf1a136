#include "node/cmd/cli/file_parts.h"

#include "node/cmd/cli/private_file.h"
#include "node/identity/trust_files.h"
#include "node/control/answer.h"
#include "node/control/requests_objects.h"
#include "node/formats/json/json_out.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/text/uuid.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define PARTS_KEY "x_comity_parts"
#define PARTS_MAX (FILE_PARTS_BYTES_MAX / FILE_PART_BYTES)

/* --- splitting a file into objects --- */

static void id_new(char out[static 64], const char *type) {
    uint8_t uuid[UUID_BYTES];
    char text[UUID_CHARS + 1];
    randombytes_buf(uuid, sizeof uuid);
    uuid[6] = (uint8_t)((uuid[6] & 0x0f) | 0x40);
    uuid[8] = (uint8_t)((uuid[8] & 0x3f) | 0x80); /* mark the UUID as random: version 4, RFC 4122 variant */
    uuid_text(text, uuid);
    snprintf(out, 64, "%s--%s", type, text);
}

static void object_begin(struct json_out *json, const char *type, const char *id) {
    json_out_object(json);
    json_out_key(json, "type");
    json_out_text(json, type);
    json_out_key(json, "spec_version");
    json_out_text(json, "2.1");
    json_out_key(json, "id");
    json_out_text(json, id);
}

static void sha256_put(struct json_out *json, struct bytes content) {
    uint8_t hash[crypto_hash_sha256_BYTES];
    crypto_hash_sha256(hash, content.data, content.size);
    json_out_key(json, "hashes");
    json_out_object(json);
    json_out_key(json, "SHA-256");
    json_out_hex(json, bytes_of(hash, sizeof hash));
    json_out_object_end(json);
}

static void part_put(struct json_out *json, const char *id, struct bytes part) {
    static char text[sodium_base64_ENCODED_LEN(FILE_PART_BYTES, sodium_base64_VARIANT_ORIGINAL)];
    sodium_bin2base64(text, sizeof text, part.data, part.size, sodium_base64_VARIANT_ORIGINAL);
    object_begin(json, "artifact", id);
    json_out_key(json, "payload_bin");
    json_out_text(json, text);
    json_out_object_end(json);
}

static void bundle_put(struct buf *out, const char *path, struct bytes content) {
    char ids[PARTS_MAX][64], id[64];
    const char *slash = strrchr(path, '/');
    struct json_out json = json_out_of(out);
    size_t count = 0;
    id_new(id, "bundle");
    json_out_object(&json);
    json_out_key(&json, "type");
    json_out_text(&json, "bundle");
    json_out_key(&json, "id");
    json_out_text(&json, id);
    json_out_key(&json, "objects");
    json_out_array(&json);
    for (size_t at = 0; at < content.size; at += FILE_PART_BYTES, count++) {
        const size_t left = content.size - at;
        id_new(ids[count], "artifact");
        part_put(&json, ids[count], bytes_of(content.data + at, left < FILE_PART_BYTES ? left : FILE_PART_BYTES));
    }
    id_new(id, "file");
    object_begin(&json, "file", id);
    json_out_key(&json, "name");
    json_out_text(&json, slash ? slash + 1 : path);
    json_out_key(&json, "size");
    json_out_uint(&json, content.size);
    sha256_put(&json, content);
    if (count == 1) {
        json_out_key(&json, "content_ref");
        json_out_text(&json, ids[0]);
        /* if the file's content fits into one artifact object, also name that artifact under the standard key content_ref, which
           every STIX reader understands */
    }
    json_out_key(&json, PARTS_KEY);
    json_out_array(&json);
    for (size_t i = 0; i < count; i++) json_out_text(&json, ids[i]);
    json_out_array_end(&json);
    json_out_object_end(&json);
    json_out_array_end(&json);
    json_out_object_end(&json);
}

static enum outcome file_read(const struct invocation *invocation, const char *path, struct buf *out) {
    struct buf content = {0};
    const int fd = strcmp(path, "-") == 0 ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC);
    enum outcome outcome = OUTCOME_SUCCESS;
    ssize_t got = fd < 0 ? -1 : 1;
    while (got > 0 && content.size <= FILE_PARTS_BYTES_MAX) {
        uint8_t chunk[64 * 1024];
        got = read(fd, chunk, sizeof chunk);
        if (got > 0) buf_put_raw(&content, chunk, (size_t)got);
    }
    if (got < 0)
        outcome = command_fail(invocation, command_outcome(dir_err_of(errno)), "%s: %s", path, strerror(errno));
    else if (content.size > FILE_PARTS_BYTES_MAX)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s is larger than %u MiB, the limit for a file", path,
                               FILE_PARTS_BYTES_MAX >> 20);
    else if (content.size == 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s is empty", path);
    else
        bundle_put(out, path, bytes_of_buf(&content));
    if (outcome == OUTCOME_SUCCESS && (out->failed || content.failed))
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (fd > STDIN_FILENO) close(fd);
    buf_free(&content);
    return outcome;
}

enum outcome file_parts_option(const struct invocation *invocation, const char *path, struct buf *out) {
    enum outcome outcome = command_has(invocation, "file") ? file_read(invocation, path, out) : OUTCOME_SUCCESS;
    if (outcome != OUTCOME_SUCCESS) buf_free(out);
    return outcome;
}

/* --- reassembling a file from its objects --- */

struct joining {
    struct jsonwalk *walk;
    char key[32]; /* the key of the JSON value that comes next */
    char author[TRUST_NAME_BYTES_MAX + 1];
    struct buf ids; /* ids of the artifact objects that hold the file's content, as MessagePack strings */
    uint32_t count;
    char sha256[2 * crypto_hash_sha256_BYTES + 1];
    struct buf content;
    bool found, damaged;
};

static void on_bracket(void *context, bool object) {
    (void)context;
    (void)object;
}

static void on_key(void *context, struct bytes key) {
    struct joining *joining = context;
    snprintf(joining->key, sizeof joining->key, "%.*s", (int)(key.size < sizeof joining->key ? key.size : sizeof joining->key - 1),
             (const char *)key.data);
}

static void payload_take(struct joining *joining, struct bytes text) {
    size_t size = 0;
    const size_t before = joining->content.size, room = text.size / 4 * 3 + 3;
    uint8_t *place = before + room <= FILE_PARTS_BYTES_MAX + FILE_PART_BYTES ? buf_grow(&joining->content, room) : NULL;
    if (!place ||
        sodium_base642bin(place, room, (const char *)text.data, text.size, NULL, &size, NULL, sodium_base64_VARIANT_ORIGINAL) != 0)
        joining->damaged = true;
    joining->content.size = before + size;
}

static void on_string(void *context, struct bytes value) {
    struct joining *joining = context;
    if (strcmp(joining->key, PARTS_KEY) == 0 && joining->count < PARTS_MAX) {
        pack_write_str(&joining->ids, value);
        joining->count++;
    }
    if (strcmp(joining->key, "SHA-256") == 0 && value.size < sizeof joining->sha256) {
        memcpy(joining->sha256, value.data, value.size);
        joining->sha256[value.size] = 0;
    }
    if (strcmp(joining->key, "payload_bin") == 0) payload_take(joining, value);
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    (void)context;
    (void)scalar;
    (void)number;
}

/* Reads the STIX file object. If several authors have one with this id, the first is used, and the content is requested from that
   author. */
static enum err object_take(void *context, const struct answer *answer) {
    struct joining *joining = context;
    struct jsonwalk_fault fault;
    if (joining->found) return OK;
    joining->found = true;
    joining->key[0] = 0;
    snprintf(joining->author, sizeof joining->author, "%.*s", (int)answer->author.size, (const char *)answer->author.data);
    joining->damaged |= jsonwalk_run(joining->walk, answer->item.text, joining, &fault) != OK;
    return OK;
}

static enum outcome object_ask(struct client *client, struct joining *joining, struct bytes id, const char *from) {
    struct client_answers answers = {client, object_take, joining};
    joining->found = false;
    return client_exchange(client, QUESTION(GET, ask_get, id, asked_text(from)), client_answer, &answers, NULL);
}

static enum outcome joining_open(const struct invocation *invocation, struct joining *joining) {
    static const struct jsonwalk_events events = {
        .open = on_bracket, .close = on_bracket, .key = on_key, .string = on_string, .scalar = on_scalar};
    *joining = (struct joining){.walk = jsonwalk_new(&events)};
    if (joining->walk) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
}

static void joining_close(struct joining *joining) {
    jsonwalk_free(joining->walk);
    buf_free(&joining->ids);
    buf_free(&joining->content);
}

enum outcome file_parts_ids(struct client *client, const char *id, struct buf *ids, uint32_t *count) {
    struct joining joining;
    if (strncmp(id, "file--", strlen("file--")) != 0) return OUTCOME_SUCCESS;
    enum outcome outcome = joining_open(client->invocation, &joining);
    if (outcome == OUTCOME_SUCCESS) outcome = object_ask(client, &joining, bytes_of_text(id), NULL);
    if (outcome == OUTCOME_SUCCESS) {
        buf_put(ids, bytes_of_buf(&joining.ids));
        *count += joining.count;
    }
    joining_close(&joining);
    return outcome;
}

/* Checks that all pieces of the file are present and match the author's hash. */
static enum outcome whole(const struct invocation *invocation, const struct joining *joining, const char *id) {
    uint8_t hash[crypto_hash_sha256_BYTES];
    char text[2 * sizeof hash + 1];
    crypto_hash_sha256(hash, joining->content.data, joining->content.size);
    hex_encode(text, bytes_of(hash, sizeof hash));
    if (!joining->damaged && !joining->content.failed && strcmp(text, joining->sha256) == 0) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "the content of %s does not match its author's hash; nothing was written", id);
}

enum outcome file_parts_save(const struct invocation *invocation, const char *id, const char *from, const char *path) {
    struct joining joining;
    struct client client = {.link.channel.fd = -1};
    struct private_file file = {0};
    enum outcome outcome = joining_open(invocation, &joining);
    if (outcome == OUTCOME_SUCCESS) outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = object_ask(&client, &joining, bytes_of_text(id), from);
    if (outcome == OUTCOME_SUCCESS && joining.count == 0)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "%s is not a file stored here", id);
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&joining.ids));
    for (uint32_t i = 0, count = joining.count; i < count && outcome == OUTCOME_SUCCESS; i++) {
        outcome = object_ask(&client, &joining, pack_read_str(&ids), joining.author);
        if (outcome == OUTCOME_SUCCESS && !joining.found)
            outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "part %u of %u of %s has not arrived yet, or was recalled", i + 1,
                                   count, id);
    }
    if (outcome == OUTCOME_SUCCESS) outcome = whole(invocation, &joining, id);
    if (outcome == OUTCOME_SUCCESS) outcome = private_file_open(&file, invocation, path);
    if (outcome == OUTCOME_SUCCESS) private_file_write(&file, &joining.content);
    outcome = private_file_finish(&file, outcome);
    client_close(&client);
    joining_close(&joining);
    return outcome;
}
