/* tokend: a process that signs with one key in a PKCS#11 token, and has no secret but its PIN. The key process starts it before it
   enters its sandbox, from which no token can be reached, and asks it over a channel of theirs. It outlives a token that is pulled
   out, and goes on when that is back.

   The first frame is FRAME_SETTINGS: struct tokend_options. FRAME_READY follows, or FRAME_FATAL with the
   reason: without `patient` when the key cannot be used at once, otherwise never. Then FRAME_KEY_SIGN with a string of
   crypto/sign.h is answered, in order, by FRAME_KEY_SIGNED or FRAME_KEY_REFUSED. While the token is away a patient one refuses
   (ERR_CLOSED), and the other lets wait. */
#ifndef NODE_TOKEND_H
#define NODE_TOKEND_H

#include "gossip/codec/schema.h"
#include "node/control/frame.h"
#include "node/base/log.h"
#include "node/identity/keyref.h"

int tokend_main(int parent_fd);

#define TOKEND_WHY_BYTES 600
/* The tag of a FRAME_KEY_REFUSED that answers nothing, and of one that is no `patient` process's: the token went away (ERR_CLOSED),
   or is back (OK). The key process hands it on to the engine. */
#define TOKEND_NEWS_TAG ((uint64_t)10 << 56)

/* The key process's side: one for each of its keys that lives in a token. */
struct tokend {
    struct channel channel; /* fd -1: there is none */
    struct keyref ref;
};

struct tokend_options {
    struct bytes file; /* the keyref */
    struct bytes pin;
    enum log_level log_level;
    bool patient;
};
SCHEMA_FOR(tokend_options);

/* Starts the process, and waits until it is ready. `why` says what keeps it from signing. ERR_PASSPHRASE: the PIN, or none was
   given. */
enum err tokend_start(struct tokend *out, const struct tokend_options *options, char why[static TOKEND_WHY_BYTES]) MUST_USE;
enum err tokend_ask(struct tokend *tokend, uint64_t tag, const struct sign_subject *subject) MUST_USE;
void tokend_stop(struct tokend *tokend);

#endif
