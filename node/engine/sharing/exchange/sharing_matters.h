/* sharing_matters: open matters for the actions that partners wait for (node/control/matter.h). */
#ifndef NODE_SHARING_MATTERS_H
#define NODE_SHARING_MATTERS_H

#include "crypto/units.h"
#include "node/control/matter.h"
#include "node/engine/base/runtime/module.h"

struct engine;
struct item;
struct page_head;
struct store_batch;

enum err alerts_load(struct engine *engine); /* loads the stored records of alerts; call once the store is open */
/* Called for an item of a page that this batch stores: records the item if it is an alert. */
void alert_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void alert_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* Reports an open matter for each stored alert from a partner that nobody here has seen. */
void alert_matters(struct engine *engine, const struct matter_visitor *visitor);

/* Reports open matters for requests for information, and for requests for permission to pass an object on. */
void exchange_matters(struct engine *engine, const struct matter_visitor *visitor);
/* Reports open matters for agreements that this agency has not signed. */
void agreement_matters(struct engine *engine, const struct matter_visitor *visitor);
/* Reports open matters for ended agreements that now block access to the objects that they covered. */
void ended_agreements_matters(struct engine *engine, const struct matter_visitor *visitor);
/* Reports open matters of groups, such as changes that wait for this agency's signature as an admin. */
void group_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
