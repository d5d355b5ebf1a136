/* logpersons: finds stored identifiers and persons in a line of a log or list, for logscan.c. A person is found by a name together
   with the date of birth, never by a name alone. Pure. */
#ifndef NODE_LOGPERSONS_H
#define NODE_LOGPERSONS_H

#include "node/formats/values/logurl.h"

/* Reports each match as its term (term.h). */
void logpersons_look(struct logline *line);
/* The same for a passport's machine-readable lines that end in this line. `before`: the text before the line. */
void logpersons_zone(const struct logline *line, struct bytes before);

#endif
