/* A node's ends of pipes. Their bytes travel as PIPE messages over the world's links, through the carrier's real core. */
#include "tests/sim/item.h"
#include "tests/sim/carriers/tube.h"
#include "tests/sim/world.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

struct world_pipe {
    struct world_pipe *next;
    uint32_t number;
    size_t other;
    struct tube tube;
};

static struct world_pipe **place_of(struct world *world, size_t node, uint32_t number) {
    struct world_pipe **at = &world->nodes[node].pipes;
    while (*at && (*at)->number != number) at = &(*at)->next;
    return at;
}

static void turn_soon(struct world *world, size_t node, uint32_t number) { item_new(world, ITEM_PIPE, node, 0)->number = number; }

void world_pipe_open(struct world *world, size_t node, const struct action *action) {
    struct world_node *self = &world->nodes[node];
    struct world_pipe *pipe = malloc(sizeof *pipe);
    assert(pipe);
    *pipe = (struct world_pipe){
        .next = self->pipes, .number = action->pipe_open.link, .other = world_curve_of(world, action->pipe_open.curve_public)};
    tube_open(&pipe->tube, action->pipe_open.calls, self->identity.curve_public, action->pipe_open.curve_public, &world->random);
    self->pipes = pipe;
    world->pipes_made++;
    turn_soon(world, node, pipe->number);
}

void world_pipe_take(struct world *world, size_t node, const struct action *action) {
    struct world_pipe *pipe = *place_of(world, node, action->pipe.link);
    if (!pipe) return;
    tube_take(&pipe->tube, action->pipe.received, action->pipe.data);
    turn_soon(world, node, pipe->number);
}

void world_pipe_send(struct world *world, size_t node, const struct action *action) {
    struct world_pipe *pipe = *place_of(world, node, action->send.link);
    if (!pipe) return;
    if (!world->unchecked) check_send(world, node, pipe->other, pipe->number, action->send.bytes);
    tube_send(&pipe->tube, action->send.bytes);
    turn_soon(world, node, pipe->number);
}

static void pipe_drop(struct world_pipe **at) {
    struct world_pipe *pipe = *at;
    *at = pipe->next;
    tube_free(&pipe->tube);
    free(pipe);
}

void world_pipe_close(struct world *world, size_t node, uint32_t number) {
    struct world_pipe **at = place_of(world, node, number);
    if (!*at) return;
    pipe_drop(at);
    item_new(world, ITEM_DOWN, node, 0)->number = number;
}

void world_pipes_lose(struct world *world, size_t node) {
    while (world->nodes[node].pipes) pipe_drop(&world->nodes[node].pipes);
}

void world_pipe_turn(struct world *world, size_t node, uint32_t number) {
    SCOPED struct buf data = {0};
    struct event event;
    uint64_t amount = 0;
    for (struct world_pipe *pipe; (pipe = *place_of(world, node, number)) != nullptr; world_step(world, node, &event)) {
        switch (tube_next(&pipe->tube, &amount, &data)) {
        case TUBE_QUIET: return;
        case TUBE_BROKEN:
            world->pipes_broken++;
            world_pipe_close(world, node, number);
            return;
        case TUBE_UP:
            event = (struct event){.kind = EVENT_LINK_UP, .link_up = {.link = number, .outbound = pipe->tube.calls}};
            memcpy(event.link_up.curve_public, world->nodes[pipe->other].identity.curve_public, CURVE_KEY_BYTES);
            break;
        case TUBE_MESSAGE:
            event = (struct event){.kind = EVENT_MESSAGE, .message = {.link = number, .bytes = bytes_of_buf(&data)}};
            break;
        case TUBE_PIECE: event = (struct event){.kind = EVENT_PIPED, .piped = {number, amount, bytes_of_buf(&data)}}; break;
        case TUBE_SENT: event = (struct event){.kind = EVENT_SENT, .sent = {.link = number, .bytes = (uint32_t)amount}}; break;
        }
    }
}
