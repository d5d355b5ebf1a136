#define _GNU_SOURCE /* memmem */
/* Hit/no-hit between agencies: what hits, what each side gets to see, budgets, erasure, deconfliction and the audit. All people are
   invented. */
#include "tests/world/helpers/restoring.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include "node/apps/hits/engine/hit_lists.h"
#include "node/engine/modules.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define HIT        0 /* the exit codes of `comity hit ask` */
#define NO_HIT     1
#define UNANSWERED 3

#define IBAN       "GB82WEST12345698765432"
#define OTHER_IBAN "DE89370400440532013000"
#define ALL_USES   "[questions, deconfliction, covert]"

static bool has(const char *text, const char *part) { return strstr(text, part) != NULL; }
static bool said(const struct world *world, const char *part) { return has(world_said(world), part); }

static size_t count_of(const char *text, const char *part) {
    size_t count = 0;
    for (; (text = strstr(text, part)); text++) count++;
    return count;
}

/* --- setting up --- */

static void policy(struct world *world, size_t node, const char *agencies) {
    char path[WORLD_DIR_BYTES + 32];
    (void)snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, node));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fprintf(file, "version: 1\nagencies: {%s}\n", agencies) > 0 && fclose(file) == 0);
    world_must(world, node, "reload");
}

/* Has a and the agency at `node` sign an agreement, and returns its id. */
static const char *agree(struct world *world, size_t node, const char *uses) {
    static char id[17];
    char text[400];
    (void)snprintf(text, sizeof text,
                   "agreement: Police\nparties: [self, %c]\nclauses: [{from: any, to: any, label_max: TLP:RED}]\n"
                   "hit_no_hit: {kinds: [person, phone, iban, domain], uses: %s}\n",
                   (char)('a' + node), uses);
    const char *answer = world_must(world, A, "agreement propose %s --json", world_file(world, "agreement.yaml", text));
    (void)snprintf(id, sizeof id, "%s", strstr(answer, "\"id\":\"") + strlen("\"id\":\""));
    world_run(world, 5 * SECOND);
    world_must(world, node, "agreement sign %s", id);
    world_run(world, 5 * SECOND);
    return id;
}

static void case_open(struct world *world, size_t node, const char *name, const char *values) {
    world_must(world, node, "case open %s --purpose fraud --legal-basis 'Art. 3' --retain-until 900d", name);
    if (*values) world_must(world, node, "case add %s %s", name, values);
}

/* a has the empty case "lark". b lists its case "heron" for a. The day has just begun. */
static struct world *pair_open(size_t nodes, uint64_t seed, const char *budgets) {
    struct world *world = world_open(nodes, seed);
    char text[200];
    world_sleep(world, DAY - world_now_ms(world) % DAY + HOUR);
    (void)snprintf(text, sizeof text, "a: {hit_no_hit: %s}", budgets);
    policy(world, A, "b: {hit_no_hit: yes}, c: {hit_no_hit: yes}");
    policy(world, B, text);
    agree(world, B, ALL_USES);
    case_open(world, A, "lark", "");
    case_open(world, B, "heron",
              "--value 'Мухаммед Образцов 1980-03-04' --value '+43 660 555 0123' --value " IBAN " --value listed.example");
    world_must(world, B, "hit offer heron --to a");
    return world;
}

static int ask(struct world *world, size_t node, const char *values) {
    return world_ask(world, node, "hit ask lark %s --to b --json", values);
}

/* --- looking into messages and stores --- */

/* Stands between a node's link and its handlers, where messages are no longer encrypted. */
static struct tap {
    struct message_type messages[128];
    struct modules modules;
    struct buf heard;
    unsigned parts;
    const char *damaged; /* a bit of messages of this type is flipped, so many bytes before their end */
    size_t damaged_at;
    bool twice;
} taps[2];

