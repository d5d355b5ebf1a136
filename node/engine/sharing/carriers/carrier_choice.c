#include "node/engine/sharing/carriers/carrier_choice.h"

#include "crypto/units.h"
#include "gossip/core/carriers.h"
#include "node/engine/base/ownlog/carriage.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define SOON_MS     500
#define LOOK_MS     30000
#define SILENT_MS   (10 * MINUTE_MS)
#define DISPLACE_MS (10 * MINUTE_MS) /* each change costs an entry, and all that waits is handed over anew */
#define CIRCLE_LAST 63               /* stands for all further hidden groups, whose members nobody is taken to know */

/* --- whom this node may use and serve --- */

static void circles_note(const struct engine *engine, const uint8_t *agency_id, struct carrier_terms *terms) {
    const struct groups *groups = groups_of(engine);
    unsigned bit = 0;
    for (size_t i = 0; i < groups->count; i++) {
        const struct group_known *known = groups->list[i];
        if (!group_hidden(known) || !group_takes_place(engine, known)) continue;
        if (group_standing(engine, known, agency_id) == ROSTER_MEMBER) terms->circles |= UINT64_C(1) << bit;
        if (group_admin(known, agency_id) && bit < CIRCLE_LAST) terms->knows |= UINT64_C(1) << bit;
        bit += bit < CIRCLE_LAST;
    }
}

static struct carrier_terms terms_of(const struct engine *engine, const struct name_of_agency *partner) {
    const struct policy_carriers *setting = &engine->policy.carriers;
    const bool listed = setting->mode == CARRIERS_LISTED, suspended = partner_suspended(engine, partner->agency_id);
    const bool wished = listed ? policy_names_has(&setting->names, bytes_of_text(partner->name))
                               : !(partner_standing(engine, partner->agency_id) & STANDING_THIRD_COUNTRY);
    struct carrier_terms terms = {.used = wished && !suspended,
                                  .served = !suspended && config_carries_for(&engine->settings.carry_for, partner->name)};
    if (!listed) circles_note(engine, partner->agency_id, &terms);
    return terms;
}

static void terms_tell(struct engine *engine) {
    for (const struct name_of_agency *name = engine->names; name < engine->names + engine->name_count; name++)
        gossip_terms_set(engine->gossip, name->agency_id, terms_of(engine, name));
    gossip_terms_set(engine->gossip, engine->agency_id, (struct carrier_terms){.used = true, .served = true, .knows = UINT64_MAX});
}

/* A node of level 0 does not know where else to look for key payloads. */
static void keys_tell(struct engine *engine) {
    const struct node_levels *levels = node_levels_of(engine);
    bool keep = false;
    for (const struct level_row *row = levels->rows; !keep && row < levels->rows + levels->count; row++)
        keep = row->met && !(row->features & FEATURE_LEVEL) && !gossip_node_withdrawn(engine->gossip, row->node_id);
    gossip_keys_keep(engine->gossip, keep);
}

/* --- whom it names --- */

struct carrier_rank carrier_rank_of(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct policy_carriers *setting = &engine->policy.carriers;
    const struct groups *groups = groups_of(engine);
    struct carrier_rank rank = {.ground = engine_agency_by_policy(engine, agency_id) ? GROUND_INTRODUCED : GROUND_PARTNER};
    memcpy(rank.agency_id, agency_id, AGENCY_ID_BYTES);
    for (size_t i = 0; setting->mode == CARRIERS_LISTED && i < setting->names.count; i++) {
        if (strcmp(setting->names.names[i], engine_agency_name(engine, agency_id)) != 0) continue;
        rank.ground = GROUND_LISTED;
        rank.order = i;
        return rank;
    }
    for (size_t i = 0; i < groups->count; i++) {
        const struct group_known *known = groups->list[i];
        const struct roster_member *member =
            carriage_community(engine, known) ? roster_member(&known->group->roster, agency_id) : NULL;
        const enum carrier_ground ground = group_admin(known, agency_id) ? GROUND_ADMIN : GROUND_MEMBER;
        if (!member || member->removed_ms || ground > rank.ground || (ground == rank.ground && member->since_ms >= rank.order))
            continue;
        rank.ground = ground;
        rank.order = member->since_ms;
        rank.group = group_name(known);
    }
    return rank;
}

/* All members of a community come to the same order, so that they have carriers in common. */
static bool ranks_before(const struct carrier_rank *one, const struct carrier_rank *other) {
    if (one->silent != other->silent) return other->silent;
    if (one->ground != other->ground) return one->ground < other->ground;
    if (one->order != other->order) return one->order < other->order;
    return memcmp(one->agency_id, other->agency_id, AGENCY_ID_BYTES) < 0;
}

