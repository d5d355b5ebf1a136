/* Takes the rosters and standings that admins have sent, and their copies from other nodes of this agency. */
#include "gossip/codec/schema_table.h"
#include "node/base/clock.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/groups/group_forks.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/sharing/groups/group_errands.h"

#include <stdlib.h>
#include <string.h>

/* For other nodes of this agency. */
struct group_copy {
    bool hidden;
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct bytes one, two; /* a membership; or the first version and another one */
};
SCHEMA_FOR(group_copy);
SCHEMA(group_copy, BOOL(hidden), FIXED(agency_id), BIN(one), BIN(two));

/* --- receiving --- */

static struct group_known *known_new(const struct statement_seen *seen) {
    struct group_known *known = calloc(1, sizeof *known);
    if (known) memcpy(known->introducer, seen->agency_id, AGENCY_ID_BYTES);
    if (known) known->pass_cursor = 1;
    return known;
}

/* False: no version that involves this agency has arrived yet. */
bool group_belongs(const struct engine *engine, const struct group_known *known) {
    return !known->group || roster_place(&known->group->roster, engine->agency_id) != ROSTER_NEVER;
}

static enum err keep_new(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen,
                         struct group_known *known) {
    const bool own = memcmp(known->introducer, engine->agency_id, AGENCY_ID_BYTES) == 0;
    const bool copied = memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0;
    if (!own && !copied && !groups_find(engine, known->id)) {
        if (!places_admit(engine, batch, ROOM_GROUP, known->id, known->introducer, group_takes_place(engine, known)))
            return ERR_LIMIT;
        known->heard_ms = engine_wall_ms(engine);
    }
    enum err err = group_keep(batch, known);
    if (err == OK) err = groups_add(engine, known);
    if (err == OK && !own && group_belongs(engine, known))
        engine_notice(engine, "group %s was announced by %s", group_name(known), engine_agency_name(engine, known->introducer));
    return err;
}

static enum err known_open(const struct statement_seen *seen, struct bytes first, struct group_known **out) {
    struct group_known *known = *out = known_new(seen);
    if (!known || !(known->group = calloc(1, sizeof *known->group))) return ERR_MEMORY;
    roster_hash(known->id, first);
    const enum err err = group_open(known->group, first);
    known->group->guards = true;
    return err;
}

/* Adds a new group from its first version, and possibly a later one, sent by an agency that both versions name as an admin.
   Newcomers also receive earlier versions that do not list them, and those may arrive first. */
enum err group_begin(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen, struct bytes first,
                     struct bytes version, struct group_known **out) {
    enum err err = known_open(seen, first.size > 0 ? first : version, out);
    struct group_known *known = *out;
    if (err == OK) {
        if (first.size > 0)
            err = group_take(known->group, seen->agency_id, version);
        else if (memcmp(known->group->roster.originator, seen->agency_id, AGENCY_ID_BYTES) != 0)
            err = ERR_DENIED;
    }
    if (err == OK && roster_admin(&known->group->roster, seen->agency_id) < 0) err = ERR_DENIED;
    if (err == OK) err = keep_new(engine, batch, seen, known);
    if (err != OK) group_known_free(known);
    return err;
}

enum err group_begin_first(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen, struct bytes first,
                           struct group_known **out) {
    enum err err = known_open(seen, first, out);
    if (err == OK) err = (*out)->group->roster.hidden ? ERR_DENIED : keep_new(engine, batch, seen, *out);
    if (err != OK) group_known_free(*out);
    return err;
}

/* A new admin of a hidden group receives the roster, which replaces its standing. One admin's statement is not enough if several
   must agree. */
static enum err standing_replace(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen,
                                 struct group_known *told, struct bytes first, struct bytes version) {
    struct groups *groups = groups_of(engine);
    const struct standing *standing = &told->membership.standing;
    if (!standing_admin(standing, seen->agency_id) || standing->threshold > 1) return ERR_DENIED;
    struct group_known *known;
    enum err err = group_begin(engine, batch, seen, first, version, &known);
    if (err != OK) return err;
    if (group_errands_of(engine)->purging == told) group_errands_of(engine)->purging = NULL;
    for (size_t i = 0; i < groups->count; i++) {
        if (groups->list[i] != told) continue;
        groups->list[i] = groups->list[--groups->count];
        break;
    }
    group_known_free(told);
    return OK;
}

/* The group was closed in a version that conflicts with the one in force. All admins' nodes sign an identical closing version after
   the one in force, so that every member learns of it. */
