/* guide: the tasks of officers and lawyers, in their words, with the command for each step: `comity help WORDS`. */
#ifndef NODE_GUIDE_H
#define NODE_GUIDE_H

#include <stdio.h>

#include "node/cmd/cli/command.h"

/* For `comity help WORDS`: prints the steps of the task guide that contain all these words, also in inflected forms ("agencies" for
   "agency"), or else the steps that contain the most of them. False if no step has even half of the words. Without words, prints
   all steps. */
bool guide_print(FILE *out, int count, char **words);

/* Is this whole word one of the search terms of a step? */
bool guide_knows(const char *word);

#endif
