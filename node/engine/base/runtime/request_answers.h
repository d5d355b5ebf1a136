/* request_answers: declares each function that answers a request, as its row in node/control/requests.h names it. */
#ifndef NODE_REQUEST_ANSWERS_H
#define NODE_REQUEST_ANSWERS_H

#include "node/engine/base/runtime/answer.h"

#define REQUEST(number, type, name, body, roles, flags, function, ...) request_answer function;
#define VERBS(number, type)
#define VERB(type, verb, name, body, roles, flags, function, ...) request_answer function;
#include "node/control/requests.h"
#undef REQUEST
#undef VERBS
#undef VERB

#endif
