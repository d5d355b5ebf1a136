#include "tests/world/helpers/shards.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* Returns 0 if `shard` is no "K/N". */
static size_t shard_keep(struct CMUnitTest *tests, size_t count, const char *shard) {
    char *rest;
    const unsigned long number = strtoul(shard, &rest, 10);
    const unsigned long shards = *rest == '/' ? strtoul(rest + 1, nullptr, 10) : 0;
    size_t kept = 0;
    if (number == 0 || number > shards) return 0;
    for (size_t i = number - 1; i < count; i += shards) tests[kept++] = tests[i];
    return kept;
}

size_t shards_choose(struct CMUnitTest *tests, size_t count, int argc, char **argv) {
    if (argc == 1) return count;
    if (argc == 2 && argv[1][0] != '-') {
        cmocka_set_test_filter(argv[1]);
        return count;
    }
    const size_t kept = argc == 3 && strcmp(argv[1], "--shard") == 0 ? shard_keep(tests, count, argv[2]) : 0;
    if (kept > 0) return kept;
    (void)fprintf(stderr, "usage: %s [NAME | --shard K/N], where K is 1 to N\n", argv[0]);
    exit(2);
}
