/* Open matters (the operator's to-do list) across several agencies: what a partner waits for, what expires, and alarms about
   trust. */
#include "node/base/dir.h"
#include "node/identity/keyref.h"
#include "node/base/dir.h"
#include "node/access/access_files.h"
#include "node/engine/serving/matters/matters.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* True if this node's list has a matter with this text. */
static bool lists(struct world *world, size_t node, const char *text) {
    return strstr(world_must(world, node, "matter"), text) != NULL;
}

#define TREATY                                                                                                                     \
    "agreement: \"A treaty\"\nparties: [self, b]\nfrom: 2026-01-01T00:00:00Z\nuntil: 2026-10-10T00:00:00Z\nclauses:\n  - from: "   \
    "self\n"                                                                                                                       \
    "    to: b\n    label_max: TLP:GREEN\n"

/* Matters for a signature and an answer appear, are acknowledged, and end when these are given. An agreement that ends soon is
   reported too. */
static void partners_wait(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    world_root_key_away(world, A);
    world_root_key_away(world, B);
    world_must(world, A, "agreement propose %s", world_file(world, "treaty.yaml", TREATY));
    world_must(world, A, "request send --to b --kind context --deadline 3d --about 198.51.100.7 --text 'Who has seen it?'");
    world_run(world, 5 * SECOND);
    assert_true(lists(world, B, "signature-") && lists(world, B, "request-1") && !lists(world, A, "-"));
    assert_non_null(
        strstr(world_must(world, B, "status"), "NEEDS ATTENTION\n  * a asks for information (context) about 198.51.100.7"));
    world_must(world, B, "matter acknowledge request-1 --note 'Anna looks'");
    world_crash(world, B);
    world_start(world, B);
    world_run(world, 5 * SECOND);
    assert_non_null(strstr(world_must(world, B, "matter show request-1"), ": Anna looks\n"));
    assert_null(strstr(world_must(world, B, "status"), "asks for information"));
    assert_non_null(strstr(world_must(world, B, "ledger show"), "act=matter acknowledge"));
    char sign[64];
    assert_int_equal(sscanf(strstr(world_must(world, B, "matter --kind signature"), "comity agreement"), "comity %63[^\n]", sign),
                     1);
    world_must(world, B, "%s", sign);
    world_run(world, 5 * SECOND);
    assert_true(!lists(world, B, "signature-") && lists(world, A, "agreement-") && lists(world, B, "agreement-"));
    world_close(world);
}

/* A partner's alert waits until somebody has seen or acknowledged it, or until it is recalled. */
static void partners_warn(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    char *second;
    for (int i = 0; i < 2; i++) world_must(world, A, "alert send --kind warning --text 'Wave %d is coming' --tlp amber --to b", i);
    second = strdup(strstr(world_said(world), "x-comity-alert--"));
    world_run(world, 5 * SECOND);
    const char *waits = strstr(world_must(world, B, "matter --kind alert"), "alert-");
    char id[32];
    assert_non_null(waits);
    assert_non_null(strstr(waits + 1, "\nalert-"));
    assert_int_equal(sscanf(waits, "%31s", id), 1);
    assert_false(lists(world, A, "alert-"));
    world_must(world, B, "matter acknowledge %s", id);
    assert_true(lists(world, B, "\n      comity alert show x-comity-alert--") && !lists(world, B, id));
    world_must(world, A, "recall %.52s --reason over", second);
    free(second);
    world_run(world, 5 * SECOND);
    assert_false(lists(world, B, "alert-"));
    world_close(world);
}

/* A thief of the ops key adds a node. The agency's own node reports that as its first matter, also after a restart. */
static void stolen_ops_key(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    size_t thief = world_join(world, "--card %s/../a.card --key %s/ops.key", world_dir(world, A), world_dir(world, A));
    char *card = strdup(world_must(world, thief, "card"));
    assert_false(lists(world, A, "trust-"));
    world_must(world, B, "trust update %s", world_file(world, "thief.card", card));
    free(card);
    world_run(world, 30 * SECOND);
    for (int start = 0; start < 2; start++) {
        const char *status = world_must(world, A, "status");
        assert_non_null(strstr(status, "NEEDS ATTENTION\n  * URGENT: record 2 of this agency's own trust chain was not "
                                       "made at this node: it adds the node"));
        assert_non_null(strstr(status, "`comity root rotate --new-ops`"));
        world_crash(world, A);
        world_start(world, A);
        world_run(world, 5 * SECOND);
    }
    world_must(world, A, "matter acknowledge trust-record-2");
    assert_false(lists(world, A, "trust-"));
    /* A node that this node adds itself raises no alarm. */
    world_join(world, "--from %s", world_dir(world, A));
    world_run(world, 5 * SECOND);
    assert_false(lists(world, A, "trust-"));
    world_close(world);
}

