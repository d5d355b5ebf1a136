/* groups: the groups known to this node. Their rosters determine the recipients of a publication, the agencies to refuse, and the
   group messages to send. PROTOCOL.md 5.7; the decisions are made in gossip/statements/group.h. Part of the engine. */
#ifndef NODE_GROUPS_H
#define NODE_GROUPS_H

#include "gossip/statements/group.h"
#include "gossip/records/marks.h"
#include "gossip/statements/membership.h"
#include "gossip/policy/policy.h"
#include "gossip/codec/schema.h"
#include "node/control/frame.h"
#include "node/engine/runtime/answer.h"
#include "node/engine/policy/group_names.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/state.h"

#define GROUPS_TYPE       "comity-group"
#define GROUPS_OF_ONE_MAX 64 /* groups introduced by one other agency */

#define GROUPS_NEWCOMERS_MAX LIMIT_GROUP_MEMBERS /* newcomers to one group who are waiting for its history */

struct client;
struct page;
struct recall;

/* The roster is known, except in a hidden group: there a non-admin knows only the admins' statements. */
struct group_known {
    uint8_t id[HASH_BYTES];
    uint8_t introducer[AGENCY_ID_BYTES]; /* the agency that announced it first */
    struct group *group;                 /* the group's roster; null if none is known */
    /* Used when `group` is null; else any notice of the group's end that admins sent to a former member. */
    struct membership membership;
    uint64_t left_ms;                        /* when this agency left, even if the admins do not know yet; 0: it has not left */
    uint8_t agreement_id[HASH_BYTES];        /* the linked agreement; zeros: none */
    char case_ref[MARKS_NAME_BYTES_MAX + 1]; /* the linked case; "": none */
    uint64_t linked_ms;                      /* when an admin last set the link; 0: never */
    struct buf agreed;                       /* agencies that agreed to join: agency id (32 bytes) and time (8) each */
    uint64_t changes;                        /* membership changes since the start: a change ends open publications to the group */
    uint8_t told[HASH_BYTES];          /* the version in force that this node, as one of its signers, announced to the members */
    bool over;                         /* the group's end was seen, and its handling has begun */
    uint64_t purge_from, purge_cursor; /* start and position of the walk that withdraws the group's objects; 0: no walk */
    uint64_t purge_late;               /* objects that arrived during the walk are checked afterwards from this cursor; 0: none */
    bool purged;                       /* purged once since the start: not reported again */
    /* Agencies that still need this node's objects from before they joined. */
    uint8_t newcomers[GROUPS_NEWCOMERS_MAX][AGENCY_ID_BYTES];
    size_t newcomer_count;
    uint64_t pass_cursor;    /* at the admins of a hidden group: objects before this cursor were passed on */
    uint64_t pass_old_until; /* with history: objects up to here go only to members who joined after the object */
    bool history_begun, history_over;
    uint64_t history_cursor, history_until; /* position and end of the history walk */
    bool history_apart;   /* some objects may go to only some newcomers: a walk for each follows the walk for all */
    size_t history_alone; /* the newcomer of the current walk, from 1; 0: all */
};

/* A group's data besides its roster. Stored in meta under "secret/group-more/" and 16 bytes of the id, unless it is all empty. */
struct group_more {
    struct bytes ending; /* the membership, encoded */
    uint64_t left_ms;
    struct bytes agreed;
    struct bytes agreement, case_ref;
    uint64_t linked_ms;
};
SCHEMA_FOR(group_more);

struct groups {
    struct group_known *list[LIMIT_GROUPS];
    size_t count, over;   /* over: the number of groups whose end was seen */
    struct buf marked;    /* the item being published, with its group added to its marks */
    uint64_t look_due_ms; /* time of the next check for ended groups */
    struct group_names names;
};
MODULE_STATE(groups);

enum err groups_load(struct engine *engine) MUST_USE; /* once the store is open */
void groups_free(struct engine *engine);

/* Accessors that work with or without a known roster. */
const char *group_name(const struct group_known *known);
enum tlp group_ceiling(const struct group_known *known);
enum roster_phase group_phase(const struct group_known *known, uint64_t now_ms);
/* The status of an agency in the group. In a hidden group only this agency's and the admins' are known; others are ROSTER_NEVER. */
enum roster_place group_standing(const struct engine *engine, const struct group_known *known,
                                 const uint8_t agency_id[static AGENCY_ID_BYTES]);

