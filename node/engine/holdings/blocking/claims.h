/* claims: a *claim* is what one stored indicator says about its values, such as reported, benign or revoked. It is read from the
   indicator's JSON once and kept without the text. The claims of each span of store positions form one summary in the store
   (store_summary). A summary is sealed, is erased whenever a page of the span changes, and is made again from the pages when it is
   missing. It depends on the pages alone. The policy, the never-block lists and the clock are applied when a summary is read, so
   changes to those need no writes. */
#ifndef NODE_CLAIMS_H
#define NODE_CLAIMS_H

#include "gossip/codec/schema.h"
#include "node/engine/holdings/objects/object.h"

/* version of the stored summaries of indicators; summaries of another version are rebuilt, so raise it when the results of
   claim_read change */
#define CLAIMS_VERSION 5
/* flag in claim.says: the indicator calls the value benign or revokes it, which may cancel other reports of that value */
#define CLAIM_OVERRULES 0x80

struct claim {
    /* what the indicator's JSON text says about its values in general, such as that they are malicious, benign or revoked
       (verdict_of_text) */
    enum verdict_reason text;
    uint64_t from_ms, until_ms; /* the period in which the indicator is valid; until_ms 0: it has no end */
    /* When its values were last known to be in use, by its own word: its `last_seen`, or else the later of `valid_from` and its
       last change. That of a MISP attribute is its own timestamp, and not its event's. 0: it has no date. */
    uint64_t dated_ms;
    /* what the indicator says about each of its values: an enum verdict_reason, possibly with the flag CLAIM_OVERRULES */
    uint8_t says[ITEM_OBSERVABLES_MAX];
};

static inline bool claim_possible(const struct item *item) { return bytes_equal_text(item->type, "indicator"); }
static inline enum verdict_reason claim_says(const struct claim *claim, size_t index) {
    return (enum verdict_reason)(claim->says[index] & ~CLAIM_OVERRULES);
}
/* True if the indicator's claim about its value number `index` can cancel other reports of that value. A claim that the value is
   benign can. A revocation can only if this agency wrote the indicator (`own`). */
static inline bool claim_overrules(const struct claim *claim, size_t index, bool own) {
    return (claim->says[index] & CLAIM_OVERRULES) && (own || claim_says(claim, index) == VERDICT_BENIGN);
}
/* Reads what an object says about each of its values. Only an indicator's JSON is parsed; the values of any other object count as
   merely mentioned. */
void claim_read(struct claim *out, const struct item *item);
/* A time that is not after the item's claim.dated_ms, and is found without parsing its JSON; 0: only claim_read can tell. */
uint64_t claim_dated_least_ms(const struct item *item);

/* One row of a stored summary of indicators: the fields of one indicator that verdicts need, without its JSON text. */
struct claim_row {
    uint64_t cursor;
    /* the encoded header (claim_page) of the page that holds the indicator; empty: the same page as in the previous row */
    struct bytes page;
    enum tlp tlp;
    bool passed_on; /* another agency re-shared the indicator, so its page has to be read to check the author's proof */
    uint64_t modified_ms, valid_until_ms, from_ms, until_ms, dated_ms;
    struct bytes id, marks;
    /* the indicator's values, each as kind (1 byte), what the indicator says about it (1 byte, as in claim.says), length (2 bytes)
       and value */
    struct bytes values;
};
SCHEMA_FOR(claim_row);
/* The members of a struct page_head that an object's standing, the policy, the quarantine and the renewals read. */
SCHEMA_AS(claim_page, page_head);

/* An iterator over the stored indicators in one span of store positions. Zero-initialise it; release it with claims_free. */
struct claims {
    uint64_t after, last; /* the iteration covers the store positions after `after`, up to and including `last` */
    /* The iterator's current indicator, without its JSON text. The view points into this struct, so reading store pages does not
       invalidate it. For a re-shared indicator, only the cursor, id and values are valid until claims_stands has been called. */
    struct object_view view;
    struct claim claim;
    bool passed_on;
    struct pack_reader reader;
    struct buf rows, copy;
};

/* Returns the store position (cursor) of the newest stored item that can be read. */
uint64_t claims_end(const struct engine *engine);
/* Begins an iteration over the indicators that follow store position `after`, up to the end of one span of positions. `after` must
   be below claims_end. Builds and stores the span's summary if it was missing. ERR_CORRUPT, ERR_IO, ERR_MEMORY: the iteration has
   only the indicators that could be read. */
enum err claims_after(struct claims *claims, struct engine *engine, uint64_t after);
bool claims_next(struct claims *claims);
/* Is the iterator's current indicator one that this node shows, and its author's newest version? */
bool claims_stands(struct claims *claims, struct engine *engine);
void claims_free(struct claims *claims);

/* Loads the object at store position `cursor`, like object_view_at. The view points into `copy`, so it stays valid when other pages
   are read. */
enum err object_copy_at(struct engine *engine, struct object_view *out, struct buf *copy, uint64_t cursor);

/* Returns a keyed hash of the value, which identifies it in blocklists and other tables in memory; never 0. */
uint64_t claim_key(const struct engine *engine, struct observable value);

#endif
