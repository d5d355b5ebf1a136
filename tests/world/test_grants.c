/* Every grant of access records who made it. Access that a stolen node granted is suspended. One person cannot override the
   two-person rule. */
#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/engine/serving/matters/acknowledgements.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static bool says(struct world *world, size_t node, const char *line, const char *text) {
    return strstr(world_must(world, node, "%s", line), text) != NULL;
}

static size_t sibling(struct world *world) {
    size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static void id_of(char out[static 2 * NODE_ID_BYTES + 1], const struct world *world, size_t node) {
    hex_encode(out, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
}

/* Stops the node, and revokes it at A. */
static void revoke_at_a(struct world *world, size_t node, const char *options) {
    char id[2 * NODE_ID_BYTES + 1];
    id_of(id, world, node);
    world_stop(world, node);
    world_must(world, A, "node revoke %s %s --key %s/root.key", id, options, world_dir(world, A));
}

static void policy_start(struct world *world, size_t node, const char *text) {
    assert_int_equal(dir_write(world_dir(world, node), DIR_POLICY, bytes_of_text(text), 0600), OK);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, 10 * SECOND);
}

/* Returns a field of the first row of `grant list` about this name, valid until the next call; "absent": there is no such row. */
static const char *grant(struct world *world, size_t node, const char *name, const char *key) {
    static char value[128];
    char quoted[80];
    snprintf(quoted, sizeof quoted, "\"name\":\"%s\"", name);
    const char *row = strstr(world_must(world, node, "grant list --json"), quoted);
    if (!row) return "absent";
    while (*row != '{') row--;
    snprintf(quoted, sizeof quoted, "\"%s\":\"", key);
    const char *at = strstr(row, quoted);
    assert_non_null(at);
    at += strlen(quoted);
    snprintf(value, sizeof value, "%.*s", (int)strcspn(at, "\""), at);
    return value;
}

/* Confirms the only pending action as a second user, as the two-person rule requires. */
static int second_person(struct world *world, size_t node, unsigned login) {
    char id[64];
    const char *at = strstr(world_must(world, node, "matter list --json"), "signature-act-");
    assert_non_null(at);
    assert_int_equal(sscanf(at, "%63[a-z0-9-]", id), 1);
    world_user(world, login);
    return world_ask(world, node, "matter confirm %s", id);
}

static bool a_lacks_c(size_t by, size_t whom) { return by != A || whom != C; }

/* Each node knows the node and the person behind a grant, also a node that is added later. Retiring a node suspends nothing. */
static void test_origins(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 1, a_lacks_c);
    char id[2 * NODE_ID_BYTES + 1], row[128];
    const size_t second = sibling(world);
    id_of(id, world, second);
    world_user(world, 1007);
    world_must(world, second, "token add siem");
    world_must(world, second, "user add watch --role analyst");
    world_must(world, second, "trust add %s/../c.card --as c --yes", world_dir(world, A));
    world_run(world, 10 * SECOND);
    const size_t third = sibling(world), nodes[] = {A, second, third};
    const char *const names[] = {"siem", "watch", "c"};
    for (size_t i = 0; i < 9; i++) {
        assert_string_equal(grant(world, nodes[i / 3], names[i % 3], "node"), id);
        assert_string_equal(grant(world, nodes[i / 3], names[i % 3], "by"), "login 1007");
    }
    snprintf(row, sizeof row, "token siem, at node %.8s by login 1007", id);
    assert_true(says(world, A, "ledger show --kind act", row) && says(world, second, "ledger show --kind act", row));
    revoke_at_a(world, second, "");
    assert_true(strstr(world_said(world), "siem") && strstr(world_said(world), "no origin") &&
                strstr(world_said(world), "web.key"));
    world_run(world, 10 * SECOND);
    assert_string_equal(grant(world, A, "siem", "state"), "active");
    assert_string_equal(grant(world, A, "b", "state"), "no origin");
    /* Stop this node, so that it is offline when another node learns of the theft. */
    world_stop(world, third);
    world_must(world, third, "node revoke %s --stolen", id);
    world_must(world, third, "token add offline");
    world_start(world, third);
    world_run(world, MINUTE);
    assert_string_equal(grant(world, A, "siem", "state"), "suspended");
    assert_memory_equal(grant(world, A, "offline", "by"), "login ", 6);
    assert_string_equal(grant(world, A, "b", "state"), "no origin");
    world_close(world);
}

