/* A thief who controls a node of this agency can add an introducer or a policy rule, because of which the agency's honest nodes
   then pin a partner automatically. So after the thief's own grants are suspended, this file checks again whether each such partner
   would still be pinned. gossip/AGENCY.md 4 */
#include "node/base/fields.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/siblings/suspensions.h"

#include <string.h>

/* Was this partner pinned only after the node that pinned it had reviewed what a stolen sibling node granted? The review must
   precede both the time that the pin states and the time at which the pin arrived here: the thief can choose the stated time, and
   the pin may arrive long after it was made. */
static bool pinned_after_review(const struct engine *engine, const uint8_t *stolen_id, struct bytes key) {
    struct origin_row row;
    struct access_line limit;
    if (origin_next(engine, 0, ACCESS_PIN, key, &row) == SIZE_MAX || !access_said(engine, ACCESS_LIMIT, key, &limit)) return false;
    const uint64_t reviewed_ms = suspensions_reviewed_ms(engine, stolen_id, row.origin.node_id);
    return row.at_ms > reviewed_ms && limit.changed_ms > reviewed_ms;
}

/* For a partner that the policy pinned automatically: has a person since confirmed the pin, or has the pin been attributed to a
   stolen node? Both are recorded as a change to a pin that already existed, so this looks for such a record. */
static bool judged(const struct engine *engine, struct bytes key) {
    struct origin_row row;
    for (size_t i = 0; (i = origin_next(engine, i, ACCESS_PIN, key, &row)) != SIZE_MAX; i++)
        if (row.change.before.size > 0) return true;
    return false;
}

bool introduced_unchecked(const struct engine *engine, const uint8_t *stolen_id, const struct name_of_agency *partner) {
    const struct bytes key = bytes_of(partner->agency_id, AGENCY_ID_BYTES);
    return partner->by_policy && !partner->by_roster && !partner_pinned_by_thief(engine, partner->agency_id) &&
           !judged(engine, key) && !pinned_after_review(engine, stolen_id, key);
}

/* Would the current policy refuse to pin this partner, which was pinned automatically on an introduction? Nodes may run different
   policies. So if the partner has too few introducers that this node's policy accepts, the result is true only if this node made
   the pin, or if an introducer was suspended or removed. */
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
        const enum err err = origin_note(engine, batch, &change, &origin);
        store_commit(engine->store, batch, 0);
        if (err != OK) engine_notice(engine, "the partner %s is NOT suspended (%s): check it", partner->name, err_text(err));
        some |= err == OK;
    }
    return some;
}
