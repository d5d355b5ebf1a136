#include "node/control/requests_sharing.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/group_end.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/sharing/publish/outgoing.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/groups/group_large.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/agreements.h"

#include <stdio.h>
#include <string.h>

/* Requests of local clients to create, change and show groups. */

/* --- documents --- */

/* The inner node of a one-way link reads a group's objects, and the group does not know of it. */
static const char *membership_name(const struct engine *engine, const struct group_known *known) {
    static const char *const places[] = {"invited", "member", "removed"};
    return known->carried ? "reader" : places[group_standing(engine, known, engine->agency_id)];
}

static const char *standing_name(const struct engine *engine, const struct group_known *known) {
    return group_left_by(engine, known, engine->agency_id) ? "left" : membership_name(engine, known);
}

/* Another agency has made this one a member, which has not agreed yet. The key is left out otherwise. */
static struct document_key invited_key(const struct engine *engine, const struct group_known *known) {
    const bool invited = strcmp(standing_name(engine, known), "member") == 0 &&
                         memcmp(known->introducer, engine->agency_id, AGENCY_ID_BYTES) != 0 &&
                         group_agreed_ms(known, engine->agency_id) == 0 && !follows_group(engine, known->id, nullptr);
    return KEY_IF(invited, KEY("invited", invited));
}

static const char *state_name(const struct engine *engine, const struct group_known *known) {
    static const char *const names[] = {"not-yet", "running", "over"};
    const enum roster_phase phase = group_phase(known, engine_wall_ms(engine));
    return group_unconfirmed(known, engine_wall_ms(engine)) ? "unconfirmed" : names[phase];
}

static struct document_rows names_of(const struct engine *engine, const uint8_t (*ids)[AGENCY_ID_BYTES], size_t count) {
    struct document_rows names = {.count = (uint32_t)count};
    for (size_t i = 0; i < count; i++) pack_write_str(&names.values, bytes_of_text(AGENCY(engine, ids[i])));
    return names;
}

const char *group_member_state(const struct engine *engine, const struct group_known *known, const struct roster_member *member) {
    if (member->removed_ms) return "removed";
    if (group_place(known->group, member->agency_id) == ROSTER_REMOVED) return "contested";
    return group_standing(engine, known, member->agency_id) == ROSTER_REMOVED ? "leaving" : "member";
}

const char *group_member_standing(const struct engine *engine, const struct group_known *known,
                                  const struct roster_member *member) {
    const bool left =
        group_place(known->group, member->agency_id) == ROSTER_REMOVED && group_left_by(engine, known, member->agency_id);
    return left ? "left" : group_member_state(engine, known, member);
}

static struct document_rows members_of(const struct engine *engine, const struct group_known *known) {
    const struct group *group = known->group;
    struct document_rows members = {0};
    for (size_t i = 0; i < group->roster.member_count; i++) {
        const struct roster_member *member = &group->roster.members[i];
        const char *unreachable = member->removed_ms ? NULL : recipients_unreachable(engine, member->agency_id);
        const char *state = group_member_state(engine, known, member);
        document_row(&members, KEY("agency", AGENCY(engine, member->agency_id)),
                     KEY_TIME("agreed", group_agreed_ms(known, member->agency_id)),
                     KEY_HEX("id", member->agency_id, AGENCY_ID_BYTES), KEY_TIME("removed", member->removed_ms),
                     KEY_TIME("since", member->since_ms), KEY("standing", group_member_standing(engine, known, member)),
                     KEY("state", state), KEY("unreachable", unreachable ? unreachable : ""));
    }
    return members;
}

static struct document_key agreement_key(const struct group_known *known) {
    static const uint8_t none[HASH_BYTES];
    return memcmp(known->agreement_id, none, HASH_BYTES) == 0 ? KEY("agreement", "")
                                                              : KEY_HEX("agreement", known->agreement_id, HASH_BYTES);
}

/* Returns the most admins' signatures that any proposed version of the group's member list has so far; *needed receives the number
   that a version needs to come into force. */
