#include "node/apps/victims/engine/routing/route_grants.h"

#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/base/hashtable.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/policy/groups.h"

#include <stdio.h>
#include <sys/param.h>

#define LINES_SHOWN 3

size_t route_lines_count(struct bytes lines) {
    size_t count = 0;
    for (; lines.size > 0; count++) (void)fields_split(&lines, '\n');
    return count;
}

void route_lines_without(struct buf *out, struct bytes lines, struct bytes others) {
    struct hashtable set = {0};
    while (others.size > 0) out->failed |= hashtable_note(&set, hashtable_hash(fields_split(&others, '\n'))) == ERR_MEMORY;
    for (struct bytes rest = lines; rest.size > 0;) {
        const struct bytes from = rest;
        if (!hashtable_find(&set, hashtable_hash(fields_split(&rest, '\n')))) buf_put_raw(out, from.data, from.size - rest.size);
    }
    hashtable_free(&set);
}

void route_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    const struct route_part_key *part = (const void *)key.data;
    snprintf(out, ORIGIN_NAME_BYTES, "%.64s", AGENCY(engine, part->agency_id));
}

void route_grant_take_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    SCOPED struct buf added = {0};
    route_lines_without(&added, change->after, change->before);
    route_lines_without(out, now, bytes_of_buf(&added));
    out->failed |= added.failed;
}

void route_grant_describe(struct buf *out, const struct engine *engine, struct bytes key, struct bytes lines) {
    const struct group_known *group = groups_find(engine, key.data);
    buf_put_format(out, "notifications in %s about", group ? group_name(group) : "a group");
    route_lines_describe(out, lines);
}

void route_lines_describe(struct buf *out, struct bytes lines) {
    for (size_t i = 0; i < LINES_SHOWN && lines.size > 0; i++) {
        const struct bytes line = fields_split(&lines, '\n');
        buf_put_format(out, "%s %.*s", i > 0 ? "," : "", (int)MIN(line.size, 80), (const char *)line.data);
    }
    if (lines.size > 0) buf_put_format(out, " and %zu more", route_lines_count(lines));
}

bool route_grant_good(struct bytes key, struct bytes lines) {
    return key.size == sizeof(struct route_part_key) && pack_utf8_valid(lines);
}

bool route_grant_drops(struct bytes before, struct bytes after) { return after.size < before.size; }
