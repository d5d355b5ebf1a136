/* No number of objects that a partner publishes hides a report or a benign verdict. Agency a reads; b and c are its partners. */
#include "node/base/moment.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/holdings/blocking/verdicts.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static struct blocker blocker;

static struct world *story_open(size_t nodes) {
    blocker.told.position = 0;
    return world_open(nodes, 1);
}

static bool kept(struct world *world, const char *value) {
    struct asker asker;
    struct principal principal;
    principal_of_login(&principal, 0);
    asker_of_principal(&asker, world, A, &principal);
    blocker_follow(&blocker, &asker);
    asker_close(&asker);
    return blocker_has(&blocker, value);
}

/* The kept list and a fresh export must agree. */
static bool blocked(struct world *world, const char *value) {
    const bool in_list = kept(world, value);
    assert_int_equal(in_list, strstr(world_must(world, A, "export list"), value) != NULL);
    return in_list;
}

static enum verdict_reason reason_of(struct world *world, const char *value) {
    struct verdict_reader reader;
    struct value_verdict verdict = {0};
    verdict_reader_at(&reader, world->nodes[A].engine, POLICY_LOCAL, ~0u, NULL);
    verdict_of_value(&reader, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(value)}, &verdict);
    return verdict.reason;
}

/* Indicators with the ids from `id` on, or versions of one. */
struct many {
    unsigned id, count;
    const char *values, *more; /* the values are quoted, with commas between them */
    bool versions;
};

static void many_publish(struct world *world, size_t node, struct many many) {
    struct buf text = {0};
    char created[MOMENT_TEXT_BYTES], modified[MOMENT_TEXT_BYTES];
    moment_text(created, world->start_ms - HOUR);
    buf_put_format(&text, "{\"type\":\"bundle\",\"id\":\"bundle--6b1d7c30-52e4-4a9f-8d17-000000000000\",\"objects\":[");
    for (unsigned i = 0; i < many.count; i++) {
        moment_text(modified, world_now_ms(world) - (many.versions ? (many.count - i) * SECOND : 0));
        buf_put_format(&text,
                       "%s{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"%s\",\"modified\":\"%s\","
                       "\"valid_from\":\"%s\"%s,\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value IN (",
                       i ? "," : "", said_id(many.id + (many.versions ? 0 : i)), created, modified, created,
                       many.more ? many.more : "");
        buf_put(&text, bytes_of_text(many.values));
        buf_put_format(&text, ")]\"}");
    }
    buf_put(&text, bytes_of("]}", 3));
    world_must(world, node, "publish %s --tlp green --to-all --own-source 'our own sensors'",
               world_file(world, "many.json", (const char *)text.data));
    world_run(world, 10 * SECOND);
    buf_free(&text);
}

static void own_verdict_stays(void **state) {
    (void)state;
    struct world *world = story_open(2);
    said_publish(world, A, (struct said){1, "ours.example", .more = SAID_BENIGN});
    many_publish(world, B, (struct many){1000, 300, "'ours.example'", .more = SAID_BENIGN});
    said_publish(world, B, (struct said){2, .value = "ours.example"});
    assert_int_equal(reason_of(world, "ours.example"), VERDICT_OWN_BENIGN);
    assert_false(blocked(world, "ours.example"));
    world_must(world, A, "recall %s --reason wrong", said_id(1));
    world_run(world, 2 * SECOND);
    assert_true(blocked(world, "ours.example"));
    world_close(world);
}

static void many_values_called_benign(void **state) {
    struct buf values = {0};
    (void)state;
    struct world *world = story_open(2);
    for (unsigned i = 0; i < ITEM_OBSERVABLES_MAX; i++) buf_put_format(&values, "%s'v%u.example'", i ? "," : "", i);
    buf_put_u8(&values, 0);
    many_publish(world, A, (struct many){1, 1, .values = (const char *)values.data});
    assert_true(kept(world, "v7.example"));
    many_publish(world, A, (struct many){1000, 40, (const char *)values.data, .more = SAID_BENIGN});
    assert_false(blocked(world, "v7.example"));
    assert_true(!blocker.told.reset && blocker.count == 0);
    buf_free(&values);
    world_close(world);
}

static void among_thousands(void **state) {
    struct verdict_reader reader;
    (void)state;
    struct world *world = story_open(2);
    said_publish(world, A, (struct said){1, .value = "early.example"});
    many_publish(world, B, (struct many){1000, 4200, "'early.example','late.example'", .more = ",\"x_misp_to_ids\":false"});
    said_publish(world, A, (struct said){2, "late.example", .more = SAID_BENIGN});
    said_publish(world, B, (struct said){3, .value = "late.example"});
    assert_int_equal(reason_of(world, "early.example"), VERDICT_REPORTED);
    /* The second indicator would need thousands of reads for the verdict on its values, so it carries none. */
    const char *first = world_must(world, A, "feed --json --limit 2"), *second = strchr(first, '\n');
    assert_true(strstr(first, "\"verdict\":\"block\"") && strstr(second, "late.example") && !strstr(second, "\"verdict\""));

    world_stop(world, A);
    world_start(world, A);
    verdict_reader_at(&reader, world->nodes[A].engine, POLICY_LOCAL, ~0u, NULL);
    assert_false(reader.followed);
    assert_int_equal(reason_of(world, "late.example"), VERDICT_OWN_BENIGN);
    assert_true(blocked(world, "early.example") && !blocked(world, "late.example"));
    world_close(world);
}

