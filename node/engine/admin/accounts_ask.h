/* accounts_ask: operators' requests about accounts, logins from browsers, and users' requests about their own accounts. */
#ifndef NODE_ACCOUNTS_ASK_H
#define NODE_ACCOUNTS_ASK_H

#include "node/engine/policy/accounts.h"
#include "node/engine/runtime/answer.h"

/* Saves the console's users to disk (accounts_save), and notifies the agency's other nodes of the change. */
enum err accounts_keep(struct engine *engine) MUST_USE;

#endif
