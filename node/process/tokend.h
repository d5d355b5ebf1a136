/* tokend: a process that signs with one key in a PKCS#11 token, and has no secret except its PIN. The key process starts it before
   entering its own sandbox, from which no token can be reached, and talks to it over a private channel. It survives the removal of
   the token, and resumes when the token is back.

   The first frame is FRAME_SETTINGS: struct tokend_options. The reply is FRAME_READY, or FRAME_FATAL with the reason if the key
   cannot be used at once; a `patient` process fails only if the PIN is refused. Each FRAME_KEY_SIGN, with a string of
   crypto/sign.h, is then answered in order by FRAME_KEY_SIGNED or FRAME_KEY_REFUSED. While the token is absent, a `patient` process
   refuses requests (ERR_CLOSED); any other queues them. */
#ifndef NODE_TOKEND_H
#define NODE_TOKEND_H

#include "gossip/codec/schema.h"
#include "node/control/frame.h"
#include "node/base/log.h"
#include "node/identity/keyref.h"

int tokend_main(int parent_fd);

#define TOKEND_WHY_BYTES 600
/* The tag of a FRAME_KEY_REFUSED that answers no request, but reports that the PKCS#11 token was removed (ERR_CLOSED) or is back
   (OK). The process that signs with the token sends it, unless started with the option `patient`. The key process forwards it to
   the engine. */
#define TOKEND_NEWS_TAG ((uint64_t)10 << 56)

/* The key process's handle of a child process that signs with a PKCS#11 token; there is one for each key in a token. */
struct tokend {
    /* connection to the child process that signs with the PKCS#11 token; fd -1: no such process is running */
    struct channel channel;
    struct keyref ref;
};

struct tokend_options {
    struct bytes file; /* contents of the file that says where the key is (node/identity/keyref.h) */
    struct bytes pin;
    enum log_level log_level;
    bool patient;
};
SCHEMA_FOR(tokend_options);

/* Starts the process and waits until it is ready. On failure, `why` has the reason. ERR_PASSPHRASE: the PIN is wrong or missing. */
enum err tokend_start(struct tokend *out, const struct tokend_options *options, char why[static TOKEND_WHY_BYTES]);
enum err tokend_ask(struct tokend *tokend, uint64_t tag, const struct sign_subject *subject);
void tokend_stop(struct tokend *tokend);

#endif