/* Access that the stolen node granted is suspended at all nodes. Its removals and restrictions stay, as do other nodes' grants. */
static void test_stolen_access(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    const size_t stolen = sibling(world), third = sibling(world);
    assert_int_equal(dir_write(world_dir(world, A), DIR_LIVE_KEY, bytes_of_text("a key"), 0600), OK);
    world_must(world, A, "token add honest");
    world_must(world, A, "token add leaked");
    world_must(world, A, "user add desk --role reader --max-label amber");
    world_run(world, 10 * SECOND);
    world_must(world, stolen, "token add backdoor");
    world_must(world, stolen, "token add spare");
    world_must(world, stolen, "token remove leaked");
    world_must(world, stolen, "user change desk --role operator --max-label green");
    world_run(world, 10 * SECOND);
    revoke_at_a(world, stolen, "--stolen");
    assert_false(says(world, A, "token list", "backdoor"));
    world_run(world, 10 * SECOND);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, 10 * SECOND);
    for (size_t node = A; node <= third; node += third) {
        assert_true(says(world, node, "token list", "honest"));
        assert_false(says(world, node, "token list", "backdoor") || says(world, node, "token list", "leaked"));
        assert_true(says(world, node, "user list --json", "\"reader\"") && says(world, node, "user list --json", "TLP:GREEN"));
        assert_true(says(world, node, "matter list --json", "trust-suspended-"));
        assert_false(says(world, node, "matter list --json", "trust-unreviewed-"));
    }
    assert_true(says(world, A, "matter list --json", "trust-live-key-"));
    world_must(world, third, "grant confirm %s", grant(world, third, "desk", "id"));
    world_must(world, third, "grant confirm %s", grant(world, third, "spare", "id"));
    world_must(world, third, "grant discard %s", grant(world, third, "backdoor", "id"));
    world_run(world, MINUTE);
    assert_true(says(world, A, "user list --json", "\"operator\"") && says(world, A, "token list", "spare"));
    assert_false(says(world, A, "token list", "backdoor") || says(world, A, "matter list --json", "trust-suspended-"));
    /* The node that confirmed the grants is now their origin, so revoking it suspends them again. */
    revoke_at_a(world, third, "--after 0");
    assert_string_equal(grant(world, A, "spare", "state"), "suspended");
    world_must(world, A, "user remove desk");
    world_refused(world, A, "grant discard", "grant confirm %s", grant(world, A, "desk", "id"));
    world_close(world);
}

/* Hands the node A's statements about its tokens at once: payloads may overtake each other. */
static void tokens_overtake(struct world *world, size_t node) {
    struct engine *engine = world->nodes[node].engine;
    const struct origin origin = origin_here(world->nodes[A].engine, ACCESS_TOKENS);
    struct store_batch *batch = store_batch_new(engine->store);
    struct access_line line;
    for (size_t i = 0; access_each(world->nodes[A].engine, ACCESS_TOKENS, &i, &line); i++) {
        struct buf value = {0};
        assert_int_equal(access_line_write(&value, &line), OK);
        assert_int_equal(access_take(engine, batch, bytes_of_buf(&value), &origin), OK);
        buf_free(&value);
    }
    store_commit(engine->store, batch, 0);
}

