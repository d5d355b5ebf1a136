#include "node/apps/hits/engine/hit_link.h"

#include "crypto/units.h"
#include "gossip/core/carriers.h"
#include "gossip/core/keep.h"
#include "gossip/statements/offer.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/runtime.h"

#include <sodium.h>
#include <stdlib.h>
#include <sys/param.h>

/* most messages from one agency that may wait: enough for the answers from all its lists to the largest `comity hit ask` */
#define LETTERS_OF_ONE_MAX 1024
#define LETTERS_MAX        8192

/* --- who may --- */

static const struct policy_agency *declared(const struct engine *engine, const uint8_t *agency_id) {
    return policy_settings_agency(&engine->policy, engine_agency_name(engine, agency_id));
}

/* What the agreements in force with one agency allow. */
struct agreed {
    uint32_t kinds;
    bool signed_for;                                  /* one of them was signed with budgets */
    uint32_t signed_kinds, budgets[POLICY_HIT_KINDS]; /* of those alone */
};

static struct agreed agreed_with(const struct engine *engine, const uint8_t *agency_id, uint32_t uses) {
    struct agreed agreed = {0};
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        if (agreement_party(&known->agreement, agency_id) < 0) continue;
        if (agreement_phase(&known->state, &known->agreement, engine_wall_ms(engine)) != AGREEMENT_IN_FORCE) continue;
        const struct hit_terms terms = hit_terms_of(&known->agreement);
        const uint32_t kinds = terms.uses & uses ? terms.kinds : 0;
        agreed.kinds |= kinds;
        if (known->budget_count == 0 || bond_suspended(engine, known->id)) continue;
        agreed.signed_for = true;
        agreed.signed_kinds |= kinds;
        for (size_t kind = 0; kind < POLICY_HIT_KINDS; kind++)
            agreed.budgets[kind] = MAX(agreed.budgets[kind], known->budgets[kind]);
    }
    return agreed;
}

static struct policy_hits policy_of(const struct engine *engine, const uint8_t *agency_id) {
    const struct policy_agency *agency = declared(engine, agency_id);
    return agency ? agency->hits : (struct policy_hits){0};
}

uint32_t hit_kinds_agreed(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint32_t uses,
                          enum hit_outcome *why) {
    const bool pinned = engine_agency(engine, agency_id) && memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0;
    const struct policy_hits policy = pinned ? policy_of(engine, agency_id) : (struct policy_hits){0};
    const struct agreed agreed = agreed_with(engine, agency_id, uses);
    enum hit_outcome reason = HIT_NO_AGREEMENT;
    /* A roster's pin is bound by the group's label, which the policy applies to each record. */
    if (!pinned || partner_suspended(engine, agency_id) ||
        (engine_agency_by_policy(engine, agency_id) && !follows_tie(engine, agency_id).by_roster))
        reason = HIT_NOT_TRUSTED;
    else if (policy.said ? !policy.allowed : !agreed.signed_for)
        reason = HIT_NO_POLICY;
    if (why) *why = reason;
    return reason != HIT_NO_AGREEMENT ? 0 : policy.allowed ? agreed.kinds : agreed.signed_kinds;
}

/* A number in the policy file wins over a signature's, and that over the default. */
uint32_t hit_budget(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], enum comparison_kind kind) {
    if ((hit_kinds_agreed(engine, agency_id, HIT_ANY_USE, NULL) >> kind & 1) == 0) return 0;
    const struct policy_hits policy = policy_of(engine, agency_id);
    const struct agreed agreed = agreed_with(engine, agency_id, HIT_ANY_USE);
    return (agreed.signed_kinds >> kind & 1) && !hit_budget_fixed(&policy, kind) ? agreed.budgets[kind] : policy.budgets[kind];
}

/* First those that the policy file names, then those that only a signature allows. */
bool hit_partner_next(const struct engine *engine, size_t *at, uint8_t agency_id[static AGENCY_ID_BYTES]) {
    while (*at < engine->policy.agency_count) {
        const struct policy_agency *agency = &engine->policy.agencies[(*at)++];
        if (agency->hits.allowed && engine_agency_of_name(engine, bytes_of_text(agency->name), agency_id) &&
            memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0)
            return true;
    }
    while (agreements_of(engine)->count > 0 && ++*at - engine->policy.agency_count < gossip_agency_count(engine->gossip)) {
        memcpy(agency_id, gossip_agency(engine->gossip, *at - engine->policy.agency_count)->id, AGENCY_ID_BYTES);
        if (agreed_with(engine, agency_id, HIT_ANY_USE).signed_for && !policy_of(engine, agency_id).said) return true;
    }
    return false;
}

/* --- sending --- */

struct hit_address hit_address_of(const uint8_t agency_id[static AGENCY_ID_BYTES], const uint8_t *node_id) {
    struct hit_address address = {0};
    memcpy(address.agency_id, agency_id, AGENCY_ID_BYTES);
    if (node_id) memcpy(address.node_id, node_id, NODE_ID_BYTES);
    return address;
}

