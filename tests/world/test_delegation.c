/* Users, tokens and groups from the console: nobody grants, changes or removes more than they have. */
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))

struct row {
    const char *request, *body;
    enum err err;
};

/* Anna is an analyst who sees up to TLP:AMBER, and the group daylight but not the group nightfall. */
static struct world *world_with(struct asker *anna, const char *rights) {
    struct world *world = world_open(2, 1);
    world_must(world, A, "group create daylight --tlp-max amber");
    world_must(world, A, "group create nightfall --tlp-max amber");
    world_must(world, A, "user add anna --role analyst --tlp-max amber --groups daylight --may %s", rights);
    asker_of_user(anna, world, A, "anna");
    return world;
}

static void rows_ask(struct asker *asker, const struct row *rows, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (asker_do(asker, rows[i].request, "%s", rows[i].body) != rows[i].err)
            fail_msg("%s %s: %s", rows[i].request, rows[i].body, asker_said());
}

#define USER(name, role, label, collections, rights)                                                                               \
    "{\"name\":\"" name "\",\"role\":\"" role "\",\"label\":\"" label "\",\"collections\":\"" collections                          \
    "\",\"rights\":\"" rights "\"}"
#define NAMED(name) "{\"name\":\"" name "\"}"

static void test_users(void **state) {
    static const struct row rows[] = {
        {"user add", USER("bert", "officer", "TLP:AMBER", "all", "none"), ERR_DENIED},
        {"user add", USER("bert", "analyst", "TLP:AMBER+STRICT", "clear", "none"), ERR_DENIED},
        {"user add", USER("bert", "analyst", "TLP:AMBER", "*", "none"), ERR_DENIED},
        {"user add", USER("bert", "analyst", "TLP:AMBER", "all,group:nightfall", "none"), ERR_DENIED},
        {"user add", USER("bert", "analyst", "TLP:AMBER", "all,group:future", "none"), ERR_DENIED},
        {"user add", USER("bert", "analyst", "TLP:AMBER", "all", "pin"), ERR_DENIED},
        {"user add", USER("bert", "analyst", "TLP:AMBER", "all", "confirm"), ERR_DENIED},
        {"user add", USER("sso.bert", "analyst", "TLP:AMBER", "all", "none"), ERR_DENIED},
        {"user add", USER("bert", "analyst", "TLP:AMBER", "all,group:daylight", "share"), OK},
        {"user change", USER("bert", "operator", "", "", ""), ERR_DENIED},
        {"user change", USER("anna", "", "", "*", ""), ERR_DENIED},
        {"user change", USER("chief", "reader", "TLP:CLEAR", "all", "none"), ERR_DENIED},
        {"user link", NAMED("chief"), ERR_UNCONFIRMED},
        {"user reset", NAMED("night"), ERR_UNCONFIRMED},
        {"user end", NAMED("chief"), OK},
        {"user lock", NAMED("chief"), OK},
        {"user remove", NAMED("night"), OK},
        {"user add", USER("Bert", "reader", "TLP:GREEN", "all", "none"), ERR_EXISTS},
        {"user change", USER("anna", "", "", "", "share"), ERR_DENIED},
        {"user lock", NAMED("anna"), ERR_DENIED},
        {"user remove", NAMED("anna"), ERR_DENIED},
        {"user reset", NAMED("bert"), OK},
        {"user change", USER("bert", "reader", "TLP:GREEN", "", "none"), OK},
        {"user list", "{}", OK},
    };
    struct asker anna;
    (void)state;
    struct world *world = world_with(&anna, "accounts,share,confirm");
    world_must(world, A, "user add chief --role officer --tlp-max clear --groups -");
    world_must(world, A, "user add night --role reader --groups nightfall");
    rows_ask(&anna, rows, COUNT(rows));
    assert_null(strstr(asker_said(), "nightfall"));
    assert_non_null(strstr(world_must(world, A, "user list --json"),
                           "\"name\":\"bert\",\"passphrase\":false,\"rights\":\"none\",\"role\":\"reader\""));
    asker_close(&anna);
    world_close(world);
}

static enum err confirms(struct world *world, struct asker *second) {
    char id[64];
    const char *at = strstr(world_must(world, A, "matter list"), "signature-act-");
    assert_true(at && sscanf(at, "%30s", id) == 1);
    return asker_do(second, "matter confirm", NAMED("%s"), id);
}

static struct user *user_at(struct world *world, const char *name) {
    return users_of_name(accounts_users(world->nodes[A].engine), bytes_of_text(name));
}