/* The restored node hears that the token is back before it hears of its suspension, so it sees no change. */
static void test_confirmed_since_the_backup(void **state) {
    (void)state;
    struct world *world = world_open(2, 18);
    char dir[WORLD_DIR_BYTES], id[2 * NODE_ID_BYTES + 1];
    const size_t stolen = sibling(world), lost = sibling(world);
    world_must(world, stolen, "token add spare");
    world_must(world, stolen, "token add backdoor");
    world_run(world, 10 * SECOND);
    world_must(world, lost, "backup %s/../a.backup", world_dir(world, A));
    revoke_at_a(world, stolen, "--stolen");
    world_run(world, 10 * SECOND);
    world_must(world, A, "grant confirm %s", grant(world, A, "spare", "id"));
    world_must(world, A, "grant discard %s", grant(world, A, "backdoor", "id"));
    world_run(world, MINUTE);
    world_crash(world, lost);
    (void)snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, A));
    const size_t node = world_add(world, dir);
    world_must(world, node,
               "restore %s/../a.backup --card %s --key %s/root.key --listen tcp://192.0.2.9:7000 "
               "--advertise tcp://192.0.2.9:7000",
               world_dir(world, A), world_file(world, "a.card", world_must(world, A, "card")), world_dir(world, A));
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    world_start(world, node);
    tokens_overtake(world, node);
    world_run(world, 5 * MINUTE);
    assert_string_equal(grant(world, node, "spare", "state"), "active");
    assert_string_equal(grant(world, node, "backdoor", "state"), "absent");
    id_of(id, world, A);
    world_stop(world, A);
    world_must(world, node, "node revoke %s --stolen --key %s/root.key", id, world_dir(world, A));
    assert_string_equal(grant(world, node, "spare", "state"), "suspended");
    world_close(world);
}

/* A node that was offline learns of a node's revocation before it learns that an access entry was removed. Its suspension of the
   stale entry must not undo the removal. */
static void test_late_suspension_undoes_no_removal(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    const size_t stolen = sibling(world), third = sibling(world);
    world_must(world, A, "user add desk --role reader");
    world_run(world, 10 * SECOND);
    world_must(world, stolen, "user change desk --role operator");
    world_run(world, 10 * SECOND);
    world_stop(world, third);
    world_must(world, A, "user remove desk");
    world_run(world, 10 * SECOND);
    revoke_at_a(world, stolen, "--after 0");
    world_stop(world, A);
    world_stop(world, B);
    world_start(world, third);
    world_must(world, third, "trust update %s/card", world_dir(world, A));
    world_run(world, MINUTE);
    assert_true(says(world, third, "user list --json", "\"reader\""));
    world_start(world, A);
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    assert_false(says(world, A, "user list", "desk") || says(world, third, "user list", "desk"));
    world_close(world);
}

static void test_suspended_partner(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 3, a_lacks_c);
    char object[128];
    const size_t stolen = sibling(world);
    world_must(world, stolen, "trust add %s/../c.card --as c --yes", world_dir(world, A));
    world_run(world, 5 * MINUTE);
    world_publish(world, A, "before.example", "green", "all");
    world_run(world, 10 * SECOND);
    snprintf(object, sizeof object, "%s", world_id(world, C, "before.example"));
    revoke_at_a(world, stolen, "--after 0");
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    for (size_t i = 0; i < 2; i++) {
        const char *const lines[][2] = {{"trust list --json", "trust list"}, {"peers --json", "peers"}};
        assert_true(says(world, A, lines[i][0], "\"suspended\":true") && strstr(world_said(world), "\"suspended\":false"));
        assert_true(says(world, A, lines[i][1], "SUSPENDED"));
    }
    world_publish(world, A, "after.example", "green", "all");
    world_refused(world, A, "suspended", "publish %s --tlp green --to c", world_file(world, "one.txt", "named.example\n"));
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, B, "after.example"));
    assert_false(world_finds(world, C, "after.example"));
    (void)world_ask(world, A, "why %s c --json", object);
    assert_non_null(strstr(world_said(world), "\"allow\":false"));
    world_must(world, A, "recall %s --reason mistake", object);
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "before.example"));
    world_must(world, A, "grant confirm %s", grant(world, A, "c", "id"));
    assert_false(says(world, A, "trust list", "SUSPENDED") || says(world, A, "peers", "SUSPENDED"));
    world_publish(world, A, "again.example", "green", "all");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, C, "again.example"));
    world_close(world);
}

static bool a_lacks_c_and_d(size_t by, size_t whom) { return by != A || whom < C; }

