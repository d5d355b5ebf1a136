/* genesis: a new agency with its first node: keys, chain, first log entry, card. Pure: no clock, no file. */
#ifndef NODE_GENESIS_H
#define NODE_GENESIS_H

#include "crypto/keyfile.h"
#include "crypto/random.h"
#include "crypto/sign_key.h"
#include "gossip/records/card.h"

struct genesis_options {
    const char *agency_name;
    const char *endpoint; /* the setting `advertise`; null or empty: the node only dials out */
    uint64_t now_ms;
    const struct sign_key *root, *next, *ops, *node; /* a key that lives elsewhere; null: it is drawn */
};

/* The data that init writes. The key files are in guarded memory and have no seed if the key is stored elsewhere. The buffers are
   owned. */
struct genesis {
    struct keyfile *root; /* certifies nodes, and takes them out */
    struct keyfile *next; /* the committed next root key: takes the place of the root key when that was stolen */
    struct keyfile *ops;  /* renews certificates, so that the root keys can live off line */
    struct keyfile *node; /* sign seed, CURVE key, store key, first prekey */
    struct agency agency; /* as the chain describes it */
    struct buf chain;     /* ROOT, NODE, charter */
    struct buf prekey;    /* the PREKEY entry: seq 1 of the node's log, signed */
    struct buf card;      /* binary */
};

/* Takes all randomness from `random`. ERR_RANGE or ERR_TOO_BIG for a name or endpoint that a record cannot hold; ERR_MEMORY.
   Release `out` with genesis_free, also after an error. */
enum err genesis_make(struct genesis *out, const struct genesis_options *options, struct random *random) MUST_USE;
void genesis_free(struct genesis *genesis);

#endif
