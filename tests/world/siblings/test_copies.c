/* A further node begins as a copy of a sibling, and one that lacks objects never answers as if it had them all. */
#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/engine/base/policy/completeness.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/sharing/restoring/gaps.h"
#include "node/engine/sharing/restoring/heirs.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/restoring.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static bool says(struct world *world, size_t node, const char *line, const char *text) {
    return strstr(world_must(world, node, "%s", line), text) != NULL;
}

static bool has_file(struct world *world, size_t node, const char *name) {
    char path[DIR_PATH_MAX];
    return dir_path(path, world_dir(world, node), name) == OK && access(path, F_OK) == 0;
}

static const char *id_of(struct world *world, size_t node) {
    static char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
    return hex;
}

/* How many values the token's block list has; -1: it is refused. */
static int listed(struct world *world, size_t node, const char *token) {
    struct asker asker;
    struct told_blocklist told = {0};
    asker_of_token(&asker, world, node, token);
    (void)asker_text(&asker, FRAME_ASK_BLOCKLIST, ask_blocklist_schema(), &(struct ask_blocklist){0});
    const bool refused = asker.err != OK;
    if (refused) assert_int_equal(asker.err, ERR_BUSY);
    if (!refused)
        asker_exchange(&asker, QUESTION_OF(BLOCKLIST, ask_blocklist, &(struct ask_blocklist){0}, TOLD(told_blocklist, &told)));
    asker_close(&asker);
    return refused ? -1 : (int)told.count;
}

/* The simulation has no calls under a former key, so A gets the card. */
static size_t from_backup_of_a(struct world *world) {
    const size_t node = world_join(world, "%s.copy --key %s/root.key", world_dir(world, A), world_dir(world, A));
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    return node;
}

/* B begins a new epoch after the backup. The copy gives no list until it has read that too. */
static void test_no_list_is_short(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    world_must(world, A, "token add wall --for firewall");
    world_publish(world, B, "before.example", "green", "a");
    world_publish(world, A, "kept.example", "green", "self");
    world_run(world, MINUTE);
    world_must(world, A, "backup %s.copy", world_dir(world, A));
    world_sleep(world, HOUR);
    world_publish(world, B, "since.example", "green", "a,c");
    world_publish(world, A, "ours.example", "green", "c");
    world_run(world, MINUTE);
    assert_int_equal(listed(world, A, "wall"), 4);
    const size_t copy = from_backup_of_a(world);
    world_start(world, copy);
    int count = -1;
    for (int i = 0; i < 240 && count < 0; i++) {
        world_run(world, SECOND / 2);
        count = listed(world, copy, "wall");
    }
    assert_int_equal(count, 4);
    assert_false(has_file(world, copy, DIR_OPS_KEY) || has_file(world, copy, DIR_ROOT_KEY));
    world_run(world, 10 * MINUTE);
    assert_false(says(world, copy, "matter list", "restore") || says(world, copy, "matter list", "problem-incomplete"));
    world_close(world);
}

/* The partner that has written since the backup is away. A matter names it, and a person may do without it. */
static void test_a_silent_partner_is_named(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    world_must(world, A, "token add wall --for firewall");
    world_must(world, A, "backup %s.copy", world_dir(world, A));
    world_publish(world, B, "since.example", "green", "a");
    world_run(world, MINUTE);
    char partner[9];
    (void)snprintf(partner, sizeof partner, "%.8s", id_of(world, B));
    world_stop(world, B);
    const size_t copy = from_backup_of_a(world);
    world_start(world, copy);
    world_run(world, 6 * MINUTE);
    assert_int_equal(listed(world, copy, "wall"), -1);
    assert_true(says(world, copy, "matter show problem-incomplete", partner));
    world_refused(world, A, "Nothing was revoked", "node revoke self");
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    assert_int_equal(listed(world, copy, "wall"), 1);
    world_close(world);
}

