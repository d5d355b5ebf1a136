/* office: the data that officers view in the console: groups, recalls, and the disclosure ledger, newest rows first. */
#ifndef NODE_OFFICE_H
#define NODE_OFFICE_H

#include "node/engine/base/runtime/answer.h"

#endif
