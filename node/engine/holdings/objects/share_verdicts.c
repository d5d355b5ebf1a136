#include "node/engine/holdings/objects/share_verdicts.h"

#include <stdlib.h>
#include <string.h>

#define ROWS 65536

struct share_verdict {
    uint8_t key[HASH_BYTES];
    const char *why; /* why the verification of the share failed, as a string constant; may be null */
    enum err err;
};

/* Computes the cache key for the verification of a share: a hash of the share's text, of who passed it to whom and when (`way`),
   and of the parts of the author's chain that proof_verify reads. False: out of memory. */
static bool key_of(uint8_t out[static HASH_BYTES], struct bytes text, const struct agency *author, const struct share_way *way) {
    SCOPED struct buf inputs = {0};
    buf_put_raw(&inputs, way->via, AGENCY_ID_BYTES);
    buf_put_raw(&inputs, way->reader, AGENCY_ID_BYTES);
    buf_put_u8(&inputs, way->admitted);
    buf_put_u64(&inputs, way->arrived_ms);
    buf_put_raw(&inputs, author->id, AGENCY_ID_BYTES);
    buf_put_u64(&inputs, author->node_count);
    for (size_t i = 0; i < author->node_count; i++) {
        const struct agency_node *node = &author->nodes[i];
        buf_put_raw(&inputs, node->sign_public, SIGN_PUBLIC_BYTES);
        buf_put_u8(&inputs, node->revoked);
        buf_put_u64(&inputs, node->revoked_seq);
        buf_put_raw(&inputs, node->revoked_hash, HASH_BYTES);
    }
    const bool whole = !inputs.failed;
    if (whole) hash_of(out, "comity-share-verdict", bytes_of_buf(&inputs), text);
    return whole;
}

/* Extracts the author's permission from a share (a re-shared object) without checking signatures, because the share was verified
   before. */
static bool grant_read(struct permit *out, struct item *scratch, struct bytes text) {
    struct share share;
    struct proof proof;
    return share_decode(&share, text) == OK && proof_decode(&proof, share.permission) == OK &&
           item_decode(scratch, proof.item) == OK && permit_grant_read(out, scratch->text);
}

enum err share_verify_once(struct engine *engine, struct share_facts *facts, struct item *original, struct bytes text,
                           const struct agency *author, const struct share_way *way, const char **why) {
    struct share_verdicts *verdicts = share_verdicts_of(engine);
    struct item scratch;
    uint8_t key[HASH_BYTES];
    if (!verdicts->rows) verdicts->rows = calloc(ROWS, sizeof *verdicts->rows);
    if (!verdicts->rows || !key_of(key, text, author, way)) return share_verify(facts, original, &scratch, text, author, way, why);
    struct share_verdict *row = &verdicts->rows[get_be64(key) % ROWS];
    const bool known = memcmp(row->key, key, HASH_BYTES) == 0;
    if (!known || (row->err == OK && facts->permitted && !grant_read(&facts->grant, &scratch, text))) {
        row->err = share_verify(facts, original, &scratch, text, author, way, &row->why);
        memcpy(row->key, key, HASH_BYTES);
    }
    *why = row->why;
    return row->err;
}

void share_verdicts_free(struct engine *engine) {
    free(share_verdicts_of(engine)->rows);
    share_verdicts_of(engine)->rows = NULL;
}
