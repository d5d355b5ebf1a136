/* invitations: another agency joins with a code that an operator here read out to it (gossip/statements/invitation.h). The guest
   connects to a separate listener of this node (node/net/net_invite.c) and may only exchange cards. One invitation is open at a
   time. It is kept in memory, so a restart ends it.
   Nothing is pinned before both operators have agreed. This node pins first and reports that; then the guest pins and reports that,
   and the code is used up. If the connection breaks in between, the guest runs `comity join` again with the same code, and the
   exchange resumes. */
#ifndef NODE_INVITATIONS_H
#define NODE_INVITATIONS_H

#include "gossip/statements/invitation.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/principal.h"
#include "node/identity/trust_files.h"
#include "node/engine/base/runtime/state.h"

#define INVITATION_TRIES_MAX 32 /* the invitation ends after this many cards, valid or not, from anyone with the code */
/* how long the listener stays up after the invitation ends, so that the last message reaches the guest */
#define INVITATION_END_MS 2000

struct client;
struct engine;
struct frame;
struct matter_visitor;

struct invitation {
    bool open;
    bool listening;    /* the network process has reported that the invitation's listener is up */
    char problem[160]; /* why the listener is not running, or why the invitation ended */
    struct invitation_keys keys;
    char code[INVITATION_CODE_BYTES];
    uint64_t ends_ms, ends_wall_ms; /* when the invitation expires: by the monotonic clock, and by the wall clock for display */
    char wanted[TRUST_NAME_BYTES_MAX + 1];
    unsigned tries;
    struct card_file guest;              /* the guest's card; zeros until it arrives */
    char name[TRUST_NAME_BYTES_MAX + 1]; /* the name under which the guest is pinned */
    uint64_t came_ms;                    /* when the guest's card arrived (wall clock) */
    char by[PRINCIPAL_TEXT_BYTES];       /* the operator who made or accepted the invitation */
    bool accepted, agreed;               /* accepted: the operator here has consented to pinning; agreed: the guest has */
    /* pinned: this node has pinned the guest; used: both sides have pinned each other */
    bool pinned, used;
    char (*partners)[TRUST_NAME_BYTES_MAX + 1]; /* the partners that are introduced to the guest, and the guest to them */
    uint32_t partner_count;
};
MODULE_LATE_STATE(invitation);

void invitation_free(struct engine *engine);
void invitation_work(struct engine *engine);
void invitation_matters(struct engine *engine, const struct matter_visitor *visitor);
/* Handlers for FRAME_NET_INVITED and FRAME_NET_GUEST, and for a restart of the network process. */
void invitation_on_net(struct engine *engine, const struct frame *frame);
void invitation_net_restarted(struct engine *engine);

#endif