bool group_admin(const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]);
bool group_led(const struct engine *engine, const struct group_known *known); /* is this agency one of its admins? */

/* In a hidden group, only the admins know the members. Must this node keep the agency's name out of reports on the group's objects?
   Never that of an admin, or of this agency. */
#define GROUP_MEMBER_NAMELESS "(a member of the group)"
bool group_hidden(const struct group_known *known);
bool group_conceals(const struct engine *engine, const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]);

struct group_known *groups_find(const struct engine *engine, const uint8_t id[static HASH_BYTES]);
/* Is `name` the group's name, or at least 8 digits of its id? */
bool group_is_named(const struct group_known *known, struct bytes name);
/* Finds a group by such a name. A whole id matches only that group, whatever other groups are called. ERR_NOT_FOUND; ERR_EXISTS:
   several groups have that name, and none or more than one is active. */
enum err groups_named(const struct engine *engine, struct bytes name, struct group_known **out) MUST_USE;

/* When the agency agreed to join the group; 0: it has not, or this node does not know. */
uint64_t group_agreed_ms(const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Adds a group's state to a batch, under the group's key. */
enum err group_keep(struct store_batch *batch, const struct group_known *known) MUST_USE;
void group_keep_now(struct engine *engine, const struct group_known *known); /* in a batch of its own */
/* Adds a group to the list. ERR_LIMIT. */
enum err groups_add(struct engine *engine, struct group_known *known) MUST_USE;
void group_known_free(struct group_known *known);

/* Facts for policy_decide about one reader: every known group, with the agency's status in it. Borrowed until the next call. */
size_t groups_facts(struct engine *engine, enum policy_exit exit, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const struct policy_group **out);
/* Had the author been removed from this group when its object arrived? Such an object is never shown. */
bool groups_shut_out(const struct engine *engine, struct bytes group_id, const uint8_t author_id[static AGENCY_ID_BYTES],
                     uint64_t arrived_ms);
/* Returns the item with the group's id added to its marks, and with the group's linked case unless the item has a case. `scratch`
   holds the result. An item that cannot be marked is returned unchanged, and is then refused as malformed. */
struct bytes groups_mark(const struct engine *engine, const uint8_t *group_id, struct bytes encoded, struct buf *scratch);

/* group_tell.c: messages to other agencies */
/* Announces a version that this node has just signed: to the admins while signatures are missing, to all once it is in force.
   `before` is the preceding roster. Does nothing if there is nothing to announce. */
enum err group_tell(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct roster *before,
                    struct bytes version) MUST_USE;
/* Handler of GROUPS_TYPE. */
statement_handler group_hear;
bool group_belongs(const struct engine *engine, const struct group_known *known); /* is, or was, this agency one of its members? */
/* Export the group state for other nodes of this agency, and merge the state that such a node sent. */
struct copy_visitor {
    void (*visit)(void *context, struct bytes value, struct bytes essence); /* essence: the part that is equal at all nodes */
    void *context;
};
void group_copies(const struct engine *engine, const struct copy_visitor *visitor);
enum err group_copy_take(struct engine *engine, struct store_batch *batch, struct bytes value) MUST_USE;
/* Handles a new roster in force: notices, open publications, history, the group's end. */
void group_changed(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct roster *before);
/* group_purge.c: continues the work for ended groups, whether the end was announced or its time has come. */
void groups_pump(struct engine *engine);
/* Call while a received item is being stored. An item of an ended group is removed again. */
void groups_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);

/* group_history.c: a group's earlier objects, for newcomers */
void group_history_add(struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]);
void group_history_free(struct engine *engine);
void group_history_again(struct engine *engine, const struct group_known *known); /* of this group, or (null) of any */
bool group_history_pump(struct engine *engine);                                   /* false: nothing to do */

/* group_pass.c: in hidden groups, the admins forward members' contributions to the other members */
bool group_pass_pump(struct engine *engine); /* false: nothing to do now */
/* May agency `via` pass objects of the group on to this node's agency without a further permission? */
bool groups_passes(const struct engine *engine, struct bytes group_id, const uint8_t via[static AGENCY_ID_BYTES]);
/* Marks the page's items that belong to the group, including re-shared ones. False: there are none. */
bool group_page_marks(const struct page *page, const uint8_t group_id[static HASH_BYTES], struct recall *marked);

/* group_ask.c, group_link.c, group_reply.c: FRAME_ASK_GROUP */

#endif
