#include "node/engine/engine.h"
#include "node/engine/operation/backups/backups.h"
#include "node/engine/sharing/restoring/heirs.h"
#include "node/engine/sharing/trust/courier.h"
#include "node/engine/sharing/trust/dials.h"
#include "node/engine/sharing/trust/invitations.h"
#include "node/engine/sharing/trust/joining.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/process/tokend.h"
#include "node/engine/serving/tools/hooks.h"
#include "node/engine/sharing/trust/own_chain.h"
#include "node/engine/sharing/trust/trust.h"
#include "node/engine/base/ownlog/pair_texts.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/upkeep.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/server.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/runtime/health.h"

/* Handles frames from the other processes: the parent, the network process and the key process. */

static_assert(TOKEND_NEWS_TAG == (uint64_t)KEY_TAG_TOKEN << 56, "the key process hands it on");

/* Only the network process sees a peer's behaviour below the message layer, and only the core knows which peer it was. */
static void link_cut(struct engine *engine, uint32_t number, struct bytes reason) {
    struct gossip_link_view view;
    char name[NODE_NAME_BYTES];
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        gossip_link_view(engine->gossip, i, &view);
        if (view.link != number) continue;
        const char *who = engine_node_name(engine, name, view.node_id, view.agency_id);
        engine_event(engine, LOG_PEER_CUT, LOG_FIELDS(LOG_TEXT("agency", engine_agency_name(engine, view.agency_id))),
                     "%s: link closed: %.*s", who, (int)reason.size, (const char *)reason.data);
    }
}

static bool was_logged(const struct engine *engine, const struct gossip_link_view *view) {
    const struct agency *agency = engine_agency(engine, view->agency_id);
    const struct agency_node *node = agency ? agency_node_find(agency, view->node_id) : NULL;
    const struct attempt *attempt = node ? attempts_find(&engine->attempts, node->curve_public) : NULL;
    return attempt && attempt->logged;
}

/* Logs the end of a link only if its start was logged. */
static void link_down(struct engine *engine, uint32_t number, struct bytes reason) {
    struct gossip_link_view view;
    char name[NODE_NAME_BYTES], hex[2 * NODE_ID_BYTES + 1];
    log_debug("link %u is down: %.*s", number, (int)reason.size, (const char *)reason.data);
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        gossip_link_view(engine->gossip, i, &view);
        if (view.link != number || !view.open || view.piped || !was_logged(engine, &view)) continue;
        const char *who = engine_node_name(engine, name, view.node_id, view.agency_id);
        hex_encode(hex, bytes_of(view.node_id, NODE_ID_BYTES));
        engine_tell(engine, LOG_LINK_DOWN,
                    LOG_FIELDS(LOG_TEXT("agency", engine_agency_name(engine, view.agency_id)), LOG_TEXT("node", hex),
                               LOG_NUMBER("seconds", (engine_monotonic_ms(engine) - view.since_ms) / 1000)),
                    "the link with %s ended: %.*s", who, (int)reason.size, (const char *)reason.data);
    }
}

/* Of a link that is not the core's. */
static void guest_on_frame(struct engine *engine, const struct frame *frame) {
    (frame->tag & JOINING_LINK ? joining_on_frame : courier_on_link)(engine, frame);
}

