#define _GNU_SOURCE /* RTLD_NEXT */
/* A commit is reported as complete only when it is on disk, after the sync of its group. */
#include "tests/unit/support/store_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>
#include <dlfcn.h>
#include <poll.h>
#include <pthread.h>
#include <rocksdb/c.h>
#include <string.h>

#define LATE_MS 100 /* a commit that did not wait for the sync would be reported much sooner */

static pthread_mutex_t disk = PTHREAD_MUTEX_INITIALIZER; /* stands for the disk: while a test holds this lock, no sync completes */
static size_t syncs;

/* Intercepts RocksDB's function, and then calls it. */
void rocksdb_flush_wal(rocksdb_t *db, unsigned char sync, char **error) {
    void (*real)(rocksdb_t *, unsigned char, char **);
    void *found = dlsym(RTLD_NEXT, "rocksdb_flush_wal");
    memcpy(&real, &found, sizeof real);
    pthread_mutex_lock(&disk);
    real(db, sync, error);
    syncs += sync != 0;
    pthread_mutex_unlock(&disk);
}

static bool told(struct fixture *f, int timeout_ms) {
    struct pollfd readable = {.fd = store_fd(f->store), .events = POLLIN};
    uint64_t ticket;
    return poll(&readable, 1, timeout_ms) == 1 && store_completed(f->store, &ticket) == OK;
}

static void test_told_after_the_sync(void **state) {
    struct fixture *f = *state;
    for (int round = 0; round < 3; round++) {
        pthread_mutex_lock(&disk);
        size_t before = syncs;
        store_commit(f->store, fixture_batch(f, 1), 1);
        assert_false(told(f, LATE_MS));
        assert_int_equal(store_pending(f->store), 1);
        pthread_mutex_unlock(&disk);
        assert_true(told(f, 20000));
        assert_int_equal(syncs, before + 1);
    }
}

/* If the operator turns sync off, nothing waits for the disk. */
static void test_without_sync(void **state) {
    struct fixture *f = *state;
    fixture_close(f);
    f->options.sync = false;
    fixture_open(f);
    size_t before = syncs;
    store_commit(f->store, fixture_batch(f, 1), 1);
    assert_true(told(f, 20000));
    assert_int_equal(syncs, before);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_told_after_the_sync, fixture_test_setup, fixture_test_teardown),
        cmocka_unit_test_setup_teardown(test_without_sync, fixture_test_setup, fixture_test_teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
