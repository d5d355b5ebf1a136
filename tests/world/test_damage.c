#define _GNU_SOURCE /* pread64 */
/* Damage to a node's files: no answer is silently wrong, and the manual's steps bring every object back. */
#include "node/base/dir.h"
#include "node/base/folder.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/manifest.h"
#include "tests/world/parts.h"

#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cmocka.h>

/* --- a disk that fails to read one file --- */

static _Atomic ino_t unreadable;

static bool read_fails(int fd) {
    struct stat about;
    if (unreadable == 0 || fstat(fd, &about) != 0 || !S_ISREG(about.st_mode) || about.st_ino != unreadable) return false;
    errno = EIO;
    return true;
}

/* These stand before the C library's, also for RocksDB. */
ssize_t read(int fd, void *out, size_t size) { return read_fails(fd) ? -1 : syscall(SYS_read, fd, out, size); }
ssize_t pread64(int fd, void *out, size_t size, off64_t at) {
    return read_fails(fd) ? -1 : syscall(SYS_pread64, fd, out, size, at);
}
#ifndef __USE_FILE_OFFSET64
ssize_t pread(int fd, void *out, size_t size, off_t at) { return pread64(fd, out, size, at); }
#endif

/* --- files, and ways to damage them --- */

enum way { FLIPPED, OVERWRITTEN, CUT, MISSING, UNREADABLE, WAYS };
static const char *const way_names[] = {"a flipped bit", "overwritten bytes", "cut short", "missing", "unreadable for a while"};
/* A family's name stands for its largest table. An engine has tables of the index only past half a million terms: see
   tests/unit/node/store/test_inspection.c. */
static const char *const kinds[] = {"pages",   "meta",      "entries",       "payloads", "places",   "blocks",      "due",
                                    "default", BLOB_SUFFIX, MANIFEST_PREFIX, "CURRENT",  LOG_SUFFIX, WATERMARK_FILE};
#define KINDS countof(kinds)

static const char *path_of(struct world *world, size_t node, const char *name) {
    static char path[DIR_PATH_MAX];
    assert_int_equal(dir_path(path, world_dir(world, node), name), OK);
    return path;
}

static const char *file_find(const char *store, const char *kind) {
    static char path[DIR_PATH_MAX];
    char name[FILE_NAME_BYTES];
    struct manifest list;
    struct file_numbers files;
    uint64_t most = 0;
    assert_int_equal(manifest_read(&list, store, &(struct watermark){0}), OK);
    snprintf(name, sizeof name, "%s", strcmp(kind, MANIFEST_PREFIX) == 0 ? list.name : kind);
    for (const struct manifest_table *table = list.tables; table < list.tables + list.count; table++) {
        if (strcmp(rocks_family_name(table->family), kind) != 0 || table->bytes < most) continue;
        most = table->bytes;
        (void)file_name_of(name, "", table->number, TABLE_SUFFIX);
    }
    assert_int_equal(file_numbers_list(&files, store, "", kind), OK);
    if (files.count > 0) (void)file_name_of(name, "", files.list[files.count - 1], kind);
    free(files.list);
    manifest_free(&list);
    assert_int_equal(dir_path(path, store, name), OK);
    return path;
}

/* In the first third, which in a table holds records. */
static void spoil(const char *path, enum way way) {
    struct stat about;
    uint8_t bytes[4];
    const int fd = open(path, O_RDWR);
    if (fd < 0) fail_msg("there is no %s", path);
    assert_int_equal(fstat(fd, &about), 0);
    const off_t at = about.st_size < 2000 ? 12 : about.st_size / 3;
    assert_int_equal(pread(fd, bytes, sizeof bytes, at), sizeof bytes);
    for (size_t i = 0; i < sizeof bytes; i++) bytes[i] ^= way == OVERWRITTEN ? 0x5a : way == FLIPPED && i == 0 ? 0x10 : 0;
    if (way <= OVERWRITTEN) assert_int_equal(pwrite(fd, bytes, sizeof bytes, at), sizeof bytes);
    if (way == CUT) assert_int_equal(ftruncate(fd, about.st_size / 2), 0);
    if (way == MISSING) assert_int_equal(unlink(path), 0);
    if (way == UNREADABLE) unreadable = about.st_ino;
    close(fd);
}

static void table_spoil(struct world *world, const char *kind, enum way way) {
    spoil(file_find(path_of(world, A, DIR_STORE), kind), way);
}

/* --- an agency with two nodes, and a partner --- */

#define LISTED 200

static bool says(struct world *world, size_t node, const char *line, const char *text) {
    (void)world_ask(world, node, "%s", line);
    return strstr(world_said(world), text) || strstr(world_blamed(world), text);
}