static void tapped(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct tap *tap = &taps[engine->modules == &taps[B].modules];
    const struct message_type *message = engine_modules()->messages;
    struct statement_seen passed = *seen;
    struct item item = *seen->item;
    while (!bytes_equal_text(item.type, message->type)) message++;
    buf_put(&tap->heard, item.text);
    tap->parts += bytes_equal_text(item.type, HIT_TAGS_TYPE);
    if (tap->damaged && bytes_equal_text(item.type, tap->damaged)) tap->heard.data[tap->heard.size - tap->damaged_at] ^= 2;
    item.text = bytes_of(tap->heard.data + tap->heard.size - item.text.size, item.text.size);
    passed.item = &item;
    for (int i = 0; i <= tap->twice; i++) message->take(engine, batch, &passed);
}

static void tap(struct world *world, size_t node) {
    struct tap *tap = &taps[node];
    buf_free(&tap->heard);
    *tap = (struct tap){.modules = *engine_modules()};
    tap->modules.messages = tap->messages;
    for (size_t i = 0; engine_modules()->messages[i].type; i++) {
        tap->messages[i] = engine_modules()->messages[i];
        tap->messages[i].take = tapped;
    }
    world->nodes[node].engine->modules = &tap->modules;
}

static bool value_put(void *context, const char *key, struct bytes value) {
    buf_put_text(context, key);
    buf_put(context, value);
    return true;
}

/* Is the text in what the node has heard, or anywhere in its unsealed store, ledger included? */
static bool knows(struct world *world, size_t node, const char *text) {
    struct buf all = {0};
    assert_int_equal(store_meta_each(world->nodes[node].engine->store, "secret/", value_put, &all), OK);
    if (node <= B) buf_put(&all, bytes_of_buf(&taps[node].heard));
    const bool found = memmem(all.data, all.size, text, strlen(text)) || world_holds(world, node, text);
    buf_free(&all);
    return found;
}

static uint64_t log_head(struct world *world, size_t node) {
    struct gossip_log_view log;
    assert_true(gossip_log_find(world->nodes[node].engine->gossip, world->nodes[node].engine->node_id, &log));
    return log.head;
}

/* --- questions --- */

/* One command gives a hit, no hit, or no answer for each partner. The drafted request can be sent as it is. */
static void test_three_results(void **state) {
    struct world *world = *state = pair_open(3, 371, "{phone: 64}");
    char command[400];
    assert_int_equal(ask(world, A, "'+43 660 555 0124'"), NO_HIT);
    assert_true(said(world, "\"result\":\"no-hit\"") && said(world, "\"hits\":[]"));
    assert_int_equal(world_ask(world, A, "hit ask lark '+43 660 555 0124' --json"), UNANSWERED);
    assert_true(said(world, "{\"agency\":\"c\",\"complete\":false,\"result\":\"not-answered\"}"));
    assert_int_equal(ask(world, A, "'Obraztsov Mohammed 1980-11-30'"), HIT);
    assert_true(said(world, "\"grade\":\"name-and-year\""));
    assert_int_equal(ask(world, A, "'Mohammed Obraztsov 1980-03-04' +436605550123 " OTHER_IBAN), HIT);
    assert_int_equal(count_of(world_said(world), "\"grade\""), 2);
    assert_true(said(world, "\"grade\":\"name-and-date\"") && said(world, "\"grade\":\"same-value\""));
    const char *draft = strstr(world_said(world), "\"comity request") + strlen("\"comity ");
    (void)snprintf(command, sizeof command, "%.*s", (int)strcspn(draft, "\""), draft);
    assert_false(has(world_must(world, B, "matter --json"), "\"hit\""));
    policy(world, A, "b: {hit_no_hit: yes, police: yes}");
    world_must(world, A, "%s", command);
    world_run(world, 5 * SECOND);
    assert_true(has(world_must(world, B, "request list --json"), "Obraztsov"));
    world_refused(world, A, "value 1", "hit ask lark 'Anna Example'");
    world_stop(world, B);
    assert_int_equal(ask(world, A, IBAN), UNANSWERED);
    assert_true(said(world, "\"result\":\"waiting\""));
    world_close(world);
}

