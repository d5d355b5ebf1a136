/* ranks: a version counts from the block in which its author first published it, however it came here: as a copy, in a replacement
   or in a share. A copy states that block (gossip/records/rank.h), and so does a share or replacement of a copy. Any other
   replacement is followed back in the log. Release 0.3.0 and earlier state nothing, so their copies count as new. */
#ifndef NODE_RANKS_H
#define NODE_RANKS_H

#include "gossip/statements/share.h"
#include "node/store/store.h"

struct engine;

/* What the page says of its item's rank. `share`: the item is this share; null: it came from its author. */
struct rank ranks_stated(const struct page_head *head, const struct share_facts *share);
/* The rank of an item for which none is stated; none if its block's entry cannot be read. `index` follows the item to its first
   block, and may be null. */
struct rank ranks_unstated(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t *index);
/* The rank of the items of a page that came from their author. Reads no page. */
struct rank ranks_of_page(struct engine *engine, const struct page_head *head);
/* The rank for an old version that is published late: the rank of the current version. A recall of the current version then covers
   the old one too. Returns no rank if the old version has a stricter label than before, or if a known end would cover it with that
   rank. Reads pages. */
struct rank ranks_of_older(struct engine *engine, const struct item *item);
/* The rank to state with a statement: that of a copy which it passes on. Reads pages. */
struct rank ranks_of_statement(struct engine *engine, const struct item *statement);

#endif