static void list_publish(struct world *world, size_t node, const char *stem, const char *to) {
    struct buf list = {0};
    for (int i = 0; i < LISTED; i++) buf_put_format(&list, "%s%d.example\n", stem, i);
    buf_put_u8(&list, 0);
    world_must(world, node, "publish %s --tlp green --to %s", world_file(world, "list.txt", (const char *)list.data), to);
    buf_free(&list);
    world_run(world, 5 * SECOND);
}

static void restart(struct world *world) {
    world_stop(world, A);
    world_start(world, A);
    world_run(world, 20 * SECOND);
}

/* Node a has a partner's list of which one value is recalled, a list of its own, and an own record; all in tables. */
static struct world *filled(bool sibling) {
    struct world *world = world_open(2, 46);
    world_root_key_away(world, B);
    if (sibling) world_start(world, world_join(world, "--from %s", world_dir(world, A)));
    world_run(world, MINUTE);
    list_publish(world, B, "theirs", "a");
    list_publish(world, A, "ours", "b");
    world_must(world, A, "case open Z-9 --purpose investigation --legal-basis warrant --retain-until 300d");
    world_must(world, A, "case add Z-9 --value watched.example");
    world_must(world, B, "recall %s --reason mistake", world_id(world, B, "theirs7.example"));
    world_run(world, 2 * MINUTE);
    restart(world);
    return world;
}

static size_t count_of(const char *text, const char *part) {
    size_t count = 0;
    for (const char *at = text; (at = strstr(at, part)); at++) count++;
    return count;
}

/* Each answer is right, or an error. Returns how many were errors. */
static unsigned answers_check(struct world *world) {
    static const char *const found[] = {"search theirs0.example", "search theirs70.example", "search theirs199.example",
                                        "search ours60.example", "case find watched.example"};
    unsigned errors = 0;
    for (size_t i = 0; i < countof(found); i++) {
        const int code = world_ask(world, A, "%s", found[i]);
        if (code == 1) fail_msg("%s: not found", found[i]);
        errors += code != 0;
    }
    assert_int_not_equal(world_ask(world, A, "search theirs7.example"), 0);
    if (world_ask(world, A, "feed") != 0) return errors + 1;
    assert_int_equal(count_of(world_said(world), "'theirs"), LISTED - 1);
    assert_int_equal(count_of(world_said(world), "'ours"), LISTED);
    return errors;
}

static bool starts(struct world *world) {
    world->nodes[A].may_refuse = true;
    world_start(world, A);
    world->nodes[A].may_refuse = false;
    if (!world->nodes[A].engine) assert_non_null(strstr(world->nodes[A].refusal, "comity rebuild"));
    return world->nodes[A].engine;
}

struct tally {
    unsigned trials, refused, errors, sound, repaired, refilled, new_keys;
};

/* Entries that were signed, and had not left the node, are lost. The node with the number C is a's sibling. */
static void key_renew(struct world *world, struct tally *tally) {
    char next[DIR_PATH_MAX];
    world_stop(world, A);
    world_must(world, A, "node add");
    snprintf(next, sizeof next, "%s", path_of(world, A, DIR_NODE_NEXT));
    assert_int_equal(rename(next, path_of(world, A, DIR_NODE_KEY)), 0); /* as `comity run` does */
    world_must(world, C, "trust update %s", world_file(world, "new.card", world_must(world, A, "card")));
    world_start(world, A);
    world_run(world, 5 * MINUTE);
    tally->new_keys++;
}

/* deploy/manual/incidents/damage.md. */
static void repair(struct world *world, struct tally *tally) {
    world_stop(world, A);
    int code = world_ask(world, A, "rebuild --quiet");
    if (code == 3) code = world_ask(world, A, "rebuild --quiet --accept-loss");
    if (getenv("WORLD_LOG")) print_message("%s%s", world_said(world), world_blamed(world));
    const bool aside = strstr(world_said(world), "set aside");
    assert_true(code == 0 || (code == 5 && aside));
    world_start(world, A);
    world_run(world, aside ? 3 * MINUTE : 20 * SECOND);
    if (says(world, A, "matter list", "problem-own-log")) key_renew(world, tally);
    assert_true(says(world, A, "matter list", "problem-aside") == aside);
    assert_int_equal(folder_remove(path_of(world, A, "store.damaged")), OK);
    tally->refilled += aside;
    tally->repaired += !aside;
}

