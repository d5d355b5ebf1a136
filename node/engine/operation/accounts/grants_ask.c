/* Handles FRAME_ASK_GRANT: lists the grants with their origins, takes a person's decision on suspended grants, and lifts the rule
   that certain acts need two persons (`two_persons`). */
#include "gossip/statements/profile.h"
#include "node/access/rights.h"
#include "node/base/apps.h"
#include "node/base/dir.h"
#include "node/control/requests_node.h"
#include "node/engine/base/policy/policy_difference.h"
#include "node/engine/base/runtime/id_choice.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/sharing/siblings/bonds.h"
#include "node/engine/sharing/siblings/decisions.h"
#include "node/engine/sharing/siblings/case_grants.h"
#include "node/engine/sharing/siblings/grant_kinds.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/siblings/standings.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/engine/sharing/siblings/two_persons.h"
#include "node/formats/json/document_map.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* --- list --- */

struct listed {
    const char *state;
    uint64_t kind;
    struct bytes key, text;
    const struct origin *origin; /* who made the grant; null: unknown */
    uint64_t at_ms;
    struct bytes id; /* id of the grant's suspension; empty: it is not suspended */
    /* if the grant is a change of the policy: the policy file before the change; `text` has the file after it */
    struct bytes earlier;
    bool inherited;   /* as in struct origin_row */
    struct bytes now; /* of an active grant: the line that is in force today */
};

static void label_describe(const struct engine *engine, struct buf *out, const struct listed *row) {
    struct case_file file;
    if (row->text.size != 1 || row->text.data[0] > TLP_RED || !case_of_id(engine, row->key.data, &file)) return;
    buf_put_format(out, "lowered to %s in the case %.*s", tlp_name((enum tlp)row->text.data[0]), (int)file.name.size,
                   (const char *)file.name.data);
}

static void profile_describe(struct buf *out, struct bytes state) {
    struct profile profile;
    if (!profile_read(&profile, state)) return;
    buf_put_format(out, "contact %.*s %.*s; %u networks, %u AS numbers, %u domains", (int)profile.email.size,
                   (const char *)profile.email.data, (int)profile.phone.size, (const char *)profile.phone.data,
                   (unsigned)profile.networks.count, (unsigned)profile.asns.count, (unsigned)profile.domains.count);
}

static void row_send(const struct engine *engine, struct client *client, const struct listed *row) {
    char name[ORIGIN_NAME_BYTES];
    SCOPED struct buf rights = {0}, now = {0}, document = {0};
    origin_grant_name(name, engine, row->kind, row->key);
    if (access_kind(row->kind)) rights_describe(&rights, (enum access_file)row->kind, row->text);
    /* Only a change that widens access is recorded, so a token that was restricted since has no row of its own. */
    if (access_kind(row->kind)) rights_describe(&now, (enum access_file)row->kind, row->now);
    if (bytes_equal(bytes_of_buf(&now), bytes_of_buf(&rights)) || !pack_utf8_valid(bytes_of_buf(&now))) buf_clear(&now);
    if (row->kind == ACCESS_POLICY && row->origin) policy_difference(&rights, row->earlier, row->text);
    if (row->kind == ACCESS_LIMIT) buf_put_text(&rights, "no longer limited as an introduced agency");
    if (row->kind == ACCESS_STANDING) buf_put_text(&rights, partner_standing_name(standing_bits(row->text)));
    if (row->kind == ACCESS_CASE_LABEL) label_describe(engine, &rights, row);
    if (row->kind == ACCESS_PROFILE) profile_describe(&rights, row->text);
    if (grant_kind_of(row->kind)->describe) grant_kind_of(row->kind)->describe(&rights, engine, row->key, row->text);
    if (!pack_utf8_valid(bytes_of_buf(&rights))) buf_clear(&rights);
    document_map(&document, KEY("by", row->origin ? row->origin->by : ""), KEY_HEX("id", row->id.data, row->id.size),
                 KEY("kind", origin_kind_name(row->kind)),
                 KEY("made_there", (bool)(row->origin && row->origin->maker && !row->inherited)), KEY("name", name),
                 KEY_HEX("node", row->origin ? row->origin->node_id : NULL, row->origin ? NODE_ID_BYTES : 0),
                 KEY("rights", bytes_of_buf(&rights)), KEY_IF(now.size > 0, KEY("rights_now", bytes_of_buf(&now))),
                 KEY_TIME("since", row->at_ms), KEY("state", row->state));
    if (document.failed) client->closing = true;
    server_answer(client, FRAME_ANSWER_DOCUMENT, client->tag, bytes_of_buf(&document));
}

