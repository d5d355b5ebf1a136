#include "gossip/statements/group_reply.h"

#include "node/control/bodies.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/holdings/recall/inherited.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/group_word.h"

#include <stdlib.h>
#include <string.h>

/* Each member decides itself whether to join or leave a group. An agency that leaves sends nothing more to the group. The admins'
   nodes sign the removal automatically, with the time from the member's statement, so that all sign the same version. PROTOCOL.md
   5.7 */

/* when a group's member states the time at which it joins or leaves, that time may be this far ahead of the admin's clock */
#define AHEAD_MS (10ull * 60 * 1000)

static void said_drop(struct buf *list, const uint8_t *agency_id) {
    const size_t each = AGENCY_ID_BYTES + 8;
    struct buf kept = {0};
    for (size_t at = 0; at + each <= list->size; at += each)
        if (memcmp(list->data + at, agency_id, AGENCY_ID_BYTES) != 0) buf_put_raw(&kept, list->data + at, each);
    buf_free(list);
    *list = kept;
}

static void said_set(struct buf *list, const uint8_t *agency_id, uint64_t at_ms) {
    said_drop(list, agency_id);
    buf_put_raw(list, agency_id, AGENCY_ID_BYTES);
    buf_put_u64(list, at_ms);
}

/* --- this agency's replies --- */

/* Sends this agency's statement that it joins or leaves the group to all members; in a hidden group, to the admins only. */
static enum err say(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                    const struct group_reply *reply) {
    struct group_listeners listeners = {0};
    group_members(engine, known, false, &listeners);
    return recipients_tell(engine, batch, GROUP_REPLY_TYPE, group_reply_schema(), reply, listeners.ids[0], listeners.count);
}

enum err group_leave_again(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                           const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct group_reply reply = {.answer = GROUP_LEAVES, .at_ms = known->left_ms};
    const bool listed =
        known->group ? group_place(known->group, engine->agency_id) == ROSTER_MEMBER : !known->membership.standing.removed;
    const bool left = known->left_ms != 0 && group_standing(engine, known, engine->agency_id) == ROSTER_REMOVED;
    if (!left || !listed || known->over || !group_admin(known, agency_id)) return OK;
    memcpy(reply.group_id, known->id, HASH_BYTES);
    return recipients_tell(engine, batch, GROUP_REPLY_TYPE, group_reply_schema(), &reply, agency_id, 1);
}

/* Signs the removal of a member that left. */
static enum err removal_sign(struct engine *engine, struct store_batch *batch, struct group_known *known, const uint8_t *agency_id,
                             uint64_t at_ms) {
    struct group_change *change = calloc(1, sizeof *change);
    bool in_force;
    size_t at;
    if (!change) return ERR_MEMORY;
    change->kind = GROUP_REMOVE;
    change->count = 1;
    memcpy(change->ids[0], agency_id, AGENCY_ID_BYTES);
    enum err err = group_change_sign(engine, batch, known, change, at_ms, &at, &in_force);
    free(change);
    return err == ERR_EXISTS ? OK : err;
}

static void left(struct engine *engine, struct group_known *known, uint64_t at_ms) {
    known->left_ms = at_ms;
    said_drop(&known->agreed, engine->agency_id);
    group_again(engine, known);
}

enum err group_agree(struct engine *engine, struct group_known *known) {
    struct group_reply reply = {.answer = GROUP_JOINS, .at_ms = engine_wall_ms(engine)};
    struct store_batch *batch = store_batch_new(engine->store);
    memcpy(reply.group_id, known->id, HASH_BYTES);
    enum err err = say(engine, batch, known, &reply);
    if (err == OK) said_set(&known->agreed, engine->agency_id, reply.at_ms);
    if (err == OK) err = group_keep(batch, known);
    store_commit(engine->store, batch, 0);
    return err;
}

enum err group_ask_reply(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    const bool leaves = bytes_equal_text(ask->verb, "leave");
    struct group_reply reply = {.answer = leaves ? GROUP_LEAVES : GROUP_JOINS, .at_ms = engine_wall_ms(engine)};
    struct group_known *known;
    enum err err = group_to_change(engine, client, ask->name, group_has_us, &known);
    if (err != OK) return err;
    const char *name = group_name(known);
    memcpy(reply.group_id, known->id, HASH_BYTES);
    if (group_phase(known, reply.at_ms) == ROSTER_OVER)
        return server_refuse_as(client, ERR_DENIED, "group.ended", WITH(group, name));
    if (group_standing(engine, known, engine->agency_id) != ROSTER_MEMBER)
        return server_refuse_as(client, ERR_DENIED, "group.outside", WITH(group, name));
    if (leaves && group_led(engine, known) && known->group->roster.admin_count == 1)
        return server_refuse_as(client, ERR_DENIED, "group.last-admin-leaves", WITH(group, name));
    struct store_batch *batch = store_batch_new(engine->store);
    err = say(engine, batch, known, &reply);
    if (err != OK) {
        store_batch_free(batch);
        return server_refuse_as(client, err, "group.unsent", WITH(why, err_text(err)));
    }
    if (leaves && group_led(engine, known)) err = removal_sign(engine, batch, known, engine->agency_id, reply.at_ms);
    if (leaves)
        left(engine, known, reply.at_ms);
    else
        said_set(&known->agreed, engine->agency_id, reply.at_ms);
    return group_commit(engine, client, frame, batch, known, err);
}

