/* Several nodes of one agency: its agreements, its trust and its recalls apply to the agency, not just to one node. */
#include "node/engine/law/nodes/erasures.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/base/ownlog/publisher.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static bool says(struct world *world, size_t node, const char *line, const char *text) {
    return strstr(world_must(world, node, "%s", line), text) != NULL;
}

/* Adds and starts a second node of the first node's agency. */
static size_t sister(struct world *world, size_t first) {
    size_t node = world_join(world, "--from %s", world_dir(world, first));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

/* A node that is added later knows groups and requests, reads what goes to the group, and administers it when the first one is
   lost. */
static void test_knows_what_was_settled(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall b");
    world_must(world, B, "request send --to a --kind context --text 'known to you?'");
    world_run(world, 2 * SECOND);
    size_t second = sister(world, A);
    assert_true(says(world, second, "group list", "nightfall") && says(world, second, "request list --json", "known to you?"));
    world_must(world, A, "group add nightfall c"); /* from now on both nodes receive everything */
    world_run(world, 2 * SECOND);
    world_publish(world, B, "plot.example", "amber", "group:nightfall");
    world_run(world, 2 * SECOND);
    assert_true(world_finds(world, second, "plot.example"));
    world_crash(world, A);
    world_must(world, second, "group remove nightfall c");
    world_run(world, 2 * SECOND);
    assert_true(says(world, C, "group list", "removed"));
    world_close(world);
}

/* A node added on another machine publishes nothing until it has the agency's shared state (such as pins and agreements). A running
   node learns of it from its card. */
static void test_added_elsewhere(void **state) {
    (void)state;
    struct world *world = world_open(2, 16);
    world_must(world, A, "group create nightfall");
    const char *card = world_file(world, "own.card", world_must(world, A, "card"));
    size_t second = world_join(world, "--card %s --key %s/root.key", card, world_dir(world, A));
    assert_non_null(strstr(world_blamed(world), "comity trust update"));
    world_start(world, second);
    world_run(world, MINUTE);
    world_refused(world, second, "have not arrived", "publish %s --format list --tlp green --to all",
                  world_file(world, "x", "early.example"));
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, second, "card")));
    world_run(world, MINUTE);
    assert_true(says(world, second, "group list", "nightfall"));
    world_must(world, second, "node complete --confirm");
    world_publish(world, second, "now.example", "green", "b");
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, B, "now.example"));
    world_close(world);
}

/* A new node waits for its agency's shared state. It must not mistake a partial reply, meant for another node that lacked only a
   sighting, for the whole state. If the agency's other nodes are lost, it asks partners for their agreements and keeps waiting. */
static void test_answer_to_another(void **state) {
    (void)state;
    struct world *world = world_open(2, 22);
    char id[9];
    size_t second = sister(world, A);
    const char *treaty = "agreement: A treaty\nparties: [self, b]\nfrom: 2026-01-01T00:00:00Z\nuntil: 2028-01-01T00:00:00Z\n"
                         "clauses:\n  - from: self\n    to: b\n    label_max: TLP:GREEN\n";
    world_publish(world, B, "evil.example", "green", "a");
    world_must(world, A, "agreement propose %s", world_file(world, "treaty.yaml", treaty));
    world_run(world, 2 * SECOND);
    assert_int_equal(sscanf(strstr(world_must(world, B, "agreement list --json"), "\"id\":\""), "\"id\":\"%8s", id), 1);
    world_must(world, B, "agreement sign %s", id);
    world_run(world, MINUTE);
    const char *card = world_file(world, "own.card", world_must(world, A, "card"));
    size_t third = world_join(world, "--card %s --key %s/root.key", card, world_dir(world, A));
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, third, "card")));
    world_run(world, MINUTE);
    world_stop(world, second);
    world_must(world, A, "sighting %s --seen", world_id(world, A, "evil.example"));
    world_start(world, second);
    world_run(world, 2 * MINUTE);
    world_crash(world, A);
    world_crash(world, second);
    world_must(world, third, "trust add %s/../b.card --as b --yes", world_dir(world, A));
    world_start(world, third);
    world_run(world, 5 * MINUTE);
    assert_true(says(world, third, "agreement list --json", "A treaty"));
    world_refused(world, third, "have not arrived", "publish %s --format list --tlp green --to all",
                  world_file(world, "x", "early.example"));
    world_start(world, A);
    world_sleep(world, HOUR); /* after an hour the new node repeats its request */
    world_run(world, MINUTE);
    assert_true(says(world, third, "agreement list --json", "in-force"));
    world_must(world, third, "node complete --confirm");
    world_publish(world, third, "now.example", "green", "b");
    world_close(world);
}

