/* A store's files, read past RocksDB: damage is found and named, the index is made anew, and erasures leave no files behind. */
#include "node/base/dir.h"
#include "node/store/health.h"
#include "node/store/inspection.h"
#include "tests/unit/support/store_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
/* cmocka wants the three above. */
#include <cmocka.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

static struct damage inspected(const struct fixture *f) {
    struct inspection inspection;
    inspection_begin(&inspection, f->dir);
    while (inspection_step(&inspection, 10000)) continue;
    inspection_free(&inspection);
    assert_int_equal(inspection.failed, OK);
    return inspection.found;
}

static struct manifest_table table_of(const struct fixture *f, enum rocks_family family, char path[static DIR_PATH_MAX]) {
    struct manifest list;
    struct manifest_table table = {0};
    char name[FILE_NAME_BYTES];
    assert_int_equal(manifest_read(&list, f->dir, &(struct watermark){0}), OK);
    for (size_t i = 0; i < list.count; i++)
        if (list.tables[i].family == family && list.tables[i].bytes > table.bytes) table = list.tables[i];
    manifest_free(&list);
    assert_int_equal(dir_path(path, f->dir, file_name_of(name, "", table.number, TABLE_SUFFIX)), OK);
    return table;
}

static void flip(const char *path, uint64_t at) {
    const int fd = open(path, O_RDWR);
    uint8_t byte;
    assert_true(fd >= 0 && pread(fd, &byte, 1, (off_t)at) == 1);
    byte ^= 8;
    assert_int_equal(pwrite(fd, &byte, 1, (off_t)at), 1);
    close(fd);
}

/* Wherever it is in a table, but for the padding of the footer. */
static void test_every_byte_counts(void **state) {
    struct fixture *f = *state;
    char path[DIR_PATH_MAX];
    fixture_fill(f, 3, 32);
    fixture_close(f);
    fixture_open(f);
    assert_int_equal(inspected(f).count, 0);
    const struct manifest_table table = table_of(f, ROCKS_ENTRIES, path);
    for (uint64_t at = 0; at < table.bytes; at += at == table.bytes - 48 ? 36 : 1) {
        struct damage found = {0};
        flip(path, at);
        if (inspection_table(f->dir, &table, &found)) fail_msg("byte %llu passes", (unsigned long long)at);
        assert_non_null(strstr(path, found.files[0].name));
        flip(path, at);
    }
}

static void test_crc_mend(void **state) {
    (void)state;
    uint8_t text[] = "123456789";
    const uint32_t crc = 0xe3069283u; /* the check value of CRC-32C */
    const uint32_t masked = crc32c_masked(bytes_of(text, 9));
    assert_int_equal(masked, (uint32_t)((crc >> 15 | crc << 17) + 0xa282ead8u));
    for (unsigned bit = 0; bit < 72; bit++) {
        text[bit / 8] ^= (uint8_t)(1 << bit % 8);
        assert_true(crc32c_mend(text, 9, masked));
        assert_string_equal((const char *)text, "123456789");
    }
    text[2] ^= 3;
    assert_false(crc32c_mend(text, 9, masked));
}

/* A table of the index is changed, cut or removed under the open store: each look-up is right or an error, which is recorded with
   the file's name. Then the store makes the index anew. */
static void test_index_mended(void **state) {
    struct fixture *f = *state;
    char path[DIR_PATH_MAX];
    fixture_fill(f, 10, 32);
    for (int way = 0; way < 3; way++) {
        struct damage known;
        unsigned errors = 0;
        fixture_close(f);
        fixture_open(f);
        assert_int_equal(inspected(f).count, 0);
        const struct manifest_table table = table_of(f, ROCKS_INDEX, path);
        if (way == 0) flip(path, 100);
        if (way > 0) assert_int_equal(way == 1 ? truncate(path, (off_t)table.bytes / 4) : unlink(path), 0);
        for (uint64_t number = 0, cursor; number < f->numbered; number++) {
            const size_t count = store_find_value(f->store, fixture_domain(number), &cursor, 1);
            errors += store_find_result(f->store) != OK;
            assert_true(count == 1 || store_find_result(f->store) != OK);
        }
        store_damage(f->store, &known);
        assert_true(way == 2 || (errors > 0 && known.files[0].name[0] && strstr(path, known.files[0].name)));
        const struct damage found = inspected(f);
        store_inspected(f->store, &found, known.errors);
        assert_true(damage_in(&found, ROCKS_INDEX) && store_mendable(&found));
        assert_int_equal(store_mend(f->store, &found), OK);
        const struct damage after = inspected(f);
        store_inspected(f->store, &after, store_read_errors(f->store));
        store_damage(f->store, &known);
        assert_int_equal(known.count, 0);
        fixture_expect_all(f);
    }
}

/* When one family is flushed, the others' changes stay in the log before the new one. The loss of that log shows, too. */
static void test_earlier_log(void **state) {
    struct fixture *f = *state;
    static uint8_t large[4608 * 1024]; /* more than meta keeps in memory */
    struct file_numbers logs;
    char path[DIR_PATH_MAX], name[FILE_NAME_BYTES], why[256];
    fixture_fill(f, 2, 32);
    struct store_batch *batch = store_batch_new(f->store);
    store_batch_meta(batch, "large", bytes_of(large, sizeof large));
    fixture_commit(f, batch);
    fixture_fill(f, 2, 32);
    fixture_close(f);
    assert_int_equal(file_numbers_list(&logs, f->dir, "", LOG_SUFFIX), OK);
    assert_int_equal(logs.count, 2);
    assert_int_equal(inspected(f).count, 0);
    assert_int_equal(dir_path(path, f->dir, file_name_of(name, "", logs.list[0], LOG_SUFFIX)), OK);
    for (int way = 0; way < 2; way++) {
        assert_int_equal(way == 0 ? truncate(path, 3000) : unlink(path), 0);
        assert_string_equal(inspected(f).files[0].name, name);
        assert_int_equal(fixture_try_open(f, why, sizeof why), ERR_CORRUPT);
        assert_non_null(strstr(why, name));
    }
    free(logs.list);
}

static void test_erasures_leave_no_files(void **state) {
    struct fixture *f = *state;
    struct file_numbers tables;
    for (int i = 0; i < 40; i++) {
        const uint64_t seq = f->numbered + 1;
        fixture_fill(f, 2, 2);
        struct store_batch *batch = store_batch_new(f->store);
        store_batch_payload_erase(batch, store_fixture_node, seq);
        fixture_commit(f, batch);
        const uint64_t round = store_erase(f->store);
        while (store_erasing(f->store)) (void)poll(NULL, 0, 1);
        assert_int_equal(store_erased(f->store), round);
    }
    assert_int_equal(file_numbers_list(&tables, f->dir, "", TABLE_SUFFIX), OK);
    assert_in_range(tables.count, 1, 45);
    free(tables.list);
    fixture_expect_all(f);
}

int main(void) {
#define TEST(name, setup) cmocka_unit_test_setup_teardown(name, setup, fixture_test_teardown)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_crc_mend),
        TEST(test_every_byte_counts, fixture_test_setup),
        TEST(test_index_mended, fixture_test_setup_small),
        TEST(test_earlier_log, fixture_test_setup),
        TEST(test_erasures_leave_no_files, fixture_test_setup),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
