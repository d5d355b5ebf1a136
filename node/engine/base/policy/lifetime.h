/* lifetime: how long an object may be stored, according to its author and, for other agencies' objects, to the policy file. */
#ifndef NODE_LIFETIME_H
#define NODE_LIFETIME_H

#include "gossip/records/item.h"
#include "node/store/store.h"

struct engine;

/* When an object ends for everybody: valid_until or retain_until, whichever comes first; 0: never. */
uint64_t lifetime_end_ms(const struct item *item);
bool lifetime_over(const struct item *item, uint64_t now_ms);
/* Returns when an object expires at this node: at its own end (lifetime_end_ms) or, for another agency's object, when the policy
   file's retention period since its arrival is over, if that is earlier. */
uint64_t lifetime_end_here_ms(const struct engine *engine, const struct page_head *head, const struct item *item);
bool lifetime_over_here(const struct engine *engine, const struct page_head *head, const struct item *item, uint64_t now_ms);
/* When an object that arrived at `arrived_ms` expires under the policy file's retention limit for its label; 0: no limit. */
uint64_t lifetime_label_end_ms(const struct engine *engine, uint64_t arrived_ms, const struct item *item);

#endif
