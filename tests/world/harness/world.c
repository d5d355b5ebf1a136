#include "tests/world/world.h"

#include "crypto/selftest.h"
#include "node/engine/base/runtime/acting.h"
#include "node/base/dir.h"
#include "node/base/folder.h"
#include "node/apps/logs/engine/retro.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/sources/sources.h"
#include "tests/world/parts.h"

#include <fcntl.h>
#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#define ROUNDS_MAX 100000           /* limit on rounds at one instant, to detect an endless loop */
#define START_MS   1790000000000ull /* in September 2026 */

struct world *world_here;

/* --- time --- */

uint64_t world_now_ms(const struct world *world) { return world->start_ms + world->now_ms; }

void world_clock_set(struct world *world, size_t node, int64_t ahead_ms) { world->nodes[node].ahead_ms = ahead_ms; }

const char *world_date(const struct world *world, uint64_t ms) {
    static char text[32];
    time_t then = (time_t)((world_now_ms(world) + ms) / 1000);
    struct tm parts;
    assert_true(gmtime_r(&then, &parts) && strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts) > 0);
    return text;
}

bool world_round(struct world *world) {
    bool some = net_deliver(world);
    for (size_t i = 0; i < world->node_count; i++) some = node_round(&world->nodes[i]) || some;
    return some;
}

/* Waits for the stores' erasure threads, which run outside virtual time. True if one of them was working. */
static bool erased(const struct world *world) {
    bool some = false;
    for (size_t i = 0; i < world->node_count; i++)
        for (const struct engine *engine = world->nodes[i].engine;
             engine && (store_erasing(engine->store) || retro_busy(engine) || sources_busy(engine)); some = true)
            usleep(1000);
    return some;
}

void world_pass(struct world *world, uint64_t end_ms) {
    if (erased(world)) return;
    uint64_t due_ms = world->messages ? world->messages->due_ms : end_ms;
    for (size_t i = 0; i < world->node_count; i++) {
        uint64_t node_ms = node_due_ms(&world->nodes[i]);
        if (node_ms < due_ms) due_ms = node_ms;
    }
    if (due_ms > end_ms) due_ms = end_ms;
    if (due_ms > world->now_ms) world->now_ms = due_ms;
}

void world_run(struct world *world, uint64_t ms) {
    uint64_t end_ms = world->now_ms + ms;
    for (;;) {
        size_t rounds = 0;
        while (world_round(world))
            if (++rounds > (world->exact ? EXACT_ROUNDS_MAX : ROUNDS_MAX)) world_fail_restless(world);
        if (world->now_ms >= end_ms) return;
        world_pass(world, end_ms);
    }
}

void world_sleep(struct world *world, uint64_t ms) {
    if (ms > MINUTE) world->now_ms += ms - MINUTE;
    world_run(world, MINUTE);
}

void world_cut(struct world *world, size_t one, size_t other) {
    world->cut[one][other] = world->cut[other][one] = true;
    world->piped[one][other] = world->piped[other][one] = false;
    net_links_end(world, one, other);
}

void world_cut_line(struct world *world, size_t one, size_t other) {
    world_cut(world, one, other);
    world->piped[one][other] = world->piped[other][one] = true;
}

void world_heal(struct world *world, size_t one, size_t other) { world->cut[one][other] = world->cut[other][one] = false; }

/* --- opening and closing a simulation --- */

/* libsodium's own random numbers come from the seed, too. */
static const char *random_name(void) { return "world"; }
static void random_fill(void *const out, const size_t size) { random_bytes(&world_here->random, out, size); }
static uint32_t random_number(void) { return (uint32_t)random_u64(&world_here->random); }
static struct randombytes_implementation randomness = {
    .implementation_name = random_name, .random = random_number, .buf = random_fill};

static size_t node_place(struct world *world) {
    char dir[WORLD_DIR_BYTES];
    (void)snprintf(dir, sizeof dir, "%.50s/%c", world->dir, (char)('a' + world->node_count));
    return world_add(world, dir);
}

static void node_make(struct world *world) {
    size_t index = node_place(world);
    char name[16];
    world_must(world, index, "init --agency %s --listen tcp://192.0.2.%zu:7000 --no-passphrase", world->nodes[index].name,
               index + 1);
    (void)snprintf(name, sizeof name, "%s.card", world->nodes[index].name);
    (void)world_file(world, name, world_must(world, index, "card"));
}

const char *world_dir(const struct world *world, size_t node) { return world->nodes[node].dir; }

