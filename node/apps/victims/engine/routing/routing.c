#include "node/apps/victims/engine/routing/routing.h"

#include "node/base/hashtable.h"
#include "node/control/matter.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/policy/profile_rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

struct waiting {
    uint8_t group_id[HASH_BYTES];
    uint64_t claims, mark; /* the mark changes with the claims */
};

enum err routes_read(struct routes *out, const struct engine *engine, const struct group_known *known) {
    struct route_parts parts;
    SCOPED struct buf lines = {0};
    *out = (struct routes){0};
    enum err err = route_parts_read(&parts, engine, known->id);
    for (size_t i = 0; err == OK && i < parts.count; i++) {
        const struct route_part_key *key = &parts.list[i].key;
        buf_clear(&lines);
        route_part_in_force(&lines, engine, known, &parts.list[i]);
        err = buf_result(&lines);
        if (err != OK || lines.size == 0) continue;
        /* A member's parts follow each other, and only those of the roster are in force. */
        if (out->member_count == 0 || memcmp(out->members[out->member_count - 1].id, key->agency_id, AGENCY_ID_BYTES) != 0) {
            assert(out->member_count < LIMIT_GROUP_MEMBERS);
            memcpy(out->members[out->member_count++].id, key->agency_id, AGENCY_ID_BYTES);
        }
        err = route_table_add_lines(key->source == ROUTE_FROM_REGISTRY ? route_table_registry(&out->table) : &out->table,
                                    bytes_of_buf(&lines), (uint32_t)out->member_count - 1);
    }
    for (size_t i = 0; err == OK && known->group && i < known->group->roster.member_count; i++)
        out->waiting += route_claims_count(engine, known, &parts, known->group->roster.members[i].agency_id);
    free(parts.list);
    return err == OK ? route_table_finish(&out->table) : err;
}

void routes_free(struct routes *routes) { route_table_free(&routes->table); }

void routing_free(struct engine *engine) { buf_free(&routing_of(engine)->waiting); }

void routing_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    if (bytes_equal_text(object->item->type, PROFILE_TYPE)) routing_of(engine)->current = false;
}

/* Deletes the entries of an ended group, and those whose claim was withdrawn. A sibling may have reviewed a profile that has yet to
   arrive here, so only a later one withdraws. */
static enum err part_prune(struct engine *engine, const struct route_part *part) {
    const struct group_known *known = groups_find(engine, part->key.group_id);
    struct profile profile;
    SCOPED struct buf kept = {0};
    if (!known) return OK;
    if (!known->over) {
        if (part->key.source != ROUTE_FROM_CLAIM || !routing_reaches(engine, known, part->key.agency_id)) return OK;
        if (profile_find(engine, known->id, part->key.agency_id, &profile) == SIZE_MAX) return OK;
        if (profile.at_ms <= get_be64(part->key.at_ms)) return OK;
        route_part_in_force(&kept, engine, known, part);
    }
    return route_part_narrow(engine, NULL, part, &kept);
}

/* Only an agency that routes by a group's claims is told of new ones. */
static enum err waiting_note(struct engine *engine, const struct group_known *known) {
    struct waiting waiting = {.mark = FNV_START};
    struct route_parts parts;
    SCOPED struct buf lines = {0};
    bool reviews = false;
    enum err err = route_parts_read(&parts, engine, known->id);
    for (size_t i = 0; i < parts.count; i++) reviews |= parts.list[i].key.source == ROUTE_FROM_CLAIM;
    for (size_t i = 0; err == OK && reviews && known->group && i < known->group->roster.member_count; i++) {
        const uint8_t *agency_id = known->group->roster.members[i].agency_id;
        struct route_claims claims;
        err = route_claims_read(&claims, engine, known, agency_id);
        route_claims_waiting(&lines, &claims, &parts, agency_id);
        route_claims_free(&claims);
    }
    memcpy(waiting.group_id, known->id, HASH_BYTES);
    waiting.claims = route_lines_count(bytes_of_buf(&lines));
    waiting.mark = fnv_add(fnv_add(waiting.mark, bytes_of(known->id, HASH_BYTES)), bytes_of_buf(&lines));
    if (waiting.claims > 0) buf_put_raw(&routing_of(engine)->waiting, &waiting, sizeof waiting);
    free(parts.list);
    return err;
}

/* Changes with the rosters, and with the end of a group. */
static uint64_t groups_stamp(const struct engine *engine) {
    uint64_t stamp = groups_of(engine)->count + groups_of(engine)->over + engine->name_count;
    for (size_t i = 0; i < groups_of(engine)->count; i++) stamp += groups_of(engine)->list[i]->changes;
    return stamp;
}

void routing_work(struct engine *engine) {
    struct routing *routing = routing_of(engine);
    struct route_parts all;
    if (engine->replaying || engine->unbriefed) return;
    if (routing->current && routing->grants_seen == origins_of(engine)->noted && routing->groups_seen == groups_stamp(engine))
        return;
    enum err err = route_parts_read(&all, engine, NULL);
    for (size_t i = 0; err == OK && i < all.count; i++) err = part_prune(engine, &all.list[i]);
    buf_clear(&routing->waiting);
    for (size_t i = 0; err == OK && i < all.count; i++) {
        const struct group_known *known = groups_find(engine, all.list[i].key.group_id);
        if (known && (i == 0 || memcmp(all.list[i - 1].key.group_id, known->id, HASH_BYTES) != 0))
            err = waiting_note(engine, known);
    }
    if (err != OK) engine_notice(engine, "the routing table cannot be compared with the members' claims: %s", err_text(err));
    free(all.list);
    routing->current = true;
    routing->grants_seen = origins_of(engine)->noted;
    routing->groups_seen = groups_stamp(engine);
}

void routing_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct waiting *list = (const void *)routing_of(engine)->waiting.data;
    for (size_t i = 0; i < routing_of(engine)->waiting.size / sizeof *list; i++) {
        const struct group_known *known = groups_find(engine, list[i].group_id);
        struct matter matter = {.source = secrecy_of_agency()};
        if (!known) continue;
        secrecy_join(&matter.source, secrecy_of_group(known->id));
        matter_id(&matter, MATTER_DELIVERY, "claims-%08x", (unsigned)(list[i].mark >> 32));
        matter_cause(&matter, "routing.claims", "members of %s have new claims, which route nothing until you review them: %llu",
                     group_name(known), (unsigned long long)list[i].claims);
        matter_command(&matter, "comity notify review %s", GROUP_WORD(engine, known));
        visitor->visit(visitor->context, &matter);
    }
}
