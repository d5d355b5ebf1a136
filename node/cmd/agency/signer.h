/* signer: the key that signs a record of the own agency's chain: DIR/ops.key, DIR/root.key, DIR/root-next.key, or a file that --key names. */
#ifndef NODE_SIGNER_H
#define NODE_SIGNER_H

#include "crypto/keyfile.h"
#include "node/cmd/cli/command.h"
#include "node/base/dir.h"
#include "node/identity/passphrase.h"
#include "node/cmd/agency/token_key.h"
#include "node/identity/request.h"

struct signer {
    struct keyfile *keys;         /* guarded; without a seed when the key lives in a token */
    struct keyref ref;            /* where it does; kind 0: it does not */
    struct token_key token;       /* open when that key is to sign */
    struct passphrase passphrase; /* that opened it; a file sealed anew gets it again */
    char path[DIR_PATH_MAX];
    struct sign_key key; /* the one of `keys` or `token` that is entitled to sign this record */
    bool recovery;       /* the file at `path` needs the recovery phrase */
    bool next;           /* it is the next root key that is opened: its passphrase is its own */
};

/* Opens the first key file that may sign this request; says so when there is none. Release with signer_close, also after a failure. */
enum outcome signer_open(struct signer *out, const struct invocation *invocation, const struct request *request) MUST_USE;
/* Does this passphrase open the file? Then the signer has both; a file that needs none leaves the signer without one. */
bool signer_opens(struct signer *out, const char *path, const struct passphrase *passphrase);
/* Opens one file of this kind (0: of any), for whatever use; set `next` before for the next root key. */
enum outcome signer_open_file(struct signer *out, const struct invocation *invocation, const char *path,
                              enum keyfile_kind kind) MUST_USE;
/* FILE.next beside an opened FILE is what follows it (`comity root rotate`, `offer`). Once the chain has its key in force it takes
   FILE's place, on disk and in *signer; before, nothing happens. *waiting, if given, gets a waiting one: guarded memory of the
   caller's, kind 0 when there is none. ERR_EXISTS: what waits there follows another key. */
enum err signer_settle(struct signer *signer, const struct agency *agency, struct keyfile *waiting) MUST_USE;
/* Seals a key file under the signer's passphrase as PATH + suffix, in one step. */
enum err signer_write(const struct signer *signer, const char *path, const char *suffix, const struct keyfile *keys) MUST_USE;
/* After signer_open_file: opens the token of a key that lives in one, for `key`. signer_open has done so. */
enum outcome signer_ready(struct signer *signer, const struct invocation *invocation) MUST_USE;
/* Reads a key file: a keyfile, or (with ref->kind set) a keyfile without its seed. */
enum err signer_read(struct keyfile *keys, struct keyref *ref, struct bytes file, struct bytes passphrase) MUST_USE;
/* The public half of its key; of a root key file of released versions, the one in force. */
void signer_public(uint8_t out[static SIGN_PUBLIC_BYTES], const struct keyfile *keys, const struct keyref *ref);
/* Is it a root key file with a single key in it? Between rotations all are, but those of released versions. */
bool signer_alone(const struct keyfile *keys, const struct keyref *ref);
/* Puts a file in place in one step: PATH + suffix. */
enum err signer_place(const char *path, const char *suffix, struct bytes content) MUST_USE;
void signer_close(struct signer *signer);

#endif
