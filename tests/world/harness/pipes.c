/* The simulated network process's ends of pipes. Their bytes pass through the engines, the carrier's too. */
#include "node/net/reach.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static struct world_pipe **place_of(struct world_node *node, uint64_t number) {
    struct world_pipe **at = &node->pipes;
    while (*at && (*at)->number != number) at = &(*at)->next;
    return at;
}

static void pipe_down(struct world_node *node, struct world_pipe **at, const char *why) {
    struct world_pipe *pipe = *at;
    *at = pipe->next;
    if (why) net_tell_engine(node, FRAME_NET_DOWN, pipe->number, bytes_of_text(why));
    tube_free(&pipe->tube);
    free(pipe);
}

void pipes_end(struct world_node *node, size_t other) {
    for (struct world_pipe **at = &node->pipes; *at;)
        if (other == SIZE_MAX || (*at)->other == other)
            pipe_down(node, at, other == SIZE_MAX ? nullptr : "the line is cut");
        else
            at = &(*at)->next;
}

static void pipe_open(struct world_node *node, const struct frame *frame) {
    struct world *world = node->world;
    const size_t self = (size_t)(node - world->nodes);
    const uint8_t *key = frame->body.data + 1;
    size_t other = 0;
    assert_int_equal(frame->body.size, 1 + CURVE_KEY_BYTES);
    while (other < world->node_count && memcmp(world->nodes[other].curve_public, key, CURVE_KEY_BYTES) != 0) other++;
    if (other == world->node_count || (world->cut[self][other] && !world->piped[self][other])) {
        net_tell_engine(node, FRAME_NET_DOWN, (uint32_t)frame->tag, bytes_of_text(reach_text(REACH_SILENT)));
        return;
    }
    struct world_pipe *pipe = malloc(sizeof *pipe);
    assert_non_null(pipe);
    *pipe = (struct world_pipe){.next = node->pipes, .number = (uint32_t)frame->tag, .other = other};
    tube_open(&pipe->tube, frame->body.data[0] != 0, node->curve_public, key, &world->random);
    node->pipes = pipe;
}

/* False: the pipe is broken. */
static bool news_tell(struct world_node *node, struct world_pipe *pipe) {
    SCOPED struct buf data = {0}, body = {0};
    uint8_t number[8];
    for (uint64_t amount = 0;; buf_clear(&body)) {
        switch (tube_next(&pipe->tube, &amount, &data)) {
        case TUBE_QUIET: return true;
        case TUBE_BROKEN: return false;
        case TUBE_UP:
            buf_put_u8(&body, NET_UP_PIPED | (pipe->tube.calls ? NET_UP_OUTBOUND : 0));
            buf_put_raw(&body, node->world->nodes[pipe->other].curve_public, CURVE_KEY_BYTES);
            net_tell_engine(node, FRAME_NET_UP, pipe->number, bytes_of_buf(&body));
            break;
        case TUBE_MESSAGE: net_tell_engine(node, FRAME_NET_MESSAGE, pipe->number, bytes_of_buf(&data)); break;
        case TUBE_PIECE:
            put_be64(number, amount);
            buf_put_raw(&body, number, 8);
            buf_put(&body, bytes_of_buf(&data));
            net_tell_engine(node, FRAME_NET_PIPED, pipe->number, bytes_of_buf(&body));
            break;
        case TUBE_SENT:
            put_be32(number, (uint32_t)amount);
            net_tell_engine(node, FRAME_NET_SENT, pipe->number, bytes_of(number, 4));
            break;
        }
    }
}

bool pipes_frame(struct world_node *node, const struct frame *frame) {
    if (frame->type == FRAME_NET_PIPE_OPEN) pipe_open(node, frame);
    struct world_pipe **at = place_of(node, frame->tag);
    if (!*at || frame->type == FRAME_NET_ALLOW) return false;
    if (frame->type == FRAME_NET_SEND) tube_send(&(*at)->tube, frame->body);
    if (frame->type == FRAME_NET_PIPE)
        tube_take(&(*at)->tube, get_be64(frame->body.data), bytes_of(frame->body.data + 8, frame->body.size - 8));
    if (frame->type == FRAME_NET_CLOSE || !news_tell(node, *at)) pipe_down(node, at, "closed");
    return true;
}
