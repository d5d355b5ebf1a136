/* Console users act: each request needs the right that its row names, rights are the same at all nodes of an agency, and the second
   person is really another one. */
#include "node/base/dir.h"
#include "node/web/request_json.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/requests.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))

static void policy_set(struct world *world, size_t node, const char *settings) {
    char text[400];
    snprintf(text, sizeof text, "version: 1\n%s", settings);
    assert_int_equal(dir_write(world_dir(world, node), "policy.yaml", bytes_of_text(text), 0600), OK);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, 5 * SECOND);
}

static void user_enter(struct asker *out, struct world *world, size_t node, const char *name, const char *options) {
    world_must(world, node, "user add %s --role operator %s", name, options);
    asker_of_user(out, world, node, name);
}

static struct user *user_at(struct world *world, size_t node, const char *name) {
    struct user *user = users_of_name(accounts_users(world->nodes[node].engine), bytes_of_text(name));
    assert_non_null(user);
    return user;
}

/* --- the table --- */

/* The requests that each right opens. */
static const struct {
    enum user_right right;
    const char *names;
} opened[] = {
    {RIGHT_RECORDS, ",case list,case show,case records,hit show,hit found,hit offers,known cases,"
                    "case record,case timeline,case having,"},
    {RIGHT_SHARE,
     ",publish,lint,publish items,publish commit,recall,publication recall,correct,sighting,reach planned,"
     "whole outgoing,comment plan,comment add,comment accept,comment close,topic start,topic reply,publication whole,group terms,"
     "publication torn,publication rehearsal,publication event,publication draft,publication gone,publication settle,"
     "notify begin,notify send,notify end,notify mark,notify tell,objection accept,objection decline,"},
    {RIGHT_REQUESTS, ",hit ask,request send,request asker,request tell,request show,request extend,alert seen,"},
    {RIGHT_DECIDE, ",permission grant,permission deny,permission withdraw,held release,held refuse,held undo,matter acknowledge,"
                   "fetch retry,whole grant,whole deny,whole withdraw,"},
    {RIGHT_EVIDENCE, ",evidence export,whole export,ledger sign,ledger part,"},
    {RIGHT_GROUPS, ",group create,group add,group remove,group join,group leave,group close,group confirm,"
                   "hit alarm,hit alarm end,"},
    {RIGHT_ROUTES, ",notify accept,notify unroute,"},
    {RIGHT_TABLES, ",notify put,notify compare,notify load,constituent put,constituent compare,constituent load,"},
    {RIGHT_ADVISE, ",constituent link,constituent audience,constituent alert,constituent alerts,"},
    {RIGHT_PIN, ",invite,invite show,invite accept,invite end,introduced,trust accept,"},
    {RIGHT_ACCOUNTS, ",user add,user link,user reset,user change,user lock,user remove,user end,user list,token add,"
                     "token remove,token list,token reach,"},
    {RIGHT_CONFIRM, ",matter act,matter confirm,matter refuse,"},
    {RIGHT_CASES, ",case open,case close,case add,case assign,case tie,hit list,case course,case incident,case step,"
                  "case notice,case incidents,case quarter,case choices,"},
    {RIGHT_AMEND, ",case amend,case remove,"},
    {RIGHT_GROUNDS, ",case erase,"},
    {RIGHT_CASE_EXPORT, ",case export,"},
    {RIGHT_CONSTITUENTS, ",constituent list,constituent add,constituent edit,constituent remove,constituent unlink,"
                         "constituent disowned,constituent confirm,constituent reject,"},
    {RIGHT_ASK, ",hit community,hit answers,hit questions,"},
    {RIGHT_TAGS, ",tag show,tag list,tag add,tag remove,"},
    {RIGHT_HOLD, ",evidence hold,evidence hold standing,whole hold,"},
    {RIGHT_PASS_ON, ",permission ask,share,whole ask,whole share,"},
    {RIGHT_PRIVACY, ",privacy find,privacy preview,privacy erase,"},
    {RIGHT_SUSPEND, ",trust suspend,"},
    {RIGHT_POLICY, ",policy text,agreement list,agreement show,"},
    {RIGHT_SIGN, ",agreement propose,agreement sign,agreement terminate,"},
    {RIGHT_JOIN, ",join,join show,join accept,join end,"},
};

static unsigned right_listed(const struct request *request) {
    char text[80];
    snprintf(text, sizeof text, ",%s,", request->name);
    for (size_t i = 0; i < COUNT(opened); i++)
        if (strstr(opened[i].names, text)) return opened[i].right;
    return 0;
}