void world_root_key_away(struct world *world, size_t node) {
    char from[DIR_PATH_MAX], to[DIR_PATH_MAX];
    (void)snprintf(from, sizeof from, "%s/" DIR_ROOT_NEXT, world_dir(world, node));
    (void)snprintf(to, sizeof to, "%s." DIR_ROOT_NEXT, world_dir(world, node));
    assert_int_equal(rename(from, to), 0);
    world_run(world, SECOND);
}

size_t world_join(struct world *world, const char *how, ...) {
    char text[512];
    va_list arguments;
    size_t index = node_place(world);
    va_start(arguments, how);
    (void)vsnprintf(text, sizeof text, how, arguments);
    va_end(arguments);
    world_must(world, index, "node add %s --listen tcp://192.0.2.%zu:7000 --no-passphrase", text, index + 1);
    return index;
}

size_t world_agency(struct world *world, const char *name, bool listens) {
    const size_t index = node_place(world);
    char listen[48] = "";
    if (listens) (void)snprintf(listen, sizeof listen, " --listen tcp://192.0.2.%zu:7000", index + 1);
    world_must(world, index, "init --agency %s --no-passphrase%s", name, listen);
    world_start(world, index);
    return index;
}

static void pin(struct world *world, size_t by, size_t whom) {
    const char *name = world->nodes[whom].name;
    char fingerprint[256] = "";
    const char *said = world_must(world, by, "card show %s/%s.card --json", world->dir, name),
               *at = strstr(said, "\"fingerprint\"");
    assert_non_null(at);
    assert_int_equal(sscanf(at, "\"fingerprint\" : \"%255[^\"]", fingerprint), 1);
    world_must(world, by, "trust add %s/%s.card --as %s --fingerprint '%s'", world->dir, name, name, fingerprint);
}

struct world *world_new(uint64_t seed, uint64_t start_ms) {
    struct world *world = calloc(1, sizeof *world);
    uint8_t bytes[RANDOM_SEED_BYTES] = {0};
    assert_non_null(world);
    assert_null(world_here);
    put_be64(bytes, seed);
    random_init_seed(&world->random, bytes);
    world->now_ms = 1000;
    world->start_ms = start_ms;
    for (int i = 0; i < 3; i++) world->streams[i] = fcntl(i, F_DUPFD_CLOEXEC, 3);
    world->err_fd = world->streams[STDERR_FILENO];
    world_here = world;
    (void)randombytes_set_implementation(&randomness);
    assert_true(sodium_init() >= 0);
    (void)snprintf(world->dir, sizeof world->dir, "%s/comity-world-XXXXXX", access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp");
    assert_non_null(mkdtemp(world->dir));
    return world;
}

static bool in_turns;

int world_turns_setup(void **state) {
    (void)state;
    in_turns = true;
    return 0;
}

static void turns_begin(struct world *world) {
    const char *asked = getenv("WORLD_TURNS");
    if (!in_turns && !asked) return;
    const size_t sibling = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, sibling);
    world_run(world, MINUTE);
    world->sibling = sibling;
    world->turn = asked && strcmp(asked, "1") == 0;
}

struct world *world_open(size_t nodes, uint64_t seed) {
    return world_open_where(nodes, seed, NULL);
}

struct world *world_open_where(size_t nodes, uint64_t seed, bool (*pins)(size_t by, size_t whom)) {
    struct world *world = world_new(seed, START_MS);
    for (size_t i = 0; i < nodes; i++) node_make(world);
    for (size_t i = 0; i < nodes; i++)
        for (size_t j = 0; j < nodes; j++)
            if (i != j && (!pins || pins(i, j))) pin(world, i, j);
    for (size_t i = 0; i < nodes; i++) world_start(world, i);
    world_run(world, 5 * SECOND);
    turns_begin(world);
    return world;
}

void world_close(struct world *world) {
    for (size_t i = 0; i < world->node_count; i++) {
        /* Every story checks that its requests declare their effects; WORLD_LOG=1 names one that does not. */
        if (world->nodes[i].engine) assert_int_equal(undeclared_effects_of(world->nodes[i].engine)->count, 0);
        node_end(&world->nodes[i]);
        buf_free(&world->nodes[i].allowed);
        if (world->nodes[i].log_fd >= 0) close(world->nodes[i].log_fd);
    }
    net_free(world);
    assert_int_equal(folder_remove(world->dir), OK);
    buf_free(&world->said);
    buf_free(&world->blamed);
    for (int i = 0; i < 3; i++) close(world->streams[i]);
    world_here = NULL;
    free(world);
}

int world_teardown(void **state) {
    (void)state;
    struct world *world = world_here;
    in_turns = false;
    if (!world) return 0;
    world_streams_back(world);
    world_here = NULL; /* its memory is leaked */
    fprintf(stderr, "The story has failed, or has ended without world_close()\n");
    (void)!folder_remove(world->dir);
    return -1;
}
