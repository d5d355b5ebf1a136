#include "node/engine/sharing/trust/courier.h"

#include "crypto/secret.h"
#include "crypto/units.h"
#include "node/base/dir.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/trust/dials.h"
#include "node/engine/sharing/trust/invitations.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define CALL_MS     20000
#define LOOK_MS     250   /* for a node that refuses this one, in the first minute and while a call is under way */
#define PASS_MS     15000 /* between two passes over all nodes, after one in which a call was made */
#define LISTEN_MS   90000 /* for one node: it dials at least every 38 s, and its first dial only announces it */
#define RESORT_MS   30000 /* after a start, until a copy calls nodes of level 0 */
#define KEEP_MS     DAY_MS
#define WAIT_MS     300000 /* for a node that only dials out, before a person is asked */
#define NAMES_BYTES 100

static void key_ask(struct engine *engine, struct bytes body) {
    engine_to_key(engine, FRAME_KEY_FORMER, key_tag(KEY_TAG_FORMER, 0), body);
}

enum err courier_load(struct engine *engine) {
    char path[DIR_PATH_MAX];
    if (dir_path(path, engine->settings.dir, DIR_FORMER_KEY) != OK || access(path, F_OK) != 0) return OK;
    courier_of(engine)->phase = COURIER_ASKING;
    courier_of(engine)->tags = COURIER_LINK | 1;
    key_ask(engine, bytes_of(NULL, 0));
    return OK;
}

void courier_free(struct engine *engine) {
    secret_wipe(courier_of(engine)->curve, sizeof courier_of(engine)->curve);
    buf_free(&courier_of(engine)->refusing);
}

/* --- calls --- */

/* An invitation takes the listener over. */
static bool inviting(const struct engine *engine) {
    const struct invitation *invitation = invitation_of(engine);
    return invitation && (invitation->open || invitation->listening);
}

static void call_end(struct engine *engine, struct courier_call *call) {
    if (call->step == CALL_NONE) return;
    call->step = CALL_NONE;
    if (call->link.outbound)
        dials_close(engine, call->tag);
    else if (!inviting(engine))
        engine_to_net(engine, FRAME_NET_INVITE, 0, bytes_of(NULL, 0));
}

static void disarm(struct engine *engine) {
    struct courier *courier = courier_of(engine);
    call_end(engine, &courier->out);
    call_end(engine, &courier->in);
    secret_wipe(courier->curve, sizeof courier->curve);
    courier->phase = COURIER_OFF;
    key_ask(engine, bytes_of("", 1));
}

static void call_begin(struct engine *engine, struct courier_call *call, const struct agency *agency,
                       const struct agency_node *node) {
    const bool outbound = call == &courier_of(engine)->out;
    call->step = CALL_OPENING;
    call->tag = courier_of(engine)->tags += 2;
    call->ends_ms = engine_monotonic_ms(engine) + (outbound ? CALL_MS : LISTEN_MS);
    call->link = (struct handshake){.outbound = outbound};
    memcpy(call->agency_id, agency->id, AGENCY_ID_BYTES);
    memcpy(call->link.curve_public, node->curve_public, CURVE_KEY_BYTES);
}

static const struct attempt *refusal_of(const struct engine *engine, const struct agency_node *node) {
    const struct attempt *attempt = attempts_find(&engine->attempts, node->curve_public);
    return attempt && !attempt->ended && attempt->open == 0 && attempt->reach == REACH_NOT_ADMITTED ? attempt : NULL;
}

static bool dial_begin(struct engine *engine, const struct agency *agency, const struct agency_node *node) {
    struct courier *courier = courier_of(engine);
    const struct attempt *refusal = refusal_of(engine, node);
    if (!refusal) return false;
    const struct dial_target target = {.endpoint = refusal->endpoint,
                                       .key = node->curve_public,
                                       .guest_public = courier->curve,
                                       .guest_secret = courier->curve + CURVE_KEY_BYTES};
    call_begin(engine, &courier->out, agency, node);
    dials_begin(engine, courier->out.tag, &target);
    return true;
}

