/* notify_run: one input on its way to the members. A client only streams rows. The engine decides for each whether it may go and
   to whom, so the command, the console and a fetched source have the same guards, and none of them can choose a recipient.

   notify_run.c answers the three requests. notify_parts.c collects each member's rows, and publishes them through the outbox. A
   node sends one input at a time, because two could not see each other's rows. */
#ifndef NODE_NOTIFY_RUN_H
#define NODE_NOTIFY_RUN_H

#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/draft.h"
#include "node/apps/victims/engine/notify/notified.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/apps/victims/engine/routing/routing.h"
#include "node/base/geo.h"

struct notify_member {
    uint8_t id[AGENCY_ID_BYTES];
    uint64_t sent, repeated, refused;
    bool judged;
    bool stricter;                 /* `why` is that the sender's words name a restricted value */
    bool has_parts;                /* in the outbox or beyond */
    char why[POLICY_REASON_BYTES]; /* why it may get nothing; "": it may */
    struct finding_draft draft;
    struct notified_draft notified;
};

struct notify_run {
    struct buf request;
    struct ask_notify_begin ask; /* points into `request` */
    struct draft_terms terms;
    uint8_t group_id[HASH_BYTES];
    uint64_t number, until_ms;
    struct sender user;
    bool exception; /* as in struct publication */
    struct routes routes;
    uint64_t routes_ms;                 /* monotonic time at which they were read */
    size_t places[LIMIT_GROUP_MEMBERS]; /* of their members in `members` */
    struct notify_member *members;
    size_t member_count, member_capacity;
    struct notified_set had;
    struct geo geo; /* opened by the first row that needs it */
    uint64_t fates[FATE_COUNT];
    uint64_t cells_left_out;
    char stricter[STRICTER_REASON_BYTES]; /* why the first of them was */
    uint64_t part_count;
    struct item probe;
};

struct notifying {
    struct notify_run *run; /* null: none is open */
    struct buf reply;       /* that waits for room in the outbox */
};
CLIENT_STATE(notifying);
void notify_left(struct engine *engine, struct client *client);

/* --- notify_parts.c. An error comes with its message --- */

/* Asks the policy whether the member may get this input, and sets `why`. */
enum err notify_member_judge(struct engine *engine, struct client *client, struct notify_run *run, struct notify_member *member);
enum err notify_member_add(struct engine *engine, struct client *client, struct notify_run *run, struct notify_member *member,
                           const struct finding *row, struct notified notified);
/* Publishes the rows that the member has collected. */
enum err notify_member_flush(struct engine *engine, struct client *client, struct notify_run *run, struct notify_member *member);
/* Chooses the notification's number: a new one, or that of the source's day. */
enum err notify_number_choose(struct engine *engine, struct notify_run *run);

#endif