/* The holder sees no asked value, the asker no listed one, no log grows, and both ledgers have the exchange. */
static void test_nothing_is_disclosed(void **state) {
    struct world *world = *state = pair_open(2, 372, "{phone: 64}");
    const uint64_t heads[] = {log_head(world, A), log_head(world, B)};
    tap(world, A);
    tap(world, B);
    assert_int_equal(ask(world, A, "'Quirin Zwetschke 1971-07-09' '+43 660 555 0999' " OTHER_IBAN " asked.example"), NO_HIT);
    assert_true(taps[A].parts == 4 && taps[B].heard.size > 4 * HIT_POINTS_STEP * VOPRF_POINT_BYTES);
    static const char *const asked[] = {"Zwetschke", "19710709", "6605550999", OTHER_IBAN, "asked.example"};
    static const char *const listed[] = {"Образцов", "1980-03-04", "555 0123", IBAN, "listed.example", "heron"};
    for (size_t i = 0; i < countof(asked); i++) assert_true(knows(world, A, asked[i]) && !knows(world, B, asked[i]));
    for (size_t i = 0; i < countof(listed); i++) assert_false(knows(world, A, listed[i]));
    assert_true(knows(world, B, IBAN) && !knows(world, B, "lark"));
    assert_true(log_head(world, A) == heads[A] && log_head(world, B) == heads[B]);
    assert_int_equal(count_of(world_must(world, B, "ledger show --json"), "hit answered"), 4);
    world_must(world, A, "ledger show --json");
    assert_true(count_of(world_said(world), "hit asked") == 4 && count_of(world_said(world), "hit result") == 4);
    for (size_t i = 0; i < countof(asked); i++) assert_false(said(world, asked[i]));
    world_close(world);
}

/* Each of these is needed: both policies, an agreement with the kind and the use, a budget, a list, and a release that knows
   how. */
static void test_nothing_unless_allowed(void **state) {
    struct world *world = *state = pair_open(3, 373, "yes");
    assert_int_equal(ask(world, A, IBAN), HIT);
    assert_int_equal(ask(world, A, "+436605550123"), UNANSWERED);
    assert_int_equal(ask(world, A, "'plate:W 12345 X'"), UNANSWERED);
    policy(world, B, "a: {hit_no_hit: no}");
    assert_int_equal(ask(world, A, IBAN), UNANSWERED);
    policy(world, B, "a: {hit_no_hit: yes, label_max: TLP:GREEN}");
    assert_int_equal(ask(world, A, IBAN), NO_HIT);
    policy(world, B, "a: {hit_no_hit: yes}");
    policy(world, A, "c: {hit_no_hit: yes}");
    assert_int_equal(ask(world, A, IBAN), UNANSWERED);
    policy(world, C, "a: {hit_no_hit: yes}");
    case_open(world, C, "crane", "--value " IBAN);
    world_refused(world, C, "agreement", "hit offer crane --to a");
    const char *id = agree(world, C, "[deconfliction]");
    world_must(world, C, "hit offer crane --to a");
    world_refused(world, A, "agreement", "hit deconflict lark --to c --covert");
    assert_int_equal(world_ask(world, A, "hit ask lark " IBAN), UNANSWERED);
    world_must(world, A, "agreement terminate %s", id);
    agree(world, C, "[questions]");
    assert_int_equal(world_ask(world, A, "hit ask lark " IBAN), HIT);
    world_announce(world, C, WORLD_BASIC);
    assert_int_equal(world_ask(world, A, "hit ask lark " IBAN), UNANSWERED);
    assert_int_equal(count_of(world_must(world, C, "ledger show --json"), "hit answered"), 1);
    assert_false(said(world, "hit refused"));
    world_close(world);
}

