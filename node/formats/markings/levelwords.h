/* levelwords: names of national and alliance levels in words ("NATO RESTRICTED", "VS - Nur für den Dienstgebrauch"), as the levels
   of gossip/records/marks.h. A word that several authorities use ("SECRET") is a level that is not understood. Pure. */
#ifndef NODE_LEVELWORDS_H
#define NODE_LEVELWORDS_H

#include "node/formats/markings/scheme.h"

/* The folded text (node/formats/text/fold.h) is such a name and nothing else. */
enum scheme_said levelwords_read(const char *folded, struct marks *marks) MUST_USE;

/* Such a name stands in a longer text: `text` as it was written, and folded. Words that mean something else in plain English count
   in capitals only. */
enum scheme_said levelwords_within(struct bytes text, const char *folded, struct marks *marks) MUST_USE;

#endif
