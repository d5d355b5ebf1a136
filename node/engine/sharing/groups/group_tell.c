#include "gossip/codec/schema_table.h"
#include "node/base/clock.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/groups/group_forks.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/groups/group_errands.h"
#include "node/formats/text/name_list.h"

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

/* --- sending --- */

void group_listener_add(const struct engine *engine, struct group_listeners *listeners, const uint8_t *agency_id) {
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return;
    if (!exchange_among(listeners->ids, listeners->count, agency_id))
        memcpy(listeners->ids[listeners->count++], agency_id, AGENCY_ID_BYTES);
}

static void admins_add(const struct engine *engine, struct group_listeners *listeners, const struct roster *roster) {
    for (size_t i = 0; i < roster->admin_count; i++) group_listener_add(engine, listeners, roster->admins[i]);
}

void group_members(const struct engine *engine, const struct group_known *known, bool all, struct group_listeners *out) {
    const struct roster *roster = known->group ? &known->group->roster : NULL;
    const struct standing *standing = &known->membership.standing;
    for (size_t i = 0; roster && i < roster->member_count; i++) {
        const uint8_t *id = roster->members[i].agency_id;
        if (group_place(known->group, id) == ROSTER_MEMBER && (all || !roster->hidden || roster_admin(roster, id) >= 0))
            group_listener_add(engine, out, id);
    }
    for (size_t i = 0; !roster && i < standing->admin_count; i++) group_listener_add(engine, out, standing->admins[i]);
}

static enum err say(struct engine *engine, struct store_batch *batch, const struct group_said *said,
                    const struct group_listeners *listeners) {
    return recipients_tell(engine, batch, GROUPS_TYPE, group_said_schema(), said, listeners->ids[0], listeners->count);
}

static enum err version_say(struct engine *engine, struct store_batch *batch, const struct group_known *known, struct bytes version,
                            const struct group_listeners *listeners) {
    struct bytes first = bytes_of_buf(&known->group->first);
    if (bytes_equal(version, first)) first = bytes_of(NULL, 0);
    return say(engine, batch, &(struct group_said){SAID_VERSION, first, version}, listeners);
}

static enum err standing_say(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                             const struct roster *roster, bool removed, const struct group_listeners *listeners) {
    struct standing standing;
    struct buf part = {0};
    standing_of_roster(&standing, roster, known->id, removed);
    enum err err = standing_encode(&part, &standing);
    const struct group_said said = {SAID_STANDING, bytes_of_buf(&known->group->first), bytes_of_buf(&part)};
    if (err == OK) err = say(engine, batch, &said, listeners);
    buf_free(&part);
    return err;
}

/* In a hidden group only the admins see the roster, including those just appointed or dismissed. Every admin notifies the members,
   because a signer may have left, and members accept a change once enough admins report it. Only its signers send a version,
   because sending a version signs it. */
static enum err hidden_tell(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                            const struct roster *before, bool signer) {
    const struct roster *roster = &known->group->roster;
    struct group_listeners admins = {0}, members = {0}, removed = {0};
    admins_add(engine, &admins, roster);
    if (before) admins_add(engine, &admins, before);
    for (size_t i = 0; i < roster->member_count; i++) {
        const uint8_t *id = roster->members[i].agency_id;
        if (roster_admin(roster, id) >= 0) continue;
        if (group_place(known->group, id) == ROSTER_MEMBER)
            group_listener_add(engine, &members, id);
        else if (roster->closed || (before && roster_place(before, id) == ROSTER_MEMBER))
            group_listener_add(engine, &removed, id);
    }
    enum err err = signer ? version_say(engine, batch, known, bytes_of_buf(&known->group->bytes), &admins) : OK;
    if (err == OK) err = standing_say(engine, batch, known, roster, false, &members);
    return err == OK ? standing_say(engine, batch, known, roster, true, &removed) : err;
}

