/* links: how a constituent without a node or an account learns of its hosts. One node of the agency mails it a link (mails.c),
   which opens a page at that node (portal_ask.c, node/apps/victims/portal/). There it answers "fixed", or "not ours" (disowned.h).

   Mail scanners open links, and people forward them, so a link is not for single use. It is 256 random bits, and the store has only
   its hash. It ends after 14 days, or earlier with the constituent's *stamp*. That is a random number which each link repeats, and
   which is drawn anew when the contact changes, a person ends the links, or the store is at another node, as after a restore. */
#ifndef NODE_CONSTITUENTS_LINKS_H
#define NODE_CONSTITUENTS_LINKS_H

#include "crypto/units.h"
#include "node/base/hashtable.h"
#include "node/control/matter.h"
#include "node/apps/victims/engine/constituents/table.h"

#define LINK_DAYS          14
#define PORTAL_ANSWERS_MAX 120 /* of one constituent in an hour */

/* What this node keeps of one constituent. */
struct constituent_post {
    uint64_t id;
    uint64_t stamp;
    uint64_t contact, unlinked, node; /* for which the stamp was drawn: a keyed hash, a count from the serial on, a keyed hash */
    uint64_t mailed_ms;
    uint64_t owed;   /* 1: the last mail's link has ended */
    uint64_t failed; /* 1: the hook's program has refused the last mail */
    /* Not stored: */
    uint64_t seen_ms; /* when the ledger last got a row for its page */
    uint64_t answers, answers_hour;
};

struct constituent_links {
    struct hashtable posts;
    uint64_t reads_seen; /* of the table */
    uint64_t sweep_ms;   /* monotonic time at which expired links are dropped */
    bool looked;         /* since the start, whether this node still has a page */
};
MODULE_STATE(constituent_links);

enum err constituent_links_load(struct engine *engine);
void constituent_links_free(struct engine *engine);
void constituent_links_work(struct engine *engine);

/* Null: it never had a link. Valid until the next link is made. */
struct constituent_post *constituent_post_find(struct engine *engine, uint64_t id);
void constituent_post_put(struct store_batch *batch, const struct constituent_post *post);

/* Appends a new link's URL. Null: out of memory. */
struct constituent_post *constituent_link_make(struct buf *url, struct engine *engine, struct store_batch *batch,
                                               const struct constituent *row);
/* ERR_NOT_FOUND, alike for a link that has ended and one that never was. */
enum err constituent_link_open(const struct constituent **out, struct engine *engine, struct bytes link);

/* --- mails.c --- */

enum mailer { MAILER_NONE, MAILER_HERE, MAILER_ELSEWHERE };
enum mailer constituent_mailer(const struct engine *engine);
void constituent_mails_work(struct engine *engine);
void constituent_mails_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