static void trial(struct world *world, const char *kind, enum way way, bool running, struct tally *tally) {
    char value[32];
    if (getenv("WORLD_LOG")) print_message("== %s, %s, %s\n", kind, way_names[way], running ? "running" : "stopped");
    snprintf(value, sizeof value, "last%u.example", tally->trials++);
    world_run(world, MINUTE); /* an erasure that was waiting would empty the write-ahead log */
    world_publish(world, A, value, "green", "b");
    if (strcmp(kind, "default") == 0) world_must(world, A, "recall %s --reason test", world_id(world, A, value));
    world_run(world, MINUTE);
    if (!running) world_stop(world, A);
    table_spoil(world, kind, way);
    bool sound = running || starts(world);
    tally->refused += !sound;
    if (sound) {
        world_run(world, SECOND);
        tally->errors += answers_check(world) > 0;
        sound = world_ask(world, A, "scrub") == 0;
        assert_true(sound || says(world, A, "matter list", "problem-damage"));
    }
    unreadable = 0;
    if (way == UNREADABLE) {
        world_start(world, A);
        world_run(world, MINUTE);
    } else if (!sound) {
        repair(world, tally);
    } else {
        restart(world);
    }
    tally->sound += sound || way == UNREADABLE;
    assert_int_equal(answers_check(world), 0);
    assert_true(world_finds(world, A, value) == (strcmp(kind, "default") != 0));
    assert_false(says(world, A, "matter list", "problem-damage") || says(world, A, "matter list", "problem-own-log"));
    world_must(world, A, "scrub");
}

/* One node suffers all of it in turn. Without COMITY_LONG, a tenth of it; DAMAGE_FROM=N, all from trial N on. */
static void test_each_file_each_way(void **state) {
    (void)state;
    struct world *world = filled(true);
    struct tally tally = {0};
    const char *from = getenv("DAMAGE_FROM");
    for (size_t i = 0; i < KINDS * WAYS * 2; i++)
        if (from ? i >= strtoul(from, NULL, 10) : getenv("COMITY_LONG") || i % 11 == 2)
            trial(world, kinds[i / (2 * WAYS)], (enum way)(i % WAYS), i / WAYS % 2, &tally);
    print_message(
        "%u trials: %u refused to start, %u answered with errors, none wrongly; %u needed no person, %u were repaired without "
        "loss, %u refilled from peers (%u with a new key)\n",
        tally.trials, tally.refused, tally.errors, tally.sound, tally.repaired, tally.refilled, tally.new_keys);
    assert_false(says(world, B, "matter list", "two histories"));
    world_close(world);
}

/* --- single stories --- */

/* Lost pages come from the payloads, without any peer, and without what was recalled or erased here. */
static void test_pages_from_payloads(void **state) {
    (void)state;
    struct world *world = filled(false);
    world_stop(world, B);
    world_stop(world, A);
    table_spoil(world, "pages", MISSING);
    assert_non_null(strstr(world_must(world, A, "rebuild --quiet"), "objects, from their payloads\nNothing is lost"));
    assert_int_not_equal(access(path_of(world, A, "store.damaged"), F_OK), 0);
    world_start(world, A);
    assert_int_equal(answers_check(world), 0);
    assert_false(world_holds(world, A, "theirs7.example"));
    world_must(world, A, "ledger verify");
    world_close(world);
}

/* An erasure has taken the block's payload, so a repair cannot make its pages. They are counted until the author has sent them. */
static void test_lost_pages_return(void **state) {
    (void)state;
    struct world *world = world_open(2, 47);
    world_run(world, MINUTE);
    list_publish(world, B, "theirs", "a");
    world_must(world, A, "ledger erase theirs7.example --reason request");
    world_run(world, MINUTE);
    restart(world);
    world_stop(world, B);
    world_stop(world, A);
    table_spoil(world, "pages", MISSING);
    assert_true(says(world, A, "rebuild --quiet", "200 objects at most"));
    assert_int_equal(folder_remove(path_of(world, A, "store.damaged")), OK);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_true(says(world, A, "matter list", "objects that a repair lost are still missing, of b"));
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    for (int i = 0; i < LISTED; i++) assert_int_equal(world_ask(world, A, "search theirs%d.example", i), i == 7);
    assert_false(world_holds(world, A, "theirs7.example") || says(world, A, "matter list", "a repair lost"));
    world_must(world, A, "verify --with b");
    world_close(world);
}

/* A week after its first start, and a week after its last backup. */
static void test_no_backup_is_a_matter(void **state) {
    (void)state;
    struct world *world = world_open(1, 48);
    for (int week = 0; week < 2; week++) {
        world_sleep(world, 6 * DAY);
        assert_false(says(world, A, "matter list", "problem-no-backup"));
        world_sleep(world, DAY + HOUR);
        assert_true(says(world, A, "matter list", week == 0 ? "this node has no backup" : "the last backup of this node is of"));
        world_must(world, A, "backup %s-%d", world_dir(world, A), week);
    }
    world_close(world);
}

