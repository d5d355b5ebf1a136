/* Who has seen this? The audit log answers by value and by object, whichever page showed it, and also after a recall. */
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#define SETTLE (10 * SECOND)
#define VALUE  "second.example"

static void said(const char *part, size_t count) {
    size_t found = 0;
    for (const char *text = asker_said(); (text = strstr(text, part)); text++) found++;
    if (found != count) fail_msg("'%s' is %zu times, not %zu, in %s", part, found, count, asker_said());
}

/* One request of a user, who is added for it unless `options` is null. */
static enum err asks(struct world *world, size_t node, const char *name, const char *options, const char *request,
                     const char *body) {
    struct asker user;
    if (options) world_must(world, node, "user add %s %s", name, options);
    asker_of_user(&user, world, node, name);
    const enum err err = asker_do(&user, request, "%s", body);
    asker_close(&user);
    return err;
}

static void ledger_ask(struct world *world, size_t node, const char *by, const char *text) {
    char body[200];
    world_run(world, SECOND);
    snprintf(body, sizeof body, "{\"%s\":\"%s\"}", by, text);
    assert_int_equal(asks(world, node, "olga", NULL, "ledger newest", body), OK);
}

/* b delivers two values to a, and a third one apart. `id` gets that of the delivery's second object. */
static struct world *delivered(char id[static 100], uint64_t seed) {
    struct world *world = world_open(2, seed);
    for (size_t node = A; node <= B; node++) world_must(world, node, "user add olga --job supervision");
    world_must(world, B, "publish %s --tlp amber --to a", world_file(world, "values.txt", "first.example\n" VALUE "\n"));
    world_run(world, MINUTE);
    world_publish(world, B, "apart.example", "green", "a");
    world_run(world, SETTLE);
    snprintf(id, 100, "%s", world_id(world, B, VALUE));
    return world;
}

static void each_page_counts_also_after_a_recall(void **) {
    char id[100], whole[200];
    struct world *world = delivered(id, 1);
    snprintf(whole, sizeof whole, "{\"id\":\"%s\",\"author\":\"b\",\"limit\":10}", id);
    assert_int_equal(asks(world, A, "opener", "--job reading", "publication show", whole), OK);
    assert_int_equal(asks(world, A, "scroller", "--job reading", "dossier objects", "{}"), OK);
    assert_int_equal(asks(world, A, "paster", "--job reading", "dossier values", "{\"texts\":[\"" VALUE "\"]}"), OK);
    assert_int_equal(asks(world, A, "other", "--job reading", "dossier values", "{\"texts\":[\"apart.example\"]}"), OK);
    assert_int_equal(asks(world, A, "low", "--job supervision --tlp-max green", "dossier objects", "{}"), OK);
    world_user(world, 1005);
    world_must(world, A, "search " VALUE);
    for (int recalled = 0; recalled < 2; recalled++) {
        for (int by_id = 0; by_id < 2; by_id++) {
            ledger_ask(world, A, by_id ? "object" : "value", by_id ? id : VALUE);
            said("kind=in", 1);
            said("by=user opener,fields", 1);
            said("by=user scroller,fields", 1);
            said("by=user paster,fields", 1);
            said("by=login 1005,fields", 1);
            said("user other", 0);
            said("user low", 0);
            if (recalled) said(VALUE, 0);
            ledger_ask(world, B, by_id ? "object" : "value", by_id ? id : VALUE);
            assert_non_null(strstr(asker_said(), "key=to,values=[a,]"));
        }
        if (!recalled) world_must(world, B, "recall " VALUE " --reason mistake");
        world_run(world, MINUTE);
    }
    assert_false(world_holds(world, A, VALUE));
    /* Who could not see the object learns nothing of it now. */
    snprintf(whole, sizeof whole, "{\"object\":\"%s\"}", id);
    assert_int_equal(asks(world, A, "low", NULL, "ledger newest", whole), ERR_NOT_FOUND);
    world_close(world);
}

/* An open page asks for its list again and again, which is one sight. */
static void a_list_is_recorded_once(void **) {
    char id[100];
    struct world *world = delivered(id, 2);
    struct asker anna;
    world_must(world, A, "user add anna --job reading");
    asker_of_user(&anna, world, A, "anna");
    for (int i = 0; i < 3; i++) assert_int_equal(asker_do(&anna, "dossier objects", "{}"), OK);
    asker_close(&anna);
    ledger_ask(world, A, "object", id);
    said("by=user anna,fields", 1);
    world_close(world);
}

