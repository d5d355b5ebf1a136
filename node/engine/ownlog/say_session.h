/* say_session: seals the statements on a link (say.h) from engine to engine. The network process, which holds the link's keys, sees
   which node answers but not the content. A session is a secret that one node has sealed to another, like an epoch, and signed. The
   first statement on a link carries this *opening*. PROTOCOL.md 6.9 */
#ifndef NODE_SAY_SESSION_H
#define NODE_SAY_SESSION_H

#include "crypto/agency.h"
#include "crypto/epoch.h"

#define SAY_SESSIONS_MAX 512 /* most sessions, inbound and outbound together; the least recently used one is evicted */
#define SAY_SESSION_MS   (24ull * 3600 * 1000)

struct engine;
struct frame;

/* A session key that encrypts direct messages in one direction, to or from one node. */
struct say_session {
    uint8_t node_id[NODE_ID_BYTES];
    enum { SAY_SESSION_NONE, SAY_SESSION_ASKED, SAY_SESSION_READY } state;
    bool out;
    bool told; /* outgoing sessions: `opening` (the encrypted session key) was sent over the current link */
    uint32_t prekey_id;
    unsigned strength;         /* outgoing sessions: the kinds of keys that protect the secret (gossip/records/strength.h) */
    uint64_t created_ms, used; /* wall time of creation; counter value at the last use, for LRU eviction */
    uint64_t serial;           /* distinguishes key process replies for different sessions in the same slot */
    uint8_t secret[EPOCH_SECRET_BYTES];
    uint8_t commitment[HASH_BYTES]; /* hash that identifies the session */
    uint8_t opening[EPOCH_HEAD_BYTES + EPOCH_SLOTS_MIN * EPOCH_SLOT_BYTES + SIGN_BYTES];
};

/* Encrypts `item` as direct message `number` to that node. ERR_BUSY: the session is being set up. ERR_DENIED: no session with that
   node is protected by the kinds of keys in `needs`. ERR_NO_PREKEY and other errors: nothing can be encrypted for the node. */
enum err say_seal(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t number, struct bytes item,
                  unsigned needs, struct buf *out) MUST_USE;
/* Decrypts a direct message from that node. ERR_BUSY: the session is being opened; retry the message after say_answered. Any other
   error: the message cannot be read, and the sender will repeat it with the encrypted session key. `again`: this is a retry after
   ERR_BUSY, which never replaces a newer session. */
enum err say_open(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t number, struct bytes sealed,
                  bool again, struct buf *out) MUST_USE;

/* Makes the next message to this node carry the encrypted session key again. */
void say_session_again(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
void say_key_restarted(struct engine *engine);
/* Handles the reply of the key process after it signed or opened a session; *ready is false if that failed. Returns the session's
   node; null: nothing has changed. */
const uint8_t *say_session_answered(struct engine *engine, uint64_t which, const struct frame *frame, bool *ready);

#endif
