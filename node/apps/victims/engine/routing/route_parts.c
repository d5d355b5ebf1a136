#include "node/engine/base/memory/siblings.h"
#include "node/apps/victims/engine/routing/routing.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"

#include <stdlib.h>
#include <sys/param.h>

static int parts_order(const void *a, const void *b) { return memcmp(a, b, sizeof(struct route_part_key)); }

enum err route_parts_read(struct route_parts *out, const struct engine *engine, const uint8_t *group_id) {
    struct access_line line;
    size_t capacity = 0;
    *out = (struct route_parts){0};
    for (size_t i = 0; access_each(engine, ACCESS_ROUTES, &i, &line); i++) {
        struct route_part part = {.lines = line.text};
        if (line.text.size == 0 || line.key.size != sizeof part.key) continue;
        memcpy(&part.key, line.key.data, sizeof part.key);
        if (part.key.source >= ROUTE_SOURCE_COUNT || (group_id && memcmp(part.key.group_id, group_id, HASH_BYTES) != 0)) continue;
        struct route_part *list = array_room(out->list, out->count, &capacity, sizeof part);
        if (!list) return ERR_MEMORY;
        out->list = list;
        list[out->count++] = part;
    }
    if (out->count > 0) qsort(out->list, out->count, sizeof *out->list, parts_order);
    return OK;
}

void route_parts_lines(struct buf *out, const struct route_parts *parts, const uint8_t *agency_id, enum route_source source) {
    for (size_t i = 0; i < parts->count; i++)
        if (parts->list[i].key.source == source && memcmp(parts->list[i].key.agency_id, agency_id, AGENCY_ID_BYTES) == 0)
            buf_put(out, parts->list[i].lines);
}

struct route_part_key route_part_key(const struct group_known *known, const uint8_t *agency_id, enum route_source source) {
    struct route_part_key key = {.source = (uint8_t)source};
    memcpy(key.group_id, known->id, HASH_BYTES);
    memcpy(key.agency_id, agency_id, AGENCY_ID_BYTES);
    return key;
}

enum err route_parts_may_grow(struct engine *engine, struct client *client, int64_t bytes, size_t members) {
    struct route_parts all;
    const enum err err = route_parts_read(&all, engine, NULL);
    const size_t parts = all.count + members + (size_t)MAX(bytes, 0) / ROUTING_PART_BYTES;
    for (size_t i = 0; i < all.count; i++) bytes += (int64_t)all.list[i].lines.size;
    free(all.list);
    if (err != OK || (parts <= ROUTING_PARTS_MAX && bytes <= ROUTING_BYTES_MAX)) return err;
    return server_refuse_as(client, ERR_DENIED, "routes.full", WITH(megabytes, ROUTING_BYTES_MAX >> 20),
                            WITH(parts, ROUTING_PARTS_MAX));
}

static enum err part_say(struct engine *engine, const struct client *client, const struct route_part_key *part,
                         struct bytes lines) {
    const struct bytes key = bytes_of(part, sizeof *part);
    struct access_line line;
    origins_asked_by(engine, ACCESS_ROUTES, client);
    access_say(engine, ACCESS_ROUTES, key, lines, false);
    origins_asked_end(engine, ACCESS_ROUTES);
    return access_said(engine, ACCESS_ROUTES, key, &line) && bytes_equal(line.text, lines) ? OK : ERR_IO;
}

enum err route_parts_add(struct engine *engine, const struct client *client, struct route_part_key key, struct bytes lines) {
    enum err err = OK;
    while (err == OK && lines.size > 0) {
        size_t size = MIN(lines.size, ROUTING_PART_BYTES);
        while (size > 1 && lines.data[size - 1] != '\n') size--;
        put_be64(key.nonce, random_u64(&engine->random));
        err = part_say(engine, client, &key, bytes_of(lines.data, size));
        lines = bytes_of(lines.data + size, lines.size - size);
    }
    return err;
}

enum err route_part_narrow(struct engine *engine, const struct client *client, const struct route_part *part,
                           const struct buf *lines) {
    if (lines->failed || lines->size == part->lines.size) return buf_result(lines);
    if (client) return part_say(engine, client, &part->key, bytes_of_buf(lines));
    return grant_impose(engine, ACCESS_ROUTES, bytes_of(&part->key, sizeof part->key), bytes_of_buf(lines), "a withdrawal", true);
}

bool routing_reaches(const struct engine *engine, const struct group_known *known, const uint8_t *agency_id) {
    return group_phase(known, engine_wall_ms(engine)) != ROSTER_OVER && group_standing(engine, known, agency_id) == ROSTER_MEMBER &&
           engine_agency(engine, agency_id);
}

void route_part_in_force(struct buf *out, const struct engine *engine, const struct group_known *known,
                         const struct route_part *part) {
    struct route_claims claims;
    if (!routing_reaches(engine, known, part->key.agency_id)) return;
    if (part->key.source != ROUTE_FROM_CLAIM) {
        buf_put(out, part->lines);
        return;
    }
    out->failed |= route_claims_read(&claims, engine, known, part->key.agency_id) != OK;
    route_claims_cover(out, &claims, part->lines);
    route_claims_free(&claims);
}
