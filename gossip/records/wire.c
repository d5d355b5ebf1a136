#include "gossip/records/wire.h"

#include "crypto/block.h"
#include "gossip/records/entry.h"
#include "gossip/records/fork.h"
#include "gossip/codec/schema_table.h"

#include <string.h>

/* --- lists of pairs --- */

const struct schema *wire_pair_schema(void);
SCHEMA(wire_pair, FIXED(tag), UINT(number));

static const uint8_t *pair_read(struct pack_reader *reader, uint64_t *number) {
    const bool pair = pack_read_array(reader) == 2;
    const struct bytes tag = pack_read_bin(reader);
    *number = pack_read_uint(reader);
    if (!pair || tag.size != WIRE_TAG_BYTES) reader->cursor.failed = true;
    return tag.data;
}

static bool pairs_read(void *member, struct pack_reader *reader) {
    struct wire_pairs *out = member;
    uint64_t number;
    out->count = pack_read_array(reader);
    out->values.data = reader->cursor.at;
    if (out->count > LIMIT_PAIRS) return false;
    for (uint32_t i = 0; i < out->count && !pack_failed(reader); i++) pair_read(reader, &number);
    out->values.size = (size_t)(reader->cursor.at - out->values.data);
    return true;
}

static void pairs_write(struct buf *out, const void *member) {
    const struct wire_pairs *pairs = member;
    pack_write_array(out, pairs->count);
    buf_put(out, pairs->values);
    for (uint32_t i = 0; pairs->rows && i < pairs->count; i++) {
        pack_write_array(out, 2);
        pack_write_bin(out, bytes_of(pairs->rows[i].tag, WIRE_TAG_BYTES));
        pack_write_uint(out, pairs->rows[i].number);
    }
}

/* They come by the thousand: so they are read by hand. */
static const struct schema_own wire_pairs_own = {pairs_write, pairs_read, ""};
#define PAIRS(m) SCHEMA_FIELD(m, struct wire_pairs : SCHEMA_OWN, .own = &wire_pairs_own, .many = true, .of = wire_pair_schema)

bool wire_pair_next(struct wire_pairs *pairs, uint8_t tag[static WIRE_TAG_BYTES], uint64_t *number) {
    if (pairs->count == 0) return false;
    struct pack_reader reader = pack_reader_of(pairs->values);
    const uint8_t *found = pair_read(&reader, number);
    if (pack_failed(&reader)) return false;
    memcpy(tag, found, WIRE_TAG_BYTES);
    pairs->count--;
    pairs->values = bytes_of(reader.cursor.at, reader.cursor.left);
    return true;
}

/* --- messages --- */

static bool push_sound(const void *record) {
    const struct message *message = record;
    return (message->push.state == PUSH_INLINE) == (message->push.payload.data != NULL);
}

typedef struct message record;
#define MESSAGE_WITH(number, check, ...)                                                                                           \
    [number] = {"message",                                                                                                         \
                SCHEMA_ARRAY,                                                                                                      \
                sizeof(record),                                                                                                    \
                0,                                                                                                                 \
                check,                                                                                                             \
                (const struct schema_field[]){NUMBER(number), __VA_ARGS__},                                                        \
                sizeof((const struct schema_field[]){NUMBER(number), __VA_ARGS__}) / sizeof(struct schema_field)}
#define MESSAGE(number, ...) MESSAGE_WITH(number, NULL, __VA_ARGS__)
#define NUMBER(number)       SCHEMA_VALUE(SCHEMA_IS, .limits = {number, number}, .name = "number")
#define SEQ(m)               UINT(m, 1, INT64_MAX)