/* The policy trusts introductions from a named partner, but a stolen node pinned that partner. While the pin is suspended, its
   introductions do not count. */
static void test_suspended_partner_introduces_nobody(void **state) {
    (void)state;
    struct world *world = world_open_where(4, 10, a_lacks_c_and_d);
    const size_t stolen = sibling(world);
    policy_start(world, A, "version: 1\nintroductions: {accept: 1 of [c]}\n");
    world_must(world, stolen, "trust add %s/../c.card --as c --yes", world_dir(world, A));
    world_run(world, 5 * MINUTE);
    revoke_at_a(world, stolen, "--stolen");
    world_must(world, C, "introduce d --to a");
    world_run(world, MINUTE);
    assert_false(says(world, A, "trust list --json", "\"accepted_by_policy\":true"));
    assert_true(says(world, A, "matter list --json", "trust-introduced-"));
    world_close(world);
}

/* The policy of an honest node pinned d on the word of a planted introducer, and e on the word of d. Both are suspended, at every
   node, until a person confirms them. */
static void test_partner_introduced_before_the_revocation(void **state) {
    (void)state;
    struct world *world = world_open_where(5, 12, a_lacks_c_and_d);
    const size_t stolen = sibling(world), third = sibling(world);
    policy_start(world, A, "version: 1\nintroductions: {accept: 1 of [c]}\n");
    world_must(world, stolen, "trust add %s/../c.card --as c --yes", world_dir(world, A));
    world_run(world, 5 * MINUTE);
    world_must(world, C, "introduce d --to a");
    world_run(world, 5 * MINUTE);
    policy_start(world, A, "version: 1\nintroductions: {accept: 1 of [c, d]}\n");
    world_run(world, MINUTE);
    world_must(world, D, "introduce e --to a");
    world_run(world, MINUTE);
    revoke_at_a(world, stolen, "--stolen");
    world_run(world, MINUTE);
    world_publish(world, third, "after.example", "green", "all");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "after.example"));
    assert_false(world_finds(world, D, "after.example") || world_finds(world, E, "after.example"));
    assert_string_equal(grant(world, A, "e", "state"), "suspended");
    world_must(world, third, "grant confirm %s", grant(world, third, "d", "id"));
    world_run(world, MINUTE);
    policy_start(world, A, "version: 1\n");
    assert_string_equal(grant(world, A, "d", "state"), "active");
    assert_false(says(world, A, "matter list --json", "trust-unchecked-"));
    world_close(world);
}

/* The thief planted the rule, and not the introducer. */
static void test_partner_pinned_by_a_planted_rule(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 16, a_lacks_c);
    const size_t stolen = sibling(world);
    policy_start(world, stolen, "version: 1\nintroductions: {accept: 1 of [b]}\n");
    world_stop(world, stolen);
    world_stop(world, A);
    world_start(world, A);
    world_must(world, B, "introduce c --to a");
    world_run(world, 2 * MINUTE);
    assert_string_equal(grant(world, A, "c", "state"), "active");
    world_start(world, stolen);
    revoke_at_a(world, stolen, "--stolen");
    assert_string_equal(grant(world, A, "c", "state"), "suspended");
    world_close(world);
}

/* Rule and introducer are honest, so the partner is only named. A later change of the rule is not blamed on the thief. */
static void test_partner_of_an_honest_introducer(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 17, a_lacks_c);
    const size_t stolen = sibling(world);
    policy_start(world, A, "version: 1\nintroductions: {accept: 1 of [b]}\n");
    world_must(world, B, "introduce c --to a");
    world_run(world, MINUTE);
    revoke_at_a(world, stolen, "--stolen");
    policy_start(world, A, "version: 1\n");
    assert_string_equal(grant(world, A, "c", "state"), "active");
    assert_true(says(world, A, "matter list --json", "trust-unchecked-"));
    world_must(world, A, "trust accept c");
    assert_false(says(world, A, "matter list --json", "trust-unchecked-"));
    world_close(world);
}

