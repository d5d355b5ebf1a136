#include "crypto/agency_charter.h"

#include "crypto/agency_record.h"

#include <stdlib.h>
#include <string.h>

static enum err row_read(struct agency_node *node, struct cursor *cursor, const uint8_t *agency_id) {
    enum err error = agency_node_read(node, cursor);
    uint8_t cut = cursor_u8(cursor);
    if (error != OK) return error;
    if (cut > 1) return ERR_FORMAT;
    node->revoked = cut == 1;
    if (node->revoked) {
        node->revoked_seq = cursor_u64(cursor);
        cursor_copy(cursor, node->revoked_hash, HASH_BYTES);
    }
    agency_node_id(node->id, agency_id, node->sign_public);
    return cursor->failed ? ERR_TRUNCATED : OK;
}

FIXED_LAYOUT(charter_layout, agency_charter, AGENCY_HEAD(AGENCY_CHARTER_VERSION, hash), NUMBER(generation, 4),
             NUMBER(node_count, 1));

enum err agency_charter_read(struct agency_charter *out, struct cursor *cursor) {
    memset(out, 0, sizeof *out);
    enum err err = layout_read(out, charter_layout(), cursor);
    if (err != OK) return err;
    if (out->kind != AGENCY_CHARTER) return ERR_FORMAT;
    if (out->node_count > AGENCY_NODES_MAX) return ERR_LIMIT;
    for (size_t i = 0; i < out->node_count; i++) {
        enum err error = row_read(&out->nodes[i], cursor, out->agency_id);
        if (error != OK) return error;
        if (i > 0 && memcmp(out->nodes[i - 1].sign_public, out->nodes[i].sign_public, SIGN_PUBLIC_BYTES) >= 0) return ERR_FORMAT;
        for (size_t k = 0; k < i; k++)
            if (memcmp(out->nodes[k].curve_public, out->nodes[i].curve_public, CURVE_KEY_BYTES) == 0) return ERR_EXISTS;
    }
    return OK;
}

/* Returns the last valid entry number in a revoked node's log. A node that an ops key only suspended is treated as revoked too,
   because the root keys confirm the suspension by signing the charter. */
static uint64_t cut_seq(const struct agency_node *node) { return node->suspended ? node->suspended_seq : node->revoked_seq; }

static int row_order(const void *a, const void *b) {
    const struct agency_node *const *one = a, *const *two = b;
    return memcmp((*one)->sign_public, (*two)->sign_public, SIGN_PUBLIC_BYTES);
}

enum err agency_draft_charter(struct buf *body, const struct agency *agency, uint64_t now_ms) {
    const struct agency_node *rows[AGENCY_NODES_MAX];
    size_t count = 0;
    if (agency->record_count == 0) return ERR_CHAIN;
    for (size_t i = 0; i < agency->node_count; i++)
        if (!agency->nodes[i].revoked || cut_seq(&agency->nodes[i]) > 0) rows[count++] = &agency->nodes[i];
    qsort(rows, count, sizeof *rows, row_order);
    struct agency_charter charter = {.kind = AGENCY_CHARTER,
                                     .index = agency->record_count - 1,
                                     .time_ms = now_ms,
                                     .generation = agency->generation,
                                     .node_count = count};
    memcpy(charter.agency_id, agency->id, AGENCY_ID_BYTES);
    memcpy(charter.hash, agency->head, HASH_BYTES);
    layout_write(body, charter_layout(), &charter);
    for (size_t i = 0; i < count; i++) {
        agency_node_write(body, rows[i]);
        buf_put_u8(body, rows[i]->revoked);
        if (!rows[i]->revoked) continue;
        buf_put_u64(body, cut_seq(rows[i]));
        buf_put_raw(body, rows[i]->suspended ? rows[i]->suspended_hash : rows[i]->revoked_hash, HASH_BYTES);
    }
    return buf_result(body);
}
