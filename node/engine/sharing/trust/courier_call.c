/* courier: the messages of a call. The peer's PROOF is not checked: all that is taken from it is a chain, which is signed. */
#include "node/engine/sharing/trust/courier.h"

#include "crypto/agency_choice.h"
#include "gossip/records/wire.h"
#include "node/base/dir.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>

/* Sends the message, and frees it. */
static void say(struct engine *engine, const struct courier_call *call, struct buf *message) {
    if (!message->failed)
        engine_to_net(engine, call->link.outbound ? FRAME_NET_SEND : FRAME_NET_HOST, call->tag, bytes_of_buf(message));
    buf_free(message);
}

void courier_greet(struct engine *engine, struct courier_call *call) {
    uint8_t features[FEATURES_FIELD_BYTES];
    struct buf message = {0};
    random_bytes(&engine->random, call->link.nonce, sizeof call->link.nonce);
    features_write(features, FEATURES_HERE | (restored_of(engine)->note.beside ? FEATURE_COURIER : 0), engine_wall_ms(engine));
    wire_hello(&message, engine->agency_id, restored_of(engine)->note.lost, call->link.nonce, features);
    say(engine, call, &message);
}

static void hello_hear(struct engine *engine, struct courier_call *call, const struct message *hello) {
    struct courier *courier = courier_of(engine);
    struct handshake *link = &call->link;
    struct sign_subject subject;
    uint8_t body[1 + HASH_BYTES];
    if (!link->outbound) {
        call->tag = courier->tags += 2;
        courier_greet(engine, call);
    }
    memcpy(link->nonce_peer, hello->hello.nonce, WIRE_NONCE_BYTES);
    memcpy(link->instance_peer, hello->hello.instance, WIRE_INSTANCE_BYTES);
    handshake_subject(&subject, engine->agency_id, courier->curve, link->curve_public, link->nonce, link->nonce_peer,
                      link->outbound);
    body[0] = subject.type;
    memcpy(body + 1, subject.hash, HASH_BYTES);
    engine_to_key(engine, FRAME_KEY_FORMER, key_tag(KEY_TAG_FORMER, call->tag), bytes_of(body, sizeof body));
    call->step = CALL_GREETED;
}

void courier_prove(struct engine *engine, struct courier_call *call, const uint8_t signature[static SIGN_BYTES]) {
    struct buf message = {0};
    wire_proof(&message, signature);
    say(engine, call, &message);
}

/* Claims to trust the own agency alone, and to have none of its records. The peer answers with its chain. */
static void chain_ask(struct engine *engine, struct courier_call *call) {
    static const uint8_t no_sum[WIRE_DIGEST_BYTES];
    struct wire_pair own = {0};
    struct buf message = {0};
    wire_trust(&message, 1, no_sum);
    say(engine, call, &message);
    handshake_tag(own.tag, &call->link, engine->agency_id);
    wire_tags(&message, 1, &own, 1);
    say(engine, call, &message);
    call->step = CALL_ASKED;
}

/* Does `ours` lack nothing of `theirs` but renewed certificates? */
static bool nodes_covered(const struct agency *ours, const struct agency *theirs) {
    for (const struct agency_node *node = theirs->nodes; node < theirs->nodes + theirs->node_count; node++) {
        const struct agency_node *known = agency_node_find(ours, node->id);
        if (!known || (node->revoked && (!known->revoked || known->revoked_seq > node->revoked_seq))) return false;
    }
    return ours->generation == theirs->generation;
}

static void outdated_note(struct engine *engine, const struct courier_call *call, struct bytes chain) {
    SCOPED struct buf binary = {0}, card = {0};
    char folder[DIR_PATH_MAX];
    courier_of(engine)->outdated = true;
    memcpy(courier_of(engine)->newer_at, call->agency_id, AGENCY_ID_BYTES);
    enum err err = card_of_chain(&binary, chain, bytes_of(NULL, 0), bytes_of(NULL, 0));
    if (err == OK) err = card_armour(&card, bytes_of_buf(&binary));
    if (err == OK) err = dir_path(folder, engine->settings.dir, DIR_BACKUPS);
    if (err == OK) err = dir_write(folder, "newest.card", bytes_of_buf(&card), 0600);
    if (err != OK) engine_notice(engine, "the agency's newest card cannot be written: %s", err_text(err));
}

/* False: nothing is sent. */
static bool chain_hear(struct engine *engine, struct courier_call *call, struct bytes theirs) {
    struct agency *agency = malloc(sizeof *agency);
    struct buf ours = {0}, chosen = {0}, message = {0};
    const struct bytes chain = gossip_agency_chain(engine->gossip, 0);
    enum agency_choice choice;
    const bool judged = agency && agency_parse(agency, theirs, NULL) == OK &&
                        memcmp(agency->id, engine->agency_id, AGENCY_ID_BYTES) == 0 && !agency_node_find(agency, engine->node_id) &&
                        agency_choose(&chosen, &choice, theirs, chain) == OK;
    const bool taken = judged && (choice == AGENCY_GROWS ||
                                  (choice == AGENCY_OVERRULED && nodes_covered(gossip_agency(engine->gossip, 0), agency)));
    const bool charters = features_read(call->link.instance_peer) & FEATURE_CHARTERS;
    if (judged && !taken) outdated_note(engine, call, theirs);
    if (taken && (charters || agency_released_accepts(&ours, chain))) {
        wire_chain(&message, engine->agency_id, charters ? chain : bytes_of_buf(&ours));
        say(engine, call, &message);
        call->step = CALL_DELIVERED;
        log_info("%s was sent this agency's new chain, under the old node's key", engine_agency_name(engine, call->agency_id));
    }
    free(agency);
    buf_free(&ours);
    buf_free(&chosen);
    return call->step == CALL_DELIVERED;
}

bool courier_hear(struct engine *engine, struct courier_call *call, struct bytes bytes) {
    struct message message;
    if (wire_decode(&message, bytes) != OK) return false;
    /* The listener does not say when its guest has connected again. */
    if (message.kind == MESSAGE_HELLO && (call->step == CALL_OPENING || !call->link.outbound)) hello_hear(engine, call, &message);
    if (message.kind == MESSAGE_TRUST && call->step == CALL_DELIVERED) return false; /* its trust has changed */
    if (message.kind == MESSAGE_TRUST && call->step == CALL_GREETED) chain_ask(engine, call);
    if (message.kind == MESSAGE_CHAIN && call->step == CALL_ASKED) return chain_hear(engine, call, message.chain.chain);
    return true;
}