/* The sum of the numbers of the blocks in which the node's copies were first published. */
static uint64_t ranks_sum(struct world *world, size_t node, size_t *copies) {
    struct page page;
    uint64_t sum = 0;
    *copies = 0;
    for (uint64_t at = 1; store_page_from(world->nodes[node].engine->store, at, &page) == OK;) {
        struct bytes item;
        for (struct cursor walk = cursor_of(page.plain); page.head.rank.seq != 0 && block_frame_next(&walk, &item);) {
            *copies += item.size > 0;
            sum += item.size > 0 ? page.head.rank.seq : 0;
        }
        at = page.head.cursor + page.head.item_count;
    }
    return sum;
}

static void test_copies_keep_their_ranks(void **state) {
    (void)state;
    struct world *world = world_open(3, 46);
    size_t copies;
    world_run(world, MINUTE);
    list_publish(world, B, "first", "c");
    list_publish(world, B, "second", "c");
    list_publish(world, B, "first", "a,c");
    list_publish(world, B, "second", "a,c");
    world_must(world, B, "recall %s --reason mistake", world_id(world, B, "first7.example"));
    world_run(world, 2 * MINUTE);
    restart(world);
    const uint64_t sum = ranks_sum(world, A, &copies);
    assert_int_equal(copies, 2 * LISTED - 1);
    world_stop(world, A);
    table_spoil(world, "pages", MISSING);
    world_must(world, A, "rebuild --quiet");
    world_start(world, A);
    assert_int_equal(ranks_sum(world, A, &copies), sum);
    assert_int_equal(copies, 2 * LISTED - 1);
    world_close(world);
}

/* A sound table under another's name, as a file system's repair or a copy by hand leaves it, is a lost one. */
static void test_another_table(void **state) {
    (void)state;
    struct world *world = filled(false);
    char pages[DIR_PATH_MAX];
    world_stop(world, A);
    snprintf(pages, sizeof pages, "%s", file_find(path_of(world, A, DIR_STORE), "pages"));
    assert_int_equal(unlink(pages), 0);
    assert_int_equal(link(file_find(path_of(world, A, DIR_STORE), "entries"), pages), 0);
    assert_non_null(strstr(world_must(world, A, "rebuild --quiet"), "Nothing is lost"));
    world_start(world, A);
    assert_int_equal(answers_check(world), 0);
    world_close(world);
}

/* A recall that meets a damaged table neither ends the node nor counts as erased; nor does it while the old store lies aside. */
static void test_erasure_waits(void **state) {
    (void)state;
    struct world *world = filled(false);
    char status[128];
    table_spoil(world, "places", OVERWRITTEN);
    snprintf(status, sizeof status, "recall status %s --json", world_id(world, B, "theirs8.example"));
    world_must(world, B, "recall %s --reason mistake", world_found(world));
    world_run(world, 3 * MINUTE);
    assert_false(says(world, B, status, "\"complete\":true") || says(world, A, "status", "more free disk"));
    assert_true(says(world, A, "matter list", ".sst (places)"));
    world_stop(world, A);
    assert_true(says(world, A, "rebuild --quiet", "set aside"));
    world_start(world, A);
    world_run(world, 3 * MINUTE);
    assert_int_equal(world_ask(world, A, "search theirs8.example"), 1);
    assert_false(says(world, B, status, "\"complete\":true"));
    assert_int_equal(folder_remove(path_of(world, A, "store.damaged")), OK);
    for (int i = 0; i < 200 && !says(world, B, status, "\"complete\":true"); i++) world_run(world, MINUTE);
    assert_true(says(world, B, status, "\"complete\":true"));
    world_close(world);
}

/* The log's end is lost while the only partner that has it is away. The repair asks first; then the node signs nothing, and its
   ledger goes on behind the gap. */
