/* shared_pins: the agencies that this agency trusts, exchanged between its nodes as rows of a dialogue. Every agency that was ever
   pinned has a row, with a generation that rises when it is pinned again. The higher generation wins; on a tie, a removal wins. So
   a removal holds until someone pins that agency again at any node. */
#ifndef NODE_SHARED_PINS_H
#define NODE_SHARED_PINS_H

#include "node/engine/sharing/exchange/dialogue.h"
#include "node/identity/trust_files.h"

/* size limit of a pinned agency's card that is sent to sibling nodes. A longer card does not fit into one message, so the siblings
   are told only when that pin is removed */
#define PIN_CARD_BYTES (48 * 1024)

/* Whether an agency is pinned, as shared between this agency's nodes. `name` and `card` point into the stored row. */
struct pin {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t generation; /* rises each time the agency is pinned again; 0: it was pinned before nodes shared their pins */
    bool pinned;
    struct bytes name, card;
    uint32_t records; /* number of records in the card's chain */
    bool due;         /* this change of the pin came from a sibling node, and is not yet applied to DIR/trust */
};
SCHEMA_FOR(pin);

struct origin;

/* Finds the shared pin of the agency `agency_id` and returns its index; SIZE_MAX: that agency was never pinned. */
size_t pin_find(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct pin *out);
/* Encodes whether an agency is pinned as the `before` or `after` of a struct grant_change (origins.h). */
struct bytes pin_state(bool pinned);
/* Stores a pin that this node changed in the row at `index` (SIZE_MAX: a new row), and records who made the change. */
enum err pin_change(struct engine *engine, struct store_batch *batch, size_t index, const struct pin *pin);
/* Merges a pin from a sibling node into the local ones, and records who made the change (`origin` may be null). */
enum err pin_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin);

/* --- node/engine/sharing/trust/trust_pins.c --- */
/* Keeps the pinned agencies the same at all nodes of this agency: records the changes that operators made to the cards in
   DIR/trust, and applies to that folder the changes that came from sibling nodes. */
void pins_look(struct engine *engine);
/* Call after DIR/trust was read again, for the agency with this name or (null) for all agencies. Updates everything that depends on
   the pins: loads the logs of pinned agencies, retries waiting messages and objects, and makes open publications start again. */
void trust_changed(struct engine *engine, const char *name);

#endif
