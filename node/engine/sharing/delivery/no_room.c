#include "node/engine/sharing/delivery/no_room.h"

#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/group_word.h"

#include <string.h>

#define LOOK_EVERY_MS   MINUTE_MS /* a place also becomes free when its time runs out */
#define WARNING_AT(max) ((max) - (max) / 4)

/* Does the refused group or agreement still run, with the partner in it? */
static bool concerns(const struct engine *engine, const struct place_refusal *refusal) {
    if (refusal->kind == ROOM_AGREEMENT) {
        const struct agreement_known *known = agreements_find(engine, refusal->id);
        return known && agreement_takes_place(engine, known) && agreement_party(&known->agreement, refusal->agency_id) >= 0;
    }
    const struct group_known *known = groups_find(engine, refusal->id);
    return known && group_takes_place(engine, known) && group_standing(engine, known, refusal->agency_id) == ROSTER_MEMBER;
}

void no_room_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct room_said said;
    if (memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 || !room_said_read(&said, seen->item->text)) return;
    struct place_refusal refusal = {.kind = said.kind, .since_ms = seen->arrived_ms};
    refusal.state = said.room ? REFUSAL_LIFTED : REFUSAL_HEARD;
    memcpy(refusal.id, said.id, HASH_BYTES);
    memcpy(refusal.agency_id, seen->agency_id, AGENCY_ID_BYTES);
    memcpy(refusal.node_id, seen->node_id, NODE_ID_BYTES);
    if (concerns(engine, &refusal)) places_refusal_keep(engine, batch, places_refusal_find(engine, &refusal), &refusal);
}

/* --- telling --- */

static bool say(struct engine *engine, struct store_batch *batch, const struct place_refusal *refusal, bool room) {
    struct room_said said = {.kind = refusal->kind, .room = room};
    memcpy(said.id, refusal->id, HASH_BYTES);
    return recipients_tell(engine, batch, ROOM_TYPE, room_said_schema(), &said, refusal->agency_id, 1) == OK;
}

/* Takes the next step for a refusal of this node. True: the row is done. */
static bool own_step(struct engine *engine, struct store_batch *batch, size_t index, struct place_refusal *refusal) {
    const bool came =
        refusal->kind == ROOM_GROUP ? groups_find(engine, refusal->id) != NULL : agreements_find(engine, refusal->id) != NULL;
    if (came) return refusal->state == REFUSAL_UNTOLD || say(engine, batch, refusal, true);
    if (places_allow(engine, refusal->kind, refusal->agency_id, true)) return say(engine, batch, refusal, true);
    if (refusal->state == REFUSAL_TOLD || !say(engine, batch, refusal, false)) return false;
    refusal->state = REFUSAL_TOLD;
    places_refusal_keep(engine, batch, index, refusal);
    return false;
}

/* The same for a partner's refusal. */
static bool partner_step(struct engine *engine, struct store_batch *batch, const struct place_refusal *refusal) {
    const struct agency_node *node = agency_node_find(engine_agency(engine, refusal->agency_id), refusal->node_id);
    if (!node || node->revoked || !concerns(engine, refusal)) return true;
    if (refusal->state == REFUSAL_HEARD) return false;
    if (refusal->kind == ROOM_GROUP)
        return group_tell_again(engine, batch, groups_find(engine, refusal->id), refusal->agency_id) == OK;
    return agreement_repeat(engine, batch, agreements_find(engine, refusal->id), refusal->agency_id) == OK;
}

void no_room_work(struct engine *engine) {
    struct no_room *refusals = no_room_of(engine);
    if (refusals->rows.count == 0 || engine->replaying || publisher_barred(engine)) return;
    const uint64_t now_ms = engine_monotonic_ms(engine);
    const uint64_t seen = refusals->changes + engine->facts_changes;
    const bool due = seen != refusals->seen || now_ms >= refusals->look_due_ms;
    if (due) refusals->look_due_ms = now_ms + LOOK_EVERY_MS;
    engine_wake_at(engine, refusals->look_due_ms);
    if (!due) return;
    refusals->seen = seen;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = 0; i < refusals->rows.count;) {
        struct place_refusal refusal;
        bool done = !place_refusal_read(&refusal, records_at(&refusals->rows, i)) || !engine_agency(engine, refusal.agency_id);
        if (!done)
            done = refusal.state < REFUSAL_HEARD ? own_step(engine, batch, i, &refusal) : partner_step(engine, batch, &refusal);
        if (done)
            records_drop(&refusals->rows, batch, i);
        else
            i++;
    }
    if (store_batch_bytes(batch) > 0)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
}