/* A case is hit only by the partners that it is listed for, and an answer covers all lists of the asker. */
static void test_lists(void **state) {
    struct world *world = *state = pair_open(3, 374, "yes");
    policy(world, C, "a: {hit_no_hit: yes}");
    agree(world, C, ALL_USES);
    case_open(world, A, "both", "--value both.example");
    case_open(world, A, "one", "--value one.example");
    case_open(world, A, "none", "--value none.example");
    case_open(world, C, "crane", "");
    assert_int_equal(world_ask(world, C, "hit ask crane both.example"), UNANSWERED);
    world_must(world, A, "hit offer both --to b,c");
    world_must(world, A, "hit offer one --to b");
    assert_int_equal(world_ask(world, B, "hit ask heron both.example one.example none.example --json"), HIT);
    assert_int_equal(count_of(world_said(world), "\"grade\""), 2);
    assert_int_equal(world_ask(world, C, "hit ask crane one.example none.example"), NO_HIT);
    assert_int_equal(world_ask(world, C, "hit ask crane both.example"), HIT);
    world_must(world, A, "hit withdraw both --to b");
    assert_int_equal(world_ask(world, B, "hit ask heron both.example"), NO_HIT);
    assert_int_equal(world_ask(world, C, "hit ask crane both.example"), HIT);
    world_close(world);
}

/* What the policy would not send does not hit, from the moment that it says so, and the officer learns what is left out for
   whom. */
static void test_policy_decides(void **state) {
    struct world *world = *state = pair_open(2, 391, "yes");
    world_must(world, B, "case add heron --value informer.example --police-data");
    assert_int_equal(ask(world, A, "informer.example"), NO_HIT);
    assert_int_equal(ask(world, A, "listed.example"), HIT);
    assert_true(has(world_must(world, B, "hit offer heron --to a"),
                    "1 left out for all its partners, because of a. The first: police.reader"));
    assert_true(
        has(world_must(world, B, "matter list --json"), "listed case heron, because the rule police.reader refuses them for a"));
    policy(world, B, "a: {hit_no_hit: yes, police: yes}");
    assert_int_equal(ask(world, A, "informer.example"), HIT);
    assert_false(has(world_must(world, B, "matter list --json"), "heron"));
    policy(world, B, "a: {hit_no_hit: yes, police: yes, purposes: [research]}");
    assert_int_equal(ask(world, A, "informer.example listed.example"), NO_HIT);
    assert_true(has(world_must(world, B, "hit status --json"), "\"refused\":5,\"rule\":\"purpose.reader\""));
    world_close(world);
}

/* A wrong proof, signature or filter is no answer, and never "no hit". A repeated message is counted once. */
static void test_dishonest_holder(void **state) {
    struct world *world = *state = pair_open(2, 375, "{iban: 64}");
    const size_t points = HIT_POINTS_STEP * VOPRF_POINT_BYTES;
    const struct tap damages[] = {{.damaged = HIT_TAGS_TYPE, .damaged_at = 1},
                                  {.damaged = HIT_ANSWER_TYPE, .damaged_at = 40},
                                  {.damaged = HIT_ANSWER_TYPE, .damaged_at = VOPRF_PROOF_BYTES + 40},
                                  {.damaged = HIT_ANSWER_TYPE, .damaged_at = VOPRF_PROOF_BYTES + points + 40}};
    tap(world, A);
    tap(world, B);
    taps[A].twice = taps[B].twice = true;
    for (size_t i = 0; i < countof(damages); i++) {
        taps[A].damaged = damages[i].damaged;
        taps[A].damaged_at = damages[i].damaged_at;
        assert_int_equal(ask(world, A, IBAN), UNANSWERED);
        assert_true(said(world, "failed the check"));
    }
    taps[A].damaged = NULL;
    assert_int_equal(ask(world, A, IBAN), HIT);
    assert_true(has(world_must(world, B, "hit status --json"), "\"kind\":\"iban\",\"left\":24,"));
    world_close(world);
}