static void test_partner_introduced_after_the_revocation(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 13, a_lacks_c);
    const size_t stolen = sibling(world);
    policy_start(world, A, "version: 1\nintroductions: {accept: 1 of [b]}\n");
    revoke_at_a(world, stolen, "--stolen");
    world_run(world, MINUTE);
    world_must(world, B, "introduce c --to a");
    world_run(world, MINUTE);
    assert_true(says(world, A, "trust list --json", "\"accepted_by_policy\":true"));
    assert_false(says(world, A, "matter list --json", "trust-unchecked-"));
    world_close(world);
}

/* What a stolen node allowed in the policy is undone, in the running node and in the file. What it restricted stays. */
static void test_stolen_policy(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    const size_t stolen = sibling(world);
    policy_start(world, A, "version: 1\nagencies:\n  b: {label_max: TLP:GREEN}\n");
    policy_start(world, stolen, "version: 1\nagencies:\n  c: {label_max: TLP:GREEN}\n");
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    world_publish(world, A, "wide.example", "amber", "b");
    revoke_at_a(world, stolen, "--stolen");
    const char *file = world_file(world, "one.txt", "narrow.example\n");
    for (int start = 0; start < 2; start++) {
        world_refused(world, A, "reader.label", "publish %s --tlp amber --to b", file);
        world_refused(world, A, "reader.label", "publish %s --tlp amber --to c", file);
        world_stop(world, A);
        world_start(world, A);
        world_run(world, MINUTE);
    }
    world_must(world, A, "grant confirm %s", grant(world, A, "policy.yaml", "id"));
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    world_publish(world, A, "wide-again.example", "amber", "b");
    world_close(world);
}

/* An invalid policy file between two valid ones must not hide the permissions that the second one adds. */
static void test_stolen_policy_after_an_invalid_one(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    const size_t stolen = sibling(world);
    const char *const files[] = {"not a policy\n", "version: 1\n"};
    policy_start(world, A, "version: 1\nagencies:\n  b: {label_max: TLP:GREEN}\n");
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(policy_impose(world->nodes[stolen].engine, bytes_of_text(files[i])), OK);
        world->nodes[stolen].awake = true;
        world_run(world, 10 * SECOND);
    }
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    world_publish(world, A, "wide.example", "amber", "b");
    revoke_at_a(world, stolen, "--stolen");
    world_refused(world, A, "reader.label", "publish %s --tlp amber --to b", world_file(world, "one.txt", "narrow.example\n"));
    world_must(world, A, "policy show");
    world_close(world);
}

/* Sends an access entry (a token or user) to the agency's other nodes as an earlier release does: without the statement that says
   who created it. */
static void line_plant(struct world *world, size_t node, const struct access_line *line) {
    struct engine *engine = world->nodes[node].engine;
    struct store_batch *batch = store_batch_new(engine->store);
    assert_int_equal(dialogue_keep(engine, batch, &dialogue_access, SIZE_MAX, engine->agency_id, line), OK);
    store_commit(engine->store, batch, 0);
    common_records_again(engine);
    world->nodes[node].awake = true;
    world_run(world, 10 * SECOND);
}

#define KEY_OF(name)   name "\t00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"
#define TOKEN_OF(name) KEY_OF(name) "\tTLP:AMBER\tr\t0\t50\t*\t-"

/* A grant's origin is the node that signed the log entry, whatever the record claims. No access entry can be stored under another
   one's key. */
static void test_origin_is_the_signer(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    char id[2 * NODE_ID_BYTES + 1];
    const size_t stolen = sibling(world);
    const struct access_line lines[] = {
        {ACCESS_TOKENS, 1, 1, bytes_of_text(KEY_OF("silent")), bytes_of_text(TOKEN_OF("silent")), false},
        {ACCESS_TOKENS, 1, 1, bytes_of_text(KEY_OF("cover")), bytes_of_text(TOKEN_OF("smuggled")), false},
        {ACCESS_TOKENS, 1, 1, bytes_of_text(KEY_OF("pair")), bytes_of_text(TOKEN_OF("pair") "\n" TOKEN_OF("smuggled")), false},
        {ACCESS_TOKENS, UINT64_MAX, 1, bytes_of_text(KEY_OF("eternal")), bytes_of_text(TOKEN_OF("eternal")), false}};
    id_of(id, world, stolen);
    for (size_t i = 0; i < countof(lines); i++) line_plant(world, stolen, &lines[i]);
    assert_string_equal(grant(world, A, "silent", "node"), id);
    assert_false(says(world, A, "token list", "smuggled") || says(world, A, "token list", "eternal"));
    revoke_at_a(world, stolen, "--stolen");
    assert_false(says(world, A, "token list", "silent"));
    world_close(world);
}