/* A permission granted or withdrawn at one node is granted or withdrawn at the other too. */
static void test_permissions_are_shared(void **state) {
    (void)state;
    struct world *world = world_open(3, 9);
    char id[64];
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 2 * SECOND);
    const char *found = strstr(world_must(world, B, "search evil.example --json"), "indicator--");
    assert_non_null(found);
    snprintf(id, sizeof id, "%.47s", found);
    size_t second = sister(world, A);
    world_must(world, A, "permission grant %s --for b --to c", id);
    world_run(world, MINUTE);
    assert_true(says(world, second, "permission list --json", "granted"));
    world_must(world, A, "permission withdraw %s --reason 'a leak'", id);
    world_run(world, MINUTE);
    assert_true(says(world, second, "permission list --json", "withdrawn"));
    world_close(world);
}

/* A node that knew a permission as granted, and was offline during its withdrawal and the confirmation, receives only the final
   state. */
static void test_permission_ends_unheard(void **state) {
    (void)state;
    struct world *world = world_open(3, 10);
    char id[64];
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 2 * SECOND);
    (void)snprintf(id, sizeof id, "%s", world_id(world, B, "evil.example"));
    world_must(world, A, "permission grant %s --for b --to c", id);
    world_run(world, MINUTE);
    size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_must(world, A, "permission withdraw %s --reason 'a leak'", id);
    world_run(world, MINUTE);
    assert_true(says(world, A, "permission list --json", "\"withdrawn\""));
    world_start(world, second);
    world_run(world, 5 * MINUTE);
    assert_true(says(world, A, "permission list --json", "\"withdrawn\""));
    assert_true(says(world, second, "permission list --json", "\"withdrawn\""));
    world_close(world);
}

/* When one node unpins an agency, the other nodes send it nothing, until somebody pins it again at any node. */
static void test_trust_is_shared(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    size_t second = sister(world, A);
    world_must(world, A, "trust remove b");
    world_run(world, 3 * SECOND);
    assert_false(says(world, second, "trust list", "b\t"));
    world_crash(world, second);
    world_must(world, A, "trust remove c");
    world_start(world, second);
    world_run(world, MINUTE);
    world_refused(world, second, "no recipient is left", "publish %s --format list --tlp green --to all",
                  world_file(world, "x", "after.example"));
    world_must(world, second, "trust add %s/../b.card --as b --yes", world_dir(world, A));
    world_run(world, 10 * SECOND);
    assert_true(says(world, A, "trust list", "b"));
    world_publish(world, A, "again.example", "green", "b");
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, B, "again.example"));
    world_close(world);
}

/* While one of two nodes pins an agency, either the pinning node or the other crashes at each commit in turn. In the end both trust
   the same agencies, and a received pin is not mistaken for one that an operator removed. */
static void crash_at_each_commit(size_t dying, uint64_t seed) {
    struct world *world = world_open(3, seed);
    const size_t second = sister(world, A);
    bool crashed = true;
    for (unsigned commits = 0; crashed; commits++) {
        assert_true(commits < 100);
        world_must(world, A, "trust remove c");
        world_run(world, 10 * SECOND);
        assert_false(says(world, A, "trust list", "c\t") || says(world, second, "trust list", "c\t"));
        world_crash_at(world, dying, commits);
        bool pinned = world_ask(world, A, "trust add %s/../c.card --as c --yes", world_dir(world, A)) == 0;
        world_run(world, 10 * SECOND);
        crashed = world_crashed(world, dying);
        world_start(world, dying);
        world_run(world, MINUTE);
        bool held = says(world, A, "trust list", "c\t");
        if (held != says(world, second, "trust list", "c\t"))
            world_sleep(world, HOUR); /* a node that lacks something asks for it */
        assert_true(!pinned || held);
        assert_int_equal(held, says(world, second, "trust list", "c\t"));
    }
    world_close(world);
}
static void test_dies_while_it_hears(void **state) {
    (void)state;
    crash_at_each_commit(3, 17);
}
static void test_dies_while_it_tells(void **state) {
    (void)state;
    crash_at_each_commit(A, 18);
}

static const char client_key[] = "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7";