static enum err closing_repeat(struct engine *engine, struct store_batch *batch, struct group_known *known) {
    SCOPED_ROSTER struct roster next = {0};
    struct buf version = {0};
    if (roster_admin(&known->group->roster, engine->agency_id) < 0 || !group_closes(known->group, &next)) return OK;
    enum err err = roster_encode(&version, &next);
    if (err == OK) err = group_take(known->group, engine->agency_id, bytes_of_buf(&version));
    if (err == OK && known->group->closed_ms) err = group_tell(engine, batch, known, NULL, bytes_of_buf(&version));
    buf_free(&version);
    return err == ERR_EXISTS ? OK : err;
}

struct group_mark {
    uint8_t hash[HASH_BYTES];
    size_t contested;
    uint64_t contested_ms;
    bool closed;
};

/* Has the roster in force changed, or the removals from conflicting versions? */
static bool another(const struct group *group, const struct group_mark *before) {
    return memcmp(before->hash, group->hash, HASH_BYTES) != 0 || before->contested != group->contested_count ||
           before->contested_ms != group->contested_ms || before->closed != group->roster.closed;
}

/* `told`: another node of this agency has already notified the members. */
static enum err version_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen,
                             struct bytes first, struct bytes version, bool told) {
    uint8_t id[HASH_BYTES];
    roster_hash(id, first.size > 0 ? first : version);
    struct group_known *known = groups_find(engine, id);
    if (known && !known->group) return standing_replace(engine, batch, seen, known, first, version);
    if (!known) return group_begin(engine, batch, seen, first, version, &known);
    struct group *group = known->group;
    SCOPED_ROSTER struct roster before = roster_copy(&group->roster);
    struct group_mark mark = {.contested = group->contested_count, .contested_ms = group->contested_ms, .closed = before.closed};
    memcpy(mark.hash, group->hash, HASH_BYTES);
    enum err err = group_take(group, seen->agency_id, version);
    if (group_origin_note(engine, group, seen, version, err == OK) && err == ERR_EXISTS) err = OK;
    if (err == OK) {
        if (told) memcpy(known->told, group->hash, HASH_BYTES);
        if (another(group, &mark) && group->roster.version >= known->lost_version) known->lost_version = 0;
        err = closing_repeat(engine, batch, known);
        if (another(group, &mark)) group_changed(engine, batch, known, &before);
        if (err == OK) err = group_keep(batch, known);
    }
    return err == ERR_EXISTS ? OK : err;
}

/* Nothing changes until enough admins have reported the standing. */
static void standing_changed(struct engine *engine, struct group_known *known, enum roster_place before) {
    enum roster_place place = group_standing(engine, known, engine->agency_id);
    if (place != before && place != ROSTER_NEVER)
        engine_notice(engine, "group %s: this agency %s", group_name(known),
                      place == ROSTER_REMOVED ? "was removed" : "is a member");
    if (place == ROSTER_REMOVED && before == ROSTER_MEMBER) known->removed_ms = known->membership.standing.time_ms;
    group_again(engine, known);
}

/* A former member of a group that is not hidden learns that the group was closed. It accepts this from as many admins as its last
   known roster requires. */
static enum err end_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen,
                         struct group_known *known, const struct standing *standing) {
    struct standing *held = &known->membership.standing;
    if (!standing->closed || held->closed || known->group->roster.closed) return OK;
    if (held->version < known->group->roster.version) standing_of_roster(held, &known->group->roster, known->id, true);
    enum err err = membership_take(&known->membership, seen->agency_id, standing);
    if (err == OK && held->closed) {
        engine_notice(engine, "group %s, which this agency belonged to, was closed", group_name(known));
        group_again(engine, known);
    }
    return err == OK ? group_keep(batch, known) : err;
}

/* The roster of a hidden group goes to its admins alone, so nobody can give it back to the only admin. The standings that a lost
   node sent do come back, and show that there was a later one. */
static enum err own_standing_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen,
                                  struct bytes first, const struct standing *standing) {
    struct group_known *known = groups_find(engine, standing->group_id);
    if (standing->admin_count > 1) return OK;
    const enum err err = known ? OK : group_begin(engine, batch, seen, bytes_of(NULL, 0), first, &known);
    if (err != OK || !known->group || !known->group->roster.hidden) return err;
    if (standing->version <= known->group->roster.version) return OK;
    if (standing->version > known->lost_version) known->lost_version = standing->version;
    memcpy(known->lost_by, seen->node_id, NODE_ID_BYTES);
    group_again(engine, known);
    const enum err kept = group_keep(batch, known);
    return kept == OK ? end_hear(engine, batch, seen, known, standing) : kept;
}

