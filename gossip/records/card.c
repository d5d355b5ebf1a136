#include "gossip/records/card.h"

#include "crypto/agency_choice.h"
#include "crypto/agency_record.h"
#include "crypto/hash.h"
#include "gossip/codec/armour.h"
#include "gossip/records/card_id.h"

#include <stdlib.h>
#include <string.h>

#define CARD_MAGIC       "CMTYCARD"
#define CARD_MAGIC_BYTES 8
#define CARD_VERSION     1
#define CARD_ARMOUR      "CARD"
#define CHARTER_ARMOUR   "CHARTER"
#define PREKEYS_ARMOUR   "PREKEYS"

enum err card_write(struct buf *out, struct bytes chain, struct bytes prekeys) {
    size_t start = out->size;
    uint8_t sum[HASH_BYTES];
    buf_put_raw(out, CARD_MAGIC, CARD_MAGIC_BYTES);
    buf_put_u8(out, CARD_VERSION);
    buf_put_u32(out, (uint32_t)chain.size);
    buf_put(out, chain);
    buf_put_u32(out, (uint32_t)prekeys.size);
    buf_put(out, prekeys);
    if (buf_result(out) != OK) return buf_result(out);
    hash_of(sum, "comity-card", bytes_of(out->data + start, out->size - start), bytes_of(NULL, 0));
    buf_put_raw(out, sum, sizeof sum);
    return buf_result(out);
}

/* The card with those prekeys whose nodes the chain holds valid; the others go to `unknown`, if it is given. */
static enum err write_known(struct buf *out, struct buf *unknown, struct bytes chain, struct bytes prekeys) {
    struct agency agency;
    struct entry entry;
    struct buf known = {0};
    enum err err = agency_parse(&agency, chain, NULL);
    while (err == OK && prekeys.size > 0 && (err = entry_parse(&entry, prekeys)) == OK) {
        const struct agency_node *node = agency_node_find(&agency, entry.node_id);
        struct buf *to = node && !node->revoked ? &known : unknown;
        if (to) buf_put(to, bytes_of(prekeys.data, entry.size));
        prekeys = bytes_of(prekeys.data + entry.size, prekeys.size - entry.size);
    }
    if (err == OK) err = buf_result(&known);
    if (err == OK && unknown) err = buf_result(unknown);
    if (err == OK) err = card_write(out, chain, bytes_of_buf(&known));
    buf_free(&known);
    return err;
}

enum err card_write_known(struct buf *out, struct bytes chain, struct bytes prekeys) {
    return write_known(out, NULL, chain, prekeys);
}

/* One PREKEY entry of each node at most, each signed by a node that the chain holds valid. */
static enum err prekeys_read(struct card *out, struct bytes prekeys) {
    out->prekeys = prekeys;
    while (prekeys.size > 0) {
        if (out->prekey_count == AGENCY_NODES_MAX) return ERR_LIMIT;
        struct entry *entry = &out->prekey_entries[out->prekey_count];
        enum err err = entry_parse(entry, prekeys);
        if (err != OK) return err;
        const struct agency_node *node = agency_node_find(&out->agency, entry->node_id);
        if (entry->type != ENTRY_PREKEY || memcmp(entry->agency_id, out->agency.id, AGENCY_ID_BYTES) != 0) return ERR_FORMAT;
        if (!node || node->revoked) return ERR_UNKNOWN_AUTHOR;
        for (size_t i = 0; i < out->prekey_count; i++)
            if (memcmp(out->prekey_entries[i].node_id, entry->node_id, NODE_ID_BYTES) == 0) return ERR_FORMAT;
        err = entry_verify(entry, node->sign_public);
        if (err != OK) return err;
        out->prekey_count++;
        prekeys = bytes_of(prekeys.data + entry->size, prekeys.size - entry->size);
    }
    return OK;
}

/* Where the parts of a binary card stand. */
static enum err parts_find(struct bytes binary, struct bytes *chain, struct bytes *prekeys, struct bytes *sum) {
    struct cursor cursor = cursor_of(binary);
    if (!bytes_equal(cursor_take(&cursor, CARD_MAGIC_BYTES), bytes_of(CARD_MAGIC, CARD_MAGIC_BYTES))) return ERR_FORMAT;
    if (cursor_u8(&cursor) != CARD_VERSION) return cursor.failed ? ERR_TRUNCATED : ERR_VERSION;
    *chain = cursor_take(&cursor, cursor_u32(&cursor));
    *prekeys = cursor_take(&cursor, cursor_u32(&cursor));
    *sum = cursor_take(&cursor, HASH_BYTES);
    return cursor.failed ? ERR_TRUNCATED : cursor_done(&cursor) ? OK : ERR_FORMAT;
}

/* Like parts_find, for a card whose sum must be right. */
static enum err parts_check(struct bytes binary, struct bytes *chain, struct bytes *prekeys) {
    uint8_t sum[HASH_BYTES];
    struct bytes said;
    if (binary.size > CARD_BYTES_MAX) return ERR_TOO_BIG;
    const enum err err = parts_find(binary, chain, prekeys, &said);
    if (err != OK) return err;
    hash_of(sum, "comity-card", bytes_of(binary.data, binary.size - HASH_BYTES), bytes_of(NULL, 0));
    return memcmp(sum, said.data, HASH_BYTES) == 0 ? OK : ERR_HASH;
}

static bool is_binary(struct bytes text) {
    return text.size >= CARD_MAGIC_BYTES && memcmp(text.data, CARD_MAGIC, CARD_MAGIC_BYTES) == 0;
}

