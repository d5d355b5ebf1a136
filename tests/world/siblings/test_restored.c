/* A lost node is restored from its backup. The new node reads everything that partners sealed to the lost one since the backup, and
   nothing else. */
#include "tests/world/helpers/restoring.h"
#include "tests/world/parts.h"

#include "node/base/dir.h"
#include "node/engine/sharing/restoring/lost_epochs.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/base/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

static void days(struct world *world, unsigned count) {
    for (unsigned i = 0; i < 4 * count; i++) world_sleep(world, DAY / 4);
}

/* Ten days after the backup, none of the backup's prekeys is in use any more. */
static void test_reads_on(void **state) {
    struct world *world = *state = world_open(3, 91);
    world_publish(world, A, "early.example", "amber", "b");
    world_run(world, MINUTE);
    const char *path = backed_up(world);
    days(world, 10);
    world_publish(world, A, "late.example", "amber", "b");
    world_publish(world, A, "secret.example", "amber+strict", "b");
    world_publish(world, A, "others.example", "amber", "c");
    world_publish(world, A, "wrong.example", "amber", "b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "late.example") && world_finds(world, B, "secret.example"));
    world_crash(world, B);
    world_publish(world, A, "gap.example", "amber", "b");
    world_must(world, A, "recall %s --reason 'a mistake'", world_id(world, A, "wrong.example"));
    world_run(world, MINUTE);
    size_t node = restored(world, path, A);
    world_start(world, node);
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, node, "early.example") && world_finds(world, node, "late.example"));
    assert_true(world_finds(world, node, "secret.example") && world_finds(world, node, "gap.example"));
    assert_false(world_finds(world, node, "others.example") || world_finds(world, node, "wrong.example"));
    /* The new node also carries out recalls of what it now reads. */
    char id[64];
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "late.example"));
    world_must(world, A, "recall %s --reason 'old'", id);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, node, "late.example"));
    const char *erased = strstr(world_must(world, A, "recall status %s --json", id), "\"state\":\"erased\"");
    /* two nodes report the erasure: a's own node, and b's new one */
    assert_true(erased && strstr(erased + 1, "\"state\":\"erased\""));
    world_close(world);
}

/* A restored node gets no epoch secrets without the lost node's signature naming it as successor, or with a signature made for
   another node. */