/* Sends the request's verb with a body that fits no table, so that nothing is carried out. */
static enum err knock(struct asker *asker, const struct request *request) {
    struct buf body = {0}, said = {0};
    pack_write_array(&body, 15);
    if (request->verb && request->verb[0] >= '0' && request->verb[0] <= '9')
        pack_write_uint(&body, strtoull(request->verb, NULL, 10));
    else
        pack_write_str(&body, bytes_of_text(request->verb ? request->verb : ""));
    for (int i = 1; i < 15; i++) pack_write_bool(&body, true);
    assert_false(asker_ask(asker, request->type, bytes_of_buf(&body), &said));
    buf_free(&body);
    buf_free(&said);
    return asker->err;
}

/* No request lets a console user change anything but the own account without a right, and the web process has none. */
static void test_every_change_needs_a_right(void **state) {
    (void)state;
    for (const struct request *request = requests_all(); request->type != 0; request++) {
        const bool of_users = (request->roles & BY_USERS) != 0, own = (request->flags & REQUEST_OWN_ACCOUNT) != 0;
        if (request_right(request) != right_listed(request)) fail_msg("'%s' is not listed under its right", request->name);
        if (of_users && (request->flags & REQUEST_CHANGES) && !own && !request_acts(request))
            fail_msg("'%s' changes something, and needs no right or no second factor", request->name);
        if (request_right(request) != 0 && (!of_users || (request->roles & BY_WEB)))
            fail_msg("'%s' needs a right, so it is for users, and not for the web process alone", request->name);
    }
}

/* For each right, and for none: a user who has only this one gets past the check for its requests, and for no other right's. */
static void test_each_right_opens_its_requests(void **state) {
    (void)state;
    struct world *world = world_open(1, 1);
    for (size_t i = 0; i <= COUNT(opened); i++) {
        const unsigned right = i < COUNT(opened) ? opened[i].right : 0;
        const char *name = right ? user_right_name(right) : "none";
        char options[40];
        struct asker user;
        snprintf(options, sizeof options, "--may %s", name);
        user_enter(&user, world, A, name, options);
        for (const struct request *request = requests_all(); request->type != 0; request++) {
            const bool reads_incidents =
                right == RIGHT_CASES && right_listed(request) == RIGHT_RECORDS && strncmp(request->name, "case ", 5) == 0;
            const bool may = (request->roles & BY_OPERATOR) != 0 && ((right_listed(request) & ~right) == 0 || reads_incidents);
            if ((knock(&user, request) == ERR_DENIED) == may) fail_msg("'%s' with the right %s", request->name, name);
        }
        asker_close(&user);
    }
    world_close(world);
}

/* Every action needs a second factor in its session, and the gravest ones need a fresh one. Reading needs none. */
static void test_second_factor(void **state) {
    (void)state;
    struct world *world = world_open(1, 5);
    struct asker user;
    user_enter(
        &user, world, A, "anna",
        "--may act,records,evidence,groups,pin,accounts,confirm,cases,hold,pass-on,privacy,join,amend,suspend,policy,case-export,"
        "sign,ask,tags,constituents,routes,grounds,tables,advise");
    world_sleep(world, 10 * MINUTE);
    for (unsigned needing = RIGHTS_FRESH, round = 0; round < 2; needing = RIGHTS_ALL, round++) {
        for (const struct request *request = requests_all(); request->type != 0; request++) {
            const bool stopped = request_acts(request) && (request_right(request) & needing) != 0;
            if ((knock(&user, request) == ERR_PASSPHRASE) != stopped) fail_msg("'%s' in round %u", request->name, round);
        }
        accounts_session_numbered(world->nodes[A].engine, user.principal.session)->factor_ms = 0;
    }
    asker_close(&user);
    world_close(world);
}

