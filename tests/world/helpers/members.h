/* members: founding the community "net" in a world, and asking its members. */
#ifndef TESTS_WORLD_MEMBERS_H
#define TESTS_WORLD_MEMBERS_H

#include "tests/world/world.h"

#define FINGERPRINT_BYTES 40

#define assert_says(world, node, line, text)                                                                                       \
    do {                                                                                                                           \
        if (!members_says(world, node, line, text)) fail_msg("no '%s' in: %s", text, world_said(world));                           \
    } while (0)
#define assert_silent(world, node, line, text)                                                                                     \
    do {                                                                                                                           \
        if (members_says(world, node, line, text)) fail_msg("'%s' in: %s", text, world_said(world));                               \
    } while (0)

bool members_says(struct world *world, size_t node, const char *line, const char *text);
bool members_nobody(size_t by, size_t whom); /* for world_open_where */
void members_fingerprint_take(char out[static FINGERPRINT_BYTES], const char *json);
/* Files the cards of the nodes `first` to `last`, and returns the options of `group add`. */
const char *members_cards_file(struct world *world, size_t first, size_t last);
void members_join(struct world *world, size_t admin, size_t first, size_t last);
void members_admit(struct world *world, size_t first, size_t last);
/* a is the one admin, and the nodes up to `last` are members. */
struct world *members_founded(size_t nodes, size_t last, uint64_t seed);
void members_carry_nothing(struct world *world); /* neither a nor b is a carrier */
void members_policy_set(struct world *world, size_t node, const char *text);

#endif