static bool listen_begin(struct engine *engine, const struct agency *agency, const struct agency_node *node) {
    SCOPED struct buf body = {0};
    if (node->endpoint_count > 0 || !engine->settings.advertise[0] || !restored_unheard(engine, agency)) return false;
    call_begin(engine, &courier_of(engine)->in, agency, node);
    buf_put_raw(&body, courier_of(engine)->curve + CURVE_KEY_BYTES, CURVE_KEY_BYTES);
    buf_put_raw(&body, node->curve_public, CURVE_KEY_BYTES);
    buf_put_u8(&body, 1); /* the guest is in no hurry */
    if (!body.failed) engine_to_net(engine, FRAME_NET_INVITE, 0, bytes_of_buf(&body));
    if (body.data) secret_wipe(body.data, body.capacity);
    return true;
}

static bool refuses_both(const struct courier *courier, const uint8_t *agency_id) {
    for (size_t at = 0; at < courier->refusing.size; at += AGENCY_ID_BYTES)
        if (memcmp(courier->refusing.data + at, agency_id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

/* At a node of level 0, a call replaces the link of the sibling that this node was copied from, until that dials again. So such a
   node is called only if nobody else has taken the chain. */
static bool may_call(const struct engine *engine, const struct agency_node *node) {
    const struct restored_note *note = &restored_of(engine)->note;
    if (!restored_other_node(engine, node)) return false;
    return !note->beside || memcmp(node->id, note->lost, NODE_ID_BYTES) == 0 || node_has_level(engine, node->id) ||
           engine_monotonic_ms(engine) >= engine->started_monotonic_ms + RESORT_MS;
}

/* Goes on with a pass over all nodes, until `begin` has begun a call. */
static void call_next(struct engine *engine, struct courier_call *call,
                      bool (*begin)(struct engine *, const struct agency *, const struct agency_node *)) {
    const uint64_t now_ms = engine_monotonic_ms(engine);
    const bool called = call->next > 0;
    struct gossip_peer_view view;
    if (call->step != CALL_NONE && now_ms >= call->ends_ms) call_end(engine, call);
    if (call->step != CALL_NONE || now_ms < call->next_ms) return;
    while (call->next < gossip_log_count(engine->gossip)) {
        gossip_peer_view(engine->gossip, call->next++, &view);
        const struct agency *agency = view.linked ? NULL : engine_agency(engine, view.agency_id);
        const struct agency_node *node = agency ? agency_node_find(agency, view.node_id) : NULL;
        if (node && may_call(engine, node) && begin(engine, agency, node)) return;
    }
    call->next = 0;
    call->next_ms = now_ms + (called ? PASS_MS : LOOK_MS);
}

static bool any_unheard(const struct engine *engine) {
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++)
        if (restored_unheard(engine, gossip_agency(engine->gossip, i))) return true;
    return false;
}

static void file_remove(struct engine *engine) {
    const enum err err = dir_remove(engine->settings.dir, DIR_FORMER_KEY);
    if (err != OK && err != ERR_NOT_FOUND) engine_notice(engine, DIR_FORMER_KEY " cannot be removed: %s", err_text(err));
    courier_of(engine)->linked_ms = engine_monotonic_ms(engine);
}

void courier_work(struct engine *engine) {
    struct courier *courier = courier_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (courier->phase != COURIER_ARMED) return;
    const bool needed =
        restored_of(engine)->note.beside ? restored_of(engine)->heard.size == 0 : restored_of(engine)->is && any_unheard(engine);
    if (courier->linked_ms == 0 && (!needed || restored_of(engine)->heard.size > 0)) file_remove(engine);
    if (!needed || courier->outdated || (courier->linked_ms != 0 && now_ms >= courier->linked_ms + KEEP_MS)) {
        disarm(engine);
        return;
    }
    call_next(engine, &courier->out, dial_begin);
    if (inviting(engine))
        courier->in.step = CALL_NONE;
    else if (!restored_of(engine)->note.beside) /* a running sibling keeps its address */
        call_next(engine, &courier->in, listen_begin);
    engine_wake_at(engine, now_ms + (now_ms < engine->started_monotonic_ms + CALL_MS ? LOOK_MS : PASS_MS));
}

/* --- frames --- */

void courier_on_link(struct engine *engine, const struct frame *frame) {
    struct courier *courier = courier_of(engine);
    struct courier_call *call = &courier->out;
    if (call->step == CALL_NONE || frame->tag != call->tag) return;
    if (frame->type == FRAME_NET_UP) courier_greet(engine, call);
    if (frame->type == FRAME_NET_MESSAGE && !courier_hear(engine, call, frame->body)) call_end(engine, call);
    if (frame->type != FRAME_NET_DOWN) return;
    if (reach_of(frame->body) == REACH_NOT_ADMITTED && !refuses_both(courier, call->agency_id))
        buf_put_raw(&courier->refusing, call->agency_id, AGENCY_ID_BYTES);
    call->step = CALL_NONE;
}

bool courier_on_guest(struct engine *engine, const struct frame *frame) {
    struct courier_call *call = &courier_of(engine)->in;
    if (call->step == CALL_NONE || inviting(engine)) return false;
    if (frame->type == FRAME_NET_GUEST ? !courier_hear(engine, call, frame->body) : frame->body.size > 0) call_end(engine, call);
    return true;
}

void courier_on_key(struct engine *engine, uint64_t which, const struct frame *frame) {
    struct courier *courier = courier_of(engine);
    struct courier_call *call = which == courier->out.tag ? &courier->out : &courier->in;
    if (frame->type == FRAME_KEY_REFUSED && courier->phase != COURIER_OFF) {
        file_remove(engine);
        disarm(engine);
    } else if (frame->type == FRAME_KEY_FORMER && frame->body.size == sizeof courier->curve && courier->phase == COURIER_ASKING) {
        memcpy(courier->curve, frame->body.data, sizeof courier->curve);
        channel_wipe(&engine->child.peers[ROLE_KEY]);
        courier->phase = COURIER_ARMED;
    } else if (frame->type == FRAME_KEY_SIGNED && which == call->tag && call->step == CALL_GREETED) {
        courier_prove(engine, call, frame->body.data);
    }
}

/* --- where the courier cannot help --- */

static bool needs_card(const struct engine *engine, const struct agency *agency) {
    const struct courier *courier = courier_of(engine);
    const bool off = courier->phase == COURIER_OFF, late = engine_monotonic_ms(engine) >= engine->started_monotonic_ms + WAIT_MS;
    bool refuses = false, listens = false;
    if (!restored_unheard(engine, agency)) return false;
    if (restored_of(engine)->note.beside) /* its sibling tells the others */
        return late && restored_of(engine)->heard.size == 0 && agency == gossip_agency(engine->gossip, 0);
    if (off && restored_of(engine)->heard.size == 0) return true; /* nobody knows this node, and it may not even dial */
    for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++) {
        refuses |= restored_other_node(engine, node) && refusal_of(engine, node);
        listens |= restored_other_node(engine, node) && node->endpoint_count > 0;
    }
    return refuses ? off || late || refuses_both(courier, agency->id) : !listens && (off || late);
}

void courier_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct courier *courier = courier_of(engine);
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
    struct short_names names = {0};
    if (!restored_of(engine)->is) return;
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        if (needs_card(engine, agency))
            short_names_add(&names, bytes_of_text(i == 0 ? engine->own_name : engine_agency_name(engine, agency->id)), NAMES_BYTES);
    }
    matter_id(&matter, MATTER_PROBLEM, "new-card");
    if (courier->outdated) {
        matter_cause(&matter, "restored.outdated",
                     "this agency's nodes or keys have changed since the backup, as %s knows, so nobody admits this node. Stop it, "
                     "move its directory to OLD, and restore again with the newer card that it has saved",
                     engine_agency_name(engine, courier->newer_at));
        matter_command(&matter, "comity %s BACKUP --key ROOT.KEY --card OLD/" DIR_BACKUPS "/newest.card",
                       restored_of(engine)->note.beside ? "node add" : "restore");
    } else if (names.count > 0) {
        matter_cause(&matter, "restored.card",
                     "this restored node cannot introduce itself to %s. Send them new.card, for `comity trust update new.card`",
                     short_names_end(&names));
        matter_command(&matter, "comity card > new.card");
    } else {
        return;
    }
    visitor->visit(visitor->context, &matter);
}
