/* Detecting a jump in a partner's volume. Uses simulated years of normal partners and of one abnormal partner, and the real lists
   and events of ../shared/data, replayed at one per day. */
#include "node/engine/holdings/blocking/volume.h"
#include "crypto/random.h"

#include <dirent.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define DAY     20000u /* number of the day on which each test starts */
#define YEARS   3
#define DAYS    (YEARS * 365)
#define QUARTER 91

/* A simulated partner and its results. */
struct replay {
    struct volume volume;
    uint64_t cursor;
    uint32_t alarms[DAYS]; /* the days with a false alarm, each of which the test releases from quarantine at once */
    size_t count;
};

static struct volume_verdict one_add(struct replay *replay, uint32_t today, uint32_t dated) {
    const struct volume_seen seen = {.today = today, .dated = dated, .values = 1, .cursor = ++replay->cursor};
    return volume_add(&replay->volume, &seen);
}

/* Adds one day's objects. Returns how many of them are quarantined after all have arrived. */
static uint32_t day_add(struct replay *replay, uint32_t today, uint32_t dated, uint32_t objects) {
    uint32_t held = 0;
    for (uint32_t i = 0; i < objects; i++) {
        struct volume_verdict verdict = one_add(replay, today, dated);
        if (verdict.word != VOLUME_USUAL) held += verdict.objects;
    }
    return held;
}

static void day_replay(struct replay *replay, uint32_t day, uint32_t objects) {
    if (day_add(replay, day, day, objects) == 0) return;
    volume_release(&replay->volume, day);
    replay->alarms[replay->count++] = day;
}

/* The number of false alarms in the worst quarter. */
static size_t alarms_most(const struct replay *replay) {
    size_t most = 0;
    for (size_t i = 0; i < replay->count; i++) {
        size_t near = 0;
        for (size_t j = i; j < replay->count && replay->alarms[j] < replay->alarms[i] + QUARTER; j++) near++;
        if (near > most) most = near;
    }
    return most;
}

/* --- models of normal partners --- */

typedef uint32_t partner_day(uint32_t day, struct random *random);

static uint32_t about(struct random *random, uint32_t usual) { return usual / 2 + (uint32_t)random_below(random, usual + 1); }
static uint32_t steady(uint32_t day, struct random *random) {
    (void)day;
    return about(random, 10);
}
static uint32_t weekly(uint32_t day, struct random *random) { return day % 7 < 5 ? about(random, day % 7 ? 40 : 120) : 0; }
static uint32_t monthly(uint32_t day, struct random *random) { return day % 30 == 12 ? about(random, 5000) : about(random, 10); }
static uint32_t growing(uint32_t day, struct random *random) { return about(random, 5 + day * day / 100); }
static uint32_t starting(uint32_t day, struct random *random) { return about(random, day < 200 ? 8 : 4000); }
static uint32_t holidays(uint32_t day, struct random *random) {
    uint32_t into = day % 180;
    return into < 21 ? 0 : into == 21 ? about(random, 600) : weekly(day, random);
}
static uint32_t rare(uint32_t day, struct random *random) { return day % 60 == 0 ? about(random, 300) : 0; }

static void test_partners(void **state) {
    static const struct {
        const char *name;
        partner_day *day;
        size_t alarms_max; /* the most false alarms allowed in three years */
    } partners[] = {{"steady", steady, 0},     {"weekly", weekly, 0},     {"monthly", monthly, 1}, {"growing", growing, 0},
                    {"starting", starting, 1}, {"holidays", holidays, 1}, {"rare", rare, 0}};
    static struct replay replay;
    (void)state;
    for (uint8_t seed = 1; seed <= 5; seed++)
        for (size_t i = 0; i < countof(partners); i++) {
            const uint8_t start[RANDOM_SEED_BYTES] = {seed};
            struct random random;
            random_init_seed(&random, start);
            memset(&replay, 0, sizeof replay);
            for (uint32_t day = 0; day < DAYS; day++) day_replay(&replay, DAY + day, partners[i].day(day, &random));
            if (replay.count > partners[i].alarms_max)
                fail_msg("%s, seed %d: %zu false alarms, the first on day %u", partners[i].name, (int)seed, replay.count,
                         replay.alarms[0] - DAY);
        }
}

