/* wire: message <-> bytes. A message is one canonical MessagePack array whose first element is its number. PROTOCOL.md 6 */
#ifndef GOSSIP_WIRE_H
#define GOSSIP_WIRE_H

#include "crypto/agency.h"
#include "gossip/records/limits.h"
#include "gossip/codec/schema.h"

#define WIRE_VERSION            1
#define WIRE_NONCE_BYTES        32
#define WIRE_INSTANCE_BYTES     16
#define WIRE_TAG_BYTES          8
#define WIRE_DIGEST_BYTES       16
#define WIRE_TICKET_BYTES       16
#define WIRE_NONCE_VERIFY_BYTES 16
#define WIRE_HEAD_ROW_BYTES     56 /* in VERIFIED: node id 16, head 8, id of that entry 32 */
#define WIRE_SUM_BYTES          4  /* of one bucket in SUMS */
#define WIRE_BUCKETS            64 /* a log's bucket: the first byte of its tag modulo this */
#define WIRE_BUCKETS_ALL        UINT64_MAX

enum message_kind {
    MESSAGE_UNKNOWN = 0,   /* of a later version: passed over and counted */
    MESSAGE_HELLO = 1,     /* who I am, my nonce */
    MESSAGE_PROOF = 2,     /* signature over both keys and both nonces */
    MESSAGE_TAGS = 3,      /* the agencies I trust, under tags that only this link can read: when TRUST differs */
    MESSAGE_CHAIN = 4,     /* an agency's chain, for one who has a shorter one */
    MESSAGE_DIGEST = 5,    /* heads of our common logs, in 16 bytes */
    MESSAGE_HEADS = 6,     /* heads that changed since I last told you, or all of some buckets */
    MESSAGE_GET = 7,       /* send me entries of this log from here on, up to so many bytes */
    MESSAGE_ENTRIES = 8,   /* consecutive entries; the last one's signature was verified by the sender */
    MESSAGE_WANT = 9,      /* send me these payloads */
    MESSAGE_PAYLOAD = 10,  /* one payload, or "I don't have it" */
    MESSAGE_PUSH = 11,     /* a new entry, with its payload if that is small */
    MESSAGE_HAVE = 12,     /* payloads that I have now */
    MESSAGE_ANNOUNCE = 13, /* new entries that I verified: ask me if nobody brings them */
    MESSAGE_GRAFT = 14,    /* push me these, and new ones from now on */
    MESSAGE_PRUNE = 15,    /* announce new entries to me instead of pushing them */
    MESSAGE_TRUST = 16,    /* all that I trust, in 16 bytes */
    MESSAGE_FORK = 17,     /* the proof that an author signed two entries at one number */
    MESSAGE_VERIFY = 18,   /* sign where all common logs end at you */
    MESSAGE_VERIFIED = 19, /* that, signed */
    MESSAGE_SUMS = 20,     /* heads of our common logs by bucket: tell me those that differ */
    MESSAGE_STREAM = 21,   /* entries of several logs, within the credit that HEADS gave */
    MESSAGE_LACKS = 22,    /* payloads that I lack and don't ask for, and why; to full nodes only */
    MESSAGE_SAY = 23,      /* a statement for you alone, which stands in no log: FEATURE_SAY */
    MESSAGE_SAID = 24,     /* yours is on my disk */
    MESSAGE_PIPE = 25,     /* bytes of a CURVE connection between two nodes, through a carrier; from here on: level 1 */
    MESSAGE_KEEP = 26,     /* to a carrier: keep this payload of mine for whoever shows the ticket */
    MESSAGE_FETCH = 27,    /* to a carrier: give me the payload of this ticket */
    MESSAGE_FETCHED = 28   /* that payload, or "I don't have it" */
};

/* What a node says about a payload in PUSH when it does not ride along. */
enum push_payload { PUSH_INLINE = 0, PUSH_HERE = 1, PUSH_AWAITED = 2 };

