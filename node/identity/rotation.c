#include "node/identity/rotation.h"

#include "crypto/agency_choice.h"
#include "node/identity/newnode.h"

#include <stdlib.h>
#include <string.h>

bool rotation_full(struct bytes chain) { return agency_common(chain, chain) + ROTATION_ROOM > AGENCY_RECORDS_MAX; }

static enum err record_sign(struct buf *chain, const struct buf *body, struct sign_key key) {
    struct agency_signature signature;
    enum err err = newnode_sign(&signature, bytes_of_buf(body), key);
    return err == OK ? agency_seal_record(chain, bytes_of_buf(body), &signature, 1) : err;
}

enum err rotation_charter(struct buf *chain, struct agency *agency, struct sign_key key, uint64_t now_ms) {
    SCOPED struct buf body = {0}, record = {0}, joined = {0};
    struct agency after;
    enum err err = agency_draft_charter(&body, agency, now_ms);
    if (err == OK) err = record_sign(&record, &body, key);
    if (err == OK) err = agency_with_charter(&joined, bytes_of_buf(chain), bytes_of(record.data + 2, record.size - 2));
    if (err == OK) err = agency_parse(&after, bytes_of_buf(&joined), NULL);
    if (err == OK) {
        buf_clear(chain);
        buf_put(chain, bytes_of_buf(&joined));
        *agency = after;
        err = buf_result(chain);
    }
    return err;
}

/* Appends the part of the chain that the new ROOT record will follow: the records that form a valid chain without the old charter,
   which is left out. Earlier releases of Comity read chains without their charter, and would refuse some records that a stolen ops
   key can sign after a charter; so this part ends before the first such record. *at: the agency's state after the appended
   records. */
static enum err base_write(struct buf *out, struct agency *at, const struct request *request) {
    struct bytes chain = bytes_of_buf(&request->chain);
    struct buf released = {0};
    *at = (struct agency){0};
    if (rotation_full(chain) || !agency_released(&released, chain)) return agency_roots(out, chain);
    struct cursor cursor = cursor_of(bytes_of_buf(&released));
    while (cursor.left > 0) {
        const uint8_t *record = cursor.at;
        struct bytes body = cursor_take(&cursor, cursor_u16(&cursor));
        if (cursor.failed || agency_apply(at, body) != OK) break;
        buf_put_raw(out, record, body.size + 2);
    }
    buf_free(&released);
    return buf_result(out);
}

/* A new ROOT record may list as surviving only nodes that are present and unrevoked in the chain before it (`at`). Moves the other
   nodes from the draft to the bit set `restored`, so that the charter after the ROOT record reinstates them. */
static void surviving_settle(struct agency_root_draft *draft, const struct agency *at, const struct agency *now,
                             unsigned *restored) {
    size_t kept = 0;
    for (size_t i = 0; i < draft->surviving_count; i++) {
        const struct agency_node *there = agency_node_find(at, draft->surviving[i]);
        const struct agency_node *node = agency_node_find(now, draft->surviving[i]);
        if (there && !there->revoked)
            memmove(draft->surviving[kept++], draft->surviving[i], NODE_ID_BYTES);
        else if (node)
            *restored |= 1u << (node - now->nodes);
    }
    draft->surviving_count = kept;
}

enum err rotation_follow(struct request *request, struct agency_root_draft *draft, unsigned *restored) {
    SCOPED struct buf base = {0};
    struct agency *at = malloc(sizeof *at);
    enum err err = at ? base_write(&base, at, request) : ERR_MEMORY;
    if (err == OK && at->record_count > 0) {
        request->agency.record_count = at->record_count;
        memcpy(request->agency.head, at->head, HASH_BYTES);
        surviving_settle(draft, at, &request->agency, restored);
    }
    free(at);
    return err;
}

enum err rotation_seal(struct request *request, struct sign_key key, unsigned restored, uint64_t now_ms) {
    SCOPED struct buf chain = {0}, body = {0};
    struct agency after;
    enum err err = base_write(&chain, &after, request);
    after = request->agency;
    const size_t start = chain.size;
    if (err == OK) err = record_sign(&chain, &request->body, key);
    /* set the agency's count of stored chain records to 0 before the new ROOT record is applied; agency_parse below counts them
       again */
    after.held = 0;
    if (err == OK) err = agency_apply(&after, bytes_of(chain.data + start + 2, chain.size - start - 2));
    for (size_t i = 0; i < after.node_count; i++)
        if (restored >> i & 1) after.nodes[i].revoked = after.nodes[i].suspended = false;
    if (err == OK) err = agency_draft_charter(&body, &after, now_ms);
    if (err == OK) err = record_sign(&chain, &body, key);
    if (err == OK) err = agency_parse(&after, bytes_of_buf(&chain), NULL);
    if (err == OK) {
        buf_clear(&request->chain);
        buf_put(&request->chain, bytes_of_buf(&chain));
        request->agency = after;
        err = buf_result(&request->chain);
    }
    return err;
}