/* --- a sudden jump in volume --- */

static void usual_days(struct replay *replay, uint32_t days) {
    memset(replay, 0, sizeof *replay);
    for (uint32_t day = 0; day < days; day++) assert_int_equal(day_add(replay, DAY + day, DAY + day, 10), 0);
}

static void test_jump(void **state) {
    static struct replay replay;
    (void)state;
    for (uint32_t days = VOLUME_DAYS_KNOWN; days < 400; days += 37) {
        usual_days(&replay, days);
        assert_true(day_add(&replay, DAY + days, DAY + days, 170000) >= 170000 - 100);
        /* The high volume continues for a week, and still does not count as normal. */
        for (uint32_t more = 1; more < 7; more++)
            assert_true(day_add(&replay, DAY + days + more, DAY + days + more, 170000) >= 170000 - 100);
        /* Once an operator releases the quarantined objects, the high volume counts as normal. */
        volume_release(&replay.volume, DAY + days + 6);
        assert_int_equal(day_add(&replay, DAY + days + 6, DAY + days + 6, 50000), 0);
        assert_int_equal(day_add(&replay, DAY + days + 7, DAY + days + 7, 170000), 0);
    }
}

/* A few trial values are no measure for the first real list. That list is a measure for the next ones. */
static void test_trial(void **state) {
    static struct replay replay;
    (void)state;
    for (uint32_t days = VOLUME_DAYS_KNOWN; days < VOLUME_TRIAL_DAYS; days++) {
        usual_days(&replay, days);
        assert_int_equal(day_add(&replay, DAY + days, DAY + days, 2000), 0);
        assert_true(day_add(&replay, DAY + days + 1, DAY + days + 1, 250000) > 240000);
    }
    memset(&replay, 0, sizeof replay);
    for (uint32_t week = 0; week < 20; week++) assert_int_equal(day_add(&replay, DAY + 7 * week, DAY + 7 * week, 1), 0);
    assert_int_equal(day_add(&replay, DAY + 140, DAY + 140, 2000), 0);
    usual_days(&replay, VOLUME_TRIAL_DAYS);
    assert_true(day_add(&replay, DAY + VOLUME_TRIAL_DAYS, DAY + VOLUME_TRIAL_DAYS, 2000) > 1900);
}

/* Neither backdated objects nor one object with very many values can hide a jump. */
static void test_hidden(void **state) {
    static struct replay replay;
    (void)state;
    usual_days(&replay, 60);
    uint32_t held = 0;
    for (uint32_t i = 0; i < 170000; i++) {
        struct volume_verdict verdict = one_add(&replay, DAY + 60, DAY - 700 + i % 740);
        if (verdict.word != VOLUME_USUAL) held += verdict.objects;
    }
    assert_true(held > 169000);
    usual_days(&replay, 60);
    const struct volume_seen large = {.today = DAY + 60, .dated = DAY + 60, .values = 1000, .cursor = ++replay.cursor};
    assert_int_equal(volume_add(&replay.volume, &large).word, VOLUME_BEGINS);
}

/* --- backlogs, long absences, and missing or future dates --- */

static void test_history(void **state) {
    static struct replay replay;
    static const uint8_t seed[RANDOM_SEED_BYTES] = {7};
    struct random random;
    (void)state;
    random_init_seed(&random, seed);
    memset(&replay, 0, sizeof replay);
    /* Two years of history arrive in a minute, out of order, including days with thousands of values. */
    for (uint32_t i = 0; i < 730 * 20; i++)
        assert_int_equal(one_add(&replay, DAY, DAY - 1 - (uint32_t)random_below(&random, 730)).word, VOLUME_USUAL);
    assert_int_equal(day_add(&replay, DAY, DAY - 40, 3000), 0);
    /* The backlog has established the partner's normal volume, so a jump is detected. */
    assert_true(day_add(&replay, DAY, DAY, 170000) >= 170000 - 100);
}

