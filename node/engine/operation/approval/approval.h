/* approval: the columns of a request that may have to wait for a second person (node/engine/second_person.h).

       VERB(ASK_GROUP, "close", ..., group_ask_close, SECOND(when_closing, shows_name, seen_in_every_group))

   says that closing a group waits if `two_persons` has "close"; that the second person reads the group's name; and that a user who
   is limited to some groups does not see the waiting act. A row that destroys, signs or closes does not compile without SECOND. */
#ifndef NODE_APPROVAL_H
#define NODE_APPROVAL_H

#include "node/control/secrecy.h"
#include "node/engine/base/runtime/waiting_act.h"
#include "node/formats/json/document_map.h"

/* What the second person reads besides the request's name and who has asked. */
struct act_shown {
    char about[REQUEST_ABOUT_BYTES]; /* one line; at first the names that the ledger records */
    struct bytes value, reason;      /* of an erasure: views into the act */
    struct buf text;
    struct document_rows goes; /* what a console user's erasure would take */
};

/* Sets *acts to the words of `two_persons` for which the request has to wait; empty: it need not. An error refuses it. */
typedef enum err approval_when(struct engine *engine, struct client *client, const struct frame *frame, struct bytes *acts);
/* Fills `out` for this client. Without a client, only `about` is wanted, for the act's matter. An error: the client cannot confirm
   the act. */
typedef enum err approval_shows(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out);
/* Who may see the waiting act, and so confirm it. */
typedef struct secrecy approval_seen(struct engine *engine, const struct waiting_act *act);
typedef void approval_confirmed(struct engine *engine, struct store_batch *batch, struct client *client,
                                const struct waiting_act *act);

struct approval {
    approval_when *when;
    approval_shows *shows;
    approval_seen *seen;
    approval_confirmed *confirmed; /* may be null: further work when the act is confirmed, before it is carried out */
};

/* when.c */
approval_when when_signing, when_closing, when_erasing;
approval_when when_overwriting;       /* not at once: only if its function is about to destroy something (runtime/acting.h) */
approval_when when_erasing_elsewhere; /* unless this client has just confirmed the erasure of the same value here */
approval_when when_lifting;           /* the request lifts the rule for some acts, and so needs two persons itself */
approval_confirmed erasure_confirmed;

/* shown.c */
approval_shows shows_name, shows_agreement, shows_erasure, shows_erasure_elsewhere, shows_erasure_for_node, shows_preview;
/* Adds to out->about, unless a console user has asked: the console words such an act by itself. */
[[gnu::format(printf, 3, 4)]] void act_about_add(struct act_shown *out, const struct waiting_act *act, const char *format, ...);
/* Reads the value, as it was typed, and the reason from the body of ASK_ERASE. */
bool erasure_read(struct act_shown *out, struct bytes body) MUST_USE;

/* accounts.c: a console user acts on an account that has, or would have, more than the user's own (policy/giving.h). */
#define ACTS_OF_ACCOUNTS "accounts" /* these wait whatever `two_persons` says */
approval_when when_account_beyond, when_rights_beyond;
approval_shows shows_account, shows_rights;

/* seen.c */
approval_seen seen_in_agency, seen_in_every_group;
approval_seen seen_without_limit; /* the act may concern objects of any label and group */
approval_seen seen_as_preview;    /* a console user's erasure says how strict its preview was */
approval_seen seen_as_any_case;   /* a case's records may have any label, and its name may be a person's */

#endif
