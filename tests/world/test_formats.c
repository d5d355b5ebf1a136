/* A store of a later format is refused by every command that would use it, and stays as it is. */
#include "tests/world/parts.h"

#include "node/store/rocks.h"
#include "node/store/store.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

/* Writes what a later release might: a higher number, in a record of another size. */
static void format_raise(const char *store) {
    static const char key[] = "store/identity", record[] = {7, 0};
    char why[ROCKS_WHY_BYTES], *error = NULL;
    struct rocks rocks;
    assert_int_equal(rocks_open(&rocks, store, 1 << 20, false, why), OK);
    rocksdb_put_cf(rocks.db, rocks.write, rocks.families[ROCKS_META], key, strlen(key), record, sizeof record, &error);
    assert_null(error);
    rocks_close(&rocks);
}

static void test_later_format(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 71);
    char path[512], why[256];
    world_publish(world, A, "evil.example", "amber", "b");
    world_must(world, A, "backup %s/../backup", world_dir(world, A));
    world_stop(world, A);
    snprintf(path, sizeof path, "%s/store", world_dir(world, A));
    format_raise(path);
    assert_int_equal(world_ask(world, A, "rebuild"), 3);
    assert_non_null(strstr(world_blamed(world), "format 7"));
    assert_true(store_is_newer(path, why));

    snprintf(path, sizeof path, "%s/../backup/store", world_dir(world, A));
    format_raise(path);
    snprintf(path, sizeof path, "%s/../restored", world_dir(world, A));
    const size_t restored = world_add(world, path);
    assert_int_equal(world_ask(world, restored, "restore %s/../backup", world_dir(world, A)), 3);
    assert_non_null(strstr(world_blamed(world), "format 7"));
    assert_int_not_equal(access(path, F_OK), 0);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_later_format)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
