/* first_pass: reads an input before it is published, as far as needed to judge its tables (intake_survey), and to find objects that
   mention others with a stricter label in the same input (node/formats/derived.h). */
#ifndef NODE_FIRST_PASS_H
#define NODE_FIRST_PASS_H

#include "node/formats/derived.h"

#define FIRST_PASS_HALVED_MIN (4 * 1024 * 1024) /* inputs of this size or more are scanned as two halves in parallel */
#define FIRST_PASS_FULL                                                                                                            \
    "has objects of several labels, and more than %u values and ids: no node can remember which is the strictest of each. "        \
    "Publish the objects of each label in a file of their own. Nothing was published" /* with STRICTEST_MAX */

/* `survey` may be null. ERR_LIMIT: FIRST_PASS_FULL. ERR_IO with errno, ERR_MEMORY. Faults of the input are left to its reading. */
enum err first_pass(struct derived *derived, struct survey *survey, struct intake_options *options, struct intake_input input,
                    uint64_t size, bool may_put_off);
/* Makes the full pass that was put off (derived_put_off). After an error, references to objects that it has not reached count as
   leading outside the input. */
enum err first_pass_whole(struct derived *derived, struct intake_input input);
/* Adds the input's labels and references to *prescan. Nothing else can start before that ends, so two threads share a large input.
   ERR_IO with errno, ERR_MEMORY. */
enum err first_pass_prescan(struct prescan *prescan, struct intake_input input, uint64_t size, uint64_t halved_min);

#endif