static void link_on_frame(struct engine *engine, const struct frame *frame) {
    struct event event = {0};
    struct cursor cursor = cursor_of(frame->body);
    if (frame->tag & (JOINING_LINK | COURIER_LINK)) {
        guest_on_frame(engine, frame);
        return;
    }
    switch (frame->type) {
    case FRAME_NET_UP:
        event.kind = EVENT_LINK_UP;
        event.link_up.link = (uint32_t)frame->tag;
        const uint8_t flags = cursor_u8(&cursor);
        event.link_up.outbound = flags & NET_UP_OUTBOUND;
        cursor_copy(&cursor, event.link_up.curve_public, CURVE_KEY_BYTES);
        if (cursor.failed) return;
        if (flags & NET_UP_PIPED) break;
        neverblock_link(engine, event.link_up.link, bytes_of(cursor.at, cursor.left));
        attempts_up(&engine->attempts, event.link_up.link, event.link_up.curve_public);
        break;
    case FRAME_NET_DOWN:
        event.kind = EVENT_LINK_DOWN;
        event.link.link = (uint32_t)frame->tag;
        neverblock_link(engine, event.link.link, bytes_of(NULL, 0));
        link_down(engine, event.link.link, frame->body);
        attempts_down(&engine->attempts, event.link.link, frame->body, engine_monotonic_ms(engine));
        break;
    case FRAME_NET_MESSAGE:
        event.kind = EVENT_MESSAGE;
        event.message.link = (uint32_t)frame->tag;
        event.message.bytes = engine->heard = frame->body;
        break;
    case FRAME_NET_LOSSY:
    case FRAME_NET_RECEIVING:
        event.kind = frame->type == FRAME_NET_LOSSY ? EVENT_LINK_LOSSY : EVENT_RECEIVING;
        event.link.link = (uint32_t)frame->tag;
        break;
    case FRAME_NET_SENT:
        event.kind = EVENT_SENT;
        event.sent.link = (uint32_t)frame->tag;
        event.sent.bytes = cursor_u32(&cursor);
        break;
    case FRAME_NET_PIPED:
        event.kind = EVENT_PIPED;
        event.piped.link = (uint32_t)frame->tag;
        event.piped.received = cursor_u64(&cursor);
        event.piped.data = cursor_take(&cursor, cursor.left);
        break;
    case FRAME_NET_COUNTS: (void)!net_counts_read(&engine->net_counts, frame->body); return;
    case FRAME_NET_INVITED:
    case FRAME_NET_GUEST:
        if (!courier_on_guest(engine, frame)) invitation_on_net(engine, frame);
        return;
    case FRAME_NET_CUT: link_cut(engine, (uint32_t)frame->tag, frame->body); return;
    default: return;
    }
    engine_must_step(engine, &event);
    engine->heard = bytes_of(NULL, 0);
}

void engine_on_net(struct engine *engine, const struct frame *frame) {
    struct frame passed = *frame;
    if (dials_on_frame(engine, &passed)) link_on_frame(engine, &passed);
}

void engine_on_key(struct engine *engine, const struct frame *frame) {
    enum key_tag purpose = (enum key_tag)(frame->tag >> 56);
    uint64_t which = frame->tag & ((1ull << 56) - 1);
    bool refused = frame->type == FRAME_KEY_REFUSED;
    enum err why = refused && frame->body.size == 2 ? (enum err)get_be16(frame->body.data) : OK;
    const uint8_t *data = refused ? NULL : frame->body.data;
    if (frame->type == FRAME_KEY_FILE) {
        upkeep_key_file(engine, frame->body);
        return;
    }
    if (frame->type == FRAME_KEY_SIGNED && frame->body.size != SIGN_BYTES) return;
    if (frame->type == FRAME_KEY_OPENED && frame->body.size != EPOCH_SECRET_BYTES) return;
    struct event event = {.kind = EVENT_SIGNED, .signed_ = {.ticket = which, .signature = data}};
    switch (purpose) {
    case KEY_TAG_LINK: engine_must_step(engine, &event); break;
    case KEY_TAG_EPOCH: epochs_opened(engine, which, data, why); break;
    case KEY_TAG_ENTRY: publisher_signed(engine, which, data); break;
    case KEY_TAG_PREKEY:
        if (frame->type == FRAME_KEY_NEW_PREKEY)
            upkeep_new_prekey(engine, frame->body);
        else
            engine->prekey_asked = false;
        break;
    case KEY_TAG_LEDGER: ledger_signed(engine, data); break;
    case KEY_TAG_KEM: pairs_key(engine, (uint32_t)which, refused ? bytes_of(NULL, 0) : frame->body); break;
    case KEY_TAG_PAIR: pair_texts_found(engine, which, refused ? bytes_of(NULL, 0) : frame->body); break;
    case KEY_TAG_SAY: say_answered(engine, which, frame); break;
    case KEY_TAG_FORMER: courier_on_key(engine, which, frame); break;
    case KEY_TAG_HEIR: heirs_signed(engine, which, data); break;
    case KEY_TAG_TOKEN: engine->signing_away = why != OK; break;
    case KEY_TAG_RENEW: own_renewed(engine, refused ? bytes_of(NULL, 0) : frame->body); break;
    default: modules_key_signed(engine, purpose, which, data); break;
    }
    if (frame->type == FRAME_KEY_OPENED) channel_wipe(&engine->child.peers[ROLE_KEY]);
}

