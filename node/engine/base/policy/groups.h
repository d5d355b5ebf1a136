/* groups: the groups known to this node. Their rosters (member lists) determine the recipients of a publication, the agencies to
   refuse, and the group messages to send. PROTOCOL.md 5.7; the decisions are made in gossip/statements/group.h. Part of the
   engine. */
#ifndef NODE_GROUPS_H
#define NODE_GROUPS_H

#include "gossip/statements/group.h"
#include "gossip/records/marks.h"
#include "gossip/statements/membership.h"
#include "gossip/policy/policy.h"
#include "gossip/codec/schema.h"
#include "node/control/frame.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/policy/group_names.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

#define GROUPS_NEWCOMERS_MAX LIMIT_GROUP_MEMBERS /* most new members of one group that may be waiting for its earlier objects */

struct client;
struct page;
struct recall;

/* This node's state for one group. It includes the member list, except in a hidden group: there a non-admin knows only what the
   admins have told it. */
struct group_known {
    uint8_t id[HASH_BYTES];
    uint8_t introducer[AGENCY_ID_BYTES]; /* the agency that first told this node about the group */
    uint64_t heard_ms;                   /* when that was; 0: before this node started */
    struct group *group;                 /* the group's member list; null if this node does not know it */
    /* What the admins of a hidden group told this agency about its own membership; used if this node does not know the member list
       (`group` is null). If it does, this field holds only the notice of the group's end that the admins may have sent to this
       agency as a former member. */
    struct membership membership;
    bool carried;     /* only a one-way link has named it (oneway/inward.h): it has no members, and is stored with that link */
    uint64_t left_ms; /* when this agency left, even if the admins do not know yet; 0: it has not left */
    uint8_t agreement_id[HASH_BYTES];        /* the sharing agreement linked to the group; zeros: none */
    char case_ref[MARKS_NAME_BYTES_MAX + 1]; /* the case reference linked to the group; "": none */
    uint64_t linked_ms;                      /* when an admin last set the linked agreement or case; 0: never */
    struct buf agreed;                       /* agencies that agreed to join: agency id (32 bytes) and time (8) each */
    struct buf leavers;                      /* members that said that they leave: id, and since_ms of their row */
    /* counts membership changes since start-up; a change ends open publications to the group */
    uint64_t changes;
    uint8_t told[HASH_BYTES];          /* hash of the last member list that this node, as one of its signers, sent to the members */
    bool over;                         /* this node has noticed that the group ended, and has begun to clean up */
    uint64_t purge_from, purge_cursor; /* start and current position of the scan that removes the group's objects; 0: no scan */
    /* store position from which objects arrived while the ended group's objects were being removed; they are checked afterwards; 0:
       none */
    uint64_t purge_late;
    /* the ended group's objects were already removed once since start-up; later removals are not reported to the operator */
    bool purged;
    struct buf newcomers; /* ids of the new members that still need this node's objects from before they joined */
    /* if this agency is an admin of a hidden group: members' objects before this store position have been forwarded to the other
       members */
    uint64_t pass_cursor;
    /* used while this agency, as admin of a hidden group, forwards the group's earlier objects to new members: objects before this
       store position go only to the members who joined after the object arrived here */
    uint64_t pass_old_until;
    /* members that were unpinned here, and are among those as well: id (32 bytes) and since when (8) each. Also the authors
       whose objects wait for a proof: UNPROVEN in passing/group_pass.c */
    struct buf pass_missed;
    uint64_t pass_look_ms; /* monotonic: when a proof that was lacking is tried again */
    /* This agency alone leads the hidden group, and has told its members of this version of the roster, which this node lacks: it
       was lost with its node. Nothing goes to the group until the version arrives or a person confirms the members. 0: not so. */
    uint64_t lost_version;
    uint8_t lost_by[NODE_ID_BYTES]; /* the node that told them; not stored */
    uint64_t removed_ms;            /* this agency has just learned that it was removed at this time; 0: not so */
};

/* A group's data besides its member list. Stored under "secret/group-more/" and 16 bytes of the id, unless it is all empty. */
struct group_more {
    struct bytes ending; /* the admins' notice that the group has ended, as an encoded struct membership */
    uint64_t left_ms;
    struct bytes agreed;
    struct bytes agreement, case_ref;
    uint64_t linked_ms;
    struct bytes pass_missed;
    uint64_t lost_version;
    struct bytes leavers;
};
SCHEMA_FOR(group_more);

struct groups {
    struct group_known **list;  /* also those that are over */
    struct policy_group *facts; /* room for the answer of groups_facts */
    size_t capacity, facts_capacity;
    size_t count, over;   /* over: the number of groups known to have ended */
    struct buf marked;    /* scratch copy of the item being published, with the group id added to its markings */
    uint64_t look_due_ms; /* time of the next check for ended groups */
    struct group_names names;
};
MODULE_STATE(groups);

enum err groups_load(struct engine *engine); /* loads the groups that this node knows; call once the store is open */
void groups_free(struct engine *engine);

/* This and the following functions return properties of a group, such as its name. They also work for a group whose member list
   this node does not know. */
const char *group_name(const struct group_known *known);
enum tlp group_ceiling(const struct group_known *known);
enum roster_phase group_phase(const struct group_known *known, uint64_t now_ms);
bool group_unconfirmed(const struct group_known *known, uint64_t now_ms); /* see `lost_version` */
/* The status of an agency in the group. In a hidden group only this agency's and the admins' are known; others are ROSTER_NEVER. */
enum roster_place group_standing(const struct engine *engine, const struct group_known *known,
                                 const uint8_t agency_id[static AGENCY_ID_BYTES]);

