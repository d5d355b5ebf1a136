#include "crypto/units.h"
#include "node/base/apps.h"
#include "node/engine/sharing/carriers/carriers_tell.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/holdings/recall/ends/awaited.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/operation/health/warnings.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/engine/base/policy/completeness.h"
#include "node/base/moment.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/formats/json/document_open.h"
#include "node/identity/newnode.h"
#include "node/base/version.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/engine/serving/tools/fetcher.h"
#include "node/engine/serving/tools/hooks.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/serving/query/watch.h"
#include "node/engine/base/ownlog/slots.h"

#include <stdio.h>
#include <string.h>
#include <stdlib.h>

/* Status and peers as documents: maps with their keys in order, printed by the client. */

/* Returns the reason why this node still waits for data of a known log; "" if it does not wait. */
static const char *log_waits(const struct gossip_log_view *view) {
    if (view->own && view->head_heard > view->head) return "peers hold entries of this node's own log that it has lost";
    if (view->own) return "";
    if (view->frozen) return "frozen: two entries contradict each other";
    if (view->slowed) return "fetched slowly: its agency has used up a daily allowance";
    if (view->missing_direct > 0 && !view->linked) return "direct payloads wait for a link to their author";
    if (view->missing_direct > 0) return "direct payloads are being requested from their author";
    if (view->missing > 0)
        return view->pathless ? "payloads wait for a link to a node that has them" : "payloads are being requested";
    if (view->head_heard > view->head)
        return view->pathless ? "entries wait for a link to a node that has them" : "entries are being requested";
    return view->pathless ? "no path: no link leads to a node that carries it" : "";
}

/* The stored data of one log. The pages, not this document, show which part of it this node can read. */
static void put_log(struct engine *engine, struct buf *out, size_t index) {
    struct gossip_log_view view;
    struct gossip_peer_view peer;
    gossip_log_view(engine->gossip, index, &view);
    gossip_peer_view(engine->gossip, index, &peer);
    const uint64_t payloads = store_usage(engine->store, view.node_id).payloads;
    document_map(out, KEY("agency", engine_agency_name(engine, view.agency_id)),
                 KEY("behind", view.head_heard > view.head ? view.head_heard - view.head : 0), KEY("entries", view.head_durable),
                 KEY("frozen", view.frozen), KEY("head", view.head), KEY("heard", view.head_heard), KEY("linked", view.linked),
                 KEY("missing", view.missing), KEY("missing_direct", view.missing_direct),
                 KEY("no_path", (bool)(view.pathless && !view.own)), KEY_HEX("node", view.node_id, NODE_ID_BYTES),
                 KEY("own", view.own), KEY("payloads", payloads), KEY("refused", view.refused), KEY("revoked", peer.revoked),
                 KEY("waits", log_waits(&view)));
}

/* --- direct blocks that wait for their readers --- */

#define DIRECT_ROWS_MAX    16
#define DIRECT_READERS_MAX 16

/* Returns the reason why a reader has not acknowledged a block, as far as this node knows. */
static const char *reader_waits(const struct engine *engine, const uint8_t *node_id, struct gossip_log_view *log) {
    if (!gossip_log_find(engine->gossip, node_id, log)) return "no longer pinned";
    return log->linked ? "linked, and has not acknowledged it" : "no link to it yet";
}

static void put_reader(const struct engine *engine, struct buf *out, const uint8_t *node_id) {
    struct gossip_log_view log = {0};
    const char *why = reader_waits(engine, node_id, &log);
    document_map(out, KEY("agency", engine_agency_name(engine, log.agency_id)), KEY_HEX("node", node_id, NODE_ID_BYTES),
                 KEY("why", why));
}

static void put_direct(const struct engine *engine, struct buf *out) {
    uint64_t forgotten, now_ms = engine_monotonic_ms(engine);
    size_t count = gossip_direct_count(engine->gossip, &forgotten), shown = count < DIRECT_ROWS_MAX ? count : DIRECT_ROWS_MAX;
    document_put_array(out, "direct_pending", shown);
    for (size_t i = 0; i < shown; i++) {
        struct gossip_direct_view view;
        gossip_direct_view(engine->gossip, i, &view);
        size_t readers = view.waiting < DIRECT_READERS_MAX ? view.waiting : DIRECT_READERS_MAX;
        const size_t map = document_open(out);
        document_keys(out, KEY("entry", view.seq), KEY("readers", view.readers_all),
                      KEY("since_s", (now_ms - view.since_ms) / 1000), KEY("unacknowledged", view.waiting));
        document_put_array(out, "unacknowledged_by", readers);
        for (size_t k = 0; k < readers; k++) put_reader(engine, out, view.readers[k]);
        document_close(out, map);
    }
    document_keys(out, KEY("direct_pending_count", count), KEY("direct_pending_forgotten", forgotten));
}

