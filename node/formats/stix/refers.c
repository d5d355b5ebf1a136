#define _GNU_SOURCE /* memmem */
#include "node/formats/stix/refers.h"

#include "node/formats/text/input.h"
#include "node/formats/text/uuid.h"

#define UUID_CHARACTERS 36

bool refers_id(struct bytes text) {
    if (text.size < UUID_CHARACTERS + 3 || text.size > ITEM_ID_BYTES_MAX) return false;
    size_t type = text.size - UUID_CHARACTERS - 2;
    for (size_t i = 0; i < type; i++)
        if (!((text.data[i] >= 'a' && text.data[i] <= 'z') || (text.data[i] >= '0' && text.data[i] <= '9') || text.data[i] == '-'))
            return false;
    return text.data[type] == '-' && text.data[type + 1] == '-' && uuid_valid(bytes_of(text.data + type + 2, UUID_CHARACTERS));
}

static bool begins(struct bytes text, const char *with) {
    size_t size = strlen(with);
    return text.size >= size && memcmp(text.data, with, size) == 0;
}

static bool everywhere(struct bytes id) {
    return begins(id, "identity--") || begins(id, "marking-definition--") || begins(id, "extension-definition--");
}

/* An object made from an attribute belongs to the attribute's event. Reads the event's id as misp_put.c writes it. */
static bool event_of(const struct item *item, char id[static sizeof REFERS_EVENT + UUID_CHARACTERS]) {
    static const char behind[] = "\":{\"extension_type\":\"property-extension\",\"event\":{\"uuid\":\"";
    const size_t extension = strlen(MISP_EXTENSION), between = sizeof behind - 1;
    const uint8_t *at = memmem(item->text.data, item->text.size, MISP_EXTENSION, extension);
    size_t left = at ? (size_t)(item->text.data + item->text.size - at) : 0;
    if (left < extension + between + UUID_CHARACTERS || memcmp(at + extension, behind, between) != 0) return false;
    struct bytes uuid = bytes_of(at + extension + between, UUID_CHARACTERS);
    if (!uuid_valid(uuid)) return false;
    memcpy(id, REFERS_EVENT, sizeof REFERS_EVENT - 1);
    memcpy(id + sizeof REFERS_EVENT - 1, uuid.data, uuid.size);
    return true;
}

size_t refers_each(const struct item *item, void (*visit)(void *context, struct bytes id), void *context) {
    const uint8_t *at = item->text.data, *end = item->text.data + item->text.size;
    char event[sizeof REFERS_EVENT + UUID_CHARACTERS];
    size_t count = 0;
    if (item->text.size == 0) return 0;
    if (event_of(item, event)) {
        if (visit != NULL) visit(context, bytes_of((const uint8_t *)event, sizeof event - 1));
        count++;
    }
    if (bytes_equal_text(item->type, "indicator")) return count;
    while (count < REFERS_MAX && (at = memmem(at, (size_t)(end - at), "--", 2)) != NULL) {
        const uint8_t *first = at, *quote = at + 2 + UUID_CHARACTERS;
        at += 2;
        if (quote >= end || *quote != '"') continue;
        while (first > item->text.data && first[-1] != '"' && quote - first < ITEM_ID_BYTES_MAX) first--;
        struct bytes id = bytes_of(first, (size_t)(quote - first));
        if (!refers_id(id) || everywhere(id) || bytes_equal(id, item->id)) continue;
        if (visit != NULL) visit(context, id);
        count++;
        at = quote;
    }
    return count;
}

struct wanted {
    struct bytes id;
    bool found;
};

static void on_id(void *context, struct bytes id) {
    struct wanted *wanted = context;
    wanted->found = wanted->found || bytes_equal(id, wanted->id);
}

bool refers_to(const struct item *item, struct bytes id) {
    struct wanted wanted = {.id = id};
    if (!refers_id(id)) return false;
    (void)refers_each(item, on_id, &wanted);
    return wanted.found;
}
