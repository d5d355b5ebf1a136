/* Measures the look-up of one value over all days that a node remembers, with one file of COUNT fingerprints for each day. Only a
   few distinct files are created, each under several names. Prints "name value" lines.

   Usage: bench_observed FOLDER COUNT */
#include "crypto/random.h"
#include "node/formats/values/fingerprint.h"
#include "node/store/observed_file.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define DAYS     90 /* the most days that a node remembers: equals OBSERVED_DAYS_MAX */
#define MADE     6  /* number of distinct files that are created */
#define LOOK_UPS 20000

static int compare(const void *a, const void *b) {
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return x < y ? -1 : x > y;
}

/* This thread's processor time, which is meaningful even on a shared machine. */
static double seconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

/* Writes a file with half addresses and half hashes, most of them seen once. */
static bool file_make(const char *path, size_t count, const uint8_t *key, struct random *random) {
    uint64_t *entries = malloc(count * sizeof *entries);
    for (size_t i = 0; entries && i < count; i++) {
        uint64_t number = random_u64(random);
        entries[i] = (i % 2 ? number | FINGERPRINT_HASHED : (number >> 32) << 31) & ~0xffull;
        entries[i] |= observed_often(number % 4 ? 1 : number % 100 + 1);
    }
    if (entries) qsort(entries, count, sizeof *entries, compare);
    enum err err =
        entries ? observed_file_write(path, key, &(struct observed_sources){.entries = entries, .entry_count = count}) : ERR_MEMORY;
    free(entries);
    return err == OK;
}

int main(int argc, char **argv) {
    static struct observed_file *files[DAYS];
    static const uint8_t key[OBSERVED_KEY_BYTES] = {1};
    struct random random;
    char path[1100];
    size_t wrong = 0;
    if (argc != 3 || sodium_init() < 0) return 2;
    random_init_kernel(&random);
    for (size_t i = 0; i < DAYS; i++) {
        snprintf(path, sizeof path, "%s/observed-%zu", argv[1], i % MADE);
        if (i < MADE && !file_make(path, strtoull(argv[2], NULL, 10), key, &random)) return 1;
        if (observed_file_open(&files[i], path, key) != OK) return 1;
    }
    double begun = seconds();
    for (size_t i = 0; i < LOOK_UPS; i++) {
        uint64_t value = (random_u64(&random) | FINGERPRINT_HASHED) & ~0xffull, times, all = 0;
        for (size_t day = 0; day < DAYS; day++) {
            if (observed_file_find(files[day], value, value, &times) != OK) return 1;
            all += times;
        }
        wrong += all > 0;
    }
    printf("lookup_ms %.3f\nwrong_in_10000 %.2f\nday_mb %.2f\n", (seconds() - begun) * 1e3 / LOOK_UPS,
           (double)wrong * 1e4 / LOOK_UPS, (double)observed_file_bytes(files[0]) / 1e6);
    return 0;
}
