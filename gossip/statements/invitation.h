/* invitation: two agencies exchange their cards by a code that one reads to the other: "node.cert.example/7K4M-...", the address of
   the one that invites and 128 random bits. Both derive the same keys from it. PROTOCOL.md 3.10 */
#ifndef GOSSIP_INVITATION_H
#define GOSSIP_INVITATION_H

#include "crypto/units.h"
#include "gossip/records/card.h"
#include "gossip/codec/schema.h"

#define INVITATION_SECRET_BYTES  16
#define INVITATION_SECRET_CHARS  26
#define INVITATION_PORT          7447 /* used if a code names no port */
#define INVITATION_MS            HOUR_MS
#define INVITATION_HOST_BYTES    256
#define INVITATION_CODE_BYTES    (INVITATION_HOST_BYTES + 48)
#define INVITATION_PROBLEM_BYTES 256
#define INVITATION_TEXT_MAX      512
#define INVITATION_CARD_MAX      (300 * 1024) /* size limit of a card: a chain of 256 KiB and its prekeys */

/* --- the invitation code --- */

/* A parsed invitation code. The host is a name or an IP address; an IPv6 address is in brackets. */
struct invitation_code {
    char host[INVITATION_HOST_BYTES];
    uint16_t port;
    uint8_t secret[INVITATION_SECRET_BYTES];
};

void invitation_code_write(char out[static INVITATION_CODE_BYTES], const struct invitation_code *code);
/* Parses a code as people type or paste it: lower case, spaces and line breaks anywhere, O for 0, I and L for 1. On ERR_SYNTAX, the
   problem is described. */
enum err invitation_code_read(struct invitation_code *out, struct bytes text, char problem[static INVITATION_PROBLEM_BYTES]);

/* --- keys that both sides derive from the code --- */

struct invitation_keys {
    uint8_t host_secret[32], host_public[32];   /* CURVE keys of the inviting listener */
    uint8_t guest_secret[32], guest_public[32]; /* CURVE keys of the invited side, which the listener admits */
    /* the key for the checksums of the invitation's messages; it cannot be derived from the CURVE keys of the invitation's
       connection */
    uint8_t seal[32];
};

void invitation_keys_make(struct invitation_keys *out, const uint8_t secret[static INVITATION_SECRET_BYTES]);

/* --- messages between inviter (host) and guest --- */

enum invitation_kind {
    INVITATION_CARD = 1,   /* the guest sends its card, and the host answers with its own */
    INVITATION_INTRODUCED, /* sent by the inviting agency: the card of one of its partners, for the invited agency to pin too */
    INVITATION_AGREED,     /* from the guest: it will pin the host's card; from the host: it has pinned the guest's */
    /* message kind: the guest says that it has pinned the inviting node's card; the inviting node answers with the same kind to say
       that the invitation code is used up */
    INVITATION_PINNED,
    INVITATION_REFUSED /* the sender refuses; the message's `text` has the reason */
};

struct invitation_message {
    unsigned kind;
    struct bytes card;
    uint8_t sum[HASH_BYTES]; /* keyed hash of the sender's role, the card and all other fields */
    /* in the message with the inviting agency's card: the number of its partners' cards that it offers as introductions */
    uint32_t more;
    /* in a refusal: the reason; in a message that introduces a partner's card: the inviting agency's name for that partner */
    struct bytes text;
};
SCHEMA_FOR(invitation_message);

/* Appends an invitation message with its keyed checksum, which only someone who knows the invitation code can compute. */
enum err invitation_write(struct buf *out, const struct invitation_keys *keys, bool by_host, struct invitation_message *message);
/* Decodes a message and verifies its checksum. ERR_FORMAT, ERR_RANGE: it is malformed. ERR_HASH: it is not from the other side, or
   its sender does not know the code. */
enum err invitation_read(struct invitation_message *out, const struct invitation_keys *keys, bool by_host, struct bytes bytes);

#endif