/* A tool's token and a live feed client are accepted at every node until one node removes them. Each node may create its own token
   under the same name. */
static void test_tools_are_shared(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    world_must(world, A, "token add before");
    size_t second = sister(world, A);
    assert_true(says(world, second, "token list", "before"));
    world_must(world, A, "token add siem --max-label TLP:GREEN");
    world_must(world, second, "client add desk %s", client_key);
    world_run(world, 5 * SECOND);
    assert_true(says(world, second, "token list", "siem\tTLP:GREEN") && says(world, A, "client list", client_key));
    world_must(world, second, "token add siem");
    world_must(world, A, "client add desk %s --max-label TLP:GREEN", client_key);
    world_refused(world, second, "siem has a token already", "token add siem");
    world_run(world, 5 * SECOND);
    assert_true(says(world, A, "token list", "siem\tTLP:GREEN") && says(world, A, "token list", "siem\tTLP:AMBER\t"));
    assert_true(says(world, second, "client list", "TLP:GREEN"));
    world_crash(world, second);
    world_must(world, A, "token remove siem");
    world_must(world, A, "token remove before");
    world_must(world, A, "client remove desk");
    world_start(world, second);
    world_run(world, MINUTE);
    assert_string_equal(world_must(world, second, "token list"), "");
    assert_string_equal(world_must(world, second, "client list"), "");
    assert_string_equal(world_must(world, A, "token list"), "");
    world_close(world);
}

/* A subscription is created once for the agency. Its consumer resumes from the stored position at any node, and is reset if that
   position is another node's. */
static void test_subscriptions_are_shared(void **state) {
    (void)state;
    struct world *world = world_open(2, 12);
    size_t second = sister(world, A);
    world_must(world, A, "subscription add desk --filter 'kind = domain'");
    world_run(world, 5 * SECOND);
    assert_true(says(world, second, "subscription show desk", "kind = domain"));
    world_must(world, second, "subscription add desk --filter 'kind = domain'");
    world_publish(world, B, "one.example", "green", "a");
    world_run(world, 5 * SECOND);
    assert_true(says(world, A, "feed --subscription desk --json", "one.example"));
    world_run(world, 5 * SECOND);
    world_publish(world, B, "two.example", "green", "a");
    world_run(world, 5 * SECOND);
    const char *said = world_must(world, second, "feed --subscription desk --json");
    assert_true(strstr(said, "reset") && strstr(said, "one.example") && strstr(said, "two.example"));
    assert_string_equal(world_must(world, second, "feed --subscription desk --json"), "");
    world_run(world, 5 * SECOND);
    said = world_must(world, A, "feed --subscription desk --json");
    assert_true(strstr(said, "reset") && strstr(said, "one.example"));
    world_must(world, second, "subscription remove desk");
    world_run(world, 5 * SECOND);
    assert_int_not_equal(world_ask(world, A, "subscription show desk"), 0);
    world_close(world);
}

/* Runs a command that lists quarantine entries or open matters, and returns the number of the first one. */
static const char *first_of(struct world *world, size_t node, const char *line, const char *key) {
    static char value[64];
    const char *at = strstr(world_must(world, node, "%s", line), key);
    assert_non_null(at);
    assert_int_equal(sscanf(at + strlen(key), "%*[: \"]%63[^\",}]", value), 1);
    return value;
}

static void policy_write(struct world *world, size_t node, const char *text) {
    char path[512];
    (void)snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, node));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0 && fclose(file) == 0);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, 10 * SECOND);
}

/* A quarantine decision, an acknowledgement or a policy change at one node applies at the other too. */
static void test_decisions_are_shared(void **state) {
    (void)state;
    struct world *world = world_open(2, 13);
    policy_write(world, A, "version: 1\nmin_sources: 2\n"); /* each value waits for another agency, or for a person */
    size_t second = sister(world, A);
    world_publish(world, B, "evil.example", "green", "a");
    world_must(world, B, "request send --to a --kind context --text 'known to you?'");
    world_run(world, 10 * MINUTE);
    assert_true(says(world, second, "held --json", "\"state\":\"waits\""));
    world_must(world, A, "held release %s", first_of(world, A, "held --json", "\"entry\""));
    world_must(world, second, "matter acknowledge %s --note seen",
               first_of(world, second, "matter list --kind request --json", "\"id\""));
    world_run(world, 5 * SECOND);
    assert_true(says(world, second, "held --json", "\"state\":\"released\""));
    assert_true(says(world, A, "matter list --kind request --json", "\"note\":\"seen\""));
    world_must(world, second, "held undo %s", first_of(world, second, "held --json", "\"entry\""));
    world_run(world, 5 * SECOND);
    assert_true(says(world, A, "held --json", "\"state\":\"waits\""));
    policy_write(world, A, "version: 1\nmin_sources: 2\nexits:\n  live: {label_max: TLP:GREEN}\n");
    assert_true(says(world, second, "policy show", "live: {open: yes, label_max: TLP:GREEN"));
    policy_write(world, second, "version: 1\nmin_sources: 2\nexits:\n  live: {label_max: TLP:CLEAR}\n");
    assert_true(says(world, A, "policy show", "live: {open: yes, label_max: TLP:CLEAR"));
    world_close(world);
}