/* Otto runs the node. He shuts an investigator out at once, but lets her in, or gives her rights, only with a second person. */
static void test_accounts_with_more_rights(void **state) {
    struct asker otto, clerk, lead;
    struct world *world = world_open(1, 1);
    (void)state;
    world_user(world, 1001);
    world_must(world, A, "user add otto --role operator --tlp-max amber+strict --may accounts");
    world_user(world, 1002);
    world_must(world, A, "user add clerk --role analyst --tlp-max amber+strict --may confirm");
    world_must(world, A, "user add lead --role analyst --tlp-max amber+strict --may confirm,records,cases");
    asker_of_user(&otto, world, A, "otto");
    asker_of_user(&clerk, world, A, "clerk");
    asker_of_user(&lead, world, A, "lead");
    world_must(world, A, "user add ines --role analyst --may records");
    assert_int_equal(asker_do(&otto, "user add", USER("bert", "reader", "TLP:GREEN", "all,group:typo", "none")), ERR_DENIED);
    assert_non_null(strstr(asker_said(), "no group typo"));

    assert_int_equal(asker_do(&otto, "user lock", NAMED("ines")), OK);
    assert_false(user_at(world, "ines")->linked || user_at(world, "ines")->keyed);
    assert_int_equal(asker_do(&otto, "user reset", NAMED("ines")), ERR_UNCONFIRMED);
    assert_false(user_at(world, "ines")->linked);
    assert_int_equal(confirms(world, &clerk), OK);
    assert_true(user_at(world, "ines")->linked);
    assert_true(user_set_up_by(user_at(world, "ines"), bytes_of_text("user otto")));
    assert_true(user_set_up_by(user_at(world, "ines"), bytes_of_text("user clerk")));

    assert_int_equal(asker_do(&otto, "user change", USER("ines", "", "", "", "records,confirm")), ERR_DENIED);
    assert_int_equal(asker_do(&otto, "user change", USER("ines", "", "", "", "records,cases")), ERR_UNCONFIRMED);
    assert_int_equal(confirms(world, &clerk), ERR_DENIED);
    assert_int_equal(user_at(world, "ines")->rights, RIGHT_RECORDS);
    assert_int_equal(confirms(world, &lead), OK);
    assert_int_equal(user_at(world, "ines")->rights, RIGHT_RECORDS | RIGHT_CASES);

    /* The account is removed at another node. A later one of that name is somebody else's. */
    assert_int_equal(asker_do(&otto, "user link", NAMED("ines")), ERR_UNCONFIRMED);
    users_remove(accounts_users(world->nodes[A].engine), bytes_of_text("ines"));
    world_run(world, SECOND);
    world_must(world, A, "user add ines --role officer --may privacy");
    assert_int_equal(confirms(world, &clerk), ERR_NOT_FOUND);
    asker_close(&otto);
    asker_close(&clerk);
    asker_close(&lead);
    world_close(world);
}

/* One login has set up everybody, so nobody is a second person to Olga. The matter's command gives the rights, and closes it. */
static void test_rights_that_wait(void **) {
    struct asker olga, vera;
    struct world *world = world_open(1, 1);
    char id[32], body[64], command[200];
    world_must(world, A, "user add olga --job node");
    world_must(world, A, "user add vera --job supervision,analysis");
    asker_of_user(&olga, world, A, "olga");
    asker_of_user(&vera, world, A, "vera");
    assert_int_equal(asker_do(&olga, "user add", USER("bert", "analyst", "TLP:GREEN", "all", "decide")), OK);
    assert_int_equal(asker_do(&olga, "user change", USER("bert", "", "", "", "decide,tags")), ERR_UNCONFIRMED);
    const char *said = world_must(world, A, "matter list");
    assert_int_equal(sscanf(strstr(said, "signature-act-"), "%30s", id), 1);
    assert_non_null(strstr(said, "comity user change"));
    assert_int_equal(sscanf(strstr(said, "comity user change"), "comity %199[^\n]", command), 1);
    snprintf(body, sizeof body, NAMED("%s"), id);
    assert_true(document_flag(asker_document(&vera, "matter act", body), "stale"));
    assert_int_equal(confirms(world, &vera), ERR_DENIED);
    world_must(world, A, "%s", command);
    assert_int_equal(user_at(world, "bert")->rights, RIGHT_DECIDE | RIGHT_TAGS);
    assert_int_equal(user_at(world, "bert")->label_max, TLP_GREEN);
    assert_null(strstr(world_must(world, A, "matter list"), "signature-act-"));

    assert_int_equal(asker_do(&olga, "user change", USER("bert", "", "", "", "records")), ERR_UNCONFIRMED);
    assert_int_equal(asker_do(&olga, "user link", NAMED("bert")), ERR_UNCONFIRMED);
    assert_int_equal(asker_do(&olga, "user link", NAMED("vera")), ERR_UNCONFIRMED);
    assert_int_equal(asker_do(&olga, "user remove", NAMED("bert")), OK);
    said = world_must(world, A, "matter list");
    assert_true(!strstr(said, "bert") && strstr(said, "user link vera"));
    asker_close(&olga);
    asker_close(&vera);
    world_close(world);
}