static size_t waiting(const struct group *group, size_t *needed) {
    size_t most = 0;
    for (size_t i = 0; i < group->version_count; i++) {
        if (!group_version_waits(group, group->versions[i])) continue;
        size_t votes = group_votes(group, group->versions[i]->hash, needed);
        if (votes > most) most = votes;
    }
    return most;
}

/* Sends the client the group's description. A non-admin member of a hidden group knows only its own membership, not the roster. */
static enum err document_send(struct engine *engine, struct client *client, const struct frame *frame,
                              const struct group_known *known) {
    const struct roster *roster = known->group ? &known->group->roster : NULL;
    struct standing facts = known->membership.standing;
    struct document_rows members = {0}, changes = {0};
    char change[80] = "";
    if (roster) {
        size_t needed = roster->threshold, votes = waiting(known->group, &needed);
        standing_of_roster(&facts, roster, known->id, false);
        members = members_of(engine, known);
        changes = group_changes(engine, known);
        if (votes > 0) snprintf(change, sizeof change, "signed by %zu of %zu admins", votes, needed);
    }
    struct document_rows admins = names_of(engine, facts.admins, facts.admin_count);
    (void)reply(client, frame, KEY("admins", &admins), agreement_key(known), KEY("case", known->case_ref),
                KEY_IF(roster, KEY("change_waiting", change)), KEY_IF(roster, KEY("changes_waiting", &changes)),
                KEY_IF(roster, KEY("contradicted", known->group->contradicted)), KEY_TIME("ends", group_end_ms(known)),
                KEY("hidden", (bool)(!roster || roster->hidden)),
                KEY_IF(roster, KEY("history", roster->history == ROSTER_HISTORY_ALL ? "all" : "none")),
                KEY_HEX("id", known->id, HASH_BYTES), KEY("introduced_by", AGENCY(engine, known->introducer)),
                invited_key(engine, known), KEY_IF(roster, KEY("lead", AGENCY(engine, roster->lead))),
                KEY_IF(roster, KEY("members", &members)), KEY_IF(!roster, KEY("membership", membership_name(engine, known))),
                KEY("name", facts.name), KEY_IF(roster, KEY("originator", AGENCY(engine, roster->originator))),
                KEY_HEX("own_id", engine->agency_id, AGENCY_ID_BYTES), KEY("purpose", facts.purpose),
                KEY_IF(!roster, KEY("standing", standing_name(engine, known))), KEY_TIME("starts", facts.starts_ms),
                KEY("state", state_name(engine, known)), KEY("threshold", facts.threshold), KEY("tlp_max", tlp_name(facts.ceiling)),
                KEY("version", facts.version));
    buf_free(&admins.values);
    buf_free(&members.values);
    buf_free(&changes.values);
    return OK;
}

/* --- changes --- */

/* Refuses the client's request if this node may not publish, because the change could never be sent. */
static enum err barred(struct engine *engine, struct client *client) {
    const char *why = publisher_barred(engine);
    return why ? server_refuse_as(client, ERR_DENIED, "group.refused", WITH(why, why)) : OK;
}

enum err group_commit(struct engine *engine, struct client *client, const struct frame *frame, struct store_batch *batch,
                      struct group_known *known, enum err err) {
    if (err == OK) err = group_keep(batch, known);
    if (err != OK) {
        store_batch_free(batch);
        return server_refuse_as(client, err, "group.unstored", WITH(why, err_text(err)));
    }
    store_commit(engine->store, batch, 0);
    return document_send(engine, client, frame, known);
}

/* A token learns that a hidden group exists only if it gets that group's objects. */
static bool group_seen(const struct client *client, const struct group_known *known) {
    const struct scope *scope = &client->principal.scope;
    return scope_takes(scope, bytes_of(known->id, HASH_BYTES)) && !((scope->withheld & GETS_HIDDEN) && group_hidden(known));
}