static void test_no_heir(void **state) {
    struct world *world = *state = world_open(2, 92);
    char mark[600], path[600];
    world_run(world, MINUTE);
    const char *backup = backed_up(world);
    days(world, 2);
    world_publish(world, A, "late.example", "amber", "b");
    world_run(world, MINUTE);
    world_crash(world, B);
    size_t node = restored(world, backup, A);
    (void)snprintf(path, sizeof path, "%s/restored", world_dir(world, node));
    FILE *file = fopen(path, "r+");
    assert_non_null(file);
    size_t size = fread(mark, 1, sizeof mark - 1, file);
    mark[size] = 0;
    char *digits = strstr(mark, "heir ");
    assert_non_null(digits);
    char *last = digits + strcspn(digits, "\n") - 1; /* the signature's last digit */
    *last = *last == '0' ? '1' : '0';
    rewind(file);
    assert_int_equal(fwrite(mark, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
    world_start(world, node);
    world_run(world, 10 * MINUTE);
    assert_false(world_finds(world, node, "late.example"));
    world_publish(world, A, "new.example", "amber", "b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, node, "new.example"));
    world_close(world);
}

/* The agency recovers what the lost node published after the backup, because the readers still have the secrets. */
static void test_own_come_back(void **state) {
    struct world *world = *state = world_open(4, 93);
    char id[64];
    world_publish(world, B, "early.example", "amber", "a");
    const char *path = backed_up(world);
    days(world, 3);
    world_publish(world, B, "relayed.example", "amber", "a");
    world_publish(world, B, "direct.example", "amber+strict", "c");
    world_publish(world, B, "away.example", "amber", "d");
    world_publish(world, B, "wrong.example", "amber", "a");
    world_run(world, MINUTE);
    world_must(world, B, "recall %s --reason 'a mistake'", world_id(world, B, "wrong.example"));
    world_publish(world, C, "others.example", "amber", "a");
    world_run(world, MINUTE);
    world_stop(world, D);
    size_t node = lost_since(world, path, A);
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, node, "early.example") && world_finds(world, node, "relayed.example"));
    assert_true(world_finds(world, node, "direct.example"));
    assert_false(world_finds(world, node, "wrong.example") || world_finds(world, node, "others.example"));
    /* This object's only reader is offline. */
    assert_false(world_finds(world, node, "away.example"));
    days(world, 1);
    world_run(world, 10 * MINUTE);
    assert_non_null(strstr(world_must(world, node, "matter list"), "lost node published"));
    world_start(world, D);
    world_run(world, 20 * MINUTE);
    assert_true(world_finds(world, node, "away.example"));
    assert_null(strstr(world_must(world, node, "matter list"), "lost node published"));
    /* The recovered objects are this agency's own, like the earlier ones: they can be exported, and survive a restart. */
    (void)snprintf(id, sizeof id, "%s", world_id(world, node, "relayed.example"));
    assert_non_null(strstr(world_must(world, node, "export list --quiet"), "relayed.example"));
    world_stop(world, node);
    world_start(world, node);
    world_run(world, MINUTE);
    assert_string_equal(world_id(world, node, "relayed.example"), id);
    world_close(world);
}

/* An agency with a second node recovers its objects without its partners. */
static void test_sister_has_it(void **state) {
    struct world *world = *state = world_open(2, 96);
    size_t sister = world_join(world, "--from %s", world_dir(world, B));
    world_start(world, sister);
    world_run(world, MINUTE);
    const char *path = backed_up(world);
    days(world, 1);
    world_publish(world, B, "relayed.example", "amber", "a");
    world_publish(world, B, "direct.example", "amber+strict", "a");
    world_run(world, MINUTE);
    world_stop(world, A);
    size_t node = lost_since(world, path, sister);
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, node, "relayed.example") && world_finds(world, node, "direct.example"));
    world_close(world);
}

/* b is lost with an object in its outbox, which its backup has. Returns its sibling. */
static size_t lost_while_waiting(struct world *world, const char **path) {
    size_t sister = world_join(world, "--from %s", world_dir(world, B));
    world_start(world, sister);
    world_run(world, MINUTE);
    world_stop(world, B);
    world_cut(world, B, A);
    world_cut(world, B, sister);
    world_start(world, B);
    world_publish(world, B, "waiting.example", "amber", "a");
    assert_non_null(strstr(world_must(world, B, "status --json"), "\"outbox\":1"));
    *path = backed_up(world);
    world_crash(world, B);
    return sister;
}

/* The sibling is lost too, so it never says whether the object was taken back. */
static void outbox_awaits_sibling(void **state, bool revokes) {
    struct world *world = *state = world_open(2, 198);
    const char *path;
    char id[2 * NODE_ID_BYTES + 1], named[32];
    const size_t sister = lost_while_waiting(world, &path);
    hex_encode(id, bytes_of(world->nodes[sister].engine->node_id, NODE_ID_BYTES));
    world_crash(world, sister);
    const size_t node = restored(world, path, A);
    world_start(world, node);
    world_run(world, 10 * MINUTE);
    assert_false(world_finds(world, A, "waiting.example"));
    (void)snprintf(named, sizeof named, "until node %.8s", id);
    assert_non_null(strstr(world_must(world, node, "status"), named));
    world_publish(world, node, "new.example\nwrong.example", "amber", "a");
    world_must(world, node, "recall wrong.example --reason mistake");
    assert_null(strstr(world_blamed(world), "the recall waits"));
    const size_t added = world_join(world, "--from %s", world_dir(world, node)); /* it knows no more than the backup */
    world_start(world, added);
    world_crash(world, node);
    world_start(world, node);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, A, "waiting.example") || world_finds(world, A, "new.example"));
    world_refused(world, node, "was restored", "publish %s --tlp green --to a --edition x", world_file(world, "x", "x.example\n"));
    assert_non_null(strstr(world_must(world, added, "status"), named));
    if (revokes) {
        world_must(world, node, "node revoke %s", id);
    } else {
        world_stop(world, node);
        assert_int_equal(dir_remove(world_dir(world, node), DIR_HELD_BACK), OK);
        world_start(world, node);
    }
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, A, "new.example") && !world_finds(world, A, "waiting.example"));
    world_must(world, node, "backup --confirm-outbox");
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "waiting.example"));
    assert_false(world_finds(world, A, "x.example") || world_finds(world, A, "wrong.example"));
    world_must(world, added, "status");
    assert_null(strstr(world_must(world, node, "status"), named));
    assert_non_null(strstr(world_said(world), "sends objects again"));
    world_close(world);
}