static size_t links_open(const struct engine *engine) {
    struct gossip_link_view view;
    size_t count = 0;
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        gossip_link_view(engine->gossip, i, &view);
        count += view.open;
    }
    return count;
}

/* The counters of the live feed process; null if there is no such process. */
static void put_live(struct engine *engine, struct buf *out) {
    const struct live_counts *live = watch_live(engine);
    pack_write_str(out, bytes_of_text("live"));
    if (!live) {
        pack_write_nil(out);
        return;
    }
    document_map(out, KEY("refused", live->counts[CONTROL_LIVE_REFUSED] + live->counts[CONTROL_LIVE_KEYS_REFUSED]),
                 KEY("sent", live->counts[CONTROL_LIVE_OBJECTS]), KEY("sessions", live->counts[CONTROL_LIVE_SESSIONS]),
                 KEY("starving", live->counts[CONTROL_LIVE_STARVING]), KEY("withdrawn", live->counts[CONTROL_LIVE_WITHDRAWALS]));
}

static void put_earlier(struct engine *engine, struct buf *out) {
    const uint8_t *holder = completeness_holder(engine);
    document_put_hex(out, "earlier_objects_at", holder ? holder : engine->node_id, holder ? NODE_ID_BYTES : 0);
}

static void put_counts(struct engine *engine, struct buf *out) {
    struct store_counts counts;
    uint64_t free_bytes = 0, size_bytes = 0;
    store_counts(engine->store, &counts);
    if (!store_disk(engine->store, &free_bytes, &size_bytes)) free_bytes = size_bytes = 0;
    document_keys(out, KEY("disk_bytes", counts.disk_bytes), KEY("disk_free_bytes", free_bytes), KEY("disk_size_bytes", size_bytes),
                  KEY("entries", counts.entries), KEY("items", counts.items));
}

static void put_notices(struct engine *engine, struct buf *out) {
    uint64_t count = engine->notice_count < 16 ? engine->notice_count : 16;
    document_put_array(out, "notices", count);
    for (uint64_t i = engine->notice_count - count; i < engine->notice_count; i++)
        pack_write_str(out, bytes_of_text(engine->last_notices[i % 16]));
}

/* The time of each notice. */
static void put_notice_times(struct engine *engine, struct buf *out) {
    uint64_t count = engine->notice_count < 16 ? engine->notice_count : 16;
    document_put_array(out, "notices_ms", count);
    for (uint64_t i = engine->notice_count - count; i < engine->notice_count; i++) pack_write_uint(out, engine->notices_ms[i % 16]);
}

static uint64_t days_left(uint64_t ends_ms, uint64_t now_ms) { return ends_ms > now_ms ? (ends_ms - now_ms) / DAY_MS : 0; }

static uint64_t prekey_days(const struct engine *engine, uint64_t now_ms) {
    const struct prekey *prekey = gossip_prekey(engine->gossip, engine->node_id);
    return prekey ? days_left(prekey->created_ms + PREKEY_SEAL_MS, now_ms) : 0;
}

static uint64_t agencies_split(const struct engine *engine) {
    uint64_t count = 0;
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) count += gossip_agency_split(engine->gossip, i);
    return count;
}

static void put_recalls(struct engine *engine, struct buf *out) {
    struct recall_dues dues = recall_due_count(engine);
    const struct agency *own = gossip_agency(engine->gossip, 0);
    uint64_t awaited = 0;
    for (size_t i = 0; i < own->node_count; i++) awaited += awaited_from(engine, own->nodes[i].id);
    document_keys(out, KEY("recalls_nodes_awaited", awaited), KEY("recalls_overdue", dues.overdue),
                  KEY("recalls_receipts_missing", dues.receipts), KEY("recalls_waiting", dues.waiting));
}

