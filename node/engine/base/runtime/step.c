#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/process/keyd.h"

#include <stdlib.h>

/* Passes events to the gossip core, and sends frames to the other processes. */

enum err engine_step(struct engine *engine, struct event *event) {
    event->now_ms = engine_wall_ms(engine);
    event->monotonic_ms = engine_monotonic_ms(engine);
    enum err err = gossip_step(engine->gossip, event, &engine->actions);
    if (err == ERR_MEMORY) return err;
    engine->act(engine);
    return err;
}

void engine_must_step(struct engine *engine, struct event *event) {
    if (engine_step(engine, event) != OK) engine_fail(engine, "out of memory in the gossip core");
}

void engine_follow_up(struct engine *engine, const struct follow_up *follow_up) {
    struct follow_up *grown = array_room(engine->follow_ups, engine->follow_up_count, &engine->follow_up_capacity, sizeof *grown);
    if (!grown) {
        engine_fail(engine, "out of memory");
        return;
    }
    engine->follow_ups = grown;
    engine->follow_ups[engine->follow_up_count++] = *follow_up;
}

void engine_settle(struct engine *engine) {
    /* What follows from earlier commits is the node's own doing, also if a request waits for it. */
    const struct acting acting = *acting_of(engine);
    *acting_of(engine) = (struct acting){0};
    store_wait(engine->store);
    engine->completed(engine);
    *acting_of(engine) = acting;
}

/* Queues a frame for another process. While that process is down, frames are dropped; requests are repeated once FRAME_PEER reports
   its restart. */
static void to_peer(struct engine *engine, enum role role, enum frame_type type, uint64_t tag, struct bytes body) {
    struct channel *channel = &engine->child.peers[role];
    if (channel->fd >= 0 && channel_queue(channel, type, tag, body) != OK) channel_close(channel);
}

void engine_to_key(struct engine *engine, enum frame_type type, uint64_t tag, struct bytes body) {
    to_peer(engine, ROLE_KEY, type, tag, body);
}

void engine_sign(struct engine *engine, uint64_t tag, const struct sign_subject *subject) {
    SCOPED struct buf body = {0};
    if (schema_write(&body, key_sign_schema(), subject) == OK)
        engine_to_key(engine, FRAME_KEY_SIGN, tag, bytes_of_buf(&body));
    else
        engine_fail(engine, "out of memory for a signature");
}

void engine_to_net(struct engine *engine, enum frame_type type, uint64_t tag, struct bytes body) {
    to_peer(engine, ROLE_NET, type, tag, body);
}
