/* A tool gets discussions, tasks, alerts, requests, personal data, protected persons and hidden groups only by name. */
#include "node/base/dir.h"
#include "node/control/fetch_wire.h"
#include "node/control/requests_node.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/access/clients.h"
#include "node/hook/settings/hook_file.h"
#include "node/hook/settings/hook_settings.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))
#define CLIENT_KEY   "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"
#define EVERYTHING   "discussions,tasks,alerts,requests,personal-data,protected-persons,hidden-groups"

/* What b has sent to a, and the kinds that a tool needs for each. */
static const struct {
    const char *word;
    unsigned needs;
} words[] = {
    {"plain.example", 0},
    {"commentword", GETS_DISCUSSIONS},
    {"topicword", GETS_DISCUSSIONS},
    {"minutes.txt", GETS_DISCUSSIONS},
    {"YXR0YWNoZWR3b3Jk", GETS_DISCUSSIONS}, /* that file's content */
    {"taskword", GETS_TASKS},
    {"alertword", GETS_ALERTS},
    {"waveword", GETS_ALERTS},
    {"Prosename", GETS_ALERTS | GETS_PERSONAL},
    {"scriptword", GETS_ALERTS | GETS_PERSONAL},
    {"hostword", GETS_ALERTS},
    {"dangerword", GETS_ALERTS | GETS_PERSONAL},
    {"reply.txt", GETS_REQUESTS},
    {"ZW5jbG9zZWR3b3Jk", GETS_REQUESTS},
    {"Suspectname", GETS_PERSONAL},
    {"subscriber.example", GETS_PERSONAL},
    {"Witnessname", GETS_PERSONAL | GETS_PROTECTED},
    {"covert.example", GETS_HIDDEN},
};

static struct world *all_sent(uint64_t seed) {
    struct world *world = world_open(2, seed);
    world_must(world, B, "group create ring");
    world_must(world, B, "group add ring a");
    world_must(world, B, "group create dark --hidden");
    world_must(world, B, "group add dark a");
    world_publish(world, A, "ours.example", "green", "b");
    world_must(world, A, "request send --to b --kind context --text 'What do you know?' --tlp green");
    world_run(world, MINUTE);
    world_publish(world, B, "plain.example", "green", "a");
    world_publish(world, B, "covert.example", "green", "group:dark");
    world_must(world, B, "publish --value subscriber.example --tlp green --to a --personal " GROUNDS);
    world_must(world, B, "comment add %s --text commentword", world_id(world, B, "ours.example"));
    world_must(world, B, "topic start ring --title Plans --text topicword --tlp green --attach %s",
               world_file(world, "minutes.txt", "attachedword"));
    world_must(world, B, "group task ring --text taskword --for a");
    world_must(world, B, "alert send --to a --kind modus-operandi --text alertword --tlp green");
    world_must(world, B, "alert send --to a --kind warning --no-person --text 'waveword: Patch Microsoft Exchange' --tlp green");
    world_must(world, B, "alert send --to a --kind warning --no-person --text hostword --about wave.example --tlp green");
    world_must(world, B,
               "alert send --to a --kind warning --text 'It is run by Eva van Prosename.' --about run.example --tlp green");
    world_must(world, B, "alert send --to a --kind warning --text 'scriptword: \u0639\u0644\u064a' --tlp green");
    world_must(world, B, "alert send --to a --kind warning --text dangerword --about 'Udo Armed' --tlp green");
    world_must(world, B, "request list --json");
    world_must(world, B, "request answer %s %s --file --text answerword", police_string(world, "id"),
               world_file(world, "reply.txt", "enclosedword"));
    world_must(world, B, "publish %s --tlp amber --to a --personal " GROUNDS,
               police_person(world, PERSON_ID(1), "Ida Suspectname", "1971-02-03", ""));
    world_must(world, B, "publish %s --tlp amber --to a --personal " GROUNDS,
               police_person(world, PERSON_ID(2), "Ole Witnessname", "1988-04-05", ",\"x_comity_roles\":[\"witness\"]"));
    world_must(world, B, "request send --to a --kind context --about requestword.example --text Well --urgency urgent --tlp green");
    world_run(world, MINUTE);
    return world;
}

