/* The table of seams: every reader of values against every state of an object, also after a restart and at the agency's second
   node. A new reader is one row of `readers`, and a new state one row of `states`. Agency a reads; b and c are its partners,
   and d is a partner of c alone. */
#include "node/control/answer.h"
#include "node/control/fetch_wire.h"
#include "node/control/requests_users.h"
#include "node/control/verdict_told.h"
#include "node/engine/holdings/blocking/verdicts.h"
#include "tests/world/helpers/blockers.h"
#include "node/base/dir.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))

/* --- the states --- */

/* What happens to the value after b has reported it. */
enum deed { NOTHING, AGAIN, RECALL, ERASE, CORRECT, PASS_ON, BY_ADMIN /* of a hidden group, which passes it on by itself */ };

static const struct state {
    const char *value;
    const char *here,
        *limited;      /* the reason for the node's own user, and for readers of TLP:GREEN outside groups; null: the same */
    struct said first; /* b's indicator */
    enum deed deed;
    size_t by;          /* of AGAIN: who publishes `second`. An id of 0 stands for that of the first. */
    struct said second; /* of the same value */
    enum { NO_RECORD, ALSO_RECORD, ONLY_RECORD } record; /* a keeps the value under a case; ONLY_RECORD: and b does not report it */
    bool also_c;                                         /* c reports the value as well, before the deed */
    bool of_d;                                           /* d reports it in place of b */
} states[] = {
    {"live.example", "reported", .deed = NOTHING},
    {"early.example", "not-yet-valid", .first.starts_ms = 20 * DAY},
    {"expired.example", "unreported", .first.expires_ms = MINUTE},
    {"revoked.example", "revoked", .deed = AGAIN, .by = B, .second.more = SAID_REVOKED},
    {"benign.example", "benign", .first.more = SAID_BENIGN},
    {"told.example", "to-ids", .first.more = ",\"x_misp_to_ids\":false"},
    {"recalled.example", "unreported", .deed = RECALL},
    {"erased.example", "unreported", .deed = ERASE},
    {"corrected.example", "unreported", .deed = CORRECT},
    {"flagged.example", "quarantine", .deed = NOTHING},
    {"youtube.com", "never-block", .deed = NOTHING},
    {"watched.example", "pap", .first.how = "--tlp green --to a --pap amber"},
    {"amber.example", "reported", "unreported", .first.how = "--tlp amber --to a"},
    {"red.example", "policy", "unreported", .first.how = "--tlp red --to a"},
    {"grouped.example", "reported", "unreported", .first.how = "--tlp green --to group:nightfall"},
    /* Others bring it, with their authors' proofs. */
    {"handed.example", "reported", .first.how = "--tlp green --to c", .deed = PASS_ON},
    {"hidden.example", "reported", "unreported", .first.how = "--tlp green --to group:lantern", .deed = BY_ADMIN},
    {"hearsay.example", "unreported", .first.how = "--tlp green --to c", .deed = PASS_ON, .of_d = true},
    /* An own record is no report, and changes none. */
    {"suspected.example", "unreported", .record = ONLY_RECORD},
    {"confirmed.example", "reported", .record = ALSO_RECORD},
    /* A partner cancels only its own report. */
    {"retracted.example", "benign", .deed = AGAIN, .by = B, .second = {.id = 1, .more = SAID_BENIGN}},
    {"disputed.example", "reported", .deed = AGAIN, .by = C, .second = {.id = 2, .more = SAID_BENIGN}},
    {"upheld.example", "reported", .deed = AGAIN, .by = B, .second.more = SAID_REVOKED, .also_c = true},
    {"still.example", "reported", .deed = RECALL, .also_c = true},
    /* This agency decides, also for those who may not see its word. */
    {"cleared.example", "own-benign", .deed = AGAIN, .by = A, .second = {.id = 3, .more = SAID_BENIGN}, .also_c = true},
    {"dropped.example", "own-revoked", .deed = AGAIN, .by = A, .second = {.id = 4, .more = SAID_REVOKED}},
    {"quietly.example", "own-benign", .deed = AGAIN, .by = A,
     .second = {.id = 5, .more = SAID_BENIGN, .how = "--tlp amber --to b"}},
};