static void test_awaited_sibling_is_revoked(void **state) { outbox_awaits_sibling(state, true); }
static void test_awaited_sibling_is_waived(void **state) { outbox_awaits_sibling(state, false); }

/* The lost node never sent its outbox. That a sibling has recalled something since says nothing about it. */
static void test_outbox_outlasts_a_siblings_recall(void **state) {
    struct world *world = *state = world_open(2, 196);
    const char *path;
    const size_t sister = lost_while_waiting(world, &path);
    world_publish(world, sister, "mistake.example", "amber", "a");
    world_run(world, MINUTE);
    world_must(world, sister, "recall mistake.example --reason mistake");
    const size_t node = restored(world, path, sister);
    world_start(world, node);
    world_run(world, 10 * MINUTE);
    assert_null(strstr(world_must(world, node, "status"), "sends objects again")); /* it was briefed before it showed any */
    world_must(world, node, "backup --confirm-outbox");
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "waiting.example"));
    assert_false(world_finds(world, A, "mistake.example"));
    world_close(world);
}

/* A restored admin does not know the members of its hidden group, and so neither does a node that is added from it. */
static void test_unconfirmed_roster_stays_here(void **state) {
    struct world *world = *state = world_open(3, 197);
    world_must(world, B, "group create ring --hidden");
    world_must(world, B, "group add ring a c");
    world_run(world, MINUTE);
    const char *path = backed_up(world);
    days(world, 10);
    world_must(world, B, "group remove ring c");
    world_run(world, MINUTE);
    const size_t node = lost_since(world, path, A);
    world_run(world, 10 * MINUTE);
    assert_non_null(strstr(world_must(world, node, "group show ring"), "unconfirmed"));
    const size_t added = world_join(world, "--from %s", world_dir(world, node));
    world_start(world, added);
    world_run(world, MINUTE);
    assert_int_not_equal(world_ask(world, added, "publish %s --tlp amber --to group:ring", world_file(world, "v", "x.example\n")),
                         0);
    world_must(world, node, "group remove ring c");
    world_must(world, node, "group confirm ring");
    world_run(world, MINUTE);
    world_publish(world, added, "later.example", "amber", "group:ring");
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "later.example"));
    assert_false(world_holds(world, C, "later.example"));
    world_close(world);
}

static void say_to_a(struct world *world, size_t by, const char *type, struct buf *text) {
    const struct engine *a = world->nodes[A].engine;
    const struct statement statement = {.type = type,
                                        .text = bytes_of_buf(text),
                                        .agencies = a->agency_id,
                                        .agency_count = 1,
                                        .tlp = TLP_AMBER,
                                        .carriage = CARRIAGE_RELAY,
                                        .over_link = strcmp(type, LOST_ASK_TYPE) == 0,
                                        .node_id = strcmp(type, LOST_ASK_TYPE) == 0 ? a->node_id : NULL};
    assert_int_equal(statement_publish(world->nodes[by].engine, NULL, &statement), OK);
    buf_free(text);
    world_run(world, MINUTE);
}

