#include "gossip/records/disclosure.h"

#include "crypto/layout.h"
#include "crypto/verify.h"

#include <string.h>

#define HEAD_TYPE 1

static const char *const kind_names[DISCLOSURE_KIND_COUNT] = {NULL, "begin", "out", "in", "look", "act", "erase"};

const char *disclosure_kind_name(enum disclosure_kind kind) {
    return (unsigned)kind < DISCLOSURE_KIND_COUNT ? kind_names[kind] : NULL;
}

bool disclosure_kind_of(enum disclosure_kind *out, const char *name) {
    for (int i = 1; i < DISCLOSURE_KIND_COUNT; i++) {
        if (strcmp(kind_names[i], name) != 0) continue;
        *out = (enum disclosure_kind)i;
        return true;
    }
    return false;
}

FIXED_LAYOUT(row_layout, disclosure_row, ALWAYS(1, 1, ERR_VERSION), NUMBER(kind, 1), ALWAYS(0, 6, ERR_FORMAT), NUMBER(number, 8),
             NUMBER(time_ms, 8), RAW(previous), RAW(commitment));
/* All of them are signed but the signature itself. */
FIXED_LAYOUT(head_layout, disclosure_head, NUMBER(number, 8), NUMBER(time_ms, 8), RAW(row_hash), RAW(node_id), RAW(signature));

void disclosure_row_write(uint8_t out[static DISCLOSURE_ROW_BYTES], const struct disclosure_row *row) {
    layout_put(out, row_layout(), row);
}

enum err disclosure_row_read(struct disclosure_row *out, struct bytes bytes) {
    struct cursor cursor = cursor_of(bytes);
    enum err err = layout_read(out, row_layout(), &cursor);
    if (!cursor_done(&cursor)) return ERR_FORMAT;
    if (err != OK) return err;
    return out->kind == 0 || out->kind >= DISCLOSURE_KIND_COUNT || out->number == 0 ? ERR_RANGE : OK;
}

void disclosure_row_hash(uint8_t out[static HASH_BYTES], const uint8_t row[static DISCLOSURE_ROW_BYTES]) {
    hash_of(out, "comity-ledger-row", bytes_of(row, DISCLOSURE_ROW_BYTES), bytes_of(NULL, 0));
}

void disclosure_commit(uint8_t out[static HASH_BYTES], const uint8_t salt[static DISCLOSURE_SALT_BYTES], struct bytes details) {
    hash_of(out, "comity-ledger-details", bytes_of(salt, DISCLOSURE_SALT_BYTES), details);
}

void disclosure_asked(uint8_t out[static DISCLOSURE_ASKED_BYTES], const uint8_t salt[static DISCLOSURE_SALT_BYTES], uint8_t kind,
                      struct bytes value) {
    uint8_t key[HASH_BYTES], hash[HASH_BYTES], text[1 + HASH_BYTES];
    /* hash_derive takes one part: a long value goes in as its hash. */
    hash_of(hash, "comity-ledger-value", value, bytes_of(NULL, 0));
    text[0] = kind;
    memcpy(text + 1, hash, HASH_BYTES);
    hash_derive(key, salt, "comity-ledger-asked", bytes_of(text, sizeof text));
    memcpy(out, key, DISCLOSURE_ASKED_BYTES);
}

/* --- signed heads --- */

void disclosure_head_subject(struct sign_subject *out, const struct disclosure_head *head,
                             const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    uint8_t body[DISCLOSURE_HEAD_BYTES];
    *out = (struct sign_subject){.purpose = SIGN_LEDGER, .type = HEAD_TYPE, .suite = AGENCY_SUITE, .seq = head->number};
    memcpy(out->agency, agency_id, AGENCY_ID_BYTES);
    disclosure_head_write(body, head);
    hash_of(out->hash, "comity-ledger-head", bytes_of(body, sizeof body - SIGN_BYTES), bytes_of(NULL, 0));
}

void disclosure_head_write(uint8_t out[static DISCLOSURE_HEAD_BYTES], const struct disclosure_head *head) {
    layout_put(out, head_layout(), head);
}

enum err disclosure_head_read(struct disclosure_head *out, struct bytes bytes) {
    struct cursor cursor = cursor_of(bytes);
    enum err err = layout_read(out, head_layout(), &cursor);
    return err == OK && cursor_done(&cursor) && out->number > 0 ? OK : ERR_FORMAT;
}

enum err disclosure_head_verify(const struct disclosure_head *head, const struct agency *agency) {
    struct sign_subject subject;
    const struct agency_node *node = agency_node_find(agency, head->node_id);
    if (!node) return ERR_NOT_FOUND;
    disclosure_head_subject(&subject, head, agency->id);
    return verify_signature(head->signature, &subject, node->sign_public);
}