/* A rotation may shorten the chain. A thief's later record is still reported, even under a record number that was used before. */
static void stolen_after_rotation(void **state) {
    (void)state;
    struct world *world = world_open(2, 21);
    char node[9] = "";
    snprintf(node, sizeof node, "%s", world_must(world, A, "node list"));
    world_must(world, A, "node revoke self --after 0");
    world_must(world, A, "root charter --restore %s", node);
    for (int i = 0; i < 3; i++) world_must(world, A, "node renew");
    world_must(world, A, "root rotate");
    assert_non_null(strstr(world_must(world, A, "root show"), "\n4 of"));
    assert_false(lists(world, A, "trust-"));
    world_must(world, B, "trust update %s/card", world_dir(world, A));
    world_run(world, MINUTE);

    size_t thief = world_join(world, "--card %s/card --key %s/ops.key", world_dir(world, A), world_dir(world, A));
    char *card = strdup(world_must(world, thief, "card"));
    world_must(world, B, "trust update %s", world_file(world, "thief.card", card));
    free(card);
    world_run(world, 30 * SECOND);
    assert_non_null(strstr(world_must(world, A, "status"), "record 4 of this agency's own trust chain was not made at this node"));
    world_close(world);
}

/* With confirm_new_nodes a partner's new node reads nothing until somebody confirms it. */
static void new_node_waits(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    world_crash(world, A);
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", bytes_of_text("version: 1\nconfirm_new_nodes: yes\n"), 0600),
                     OK);
    world_start(world, A);
    size_t second = world_join(world, "--from %s", world_dir(world, B));
    world_start(world, second);
    world_run(world, MINUTE);
    world_publish(world, A, "first.example", "red", "b");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, B, "first.example"));
    assert_false(world_finds(world, second, "first.example"));
    assert_non_null(strstr(world_must(world, A, "status"), "nothing is sealed to it before somebody here confirms it"));
    world_must(world, A, "trust confirm b");
    assert_false(lists(world, A, "trust-"));
    world_publish(world, A, "second.example", "red", "b");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, B, "second.example") && world_finds(world, second, "second.example"));
    world_crash(world, A);
    world_start(world, A);
    world_run(world, 5 * SECOND);
    assert_false(lists(world, A, "trust-"));
    world_close(world);
}

static size_t sibling(struct world *world) {
    const size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static void revoke_at_a(struct world *world, size_t node, const char *options) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
    world_must(world, A, "node revoke %s %s --key %s/root.key", id, options, world_dir(world, A));
    world_run(world, MINUTE);
}

/* The first of A's matters whose id begins like this. */
static struct matter_row matter_at_a(struct world *world, const char *begin) {
    struct principal login;
    struct matters matters = {0};
    struct matter_row row = {0};
    principal_of_login(&login, 1000);
    assert_int_equal(
        matters_collect(world->nodes[A].engine, &(struct matters_question){.principal = &login, .limit = 50}, &matters), OK);
    for (size_t i = matters.count; i-- > 0;)
        if (strncmp(matters.rows[i].matter.id, begin, strlen(begin)) == 0) row = matters.rows[i];
    matters_free(&matters);
    return row;
}

static void acknowledgement_send(struct world *world, size_t node, const char *key) {
    struct buf text = {0};
    assert_int_equal(acknowledgement_write(&text, &(struct acknowledgement){.at_ms = 1}), OK);
    access_say(world->nodes[node].engine, ACCESS_MATTER, bytes_of_text(key), bytes_of_buf(&text), false);
    buf_free(&text);
    world->nodes[node].awake = true;
    world_run(world, 10 * SECOND);
}

/* Another node's acknowledgement counts only for the words that it saw, never for an alarm about trust, and not after a theft. */
static void acknowledged_elsewhere(void **state) {
    struct world *world = *state = world_open(2, 22);
    char key[MATTER_ID_BYTES];
    const size_t second = sibling(world);
    world_join(world, "--from %s --key %s/root.key", world_dir(world, second), world_dir(world, A));
    const uint64_t added_ms = world_now_ms(world);
    world_join(world, "--from %s", world_dir(world, B));
    world_run(world, MINUTE);
    struct matter alarm = matter_at_a(world, "trust-record-").matter, news = matter_at_a(world, "trust-node-").matter;
    assert_in_range(news.since_ms, added_ms, world_now_ms(world));
    alarm.urgent = false;
    assert_true(matter_common(key, &alarm));
    acknowledgement_send(world, second, key);
    acknowledgement_send(world, second, alarm.id);
    acknowledgement_send(world, second, news.id);
    assert_true(lists(world, A, alarm.id) && lists(world, A, news.id));
    world_must(world, second, "matter acknowledge %s", news.id);
    world_run(world, 10 * SECOND);
    assert_false(lists(world, A, news.id));
    revoke_at_a(world, second, "--stolen");
    assert_true(lists(world, A, news.id));
    world_close(world);
}

