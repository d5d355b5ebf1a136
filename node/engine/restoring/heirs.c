#include "node/engine/restoring/heirs.h"

#include "node/base/ids.h"
#include "crypto/verify.h"
#include "node/engine/runtime/rows.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/restoring/gaps.h"
#include "node/engine/restoring/late_epochs.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/recall/receipts/receipts.h"
#include "node/engine/restoring/restored.h"

#include <string.h>

#define ROW_BYTES (8 + NODE_ID_BYTES)
#define MARK      "heir "

/* --- at the restored node --- */

void heirs_mark_put(struct buf *out, const struct heir *heir) {
    struct buf text = {0};
    if (heir_write(&text, heir) == OK) {
        buf_put_text(out, MARK);
        for (size_t i = 0; i < text.size; i++) buf_put_format(out, "%02x", text.data[i]);
        buf_put_text(out, "\n");
    }
    buf_free(&text);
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

enum err heirs_tell(struct engine *engine, const struct heir *heir, const struct agency *agency,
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
    return statement_publish(engine, NULL, &statement);
}

void heirs_announce(struct engine *engine, const struct heir *heir) {
    enum err err = OK;
    gaps_begin(engine, heir);
    for (size_t i = 0; err == OK && i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        for (size_t k = 0; err == OK && k < agency->node_count; k++) {
            const struct agency_node *node = &agency->nodes[k];
            const bool lost = !restored_of(engine)->note.beside && memcmp(node->id, heir->lost, NODE_ID_BYTES) == 0;
            if (node->revoked || lost || memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0) continue;
            err = heirs_tell(engine, heir, agency, node->id);
        }
    }
    if (err != OK && err != ERR_NOT_FOUND)
        engine_notice(engine, "cannot ask all partners for the epochs that they sealed to the lost node: %s", err_text(err));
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
    struct buf grown = {0};
    if (!ids_have_node(row->value, inheriting->lost) || ids_have_node(row->value, inheriting->node_id)) return true;
    buf_put(&grown, row->value);
    buf_put_raw(&grown, inheriting->node_id, NODE_ID_BYTES);
    rows_put(inheriting->batch, row->key, bytes_of_buf(&grown));
    event.audience.epoch_seq = row->numbers[0];
    event.audience.readers = bytes_of_buf(&grown);
    engine_must_step(inheriting->engine, &event);
    buf_free(&grown);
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