/* Objects that an older version stored count as history, just like those seen arriving. */
static void test_past(void **state) {
    static struct replay replay;
    (void)state;
    memset(&replay, 0, sizeof replay);
    for (uint32_t day = 1; day < 50; day++) volume_past(&replay.volume, DAY - day, 10);
    assert_int_equal(day_add(&replay, DAY, DAY, 40), 0);
    assert_true(day_add(&replay, DAY, DAY, 1000) > 900);
}

static void test_absence(void **state) {
    static struct replay replay;
    (void)state;
    usual_days(&replay, 60);
    /* Three months later the whole backlog arrives, newest first. */
    for (uint32_t back = 0; back < 90; back++) assert_int_equal(day_add(&replay, DAY + 150, DAY + 150 - back, 30), 0);
    /* A jump in volume is still detected when it is part of a backlog. */
    usual_days(&replay, 60);
    for (uint32_t day = 60; day < 67; day++) {
        uint32_t objects = day == 63 ? 5000 : 10, held = day_add(&replay, DAY + 67, DAY + day, objects);
        assert_true(day == 63 ? held >= 4900 : held == 0);
    }
}

static void test_first_days(void **state) {
    static struct replay replay;
    (void)state;
    memset(&replay, 0, sizeof replay);
    assert_int_equal(day_add(&replay, DAY, DAY, 100000), 0);
    assert_int_equal(day_add(&replay, DAY + 1, 0, 50), 0);              /* an undated object counts as today's */
    assert_int_equal(day_add(&replay, DAY + 2, DAY + 2000, 100000), 0); /* an object dated in the future counts as today's */
    assert_int_equal(replay.volume.newest, DAY + 2);
}

/* --- on disk --- */

static void test_disk(void **state) {
    static struct replay replay;
    static struct volume read;
    struct buf out = {0};
    (void)state;
    usual_days(&replay, 400);
    day_add(&replay, DAY + 400, DAY + 400, 2000);
    volume_write(&out, &replay.volume);
    assert_int_equal(volume_read(&read, bytes_of_buf(&out)), OK);
    assert_memory_equal(read.counts, replay.volume.counts, sizeof read.counts);
    assert_int_equal(read.settled, replay.volume.settled);
    /* The jump goes on after a restart. */
    replay.volume = read;
    assert_true(day_add(&replay, DAY + 400, DAY + 400, 1000) == 1000);
    for (size_t size = 0; size < out.size; size += 3)
        if (volume_read(&read, bytes_of(out.data, size)) == OK) assert_true(size >= 21 && (size - 21) % 8 == 0);
    out.data[0] = 9;
    assert_int_equal(volume_read(&read, bytes_of_buf(&out)), ERR_FORMAT);
    buf_free(&out);
}

/* --- real lists --- */

static uint32_t file_lines(const char *folder, const char *name) {
    char path[1024];
    uint32_t lines = 0;
    snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "r");
    for (int c; file && (c = getc(file)) != EOF;) lines += c == '\n';
    if (file) fclose(file);
    return lines;
}

static int by_name(const struct dirent **a, const struct dirent **b) { return strcmp((*a)->d_name, (*b)->d_name); }

/* ESET's lists of hashes: a folder for each campaign, one published every four days. */
static void test_real_lists(void **state) {
    static const char folder[] = "../shared/data/lists/eset-hashes";
    static struct replay replay;
    struct dirent **campaigns, **files;
    (void)state;
    int count = scandir(folder, &campaigns, NULL, by_name);
    if (count < 0) {
        print_message("skipped: %s is not here\n", folder);
        skip();
    }
    memset(&replay, 0, sizeof replay);
    for (int i = 0; i < count; i++) {
        char inner[512];
        uint32_t lines = 0;
        snprintf(inner, sizeof inner, "%s/%s", folder, campaigns[i]->d_name);
        int inside = campaigns[i]->d_name[0] == '.' ? 0 : scandir(inner, &files, NULL, by_name);
        for (int j = 0; j < inside; j++) {
            if (files[j]->d_name[0] != '.') lines += file_lines(inner, files[j]->d_name);
            free(files[j]);
        }
        if (inside > 0) free(files);
        if (lines > 0) day_replay(&replay, DAY + 4 * (uint32_t)i, lines);
        free(campaigns[i]);
    }
    free(campaigns);
    assert_true(replay.cursor > 10000);
    assert_true(alarms_most(&replay) <= 1);
}

