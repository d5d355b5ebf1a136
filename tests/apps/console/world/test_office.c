/* What the console's pages about the node, the quarantine, groups and the ledger are told. */
#include "node/base/dir.h"
#include "node/engine/base/policy/principals.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (4 * SECOND)

static void user_enter(struct asker *out, struct world *world, const char *name, const char *options) {
    world_must(world, A, "user add %s %s", name, options);
    asker_of_user(out, world, A, name);
}

static void said(const char *part, size_t count) {
    size_t found = 0;
    for (const char *text = asker_said(); (text = strstr(text, part)); text++) found++;
    if (found != count) fail_msg("'%s' is not %zu times in %s", part, count, asker_said());
}

static void policy_write(struct world *world, const char *text) {
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", bytes_of_text(text), 0600), OK);
}

/* A world has no web process, for which the engine would read the file of tokens. */
static void tokens_load(struct world *world) {
    struct buf told = {0};
    principals_tokens(world->nodes[A].engine, &told);
    buf_free(&told);
}

/* A new node has no matter yet, and is not well for all that. */
static void warnings_come_at_once(void **state) {
    struct world *world = world_open(1, 1);
    struct asker otto, low;
    (void)state;
    user_enter(&otto, world, "otto", "--role operator --max-label amber+strict --may accounts");
    user_enter(&low, world, "low", "--role operator --max-label green --may accounts");
    world_must(world, A, "token add tonight --until 6h");
    world_must(world, A, "token add later --until 90d");
    tokens_load(world);
    policy_write(world, "version: 1\nmin_sources: 2\n");
    assert_null(strstr(world_must(world, A, "matter list"), "no backup"));
    assert_int_equal(asker_do(&otto, "node overview", "{}"), OK);
    said("cause_id=backup.none", 1);
    said("cause_id=policy.changed", 1);
    said("cause_id=token.ends", 1);
    said("comity token change tonight --until 365d", 1);
    assert_int_equal(asker_do(&low, "node overview", "{}"), OK);
    said("cause_id", 0);

    world_must(world, A, "reload");
    world_must(world, A, "token change tonight --until 365d");
    tokens_load(world);
    world_must(world, A, "backup %s/../first.backup", world_dir(world, A));
    world_run(world, SECOND);
    assert_int_equal(asker_do(&otto, "node overview", "{}"), OK);
    said("cause_id", 0);
    asker_close(&otto);
    asker_close(&low);
    world_close(world);
}

/* What waits for a second source is in the user's quarantine too, as far as the user may see it. */
static void quarantine_has_what_lacks_a_source(void **state) {
    struct world *world = world_open(3, 2);
    struct asker anna, gerd;
    (void)state;
    policy_write(world, "version: 1\nmin_sources: 2\n");
    world_must(world, A, "reload");
    user_enter(&anna, world, "anna", "--role analyst --may decide");
    user_enter(&gerd, world, "gerd", "--role analyst --may decide --max-label green");
    world_publish(world, B, "lone.example", "green", "a");
    world_publish(world, B, "twice.example", "green", "a");
    world_publish(world, B, "amber.example", "amber", "a");
    world_run(world, 10 * SECOND);
    assert_int_equal(asker_do(&anna, "held list", "{}"), OK);
    said("objects=3,reason=sources", 1);
    world_publish(world, C, "twice.example", "green", "a");
    world_run(world, 20 * SECOND);
    assert_int_equal(asker_do(&gerd, "held list", "{}"), OK);
    said("objects=1,reason=sources", 1);
    assert_int_equal(asker_do(&gerd, "held values", "{\"number\":1}"), OK);
    said(".example", 1);
    assert_int_equal(asker_do(&gerd, "held release", "{\"number\":1}"), ERR_DENIED);
    assert_int_equal(asker_do(&anna, "held refuse", "{\"number\":1}"), ERR_DENIED);
    assert_int_equal(asker_do(&anna, "held release", "{\"number\":1}"), OK);
    world_run(world, SETTLE);
    assert_non_null(strstr(world_must(world, A, "export list"), "lone.example"));
    asker_close(&anna);
    asker_close(&gerd);
    world_close(world);
}

