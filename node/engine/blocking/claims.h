/* claims: what each stored indicator says about its values, read from its JSON once and kept without the text.

   The claims of each span of cursors are one summary in the store (store_summary): sealed, erased whenever a page of the span
   changes, and made again from the pages when it is missing. A summary depends on the pages alone. The policy, the lists and the
   clock are applied when it is read, so their changes cost no writing. */
#ifndef NODE_CLAIMS_H
#define NODE_CLAIMS_H

#include "gossip/codec/schema.h"
#include "node/engine/objects/object.h"

#define CLAIMS_VERSION  1    /* summaries of another version are made again: raise it when claim_read changes its answers */
#define CLAIM_OVERRULES 0x80 /* flag in claim.says: the value is called benign or revoked, which may cancel other reports */

struct claim {
    enum verdict_reason text;           /* of the object as a whole (verdict_of_text) */
    uint64_t from_ms, until_ms;         /* the period in which it is in force; until_ms 0: no end */
    uint8_t says[ITEM_OBSERVABLES_MAX]; /* for each of the item's values: an enum verdict_reason, and CLAIM_OVERRULES */
};

static inline bool claim_possible(const struct item *item) { return bytes_equal_text(item->type, "indicator"); }
static inline enum verdict_reason claim_says(const struct claim *claim, size_t index) {
    return (enum verdict_reason)(claim->says[index] & ~CLAIM_OVERRULES);
}
/* May the claim on this value cancel other reports? Of revocations, only this agency's own may. */
static inline bool claim_overrules(const struct claim *claim, size_t index, bool own) {
    return (claim->says[index] & CLAIM_OVERRULES) && (own || claim_says(claim, index) == VERDICT_BENIGN);
}
/* Reads the claim of any object; only an indicator's text is parsed. */
void claim_read(struct claim *out, const struct item *item);

/* One indicator in a summary. */
struct claim_row {
    uint64_t cursor;
    struct bytes page; /* a struct claim_page; empty: the same as in the row before */
    enum tlp tlp;
    bool passed_on; /* another agency re-shared it, so its page has to be read to check the proof */
    uint64_t modified_ms, valid_until_ms, from_ms, until_ms;
    struct bytes id, marks;
    struct bytes values; /* for each: kind 1, claim.says 1, length 2, the value */
};
SCHEMA_FOR(claim_row);
/* The members of a struct page_head that the policy and the quarantine read. */
SCHEMA_AS(claim_page, page_head);

/* A pass over the indicators of one span. Zero-initialise it; release it with claims_free. */
struct claims {
    uint64_t after, last; /* the pass covers the cursors after `after`, up to `last` */
    /* The current indicator. It has no text, and points into this struct, so reading pages does not invalidate it. Of a
       re-shared one only the cursor, id and values are valid before claims_stands. */
    struct object_view view;
    struct claim claim;
    bool passed_on;
    struct pack_reader reader;
    struct buf rows, copy;
};

/* The cursor of the newest item that can be read. */
uint64_t claims_end(const struct engine *engine);
/* Begins a pass with the first item after this cursor, which is below claims_end. Stores the summary if it was missing. Damaged
   pages are skipped. ERR_IO, ERR_MEMORY. */
enum err claims_after(struct claims *claims, struct engine *engine, uint64_t after) MUST_USE;
bool claims_next(struct claims *claims);
/* Is the current indicator one that this node shows, and its author's newest version? */
bool claims_stands(struct claims *claims, struct engine *engine);
void claims_free(struct claims *claims);

/* Like object_view_at, but the view points into `copy` and survives the reading of other pages. */
enum err object_copy_at(struct engine *engine, struct object_view *out, struct buf *copy, uint64_t cursor) MUST_USE;

/* A keyed hash that stands for a value; never 0. */
uint64_t claim_key(const struct engine *engine, struct observable value);

#endif
