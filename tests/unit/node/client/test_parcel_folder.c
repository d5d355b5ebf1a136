/* What reading a folder of parcels costs once they are read, and that no new one is missed for it. The engine is a stand-in that
   counts the files which it gets. */
#include "node/base/dir.h"
#include "node/base/folder.h"
#include "node/apps/oneway/client/parcel_folder.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#define FILES 1600

struct site {
    char path[64];
    struct parcel_folder folder;
    struct parcel_reader reader;
    unsigned handed;
};

static enum err engine_ask(void *context, const struct link_question *question, char why[static PARCEL_WHY_BYTES]) {
    why[0] = 0;
    if (question->schema == ask_parcel_put_schema())
        ((struct site *)context)->handed++;
    else
        ((struct ask_number *)question->told)->number = 1;
    return OK;
}

static void append(const struct site *site, unsigned number) {
    char path[96];
    (void)snprintf(path, sizeof path, "%s/link-%05u.parcel", site->path, number);
    FILE *file = fopen(path, "a");
    assert_true(file && fputs("piece", file) >= 0 && fclose(file) == 0);
}

/* Returns how many files the engine got. */
static unsigned turns(struct site *site, unsigned count) {
    char why[PARCEL_WHY_BYTES];
    site->handed = 0;
    site->reader.looked = 0;
    for (unsigned i = 0; i < count; i++) assert_int_equal(parcel_folder_read(&site->folder, &site->reader, why), OK);
    return site->handed;
}

static int site_open(void **state) {
    static struct site site;
    site = (struct site){.path = "/tmp/comity-parcels-XXXXXX", .folder = {site.path, engine_ask, &site}};
    assert_non_null(mkdtemp(site.path));
    append(&site, 0);
    (void)usleep(20000); /* so that this file is older than the others, by a file system's clock */
    for (unsigned i = 1; i < FILES; i++) append(&site, i);
    assert_int_equal(turns(&site, 8), FILES);
    *state = &site;
    return 0;
}

static int site_close(void **state) {
    struct site *site = *state;
    parcel_reader_forget(&site->reader);
    return folder_remove(site->path) != OK;
}

static void test_idle_turns_are_cheap(void **state) {
    struct site *site = *state;
    assert_int_equal(turns(site, 300), 0);
    assert_in_range(site->reader.looked, FILES, 300 * 16);
}

/* A diode makes the file, stalls, and writes the rest. */
static void test_new_and_growing(void **state) {
    struct site *site = *state;
    append(site, FILES);
    assert_int_equal(turns(site, 1), 1);
    assert_int_equal(turns(site, 10), 0);
    append(site, FILES);
    assert_int_equal(turns(site, 1), 1);
}

/* An old file is overwritten, which nothing shows. It is found in the end, and from then on every turn looks. */
static void test_unseen_change(void **state) {
    struct site *site = *state;
    append(site, 0);
    assert_int_equal(turns(site, FILES / 16), 1);
    assert_int_equal(turns(site, 10), 0);
    assert_int_equal(site->reader.looked, 10 * FILES);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test_setup_teardown(test_idle_turns_are_cheap, site_open, site_close),
                                       cmocka_unit_test_setup_teardown(test_new_and_growing, site_open, site_close),
                                       cmocka_unit_test_setup_teardown(test_unseen_change, site_open, site_close)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