/* A job gives a role, a label and rights at once. A role alone still gives no right. */
static void test_jobs(void **) {
    struct world *world = world_open(1, 21);
    world_must(world, A, "user add anna --job analysis");
    assert_true(user_at(world, A, "anna")->role == USER_ANALYST && user_at(world, A, "anna")->label_max == TLP_AMBER);
    assert_int_equal(user_at(world, A, "anna")->rights, RIGHTS_ACT | RIGHT_PASS_ON | RIGHT_TAGS | RIGHT_ASK);
    world_must(world, A, "user change anna --job privacy");
    assert_true(user_at(world, A, "anna")->role == USER_OFFICER && user_at(world, A, "anna")->label_max == TLP_AMBER);
    assert_int_equal(user_at(world, A, "anna")->rights, RIGHT_RECORDS | RIGHT_PRIVACY);
    world_must(world, A, "user add alone --job node,casework,warning,privacy,supervision");
    assert_true(user_at(world, A, "alone")->role == USER_OPERATOR && user_at(world, A, "alone")->label_max == TLP_AMBER_STRICT);
    assert_int_equal(user_at(world, A, "alone")->rights, RIGHTS_ALL);
    world_must(world, A, "user change alone --job analysis");
    assert_int_equal(user_at(world, A, "alone")->label_max, TLP_AMBER);
    world_must(world, A, "user change alone --job analysis --tlp-max amber+strict");
    assert_int_equal(user_at(world, A, "alone")->label_max, TLP_AMBER_STRICT);
    assert_int_not_equal(world_ask(world, A, "user change nobody --job analysis"), 0);
    assert_int_equal(world_ask(world, A, "user add ben --job cooking"), 2);
    assert_int_equal(world_ask(world, A, "user add ben --job reading --may act"), 2);
    /* In the ledger, nobody would tell these two apart. */
    world_must(world, A, "token add fw");
    world_refused(world, A, "there is a token fw", "token add FW");
    world_close(world);
}

/* Nobody here may confirm, so Otto takes his own act back. A colleague cannot. */
static void test_waiting_act_is_withdrawn(void **) {
    struct world *world = world_open(1, 22);
    struct asker otto, ben;
    char id[32];
    user_enter(&otto, world, A, "otto", "--tlp-max amber+strict --may accounts");
    user_enter(&ben, world, A, "ben", "--tlp-max amber+strict");
    assert_int_equal(asker_do(&otto, "user change", "{\"name\":\"ben\",\"rights\":\"records\"}"), ERR_UNCONFIRMED);
    snprintf(id, sizeof id, "%.30s", strstr(world_must(world, A, "matter list --json"), "signature-act-"));
    assert_int_equal(asker_do(&ben, "matter withdraw", "{\"name\":\"%s\"}", id), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&otto, "matter withdraw", "{\"name\":\"%s\"}", id), OK);
    assert_null(strstr(world_must(world, A, "matter list --json"), id));
    assert_int_equal(user_at(world, A, "ben")->rights, 0);
    asker_close(&otto);
    asker_close(&ben);
    world_close(world);
}

/* --- where rights are kept --- */

static void test_rights_are_kept_and_shared(void **state) {
    (void)state;
    struct world *world = world_open(1, 2);
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    struct buf file = {0};
    world_start(world, second);
    world_run(world, 10 * SECOND);
    world_must(world, A, "user add anna --role analyst");
    assert_int_equal(user_at(world, A, "anna")->rights, 0);
    world_must(world, A, "user change anna --may suspend,policy,case-export");
    assert_int_equal(user_at(world, A, "anna")->rights, RIGHT_SUSPEND | RIGHT_POLICY | RIGHT_CASE_EXPORT);
    world_must(world, A, "user change anna --may act,confirm");
    world_must(world, A, "user change anna --role officer");
    assert_int_equal(world_ask(world, A, "user change anna --may act,everything"), 2);
    world_run(world, 10 * SECOND);
    world_crash(world, second);
    world_start(world, second);
    assert_int_equal(user_at(world, second, "anna")->rights, RIGHTS_ACT | RIGHT_CONFIRM);
    assert_non_null(strstr(world_must(world, second, "user list --json"), "\"share,requests,decide,confirm\""));
    assert_non_null(strstr(world_must(world, second, "grant list --json"), "may share,requests,decide,confirm"));

    /* The line that a node of release 0.2.0 gets has that release's nine fields. */
    assert_int_equal(dir_read(&file, world_dir(world, A), DIR_USERS, USERS_FILE_BYTES_MAX), OK);
    size_t fields = 1;
    for (size_t i = 0; i < file.size; i++) fields += file.data[i] == '\t';
    assert_int_equal(fields, 9);

    /* Such a node removes a user and leaves the line of rights. A later user of that name gets nothing from it. */
    buf_clear(&file);
    assert_int_equal(dir_read(&file, world_dir(world, A), USER_RIGHTS_FILE, USERS_FILE_BYTES_MAX), OK);
    world_must(world, A, "user remove anna");
    world_must(world, A, "user add anna --role analyst");
    world_stop(world, A);
    assert_int_equal(dir_write(world_dir(world, A), USER_RIGHTS_FILE, bytes_of_buf(&file), 0600), OK);
    world_start(world, A);
    assert_int_equal(user_at(world, A, "anna")->rights, 0);
    buf_free(&file);
    world_close(world);
}

