/* Three agencies through five years. Every second week a fetches a changing list for b and c. Every week b opens and closes an
   operation with them. a's agreement with b runs out, and a's node is lost and restored. Every week each node blocks what it
   should, and has no matter but a warning, or what a warning has announced. */
#include "node/base/dir.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/fetching.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define WEEK           (7 * DAY)
#define WEEKS          261
#define VALUES         24
#define AGREEMENT_ENDS 60 /* the first week without it */
#define SIGNED_AGAIN   72
#define BACKED_UP      150
#define RESTORED       153

struct years {
    struct world *world;
    size_t nodes[3];         /* of a, b and c */
    unsigned values[VALUES]; /* the list; each is the number of a name */
    unsigned next;           /* the number of the next new name */
    unsigned unsent_from;    /* b may not have the names from this number on */
};

static bool has_matter(struct world *world, size_t node, const char *words) {
    return strstr(world_must(world, node, "matter list"), words) != NULL;
}

/* Settles the matters of a new node. */
static void node_prepare(struct world *world, size_t node) {
    static const char setting[] = "\nbackup.other_means: false";
    struct buf config = {0}, changed = {0};
    world_stop(world, node);
    assert_int_equal(dir_read(&config, world_dir(world, node), DIR_CONFIG, 1u << 20), OK);
    buf_put_u8(&config, 0);
    const char *text = (const char *)config.data, *line = strstr(text, setting);
    assert_non_null(line);
    buf_put_format(&changed, "%.*s\nbackup.other_means: true%s", (int)(line - text), text, line + strlen(setting));
    assert_int_equal(dir_write(world_dir(world, node), DIR_CONFIG, bytes_of_buf(&changed), 0600), OK);
    buf_free(&config);
    buf_free(&changed);
    world_start(world, node);
    world_root_key_away(world, node);
    world_run(world, MINUTE);
}

static void agreement_make(struct years *years, uint64_t lasts_ms) {
    struct world *world = years->world;
    char text[256], sign[64];
    snprintf(
        text, sizeof text,
        "agreement: \"Exchange\"\nparties: [self, b]\nuntil: %s\nclauses:\n  - from: self\n    to: b\n    label_max: TLP:AMBER\n"
        "  - from: b\n    to: self\n    label_max: TLP:AMBER\n",
        world_date(world, lasts_ms));
    world_must(world, years->nodes[A], "agreement propose %s", world_file(world, "agreement.yaml", text));
    world_run(world, 5 * SECOND);
    const char *command = strstr(world_must(world, B, "matter --kind signature"), "comity agreement");
    assert_int_equal(sscanf(command, "comity %63[^\n]", sign), 1);
    world_must(world, B, "%s", sign);
    world_run(world, 5 * SECOND);
}

/* --- each week --- */

/* The node blocks exactly the list's names below `limit`. */
static void list_check(struct years *years, size_t node, unsigned limit) {
    const char *blocked = world_must(years->world, node, "export list --quiet");
    char name[32];
    unsigned wanted = 0, lines = 0;
    for (size_t i = 0; i < VALUES; i++) {
        if (years->values[i] >= limit) continue;
        snprintf(name, sizeof name, "listed-%u.example\n", years->values[i]);
        if (!strstr(blocked, name)) fail_msg("node %zu lacks %s", node, name);
        wanted++;
    }
    for (const char *at = blocked; (at = strchr(at, '\n')); at++) lines++;
    if (lines != wanted) fail_msg("node %zu blocks %u names, not %u:\n%s", node, lines, wanted, blocked);
}

/* Two names are replaced: one in turn, and one of the three that change most often. */
static void list_change(struct years *years, unsigned edition) {
    char text[VALUES * 32];
    size_t size = 0;
    years->values[edition * 7 % VALUES] = years->next++;
    years->values[edition % 3] = years->next++;
    for (size_t i = 0; i < VALUES; i++)
        size += (size_t)snprintf(text + size, sizeof text - size, "listed-%u.example\n", years->values[i]);
    fetching_serve(years->world, years->nodes[A], "feed", text);
}

/* Its target reaches the members, and ends with it. b and a share nothing while their agreement has run out. */
static void operation_run(struct years *years, unsigned week) {
    struct world *world = years->world;
    const bool with_a = years->unsent_from == UINT32_MAX;
    char target[32], group[32];
    snprintf(target, sizeof target, "target-%u.example", week);
    snprintf(group, sizeof group, "group:week-%u", week);
    world_must(world, B, "group create week-%u --tlp-max amber", week);
    world_must(world, B, "group add week-%u c%s", week, with_a ? " a" : "");
    world_publish(world, B, target, "amber", group);
    world_run(world, 5 * SECOND);
    if (!world_finds(world, C, target) || world_finds(world, years->nodes[A], target) != with_a)
        fail_msg("the operation of week %u does not reach exactly its members", week);
    world_must(world, B, "group close week-%u", week);
    world_run(world, 5 * SECOND);
}

