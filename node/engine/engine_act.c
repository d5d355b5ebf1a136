#include "gossip/core/carriers.h"
#include "node/engine/engine.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/runtime/meter.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/carriers/handing.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/formats/explain/explain_file.h"
#include "node/engine/operation/repair/consistency.h"
#include "node/engine/sharing/ingest/logs.h"
#include "node/engine/sharing/trust/own_chain.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/sharing/trust/dials.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/sharing/sources/renewals.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/base/runtime/chains.h"
#include "node/engine/base/runtime/health.h"

#include <string.h>
#include <sys/param.h>

/* Carries out the core's actions, in order. */

static void later(struct engine *engine, const struct action *action) {
    struct follow_up follow_up = {.kind = action->kind};
    switch (action->kind) {
    case ACTION_LOAD_ENTRIES:
        follow_up.ticket = action->load_entries.ticket, follow_up.seq = action->load_entries.seq;
        follow_up.size_max = action->load_entries.bytes_max;
        memcpy(follow_up.node_id, action->load_entries.node_id, NODE_ID_BYTES);
        break;
    case ACTION_KEEP:
        follow_up.seq = action->keep.seq;
        follow_up.custody.keep = action->keep.ticket != NULL;
        follow_up.custody.wide = action->keep.wide;
        memcpy(follow_up.node_id, action->keep.node_id, NODE_ID_BYTES);
        if (action->keep.ticket) memcpy(follow_up.custody.ticket, action->keep.ticket, WIRE_TICKET_BYTES);
        break;
    case ACTION_LOAD_KEY:
    case ACTION_LOAD_PAYLOAD:
        follow_up.ticket = action->load_payload.ticket, follow_up.seq = action->load_payload.seq;
        follow_up.by_ticket = action->load_payload.by_ticket;
        memcpy(follow_up.node_id, action->load_payload.node_id, NODE_ID_BYTES);
        memcpy(follow_up.asker, action->load_payload.asker, NODE_ID_BYTES);
        break;
    default:
        follow_up.ticket = action->scan.ticket, follow_up.seq = action->scan.seq, follow_up.size_max = action->scan.rows_max;
        memcpy(follow_up.node_id, action->scan.node_id, NODE_ID_BYTES);
    }
    engine_follow_up(engine, &follow_up);
}

static void own_payload_store(struct engine *engine, const struct action *action) {
    struct page_head head;
    struct draft *draft = publisher_store_payload(engine, action, &head);
    if (!draft || draft->type != ENTRY_BLOCK) return;
    uint64_t first = store_cursor_next(engine->store);
    if (reader_pages(engine, draft->batch, &head, draft->block) != OK) engine_fail(engine, "an own block cannot be read back");
    owed_block(engine, draft->batch, draft, first ? first : 1, store_cursor_next(engine->store));
}

/* Stores an own entry and its effects in one batch. */
static void own_entry_store(struct engine *engine, const struct action *action) {
    struct store_batch *batch;
    struct entry entry;
    const struct draft *draft = publisher_store_entries(engine, action, &batch);
    if (!draft || entry_parse(&entry, action->store_entries.entries) != OK) return;
    if (draft->type == ENTRY_BLOCK) address_keep(engine, batch, draft);
    if (draft->type == ENTRY_BLOCK) copied_keep(engine, batch, draft);
    if (draft->type == ENTRY_BLOCK) renewals_copied(engine, draft);
    if (draft->type == ENTRY_BLOCK) list_block_keep(engine, batch, engine->node_id, draft->seq, draft->list);
    if (draft->by_carriers) handing_add(engine, batch, draft);
    if (draft->type != ENTRY_RECALL) return;
    recall_entry(engine, batch, &entry, draft->ticket);
}

/* Partners hold entries under this node's key that this node does not know. This is the only sign of a cloned node that both copies
   can see before the log forks. */