static enum err open_tell(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                          const struct roster *before) {
    const struct roster *roster = &known->group->roster;
    struct group_listeners listeners = {0}, former = {0};
    for (size_t i = 0; i < roster->member_count; i++) {
        const uint8_t *id = roster->members[i].agency_id;
        if (!roster->members[i].removed_ms || (before && roster_place(before, id) == ROSTER_MEMBER))
            group_listener_add(engine, &listeners, id);
        else if (roster->closed)
            group_listener_add(engine, &former, id);
    }
    enum err err = version_say(engine, batch, known, bytes_of_buf(&known->group->bytes), &listeners);
    /* Former members delete their remaining objects of the group. They learn that it has ended, but not who joined after they
       left. */
    return err == OK && former.count > 0 ? standing_say(engine, batch, known, roster, true, &former) : err;
}

/* Has this agency signed the version in force? */
static bool signed_by_us(const struct engine *engine, const struct group *group) {
    for (size_t i = 0; i < group->version_count; i++)
        if (memcmp(group->versions[i]->hash, group->hash, HASH_BYTES) == 0)
            return group_version_signed(group->versions[i], engine->agency_id);
    return group->roster.version == 1 && memcmp(group->roster.originator, engine->agency_id, AGENCY_ID_BYTES) == 0;
}

/* Does the roster itself go to this agency? */
static bool reads_roster(const struct roster *roster, const uint8_t *agency_id) {
    return roster->hidden ? roster_admin(roster, agency_id) >= 0 : roster_place(roster, agency_id) == ROSTER_MEMBER;
}

enum err group_tell(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct roster *before,
                    struct bytes version) {
    struct group *group = known->group;
    uint8_t hash[HASH_BYTES];
    if (!group) return OK;
    if (version.size > 0) {
        roster_hash(hash, version);
        if (memcmp(hash, group->hash, HASH_BYTES) != 0) { /* it waits for other admins */
            struct group_listeners admins = {0};
            admins_add(engine, &admins, &group->roster);
            return version_say(engine, batch, known, version, &admins);
        }
    }
    bool ours = signed_by_us(engine, group);
    bool hidden = group->roster.hidden, tells = ours || (hidden && roster_admin(&group->roster, engine->agency_id) >= 0);
    if (!tells || memcmp(known->told, group->hash, HASH_BYTES) == 0) return OK;
    memcpy(known->told, group->hash, HASH_BYTES);
    return hidden ? hidden_tell(engine, batch, known, before, ours) : open_tell(engine, batch, known, before);
}

/* Newcomers also get the earlier versions that this node signed. They then have the same versions as everyone else, and choose the
   same one of two conflicting versions. In a hidden group, the newcomers are the new admins. */
static enum err past_tell(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                          const struct roster *before) {
    const struct roster *roster = &known->group->roster;
    const struct group_version *versions[LIMIT_GROUP_VERSIONS];
    struct group_listeners newcomers = {0};
    enum err err = OK;
    for (size_t i = 0; i < roster->member_count; i++) {
        const uint8_t *id = roster->members[i].agency_id;
        if (reads_roster(roster, id) && !reads_roster(before, id)) group_listener_add(engine, &newcomers, id);
    }
    size_t count = newcomers.count > 0 ? group_signed(known->group, engine->agency_id, versions) : 0;
    for (size_t i = 0; err == OK && i < count; i++)
        err = version_say(engine, batch, known, bytes_of_buf(&versions[i]->bytes), &newcomers);
    return err;
}

/* --- telling one agency again --- */

/* Finds the last version in force before which the agency had a right that it lacks in that version. */
static const struct group_version *last_loss(const struct group *group, const uint8_t *agency_id,
                                             bool (*has)(const struct roster *, const uint8_t *), struct roster *out) {
    const struct group_version *last = NULL;
    struct roster roster, before;
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        if (!version->in_force || (last && last->version > version->version)) continue;
        if (roster_decode(&roster, bytes_of_buf(&version->bytes)) != OK || has(&roster, agency_id)) continue;
        if (!group_before(group, &roster, &before) || !has(&before, agency_id)) continue;
        last = version;
        *out = roster;
    }
    return last;
}

static bool is_listed(const struct roster *roster, const uint8_t *agency_id) {
    return roster_place(roster, agency_id) == ROSTER_MEMBER;
}

