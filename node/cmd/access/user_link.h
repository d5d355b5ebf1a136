/* user_link: the one-time link with which a console user chooses a passphrase. */
#ifndef NODE_USER_LINK_H
#define NODE_USER_LINK_H

#include "node/cmd/cli/cmd.h"

/* Prints the link from the end of the node's reply to "user add", "user link" or "user reset". */
enum outcome user_link_say(const struct invocation *invocation, struct bytes name, struct bytes done);

#endif