static void matters_check(struct world *world, size_t node, unsigned week) {
    static const struct {
        const char *id;
        unsigned from, until; /* weeks */
    } expected[] = {
        {"agreement-", AGREEMENT_ENDS - 14, SIGNED_AGAIN}, /* week_begin checks that it comes before the end */
        {"delivery-left-out-", AGREEMENT_ENDS, SIGNED_AGAIN},
        {"problem-never-block-old", 0, WEEKS}, /* nobody upgrades, and the built-in lists age */
    };
    static const char key[] = "\"id\":\"";
    for (const char *at = world_must(world, node, "matter list --json"); (at = strstr(at, key));) {
        bool known = false;
        at += strlen(key);
        for (size_t i = 0; i < countof(expected); i++)
            known |=
                strncmp(at, expected[i].id, strlen(expected[i].id)) == 0 && week >= expected[i].from && week < expected[i].until;
        if (!known) fail_msg("week %u, node %zu: %s", week, node, world_must(world, node, "matter list"));
    }
}

/* --- what happens once --- */

static void restore(struct years *years) {
    struct world *world = years->world;
    char dir[WORLD_DIR_BYTES], lost[2 * NODE_ID_BYTES + 1], matter[64];
    hex_encode(lost, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
    world_crash(world, A);
    (void)snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, A));
    const size_t node = years->nodes[A] = world_add(world, dir);
    world_must(world, node, "restore %s/../a.backup --key %s/root.key --listen tcp://192.0.2.9:7000", world_dir(world, A),
               world_dir(world, A));
    const char *card = world_file(world, "new.card", world_must(world, node, "card"));
    for (size_t partner = B; partner <= C; partner++) world_must(world, partner, "trust update %s", card);
    world_start(world, node);
    world_run(world, 5 * MINUTE);
    world_must(world, node, "node revoke %s --key %s/root.key", lost, world_dir(world, A));
    world_run(world, MINUTE);
    const char *told = strstr(world_must(world, node, "matter list"), "problem-restored-");
    assert_int_equal(sscanf(told, "%63s", matter), 1);
    world_must(world, node, "matter acknowledge %s", matter);
}

static void week_begin(struct years *years, unsigned week) {
    struct world *world = years->world;
    if (week == AGREEMENT_ENDS - 2) assert_true(has_matter(world, A, "agreement-") && has_matter(world, B, "agreement-"));
    if (week == AGREEMENT_ENDS) years->unsent_from = years->next;
    if (week == SIGNED_AGAIN) {
        assert_true(has_matter(world, A, "the list feed goes on without b"));
        agreement_make(years, 2 * WEEKS * WEEK);
        years->unsent_from = UINT32_MAX;
    }
    if (week == BACKED_UP) world_must(world, A, "backup %s/../a.backup", world_dir(world, A));
    if (week == RESTORED) restore(years);
}

static void test_five_years(void **state) {
    (void)state;
    struct years years = {.world = world_open(3, 1), .nodes = {A, B, C}, .unsent_from = UINT32_MAX};
    struct world *world = years.world;
    for (size_t i = 0; i < VALUES; i++) years.values[i] = years.next++;
    for (size_t node = A; node <= C; node++) node_prepare(world, node);
    agreement_make(&years, AGREEMENT_ENDS * WEEK - DAY);
    world_must(world, A, "fetch add feed https://lists.example/feed.txt --every 20d --tlp green --to b,c --no-wait");
    for (unsigned week = 0; week < WEEKS; week++) {
        const uint64_t began_ms = world_now_ms(world);
        week_begin(&years, week);
        if (week % 2 == 0) list_change(&years, week / 2);
        for (size_t agency = A; agency <= C; agency++)
            list_check(&years, years.nodes[agency], agency == B ? years.unsent_from : UINT32_MAX);
        operation_run(&years, week);
        world_sleep(world, began_ms + WEEK - world_now_ms(world));
        for (size_t agency = A; agency <= C; agency++) matters_check(world, years.nodes[agency], week);
    }
    for (size_t agency = A; agency <= C; agency++) {
        world_must(world, years.nodes[agency], "verify --with %c", (char)('a' + (agency + 1) % 3));
        world_must(world, years.nodes[agency], "ledger verify");
    }
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_five_years)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
