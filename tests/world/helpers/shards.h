/* shards: the command line of a long test, which runs as several processes (SHARDS in tests/builds.py). */
#ifndef TESTS_WORLD_HELPERS_SHARDS_H
#define TESTS_WORLD_HELPERS_SHARDS_H

#include <stddef.h>

struct CMUnitTest;

/* Moves the cases that the arguments choose to the front, and returns their number. `--shard 3/12` chooses every twelfth, from the
   third on. A single argument becomes cmocka's filter of names. Other arguments end the program with its usage. */
size_t shards_choose(struct CMUnitTest *tests, size_t count, int argc, char **argv);

#endif