/* The network process restarted: all links are gone, and it needs the list of keys that may connect. */
static void net_restarted(struct engine *engine) {
    struct event event = {.kind = EVENT_LINK_DOWN};
    struct gossip_link_view view;
    while (gossip_link_count(engine->gossip) > 0) {
        gossip_link_view(engine->gossip, 0, &view);
        event.link.link = view.link;
        link_down(engine, view.link, bytes_of_text("the network process was restarted"));
        engine_must_step(engine, &event);
    }
    size_t count = 0;
    const uint8_t(*keys)[CURVE_KEY_BYTES] = gossip_allowed(engine->gossip, &count);
    engine_to_net(engine, FRAME_NET_ALLOW, 0, bytes_of(keys, count * CURVE_KEY_BYTES));
    dials_drop(engine);
    invitation_net_restarted(engine);
    joining_net_restarted(engine);
}

static void on_restarts(struct engine *engine, struct bytes body) {
    struct cursor cursor = cursor_of(body);
    while (cursor.left > 0 && !cursor.failed) {
        uint8_t role = cursor_u8(&cursor);
        uint64_t count = cursor_u64(&cursor);
        if (!cursor.failed && role < ROLE_COUNT) engine->counters.restarts[role] = count;
    }
    engine->counters.restarted_ms = engine_monotonic_ms(engine);
}

static void on_web_term(struct engine *engine, struct bytes body) {
    struct cursor cursor = cursor_of(body);
    engine->settings.web_begins_ms = cursor_u64(&cursor);
    engine->settings.web_ends_ms = cursor_u64(&cursor);
}

void engine_on_parent(struct engine *engine, const struct frame *frame) {
    switch (frame->type) {
    case FRAME_STOP: engine->stopping = true; break;
    case FRAME_RESTARTS: on_restarts(engine, frame->body); break;
    case FRAME_WEB_TERM: on_web_term(engine, frame->body); break;
    case FRAME_RELOADED: hooks_reloaded(engine, frame); break;
    case FRAME_RESOLVED: engine_on_net(engine, frame); break;
    case FRAME_BACKUP: backups_on_frame(engine, frame); break;
    case FRAME_HOOKS: principals_hooks(engine, frame->body); break;
    case FRAME_LOGIN: server_login(engine, frame); break;
    case FRAME_PEER:
        if (frame->body.size > 0 && role_outer(frame->body.data[0])) {
            server_link(engine, frame);
            break;
        }
        switch (proc_child_peer(&engine->child, frame)) {
        case ROLE_NET: net_restarted(engine); break;
        case ROLE_KEY:
            engine->prekey_asked = engine->renew_asked = false;
            engine_must_step(engine, &(struct event){.kind = EVENT_SIGNER_LOST});
            publisher_key_restarted(engine);
            pairs_key_restarted(engine); /* first, because the epochs need its results */
            epochs_key_restarted(engine);
            say_key_restarted(engine);
            ledger_key_restarted(engine);
            break;
        default: break;
        }
        break;
    default: break;
    }
}
