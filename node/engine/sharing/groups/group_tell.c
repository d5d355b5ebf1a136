/* Tells a group's members of its rosters, and acts on a new one. */
#include "crypto/bisect.h"
#include "node/base/ids.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/formats/text/name_list.h"

#include <assert.h>
#include <string.h>

/* --- sending --- */

void group_listener_add(const struct engine *engine, struct group_listeners *listeners, const uint8_t *agency_id) {
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return;
    const size_t at = BISECT(i, 0, listeners->count, memcmp(listeners->ids[i], agency_id, AGENCY_ID_BYTES) < 0);
    if (at < listeners->count && memcmp(listeners->ids[at], agency_id, AGENCY_ID_BYTES) == 0) return;
    assert(listeners->count < countof(listeners->ids));
    memmove(listeners->ids + at + 1, listeners->ids + at, (listeners->count++ - at) * AGENCY_ID_BYTES);
    memcpy(listeners->ids[at], agency_id, AGENCY_ID_BYTES);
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

/* A large version goes only to those who can read it (group_large.h). */
static enum err version_say(struct engine *engine, struct store_batch *batch, const struct group_known *known, struct bytes version,
                            const struct group_listeners *listeners) {
    struct bytes first = bytes_of_buf(&known->group->first);
    SCOPED_ROSTER struct roster roster = {0};
    struct group_listeners readers = {0};
    const enum err err = roster_decode(&roster, version);
    if (bytes_equal(version, first)) first = bytes_of(NULL, 0);
    for (size_t i = 0; i < listeners->count; i++)
        if (!roster_large(&roster) || agency_has_level(engine, listeners->ids[i]))
            group_listener_add(engine, &readers, listeners->ids[i]);
    return err == OK ? say(engine, batch, &(struct group_said){SAID_VERSION, first, version}, &readers) : err;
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
        const bool reads = !roster_large(roster) || agency_has_level(engine, id);
        if (reads && (!roster->members[i].removed_ms || (before && roster_place(before, id) == ROSTER_MEMBER)))
            group_listener_add(engine, &listeners, id);
        else if (roster->closed)
            group_listener_add(engine, &former, id);
    }
    enum err err = version_say(engine, batch, known, bytes_of_buf(&known->group->bytes), &listeners);
    /* Former members delete their remaining objects of the group. They learn that it has ended, but not who joined after they
       left. So do members that cannot read the roster. */
    return err == OK && former.count > 0 ? standing_say(engine, batch, known, roster, true, &former) : err;
}

/* Has this agency signed the version in force? */
static bool signed_by_us(const struct engine *engine, const struct group *group) {
    for (size_t i = 0; i < group->version_count; i++)
        if (memcmp(group->versions[i]->hash, group->hash, HASH_BYTES) == 0)
            return group_version_signed(group->versions[i], engine->agency_id);
    return group->roster.version == 1 && memcmp(group->roster.originator, engine->agency_id, AGENCY_ID_BYTES) == 0;
}

bool group_roster_goes_to(const struct roster *roster, const uint8_t *agency_id) {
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
    if (roster_large(roster) && group_led(engine, known)) return OK; /* the round of TOLD_ROSTERS sends them (community/told.h) */
    for (size_t i = 0; i < roster->member_count; i++) {
        const uint8_t *id = roster->members[i].agency_id;
        if (group_roster_goes_to(roster, id) && !group_roster_goes_to(before, id)) group_listener_add(engine, &newcomers, id);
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
    SCOPED_ROSTER struct roster roster = {0}, before = {0};
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        if (!version->in_force || (last && last->version > version->version)) continue;
        if (roster_decode(&roster, bytes_of_buf(&version->bytes)) != OK || has(&roster, agency_id)) continue;
        if (!group_before(group, &roster, &before) || !has(&before, agency_id)) continue;
        last = version;
        roster_set(out, &roster);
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
    const bool reads = group_roster_goes_to(&group->roster, reader->ids[0]);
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
    SCOPED_ROSTER struct roster roster = {0};
    const bool reads = group_roster_goes_to(&group->roster, reader->ids[0]),
               admin = roster_admin(&group->roster, reader->ids[0]) >= 0;
    const struct group_version *loss = reads ? NULL : last_loss(group, reader->ids[0], group_roster_goes_to, &roster);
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
    SCOPED_ROSTER struct roster roster = roster_copy(&group->roster);
    if (place == ROSTER_NEVER || group_roster_goes_to(&roster, reader->ids[0]) || (!roster.hidden && !roster.closed)) return OK;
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

enum err group_tell_members_again(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                                  const struct group_listeners *members) {
    const struct roster *roster = &known->group->roster;
    struct group_listeners others = {0};
    enum err err = OK;
    for (size_t i = 0; err == OK && i < members->count; i++) {
        if (roster_admin(roster, members->ids[i]) >= 0)
            err = group_tell_again(engine, batch, known, members->ids[i]);
        else if (group_roster_goes_to(roster, members->ids[i]))
            group_listener_add(engine, &others, members->ids[i]);
    }
    if (err != OK || others.count == 0) return err;
    err = rosters_again(engine, batch, known, &others);
    return err == OK && !known->over ? group_link_say(engine, batch, known, others.ids[0], others.count) : err;
}

/* --- effects of a new roster --- */

static void notice_changes(struct engine *engine, const struct group_known *known, const struct roster *before) {
    struct name_list added = {0}, removed = {0}, left = {0};
    const struct roster *roster = &known->group->roster;
    for (size_t i = 0; i < roster->member_count; i++) {
        const uint8_t *id = roster->members[i].agency_id;
        enum roster_place was = roster_place(before, id), is = roster_place(roster, id);
        char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
        if (was == is) continue;
        agency_fingerprint(fingerprint, id);
        fingerprint[9] = 0;
        struct name_list *gone = group_left_by(engine, known, id) ? &left : &removed;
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
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0 || ids_have_agency(bytes_of_buf(&known->newcomers), id)) continue;
        if (known->newcomers.size < GROUPS_NEWCOMERS_MAX * AGENCY_ID_BYTES) buf_put_raw(&known->newcomers, id, AGENCY_ID_BYTES);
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
