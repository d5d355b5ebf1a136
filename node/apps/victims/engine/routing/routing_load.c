/* Loading files: their entries replace all of a group's entries from files. Only the difference is stored and sent to siblings. */
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/apps/victims/engine/routing/routing.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

/* A daily load adds a small part each day. Past this many of them, a member's entries are written anew. */
#define SMALL_PARTS_MAX 8

/* One member's entries from one source. */
struct routing_wanted {
    struct route_part_key key;
    struct buf lines;
    struct buf added, removed; /* the difference to the table */
    bool anew;
};

void routing_upload_left(struct engine *engine, struct client *client) {
    struct routing_upload *upload = routing_upload_of(client);
    (void)engine;
    for (size_t i = 0; i < upload->count; i++) {
        buf_free(&upload->list[i].lines);
        buf_free(&upload->list[i].added);
        buf_free(&upload->list[i].removed);
    }
    free(upload->list);
    *upload = (struct routing_upload){0};
}

static bool same_owner(const struct route_part_key *one, const struct route_part_key *other) {
    return memcmp(one, other, offsetof(struct route_part_key, at_ms)) == 0;
}

/* Adds it if there is none. Null: out of memory. */
static struct routing_wanted *wanted_of(struct routing_upload *upload, struct route_part_key key) {
    for (size_t i = 0; i < upload->count; i++)
        if (same_owner(&upload->list[i].key, &key)) return &upload->list[i];
    struct routing_wanted *list = array_room(upload->list, upload->count, &upload->capacity, sizeof *list);
    if (!list) return NULL;
    upload->list = list;
    list[upload->count] = (struct routing_wanted){.key = key};
    return &list[upload->count++];
}

enum err routing_ask_put(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_routes_put *ask = frame->record;
    struct routing_upload *upload = routing_upload_of(client);
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct group_known *known;
    enum err err = group_to_act_on(engine, client, ask->group, group_has_us, &known);
    if (err == OK && (!engine_agency_of_name(engine, ask->member, agency_id) || !routing_reaches(engine, known, agency_id)))
        err = server_refuse_as(client, ERR_DENIED, "routes.member", WITH(name, ask->member), WITH(group, ask->group));
    upload->bytes += ask->entries.size;
    if (err == OK && upload->bytes > ROUTING_BYTES_MAX)
        err = server_refuse_as(client, ERR_DENIED, "routes.too-large", WITH(megabytes, ROUTING_BYTES_MAX >> 20));
    if (err == OK) {
        struct routing_wanted *wanted =
            wanted_of(upload, route_part_key(known, agency_id, ask->registry ? ROUTE_FROM_REGISTRY : ROUTE_FROM_FILE));
        err = wanted ? routing_typed(&wanted->lines, client, ask->entries) : ERR_MEMORY;
    }
    if (err != OK) routing_upload_left(engine, client);
    return err == OK ? server_counts(client, frame->tag, NULL, 0) : err;
}

static enum err wanted_compare(struct routing_wanted *wanted, const struct route_parts *parts) {
    SCOPED struct buf held = {0};
    size_t count = 0;
    for (size_t i = 0; i < parts->count; i++) count += same_owner(&parts->list[i].key, &wanted->key);
    route_parts_lines(&held, parts, wanted->key.agency_id, (enum route_source)wanted->key.source);
    route_lines_without(&wanted->added, bytes_of_buf(&wanted->lines), bytes_of_buf(&held));
    route_lines_without(&wanted->removed, bytes_of_buf(&held), bytes_of_buf(&wanted->lines));
    wanted->anew = wanted->added.size > 0 && count > SMALL_PARTS_MAX + 2 * held.size / ROUTING_PART_BYTES;
    const bool failed = held.failed || wanted->added.failed || wanted->removed.failed;
    return failed ? ERR_MEMORY : OK;
}

static enum err wanted_apply(struct engine *engine, struct client *client, const struct routing_wanted *wanted,
                             const struct route_parts *parts) {
    SCOPED struct buf kept = {0};
    enum err err = route_parts_add(engine, client, wanted->key, bytes_of_buf(wanted->anew ? &wanted->lines : &wanted->added));
    for (size_t i = 0; err == OK && i < parts->count; i++) {
        if (!same_owner(&parts->list[i].key, &wanted->key)) continue;
        buf_clear(&kept);
        if (!wanted->anew && wanted->lines.size > 0)
            route_lines_without(&kept, parts->list[i].lines, bytes_of_buf(&wanted->removed));
        err = route_part_narrow(engine, client, &parts->list[i], &kept);
    }
    return err;
}

enum err routing_ask_load(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    const bool loads = bytes_equal_text(ask->verb, "load");
    struct routing_upload *upload = routing_upload_of(client);
    struct document_rows rows = {0};
    struct route_parts parts = {0};
    struct group_known *known;
    int64_t growth = 0;
    size_t growing = 0;
    enum err err = group_to_act_on(engine, client, ask->name, group_has_us, &known);
    if (err == OK) err = route_parts_read(&parts, engine, known->id);
    for (size_t i = 0; err == OK && i < parts.count; i++)
        if (parts.list[i].key.source != ROUTE_FROM_CLAIM && !wanted_of(upload, parts.list[i].key)) err = ERR_MEMORY;
    for (size_t i = 0; err == OK && i < upload->count; i++) {
        struct routing_wanted *wanted = &upload->list[i];
        err = memcmp(wanted->key.group_id, known->id, HASH_BYTES) == 0 ? wanted_compare(wanted, &parts) : ERR_FORMAT;
        growth += (int64_t)wanted->added.size - (int64_t)wanted->removed.size;
        growing += wanted->added.size > 0;
        document_row(&rows, KEY("added", route_lines_count(bytes_of_buf(&wanted->added))),
                     KEY("agency", AGENCY(engine, wanted->key.agency_id)),
                     KEY("entries", route_lines_count(bytes_of_buf(&wanted->lines))),
                     KEY("removed", route_lines_count(bytes_of_buf(&wanted->removed))),
                     KEY("source", wanted->key.source == ROUTE_FROM_FILE ? "file" : "registry"));
    }
    if (err == OK && growing > 0) err = route_parts_may_grow(engine, client, growth, growing);
    for (size_t i = 0; err == OK && loads && i < upload->count; i++) err = wanted_apply(engine, client, &upload->list[i], &parts);
    if (err == OK) err = reply(client, frame, KEY("loaded", loads), KEY("members", &rows));
    routing_upload_left(engine, client);
    buf_free(&rows.values);
    free(parts.list);
    return err;
}