/* A console user asks about the records that he or she may see, and sees no value or hit of the others. */
static void test_console_user(void **state) {
    struct world *world = *state = pair_open(2, 383, "yes");
    struct asker user;
    char id[2 * HIT_GROUP_BYTES + 1];
    policy(world, A, "b: {hit_no_hit: yes}}\nexits: {console: {own_records: yes}");
    world_must(world, A, "case add lark --value listed.example --tlp red");
    world_must(world, A, "case add lark --value other.example");
    assert_int_equal(ask(world, A, ""), HIT);
    (void)snprintf(id, sizeof id, "%s", strstr(world_said(world), "\"id\":\"") + strlen("\"id\":\""));
    world_must(world, A, "user add anna --role analyst --max-label amber --may records,requests");
    asker_of_user(&user, world, A, "anna");
    assert_int_equal(asker_do(&user, "hit ask", "{\"case_name\": \"lark\", \"wait_ms\": 5000}"), OK);
    assert_true(has(asker_said(), "no-hit") && has(asker_said(), "other.example") && !has(asker_said(), "listed.example"));
    assert_int_equal(asker_do(&user, "hit show", "{\"name\": \"%s\"}", id), OK);
    assert_true(has(asker_said(), "no-hit") && !has(asker_said(), "listed.example"));
    assert_int_equal(asker_do(&user, "hit found", "{}"), OK);
    assert_false(has(asker_said(), "listed.example"));
    assert_int_equal(asker_do(&user, "matter list", "{}"), OK);
    assert_false(has(asker_said(), "lark"));

    /* The web process waits for the answer, so a partner that is away holds a user for a few seconds only. */
    world_cut(world, A, B);
    const uint64_t asked_ms = world_now_ms(world);
    assert_int_equal(asker_do(&user, "hit ask", "{\"case_name\": \"lark\", \"wait_ms\": 60000}"), OK);
    assert_in_range(world_now_ms(world) - asked_ms, 5 * SECOND, 10 * SECOND);
    asker_close(&user);
    assert_true(has(world_must(world, A, "hit audit --json"), "\"by\":\"user anna\""));
    world_close(world);
}

/* --- budgets --- */

static size_t sister(struct world *world, size_t first) {
    const size_t node = world_join(world, "--from %s", world_dir(world, first));
    world_start(world, node);
    world_run(world, 2 * MINUTE);
    return node;
}

static void assert_spent(struct world *world, size_t asker) {
    assert_int_equal(ask(world, asker, IBAN), UNANSWERED);
    assert_true(said(world, "budget"));
}