static void put_held(const struct engine *engine, struct buf *out) {
    struct quarantine_sums sums = quarantine_sums(engine);
    document_keys(out, KEY("held_entries", sums.entries), KEY("held_objects", sums.objects));
}

/* Linked partners that report missing payloads of this agency. */
static void put_lacking(const struct engine *engine, struct buf *out) {
    struct gossip_link_view view;
    uint64_t lacks[LACK_KINDS + 1];
    uint32_t count = 0;
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) count += gossip_link_lacks(engine->gossip, i, lacks);
    document_put_array(out, "lacking_there", count);
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        if (!gossip_link_lacks(engine->gossip, i, lacks)) continue;
        gossip_link_view(engine->gossip, i, &view);
        document_map(out, KEY("agency", engine_agency_name(engine, view.agency_id)), KEY("ended", lacks[LACK_ENDED]),
                     KEY_HEX("node", view.node_id, NODE_ID_BYTES), KEY("other", lacks[LACK_KINDS]),
                     KEY("refused", lacks[LACK_REFUSED]), KEY("unreadable", lacks[LACK_UNREADABLE]));
    }
}

/* Counts the processes that exited on their own. */
static uint64_t restarts(const struct engine *engine) {
    uint64_t count = 0;
    for (int role = ROLE_NET; role <= ROLE_LAST; role++) count += engine->counters.restarts[role];
    return count;
}

static bool web_watches(const struct engine *engine) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && engine->clients[i].process == ROLE_WEB && watching_of(&engine->clients[i])->on) return true;
    return false;
}

static const char *sealed_with(struct engine *engine) {
    unsigned strength;
    return slots_weakest(engine, &strength) ? strength_name(strength) : "";
}

/* Has this agency joined a group by its file, and no roster that lists it yet? */
static bool awaits_admission(const struct engine *engine) {
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (follows_group(engine, known->id, NULL) && !group_belongs(engine, known)) return true;
    }
    return false;
}

enum err status_node(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf body = {0};
    struct store_counts counts;
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    char wrong[512]; /* clocks of partners */
    const char *why = NULL;
    bool publishing = publisher_accepts(engine, &why);
    agency_fingerprint(fingerprint, engine->agency_id);
    store_counts(engine->store, &counts);
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    uint64_t now_ms = engine_wall_ms(engine);
    const size_t map = document_open(&body);
    document_keys(&body, KEY("agency", engine->own_name), KEY("agencies_pinned", gossip_agency_count(engine->gossip) - 1),
                  KEY("agencies_split", agencies_split(engine)), KEY("awaits_admission", awaits_admission(engine)),
                  KEY("caught_up", gossip_caught_up(engine->gossip)),
                  KEY("certificate_days", self ? days_left(agency_node_term(self, now_ms).not_after_ms, now_ms) : 0),
                  KEY("chartered", gossip_agency(engine->gossip, 0)->chartered),
                  KEY("clock_confirmed", clock_check(engine)->clocks.confirmed), KEY("clock_reason", clock_check(engine)->reason),
                  KEY("clocks_apart", clock_check(engine)->clocks.differ));
    clock_wrong_text(engine, wrong, sizeof wrong);
    document_keys(&body, KEY("clocks_wrong", wrong), KEY("cursor", last_cursor(engine)));
    put_direct(engine, &body);
    put_counts(engine, &body);
    put_earlier(engine, &body);
    fetcher_status(engine, &body);
    document_put_text(&body, "fingerprint", fingerprint);
    put_held(engine, &body);
    document_keys(&body, KEY("hooks", hook_desk_of(engine)->count), KEY("hooks_failing", hook_desk_of(engine)->failing));
    put_lacking(engine, &body);
    document_keys(&body, KEY("landlock", (uint64_t)engine->landlock_abi), KEY("links", links_open(engine)));
    put_live(engine, &body);
    document_put_array(&body, "logs", gossip_log_count(engine->gossip));
    for (size_t i = 0; i < gossip_log_count(engine->gossip); i++) put_log(engine, &body, i);
    document_put_uint(&body, "ml_kem_nodes", pairs_count(engine));
    pack_write_str(&body, bytes_of_text("never_block"));
    neverblock_status(engine, &body);
    document_put_hex(&body, "node", engine->node_id, NODE_ID_BYTES);
    put_notices(engine, &body);
    put_notice_times(engine, &body);
    EACH_APP (app)
        if (app->status) app->status(engine, &body);
    document_keys(&body, KEY("outbox", outbox_of(engine)->items), KEY("pages", counts.pages));
    document_put_string(&body, "partners_released", bytes_of(NULL, 0));
    document_keys(&body, KEY("payload_bytes", counts.payload_bytes), KEY("payloads", counts.payloads),
                  KEY("payloads_damaged", engine->counters.blocks_bad), KEY("payloads_readable", engine->counters.blocks_read),
                  KEY("policy_changed", ledger_policy_changed(engine)), KEY("prekey_days", prekey_days(engine, now_ms)),
                  KEY("publishing", publishing), KEY("publishing_reason", why ? why : ""));
    put_recalls(engine, &body);
    document_keys(&body, KEY("requests_overdue", inquiry_overdue(engine, now_ms)),
                  KEY("restart_ago_s",
                      engine->counters.restarted_ms ? (engine_monotonic_ms(engine) - engine->counters.restarted_ms) / 1000 : 0),
                  KEY("restarts", restarts(engine)), KEY("revoked", (bool)(self && self->revoked)),
                  KEY("sealed_with", sealed_with(engine)), KEY("showing", (bool)(!engine->replaying)),
                  KEY_IF(engine->replaying && restored_of(engine)->note.beside, KEY("copying", (bool)true)),
                  KEY("strangers_refused", engine->net_counts.refused), KEY("unbriefed", engine->unbriefed),
                  KEY("uptime_s", (engine_monotonic_ms(engine) - engine->started_monotonic_ms) / 1000),
                  KEY("version", COMITY_VERSION));
    owed_status(engine, &body);
    struct document_rows warnings = {0};
    warnings_put(engine, &client->principal, &warnings);
    document_keys(&body, KEY("warnings", &warnings), KEY("web", web_watches(engine)));
    buf_free(&warnings.values);
    document_close(&body, map);
    return server_document(client, frame->tag, &body);
}

