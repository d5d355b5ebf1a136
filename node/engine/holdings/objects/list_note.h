/* list_note: a block says itself to which list it belongs, in a form that only this agency's nodes can read. Say A1 publishes an
   edition on Tuesday and is lost, and A2 is restored from Monday's backup. Tuesday's blocks come back from the partners, but the
   facts about them (memory/list_facts.h) do not. Without the note, no edition could replace or end their objects.
   A partner learns from the note only that the block is of some list. PROTOCOL.md 5.2 */
#ifndef NODE_LIST_NOTE_H
#define NODE_LIST_NOTE_H

#include "crypto/block.h"
#include "gossip/records/list_id.h"
#include "node/base/hashtable.h"
#include "node/engine/base/runtime/state.h"

struct engine;
struct page_head;
struct store_batch;

/* The note for frames of this list's blocks; empty if there is no list. */
struct block_note list_note_of(struct engine *engine, struct list_id list);
/* Call for each block that has come from another node, with the batch that stores it. Records the list that its note names. */
void list_note_take(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct block *block);
/* Is this page's block one of a list that comes in editions? Then its objects end when they leave the list. Reads no disk. */
bool list_note_in_edition(const struct engine *engine, const struct page_head *head);

/* The partners' blocks that had a note (ROW_PARTNER_LIST), as a set of marks. */
MODULE_STATE_AS(partner_lists, hashtable);
enum err partner_lists_load(struct engine *engine);
void partner_lists_free(struct engine *engine);

#endif