/* Three padded questions a day, whichever node asks or answers, and however often it restarts. */
static void test_budget_of_an_agency(void **state) {
    struct world *world = *state = pair_open(2, 376, "{iban: 24}");
    const size_t asker = sister(world, A), holder = sister(world, B);
    world_sleep(world, DAY); /* so that the agreement was in force yesterday too */
    assert_int_equal(ask(world, A, IBAN), HIT);
    world_crash(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    assert_int_equal(ask(world, asker, IBAN), HIT);
    assert_int_equal(ask(world, A, OTHER_IBAN), NO_HIT);
    assert_spent(world, A);
    assert_spent(world, asker);
    assert_int_equal(ask(world, A, "listed.example"), HIT);
    world_clock_set(world, B, -2 * (int64_t)HOUR);
    assert_spent(world, A);
    world_clock_set(world, B, 0);
    world_stop(world, B);
    assert_int_equal(ask(world, A, "listed.example --wait 60"), UNANSWERED);
    world_start(world, B);
    world_must(world, holder, "hit answer-here");
    world_run(world, 2 * MINUTE);
    assert_spent(world, A);
    world_sleep(world, DAY);
    assert_int_equal(ask(world, A, IBAN), HIT);
    assert_true(has(world_must(world, holder, "hit status --json"), "\"kind\":\"iban\",\"left\":16,"));
    assert_true(has(world_must(world, B, "hit status --json"), "\"answers_here\":false"));
    world_close(world);
}

/* A node that lacks objects says neither yes nor no. */
static void test_an_incomplete_node_does_not_answer(void **state) {
    struct world *world = *state = pair_open(2, 379, "{iban: 24}");
    const size_t empty = begun_empty(world, B);
    world_must(world, empty, "hit answer-here");
    world_run(world, MINUTE);
    world_sleep(world, DAY); /* on its first day it has no budget */
    assert_int_equal(ask(world, A, OTHER_IBAN), UNANSWERED);
    world_must(world, empty, "node complete --confirm");
    assert_int_equal(ask(world, A, OTHER_IBAN), NO_HIT);
    world_close(world);
}

/* The backup knows of no question, so the restored node answers none on its first day. */
static void test_budget_after_a_restore(void **state) {
    struct world *world = *state = pair_open(2, 377, "{iban: 8}");
    char backup[WORLD_DIR_BYTES + 16], dir[WORLD_DIR_BYTES + 16], lost[2 * NODE_ID_BYTES + 1];
    (void)snprintf(backup, sizeof backup, "%s/../b.backup", world_dir(world, B));
    (void)snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, B));
    hex_encode(lost, bytes_of(world->nodes[B].engine->node_id, NODE_ID_BYTES));
    world_must(world, B, "backup %s", backup);
    assert_int_equal(ask(world, A, IBAN), HIT);
    world_crash(world, B);
    const size_t node = world_add(world, dir);
    world_must(world, node, "restore %s --listen tcp://192.0.2.9:7000 --advertise tcp://192.0.2.9:7000", backup);
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    world_start(world, node);
    world_run(world, 5 * MINUTE);
    assert_int_equal(ask(world, A, IBAN), UNANSWERED);
    world_must(world, node, "node revoke %s", lost);
    world_run(world, MINUTE);
    assert_spent(world, A);
    world_sleep(world, DAY);
    assert_int_equal(ask(world, A, IBAN), HIT);
    world_close(world);
}

/* --- keys and erasure --- */

static uint64_t key_of(struct world *world) {
    return get_be64(hit_lists_of(world->nodes[B].engine)->lists[0]->tags->now->filters[COMPARISON_IBAN].head.public_key);
}

/* An addition keeps the key and fetches one part. An erasure and a new week change the key. */
static void test_keys(void **state) {
    struct world *world = *state = pair_open(2, 378, "{phone: 64}");
    struct buf list = {0};
    for (unsigned i = 0; i < 1500; i++) buf_put_format(&list, "host%u.example\n", i);
    buf_put_u8(&list, 0);
    world_must(world, B, "case add heron %s --format list", world_file(world, "hosts.txt", (const char *)list.data));
    buf_free(&list);
    tap(world, A);
    assert_int_equal(ask(world, A, "host0.example host1499.example host1500.example"), HIT);
    assert_true(count_of(world_said(world), "\"grade\"") == 2 && taps[A].parts == 2);
    const uint64_t first = key_of(world);
    world_must(world, B, "case add heron --value host1500.example");
    assert_int_equal(ask(world, A, "host1500.example"), HIT);
    assert_true(key_of(world) == first && taps[A].parts == 3);
    assert_int_equal(ask(world, A, "+436605550123"), HIT);
    world_must(world, B, "ledger erase +436605550123 --reason 'a court has ordered it'");
    assert_int_equal(ask(world, A, "+436605550123"), NO_HIT);
    assert_false(has(world_must(world, A, "hit found --json"), "6605550123"));
    assert_int_equal(ask(world, A, IBAN), HIT);
    const uint64_t second = key_of(world);
    world_sleep(world, 7 * DAY);
    assert_true(second != first && key_of(world) != second);
    world_must(world, B, "case close heron");
    assert_int_equal(ask(world, A, IBAN), UNANSWERED);
    world_close(world);
}

/* --- the audit --- */

static const char *heard(struct world *world) { return world_file(world, "heard.txt", world_must(world, B, "hit heard a")); }

/* The holder's file passes. Points that no case explains do not. Values and blinding factors go with an erasure, or with the
   case. */