static void own_from_others(struct engine *engine, const struct entry *last) {
    if (memcmp(last->node_id, engine->node_id, NODE_ID_BYTES) != 0) return;
    engine_notice(engine, "entries of this node's own log came from partners: its disk was rolled back to an earlier state, or a "
                          "copy of its directory runs elsewhere. Stop the copy before the log forks");
}

static void entry_heard(struct engine *engine, const struct entry *entry) {
    const struct agency *agency = engine_agency(engine, entry->agency_id);
    const struct agency_node *node = agency ? agency_node_find(agency, entry->node_id) : NULL;
    if (node) attempts_entry(&engine->attempts, node->curve_public, MIN(entry->time_ms, engine_wall_ms(engine)));
}

static void entries_store(struct engine *engine, const struct action *action) {
    if (action->store_entries.own) {
        own_entry_store(engine, action);
        return;
    }
    const struct meter meter = meter_start(action->store_entries.node_id);
    logs_one_branch(engine, action->store_entries.entries);
    struct store_batch *batch = store_batch_new(engine->store);
    struct bytes rest = action->store_entries.entries;
    while (rest.size > 0) {
        struct entry entry;
        if (entry_parse(&entry, rest) != OK) break; /* the core parsed it */
        rest = bytes_of(rest.data + entry.size, rest.size - entry.size);
        store_batch_entry(batch, &entry, action->store_entries.all_verified || rest.size == 0);
        if (rest.size == 0) own_from_others(engine, &entry);
        if (rest.size == 0) entry_heard(engine, &entry);
        if (entry.type == ENTRY_PREKEY && memcmp(entry.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
            own_prekey_seen(engine, bytes_of(rest.data - entry.size, entry.size));
    }
    reader_entries(engine, batch, action->store_entries.entries, action->store_entries.ticket);
    store_commit(engine->store, batch, action->store_entries.ticket);
    meter_stop(engine, &meter, 0);
}

/* Stores a chain that grew, or a rival chain that contradicts it. */
static void chain(struct engine *engine, const struct action *action) {
    struct store_batch *batch = store_batch_new(engine->store);
    chains_keep(batch, action->chain.agency_id, action->kind == ACTION_SPLIT, action->chain.chain);
    store_commit(engine->store, batch, 0);
    if (action->kind != ACTION_CHAIN) return;
    lost_recall_again(engine);
    if (memcmp(action->chain.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        engine->own_records = 0; /* the card has another chain */
    /* The chain may name nodes whose logs are already stored, if the agency was pinned with a longer chain before. Load those logs
       before accepting more entries. */
    struct follow_up follow_up = {.kind = ACTION_CHAIN};
    memcpy(follow_up.agency_id, action->chain.agency_id, AGENCY_ID_BYTES);
    engine_follow_up(engine, &follow_up);
}

/* A fork proof is kept permanently, and is loaded with the log at every start. */
static void fork_keep(struct engine *engine, const struct action *action) {
    if (action->fork.own) publisher_stop(engine);
    if (action->fork.proof.size == 0) return;
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put(batch, ROW_KEY(ROW_FORK, action->fork.node_id), action->fork.proof);
    store_commit(engine->store, batch, 0);
}

static void fork_notice(struct engine *engine, const char *who, const uint8_t *node_id, uint64_t seq) {
    unsigned long long number = seq;
    const struct log_field *fields = LOG_FIELDS(LOG_TEXT("agency", who), LOG_NUMBER("entry", seq));
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0)
        engine_event(
            engine, LOG_LOG_FORKED_OWN, fields,
            "this node's key signed two entries number %llu (an old copy of its directory ran?): nothing more is published "
            "under it; make a new node key with `comity node add`",
            number);
    else
        engine_event(
            engine, LOG_LOG_FORKED, fields,
            "%s's node signed two different entries number %llu, a fork: proven and passed on; its log is frozen before them "
            "until its operators revoke that node",
            who, number);
}

/* Returns whether the link is to be logged at once. In a large mesh it may be a probe: health.c logs it if it lasts. A pipe
   says nothing of how dials fare. */
static bool link_opened(struct engine *engine, const struct action *action) {
    struct gossip_log_view log;
    if (!gossip_log_find(engine->gossip, action->notice.node_id, &log) || gossip_route(engine->gossip, log.node_id).open)
        return false;
    const struct agency_node *node = agency_node_find(engine_agency(engine, log.agency_id), action->notice.node_id);
    if (node) attempts_open(&engine->attempts, action->notice.link, node->curve_public, engine_monotonic_ms(engine));
    return node && gossip_mesh_full(engine->gossip) && attempts_log(&engine->attempts, node->curve_public);
}

/* Reports which field of the message is wrong or, if all fields can be read, why the whole message was refused. */
static void malformed(struct engine *engine, const struct log_field *fields, const char *who, enum err why) {
    struct buf lines = {0};
    struct explain explain = {.out = &lines};
    bool good = explain_file(&explain, "message", engine->heard);
    buf_free(&lines);
    engine_event(engine, LOG_PEER_CUT, fields, "%s sent a malformed message (%s): refused for an hour", who,
                 good || engine->heard.size == 0 ? err_text(why) : explain.problem);
}

static void notice(struct engine *engine, const struct action *action) {
    struct gossip_log_view log;
    const char *who = "an unknown node", *agency = who;
    char name[NODE_NAME_BYTES], hex[2 * NODE_ID_BYTES + 1] = "";
    if (action->notice.node_id && gossip_log_find(engine->gossip, action->notice.node_id, &log)) {
        agency = engine_agency_name(engine, log.agency_id);
        who = engine_node_name(engine, name, action->notice.node_id, log.agency_id);
        hex_encode(hex, bytes_of(action->notice.node_id, NODE_ID_BYTES));
    }
    const struct log_field *fields = LOG_FIELDS(LOG_TEXT("agency", agency), LOG_TEXT("node", hex));
    switch (action->notice.kind) {
    case NOTICE_LINK_OPEN:
        if (link_opened(engine, action)) engine_tell(engine, LOG_LINK_UP, fields, "linked with %s", who);
        node_levels_linked(engine, action->notice.node_id);
        say_linked(engine, action->notice.node_id);
        handing_linked(engine, action->notice.node_id);
        break;
    case NOTICE_LINK_REFUSED:
        engine_event(engine, LOG_LINK_REFUSED, fields, "a link of %s was refused: %s", who, err_text(action->notice.why));
        break;
    case NOTICE_PEER_MALFORMED: malformed(engine, fields, who, action->notice.why); break;
    case NOTICE_PEER_SIGNATURE:
        engine_event(engine, LOG_PEER_CUT, fields, "%s sent a bad signature: refused for an hour", who);
        break;
    case NOTICE_PEER_RATE: engine_event(engine, LOG_PEER_CUT, fields, "%s exceeded its budget: link closed", who); break;
    case NOTICE_ENTRY_FUTURE:
        engine_event(engine, LOG_ENTRY_FUTURE, fields, "entry %llu of %s is dated in the future",
                     (unsigned long long)action->notice.seq, who);
        break;
    case NOTICE_QUOTA:
        engine_event(engine, LOG_PEER_QUOTA, fields,
                     "%s reached its payload quota (payload_quota or allowance.disk in comity.yaml): new payloads are not fetched",
                     who);
        break;
    case NOTICE_LACKING:
        engine_notice(engine, "%s refuses or cannot read payloads of this agency (%llu so far): `comity verify --with` shows why",
                      agency, (unsigned long long)action->notice.seq);
        break;
    case NOTICE_SPLIT:
        engine_event(engine, LOG_AGENCY_SPLIT, fields,
                     "the root keys of %s signed two chains that contradict each other: nothing is sealed to it and its links are "
                     "refused, until you trust it again with a card that you compared (`comity trust remove`, then `add`)",
                     agency);
        break;
    case NOTICE_FORK: fork_notice(engine, agency, action->notice.node_id, action->notice.seq); break;
    case NOTICE_SELF_SUSPECT:
        log_event(LOG_NODE_SILENCED, NULL, "most links fell silent at once: this node was probably stopped or cut off for a while");
        break;
    }
}

static void allow(struct engine *engine) {
    size_t count = 0;
    const uint8_t(*keys)[CURVE_KEY_BYTES] = gossip_allowed(engine->gossip, &count);
    engine_to_net(engine, FRAME_NET_ALLOW, 0, bytes_of(keys, count * CURVE_KEY_BYTES));
}

static void dial(struct engine *engine, const struct action *action) {
    attempts_dial(&engine->attempts, action->dial.link, action->dial.curve_public, action->dial.endpoint);
    dials_begin(engine, action->dial.link,
                &(struct dial_target){.endpoint = action->dial.endpoint, .key = action->dial.curve_public});
}

static void pipe_open(struct engine *engine, const struct action *action) {
    uint8_t body[1 + CURVE_KEY_BYTES] = {action->pipe_open.calls};
    memcpy(body + 1, action->pipe_open.curve_public, CURVE_KEY_BYTES);
    engine_to_net(engine, FRAME_NET_PIPE_OPEN, action->pipe_open.link, bytes_of(body, sizeof body));
}

static void pipe_give(struct engine *engine, const struct action *action) {
    uint8_t body[8 + LIMIT_PIPE_PIECE_BYTES];
    put_be64(body, action->pipe.received);
    memcpy(body + 8, action->pipe.data.data, action->pipe.data.size);
    engine_to_net(engine, FRAME_NET_PIPE, action->pipe.link, bytes_of(body, 8 + action->pipe.data.size));
}

void engine_act(struct engine *engine) {
    for (size_t i = 0; i < engine->actions.count; i++) {
        const struct action *action = &engine->actions.list[i];
        switch (action->kind) {
        case ACTION_SEND: engine_to_net(engine, FRAME_NET_SEND, action->send.link, action->send.bytes); break;
        case ACTION_CLOSE:
            log_debug("closing link %u: %s", action->close.link, action->close.reason);
            attempts_close(&engine->attempts, action->close.link, action->close.reason, engine_monotonic_ms(engine));
            dials_close(engine, action->close.link);
            break;
        case ACTION_DIAL: dial(engine, action); break;
        case ACTION_ALLOW: allow(engine); break;
        case ACTION_SIGN: engine_sign(engine, key_tag(KEY_TAG_LINK, action->sign.ticket), &action->sign.subject); break;
        case ACTION_STORE_ENTRIES: entries_store(engine, action); break;
        case ACTION_STORE_PAYLOAD:
            if (action->store_payload.own)
                own_payload_store(engine, action);
            else
                reader_payload(engine, action);
            break;
        case ACTION_LOAD_ENTRIES:
        case ACTION_LOAD_PAYLOAD:
        case ACTION_LOAD_KEY:
        case ACTION_KEEP:
        case ACTION_SCAN: later(engine, action); break;
        case ACTION_SPLIT:
        case ACTION_CHAIN: chain(engine, action); break;
        case ACTION_FORK: fork_keep(engine, action); break;
        case ACTION_TRUNCATE: logs_truncate(engine, action->truncate.node_id, action->truncate.seq, action->truncate.ticket); break;
        case ACTION_VERIFIED: consistency_answer(engine, action); break;
        case ACTION_HEARD: say_heard(engine, action); break;
        case ACTION_SAID: say_confirmed(engine, action); break;
        case ACTION_PIPE_OPEN: pipe_open(engine, action); break;
        case ACTION_PIPE: pipe_give(engine, action); break;
        case ACTION_HELD: handing_held(engine, action); break;
        case ACTION_NOTICE: notice(engine, action); break;
        }
    }
}