/* --- readers --- */

struct reading {
    struct buf text; /* of all objects, and the ids of withdrawals */
    struct fetch_end end;
};

static enum err record_take(void *text, const struct page_record *record) {
    static struct item item;
    assert_int_equal(item_decode(&item, record->encoded), OK);
    buf_put(text, page_record_gone(record) ? item.id : item.text);
    return OK;
}

static bool has(const struct reading *reading, const char *word) { return strstr((const char *)reading->text.data, word) != NULL; }

/* Reads the feed on from where the last call stopped. True: the reader was reset. */
static bool feed_read(struct reading *reading, struct asker *asker, enum policy_exit exit) {
    bool reset = false;
    buf_clear(&reading->text);
    do {
        const struct fetch_question ask = {.exit = exit, .labels = FETCH_LABELS_ALL, .at = reading->end.at, .scope.any = true};
        struct link_records records = {record_take, &reading->text};
        asker_exchange(
            asker, QUESTION_OF(TAKE, fetch_question, &ask, .part = link_page, .context = &records, TOLD(fetch_end, &reading->end)));
        reset |= reading->end.reset;
    } while (reading->end.more);
    buf_put_u8(&reading->text, 0);
    asker_close(asker);
    return reset;
}

static void taxii_read(struct reading *reading, struct asker *asker) {
    const struct ask_page ask = {
        .labels = 1u << TLP_GREEN | 1u << TLP_AMBER, .limit = 100, .exit = POLICY_TAXII, .scope.any = true};
    struct link_records records = {record_take, &reading->text};
    asker_exchange(asker, QUESTION_OF(PAGE, ask_page, &ask, .part = link_page, .context = &records));
    buf_put_u8(&reading->text, 0);
    asker_close(asker);
}

static void has_just(struct reading *reading, const char *who, unsigned gets) {
    for (size_t i = 0; i < COUNT(words); i++)
        if (has(reading, words[i].word) != ((words[i].needs & ~gets) == 0))
            fail_msg("%s with the kinds %u: %s is %s", who, gets, words[i].word, has(reading, words[i].word) ? "shown" : "missing");
    buf_free(&reading->text);
    *reading = (struct reading){0};
}

/* Connects as the live or the hook process does for one of its own. */
static void asker_of_process(struct asker *out, struct world *world, enum role process, struct bytes proof) {
    struct engine *engine = world->nodes[A].engine;
    asker_of_principal(out, world, A, &(struct principal){.name = "next"});
    for (struct client *client = engine->clients; client < engine->clients + CONTROL_CLIENTS_MAX; client++) {
        if (!client->used || strcmp(client->principal.name, "next") != 0) continue;
        client->process = process;
        principal_ask(engine, client, &(struct frame){.body = proof});
    }
}

static void asker_of_client(struct asker *out, struct world *world) {
    uint8_t key[CURVE_KEY_BYTES];
    struct buf told = {0};
    principals_clients(world->nodes[A].engine, &told);
    buf_free(&told);
    assert_true(curve_key_parse(key, bytes_of_text(CLIENT_KEY)));
    asker_of_process(out, world, ROLE_LIVE, bytes_of(key, sizeof key));
}

static void asker_of_hook(struct asker *out, struct world *world, const char *gets) {
    struct buf yaml = {0}, written = {0};
    buf_put_format(
        &yaml, "version: 1\nhooks:\n  pager: {command: [/bin/true], max-label: 'TLP:AMBER', matters: yes, news: yes, gets: [%s]}\n",
        gets);
    assert_int_equal(dir_write(world_dir(world, A), DIR_HOOKS, bytes_of_buf(&yaml), 0600), OK);
    assert_int_equal(hook_settings_write(&written, &(struct hook_settings){.dir = "/node", .file = bytes_of_buf(&yaml)}), OK);
    principals_hooks(world->nodes[A].engine, bytes_of_buf(&written));
    buf_free(&yaml);
    buf_free(&written);
    asker_of_process(out, world, ROLE_HOOK, bytes_of_text("pager"));
}

