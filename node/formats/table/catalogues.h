/* catalogues: the layouts that ship with the program, for the lists of exploited vulnerabilities of CISA and of the EU. Pure. */
#ifndef NODE_CATALOGUES_H
#define NODE_CATALOGUES_H

#include "node/formats/table/table.h"

/* Is the row the header of one? Their rows are mostly sentences, so nothing else tells that they are tables. */
bool catalogues_fit_row(const struct csvrow *row);
/* If the header is one of theirs, gives each column its meaning, unless the operator or a layout has. */
void catalogues_settle(struct table *table);

#endif