/* An acknowledged warning is open again when it comes true, and when it returns after more than a month. */
static void acknowledged_too_early(void **state) {
    struct world *world = *state = world_open(2, 23);
    struct engine_settings *settings = &world->nodes[A].engine->settings;
    settings->web_ends_ms = world_now_ms(world) + HOUR;
    settings->web_begins_ms = world_now_ms(world) + 40 * DAY;
    world_must(world, A, "matter acknowledge certificate-web");
    world_must(world, A, "matter acknowledge certificate-web-early");
    assert_null(strstr(world_must(world, A, "status"), "web certificate"));
    settings->web_begins_ms = 0;
    world_sleep(world, 2 * HOUR);
    assert_non_null(strstr(world_must(world, A, "status"), "URGENT: the web certificate ended"));
    assert_null(strstr(world_said(world), ", until "));
    world_sleep(world, 31 * DAY);
    settings->web_begins_ms = world_now_ms(world) + DAY;
    assert_non_null(strstr(world_must(world, A, "status"), "the web certificate is not valid before"));
    world_close(world);
}

/* A revoked node is sent nothing. It notices that it is refused, and the command of its matter tells it why. */
static void revoked_while_running(void **state) {
    struct world *world = *state = world_open(2, 24);
    const size_t second = sibling(world);
    world_stop(world, A);
    world_stop(world, B);
    world_run(world, MINUTE);
    assert_false(lists(world, second, "problem-not-admitted"));
    world_start(world, A);
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    revoke_at_a(world, second, "");
    world_run(world, 5 * MINUTE);
    assert_true(lists(world, second, "problem-not-admitted"));
    assert_non_null(strstr(world_must(world, second, "peers"), "revoked"));
    world_must(world, second, "trust update %s/card", world_dir(world, A));
    (void)world_ask(world, second, "status --json");
    assert_non_null(strstr(world_said(world), "\"cause\":\"revoked-here\""));
    assert_false(lists(world, second, "problem-not-admitted"));
    world_close(world);
}

/* The log of a node that joins later does not stand beside those of its agency. */
static void partner_named_once(void **state) {
    struct world *world = *state = world_open(3, 25);
    sibling(world);
    world_run(world, 5 * MINUTE);
    assert_non_null(strstr(world_must(world, B, "status"), "partners     a, c\n"));
    world_close(world);
}

/* An open next root key in or below a node's directory is a matter of that node. A reference to a hardware token is no key. */
static void root_keys(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    struct buf reference = {0};
    world_must(world, A, "config set backup.other_means true");
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_true(lists(world, A, "problem-root-keys"));
    assert_null(strstr(world_must(world, A, "status"), "All is well"));
    world_root_key_away(world, A);
    assert_false(lists(world, A, "problem-root-keys"));
    assert_non_null(strstr(world_must(world, A, "status"), "All is well"));
    assert_true(lists(world, B, "problem-root-keys"));
    char safe[DIR_PATH_MAX], from[DIR_PATH_MAX], to[DIR_PATH_MAX];
    assert_true(dir_path(safe, world_dir(world, B), "safe") == OK && dir_make(safe) == OK);
    assert_true(dir_path(from, world_dir(world, B), DIR_ROOT_NEXT) == OK && dir_path(to, safe, DIR_ROOT_NEXT) == OK);
    assert_int_equal(rename(from, to), 0);
    world_run(world, SECOND);
    const char *said = world_must(world, B, "matter list --json");
    assert_true(strstr(said, world_dir(world, B)) && strstr(said, "mv './safe/root-next.key'"));
    assert_int_equal(keyref_write(&reference, &(struct keyref){.kind = KEYFILE_ROOT, .url = "pkcs11:token=safe;object=next"}), OK);
    assert_int_equal(dir_write(safe, DIR_ROOT_NEXT, bytes_of_buf(&reference), 0600), OK);
    buf_free(&reference);
    world_run(world, SECOND);
    assert_false(lists(world, B, "problem-root-keys"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(partners_wait),          world_test(partners_warn),         world_test(stolen_ops_key),
        world_test(stolen_after_rotation),  world_test(new_node_waits),        world_test(acknowledged_elsewhere),
        world_test(acknowledged_too_early), world_test(revoked_while_running), world_test(root_keys),
        world_test(partner_named_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