/* Lists one grant of access for `comity grant list`: sends a row for each recorded change that widened it, with who made that
   change. If no record shows who created the grant, also sends a row without an origin. */
static void grant_send(const struct engine *engine, struct client *client, uint64_t kind, struct bytes key, struct bytes text) {
    struct listed listed = {.state = "active", .kind = kind, .key = key, .text = text, .now = text};
    struct origin_row row;
    /* skip a suspended partner: it is already listed among the suspended grants */
    if (kind == ACCESS_PIN && partner_pinned_by_thief(engine, key.data)) return;
    bool created =
        kind == ACCESS_LIMIT || kind == ACCESS_STANDING || kind == ACCESS_RIGHTS || (kind == ACCESS_POLICY && text.size == 0);
    for (size_t i = 0; (i = origin_next(engine, i, kind, key, &row)) != SIZE_MAX; i++) {
        created |= row.change.before.size == 0 || kind == ACCESS_PIN;
        listed.origin = &row.origin;
        listed.at_ms = row.at_ms;
        listed.inherited = row.inherited;
        listed.earlier = row.change.before;
        listed.text = row.change.after;
        if (!row.reviewed) row_send(engine, client, &listed);
    }
    /* A listing of an earlier release is its case's affair, and scripts of that release do not expect it here. */
    if (!created && kind != ACCESS_LISTING)
        row_send(engine, client, &(struct listed){.state = "no origin", .kind = kind, .key = key, .text = text});
}

static void settings_send(const struct engine *engine, struct client *client, uint64_t kind) {
    struct access_line line;
    for (size_t i = 0; access_each(engine, kind, &i, &line); i++)
        if (line.key.size > 0 && (line.text.size > 0 || kind == ACCESS_LIMIT))
            grant_send(engine, client, kind, line.key, access_state(&line));
}

struct decisions_listing {
    struct client *client;
    const uint8_t *node_id;
};

static void decisions_send(void *context, const struct decisions *some) {
    const struct decisions_listing *listing = context;
    SCOPED struct buf document = {0};
    char count[40], advice[80];
    snprintf(count, sizeof count, "%" PRIu64 " in all", some->count);
    snprintf(advice, sizeof advice, "see `%s`", some->rule.command);
    document_map(&document, KEY("by", ""), KEY("count", some->count), KEY("id", ""), KEY("kind", some->rule.kind),
                 KEY("made_there", (bool)false), KEY("name", some->name.size > 0 ? some->name : bytes_of_text(count)),
                 KEY_HEX("node", listing->node_id, listing->node_id ? NODE_ID_BYTES : 0), KEY("rights", advice),
                 KEY_TIME("since", 0),
                 KEY("state", some->suspended    ? "waits again"
                              : listing->node_id ? "to review"
                                                 : "no origin"));
    if (document.failed) listing->client->closing = true;
    server_answer(listing->client, FRAME_ANSWER_DOCUMENT, listing->client->tag, bytes_of_buf(&document));
}

/* Decisions that are no grants of access are listed only after a theft. */
static enum err decisions_list(struct engine *engine, struct client *client) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct decisions_listing listing = {client, NULL};
    enum err err = OK;
    for (size_t i = 0; err == OK && i < own->node_count; i++) {
        if (!suspensions_of(engine)->stolen[i]) continue;
        listing.node_id = own->nodes[i].id;
        err = decisions_each(engine, listing.node_id, decisions_send, &listing);
    }
    if (err != OK || !listing.node_id) return err;
    listing.node_id = NULL;
    return decisions_each(engine, NULL, decisions_send, &listing);
}