/* The copy has what its sibling keeps, but not its fetch. The sibling can then be retired. */
static void test_jobs_stay_with_the_sibling(void **state) {
    (void)state;
    struct world *world = world_open(1, 3);
    world_publish(world, A, "kept.example", "green", "self");
    world_must(world, A, "fetch add vendor https://feeds.example/list.txt --tlp green --to self --no-wait");
    world_must(world, A, "backup %s.copy", world_dir(world, A));
    const size_t copy = from_backup_of_a(world);
    world_start(world, copy);
    world_run(world, 2 * MINUTE);
    assert_true(says(world, copy, "node complete", "is complete") && world_finds(world, copy, "kept.example"));
    assert_true(says(world, A, "fetch list", "vendor"));
    assert_false(says(world, copy, "fetch list", "vendor"));
    world_must(world, copy, "node revoke %s --key %s/root.key", id_of(world, A), world_dir(world, A));
    world_close(world);
}

/* The number of the epoch under which the node seals a new value. */
static uint64_t epoch_now(struct world *world, size_t node, const char *value, const char *to) {
    struct engine *engine = world->nodes[node].engine;
    struct gossip_log_view log;
    struct buf bytes = {0};
    struct entry entry;
    struct block_body body;
    bool verified;
    world_publish(world, node, value, "amber", to);
    assert_true(gossip_log_find(engine->gossip, engine->node_id, &log));
    assert_int_equal(store_entry(engine->store, engine->node_id, log.head, &bytes, &verified), OK);
    assert_true(entry_parse(&entry, bytes_of_buf(&bytes)) == OK && block_body_read(&body, entry.body) == OK);
    buf_free(&bytes);
    return body.epoch_seq;
}

/* The copy has the secrets of the epochs that were open. After its revocation, all have the same readers as before it came. */
static void test_a_revoked_copy_opens_nothing_new(void **state) {
    (void)state;
    struct world *world = world_open(2, 8);
    world_run(world, MINUTE);
    const uint64_t ours = epoch_now(world, A, "ours.example", "b"), theirs = epoch_now(world, B, "theirs.example", "a");
    assert_int_equal(epoch_now(world, B, "same.example", "a"), theirs);
    world_run(world, MINUTE);
    const size_t copy = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, copy);
    world_run(world, MINUTE);
    world_must(world, A, "node revoke %s", id_of(world, copy));
    world_run(world, MINUTE);
    assert_int_not_equal(epoch_now(world, A, "ours-since.example", "b"), ours);
    assert_int_not_equal(epoch_now(world, B, "theirs-since.example", "a"), theirs);
    world_close(world);
}

/* Whoever has A's transport key may call A. What it sends costs A no link with others. */
static void test_a_call_under_the_own_key_ends_no_link(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    struct engine *engine = world->nodes[A].engine;
    struct event up = {.kind = EVENT_LINK_UP, .link_up.link = 1000000};
    struct event junk = {.kind = EVENT_MESSAGE, .message = {.link = 1000000, .bytes = bytes_of_text("no message")}};
    memcpy(up.link_up.curve_public, gossip_agency(engine->gossip, 0)->nodes[0].curve_public, CURVE_KEY_BYTES);
    engine_must_step(engine, &up);
    engine_must_step(engine, &junk);
    world_run(world, 5 * SECOND);
    world_publish(world, B, "after.example", "green", "a");
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, A, "after.example"));
    world_close(world);
}

static size_t count_of(const char *text, const char *word) {
    size_t count = 0;
    for (const char *at = text; (at = strstr(at, word)); at++) count++;
    return count;
}

/* A has sent one object and queued another when it is copied. Each leaves once, and the ledgers of both tell of it once. */
static void test_nothing_counts_twice(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    world_publish(world, A, "sent.example", "amber", "b");
    world_run(world, MINUTE);
    const size_t rows = count_of(world_must(world, A, "ledger subject sent.example --json"), "\"out\"");
    assert_true(rows > 0);
    world_stop(world, B);
    world_stop(world, A);
    world_start(world, A); /* no peer has told it where its log ends, so it queues */
    world_publish(world, A, "queued.example", "amber", "b");
    const size_t copy = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, copy);
    assert_true(says(world, A, "status --json", "\"outbox\":1,") && says(world, copy, "status --json", "\"outbox\":0,"));
    world_start(world, B);
    world_run(world, 3 * MINUTE);
    assert_true(world_finds(world, B, "queued.example") && world_finds(world, copy, "queued.example"));
    assert_int_equal(count_of(world_must(world, copy, "ledger subject sent.example --json"), "\"out\""), rows);
    world_close(world);
}

