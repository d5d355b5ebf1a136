/* Random stories of an agency with three nodes that leads a group together with another agency: each admin's nodes change the
   group, publish, recall, add and remove tools, while lines are cut and nodes die. Whatever happens, once the network has settled
   - the nodes of one agency agree on groups and tools,
   - whoever was removed last is not a member, and gets nothing new; a group that somebody closed is closed for all,
   - what was recalled is nowhere, and what was acknowledged is at every node of its author.
   WORLD_SEEDS=FIRST:COUNT runs others; a seed that fails says what it did. */
#include "tests/world/world.h"

#include "crypto/bytes.h"
#include "crypto/random.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define AGENCIES   4 /* a and b lead the group, c and d are members */
#define NODES      6 /* the agencies' nodes, plus two more nodes of a */
#define STEPS      30
#define VALUES_MAX 24
#define TOOLS      3

static const char agency_of[NODES + 1] = "abcdaa";

/* The last known state of something that is either present or gone. */
enum word { UNSAID, THERE, GONE, UNSURE };

struct value {
    char text[24], id[64];
    size_t author;
    bool recalled;
};

struct story {
    struct world *world;
    struct random random;
    uint64_t seed;
    struct value values[VALUES_MAX];
    size_t value_count;
    enum word members[AGENCIES], tools[TOOLS];
    bool closed;
    char did[16384];
};

static size_t pick(struct story *story, size_t bound) { return (size_t)random_below(&story->random, bound); }

static void did(struct story *story, const char *format, ...) __attribute__((format(printf, 2, 3)));
static void did(struct story *story, const char *format, ...) {
    size_t size = strlen(story->did);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(story->did + size, sizeof story->did - size, format, arguments);
    va_end(arguments);
}

static void demand(struct story *story, bool holds, const char *what, size_t node, const char *about) {
    if (!holds)
        fail_msg("seed %llu: node %zu (%c) %s %s. The story:%s", (unsigned long long)story->seed, node, agency_of[node], what,
                 about, story->did);
}

/* Picks a node of a or b; SIZE_MAX if the picked one is not running. */
static size_t admin_node(struct story *story) {
    static const size_t admins[] = {A, B, 4, 5};
    size_t node = admins[pick(story, countof(admins))];
    return world_crashed(story->world, node) ? SIZE_MAX : node;
}

/* --- random actions --- */

static void change_group(struct story *story) {
    size_t node = admin_node(story), member = C + pick(story, 2);
    bool add = pick(story, 2);
    if (node == SIZE_MAX) return;
    int code = world_ask(story->world, node, "group %s ring %c", add ? "add" : "remove", agency_of[member]);
    did(story, "\n  %zu (%c) %s %c: %d", node, agency_of[node], add ? "adds" : "removes", agency_of[member], code);
    if (code == 0)
        story->members[member] = add ? THERE : GONE;
    else if (world_crashed(story->world, node))
        story->members[member] = UNSURE;
}

static void close_group(struct story *story) {
    size_t node = admin_node(story);
    if (node == SIZE_MAX || pick(story, 8) != 0) return;
    int code = world_ask(story->world, node, "group close ring");
    did(story, "\n  %zu (%c) closes it: %d", node, agency_of[node], code);
    story->closed = story->closed || code == 0;
}

static void publish(struct story *story) {
    struct value *value = &story->values[story->value_count];
    size_t node = admin_node(story);
    if (story->value_count == VALUES_MAX || node == SIZE_MAX) return;
    *value = (struct value){.author = node};
    (void)snprintf(value->text, sizeof value->text, "v%zu.example", story->value_count);
    int code = world_ask(story->world, node, "publish %s --format list --tlp amber --to %s",
                         world_file(story->world, "value", value->text), node == B ? "a,c" : "b,c");
    did(story, "\n  %zu (%c) publishes %s: %d", node, agency_of[node], value->text, code);
    if (code != 0 || !world_finds(story->world, node, value->text)) return;
    (void)snprintf(value->id, sizeof value->id, "%s", world_found(story->world));
    story->value_count++;
}

/* Recalls an object at any node of its author's agency. */
static void recall(struct story *story) {
    struct value *value = story->value_count ? &story->values[pick(story, story->value_count)] : NULL;
    size_t node = admin_node(story);
    if (!value || value->recalled || node == SIZE_MAX || agency_of[node] != agency_of[value->author]) return;
    int code = world_ask(story->world, node, "recall %s --reason 'a mistake'", value->id);
    did(story, "\n  %zu (%c) takes %s back: %d", node, agency_of[node], value->text, code);
    value->recalled = code == 0;
    /* the outcome is unknown, so forget the value */
    if (code != 0 && world_crashed(story->world, node)) *value = story->values[--story->value_count];
}