/* A policy file that the node cannot read is not taken for an absent one: another node's change leaves it in place. */
static void test_unreadable_policy_stays(void **state) {
    (void)state;
    struct world *world = world_open(1, 17);
    char path[512], target[16];
    size_t second = sister(world, A);
    (void)snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, second));
    assert_int_equal(symlink("policy.yaml", path), 0); /* a loop, which root cannot read either */
    policy_write(world, A, "version: 1\nmin_sources: 2\n");
    assert_int_equal(readlink(path, target, sizeof target), strlen("policy.yaml"));
    assert_true(says(world, second, "status", "cannot be read for comparison"));
    world_close(world);
}

static void indicator_publish(struct world *world, size_t node, const char *value, int number, int day) {
    char text[512];
    (void)snprintf(text, sizeof text,
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--00000000-0000-4000-8000-%012d\","
                   "\"created\":\"2026-09-01T00:00:"
                   "00.000Z\",\"modified\":\"2026-09-%02dT00:00:00.000Z\",\"pattern\":\"[domain-name:value = "
                   "'%s']\",\"pattern_type\":\"stix\","
                   "\"valid_from\":\"2026-09-01T00:00:00.000Z\"}",
                   number, day, value);
    world_must(world, node, "publish %s --tlp green --to all", world_file(world, "one.json", text));
    world_run(world, 2 * SECOND);
}

/* An object has versions from both nodes, and a value has objects from both. What one node recalls or erases, the other recalls
   too, at the latest when it returns. */
static void test_orders_reach_all(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    size_t second = sister(world, A);
    indicator_publish(world, A, "shop.example", 1, 1);
    indicator_publish(world, second, "shop.example", 1, 2);
    indicator_publish(world, A, "jane.example", 2, 1);
    indicator_publish(world, second, "jane.example", 3, 1);
    indicator_publish(world, second, "other.example", 4, 1);
    assert_true(world_finds(world, B, "shop.example") && world_finds(world, B, "jane.example"));
    world_must(world, second, "recall indicator--00000000-0000-4000-8000-000000000001 --reason 'an innocent shop'");
    world_run(world, 10 * SECOND);
    assert_false(world_holds(world, B, "shop.example") || world_holds(world, A, "shop.example"));
    indicator_publish(world, second, "mine.example", 5, 1);
    world_must(world, A, "recall indicator--00000000-0000-4000-8000-000000000005 --reason 'not mine alone'");
    world_run(world, 10 * SECOND);
    assert_false(world_holds(world, B, "mine.example"));
    assert_true(says(world, A, "recall status indicator--00000000-0000-4000-8000-000000000005 --json", "\"complete\":true"));
    indicator_publish(world, second, "away.example", 6, 1);
    world_crash(world, second);
    world_must(world, A, "recall indicator--00000000-0000-4000-8000-000000000006 --reason 'nor this one'");
    world_run(world, MINUTE);
    assert_true(says(world, A, "recall status indicator--00000000-0000-4000-8000-000000000006 --json", "\"complete\":false"));
    world_must(world, A, "ledger erase jane.example --reason 'court order'");
    world_run(world, 20 * MINUTE);
    assert_true(says(world, A, "matter list", "has not recalled 2 objects"));
    world_start(world, second);
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "jane.example") || world_holds(world, second, "jane.example"));
    assert_true(world_finds(world, B, "other.example"));
    assert_false(says(world, A, "matter list", "has not recalled") || world_holds(world, B, "away.example"));
    world_close(world);
}

/* A person's data is erased at every node: objects that only one node has, partners' objects, and also at a node that was
   offline. */
