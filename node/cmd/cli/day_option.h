/* day_option: a day on the command line, as "2031-01-31", in days since 1970. */
#ifndef NODE_DAY_OPTION_H
#define NODE_DAY_OPTION_H

#include "node/cmd/cli/command.h"

/* Parses the date; null gives 0. Prints an error if the date is invalid. */
enum outcome day_option(const struct invocation *invocation, const char *text, uint32_t *day) MUST_USE;

#endif
