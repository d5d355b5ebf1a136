#include "node/formats/values/stixid.h"

#include "node/formats/text/uuid.h"

#define VERSION_AT 14 /* offset of the version in a UUID's text */

static bool well_formed(struct bytes id) {
    return id.size > UUID_CHARS + 2 && id.data[id.size - UUID_CHARS - 1] == '-' && id.data[id.size - UUID_CHARS - 2] == '-' &&
           uuid_valid(bytes_of(id.data + id.size - UUID_CHARS, UUID_CHARS));
}

struct bytes stixid_type(struct bytes id) {
    return well_formed(id) ? bytes_of(id.data, id.size - UUID_CHARS - 2) : bytes_of(NULL, 0);
}

struct bytes stixid_uuid(struct bytes id) {
    return well_formed(id) ? bytes_of(id.data + id.size - UUID_CHARS, UUID_CHARS) : bytes_of(NULL, 0);
}

bool stixid_named(struct bytes id) {
    const uint8_t version = id.size >= UUID_CHARS ? id.data[id.size - UUID_CHARS + VERSION_AT] : 0;
    return (version == '3' || version == '5') && stixid_uuid(id).size > 0;
}

bool stixid_observable(struct bytes type) {
    static const char *const types[] = {
        "artifact",
        "autonomous-system",
        "directory",
        "domain-name",
        "email-addr",
        "email-message",
        "file",
        "ipv4-addr",
        "ipv6-addr",
        "mac-addr",
        "mutex",
        "network-traffic",
        "process",
        "software",
        "url",
        "user-account",
        "windows-registry-key",
        "x509-certificate",
    };
    for (size_t i = 0; i < countof(types); i++)
        if (bytes_equal_text(type, types[i])) return true;
    return false;
}