static void test_audit(void **state) {
    struct world *world = *state = pair_open(2, 379, "{phone: 64}");
    world_must(world, A, "case add lark --value 'Quirin Zwetschke 1971-07-09'");
    assert_int_equal(ask(world, A, ""), NO_HIT);
    assert_int_equal(ask(world, A, "'+43 660 555 0999' '+43 660 555 0998'"), NO_HIT);
    world_must(world, A, "hit audit %s --json", heard(world));
    assert_int_equal(count_of(world_said(world), "\"result\":\"accounted\""), 2);
    assert_true(said(world, "\"typed\":2") && said(world, "\"typed\":0") && said(world, "\"padding\":6"));
    assert_int_equal(count_of(world_must(world, A, "hit audit --json"), "\"result\":\"accounted\""), 2);

    char *text = strdup(world_must(world, B, "hit heard a")), *points = strrchr(text, ' ') + 1;
    memcpy(points + 7 * 2 * VOPRF_POINT_BYTES, points, 2 * VOPRF_POINT_BYTES); /* a padding point is another one */
    assert_int_equal(world_ask(world, A, "hit audit %s --json", world_file(world, "changed.txt", text)), 3);
    assert_int_equal(count_of(world_said(world), "\"result\":\"wrong\""), 1);
    points[-2] = 'f';
    assert_int_equal(world_ask(world, A, "hit audit %s --json", world_file(world, "changed.txt", text)), 3);
    assert_int_equal(count_of(world_said(world), "\"result\":\"unknown\""), 1);
    free(text);
    world_refused(world, A, "bad.txt:2", "hit audit %s", world_file(world, "bad.txt", "# a comment\nno question\n"));

    world_must(world, A, "ledger erase '+43 (660) 555-0999' --reason 'a court has ordered it'");
    assert_true(!knows(world, A, "6605550999") && knows(world, A, "6605550998"));
    world_must(world, A, "hit audit %s --json", heard(world));
    assert_true(said(world, "\"erased\":1,") && count_of(world_said(world), "\"result\":\"erased\"") == 1);
    world_must(world, A, "case erase lark --reason 'the case is over'");
    assert_false(knows(world, A, "6605550998") || knows(world, A, "Zwetschke") || knows(world, A, "19710709"));
    assert_int_equal(count_of(world_must(world, A, "hit audit %s --json", heard(world)), "\"result\":\"erased\""), 2);
    world_close(world);
}

/* --- deconfliction --- */

static bool has_matter(struct world *world, size_t node) {
    (void)world_ask(world, node, "matter --json");
    return said(world, "\"kind\":\"hit\"");
}

static size_t answered(struct world *world, size_t node) {
    return count_of(world_must(world, node, "ledger show --json"), "hit answered");
}

/* Whoever lists first, both learn of a common subject within a minute; then they ask weekly, and a restart asks nothing again. */
static void test_both_learn(void **state) {
    struct world *world = *state = pair_open(2, 380, "yes");
    world_must(world, B, "hit withdraw heron");
    world_must(world, A, "case add lark --value 'Quirin Zwetschke 1971-07-09'");
    world_must(world, A, "hit deconflict lark --to b");
    world_run(world, MINUTE);
    world_must(world, B, "hit deconflict heron --to a");
    world_run(world, MINUTE);
    assert_true(answered(world, A) > 0 && answered(world, B) > 0);
    assert_false(has_matter(world, A) || has_matter(world, B));
    world_must(world, A, "case add lark --value 'Mohammed Obraztsov 1980-03-04'");
    world_run(world, MINUTE);
    assert_true(has_matter(world, A) && has_matter(world, B));
    assert_true(has(world_must(world, A, "hit found lark --json"), "Obraztsov") && !said(world, "Zwetschke") &&
                !said(world, "heron"));
    assert_true(has(world_must(world, B, "hit found heron --json"), "Образцов") && !said(world, IBAN));
    const size_t before = answered(world, B);
    world_stop(world, A);
    world_start(world, A);
    world_sleep(world, DAY);
    assert_int_equal(answered(world, B), before);
    assert_true(has_matter(world, A));
    world_must(world, B, "ledger erase 'Мухаммед Образцов' --reason 'a court has ordered it'");
    assert_false(has_matter(world, B));
    world_sleep(world, 7 * DAY);
    world_run(world, 20 * MINUTE);
    assert_true(answered(world, B) > before);
    assert_false(has_matter(world, A));
    world_close(world);
}

