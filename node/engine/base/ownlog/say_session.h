/* say_session: encrypts the statements that are sent directly over a link (say.h), from engine to engine. So the network process,
   which holds the link's keys, sees which node sends a statement but not its content. A session is a secret key that one node has
   sealed to another, like an epoch's, and signed. The sealed and signed key is called the *opening*; the first statement on a link
   carries it. PROTOCOL.md 6.9 */
#ifndef NODE_SAY_SESSION_H
#define NODE_SAY_SESSION_H

#include "crypto/agency.h"
#include "crypto/epoch.h"
#include "crypto/units.h"

#define SAY_SESSIONS_MAX 512 /* most sessions, inbound and outbound together; the least recently used one is evicted */
#define SAY_SESSION_MS   DAY_MS

struct engine;
struct frame;

/* A session key that encrypts direct messages in one direction, to or from one node. */
struct say_session {
    uint8_t node_id[NODE_ID_BYTES];
    enum { SAY_SESSION_NONE, SAY_SESSION_ASKED, SAY_SESSION_READY } state;
    bool out;
    bool told; /* outgoing sessions: `opening` (the encrypted session key) was sent over the current link */
    uint32_t prekey_id;
    /* for an outgoing session: the kinds of keys (ML-KEM, pre-shared) with which the session key was encrypted
       (gossip/records/strength.h) */
    unsigned strength;
    /* created_ms: wall time at which this session key was made. used: the value of a counter at the session's last use, so that the
       least recently used session can be replaced */
    uint64_t created_ms, used;
    /* unique number of this session, so that a reply of the key process is not taken for a later session in the same slot */
    uint64_t serial;
    uint8_t secret[EPOCH_SECRET_BYTES];
    uint8_t commitment[HASH_BYTES]; /* hash that identifies the session */
    uint8_t opening[EPOCH_HEAD_BYTES + EPOCH_SLOTS_MIN * EPOCH_SLOT_BYTES + SIGN_BYTES];
};

/* Encrypts `item` into `out` as message `number` for direct delivery to the node `node_id`, under a session key. ERR_BUSY: the
   session is being set up. ERR_DENIED: no session with that node is protected by the kinds of keys in `needs`. ERR_NO_PREKEY and
   other errors: nothing can be encrypted for the node. */
enum err say_seal(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t number, struct bytes item,
                  unsigned needs, struct buf *out);
/* Decrypts a direct message from that node. ERR_BUSY: the session is being opened; retry the message after say_answered. Any other
   error: the message cannot be read, and the sender will repeat it with the encrypted session key. `again`: this is a retry after
   ERR_BUSY, which never replaces a newer session. */
enum err say_open(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t number, struct bytes sealed,
                  bool again, struct buf *out);

/* Makes the next message to this node carry the encrypted session key again. */
void say_session_again(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
void say_key_restarted(struct engine *engine);
/* Handles the reply of the key process after it signed or opened a session; *ready is false if that failed. Returns the session's
   node; null: nothing has changed. */
const uint8_t *say_session_answered(struct engine *engine, uint64_t which, const struct frame *frame, bool *ready);

#endif
