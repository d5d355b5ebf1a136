/* Hit/no-hit that is set up by a signature, without the policy file. */
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { HIT = 0, UNANSWERED = 3 }; /* exit codes of `comity hit ask` */

#define TERMS(kinds)                                                                                                               \
    "agreement: Police\nparties: [self, b]\nclauses: [{from: any, to: any, label_max: TLP:RED}]\nhit_no_hit: {kinds: " kinds "}\n"

static void policy_of_b(struct world *world, const char *setting) {
    char path[WORLD_DIR_BYTES + 32];
    (void)snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, B));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fprintf(file, "version: 1\nagencies: {a: {hit_no_hit: %s}}\n", setting) > 0 && fclose(file) == 0);
    world_must(world, B, "reload");
}

/* Returns the agreement's id, until the next call. */
static const char *propose(struct world *world, const char *terms, const char *options) {
    static char id[17];
    const char *answer = world_must(world, A, "agreement propose %s %s --json", world_file(world, "terms.yaml", terms), options);
    (void)snprintf(id, sizeof id, "%s", strstr(answer, "\"id\":\"") + strlen("\"id\":\""));
    world_run(world, 5 * SECOND);
    return id;
}

static int ask(struct world *world, const char *value) { return world_ask(world, A, "hit ask lark '%s' --to b --json", value); }

/* The budget of one kind that b has left for a; 0 if it gives none. */
static unsigned long budget_left(struct world *world, const char *kind) {
    char row[40];
    (void)snprintf(row, sizeof row, "\"kind\":\"%s\",\"left\":", kind);
    const char *found = strstr(world_must(world, B, "hit status --json"), row);
    return found ? strtoul(found + strlen(row), nullptr, 10) : 0;
}

/* Neither policy has a line on hit/no-hit. A signature with budgets sets it up, for the kinds of that agreement alone. It is given
   at another node than the one that answers. */
static void signature_sets_budgets(void **) {
    struct world *world = world_open(2, 41);
    const size_t sibling = world_join(world, "--from %s", world_dir(world, B));
    struct asker signer;
    world_start(world, sibling);
    world_run(world, 10 * SECOND);
    const char *id = propose(world, TERMS("[person, domain]"), "");
    world_must(world, B, "agreement sign %s", id);
    world_refused(world, B, "done that already", "agreement sign %s --budgets person=8", id);
    assert_int_equal(budget_left(world, "person"), 0);

    world_refused(world, A, "a kind that the agreement lists", "agreement propose %s --budgets person=8",
                  world_file(world, "terms.yaml", TERMS("[phone, iban]")));
    id = propose(world, TERMS("[phone, iban]"), "--budgets phone=8");
    world_must(world, sibling, "user add chief --job supervision");
    asker_of_user(&signer, world, sibling, "chief");
    assert_int_equal(asker_do(&signer, "agreement show", "{\"name\":\"%s\"}", id), OK);
    assert_true(strstr(asker_said(), "budget=64,kind=phone") && strstr(asker_said(), "budget=1024,kind=iban"));
    assert_int_equal(asker_do(&signer, "agreement sign", "{\"name\":\"%s\",\"budgets\":\"phone=40\"}", id), OK);
    asker_close(&signer);
    world_run(world, MINUTE);
    world_stop(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(budget_left(world, "phone") == 40 && budget_left(world, "iban") == 1024 && budget_left(world, "person") == 0);
    world_must(world, A, "case open lark --purpose fraud --legal-basis 'Art. 3' --retain-until 900d");
    world_must(world, B, "case open heron --purpose fraud --legal-basis 'Art. 3' --retain-until 900d");
    world_must(world, B, "case add heron --value '+43 660 555 0123' --value listed.example");
    world_must(world, B, "hit offer heron --to a");
    world_run(world, 10 * SECOND);
    assert_int_equal(ask(world, "+43 660 555 0123"), HIT);
    assert_int_equal(ask(world, "listed.example"), UNANSWERED);

    policy_of_b(world, "{person: 16}");
    assert_true(budget_left(world, "phone") > 0 && budget_left(world, "person") == 16);
    policy_of_b(world, "{phone: 0}");
    assert_int_equal(ask(world, "+43 660 555 0123"), UNANSWERED);
    policy_of_b(world, "no");
    assert_int_equal(budget_left(world, "iban"), 0);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(signature_sets_budgets)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