/* Another agency's node sends a forged recall to a, for the block with this value. */
static void recall_falsely(struct world *world, size_t by, const char *value) {
    static struct item item;
    struct store *store = world->nodes[A].engine->store;
    struct recall recall = {0};
    struct lost_recall lost = {.cause = RECALL_BY_AUTHOR};
    struct page_head head;
    struct bytes encoded;
    struct buf body = {0}, text = {0};
    uint64_t cursor;
    assert_int_equal(store_find_id(store, bytes_of_text(world_id(world, A, value)), &cursor, 1), 1);
    assert_int_equal(store_item(store, cursor, &head, &item, &encoded), OK);
    recall.block = head.seq;
    for (uint32_t i = 0; i < head.item_count; i++) recall_mark(&recall, i);
    recall_write(&body, &recall);
    memcpy(lost.node_id, head.node_id, NODE_ID_BYTES);
    lost.recall = bytes_of_buf(&body);
    assert_int_equal(lost_recall_write(&text, &lost), OK);
    say_to_a(world, by, LOST_RECALL_TYPE, &text);
    buf_free(&body);
}

/* An agency can recall what its lost node published before or after the backup, even at readers that get the object later. */
static void test_recalls_for_the_lost(void **state) {
    struct world *world = *state = world_open(4, 95);
    char early[64], late[64], lost[2 * NODE_ID_BYTES + 1];
    world_publish(world, B, "early.example\nstays.example\nperson.example", "amber", "a,c");
    hex_encode(lost, bytes_of(world->nodes[B].engine->node_id, NODE_ID_BYTES));
    const char *path = backed_up(world);
    days(world, 1);
    world_stop(world, C);
    world_publish(world, B, "late.example\ncomes.example", "amber", "a,c");
    size_t node = lost_since(world, path, A);
    world_run(world, 10 * MINUTE);
    (void)snprintf(early, sizeof early, "%s", world_id(world, node, "early.example"));
    (void)snprintf(late, sizeof late, "%s", world_id(world, node, "late.example"));
    world_must(world, node, "node revoke %s", lost);
    world_run(world, MINUTE);
    world_must(world, node, "recall %s --reason 'a mistake'", early);
    world_must(world, node, "recall %s --reason 'a mistake'", late);
    assert_false(world_finds(world, node, "early.example") || world_finds(world, node, "late.example"));
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, A, "early.example") || world_holds(world, A, "late.example"));
    assert_non_null(strstr(world_must(world, node, "recall status %s --json", early), "\"complete\":false"));
    /* c gets the second block only now, from d, which cannot read it. */
    world_start(world, C);
    for (int i = 0; i < 300 && !world_finds(world, C, "comes.example"); i++) world_run(world, SECOND);
    assert_false(world_finds(world, C, "late.example"));
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, C, "comes.example") && world_finds(world, A, "comes.example"));
    assert_false(world_holds(world, C, "early.example") || world_holds(world, C, "late.example"));
    assert_non_null(strstr(world_must(world, node, "recall status %s --json", early), "\"complete\":true"));
    /* All readers have answered. Nobody knows to whom else the lost node sent what it published after the backup. */
    assert_non_null(strstr(world_must(world, node, "recall status %s --json", late), "\"unconfirmed\":1,\"waiting\":0"));
    assert_non_null(strstr(world_said(world), "revoked: may have sent copies"));
    recall_falsely(world, C, "stays.example");
    /* An erasure recalls a second object of the same block. */
    world_must(world, node, "ledger erase person.example --reason 'her wish'");
    world_run(world, 5 * MINUTE);
    const size_t readers[] = {A, C, node};
    for (size_t i = 0; i < 3; i++) {
        assert_false(world_holds(world, readers[i], "person.example"));
        assert_true(world_finds(world, readers[i], "stays.example"));
    }
    world_close(world);
}

/* The node that recalled an object for a lost node is itself lost and revoked. Its recall still applies, at a reader that was
   offline and at the node restored from its backup. */
