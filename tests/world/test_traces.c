/* Copies end with their source: after an erasure or a recall, no node of either agency has the text in a page or row. */
#include "tests/world/parts.h"

#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/traces.h"
#include "node/store/keys.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define PERSON "Ottilie Quellmalz 1971-08-19"
#define NAME   "Quellmalz"

static size_t joined(struct world *world, size_t first) {
    const size_t node = world_join(world, "--from %s", world_dir(world, first));
    world_start(world, node);
    world_run(world, 2 * MINUTE);
    return node;
}

struct search {
    struct bytes text;
    bool found;
};

static bool meta_search(void *context, const char *key, struct bytes value) {
    struct search *search = context;
    for (size_t at = 0; at + search->text.size <= value.size; at++) {
        if (memcmp(value.data + at, search->text.data, search->text.size) != 0) continue;
        search->found = true;
        if (getenv("WORLD_LOG")) print_message("found under %s\n", key);
    }
    return true;
}

/* Searches pages and all rows. Ledger rows stay until their details are erased, and are not copies. */
static bool has(struct world *world, size_t node, const char *text) {
    struct search search = {bytes_of_text(text), false};
    assert_int_equal(store_meta_each(world->nodes[node].engine->store, META_SEALED, meta_search, &search), OK);
    return search.found || world_holds(world, node, text);
}

static void request_sent(struct world *world, char id[static 33]) {
    const char *said = world_must(world, A,
                                  "request send --to b --kind more-information --about '" PERSON "' --text 'Known?' "
                                  "--purpose investigation --legal-basis 'order 3' --json");
    assert_int_equal(sscanf(strstr(said, "\"id\":\""), "\"id\":\"%32[0-9a-f]", id), 1);
    world_run(world, MINUTE);
}

/* The sibling that was off finds the request only in a page of common records. */
static void test_erased_request(void **state) {
    struct world *world = *state = world_open(2, 4601);
    char id[33];
    const size_t second = joined(world, A);
    world_stop(world, second);
    request_sent(world, id);
    assert_true(has(world, A, NAME) && has(world, B, NAME));
    (void)world_ask(world, A, "ledger erase '" PERSON "' --reason 'order 4'");
    world_run(world, MINUTE);
    world_start(world, second);
    world_run(world, 15 * MINUTE);
    assert_false(has(world, A, NAME));
    assert_false(has(world, second, NAME));
    assert_false(has(world, B, NAME));
    world_close(world);
}

/* The asked agency's later node never had the request's item, only the row. Pages from before the upgrade are found too. */
static void test_recalled_request(void **state) {
    struct world *world = *state = world_open(2, 4602);
    char id[33];
    const size_t second = joined(world, B);
    world_stop(world, second);
    request_sent(world, id);
    world_start(world, second); /* it asks for the records that it lacks */
    world_run(world, 2 * MINUTE);
    struct traces *traces = traces_of(world->nodes[B].engine);
    struct store_batch *batch = store_batch_new(world->nodes[B].engine->store);
    assert_true(traces->list.count > 0);
    while (traces->list.count > 0) records_drop(&traces->list, batch, 0);
    store_batch_meta_delete(batch, ROW_DERIVED_AT->prefix);
    store_commit(world->nodes[B].engine->store, batch, 0);
    world_run(world, SECOND);
    world_stop(world, B);
    world_start(world, B);
    const size_t third = joined(world, B);
    assert_non_null(strstr(world_must(world, third, "request list"), NAME));
    world_must(world, A, "recall %s --reason 'a namesake'", id);
    world_run(world, 5 * MINUTE);
    assert_false(has(world, A, NAME));
    assert_false(has(world, B, NAME));
    assert_false(has(world, second, NAME));
    assert_false(has(world, third, NAME));
    world_close(world);
}

static void permission_asked(struct world *world, const char *value, const char *reason, char id[static 64]) {
    world_publish(world, A, value, "amber", "b");
    world_run(world, MINUTE);
    (void)snprintf(id, 64, "%s", world_id(world, B, value));
    world_must(world, B, "permission ask %s --to c --reason '%s'", id, reason);
    world_run(world, MINUTE);
}

/* A permission loses its reason with its object, and goes wholly with an erased one. Those of other objects stay. */
static void test_permissions(void **state) {
    struct world *world = *state = world_open(3, 4603);
    char recalled[64], erased[64], other[64];
    const size_t nodes[] = {A, B, joined(world, A)};
    permission_asked(world, "first.example", "seen at Brombach", recalled);
    permission_asked(world, "second.example", "owned by " NAME, erased);
    permission_asked(world, "third.example", "still needed", other);
    assert_true(has(world, nodes[2], "Brombach") && has(world, nodes[2], NAME));
    world_must(world, A, "recall %s --reason 'old'", recalled);
    world_must(world, A, "ledger erase second.example --reason 'order 5'");
    world_run(world, 15 * MINUTE);
    for (size_t i = 0; i < countof(nodes); i++) {
        assert_false(has(world, nodes[i], "Brombach"));
        assert_false(has(world, nodes[i], NAME));
        const char *list = world_must(world, nodes[i], "permission list --json");
        assert_true(strstr(list, recalled) && strstr(list, "still needed"));
        assert_null(strstr(list, erased));
    }
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_erased_request), world_test(test_recalled_request),
                                       world_test(test_permissions)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