/* A covert case learns of the other side's case, which learns nothing. */
static void test_covert(void **state) {
    struct world *world = *state = pair_open(2, 381, "yes");
    world_must(world, A, "case add lark --value " IBAN);
    case_open(world, A, "open", "--value other.example");
    world_must(world, A, "hit deconflict open --to b");
    world_must(world, A, "hit deconflict lark --to b --covert");
    world_must(world, B, "hit deconflict heron --to a");
    world_run(world, MINUTE);
    assert_true(has_matter(world, A) && !has_matter(world, B));
    assert_int_equal(world_ask(world, B, "hit ask heron " IBAN), NO_HIT);
    assert_true(has(world_must(world, A, "hit audit --json"), "\"use\":\"covert\""));
    world_close(world);
}

/* A case that is larger than the budget is asked over several days, and people can still ask. */
static void test_large_case(void **state) {
    struct world *world = *state = pair_open(2, 382, "{domain: 64}");
    struct buf list = {0};
    for (unsigned i = 0; i < 70; i++) buf_put_format(&list, "host%u.example\n", i);
    buf_put_raw(&list, "listed.example\n", sizeof "listed.example\n");
    world_must(world, A, "case add lark %s --format list", world_file(world, "hosts.txt", (const char *)list.data));
    buf_free(&list);
    world_must(world, A, "hit deconflict lark --to b");
    world_run(world, MINUTE);
    assert_false(has_matter(world, A));
    assert_true(has(world_must(world, B, "hit status --json"), "\"kind\":\"domain\",\"left\":16,"));
    assert_int_equal(ask(world, A, "other.example"), NO_HIT);
    world_sleep(world, DAY);
    world_run(world, 20 * MINUTE);
    assert_true(has_matter(world, A));
    world_close(world);
}

/* A question about the whole case leaves the victim out. Its result says so, and also that a value has gone since. */
static void test_result_names_what_it_lacks(void **state) {
    struct world *world = *state = pair_open(2, 5290, "yes");
    char id[17];
    world_must(world, A, "case add lark --value 'Мухаммед Образцов 1980-03-04' --role victim");
    world_must(world, A, "case add lark --value other.example --value " OTHER_IBAN);
    assert_int_equal(ask(world, A, ""), UNANSWERED);
    assert_true(said(world, "\"reason\":\"protected\"") && !said(world, "outdated"));
    (void)snprintf(id, sizeof id, "%s", strstr(world_said(world), "\"id\":\"") + strlen("\"id\":\""));
    assert_int_equal(ask(world, A, "'Мухаммед Образцов 1980-03-04'"), HIT);
    world_must(world, A, "ledger erase other.example --reason wrong");
    (void)world_ask(world, A, "hit show %s", id);
    assert_true(said(world, "Ask again"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_three_results),
        world_test(test_nothing_is_disclosed),
        world_test(test_nothing_unless_allowed),
        world_test(test_lists),
        world_test(test_policy_decides),
        world_test(test_dishonest_holder),
        world_test(test_budget_of_an_agency),
        world_test(test_budget_after_a_restore),
        world_test(test_an_incomplete_node_does_not_answer),
        world_test(test_keys),
        world_test(test_audit),
        world_test(test_both_learn),
        world_test(test_covert),
        world_test(test_large_case),
        world_test(test_console_user),
        world_test(test_result_names_what_it_lacks),
    };
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    for (size_t i = 0; i < countof(taps); i++) buf_free(&taps[i].heard);
    return failed;
}
