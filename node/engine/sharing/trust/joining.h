/* joining: the running node uses a partner's invitation code for a console user, as `comity join` does for an operator; both judge
   the cards in node/identity/guest.h. The network process dials the address in the code, under its rules for any partner's
   address. One exchange runs at a time. It is kept in memory, so a restart ends it; the same code then resumes it. */
#ifndef NODE_JOINING_H
#define NODE_JOINING_H

#include "node/base/endpoint.h"
#include "node/engine/base/runtime/principal.h"
#include "node/engine/base/runtime/state.h"
#include "node/identity/guest.h"

/* A flag in the tags of FRAME_RESOLVE and of the network process, above the numbers of the core's links. */
#define JOINING_LINK (UINT64_C(1) << 40)

struct frame;

/* Whose move it is. In this order. */
enum joining_step {
    JOINING_CALLING, /* the cards are on their way */
    JOINING_REVIEW,  /* a person here has to accept */
    JOINING_AGREED,  /* the inviting agency has to accept */
    JOINING_PINNED,  /* it is told that it is pinned */
    JOINING_DONE,
    JOINING_FAILED,
};

struct joining {
    enum joining_step step;
    struct guest guest;
    struct invitation_keys keys;
    char target[ENDPOINT_BYTES_MAX]; /* the address in the code */
    char wanted[TRUST_NAME_BYTES_MAX + 1];
    char by[PRINCIPAL_TEXT_BYTES]; /* who accepted */
    bool alone;                    /* the introduced agencies are not pinned */
    bool removed;                  /* the inviting agency was pinned here before, and was removed */
    uint64_t link;                 /* the tag of the newest dial; frames of earlier ones are ignored */
    unsigned tries;                /* dials since the host last answered */
    /* monotonic: when to dial again, when an answer is overdue (0: neither), and when the code has expired at the latest */
    uint64_t dial_ms, answer_ms, ends_ms;
    uint32_t introduced; /* agencies that were pinned on the host's word */
    const char *cause;   /* why it failed, as a keyword; `problem` has the sentence */
    char problem[TRUST_PROBLEM_MAX];
};
MODULE_STATE(joining);

void joining_free(struct engine *engine);
void joining_work(struct engine *engine);
/* Takes a frame of the network process whose tag has JOINING_LINK. */
void joining_on_frame(struct engine *engine, const struct frame *frame);
void joining_net_restarted(struct engine *engine);

#endif