static void versions_of_another_author(void **state) {
    (void)state;
    struct world *world = story_open(3);
    said_publish(world, B, (struct said){1, "wrong.example", .how = "--tlp green --to a"});
    many_publish(world, C, (struct many){1, 20, "'other.example'", .versions = true});
    assert_true(blocked(world, "wrong.example"));
    said_publish(world, B, (struct said){1, "meant.example", .how = "--tlp green --to a"});
    assert_true(!blocked(world, "wrong.example") && blocked(world, "meant.example") && blocked(world, "other.example"));
    world_close(world);
}

static uint64_t fence_of(struct world *world) { return tombstones_of(world->nodes[A].engine)->fences[POLICY_BLOCKING]; }

static void benign_for_a_time(void **state) {
    (void)state;
    struct world *world = story_open(2);
    said_publish(world, B, (struct said){1, .value = "soon.example"});
    said_publish(world, B, (struct said){2, .value = "later.example"});
    said_publish(world, A, (struct said){3, "soon.example", SAID_BENIGN, .starts_ms = MINUTE, .expires_ms = 2 * MINUTE});
    said_publish(world, A, (struct said){4, "later.example", SAID_BENIGN, .starts_ms = HOUR});
    said_publish(world, A, (struct said){5, "alone.example", SAID_BENIGN, .starts_ms = DAY});
    assert_true(blocked(world, "soon.example") && blocked(world, "later.example"));
    assert_int_equal(reason_of(world, "alone.example"), VERDICT_NOT_YET_VALID);
    uint64_t fence = fence_of(world);
    world_run(world, MINUTE);
    assert_true(fence_of(world) > fence);
    assert_false(blocked(world, "soon.example"));
    world_run(world, MINUTE);
    assert_true(blocked(world, "soon.example") && !blocker.told.reset);

    /* Consumers that keep objects also learn of a start while the node was down, and only once. */
    for (int round = 0; round < 2; round++) {
        fence = fence_of(world);
        world_stop(world, A);
        world_sleep(world, HOUR);
        world_start(world, A);
        world_run(world, 5 * SECOND);
        assert_int_equal(fence_of(world) > fence, round == 0);
        assert_false(blocked(world, "later.example"));
    }
    world_close(world);
}

static void pattern_publish(struct world *world, size_t node, unsigned id, const char *pattern, const char *more, const char *how) {
    char text[1024], start[MOMENT_TEXT_BYTES], now[MOMENT_TEXT_BYTES];
    moment_text(start, world->start_ms - HOUR);
    moment_text(now, world_now_ms(world));
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"%s\",\"modified\":\"%s\","
             "\"valid_from\":\"%s\",\"pattern_type\":\"stix\",\"pattern\":\"[%s]\"%s}",
             said_id(id), start, now, start, pattern, more);
    world_must(world, node, "publish %s --tlp green --to-all --own-source 'our own sensors' %s",
               world_file(world, "one.json", text), how);
    world_run(world, 10 * SECOND);
}

/* Neither another spelling, nor a PAP label on our verdict, nor a partner's edit brings a value back. */
static void own_word_holds(void **state) {
    (void)state;
    struct world *world = story_open(2);
    pattern_publish(world, B, 1, "email-addr:value = 'Boss@spelled.example'", "", "");
    pattern_publish(world, B, 2, "domain-name:value = 'edited.example'", "", "");
    pattern_publish(world, B, 3, "domain-name:value = 'passive.example'", "", "");
    assert_true(blocked(world, "Boss@spelled.example") && blocked(world, "edited.example"));
    pattern_publish(world, A, 4, "email-addr:value = 'boss@spelled.example'", SAID_BENIGN, "");
    assert_false(blocked(world, "Boss@spelled.example"));
    pattern_publish(world, A, 5, "domain-name:value = 'edited.example'", SAID_REVOKED, "");
    world_run(world, HOUR);
    pattern_publish(world, B, 2, "domain-name:value = 'edited.example'", ",\"description\":\"edited\"", "");
    assert_false(blocked(world, "edited.example"));
    said_publish(world, B, (struct said){6, "edited.example", .starts_ms = SECOND});
    world_run(world, MINUTE);
    assert_true(blocked(world, "edited.example"));
    pattern_publish(world, A, 7, "domain-name:value = 'passive.example'", SAID_BENIGN, "--pap red");
    struct verdict_reader firewall;
    struct value_verdict verdict = {0};
    verdict_reader_at(&firewall, world->nodes[A].engine, POLICY_BLOCKING, ~0u, NULL);
    verdict_of_value(&firewall, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text("passive.example")}, &verdict);
    assert_int_equal(verdict.reason, VERDICT_OWN_BENIGN);
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(own_verdict_stays), world_test(many_values_called_benign),
                                       world_test(among_thousands),   world_test(versions_of_another_author),
                                       world_test(benign_for_a_time), world_test(own_word_holds)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