static enum err list_go_on(struct engine *engine, struct client *client) {
    static const uint64_t kinds[] = {ACCESS_TOKENS, ACCESS_CONSTITUENTS, ACCESS_GUESTS, ACCESS_CLIENTS, ACCESS_USERS,
                                     ACCESS_RIGHTS, ACCESS_POLICY,       ACCESS_LIMIT,  ACCESS_STANDING};
    struct access_line line;
    struct suspension held;
    if (suspensions_due(engine) || access_due(engine)) {
        suspensions_of(engine)->awaited = true;
        return OK;
    }
    struct buf policy = {0};
    enum err err = policy_here(&policy, engine);
    /* the current policy file cannot be read: use an invalid placeholder, so that the listed suspended grants show no comparison
       with the current policy */
    if (err != OK) buf_put_text(&policy, "unreadable");
    for (size_t i = 0; suspension_next(engine, &i, &line, &held); i++) {
        const struct bytes id = bytes_of(line.key.data, SUSPENSION_ID_BYTES);
        row_send(engine, client,
                 &(struct listed){"suspended", held.kind, held.key, held.held, &held.origin, held.at_ms, id, bytes_of_buf(&policy),
                                  false, bytes_of(NULL, 0)});
    }
    buf_free(&policy);
    for (size_t k = 0; k < countof(kinds); k++) settings_send(engine, client, kinds[k]);
    EACH_APP_ROW (kind, grants, name)
        if (!kind->state) settings_send(engine, client, kind->kind);
    for (size_t i = 0; i < engine->name_count; i++)
        grant_send(engine, client, ACCESS_PIN, bytes_of(engine->names[i].agency_id, AGENCY_ID_BYTES), bytes_of(NULL, 0));
    struct case_grant_key key;
    struct case_row row;
    for (uint64_t after = 0; case_row_next(engine, NULL, CASE_ROW_LISTING, &after, &row);)
        grant_send(engine, client, ACCESS_LISTING, case_grant_key(&key, row.case_id, row.key), row.body);
    err = decisions_list(engine, client);
    return err == OK ? server_counts(client, client->tag, NULL, 0) : err;
}

/* Lists the grants. The reply waits until the grants made by stolen nodes have been checked and suspended, so that the list that
   `comity node revoke` prints shows those suspensions. */
enum err grants_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    suspensions_of(engine)->file_due = suspensions_of(engine)->awaited = true;
    server_later(client, frame->tag, list_go_on);
    return OK;
}

/* --- decisions --- */

enum err grants_ask_decide(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    const bool restore = bytes_equal_text(ask->verb, "confirm");
    uint8_t key[SUSPENSION_KEY_BYTES] = {0};
    struct access_line line;
    struct suspension suspension;
    struct id_choice choice = {.typed = ask->name};
    uint64_t kind = 0;
    char refusing[BOND_COMMAND_BYTES] = "";
    for (size_t i = 0; suspension_next(engine, &i, &line, &suspension); i++) {
        if (!id_choice_offer(&choice, bytes_of(line.key.data, SUSPENSION_ID_BYTES))) continue;
        memcpy(key, line.key.data, sizeof key);
        kind = suspension.kind;
        if (origin_kind_stands(kind) && kind != ACCESS_PIN) bond_refusing(refusing, engine, kind, suspension.key);
    }
    if (choice.count > 1) return id_choice_refuse(&choice, client, "suspended grants");
    if (choice.count == 0) return server_refuse_as(client, ERR_NOT_FOUND, "grant.unknown");
    if (kind == ACCESS_PIN && !restore) return server_refuse_as(client, ERR_DENIED, "grant.partner");
    if (refusing[0] && !restore) return server_refuse_as(client, ERR_DENIED, "grant.told", WITH(command, refusing));
    enum err err = suspension_end(engine, client, bytes_of(key, sizeof key), restore);
    if (err == ERR_CHAIN) return server_refuse_as(client, ERR_DENIED, "grant.changed");
    if (err != OK) return server_refuse_as(client, err, "grant.unstored", WITH(why, err_text(err)));
    return server_counts(client, frame->tag, &(uint64_t){kind == ACCESS_POLICY}, 1);
}

enum err grants_ask_one_person(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    origins_asked_by(engine, ACCESS_POLICY, client);
    enum err err = two_persons_end(engine, ask->name);
    origins_asked_end(engine, ACCESS_POLICY);
    store_wait(engine->store);
    if (err == OK) return server_counts(client, frame->tag, NULL, 0);
    char acts[TWO_PERSONS_LIST_BYTES];
    two_persons_list(engine, acts);
    if (err == ERR_NOT_FOUND && !*acts) return server_refuse_as(client, err, "second.no-acts");
    if (err == ERR_NOT_FOUND) return server_refuse_as(client, err, "second.acts", WITH(acts, acts));
    return server_refuse_as(client, err, "second.in-policy", WITH(file, DIR_POLICY));
}

enum err grants_ask_two_persons(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct policy_names *names = &engine->policy.two_persons;
    struct buf acts = {0}, document = {0};
    for (size_t i = 0; i < names->count; i++) buf_put_format(&acts, "%s%s", i > 0 ? "," : "", names->names[i]);
    document_map(&document, KEY("acts", bytes_of_buf(&acts)));
    document.failed |= acts.failed;
    buf_free(&acts);
    return server_document(client, frame->tag, &document);
}