static enum err standing_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen,
                              struct bytes first, struct bytes told) {
    struct standing standing;
    uint8_t id[HASH_BYTES];
    enum err err = standing_decode(&standing, told);
    if (err != OK) return err;
    roster_hash(id, first);
    if (memcmp(id, standing.group_id, HASH_BYTES) != 0) return ERR_CHAIN;
    struct group_known *known = groups_find(engine, id);
    const bool fresh = !known;
    if (memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return own_standing_hear(engine, batch, seen, first, &standing);
    if (known && known->group) return end_hear(engine, batch, seen, known, &standing);
    if (fresh && !(known = known_new(seen))) return ERR_MEMORY;
    struct membership *membership = &known->membership;
    memcpy(known->id, id, HASH_BYTES);
    if (fresh) err = membership_open(membership, first); /* the first version names the admins */
    const enum roster_place before = group_standing(engine, known, engine->agency_id);
    const struct standing believed = membership->standing;
    if (err == OK) err = membership_take(membership, seen->agency_id, &standing);
    if (err == OK) err = fresh ? keep_new(engine, batch, seen, known) : group_keep(batch, known);
    if (err == OK && standing_replaces(&believed, &membership->standing)) standing_changed(engine, known, before);
    if (err != OK && fresh) group_known_free(known);
    return err == ERR_EXISTS ? OK : err;
}

void group_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    bool own = memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    struct group_said said;
    enum err err = ERR_FORMAT;
    if (group_said_read(&said, seen->item->text)) {
        if (said.kind == SAID_VERSION) err = version_hear(engine, batch, seen, said.first, said.text, own);
        if (said.kind == SAID_STANDING) err = standing_hear(engine, batch, seen, said.first, said.text);
    }
    if (err != OK && !own)
        engine_notice(engine, "a statement of %s about a group was rejected: %s", engine_agency_name(engine, seen->agency_id),
                      err_text(err));
}

/* --- copies for other nodes of this agency --- */

static void copy_tell(const struct copy_visitor *visitor, bool hidden, const uint8_t *agency_id, struct bytes one,
                      struct bytes two) {
    struct group_copy copy = {.hidden = hidden, .one = one, .two = two};
    struct buf value = {0};
    memcpy(copy.agency_id, agency_id, AGENCY_ID_BYTES);
    if (group_copy_write(&value, &copy) == OK) visitor->visit(visitor->context, bytes_of_buf(&value), bytes_of_buf(&value));
    buf_free(&value);
}

/* Visits each roster version with each of its signers. For a hidden group that this agency does not administer, visits the accepted
   standing. */
void group_copies(const struct engine *engine, const struct copy_visitor *visitor) {
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        const struct group *group = known->group;
        struct buf saved = {0};
        if (known->carried) continue;
        if (group_unconfirmed(known, engine_wall_ms(engine))) continue; /* a sibling would take its members for the present ones */
        if (group) copy_tell(visitor, false, group->roster.originator, bytes_of(NULL, 0), bytes_of_buf(&group->first));
        /* For all other groups the versions are enough. */
        if ((!group || known->membership.standing.closed) && membership_save(&saved, &known->membership) == OK)
            copy_tell(visitor, true, known->introducer, bytes_of_buf(&saved), bytes_of(NULL, 0));
        for (size_t k = 0; group && k < group->version_count; k++)
            for (size_t j = 0; !group->versions[k]->barred && j < group->versions[k]->signer_count; j++)
                copy_tell(visitor, false, group->versions[k]->signers[j], bytes_of_buf(&group->first),
                          bytes_of_buf(&group->versions[k]->bytes));
        buf_free(&saved);
    }
}

static enum err standing_copy(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen,
                              struct bytes saved) {
    struct group_known *told = known_new(seen);
    enum err err = told ? membership_load(&told->membership, saved) : ERR_MEMORY;
    if (err == OK) memcpy(told->id, told->membership.standing.group_id, HASH_BYTES);
    struct group_known *known = err == OK ? groups_find(engine, told->id) : NULL;
    if (err == OK && !known && (err = keep_new(engine, batch, seen, told)) == OK) return OK;
    const struct standing *theirs = &told->membership.standing, *ours = known ? &known->membership.standing : theirs;
    if (err == OK && (known->group ? theirs->closed && !ours->closed : standing_replaces(ours, theirs))) {
        enum roster_place before = group_standing(engine, known, engine->agency_id);
        known->membership = told->membership;
        standing_changed(engine, known, before);
        err = group_keep(batch, known);
    }
    group_known_free(told);
    return err;
}

enum err group_copy_take(struct engine *engine, struct store_batch *batch, struct bytes value) {
    struct group_copy copy;
    if (!group_copy_read(&copy, value)) return ERR_FORMAT;
    const struct statement_seen seen = {.agency_id = copy.agency_id, .node_id = engine->node_id};
    enum err err =
        copy.hidden ? standing_copy(engine, batch, &seen, copy.one) : version_hear(engine, batch, &seen, copy.one, copy.two, true);
    return err == ERR_EXISTS ? OK : err;
}
