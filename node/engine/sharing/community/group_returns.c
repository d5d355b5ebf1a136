#include "node/engine/sharing/community/group_returns.h"

#include "gossip/statements/handover.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/groups/group_forks.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/suspensions.h"

#include <string.h>

#define LOOK_MS   1000
#define TRIES_MAX 4096 /* for a lower hash; two on average */

/* A version with the one before it. */
struct step {
    struct group_version *version;
    struct roster roster, before;
};

#define SCOPED_STEP [[gnu::cleanup(step_free)]]
static void step_free(struct step *step) {
    roster_free(&step->roster);
    roster_free(&step->before);
}

static bool step_of(struct step *out, const struct group *group, struct group_version *version) {
    out->version = version;
    return roster_decode(&out->roster, bytes_of_buf(&version->bytes)) == OK && group_before(group, &out->roster, &out->before);
}

/* The node that has signed the version alone, within this time; null: there is none, or it is not known. */
static const struct agency_node *node_of(const struct engine *engine, const struct group *group,
                                         const struct group_version *version, uint64_t within_ms) {
    if (version->heard_ms == 0 || version->heard_ms + within_ms < engine_wall_ms(engine)) return NULL;
    const struct agency *agency = engine_agency(engine, version->signers[0]);
    return agency && group_signed_alone(group, version, agency->id) ? agency_node_find(agency, version->node_id) : NULL;
}

/* An ops key, which a thief has too, only suspends a node. */
static bool is_disowned(const struct agency_node *node) { return node && node->revoked && !node->suspended; }

static bool is_stolen_here(const struct engine *engine, const struct group *group, const struct group_version *version) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    if (!version->in_force || memcmp(version->signers[0], own->id, AGENCY_ID_BYTES) != 0) return false;
    const struct agency_node *node = node_of(engine, group, version, RETURNS_MS);
    return is_disowned(node) && suspensions_of(engine)->stolen[agency_node_find(own, node->id) - own->nodes];
}

/* Has it changed the admins, and has no other admin of the time before signed a version in force since? */
static bool gave_away(const struct group *group, const struct step *step) {
    if (!handover_decided(&step->before, &step->roster) || group->roster.closed) return false;
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *each = group->versions[i];
        for (size_t k = 0; each->in_force && each->version > step->version->version && k < each->signer_count; k++)
            if (roster_admin(&step->before, each->signers[k]) >= 0 &&
                memcmp(each->signers[k], step->version->signers[0], AGENCY_ID_BYTES) != 0)
                return false;
    }
    return true;
}

/* Also the node's later versions, which could otherwise leap over the gap. */
static void theft_reject(struct group *group, const struct group_version *first) {
    for (size_t i = 0; i < group->version_count; i++)
        if (group->versions[i]->version >= first->version &&
            memcmp(group->versions[i]->node_id, first->node_id, NODE_ID_BYTES) == 0)
            group->versions[i]->aside = GROUP_REJECTED;
}

/* --- at a member --- */

static bool is_return(const struct engine *engine, const struct group *group, struct group_version *version,
                      const struct step *theft) {
    SCOPED_ROSTER struct roster roster = {0};
    if (version->aside == GROUP_REJECTED || version->version != theft->version->version) return false;
    const struct agency_node *node = node_of(engine, group, version, RETURNS_LATE_MS);
    if (!node || node->revoked || memcmp(version->signers[0], theft->version->signers[0], AGENCY_ID_BYTES) != 0) return false;
    if (memcmp(version->previous, theft->version->previous, HASH_BYTES) != 0) return false;
    if (roster_decode(&roster, bytes_of_buf(&version->bytes)) != OK || handover_lies_between(&theft->before, &roster)) return false;
    for (const struct roster_member *row = roster.members; row < roster.members + roster.member_count; row++)
        if (!row->removed_ms && roster_place(&theft->before, row->agency_id) != ROSTER_MEMBER) return false;
    return !roster.closed;
}

static bool return_take(struct engine *engine, struct group *group) {
    SCOPED_STEP struct step theft = {0};
    for (size_t i = 0; i < group->version_count; i++) {
        struct group_version *version = group->versions[i];
        if (version->aside == GROUP_REJECTED || !is_disowned(node_of(engine, group, version, RETURNS_LATE_MS))) continue;
        if (!step_of(&theft, group, version) || !gave_away(group, &theft)) continue;
        for (size_t k = 0; k < group->version_count; k++) {
            if (!is_return(engine, group, group->versions[k], &theft)) continue;
            theft_reject(group, version);
            group->versions[k]->aside = GROUP_COUNTS;
            engine_notice(engine, "group %s: %s has revoked the node that changed its admins, and has taken that change back",
                          group->roster.name, engine_agency_name(engine, version->signers[0]));
            return true;
        }
    }
    return false;
}

/* --- at the agency that was robbed --- */

/* The same bytes at each of its nodes. `now` is the thief's roster. */
static enum err return_encode(struct buf *out, const struct group *group, const struct step *theft, const struct roster *now) {
    uint8_t hash[HASH_BYTES];
    SCOPED_ROSTER struct roster next = {0};
    for (uint64_t tries = 0; tries < TRIES_MAX; tries++) {
        group_next(group, &next, now->time_ms + tries);
        for (const struct roster_member *row = now->members; row < now->members + now->member_count; row++)
            if (row->removed_ms && roster_admin(&next, row->agency_id) < 0) (void)!roster_remove(&next, row->agency_id);
        buf_clear(out);
        const enum err err = roster_encode(out, &next);
        roster_hash(hash, bytes_of_buf(out));
        if (err != OK || memcmp(hash, theft->version->hash, HASH_BYTES) < 0) return err;
    }
    return OK;
}

