/* One node: its engine and its key service, and the test as their parent process. */
#define _GNU_SOURCE /* memmem */
#include "gossip/core/core.h"
#include "node/base/dir.h"
#include "node/apps/logs/engine/retro.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/sources/sources.h"
#include "node/process/keyd.h"
#include "node/process/proc_spawn.h"
#include "tests/world/parts.h"
#include "node/engine/engine.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static uint64_t wall_ms(const struct clock *clock) {
    const struct world_node *node = (const struct world_node *)clock;
    return world_now_ms(node->world) + (uint64_t)node->ahead_ms;
}
static uint64_t monotonic_ns(const struct clock *clock) { return ((const struct world_node *)clock)->world->now_ms * 1000000u; }

/* --- the parent's start-up messages --- */

static void peer_tell(struct channel *parent, uint8_t role, int fd) {
    uint8_t body[5] = {role};
    assert_int_equal(channel_send_fd(parent, FRAME_PEER, 0, bytes_of(body, sizeof body), fd), OK);
    close(fd);
}

/* Creates a socket pair, keeps one end and returns the other. */
static int end_new(struct channel *ours) {
    int fds[2];
    assert_int_equal(proc_pair(fds), OK);
    channel_init(ours, fds[0]);
    return fds[1];
}

static void key_start(struct world_node *node, struct bytes settings, int engine_fd) {
    struct frame frame;
    int parent = end_new(&node->key_parent);
    assert_int_equal(channel_send(&node->key_parent, FRAME_SETTINGS, 0, settings), OK);
    peer_tell(&node->key_parent, ROLE_ENGINE, engine_fd);
    peer_tell(&node->key_parent, ROLE_NET, end_new(&node->key_net));
    node->keyd = keyd_new(parent, &node->clock);
    assert_non_null(node->keyd);
    assert_int_equal(keyd_open(node->keyd), 0);
    assert_int_equal(keyd_begin(node->keyd), OK);
    assert_int_equal(channel_fill(&node->key_net), OK);
    assert_int_equal(channel_next(&node->key_net, &frame), OK);
    assert_int_equal(frame.type, FRAME_KEY_CURVE);
    memcpy(node->curve_public, frame.body.data, CURVE_KEY_BYTES);
}

/* Switches to this node, whose log goes to its own file meanwhile. */
static void enter(struct world_node *node) {
    node->world->running = node;
    if (node->log_fd >= 0) (void)dup2(node->log_fd, STDERR_FILENO);
}

static void leave(struct world_node *node) {
    node->world->running = NULL;
    if (node->log_fd >= 0) (void)dup2(node->world->err_fd, STDERR_FILENO);
}

static void engine_start(struct world_node *node, struct bytes settings, int key_fd) {
    char why[256] = "";
    int parent = end_new(&node->engine_parent);
    assert_int_equal(channel_send(&node->engine_parent, FRAME_SETTINGS, 0, settings), OK);
    peer_tell(&node->engine_parent, ROLE_KEY, key_fd);
    peer_tell(&node->engine_parent, ROLE_NET, end_new(&node->engine_net));
    node->engine = engine_new(parent, &node->clock);
    assert_non_null(node->engine);
    enter(node);
    int code = engine_prepare(node->engine, why);
    if (code == 0) code = engine_open(node->engine, why);
    if (code == 0) store_wait(node->engine->store); /* finish this node's writes, so that another node's crash cannot affect them */
    static const uint32_t features[] = {[WORLD_BASIC] = FEATURE_CHARTERS | FEATURE_SAY, [WORLD_LEVEL_0] = FEATURES_FULL};
    if (code == 0 && node->level != WORLD_CURRENT) features_write(node->engine->gossip->instance, features[node->level], 0);
    leave(node);
    if (code == 0 || node->crashed) return;
    if (!node->may_refuse) fail_msg("the engine of %s does not start: %s", node->name, why);
    (void)snprintf(node->refusal, sizeof node->refusal, "%s", why);
    node_end(node);
}