static const struct schema messages[] = {
    MESSAGE(MESSAGE_HELLO, IS(WIRE_VERSION), VIEW(hello.agency_id, AGENCY_ID_BYTES), VIEW(hello.node_id, NODE_ID_BYTES),
            VIEW(hello.nonce, WIRE_NONCE_BYTES), VIEW(hello.instance, WIRE_INSTANCE_BYTES)),
    MESSAGE(MESSAGE_PROOF, VIEW(proof.signature, SIGN_BYTES)),
    MESSAGE(MESSAGE_TAGS, UINT(tags.generation), PAIRS(tags.agencies)),
    MESSAGE(MESSAGE_CHAIN, VIEW(chain.agency_id, AGENCY_ID_BYTES), BIN(chain.chain, 0, AGENCY_CHAIN_BYTES_MAX)),
    MESSAGE(MESSAGE_DIGEST, UINT(digest.mine), UINT(digest.yours), VIEW(digest.digest, WIRE_DIGEST_BYTES), BOOL(digest.reply),
            UINT(digest.total)),
    MESSAGE(MESSAGE_HEADS, UINT(heads.mine), UINT(heads.yours), UINT(heads.buckets), UINT(heads.credit), PAIRS(heads.heads)),
    MESSAGE(MESSAGE_GET, VIEW(get.tag, WIRE_TAG_BYTES), SEQ(get.seq), UINT(get.bytes_max)),
    MESSAGE(MESSAGE_ENTRIES, VIEW(entries.tag, WIRE_TAG_BYTES), SEQ(entries.seq), BIN(entries.entries, 0, LIMIT_ENTRIES_BYTES)),
    MESSAGE(MESSAGE_WANT, PAIRS(want.payloads)),
    MESSAGE(MESSAGE_PAYLOAD, VIEW(payload.tag, WIRE_TAG_BYTES), SEQ(payload.seq),
            BIN_OR_NIL(payload.payload, 0, BLOCK_PAYLOAD_BYTES_MAX)),
    MESSAGE_WITH(MESSAGE_PUSH, push_sound, BIN(push.entry, 0, ENTRY_BYTES_MAX), UINT(push.state, PUSH_INLINE, PUSH_AWAITED),
                 BIN_OR_NIL(push.payload, 0, LIMIT_PUSH_PAYLOAD_BYTES)),
    MESSAGE(MESSAGE_HAVE, PAIRS(have.payloads)),
    MESSAGE(MESSAGE_ANNOUNCE, PAIRS(announce.entries)),
    MESSAGE(MESSAGE_GRAFT, PAIRS(graft.entries)),
    MESSAGE(MESSAGE_PRUNE, ),
    MESSAGE(MESSAGE_TRUST, UINT(trust.generation), VIEW(trust.sum, WIRE_DIGEST_BYTES)),
    MESSAGE(MESSAGE_FORK, BIN(fork.runs[0], 0, FORK_RUN_BYTES_MAX), BIN(fork.runs[1], 0, FORK_RUN_BYTES_MAX)),
    MESSAGE(MESSAGE_VERIFY, VIEW(verify.nonce, WIRE_NONCE_VERIFY_BYTES)),
    MESSAGE(MESSAGE_VERIFIED, VIEW(verified.nonce, WIRE_NONCE_VERIFY_BYTES), UINT(verified.missing),
            BIN(verified.rows, 0, LIMIT_LOGS *WIRE_HEAD_ROW_BYTES), VIEW(verified.signature, SIGN_BYTES)),
    MESSAGE(MESSAGE_SUMS, UINT(sums.mine), UINT(sums.yours), VIEW(sums.sums, WIRE_BUCKETS *WIRE_SUM_BYTES)),
    MESSAGE(MESSAGE_STREAM, BIN(stream.entries, 0, LIMIT_ENTRIES_BYTES)),
    MESSAGE(MESSAGE_LACKS, PAIRS(lacks.payloads)),
    MESSAGE(MESSAGE_SAY, SEQ(say.number), BIN(say.item, 1, LIMIT_SAY_BYTES)),
    MESSAGE(MESSAGE_SAID, SEQ(say.number)),
    MESSAGE(MESSAGE_PIPE, VIEW(pipe.key, CURVE_KEY_BYTES), UINT(pipe.stream), BOOL(pipe.passed), UINT(pipe.received, 0, INT64_MAX),
            BIN_OR_NIL(pipe.data, 0, LIMIT_PIPE_PIECE_BYTES)),
    MESSAGE(MESSAGE_KEEP, VIEW(keep.tag, WIRE_TAG_BYTES), SEQ(keep.seq),
            BIN_OR_NIL(keep.ticket, WIRE_TICKET_BYTES, WIRE_TICKET_BYTES), BOOL(keep.wide)),
    MESSAGE(MESSAGE_FETCH, VIEW(fetch.ticket, WIRE_TICKET_BYTES)),
    MESSAGE(MESSAGE_FETCHED, VIEW(fetch.ticket, WIRE_TICKET_BYTES), BIN_OR_NIL(fetch.payload, 0, BLOCK_PAYLOAD_BYTES_MAX)),
};

const struct schema *wire_schema(uint64_t kind) {
    return kind < sizeof messages / sizeof *messages && messages[kind].name ? &messages[kind] : NULL;
}

void wire_write(struct buf *out, const struct message *message) {
    if (schema_write(out, &messages[message->kind], message) != OK) out->failed = true;
}

void wire_push(struct buf *out, struct bytes entry, enum push_payload state, struct bytes payload) {
    WIRE(out, MESSAGE_PUSH, push, entry, state, state == PUSH_INLINE ? payload : bytes_of(NULL, 0));
}

enum err wire_decode(struct message *out, struct bytes bytes) {
    if (bytes.size > LIMIT_MESSAGE_BYTES) return ERR_TOO_BIG;
    struct pack_reader reader = pack_reader_of(bytes);
    uint32_t count = pack_read_array(&reader);
    uint64_t kind = pack_read_uint(&reader);
    const struct schema *schema = wire_schema(kind);
    if (pack_failed(&reader) || count == 0 || kind == 0 || kind > UINT16_MAX) return ERR_FORMAT;
    out->kind = MESSAGE_UNKNOWN;
    if (!schema) return OK;
    /* The version stands in front of everything that a later version may change, the number of fields included. */
    if (kind == MESSAGE_HELLO && pack_read_uint(&reader) != WIRE_VERSION) return pack_failed(&reader) ? ERR_FORMAT : ERR_VERSION;
    if (schema_read(out, schema, bytes) != OK) return ERR_FORMAT;
    out->kind = (enum message_kind)kind;
    return OK;
}
