/* guide: the tasks of officers and lawyers, in their words, with the command for each step: `comity help WORDS`. */
#ifndef NODE_GUIDE_H
#define NODE_GUIDE_H

#include <stdio.h>

#include "node/cmd/cli/command.h"

/* Prints the steps that have all these words, or other forms of them ("agencies"), or else those that have most; false: not even
   half of them stand in one. No words: all steps. */
bool guide_print(FILE *out, int count, char **words);

#endif
