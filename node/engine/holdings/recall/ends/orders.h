/* orders: the end of an object, for siblings that the agency's memory does not reach: basic ones, and those
   without a link to this node. An order names one object and goes to all nodes in the log
   (node/engine/sharing/siblings/common_records.h). Each node recalls its own copies and reports that. Meta key
   "secret/order/NUMBER". */
#ifndef NODE_ORDERS_H
#define NODE_ORDERS_H

#include "node/engine/holdings/objects/standing.h"
#include "node/store/store.h"

struct engine;

/* Tells this agency's other nodes to recall the object's versions up to `modified_ms`. Does nothing if such an order exists or
   all of them get the end over their link. Unless the end bars the object, an order is given only for a version that a sibling has
   published. Views end. */
void orders_give(struct engine *engine, struct store_batch *batch, struct bytes object_id, uint64_t modified_ms, enum end_kind kind,
                 struct bytes reason);

bool orders_wanted(const struct engine *engine); /* does this agency have another node to send recall orders to? */
enum err orders_load(struct engine *engine);

typedef void order_visit(void *context, struct bytes value, struct bytes essence);
void orders_each(const struct engine *engine, order_visit *visit, void *context);
enum err order_take(struct engine *engine, struct store_batch *batch, struct bytes value);

/* Carries out the pending recall orders from this agency's other nodes. False: some are still in progress. */
bool orders_pump(struct engine *engine);
/* Visits every node of this agency that has not yet carried out the order to recall this object. False: there is no such order. */
typedef void order_missing(void *context, const uint8_t *node_id);
bool orders_missing(const struct engine *engine, struct bytes object_id, order_missing *visit, void *context);

#endif