static void state_report(struct world *world, size_t index) {
    struct said said = states[index].first;
    said.id = 100 + (unsigned)index;
    said.value = states[index].value;
    if (states[index].record != NO_RECORD) {
        world_must(world, A, "case open K-1 --tlp clear");
        world_must(world, A, "case add K-1 --value %s", said.value);
    }
    if (states[index].record != ONLY_RECORD) said_publish(world, states[index].of_d ? D : B, said);
    if (states[index].also_c) said_publish(world, C, (struct said){200 + (unsigned)index, .value = said.value});
}

static void state_deed(struct world *world, size_t index) {
    const struct state *state = &states[index];
    const unsigned id = 100 + (unsigned)index;
    struct said said = state->second;
    said.id = said.id ? said.id : id;
    said.value = state->deed == CORRECT ? "meant.example" : state->value;
    if (state->deed == AGAIN || state->deed == CORRECT) said_publish(world, state->deed == AGAIN ? state->by : B, said);
    if (state->deed == RECALL) world_must(world, B, "recall %s --reason wrong", said_id(id));
    if (state->deed == PASS_ON) world_must(world, C, "share %s --to a", said_id(id));
    if (state->deed == ERASE) world_must(world, A, "ledger erase %s --reason 'court order'", state->value);
}

/* --- the readers --- */

struct scene {
    struct world *world;
    size_t node;
    struct asker token, user, client, hook, file; /* the limited principals; `file` is a hook that keeps a blocking export */
    struct blocker *follower;                     /* has followed the token's list since before the deeds */
};

static enum verdict_reason reason_named(const char *name) {
    int reason = 0;
    while (reason < VERDICT_REASON_END && strcmp(verdict_reason_name((enum verdict_reason)reason), name) != 0) reason++;
    assert_true(reason < VERDICT_REASON_END);
    return (enum verdict_reason)reason;
}

/* The reason in the first line of JSON that has the value. */
static unsigned reason_in(const char *lines, const char *value) {
    char name[32] = "unreported";
    const char *line = strstr(lines, value);
    while (line && line > lines && line[-1] != '\n') line--;
    const char *key = line ? strstr(line, "\"verdict_reason\":\"") : NULL;
    if (key) assert_int_equal(sscanf(key, "\"verdict_reason\":\"%31[^\"]", name), 1);
    return reason_named(name);
}

static const char *output(struct scene *scene, const char *line, const char *value) {
    assert_in_range(world_ask(scene->world, scene->node, "%s %s", line, value), 0, 1);
    return world_said(scene->world);
}

static const char *log_of(struct scene *scene, const char *value) {
    char line[100];
    snprintf(line, sizeof line, "query %s IN A\n", value);
    return world_file(scene->world, "log", line);
}

static unsigned of_value(struct scene *scene, const char *line, const char *value) {
    return reason_in(output(scene, line, value), value);
}

static unsigned of_all(struct scene *scene, const char *line, const char *value) {
    return reason_in(output(scene, line, ""), value);
}

static unsigned of_log(struct scene *scene, const char *line, const char *value) {
    return reason_in(output(scene, line, log_of(scene, value)), value);
}

static unsigned says_yes(struct scene *scene, const char *line, const char *value) {
    return strstr(output(scene, line, value), "may block    yes") != NULL;
}

static unsigned finds(struct scene *scene, const char *line, const char *value) {
    return world_ask(scene->world, scene->node, "%s %s", line, log_of(scene, value)) == 0;
}

static unsigned lists(struct scene *scene, const char *line, const char *value) {
    return strstr(output(scene, line, ""), value) != NULL;
}

static unsigned by_request(struct scene *scene, const char *who, const char *value) {
    struct buf list = {0};
    struct told_verdict told;
    const struct schema_list values = observables_list(&list, &(struct observable){OBSERVABLE_DOMAIN, bytes_of_text(value)}, 1);
    const struct ask_look look = {bytes_of_text("value"), values};
    if (strcmp(who, "token") == 0)
        asker_exchange(&scene->token, QUESTION_OF(VERDICT, ask_values, &(struct ask_values){values}, TOLD(told_verdict, &told)));
    else
        asker_exchange(&scene->user, QUESTION_OF(LOOK, ask_look, &look, TOLD(told_verdict, &told)));
    buf_free(&list);
    return told.verdict.reason;
}

