/* keyd: the key process: holds the identity and prekey secrets; signs and opens slots, nothing else. It reads DIR/node.key before it
   enters its sandbox, and then neither files nor network. */
#ifndef NODE_KEYD_H
#define NODE_KEYD_H

#include "gossip/codec/schema.h"
#include "node/base/dir.h"
#include "node/base/log.h"

/* FRAME_SETTINGS of the key role. */
struct keyd_settings {
    enum log_level log_level;
    char key_path[DIR_PATH_MAX];
    struct bytes passphrase; /* borrowed, as the next */
    struct bytes ops_pin;    /* of the PKCS#11 token with the ops key, where it lives in one */
    struct bytes node_pin;   /* likewise with the node's signing key */
};
SCHEMA_FOR(keyd_settings);
const struct schema *key_sign_schema(void); /* FRAME_KEY_SIGN: a struct sign_subject without its agency, which is the key's */

/* The key process in steps: key_main takes them in a process of its own, a test beside the engines that it runs. `parent_fd` as for every
   role (node/process/proc.h). `clock` may be null and outlives it. Null: there is no parent, or no memory. */
struct clock;
struct keyd;
struct keyd *keyd_new(int parent_fd, const struct clock *clock);
int keyd_open(struct keyd *keyd); /* reads the key files; 0, or the exit code that the parent was told */
enum err
keyd_begin(struct keyd *keyd) MUST_USE; /* the sandbox is closed: the network process gets its key, the parent hears "ready" */
/* Waits for questions, at most so long (-1: for ever), and answers them. False: there were none. */
bool keyd_round(struct keyd *keyd, int wait_ms);
void keyd_free(struct keyd *keyd);

#endif
