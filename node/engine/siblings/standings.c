#include "node/engine/siblings/standings.h"

#include "gossip/records/features.h"
#include "node/control/bodies.h"
#include "node/engine/ownlog/announced.h"
#include "node/engine/policy/suspended.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/exchange/reply.h"
#include "node/engine/siblings/suspensions.h"

#define STRICTEST (STANDING_THIRD_COUNTRY | STANDING_SUSPENDED)

unsigned standing_bits(struct bytes text) {
    if (text.size == 0) return 0;
    return text.size == 1 && text.data[0] >= '0' && text.data[0] <= '0' + STRICTEST ? text.data[0] - (unsigned)'0' : STRICTEST;
}

void standing_take_back(struct buf *out, struct bytes now, struct bytes before, struct bytes after) {
    const unsigned bits = standing_bits(now) | (standing_bits(before) & ~standing_bits(after));
    if (bits == standing_bits(now))
        buf_put(out, now);
    else
        buf_put_u8(out, (uint8_t)('0' + bits));
}

/* Does this node of the agency run a release without standings, as far as is known? */
static bool ignores(const struct engine *engine, const struct agency_node *node) {
    uint32_t features = 0;
    if (node->revoked || memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0) return false;
    return announced_find(announced_of(engine), node->id, &features) && !(features & FEATURE_STANDINGS);
}

enum err standing_ask_set(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const bool suspends = bytes_equal_text(ask->verb, "suspend"), resumes = bytes_equal_text(ask->verb, "resume");
    const unsigned bit = suspends || resumes ? STANDING_SUSPENDED : STANDING_THIRD_COUNTRY;
    const bool sets = suspends || bytes_equal_text(ask->verb, "third-country");
    uint8_t id[AGENCY_ID_BYTES];
    uint64_t earlier = 0;
    if (!engine_agency_of_name(engine, ask->name, id) || memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return server_refuse(client, ERR_NOT_FOUND, "no partner is pinned under that name: `comity trust list` shows them");
    if (resumes && partner_pinned_by_thief(engine, id))
        return server_refuse(client, ERR_DENIED,
                             "a stolen node pinned this partner: decide about that first, see `comity grant list`");
    if (resumes && !(partner_standing(engine, id) & STANDING_SUSPENDED) && follows_tie(engine, id).unlisted)
        return server_refuse(client, ERR_DENIED,
                             "only a followed group pinned this partner, and none lists it now: `comity trust accept %s` keeps it",
                             engine_agency_name(engine, id));
    const unsigned before = partner_standing(engine, id), after = sets ? before | bit : before & ~bit;
    if (after != before) {
        origins_asked_by(engine, ACCESS_STANDING, client);
        access_say(engine, ACCESS_STANDING, bytes_of(id, sizeof id), bytes_of(&(uint8_t){(uint8_t)('0' + after)}, 1), false);
        origins_asked_end(engine, ACCESS_STANDING);
        suspensions_partners_list(engine);
    }
    if (partner_standing(engine, id) != after)
        return server_refuse(client, ERR_IO, "the standing could not be stored: see `comity status`");
    for (size_t i = 0; i < own->node_count; i++) earlier += ignores(engine, &own->nodes[i]);
    return reply(client, frame, KEY("changed", (bool)(after != before)), KEY("earlier_nodes", earlier), KEY("name", ask->name),
                 KEY("standing", partner_standing_name(after)), KEY("third_country", (bool)(after & STANDING_THIRD_COUNTRY)));
}

void standings_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    bool limited = false;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++)
        limited |= partner_standing(engine, gossip_agency(engine->gossip, i)->id) != 0;
    for (size_t i = 0; limited && i < own->node_count; i++) {
        struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
        char hex[9];
        if (!ignores(engine, &own->nodes[i])) continue;
        hex_encode(hex, bytes_of(own->nodes[i].id, 4));
        matter_id(&matter, MATTER_TRUST, "standings-%s", hex);
        matter_cause(&matter, "sibling.standings",
                     "this agency's node %s runs an earlier release, which treats suspended partners and third countries as "
                     "members. Upgrade or stop it",
                     hex);
        matter_command(&matter, "comity trust list");
        visitor->visit(visitor->context, &matter);
    }
}
