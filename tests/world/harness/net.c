#define _GNU_SOURCE /* memmem */
/* The simulated network: it plays every node's network process and the connections, as the engines see them
   (node/control/frame.h). */
#include "node/net/reach.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define WAY_MS 10 /* latency of a message */

void net_tell_engine(struct world_node *node, enum frame_type type, uint32_t link, struct bytes body) {
    node->awake = true;
    if (node->engine) assert_int_equal(channel_send(&node->engine_net, type, link, body), OK);
}

/* --- links --- */

static struct world_link *link_find(struct world *world, size_t node, uint64_t number, int *end) {
    for (size_t i = 0; i < world->link_count; i++)
        for (*end = 0; *end < 2; ++*end)
            if (world->links[i].node[*end] == node && world->links[i].number[*end] == number) return &world->links[i];
    return NULL;
}

static void end_down(struct world *world, struct world_link *link, int end, const char *why) {
    if (!link->up[end]) return;
    link->up[end] = false;
    net_tell_engine(&world->nodes[link->node[end]], FRAME_NET_DOWN, link->number[end], bytes_of_text(why));
}

static void end_up(struct world *world, struct world_link *link, int end) {
    const struct world_node *other = &world->nodes[link->node[!end]];
    struct buf body = {0};
    link->up[end] = true;
    buf_put_u8(&body, end == 0);
    buf_put(&body, bytes_of(other->curve_public, CURVE_KEY_BYTES));
    buf_put_text(&body, other->endpoint);
    net_tell_engine(&world->nodes[link->node[end]], FRAME_NET_UP, link->number[end], bytes_of_buf(&body));
    buf_free(&body);
}

static bool allowed(const struct world_node *node, const uint8_t *key) {
    for (size_t at = 0; at + CURVE_KEY_BYTES <= node->allowed.size; at += CURVE_KEY_BYTES)
        if (memcmp(node->allowed.data + at, key, CURVE_KEY_BYTES) == 0) return true;
    return false;
}

/* Returns a new link, reusing the slot of a closed link that has no messages left. */
static struct world_link *link_new(struct world *world) {
    for (size_t i = 0; i < world->link_count; i++) {
        bool busy = world->links[i].up[0] || world->links[i].up[1];
        for (const struct world_message *message = world->messages; message && !busy; message = message->next)
            busy = message->link == &world->links[i];
        if (!busy) return &world->links[i];
    }
    assert_true(world->link_count < WORLD_LINKS_MAX);
    return &world->links[world->link_count++];
}

static void dial(struct world *world, size_t from, const struct frame *frame) {
    const struct world_node *dialler = &world->nodes[from];
    for (size_t to = 0; to < world->node_count && frame->body.size >= CURVE_KEY_BYTES; to++) {
        const struct world_node *node = &world->nodes[to];
        if (!node->engine || world->cut[from][to] || memcmp(frame->body.data, node->curve_public, CURVE_KEY_BYTES) != 0) continue;
        if (!allowed(node, dialler->curve_public)) {
            net_tell_engine(&world->nodes[from], FRAME_NET_DOWN, (uint32_t)frame->tag,
                            bytes_of_text(reach_text(REACH_NOT_ADMITTED)));
            return;
        }
        struct world_link *link = link_new(world);
        *link = (struct world_link){.node = {from, to}, .number = {(uint32_t)frame->tag, world->link_next += 2}};
        end_up(world, link, 0);
        return;
    }
    net_tell_engine(&world->nodes[from], FRAME_NET_DOWN, (uint32_t)frame->tag, bytes_of_text(reach_text(REACH_SILENT)));
}

void net_node_ended(struct world *world, size_t node) {
    pipes_end(&world->nodes[node], SIZE_MAX);
    for (size_t i = 0; i < world->link_count; i++)
        for (int end = 0; end < 2; end++) {
            if (world->links[i].node[end] != node) continue;
            world->links[i].up[end] = false;
            end_down(world, &world->links[i], !end, "the connection was closed");
        }
}

void net_links_end(struct world *world, size_t one, size_t other) {
    pipes_end(&world->nodes[one], other);
    pipes_end(&world->nodes[other], one);
    for (size_t i = 0; i < world->link_count; i++) {
        struct world_link *link = &world->links[i];
        bool meant = (link->node[0] == one && link->node[1] == other) || (link->node[0] == other && link->node[1] == one);
        for (int end = 0; end < 2 && meant; end++) end_down(world, link, end, "the line is cut");
    }
}