struct wire_pair {
    uint8_t tag[WIRE_TAG_BYTES];
    uint64_t number;
};

/* A list of pairs inside a message: checked when decoded, read with wire_pair_next. One to be written has rows instead of values. */
struct wire_pairs {
    uint32_t count;
    struct bytes values;
    const struct wire_pair *rows;
};

/* One message; of a decoded one all views and pointers are borrowed from its bytes. */
struct message {
    enum message_kind kind;
    union {
        struct {
            const uint8_t *agency_id, *node_id, *nonce, *instance;
        } hello;
        struct {
            const uint8_t *signature;
        } proof;
        struct {
            uint64_t generation;
            struct wire_pairs agencies;
        } tags; /* numbers: records of the agency's chain */
        struct {
            const uint8_t *agency_id;
            struct bytes chain;
        } chain;
        /* generations: the sender's, and the last one it heard of the receiver's */
        struct {
            uint64_t mine, yours;
            const uint8_t *digest;
            bool reply;
            uint64_t total; /* of all heads: who is ahead, roughly */
        } digest;
        struct {
            uint64_t mine, yours;
            uint64_t buckets; /* all logs of these buckets are told; 0: only what changed */
            uint64_t credit;  /* bytes of STREAM that the sender takes for them now */
            struct wire_pairs heads;
        } heads; /* numbers: sequence numbers */
        struct {
            const uint8_t *tag;
            uint64_t seq, bytes_max;
        } get;
        struct {
            const uint8_t *tag;
            uint64_t seq;
            struct bytes entries;
        } entries; /* empty: none to give */
        struct {
            const uint8_t *tag;
            uint64_t seq;
            struct bytes payload; /* without data: "I don't have it" */
        } payload;
        struct {
            struct bytes entry;
            enum push_payload state;
            struct bytes payload;
        } push;
        struct {
            struct wire_pairs payloads;
        } want, have, lacks; /* numbers of LACKS: 256 times the count, and enum lack */
        struct {
            struct wire_pairs entries;
        } announce, graft;
        struct {
            uint64_t number;   /* the sender's; it comes back in SAID */
            struct bytes item; /* none in SAID */
        } say;
        struct wire_piece {
            const uint8_t *key; /* the other end's */
            uint64_t stream;
            bool passed;       /* a carrier says it to an end; otherwise an end to the carrier */
            uint64_t received; /* bytes of the other direction that this end has taken, in all */
            struct bytes data; /* without data: the pipe is closed. Empty, and nothing received: it is to be opened */
        } pipe;
        struct {
            const uint8_t *tag;
            uint64_t seq;
            struct bytes ticket; /* without data: "delete it", or from the carrier "I refuse" */
            bool wide;           /* it has many readers: offer it to all */
        } keep;
        struct {
            const uint8_t *ticket;
            struct bytes payload; /* none in FETCH */
        } fetch;
        struct {
            uint64_t generation;
            const uint8_t *sum;
        } trust;
        struct {
            uint64_t mine, yours;
            const uint8_t *sums;
        } sums;
        struct {
            struct bytes entries;
        } stream;
        struct {
            struct bytes runs[2];
        } fork;
        struct {
            const uint8_t *nonce;
        } verify;
        struct {
            const uint8_t *nonce;
            uint64_t missing; /* payloads that the sender wants and does not have */
            struct bytes rows;
            const uint8_t *signature;
        } verified;
    };
};

/* The table of a message's fields, which are members of struct message; null: there is no such message. */
const struct schema *wire_schema(uint64_t kind);

/* One exact canonical message within all limits, or one whose number is not known (MESSAGE_UNKNOWN; nothing else of it is read); otherwise ERR_FORMAT, ERR_VERSION (HELLO of another version), ERR_TOO_BIG. */
enum err wire_decode(struct message *out, struct bytes bytes) MUST_USE;

/* The next pair; false at the end. */
bool wire_pair_next(struct wire_pairs *pairs, uint8_t tag[static WIRE_TAG_BYTES], uint64_t *number);

