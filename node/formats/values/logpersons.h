/* logpersons: finds stored identifiers and persons in a line of a log or list, for logscan.c. A person is found by a name together
   with the date of birth, never by a name alone. Pure. */
#ifndef NODE_LOGPERSONS_H
#define NODE_LOGPERSONS_H

#include "node/formats/values/logurl.h"

/* Reports each match as its term (term.h). */
void logpersons_look(struct logline *line);

#endif
