/* No debt, hold, recall or reader vanishes because a row of the store is unreadable: the node waits, refuses or halts, and
   finishes its work once the row can be read. This program stands in front of RocksDB's reads, and fails those of one kind of row
   at one node. */
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/restoring.h"
#include "tests/world/parts.h"

#include <dlfcn.h>
#include <rocksdb/c.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))
#define DAMAGE       "Corruption: block checksum mismatch"
#define REAL(name)   ((typeof(name) *)dlsym(RTLD_NEXT, #name))

/* --- the disk --- */

/* The state is the test's thread's: the stores' own threads meet no harm. */
static thread_local struct harm {
    const struct row_kind *kind; /* null: all can be read */
    size_t node;
    bool walks; /* walks fail, and single reads do not */
    unsigned failures;
} harm;
static thread_local const rocksdb_iterator_t *failed_walk;

static bool fails(const char *key, size_t size, bool walk) {
    if (!harm.kind || walk != harm.walks || world_here->running != &world_here->nodes[harm.node]) return false;
    if (size < strlen(harm.kind->prefix) || memcmp(key, harm.kind->prefix, strlen(harm.kind->prefix)) != 0) return false;
    harm.failures++;
    return true;
}

rocksdb_pinnableslice_t *rocksdb_get_pinned_cf(rocksdb_t *db, const rocksdb_readoptions_t *options,
                                               rocksdb_column_family_handle_t *family, const char *key, size_t size, char **error) {
    if (!fails(key, size, false)) return REAL(rocksdb_get_pinned_cf)(db, options, family, key, size, error);
    *error = strdup(DAMAGE);
    return NULL;
}

void rocksdb_iter_seek(rocksdb_iterator_t *walk, const char *key, size_t size) {
    const bool harmed = fails(key, size, true);
    if (harmed) failed_walk = walk;
    REAL(rocksdb_iter_seek)(walk, harmed ? "\xff" : key, harmed ? 1 : size);
}

void rocksdb_iter_get_error(const rocksdb_iterator_t *walk, char **error) {
    REAL(rocksdb_iter_get_error)(walk, error);
    if (walk != failed_walk) return;
    *error = strdup(DAMAGE);
    failed_walk = NULL;
}

static struct world *sound_world(size_t nodes, uint64_t seed) {
    harm.kind = NULL;
    return world_open(nodes, seed);
}

static void harm_begin(struct world *world, struct harm how) {
    harm = how;
    world->nodes[how.node].may_refuse = true;
    world->nodes[how.node].refusal[0] = 0;
}

/* The node has met the harm and runs on. */
static void mend_running(struct world *world) {
    assert_true(harm.failures > 0);
    assert_non_null(world->nodes[harm.node].engine);
    world->nodes[harm.node].may_refuse = false;
    harm.kind = NULL;
}

/* The node has halted, and has named the row and the remedy. It starts again. */
static void mend_halted(struct world *world) {
    struct world_node *node = &world->nodes[harm.node];
    if (node->engine) fail_msg("%s runs on after %u unreadable rows of %s", node->name, harm.failures, harm.kind->prefix);
    assert_non_null(strstr(node->refusal, harm.kind->prefix));
    assert_non_null(strstr(node->refusal, "comity rebuild"));
    node->may_refuse = false;
    harm.kind = NULL;
    world_start(world, harm.node);
    world_run(world, 10 * MINUTE);
}

static void restart(struct world *world, size_t node) {
    world_stop(world, node);
    world_start(world, node);
    world_run(world, MINUTE);
}

static bool said(const struct world *world, const char *text) { return strstr(world_said(world), text) != NULL; }

/* --- debts of epoch secrets --- */

/* a publishes to b while they are apart, until b has deleted the prekey that opens it. */
static struct world *secret_owed(void) {
    struct world *world = sound_world(3, 171);
    world_run(world, MINUTE);
    world_cut(world, A, B);
    world_cut(world, A, C);
    world_publish(world, A, "late.example", "amber", "b");
    for (unsigned i = 0; i < 4 * 12; i++) world_sleep(world, DAY / 4);
    return world;
}