static void put_link(struct engine *engine, struct buf *out, size_t index) {
    struct gossip_link_view view;
    gossip_link_view(engine->gossip, index, &view);
    document_map(out, KEY("agency", engine_agency_name(engine, view.agency_id)), KEY("announces_in", view.announces_in),
                 KEY("broken_answers", view.broken_answers), KEY("bytes_in", view.bytes_in), KEY("bytes_out", view.bytes_out),
                 KEY("copies_in", view.copies_in), KEY("direction", view.outbound ? "out" : "in"), KEY("eager_in", view.eager_in),
                 KEY("eager_out", view.eager_out), KEY("features", view.features), KEY("grafts_out", view.grafts_out),
                 KEY("ignored", view.ignored_tags), KEY("memory_bytes", view.charge), KEY("messages_in", view.messages_in),
                 KEY("messages_out", view.messages_out), KEY_HEX("node", view.node_id, NODE_ID_BYTES), KEY("probe", view.probe),
                 KEY("prunes_out", view.prunes_out), KEY("pushes_dropped", view.pushes_dropped), KEY("rtt_ms", view.rtt_ms),
                 KEY("since_s", (engine_monotonic_ms(engine) - view.since_ms) / 1000),
                 KEY("state", view.open ? "open" : "handshake"), KEY("unknown", view.unknown_in));
}

/* For console users. The counters of a link's traffic move with objects of every label. */
static void put_link_state(struct engine *engine, struct buf *out, size_t index) {
    struct gossip_link_view view;
    gossip_link_view(engine->gossip, index, &view);
    document_map(out, KEY("agency", engine_agency_name(engine, view.agency_id)), KEY("direction", view.outbound ? "out" : "in"),
                 KEY_HEX("node", view.node_id, NODE_ID_BYTES), KEY("rtt_ms", view.rtt_ms),
                 KEY("since_s", (engine_monotonic_ms(engine) - view.since_ms) / 1000),
                 KEY("state", view.open ? "open" : "handshake"));
}