bool net_linked(const struct world *world, size_t one, size_t other) {
    for (const struct world_link *link = world->links; link < world->links + world->link_count; link++) {
        bool meant = (link->node[0] == one && link->node[1] == other) || (link->node[0] == other && link->node[1] == one);
        if (meant && link->up[0] && link->up[1]) return true;
    }
    return false;
}

/* --- messages --- */

/* The bytes are left out: a ledger's hash, which nodes tell each other, depends on process ids and paths. */
static void digest_add(struct world *world, size_t from, size_t size) {
    const uint64_t words[] = {world->now_ms, from, size, world->link_next};
    for (size_t i = 0; i < countof(words); i++) world->digest = (world->digest ^ words[i]) * 0x100000001b3u;
}

static void send(struct world *world, size_t from, const struct frame *frame) {
    int end;
    struct world_link *link = link_find(world, from, frame->tag, &end);
    if (!link || !link->up[end]) return;
    /* Statement types begin with "comity-". The network process must never see one in the clear. */
    assert_null(memmem(frame->body.data, frame->body.size, "comity-", strlen("comity-")));
    struct world_message *message = calloc(1, sizeof *message), **at = &world->messages;
    assert_non_null(message);
    uint64_t due_ms = world->now_ms + WAY_MS + world->nodes[from].slow_ms + world->nodes[link->node[!end]].slow_ms;
    if (due_ms > link->due_ms[!end]) link->due_ms[!end] = due_ms;
    *message = (struct world_message){.link = link, .to = !end, .due_ms = link->due_ms[!end]};
    digest_add(world, from, frame->body.size);
    buf_put(&message->body, frame->body);
    if (world->wire) buf_put(world->wire, frame->body);
    while (*at && (*at)->due_ms <= message->due_ms) at = &(*at)->next;
    message->next = *at;
    *at = message;
}

/* Delivers a message. The receiver learns of an inbound link with the link's first message. */
static void arrive(struct world *world, struct world_message *message) {
    struct world_link *link = message->link;
    int to = message->to;
    uint8_t size[4];
    if (!link->up[!to]) return;
    put_be32(size, (uint32_t)message->body.size);
    net_tell_engine(&world->nodes[link->node[!to]], FRAME_NET_SENT, link->number[!to], bytes_of(size, sizeof size));
    if (to == 1 && !link->up[1]) end_up(world, link, 1);
    if (link->up[to])
        net_tell_engine(&world->nodes[link->node[to]], FRAME_NET_MESSAGE, link->number[to], bytes_of_buf(&message->body));
}

bool net_deliver(struct world *world) {
    bool some = false;
    while (world->messages && world->messages->due_ms <= world->now_ms) {
        struct world_message *message = world->messages;
        world->messages = message->next;
        arrive(world, message);
        buf_free(&message->body);
        free(message);
        some = true;
    }
    return some;
}

void net_free(struct world *world) {
    while (world->messages) {
        struct world_message *message = world->messages;
        world->messages = message->next;
        buf_free(&message->body);
        free(message);
    }
}

/* --- what an engine asks of its network process --- */

static void allow(struct world *world, size_t index, struct bytes keys) {
    struct world_node *node = &world->nodes[index];
    buf_clear(&node->allowed);
    buf_put(&node->allowed, keys);
    for (size_t i = 0; i < world->link_count; i++)
        for (int end = 0; end < 2; end++) {
            struct world_link *link = &world->links[i];
            if (link->node[end] != index || !link->up[end]) continue;
            if (allowed(node, world->nodes[link->node[!end]].curve_public)) continue;
            end_down(world, link, end, "its key is not allowed any more");
            end_down(world, link, !end, "the connection was closed");
        }
}

bool net_frames(struct world_node *node) {
    struct world *world = node->world;
    size_t index = (size_t)(node - world->nodes);
    struct frame frame;
    bool some = false;
    int end;
    if (channel_fill(&node->engine_net) != OK) return false;
    while (channel_next(&node->engine_net, &frame) == OK) {
        some = true;
        if (pipes_frame(node, &frame)) continue;
        if (frame.type == FRAME_NET_ALLOW) allow(world, index, frame.body);
        if (frame.type == FRAME_NET_DIAL) dial(world, index, &frame);
        if (frame.type == FRAME_NET_SEND) send(world, index, &frame);
        struct world_link *link = frame.type == FRAME_NET_CLOSE ? link_find(world, index, frame.tag, &end) : NULL;
        if (!link) continue;
        end_down(world, link, end, "closed");
        end_down(world, link, !end, "the connection was closed");
    }
    return some;
}