/* The object is not the first of its block. One user searches for its value, one follows a link, and one may not see it. */
static void ledger_tells_of_an_object(void **state) {
    struct world *world = world_open(3, 3);
    struct asker olga, low, searcher;
    char id[100];
    (void)state;
    user_enter(&olga, world, "olga", "--role officer");
    user_enter(&low, world, "low", "--role officer --max-label green --may evidence");
    user_enter(&searcher, world, "searcher", "--role officer --may evidence");
    world_must(world, A, "publish %s --tlp amber --to b", world_file(world, "values.txt", "first.example\nsecond.example\n"));
    world_publish(world, A, "other.example", "amber", "c");
    world_run(world, SETTLE);
    snprintf(id, sizeof id, "%s", world_id(world, A, "second.example"));
    assert_int_equal(asker_do(&searcher, "dossier value", "{\"name\":\"second.example\"}"), OK);
    assert_int_equal(asker_do(&low, "dossier value", "{\"name\":\"second.example\"}"), OK);
    world_user(world, 1005);
    world_must(world, A, "show %s", id);
    world_run(world, SETTLE);

    assert_int_equal(asker_do(&olga, "ledger newest", "{\"object\":\"%s\",\"kind\":\"out\"}", id), OK);
    said("kind=out", 1);
    said("title=second.example", 1);
    said("key=to,values=[b,]", 1);
    assert_int_equal(asker_do(&olga, "ledger newest", "{\"object\":\"%s\",\"kind\":\"look\"}", id), OK);
    said("by=user searcher,fields", 1);
    said("by=login 1005,fields", 1);
    said("user low", 0);
    assert_int_equal(asker_do(&searcher, "ledger newest", "{\"value\":\"second.example\"}"), OK);
    said("kind=out", 1);
    said("by=login 1005,fields", 1);
    assert_int_equal(asker_do(&low, "ledger newest", "{\"object\":\"%s\"}", id), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&low, "ledger newest", "{\"value\":\"second.example\",\"kind\":\"out\"}"), OK);
    said("kind=out", 0);
    asker_close(&olga);
    asker_close(&low);
    asker_close(&searcher);
    world_close(world);
}

/* Only the admin of a hidden group knows its members, and then with their standing here. */
static void members_have_their_standing(void **state) {
    struct world *world = world_open(2, 4);
    struct asker anna, bert;
    (void)state;
    world_must(world, A, "group create heron --tlp-max amber --hidden");
    world_must(world, A, "group add heron b");
    world_run(world, SETTLE);
    world_must(world, A, "trust suspend b");
    user_enter(&anna, world, "anna", "--role analyst");
    assert_int_equal(asker_do(&anna, "group directory", "{\"name\":\"heron\"}"), OK);
    said("suspended=true", 1);
    world_must(world, B, "user add bert --role analyst");
    asker_of_user(&bert, world, B, "bert");
    assert_int_equal(asker_do(&bert, "group directory", "{\"name\":\"heron\"}"), OK);
    said("agency=", 0);
    asker_close(&anna);
    asker_close(&bert);
    world_close(world);
}

/* A partner that does not answer is reached through others only if there are others. */
static void only_partner_is_not_reached_through_others(void **state) {
    struct world *world = world_open(2, 5);
    struct asker anna;
    (void)state;
    world_run(world, SETTLE);
    user_enter(&anna, world, "anna", "--role analyst");
    assert_int_equal(asker_do(&anna, "partners", "{}"), OK);
    said("state=linked", 1);
    world_stop(world, B);
    world_run(world, SECOND);
    assert_int_equal(asker_do(&anna, "partners", "{}"), OK);
    said("health=well", 1);
    said("state=well", 0);
    asker_close(&anna);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(warnings_come_at_once), world_test(quarantine_has_what_lacks_a_source),
                                       world_test(ledger_tells_of_an_object), world_test(members_have_their_standing),
                                       world_test(only_partner_is_not_reached_through_others)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
