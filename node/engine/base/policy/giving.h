/* giving: nobody grants more than they have. A console user may create or change only those accounts and tokens whose role, label,
   groups and rights lie within the user's own. approval/accounts.c says what a second person adds. The command line has
   everything. */
#ifndef NODE_GIVING_H
#define NODE_GIVING_H

#include "node/access/users.h"
#include "node/engine/base/runtime/principal.h"

struct engine;

/* Each returns null, or what lies beyond the giver's rights, as the end of a sentence that begins with "the account has". */
const char *giving_user_beyond(const struct engine *engine, const struct principal *giver, const struct user *user);
const char *giving_token_beyond(const struct engine *engine, const struct principal *giver, const struct token *token);
/* May the giver know the names of the groups in the token's collections? */
bool giving_groups_known(const struct engine *engine, const struct principal *giver, const struct token *token);

#endif