/* A node of an earlier release does not say whether it made a grant or passed it on. */
static void test_passed_on_grants_are_named(void **state) {
    (void)state;
    struct world *world = world_open(2, 14);
    char id[2 * NODE_ID_BYTES + 1], command[64];
    const size_t stolen = sibling(world), earlier = sibling(world);
    id_of(id, world, earlier);
    snprintf(command, sizeof command, "grant list --node %.8s", id);
    world_must(world, earlier, "token add honest");
    world_run(world, 10 * SECOND);
    revoke_at_a(world, stolen, "--stolen");
    assert_false(says(world, A, "matter list --json", "trust-passed-on-"));
    line_plant(
        world, earlier,
        &(struct access_line){ACCESS_TOKENS, 1, 1, bytes_of_text(KEY_OF("relayed")), bytes_of_text(TOKEN_OF("relayed")), false});
    assert_true(says(world, A, "matter list --json", "trust-passed-on-") && strstr(world_said(world), command));
    assert_true(says(world, A, command, "relayed"));
    world_must(world, A, "token remove relayed");
    world_run(world, 10 * SECOND);
    assert_false(says(world, A, "matter list --json", "trust-passed-on-"));
    world_close(world);
}

/* Before its revocation, the stolen node reports a review in another node's name, and acknowledges the matter about that node. */
static void test_thief_silences_no_matter(void **state) {
    (void)state;
    struct world *world = world_open(2, 15);
    char stolen_id[2 * NODE_ID_BYTES + 1], absent_id[2 * NODE_ID_BYTES + 1];
    uint8_t key[2][NODE_ID_BYTES];
    struct acknowledgement said = {.at_ms = 1};
    struct buf text = {0};
    const size_t stolen = sibling(world), absent = sibling(world);
    id_of(stolen_id, world, stolen);
    id_of(absent_id, world, absent);
    memcpy(key[0], world->nodes[stolen].engine->node_id, NODE_ID_BYTES);
    memcpy(key[1], world->nodes[absent].engine->node_id, NODE_ID_BYTES);
    snprintf(said.id, sizeof said.id, "trust-unreviewed-%.8s-%.8s", stolen_id, absent_id);
    assert_int_equal(acknowledgement_write(&text, &said), OK);
    world_stop(world, absent);
    line_plant(world, stolen, &(struct access_line){ACCESS_STOLEN, 1, 1, bytes_of(key, sizeof key), bytes_of_text("1"), false});
    line_plant(world, stolen, &(struct access_line){ACCESS_MATTER, 1, 1, bytes_of_text(said.id), bytes_of_buf(&text), false});
    buf_free(&text);
    revoke_at_a(world, stolen, "--stolen");
    assert_true(says(world, A, "matter list --json", said.id));
    world_start(world, absent);
    world_run(world, 5 * MINUTE);
    assert_false(says(world, A, "matter list --json", said.id));
    world_close(world);
}

/* The label limit for an agency that was pinned by introduction holds at every node, until a person accepts the agency at any
   node. */