void world_start(struct world *world, size_t index) {
    struct world_node *node = &world->nodes[index];
    struct buf yaml = {0}, engine_text = {0}, key_text = {0};
    struct config config;
    struct engine_settings settings;
    struct keyd_settings key = {0};
    char message[CONFIG_ERROR_TEXT_MAX];
    int fds[2];
    node->crash_at = 0;
    if (node->engine) return;
    node->crashed = false;
    node->writes = 0;
    assert_int_equal(dir_read(&yaml, node->dir, DIR_CONFIG, 1 << 20), OK);
    if (config_parse(&config, bytes_of_buf(&yaml), DIR_CONFIG, message) != OK) fail_msg("%s", message);
    engine_settings_of_config(&settings, &config, node->dir);
    (void)snprintf(node->endpoint, sizeof node->endpoint, "%.*s", (int)strcspn(config.advertise, ","), config.advertise);
    assert_int_equal(engine_settings_write(&engine_text, &settings), OK);
    assert_int_equal(dir_path(key.key_path, node->dir, DIR_NODE_KEY), OK);
    assert_int_equal(keyd_settings_write(&key_text, &key), OK);
    assert_int_equal(proc_pair(fds), OK);
    key_start(node, bytes_of_buf(&key_text), fds[0]);
    engine_start(node, bytes_of_buf(&engine_text), fds[1]);
    buf_free(&yaml);
    buf_free(&engine_text);
    buf_free(&key_text);
}

/* --- rounds --- */

static void resolve(struct world_node *node, const struct frame *frame) {
    struct buf body = {0};
    buf_put_u8(&body, (uint8_t)frame->body.size);
    buf_put(&body, frame->body);
    assert_int_equal(channel_send(&node->engine_parent, FRAME_RESOLVED, frame->tag, bytes_of_buf(&body)), OK);
    buf_free(&body);
}

/* A world has no hook process, so there are never hooks. */
static void hooks_reload(struct world_node *node, const struct frame *frame) {
    struct buf body = {0};
    assert_int_equal(proc_reloaded_write(&body, &(struct proc_reloaded){.err = OK}), OK);
    assert_int_equal(channel_send(&node->engine_parent, FRAME_RELOADED, frame->tag, bytes_of_buf(&body)), OK);
    buf_free(&body);
}

/* Answers the engine's requests to its parent: for addresses, for a reload, and for a local client's identity. */
static bool parent_frames(struct world_node *node) {
    struct channel *channel = &node->engine_parent;
    struct frame frame;
    bool some = false;
    if (channel_fill(channel) != OK) return false;
    while (channel_next(channel, &frame) == OK) {
        some = true;
        if (frame.type == FRAME_RESOLVE) resolve(node, &frame);
        if (frame.type == FRAME_RELOAD) hooks_reload(node, &frame);
        if (frame.type == FRAME_WHO) {
            uint8_t user[4];
            put_be32(user, node->world->user);
            assert_int_equal(
                channel_send(channel, FRAME_LOGIN, frame.tag, bytes_of(node->world->user ? user : frame.body.data + 4, 4)), OK);
        }
        if (frame.type != FRAME_FATAL || node->crashed) continue;
        (void)snprintf(node->refusal, sizeof node->refusal, "%.*s", (int)frame.body.size - 1, (const char *)frame.body.data + 1);
        if (!node->may_refuse) fail_msg("the engine of %s ends: %s", node->name, node->refusal);
    }
    return some;
}

/* Runs one round of the node's event loop. A node that received nothing and has no timer due is skipped, which makes idle hours
   cheap. */
bool node_round(struct world_node *node) {
    if (!node->engine || (!node->awake && node_due_ms(node) > node->world->now_ms)) return false;
    enter(node);
    node->awake = engine_round(node->engine, 0);
    if (store_pending(node->engine->store) > 0) node->awake = true;
    store_wait(node->engine->store); /* commits complete in order, while virtual time stands still */
    while (node->world->exact && (retro_busy(node->engine) || sources_busy(node->engine))) usleep(100);
    leave(node);
    if (keyd_round(node->keyd, 0)) node->awake = true;
    if (parent_frames(node)) node->awake = true;
    if (net_frames(node)) node->awake = true;
    if (node->engine->stopping) {
        if (!node->crashed && !node->stops && !node->may_refuse)
            fail_msg("the engine of %s stopped with %d", node->name, node->engine->exit_code);
        node_end(node);
    }
    return node->awake;
}

