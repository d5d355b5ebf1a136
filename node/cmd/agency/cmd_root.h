/* cmd_root: declarations shared by the parts of `comity root`. */
#ifndef NODE_CMD_ROOT_H
#define NODE_CMD_ROOT_H

#include "node/cmd/agency/signer.h"
#include "node/identity/request.h"

enum outcome root_rotate(const struct invocation *invocation); /* cmd_root_rotate.c */
enum outcome root_offer(const struct invocation *invocation);
/* Returns in `out` a signer with the passphrase of the directory's own keys, which may differ from the next root key's
   passphrase. If none of these keys is left, the next root key's passphrase is used. */
enum outcome root_sealing(const struct invocation *invocation, const struct signer *next, struct signer *out);
/* Where the keys of a rotation go (of DIR_PATH_MAX each): the next root key stays where the one before it was kept, `opened`, and that one becomes the
   root key. */
enum err root_places(const struct invocation *invocation, const char *opened, char *root, char *next) MUST_USE;
enum outcome root_charter(const struct invocation *invocation); /* cmd_root_charter.c */
/* How many options of this name give this node by the beginning of its id? */
size_t root_naming(const struct invocation *invocation, const char *option, const struct agency_node *node);
/* Nodes that an ops key revoked: its thief may have done that, and somebody has to say so. Bit n of *restored: node n comes back. */
enum outcome root_suspended(const struct invocation *invocation, const struct agency *agency, unsigned *restored);
/* Prints the remaining steps for nodes that --restore has reinstated; `before`: the agency before the change. */
void root_restored_told(const struct invocation *invocation, const struct agency *before);
enum outcome root_passphrase(const struct invocation *invocation); /* cmd_root_passphrase.c */
enum outcome root_seal(const struct invocation *invocation);       /* cmd_root_seal.c */
/* Prints the result, as JSON or a sentence. */
void root_told(const struct invocation *invocation, const char *change, const struct request *request, bool running);

#endif