/* --- matters --- */

static const char *kind_word(enum room_kind kind) { return kind == ROOM_GROUP ? "group" : "agreement"; }

static struct matter matter_about(const uint8_t *agency_id, const char *what, enum room_kind kind, const uint8_t *id) {
    struct matter matter = {.source = secrecy_of_agency()};
    char agency[9], digits[9] = "";
    memcpy(matter.agency_id, agency_id, AGENCY_ID_BYTES);
    hex_encode(agency, bytes_of(agency_id, 4));
    if (id) hex_encode(digits, bytes_of(id, 4));
    matter_id(&matter, MATTER_DELIVERY, "%s-%s-%s%s", what, kind_word(kind), agency, digits);
    return matter;
}

static void own_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct place_refusal *refusal) {
    struct matter matter = matter_about(refusal->agency_id, "full", refusal->kind, NULL);
    const char *partner = engine_agency_name(engine, refusal->agency_id);
    matter.since_ms = refusal->since_ms;
    if (refusal->kind == ROOM_GROUP)
        matter_cause(&matter, "room.here.group",
                     "a group of %s was refused for a limit, and its objects stay hidden: close or leave groups that are done. The "
                     "partner then sends it again",
                     partner);
    else
        matter_cause(&matter, "room.here.agreement",
                     "an agreement with %s was refused for a limit: terminate agreements that are done. The partner "
                     "then sends it again",
                     partner);
    matter_command(&matter, "comity %s list", kind_word(refusal->kind));
    visitor->visit(visitor->context, &matter);
}

static void partner_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct place_refusal *refusal) {
    struct matter matter = matter_about(refusal->agency_id, "room", refusal->kind, refusal->id);
    const char *partner = engine_agency_name(engine, refusal->agency_id);
    if (!concerns(engine, refusal)) return;
    matter.since_ms = refusal->since_ms;
    if (refusal->kind == ROOM_GROUP) {
        const char *name = group_name(groups_find(engine, refusal->id));
        secrecy_join(&matter.source, secrecy_of_group(refusal->id));
        matter_subject(&matter, ABOUT_GROUP, bytes_of_text(GROUP_WORD(engine, groups_find(engine, refusal->id))), 0);
        matter_cause(&matter, "room.there.group",
                     "%s has refused the group %s for a limit, and sees none of its objects until a place is free: close groups "
                     "with it that are done",
                     partner, name);
    } else {
        const struct bytes title = agreements_find(engine, refusal->id)->agreement.title;
        matter_cause(&matter, "room.there.agreement",
                     "%s has refused the agreement \"%.*s\" for a limit, and gets it when a place is free: terminate agreements "
                     "with it that are done",
                     partner, (int)title.size, (const char *)title.data);
    }
    matter_command(&matter, "comity %s list", kind_word(refusal->kind));
    visitor->visit(visitor->context, &matter);
}

/* Has an earlier row opened the same matter? This node's refusals have one for each partner, a partner's one for each id. */
static bool repeats(const struct records *rows, size_t index, const struct place_refusal *refusal) {
    const bool own = refusal->state < REFUSAL_HEARD;
    struct place_refusal row;
    for (size_t i = index; i-- > 0;) {
        if (memcmp(rows->rows[i].agency_id, refusal->agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (!place_refusal_read(&row, records_at(rows, i)) || row.kind != refusal->kind) continue;
        if (own ? row.state < REFUSAL_HEARD : row.state == REFUSAL_HEARD && memcmp(row.id, refusal->id, HASH_BYTES) == 0)
            return true;
    }
    return false;
}

void no_room_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct records *rows = &no_room_of(engine)->rows;
    struct place_refusal refusal;
    for (size_t i = 0; i < rows->count; i++) {
        if (!place_refusal_read(&refusal, records_at(rows, i)) || repeats(rows, i, &refusal)) continue;
        if (refusal.state < REFUSAL_HEARD) own_tell(engine, visitor, &refusal);
        if (refusal.state == REFUSAL_HEARD) partner_tell(engine, visitor, &refusal);
    }
}