uint64_t node_due_ms(const struct world_node *node) { return node->engine ? engine_due_ms(node->engine) : UINT64_MAX; }

void world_fail_restless(const struct world *world) {
    for (const struct world_node *node = world->nodes; node < world->nodes + world->node_count; node++) {
        const struct engine *engine = node->engine;
        if (!engine || node_due_ms(node) > world->now_ms) continue;
        const char *why = engine->wake_ms <= world->now_ms ? "engine_wake_at" : "its loop";
        EACH_MODULE (module, engine->modules)
            if ((module->busy && module->busy(engine)) || (module->due_ms && module->due_ms(engine) <= world->now_ms))
                why = module->name;
        fail_msg("%s never rests at %llu ms: %s", strrchr(node->dir, '/') + 1, (unsigned long long)world->now_ms, why);
    }
    fail_msg("there is no end of what is to be done at %llu ms", (unsigned long long)world->now_ms);
}

void node_end(struct world_node *node) {
    if (!node->engine) return;
    net_node_ended(node->world, (size_t)(node - node->world->nodes));
    enter(node);
    if (node->world->hands_over && node->stops && !node->crashed) engine_hand_over(node->engine);
    (void)engine_free(node->engine);
    leave(node);
    if (node->crashed && node->world->exact) stores_lose_unsynced(node);
    keyd_free(node->keyd);
    node->engine = NULL;
    node->keyd = NULL;
    channel_close(&node->engine_parent);
    channel_close(&node->key_parent);
    channel_close(&node->engine_net);
    channel_close(&node->key_net);
}

bool world_holds(struct world *world, size_t index, const char *text) {
    const struct engine *engine = world->nodes[index].engine;
    struct page page;
    enum err err;
    assert_non_null(engine);
    for (uint64_t cursor = 1; (err = store_page_from(engine->store, cursor, &page)) != ERR_NOT_FOUND;
         cursor = page.head.cursor + page.head.item_count) {
        if (err == OK && memmem(page.plain.data, page.plain.size, text, strlen(text))) return true;
        assert_true(page.head.item_count > 0);
    }
    return false;
}

void world_stop(struct world *world, size_t index) {
    struct world_node *node = &world->nodes[index];
    if (!node->engine) return;
    assert_int_equal(channel_send(&node->engine_parent, FRAME_STOP, 0, bytes_of(NULL, 0)), OK);
    node->stops = node->awake = true;
    for (int i = 0; i < 1000 && node->engine; i++) (void)node_round(node);
    assert_null(node->engine);
    node->stops = false;
}

void world_crash(struct world *world, size_t index) {
    world->nodes[index].crashed = true;
    node_end(&world->nodes[index]);
}

void world_crash_at(struct world *world, size_t index, uint64_t commits) {
    world->nodes[index].crash_at = world->nodes[index].writes + commits + 1;
}

size_t world_add(struct world *world, const char *dir) {
    assert_true(world->node_count < WORLD_NODES_MAX);
    struct world_node *node = &world->nodes[world->node_count];
    node->clock = (struct clock){wall_ms, monotonic_ns};
    node->world = world;
    node->name[0] = (char)('a' + world->node_count);
    node->log_fd = getenv("WORLD_LOG") ? -1 : open("/dev/null", O_WRONLY | O_CLOEXEC);
    (void)snprintf(node->dir, sizeof node->dir, "%s", dir);
    return world->node_count++;
}

bool world_crashed(const struct world *world, size_t index) { return world->nodes[index].crashed; }

void world_announce(struct world *world, size_t index, enum world_level level) {
    if (world->nodes[index].engine) world_stop(world, index);
    world->nodes[index].level = level;
    world_start(world, index);
    world_run(world, MINUTE);
}
