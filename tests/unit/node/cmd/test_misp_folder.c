/* misp_folder: for which audiences a feed's events count as published already. */
#include "node/cmd/publish/misp_folder.h"

#include "node/base/dir.h"
#include "node/control/readers/audience_rows.h"

#include <dirent.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include <cmocka.h>

/* Its directory is the feed's folder too. */
static struct invocation invocation = {.command = &(const struct command){.name = "publish"},
                                       .dir = "/tmp/comity-test-misp-folder-XXXXXX"};

static int feed_make(void **state) {
    (void)state;
    const struct bytes manifest = bytes_of_text("{\"5e1f0c3a-7b2d-4c58-9a41-0d6e8f2b7c13\":{\"timestamp\":\"1700000000\"}}");
    return !mkdtemp(invocation.dir) || dir_write(invocation.dir, "manifest.json", manifest, 0600) != OK ||
           dir_write(invocation.dir, "hashes.csv", bytes_of_text(""), 0600) != OK;
}

static int feed_remove(void **state) {
    (void)state;
    DIR *folder = opendir(invocation.dir);
    if (!folder) return -1;
    for (const struct dirent *entry; (entry = readdir(folder)) != NULL;) (void)unlinkat(dirfd(folder), entry->d_name, 0);
    closedir(folder);
    return rmdir(invocation.dir);
}

/* Publishes the feed to one partner. Returns how many events were read. */
static unsigned publish(const char *partner, uint64_t nodes, unsigned notes) {
    struct misp_folder *folder;
    struct buf audience = {0};
    unsigned read = 0;
    pack_write_array(&audience, 1);
    (void)audience_row_write(&audience, &(struct audience_row){.name = bytes_of_text(partner), .nodes = nodes, .notes = notes});
    assert_int_equal(misp_folder_open(&folder, &invocation, invocation.dir), OUTCOME_SUCCESS);
    assert_int_equal(misp_folder_begin(folder, (uint8_t[AGENCY_ID_BYTES]){7}, bytes_of_buf(&audience), TLP_GREEN, NULL), OK);
    for (; misp_folder_next(folder); read++) misp_folder_done(folder, true);
    misp_folder_remember(folder);
    misp_folder_close(folder);
    buf_free(&audience);
    return read;
}

/* The partner's ML-KEM key arrives between two runs. Only other readers make the second run read again. */
static void test_audiences(void **state) {
    (void)state;
    assert_int_equal(publish("police.example", 1, AUDIENCE_NO_ML_KEM), 1);
    assert_int_equal(publish("police.example", 1, 0), 0);
    assert_int_equal(publish("police.example", 2, 0), 1);
    assert_int_equal(publish("police.example", 1, AUDIENCE_OPTIONAL), 1);
    assert_int_equal(publish("cert.example", 1, 0), 1);
}

/* Without a usable manifest the files count, but not one that was there when a manifest last said what the feed has. */
static void test_without_manifest(void **state) {
    (void)state;
    const char *const manifests[] = {"{\"cut", "[{\"uuid\":1}]", "{\"version\":2}"};
    char path[DIR_PATH_MAX + 32];
    struct misp_folder *folder;
    assert_int_equal(dir_write(invocation.dir, "0a1f0c3a-7b2d-4c58-9a41-0d6e8f2b7c13.json", bytes_of_text("{}"), 0600), OK);
    assert_int_equal(dir_write(invocation.dir, "0B1F0C3A-7B2D-4C58-9A41-0D6E8F2B7C13.json", bytes_of_text("{}"), 0600), OK);
    assert_int_equal(publish("old.example", 1, 0), 1);
    DIR *files = opendir(invocation.dir);
    const struct timespec later[2] = {{.tv_sec = time(NULL) + 60}, {.tv_sec = time(NULL) + 60}};
    for (const struct dirent *entry; (entry = readdir(files)) != NULL;)
        if (entry->d_name[0] == 'm') assert_int_equal(utimensat(dirfd(files), entry->d_name, later, 0), 0);
    closedir(files);
    for (size_t i = 0; i < countof(manifests); i++) {
        assert_int_equal(dir_write(invocation.dir, "manifest.json", bytes_of_text(manifests[i]), 0600), OK);
        assert_int_equal(publish("new.example", 1, 0), 2);
        assert_int_equal(publish("old.example", 1, 0), 0);
    }
    snprintf(path, sizeof path, "%s/manifest.json", invocation.dir);
    assert_int_equal(unlink(path), 0);
    assert_int_equal(misp_folder_open(&folder, &invocation, invocation.dir), OUTCOME_SUCCESS);
    assert_null(misp_folder_manifest(folder));
    assert_int_equal(access(misp_folder_path(folder, 1), R_OK), 0);
    misp_folder_close(folder);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_audiences), cmocka_unit_test(test_without_manifest)};
    return cmocka_run_group_tests(tests, feed_make, feed_remove);
}