static void test_lost_twice(void **state) {
    struct world *world = *state = world_open(4, 97);
    char early[64], lost[2 * NODE_ID_BYTES + 1], second[2 * NODE_ID_BYTES + 1], dir[WORLD_DIR_BYTES], path[512];
    world_publish(world, B, "early.example\nstays.example", "amber", "a,c");
    hex_encode(lost, bytes_of(world->nodes[B].engine->node_id, NODE_ID_BYTES));
    size_t node = lost_since(world, backed_up(world), A);
    world_run(world, 5 * MINUTE);
    hex_encode(second, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
    world_must(world, node, "node revoke %s", lost);
    (void)snprintf(path, sizeof path, "%s/../second.backup", world_dir(world, A));
    world_must(world, node, "backup %s", path);
    world_run(world, MINUTE);
    world_stop(world, C);
    (void)snprintf(early, sizeof early, "%s", world_id(world, node, "early.example"));
    world_must(world, node, "recall %s --reason 'a mistake'", early);
    world_run(world, MINUTE);
    assert_false(world_finds(world, A, "early.example"));

    world_crash(world, node);
    (void)snprintf(dir, sizeof dir, "%s/../third", world_dir(world, A));
    size_t third = world_add(world, dir);
    world_must(world, third, "restore %s --listen tcp://192.0.2.10:7000 --advertise tcp://192.0.2.10:7000", path);
    world_must(world, A, "trust update %s", world_file(world, "third.card", world_must(world, third, "card")));
    world_start(world, third);
    for (int i = 0; i < 90 && world_ask(world, third, "search stays.example") != 0; i++) world_run(world, SECOND);
    assert_true(world_finds(world, third, "stays.example"));
    assert_false(world_finds(world, third, "early.example")); /* never shown, not even briefly */
    world_must(world, third, "node revoke %s", second);
    world_start(world, C);
    world_run(world, 10 * MINUTE);
    const size_t readers[] = {A, C, third};
    for (size_t i = 0; i < 3; i++) {
        assert_false(world_holds(world, readers[i], "early.example"));
        assert_true(world_finds(world, readers[i], "stays.example"));
    }
    world_close(world);
}

/* c's clock is a month ahead when it recalls something that b cannot read. b's restored node does not wait a month for that
   recall. */
static void test_recall_from_ahead(void **state) {
    struct world *world = *state = world_open(3, 100);
    world_publish(world, B, "early.example", "amber", "a");
    const char *path = backed_up(world);
    world_clock_set(world, C, 30 * DAY);
    world_run(world, MINUTE);
    world_publish(world, C, "wrong.example", "amber", "a");
    world_run(world, MINUTE);
    world_must(world, C, "recall %s --reason 'a mistake'", world_id(world, C, "wrong.example"));
    size_t node = lost_since(world, path, A);
    for (int i = 0; i < 5 * 60 && world_ask(world, node, "search early.example") != 0; i++) world_run(world, SECOND);
    assert_true(world_finds(world, node, "early.example"));
    world_close(world);
}

/* There is no backup, or its passphrase is lost. The only remaining node recovers what its agency published, and recalls what was
   wrong. */
static void test_no_backup(void **state) {
    struct world *world = *state = world_open(2, 98);
    char lost[2 * NODE_ID_BYTES + 1], path[WORLD_DIR_BYTES + 8];
    world_publish(world, B, "good.example", "amber", "a");
    world_publish(world, B, "wrong.example", "amber", "a");
    hex_encode(lost, bytes_of(world->nodes[B].engine->node_id, NODE_ID_BYTES));
    world_run(world, MINUTE);
    world_crash(world, B);
    size_t node = world_join(world, "--card %s/card --key %s/root.key", world_dir(world, B), world_dir(world, B));
    (void)snprintf(path, sizeof path, "%s/joined", world_dir(world, node));
    assert_int_equal(remove(path), 0); /* no other node will join */
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    world_must(world, node, "trust add %s/../a.card --as a --yes", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    assert_int_equal(world_ask(world, node, "search good.example"), 5);
    world_must(world, node, "node revoke %s --lost --key %s/root.key", lost, world_dir(world, B));
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, node, "good.example"));
    world_must(world, node, "recall %s --reason 'a mistake'", world_id(world, node, "wrong.example"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "good.example"));
    assert_false(world_finds(world, A, "wrong.example"));
    world_close(world);
}