/* Olga cannot sign, so she cannot take an agreement out of Vera's inbox. */
static void test_agreement_waits_for_signers(void **) {
    static const char treaty[] = "agreement: Treaty\nparties: [self, a]\nclauses: [{from: any, to: any, label_max: TLP:GREEN}]\n";
    struct asker olga, vera;
    struct world *world = world_open(2, 1);
    char id[32];
    world_must(world, A, "user add olga --job node");
    world_must(world, A, "user add vera --job supervision,analysis");
    asker_of_user(&olga, world, A, "olga");
    asker_of_user(&vera, world, A, "vera");
    world_must(world, B, "agreement propose %s", world_file(world, "treaty.yaml", treaty));
    world_run(world, 5 * SECOND);
    assert_int_equal(sscanf(strstr(world_must(world, A, "matter list"), "signature-"), "%18s", id), 1);
    assert_int_equal(asker_do(&olga, "matter acknowledge", NAMED("%s"), id), ERR_DENIED);
    assert_int_equal(asker_do(&vera, "matter acknowledge", NAMED("%s"), id), OK);
    asker_close(&olga);
    asker_close(&vera);
    world_close(world);
}

#define TOKEN(name, label, collections, more)                                                                                      \
    "{\"name\":\"" name "\",\"label\":\"" label "\",\"collections\":\"" collections "\",\"read\":true" more "}"

static void test_tokens(void **state) {
    static const struct row rows[] = {
        {"token add", TOKEN("edge", "TLP:AMBER+STRICT", "all", ""), ERR_DENIED},
        {"token add", TOKEN("edge", "TLP:RED", "all", ""), ERR_FORMAT},
        {"token add", TOKEN("edge", "TLP:AMBER", "*", ""), ERR_DENIED},
        {"token add", TOKEN("edge", "TLP:AMBER", "group:nightfall", ""), ERR_DENIED},
        {"token add", TOKEN("edge", "TLP:AMBER", "all", ",\"write\":true,\"recipients\":\"b\""), ERR_DENIED},
        {"token add", TOKEN("edge", "TLP:AMBER", "all", ",\"sightings\":true"), ERR_DENIED},
        {"token add", TOKEN("edge", "TLP:AMBER", "all", ",\"write\":true,\"recipients\":\"b\\nother\""), ERR_FORMAT},
        {"token add", TOKEN("ed\\tge", "TLP:AMBER", "all", ""), ERR_FORMAT},
        {"token add", TOKEN("edge", "TLP:GREEN", "all,group:daylight", ""), OK},
        {"token add", TOKEN("edge", "TLP:GREEN", "all", ""), ERR_EXISTS},
        {"token remove", NAMED("wide"), ERR_DENIED},
        {"token reach", NAMED("wide"), ERR_DENIED},
        {"token remove", NAMED("nobody"), ERR_NOT_FOUND},
        {"token reach", NAMED("edge"), OK},
    };
    struct asker anna;
    (void)state;
    struct world *world = world_with(&anna, "accounts");
    world_must(world, A, "token add wide --collections all,group:nightfall");
    world_publish(world, B, "green.example", "green", "a");
    world_publish(world, B, "amber.example", "amber", "a");
    world_publish(world, B, "strict.example", "amber+strict", "a");
    world_run(world, 5 * SECOND);
    rows_ask(&anna, rows, COUNT(rows));
    assert_non_null(strstr(asker_said(), "reasons=[{count=1,reason=reported,},],unseen=1,"));
    assert_int_equal(asker_do(&anna, "token list", "{}"), OK);
    assert_null(strstr(asker_said(), "nightfall"));
    assert_non_null(strstr(world_must(world, A, "grant list --json"), "\"by\":\"user anna\""));
    asker_close(&anna);

    /* The commands need no running node. */
    world_stop(world, A);
    world_must(world, A, "token remove edge");
    assert_non_null(strstr(world_must(world, A, "token add later --json"), "\"url\":\"https://"));
    assert_int_equal(world_ask(world, A, "token add later"), 3);
    assert_null(strstr(world_must(world, A, "token list"), "edge"));
    world_close(world);
}

