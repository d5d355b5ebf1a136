/* factors: the secrets of console users' one-time codes. Each is a setting that the agency's nodes share (ACCESS_FACTOR), sealed in
   the store, under the user's key from DIR/web.users.

   For a user with codes, that key is a hash of both the passphrase's hash and the secret. So a node of a release without codes
   accepts no passphrase of this user, nobody can exchange the secret alone, and whatever follows a change of the key (sessions end,
   a stolen node's change is taken back) also follows an enrolment. */
#ifndef NODE_FACTORS_H
#define NODE_FACTORS_H

#include "gossip/codec/schema.h"
#include "node/access/totp.h"
#include "node/access/users.h"

#define FACTOR_FRESH_MS (5ull * 60 * 1000)

struct client;
struct engine;

struct factor {
    uint8_t secret[TOTP_SECRET_BYTES];
    uint8_t passphrase[HASH_BYTES]; /* user_key_hash of the key that is derived from the passphrase */
    struct totp_guard guard;
};
SCHEMA_FOR(totp_guard);
SCHEMA_FOR(factor);

/* Checks that a console user has shown a second factor in this session; with `fresh`, in the last FACTOR_FRESH_MS. Refuses the
   client with ERR_PASSPHRASE if not. Other principals pass, and so does everybody where comity.yaml makes the second factor
   optional. */
enum err second_factor_check(struct engine *engine, struct client *client, bool fresh);
bool factor_fresh(const struct engine *engine, uint64_t shown_ms);

/* False: the user has no one-time codes, or their secret has not reached this node yet. */
bool factor_find(const struct engine *engine, const struct user *user, struct factor *out);
/* "none", "code" or "provider". */
const char *factor_kind(const struct engine *engine, const struct user *user);
/* Stores the factor and gives the user the key that belongs to it. The caller saves the users. */
enum err factor_give(struct engine *engine, struct user *user, const struct factor *factor);
/* Judges a typed code of a user who has this factor, and stores the outcome before it returns. Anything but OK has been told to the
   client. */
enum err factor_check(struct engine *engine, struct client *client, const struct user *user, struct factor *factor,
                      struct bytes typed);
/* Tells the client why totp_check returned `err`. */
enum err factor_refuse(struct client *client, enum err err, uint64_t wait_ms);
/* Deletes the secrets that no user has any more. */
void factors_sweep(struct engine *engine);

#endif