bool hit_address_equal(const struct hit_address *one, const struct hit_address *other) {
    return memcmp(one, other, sizeof *one) == 0;
}

static unsigned strength_needed(const struct engine *engine, const uint8_t *agency_id) {
    const struct policy_agency *agency = declared(engine, agency_id);
    const bool ml_kem = (agency && agency->ml_kem) || engine->policy.labels[TLP_AMBER_STRICT].ml_kem;
    return (ml_kem ? STRENGTH_ML_KEM : 0) | (sealing_needs_key(engine, agency_id) ? STRENGTH_PRESHARED : 0);
}

static bool understands(const struct engine *engine, const struct agency_node *node) {
    return !node->revoked && !node_is_basic(engine, node->id);
}

enum hit_outcome hit_reach(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    enum hit_outcome reach = HIT_OLDER_RELEASE;
    for (size_t i = 0; agency && i < agency->node_count; i++) {
        struct gossip_log_view log;
        if (!understands(engine, &agency->nodes[i])) continue;
        if (gossip_log_find(engine->gossip, agency->nodes[i].id, &log) && log.linked) return HIT_ANSWERED;
        if (reach != HIT_OFFLINE) reach = say_unlinkable(engine, agency->nodes[i].id) ? HIT_UNLINKABLE : HIT_OFFLINE;
    }
    return reach;
}

bool hit_called(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    for (size_t i = 0; agency && i < agency->node_count; i++) {
        const struct gossip_route route = gossip_route(engine->gossip, agency->nodes[i].id);
        if (route.pending || route.worked) return true;
    }
    return false;
}

void hit_links_keep(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t span_ms) {
    const struct agency *agency = engine_agency(engine, agency_id);
    for (size_t i = 0; agency && i < agency->node_count; i++)
        if (!agency->nodes[i].revoked) gossip_keep(engine->gossip, agency->nodes[i].id, span_ms);
}

enum err hit_send(struct engine *engine, struct store_batch *batch, const struct hit_address *to, const char *type,
                  const struct schema *schema, const void *record) {
    const struct agency *agency = engine_agency(engine, to->agency_id);
    const bool to_all = sodium_is_zero(to->node_id, NODE_ID_BYTES);
    const uint64_t valid_ms = schema == hit_news_schema() ? WEEK_MS : schema == offer_news_schema() ? HOUR_MS : HIT_PATIENCE_MS;
    struct statement statement = {.type = type,
                                  .schema = schema,
                                  .record = record,
                                  .agencies = to->agency_id,
                                  .agency_count = 1,
                                  .tlp = TLP_AMBER_STRICT,
                                  .carriage = CARRIAGE_DIRECT,
                                  .valid_until_ms = engine_wall_ms(engine) + valid_ms,
                                  .over_link = true,
                                  .only_link = true,
                                  .needs = strength_needed(engine, to->agency_id)};
    enum err err = ERR_VERSION;
    for (size_t i = 0; agency && i < agency->node_count && (err == OK || err == ERR_VERSION); i++) {
        statement.node_id = agency->nodes[i].id;
        if (!to_all && memcmp(statement.node_id, to->node_id, NODE_ID_BYTES) != 0) continue;
        if (understands(engine, &agency->nodes[i])) err = statement_publish(engine, batch, &statement);
    }
    return err;
}

/* --- receiving --- */

bool hit_from_partner(const struct engine *engine, const struct statement_seen *seen) {
    return seen->seq == 0 && memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0;
}

void hit_inbox_add(struct hit_inbox *inbox, const struct engine *engine, const struct statement_seen *seen) {
    size_t of_one = 0;
    for (size_t i = 0; i < inbox->count; i++)
        of_one += memcmp(inbox->letters[i].from.agency_id, seen->agency_id, AGENCY_ID_BYTES) == 0;
    if (of_one == LETTERS_OF_ONE_MAX || inbox->count == LETTERS_MAX) return;
    struct hit_letter *grown = array_room(inbox->letters, inbox->count, &inbox->capacity, sizeof *grown);
    if (!grown) return;
    inbox->letters = grown;
    struct hit_letter *letter = &grown[inbox->count++];
    *letter = (struct hit_letter){hit_address_of(seen->agency_id, seen->node_id), engine_monotonic_ms(engine), {0}, 0, 0};
    buf_put(&letter->text, seen->item->text);
}

void hit_inbox_drop(struct hit_inbox *inbox, size_t index) {
    buf_free(&inbox->letters[index].text);
    memmove(&inbox->letters[index], &inbox->letters[index + 1], (--inbox->count - index) * sizeof *inbox->letters);
}

void hit_inbox_free(struct hit_inbox *inbox) {
    while (inbox->count > 0) hit_inbox_drop(inbox, inbox->count - 1);
    free(inbox->letters);
    *inbox = (struct hit_inbox){0};
}
