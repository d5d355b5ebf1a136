/* following: a community is a group that its members follow. Thirty agencies cannot each pin and unpin every other by hand, and
   must not hand that to a centre either. So each decides once that the group's signed roster may do it, up to a label.

   The admins s and t add n to "network". Their nodes send n's card to the members and the members' cards to n, as introductions.
   The roster lists n's id, which is the hash of its first record, so whoever brings the card need not be believed. Member m pins n,
   and n pins m. What a pin by a roster may have, and what a removal does, is in node/engine/base/policy/follows.h.

   A member waits for a person if it was pinned here before and removed, if pin_card refuses its name, or if it is one of too many.
   profiles.h has what members say of themselves, and told.h who still lacks a card or a profile. PROTOCOL.md 5.20 */
#ifndef NODE_FOLLOWING_H
#define NODE_FOLLOWING_H

#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/groups.h"
#include "node/identity/trust_files.h"

struct matter_visitor;

/* Why a member of a followed group is not pinned. */
enum following_wait { FOLLOWING_NO_CARD, FOLLOWING_TOO_MANY, FOLLOWING_REFUSED };

struct following_waiter {
    uint8_t group_id[HASH_BYTES], agency_id[AGENCY_ID_BYTES];
    enum following_wait why;
    char name[AGENCY_NAME_BYTES_MAX + 1]; /* its own, or the start of its fingerprint */
    char problem[200];                    /* of FOLLOWING_REFUSED */
};

struct following {
    struct buf waiters;        /* struct following_waiter, as of the last look */
    struct buf unblocking;     /* follows_unblocking, as the consumers of blocking exports know it */
    struct buf proposed;       /* the starts of the hashes of own waiting rosters whose new members' cards were sent */
    uint64_t changes;          /* of pins, rosters and introductions, at the last look */
    uint64_t look_ms, tell_ms; /* monotonic: the next look without a change, and the next round of cards and profiles */
    uint64_t changed_ms;       /* monotonic: the last change */
    uint64_t limits_at;        /* 1 + follows_changes when `limits` were found */
    struct buf limits;         /* for each of engine->names, the labels that the policy refuses it (community_matters.c) */
};
MODULE_STATE(following);

void following_free(struct engine *engine);
void following_work(struct engine *engine);

/* Does the roster still pin: the group runs, and this agency is a member? */
bool following_governs(const struct engine *engine, const struct group_known *known);
/* Stores the decision, for all nodes of the agency. It covers the roster's rows of now, if this agency has one. */
void following_decide(struct engine *engine, const struct group_known *known, enum tlp label_max, uint64_t decided_ms);
/* Pins the card as the group's roster does. `client` is null if the node acts by itself. */
enum err following_pin(struct engine *engine, const struct client *client, const struct group_known *known, struct bytes card,
                       char name[static TRUST_NAME_BYTES_MAX + 1], char problem[static TRUST_PROBLEM_MAX]);

/* directory.c: the name under which the agency is or was pinned, else the one in its card, else the start of its fingerprint. */
const char *directory_name(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                           char out[static TRUST_NAME_BYTES_MAX + 1]);
/* community_matters.c */
void community_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