/* Whoever creates a group or adds a member grants access to its objects, and so has to be allowed to read them all. */
static enum err ceiling_within(struct client *client, enum tlp ceiling) {
    if ((client->principal.labels | client->principal.group_labels) >> ceiling & 1) return OK;
    return server_refuse_as(client, ERR_DENIED, "group.beyond", WITH(label, tlp_name(ceiling)));
}

/* The name means a group that the client does not see, or several. */
static enum err seen_named(const struct engine *engine, const struct client *client, struct bytes name, struct group_known **out) {
    size_t count = 0;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        if (!group_is_named(groups_of(engine)->list[i], name) || !group_seen(client, groups_of(engine)->list[i])) continue;
        *out = groups_of(engine)->list[i];
        count++;
    }
    return count == 0 ? ERR_NOT_FOUND : count == 1 ? OK : ERR_EXISTS;
}

/* Groups outside a user's own do not exist for that user. */
enum err group_named(struct engine *engine, struct client *client, struct bytes name, struct group_known **out) {
    enum err err = groups_named(engine, name, out);
    if (err == ERR_EXISTS || (err == OK && !group_seen(client, *out)))
        err = client->principal.scope.any ? seen_named(engine, client, name, out) : ERR_NOT_FOUND;
    if (err == OK) return OK;
    return server_refuse_as(client, err == ERR_EXISTS ? ERR_DENIED : ERR_NOT_FOUND,
                            err == ERR_EXISTS ? "group.ambiguous" : "group.unknown", WITH(group, name));
}

bool group_has_us(const struct engine *engine, const struct group_known *known) {
    return group_phase(known, engine_wall_ms(engine)) != ROSTER_OVER &&
           group_standing(engine, known, engine->agency_id) == ROSTER_MEMBER;
}

bool group_is_ours_to_change(const struct engine *engine, const struct group_known *known) {
    return group_has_us(engine, known) && group_led(engine, known);
}

enum err group_to_act_on(struct engine *engine, struct client *client, struct bytes name, group_fits *fits,
                         struct group_known **out) {
    struct group_known *usual = NULL, *fitting = NULL;
    size_t count = 0;
    const enum err err = groups_named(engine, name, &usual);
    if (err == OK && name.size == 2 * HASH_BYTES && meta_id_begins(usual->id, name)) return group_named(engine, client, name, out);
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        struct group_known *known = groups_of(engine)->list[i];
        if (!group_is_named(known, name) || !group_seen(client, known) || !fits(engine, known)) continue;
        fitting = known;
        count++;
    }
    if (count > 1) return server_refuse_as(client, ERR_DENIED, "group.ambiguous", WITH(group, name));
    /* An act never turns from the group that the name usually means to one that a partner has made. */
    if (count == 0 || err == OK) return group_named(engine, client, name, out);
    *out = fitting;
    return OK;
}

enum err group_to_change(struct engine *engine, struct client *client, struct bytes name, group_fits *fits,
                         struct group_known **out) {
    enum err err = barred(engine, client);
    if (err == OK) err = group_to_act_on(engine, client, name, fits, out);
    if (err != OK || !(*out)->carried) return err;
    return server_refuse_as(client, ERR_DENIED, "group.read-only", WITH(group, group_name(*out)));
}