/* A reader who pastes a tool's list learns which of its values were recalled, until the value is erased. */
static void recalled_values_are_told_until_erased(void **) {
    static const char list[] = "{\"texts\":[\"first.example\",\"" VALUE "\",\"never.example\"]}";
    char id[100], object[200];
    struct world *world = delivered(id, 3);
    world_must(world, B, "recall " VALUE " --reason mistake");
    world_run(world, MINUTE);
    assert_int_equal(asks(world, A, "anna", "--job reading", "dossier values", list), OK);
    said("recalled_by=b", 1);
    assert_int_equal(asks(world, A, "low", "--job reading --tlp-max green", "dossier values", list), OK);
    said("recalled_by", 0);

    world_ask(world, A, "ledger erase " VALUE " --reason DS-1 --yes");
    world_must(world, B, "ledger erase first.example --reason DS-2 --yes");
    world_run(world, MINUTE);
    assert_false(world_finds(world, A, "first.example"));
    assert_int_equal(asks(world, A, "anna", NULL, "dossier values", list), OK);
    said("recalled_by", 0);
    snprintf(object, sizeof object, "{\"object\":\"%s\"}", id);
    assert_int_equal(asks(world, A, "olga", NULL, "ledger newest", object), ERR_NOT_FOUND);
    world_close(world);
}

static void notified_hosts_are_found(void **) {
    struct world *world = world_open(1, 4);
    char rows[100], id[100];
    world_must(world, A, "user add olga --job supervision");
    world_must(world, A, "constituent add Quay --networks 192.0.2.0/24");
    snprintf(rows, sizeof rows, "seen,ip\n%s,192.0.2.1\n", world_date(world, 0));
    world_must(world, A, "notify %s --to self --type scanner --json", world_file(world, "hosts.csv", rows));
    snprintf(id, sizeof id, "%s", police_string(world, "id"));
    world_run(world, SETTLE);
    assert_int_equal(asks(world, A, "rower", "--job warning", "notify rows", "{}"), OK);
    said("address=192.0.2.1", 1);
    for (int recalled = 0; recalled < 2; recalled++) {
        ledger_ask(world, A, "value", "192.0.2.1");
        said("by=user rower,fields", 1);
        ledger_ask(world, A, "value", "192.0.2.2");
        said("user rower", 0);
        if (!recalled) world_must(world, A, "publication recall %s --reason mistake", id);
        world_run(world, MINUTE);
    }
    world_close(world);
}

/* A case's record has readers, though it was never sent. Who opened the case and may not see the record is none of them. */
static void own_records_have_readers(void **) {
    static const char rights[] = "--role officer --groups * --may records,cases,privacy,case-export --max-label amber";
    struct world *world = world_open(1, 6);
    char id[100], body[200];
    police_policy(world, A, "own: {police: yes}\nexits: {console: {own_records: yes}}\n");
    world_must(world, A, "user add olga %s", rights);
    world_must(world, A, "case open K-1 --tlp green " GROUNDS);
    world_must(world, A, "case add K-1 --value 'Ida Berg 1971-02-03'");
    assert_int_equal(asks(world, A, "early", rights, "case show", "{\"name\":\"K-1\"}"), OK);
    world_must(world, A, "case add K-1 --value 'Ulf Dahl 1970-02-03' --tlp amber");
    world_must(world, A, "case find 'Ulf Dahl' --json");
    snprintf(id, sizeof id, "%s", police_string(world, "id"));
    snprintf(body, sizeof body, "{\"name\":\"K-1\",\"note\":\"%s\"}", id);
    assert_int_equal(asks(world, A, "opener", rights, "case record", body), OK);
    assert_int_equal(asks(world, A, "lister", rights, "case show", "{\"name\":\"K-1\"}"), OK);
    assert_int_equal(asks(world, A, "finder", rights, "privacy find", "{\"name\":\"Ulf Dahl\"}"), OK);
    assert_int_equal(asks(world, A, "low", "--role officer --may records --max-label green", "case show", "{\"name\":\"K-1\"}"),
                     OK);
    world_user(world, 1005);
    world_must(world, A, "case export K-1 %s", world_file(world, "case.zip", ""));
    world_stop(world, A);
    world_start(world, A);
    ledger_ask(world, A, "object", id);
    static const char *const readers[] = {"by=user opener,fields", "by=user lister,fields", "by=user finder,fields",
                                          "by=login 1005,fields", "case=K-1"};
    for (size_t i = 0; i < countof(readers); i++)
        if (!strstr(asker_said(), readers[i])) fail_msg("'%s' is not in %s", readers[i], asker_said());
    said("user early", 0);
    said("user low", 0);
    snprintf(body, sizeof body, "{\"object\":\"%s\"}", id);
    assert_int_equal(asks(world, A, "low", NULL, "ledger newest", body), ERR_NOT_FOUND);
    world_close(world);
}

/* The list of tags has only what the user may see, and no values. */
static void tags_are_listed(void **) {
    char id[100];
    struct world *world = delivered(id, 5);
    world_must(world, A, "tag " VALUE " amber-tag");
    world_must(world, A, "tag apart.example green-tag");
    assert_int_equal(asks(world, A, "low", "--job analysis --tlp-max green", "tag list", "{}"), OK);
    said("tag=green-tag", 1);
    said("amber-tag", 0);
    said(".example", 0);
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(each_page_counts_also_after_a_recall),
                                       world_test(a_list_is_recorded_once),
                                       world_test(recalled_values_are_told_until_erased),
                                       world_test(notified_hosts_are_found),
                                       world_test(own_records_have_readers),
                                       world_test(tags_are_listed)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
