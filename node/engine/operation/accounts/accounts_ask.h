/* accounts_ask: operators' requests about accounts, logins from browsers, and users' requests about their own accounts. */
#ifndef NODE_ACCOUNTS_ASK_H
#define NODE_ACCOUNTS_ASK_H

#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/answer.h"

#define SSO_NAME_PREFIX "sso." /* begins the name of each account from single sign-on */

/* Saves the console's users to disk (accounts_save), and notifies the agency's other nodes of the change. */
enum err accounts_keep(struct engine *engine);

/* --- accounts_login.c --- */
struct ask_login;
/* Checks the key that was derived from a passphrase, within the limits on attempts. `user` may be null, and is then refused like a
   wrong passphrase. */
enum err accounts_passphrase_check(struct engine *engine, struct client *client, const struct user *user,
                                   const struct ask_login *ask);
/* Gives the user new credentials, and ends the user's sessions and link. `factor` (null: no one-time codes) has its passphrase
   replaced by `key`, which is derived from the passphrase. */
struct factor;
enum err accounts_credentials_set(struct engine *engine, struct client *client, struct user *user, const uint8_t *key,
                                  struct factor *factor);
/* Charges a login attempt without a name to its address, and refunds one that succeeded. */
enum err accounts_attempt_charge(struct engine *engine, struct client *client, struct bytes address);
void accounts_attempt_refund(struct engine *engine, struct bytes address);
/* Starts a session for the user, and answers with [session bin, device bin, ends_ms uint]. `factor_ms`: when the user showed a
   second factor; 0: not at all. */
enum err accounts_let_in(struct engine *engine, struct client *client, const struct frame *frame, const struct user *user,
                         struct bytes address, uint64_t factor_ms);

#endif
