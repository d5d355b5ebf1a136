/* web_markings: the operator's definitions of markings (DIR/markings.yaml), for objects that clients post. */
#ifndef NODE_WEB_MARKINGS_H
#define NODE_WEB_MARKINGS_H

#include "node/formats/markings/answers.h"

struct web;

/* Loads them from the current markings.yaml, over a connection of its own, into the empty `answers`. If the file cannot be read, no
   marking is defined, and the log says so. */
void web_markings_load(struct answers *answers, struct web *web);

#endif
