#include "node/formats/misp/misp_manifest.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct reading {
    struct misp_manifest *manifest;
    size_t room, depth;
    bool timestamp; /* it comes next */
    bool bad_uuid, too_many, memory_short;
};

void misp_manifest_free(struct misp_manifest *manifest) {
    free(manifest->events);
    *manifest = (struct misp_manifest){0};
}

static struct intake_place place_at(struct bytes text, size_t offset) {
    struct intake_place place = {.byte_offset = offset, .line = 1, .column = 1};
    for (size_t i = 0; i < offset && i < text.size; i++) {
        place.column = text.data[i] == '\n' ? 1 : place.column + 1;
        place.line += text.data[i] == '\n';
    }
    return place;
}

/* --- manifest.json: {"UUID": {"timestamp": "...", ...}, ...} --- */

static void on_open(void *context, bool object) {
    struct reading *reading = context;
    (void)object;
    reading->depth++;
    reading->timestamp = false;
}

static void on_close(void *context, bool object) {
    struct reading *reading = context;
    (void)object;
    reading->depth--;
}

static void event_add(struct reading *reading, struct bytes uuid) {
    struct misp_manifest *manifest = reading->manifest;
    if (manifest->event_count == MISP_MANIFEST_EVENTS_MAX) {
        reading->too_many = true;
        return;
    }
    struct misp_listed *grown = array_room(manifest->events, manifest->event_count, &reading->room, sizeof *grown);
    if (!grown) {
        reading->memory_short = true;
        return;
    }
    manifest->events = grown;
    struct misp_listed *event = &manifest->events[manifest->event_count++];
    event->timestamp = 0;
    uuid_lower(event->uuid, uuid);
}

static void on_key(void *context, struct bytes key) {
    struct reading *reading = context;
    reading->timestamp = reading->depth == 2 && bytes_equal_text(key, "timestamp");
    if (reading->depth != 1) return;
    if (uuid_valid(key))
        event_add(reading, key);
    else
        reading->bad_uuid = true;
}

static void value_take(struct reading *reading, struct bytes text) {
    struct misp_manifest *manifest = reading->manifest;
    uint64_t value = 0;
    if (!reading->timestamp || manifest->event_count == 0 || text.size > 11) return;
    for (size_t i = 0; i < text.size && text.data[i] >= '0' && text.data[i] <= '9'; i++) value = value * 10 + (text.data[i] - '0');
    manifest->events[manifest->event_count - 1].timestamp = value;
    reading->timestamp = false;
}

static void on_string(void *context, struct bytes value) { value_take(context, value); }

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    if (scalar == JSONWALK_NUMBER) value_take(context, number);
}

static const struct jsonwalk_events events = {
    .open = on_open, .close = on_close, .key = on_key, .string = on_string, .scalar = on_scalar};

static int event_compare(const void *a, const void *b) {
    return strcmp(((const struct misp_listed *)a)->uuid, ((const struct misp_listed *)b)->uuid);
}

static enum err manifest_fail(const struct reading *reading, char *reason) {
    if (reading->memory_short) return ERR_MEMORY;
    if (reading->too_many) snprintf(reason, INTAKE_REASON_BYTES, "more than %d events", MISP_MANIFEST_EVENTS_MAX);
    if (reading->bad_uuid) snprintf(reason, INTAKE_REASON_BYTES, "a name in it is not an event UUID; this is not a feed manifest");
    for (size_t i = 1; i < reading->manifest->event_count && !reason[0]; i++)
        if (event_compare(&reading->manifest->events[i - 1], &reading->manifest->events[i]) == 0)
            snprintf(reason, INTAKE_REASON_BYTES, "%s appears twice", reading->manifest->events[i].uuid);
    return reason[0] ? ERR_SYNTAX : OK;
}

enum err misp_manifest_read(struct misp_manifest *out, struct bytes json, struct intake_place *place,
                            char reason[static INTAKE_REASON_BYTES]) {
    struct reading reading = {.manifest = out};
    struct jsonwalk_fault fault = {0};
    struct jsonwalk *walk = jsonwalk_new(&events);
    if (!walk) return ERR_MEMORY;
    reason[0] = 0;
    *place = (struct intake_place){.line = 1, .column = 1};
    enum err err = jsonwalk_run(walk, json, &reading, &fault);
    jsonwalk_free(walk);
    if (err == ERR_MEMORY) return err;
    if (err != OK) {
        *place = place_at(json, fault.offset);
        snprintf(reason, INTAKE_REASON_BYTES, "%s", fault.reason);
        return err;
    }
    if (out->event_count > 1) qsort(out->events, out->event_count, sizeof *out->events, event_compare);
    return manifest_fail(&reading, reason);
}

/* --- an event --- */

bool misp_manifest_judge(const struct misp_manifest *manifest, size_t index, const struct misp_event *event,
                         char reason[static INTAKE_REASON_BYTES]) {
    const struct misp_listed *listed = &manifest->events[index];
    char uuid[UUID_CHARS + 1];
    uint64_t timestamp = 0;
    if (event->uuid.size != UUID_CHARS) return false;
    uuid_lower(uuid, event->uuid);
    for (size_t i = 0; i < event->timestamp.size && i < 11 && event->timestamp.data[i] >= '0' && event->timestamp.data[i] <= '9';
         i++)
        timestamp = timestamp * 10 + (event->timestamp.data[i] - '0');
    if (strcmp(uuid, listed->uuid) != 0) {
        snprintf(reason, INTAKE_REASON_BYTES, "it contains event %s and not the one that its name says", uuid);
        return false;
    }
    if (timestamp < listed->timestamp) {
        snprintf(reason, INTAKE_REASON_BYTES, "it is older than manifest.json says; fetch the feed again");
        return false;
    }
    return true;
}
