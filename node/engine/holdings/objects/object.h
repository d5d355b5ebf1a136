/* object: an object as this node may show it: either published by its author, or passed on by another agency with the author's
   proof. PROTOCOL.md 5.10 */
#ifndef NODE_OBJECT_H
#define NODE_OBJECT_H

#include "gossip/statements/share.h"
#include "node/store/store.h"
#include "node/control/secrecy.h"
#include "node/assess/verdict.h"
#include "node/engine/holdings/objects/standing.h"

struct engine;

/* A stored object with its author. The pointers refer to the cached store page, and are valid until the next page is read. */
struct object_view {
    struct page_head head; /* header of the store page that contains the object, after kept_head (policy/kept.h) */
    uint64_t cursor;
    const uint8_t *author; /* agency id of the object's author */
    /* id of the agency that passed the object on to this one in a share; null: the object came from its author */
    const uint8_t *via;
    struct item item;
    struct bytes encoded;
    /* details of the share in which another agency passed the object on to this one; set only if `via` names such an agency */
    struct share_facts facts;
    /* the verdict on the object's values, computed for the reader to whom the object is being sent; zero until verdict_attach
       (blocking/verdicts.h) sets it */
    struct object_verdict verdict;
};

/* Fills `out` from the encoded item at store position `cursor`. ERR_EXISTS: the item is a copy of one that is shown
   (node/engine/base/owed/owed.h). ERR_REVOKED: the version has ended (ends.h), or was written by a revoked node (its author's or
   the forwarder's) after that node's last valid entry. An error of share_verify: the item was passed on in a way that its author
   did not allow (ERR_UNKNOWN_AUTHOR: this node does not pin the author); `why` then gives the reason. */
enum err object_view_of(struct engine *engine, struct object_view *out, const struct page_head *head, uint64_t cursor,
                        struct bytes encoded, const char **why);
/* Loads the object at store position `cursor`. Fails like object_view_of, or with ERR_NOT_FOUND or ERR_CORRUPT. */
enum err object_view_at(struct engine *engine, struct object_view *out, uint64_t cursor);

/* The newest version of an object by this author (null: any; ERR_EXISTS if there are several authors). A copy that the author
   published to us is preferred to one that was passed on. ERR_NOT_FOUND. */
enum err object_view_newest(struct engine *engine, struct object_view *out, struct bytes id, const uint8_t *author);

/* Returns the access restrictions that data derived from this object inherits. */
struct secrecy object_secrecy(struct engine *engine, const struct object_view *view);
/* Returns the combined access restrictions of all stored versions of this author's object; zeroed if none is stored. Reads
   pages. */
struct secrecy object_secrecy_of_id(struct engine *engine, struct bytes id, const uint8_t author[static AGENCY_ID_BYTES]);

/* Has the stored version ended, which came from its author? Reads no page. */
bool object_ended(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item);

/* The date of an entry by its author's clock, or `unknown_ms` if the entry cannot be read. */
uint64_t object_written_ms(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t unknown_ms);
/* An item's `modified`. A share has none: for it, the date of the entry in which the author published the object inside. */
uint64_t object_date_ms(const struct item *item);
/* The facts of a stored version. `share`: those of the share that it came in; null: it came from its author. Reads no page. */
struct version object_version(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item,
                              const struct share_facts *share);

/* Is the author of the share in `out->head` and `out->item` pinned here, and has it allowed this route? Sets `out->facts`. */
enum err object_share_check(struct engine *engine, struct object_view *out, struct item *original, const char **why);

#endif
