/* The ways by which an agency's common records reach a sibling, each without the others that usually cover for it. */
#define _GNU_SOURCE /* memmem */
#include "node/engine/runtime/runtime.h"
#include "node/engine/sharing/common_records.h"
#include "node/engine/sharing/topic.h"
#include "tests/world/parts.h"
#include "tests/world/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static size_t sibling(struct world *world) {
    const size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static void copy_keep(void *copy, struct bytes value, struct bytes essence) {
    (void)essence;
    buf_put(copy, value);
}

/* The first node stores a record as if a sibling had sent it. Frees the copy. */
static void copy_take(struct world *world, const struct topic *topic, struct buf *copy) {
    struct engine *engine = world->nodes[A].engine;
    struct store_batch *batch = store_batch_new(engine->store);
    assert_int_equal(topic_copy_take(engine, batch, topic, bytes_of_buf(copy)), OK);
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    buf_free(copy);
}

/* Counts the first node's blocks with common records that this node has read. */
static unsigned news_count(struct world *world, size_t node) {
    struct page page;
    unsigned count = 0;
    for (uint64_t cursor = 1; store_page_from(world->nodes[node].engine->store, cursor, &page) == OK;
         cursor = page.head.cursor + page.head.item_count)
        count += memcmp(page.head.node_id, world->nodes[A].engine->node_id, NODE_ID_BYTES) == 0 &&
                 memmem(page.plain.data, page.plain.size, COMMON_RECORDS_TYPE, strlen(COMMON_RECORDS_TYPE));
    return count;
}

/* A grant also travels in the statement that names its maker (origins.h), which a sibling of an earlier release cannot read. */
static void test_changed_while_stopped(void **state) {
    (void)state;
    struct world *world = world_open(2, 19);
    const size_t second = sibling(world);
    const unsigned before = news_count(world, second);
    world_stop(world, A);
    world_must(world, A, "trust remove b");
    world_start(world, A);
    world_run(world, MINUTE);
    assert_true(news_count(world, second) > before);
    assert_false(police_says(world, second, "trust list", "b  "));
    world_close(world);
}

/* A node dies between noting a record and telling it. Its sibling has only just asked, and asks again within an hour. */
static void test_noted_but_not_told(void **state) {
    (void)state;
    struct world *world = world_open(3, 20);
    struct buf request = {0};
    world_must(world, C, "request send --to b --kind context --text 'known to you?'");
    const size_t second = sibling(world);
    topic_copies(world->nodes[B].engine, &topic_inquiries, copy_keep, &request); /* any record that a's nodes lack */
    copy_take(world, &topic_inquiries, &request);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_false(police_says(world, second, "request list --json", "known to you?"));
    world_sleep(world, HOUR);
    assert_true(police_says(world, second, "request list --json", "known to you?"));
    world_close(world);
}

/* A sibling's copy from before a withdrawal and its confirmation does not grant the permission again. */
static void test_a_copy_is_two_steps_behind(void **state) {
    (void)state;
    struct world *world = world_open(3, 10);
    struct buf granted = {0};
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 2 * SECOND);
    const char *id = world_id(world, B, "evil.example");
    world_must(world, A, "permission grant %s --for b --to c", id);
    world_run(world, MINUTE);
    topic_copies(world->nodes[A].engine, &topic_permissions, copy_keep, &granted);
    world_must(world, A, "permission withdraw %s --reason 'a leak'", id);
    world_run(world, MINUTE);
    copy_take(world, &topic_permissions, &granted);
    assert_true(police_says(world, A, "permission list --json", "\"withdrawn\""));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_changed_while_stopped),
        world_test(test_noted_but_not_told),
        world_test(test_a_copy_is_two_steps_behind),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