static void a_debt_waits_for_its_readers(void **unused) {
    (void)unused;
    struct world *world = secret_owed();
    bool owed;
    harm_begin(world, (struct harm){ROW_AUDIENCE, .node = A});
    world_heal(world, A, B);
    world_run(world, 15 * MINUTE);
    mend_running(world);
    assert_false(world_finds(world, B, "late.example"));
    assert_int_equal(rows_any(world->nodes[A].engine->store, ROW_RANGE(ROW_LATE_OWED), &owed), OK);
    assert_true(owed);
    (void)world_ask(world, A, "status --json");
    assert_true(said(world, "epoch secrets that another node lacks cannot be read"));
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, B, "late.example"));
    world_close(world);
}

static void an_unreadable_debt_is_not_overwritten(void **unused) {
    (void)unused;
    struct world *world = secret_owed();
    harm_begin(world, (struct harm){ROW_LATE_OWED, .node = A});
    world_heal(world, A, B);
    world_run(world, 5 * MINUTE);
    mend_halted(world);
    assert_true(world_finds(world, B, "late.example"));
    world_close(world);
}

/* --- recalls and their readers --- */

static char second[128]; /* the id of second.example */

/* a sends three values in one block to b, and to c, which is cut off. It recalls the first, so another block has the rest. */
static struct world *block_replaced(void) {
    struct world *world = sound_world(3, 172);
    world_run(world, MINUTE);
    world_cut(world, A, C);
    world_cut(world, B, C);
    world_publish(world, A, "first.example\nsecond.example\nthird.example", "amber", "b,c");
    world_run(world, MINUTE);
    (void)snprintf(second, sizeof second, "%s", world_id(world, A, "second.example"));
    world_must(world, A, "recall %s --reason wrong", world_id(world, A, "first.example"));
    world_run(world, MINUTE);
    return world;
}

static void second_recall(struct world *world) {
    (void)world_ask(world, A, "recall %s --reason wrong", second);
    world_run(world, 5 * MINUTE);
}

/* Whichever row fails at whichever node, both readers end with the third value alone. */
static void a_recall_outlasts_unreadable_rows(void **unused) {
    const struct harm harms[] = {{ROW_RECALL_CARRIER, .node = A}, {ROW_ALIAS, .node = A},  {ROW_AUDIENCE, .node = A},
                                 {ROW_STRENGTH, .node = A},       {ROW_RECALL, .node = A}, {ROW_LEFT, .node = A},
                                 {ROW_ALIAS, .node = B},          {ROW_RECALL, .node = B}, {ROW_EPOCH, .node = B}};
    (void)unused;
    for (const struct harm *each = harms; each < harms + COUNT(harms); each++) {
        struct world *world = block_replaced();
        restart(world, each->node); /* it forgets what it has in memory */
        harm_begin(world, *each);
        second_recall(world);
        mend_halted(world);
        if (world_finds(world, A, "second.example")) second_recall(world); /* the first attempt was not acknowledged */
        world_heal(world, A, C);
        world_run(world, 10 * MINUTE);
        for (size_t node = A; node <= C; node++) {
            assert_false(world_holds(world, node, "first.example") || world_holds(world, node, "second.example"));
            assert_true(world_finds(world, node, "third.example"));
        }
        world_close(world);
    }
}

/* b has passed two values on to c. Neither the author's recall of one nor b's may leave it visible there. */
static void a_share_ends_despite_unreadable_rows(void **unused) {
    const struct harm harms[] = {{ROW_SECONDHAND, .node = C}, {ROW_LOST_UNHELD, .node = C}};
    (void)unused;
    for (const struct harm *each = harms; each < harms + COUNT(harms); each++) {
        struct world *world = sound_world(3, 173);
        world_publish(world, A, "stays.example\nsecond.example", "green", "b");
        world_run(world, MINUTE);
        (void)snprintf(second, sizeof second, "%s", world_id(world, B, "second.example"));
        world_must(world, B, "share %s --to c", second);
        world_run(world, MINUTE);
        assert_true(world_finds(world, C, "second.example"));
        harm_begin(world, *each);
        second_recall(world);
        mend_halted(world);
        assert_false(world_holds(world, C, "second.example"));
        world_close(world);
    }
}

