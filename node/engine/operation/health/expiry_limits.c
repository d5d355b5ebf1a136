/* The kinds of expiries.h that fill up. */
#include "node/engine/operation/health/expiries.h"

#include "node/access/clients.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/identity/rotation.h"
#include "node/engine/base/policy/group_word.h"

#include <string.h>

/* The limit is in the signed format of a chain, so nothing gives a place back. */
void expiry_nodes(const struct expiry_look *look) {
    const size_t used = gossip_agency(look->engine->gossip, 0)->node_count;
    struct matter matter;
    if (!expiry_fills(used, AGENCY_NODES_MAX, &matter)) return;
    matter.urgent = used == AGENCY_NODES_MAX;
    matter_id(&matter, MATTER_PROBLEM, "nodes-%zu", used); /* each further node needs a new acknowledgement */
    matter_cause(
        &matter, "limit.nodes",
        "this agency has used %zu of its %d places for nodes, revoked ones included. Each restore and each added node takes "
        "one for good. While one is left for a restore, found a new agency with `comity init`, and have your partners trust it",
        used, AGENCY_NODES_MAX);
    matter_command(&matter, "comity peers");
    expiry_tell(look, &matter);
}

/* An earlier warning would have no remedy: a rotation shortens only a chain that is full. */
void expiry_chain(const struct expiry_look *look) {
    const struct agency *own = gossip_agency(look->engine->gossip, 0);
    const size_t used = own->held - own->chartered;
    struct matter matter = {.source = secrecy_of_agency()};
    if (used + ROTATION_ROOM <= AGENCY_RECORDS_MAX) return;
    matter_id(&matter, MATTER_PROBLEM, "chain");
    matter_cause(&matter, "limit.chain",
                 "this agency's chain has %zu of %d records, and each renewal of a node's certificate takes one. A rotation of the "
                 "root keys makes room",
                 used, AGENCY_RECORDS_MAX);
    matter_command(&matter, "comity root rotate --key ROOT-NEXT.KEY");
    expiry_tell(look, &matter);
}

/* `agency_id` null: the places of all agencies together. */
static void places_tell(const struct expiry_look *look, enum room_kind kind, const uint8_t *agency_id, size_t used) {
    const size_t max = agency_id ? PLACES_OF_ONE_MAX : PLACES_MAX;
    const char *word = kind == ROOM_GROUP ? "group" : "agreement";
    struct matter matter;
    char hex[17] = "all";
    if (!expiry_fills(used, max, &matter)) return;
    if (agency_id) hex_encode(hex, bytes_of(agency_id, 8));
    if (agency_id) memcpy(matter.agency_id, agency_id, AGENCY_ID_BYTES);
    matter.source = secrecy_unknown(); /* it counts hidden groups too */
    matter_id(&matter, MATTER_PROBLEM, "%ss-%s", word, hex);
    matter_cause(&matter, kind == ROOM_GROUP ? "limit.groups" : "limit.agreements",
                 kind == ROOM_GROUP ? "%zu of %zu places for groups%s%s are taken: close or leave those that are done"
                                    : "%zu of %zu places for agreements%s%s are taken: terminate those that are done",
                 used, max, agency_id ? " from " : "", agency_id ? engine_agency_name(look->engine, agency_id) : "");
    matter_command(&matter, "comity %s list", word);
    expiry_tell(look, &matter);
}

static void places_look(const struct expiry_look *look, enum room_kind kind) {
    const struct engine *engine = look->engine;
    const struct places own = places_count(engine, kind, engine->agency_id);
    struct matter any;
    places_tell(look, kind, NULL, own.all);
    if (!expiry_fills(own.all - own.of_one, PLACES_OF_ONE_MAX, &any)) return;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        places_tell(look, kind, id, places_count(engine, kind, id).of_one);
    }
}

void expiry_group_places(const struct expiry_look *look) { places_look(look, ROOM_GROUP); }
void expiry_agreement_places(const struct expiry_look *look) { places_look(look, ROOM_AGREEMENT); }

void expiry_members(const struct expiry_look *look) {
    const struct groups *groups = groups_of(look->engine);
    struct matter matter;
    char hex[9];
    for (size_t i = 0; i < groups->count; i++) {
        const struct group_known *known = groups->list[i];
        if (!known->group || !expiry_fills(known->group->roster.member_count, LIMIT_GROUP_MEMBERS, &matter)) continue;
        if (!group_led(look->engine, known) || !group_takes_place(look->engine, known)) continue;
        secrecy_join(&matter.source, secrecy_of_group(known->id));
        hex_encode(hex, bytes_of(known->id, 4));
        matter_id(&matter, MATTER_PROBLEM, "members-%s", hex);
        matter_subject(&matter, ABOUT_GROUP, bytes_of_text(GROUP_WORD(look->engine, known)), 0);
        matter_cause(
            &matter, "limit.members",
            "the group %s has used %zu of its %d places for members, removed ones included: further members need a new group",
            group_name(known), known->group->roster.member_count, LIMIT_GROUP_MEMBERS);
        matter_command(&matter, "comity group show %s", GROUP_WORD(look->engine, known));
        expiry_tell(look, &matter);
    }
}

void expiry_access(const struct expiry_look *look) {
    const struct tokens *tokens = principals_token_list(look->engine);
    const struct live_clients *clients = principals_client_list(look->engine);
    const struct users *users = accounts_users(look->engine);
    const struct {
        const char *command;
        size_t used, max;
    } lists[] = {{"token", tokens ? tokens->count : 0, TOKENS_MAX},
                 {"client", clients ? clients->count : 0, LIVE_CLIENTS_MAX},
                 {"user", users ? users->count : 0, USERS_MAX},
                 {"trust", gossip_agency_count(look->engine->gossip), LIMIT_AGENCIES}};
    struct matter matter;
    for (size_t i = 0; i < countof(lists); i++) {
        if (!expiry_fills(lists[i].used, lists[i].max, &matter)) continue;
        matter_id(&matter, MATTER_PROBLEM, "%s-places", lists[i].command);
        matter_cause(&matter, "limit.access", "`comity %s list` has %zu of at most %zu entries: remove those that are not needed",
                     lists[i].command, lists[i].used, lists[i].max);
        matter_command(&matter, "comity %s list", lists[i].command);
        expiry_tell(look, &matter);
    }
}