static void test_no_second_history(void **state) {
    (void)state;
    struct world *world = world_open(3, 47);
    world_run(world, MINUTE);
    restart(world);
    world_stop(world, C);
    world_publish(world, A, "first.example", "amber", "b");
    world_run(world, 5 * SECOND);
    world_stop(world, B);
    world_stop(world, A);
    table_spoil(world, LOG_SUFFIX, MISSING);
    assert_false(starts(world));
    world_refused(world, A, "--accept-loss", "rebuild --quiet");
    assert_true(strstr(world_said(world), "erasures, suspensions") && strstr(world_said(world), "rows of the ledger"));
    assert_false(starts(world));
    assert_int_equal(world_ask(world, A, "rebuild --quiet --accept-loss"), 5);
    assert_int_equal(unlink(path_of(world, A, DIR_RESTORED)), 0);
    world_start(world, C);
    world_start(world, A);
    world_run(world, 10 * MINUTE);
    world_publish(world, A, "second.example", "amber", "b,c");
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "second.example"));
    assert_true(says(world, A, "matter list", "problem-own-log"));
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, B, "second.example"));
    assert_false(says(world, B, "matter list", "two histories") || says(world, A, "matter list", "problem-own-log"));
    assert_int_not_equal(world_ask(world, A, "ledger verify"), 0);
    world_close(world);
}

/* Damage that no read meets is found within `scrub.every`, and is known again after a restart. */
static void test_scrub_by_itself(void **state) {
    (void)state;
    struct world *world = filled(false);
    world_run(world, 15 * MINUTE);
    table_spoil(world, BLOB_SUFFIX, FLIPPED);
    world_sleep(world, 6 * DAY);
    assert_false(says(world, A, "matter list", "problem-damage"));
    world_sleep(world, DAY);
    assert_true(says(world, A, "status", ".blob (payloads) is cut or changed"));
    assert_false(says(world, A, "status", "All is well"));
    restart(world);
    assert_true(says(world, A, "matter list", "problem-damage"));
    world_close(world);
}

static void test_backups_are_verified(void **state) {
    (void)state;
    struct world *world = filled(false);
    char good[DIR_PATH_MAX], store[DIR_PATH_MAX], dir[WORLD_DIR_BYTES + 16];
    snprintf(good, sizeof good, "%s", path_of(world, A, "../good"));
    world_must(world, A, "backup %s", good);
    assert_int_equal(unlink(path_of(world, A, "backed-up")), 0);
    table_spoil(world, "entries", FLIPPED);
    assert_int_equal(world_ask(world, A, "backup %s", path_of(world, A, "../bad")), 5);
    assert_non_null(strstr(world_blamed(world), ".sst (entries)"));
    assert_true(access(path_of(world, A, "../bad"), F_OK) != 0 && access(path_of(world, A, "backed-up"), F_OK) != 0);
    assert_int_equal(dir_path(store, good, DIR_STORE), OK);
    spoil(file_find(store, "pages"), FLIPPED);
    snprintf(dir, sizeof dir, "%s/../new", world_dir(world, A));
    const size_t node = world_add(world, dir);
    assert_int_equal(world_ask(world, node, "restore %s --offline", good), 5);
    world_must(world, node, "restore %s --offline --damaged", good);
    assert_non_null(strstr(world_must(world, node, "rebuild --quiet"), "1 flipped bits"));
    world_close(world);
}

static void test_cards_and_keys(void **state) {
    (void)state;
    struct world *world = world_open(3, 48);
    struct buf card = {0};
    assert_int_equal(dir_read_path(&card, path_of(world, A, "trust/c.card"), 1 << 20), OK);
    world_stop(world, A);
    spoil(path_of(world, A, "trust/c.card"), CUT);
    spoil(path_of(world, A, DIR_OPS_KEY), MISSING);
    spoil(path_of(world, A, DIR_ROOT_NEXT), FLIPPED);
    world_start(world, A);
    assert_true(says(world, A, "matter list", "damaged: root-next.key, trust/c.card."));
    world_must(world, A, "publish %s --tlp green --to-all", world_file(world, "all.txt", "all.example\n"));
    assert_non_null(strstr(world_blamed(world), "trust/c.card"));
    assert_int_equal(world_ask(world, A, "scrub"), 5);
    spoil(path_of(world, A, DIR_ROOT_NEXT), FLIPPED);
    assert_int_equal(dir_write(path_of(world, A, DIR_TRUST), "c.card", bytes_of_buf(&card), 0600), OK);
    world_run(world, SECOND);
    assert_false(says(world, A, "matter list", "problem-files"));
    buf_free(&card);
    world_close(world);
}

int main(int argc, char **argv) {
    const struct CMUnitTest tests[] = {
        world_test(test_pages_from_payloads), world_test(test_erasure_waits),         world_test(test_no_second_history),
        world_test(test_scrub_by_itself),     world_test(test_backups_are_verified),  world_test(test_cards_and_keys),
        world_test(test_another_table),       world_test(test_each_file_each_way),    world_test(test_copies_keep_their_ranks),
        world_test(test_lost_pages_return),   world_test(test_no_backup_is_a_matter),
    };
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
