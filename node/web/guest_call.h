/* guest_call: a request on the guests' port, whose sender the engine has admitted. Guests share no memory and few links to the
   engine with the agency's own tools, so however many of them are slow, those go on. */
#ifndef NODE_GUEST_CALL_H
#define NODE_GUEST_CALL_H

#include "node/control/requests_login.h"
#include "node/web/web_state.h"

struct guest_call {
    struct told_guest told;
    struct fair_slots *turns;                /* at the engine */
    struct guest_use *use;                   /* what the guest's requests hold; null: it is not admitted */
    _Atomic uint64_t *own_bytes, *all_bytes; /* of the bodies and answers under way: the guest's, and all guests' */
    size_t body_max;
    /* Called when all of the answer has been sent; may be null. The route keeps what it needs in `note`. */
    void (*delivered)(struct web_request *request);
    alignas(uint64_t) uint8_t note[32];
};

/* Counts memory that the request holds until it ends. */
static inline void guest_call_holds(struct web_request *request, size_t size) {
    if (!request->guest->use) return;
    request->answer_bytes += size;
    atomic_fetch_add(request->guest->own_bytes, size);
    atomic_fetch_add(request->guest->all_bytes, size);
}

/* Waits for the guest's turn at the engine, which link_pool_take needs. Give it back with fair_slots_give. False: try later. */
static inline bool guest_call_turn(const struct web_request *request, size_t *slot) {
    return fair_slots_take(request->guest->turns, get_be64(request->guest->told.id), WEB_CALL_WAIT_MS, slot);
}

/* web_ask in the guest's turn. `end` may be null. */
static inline enum err guest_call_ask(struct web_request *request, const struct link_question *question, struct link_end *end) {
    size_t slot;
    if (!guest_call_turn(request, &slot)) return ERR_BUSY;
    const enum err err = web_ask(request->web, &request->user.proof, question, end, nullptr);
    fair_slots_give(request->guest->turns, slot);
    return err;
}

#endif
