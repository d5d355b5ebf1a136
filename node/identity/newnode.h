/* newnode: the data for a new or renewed node of an agency: secrets, certificate, first log entry. Pure: no clock, no file. */
#ifndef NODE_NEWNODE_H
#define NODE_NEWNODE_H

#include "crypto/keyfile.h"
#include "crypto/sign_key.h"
#include "gossip/core/clocks.h"
#include "gossip/records/entry.h"

/* A certificate begins this long before it is made, so that a partner whose clock is behind accepts it. */
#define NEWNODE_EARLY_MS (3600ull * 1000)
/* With so much left of its certificate a node asks for the next one. */
#define NEWNODE_RENEW_MS CLOCKS_RENEW_MS

/* Draws all secrets of a node: signing seed, CURVE key, store key, first prekey. `out` is guarded memory. */
void newnode_draw(struct keyfile *out, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t now_ms, struct random *random);

/* The key that signs for the node: `elsewhere`, whose seed these secrets then do not have, or if that is null the one that was drawn. */
struct sign_key newnode_signing(struct keyfile *keys, const struct sign_key *elsewhere);

/* The certificate of these keys for 90 days from now. ERR_KEY, and the errors of newnode_endpoints. */
enum err newnode_certificate(struct agency_node *out, const struct keyfile *keys, const struct sign_key *signing,
                             const char *advertise, uint64_t now_ms) MUST_USE;
/* Sets a certificate's endpoints to those of the setting `advertise`, which may be null or empty. ERR_TOO_BIG. */
enum err newnode_endpoints(struct agency_node *node, const char *advertise) MUST_USE;
/* Puts the dates of a certificate to 90 days from now. */
void newnode_dates(struct agency_node *node, uint64_t now_ms);

/* The signed PREKEY entry number 1 of its log, so that others can seal to it before they ever met it. Appends. */
enum err newnode_prekey_entry(struct buf *out, const struct keyfile *keys, const struct sign_key *signing,
                              uint64_t now_ms) MUST_USE;

/* Signs a drafted agency record. An error is the key's, if it lives elsewhere. */
enum err newnode_sign(struct agency_signature *out, struct bytes body, struct sign_key key) MUST_USE;

#endif
