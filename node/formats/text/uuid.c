#include "node/formats/text/uuid.h"

#include "node/base/texts.h"

#include <ctype.h>
#include <string.h>

/* libuuid declares a function of this name too, for C strings. */
#define uuid_parse libuuid_parse
#include <uuid/uuid.h>
#undef uuid_parse

void uuid_v5(uint8_t out[static UUID_BYTES], const uint8_t space[static UUID_BYTES], struct bytes name) {
    uuid_generate_sha1(out, space, name.size > 0 ? (const char *)name.data : "", name.size);
}

void uuid_text(char out[static UUID_CHARS + 1], const uint8_t uuid[static UUID_BYTES]) { uuid_unparse_lower(uuid, out); }

/* RFC 9562: the versions 1 to 8 of its own variant. libuuid's parser would take a tenth of a publishing command's time. */
bool uuid_valid(struct bytes text) {
    static const char form[] = "xxxxxxxx-xxxx-Vxxx-Nxxx-xxxxxxxxxxxx";
    bool valid = text.size == UUID_CHARS;
    for (size_t i = 0; valid && i < UUID_CHARS; i++) valid = form[i] == '-' ? text.data[i] == '-' : isxdigit(text.data[i]) != 0;
    return valid && text.data[14] >= '1' && text.data[14] <= '8' && strchr("89abAB", text.data[19]);
}

bool uuid_parse(uint8_t out[static UUID_BYTES], struct bytes text) {
    static const size_t groups[] = {4, 2, 2, 2, 6}; /* bytes between the hyphens */
    bool valid = uuid_valid(text);
    for (size_t i = 0, at = 0; valid && i < sizeof groups / sizeof *groups; at += groups[i++])
        valid = hex_decode(out + at, groups[i], bytes_of(text.data + 2 * at + i, 2 * groups[i]));
    return valid;
}

void uuid_lower(char out[static UUID_CHARS + 1], struct bytes uuid) {
    (void)bytes_lowered((uint8_t *)out, bytes_of(uuid.data, UUID_CHARS));
    out[UUID_CHARS] = 0;
}