/* A token is no way around the limits of the console, or of a user who sees nothing but groups. */
static void test_tokens_widen_nothing(void **state) {
    static const struct row of_a_group[] = {
        {"token add", TOKEN("out", "TLP:AMBER", "group:daylight", ",\"write\":true,\"recipients\":\"b\""), ERR_DENIED},
        {"token add", TOKEN("in", "TLP:AMBER", "group:daylight", ",\"write\":true"), OK},
    };
    struct asker anna;
    (void)state;
    struct world *world = world_with(&anna, "accounts,share");
    asker_close(&anna);
    world_must(world, A, "user add bert --role analyst --may accounts,share");
    struct user *bert = users_of_name(accounts_users(world->nodes[A].engine), bytes_of_text("bert"));
    (void)snprintf(bert->scope, sizeof bert->scope, "group:daylight");
    asker_of_user(&anna, world, A, "bert");
    rows_ask(&anna, of_a_group, COUNT(of_a_group));
    asker_close(&anna);
    static const char *const narrower[] = {"exits: {console: {pap_max: \"PAP:AMBER\"}}\n", "exits: {console: closed}\n"};
    for (size_t i = 0; i < COUNT(narrower); i++) {
        police_policy(world, A, narrower[i]);
        asker_of_user(&anna, world, A, "anna");
        assert_int_equal(asker_do(&anna, "token add", TOKEN("edge", "TLP:GREEN", "all", "")), ERR_DENIED);
        asker_close(&anna);
    }
    world_close(world);
}

static void test_a_reader_does_not_act(void **state) {
    struct asker anna;
    (void)state;
    struct world *world = world_with(&anna, "accounts,share,records");
    asker_close(&anna);
    world_must(world, A, "user change anna --role reader");
    asker_of_user(&anna, world, A, "anna");
    assert_int_equal(asker_do(&anna, "token add", TOKEN("edge", "TLP:GREEN", "all", "")), ERR_DENIED);
    assert_int_equal(asker_do(&anna, "correct", "{}"), ERR_DENIED);
    assert_int_equal(asker_do(&anna, "case list", "{}"), OK);
    assert_int_equal(asker_do(&anna, "user self", "{}"), OK);
    assert_non_null(strstr(asker_said(), "rights=[records,]"));
    asker_close(&anna);
    world_close(world);
}

static void test_groups(void **state) {
    static const struct row limited[] = {
        {"group show", NAMED("nightfall"), ERR_NOT_FOUND},
        {"group add", "{\"name\":\"nightfall\",\"agencies\":[\"b\"]}", ERR_NOT_FOUND},
        {"group create", "{\"name\":\"new\",\"ceiling\":2,\"threshold\":1}", ERR_DENIED},
        {"group add", "{\"name\":\"daylight\",\"agencies\":[\"b\"]}", OK},
        {"group list", "{}", OK},
    };
    static const struct row green[] = {
        {"group add", "{\"name\":\"nightfall\",\"agencies\":[\"b\"]}", ERR_DENIED},
        {"group remove", "{\"name\":\"daylight\",\"agencies\":[\"b\"]}", OK},
        {"group create", "{\"name\":\"new\",\"ceiling\":3,\"threshold\":1}", ERR_DENIED},
        {"group create", "{\"name\":\"new\",\"ceiling\":2,\"threshold\":1}", OK},
        {"invite", "{\"accepted\":true}", ERR_DENIED},
    };
    struct asker anna;
    (void)state;
    struct world *world = world_with(&anna, "groups,pin");
    rows_ask(&anna, limited, COUNT(limited));
    assert_null(strstr(asker_said(), "nightfall"));
    asker_close(&anna);
    world_must(world, A, "user change anna --groups '*' --tlp-max green");
    asker_of_user(&anna, world, A, "anna");
    rows_ask(&anna, green, COUNT(green));
    asker_close(&anna);
    world_close(world);
}

/* A token's rights change at all nodes, whichever one issued it. What a stolen node added to them is taken back. */
static void test_changed_token(void **state) {
    (void)state;
    char id[2 * NODE_ID_BYTES + 1];
    struct world *world = world_open(2, 7);
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, MINUTE);
    world_must(world, A, "token add soc --tlp-max amber");
    world_run(world, 10 * SECOND);
    world_must(world, second, "token change soc --tlp-max green");
    world_run(world, 10 * SECOND);
    assert_non_null(strstr(world_must(world, A, "token list"), "TLP:GREEN"));
    world_must(world, second, "token change soc --tlp-max amber+strict --write --publish-to b");
    world_run(world, 10 * SECOND);
    assert_non_null(strstr(world_must(world, A, "token list"), "TLP:AMBER+STRICT\tread write"));
    hex_encode(id, bytes_of(world->nodes[second].engine->node_id, NODE_ID_BYTES));
    world_stop(world, second);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", id, world_dir(world, A));
    world_run(world, 10 * SECOND);
    assert_non_null(strstr(world_must(world, A, "token list"), "TLP:GREEN\tread\t"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_users),
                                       world_test(test_accounts_with_more_rights),
                                       world_test(test_rights_that_wait),
                                       world_test(test_agreement_waits_for_signers),
                                       world_test(test_tokens),
                                       world_test(test_tokens_widen_nothing),
                                       world_test(test_a_reader_does_not_act),
                                       world_test(test_groups),
                                       cmocka_unit_test(test_changed_token)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
