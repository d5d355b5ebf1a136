/* grading_option: parses the rating of a source and its information on the command line: "B2", "europol-4x4:A1", "uk-3x5x2:1AP". */
#ifndef NODE_GRADING_OPTION_H
#define NODE_GRADING_OPTION_H

#include "gossip/records/marks.h"
#include "node/cmd/cli/command.h"

/* The third part of a 3x5x2 grading says who may have the information. It is stored as a separate grading, so that versions that
   know only two parts still keep and show it. */
#define GRADING_3X5X2_HANDLING "uk-3x5x2:handling"

enum outcome grading_option(const struct invocation *invocation, struct marks *out) MUST_USE;

#endif
