/* Flags, filters and every door share one reading: a new selector that cannot match is refused, and a kept one goes on. */
#include "node/control/requests_objects.h"
#include "node/engine/base/runtime/principal.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))

/* An unknown name ends the command with 1, like any argument that names nothing; a wrong field with 3. */
#define REFUSED(world, why, ...) refused(world, world_ask(world, A, __VA_ARGS__), why)
static void refused(struct world *world, int code, const char *why) {
    if (code == 0 || !strstr(world_blamed(world), why)) fail_msg("exit %d without '%s': %s", code, why, world_blamed(world));
}

/* Agency a has the partners b and harbour.example, a group, an indicator of b, and an object of a type of b's own. */
static struct world *stocked(uint64_t seed) {
    struct world *world = world_open(3, seed);
    world_must(world, A, "trust remove c");
    world_must(world, A, "trust add %s/../c.card --as harbour.example --yes", world_dir(world, A));
    world_must(world, A, "group create nightfall");
    world_publish(world, B, "lure.example", "green", "a");
    world_must(
        world, B, "publish %s --tlp green --to a",
        world_file(world, "own.json",
                   "{\"type\":\"acme-case\",\"spec_version\":\"2.1\",\"id\":\"acme-case--7d2e9a2c-3f4b-4c5d-8e6f-1a7b8c9d0e1f\","
                   "\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":\"2020-01-01T00:00:00.000Z\",\"labels\":[\"red\"]}"));
    world_run(world, 5 * SECOND);
    return world;
}

static void new_selectors_are_refused(void **state) {
    static const char *const flawed[][2] = {
        {"label != TLP:AMBER", "write tlp != TLP:AMBER"},
        {"not (kind = url or tag = tlp:red, x)", "write tlp = TLP:RED"},
        {"label !~ tlp:amb*", "write tlp != TLP:AMBER"},
        {"label != amber", "write tlp != TLP:AMBER"},
        {"label = PAP:RED", "write pap = PAP:RED"},
        {"type = ip", "write kind = ip"},
        {"type != indicators", "did you mean indicator?"},
        {"type = x-misp-events", "did you mean x-misp-event?"},
        {"type = ioc", "no type is called ioc"},
        {"author != habour.example", "did you mean harbour.example?"},
        {"author !~ hab*", "no author is called"},
        {"author != 00000000", "no author is called"},
        {"value = lure.example and group != nightfal", "did you mean nightfall?"},
        {"id = 7d2e9a2c", "write id ~ *--7d2e9a2c*"},
    };
    static const char *const doors[] = {"feed",
                                        "feed --withdrawn",
                                        "export csv",
                                        "subscription test",
                                        "subscription add new",
                                        "recall --reason wrong",
                                        "evidence hold --order 7"};
    static const char *const sound[] = {
        "type = acme-case", "type = x-not-yet",   "type = ipv4-addr",   "tag = red", "author = A, HARBOUR.example",
        "author ~ harb*",   "group != nightfall", "label != never-seen"};
    struct world *world = stocked(1);
    (void)state;
    for (size_t i = 0; i < COUNT(flawed); i++)
        for (size_t door = 0; door < COUNT(doors); door++)
            if (!strstr(doors[door], "recall") || flawed[i][0][0] != 'i')
                REFUSED(world, flawed[i][1], "%s --filter '%s'", doors[door], flawed[i][0]);
    for (size_t i = 0; i < COUNT(sound); i++) world_must(world, A, "feed --filter '%s'", sound[i]);
    REFUSED(world, "did you mean harbour.example?", "export list --from harbor.example");
    REFUSED(world, "write kind = ipv4", "export csv --type ipv4-addr");
    REFUSED(world, "write kind = url", "export list --type url");
    REFUSED(world, "write type = indicator", "export rpz --type malware");
    REFUSED(world, "has no place", "export nftables --kind domain");
    assert_string_equal(
        world_must(world, A, "export list --kind ip,domain --type indicator --from b --filter 'age < 1d or kind = url'"),
        "lure.example\n");
    assert_string_equal(world_must(world, A, "export list --from a --filter 'age < 1d or kind = url'"), "");
    world_close(world);
}

static void a_token_is_told_no_names(void **state) {
    struct world *world = stocked(2);
    struct asker api;
    (void)state;
    world_must(world, A, "token add script --max-label clear --collections clear --may query");
    asker_of_api(&api, world, A, "script");
    assert_int_equal(asker_do(&api, "look newest", "{\"filter\":\"author != habour.example\"}"), ERR_RANGE);
    assert_null(strstr(asker_said(), "harbour"));
    /* It is not told either that a group exists, or an object above its label. */
    assert_int_equal(asker_do(&api, "look newest", "{\"filter\":\"group = nightfall\"}"), ERR_RANGE);
    assert_int_equal(asker_do(&api, "look newest", "{\"filter\":\"type = acme-case\"}"), ERR_RANGE);
    assert_int_equal(asker_do(&api, "look newest", "{\"filter\":\"type = indicator\"}"), OK);
    asker_close(&api);
    world_close(world);
}

static enum err rows_count(void *size, const struct frame *frame) {
    *(size_t *)size += frame->body.size;
    return OK;
}

static void kept_selectors_go_on(void **state) {
    const struct ask_listing ask = {bytes_of_text("rpz"), .filter = bytes_of_text("author != harbour.example")};
    struct world *world = stocked(3);
    struct asker firewall;
    size_t size = 0;
    (void)state;
    world_must(world, A, "token add wall");
    world_must(world, A, "subscription add others --filter 'author != harbour.example' --from start");
    assert_null(strstr(world_must(world, A, "matter list"), "goes on running"));
    world_must(world, A, "trust remove harbour.example");
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, A, "export list --subscription others"), "lure.example"));
    assert_non_null(strstr(world_must(world, A, "export list --filter 'author != harbour.example'"), "lure.example"));
    REFUSED(world, "no author is called", "export list --from harbour.example");
    asker_of_token(&firewall, world, A, "wall");
    asker_exchange(&firewall, QUESTION_OF(LISTED, ask_listing, &ask, .part = rows_count, .context = &size));
    asker_close(&firewall);
    assert_true(size > 0);
    const char *matters = world_must(world, A, "matter list --json");
    assert_true(strstr(matters, "the filter of others goes on") && strstr(matters, "the filter of wall goes on"));
    world_must(world, A, "subscription remove others");
    world_sleep(world, 2 * DAY);
    assert_null(strstr(world_must(world, A, "matter list --json"), "goes on running"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(new_selectors_are_refused),
        world_test(a_token_is_told_no_names),
        world_test(kept_selectors_go_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
