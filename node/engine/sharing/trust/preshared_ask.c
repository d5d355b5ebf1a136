#include "node/control/requests_node.h"
#include "node/engine/sharing/trust/preshared_ask.h"

#include "node/engine/base/ownlog/preshared.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/request_answers.h"

#include <sodium.h>
#include <string.h>

/* True if the partner's node has a pre-shared key for this agency, and this node has no such key or a different one. */
static bool differs(const struct engine *engine, const struct preshared_told *told) {
    const uint8_t *key = preshared_with(engine, told->agency_id);
    return !sodium_is_zero(told->proof, sizeof told->proof) && !(key && preshared_same(engine, told, key));
}

/* Reports one open matter for each partner with a node whose pre-shared key this node lacks or has differently. */
void preshared_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct preshared *preshared = preshared_of(engine);
    for (size_t i = 0; i < preshared->told_count; i++) {
        const struct preshared_told *told = &preshared->told[i];
        const char *name = engine_agency_name(engine, told->agency_id);
        char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
        bool first = true;
        for (size_t k = 0; k < i; k++)
            first = first && !(memcmp(preshared->told[k].agency_id, told->agency_id, AGENCY_ID_BYTES) == 0 &&
                               differs(engine, &preshared->told[k]));
        if (memcmp(told->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) continue;
        if (!first || !engine_agency(engine, told->agency_id) || !differs(engine, told)) continue;
        struct matter matter = {.source = secrecy_of_agency(), .once = true};
        agency_fingerprint(fingerprint, told->agency_id);
        memcpy(matter.agency_id, told->agency_id, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_TRUST, "preshared-%.9s", fingerprint);
        if (preshared_with(engine, told->agency_id))
            matter_cause(&matter, "preshared.differs", "the pre-shared key with %s differs from theirs: it is not used", name);
        else
            matter_cause(&matter, "preshared.theirs-only",
                         "%s has a pre-shared key for this agency, and this node does not: it is not used", name);
        matter_command(&matter, "comity trust psk %s --file FILE", name);
        visitor->visit(visitor->context, &matter);
    }
}

enum err preshared_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct preshared *preshared = preshared_of(engine);
    struct document_rows rows = {0};
    for (size_t i = 0; i < preshared->count; i++) {
        const struct agency *agency = engine_agency(engine, preshared->keys[i].agency_id);
        const uint8_t *key = agency ? preshared_with(engine, agency->id) : NULL;
        uint64_t nodes = 0, holding = 0;
        for (size_t k = 0; key && k < agency->node_count; k++) {
            const struct preshared_told *told = preshared_told_by(engine, agency->nodes[k].id);
            if (agency->nodes[k].revoked) continue;
            nodes++;
            holding += told && preshared_same(engine, told, key);
        }
        if (!key || agency == gossip_agency(engine->gossip, 0)) continue;
        document_row(&rows, KEY("agency", engine_agency_name(engine, agency->id)), KEY("nodes", nodes), KEY("holding", holding));
    }
    (void)reply(client, frame, KEY("preshared", &rows));
    buf_free(&rows.values);
    return OK;
}

enum err preshared_ask_set(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_preshared *ask = frame->record;
    uint8_t id[AGENCY_ID_BYTES];
    if (!engine_agency_of_name(engine, ask->agency, id))
        return server_refuse_as(client, ERR_NOT_FOUND, "preshared.partner-unknown", WITH(name, ask->agency));
    enum err err = ask->key.size == 0 || ask->key.size == PRESHARED_BYTES ? preshared_set(engine, id, ask->key) : ERR_RANGE;
    store_wait(engine->store); /* wait for the disk, because the operator may delete the key file once we reply */
    if (err == OK) return server_counts(client, frame->tag, NULL, 0);
    if (err == ERR_NOT_FOUND) return server_refuse_as(client, err, "preshared.none");
    if (err == ERR_DENIED && ask->key.size == 0) return server_refuse_as(client, err, "preshared.own");
    return server_refuse_as(client, err, "preshared.rejected", WITH(why, err_text(err)));
}