static unsigned by_blocklist(struct scene *scene, const char *how, const char *value) {
    static struct blocker fresh;
    struct blocker *blocker = strcmp(how, "whole") == 0 ? &fresh : scene->follower;
    fresh.told.position = 0;
    blocker_follow(blocker, &scene->token);
    return blocker_has(blocker, value);
}

struct looking {
    const char *value;
    unsigned reason;
    bool asked_to_block; /* as an export would find, from the text and the values that came with it */
    uint64_t now_ms;
};

static enum err record_look(void *context, const struct page_record *record) {
    static struct answer_reader reader;
    struct looking *looking = context;
    if (!reader.walk) assert_int_equal(answer_reader_init(&reader), OK);
    assert_int_equal(answer_of_item(&reader, record->cursor, record->author, record->tlp, 0, record->encoded), OK);
    const struct answer *answer = &reader.answer;
    if (answer->item.observable_count == 0 || !bytes_equal_text(answer->item.observables[0].value, looking->value)) return OK;
    if (looking->reason != VERDICT_UNREPORTED) assert_int_equal(record->verdict.value, looking->reason);
    looking->reason = record->verdict.value;
    looking->asked_to_block |= blockable_names(&answer->blockable, 0) && answer->blockable.from_ms <= looking->now_ms;
    return OK;
}

static unsigned by_taxii(struct scene *scene, const char *line, const char *value) {
    struct looking looking = {.value = value};
    const struct ask_page ask = {
        .labels = FETCH_LABELS_ALL, .versions = CONTROL_VERSION_LAST, .limit = 1000, .exit = POLICY_TAXII, .scope.any = true};
    (void)line;
    asker_exchange(&scene->token,
                   QUESTION_OF(PAGE, ask_page, &ask, .part = link_page, .context = &(struct link_records){record_look, &looking}));
    return looking.reason;
}

static unsigned by_stream(struct scene *scene, const char *exit, const char *value) {
    struct looking looking = {.value = value, .now_ms = world_now_ms(scene->world)};
    struct fetch_question ask = {.labels = FETCH_LABELS_ALL, .scope.any = true};
    struct fetch_end end = {.more = true};
    assert_true(policy_exit_parse(&ask.exit, bytes_of_text(exit)));
    struct asker *asker = ask.exit == POLICY_LIVE ? &scene->client : ask.exit == POLICY_HOOK ? &scene->hook : &scene->file;
    for (; end.more; ask.at = end.at)
        asker_exchange(asker, QUESTION_OF(TAKE, fetch_question, &ask, .part = link_page, TOLD(fetch_end, &end),
                                          .context = &(struct link_records){record_look, &looking}));
    return ask.exit == POLICY_BLOCKING ? looking.asked_to_block : looking.reason;
}

/* What a reader tells: the verdict's reason, or only whether it raises an alarm, or blocks. */
enum tells { REASON, ALARM, BLOCKS };

static const struct reader {
    unsigned (*read)(struct scene *scene, const char *line, const char *value);
    const char *line;
    enum tells tells;
    bool limited;
} readers[] = {
    {says_yes, "search", BLOCKS, false},
    {of_value, "search --json", REASON, false},
    {of_value, "search --json --explain", REASON, false},
    {finds, "match", ALARM, false},
    {of_log, "match --all --json", REASON, false},
    {of_all, "feed --json", REASON, false},
    {of_all, "feed --json --withdrawn", REASON, false},
    {lists, "export list", BLOCKS, false},
    {lists, "export hosts", BLOCKS, false},
    {lists, "export rpz", BLOCKS, false},
    {lists, "export zeek", BLOCKS, false},
    {lists, "export suricata", BLOCKS, false},
    {by_request, "token", REASON, true},
    {by_request, "console", REASON, true},
    {by_blocklist, "whole", BLOCKS, true},
    {by_blocklist, "changes", BLOCKS, true},
    {by_taxii, "taxii", REASON, true},
    {by_stream, "live", REASON, true},
    {by_stream, "hook", REASON, true},
    {by_stream, "export-blocking", BLOCKS, true},
};

/* --- the story --- */

