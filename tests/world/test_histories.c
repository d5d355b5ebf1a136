/* Histories of four agencies, compared with a model of the manual (histories/). Without variables, the fixed histories run;
   the arguments `--shard 3/12` choose every twelfth, from the third on.

       HISTORY_SEEDS=FIRST:COUNT  a campaign: a line for each fault of each wrong seed, then totals. Commas join several ranges
       HISTORY_PROFILE=week       the seeds give ordinary weeks (histories/week.h)
       HISTORY='STEP; STEP ...'   one history; or the name of a file with its steps
       HISTORY_EACH=FILE          a history on each line of the file
       HISTORY_SHRINK=1           prints each wrong history cut down to the steps that matter; or =FAULT, for that kind alone
       HISTORY_TRACE=200          prints steps, commands, and so many letters of their answers; WORLD_LOG=1 adds the engines' logs
       HISTORY_COMMAND=LINE       the step `reload` runs this command instead, to look into a node
       HISTORY_LIST=1             only prints the steps of each seed
       HISTORY_IGNORE=FAULT,...   leaves these kinds of fault out
       HISTORY_TWINS=1            runs the acts with and without hindered nodes, and compares the ends (histories/twins.c)
       HISTORY_TWICE=1            runs each history twice, and compares all messages */
#include "node/base/dir.h"
#include "tests/world/helpers/shards.h"
#include "tests/world/histories/known.h"
#include "tests/world/histories/outcome.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define EXEMPT_PERCENT_MAX 4 /* of the answers, for each exemption */

struct totals {
    unsigned histories, wrong, faults[FAULT_COUNT], answers, exempt[EXEMPTION_COUNT];
};

static void shrink_as_asked(const struct history *history, const struct outcome *outcome) {
    const char *asked = getenv("HISTORY_SHRINK");
    for (unsigned fault = 0; asked && fault < FAULT_COUNT; fault++) {
        if (!HAS(outcome->faults, fault) || (strcmp(asked, "1") != 0 && strcmp(asked, fault_names[fault]) != 0)) continue;
        struct history shrunk = *history;
        history_shrink(&shrunk, outcome, (enum fault)fault, getenv("HISTORY_TWINS") != NULL);
        printf("    %s, shrunk: ", fault_names[fault]);
        history_print(stdout, &shrunk);
        return;
    }
}

static void tell(struct totals *totals, const char *name, const struct history *history, bool twice) {
    struct outcome outcome, second;
    const char *trace = getenv("HISTORY_TRACE"), *ignored = getenv("HISTORY_IGNORE");
    struct trial trial = {.trace = trace ? (int)strtol(trace, NULL, 10) : 0, .twins = getenv("HISTORY_TWINS") != NULL};
    for (unsigned fault = 0; ignored && fault < FAULT_COUNT; fault++)
        if (strstr(ignored, fault_names[fault])) trial.ignored |= BIT(fault);
    outcome_of(&outcome, history, trial);
    if (twice) outcome_of(&second, history, trial);
    bool differs = twice && (second.digest != outcome.digest || second.faults != outcome.faults);
    if (differs) printf("%s: two runs differ\n", name);
    totals->histories++;
    totals->wrong += outcome.faults || differs;
    totals->answers += outcome.answers;
    for (unsigned i = 0; i < EXEMPTION_COUNT; i++) totals->exempt[i] += outcome.exempt[i];
    for (unsigned fault = 0; fault < FAULT_COUNT; fault++) {
        if (!HAS(outcome.faults, fault)) continue;
        totals->faults[fault]++;
        printf("%s: %s: %s\n", name, fault_names[fault], outcome.texts[fault]);
    }
    shrink_as_asked(history, &outcome);
}

static void generate(struct history *history, uint64_t seed) {
    const char *profile = getenv("HISTORY_PROFILE");
    (profile && strcmp(profile, "week") == 0 ? week_generate : history_generate)(history, seed);
}

static void tell_seed(struct totals *totals, unsigned long seed, bool twice) {
    struct history history;
    char name[32];
    generate(&history, seed);
    (void)snprintf(name, sizeof name, "seed %lu", seed);
    tell(totals, name, &history, twice);
}

static void totals_print(const struct totals *totals) {
    for (unsigned fault = 0; fault < FAULT_COUNT; fault++)
        if (totals->faults[fault]) printf("%6u %s\n", totals->faults[fault], fault_names[fault]);
    printf("Of %u answers, the model left open:", totals->answers);
    for (unsigned i = 1; i < EXEMPTION_COUNT; i++) printf(" %s %u", exemption_names[i], totals->exempt[i]);
    printf("\n%u of %u histories right\n", totals->histories - totals->wrong, totals->histories);
}

/* Runs the seeds of a text such as "7,100:20", or without `totals` only prints their steps. */
static void tell_seeds(struct totals *totals, const char *seeds, bool twice) {
    struct history history;
    for (char *rest; seeds; seeds = *rest == ',' ? rest + 1 : NULL) {
        const unsigned long first = strtoul(seeds, &rest, 10);
        const unsigned long count = *rest == ':' ? strtoul(rest + 1, &rest, 10) : 1;
        for (unsigned long seed = first; totals && seed < first + count; seed++) tell_seed(totals, seed, twice);
        for (unsigned long seed = first; !totals && seed < first + count; seed++) {
            generate(&history, seed);
            history_print(stdout, &history);
        }
    }
}