static struct world *with_empty_node(uint64_t seed, size_t *empty) {
    struct world *world = world_open(2, seed);
    world_must(world, A, "token add wall --for firewall");
    world_must(world, A, "token add idle --for firewall");
    world_publish(world, B, "old.example", "green", "a");
    world_sleep(world, HOUR);
    *empty = begun_empty(world, A);
    world_publish(world, B, "new.example", "green", "a");
    world_run(world, MINUTE);
    return world;
}

/* A node from the card shows what it has, calls nothing "all" or "none", and sends nothing new, until it is declared complete. */
static void test_an_empty_node_fails_closed(void **state) {
    (void)state;
    size_t empty;
    struct asker bouncer;
    struct world *world = with_empty_node(5, &empty);
    assert_int_equal(listed(world, empty, "wall"), -1);
    struct buf values = {0};
    const struct ask_values visitor = {
        observables_list(&values, &(struct observable){OBSERVABLE_IPV4, bytes_of("\x0b\1\1\1\x20", 5)}, 1)};
    asker_of_token(&bouncer, world, empty, "wall");
    (void)asker_text(&bouncer, FRAME_ASK_VERDICT, ask_values_schema(), &visitor);
    assert_int_equal(bouncer.err, OK);
    asker_close(&bouncer);
    buf_free(&values);
    assert_int_equal(world_ask(world, empty, "search new.example"), 0);
    assert_int_equal(world_ask(world, empty, "search old.example"), 5);
    assert_int_equal(world_ask(world, empty, "show old.example"), 5);
    assert_int_equal(world_ask(world, empty, "related old.example"), 5);
    assert_int_equal(world_ask(world, empty, "export list"), 5);
    assert_string_equal(world_said(world), "new.example\n");
    world_refused(world, empty, "which values are restricted", "publish %s --tlp green --to b",
                  world_file(world, "v", "x.example\n"));
    assert_true(says(world, empty, "matter list", "problem-incomplete"));
    world_must(world, empty, "node complete --confirm");
    world_crash(world, empty);
    world_start(world, empty);
    world_run(world, SECOND);
    assert_int_equal(listed(world, empty, "wall"), 1);
    assert_int_equal(world_ask(world, empty, "search old.example"), 1);
    world_close(world);
}

/* A signs a claim to its epochs only for a node that has its backup. */
static void test_only_a_copy_gets_a_claim_signed(void **state) {
    (void)state;
    struct world *world = world_open(1, 10);
    const size_t copy = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, copy);
    const size_t nodes[] = {copy, begun_empty(world, A)};
    for (size_t i = 0; i < 2; i++) {
        struct engine *engine = world->nodes[nodes[i]].engine;
        memcpy(restored_of(engine)->note.lost, world->nodes[A].engine->node_id, NODE_ID_BYTES);
        heirs_announce(engine, NULL, &(struct heir){.since_ms = world_now_ms(world) - DAY});
        world_run(world, MINUTE);
        assert_int_equal(gaps_unsigned(engine), nodes[i] != copy);
    }
    world_close(world);
}

/* Neither node revokes the only complete one unasked, running or not. Once it is gone, the other has all that is left. */
static void test_the_last_complete_node_stays(void **state) {
    (void)state;
    size_t empty;
    struct world *world = with_empty_node(6, &empty);
    const char *first = world_dir(world, A);
    world_refused(world, A, "its own archive", "node revoke self");
    world_refused(world, empty, "its own archive", "node revoke %s --key %s/root.key", id_of(world, A), first);
    world_stop(world, empty);
    world_refused(world, empty, "its own archive", "node revoke %s --key %s/root.key", id_of(world, A), first);
    world_start(world, empty);
    world_run(world, MINUTE);
    world_must(world, empty, "node revoke %s --lost --key %s/root.key", id_of(world, A), first);
    world_run(world, MINUTE);
    assert_true(listed(world, empty, "wall") >= 1);
    world_close(world);
}

