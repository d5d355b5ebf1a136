#include "node/engine/sharing/restoring/heirs.h"

#include "node/base/ids.h"
#include "crypto/verify.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/sharing/restoring/gaps.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/sharing/restoring/restored.h"

#include <sodium.h>
#include <string.h>

#define ROW_BYTES   (8 + NODE_ID_BYTES)
#define MARK        "heir "
#define PROOF_BYTES 8  /* at the front of an unsigned claim's signature */
#define SINCE_BITS  48 /* of a tag for the key process; the bits above have the heir's place in the chain */

/* --- at the restored node --- */

void heirs_mark_put(struct buf *out, const struct heir *heir) {
    SCOPED struct buf text = {0};
    if (heir_write(&text, heir) == OK) {
        buf_put_text(out, MARK);
        for (size_t i = 0; i < text.size; i++) buf_put_format(out, "%02x", text.data[i]);
        buf_put_text(out, "\n");
    }
}

bool heirs_mark_read(struct heir *heir, const char *mark) {
    static uint8_t text[sizeof *heir + 64];
    const char *at = strstr(mark, "\n" MARK);
    if (!at) return false;
    at += strlen("\n" MARK);
    const size_t size = strcspn(at, "\n") / 2;
    return size > 0 && size <= sizeof text && hex_decode(text, size, bytes_of(at, 2 * size)) &&
           heir_read(heir, bytes_of(text, size));
}

enum err heirs_tell(struct engine *engine, struct store_batch *batch, const struct heir *heir, const struct agency *agency,
                    const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct statement statement = {.type = HEIR_TYPE,
                                        .schema = heir_schema(),
                                        .record = heir,
                                        .agencies = agency->id,
                                        .agency_count = memcmp(agency->id, engine->agency_id, AGENCY_ID_BYTES) != 0,
                                        .tlp = TLP_AMBER,
                                        .carriage = CARRIAGE_RELAY,
                                        .over_link = true,
                                        .node_id = node_id};
    return statement_publish(engine, batch, &statement);
}

void heirs_announce(struct engine *engine, struct store_batch *batch, const struct heir *heir) {
    enum err err = OK;
    gaps_begin(engine, batch, heir);
    if (heirs_is_unsigned(heir)) return;
    for (size_t i = 0; err == OK && i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        for (size_t k = 0; err == OK && k < agency->node_count; k++) {
            const struct agency_node *node = &agency->nodes[k];
            const bool lost = !restored_of(engine)->note.beside && memcmp(node->id, heir->lost, NODE_ID_BYTES) == 0;
            if (node->revoked || lost || memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0) continue;
            err = heirs_tell(engine, batch, heir, agency, node->id);
        }
    }
    if (err != OK && err != ERR_NOT_FOUND)
        engine_notice(engine, "cannot ask all partners for the epochs that they sealed to the lost node: %s", err_text(err));
}

/* --- a claim that the running sibling signs --- */

bool heirs_is_unsigned(const struct heir *heir) { return sodium_is_zero(heir->signature + PROOF_BYTES, SIGN_BYTES - PROOF_BYTES); }

/* Only a node with the sibling's store key, which comes from its backup, can compute this. */
static void proof_make(uint8_t out[static PROOF_BYTES], const struct engine *engine, const struct sign_subject *subject) {
    put_be64(out, store_id_mark(engine->store, bytes_of(subject->hash, sizeof subject->hash)));
}

bool heirs_ask(struct engine *engine, const struct heir *heir) {
    struct heir asked = *heir;
    struct sign_subject subject;
    struct gossip_log_view log;
    memcpy(asked.lost, restored_of(engine)->note.lost, NODE_ID_BYTES);
    if (!node_has_level(engine, asked.lost) || !gossip_log_find(engine->gossip, asked.lost, &log) || !log.linked) return false;
    heir_subject(&subject, &asked, engine->agency_id, engine->node_id);
    proof_make(asked.signature, engine, &subject);
    return heirs_tell(engine, NULL, &asked, gossip_agency(engine->gossip, 0), asked.lost) == OK;
}

static void claim_sign(struct engine *engine, const struct heir *heir, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const struct agency_node *copy = agency_node_find(own, node_id);
    struct sign_subject subject;
    uint8_t proof[PROOF_BYTES];
    if (!copy || copy->revoked || memcmp(heir->lost, engine->node_id, NODE_ID_BYTES) != 0 || heir->since_ms >> SINCE_BITS) return;
    heir_subject(&subject, heir, own->id, node_id);
    proof_make(proof, engine, &subject);
    if (sodium_memcmp(proof, heir->signature, sizeof proof) != 0) return;
    engine_sign(engine, key_tag(KEY_TAG_HEIR, (uint64_t)(copy - own->nodes) << SINCE_BITS | heir->since_ms), &subject);
}

/* The copy asks again if no answer comes. */
void heirs_signed(struct engine *engine, uint64_t which, const uint8_t *signature) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct heir heir = {.since_ms = which & ((UINT64_C(1) << SINCE_BITS) - 1)};
    if (!signature || which >> SINCE_BITS >= own->node_count) return;
    memcpy(heir.lost, engine->node_id, NODE_ID_BYTES);
    memcpy(heir.signature, signature, SIGN_BYTES);
    const enum err err = heirs_tell(engine, NULL, &heir, own, own->nodes[which >> SINCE_BITS].id);
    if (err != OK) engine_notice(engine, "a new node of this agency cannot be sent its claim: %s", err_text(err));
}