bool group_admin(const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]);
bool group_led(const struct engine *engine, const struct group_known *known); /* is this agency one of the group's admins? */

/* Shown in reports instead of the name of a hidden group's member, since only the admins may know the members. group_conceals tells
   when to use it; the names of admins and of this agency are never concealed. */
#define GROUP_MEMBER_NAMELESS "(a member of the group)"
bool group_hidden(const struct group_known *known);
bool group_conceals(const struct engine *engine, const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]);

struct group_known *groups_find(const struct engine *engine, const uint8_t id[static HASH_BYTES]);
/* Is `name` the group's name, or at least 8 digits of its id? */
bool group_is_named(const struct group_known *known, struct bytes name);
/* Finds a group by its name, or by at least 8 digits of its id. A whole id matches only that group, whatever other groups are
   called. ERR_NOT_FOUND; ERR_EXISTS: several groups have that name, and
   this agency follows or has joined no single one, nor is a single one active. */
enum err groups_named(const struct engine *engine, struct bytes name, struct group_known **out);

/* Is this agency a member by its own act: it has made the group, or joined it? */
bool group_chosen(const struct engine *engine, const struct group_known *known);
/* When the agency agreed to join the group; 0: it has not, or this node does not know. */
uint64_t group_agreed_ms(const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Is the agency out by its own word? False also if this node heard that word only after the removal: an expelled member could
   say it too. */
bool group_left_by(const struct engine *engine, const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Adds the writing of a group's state to the store batch, under the group's store key. */
enum err group_keep(struct store_batch *batch, const struct group_known *known);
void group_keep_now(struct engine *engine, const struct group_known *known); /* saves the group's state in a commit of its own */
/* Does the group count against the limits (places.h)? Not once it is over, or this agency is out of it. */
bool group_takes_place(const struct engine *engine, const struct group_known *known);
/* Adds a group to this node's known groups, whatever the limits say. ERR_MEMORY. */
enum err groups_add(struct engine *engine, struct group_known *known);
void group_known_free(struct group_known *known);

/* Sets *out to the list of all known groups, each with the status that the reading agency `agency_id` has in it, as input for
   policy_decide. Returns their number. The list is valid until the next call. */
size_t groups_facts(struct engine *engine, enum policy_exit exit, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const struct policy_group **out);
/* Had the author been removed from this group when its object arrived? Such an object is shown only at its author. */
bool groups_shut_out(const struct engine *engine, struct bytes group_id, const uint8_t author_id[static AGENCY_ID_BYTES],
                     uint64_t arrived_ms);
/* Returns the item with the group's id added to its markings, and with the group's linked case unless the item has a case.
   `scratch` holds the result. An item that cannot be marked is returned unchanged, and is then refused as malformed. */
struct bytes groups_mark(const struct engine *engine, const uint8_t *group_id, struct bytes encoded, struct buf *scratch);

/* The following functions are in group_tell.c; they handle the messages about a group that agencies exchange. */
/* Sends a version of the member list that this node has just signed: to the admins while signatures are missing, to all members
   once it is in force. `before` is the preceding list. Does nothing if there is nothing new to send. */
enum err group_tell(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct roster *before,
                    struct bytes version);
/* Handles a received group message (type GROUPS_TYPE). */
statement_handler group_hear;
/* is, or was, this agency a member of the group? */
bool group_belongs(const struct engine *engine, const struct group_known *known);
/* Callback for exporting the groups' state to the other nodes of this agency. They merge it with group_copy_take. */
struct copy_visitor {
    /* Called with each group's exported state, `value`. `essence` is the part of that state that is equal at all nodes of the
       agency. */
    void (*visit)(void *context, struct bytes value, struct bytes essence);
    void *context;
};
void group_copies(const struct engine *engine, const struct copy_visitor *visitor);
enum err group_copy_take(struct engine *engine, struct store_batch *batch, struct bytes value);
/* Reacts to a new member list taking effect: notifies the operator, ends open publications, queues earlier objects for new members,
   and handles the group's end. */
void group_changed(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct roster *before);
/* group_purge.c: continues to remove the objects of groups that were closed or have expired. */
void groups_pump(struct engine *engine);
/* Call while a received item is being stored. If the item belongs to a group that has ended, its removal is scheduled. */
void groups_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);

/* group_pass.c: in hidden groups, the admins forward members' contributions to the other members */
/* at an admin of a hidden group: forwards the next objects that members contributed to the other members; false: nothing to do
   now */
bool group_pass_pump(struct engine *engine);
/* Has the objects that were forwarded before go to the members who have joined since. */
void group_pass_again(const struct engine *engine, struct group_known *known);
/* Has the objects that arrived since this time go to a member that may have missed them, in all of its groups. */
enum err group_pass_missed(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                           uint64_t since_ms);
/* Does this node pass on the object of another own node's share too? Views end, so `share` must be in the caller's memory. */
bool group_pass_has(struct engine *engine, struct bytes share);
/* May agency `via` pass objects of the group on to this node's agency without a further permission? A removed member keeps
   what it was passed. */
bool groups_passes(const struct engine *engine, struct bytes group_id, const uint8_t via[static AGENCY_ID_BYTES]);
/* Selects in `marked` the page's items that belong to the group, including re-shared ones. False: there are none. */
bool group_page_marks(const struct page *page, const uint8_t group_id[static HASH_BYTES], struct recall *marked);

/* Requests about groups (FRAME_ASK_GROUP) are handled in group_ask.c, group_link.c and group_reply.c. */

#endif