enum err group_ask_create(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_group_create *ask = frame->record;
    SCOPED_ROSTER struct roster roster = {.version = 1,
                                          .time_ms = engine_wall_ms(engine),
                                          .hidden = ask->hidden,
                                          .starts_ms = ask->starts_ms,
                                          .ends_ms = ask->ends_ms,
                                          .ceiling = ask->ceiling,
                                          .history = ask->history,
                                          .admin_count = 1,
                                          .threshold = ask->threshold};
    struct group_known *known, *other;
    memcpy(roster.admins[0], engine->agency_id, AGENCY_ID_BYTES);
    if (!client->principal.scope.any) return server_refuse_as(client, ERR_DENIED, "group.create-right");
    enum err err = barred(engine, client);
    if (err == OK) err = ceiling_within(client, ask->ceiling);
    if (err == OK) err = outgoing_to_group(engine, client, ask->name, NULL, ask->name, TLP_GREEN, ask->own_source);
    if (err == OK) err = outgoing_to_group(engine, client, ask->name, NULL, ask->purpose, TLP_GREEN, ask->own_source);
    if (err != OK) return err;
    err = exchange_agencies(engine, client, &ask->admins, ERR_NOT_FOUND, roster.admins, LIMIT_GROUP_ADMINS, &roster.admin_count);
    if (err != OK) return err;
    /* Adding the admins as members cannot fail: the member list has room for all of them. */
    for (size_t i = 0; i < roster.admin_count; i++) (void)!roster_add(&roster, roster.admins[i]);
    memcpy(roster.name, ask->name.data, ask->name.size);
    if (ask->purpose.size > 0) memcpy(roster.purpose, ask->purpose.data, ask->purpose.size);
    if (!roster.starts_ms) roster.starts_ms = roster.time_ms;
    memcpy(roster.originator, engine->agency_id, AGENCY_ID_BYTES);
    memcpy(roster.lead, engine->agency_id, AGENCY_ID_BYTES);
    random_bytes(&engine->random, roster.salt, sizeof roster.salt);
    if (groups_named(engine, ask->name, &other) != ERR_NOT_FOUND && group_phase(other, roster.time_ms) != ROSTER_OVER)
        return server_refuse_as(client, ERR_DENIED, "group.exists");
    if (!places_allow(engine, ROOM_GROUP, engine->agency_id, true))
        return server_refuse_as(client, ERR_LIMIT, "groups.too-many", WITH(most, PLACES_MAX));
    const struct statement_seen seen = {.agency_id = engine->agency_id, .node_id = engine->node_id};
    struct buf first = {0};
    struct store_batch *batch = store_batch_new(engine->store);
    err = roster_encode(&first, &roster);
    if (err == OK) err = group_begin(engine, batch, &seen, bytes_of(NULL, 0), bytes_of_buf(&first), &known);
    buf_free(&first);
    if (err == OK) {
        known->pass_cursor = store_cursor_next(engine->store);
        return group_commit(engine, client, frame, batch, known, group_tell(engine, batch, known, NULL, bytes_of(NULL, 0)));
    }
    store_batch_free(batch);
    return server_refuse_as(client, err, err == ERR_RANGE ? "group.invalid" : "group.not-created", WITH(why, err_text(err)));
}

static enum err change_refused(const struct engine *engine, struct client *client, const struct group_known *known,
                               const struct group_change *change, size_t at, enum err err) {
    const char *name = group_name(known), *who = change->count > 1 ? engine_agency_name(engine, change->ids[at]) : "it";
    const char *unchanged = change->count > 1 ? "; nothing was changed" : "";
    if (err == ERR_EXISTS && change->kind == GROUP_ADD && at < change->count)
        return server_refuse_as(client, ERR_DENIED, "group.member-already", WITH(agency, who), WITH(group, name),
                                WITH(rest, unchanged));
    if (change->kind == GROUP_REMOVE && at < change->count && (err == ERR_EXISTS || err == ERR_NOT_FOUND))
        return server_refuse_as(client, ERR_NOT_FOUND, "group.no-member", WITH(agency, who), WITH(group, name),
                                WITH(rest, unchanged));
    if (err == ERR_DENIED) return server_refuse_as(client, ERR_DENIED, "group.last-admin", WITH(group, name));
    if (err == ERR_EXISTS) return server_refuse_as(client, ERR_DENIED, "group.signed");
    return server_refuse_as(client, err, "group.change-failed", WITH(group, name), WITH(why, err_text(err)));
}

/* Does the change add an agency that is still in the group's current member list, but that a conflicting version of that list has
   removed? The admins must then first sign that removal, because one version of the list cannot both remove and add an agency. */