static bool answer_has(struct asker *asker, const char *request, const char *json, const char *word) {
    assert_int_equal(asker_do(asker, request, "%s", json), OK);
    asker_close(asker);
    return strstr(asker_said(), word) != NULL;
}

static bool blocks(struct world *world, const char *token, const char *value) {
    static struct blocker blocker;
    struct asker asker;
    memset(&blocker, 0, sizeof blocker);
    asker_of_token(&asker, world, A, token);
    blocker_follow(&blocker, &asker);
    asker_close(&asker);
    return blocker_has(&blocker, value);
}

/* --- stories --- */

/* Each kind opens its own objects and no others, for a token by both routes, for a live client and for a hook. */
static void test_each_kind_is_given_by_name(void **state) {
    static const char *const given[] = {
        "none",          "discussions", "tasks", "alerts", "requests", "personal-data", "personal-data,protected-persons",
        "hidden-groups", EVERYTHING};
    (void)state;
    struct world *world = all_sent(1221);
    struct reading reading = {0};
    struct asker asker;
    unsigned gets;
    world_must(world, A, "token add siem");
    world_must(world, A, "client add sink %s", CLIENT_KEY);
    for (size_t i = 0; i < COUNT(given); i++) {
        assert_true(gets_parse(&gets, bytes_of_text(given[i])));
        world_must(world, A, "token change siem --gets %s", given[i]);
        world_must(world, A, "client change sink --gets %s", given[i]);
        asker_of_token(&asker, world, A, "siem");
        taxii_read(&reading, &asker);
        has_just(&reading, "TAXII", gets);
        asker_of_token(&asker, world, A, "siem");
        feed_read(&reading, &asker, POLICY_LIVE);
        has_just(&reading, "the feed", gets);
        asker_of_client(&asker, world);
        feed_read(&reading, &asker, POLICY_LIVE);
        has_just(&reading, "the live client", gets);
        asker_of_hook(&asker, world, gets != 0 ? given[i] : "");
        feed_read(&reading, &asker, POLICY_HOOK);
        has_just(&reading, "the hook", gets);
        assert_true(blocks(world, "siem", "plain.example"));
        assert_int_equal(blocks(world, "siem", "covert.example"), (gets & GETS_HIDDEN) != 0);
        assert_int_equal(blocks(world, "siem", "subscriber.example"), (gets & GETS_PERSONAL) != 0);
    }
    world_must(world, A, "token add joint --collections all,group:dark");
    asker_of_token(&asker, world, A, "joint");
    taxii_read(&reading, &asker);
    has_just(&reading, "a token that names the group", GETS_HIDDEN);
    world_close(world);
}

/* `query` reads comments, but no request and no person. A pager rings for a request without its subject, and news still comes. */
static void test_requests_in_lists_and_matters(void **state) {
    static const char matters[] = "{\"limit\":100}", requests[] = "{\"number\":2}";
    (void)state;
    struct world *world = all_sent(1222);
    struct asker asker;
    world_must(world, A, "token add lookups --may query");
    world_must(world, A, "token add desk --may query,requests --publish-to b");
    for (int desk = 0; desk <= 1; desk++) {
        asker_of_api(&asker, world, A, desk ? "desk" : "lookups");
        assert_int_equal(answer_has(&asker, "request list", requests, "requestword"), desk);
        asker_of_api(&asker, world, A, desk ? "desk" : "lookups");
        assert_int_equal(answer_has(&asker, "matter list", matters, "requestword"), desk);
        asker_of_api(&asker, world, A, desk ? "desk" : "lookups");
        assert_int_equal(answer_has(&asker, "news list", "{}", "answerword"), desk);
        assert_non_null(strstr(asker_said(), "commentword"));
        asker_of_api(&asker, world, A, desk ? "desk" : "lookups");
        assert_false(answer_has(&asker, "look newest", "{\"limit\":100}", PERSON_ID(1)));
    }
    for (int given = 0; given <= 1; given++) {
        if (given) world_must(world, A, "token change lookups --gets hidden-groups");
        asker_of_api(&asker, world, A, "lookups");
        assert_int_equal(asker_do(&asker, "group show", "{\"name\":\"dark\"}"), given ? OK : ERR_NOT_FOUND);
        assert_int_equal(asker_do(&asker, "topic list", "{\"group\":\"dark\"}"), given ? ERR_DENIED : ERR_NOT_FOUND);
        assert_int_equal(answer_has(&asker, "group list", "{}", "dark"), given);
        assert_non_null(strstr(asker_said(), "ring"));
    }
    world_must(world, A, "token change lookups --gets personal-data");
    asker_of_api(&asker, world, A, "lookups");
    assert_true(answer_has(&asker, "look newest", "{\"limit\":100}", PERSON_ID(1)));
    asker_of_hook(&asker, world, "");
    assert_false(answer_has(&asker, "matter list", matters, "requestword"));
    assert_non_null(strstr(asker_said(), "a matter of the kind request waits"));
    assert_non_null(strstr(asker_said(), "sent an alert"));
    asker_of_hook(&asker, world, "");
    assert_true(answer_has(&asker, "news list", "{}", "comment"));
    asker_of_hook(&asker, world, "requests");
    assert_true(answer_has(&asker, "matter list", matters, "requestword"));
    world_close(world);
}