/* Maltrail's trails: one malware family each day, from 1 to 154,000 values, in a tar archive. */
static void test_real_trails(void **state) {
    static struct replay replay;
    static char block[512];
    (void)state;
    FILE *pipe = popen("zstd -dcq ../shared/data/lists/maltrail/*.tar.zst 2>/dev/null", "r");
    uint32_t day = 0;
    memset(&replay, 0, sizeof replay);
    while (pipe && day < DAYS && fread(block, sizeof block, 1, pipe) == 1) {
        bool file = block[156] == '0';
        uint64_t size = strtoull(block + 124, NULL, 8), blocks = (size + 511) / 512;
        uint32_t lines = 0;
        while (blocks-- > 0 && fread(block, sizeof block, 1, pipe) == 1)
            for (size_t i = 0; i < sizeof block; i++) lines += block[i] == '\n';
        if (file) day_replay(&replay, DAY + day++, lines);
    }
    if (pipe) pclose(pipe);
    if (day == 0) {
        print_message("skipped: ../shared/data/lists/maltrail is not here\n");
        skip();
    }
    assert_true(day > 1000);
    assert_true(alarms_most(&replay) <= 1);
}

/* --- real events --- */

struct event {
    uint32_t day, values;
};

static int by_day(const void *a, const void *b) {
    const struct event *x = a, *y = b;
    return x->day < y->day ? -1 : x->day > y->day;
}

/* Reads an event's date and its number of attributes. */
static struct event event_read(const char *path) {
    static char text[4 * 1024 * 1024];
    struct event event = {0};
    FILE *file = fopen(path, "r");
    size_t size = file ? fread(text, 1, sizeof text - 1, file) : 0;
    if (file) fclose(file);
    text[size] = 0;
    const char *date = strstr(text, "\"date\": \"");
    if (!date) return event;
    char *end;
    unsigned long year = strtoul(date + 9, &end, 10), month = strtoul(end + 1, &end, 10), day = strtoul(end + 1, NULL, 10);
    event.day = (uint32_t)(year * 365 + (month - 1) * 30 + day);
    for (const char *at = text; (at = strstr(at, "\"to_ids\"")); at++) event.values++;
    return event;
}

/* ESET's MISP events, each published on its date, by one partner. */
static void test_real_events(void **state) {
    static struct replay replay;
    static struct event events[256];
    size_t count = 0;
    char path[1024];
    (void)state;
    FILE *pipe = popen("ls ../shared/data/misp/eset-events/*/*.json 2>/dev/null", "r");
    while (pipe && count < 256 && fgets(path, sizeof path, pipe)) {
        path[strcspn(path, "\n")] = 0;
        events[count] = event_read(path);
        count += events[count].values > 0;
    }
    if (pipe) pclose(pipe);
    if (count == 0) {
        print_message("skipped: ../shared/data/misp is not here\n");
        skip();
    }
    qsort(events, count, sizeof *events, by_day);
    memset(&replay, 0, sizeof replay);
    for (size_t i = 0; i < count; i++) day_replay(&replay, events[i].day, events[i].values);
    assert_true(replay.cursor > 1000);
    assert_true(alarms_most(&replay) <= 1);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_partners),    cmocka_unit_test(test_jump),        cmocka_unit_test(test_hidden),
        cmocka_unit_test(test_history),     cmocka_unit_test(test_past),        cmocka_unit_test(test_absence),
        cmocka_unit_test(test_first_days),  cmocka_unit_test(test_disk),        cmocka_unit_test(test_real_lists),
        cmocka_unit_test(test_real_trails), cmocka_unit_test(test_real_events), cmocka_unit_test(test_trial),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