/* --- at the nodes that sealed epochs to the lost node --- */

/* A restored node proves that it succeeds a lost node with a signature of the lost node's key. Accept the signature even if that
   key is revoked, as it is after a restore, because the agency's root key has certified the heir. This holds only if the
   agency has a charter; without one, a less trusted key (the ops key) could have certified the heir. */
static bool is_claim_of(const struct agency *agency, const struct heir *heir, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct agency_node *lost = agency_node_find(agency, heir->lost);
    struct sign_subject subject;
    heir_subject(&subject, heir, agency->id, node_id);
    return lost && (!lost->revoked || agency->chartered) && verify_signature(heir->signature, &subject, lost->sign_public) == OK;
}

/* A claim that still waited in a backup is sent by the node that is restored from it. */
static bool is_claim_of_any(const struct agency *agency, const struct heir *heir) {
    for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++)
        if (is_claim_of(agency, heir, node->id)) return true;
    return false;
}

void heirs_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct agency *agency = engine_agency(engine, seen->agency_id);
    struct heir heir;
    uint8_t row[ROW_BYTES];
    if (!agency || !heir_read(&heir, seen->item->text)) return;
    const bool own = agency == gossip_agency(engine->gossip, 0);
    if (own && heirs_is_unsigned(&heir)) {
        claim_sign(engine, &heir, seen->node_id);
        return;
    }
    if (own && gaps_unsigned(engine) && is_claim_of(agency, &heir, engine->node_id)) {
        heirs_announce(engine, batch, &heir);
        return;
    }
    if (!is_claim_of(agency, &heir, seen->node_id)) {
        engine->counters.blocks_bad += !is_claim_of_any(agency, &heir);
        return;
    }
    put_be64(row, heir.since_ms);
    memcpy(row + 8, heir.lost, NODE_ID_BYTES);
    rows_put(batch, ROW_KEY(ROW_HEIR, seen->node_id), bytes_of(row, sizeof row));
    late_epochs_of(engine)->heirs = true;
}

struct inheriting {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *lost, *node_id;
};

/* Adds a restored node to the readers of an own epoch that the lost node could read. From then on it must also send receipts for
   recalls, because it holds the lost node's blocks. */
static bool audience_grow(void *context, const struct stored_row *row) {
    const struct inheriting *inheriting = context;
    struct event event = {.kind = EVENT_AUDIENCE};
    SCOPED struct buf grown = {0};
    if (!ids_have_node(row->value, inheriting->lost) || ids_have_node(row->value, inheriting->node_id)) return true;
    buf_put(&grown, row->value);
    buf_put_raw(&grown, inheriting->node_id, NODE_ID_BYTES);
    rows_put(inheriting->batch, row->key, bytes_of_buf(&grown));
    event.audience.epoch_seq = row->numbers[0];
    event.audience.readers = bytes_of_buf(&grown);
    engine_must_step(inheriting->engine, &event);
    return true;
}

static bool heir_serve(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    struct inheriting inheriting = {.engine = engine, .node_id = row->id};
    if (row->value.size != ROW_BYTES) return true;
    if (gossip_node_waits(engine->gossip, inheriting.node_id))
        /* no operator has confirmed the restored node yet, so it gets no epoch secrets now; trust_changed tries again after the
           confirmation */
        return true;
    inheriting.lost = row->value.data + 8;
    uint64_t since_ms = get_be64(row->value.data);
    if (sent_heir_since(engine, inheriting.lost, &since_ms) != OK) return false;
    inheriting.batch = store_batch_new(engine->store);
    if (rows_each(engine->store, ROW_RANGE(ROW_AUDIENCE), audience_grow, &inheriting) != OK) {
        store_batch_free(inheriting.batch);
        return false;
    }
    recall_receipts_again(engine, inheriting.batch, inheriting.lost, inheriting.node_id, since_ms);
    /* A claim is repeated while a gap is open, and the copies are made once. */
    const bool repeated = sent_heir_before(engine, inheriting.node_id, engine->node_id, UINT64_MAX);
    sent_heir_note(engine, inheriting.batch, inheriting.node_id, inheriting.lost, since_ms);
    if (!repeated) recall_due_heir(engine, inheriting.batch, NULL);
    late_epochs_owe(engine, inheriting.batch, inheriting.node_id, since_ms, repeated ? engine_wall_ms(engine) : since_ms);
    gaps_serve(engine, inheriting.batch, inheriting.node_id, since_ms);
    rows_drop(inheriting.batch, row->key);
    store_commit(engine->store, inheriting.batch, 0);
    publisher_readers_forget(engine);
    return true;
}

void heirs_work(struct engine *engine) {
    if (!late_epochs_of(engine)->heirs || engine->unbriefed) return;
    late_epochs_of(engine)->heirs = false;
    store_wait(engine->store);
    if (rows_each(engine->store, ROW_RANGE(ROW_HEIR), heir_serve, engine) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of successors of lost nodes cannot be read");
}

enum err heirs_load(struct engine *engine) {
    late_epochs_of(engine)->heirs = true;
    return OK;
}
