/* The ledger row for a block of this node: its recipients, and why it may be sent to them. */
#include "gossip/codec/pack.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/access/guests.h"

#include <string.h>

static void key_put(struct buf *out, const char *key) { pack_write_str(out, bytes_of_text(key)); }

void ledger_recipients(struct engine *engine, const struct publication *publication, struct buf *out) {
    const struct audience *audience = &publication->audience;
    for (size_t i = 0; i < audience->count; i++) {
        const uint8_t *id = audience->readers[i].agency_id;
        size_t at = memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0 ? SIZE_MAX : 0;
        while (at < out->size && memcmp(out->data + at, id, AGENCY_ID_BYTES) != 0) at += AGENCY_ID_BYTES;
        if (at != SIZE_MAX && at >= out->size) buf_put_raw(out, id, AGENCY_ID_BYTES);
    }
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES)
        if (guest_is(publication->agencies.data + at)) buf_put_raw(out, publication->agencies.data + at, AGENCY_ID_BYTES);
}

static void put_labels(struct buf *out, const struct ledger_basis *cause) {
    uint32_t count = 0;
    for (unsigned label = 0; label <= TLP_RED; label++) count += cause->labels >> label & 1;
    key_put(out, "labels");
    pack_write_array(out, count);
    for (unsigned label = 0; label <= TLP_RED; label++)
        if (cause->labels >> label & 1) key_put(out, tlp_name((enum tlp)label));
}

static void put_texts(struct buf *out, const char *key, const char *list, size_t count, size_t each) {
    uint32_t used = 0;
    while (used < count && list[used * each]) used++;
    key_put(out, key);
    pack_write_array(out, used);
    for (uint32_t i = 0; i < used; i++) key_put(out, list + i * each);
}

void ledger_out(struct engine *engine, struct store_batch *batch, const struct draft *draft) {
    struct buf details = {0};
    const struct ledger_basis *cause = &draft->cause;
    const bool answers = cause->answers[0][0] != 0, by = cause->by[0] != 0, cases = cause->cases[0][0] != 0;
    const bool grounds = cause->grounds[0][0] != 0, values = cause->personal > 0 && draft->block;
    uint8_t salt[DISCLOSURE_SALT_BYTES];
    SCOPED struct buf marks = {0};
    random_bytes(&engine->random, salt, sizeof salt);
    const uint64_t left_out = values ? ledger_values_put(&marks, salt, draft->block) : 0;
    const size_t map = document_open(&details);
    put_texts(&details, "agreements", cause->clauses[0], LEDGER_CLAUSES_MAX, LEDGER_CLAUSE_BYTES);
    if (answers) put_texts(&details, "answers", cause->answers[0], LEDGER_ANSWERS_MAX, LEDGER_ANSWER_BYTES);
    if (values) {
        key_put(&details, "asked");
        buf_put(&details, bytes_of_buf(&marks));
    }
    if (by) document_put_text(&details, "by", cause->by);
    if (cases) put_texts(&details, "cases", cause->cases[0], LEDGER_GROUNDS_MAX, sizeof cause->cases[0]);
    document_put_uint(&details, "count", draft->block ? block_item_count(draft->block) : 0);
    put_labels(&details, cause);
    if (grounds) put_texts(&details, "legal_bases", cause->grounds[0], LEDGER_GROUNDS_MAX, sizeof cause->grounds[0]);
    document_put_bin(&details, "node", engine->node_id, NODE_ID_BYTES);
    document_put_uint(&details, "personal", cause->personal);
    put_texts(&details, "purposes", cause->purposes[0], LEDGER_PURPOSES_MAX, sizeof cause->purposes[0]);
    document_put_bin(&details, "root", draft->body.seal.root, HASH_BYTES);
    put_texts(&details, "rules", cause->rules[0], LEDGER_RULES_MAX, LEDGER_RULE_BYTES);
    document_put_text(&details, "sealed_with", strength_name(draft->strength));
    document_put_uint(&details, "seq", draft->seq);
    document_put_bins(&details, "to", bytes_of_buf(&draft->recipients), AGENCY_ID_BYTES);
    if (by) document_put_uint(&details, "uid", cause->uid);
    if (left_out > 0) document_put_uint(&details, "unmarked", left_out);
    document_close(&details, map);
    details.failed |= marks.failed;
    ledger_row_put(engine, batch, DISCLOSURE_OUT, &details, salt);
}