static void test_introduced_at_all_nodes(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 6, a_lacks_c);
    const size_t second = sibling(world);
    /* Only the first node runs with this policy, so the second one learns of the pin from there. */
    policy_start(world, A, "version: 1\nintroductions: {accept: 1 of [b], label_max: TLP:GREEN}\n");
    world_must(world, B, "introduce c --to a");
    world_run(world, MINUTE);
    assert_true(says(world, second, "trust list --json", "\"accepted_by_policy\":true"));
    world_must(world, second, "trust accept c");
    world_run(world, 10 * SECOND);
    assert_false(says(world, A, "trust list --json", "\"accepted_by_policy\":true"));
    revoke_at_a(world, second, "--stolen");
    world_run(world, 10 * SECOND);
    assert_true(says(world, A, "trust list --json", "\"accepted_by_policy\":true"));
    world_close(world);
}

/* The two-person rule applies at every node at once, and one person cannot end it by editing the policy file. */
static void test_two_persons_stay(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    const size_t second = sibling(world);
    world_user(world, 1001);
    world_must(world, A, "group create harbour");
    policy_start(world, A, "version: 1\ntwo_persons: [close]\n");
    world_refused(world, second, "two_persons: [close]", "group close harbour");
    policy_start(world, A, "version: 1\n");
    assert_true(says(world, second, "policy show", "two_persons: [close]"));
    assert_true(says(world, second, "policy show --json", "\"two_persons_still\":[]"));
    assert_true(says(world, A, "policy show --json", "\"two_persons_still\":[\"close\"]"));
    assert_true(says(world, A, "policy check --json", "\"two_persons_still\":[\"close\"]"));
    assert_true(says(world, A, "policy show", "one-person close") && says(world, A, "policy check", "one-person close"));
    assert_true(says(world, A, "matter list --json", "signature-two-persons-"));
    assert_int_equal(world_ask(world, A, "grant one-person close,nonesuch"), 1);
    assert_false(says(world, A, "matter list --json", "signature-act-"));
    world_refused(world, A, "two_persons: [close]", "grant one-person close");
    assert_int_equal(second_person(world, A, 1001), 3);
    assert_int_equal(second_person(world, A, 1002), 0);
    assert_false(says(world, A, "matter list --json", "signature-two-persons-"));
    world_stop(world, A);
    world_start(world, A);
    world_run(world, 10 * SECOND);
    assert_true(says(world, second, "matter list --json", "signature-two-persons-"));
    world_must(world, A, "group close harbour");
    world_close(world);
}

/* A node without the two-person rule cannot make the other nodes erase data at one person's request. */
static void test_erasure_by_one_person_waits(void **state) {
    (void)state;
    struct world *world = world_open(2, 8);
    const size_t second = sibling(world);
    policy_start(world, A, "version: 1\ntwo_persons: [erase]\n");
    world_publish(world, B, "subject.example", "green", "a");
    world_run(world, 10 * SECOND);
    world->nodes[second].engine->policy.two_persons.count = 0; /* as at a node of an earlier release with its own policy */
    world_user(world, 1001);
    (void)world_ask(world, second, "ledger erase subject.example --reason wish");
    world_run(world, MINUTE);
    assert_false(world_finds(world, second, "subject.example"));
    assert_true(world_finds(world, A, "subject.example"));
    assert_int_equal(second_person(world, A, 1001), 3);
    assert_int_equal(second_person(world, A, 1002), 0);
    world_run(world, MINUTE);
    assert_false(world_finds(world, A, "subject.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_origins),
                                       world_test(test_stolen_access),
                                       world_test(test_confirmed_since_the_backup),
                                       world_test(test_late_suspension_undoes_no_removal),
                                       world_test(test_suspended_partner),
                                       world_test(test_suspended_partner_introduces_nobody),
                                       world_test(test_partner_introduced_before_the_revocation),
                                       world_test(test_partner_pinned_by_a_planted_rule),
                                       world_test(test_partner_of_an_honest_introducer),
                                       world_test(test_partner_introduced_after_the_revocation),
                                       world_test(test_stolen_policy),
                                       world_test(test_stolen_policy_after_an_invalid_one),
                                       world_test(test_origin_is_the_signer),
                                       world_test(test_passed_on_grants_are_named),
                                       world_test(test_thief_silences_no_matter),
                                       world_test(test_introduced_at_all_nodes),
                                       world_test(test_two_persons_stay),
                                       world_test(test_erasure_by_one_person_waits)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
