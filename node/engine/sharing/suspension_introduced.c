/* An honest node's policy may have pinned a partner on the word of an introducer, or by a rule, that a thief planted. After the
   thief's own grants are suspended, each such partner is judged again. gossip/AGENCY.md 4 */
#include "node/base/fields.h"
#include "node/engine/policy/suspended.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/sharing/shared_pins.h"
#include "node/engine/sharing/suspensions.h"

#include <string.h>

/* Did the node that pinned this partner do so after its review? Both the time in the shared entry and the time of arrival must say
   so, because the thief can choose the first, and the second may be much later than the pin. */
static bool pinned_after_review(const struct engine *engine, const uint8_t *stolen_id, struct bytes key) {
    struct origin_row row;
    struct access_line limit;
    if (origin_next(engine, 0, ACCESS_PIN, key, &row) == SIZE_MAX || !access_said(engine, ACCESS_LIMIT, key, &limit)) return false;
    const uint64_t reviewed_ms = suspensions_reviewed_ms(engine, stolen_id, row.origin.node_id);
    return row.at_ms > reviewed_ms && limit.changed_ms > reviewed_ms;
}

/* Was an origin recorded for the existing pin? That happens when a person confirms it, or when it is attributed to a thief. */
static bool judged(const struct engine *engine, struct bytes key) {
    struct origin_row row;
    for (size_t i = 0; (i = origin_next(engine, i, ACCESS_PIN, key, &row)) != SIZE_MAX; i++)
        if (row.change.before.size > 0) return true;
    return false;
}

bool introduced_unchecked(const struct engine *engine, const uint8_t *stolen_id, const struct name_of_agency *partner) {
    const struct bytes key = bytes_of(partner->agency_id, AGENCY_ID_BYTES);
    return partner->by_policy && !partner_suspended(engine, partner->agency_id) && !judged(engine, key) &&
           !pinned_after_review(engine, stolen_id, key);
}

/* Has the pin lost its basis? Nodes may run different policies, so a rule that is not met counts only at the node that made the
   pin, or if an introducer is suspended or removed. */
static bool unfounded(const struct engine *engine, struct bytes key) {
    const struct policy_introductions *rule = &engine->policy.introductions;
    struct access_line limit;
    struct origin_row row;
    uint8_t id[AGENCY_ID_BYTES];
    unsigned listed = 0, lost = 0;
    if (!access_said(engine, ACCESS_LIMIT, key, &limit)) return false;
    for (struct bytes rest = limit.text; rest.size > 0;) {
        struct bytes name = fields_split(&rest, ',');
        if (name.size > 0 && name.data[0] == ' ') name = bytes_of(name.data + 1, name.size - 1);
        if (!engine_agency_of_name(engine, name, id) || partner_suspended(engine, id))
            lost++;
        else
            listed += policy_names_has(&rule->by, name);
    }
    if (rule->accept > 0 && listed >= rule->accept) return false;
    return lost > 0 || (origin_next(engine, 0, ACCESS_PIN, key, &row) != SIZE_MAX &&
                        memcmp(row.origin.node_id, engine->node_id, NODE_ID_BYTES) == 0);
}

bool introduced_attribute(struct engine *engine, const uint8_t *stolen_id) {
    struct origin origin = {.by = "the policy, whose rule or introducer no longer counts"};
    bool some = false;
    memcpy(origin.node_id, stolen_id, NODE_ID_BYTES);
    for (size_t i = 0; i < engine->name_count; i++) {
        const struct name_of_agency *partner = &engine->names[i];
        const struct bytes key = bytes_of(partner->agency_id, AGENCY_ID_BYTES);
        struct pin pin;
        if (!introduced_unchecked(engine, stolen_id, partner) || !unfounded(engine, key)) continue;
        if (pin_find(engine, partner->agency_id, &pin) == SIZE_MAX || !pin.pinned) continue;
        const struct grant_change change = {ACCESS_PIN, key, pin.generation, pin_state(true), pin_state(true)};
        struct store_batch *batch = store_batch_new(engine->store);
        const enum err err = batch ? origin_note(engine, batch, &change, &origin) : ERR_MEMORY;
        if (batch) store_commit(engine->store, batch, 0);
        if (err != OK) engine_notice(engine, "the partner %s is NOT suspended (%s): check it", partner->name, err_text(err));
        some |= err == OK;
    }
    return some;
}