/* --- other agencies' replies --- */

static enum err leave_take(struct engine *engine, struct store_batch *batch, struct group_known *known, const uint8_t *agency_id,
                           uint64_t at_ms) {
    const struct roster_member *row = known->group ? roster_member(&known->group->roster, agency_id) : NULL;
    uint64_t now_ms = engine_wall_ms(engine);
    said_drop(&known->agreed, agency_id);
    if (!row || group_place(known->group, agency_id) != ROSTER_MEMBER || row->since_ms > at_ms) return OK;
    said_set(&known->leavers, agency_id, row->since_ms);
    if (!group_led(engine, known)) return OK;
    /* A sibling that has a later roster signs. If it is revoked first, the member says again that it has left. */
    if (known->lost_version != 0 && sibling_index(engine, known->lost_by) != SIZE_MAX && !inherited_from(engine, known->lost_by))
        return OK;
    return removal_sign(engine, batch, known, agency_id, at_ms > now_ms + AHEAD_MS ? now_ms : at_ms);
}

/* An admin signs the removal as soon as it hears of the leave, and its roster may get here first. */
static void late_leave_take(struct engine *engine, struct store_batch *batch, struct group_known *known, const uint8_t *agency_id,
                            uint64_t at_ms) {
    const struct roster_member *row = known->group ? roster_member(&known->group->roster, agency_id) : NULL;
    if (!row || at_ms < row->since_ms || at_ms > row->removed_ms || group_left_by(engine, known, agency_id)) return;
    said_set(&known->leavers, agency_id, row->since_ms);
    if (group_keep(batch, known) != OK) engine_fail(engine, "out of memory for a group");
}

void group_reply_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct group_reply reply;
    struct group_known *known = group_reply_read(&reply, seen->item->text) ? groups_find(engine, reply.group_id) : NULL;
    bool own = memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0, leaves = reply.answer == GROUP_LEAVES;
    if (!known || group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER) return;
    enum roster_place place = group_standing(engine, known, seen->agency_id);
    enum err err = OK;
    if (place == ROSTER_REMOVED && leaves && !own) late_leave_take(engine, batch, known, seen->agency_id, reply.at_ms);
    if (place != ROSTER_MEMBER || (own && reply.at_ms <= known->left_ms)) return;
    if (own && leaves)
        left(engine, known, reply.at_ms); /* this agency has left the group by a command at a sibling node */
    else if (leaves)
        err = leave_take(engine, batch, known, seen->agency_id, reply.at_ms);
    else
        said_set(&known->agreed, seen->agency_id, reply.at_ms);
    if (err == OK) err = group_keep(batch, known);
    /* The members of a community all agree at once, and would push every other notice out of `status`. */
    if (!own && (leaves || err != OK || !follows_group(engine, known->id, NULL)))
        engine_notice(engine, "group %s: %s %s%s%s", group_name(known), engine_agency_name(engine, seen->agency_id),
                      leaves ? "leaves it" : "agreed to belong to it",
                      err == OK ? "" : ", which cannot be recorded: ", err == OK ? "" : err_text(err));
}

/* --- open matters --- */

void group_reply_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    const struct roster_member *row = known->group ? roster_member(&known->group->roster, engine->agency_id) : NULL;
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = row ? row->since_ms : known->membership.standing.time_ms};
    char hash[9];
    bool made_here = memcmp(known->introducer, engine->agency_id, AGENCY_ID_BYTES) == 0;
    if (made_here || group_agreed_ms(known, engine->agency_id) != 0 || matter.since_ms < agreements_of(engine)->lapse_since_ms)
        return;
    if (group_standing(engine, known, engine->agency_id) != ROSTER_MEMBER) return;
    if (group_phase(known, visitor->now_ms) == ROSTER_OVER || follows_group(engine, known->id, NULL)) return;
    memcpy(matter.agency_id, known->introducer, AGENCY_ID_BYTES);
    secrecy_join(&matter.source, secrecy_of_group(known->id));
    hex_encode(hash, bytes_of(known->id, 4));
    matter_id(&matter, MATTER_SIGNATURE, "%s", hash);
    matter_cause(&matter, "group.joined",
                 "%s made this agency a member of the group %s: agree, or leave by `comity group leave %s`",
                 engine_agency_name(engine, known->introducer), group_name(known), GROUP_WORD(engine, known));
    matter_command(&matter, "comity group join %s", GROUP_WORD(engine, known));
    matter_subject(&matter, ABOUT_GROUP, bytes_of_text(GROUP_WORD(engine, known)), CAN(JOIN) | CAN(LEAVE));
    visitor->visit(visitor->context, &matter);
}