/* A keeps a value while its complete sibling is away. A is not revoked, running or not, until the sibling is back. */
static void test_a_sibling_that_was_away_does_not_count(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    const size_t copy = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, copy);
    world_run(world, 2 * MINUTE);
    assert_true(says(world, copy, "node complete", "is complete"));
    world_stop(world, copy);
    world_publish(world, A, "kept.example", "green", "self");
    world_run(world, MINUTE);
    world_refused(world, A, "while they were away", "node revoke self");
    world_stop(world, A);
    world_refused(world, A, "while they were away", "node revoke self");
    world_start(world, A);
    world_run(world, MINUTE);
    world_refused(world, A, "while they were away", "node revoke self");
    world_start(world, copy);
    world_run(world, 3 * MINUTE);
    world_must(world, A, "node revoke self");
    world_run(world, MINUTE);
    assert_true(world_finds(world, copy, "kept.example"));
    world_close(world);
}

/* A resolver's zone stays as it is. A new file gets what the node has. */
static void test_an_empty_node_replaces_no_export(void **state) {
    (void)state;
    size_t empty;
    struct buf zone = {0};
    struct world *world = with_empty_node(12, &empty);
    const char *dir = world_dir(world, empty);
    world_must(world, A, "export list --out %s/zone", dir);
    assert_int_equal(world_ask(world, empty, "export list --out %s/zone", dir), 5);
    assert_int_equal(dir_read(&zone, dir, "zone", 4096), OK);
    buf_put_u8(&zone, 0);
    assert_non_null(strstr((const char *)zone.data, "old.example"));
    assert_int_equal(world_ask(world, empty, "export list --out %s/part", dir), 5);
    assert_true(has_file(world, empty, "part"));
    buf_free(&zone);
    world_close(world);
}

static bool client_is_served(struct world *world, size_t node, const char *name) {
    struct principal client = {.role = BY_CLIENT};
    struct buf told = {0};
    (void)snprintf(client.name, sizeof client.name, "%s", name);
    principals_clients(world->nodes[node].engine, &told);
    buf_free(&told);
    return completeness_gets_all(world->nodes[node].engine, &client);
}

/* The store of a node that release 0.7.0 added: it has no word on its completeness, but on when each node stored its first item. */
static void test_an_upgrade_cuts_off_no_tool(void **state) {
    (void)state;
    size_t later;
    uint8_t since[8];
    struct world *world = with_empty_node(7, &later);
    struct engine *engine = world->nodes[later].engine;
    (void)listed(world, later, "wall");
    world_must(world, later, "client add siem %s", "Yne@$w-vo<fVvi]a<NY6T1ed:M$fCG*[IaLV{hID");
    put_be64(since, world_now_ms(world) - 2 * HOUR);
    access_say(engine, ACCESS_HISTORY, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES), bytes_of(since, sizeof since),
               false);
    struct store_batch *batch = store_batch_new(engine->store);
    rows_drop(batch, ROW_KEY(ROW_COMPLETENESS));
    store_commit(engine->store, batch, 0);
    world_stop(world, later);
    for (int starts = 0; starts < 2; starts++) {
        world_start(world, later);
        world_run(world, MINUTE);
        assert_int_equal(listed(world, later, "wall"), 1);
        assert_int_equal(listed(world, later, "idle"), -1);
        if (starts == 0) world_must(world, later, "client add newer %s", "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7");
        assert_true(client_is_served(world, later, "siem"));
        assert_false(client_is_served(world, later, "newer"));
        assert_true(says(world, later, "matter show problem-incomplete", "short ones: wall, siem."));
        world_publish(world, later, starts == 0 ? "own.example" : "more.example", "amber", "b");
        world_must(world, later, "recall %s --reason wrong", world_id(world, later, starts == 0 ? "own.example" : "more.example"));
        world_stop(world, later);
    }
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_no_list_is_short),
        world_test(test_a_silent_partner_is_named),
        world_test(test_jobs_stay_with_the_sibling),
        world_test(test_a_revoked_copy_opens_nothing_new),
        world_test(test_a_call_under_the_own_key_ends_no_link),
        world_test(test_only_a_copy_gets_a_claim_signed),
        world_test(test_nothing_counts_twice),
        world_test(test_an_empty_node_fails_closed),
        world_test(test_the_last_complete_node_stays),
        world_test(test_a_sibling_that_was_away_does_not_count),
        world_test(test_an_empty_node_replaces_no_export),
        world_test(test_an_upgrade_cuts_off_no_tool),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
