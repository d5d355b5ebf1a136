/* object: an object as this node may show it: either published by its author, or passed on by another agency with the author's
   proof. PROTOCOL.md 5.10 */
#ifndef NODE_OBJECT_H
#define NODE_OBJECT_H

#include "gossip/statements/share.h"
#include "node/store/store.h"
#include "node/control/secrecy.h"

struct engine;

/* Views point into the object's page, and are valid until the next page is read. */
struct object_view {
    struct page_head head; /* the head of the object's page */
    uint64_t cursor;
    const uint8_t *author; /* agency id of the object's author */
    const uint8_t *via;    /* id of the agency that passed it on; null: its author published it to us */
    struct item item;
    struct bytes encoded;
    struct share_facts facts; /* set if the object was passed on */
};

/* Reads the item at `cursor` of a page. ERR_EXISTS: the item is a copy of one that is shown (node/engine/ownlog/owed.h).
   ERR_REVOKED: the item is past the revocation cut of its author, or of the agency that passed it on. An error of share_verify: the
   item was passed on in a way that its author did not allow (ERR_UNKNOWN_AUTHOR: this node does not pin the author); `why` then
   gives the reason. */
enum err object_view_of(struct engine *engine, struct object_view *out, const struct page_head *head, uint64_t cursor,
                        struct bytes encoded, const char **why) MUST_USE;
/* Like object_view_of, but by cursor alone. ERR_NOT_FOUND, ERR_CORRUPT. */
enum err object_view_at(struct engine *engine, struct object_view *out, uint64_t cursor) MUST_USE;

/* The newest version of an object by this author (null: any; ERR_EXISTS if there are several authors). A copy that the author
   published to us is preferred to one that was passed on. ERR_NOT_FOUND. */
enum err object_view_newest(struct engine *engine, struct object_view *out, struct bytes id, const uint8_t *author) MUST_USE;

/* The secrecy of data that is derived from the object. */
struct secrecy object_secrecy(struct engine *engine, const struct object_view *view);
/* Like object_secrecy, for all stored versions by this author together; zero: there is none. Reads pages. */
struct secrecy object_secrecy_of_id(struct engine *engine, struct bytes id, const uint8_t author[static AGENCY_ID_BYTES]);

/* Does `other` supersede `view`? Both must be versions of one object by one author. */
bool object_view_superseded(const struct object_view *view, const struct object_view *other);

#endif
