/* repeats: options that may not be given twice with different values. Of most options the last value counts, so that a script can
   override its defaults. Where an option limits disclosure or rights, that would drop a limit in silence. Pure. */
#ifndef NODE_REPEATS_H
#define NODE_REPEATS_H

#include "node/cmd/cli/command.h"

/* Is it an error to give this option, which takes a value, first as `earlier` and then as `later`? */
bool repeats_conflict(const struct command_option *option, const char *earlier, const char *later);

#endif
