/* reload: puts DIR/policy.yaml and DIR/hooks.yaml in force while the node runs. Both files are checked before either takes effect.
   */
#ifndef NODE_RELOAD_H
#define NODE_RELOAD_H

#include "node/engine/base/policy/policy_file.h"

struct client;
struct engine;

/* Is DIR/policy.yaml valid or absent? Otherwise `message` says why not. */
enum err reload_policy_check(const struct engine *engine, char message[static POLICY_FILE_ERROR_MAX]);

/* Reloads DIR/policy.yaml and puts it in force, as a start of the node would. After an error the running policy is unchanged.
   `by_signal`: the client only passes on a SIGHUP, so it is not named as the origin of the change. `client` is null for a sibling's
   file. */
enum err reload_policy(struct engine *engine, const struct client *client, bool by_signal, bool *changed,
                       char message[static POLICY_FILE_ERROR_MAX]);

/* Puts a policy file in force that another node of this agency has sent, and lets waiting work see that an edited one has
   changed. */
void reload_work(struct engine *engine);

#endif
