/* Random stories: agencies publish to each other and to a group, recall objects, change the group, lose connections and crash at
   any commit. Whatever happens: those who may read an object read it, nobody else ever does, nothing that was acknowledged is lost,
   a recall ends everywhere, and each ledger verifies. WORLD_SEEDS=FIRST:COUNT runs others; a seed that fails says what it did. */
#include "tests/world/world.h"

#include "crypto/bytes.h"
#include "crypto/random.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define NODES      4
#define VALUES_MAX 32
#define STEPS      24

/* What the story knows of an object. */
struct value {
    char text[24];
    size_t author;
    unsigned may;  /* bit set of the agencies that may read the object */
    unsigned must; /* bit set of the agencies that must have the object once the network has settled */
    bool told;     /* `publish` acknowledged that the object is on disk */
    bool group;    /* the object was published to the group */
    bool recalled; /* a recall was requested; `gone` says whether it was acknowledged */
    bool gone;
};

struct story {
    struct world *world;
    struct random random;
    uint64_t seed;
    struct value values[VALUES_MAX];
    size_t value_count;
    unsigned members; /* bit set of the group's members, as its admin A knows them */
    char did[8192];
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

static void demand(struct story *story, bool holds, const char *what, size_t node, const struct value *value) {
    if (!holds)
        fail_msg("seed %llu: %c %s %s. The story:%s", (unsigned long long)story->seed, (char)('a' + node), what,
                 value ? value->text : "", story->did);
}

/* --- random actions --- */

static void publish(struct story *story) {
    struct world *world = story->world;
    struct value *value = &story->values[story->value_count];
    char to[32] = "group:ring";
    if (story->value_count == VALUES_MAX) return;
    *value = (struct value){.author = pick(story, NODES)};
    if (world_crashed(world, value->author)) return;
    bool group = pick(story, 3) == 0;
    if (group && !(story->members >> value->author & 1)) return;
    (void)snprintf(value->text, sizeof value->text, "v%zu.example", story->value_count++);
    value->may = group ? story->members : 0;
    for (size_t i = 0, used = 0; !group && i < NODES; i++)
        if (i != value->author && (value->may == 0 || pick(story, 2))) {
            value->may |= 1u << i;
            used += (size_t)snprintf(to + used, sizeof to - used, "%s%c", used ? "," : "", (char)('a' + i));
        }
    value->may |= 1u << value->author;
    int code = world_ask(world, value->author, "publish %s --format list --tlp amber --to %s",
                         world_file(world, "value", value->text), to);
    value->told = code == 0;
    value->group = group;
    value->must = value->told ? value->may : 0;
    did(story, "\n  %c publishes %s to %s: %d", (char)('a' + value->author), value->text, to, code);
}

static void recall(struct story *story) {
    struct value *value = story->value_count ? &story->values[pick(story, story->value_count)] : NULL;
    if (!value || !value->told || value->recalled || world_crashed(story->world, value->author)) return;
    if (!world_finds(story->world, value->author, value->text)) return; /* the node crashed during the query */
    int code = world_ask(story->world, value->author, "recall %s --reason 'a mistake'", world_found(story->world));
    value->recalled = true;
    value->gone = code == 0;
    value->must = 0;
    did(story, "\n  %c recalls %s: %d", (char)('a' + value->author), value->text, code);
}

/* Heals all connections and starts all nodes, without further crashes. */
static void calm(struct world *world) {
    for (size_t i = 0; i < NODES; i++) {
        for (size_t j = 0; j < i; j++) world_heal(world, i, j);
        world_start(world, i);
    }
    world_run(world, 2 * MINUTE);
}

/* A removed member may keep what it has, and gets nothing that is published from then on. */
static void change_group(struct story *story) {
    size_t node = 1 + pick(story, NODES - 1);
    bool member = story->members >> node & 1;
    if (world_crashed(story->world, A)) return;
    const char *change = member ? "remove" : "add";
    int code = world_ask(story->world, A, "group %s ring %c", change, (char)('a' + node));
    did(story, "\n  a %s %c: %d", member ? "removes" : "adds", (char)('a' + node), code);
    story->members ^= 1u << node;
    for (size_t i = 0; i < story->value_count; i++)
        if (member && story->values[i].group) story->values[i].must &= ~(1u << node);
    /* Wait until the others know of the change; before that they may still send to a removed member. */
    calm(story->world);
    if (code == 0) return;
    /* repeat the command, because node a crashed during it */
    (void)world_ask(story->world, A, "group %s ring %c", change, (char)('a' + node));
    world_run(story->world, 2 * MINUTE);
}

static void line(struct story *story) {
    size_t one = pick(story, NODES), other = pick(story, NODES);
    if (one == other) return;
    bool cut = pick(story, 2);
    (cut ? world_cut : world_heal)(story->world, one, other);
    did(story, "\n  %c-%c %s", (char)('a' + one), (char)('a' + other), cut ? "cut" : "healed");
}

static void crash(struct story *story) {
    size_t node = pick(story, NODES), commits = pick(story, 8);
    if (world_crashed(story->world, node)) {
        world_start(story->world, node);
        did(story, "\n  %c starts", (char)('a' + node));
    } else {
        world_crash_at(story->world, node, commits);
        did(story, "\n  %c dies after %zu commits", (char)('a' + node), commits);
    }
}

/* --- invariants --- */

/* Invariant at any time: nobody finds an object that it may not read, and no author finds one that it recalled. */
static void look(struct story *story) {
    for (size_t i = 0; i < story->value_count; i++) {
        const struct value *value = &story->values[i];
        size_t node = pick(story, NODES);
        if (world_crashed(story->world, node)) continue;
        bool found = world_finds(story->world, node, value->text);
        if (world_crashed(story->world, node)) continue;
        demand(story, !found || (value->may >> node & 1), "reads what is not for it:", node, value);
        demand(story, !found || !value->gone || node != value->author, "still shows what it took back:", node, value);
    }
}

static void settle(struct story *story) {
    struct world *world = story->world;
    calm(world);
    world_run(world, 3 * MINUTE);
    for (size_t i = 0; i < story->value_count; i++)
        for (size_t node = 0; node < NODES; node++) {
            const struct value *value = &story->values[i];
            bool found = world_finds(world, node, value->text);
            demand(story, !found || (value->may >> node & 1), "reads what is not for it:", node, value);
            demand(story, found || !(value->must >> node & 1), "does not have", node, value);
            demand(story, !found || !value->gone, "still has what was taken back:", node, value);
        }
    for (size_t node = 0; node < NODES; node++)
        demand(story, world_ask(world, node, "ledger verify") == 0, "has a ledger that does not verify", node, NULL);
}

static void tell(uint64_t seed) {
    static struct story story;
    uint8_t bytes[RANDOM_SEED_BYTES] = {1};
    put_be64(bytes + 8, seed);
    story = (struct story){.world = world_open(NODES, seed), .seed = seed, .members = 7};
    random_init_seed(&story.random, bytes);
    world_must(story.world, A, "group create ring");
    world_must(story.world, A, "group add ring b");
    world_must(story.world, A, "group add ring c");
    world_run(story.world, 5 * SECOND);
    void (*const deeds[])(struct story *) = {publish, publish, publish, recall, change_group, line, line, crash, look};
    for (size_t i = 0; i < STEPS; i++) {
        deeds[pick(&story, countof(deeds))](&story);
        world_run(story.world, pick(&story, 4) == 0 ? pick(&story, MINUTE) : pick(&story, 200));
    }
    settle(&story);
    world_close(story.world);
}

static void test_seeds(void **state) {
    (void)state;
    unsigned long long first = 1, count = 6;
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