/* The number of statements that a node has sent to another over their link. */
static uint64_t said(const struct world *world, size_t node, size_t to) {
    const struct says *says = says_of(world->nodes[node].engine);
    for (size_t i = 0; i < says->count; i++)
        if (memcmp(says->queues[i].node_id, world->nodes[to].engine->node_id, NODE_ID_BYTES) == 0) return says->queues[i].next;
    return 0;
}

/* `by` asks a for the secrets of all epochs that b's node made. */
static void ask_for_epochs_of_b(struct world *world, size_t by) {
    struct buf logs = {0}, text = {0};
    buf_put_raw(&logs, world->nodes[B].engine->node_id, NODE_ID_BYTES);
    buf_put_u64(&logs, 1);
    buf_put_u64(&logs, INT64_MAX);
    const struct lost_ask ask = {bytes_of_buf(&logs)};
    assert_int_equal(lost_ask_write(&text, &ask), OK);
    say_to_a(world, by, LOST_ASK_TYPE, &text);
    buf_free(&logs);
}

/* No node is given the secrets of another agency's blocks. */
static void test_another_agency_asks(void **state) {
    struct world *world = *state = world_open(3, 94);
    world_publish(world, B, "relayed.example", "amber", "a");
    world_run(world, MINUTE);
    uint64_t to_c = said(world, A, C), to_b = said(world, A, B);
    ask_for_epochs_of_b(world, C);
    assert_int_equal(said(world, A, C), to_c);
    ask_for_epochs_of_b(world, B);
    assert_true(said(world, A, B) > to_b);
    assert_false(world_finds(world, C, "relayed.example"));
    world_close(world);
}

/* c was off when the restored node asked who had read the lost one's block, and is not pinned at the recall. */
static void test_names_a_reader_that_it_did_not_know(void **state) {
    struct world *world = *state = world_open(3, 96);
    char id[64], lost[2 * NODE_ID_BYTES + 1];
    hex_encode(lost, bytes_of(world->nodes[B].engine->node_id, NODE_ID_BYTES));
    const char *path = backed_up(world);
    world_publish(world, B, "wrong.example", "amber", "a,c");
    world_run(world, MINUTE);
    world_stop(world, C);
    const size_t node = lost_since(world, path, A);
    world_run(world, 10 * MINUTE);
    (void)snprintf(id, sizeof id, "%s", world_id(world, node, "wrong.example"));
    world_must(world, node, "node revoke %s", lost);
    world_must(world, node, "trust remove c");
    world_must(world, node, "recall %s --reason 'a mistake'", id);
    world_start(world, C);
    world_run(world, MINUTE);
    world_must(world, node, "trust add %s/../c.card --as c --yes", world_dir(world, A));
    world_run(world, 10 * MINUTE);
    assert_false(world_finds(world, C, "wrong.example"));
    assert_non_null(strstr(world_must(world, node, "recall status %s --json", id), "\"agency\":\"c\""));
    world_close(world);
}

int main(int argc, char **argv) {
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    const struct CMUnitTest tests[] = {world_test(test_reads_on),
                                       world_test(test_no_heir),
                                       world_test(test_own_come_back),
                                       world_test(test_sister_has_it),
                                       world_test(test_unconfirmed_roster_stays_here),
                                       world_test(test_outbox_outlasts_a_siblings_recall),
                                       world_test(test_awaited_sibling_is_revoked),
                                       world_test(test_awaited_sibling_is_waived),
                                       world_test(test_another_agency_asks),
                                       world_test(test_recalls_for_the_lost),
                                       world_test(test_names_a_reader_that_it_did_not_know),
                                       world_test(test_lost_twice),
                                       world_test(test_no_backup),
                                       world_test(test_recall_from_ahead)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