/* A carrier keeps its place until it is silent. Another node must have shown that it runs, and admits this one. */
static bool node_fits(const struct engine *engine, const struct agency_node *node, bool *silent) {
    const struct level *level = gossip_level(engine->gossip, node->id);
    const bool listed = engine->policy.carriers.mode == CARRIERS_LISTED;
    if (node->revoked || node->endpoint_count == 0 || level->number == 0 || !(listed || level->carries)) return false;
    if (!gossip_terms(engine->gossip, node->id).used || gossip_node_waits(engine->gossip, node->id)) return false;
    const struct attempt *attempt = attempts_find(&engine->attempts, node->curve_public);
    const bool named = level_names(gossip_level(engine->gossip, engine->node_id), node->id);
    const bool runs = attempt && attempt->opened_ms != 0 && attempt->failing_ms == 0;
    const bool lost = attempt && attempt->failing_ms != 0 && engine_monotonic_ms(engine) >= attempt->failing_ms + SILENT_MS;
    *silent = !agency_node_valid(node, engine_wall_ms(engine)) || (named ? lost : !runs);
    return named || listed || !*silent;
}

/* The agency's best node. False: none of them can carry. */
static bool agency_fits(const struct engine *engine, const struct agency *agency, struct carrier_rank *out) {
    const struct agency_node *best = NULL;
    bool silent, best_silent = true;
    for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++) {
        if (!node_fits(engine, node, &silent) || (best && (silent || !best_silent))) continue;
        best = node;
        best_silent = silent;
    }
    if (!best) return false;
    *out = carrier_rank_of(engine, agency->id);
    out->silent = best_silent;
    memcpy(out->node_id, best->id, NODE_ID_BYTES);
    return true;
}

/* Returns how many of the carriers of now are still good. */
static size_t carriers_choose(const struct engine *engine, struct level *out) {
    const struct level *now = gossip_level(engine->gossip, engine->node_id);
    struct carrier_rank best[LEVEL_CARRIERS_MAX + 1];
    size_t count = 0, good = 0;
    /* With one partner there is nobody to be carried to. */
    for (size_t i = 1; engine->name_count > 1 && i < gossip_agency_count(engine->gossip); i++) {
        struct carrier_rank rank;
        if (gossip_agency_split(engine->gossip, i) || !agency_fits(engine, gossip_agency(engine->gossip, i), &rank)) continue;
        good += !rank.silent && level_names(now, rank.node_id);
        size_t at = count;
        for (; at > 0 && ranks_before(&rank, &best[at - 1]); at--) best[at] = best[at - 1];
        best[at] = rank;
        count += count < LEVEL_CARRIERS_MAX;
    }
    for (size_t i = 0; i < count; i++) memcpy(out->carriers[out->carrier_count++], best[i].node_id, NODE_ID_BYTES);
    return good;
}

bool carrier_choice_state(struct engine *engine) {
    struct carrier_choice *choice = carrier_choice_of(engine);
    const struct level *now = gossip_level(engine->gossip, engine->node_id);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    struct level level = {.features = gossip_features(engine->gossip)};
    if (!(level.features & FEATURE_LEVEL)) return node_levels_state(engine, &level);
    level.number = LEVEL_HERE;
    level.carries = engine->settings.advertise[0] && !engine->settings.carry_for.listed;
    level.listed = engine->policy.carriers.mode == CARRIERS_LISTED;
    terms_tell(engine);
    const bool displaces = carriers_choose(engine, &level) == LEVEL_CARRIERS_MAX && !level.listed && !level_equal(&level, now);
    if (displaces && choice->displaced_ms != 0 && now_ms < choice->displaced_ms + DISPLACE_MS)
        memcpy(level.carriers, now->carriers, sizeof level.carriers);
    else if (displaces)
        choice->displaced_ms = now_ms;
    return node_levels_state(engine, &level);
}

void carrier_choice_work(struct engine *engine) {
    struct carrier_choice *choice = carrier_choice_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine), levels = node_levels_of(engine)->changes;
    const uint64_t terms = 1 + engine->facts_changes + engine->recipients_changes + follows_changes(engine);
    if (terms != choice->terms_seen) {
        terms_tell(engine);
        choice->terms_seen = terms;
        choice->levels_seen = levels - 1;
    }
    if (now_ms < choice->looked_ms + (levels != choice->levels_seen ? SOON_MS : LOOK_MS)) return;
    const char *why;
    keys_tell(engine);
    choice->looked_ms = now_ms;
    /* The first LEVEL entry follows the node's keys (upkeep.c). */
    if (gossip_level(engine->gossip, engine->node_id)->number == 0 || !publisher_signs(engine, &why)) return;
    if (carrier_choice_state(engine)) choice->levels_seen = levels;
}

enum err carrier_choice_load(struct engine *engine) {
    struct carrier_choice *choice = carrier_choice_of(engine);
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_CARRIERS_NEW), &choice->upgraded_ms, 1, NULL);
    const bool upgraded = node_level_known(engine, engine->node_id) && gossip_level(engine->gossip, engine->node_id)->number == 0 &&
                          (gossip_features(engine->gossip) & FEATURE_LEVEL);
    keys_tell(engine);
    if (err != OK || choice->upgraded_ms != 0 || !upgraded) return OK; /* an unreadable row costs a matter */
    choice->upgraded_ms = engine_wall_ms(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put_numbers(batch, ROW_KEY(ROW_CARRIERS_NEW), &choice->upgraded_ms, 1);
    store_commit(engine->store, batch, 0);
    return OK;
}