/* A line that is no history counts as a wrong one. */
static void tell_lines(struct totals *totals, const char *path, bool twice) {
    FILE *file = fopen(path, "r");
    struct history history;
    char line[8192], name[32];
    if (!file) perror(path);
    for (unsigned number = 1; file && fgets(line, sizeof line, file); number++) {
        (void)snprintf(name, sizeof name, "line %u", number);
        if (history_parse(&history, line)) {
            tell(totals, name, &history, twice);
            continue;
        }
        totals->histories++;
        totals->wrong++;
    }
    if (file) (void)fclose(file);
}

static int campaign(const char *seeds, const char *steps, const char *lines) {
    struct totals totals = {0};
    struct history history;
    struct buf file = {0};
    bool twice = getenv("HISTORY_TWICE") != NULL;
    if (steps && dir_read_path(&file, steps, 1 << 16) == OK) {
        buf_put_u8(&file, 0);
        steps = (const char *)file.data;
    }
    bool parsed = !steps || history_parse(&history, steps);
    buf_free(&file);
    if (!parsed) return 2;
    if (getenv("HISTORY_LIST")) {
        tell_seeds(NULL, seeds, false);
        return 0;
    }
    outcomes_begin();
    if (steps) tell(&totals, "history", &history, twice);
    if (lines) tell_lines(&totals, lines, twice);
    tell_seeds(&totals, seeds, twice);
    outcomes_end();
    totals_print(&totals);
    return totals.wrong > 0 || totals.histories == 0;
}

/* --- the fixed histories --- */

static void test_steps_as_text(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct history history, parsed;
        char texts[2][8192];
        (seed % 5 ? history_generate : week_generate)(&history, seed);
        for (int i = 0; i < 2; i++) {
            FILE *out = fmemopen(texts[i], sizeof texts[i], "w");
            history_print(out, i == 0 ? &history : &parsed);
            assert_int_equal(fclose(out), 0);
            assert_true(history_parse(&parsed, texts[i]));
        }
        assert_int_equal(parsed.count, history.count);
        assert_string_equal(texts[0], texts[1]);
    }
}

static void test_known(void **state) {
    const struct known *known = *state;
    struct history history;
    struct outcome outcome;
    assert_true(history_parse(&history, known->steps));
    outcome_of(&outcome, &history, (struct trial){0});
    for (size_t i = 0; i < history.count; i++) assert_false(outcome.skipped[i]);
    if (known->open && outcome.faults) skip();
    if (known->open) fail_msg("this fault is cured: say so in its row in histories/known*.c");
    if (outcome.faults)
        fail_msg("%s: %s. HISTORY='%s'", fault_names[first_of(outcome.faults)], outcome.texts[first_of(outcome.faults)],
                 known->steps);
}

/* The first seeds run twice. A model that leaves too much open would pass anything. */
static void test_seeds(void **state) {
    (void)state;
    struct totals totals = {0};
    for (size_t i = 0; i < known_seed_count; i++) tell_seed(&totals, known_seeds[i], i < 2);
    assert_int_equal(totals.wrong, 0);
    for (unsigned i = 1; i < EXEMPTION_COUNT; i++)
        if (100 * totals.exempt[i] > EXEMPT_PERCENT_MAX * totals.answers)
            fail_msg("the exemption %s covers %u of %u answers", exemption_names[i], totals.exempt[i], totals.answers);
}

static void test_twins(void **state) {
    (void)state;
    struct history history;
    struct outcome outcome;
    assert_true(history_parse(&history, "publish a2 o01 red b plain; publish a1 o1 green b tied; share b1 o0 c; recall a1 o1 id"));
    outcome_of(&outcome, &history, (struct trial){.twins = true});
    if (outcome.faults) fail_msg("%s", outcome.texts[first_of(outcome.faults)]);
    assert_int_equal(outcome.shown[B1][0], 0);
}

static int begin(void **state) {
    (void)state;
    outcomes_begin();
    return 0;
}

static int end(void **state) {
    (void)state;
    outcomes_end();
    return 0;
}

int main(int argc, char **argv) {
    static struct known rows[5 * KNOWN_MAX];
    static struct CMUnitTest tests[5 * KNOWN_MAX + 3] = {cmocka_unit_test(test_steps_as_text), cmocka_unit_test(test_seeds),
                                                         cmocka_unit_test(test_twins)};
    const char *seeds = getenv("HISTORY_SEEDS"), *steps = getenv("HISTORY"), *lines = getenv("HISTORY_EACH");
    if (seeds || steps || lines) return campaign(seeds, steps, lines);
    size_t count = 0;
    for (size_t i = 0; i < known_count; i++) rows[count++] = known_histories[i];
    for (size_t i = 0; i < lost_count; i++) rows[count++] = lost_histories[i];
    for (size_t i = 0; i < file_count; i++) rows[count++] = file_histories[i];
    for (size_t i = 0; i < week_count; i++) rows[count++] = week_histories[i];
    for (size_t i = 0; i < allowed_count; i++) rows[count++] = allowed_histories[i];
    for (size_t i = 0; i < count; i++)
        tests[3 + i] = (struct CMUnitTest){.name = rows[i].name, .test_func = test_known, .initial_state = &rows[i]};
    return _cmocka_run_group_tests("histories", tests, shards_choose(tests, count + 3, argc, argv), begin, end);
}