/* Sends the versions that this agency has signed, from the oldest that is not final up to the number `last`. */
static enum err versions_again(struct engine *engine, struct store_batch *batch, const struct group_known *known, uint64_t last,
                               const struct group_listeners *reader) {
    const struct group *group = known->group;
    const struct group_version *versions[LIMIT_GROUP_VERSIONS];
    const size_t count = group_signed(group, engine->agency_id, versions);
    const bool reads = reads_roster(&group->roster, reader->ids[0]);
    enum err err = OK;
    for (uint64_t number = last > LIMIT_GROUP_SETTLED ? last - LIMIT_GROUP_SETTLED : 1; number <= last; number++)
        for (size_t i = 0; err == OK && i < count; i++)
            if (versions[i]->version == number && (reads || versions[i]->in_force))
                err = version_say(engine, batch, known, bytes_of_buf(&versions[i]->bytes), reader);
    return err;
}

/* A former reader of the roster gets the version that has shut it out, and no later one. */
static enum err rosters_again(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                              const struct group_listeners *reader) {
    const struct group *group = known->group;
    struct roster roster;
    const bool reads = reads_roster(&group->roster, reader->ids[0]), admin = roster_admin(&group->roster, reader->ids[0]) >= 0;
    const struct group_version *loss = reads ? NULL : last_loss(group, reader->ids[0], reads_roster, &roster);
    if (!reads && !loss) return OK;
    const bool current = (reads || loss->version == group->roster.version) && signed_by_us(engine, group);
    const enum err err = current ? version_say(engine, batch, known, bytes_of_buf(&group->bytes), reader) : OK;
    /* Admins also get the versions that wait for their signatures. */
    return err == OK ? versions_again(engine, batch, known, reads ? group->roster.version + admin : loss->version, reader) : err;
}

/* A removed member of a hidden group gets the standing that has removed it; of later ones, only the end. */
static enum err standing_again(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                               const struct group_listeners *reader) {
    const struct group *group = known->group;
    const enum roster_place place = group_place(group, reader->ids[0]);
    struct roster roster = group->roster;
    if (place == ROSTER_NEVER || reads_roster(&roster, reader->ids[0]) || (!roster.hidden && !roster.closed)) return OK;
    if (!roster.closed && !is_listed(&roster, reader->ids[0]) && !last_loss(group, reader->ids[0], is_listed, &roster)) return OK;
    if (roster_admin(&roster, engine->agency_id) < 0) return OK;
    return standing_say(engine, batch, known, &roster, place == ROSTER_REMOVED, reader);
}

enum err group_tell_again(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                          const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct group_listeners reader = {0};
    group_listener_add(engine, &reader, agency_id);
    enum err err = group_leave_again(engine, batch, known, agency_id);
    if (!known->group) return err;
    if (err == OK) err = rosters_again(engine, batch, known, &reader);
    if (err == OK) err = standing_again(engine, batch, known, &reader);
    const bool links = group_led(engine, known) && !known->over && group_place(known->group, agency_id) == ROSTER_MEMBER;
    return err == OK && links ? group_link_say(engine, batch, known, agency_id, 1) : err;
}

/* --- effects of a new roster --- */

static void notice_changes(struct engine *engine, const struct group_known *known, const struct roster *before) {
    struct name_list added = {0}, removed = {0}, left = {0};
    const struct roster *roster = &known->group->roster;
    for (size_t i = 0; i < roster->member_count; i++) {
        const uint8_t *id = roster->members[i].agency_id;
        enum roster_place was = roster_place(before, id), is = roster_place(roster, id);
        char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
        agency_fingerprint(fingerprint, id);
        fingerprint[9] = 0;
        struct name_list *gone = group_left_by(engine, known, id) ? &left : &removed;
        if (was != is)
            name_list_add(is == ROSTER_MEMBER ? &added : gone,
                          engine_agency(engine, id) ? engine_agency_name(engine, id) : fingerprint);
    }
    if (added.count > 0)
        engine_notice(engine, "group %s: %s %s now", roster->name, added.text, added.count == 1 ? "is a member" : "are members");
    if (removed.count > 0)
        engine_notice(engine, "group %s: %s %s removed", roster->name, removed.text, removed.count == 1 ? "was" : "were");
    if (left.count > 0) engine_notice(engine, "group %s: %s %s left", roster->name, left.text, left.count == 1 ? "has" : "have");
    if (known->group->contradicted == roster->version)
        engine_notice(engine,
                      "group %s: two of its admins contradict each other in version %llu; the one listed first is followed, and "
                      "the removals of both apply",
                      roster->name, (unsigned long long)roster->version);
    if (roster->closed && !before->closed) engine_notice(engine, "group %s was closed", roster->name);
}

