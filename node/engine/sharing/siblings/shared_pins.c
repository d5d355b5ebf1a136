#include "node/engine/sharing/siblings/shared_pins.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/lost_grants.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/store/keys.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/siblings/origins.h"

#include <string.h>

SCHEMA(pin, IS(1), FIXED(agency_id), UINT(generation), BOOL(pinned), STR(name, 0, TRUST_NAME_BYTES_MAX), BIN(card), UINT(records),
       BOOL(due));

static bool newer(const void *one, const void *other) {
    const struct pin *held = one, *said = other;
    if (said->generation != held->generation) return said->generation > held->generation;
    if (said->pinned != held->pinned) return !said->pinned;
    return said->pinned && said->records > held->records;
}

/* Clears the fields of a pin that may differ between nodes: each has its own name and card for the pinned agency. */
static bool plain(void *row) {
    struct pin *pin = row;
    pin->due = false;
    pin->name = pin->card = bytes_of(NULL, 0);
    return true;
}

static bool stays(const void *row) { return row != NULL; }

static bool copied(struct engine *engine, struct store_batch *batch, const void *held, void *row) {
    struct pin *said = row;
    (void)batch;
    if (said->generation - (held ? ((const struct pin *)held)->generation : 0) > COMMON_GENERATION_STEP_MAX) return false;
    said->due = true;
    /* A pin of generation 0 dates from a release in which the agency's nodes did not share their pins, so that operators unpinned a
       partner at each node separately. Accept such a pin from a sibling node only if this node is new, or already has a shared
       record of that partner's pin. Otherwise an upgrade could bring back a partner that was unpinned here. */
    if (held || said->generation > 0 || agreements_of(engine)->awaited) return true;
    if (said->pinned && !engine_agency(engine, said->agency_id))
        engine_notice(engine, "another node of this agency trusts '%.*s', which is not trusted here: `comity trust list` at both",
                      (int)said->name.size, (const char *)said->name.data);
    return false;
}

static const struct dialogue_key keys[] = {DIALOGUE_KEY(pin, agency_id), {0}};
static const struct dialogue_message messages[] = {{0}};

const struct dialogue dialogue_pins = {
    .kind = ROW_PIN,
    .records = pin_rows_of,
    .row = pin_schema,
    .keys = keys,
    .newer = newer,
    .stays = stays,
    .messages = messages,
    .plain = plain,
    .copied = copied,
};

/* --- recording who changed a pin --- */

size_t pin_find(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct pin *out) {
    struct pin like = {0};
    memcpy(like.agency_id, agency_id, AGENCY_ID_BYTES);
    return dialogue_find(engine, &dialogue_pins, &like, out);
}

struct bytes pin_state(bool pinned) {
    return bytes_of_text(pinned ? "pinned" : "");
}

static struct grant_change change_of(const struct pin *pin, bool was_pinned) {
    return (struct grant_change){ACCESS_PIN, bytes_of(pin->agency_id, AGENCY_ID_BYTES), pin->generation, pin_state(was_pinned),
                                 pin_state(pin->pinned)};
}

/* Does this change of a pin alter the partner's rights? Replacing the pinned card with a newer one does so only if the policy sets
   `confirm_nodes`, because the newer card then approves the partner's new nodes. */
static bool changes_rights(const struct engine *engine, const struct pin *pin, bool was_pinned) {
    if (pin->pinned && was_pinned) return engine->policy.confirm_nodes;
    return was_pinned || (pin->pinned && pin->generation > 0);
}

enum err pin_change(struct engine *engine, struct store_batch *batch, size_t index, const struct pin *pin) {
    const struct origin origin = origin_here(engine, ACCESS_PIN);
    struct pin held, stored;
    const bool was_pinned = index != SIZE_MAX && dialogue_at(engine, &dialogue_pins, index, &held) && held.pinned;
    enum err err = dialogue_keep(engine, batch, &dialogue_pins, index, engine->agency_id, pin);
    if (err != OK || pin_find(engine, pin->agency_id, &stored) == SIZE_MAX || !changes_rights(engine, &stored, was_pinned))
        return err;
    const struct grant_change change = change_of(&stored, was_pinned);
    err = origin_note(engine, batch, &change, &origin);
    return err == OK ? origin_say(engine, batch, COMMON_PIN, pin_schema(), &stored, origin.by) : err;
}

enum err pin_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin) {
    struct pin said, held;
    if (!pin_read(&said, value)) return ERR_FORMAT;
    const bool known = pin_find(engine, said.agency_id, &held) != SIZE_MAX, was_pinned = known && held.pinned;
    const struct grant_change change = change_of(&said, was_pinned);
    if (known && !newer(&held, &said)) return origin && origin->maker ? origin_correct(engine, batch, &change, origin) : OK;
    if (changes_rights(engine, &said, was_pinned) && lost_grant_refuse(engine, batch, COMMON_PIN, value, &change, origin))
        return OK;
    enum err err = dialogue_copy_take(engine, batch, &dialogue_pins, value);
    if (err != OK || pin_find(engine, said.agency_id, &held) == SIZE_MAX || newer(&held, &said)) return err;
    return changes_rights(engine, &said, was_pinned) ? origin_note(engine, batch, &change, origin) : OK;
}
