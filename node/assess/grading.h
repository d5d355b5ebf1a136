/* grading: what the grade of a source and of its information means for a report's confidence. Each scheme has its own table, since
   one letter means different things in two schemes. A grade that says "cannot be judged" changes nothing. Pure. */
#ifndef NODE_GRADING_H
#define NODE_GRADING_H

#include "gossip/records/marks.h"

/* What the grades of a source and of its information mean for a report's confidence, both in percent. If an object has several
   gradings, the worst one applies. */
struct grading {
    /* the percentage by which the source's grade scales the report's confidence; 100 if the source has no grade */
    unsigned source;
    unsigned information; /* the confidence, in percent, that the grade of the information stands for; 0 if it has no grade */
};

struct grading grading_of(const struct marks *marks);

#endif