/* Appends a message; failures show in out->failed, as below. */
void wire_write(struct buf *out, const struct message *message);

/* --- one message each: its fields in the order above --- */
#define WIRE(out, number, member, ...) wire_write(out, &(struct message){.kind = (number), .member = {__VA_ARGS__}})
#define WIRE_PAIRS(list, length)                                                                                                   \
    { .count = (length), .rows = (list) }

#define wire_hello(out, ...)                     WIRE(out, MESSAGE_HELLO, hello, __VA_ARGS__)
#define wire_proof(out, signed)                  WIRE(out, MESSAGE_PROOF, proof, signed)
#define wire_tags(out, generation, list, length) WIRE(out, MESSAGE_TAGS, tags, generation, WIRE_PAIRS(list, length))
#define wire_chain(out, ...)                     WIRE(out, MESSAGE_CHAIN, chain, __VA_ARGS__)
#define wire_digest(out, ...)                    WIRE(out, MESSAGE_DIGEST, digest, __VA_ARGS__)
#define wire_heads(out, mine, yours, buckets, credit, list, length)                                                                \
    WIRE(out, MESSAGE_HEADS, heads, mine, yours, buckets, credit, WIRE_PAIRS(list, length))
#define wire_get(out, ...)               WIRE(out, MESSAGE_GET, get, __VA_ARGS__)
#define wire_entries(out, ...)           WIRE(out, MESSAGE_ENTRIES, entries, __VA_ARGS__)
#define wire_payload(out, ...)           WIRE(out, MESSAGE_PAYLOAD, payload, __VA_ARGS__)
#define wire_want(out, list, length)     WIRE(out, MESSAGE_WANT, want, WIRE_PAIRS(list, length))
#define wire_have(out, list, length)     WIRE(out, MESSAGE_HAVE, have, WIRE_PAIRS(list, length))
#define wire_lacks(out, list, length)    WIRE(out, MESSAGE_LACKS, lacks, WIRE_PAIRS(list, length))
#define wire_announce(out, list, length) WIRE(out, MESSAGE_ANNOUNCE, announce, WIRE_PAIRS(list, length))
#define wire_graft(out, list, length)    WIRE(out, MESSAGE_GRAFT, graft, WIRE_PAIRS(list, length))
#define wire_prune(out)                  wire_write(out, &(struct message){.kind = MESSAGE_PRUNE})
#define wire_say(out, ...)               WIRE(out, MESSAGE_SAY, say, __VA_ARGS__)
#define wire_said(out, heard)            WIRE(out, MESSAGE_SAID, say, .number = (heard))
#define wire_pipe(out, ...)              WIRE(out, MESSAGE_PIPE, pipe, __VA_ARGS__)
#define wire_keep(out, ...)              WIRE(out, MESSAGE_KEEP, keep, __VA_ARGS__)
#define wire_fetch(out, shown)           WIRE(out, MESSAGE_FETCH, fetch, .ticket = (shown))
#define wire_fetched(out, ...)           WIRE(out, MESSAGE_FETCHED, fetch, __VA_ARGS__)
#define wire_trust(out, ...)             WIRE(out, MESSAGE_TRUST, trust, __VA_ARGS__)
#define wire_sums(out, ...)              WIRE(out, MESSAGE_SUMS, sums, __VA_ARGS__)
#define wire_stream(out, batch)          WIRE(out, MESSAGE_STREAM, stream, batch)
#define wire_fork(out, one, other)       WIRE(out, MESSAGE_FORK, fork, {one, other})
#define wire_verify(out, random)         WIRE(out, MESSAGE_VERIFY, verify, random)
#define wire_verified(out, ...)          WIRE(out, MESSAGE_VERIFIED, verified, __VA_ARGS__)
/* The payload goes along with PUSH_INLINE alone. */
void wire_push(struct buf *out, struct bytes entry, enum push_payload state, struct bytes payload);

#endif
