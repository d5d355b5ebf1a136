/* versions: finds the latest and the first version of an object. Once all stored items are scanned, most ids are known to occur
   only once and need no index look-up. */
#ifndef NODE_VERSIONS_H
#define NODE_VERSIONS_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/module.h"

struct engine;
struct object_view;
struct scope;

enum err versions_init(struct engine *engine);
void versions_free(struct engine *engine);
/* at start-up: if the store is large, begins at once the background scan that finds which object ids occur only once */
void versions_start(struct engine *engine);
/* starts the background scan that finds which object ids occur only once; call when many look-ups of versions are expected */
void versions_begin(struct engine *engine);
void versions_go_on(struct engine *engine);
bool versions_busy(const struct engine *engine);
/* Is it known that the index has at most one item with this item's id? */
bool versions_single(struct engine *engine, const struct item *item);
bool versions_single_id(struct engine *engine, struct bytes id);
/* True if it is certain that no stored item has this id; false if one may have it. */
bool versions_none(const struct engine *engine, struct bytes id);
/* Prefetches the memory that versions_single or versions_none will read for this id. */
void versions_ahead(const struct engine *engine, struct bytes id);
void versions_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
/* Tells whether an item is the first, the last or an intermediate stored version of its object, as CONTROL_VERSION_ bits, possibly
   with the flag PAGE_RECORD_COPIED. `item` must point into the caller's memory, not into a page, because other pages are read. A
   version that the reader may not see (outside `labels` or the groups in `scope`) is considered only if it replaces this item. */
unsigned versions_of(struct engine *engine, uint64_t cursor, const struct item *item, unsigned labels, const struct scope *scope);

/* Is another version of this object its current one (stored.h)? Other pages may be read. */
bool versions_superseded(struct engine *engine, const struct object_view *view);
/* The item's label, or that of its object's current version if that is stricter. Views stay. */
enum tlp versions_label(struct engine *engine, const struct item *item, const uint8_t author[static AGENCY_ID_BYTES]);
#endif