static enum err return_sign(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct step *theft) {
    SCOPED_ROSTER struct roster before = roster_copy(&known->group->roster);
    SCOPED_ROSTER struct roster dated = roster_copy(&before);
    SCOPED struct buf version = {0};
    if (dated.time_ms > engine_wall_ms(engine)) dated.time_ms = theft->before.time_ms; /* the thief's clock is no witness */
    theft_reject(known->group, theft->version);
    enum err err = group_walk(known->group);
    if (err == OK) err = return_encode(&version, known->group, theft, &dated);
    if (err == OK) err = group_take(known->group, engine->agency_id, bytes_of_buf(&version));
    group_changed(engine, batch, known, &before);
    engine_notice(engine, "group %s: the stolen node's change of its admins is taken back, with all later additions", before.name);
    return err == ERR_EXISTS ? OK : err;
}

/* Has a living node of this agency changed the admins since? */
static bool admins_seen_to(const struct engine *engine, const struct group *group, const struct group_version *theft) {
    SCOPED_STEP struct step step = {0};
    for (size_t i = 0; i < group->version_count; i++) {
        struct group_version *each = group->versions[i];
        if (each->version <= theft->version || each->barred || !group_version_signed(each, engine->agency_id)) continue;
        if (!is_stolen_here(engine, group, each) && step_of(&step, group, each) && handover_decided(&step.before, &step.roster))
            return true;
    }
    return false;
}

/* The ordinary change that undoes the step. */
static void undoing_of(struct group_change *out, const struct engine *engine, const struct group *group, const struct step *step) {
    *out = (struct group_change){.kind = GROUP_REMOVE};
    if (handover_decided(&step->before, &step->roster)) {
        if (admins_seen_to(engine, group, step->version) || !handover_lies_between(&step->before, &group->roster)) return;
        for (size_t i = 0; i < step->before.admin_count; i++)
            if (group_place(group, step->before.admins[i]) == ROSTER_MEMBER)
                memcpy(out->ids[out->count++], step->before.admins[i], AGENCY_ID_BYTES);
        out->kind = GROUP_ADMINS;
        out->threshold = step->before.threshold;
        return;
    }
    for (const struct roster_member *row = step->roster.members; row < step->roster.members + step->roster.member_count; row++) {
        const struct roster_member *now = roster_member(&group->roster, row->agency_id);
        const bool added = !row->removed_ms && roster_place(&step->before, row->agency_id) != ROSTER_MEMBER;
        if (added && now && !now->removed_ms && now->since_ms == row->since_ms)
            memcpy(out->ids[out->count++], row->agency_id, AGENCY_ID_BYTES);
    }
}

static struct group_version *stolen_after(const struct engine *engine, const struct group *group, uint64_t number) {
    struct group_version *next = NULL;
    for (size_t i = 0; i < group->version_count; i++) {
        struct group_version *each = group->versions[i];
        if (each->version > number && (!next || each->version < next->version) && is_stolen_here(engine, group, each)) next = each;
    }
    return next;
}

static void group_store(struct engine *engine, struct store_batch *batch, const struct group_known *known, enum err err) {
    if (err == OK) err = group_keep(batch, known);
    if (err != OK && err != ERR_EXISTS)
        engine_notice(engine, "group %s: a stolen node's change cannot be taken back: %s", group_name(known), err_text(err));
    store_commit(engine->store, batch, 0);
}

/* Undoes one thing, the admins first. */
static void theft_undo(struct engine *engine, struct group_known *known) {
    const struct group *group = known->group;
    struct group_change change;
    SCOPED_STEP struct step step = {0};
    for (struct group_version *each = stolen_after(engine, group, 0); each; each = stolen_after(engine, group, each->version)) {
        if (!step_of(&step, group, each) || !gave_away(group, &step)) continue;
        struct store_batch *batch = store_batch_new(engine->store);
        group_store(engine, batch, known, return_sign(engine, batch, known, &step));
        return;
    }
    if (!group_is_ours_to_change(engine, known)) return;
    for (struct group_version *each = stolen_after(engine, group, 0); each; each = stolen_after(engine, group, each->version)) {
        size_t at;
        bool in_force;
        if (!step_of(&step, group, each)) continue;
        undoing_of(&change, engine, group, &step);
        if (change.count == 0) continue;
        struct store_batch *batch = store_batch_new(engine->store);
        const enum err err = group_change_sign(engine, batch, known, &change, engine_wall_ms(engine), &at, &in_force);
        if (err == OK)
            group_store(engine, batch, known, OK);
        else
            store_batch_free(batch); /* it is signed already, and waits for other admins */
        return;
    }
}

void group_returns_work(struct engine *engine) {
    if (engine_monotonic_ms(engine) < group_returns_of(engine)->look_ms) return;
    group_returns_of(engine)->look_ms = engine_monotonic_ms(engine) + LOOK_MS;
    const bool signs = !engine->unbriefed && !publisher_barred(engine) && gossip_own_ready(engine->gossip) == GOSSIP_OWN_READY;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        struct group_known *known = groups_of(engine)->list[i];
        if (!known->group || known->over) continue;
        if (return_take(engine, known->group)) {
            SCOPED_ROSTER struct roster before = roster_copy(&known->group->roster);
            struct store_batch *batch = store_batch_new(engine->store);
            group_store(engine, batch, known, group_fork_settle(engine, batch, known, &before));
        } else if (signs && stolen_after(engine, known->group, 0)) {
            theft_undo(engine, known);
        }
    }
}
