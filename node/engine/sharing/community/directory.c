#include "node/control/bodies.h"
#include "node/engine/sharing/community/following.h"
#include "node/engine/sharing/community/profiles.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/health.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/trust/introductions.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A group's members on one page: the roster, each member's profile, and what this node knows of its pin and its health. */

const char *directory_name(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                           char out[static TRUST_NAME_BYTES_MAX + 1]) {
    char own_name[AGENCY_NAME_BYTES_MAX + 1];
    struct pin pin;
    if (engine_agency(engine, agency_id)) {
        snprintf(out, TRUST_NAME_BYTES_MAX + 1, "%s", engine_agency_name(engine, agency_id));
    } else if (pin_find(engine, agency_id, &pin) != SIZE_MAX && pin.name.size > 0) {
        snprintf(out, TRUST_NAME_BYTES_MAX + 1, "%.*s", (int)pin.name.size, (const char *)pin.name.data);
    } else if (introduced_card(engine, agency_id, own_name, NULL)) {
        trust_name_derive(out, own_name);
    } else {
        agency_fingerprint(out, agency_id);
        out[9] = 0;
    }
    return out;
}

static const char *pinned_by(const struct engine *engine, const uint8_t *agency_id) {
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return "self";
    if (!engine_agency(engine, agency_id)) return introductions_pinned_ms(engine, agency_id) != 0 ? "removed" : "no";
    if (follows_tie(engine, agency_id).by_roster) return "roster";
    return engine_agency_by_policy(engine, agency_id) ? "policy" : "person";
}

struct entry_of {
    const struct roster_member *member;
    char name[TRUST_NAME_BYTES_MAX + 1];
};

/* Former members come last. */
static int entries_order(const void *a, const void *b) {
    const struct entry_of *one = a, *other = b;
    const int order = (one->member->removed_ms != 0) - (other->member->removed_ms != 0);
    return order != 0 ? order : strcmp(one->name, other->name);
}

/* A card's prekey has a date too, but the agency has not been heard by that. */
static bool was_heard(const struct engine *engine, const struct agency *agency) {
    struct gossip_log_view log;
    for (size_t i = 0; i < agency->node_count; i++)
        if (gossip_log_find(engine->gossip, agency->nodes[i].id, &log) && (log.linked || log.head > 0)) return true;
    return false;
}

static void row_put(struct engine *engine, struct document_rows *rows, const struct group_known *known,
                    const struct entry_of *entry) {
    const struct roster_member *member = entry->member;
    const uint8_t *id = member->agency_id;
    const bool partner = engine_agency(engine, id) && memcmp(id, engine->agency_id, AGENCY_ID_BYTES) != 0;
    struct health health = partner ? health_of(engine, id) : (struct health){.direct = true};
    if (partner && !was_heard(engine, engine_agency(engine, id))) health.heard_ms = 0;
    const char *unreachable = member->removed_ms ? NULL : recipients_unreachable(engine, id);
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    struct profile profile;
    (void)profile_of(engine, known, id, &profile);
    agency_fingerprint(fingerprint, id);
    document_row(
        rows, KEY("admin", group_admin(known, id)), KEY("admits_us", partner ? health_admits(&health) : ""),
        KEY("agency", entry->name), KEY_TIME("agreed", group_agreed_ms(known, id)), KEY("country", profile.country),
        KEY("direct", health.direct), KEY("email", profile.email), KEY("fingerprint", fingerprint),
        KEY("health", partner ? health_name(health.state) : ""), KEY_TIME("heard", health.heard_ms),
        KEY_HEX("id", id, AGENCY_ID_BYTES), KEY("name", profile.name), KEY("phone", profile.phone),
        KEY("pinned", pinned_by(engine, id)),
        KEY("quiet_s", health.heard_ms ? (engine_wall_ms(engine) - health.heard_ms) / 1000 : 0), KEY("release", profile.release),
        KEY_TIME("removed", member->removed_ms), KEY_TIME("since", member->since_ms),
        KEY("standing", group_member_standing(engine, known, member)), KEY("state", group_member_state(engine, known, member)),
        KEY("suspended", (bool)(partner && partner_suspended(engine, id))), KEY("unreachable", unreachable ? unreachable : ""));
}

enum err directory_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows rows = {0};
    struct follow_terms terms;
    struct group_known *known;
    struct profile profile;
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    enum err err = group_named(engine, client, ((const struct ask_named *)frame->record)->name, &known);
    if (err != OK) return err;
    if (!known->group) return reply(client, frame, KEY("community", (bool)false)); /* only a hidden group's admins have a roster */
    const struct roster *roster = &known->group->roster;
    const bool follows = follows_group(engine, known->id, &terms);
    bool community = follows;
    struct entry_of *entries = calloc(roster->member_count, sizeof *entries);
    if (!entries) return ERR_MEMORY;
    for (size_t i = 0; i < roster->member_count; i++) {
        entries[i].member = &roster->members[i];
        directory_name(engine, roster->members[i].agency_id, entries[i].name);
        community = community || profile_of(engine, known, roster->members[i].agency_id, &profile);
    }
    qsort(entries, roster->member_count, sizeof *entries, entries_order);
    for (size_t i = 0; i < roster->member_count; i++) row_put(engine, &rows, known, &entries[i]);
    free(entries);
    agency_fingerprint(fingerprint, known->id);
    err = reply(client, frame, KEY("community", (bool)(community && !group_hidden(known))), KEY("directory", &rows),
                KEY("fingerprint", fingerprint), KEY("followed_up_to", follows ? tlp_name(terms.label_max) : ""),
                KEY("listed", group_belongs(engine, known)));
    buf_free(&rows.values);
    return err;
}

enum err directory_ask_groups(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows rows = {0};
    uint8_t id[AGENCY_ID_BYTES];
    const bool named = recipients_id(engine, ((const struct ask_named *)frame->record)->name, id);
    for (size_t i = 0; named && i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER || group_standing(engine, known, id) != ROSTER_MEMBER)
            continue;
        if (group_standing(engine, known, engine->agency_id) == ROSTER_MEMBER)
            document_row(&rows, KEY("admin", group_led(engine, known)), KEY("name", group_name(known)));
    }
    const enum err err = reply(client, frame, KEY("groups", &rows));
    buf_free(&rows.values);
    return err;
}
