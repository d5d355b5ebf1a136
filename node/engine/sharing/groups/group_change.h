/* group_change: a group has no server, yet all its members have to agree on who belongs to it. So its members are listed in a
   *roster* that its admins sign, and each change is a new version of it (policy/groups.h keeps them).

   Say A and B are the admins, both must sign, and A adds C. A signs the new roster (group_ask.c), and it waits as an open matter
   at B (signature_matters.c). When B has signed too, the members are sent the roster (group_tell.c), and C may get the group's
   history (delivery/makeup.h). When the group is closed, every member removes its objects (group_purge.c). PROTOCOL.md 5.7

   This file: works out which change, such as adding a member, a new version of a group's member list makes, and describes it as
   text and as a `comity group` command. An admin co-signs another admin's change by running that command. */
#ifndef NODE_GROUP_CHANGE_H
#define NODE_GROUP_CHANGE_H

#include "gossip/statements/group.h"
#include "node/control/matter.h"
#include "node/formats/json/document_map.h"

struct buf;
struct client;
struct engine;
struct frame;
struct group_known;
struct statement_seen;
struct store_batch;

enum group_change_kind { GROUP_SAME, GROUP_ADD, GROUP_REMOVE, GROUP_CLOSE, GROUP_ADMINS };
struct group_change {
    enum group_change_kind kind;
    uint8_t ids[LIMIT_GROUP_MEMBERS][AGENCY_ID_BYTES];
    size_t count;
    uint8_t threshold; /* of GROUP_ADMINS, whose `ids` are all the admins */
};

/* Applies the change to `next`, the group's new roster. Errors are those of roster_add and roster_remove; change->ids[*at] is then
   the agency that cannot be added or removed. */
enum err group_change_apply(const struct group *group, struct roster *next, const struct group_change *change, size_t *at);

/* Signs a change of the group, dated `now_ms`, and notifies the agencies concerned. Sets *in_force if the change needs no further
   admin's signature. Returns the errors of group_change_apply, or ERR_EXISTS with *at == change->count if this agency has already
   signed the change. */
enum err group_change_sign(struct engine *engine, struct store_batch *batch, struct group_known *known,
                           const struct group_change *change, uint64_t now_ms, size_t *at, bool *in_force);

/* Adds a new group to the groups that this node knows. `version` is the received version of the group's member list. `first` is the
   list's first version, or empty if `version` is itself the first. Defined in group_hear.c. */
enum err group_begin(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen, struct bytes first,
                     struct bytes version, struct group_known **out);

/* The same from its first version alone, whoever has sent that. Not for a hidden group. */
enum err group_begin_first(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen, struct bytes first,
                           struct group_known **out);

/* Call when the group's members have changed: invalidates the policy's earlier decisions about the group's objects. */
void group_again(struct engine *engine, struct group_known *known);

/* The set of agencies to notify of a change, without this agency. */
struct group_listeners {
    uint8_t ids[LIMIT_GROUP_MEMBERS][AGENCY_ID_BYTES]; /* ascending */
    size_t count;
};
void group_listener_add(const struct engine *engine, struct group_listeners *listeners, const uint8_t *agency_id);
/* Lists the group members that receive this agency's messages: all members, but in a hidden group only the admins, unless `all` is
   set. */
void group_members(const struct engine *engine, const struct group_known *known, bool all, struct group_listeners *out);

/* group_tell.c: sends one agency again all that this agency has told it of the group, or would have told it. */
enum err group_tell_again(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                          const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* The same at an admin for many who get the roster. Each version is sent once for all. */
enum err group_tell_members_again(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                                  const struct group_listeners *members);
/* Does the roster itself go to this agency? */
bool group_roster_goes_to(const struct roster *roster, const uint8_t *agency_id);
/* group_reply.c: tells an admin again that this agency has left, unless the admins have removed it. */
enum err group_leave_again(struct engine *engine, struct store_batch *batch, const struct group_known *known,
                           const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* group_reply.c: tells the members that this agency agrees to belong to the group. */
enum err group_agree(struct engine *engine, struct group_known *known);
/* group_reply.c: handles a member's statement that it joins or leaves. */
void group_reply_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);
/* Reports an open matter if this agency was added to the group and has not yet agreed to join it. */
void group_reply_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known);