static void tool(struct story *story) {
    size_t node = admin_node(story), which = pick(story, TOOLS);
    bool add = story->tools[which] != THERE;
    if (node == SIZE_MAX || node == B || story->tools[which] == UNSURE) return;
    int code = world_ask(story->world, node, "token %s tool%zu", add ? "add" : "remove", which);
    did(story, "\n  %zu (%c) %s tool%zu: %d", node, agency_of[node], add ? "lets in" : "removes", which, code);
    if (code == 0) story->tools[which] = add ? THERE : GONE;
    if (world_crashed(story->world, node)) story->tools[which] = UNSURE;
}

static void line(struct story *story) {
    size_t one = pick(story, NODES), other = pick(story, NODES);
    if (one == other) return;
    bool cut = pick(story, 2);
    (cut ? world_cut : world_heal)(story->world, one, other);
    did(story, "\n  %zu-%zu %s", one, other, cut ? "cut" : "healed");
}

static void crash(struct story *story) {
    size_t node = pick(story, NODES);
    bool dead = world_crashed(story->world, node);
    if (dead)
        world_start(story->world, node);
    else
        world_crash(story->world, node);
    did(story, "\n  %zu %s", node, dead ? "starts" : "dies");
}

/* --- invariants --- */

static void alike(struct story *story, const char *line) {
    static char first[32768];
    (void)snprintf(first, sizeof first, "%s", world_must(story->world, A, "%s", line));
    for (size_t node = 4; node < NODES; node++)
        demand(story, strcmp(first, world_must(story->world, node, "%s", line)) == 0, "says something else than its sister to",
               node, line);
}

static void group_holds(struct story *story) {
    struct world *world = story->world;
    for (size_t node = 0; node < NODES && story->closed; node++)
        demand(story,
               world_ask(world, node, "publish %s --format list --tlp amber --to group:ring",
                         world_file(world, "value", "closed.example")) != 0,
               "publishes to a group that is closed:", node, "ring");
    if (story->closed) return;
    world_publish(world, pick(story, 2) ? 5 : B, "last.example", "amber", "group:ring");
    world_run(world, MINUTE);
    for (size_t node = 0; node < NODES; node++) {
        enum word word = node == C || node == D ? story->members[node] : THERE;
        bool found = world_finds(world, node, "last.example");
        demand(story, !found || word != GONE, "was removed, and gets", node, "last.example");
        demand(story, found || node == C || node == D, "leads the group, and does not get", node, "last.example");
    }
}

static void settle(struct story *story) {
    struct world *world = story->world;
    for (size_t i = 0; i < NODES; i++) {
        for (size_t j = 0; j < i; j++) world_heal(world, i, j);
        world_start(world, i);
    }
    world_run(world, 10 * MINUTE);
    for (size_t i = 0; i < story->value_count; i++)
        for (size_t node = 0; node < NODES; node++) {
            const struct value *value = &story->values[i];
            bool holds = world_holds(world, node, value->text);
            demand(story, !holds || !value->recalled, "still holds what was taken back:", node, value->text);
            demand(story, holds || value->recalled || agency_of[node] != agency_of[value->author], "does not have its agency's",
                   node, value->text);
        }
    alike(story, "group show ring --json");
    alike(story, "token list");
    for (size_t which = 0; which < TOOLS; which++) {
        char name[16];
        (void)snprintf(name, sizeof name, "tool%zu", which);
        bool there = strstr(world_must(world, A, "token list"), name) != NULL;
        demand(story, !there || story->tools[which] != GONE, "lets in a tool that was removed:", A, name);
        demand(story, there || story->tools[which] != THERE, "refuses", A, name);
    }
    group_holds(story);
}

static void tell(uint64_t seed) {
    static struct story story;
    uint8_t bytes[RANDOM_SEED_BYTES] = {2};
    put_be64(bytes + 8, seed);
    story = (struct story){.world = world_open(AGENCIES, seed), .seed = seed};
    random_init_seed(&story.random, bytes);
    for (size_t i = AGENCIES; i < NODES; i++) {
        assert_int_equal(world_join(story.world, "--from %s", world_dir(story.world, A)), i);
        world_start(story.world, i);
        world_run(story.world, 30 * SECOND);
    }
    world_must(story.world, A, "group create ring --admins b");
    world_must(story.world, A, "group add ring c d");
    world_run(story.world, MINUTE);
    void (*const deeds[])(struct story *) = {publish, publish, recall, change_group, change_group, change_group, close_group,
                                             tool,    tool,    line,   line,         line,         crash};
    for (size_t i = 0; i < STEPS; i++) {
        deeds[pick(&story, countof(deeds))](&story);
        world_run(story.world, pick(&story, 4) == 0 ? pick(&story, MINUTE) : pick(&story, SECOND));
    }
    settle(&story);
    world_close(story.world);
}

static void test_seeds(void **state) {
    (void)state;
    unsigned long long first = 1, count = 4;
    const char *wanted = getenv("WORLD_SEEDS");
    if (wanted) {
        char *behind;
        first = strtoull(wanted, &behind, 10);
        assert_int_equal(*behind, ':');
        count = strtoull(behind + 1, NULL, 10);
    }
    for (uint64_t seed = first; seed < first + count; seed++) tell(seed);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_seeds)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
