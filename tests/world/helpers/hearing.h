/* hearing: gives arbitrary bytes to the engine's handlers of partners' statements, as the fuzzer and its replay do.

   Agency a has a history with its partners b and c, so that the handlers find groups, agreements, requests and objects. An input is
   one statement to a: its author, the row of its type in the engine's table, the fields of its item, and its text. */
#ifndef TESTS_HEARING_H
#define TESTS_HEARING_H

#include "crypto/bytes.h"
#include "tests/world/world.h"

/* Opens the world. `seed` gets each statement of its history, in the form of an input. */
struct world *hearing_open(void (*seed)(struct bytes input));
/* Passes one input to a, and lets the nodes work on it. False: no partner could have sent it. */
bool hearing_take(struct world *world, struct bytes input);
/* Fails if a partner has got what a keeps to itself, or if a does not start from its disk. Then closes the world. */
void hearing_close(struct world *world);

#endif
