#include "node/formats/text/uuid.h"

#include "node/base/texts.h"

/* libuuid declares a function of this name too, for C strings. */
#define uuid_parse libuuid_parse
#include <uuid/uuid.h>
#undef uuid_parse

void uuid_v5(uint8_t out[static UUID_BYTES], const uint8_t space[static UUID_BYTES], struct bytes name) {
    uuid_generate_sha1(out, space, name.size > 0 ? (const char *)name.data : "", name.size);
}

void uuid_text(char out[static UUID_CHARS + 1], const uint8_t uuid[static UUID_BYTES]) { uuid_unparse_lower(uuid, out); }

bool uuid_parse(uint8_t out[static UUID_BYTES], struct bytes text) {
    uuid_t uuid;
    if (text.size != UUID_CHARS || uuid_parse_range((const char *)text.data, (const char *)text.data + UUID_CHARS, uuid) != 0)
        return false;
    if (uuid_variant(uuid) != UUID_VARIANT_DCE || uuid_type(uuid) < 1 || uuid_type(uuid) > 8) return false;
    uuid_copy(out, uuid);
    return true;
}

bool uuid_valid(struct bytes text) { return uuid_parse((uuid_t){0}, text); }

void uuid_lower(char out[static UUID_CHARS + 1], struct bytes uuid) {
    (void)bytes_lowered((uint8_t *)out, bytes_of(uuid.data, UUID_CHARS));
    out[UUID_CHARS] = 0;
}
