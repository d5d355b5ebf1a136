/* trust_psk: `comity trust psk`: manages the pre-shared key with a partner, as a file that is delivered outside the mesh. */
#ifndef NODE_TRUST_PSK_H
#define NODE_TRUST_PSK_H

#include "node/cmd/cli/command.h"

enum outcome trust_psk(const struct invocation *invocation) MUST_USE;

#endif