enum err card_id(uint8_t out[static AGENCY_ID_BYTES], struct bytes text) {
    struct buf binary = {0};
    struct bytes chain = {0}, prekeys;
    struct agency agency;
    enum err err = is_binary(text) ? OK : armour_read(&binary, CARD_ARMOUR, text);
    if (err == OK) err = parts_check(is_binary(text) ? text : bytes_of_buf(&binary), &chain, &prekeys);
    struct cursor records = cursor_of(chain);
    (void)cursor_take(&records, cursor_u16(&records));
    if (err == OK)
        err = records.failed ? ERR_TRUNCATED : agency_parse(&agency, bytes_of(chain.data, chain.size - records.left), NULL);
    if (err == OK) memcpy(out, agency.id, AGENCY_ID_BYTES);
    buf_free(&binary);
    return err;
}

enum err card_id_stated(uint8_t out[static AGENCY_ID_BYTES], struct bytes text) {
    SCOPED struct buf binary = {0};
    struct bytes chain = {0}, prekeys, sum;
    struct agency_body body;
    enum err err = is_binary(text) ? OK : armour_read(&binary, CARD_ARMOUR, text);
    if (err == OK) err = parts_find(is_binary(text) ? text : bytes_of_buf(&binary), &chain, &prekeys, &sum);
    struct cursor records = cursor_of(chain);
    (void)cursor_take(&records, cursor_u16(&records));
    struct cursor second = cursor_of(cursor_take(&records, cursor_u16(&records)));
    if (err == OK) err = agency_record_read(&body, &second);
    if (err == OK) memcpy(out, body.agency_id, AGENCY_ID_BYTES);
    return err;
}

enum err card_read(struct card *out, struct bytes bytes) {
    struct bytes prekeys;
    enum err err = parts_check(bytes, &out->chain, &prekeys);
    if (err != OK) return err;
    err = agency_parse(&out->agency, out->chain, NULL);
    if (err != OK) return err;
    out->prekey_count = 0;
    return prekeys_read(out, prekeys);
}

enum err card_name(char out[static AGENCY_NAME_BYTES_MAX + 1], struct bytes bytes) {
    struct bytes chain, prekeys, sum;
    enum err err = parts_find(bytes, &chain, &prekeys, &sum);
    return err == OK ? agency_name_of(out, chain) : err;
}

/* Released versions read the card alone, and pass over the charter behind it, and over prekeys of nodes that only the charter holds valid. */
enum err card_armour(struct buf *out, struct bytes binary) {
    struct bytes chain, prekeys, sum, charter = {0};
    struct buf released = {0}, card = {0}, more = {0};
    if (parts_find(binary, &chain, &prekeys, &sum) == OK) charter = agency_charter_of(chain);
    bool apart = charter.size > 0 && agency_released_accepts(&released, chain);
    enum err err = apart ? write_known(&card, &more, bytes_of_buf(&released), prekeys) : buf_result(&released);
    if (err == OK) err = armour_write(out, CARD_ARMOUR, apart ? bytes_of_buf(&card) : binary);
    if (err == OK && apart) err = armour_write(out, CHARTER_ARMOUR, charter);
    if (err == OK && more.size > 0) err = armour_write(out, PREKEYS_ARMOUR, bytes_of_buf(&more));
    buf_free(&more);
    buf_free(&released);
    buf_free(&card);
    return err;
}

/* Puts the charter that came beside a card into its chain, and the prekeys beside it into the card. */
static enum err charter_join(struct buf *binary, size_t start, struct bytes charter, struct bytes more) {
    struct buf joined = {0}, card = {0}, prekeys = {0};
    struct card *whole = malloc(sizeof *whole);
    /* The joined card gets a sum of its own: this one's is checked first. */
    enum err err = whole ? card_read(whole, bytes_of(binary->data + start, binary->size - start)) : ERR_MEMORY;
    if (err == OK) err = agency_with_charter(&joined, whole->chain, charter);
    if (err == OK) {
        buf_put(&prekeys, whole->prekeys);
        buf_put(&prekeys, more);
        err = buf_result(&prekeys);
    }
    if (err == OK) err = card_write_known(&card, bytes_of_buf(&joined), bytes_of_buf(&prekeys));
    free(whole);
    if (err == OK) {
        binary->size = start;
        buf_put(binary, bytes_of_buf(&card));
        err = buf_result(binary);
    }
    buf_free(&joined);
    buf_free(&card);
    buf_free(&prekeys);
    return err;
}

enum err card_dearmour(struct buf *binary, struct bytes text) {
    const size_t start = binary->size;
    struct buf charter = {0}, more = {0};
    if (is_binary(text)) {
        if (text.size > CARD_BYTES_MAX) return ERR_TOO_BIG;
        buf_put(binary, text);
        return buf_result(binary);
    }
    if (text.size > 2 * CARD_BYTES_MAX) return ERR_TOO_BIG;
    enum err err = armour_read(binary, CARD_ARMOUR, text);
    if (err != OK || !armour_has(CHARTER_ARMOUR, text)) return err;
    err = armour_read(&charter, CHARTER_ARMOUR, text);
    if (err == OK && armour_has(PREKEYS_ARMOUR, text)) err = armour_read(&more, PREKEYS_ARMOUR, text);
    if (err == OK) err = charter_join(binary, start, bytes_of_buf(&charter), bytes_of_buf(&more));
    if (err != OK) binary->size = start;
    buf_free(&charter);
    buf_free(&more);
    return err;
}
