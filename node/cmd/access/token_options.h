/* token_options: a token's rights as the options of `comity token add` and `comity token change` give them. */
#ifndef NODE_TOKEN_OPTIONS_H
#define NODE_TOKEN_OPTIONS_H

#include "node/access/tokens.h"
#include "node/cmd/cli/command.h"

/* Sets the rights that the options name, takes away those in --without, leaves the others, and checks that they fit together. The
   token's views may then point into the invocation. */
enum outcome token_options(const struct invocation *invocation, struct token *token) MUST_USE;

#endif
