/* group_change: the change that a version of a group's roster makes, as text and as the command that makes the same change. An
   admin signs another admin's change by making the same change. */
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

enum group_change_kind { GROUP_SAME, GROUP_ADD, GROUP_REMOVE, GROUP_CLOSE };
struct group_change {
    enum group_change_kind kind;
    uint8_t ids[LIMIT_GROUP_MEMBERS][AGENCY_ID_BYTES];
    size_t count;
};

/* Applies the change to `next`. On an error (as roster_add and roster_remove), `ids[*at]` is the agency that cannot be added or
   removed. */
enum err group_change_apply(const struct group *group, struct roster *next, const struct group_change *change, size_t *at) MUST_USE;

/* Signs the change, dated `now_ms`, and notifies the agencies concerned. *in_force: no further signature is needed. Errors as
   group_change_apply; ERR_EXISTS with *at == change->count: this agency has already signed the change. */
enum err group_change_sign(struct engine *engine, struct store_batch *batch, struct group_known *known,
                           const struct group_change *change, uint64_t now_ms, size_t *at, bool *in_force) MUST_USE;

/* group_tell.c: adds a new group to the list. `first` is its first version, or empty if `version` is the first. */
enum err group_begin(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen, struct bytes first,
                     struct bytes version, struct group_known **out) MUST_USE;

/* The members of the group have changed: invalidates the decisions about its objects. */
void group_again(struct engine *engine, struct group_known *known);

/* The set of agencies to notify of a change, without this agency. */
struct group_listeners {
    uint8_t ids[2 * LIMIT_GROUP_MEMBERS][AGENCY_ID_BYTES];
    size_t count;
};
void group_listener_add(const struct engine *engine, struct group_listeners *listeners, const uint8_t *agency_id);
/* Lists the group members that receive this agency's messages: all members, but in a hidden group only the admins, unless `all` is
   set. */
void group_members(const struct engine *engine, const struct group_known *known, bool all, struct group_listeners *out);

/* group_reply.c: handles a member's statement that it joins or leaves. */
void group_reply_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);
/* Reports an open matter if this agency was added to the group and has not yet agreed to join it. */
void group_reply_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known);

/* group_link.c: handles an admin's statement that links a group to an agreement or a case. */
void group_link_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);
/* Tells these agencies which agreement and case the group is linked to. Sends nothing if it has no link. */
enum err group_link_say(struct engine *engine, struct store_batch *batch, const struct group_known *known, const uint8_t *agencies,
                        size_t agency_count) MUST_USE;
/* Reports an open matter if the group is still running although its linked agreement has ended. */
void group_link_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known);

/* group_ask.c: finds the named group for a change that a client requests. An error sets a message for the client. */
enum err group_to_change(struct engine *engine, struct client *client, struct bytes name, struct group_known **out) MUST_USE;
/* Stores the group, commits the batch, and answers the client with the group's document. If `err` is set, does none of this. */
enum err group_commit(struct engine *engine, struct client *client, const struct frame *frame, struct store_batch *batch,
                      struct group_known *known, enum err err) MUST_USE;

/* The change that the version would make to the current roster; GROUP_SAME: none. */
void group_change_read(struct group_change *out, const struct group *group, const struct group_version *version);
/* Describes the change in `words` ("add b.example to nightfall") and as the `command` that makes it ("comity group add nightfall
   b.example"). */
void group_change_words(const struct engine *engine, const struct group *group, const struct group_change *change,
                        char words[static MATTER_CAUSE_BYTES], char command[static MATTER_COMMAND_BYTES]);

/* Did the given agency sign the version? */
bool group_version_signed(const struct group_version *version, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Does the version need the signatures of more admins? */
bool group_version_waits(const struct group *group, const struct group_version *version);

/* All pending changes, each with its first signer, the numbers of signatures given and needed, and the command that signs it. */
struct document_rows group_changes(const struct engine *engine, const struct group *group);

#endif