static void principal_open(struct scene *scene, struct asker *out, enum principal_role role, enum policy_exit exit) {
    const unsigned labels = 1u << TLP_CLEAR | 1u << TLP_GREEN;
    struct principal principal = {.role = role, .labels = labels, .group_labels = labels, .exits = 1u << exit};
    snprintf(principal.name, sizeof principal.name, "%s", policy_exit_name(exit));
    asker_of_principal(out, scene->world, scene->node, &principal);
}

static void table_check(struct world *world, size_t node, struct blocker *follower, const char *when) {
    struct scene scene = {.world = world, .node = node, .follower = follower};
    size_t wrong = 0;
    asker_of_token(&scene.token, world, node, "firewall");
    principal_open(&scene, &scene.user, BY_READER, POLICY_CONSOLE);
    principal_open(&scene, &scene.client, BY_CLIENT, POLICY_LIVE);
    principal_open(&scene, &scene.hook, BY_HOOK, POLICY_HOOK);
    principal_open(&scene, &scene.file, BY_HOOK, POLICY_BLOCKING);
    for (const struct reader *reader = readers; reader < readers + COUNT(readers); reader++)
        for (const struct state *state = states; state < states + COUNT(states); state++) {
            const enum verdict_reason reason = reason_named(reader->limited && state->limited ? state->limited : state->here);
            const unsigned expected[] = {
                [REASON] = reason, [ALARM] = verdict_alarms(reason), [BLOCKS] = reason == VERDICT_REPORTED};
            const unsigned got = reader->read(&scene, reader->line, state->value);
            if (got == expected[reader->tells]) continue;
            print_error("%s: '%s' gives %u for %s, not %u\n", when, reader->line, got, state->value, expected[reader->tells]);
            wrong++;
        }
    struct asker *const askers[] = {&scene.token, &scene.user, &scene.client, &scene.hook, &scene.file};
    for (size_t i = 0; i < COUNT(askers); i++) asker_close(askers[i]);
    assert_int_equal(wrong, 0);
}

static void follow(struct world *world, size_t node, struct blocker *follower) {
    struct asker token;
    asker_of_token(&token, world, node, "firewall");
    blocker_follow(follower, &token);
    asker_close(&token);
}

/* Gives a a warninglist that flags one name, so that reports of it wait in the quarantine. */
static void name_flag(struct world *world) {
    char folder[200], policy[300];
    snprintf(folder, sizeof folder, "%s-lists", world_dir(world, A));
    snprintf(policy, sizeof policy, "version: 1\nnever_block:\n  warninglists: %s\n  flag: all\n", folder);
    assert_int_equal(mkdir(folder, 0700), 0);
    snprintf(folder, sizeof folder, "%s-lists/doubtful", world_dir(world, A));
    assert_int_equal(mkdir(folder, 0700), 0);
    const char *const list = "{\"name\":\"doubtful\",\"version\":1,\"type\":\"hostname\",\"list\":[\"flagged.example\"],"
                             "\"matching_attributes\":[\"domain\"]}";
    assert_int_equal(dir_write(folder, "list.json", bytes_of_text(list), 0600), OK);
    world_stop(world, A);
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", bytes_of_text(policy), 0600), OK);
    world_start(world, A);
    world_must(world, A, "never-block reload");
}

static bool pins(size_t by, size_t whom) { return (by != D && whom != D) || by == C || whom == C; }

static void seams(void **unused) {
    static struct blocker follower;
    (void)unused;
    struct world *world = world_open_where(4, 1, pins);
    name_flag(world);
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, 30 * SECOND);
    world_must(world, second, "never-block reload");
    world_must(world, A, "token add firewall --max-label green --collections all");
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall b");
    world_must(world, C, "group create lantern --hidden");
    world_must(world, C, "group add lantern a b");
    world_run(world, 30 * SECOND);
    for (size_t i = 0; i < COUNT(states); i++) state_report(world, i);
    follow(world, A, &follower);
    assert_true(blocker_has(&follower, "expired.example") && blocker_has(&follower, "cleared.example"));
    for (size_t i = 0; i < COUNT(states); i++) state_deed(world, i);
    world_run(world, 2 * MINUTE);
    assert_true(world_holds(world, A, "hearsay.example"));
    follow(world, A, &follower);
    assert_false(follower.told.reset);
    table_check(world, A, &follower, "at first");

    world_crash(world, A);
    world_start(world, A);
    world_run(world, 5 * SECOND);
    follow(world, A, &follower);
    assert_true(!follower.told.reset && follower.told.count == 0);
    table_check(world, A, &follower, "after a restart");

    world_must(world, second, "case find suspected.example");
    table_check(world, second, &follower, "at the second node");
    world_close(world);
}

