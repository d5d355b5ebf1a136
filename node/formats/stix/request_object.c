#include "node/formats/stix/request_object.h"

#include "gossip/statements/inquiry.h"

#include <stdio.h>
#include <string.h>

void request_object_uuid(char out[static UUID_CHARS + 1], const uint8_t request[static UUID_BYTES]) {
    uint8_t raw[UUID_BYTES];
    memcpy(raw, request, sizeof raw);
    raw[6] = (uint8_t)(0x40 | (raw[6] & 0x0f));
    raw[8] = (uint8_t)(0x80 | (raw[8] & 0x3f)); /* RFC 4122 4.4: a random UUID */
    uuid_text(out, raw);
}

struct bytes request_object_id_of(char room[static REQUEST_OBJECT_ID_BYTES], const uint8_t request[static UUID_BYTES]) {
    char uuid[UUID_CHARS + 1];
    request_object_uuid(uuid, request);
    (void)snprintf(room, REQUEST_OBJECT_ID_BYTES, REQUEST_OBJECT_TYPE "--%s", uuid);
    return bytes_of_text(room);
}

struct bytes request_object_id(char room[static REQUEST_OBJECT_ID_BYTES], struct bytes item_id) {
    const size_t prefix = strlen(INQUIRY_TYPE "--");
    char uuid[UUID_CHARS];
    uint8_t raw[UUID_BYTES];
    if (item_id.size != prefix + UUID_CHARS || memcmp(item_id.data, INQUIRY_TYPE "--", prefix) != 0) return bytes_of(NULL, 0);
    /* All 128 bits of a request's id are random, so uuid_parse would refuse most. */
    size_t digits = 0;
    for (size_t at = prefix; at < item_id.size; at++)
        if (item_id.data[at] != '-') uuid[digits++] = (char)item_id.data[at];
    if (!hex_decode(raw, sizeof raw, bytes_of(uuid, digits))) return bytes_of(NULL, 0);
    return request_object_id_of(room, raw);
}