static void test_erasure_reaches_all(void **state) {
    (void)state;
    struct world *world = world_open(2, 15);
    char before[64];
    world_publish(world, B, "jane.example", "amber", "a");
    world_sleep(world, HOUR);
    size_t second = sister(world, A); /* this node has no earlier objects */
    world_publish(world, B, "joe.example", "amber", "a");
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, second, "joe.example") && world_finds(world, A, "joe.example"));
    const char *said = world_must(world, second, "ledger erase jane.example --reason 'court order' --json");
    assert_non_null(strstr(said, "\"erased\":true"));
    assert_false(world_holds(world, A, "jane.example"));
    assert_true(world_holds(world, A, "joe.example"));
    assert_non_null(strstr(world_must(world, A, "ledger show --kind erase"), "by=node "));
    world_crash(world, second);
    assert_non_null(strstr(world_must(world, A, "ledger erase joe.example --reason 'court order'"), "NOT ERASED YET"));
    world_run(world, 20 * MINUTE);
    assert_true(says(world, A, "matter list", "has not yet erased"));
    world_start(world, second);
    world_run(world, MINUTE);
    assert_false(world_holds(world, second, "joe.example") || says(world, A, "matter list", "has not yet erased"));
    assert_true(world_holds(world, B, "joe.example")); /* the author keeps its own object */
    world_crash(world, second);
    world_publish(world, B, "jim.example", "green", "a"); /* still in transit to the second node when that learns of the erasure */
    world_run(world, 5 * SECOND);
    (void)snprintf(before, sizeof before, "%s", world_id(world, A, "jim.example"));
    world_must(world, A, "ledger erase jim.example --reason 'court order'");
    world_run(world, 5 * SECOND);
    indicator_publish(world, B, "jim.example", 7, 1); /* this one was published after the erasure */
    world_start(world, second);
    world_run(world, 20 * MINUTE);
    assert_int_equal(world_ask(world, second, "get %s", before), 1);
    assert_string_equal(world_id(world, second, "jim.example"), "indicator--00000000-0000-4000-8000-000000000007");
    world_close(world);
}

/* The node has carried out a sibling's erasure, but has no link and so has not answered. The dates are all before the erasure. */
static void test_erasure_spares_what_follows(void **state) {
    (void)state;
    struct world *world = world_open(2, 17);
    size_t second = sister(world, A);
    indicator_publish(world, second, "jane.example", 1, 1);
    world_stop(world, second);
    world_must(world, A, "ledger erase jane.example --reason 'court order'");
    world_run(world, MINUTE);
    world_start(world, second);
    for (unsigned i = 0; world_ask(world, second, "ledger show --kind erase") != 0 || !strstr(world_said(world), "by=node"); i++) {
        assert_true(i < 1000);
        world_run(world, 10);
    }
    world_cut(world, second, A);
    world_cut(world, second, B);
    indicator_publish(world, second, "jane.example", 3, 1);
    world_run(world, MINUTE);
    world_stop(world, second);
    world_start(world, second);
    indicator_publish(world, second, "jane.example", 2, 1);
    world_heal(world, second, A);
    world_heal(world, second, B);
    world_run(world, 20 * MINUTE);
    assert_int_equal(world_ask(world, B, "get indicator--00000000-0000-4000-8000-000000000001"), 1);
    world_must(world, B, "get indicator--00000000-0000-4000-8000-000000000003");
    world_must(world, B, "get indicator--00000000-0000-4000-8000-000000000002");
    assert_false(says(world, A, "matter list", "has not yet erased"));
    world_close(world);
}

/* The final search for one erased value becomes due while the search for another value, which finds nothing, is running. */
static void test_erasures_overlap(void **state) {
    (void)state;
    struct world *world = world_open(2, 16);
    struct engine *engine = world->nodes[A].engine;
    struct erasures *erasures;
    world_publish(world, B, "jane.example", "amber", "a"); /* simulates an object that arrived after the first search */
    world_run(world, 5 * SECOND);
    const struct erasure answered = {.id = {1},
                                     .since_ms = world_now_ms(world),
                                     .by = bytes_of_text("node"),
                                     .value = bytes_of_text("jane.example"),
                                     .reason = bytes_of_text("her wish"),
                                     .left = bytes_of(engine->node_id, NODE_ID_BYTES)};
    struct erasure asked = answered;
    asked.id[0] = 2;
    asked.value = bytes_of_text("joe.example");
    asked.left = bytes_of(NULL, 0);
    assert_true(world_holds(world, A, "jane.example"));
    /* A second list of erasures beside the engine's own, so that this test decides when it works. */
    assert_int_equal(erasures_load(engine, &erasures), OK);
    struct store_batch *batch = store_batch_new(engine->store);
    assert_int_equal(erasure_begin(engine, batch, erasures, &answered), OK);
    assert_int_equal(erasure_begin(engine, batch, erasures, &asked), OK);
    store_commit(engine->store, batch, 0);
    world_run(world, SECOND);
    erasures_work(engine, erasures); /* begins the search for joe.example */
    world_run(world, 11 * MINUTE);
    for (size_t turn = 0; turn < 200; turn++) {
        erasures_work(engine, erasures);
        world_run(world, 100);
    }
    erasures_free(erasures);
    assert_false(world_holds(world, A, "jane.example"));
    world_close(world);
}