/* b's new ML-KEM key reaches a, which cannot read it back. Nothing is sealed to b without it. */
static void no_key_is_left_out(void **unused) {
    (void)unused;
    struct world *world = sound_world(2, 174);
    world_run(world, MINUTE);
    harm_begin(world, (struct harm){ROW_KEM_KEY, .node = A});
    (void)world_ask(world, A, "publish %s --tlp amber --to b", world_file(world, "values.txt", "sealed.example\n"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "sealed.example"));
    mend_halted(world);
    world_close(world);
}

/* --- holds --- */

static struct world *second_held(void) {
    struct world *world = block_replaced();
    world_must(world, B, "evidence hold %s --order 27/4", second);
    return world;
}

/* Files are rewritten by a thread, in real time. The last receipt follows. */
static void erasure_await(struct world *world, size_t node) {
    for (int round = 0; round < 3; round++) {
        while (world->nodes[node].engine && store_erasing(world->nodes[node].engine->store)) usleep(1000);
        world_run(world, 2 * MINUTE);
    }
}

/* b keeps a copy for a court. Its receipt says so, and never that it has erased the object. */
static void a_receipt_tells_of_the_hold(void **unused) {
    const struct harm harms[] = {{ROW_HOLDS_OF_BLOCK, .node = B}, {ROW_HOLD_OF_ITEM, .node = B, .walks = true}};
    (void)unused;
    for (const struct harm *each = harms; each < harms + COUNT(harms); each++) {
        struct world *world = second_held();
        harm_begin(world, *each);
        second_recall(world);
        erasure_await(world, B);
        mend_halted(world);
        erasure_await(world, B);
        (void)world_ask(world, A, "recall status %s --json", second);
        assert_true(said(world, "kept: court order"));
        world_must(world, B, "evidence export %s %s-exhibit", second, world_dir(world, B));
        world_close(world);
    }
}

/* An exhibit says whether its object was recalled, so none is made while that is unknown. */
static void no_exhibit_hides_a_removal(void **unused) {
    (void)unused;
    struct world *world = second_held();
    second_recall(world);
    harm_begin(world, (struct harm){ROW_HOLD_REMOVAL, .node = B});
    assert_int_not_equal(world_ask(world, B, "evidence export %s %s-refused", second, world_dir(world, B)), 0);
    mend_running(world);
    world_must(world, B, "evidence export %s %s-exhibit", second, world_dir(world, B));
    world_close(world);
}

/* --- a restored node --- */

/* Where the backup's logs ended tells what the lost node has recalled since. */
static void a_restored_node_needs_the_end_of_its_backup(void **unused) {
    (void)unused;
    struct world *world = sound_world(2, 175);
    world_publish(world, A, "before.example", "amber", "b");
    world_run(world, MINUTE);
    const size_t heir = lost_since(world, backed_up(world), A);
    harm_begin(world, (struct harm){ROW_REPLAY, .node = heir});
    world_run(world, 10 * MINUTE);
    mend_halted(world);
    assert_true(world_finds(world, heir, "before.example"));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(a_debt_waits_for_its_readers),
                                       world_test(an_unreadable_debt_is_not_overwritten),
                                       world_test(a_recall_outlasts_unreadable_rows),
                                       world_test(a_share_ends_despite_unreadable_rows),
                                       world_test(no_key_is_left_out),
                                       world_test(a_receipt_tells_of_the_hold),
                                       world_test(no_exhibit_hides_a_removal),
                                       world_test(a_restored_node_needs_the_end_of_its_backup)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
