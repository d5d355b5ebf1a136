#include "node/formats/stix/properties.h"

#include "node/base/contains.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/text/date.h"
#include "node/formats/text/input.h"

#include <string.h>

#define EVENT      "extensions." MISP_EXTENSION ".event"
#define ATTRIBUTE  "extensions." MISP_EXTENSION ".attribute"
#define IDENTITY   "identity--"
#define TIME_BYTES 64

static struct bytes uuid_at(struct bytes text, const char *path, uint8_t room[static UUID_CHARS]) {
    const struct bytes uuid = jsonpick_string(text, path, room, UUID_CHARS);
    return uuid_valid(uuid) ? uuid : bytes_of(NULL, 0);
}

struct bytes property_creator(struct bytes text, uint8_t room[static UUID_CHARS]) {
    uint8_t id[sizeof IDENTITY - 1 + UUID_CHARS];
    if (jsonpick_string(text, "created_by_ref", id, sizeof id).size != sizeof id || memcmp(id, IDENTITY, strlen(IDENTITY)) != 0)
        return uuid_at(text, EVENT ".orgc_uuid", room);
    memcpy(room, id + strlen(IDENTITY), UUID_CHARS);
    const struct bytes uuid = bytes_of(room, UUID_CHARS);
    return uuid_valid(uuid) ? uuid : bytes_of(NULL, 0);
}

struct bytes property_event(struct bytes text, uint8_t room[static UUID_CHARS]) {
    return uuid_at(text, EVENT ".uuid", room);
}

void property_event_names(struct property_event_names *out, struct bytes text) {
    struct jsonpick_member members[] = {{.key = "uuid", .room = out->uuid_room, .room_bytes = sizeof out->uuid_room},
                                        {.key = "info", .room = out->title_room, .room_bytes = sizeof out->title_room}};
    jsonpick_strings(text, EVENT, members, countof(members));
    out->uuid = uuid_valid(members[0].string) ? members[0].string : bytes_of(NULL, 0);
    out->title = members[1].string;
}

struct bytes property_withdrawn_event(struct bytes text, uint8_t room[static UUID_CHARS]) {
    return uuid_at(text, "event.uuid", room);
}

uint64_t property_time_ms(struct bytes string) {
    uint64_t ms;
    return string.size > 0 && string.size <= TIME_BYTES && date_parse(&ms, string, DATE_ORDER_UNKNOWN) == DATE_GOOD ? ms : 0;
}

uint64_t property_moment_ms(struct bytes text, const char *path) {
    return property_time_ms(jsonpick_string(text, path, (uint8_t[TIME_BYTES]){0}, TIME_BYTES));
}

uint64_t property_last_seen_ms(struct bytes text) {
    const uint64_t ms = property_moment_ms(text, "last_seen");
    return ms > 0 ? ms : property_moment_ms(text, ATTRIBUTE ".last_seen");
}

bool property_dates_possible(struct bytes text) {
    return bytes_contain_text(text, "\"last_seen\"") || bytes_contain_text(text, "\"updated\"") ||
           (text.size > 0 && memchr(text.data, '\\', text.size) && bytes_contain_text(text, "\\u00"));
}

bool property_uncorrelated(struct bytes text) { return jsonpick_true(text, ATTRIBUTE ".disable_correlation"); }