/* An object with a strict label goes directly from its author to its readers. If the author's node is lost before they fetch it,
   another node of its agency serves it, to those readers only. */
static void test_serves_the_lost_ones(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    size_t second = sister(world, A);
    world_crash(world, B);
    world_publish(world, A, "strict.example", "amber+strict", "b");
    world_run(world, 5 * SECOND);
    world_crash(world, A);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(world_finds(world, second, "strict.example") && world_finds(world, B, "strict.example"));
    assert_false(world_finds(world, C, "strict.example"));
    world_close(world);
}

static bool with_a(size_t by, size_t whom) { return by == A || whom == A; }

/* The pinned card still lists a node that was revoked since, and the only partner within reach knows nothing of that agency. */
static void test_knows_revoked_nodes(void **state) {
    (void)state;
    struct world *world = world_open_where(3, 31, with_a);
    uint8_t revoked[NODE_ID_BYTES];
    char hex[2 * NODE_ID_BYTES + 1];
    const size_t heir = sister(world, B);
    memcpy(revoked, world->nodes[B].engine->node_id, sizeof revoked);
    hex_encode(hex, bytes_of(revoked, sizeof revoked));
    world_stop(world, B);
    world_must(world, heir, "node revoke %s --key %s/root.key", hex, world_dir(world, B));
    world_run(world, MINUTE);
    const size_t added = world_join(world, "--from %s", world_dir(world, A));
    world_cut(world, added, A);
    world_cut(world, added, heir);
    world_start(world, added);
    world_run(world, MINUTE);
    world_publish(world, added, "first.example", "amber", "b");
    world_run(world, MINUTE);
    world_heal(world, added, A);
    world_heal(world, added, heir);
    world_run(world, 3 * MINUTE);
    struct engine *engine = world->nodes[added].engine;
    for (uint64_t seq = 1; seq <= publisher_of(engine)->head; seq++)
        assert_false(sent_to_node(&address_of(engine, engine->node_id, seq)->readers, revoked));
    assert_true(world_finds(world, heir, "first.example"));
    world_close(world);
}

static void test_passphrase(void **state) {
    char before[256], after[256];
    (void)state;
    struct world *world = world_open(1, 5);
    (void)snprintf(before, sizeof before, "%s", world_file(world, "before", "old words"));
    (void)snprintf(after, sizeof after, "%s", world_file(world, "after", "new words"));
    world_stop(world, A);
    world_must(world, A, "node passphrase --new-passphrase-file %s", before);
    world_must(world, A, "node passphrase --passphrase-file %s --new-passphrase-file %s", before, after);
    world_refused(world, A, "passphrase", "node renew --passphrase-file %s", before);
    world_must(world, A, "node renew --passphrase-file %s", after);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_knows_what_was_settled),
        world_test(test_permissions_are_shared),
        world_test(test_trust_is_shared),
        world_test(test_orders_reach_all),
        world_test(test_serves_the_lost_ones),
        world_test(test_passphrase),
        world_test(test_permission_ends_unheard),
        world_test(test_tools_are_shared),
        world_test(test_added_elsewhere),
        world_test(test_erasure_reaches_all),
        world_test(test_subscriptions_are_shared),
        world_test(test_decisions_are_shared),
        world_test(test_answer_to_another),
        world_test(test_dies_while_it_hears),
        world_test(test_dies_while_it_tells),
        world_test(test_erasures_overlap),
        world_test(test_unreadable_policy_stays),
        world_test(test_knows_revoked_nodes),
        world_test(test_erasure_spares_what_follows),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
