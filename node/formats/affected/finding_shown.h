/* finding_shown: the two cells of a sender's row that a constituent's page may show. That page speaks in this agency's name, so it
   must not repeat whatever a sender has typed. Pure. */
#ifndef NODE_FINDING_SHOWN_H
#define NODE_FINDING_SHOWN_H

#include "node/formats/affected/host_state.h"

/* The CVE number, or the well-known name of a malware or service among the name's words. Empty: it has neither. */
struct bytes finding_shown_problem(const struct problem_name *name);
/* The row's URL, if that is a page at the affected host itself. Otherwise empty. */
struct bytes finding_shown_url(const struct finding *row);

#endif
