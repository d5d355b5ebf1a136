/* Requests that read the routing table, or take entries out of it. */
#include "node/base/fields.h"
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/apps/victims/engine/routing/routing.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <sys/param.h>

#define PAGE_BYTES (FRAME_BODY_BYTES_MAX / 2)

static const char *const SOURCES[ROUTE_SOURCE_COUNT] = {"claim", "file", "registry"};

static enum err entry_refuse(struct client *client, struct bytes entry) {
    return server_refuse_as(client, ERR_DENIED, "routes.entry", WITH(entry, pack_utf8_valid(entry) ? entry : bytes_of_text("?")));
}

enum err routing_typed(struct buf *out, struct client *client, struct bytes typed) {
    struct arena arena = {0};
    struct route_scope scope;
    enum err err = OK;
    while (err == OK && typed.size > 0) {
        const struct bytes line = fields_split(&typed, '\n');
        if (route_scope_read(&scope, line, &arena))
            route_scope_text(out, &scope);
        else
            err = entry_refuse(client, line);
        buf_put_u8(out, '\n');
    }
    arena_free(&arena);
    return err == OK ? buf_result(out) : err;
}

/* --- listing --- */

struct listing {
    const struct engine *engine;
    const struct ask_routes_list *ask;
    struct group_known *known;
    struct route_parts parts;
    struct route_scope covering;
    struct document_rows members, entries;
    uint64_t passed, next;
};

static void entries_list(struct listing *listing, const char *agency, const char *source, struct bytes lines) {
    struct arena arena = {0};
    struct route_scope scope;
    while (lines.size > 0 && listing->next == 0 && listing->ask->limit > 0) {
        const struct bytes line = fields_split(&lines, '\n');
        if (!route_scope_read(&scope, line, &arena)) continue;
        if (listing->ask->covering.size > 0 && !route_scope_holds(&scope, &listing->covering)) continue;
        if (listing->passed++ < listing->ask->from) continue;
        if (listing->entries.count == listing->ask->limit || listing->entries.values.size > PAGE_BYTES)
            listing->next = listing->passed - 1;
        else
            document_row(&listing->entries, KEY("agency", agency), KEY("entry", line), KEY("source", source));
    }
    arena_free(&arena);
}

/* A former member's entries are counted, so that a person can remove them. */
static void member_list(struct listing *listing, const uint8_t *agency_id) {
    const char *agency = AGENCY(listing->engine, agency_id);
    const bool member = routing_reaches(listing->engine, listing->known, agency_id);
    uint64_t counts[ROUTE_SOURCE_COUNT] = {0}, all = 0;
    SCOPED struct buf lines = {0};
    if (listing->ask->member.size > 0 && !bytes_equal_text(listing->ask->member, agency)) return;
    for (size_t i = 0; i < listing->parts.count; i++) {
        const struct route_part *part = &listing->parts.list[i];
        if (memcmp(part->key.agency_id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        buf_clear(&lines);
        route_part_in_force(&lines, listing->engine, listing->known, part);
        listing->entries.values.failed |= lines.failed;
        entries_list(listing, agency, SOURCES[part->key.source], bytes_of_buf(&lines));
        counts[part->key.source] += route_lines_count(member ? bytes_of_buf(&lines) : part->lines);
        all++;
    }
    if (member || all > 0)
        document_row(&listing->members, KEY("agency", agency), KEY("claim", counts[ROUTE_FROM_CLAIM]),
                     KEY("file", counts[ROUTE_FROM_FILE]), KEY("member", member), KEY("registry", counts[ROUTE_FROM_REGISTRY]),
                     KEY("waiting", route_claims_count(listing->engine, listing->known, &listing->parts, agency_id)));
}

enum err routing_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_routes_list *ask = frame->record;
    struct listing listing = {.engine = engine, .ask = ask};
    struct arena arena = {0};
    enum err err = group_named(engine, client, ask->group, &listing.known);
    if (err != OK) return err;
    if (ask->covering.size > 0 && !route_scope_read(&listing.covering, ask->covering, &arena))
        err = entry_refuse(client, ask->covering);
    if (err == OK) err = route_parts_read(&listing.parts, engine, listing.known->id);
    for (size_t i = 0; err == OK && listing.known->group && i < listing.known->group->roster.member_count; i++)
        member_list(&listing, listing.known->group->roster.members[i].agency_id);
    if (err == OK && ask->member.size > 0 && listing.members.count == 0)
        err = server_refuse_as(client, ERR_DENIED, "routes.member", WITH(name, ask->member), WITH(group, ask->group));
    if (err == OK)
        err = reply(client, frame, KEY("entries", &listing.entries), KEY("group", group_name(listing.known)),
                    KEY("members", &listing.members), KEY("next", listing.next));
    buf_free(&listing.members.values);
    buf_free(&listing.entries.values);
    free(listing.parts.list);
    arena_free(&arena);
    return err;
}

/* --- removing --- */

enum err routing_ask_unroute(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_routes *ask = frame->record;
    struct route_parts parts = {0};
    SCOPED struct buf typed = {0}, held = {0}, rest = {0};
    struct group_known *known;
    uint64_t removed = 0;
    enum err err = group_to_act_on(engine, client, ask->group, group_has_us, &known);
    if (err == OK) err = routing_typed(&typed, client, ask->entries);
    if (err == OK) err = route_parts_read(&parts, engine, known->id);
    for (size_t i = 0; i < parts.count; i++)
        if (bytes_equal_text(ask->member, AGENCY(engine, parts.list[i].key.agency_id))) buf_put(&held, parts.list[i].lines);
    route_lines_without(&rest, bytes_of_buf(&typed), bytes_of_buf(&held));
    if (err == OK && (held.size == 0 || rest.size > 0)) {
        struct bytes unknown = rest.size > 0 ? bytes_of_buf(&rest) : bytes_of_text("anything");
        unknown = fields_split(&unknown, '\n');
        err = server_refuse_as(client, ERR_NOT_FOUND, "routes.no-entry", WITH(entry, unknown), WITH(group, group_name(known)));
    }
    for (size_t i = 0; err == OK && i < parts.count; i++) {
        const struct route_part *part = &parts.list[i];
        if (!bytes_equal_text(ask->member, AGENCY(engine, part->key.agency_id))) continue;
        buf_clear(&rest);
        if (typed.size > 0) route_lines_without(&rest, part->lines, bytes_of_buf(&typed));
        removed += route_lines_count(part->lines) - route_lines_count(bytes_of_buf(&rest));
        err = route_part_narrow(engine, client, part, &rest);
    }
    free(parts.list);
    return err == OK ? reply(client, frame, KEY("removed", removed)) : err;
}
