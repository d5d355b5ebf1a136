#define _GNU_SOURCE /* memmem */
#include "node/formats/stix/said.h"

#include "node/formats/text/uuid.h"

#include <string.h>

/* The string behind `key`, which ends with the value's first quote; empty: there is none. */
static struct bytes string_behind(struct bytes text, const char *key) {
    size_t size = strlen(key);
    const uint8_t *at = text.size > 0 ? memmem(text.data, text.size, key, size) : NULL;
    if (!at) return bytes_of(NULL, 0);
    at += size;
    const uint8_t *end = memchr(at, '"', (size_t)(text.data + text.size - at));
    return end ? bytes_of(at, (size_t)(end - at)) : bytes_of(NULL, 0);
}

struct bytes said_creator(struct bytes text) {
    struct bytes creator = string_behind(text, "\"created_by_ref\":\"identity--");
    if (creator.size == 0) creator = string_behind(text, "\"orgc_uuid\":\"");
    return uuid_valid(creator) ? creator : bytes_of(NULL, 0);
}

struct bytes said_event(struct bytes text) {
    struct bytes event = string_behind(text, "\"event\":{\"uuid\":\"");
    return uuid_valid(event) ? event : bytes_of(NULL, 0);
}

struct bytes said_about(struct bytes text) {
    struct bytes about = string_behind(text, "\"about\":\"");
    return about.size > 0 && !memchr(about.data, '\\', about.size) ? about : bytes_of(NULL, 0);
}

bool said_name(struct bytes text, const char *name) {
    static const char key[] = "\"name\":\"";
    size_t size = strlen(name);
    while (text.size > 0) {
        const uint8_t *at = memmem(text.data, text.size, key, sizeof key - 1);
        if (!at) return false;
        at += sizeof key - 1;
        text = bytes_of(at, (size_t)(text.data + text.size - at));
        if (text.size > size && memcmp(text.data, name, size) == 0 && text.data[size] == '"') return true;
    }
    return false;
}
