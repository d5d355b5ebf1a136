#include "node/formats/values/scoid.h"

#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/observable.h"

#include <stdio.h>

/* 00abedb4-aa42-466c-9c01-fed23315a9b7: the standard's own namespace */
static const uint8_t space[UUID_BYTES] = {0x00, 0xab, 0xed, 0xb4, 0xaa, 0x42, 0x46, 0x6c,
                                          0x9c, 0x01, 0xfe, 0xd2, 0x33, 0x15, 0xa9, 0xb7};

/* Of the properties that contribute, in canonical JSON (RFC 8785). */
static bool made_of(char out[static SCOID_BYTES_MAX], const char *type, struct buf *properties) {
    uint8_t uuid[UUID_BYTES];
    char text[UUID_CHARS + 1];
    bool made = !properties->failed;
    if (made) {
        uuid_v5(uuid, space, bytes_of_buf(properties));
        uuid_text(text, uuid);
        snprintf(out, SCOID_BYTES_MAX, "%s--%s", type, text);
    }
    buf_free(properties);
    return made;
}

bool scoid_value(char out[static SCOID_BYTES_MAX], const char *type, struct bytes value) {
    struct buf properties = {0};
    struct json_out json = json_out_of(&properties);
    json_out_map(&json, KEY("value", value));
    return made_of(out, type, &properties);
}

bool scoid_properties(char out[static SCOID_BYTES_MAX], const char *type, struct bytes properties) {
    struct buf object = {0};
    buf_put_u8(&object, '{');
    buf_put(&object, properties);
    buf_put_u8(&object, '}');
    return made_of(out, type, &object);
}

bool scoid_file(char out[static SCOID_BYTES_MAX], struct bytes name, const char *algorithm, struct bytes hash) {
    struct buf properties = {0};
    struct json_out json = json_out_of(&properties);
    json_out_object(&json);
    if (algorithm) {
        json_out_key(&json, "hashes");
        json_out_map(&json, KEY(algorithm, hash));
    }
    if (name.size > 0) {
        json_out_keys(&json, KEY("name", name));
    }
    json_out_object_end(&json);
    return made_of(out, "file", &properties);
}

bool scoid_of(char out[static SCOID_BYTES_MAX], struct observable observable) {
    static const char *const types[OBSERVABLE_KIND_COUNT] = {[OBSERVABLE_IPV4] = "ipv4-addr",
                                                             [OBSERVABLE_IPV6] = "ipv6-addr",
                                                             [OBSERVABLE_DOMAIN] = "domain-name",
                                                             [OBSERVABLE_URL] = "url",
                                                             [OBSERVABLE_EMAIL] = "email-addr"};
    const char *type = observable.kind < OBSERVABLE_KIND_COUNT ? types[observable.kind] : NULL;
    struct buf value = {0};
    if (!type) return false;
    observable_text(&value, observable);
    bool made = !value.failed && scoid_value(out, type, bytes_of_buf(&value));
    buf_free(&value);
    return made;
}