static bool removal_stands(const struct group *group, const struct group_change *change) {
    bool stands = false;
    for (size_t i = 0; i < change->count && change->kind == GROUP_ADD; i++)
        stands = stands || (roster_place(&group->roster, change->ids[i]) == ROSTER_MEMBER &&
                            group_place(group, change->ids[i]) == ROSTER_REMOVED);
    return stands;
}

enum err group_change_make(struct engine *engine, struct client *client, const struct frame *frame, struct group_known *known,
                           const struct group_change *change) {
    /* An empty change of the group. Signing it makes a new version of the member list that only confirms the removals of members on
       which conflicting versions of the list disagreed. */
    static const struct group_change removals = {.kind = GROUP_SAME};
    enum err err = group_large_judge(engine, client, known, change);
    if (err != OK) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    const uint64_t now_ms = engine_wall_ms(engine);
    size_t at = 0;
    bool in_force = true;
    if (removal_stands(known->group, change)) err = group_change_sign(engine, batch, known, &removals, now_ms, &at, &in_force);
    if (err == OK && in_force) err = group_change_sign(engine, batch, known, change, now_ms, &at, &in_force);
    if (err == OK && change->kind == GROUP_SAME) known->lost_version = 0;
    if (err == OK) return group_commit(engine, client, frame, batch, known, err);
    store_batch_free(batch);
    return change_refused(engine, client, known, change, at, err);
}

enum err group_to_lead(struct engine *engine, struct client *client, struct bytes group, enum group_change_kind kind,
                       struct group_known **out) {
    enum err err = group_to_change(engine, client, group, group_is_ours_to_change, out);
    if (err == OK && kind != GROUP_REMOVE && kind != GROUP_CLOSE) err = ceiling_within(client, group_ceiling(*out));
    if (err != OK) return err;
    const struct group_known *known = *out;
    const char *name = group_name(known);
    if (!group_led(engine, known)) return server_refuse_as(client, ERR_DENIED, "group.not-admin", WITH(group, name));
    if (group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER)
        return server_refuse_as(client, ERR_DENIED, "group.unchangeable", WITH(group, name));
    if (group_place(known->group, engine->agency_id) == ROSTER_REMOVED)
        return server_refuse_as(client, ERR_DENIED, "group.removed", WITH(group, name));
    if (kind == GROUP_SAME && known->lost_version == 0)
        return server_refuse_as(client, ERR_DENIED, "group.confirmed", WITH(group, name));
    return OK;
}

static enum err change_ask(struct engine *engine, struct client *client, const struct frame *frame, enum group_change_kind kind,
                           struct bytes group, const struct schema_list *agencies) {
    struct group_change change = {.kind = kind};
    struct group_known *known;
    enum err err = group_to_lead(engine, client, group, kind, &known);
    if (err == OK) err = exchange_agencies(engine, client, agencies, ERR_NOT_FOUND, change.ids, LIMIT_GROUP_MEMBERS, &change.count);
    return err == OK ? group_change_make(engine, client, frame, known, &change) : err;
}

enum err group_ask_members(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_group_members *ask = frame->record;
    const bool adds = bytes_equal_text(ask->verb, "add");
    return change_ask(engine, client, frame, adds ? GROUP_ADD : GROUP_REMOVE, ask->name, &ask->agencies);
}

enum err group_ask_close(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    return change_ask(engine, client, frame, GROUP_CLOSE, ask->name, &(struct schema_list){0});
}

enum err group_ask_confirm(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    return change_ask(engine, client, frame, GROUP_SAME, ask->name, &(struct schema_list){0});
}

enum err group_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows groups = {0};
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *each = groups_of(engine)->list[i];
        if (group_belongs(engine, each) && group_seen(client, each))
            document_row(&groups, KEY("hidden", group_hidden(each)), KEY_HEX("id", each->id, HASH_BYTES), invited_key(engine, each),
                         KEY("membership", membership_name(engine, each)), KEY("name", group_name(each)),
                         KEY("standing", standing_name(engine, each)), KEY("state", state_name(engine, each)),
                         KEY("tlp_max", tlp_name(group_ceiling(each))));
    }
    (void)reply(client, frame, KEY("groups", &groups));
    buf_free(&groups.values);
    return OK;
}

