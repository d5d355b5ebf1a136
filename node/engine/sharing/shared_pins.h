/* shared_pins: the agencies that this agency trusts, exchanged between its nodes as rows of a topic. Every agency that was ever
   pinned has a row, with a generation that rises when it is pinned again. The higher generation wins; on a tie, a removal wins. So
   a removal holds until someone pins that agency again at any node. */
#ifndef NODE_SHARED_PINS_H
#define NODE_SHARED_PINS_H

#include "node/engine/sharing/topic.h"
#include "node/identity/trust_files.h"

/* a longer card does not fit into one message, so only the removal of its pin is sent to the other nodes */
#define PIN_CARD_BYTES (48 * 1024)

/* Whether an agency is pinned, as shared between this agency's nodes. `name` and `card` point into the stored row. */
struct pin {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t generation; /* rises each time the agency is pinned again; 0: it was pinned before nodes shared their pins */
    bool pinned;
    struct bytes name, card;
    uint32_t records; /* number of records in the card's chain */
    bool due;         /* came from another node and is not yet applied to DIR/trust */
};
SCHEMA_FOR(pin);

struct origin;

/* The row of this agency; SIZE_MAX: it was never pinned. */
size_t pin_find(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct pin *out);
/* Encodes whether an agency is pinned as the `before` or `after` of a struct grant_change (origins.h). */
struct bytes pin_state(bool pinned);
/* Stores a change that this node made to the row at `index` (SIZE_MAX: a new row), and records its origin. */
enum err pin_change(struct engine *engine, struct store_batch *batch, size_t index, const struct pin *pin) MUST_USE;
/* Merges another node's row, and records its origin (null: none). */
enum err pin_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin) MUST_USE;

/* --- node/engine/trust/trust_pins.c --- */
/* Records operators' changes to DIR/trust, and applies other nodes' changes to it. */
void pins_look(struct engine *engine);
/* DIR/trust was read again, for this name or (null) completely: resolves again everything that depends on it. */
void trust_changed(struct engine *engine, const char *name);

#endif
