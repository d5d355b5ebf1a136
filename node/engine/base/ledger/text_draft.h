/* text_draft: the keys of one stretch while its index is made (text_index.h). Texts repeat their words, so each seed
   (node/formats/text/text_keys.h) is kept once, with a bit for each slice that has it, and its keys are made only then. */
#ifndef NODE_TEXT_DRAFT_H
#define NODE_TEXT_DRAFT_H

#include "node/engine/base/ledger/text_index.h"

#define TEXT_DRAFT_SLICE_KEYS_MAX 65536         /* new keys of one slice */
#define TEXT_DRAFT_KEYS_MAX       (1024 * 1024) /* bounds a draft to 48 MiB */

struct text_draft;

struct text_draft *text_draft_new(struct store *store); /* null without memory */
void text_draft_free(struct text_draft *draft);

/* What follows belongs to this slice. */
void text_draft_slice(struct text_draft *draft, unsigned slice);
/* A text_key_visit for seeds, whose context is the draft. A seed beyond the limits, or without memory, makes its slice unkeyed. */
void text_draft_seed(void *context, struct bytes seed);
/* Was this piece of text (text_keys_piece) met in this slice? May say no wrongly. Most pieces repeat: keys, times, markings. */
bool text_draft_repeats(struct text_draft *draft, struct bytes piece, bool record);
/* Has the present slice too many keys, so that further ones are in vain? */
bool text_draft_crowded(const struct text_draft *draft);
/* Adds the keys of the text's grams (node/formats/values/item_keys.h). */
void text_draft_grams(struct text_draft *draft, struct bytes text);
/* A bit for each slice that lacks keys, and for each that has this key. */
uint64_t text_draft_unkeyed(struct text_draft *draft);
uint64_t text_draft_places(struct text_draft *draft, struct bytes key);
/* Appends the rows to their shelves. */
void text_draft_shelve(struct text_draft *draft, struct buf shelves[static TEXT_INDEX_SHELVES]);

#endif