enum err group_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    struct group_known *known;
    const struct bytes name = ((const struct ask_named *)frame->record)->name;
    const enum err err = group_named(engine, client, name, &known);
    return err == OK ? document_send(engine, client, frame, known) : err;
}

/* --- the marks of a group's tasks --- */

/* subtracted from the longest retention that the agreements allow, because the command and the node read their clocks at different
   moments */
#define TERMS_MARGIN_MS 60000

struct terms {
    struct bytes group_purpose;
    struct bytes only; /* the purpose that the agreements' clauses name, if they name exactly one */
    bool named, several;
    uint64_t retention_ms;
    enum tlp label_max;
};

/* Is the agreement linked to the group, or has it another of the group's members or admins as a party? */
static bool concerns(const struct engine *engine, const struct group_known *known, const struct agreement_known *agreement) {
    bool found = memcmp(known->agreement_id, agreement->id, HASH_BYTES) == 0;
    for (size_t i = 0; i < agreement->agreement.party_count && !found; i++) {
        const uint8_t *party = agreement->agreement.parties[i];
        if (memcmp(party, engine->agency_id, AGENCY_ID_BYTES) == 0) continue;
        found = known->group ? group_place(known->group, party) == ROSTER_MEMBER : group_admin(known, party);
    }
    return found;
}

static void clause_take(struct terms *terms, const struct agreement_clause *clause) {
    for (size_t i = 0; i < clause->purpose_count; i++) {
        terms->named |= bytes_equal(clause->purposes[i], terms->group_purpose);
        terms->several |= terms->only.size > 0 && !bytes_equal(terms->only, clause->purposes[i]);
        terms->only = clause->purposes[i];
    }
    if (clause->retention_ms != 0 && (terms->retention_ms == 0 || clause->retention_ms < terms->retention_ms))
        terms->retention_ms = clause->retention_ms;
}

struct group_terms group_terms(const struct engine *engine, const struct group_known *known) {
    const uint64_t now_ms = engine_wall_ms(engine);
    struct standing facts = known->membership.standing;
    if (known->group) standing_of_roster(&facts, &known->group->roster, known->id, false);
    struct terms terms = {.group_purpose =
                              bytes_of_text(known->group ? known->group->roster.purpose : known->membership.standing.purpose),
                          .label_max = facts.ceiling ? facts.ceiling : TLP_RED};
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *one = agreements_of(engine)->list[i];
        if (agreement_phase(&one->state, &one->agreement, now_ms) != AGREEMENT_IN_FORCE || !concerns(engine, known, one)) continue;
        const int own = agreement_party(&one->agreement, engine->agency_id);
        for (size_t k = 0; k < one->agreement.clause_count; k++)
            if (one->agreement.clauses[k].from == AGREEMENT_ANY || one->agreement.clauses[k].from == own)
                clause_take(&terms, &one->agreement.clauses[k]);
    }
    const struct bytes purpose = terms.named ? terms.group_purpose : terms.several ? bytes_of(NULL, 0) : terms.only;
    const uint64_t until_ms = terms.retention_ms > TERMS_MARGIN_MS ? now_ms + terms.retention_ms - TERMS_MARGIN_MS : 0;
    return (struct group_terms){purpose, until_ms, terms.label_max};
}

enum err group_ask_terms(struct engine *engine, struct client *client, const struct frame *frame) {
    struct group_known *known;
    const enum err err = group_named(engine, client, ((const struct ask_named *)frame->record)->name, &known);
    if (err != OK) return err;
    const struct group_terms terms = group_terms(engine, known);
    return reply(client, frame, KEY("purpose", terms.purpose), KEY("retain_until_ms", terms.retain_until_ms),
                 KEY("tlp_max", tlp_name(terms.label_max)));
}
