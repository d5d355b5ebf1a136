#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/groups.h"

#include <string.h>

/* Groups as the policy sees them, and the mark by which an object belongs to one. */

static void fact_of(struct policy_group *out, const struct engine *engine, const struct group_known *known, bool reads_here,
                    const uint8_t *agency_id) {
    enum roster_place place = group_standing(engine, known, agency_id);
    *out = (struct policy_group){.label_max = group_ceiling(known), .member = place != ROSTER_NEVER};
    memcpy(out->id, known->id, MARKS_GROUP_BYTES);
    memcpy(out->name, group_name(known), strnlen(group_name(known), sizeof out->name - 1));
    if (known->group) {
        const struct roster *roster = &known->group->roster;
        const struct roster_member *row = roster_member(roster, agency_id);
        out->starts_ms = roster->starts_ms, out->ends_ms = roster->ends_ms;
        out->closed = roster->closed || known->membership.standing.closed;
        /* Contested: removed by one of two versions. */
        if (place == ROSTER_REMOVED) out->removed_ms = row && row->removed_ms ? row->removed_ms : 1;
    } else {
        const struct standing *standing = &known->membership.standing;
        out->starts_ms = standing->starts_ms, out->ends_ms = standing->ends_ms, out->closed = standing->closed;
        if (place == ROSTER_REMOVED) out->removed_ms = standing->time_ms;
    }
    /* A removed agency may still read the objects that it received as a member. The reader's clock does not delay a removal. */
    uint64_t now_ms = engine_wall_ms(engine);
    if (out->removed_ms > now_ms) out->removed_ms = now_ms;
    if (reads_here) out->removed_ms = 0;
    if (!reads_here && known->lost_version != 0) out->starts_ms = UINT64_MAX;
}

size_t groups_facts(struct engine *engine, enum policy_exit exit, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const struct policy_group **out) {
    struct policy_group *facts = groups_of(engine)->facts;
    bool reads_here = exit != POLICY_PUBLISH && exit != POLICY_RESHARE;
    for (size_t i = 0; i < groups_of(engine)->count; i++)
        fact_of(&facts[i], engine, groups_of(engine)->list[i], reads_here, agency_id);
    *out = facts;
    return groups_of(engine)->count;
}

bool groups_shut_out(const struct engine *engine, struct bytes group_id, const uint8_t author_id[static AGENCY_ID_BYTES],
                     uint64_t arrived_ms) {
    if (group_id.size != HASH_BYTES || memcmp(author_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return false;
    const struct group_known *known = groups_find(engine, group_id.data);
    const uint64_t removed_ms = known && known->group ? group_removed_ms(known->group, author_id) : 0;
    return removed_ms != 0 && arrived_ms >= removed_ms;
}

/* The case that the group is linked to, unless the object has one. */
static struct bytes case_of(const struct engine *engine, const uint8_t *group_id, struct bytes own) {
    const struct group_known *known = own.size == 0 ? groups_find(engine, group_id) : NULL;
    return known ? bytes_of_text(known->case_ref) : own;
}

struct bytes groups_mark(const struct engine *engine, const uint8_t *group_id, struct bytes encoded, struct buf *scratch) {
    struct item item;
    struct marks marks;
    struct buf map = {0};
    buf_clear(scratch);
    if (!group_id || item_decode(&item, encoded) != OK || marks_decode(&marks, item.marks) != OK) return encoded;
    if (marks.group.size > 0) return encoded; /* it belongs to a group already: the policy decides by that */
    marks.group = bytes_of(group_id, HASH_BYTES);
    marks.case_ref = case_of(engine, group_id, marks.case_ref);
    enum err err = marks_write(&map, &marks);
    item.marks = bytes_of_buf(&map);
    if (err == OK) err = item_encode(scratch, &item);
    buf_free(&map);
    return err == OK ? bytes_of_buf(scratch) : bytes_of(NULL, 0);
}

bool groups_passes(const struct engine *engine, struct bytes group_id, const uint8_t via[static AGENCY_ID_BYTES]) {
    const struct group_known *known = group_id.size == HASH_BYTES ? groups_find(engine, group_id.data) : NULL;
    if (!known || group_standing(engine, known, engine->agency_id) == ROSTER_NEVER) return false;
    if (known->group) return known->group->roster.hidden && roster_admin(&known->group->roster, via) >= 0;
    return standing_admin(&known->membership.standing, via);
}

bool group_hidden(const struct group_known *known) { return !known->group || known->group->roster.hidden; }

bool group_conceals(const struct engine *engine, const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return group_hidden(known) && !group_led(engine, known) && !group_admin(known, agency_id) &&
           memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0;
}