/* The right `share` takes back what it has sent, also what it may not read. */
static void test_share_recalls_what_it_cannot_read(void **state) {
    (void)state;
    struct world *world = world_open(2, 1223);
    struct asker asker;
    world_must(world, A, "publish --value subscriber.example --tlp green --to b --json --personal " GROUNDS);
    const char *id = police_string(world, "publication");
    world_must(world, A, "token add soar --may query,share --publish-to b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "subscriber.example"));
    asker_of_api(&asker, world, A, "soar");
    assert_int_equal(asker_do(&asker, "publication recall", "{\"id\":\"%s\",\"reason\":\"a mistake\"}", id), OK);
    assert_false(answer_has(&asker, "look newest", "{\"limit\":100}", "indicator--"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "subscriber.example"));
    world_close(world);
}

/* A tool from before the upgrade keeps its block list and its place, and hears of the end of what it may still hold. */
static void test_earlier_tools(void **state) {
    (void)state;
    struct world *world = all_sent(1224);
    struct reading earlier = {0}, later = {0};
    struct asker asker;
    world_must(world, A, "token add old");
    world_must(world, A, "token add poster --write --publish-to b");
    world_must(world, A, "client add sink %s", CLIENT_KEY);
    asker_of_hook(&asker, world, "");
    asker_close(&asker);
    asker_of_token(&asker, world, A, "old");
    feed_read(&earlier, &asker, POLICY_LIVE);
    assert_false(police_says(world, A, "matter list", "since the upgrade"));
    struct store_batch *batch = store_batch_new(world->nodes[A].engine->store);
    rows_drop(batch, ROW_KEY(ROW_EARLIER_TOOLS));
    store_commit(world->nodes[A].engine->store, batch, 0);
    world_stop(world, A);
    world_start(world, A);
    world_must(world, A, "token add new");
    world_stop(world, A);
    world_start(world, A);
    assert_true(blocks(world, "old", "covert.example") && blocks(world, "old", "subscriber.example"));
    assert_false(blocks(world, "new", "covert.example") || blocks(world, "new", "subscriber.example"));
    asker_of_token(&asker, world, A, "old");
    taxii_read(&later, &asker);
    has_just(&later, "an earlier token", 0);
    asker_of_token(&asker, world, A, "new");
    feed_read(&later, &asker, POLICY_LIVE);
    world_must(world, B, "recall " PERSON_ID(1) " --reason cleared");
    world_run(world, MINUTE);
    asker_of_token(&asker, world, A, "old");
    assert_false(feed_read(&earlier, &asker, POLICY_LIVE));
    asker_of_token(&asker, world, A, "new");
    feed_read(&later, &asker, POLICY_LIVE);
    assert_true(has(&earlier, PERSON_ID(1)) && !has(&later, PERSON_ID(1)));
    asker_of_client(&asker, world);
    asker_close(&asker);
    asker_of_hook(&asker, world, "");
    asker_close(&asker);
    assert_true(police_says(world, A, "matter list", "token old, client sink, hook pager"));
    assert_true(police_says(world, A, "token losses", "comity client change sink --gets " EVERYTHING "\n"));
    world_must(world, A, "token change old --gets tasks");
    asker_of_token(&asker, world, A, "old");
    assert_true(feed_read(&earlier, &asker, POLICY_LIVE) && has(&earlier, "taskword"));
    assert_false(police_says(world, A, "token losses", "token old"));
    world_must(world, A, "matter acknowledge problem-tool-losses");
    assert_false(police_says(world, A, "matter list", "since the upgrade"));
    buf_free(&earlier.text);
    buf_free(&later.text);
    world_close(world);
}

/* A warning from before the upgrade reaches the tools that 0.7.0 gave it to, and so does its end. No later one is guessed at. */
static void test_warnings_from_before_the_upgrade(void **state) {
    (void)state;
    struct world *world = world_open(2, 1226);
    struct reading reading = {0};
    struct asker asker;
    world_must(world, B, "alert send --to a --kind warning --text oldword --about wave.example --tlp green");
    world_must(world, B, "alert list --json");
    const char *id = police_string(world, "id");
    world_must(world, B, "alert send --to a --kind warning --text 'It is run by Eva van Prosename.' --tlp green");
    world_must(world, B, "alert send --to a --kind warning --text dangerword --about 'udo armed' --tlp green");
    world_must(world, A, "token add siem --gets alerts");
    world_run(world, MINUTE);
    struct store_batch *batch = store_batch_new(world->nodes[A].engine->store);
    rows_drop(batch, ROW_KEY(ROW_KEPT_LABELS));
    rows_put_numbers(batch, ROW_KEY(ROW_CONVERTED), (const uint64_t[]){5, 0, 0}, 3);
    store_commit(world->nodes[A].engine->store, batch, 0);
    for (int start = 0; start < 2; start++) {
        world_stop(world, A);
        world_start(world, A);
        world_must(world, B, "alert send --to a --kind warning --text laterword%d --tlp green", start);
        world_run(world, MINUTE);
    }
    assert_true(police_says(world, A, "feed --json", "laterword0"));
    asker_of_token(&asker, world, A, "siem");
    feed_read(&reading, &asker, POLICY_LIVE);
    assert_true(has(&reading, "oldword"));
    assert_false(has(&reading, "Prosename") || has(&reading, "dangerword") || has(&reading, "laterword"));
    world_must(world, B, "recall %s --reason over", id);
    world_run(world, MINUTE);
    asker_of_token(&asker, world, A, "siem");
    assert_false(feed_read(&reading, &asker, POLICY_LIVE));
    assert_true(has(&reading, id));
    buf_free(&reading.text);
    world_close(world);
}

/* A thief at the second node gives a token and a live client personal data. That ends when the node is revoked as stolen. */
static void test_kinds_are_shared_and_taken_back(void **state) {
    (void)state;
    struct world *world = world_open(1, 1225);
    const size_t second = police_sibling(world, A);
    char node[2 * NODE_ID_BYTES + 1];
    hex_encode(node, bytes_of(world->nodes[second].engine->node_id, NODE_ID_BYTES));
    world_must(world, A, "token add fw --for firewall");
    world_must(world, A, "client add sink %s", CLIENT_KEY);
    world_run(world, MINUTE);
    world_must(world, second, "token change fw --gets personal-data");
    world_must(world, second, "client change sink --gets personal-data");
    world_run(world, MINUTE);
    assert_true(police_says(world, A, "token list", "only lists\tgets personal-data"));
    assert_true(police_says(world, A, "client list", "subscriptions *\tgets personal-data"));
    world_stop(world, second);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", node, world_dir(world, A));
    world_run(world, MINUTE);
    assert_true(police_says(world, A, "token list", "only lists\t-\n"));
    assert_true(police_says(world, A, "client list", "subscriptions *\t-\n"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_each_kind_is_given_by_name),        world_test(test_requests_in_lists_and_matters),
        world_test(test_share_recalls_what_it_cannot_read), world_test(test_earlier_tools),
        world_test(test_kinds_are_shared_and_taken_back),   world_test(test_warnings_from_before_the_upgrade),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
