/* known: the histories of `make check`: faults that were found, cut down to the steps that matter, and some seeds. */
#ifndef TESTS_HISTORIES_KNOWN_H
#define TESTS_HISTORIES_KNOWN_H

#include <stddef.h>

#define KNOWN_MAX 300 /* in each table */
#define OPEN      true
#define CURED     false

struct known {
    const char *name, *steps;
    bool open; /* it still goes wrong: the test skips it, and fails once it is right */
};

extern const struct known known_histories[], lost_histories[], file_histories[], week_histories[], allowed_histories[];
extern const unsigned known_seeds[];
extern const size_t known_count, lost_count, file_count, week_count, allowed_count, known_seed_count;

#endif