/* group_link.c: handles an admin's statement that links a group to an agreement or a case. */
void group_link_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);
/* Links the group anew, and tells its members. `agreement_id` may be null. The caller keeps the group. */
enum err group_link_make(struct engine *engine, struct store_batch *batch, struct group_known *known, const uint8_t *agreement_id,
                         struct bytes case_ref);
/* Tells these agencies which agreement and case the group is linked to. Sends nothing if it has no link. */
enum err group_link_say(struct engine *engine, struct store_batch *batch, const struct group_known *known, const uint8_t *agencies,
                        size_t agency_count);
/* Reports an open matter if the group is still running although its linked agreement has ended. */
void group_link_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known);

/* group_ask.c: finds the group that a client names, if the client may see it. An error sets a message for the client. */
enum err group_named(struct engine *engine, struct client *client, struct bytes name, struct group_known **out);
/* What the members' agreements and the roster demand of an object for the group; empty and 0: nothing. */
struct group_terms {
    struct bytes purpose;
    uint64_t retain_until_ms;
    enum tlp label_max;
};
struct group_terms group_terms(const struct engine *engine, const struct group_known *known);
/* Could an act be done to this group? */
typedef bool group_fits(const struct engine *engine, const struct group_known *known);
group_fits group_has_us;            /* it has not ended, and this agency is a member */
group_fits group_is_ours_to_change; /* and an admin */
/* The same as group_named for an act. It refuses a name that could also mean another group that `fits`. */
enum err group_to_act_on(struct engine *engine, struct client *client, struct bytes name, group_fits *fits,
                         struct group_known **out);
/* "member", "removed", "contested" or "leaving". */
const char *group_member_state(const struct engine *engine, const struct group_known *known, const struct roster_member *member);
/* The same for people: "left" in place of "removed" if the member has left by itself. Programs rely on the state. */
const char *group_member_standing(const struct engine *engine, const struct group_known *known, const struct roster_member *member);
/* group_ask.c: group_to_act_on, for a change that this node has to send. */
enum err group_to_change(struct engine *engine, struct client *client, struct bytes name, group_fits *fits,
                         struct group_known **out);
/* The same for a change of the roster, which takes an admin. */
enum err group_to_lead(struct engine *engine, struct client *client, struct bytes name, enum group_change_kind kind,
                       struct group_known **out);
/* Signs a client's change of the roster, and answers as group_commit does. */
enum err group_change_make(struct engine *engine, struct client *client, const struct frame *frame, struct group_known *known,
                           const struct group_change *change);
/* Finishes a client's change of a group: stores the group, commits the batch, and answers with a document that describes the group.
   If `err` is an error, frees the batch and refuses the request instead. */
enum err group_commit(struct engine *engine, struct client *client, const struct frame *frame, struct store_batch *batch,
                      struct group_known *known, enum err err);

/* Sets `out` to the change, such as adding a member, that this version of a group's roster would make to the current roster;
   GROUP_SAME: none. */
void group_change_read(struct group_change *out, const struct group *group, const struct group_version *version);
/* Describes the change in `words` ("add b.example to nightfall") and as the `command` that makes it ("comity group add nightfall
   b.example"). */
void group_change_words(const struct engine *engine, const struct group_known *known, const struct group_change *change,
                        char words[static MATTER_CAUSE_BYTES], char command[static MATTER_COMMAND_BYTES]);

/* Did the given agency sign this version of a group's roster? */
bool group_version_signed(const struct group_version *version, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Does this version of the group's roster need the signatures of more admins before it takes effect? */
bool group_version_waits(const struct group *group, const struct group_version *version);

/* Lists the changes to the group that still wait for admins' signatures, each with its first signer, the numbers of signatures
   given and needed, and the command that signs it. */
struct document_rows group_changes(const struct engine *engine, const struct group_known *known);

#endif