/* Rights that a stolen node gave are taken back; those from before stay. */
static void test_rights_from_a_stolen_node(void **state) {
    (void)state;
    struct world *world = world_open(1, 3);
    const size_t stolen = world_join(world, "--from %s", world_dir(world, A));
    char node[2 * NODE_ID_BYTES + 1];
    world_start(world, stolen);
    world_run(world, 10 * SECOND);
    hex_encode(node, bytes_of(world->nodes[stolen].engine->node_id, NODE_ID_BYTES));
    world_must(world, A, "user add anna --role analyst --may share");
    world_must(world, A, "user add ben --role analyst");
    world_run(world, 10 * SECOND);
    world_must(world, stolen, "user change anna --may share,accounts");
    world_must(world, stolen, "user change ben --may confirm");
    world_run(world, 10 * SECOND);
    assert_int_equal(user_at(world, A, "ben")->rights, RIGHT_CONFIRM);
    world_stop(world, stolen);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", node, world_dir(world, A));
    world_run(world, 10 * SECOND);
    assert_int_equal(user_at(world, A, "anna")->rights, RIGHT_SHARE);
    assert_int_equal(user_at(world, A, "ben")->rights, 0);
    world_close(world);
}

/* --- the second person --- */

static const char *waiting_act(struct world *world) {
    static char id[64];
    const char *at = strstr(world_must(world, A, "matter list"), "comity matter confirm ");
    assert_true(at && sscanf(at, "comity matter confirm %63s", id) == 1);
    return id;
}

static void test_second_person(void **state) {
    (void)state;
    struct world *world = world_open(1, 4);
    struct asker made, reset, low, other;
    policy_set(world, A, "two_persons: [close, erase]\n");
    world_user(world, 1002);
    user_enter(&other, world, A, "other", "--may confirm --max-label amber+strict");
    user_enter(&low, world, A, "low", "--may confirm --max-label amber");
    user_enter(&reset, world, A, "reset", "--may confirm --max-label amber+strict");
    world_user(world, 1001);
    user_enter(&made, world, A, "made", "--may confirm --max-label amber+strict");
    world_must(world, A, "user link reset");
    world_must(world, A, "group create nightfall");
    world_refused(world, A, "two_persons", "group close nightfall");
    const char *id = waiting_act(world);
    assert_int_equal(asker_do(&made, "matter confirm", "{\"name\":\"%s\"}", id), ERR_DENIED);
    assert_int_equal(asker_do(&reset, "matter confirm", "{\"name\":\"%s\"}", id), ERR_DENIED);
    assert_int_equal(asker_do(&low, "matter act", "{\"name\":\"%s\"}", id), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&low, "matter confirm", "{\"name\":\"%s\"}", id), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&other, "matter confirm", "{\"name\":\"%s\"}", id), OK);
    assert_null(strstr(world_must(world, A, "matter list"), "nightfall"));
    const char *row = strstr(world_must(world, A, "ledger show --kind act"), "group close nightfall, asked for by login 1001");
    assert_true(row && strstr(row, "user other"));

    /* The value of an erasure may occur under any label, so no console user sees it. */
    world_refused(world, A, "two_persons", "ledger erase evil.example --reason 'her wish'");
    assert_int_equal(asker_do(&other, "matter act", "{\"name\":\"%s\"}", waiting_act(world)), ERR_NOT_FOUND);
    asker_close(&made);
    asker_close(&reset);
    asker_close(&low);
    asker_close(&other);
    world_close(world);
}

/* Two accounts that one person set up are one person, and a user asks only for what the user's own groups allow. */
static void test_one_person_with_two_accounts(void **state) {
    (void)state;
    struct world *world = world_open(1, 6);
    struct asker first, second, other;
    policy_set(world, A, "two_persons: [close]\n");
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group create daylight");
    world_user(world, 1002);
    user_enter(&other, world, A, "other", "--may confirm --max-label amber+strict");
    world_user(world, 1001);
    user_enter(&first, world, A, "first", "--may groups --groups daylight");
    user_enter(&second, world, A, "second", "--may confirm --max-label amber+strict");
    assert_int_equal(asker_do(&first, "group close", "{\"name\":\"nightfall\"}"), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&first, "group close", "{\"name\":\"daylight\"}"), ERR_UNCONFIRMED);
    const char *id = waiting_act(world);
    assert_int_equal(asker_do(&second, "matter confirm", "{\"name\":\"%s\"}", id), ERR_DENIED);
    assert_int_equal(asker_do(&other, "matter confirm", "{\"name\":\"%s\"}", id), OK);
    asker_close(&first);
    asker_close(&second);
    asker_close(&other);
    world_close(world);
}

