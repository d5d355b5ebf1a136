/* addressing: a token's recipients bind who gains an object and who loses it, whichever request brings that about. Say a token may
   publish to B alone. Then it cannot ask C or comment on C's object. Nor can it recall or correct what went to C, or publish a
   newer version of that to B, which would recall it from C. What goes to a group is bound by the token's groups instead.

   The functions ask about the running request (runtime/acting.h), and are true unless that is such a token's. After a "no", a
   request that fails does so with the refusal "api.recipient". */
#ifndef NODE_ADDRESSING_H
#define NODE_ADDRESSING_H

#include "gossip/records/item.h"

#define ADDRESSING_RULE   "token"
#define ADDRESSING_REASON "it would go to, or be withdrawn from, an agency that is not among this token's recipients"

struct engine;
struct publication;

bool addressing_everybody(struct engine *engine);
bool addressing_agencies(struct engine *engine, struct bytes ids);
/* May the versions of this agency's object up to this `modified` end? Reads pages, so `id` must be in the caller's memory. */
bool addressing_ends(struct engine *engine, struct bytes id, uint64_t upto_ms);
/* May the item go to the publication's recipients, and replace its older versions? `flags`: CONTROL_ITEM_ bits. */
bool addressing_publishes(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags);

/* A TAXII client deletes and replaces only what it has posted itself. Who has published this version of an own object? For any
   other client it is always POSTED_ALONE. */
enum posted { POSTED_ALONE, POSTED_UNRECORDED, POSTED_BY_OTHERS };
enum posted addressing_posted(struct engine *engine, const struct item *item);
static inline bool addressing_of_others(struct engine *engine, const struct item *item) {
    return addressing_posted(engine, item) != POSTED_ALONE;
}

#endif