static const char *node_state(const struct gossip_peer_view *view, uint64_t now_ms, uint64_t monotonic_ms) {
    if (view->self) return "this node";
    if (view->revoked) return "revoked";
    if (now_ms >= view->not_after_ms) return "certificate ended";
    if (now_ms + DAY_MS <= view->not_before_ms) return "certificate not valid yet";
    if (view->linked) return "linked";
    if (monotonic_ms < view->refused_until_ms) return "refused";
    if (view->dialling) return "dialling";
    return view->reachable ? "not linked" : "not linked: it has to dial";
}

/* "earlier": full, but of an earlier release. */
static const char *node_level(const struct engine *engine, const struct gossip_peer_view *view) {
    if (view->self) return "full";
    if (node_is_basic(engine, view->node_id)) return "basic";
    return node_has_level(engine, view->node_id) ? "full" : node_level_known(engine, view->node_id) ? "earlier" : "unknown";
}

/* A node of a pinned agency: its link state, and its misbehaviour that no network fault explains. */
static void put_node(struct engine *engine, struct buf *out, size_t index, bool login) {
    struct gossip_peer_view view;
    char until[MOMENT_TEXT_BYTES];
    uint64_t now_ms = engine_wall_ms(engine), monotonic_ms = engine_monotonic_ms(engine);
    gossip_peer_view(engine->gossip, index, &view);
    bool refused = monotonic_ms < view.refused_until_ms;
    moment_text(until, view.not_after_ms);
    document_map(out, KEY("agency", engine_agency_name(engine, view.agency_id)), KEY("level", node_level(engine, &view)),
                 KEY("misdeed", view.misdeed == OK ? "" : err_text(view.misdeed)),
                 KEY("misdeed_ago_s", view.misdeed == OK ? 0 : (monotonic_ms - view.misdeed_ms) / 1000),
                 KEY("misdeeds", view.misdeeds), KEY_HEX("node", view.node_id, NODE_ID_BYTES),
                 KEY("refused_for_s", refused ? (view.refused_until_ms - monotonic_ms) / 1000 : 0),
                 KEY("standing", partner_standing_name(partner_standing(engine, view.agency_id))),
                 KEY("state", node_state(&view, now_ms, monotonic_ms)), KEY("suspended", partner_suspended(engine, view.agency_id)),
                 KEY_IF(login, KEY("through", carriers_through(engine, view.node_id))),
                 KEY("unlisted", follows_tie(engine, view.agency_id).unlisted), KEY("valid_until", until));
}

struct named_node {
    const char *name; /* "" for this agency, which comes first */
    size_t index;
};

static int nodes_order(const void *a, const void *b) {
    const struct named_node *one = a, *other = b;
    const int order = strcmp(one->name, other->name);
    return order != 0 ? order : (one->index > other->index) - (one->index < other->index);
}

static void nodes_put(struct engine *engine, struct buf *out, size_t count, bool login) {
    struct named_node *nodes = calloc(count + 1, sizeof *nodes);
    struct gossip_peer_view view;
    out->failed |= !nodes;
    for (size_t i = 0; nodes && i < count; i++) {
        gossip_peer_view(engine->gossip, i, &view);
        const bool own = memcmp(view.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
        nodes[i] = (struct named_node){own ? "" : engine_agency_name(engine, view.agency_id), i};
    }
    if (nodes) qsort(nodes, count, sizeof *nodes, nodes_order);
    for (size_t i = 0; nodes && i < count; i++) put_node(engine, out, nodes[i].index, login);
    free(nodes);
}

enum err status_peers(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf body = {0};
    size_t count = gossip_link_count(engine->gossip), nodes = gossip_log_count(engine->gossip);
    const bool login = client->principal.role == BY_LOGIN;
    accounts_look(engine, client, "peers");
    const size_t map = document_open(&body);
    if (login) carriers_put(engine, &body);
    document_put_uint(&body, "connections_cut", engine->net_counts.cut);
    document_put_array(&body, "links", count);
    for (size_t i = 0; i < count; i++) (login ? put_link : put_link_state)(engine, &body, i);
    document_put_array(&body, "nodes", nodes);
    nodes_put(engine, &body, nodes, login);
    if (login) put_notices(engine, &body); /* a notice has no label, and may tell of anything */
    document_put_uint(&body, "strangers_refused", engine->net_counts.refused);
    document_close(&body, map);
    return server_document(client, frame->tag, &body);
}
