#include "node/formats/misp/misp_uuid.h"

#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <string.h>

/* The UUID namespace from which `comity export misp` derives its UUIDs. */
static const uint8_t space[UUID_BYTES] = {0x1d, 0x4f, 0x8c, 0x0e, 0x37, 0x55, 0x4d, 0x12,
                                          0xb6, 0xaa, 0x0f, 0x5e, 0x91, 0x60, 0x2c, 0x47};

#define HALF_CHARS 18 /* number of characters that a UUID's first 8 bytes take in its text form */

void misp_made_bytes(uint8_t out[static UUID_BYTES], const char *what, struct bytes a, struct bytes b) {
    SCOPED struct buf name = {0};
    buf_put_text(&name, what);
    buf_put_u32(&name, (uint32_t)a.size);
    buf_put(&name, a);
    buf_put(&name, b);
    uuid_v5(out, space, bytes_of_buf(&name));
}

void misp_made_uuid(char out[static UUID_CHARS + 1], const char *what, struct bytes a, struct bytes b) {
    uint8_t uuid[UUID_BYTES];
    misp_made_bytes(uuid, what, a, b);
    uuid_text(out, uuid);
}

void misp_uuid_within(uint8_t uuid[static UUID_BYTES], const uint8_t event[static UUID_BYTES]) {
    uint8_t own[UUID_BYTES];
    uuid_v5(own, event, bytes_of(uuid, UUID_BYTES));
    memcpy(uuid + UUID_BYTES / 2, own + UUID_BYTES / 2, UUID_BYTES / 2);
}

static bool half_same(struct bytes uuid, const void *other) {
    return uuid.size == UUID_CHARS && memcmp(uuid.data, other, HALF_CHARS) == 0;
}

const char *misp_made_type(enum observable_kind kind) {
    switch (kind) {
    case OBSERVABLE_IPV4:
    case OBSERVABLE_IPV6: return "ip-dst";
    case OBSERVABLE_DOMAIN: return "domain";
    case OBSERVABLE_URL: return "url";
    case OBSERVABLE_EMAIL: return "email-src";
    case OBSERVABLE_MD5: return "md5";
    case OBSERVABLE_SHA1: return "sha1";
    case OBSERVABLE_SHA256: return "sha256";
    case OBSERVABLE_SHA512: return "sha512";
    default: return "text";
    }
}

bool misp_made_from(struct bytes uuid, struct bytes object_id, struct observable value, struct bytes author) {
    char made[UUID_CHARS + 1];
    struct buf text = {0};
    observable_text(&text, value);
    misp_made_uuid(made, misp_made_type(value.kind), object_id, bytes_of_buf(&text));
    bool same = !text.failed && half_same(uuid, made);
    buf_free(&text);
    if (same) return true;
    const struct bytes original = stixid_uuid(object_id);
    misp_made_uuid(made, MISP_UUID_AGAIN, author, original);
    if (half_same(uuid, made)) return true;
    misp_made_uuid(made, MISP_UUID_LATER, author, original);
    return half_same(uuid, made);
}
