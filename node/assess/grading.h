/* grading: what the grade of a source and of its information means for a report's confidence. Each scheme has its own table, since
   one letter means different things in two schemes. A grade that says "cannot be judged" changes nothing. Pure. */
#ifndef NODE_GRADING_H
#define NODE_GRADING_H

#include "gossip/records/marks.h"

/* Both in percent. Of several gradings the worst counts. */
struct grading {
    unsigned source;      /* the factor for the report's confidence; 100 without a grade */
    unsigned information; /* the confidence that the grade stands for; 0 without a grade */
};

struct grading grading_of(const struct marks *marks);

#endif
