/* inherited: makes a lost node's recalls again from its log. Say A1 recalls a report on Tuesday and is lost on Friday, and A2 is
   restored from Monday's backup. Without a sibling, nobody can tell A2 of that recall, and the same file would publish the
   report again. So A2 reads A1's log as a partner does, and makes the agency's facts from it, as far as it tells (recalled.h). */
#ifndef NODE_INHERITED_H
#define NODE_INHERITED_H

#include "gossip/records/list_id.h"
#include "node/engine/holdings/recall/receipts/recalled.h"

struct end;

/* Is this another node of the agency, whose facts may never come? */
bool inherited_from(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Is this node no sibling any more: revoked, or the one that this node replaces? */
bool inherited_gone(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Records an end of an own object that is concluded from the lost node's log. If another node may have the true one, it holds here
   alone. Otherwise it is all that the agency knows, and the nodes that are added later get it too. */
void inherited_end(struct engine *engine, struct store_batch *batch, const uint8_t lost[static NODE_ID_BYTES], struct bytes id,
                   const struct end *end);
/* Keeps a value that a person has recalled from a lost node's block out of the next edition, and out of the other lists if its own
   is known. */
void inherited_bar(struct engine *engine, struct store_batch *batch, const uint8_t lost[static NODE_ID_BYTES], struct list_id list,
                   struct bytes id);
/* Call for each notice of a recall: it names the objects. */
void inherited_notice(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                      const struct recall_notice *notice);
/* Takes over the wait for the receipts of the revoked nodes' recalls, as soon as all partners can repeat theirs. Call when the
   nodes of any agency have changed. If a block's readers were lost too, every node counts as one. */
enum err inherited_recalls(struct engine *engine, struct store_batch *batch);

#endif
