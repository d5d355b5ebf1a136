#include "node/engine/sharing/shared_pins.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/policy/agreements.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/sharing/exchange.h"
#include "node/store/keys.h"

SCHEMA(pin, IS(1), FIXED(agency_id), UINT(generation), BOOL(pinned), STR(name, 0, TRUST_NAME_BYTES_MAX), BIN(card), UINT(records),
       BOOL(due));

static bool newer(const void *one, const void *other) {
    const struct pin *held = one, *said = other;
    if (said->generation != held->generation) return said->generation > held->generation;
    if (said->pinned != held->pinned) return !said->pinned;
    return said->pinned && said->records > held->records;
}

/* Each node has its own name and card for the agency. */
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
    said->due = true;
    /* Before pins were shared, operators removed them at each node separately. An upgrade must not restore a removed pin. */
    if (held || said->generation > 0 || agreements_of(engine)->awaited) return true;
    if (said->pinned && !engine_agency(engine, said->agency_id))
        engine_notice(engine,
                      "another node of this agency has pinned '%.*s', which is not pinned here: `comity trust list` at both",
                      (int)said->name.size, (const char *)said->name.data);
    return false;
}

static const struct topic_key keys[] = {TOPIC_KEY(pin, agency_id), {0}};
static const struct topic_message messages[] = {{0}};

const struct topic topic_pins = {
    .prefix = META_PIN,
    .records = pin_rows_of,
    .row = pin_schema,
    .keys = keys,
    .newer = newer,
    .stays = stays,
    .messages = messages,
    .plain = plain,
    .copied = copied,
};
