/* A core of level 1 that uses and serves two linked partners, which say anything of PIPE, KEEP, FETCH and FETCHED, and any LEVEL
   body. The input picks keys and tags that exist, so that passages and pipes open. The core says only what it would read itself. */
#include "crypto/selftest.h"
#include "gossip/core/core.h"
#include "node/identity/genesis.h"

#include <stdlib.h>
#include <string.h>

#define NOW_MS       1800000000000ull
#define QUEUED_MAX   64
#define QUEUED_BYTES 1024

static struct genesis nodes[3]; /* the core's own, and the two partners */

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerInitialize(int *, char ***) {
    const struct genesis_options options = {.agency_name = "some", .endpoint = "tcp://192.0.2.1:7000", .now_ms = NOW_MS};
    struct random random;
    const char *what;
    if (selftest_run(&what) != OK) return 1;
    random_init_seed(&random, (const uint8_t[RANDOM_SEED_BYTES]){7});
    for (size_t i = 0; i < 3; i++)
        if (genesis_make(&nodes[i], &options, &random) != OK) return 1;
    return 0;
}

/* The partners are cores too, so that the links open as they always do. A partner's link has the number 2 at its end, and twice its
   index at the core's. */
struct run {
    struct gossip *cores[3];
    uint64_t ms;
    size_t queued; /* events that follow from the steps so far, while the links open */
    struct queued {
        size_t at;
        struct event event;
        uint8_t bytes[QUEUED_BYTES];
    } queue[QUEUED_MAX];
};

static const struct agency_node *node_of(size_t index) { return &nodes[index].agency.nodes[0]; }

static void handshake_queue(struct run *run, size_t at, const struct action *action) {
    struct queued *next = &run->queue[run->queued++];
    if (action->kind == ACTION_SIGN) {
        sign_make(next->bytes, &action->sign.subject, nodes[at].node->sign_seed);
        next->at = at;
        next->event = (struct event){.kind = EVENT_SIGNED, .signed_ = {action->sign.ticket, next->bytes}};
        return;
    }
    if (action->send.bytes.size > QUEUED_BYTES) abort();
    memcpy(next->bytes, action->send.bytes.data, action->send.bytes.size);
    next->at = at == 0 ? action->send.link / 2 : 0;
    next->event = (struct event){.kind = EVENT_MESSAGE,
                                 .message = {at == 0 ? 2 : 2 * (uint32_t)at, bytes_of(next->bytes, action->send.bytes.size)}};
}

static void step(struct run *run, size_t at, struct event event) {
    struct actions actions = {0};
    struct message message;
    event.now_ms = NOW_MS + run->ms;
    event.monotonic_ms = 1000 + run->ms;
    if (gossip_step(run->cores[at], &event, &actions) == ERR_MEMORY || actions.count > 1000) abort();
    for (size_t i = 0; i < actions.count; i++) {
        const struct action *action = &actions.list[i];
        const bool sends = action->kind == ACTION_SEND;
        if (sends && wire_decode(&message, action->send.bytes) != OK) abort();
        if (sends && message.kind == MESSAGE_FETCHED && message.fetch.payload.data) abort(); /* it holds nothing */
        if ((sends || action->kind == ACTION_SIGN) && run->queued < QUEUED_MAX) handshake_queue(run, at, action);
    }
    actions_free(&actions);
}

static void link_up(struct run *run, size_t at, size_t other) {
    struct event event = {.kind = EVENT_LINK_UP, .link_up = {.link = at == 0 ? 2 * (uint32_t)other : 2, .outbound = at != 0}};
    step(run, at,
         (struct event){.kind = EVENT_TRUST, .trust = {bytes_of_buf(&nodes[other].chain), bytes_of_buf(&nodes[other].prekey)}});
    gossip_terms_set(run->cores[at], nodes[other].agency.id, (struct carrier_terms){.used = true, .served = true});
    memcpy(event.link_up.curve_public, node_of(other)->curve_public, CURVE_KEY_BYTES);
    step(run, at, event);
}

static void run_open(struct run *run) {
    for (size_t i = 0; i < 3; i++) {
        struct gossip_options options = {
            .own_chain = bytes_of_buf(&nodes[i].chain), .seed = {(uint8_t)i}, .features = FEATURES_HERE};
        memcpy(options.node_id, node_of(i)->id, NODE_ID_BYTES);
        if (gossip_open(&run->cores[i], &options) != OK) abort();
    }
    for (size_t i = 1; i < 3; i++) {
        link_up(run, 0, i);
        link_up(run, i, 0);
    }
    for (size_t i = 0; i < run->queued; i++) step(run, run->queue[i].at, run->queue[i].event);
    run->queued = QUEUED_MAX;
    if (!carriers_link_of(run->cores[0], peers_find(&run->cores[0]->peers, node_of(2)->id))) abort();
}

static void say(struct run *run, const uint8_t head[static 4], struct bytes data) {
    static const uint8_t zeros[LIMIT_PIPE_PIECE_BYTES];
    struct gossip *core = run->cores[0];
    const uint32_t number = head[0] & 1 ? 2 : 4;
    const bool flag = head[0] & 2;
    struct link *link = links_find(&core->links, number);
    struct peer *peer = peers_find(&core->peers, node_of(head[1] % 3)->id);
    const struct bytes said = head[0] & 4 ? bytes_of(nullptr, 0) : head[0] & 8 ? bytes_of(zeros, sizeof zeros) : data;
    SCOPED struct buf out = {0};
    uint8_t tag[WIRE_TAG_BYTES];
    if (!link) return;
    link_tag(tag, link, bytes_of(peer->node->id, NODE_ID_BYTES));
    switch (head[0] >> 4) {
    case 0:
        wire_keep(&out, tag, 1 + head[2], bytes_of(said.data ? zeros : nullptr, said.data ? WIRE_TICKET_BYTES : 0), flag);
        break;
    case 1: wire_fetch(&out, zeros); break;
    case 2: wire_fetched(&out, zeros, said); break;
    case 3: carriers_learn(core, peer, data); return;
    case 4:
        run->ms += (uint64_t)head[2] * 100;
        step(run, 0, (struct event){.kind = EVENT_TICK});
        return;
    case 5: step(run, 0, (struct event){.kind = EVENT_LINK_DOWN, .link = {.link = number}}); return;
    default: wire_pipe(&out, peer->node->curve_public, head[1] / 64, flag, (uint64_t)head[2] * head[2], said);
    }
    step(run, 0, (struct event){.kind = EVENT_MESSAGE, .message = {number, bytes_of_buf(&out)}});
}

/* The input is a row of steps: three bytes that choose, one of length, and data. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct run run = {0};
    run_open(&run);
    for (size_t length; size >= 4; data += 4 + length, size -= 4 + length) {
        length = data[3] < size - 4 ? data[3] : size - 4;
        say(&run, data, bytes_of(data + 4, length));
    }
    for (size_t i = 0; i < 3; i++) gossip_close(run.cores[i]);
    return 0;
}
