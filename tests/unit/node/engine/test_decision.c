/* The rules of delivery, one in each row. */
#include "node/engine/sharing/delivery/decision.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define SEND     DELIVERY_SEND
#define PASS     DELIVERY_PASS
#define WITHHOLD DELIVERY_WITHHOLD
#define LATER    .later.exists = true
#define STRICTER LATER, .later.restricts = true
#define RELABEL  LATER, .later.same_date = true

static const struct {
    const char *rule;
    struct delivery_facts facts;
    struct delivery_decision decision;
} RULES[] = {
    {"the only version goes", {.reason = OWED_UNSENT}, {SEND, false}},
    {"also as history", {.reason = OWED_GROUP_HISTORY}, {SEND, false}},
    {"also if it was sealed before, and never fetched", {.reason = OWED_UNFETCHED, .sent = true}, {SEND, false}},
    {"an ended version does not go", {.ended = true}, {PASS, false}},
    {"but the later one reaches all nodes", {.ended = true, LATER, .later_sent = true}, {PASS, true}},
    {"what a lost node refused stays refused",
     {.reason = OWED_GROUP_HISTORY, .kept_from = true, LATER, .later_sent = true},
     {PASS, false}},

    {"a later version that takes nothing back hinders nothing", {LATER}, {SEND, false}},
    {"a node gets it with the old one if its agency has it", {LATER, .later_sent = true}, {SEND, true}},

    {"a version that was taken back goes to no new agency", {STRICTER}, {WITHHOLD, false}},
    {"unless a user has just published it for that agency", {.reason = OWED_PUBLISHED_AGAIN, STRICTER}, {SEND, false}},
    {"or another of its nodes has it", {.sent = true, STRICTER}, {SEND, false}},
    {"who has the stricter version gets only that", {.sent = true, STRICTER, .later_sent = true}, {PASS, true}},
    {"even if a user asks", {.reason = OWED_PUBLISHED_AGAIN, STRICTER, .later_sent = true}, {PASS, true}},
    {"nothing is withheld from who waits for the stricter version", {STRICTER, .later.queued = true}, {PASS, false}},

    {"of two forms with one date, the later one suffices", {RELABEL, .later_sent = true}, {PASS, true}},
    {"also while it waits", {RELABEL, .later.queued = true}, {PASS, false}},
    {"who does not get the later form gets the earlier one", {RELABEL}, {SEND, false}},
    {"a user gets the earlier form sent", {.reason = OWED_PUBLISHED_AGAIN, RELABEL, .later_sent = true}, {SEND, true}},
    {"but not if the later one stands in",
     {.reason = OWED_PUBLISHED_AGAIN, RELABEL, .later.stands_in = true, .later_sent = true},
     {PASS, true}},

    {"a group's history has only the newest version",
     {.reason = OWED_GROUP_HISTORY, LATER, .later.in_history = true},
     {PASS, false}},
    {"so has a new partner's", {.reason = OWED_EARLIER, LATER, .later.queued = true}, {PASS, false}},
    {"a version outside the history leaves the older one in it", {.reason = OWED_GROUP_HISTORY, LATER}, {SEND, false}},
    {"unless it takes something back", {.reason = OWED_GROUP_HISTORY, STRICTER}, {WITHHOLD, false}},
};

static void test_the_rules(void **state) {
    (void)state;
    for (size_t i = 0; i < countof(RULES); i++) {
        const struct delivery_decision decision = delivery_decide(&RULES[i].facts);
        if (decision.owed != RULES[i].decision.owed || decision.later != RULES[i].decision.later) fail_msg("%s", RULES[i].rule);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_the_rules)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
