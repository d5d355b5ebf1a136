/* Accounts, wallets, telephones and handles as proposed values. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#define PERSONAL "--personal --purpose fraud --legal-basis law --retain-until 90d"
#define WALLET   "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"
#define ACCOUNT  "GB82WEST12345698765432"

static void each_kind_joins_the_report(void **state) {
    static const char *const rows[][3] = {{"gb82 west 1234 5698 7654 32", ACCOUNT, "iban"},
                                          {"+44 20 7946 0123", "+442079460123", "phone"},
                                          {"@Broker_Joe", "@broker_joe", "handle"},
                                          {WALLET, WALLET, "wallet"}};
    char text[200];
    (void)state;
    struct world *world = world_open(3, 1);
    const struct talk_id report = talk_report(world, "--tlp amber --to b,c " PERSONAL);
    for (size_t i = 0; i < countof(rows); i++) {
        snprintf(text, sizeof text, "--value '%s' --text Theirs", rows[i][0]);
        const struct talk_id proposal = talk_say(world, B, "propose", report, text);
        world_must(world, A, "comment accept %s", proposal.text);
        world_run(world, TALK_SETTLE);
        snprintf(text, sizeof text, "\"value_kind\":\"%s\"", rows[i][2]);
        talk_has(world_must(world, C, "search '%s' --json", rows[i][0]), text);
        talk_has(world_said(world), rows[i][1]);
        world_refused(world, C, "there already", "comment propose %s --value %s --text x", report.text, rows[i][1]);
    }
    talk_lacks(world_must(world, B, "comment list %s --json", report.text), "\"accepted\":false");
    world_close(world);
}

static void what_is_refused(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    const struct talk_id report = talk_report(world, "--tlp amber --to b");
    world_refused(world, B, "about a person", "comment propose %s --value " ACCOUNT " --text x", report.text);
    world_refused(world, B, "about a person", "comment propose %s --value @broker_joe --text x", report.text);
    world_refused(world, B, "check", "comment propose %s --value GB82WEST12345698765437 --text x", report.text);
    world_publish(world, C, WALLET, "red", "b");
    world_run(world, TALK_SETTLE);
    world_refused(world, B, "TLP:RED", "comment propose %s --value " WALLET " --text x", report.text);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(each_kind_joins_the_report), world_test(what_is_refused)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
