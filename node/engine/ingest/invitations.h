/* invitations: another agency comes in by a code that an operator here read to it (gossip/invitation.h). The guest speaks to this node through a
   listener of its own (node/net/net_invite.c), and may only exchange cards. One invitation is open at a time; it is kept in memory, so that a
   restart ends it.

   Nothing is pinned before both operators agreed. This node pins first and says so; then the guest pins and says so, and the code is used up. Whoever
   loses the line in between runs `comity join` again with the same code: it goes on where it was. */
#ifndef NODE_INVITATIONS_H
#define NODE_INVITATIONS_H

#include "gossip/invitation.h"
#include "node/engine/runtime/answer.h"
#include "node/identity/trust_files.h"
#include "node/engine/runtime/state.h"

#define INVITATION_TRIES_MAX 32   /* cards from whoever has the code, good or bad; then the invitation ends */
#define INVITATION_END_MS    2000 /* the last word to the guest is on its way */

struct client;
struct engine;
struct frame;
struct matter_visitor;

struct invitation {
    bool open;
    bool listening;    /* the network process says so */
    char problem[160]; /* why it does not listen, or why it ended */
    struct invitation_keys keys;
    char code[INVITATION_CODE_BYTES];
    uint64_t ends_ms, ends_wall_ms; /* by the monotonic clock; for people */
    char wanted[TRUST_NAME_BYTES_MAX + 1];
    unsigned tries;
    struct card_file guest;                     /* who came; zeros before */
    char name[TRUST_NAME_BYTES_MAX + 1];        /* what it is pinned as */
    uint64_t came_ms;                           /* wall clock */
    bool accepted, agreed;                      /* here; there */
    bool pinned, used;                          /* here; on both sides */
    char (*partners)[TRUST_NAME_BYTES_MAX + 1]; /* who are introduced to the guest, and the guest to them */
    uint32_t partner_count;
};
MODULE_LATE_STATE(invitation);

void invitation_free(struct engine *engine);
void invitation_work(struct engine *engine);
void invitation_matters(struct engine *engine, const struct matter_visitor *visitor);
/* FRAME_NET_INVITED and FRAME_NET_GUEST; and the network process has started again. */
void invitation_on_net(struct engine *engine, const struct frame *frame);
void invitation_net_restarted(struct engine *engine);

#endif
