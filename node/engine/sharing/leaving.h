/* leaving: a share, request or answer may wait for weeks in the queue of statements. Like an object in the outbox, it is judged by
   the policy, agreements, rosters and permissions that hold when it leaves. */
#ifndef NODE_LEAVING_H
#define NODE_LEAVING_H

#include "node/engine/runtime/module.h"

statement_judge leaving_judge;

#endif
