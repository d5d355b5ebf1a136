/* Files of observed values: seen values are found, unseen ones hardly ever, files can be merged, and damage is detected.
   COUNT=10000000 prints the cost of a day with that many values. */
#include "crypto/random.h"
#include "node/formats/values/fingerprint.h"
#include "node/formats/values/observable.h"
#include "node/store/observed_file.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

static char folder[] = "/tmp/comity-observed-XXXXXX";
static const uint8_t key[OBSERVED_KEY_BYTES] = {1, 2, 3}, hash_key[FINGERPRINT_KEY_BYTES] = {7};

static const char *path_of(const char *name) {
    static char path[100];
    snprintf(path, sizeof path, "%s/%s", folder, name);
    return path;
}

static uint64_t value_of(enum observable_kind kind, const char *text) {
    struct arena arena = {0};
    struct observable value;
    struct fingerprint_range range;
    const char *reason;
    assert_int_equal(observable_normalise(&value, kind, bytes_of_text(text), &arena, &reason), OK);
    assert_true(fingerprint_range(&range, hash_key, value));
    arena_free(&arena);
    return range.first;
}

static int compare(const void *a, const void *b) {
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return x < y ? -1 : x > y;
}

/* Makes entries from one of several disjoint sets. Every eighth is an address. */
static uint64_t *entries_make(size_t count, uint64_t seed, struct random *random) {
    uint8_t from[RANDOM_SEED_BYTES] = {0};
    uint64_t *entries = malloc(count * sizeof *entries);
    put_be64(from, seed);
    random_init_seed(random, from);
    for (size_t i = 0; i < count; i++) {
        uint64_t number = random_u64(random);
        entries[i] = (i % 8 ? number | FINGERPRINT_HASHED : (number & 0xffffffff) << 31) & ~0xffull;
        entries[i] |= observed_often(1 + number % 50);
    }
    qsort(entries, count, sizeof *entries, compare);
    return entries;
}

static struct observed_file *file_make(const char *name, const struct observed_sources *sources) {
    struct observed_file *file;
    assert_int_equal(observed_file_write(path_of(name), key, sources), OK);
    assert_int_equal(observed_file_open(&file, path_of(name), key), OK);
    return file;
}

static uint64_t times_in(const struct observed_file *file, uint64_t first, uint64_t last) {
    uint64_t times;
    assert_int_equal(observed_file_find(file, first, last, &times), OK);
    return times;
}

static void test_finds(void **state) {
    (void)state;
    static const size_t counts[] = {1, 2, 511, 512, 513, 33000, 100000};
    for (size_t c = 0; c < countof(counts); c++) {
        struct random random;
        uint64_t *entries = entries_make(counts[c], c, &random);
        struct observed_file *file = file_make("one", &(struct observed_sources){.entries = entries, .entry_count = counts[c]});
        for (size_t i = 0; i < counts[c]; i += 1 + counts[c] / 3000) {
            uint64_t at = entries[i] & ~0xffull;
            if (times_in(file, at, at) < observed_times(entries[i] & 0xff)) fail_msg("%zu of %zu is not found", i, counts[c]);
        }
        size_t wrong = 0;
        for (size_t i = 0; i < 20000; i++) {
            uint64_t other = random_u64(&random) | FINGERPRINT_HASHED;
            wrong += times_in(file, other, other) > 0;
        }
        assert_true(wrong <= 1); /* 0.02 false hits are expected */
        observed_file_close(file);
        free(entries);
    }
}

/* Two processes saw the same values, and their files are merged with a much larger one. */
static void test_joins(void **state) {
    (void)state;
    struct random random;
    uint64_t *many = entries_make(50000, 1, &random), few[3];
    few[0] = value_of(OBSERVABLE_IPV4, "10.1.2.3") | observed_often(1);
    few[1] = value_of(OBSERVABLE_IPV4, "10.1.2.9") | observed_often(7);
    few[2] = value_of(OBSERVABLE_DOMAIN, "c2.evil.example") | observed_often(30);
    const struct observed_sources some = {.entries = few, .entry_count = 3, .grows = true};
    struct observed_file *files[] = {file_make("a", &some), file_make("b", &some),
                                     file_make("c", &(struct observed_sources){.entries = many, .entry_count = 50000})};
    struct observed_file *all = file_make("all", &(struct observed_sources){.files = files, .file_count = 3});
    assert_int_equal(observed_file_count(all), 50003);
    uint64_t name = few[2] & ~0xffull, network = value_of(OBSERVABLE_IPV4, "10.1.2.0");
    assert_int_equal(observed_often(times_in(all, name, name)), observed_often(60));
    assert_int_equal(times_in(all, few[0] & ~0xffull, few[0] & ~0xffull), observed_times(observed_often(2)));
    assert_int_equal(times_in(all, network, network + (255ull << 31)), observed_times(1) + observed_times(observed_often(14)));
    assert_int_equal(times_in(all, network + (4ull << 31), network + (8ull << 31)), 0);
    assert_true(observed_file_bytes(all) < 50003 * 4);
    for (size_t i = 0; i < 3; i++) observed_file_close(files[i]);
    observed_file_close(all);
    free(many);
}