/* A case's name may be a person's. Without the right `records`, neither a waiting erasure nor the ledger tells it. */
static void test_names_of_cases(void **state) {
    (void)state;
    struct world *world = world_open(1, 7);
    struct asker users[2];
    policy_set(world, A, "two_persons: [erase]\nexits: {console: {own_records: yes}}\n");
    world_user(world, 1002);
    user_enter(&users[0], world, A, "without", "--may confirm,evidence --max-label amber+strict");
    user_enter(&users[1], world, A, "with", "--may confirm,evidence,records --max-label amber+strict");
    world_user(world, 1001);
    world_must(world, A, "case open Beispiel");
    world_refused(world, A, "two_persons", "case erase Beispiel --reason acquitted");
    for (int right = 0; right <= 1; right++) {
        struct asker *user = &users[right];
        assert_int_equal(asker_do(user, "matter list", "{\"limit\":100}"), OK);
        assert_null(strstr(asker_said(), "Beispiel"));
        assert_int_equal(asker_do(user, "matter confirm", "{\"name\":\"%s\"}", waiting_act(world)), ERR_NOT_FOUND);
        assert_int_equal(asker_do(user, "ledger newest", "{}"), OK);
        assert_int_equal(strstr(asker_said(), "Beispiel") != NULL, right);
        assert_int_equal(asker_do(user, "ledger sign", "{}"), OK);
        assert_int_equal(asker_do(user, "ledger part", "{\"end\":%lu}", strtoul(asker_said() + 1, NULL, 10)), OK);
        assert_int_equal(strstr(asker_said(), "Beispiel") != NULL, right);
        asker_close(user);
    }
    world_close(world);
}

/* Whoever set up an account also controls the accounts that it sets up, and an overflow of the list counts against everybody. */
static void test_setting_up_is_inherited(void **state) {
    (void)state;
    struct user anna = {0}, ben = {0};
    user_set_up_note(&anna, "login 1001", NULL);
    user_set_up_note(&ben, "user anna", &anna);
    assert_true(user_set_up_by(&ben, bytes_of_text("login 1001")) && user_set_up_by(&ben, bytes_of_text("user anna")));
    assert_false(user_set_up_by(&ben, bytes_of_text("login 100")) || user_set_up_by(&anna, bytes_of_text("user ben")));
    for (unsigned i = 0; i < 60; i++) {
        char person[32];
        snprintf(person, sizeof person, "login %u", 2000 + i);
        user_set_up_note(&anna, person, NULL);
    }
    assert_true(user_set_up_by(&anna, bytes_of_text("user ben")));
}

/* --- requests from JSON --- */

static void test_requests_from_json(void **state) {
    static const struct {
        const char *name, *json;
        enum err err;
        const char *body; /* in hexadecimal */
    } cases[] = {
        {"status", "", OK, "90"},
        {"group add", "{\"verb\":\"remove\",\"name\":\"g\",\"agencies\":[\"b\"]}", OK, "93a3616464a167a162"},
        {"request list", "{}", OK, "9102"},
        {"search", "{\"values\":[{\"kind\":1,\"value\":{\"hex\":\"aa\"}}]}", OK, "919201c401aa"},
        {"no such", "{}", ERR_NOT_FOUND, NULL},
        {"publish items", "{}", ERR_NOT_FOUND, NULL},
        {"group add", "[]", ERR_FORMAT, NULL},
        {"group add", "{\"nam\":\"g\"}", ERR_FORMAT, NULL},
        {"group add", "{\"agencies\":\"b\"}", ERR_FORMAT, NULL},
        {"group create", "{\"threshold\":256}", ERR_FORMAT, NULL},
        {"today", "{\"number\":-1}", ERR_FORMAT, NULL},
    };
    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        struct request_json made;
        char digits[128];
        assert_int_equal(request_json_read(&made, bytes_of_text(cases[i].name), bytes_of_text(cases[i].json)), cases[i].err);
        hex_encode(digits, bytes_of_buf(&made.body));
        if (cases[i].body) assert_string_equal(digits, cases[i].body);
        assert_int_equal(made.problem[0] != 0, cases[i].err != OK);
        buf_free(&made.body);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_every_change_needs_a_right),
        world_test(test_each_right_opens_its_requests),
        world_test(test_second_factor),
        world_test(test_rights_are_kept_and_shared),
        world_test(test_rights_from_a_stolen_node),
        world_test(test_jobs),
        world_test(test_waiting_act_is_withdrawn),
        world_test(test_second_person),
        world_test(test_one_person_with_two_accounts),
        world_test(test_names_of_cases),
        cmocka_unit_test(test_setting_up_is_inherited),
        cmocka_unit_test(test_requests_from_json),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