/* Notes the new members that are to get the group's history (makeup.h). */
static void newcomers_note(const struct engine *engine, struct group_known *known, const struct roster *before) {
    const struct roster *roster = &known->group->roster;
    for (size_t i = 0; i < roster->member_count && roster->history == ROSTER_HISTORY_ALL; i++) {
        const uint8_t *id = roster->members[i].agency_id;
        if (roster_place(roster, id) != ROSTER_MEMBER || roster_place(before, id) == ROSTER_MEMBER) continue;
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0 || exchange_among(known->newcomers, known->newcomer_count, id))
            continue;
        if (known->newcomer_count < GROUPS_NEWCOMERS_MAX) memcpy(known->newcomers[known->newcomer_count++], id, AGENCY_ID_BYTES);
    }
}

/* An agency that only a losing version has added takes itself for a member. */
static enum err losers_tell(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                            const struct roster *before) {
    const struct roster *roster = &known->group->roster;
    struct group_listeners losers = {0};
    for (size_t i = 0; i < before->member_count && roster_admin(before, engine->agency_id) >= 0; i++) {
        const uint8_t *id = before->members[i].agency_id;
        if (roster_place(roster, id) != ROSTER_NEVER) continue;
        group_listener_add(engine, &losers, id);
        engine_notice(engine, "group %s: adding %s has crossed another change, and does not count", roster->name,
                      engine_agency_name(engine, id));
    }
    if (losers.count == 0) return OK;
    if (roster->hidden) return standing_say(engine, batch, known, roster, true, &losers);
    return signed_by_us(engine, known->group) ? version_say(engine, batch, known, bytes_of_buf(&known->group->bytes), &losers) : OK;
}

void group_again(struct engine *engine, struct group_known *known) {
    known->changes++;
    engine->facts_changes++;
    outbox_again(engine);
}

void group_changed(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct roster *before) {
    notice_changes(engine, known, before);
    newcomers_note(engine, known, before);
    if (roster_place(before, engine->agency_id) == ROSTER_MEMBER)
        known->removed_ms = group_removed_ms(known->group, engine->agency_id);
    group_again(engine, known);
    if (group_tell(engine, batch, known, before, bytes_of(NULL, 0)) != OK || past_tell(engine, batch, known, before) != OK ||
        losers_tell(engine, batch, known, before) != OK)
        engine_notice(engine, "group %s: its members cannot be notified of a change: the queue is full", group_name(known));
}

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
    struct roster next;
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
    struct roster *before = malloc(sizeof *before);
    if (!before) return ERR_MEMORY;
    *before = group->roster;
    struct group_mark mark = {.contested = group->contested_count, .contested_ms = group->contested_ms, .closed = before->closed};
    memcpy(mark.hash, group->hash, HASH_BYTES);
    enum err err = group_take(group, seen->agency_id, version);
    if (group_origin_note(engine, group, seen, version, err == OK) && err == ERR_EXISTS) err = OK;
    if (err == OK) {
        if (told) memcpy(known->told, group->hash, HASH_BYTES);
        if (another(group, &mark) && group->roster.version >= known->lost_version) known->lost_version = 0;
        err = closing_repeat(engine, batch, known);
        if (another(group, &mark)) group_changed(engine, batch, known, before);
        if (err == OK) err = group_keep(batch, known);
    }
    free(before);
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