static void test_damage(void **state) {
    (void)state;
    struct random random;
    uint64_t *entries = entries_make(5000, 3, &random), times;
    static const uint8_t other[OBSERVED_KEY_BYTES] = {9};
    struct observed_file *file = file_make("d", &(struct observed_sources){.entries = entries, .entry_count = 5000});
    uint64_t size = observed_file_bytes(file), at = entries[0] & ~0xffull;
    observed_file_close(file);
    assert_int_equal(observed_file_open(&file, path_of("d"), other), ERR_CORRUPT);
    int fd = open(path_of("d"), O_RDWR);
    assert_int_equal(pwrite(fd, "x", 1, 40), 1);
    assert_int_equal(observed_file_open(&file, path_of("d"), key), OK);
    assert_int_equal(observed_file_find(file, at, at, &times), ERR_CORRUPT);
    observed_file_close(file);
    for (uint64_t cut = 0; cut < size; cut += 1 + size / 50) {
        assert_int_equal(ftruncate(fd, (off_t)(size - 1 - cut)), 0);
        assert_int_equal(observed_file_open(&file, path_of("d"), key), ERR_CORRUPT);
    }
    close(fd);
    assert_int_equal(observed_file_open(&file, path_of("none"), key), ERR_NOT_FOUND);
    free(entries);
}

/* Subdomains of a listed name, networks, and values that are not remembered. */
static void test_fingerprints(void **state) {
    (void)state;
    static const struct {
        enum observable_kind kind, asked_kind;
        const char *met, *asked;
        bool found;
    } cases[] = {
        {OBSERVABLE_DOMAIN, OBSERVABLE_DOMAIN, "a.b.evil.example", "evil.example", true},
        {OBSERVABLE_DOMAIN, OBSERVABLE_DOMAIN, "a.b.evil.example", "b.evil.example", true},
        {OBSERVABLE_DOMAIN, OBSERVABLE_DOMAIN, "evil.example", "a.evil.example", false},
        {OBSERVABLE_DOMAIN, OBSERVABLE_DOMAIN, "devil.example", "evil.example", false},
        {OBSERVABLE_IPV4, OBSERVABLE_IPV4, "198.51.100.7", "198.51.100.0/24", true},
        {OBSERVABLE_IPV4, OBSERVABLE_IPV4, "198.51.100.7", "198.51.100.8/29", false},
        {OBSERVABLE_IPV4, OBSERVABLE_IPV4, "198.51.100.7", "0.0.0.0/0", true},
        {OBSERVABLE_IPV6, OBSERVABLE_IPV6, "2001:db8::7", "2001:db8::/64", true},
        {OBSERVABLE_IPV6, OBSERVABLE_IPV6, "2001:db8::7", "2001:db8::/48", true},
        {OBSERVABLE_IPV6, OBSERVABLE_IPV6, "2001:db8::7", "2001:db8::8", false},
        {OBSERVABLE_URL, OBSERVABLE_URL, "http://evil.example/a", "http://evil.example/b", false},
        {OBSERVABLE_URL, OBSERVABLE_URL, "http://evil.example/a", "http://me@evil.example/a#top", true},
        {OBSERVABLE_EMAIL, OBSERVABLE_EMAIL, "BOX@evil.example", "Box@evil.example", true},
    };
    for (size_t i = 0; i < countof(cases); i++) {
        struct arena arena = {0};
        struct observable met, asked;
        struct fingerprint_range range;
        uint64_t all[FINGERPRINTS_MAX];
        const char *reason;
        bool found = false;
        assert_int_equal(observable_normalise(&met, cases[i].kind, bytes_of_text(cases[i].met), &arena, &reason), OK);
        assert_int_equal(observable_normalise(&asked, cases[i].asked_kind, bytes_of_text(cases[i].asked), &arena, &reason), OK);
        assert_true(fingerprint_range(&range, hash_key, asked));
        for (size_t k = fingerprints_of(all, hash_key, met); k > 0; k--)
            found = found || (all[k - 1] >= range.first && all[k - 1] <= range.last);
        if (found != cases[i].found) fail_msg("%s and %s", cases[i].met, cases[i].asked);
        arena_free(&arena);
    }
}

static double seconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

static void test_cost(void **state) {
    (void)state;
    const char *wanted = getenv("COUNT");
    size_t count = wanted ? strtoull(wanted, NULL, 10) : 200000;
    struct random random;
    uint64_t *entries = entries_make(count, 5, &random);
    double begun = seconds();
    struct observed_file *file = file_make("cost", &(struct observed_sources){.entries = entries, .entry_count = count});
    double wrote = seconds() - begun;
    assert_true(observed_file_bytes(file) < count * 35 / 10);
    begun = seconds();
    for (size_t i = 0; i < 20000; i++) times_in(file, entries[i * 7 % count], entries[i * 7 % count]);
    if (wanted)
        printf("%zu values: %.1f MB, written in %.2f s, %.1f us for each look-up\n", count, (double)observed_file_bytes(file) / 1e6,
               wrote, (seconds() - begun) * 1e6 / 20000);
    observed_file_close(file);
    free(entries);
}

static int begin(void **state) {
    (void)state;
    return mkdtemp(folder) ? 0 : -1;
}

static int end(void **state) {
    (void)state;
    static const char *const names[] = {"one", "a", "b", "c", "all", "d", "cost"};
    for (size_t i = 0; i < countof(names); i++) unlink(path_of(names[i]));
    return rmdir(folder);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_finds),        cmocka_unit_test(test_joins), cmocka_unit_test(test_damage),
        cmocka_unit_test(test_fingerprints), cmocka_unit_test(test_cost),
    };
    return cmocka_run_group_tests(tests, begin, end);
}
