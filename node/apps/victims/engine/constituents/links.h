/* links: how a constituent without a node or an account learns of its hosts. One node of the agency mails it a link
   (advisories/mails.c), which opens a page at that node (portal_ask.c, node/apps/victims/portal/). There it answers "fixed", or
   "not ours" (disowned.h).

   Mail scanners open links, and people forward them, so a link is not for single use. It is 256 random bits, and the store has only
   its hash. It ends after 14 days, or earlier with the constituent's *stamp*. That is a random number which each link repeats, and
   which is drawn anew when the contact changes, a person ends the links, or the store is at another node, as after a restore. */
#ifndef NODE_CONSTITUENTS_LINKS_H
#define NODE_CONSTITUENTS_LINKS_H

#include "crypto/units.h"
#include "node/base/hashtable.h"
#include "node/formats/affected/constituent_mail.h"
#include "node/apps/victims/engine/constituents/table.h"

#define PORTAL_ANSWERS_MAX 120 /* of one constituent in an hour */

/* What this node keeps of one constituent. */
struct constituent_post {
    uint64_t id;
    uint64_t stamp;
    uint64_t contact, unlinked, node; /* for which the stamp was drawn: a keyed hash, a count from the serial on, a keyed hash */
    uint64_t mailed_ms;               /* when the relay last took a mail about its hosts */
    uint64_t owed;                    /* 1: the last mail's link has ended */
    uint64_t failed;                  /* a bit for each contact whose last mail was refused */
    uint64_t pending;                 /* a bit for each contact that has not had the mail which fell due at `due_ms` */
    uint64_t due_ms;
    /* Not stored: */
    uint64_t seen_ms; /* when the ledger last got a row for its page */
    uint64_t answers, answers_hour;
};

struct constituent_links {
    struct hashtable posts;
    uint64_t reads_seen; /* of the table */
    uint64_t sweep_ms;   /* monotonic time at which expired links are dropped */
    uint64_t pass;       /* counts the runs of the hook that mails */
    bool looked;         /* since the start, whether this node still has a page */
};
MODULE_STATE(constituent_links);

enum err constituent_links_load(struct engine *engine);
void constituent_links_free(struct engine *engine);
void constituent_links_work(struct engine *engine);

/* Null: it never had a link. Valid until the next link is made. */
struct constituent_post *constituent_post_find(struct engine *engine, uint64_t id);
void constituent_post_put(struct store_batch *batch, const struct constituent_post *post);

/* Appends a new link's URL. `hash` is what the store knows it by. Null: out of memory. */
struct constituent_post *constituent_link_make(struct buf *url, uint8_t hash[static HASH_BYTES], struct engine *engine,
                                               struct store_batch *batch, const struct constituent *row);
/* ERR_NOT_FOUND, alike for a link that has ended and one that never was. *shown: it was made for a user, and not for a mail. */
enum err constituent_link_open(const struct constituent **out, bool *shown, struct engine *engine, struct bytes link);

/* --- mailer.c: one node of the agency mails --- */

enum mailer { MAILER_NONE, MAILER_HERE, MAILER_ELSEWHERE };
enum mailer constituent_mailer(const struct engine *engine);
void constituent_mailer_take(struct engine *engine);
/* From when on this node sends the daily mails. One that takes over cannot know whom its predecessor has mailed that day. */
uint64_t constituent_mails_from_ms(const struct engine *engine);
const char *constituent_mailer_name(const struct engine *engine); /* "here", "elsewhere" or "" */
/* What this node lacks for a mail: "page" or "hook". Empty: nothing, or another node mails. */
const char *constituent_mails_off(const struct engine *engine);
/* The name of a hook that mails; null: there is none. */
const char *constituent_mail_hook(const struct engine *engine);
void constituent_mailer_work(struct engine *engine);

#endif
