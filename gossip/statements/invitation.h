/* invitation: two agencies exchange their cards by a code that one reads to the other: "node.cert.example/7K4M-...", the address of
   the one that invites and 128 random bits. Both derive the same keys from it. PROTOCOL.md 3.10 */
#ifndef GOSSIP_INVITATION_H
#define GOSSIP_INVITATION_H

#include "gossip/records/card.h"
#include "gossip/codec/schema.h"

#define INVITATION_SECRET_BYTES  16
#define INVITATION_SECRET_CHARS  26
#define INVITATION_PORT          7447 /* where a code names none */
#define INVITATION_MS            (3600 * 1000ull)
#define INVITATION_HOST_BYTES    256
#define INVITATION_CODE_BYTES    (INVITATION_HOST_BYTES + 48)
#define INVITATION_PROBLEM_BYTES 256
#define INVITATION_TEXT_MAX      512
#define INVITATION_CARD_MAX      (300 * 1024) /* a chain of 256 KiB and its prekeys */

/* --- the code --- */

/* The host is a name or an address, an IPv6 one in brackets. */
struct invitation_code {
    char host[INVITATION_HOST_BYTES];
    uint16_t port;
    uint8_t secret[INVITATION_SECRET_BYTES];
};

void invitation_code_write(char out[static INVITATION_CODE_BYTES], const struct invitation_code *code);
/* As people read, write and paste it: lower case, blanks and line breaks anywhere, O for 0, I and L for 1. ERR_SYNTAX with what is
   wrong with it. */
enum err invitation_code_read(struct invitation_code *out, struct bytes text,
                              char problem[static INVITATION_PROBLEM_BYTES]) MUST_USE;

/* --- what both sides derive --- */

struct invitation_keys {
    uint8_t host_secret[32], host_public[32];   /* CURVE keys: the listener's, */
    uint8_t guest_secret[32], guest_public[32]; /* and the one that is admitted there */
    uint8_t seal[32];                           /* makes the sums of cards; the CURVE keys do not tell it */
};

void invitation_keys_make(struct invitation_keys *out, const uint8_t secret[static INVITATION_SECRET_BYTES]);

/* --- what they say --- */

enum invitation_kind {
    INVITATION_CARD = 1,   /* the guest's, and the host's in answer */
    INVITATION_INTRODUCED, /* the host's: a partner's card, for the guest to pin too */
    INVITATION_AGREED,     /* the guest's: it will pin the host's card; the host's: it has pinned the guest's */
    INVITATION_PINNED,     /* the guest's: it has pinned the host's card; the host's answer: the code is used up */
    INVITATION_REFUSED     /* and why */
};

struct invitation_message {
    unsigned kind;
    struct bytes card;
    uint8_t sum[HASH_BYTES]; /* over the side, the card and all else */
    uint32_t more;           /* of the host's card: so many introduced ones follow */
    struct bytes text;       /* why; of an introduced card the name that the host has for it */
};
SCHEMA_FOR(invitation_message);

/* Appends the message with its sum, which only who knows the code can make. */
enum err invitation_write(struct buf *out, const struct invitation_keys *keys, bool by_host, struct invitation_message *message);
/* ERR_FORMAT, ERR_RANGE; ERR_HASH: it is not from the other side, or does not know the code. */
enum err invitation_read(struct invitation_message *out, const struct invitation_keys *keys, bool by_host,
                         struct bytes bytes) MUST_USE;

#endif