/* "Seen here" looks at an indicator once, when it arrives, so its row of the table has a story of its own. */
static void seen_here(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 2);
    struct scene scene = {.world = world, .node = A};
    name_flag(world);
    world_must(world, A, "observed start --purpose 'find break-ins' --days 30");
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall b");
    said_publish(world, A, (struct said){1, "cleared.example", .more = SAID_BENIGN});
    (void)finds(&scene, "match --remember", "cleared.example");
    said_publish(world, B, (struct said){2, .value = "cleared.example"});
    for (size_t i = 0; i < COUNT(states); i++) {
        if (states[i].deed != NOTHING || states[i].first.expires_ms) continue;
        (void)finds(&scene, "match --remember", states[i].value);
        state_report(world, i);
        world_run(world, 10 * SECOND);
        if (lists(&scene, "matter --kind seen", states[i].value) != verdict_alarms(reason_named(states[i].here)))
            fail_msg("\"seen here\" is wrong about %s", states[i].value);
    }
    assert_false(lists(&scene, "matter --kind seen", "cleared.example"));
    world_close(world);
}

/* `related` tells the verdict on the values that it reaches. */
static void related_values(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 3);
    struct scene scene = {.world = world, .node = A};
    const char *const pair =
        "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--6b1d7c30-52e4-4a9f-8d17-000000000009\","
        "\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":\"2026-09-01T00:00:00.000Z\",\"valid_from\":\"2020-01-01T00:00:"
        "00Z\","
        "\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value IN ('start.example', 'next.example')]\"}";
    world_must(world, B, "publish %s --tlp green --to a", world_file(world, "pair.json", pair));
    world_run(world, 2 * SECOND);
    assert_int_equal(of_all(&scene, "related --json start.example", "next.example"), VERDICT_REPORTED);
    said_publish(world, A, (struct said){1, "next.example", .more = SAID_BENIGN});
    assert_int_equal(of_all(&scene, "related --json start.example", "next.example"), VERDICT_OWN_BENIGN);
    assert_true(lists(&scene, "export list", "start.example") && !lists(&scene, "export list", "next.example"));
    world_close(world);
}

/* The newest reports of a common value are weighed once for all older ones. Each value keeps its own result. */
static void common_values(void **unused) {
    (void)unused;
    enum { EACH = 100, VALUES = CROWD_VERDICTS + 1 };
    struct world *world = world_open(2, 4);
    struct buf file = {0};
    for (unsigned i = 0; i < EACH * VALUES; i++)
        buf_put_format(
            &file,
            "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2020-01-01T00:00:00.000Z\","
            "\"modified\":\"2026-09-01T00:00:00.000Z\",\"valid_from\":\"2020-01-01T00:00:00Z\",\"pattern_type\":\"stix\","
            "\"pattern\":\"[domain-name:value = 'common%u.example']\"}\n",
            said_id(1000 + i), i % VALUES);
    buf_put_u8(&file, 0);
    world_must(world, B, "publish %s --tlp green --pap amber --to a", world_file(world, "common.json", (const char *)file.data));
    buf_free(&file);
    world_run(world, MINUTE);
    for (unsigned i = 0; i < VALUES; i += 2) {
        char value[32];
        (void)snprintf(value, sizeof value, "common%u.example", i);
        said_publish(world, B, (struct said){i + 1, value, .how = "--tlp green --to a"});
    }
    unsigned blocked = 0;
    for (const char *at = world_must(world, A, "feed --json"); (at = strstr(at, "\"verdict_reason\":\"reported\"")); at++)
        blocked++;
    assert_int_equal(blocked, (VALUES + 1) / 2 * (EACH + 1));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(seams), world_test(seen_here), world_test(related_values),
                                       world_test(common_values)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
