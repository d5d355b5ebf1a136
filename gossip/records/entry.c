#include "gossip/records/entry.h"

#include "crypto/hash.h"
#include "crypto/layout.h"
#include "crypto/prekey.h"
#include "crypto/verify.h"
#include "gossip/records/recall.h"

#include <string.h>

static enum err body_check(enum entry_type type, uint64_t seq, struct bytes body) {
    struct block_body block;
    struct recall recall;
    struct prekey prekey;
    switch (type) {
    case ENTRY_PREKEY: return prekey_read(&prekey, body);
    case ENTRY_EPOCH: return epoch_check(body);
    case ENTRY_BLOCK: return block_body_read(&block, body);
    case ENTRY_RECALL: return recall_read(&recall, seq, body);
    default: return OK;
    }
}

FIXED_LAYOUT(head_layout, entry, ALWAYS(ENTRY_VERSION, 1, ERR_VERSION), NUMBER(type, 1), ALWAYS(AGENCY_SUITE, 1, ERR_SUITE),
             ALWAYS(0, 1, ERR_FORMAT), RAW(agency_id), RAW(node_id), NUMBER(seq, 8), RAW(previous), NUMBER(time_ms, 8),
             NUMBER(body.size, 4));

/* Header and body; *size is their length together. */
static enum err unsigned_parse(struct entry *out, struct bytes bytes, size_t *size) {
    struct cursor cursor = cursor_of(bytes);
    enum err err = layout_read(out, head_layout(), &cursor);
    if (err != OK) return err;
    if (out->type == 0 || out->type > ENTRY_TYPE_LAST) return ERR_FORMAT;
    if (out->seq == 0 || out->seq > INT64_MAX) return ERR_RANGE;
    if (out->body.size > ENTRY_BODY_BYTES_MAX) return ERR_TOO_BIG;
    if (out->body.size > cursor.left) return ERR_TRUNCATED;
    out->suite = AGENCY_SUITE;
    out->body = cursor_take(&cursor, out->body.size);
    *size = ENTRY_HEADER_BYTES + out->body.size;
    out->unsigned_bytes = bytes_of(bytes.data, *size);
    return body_check(out->type, out->seq, out->body);
}

enum err entry_parse_draft(struct entry *out, struct bytes bytes) {
    size_t size = 0;
    enum err err = unsigned_parse(out, bytes, &size);
    if (err != OK) return err;
    if (size != bytes.size) return ERR_FORMAT;
    out->signature = NULL;
    out->size = size;
    hash_of(out->id, "comity-entry", out->unsigned_bytes, bytes_of(NULL, 0));
    return OK;
}

enum err entry_parse(struct entry *out, struct bytes bytes) {
    size_t size = 0;
    enum err err = unsigned_parse(out, bytes, &size);
    if (err != OK) return err;
    if (bytes.size - size < SIGN_BYTES) return ERR_TRUNCATED;
    out->signature = bytes.data + size;
    out->size = size + SIGN_BYTES;
    hash_of(out->id, "comity-entry", out->unsigned_bytes, bytes_of(NULL, 0));
    return OK;
}

void entry_subject(struct sign_subject *out, const struct entry *entry) {
    *out = (struct sign_subject){.purpose = SIGN_ENTRY, .type = (uint8_t)entry->type, .suite = entry->suite, .seq = entry->seq};
    memcpy(out->agency, entry->agency_id, sizeof out->agency);
    memcpy(out->hash, entry->id, sizeof out->hash);
}

enum err entry_verify(const struct entry *entry, const uint8_t sign_public[static SIGN_PUBLIC_BYTES]) {
    struct sign_subject subject;
    if (!entry->signature) return ERR_SIGNATURE;
    entry_subject(&subject, entry);
    return verify_signature(entry->signature, &subject, sign_public);
}

enum err entry_write(struct buf *out, const struct entry *draft) {
    if (draft->seq == 0 || draft->seq > INT64_MAX || draft->body.size > ENTRY_BODY_BYTES_MAX) return ERR_RANGE;
    layout_write(out, head_layout(), draft);
    buf_put(out, draft->body);
    return buf_result(out);
}

FIXED_LAYOUT(block_layout, block_body, NUMBER(epoch_seq, 8), NUMBER(index, 4), RAW(seal.payload_hash),
             NUMBER(seal.payload_bytes, 4), NUMBER(seal.plain_class, 1), NUMBER(carriage, 1), RAW(seal.root), NUMBER(expires_ms, 8),
             ALWAYS(0, 8, ERR_FORMAT), ALWAYS(0, 4, ERR_FORMAT));

void block_body_write(uint8_t out[static BLOCK_BODY_BYTES], const struct block_body *body) {
    layout_put(out, block_layout(), body);
}

enum err block_body_read(struct block_body *out, struct bytes body) {
    struct cursor cursor = cursor_of(body);
    if (body.size != BLOCK_BODY_BYTES || layout_read(out, block_layout(), &cursor) != OK) return ERR_FORMAT;
    if (out->carriage != CARRIAGE_RELAY && out->carriage != CARRIAGE_DIRECT) return ERR_FORMAT;
    if (out->epoch_seq == 0 || out->expires_ms == 0) return ERR_FORMAT;
    if (out->seal.payload_bytes <= BLOCK_OVERHEAD_BYTES || out->seal.payload_bytes > BLOCK_PAYLOAD_BYTES_MAX) return ERR_TOO_BIG;
    return out->seal.plain_class <= 22 ? OK : ERR_TOO_BIG; /* 4 MiB, BLOCK_PLAIN_BYTES_MAX */
}

struct block_body block_body_of_keys(uint64_t seq, enum block_keys kind, struct bytes keys, uint64_t expires_ms) {
    struct block_body body = {.epoch_seq = seq, .index = kind, .carriage = CARRIAGE_RELAY, .expires_ms = expires_ms};
    body.seal.payload_bytes = (uint32_t)keys.size;
    hash_of(body.seal.payload_hash, "comity-payload", keys, bytes_of(NULL, 0));
    return body;
}
