/* erasure: in a large index, an erased term leaves every file, and most files stay as they are. */
#define _GNU_SOURCE /* memmem */
#include "node/store/erasure.h"
#include "node/store/index_file.h"
#include "node/store/store.h"

#include <dirent.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#define TABLES 7 /* about 95 MB, in several levels */

static char folder[] = "/tmp/comity-erasure-XXXXXX";

static struct term term_of(uint64_t table, uint64_t number) {
    uint64_t hash = (table * STORE_TABLE_TERMS + number + 1) * 0x9e3779b97f4a7c15u;
    hash = (hash ^ hash >> 31) * 0xbf58476d1ce4e5b9u;
    return (struct term){hash ^ hash >> 29, number};
}

static void table_ingest(struct rocks *rocks, uint64_t table) {
    char why[ROCKS_WHY_BYTES];
    struct terms *terms = terms_new(STORE_TABLE_TERMS, 0);
    for (uint64_t i = 0; i < STORE_TABLE_TERMS; i++) {
        const struct term term = term_of(table, i);
        assert_true(terms_add(terms, &term, 1));
    }
    assert_int_equal(index_file_ingest(rocks, folder, terms, why), OK);
    terms_free(terms);
}

struct files {
    uint64_t bytes, new_bytes, newest; /* new: of files with a higher number than a given one */
    bool hold;
};

static struct files files_look(struct bytes wanted, uint64_t after) {
    struct files files = {0};
    DIR *dir = opendir(folder);
    for (struct dirent *each; (each = readdir(dir));) {
        char path[400];
        struct stat about;
        snprintf(path, sizeof path, "%s/%s", folder, each->d_name);
        FILE *file = each->d_name[0] != '.' && stat(path, &about) == 0 ? fopen(path, "rb") : NULL;
        if (!file) continue; /* merged away meanwhile */
        uint8_t *data = malloc((size_t)about.st_size + 1);
        const size_t size = fread(data, 1, (size_t)about.st_size, file);
        const uint64_t number = strtoull(each->d_name, NULL, 10);
        files.hold |= memmem(data, size, wanted.data, wanted.size) != NULL;
        files.bytes += size;
        files.new_bytes += number > after ? size : 0;
        files.newest = number > files.newest ? number : files.newest;
        free(data);
        (void)fclose(file);
    }
    closedir(dir);
    return files;
}

/* Returns the share of the store, in percent, that was rewritten. */
static uint64_t erase(struct rocks *rocks, struct term term) {
    static struct erasure batch, round;
    char why[ROCKS_WHY_BYTES], *error = NULL;
    uint8_t key[INDEX_KEY_BYTES];
    bool whole;
    put_be64(key, term.hash);
    put_be64(key + 8, term.cursor);
    const struct bytes rest = bytes_of(key + 4, sizeof key - 4); /* a file leaves out what a key shares with the one before it */
    const struct files before = files_look(rest, 0);
    assert_true(before.hold);
    rocksdb_delete_cf(rocks->db, rocks->write, rocks->families[ROCKS_INDEX], (const char *)key, sizeof key, &error);
    assert_null(error);
    batch = round = (struct erasure){0};
    assert_true(erasure_add(&batch, ROCKS_INDEX, bytes_of(key, sizeof key)));
    erasure_join(&round, &batch);
    assert_int_equal(erasure_run(rocks, &round, UINT64_MAX, &whole, why), OK);
    assert_true(whole);
    const struct files after = files_look(rest, before.newest);
    assert_false(after.hold);
    return 100 * after.new_bytes / after.bytes;
}

static void test_large_index(void **state) {
    char why[ROCKS_WHY_BYTES], *error = NULL;
    struct rocks rocks;
    uint64_t least = 100;
    (void)state;
    assert_non_null(mkdtemp(folder));
    assert_int_equal(rocks_open(&rocks, folder, 1 << 20, false, why), OK);
    for (uint64_t table = 0; table < TABLES; table++) table_ingest(&rocks, table);
    for (uint64_t table = TABLES; table-- > 0;) {
        const uint64_t share = erase(&rocks, term_of(table, 1000 + table));
        least = share < least ? share : least;
    }
    assert_true(least < 25);
    rocks_close(&rocks);
    rocksdb_options_t *options = rocksdb_options_create();
    rocksdb_destroy_db(options, folder, &error);
    rocksdb_options_destroy(options);
    assert_null(error);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_large_index)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
