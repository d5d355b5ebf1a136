#include "node/base/apps.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/serving/tools/metrics_consumers.h"
#include "node/engine/serving/matters/matters.h"
#include "node/control/metrics.h"
#include "node/base/version.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/operation/backups/backups.h"
#include "node/engine/operation/repair/scrub.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/operation/health/expiries.h"
#include "node/engine/operation/health/missing.h"
#include "node/engine/base/policy/completeness.h"

#include <stdlib.h>
#include <string.h>

/* The engine's metrics, for /metrics and `comity top`. No object is read: the policy's exit "metrics" lets none through. Labels
   come from sets of a fixed size: rules, events, roles, the petnames of at most METRICS_AGENCIES_MAX pinned agencies, and the
   operator's names of at most METRICS_SUBSCRIPTIONS_MAX subscriptions and HOOKS_MAX hooks. */

#define METRICS_AGENCIES_MAX 256

/* --- one pass over the logs: totals, and sums per agency --- */

struct agency_sums {
    uint64_t behind, missing, linked, nodes, misdeeds;
    bool frozen;
};
struct sums {
    struct agency_sums all;
    uint64_t frozen, pathless, missing_direct, refused, nodes_refused;
    uint64_t own_head;
    struct agency_sums agencies[LIMIT_AGENCIES];
};

static size_t agency_index(const struct engine *engine, const uint8_t *agency_id, size_t hint) {
    size_t count = gossip_agency_count(engine->gossip);
    for (size_t i = 0; i < count; i++) {
        size_t at = (hint + i) % count; /* logs of one agency follow each other */
        if (memcmp(gossip_agency(engine->gossip, at)->id, agency_id, AGENCY_ID_BYTES) == 0) return at;
    }
    return LIMIT_AGENCIES;
}

static void add(struct agency_sums *to, const struct gossip_log_view *log, const struct gossip_peer_view *peer) {
    to->behind += log->head_heard > log->head ? log->head_heard - log->head : 0;
    to->missing += log->missing;
    to->linked += peer->linked;
    to->nodes++;
    to->misdeeds += peer->misdeeds;
    to->frozen |= log->frozen;
}

static void sums_make(const struct engine *engine, struct sums *out) {
    uint64_t now_ms = engine_monotonic_ms(engine);
    size_t hint = 0;
    for (size_t i = 0; i < gossip_log_count(engine->gossip); i++) {
        struct gossip_log_view log;
        struct gossip_peer_view peer;
        gossip_log_view(engine->gossip, i, &log);
        gossip_peer_view(engine->gossip, i, &peer);
        add(&out->all, &log, &peer);
        size_t index = agency_index(engine, log.agency_id, hint);
        if (index < LIMIT_AGENCIES) add(&out->agencies[index], &log, &peer), hint = index;
        out->frozen += log.frozen;
        out->pathless += log.pathless && !log.own && !log.linked;
        out->missing_direct += log.missing_direct;
        out->refused += log.refused;
        out->nodes_refused += now_ms < peer.refused_until_ms;
        if (log.own && peer.self) out->own_head = log.head_durable;
    }
}

/* --- families --- */

static void gauge(struct metrics *out, const char *name, const char *help, uint64_t value) {
    metrics_one(out, METRIC_GAUGE, name, help, value);
}

static void counter(struct metrics *out, const char *name, const char *help, uint64_t value) {
    metrics_one(out, METRIC_COUNTER, name, help, value);
}

static void node_put(struct engine *engine, struct metrics *out) {
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    const struct prekey *prekey = gossip_prekey(engine->gossip, engine->node_id);
    const char *why = NULL;
    metrics_family(out, METRIC_GAUGE, "comity_build_info", "The version of this node, as a label.");
    metrics_put(out, "version", COMITY_VERSION, 1);
    gauge(out, "comity_publishing", "1 when publications are accepted, into the log or into the outbox.",
          publisher_accepts(engine, &why));
    gauge(out, "comity_log_writable", "1 when publications are written to the log at once.", publisher_discloses(engine, &why));
    gauge(out, "comity_showing",
          "0 while a restored node waits for the recalls since its backup and shows nothing, or a new one serves no tool.",
          !engine->replaying && !completeness_shuts(engine));
    gauge(out, "comity_caught_up", "1 when this node has received everything that peers have announced.",
          gossip_caught_up(engine->gossip));
    gauge(out, "comity_revoked", "1 when this node was revoked by its agency.", self && self->revoked);
    gauge(out, "comity_certificate_expiry_timestamp_seconds", "When this node's certificate expires.",
          self ? agency_node_term(self, engine_wall_ms(engine)).not_after_ms / 1000 : 0);
    gauge(out, "comity_prekey_expiry_timestamp_seconds", "When partners can no longer seal to this node's newest prekey.",
          prekey ? (prekey->created_ms + PREKEY_SEAL_MS) / 1000 : 0);
    gauge(out, "comity_start_timestamp_seconds", "When the engine started.", engine->started_ms / 1000);
    metrics_family(out, METRIC_COUNTER, "comity_role_restarts_total", "Processes that exited on their own and were restarted.");
    for (int role = ROLE_NET; role <= ROLE_LAST; role++) metrics_put(out, "role", role_name(role), engine->counters.restarts[role]);
}

static void links_put(const struct engine *engine, struct metrics *out, const struct sums *sums) {
    uint64_t in = 0, outward = 0, splits = 0, memory = 0;
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        struct gossip_link_view view;
        gossip_link_view(engine->gossip, i, &view);
        in += view.open && !view.outbound;
        outward += view.open && view.outbound;
        memory += view.charge;
    }
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) splits += gossip_agency_split(engine->gossip, i);
    metrics_family(out, METRIC_GAUGE, "comity_links", "Open links to partners' nodes, by dialling direction.");
    metrics_put(out, "direction", "in", in);
    metrics_put(out, "direction", "out", outward);
    gauge(out, "comity_links_memory_bytes", "Memory charged to links.", memory);
    gauge(out, "comity_agencies_pinned", "Agencies that are trusted here.", gossip_agency_count(engine->gossip) - 1);
    gauge(out, "comity_agencies_split", "Agencies whose root keys signed two chains.", splits);
    gauge(out, "comity_nodes", "Nodes of trusted agencies, this one included.", sums->all.nodes);
    gauge(out, "comity_nodes_linked", "Nodes with an open link.", sums->all.linked);
    gauge(out, "comity_nodes_refused", "Nodes that are refused for misbehaviour.", sums->nodes_refused);
    counter(out, "comity_net_received_bytes_total", "Bytes from the mesh.", engine->net_counts.bytes_in);
    counter(out, "comity_net_sent_bytes_total", "Bytes to the mesh.", engine->net_counts.bytes_out);
    counter(out, "comity_net_strangers_refused_total", "Connections without a trusted key.", engine->net_counts.refused);
    counter(out, "comity_net_cut_total", "Connections closed by the network process for protocol violations.",
            engine->net_counts.cut);
}

/* Payloads of this agency's logs that partner nodes report as missing. */
static void lacks_put(const struct engine *engine, struct metrics *out) {
    uint64_t lacks[LACK_KINDS + 1], sums[LACK_KINDS + 1] = {0};
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++)
        for (size_t why = 0; gossip_link_lacks(engine->gossip, i, lacks) && why <= LACK_KINDS; why++) sums[why] += lacks[why];
    metrics_family(out, METRIC_GAUGE, "comity_payloads_lacking_there",
                   "Payloads of this agency that linked partners refuse or cannot read, by reason.");
    metrics_put(out, "reason", "refused", sums[LACK_REFUSED]);
    metrics_put(out, "reason", "ended", sums[LACK_ENDED]);
    metrics_put(out, "reason", "unreadable", sums[LACK_UNREADABLE]);
    metrics_put(out, "reason", "other", sums[LACK_KINDS]);
}

/* PROTOCOL.md 6.8 */
static void unknown_put(const struct engine *engine, struct metrics *out) {
    metrics_family(out, METRIC_COUNTER, "comity_unknown_total",
                   "Data that only a later version understands, and that this node skipped.");
    metrics_put(out, "what", "observables", engine->counters.observables_unknown);
    metrics_put(out, "what", "statements", engine->counters.statements_unknown);
}

static void logs_put(const struct engine *engine, struct metrics *out, const struct sums *sums) {
    uint64_t forgotten, since_ms = 0;
    size_t direct = gossip_direct_count(engine->gossip, &forgotten);
    struct gossip_direct_view oldest;
    if (direct > 0) gossip_direct_view(engine->gossip, 0, &oldest), since_ms = engine_monotonic_ms(engine) - oldest.since_ms;
    gauge(out, "comity_logs", "Logs that this node carries.", sums->all.nodes);
    gauge(out, "comity_logs_frozen", "Logs in which two entries contradict each other.", sums->frozen);
    gauge(out, "comity_logs_pathless", "Logs to which no link leads.", sums->pathless);
    gauge(out, "comity_own_head", "The number of this node's last durable entry.", sums->own_head);
    gauge(out, "comity_entries_behind", "Entries that peers have and this node has not received yet.", sums->all.behind);
    gauge(out, "comity_payloads_missing", "Payloads that are wanted and not here yet.", sums->all.missing);
    gauge(out, "comity_payloads_missing_direct", "Missing payloads that only their author supplies.", sums->missing_direct);
    gauge(out, "comity_payloads_refused", "Payloads not requested: over the quota of their agency.", sums->refused);
    lacks_put(engine, out);
    unknown_put(engine, out);
    gauge(out, "comity_direct_pending", "Own direct blocks that some reader has not acknowledged.", direct);
    metrics_family(out, METRIC_GAUGE, "comity_direct_pending_age_seconds",
                   "How long the oldest unacknowledged direct block has waited.");
    metrics_put_decimals(out, since_ms, 3);
}

static void agencies_put(const struct engine *engine, struct metrics *out, const struct sums *sums) {
    static const struct {
        const char *name, *help;
        enum metric_type type;
        size_t offset;
    } families[] = {
        {"comity_agency_nodes_linked", "Nodes of this agency with an open link.", METRIC_GAUGE,
         offsetof(struct agency_sums, linked)},
        {"comity_agency_entries_behind", "Entries of this agency that peers have and this node has not received yet.", METRIC_GAUGE,
         offsetof(struct agency_sums, behind)},
        {"comity_agency_payloads_missing", "Payloads of this agency that are wanted and not here yet.", METRIC_GAUGE,
         offsetof(struct agency_sums, missing)},
        {"comity_agency_misdeeds_total", "Misbehaviour of this agency's nodes that no network fault explains.", METRIC_COUNTER,
         offsetof(struct agency_sums, misdeeds)},
    };
    size_t count = gossip_agency_count(engine->gossip), told = count < METRICS_AGENCIES_MAX ? count : METRICS_AGENCIES_MAX;
    for (size_t family = 0; family < sizeof families / sizeof *families; family++) {
        metrics_family(out, families[family].type, families[family].name, families[family].help);
        for (size_t i = 1; i < told; i++) {
            uint64_t value;
            memcpy(&value, (const char *)&sums->agencies[i] + families[family].offset, sizeof value);
            metrics_put(out, "agency", engine_agency_name(engine, gossip_agency(engine->gossip, i)->id), value);
        }
    }
    gauge(out, "comity_agencies_untold", "Agencies without their own metrics, because too many are pinned.", count - told);
}

static void store_put(struct engine *engine, struct metrics *out) {
    struct store_counts counts;
    struct histogram times;
    uint64_t cursor = 0, added_us = 0, free_bytes = 0, size_bytes = 0;
    uint8_t hash[HASH_BYTES];
    uint64_t rows = store_disclosure_last(engine->store, hash);
    store_counts(engine->store, &counts);
    store_sync_times(engine->store, &times);
    if (store_newest(engine->store, &cursor, &added_us) != OK) added_us = 0;
    gauge(out, "comity_entries", "Entries of logs held.", counts.entries);
    gauge(out, "comity_payloads", "Sealed payloads held.", counts.payloads);
    gauge(out, "comity_payloads_readable", "Stored payloads that are addressed to this node.", engine->counters.blocks_read);
    gauge(out, "comity_payloads_damaged", "Payloads addressed to this node that were unreadable or invalid.",
          engine->counters.blocks_bad);
    gauge(out, "comity_payloads_bytes", "Bytes of payloads.", counts.payload_bytes);
    gauge(out, "comity_objects", "Objects that can be read here, including control messages of nodes.", counts.items);
    gauge(out, "comity_store_bytes", "The size of the store on disk.", counts.disk_bytes);
    gauge(out, "comity_store_pages_damaged", "Pages that could not be read while the index was built.", counts.pages_damaged);
    if (store_disk(engine->store, &free_bytes, &size_bytes)) {
        gauge(out, "comity_disk_free_bytes", "Free space on the store's file system.", free_bytes);
        gauge(out, "comity_disk_size_bytes", "The size of the store's file system.", size_bytes);
    }
    gauge(out, "comity_store_commits_pending", "Commits that wait for the disk.", store_pending(engine->store));
    metrics_family(out, METRIC_HISTOGRAM, "comity_store_sync_seconds", "How long writing and syncing a group of commits took.");
    metrics_put_histogram(out, &times);
    gauge(out, "comity_newest_cursor", "The number of the newest object.", last_cursor(engine));
    gauge(out, "comity_newest_object_timestamp_seconds", "When the newest object arrived.", added_us / 1000000);
    gauge(out, "comity_ledger_rows", "Rows of the ledger.", rows);
    gauge(out, "comity_ledger_rows_unsigned", "Ledger rows after the last signed head.", rows - ledger_of(engine)->signed_number);
}

static void publishing_put(const struct engine *engine, struct metrics *out) {
    const struct counters *counters = &engine->counters;
    counter(out, "comity_objects_published_total", "Objects of local users that were accepted.", counters->published);
    counter(out, "comity_objects_known_total", "Objects of local users that had been published before.", counters->known);
    metrics_family(out, METRIC_COUNTER, "comity_objects_refused_total", "Objects of local users that were refused, by the rule.");
    for (unsigned i = 0; i < COUNTERS_RULES_MAX && counters->rules[i].count > 0; i++)
        metrics_put(out, "rule", counters->rules[i].name, counters->rules[i].count);
    metrics_put(out, "rule", "other", counters->rules_other);
    gauge(out, "comity_outbox_objects", "Objects that wait until this node's log can be written.", outbox_of(engine)->items);
    gauge(out, "comity_outbox_bytes", "Bytes of the objects in the outbox.", outbox_of(engine)->bytes);
    owed_figures(engine, out);
    missing_figures(engine, out);
}

static void recalls_put(const struct engine *engine, struct metrics *out) {
    const struct counters *counters = &engine->counters;
    struct recall_dues dues = recall_due_count(engine);
    counter(out, "comity_recalls_made_total", "Batches that this node recalled.", counters->recalls_made);
    counter(out, "comity_recalls_heard_total", "Batches that others recalled.", counters->recalls_heard);
    counter(out, "comity_recalls_completed_total", "Own recalls of batches that every reader has carried out.",
            counters->recalls_completed);
    counter(out, "comity_blocks_withdrawn_total", "Recalled batches that this node no longer shows.", counters->blocks_withdrawn);
    counter(out, "comity_objects_withdrawn_total", "Objects in withdrawn batches.", counters->objects_withdrawn);
    counter(out, "comity_blocks_erased_total", "Recalled batches that are erased from all files of this node.",
            counters->blocks_erased);
    gauge(out, "comity_blocks_erasing", "Recalled batches that are not yet erased from all files of this node.",
          recalls_of(engine)->count);
    gauge(out, "comity_recalls_waiting", "Own recalled batches that some reader has not erased.", dues.waiting);
    gauge(out, "comity_recalls_overdue", "Own recalled batches that some reader has not erased after more than a day.",
          dues.overdue);
    gauge(out, "comity_receipts_pending", "Receipts for erasures that are missing.", dues.receipts);
    struct quarantine_sums held = quarantine_sums(engine);
    gauge(out, "comity_held_entries", "Quarantine entries that wait for a decision before they may block: `comity held`.",
          held.entries);
    gauge(out, "comity_held_objects", "Objects in the quarantine entries that wait for a decision.", held.objects);
    counter(out, "comity_objects_expired_total", "Objects removed because they expired.", recalls_of(engine)->items_expired);
    gauge(out, "comity_requests_overdue", "Requests to or from this node past their deadline.",
          inquiry_overdue(engine, engine_wall_ms(engine)));
}

static void matters_put(struct engine *engine, struct metrics *out) {
    struct principal all;
    struct matters matters = {0};
    principal_of_login(&all, 0);
    const struct matters_question question = {.principal = &all};
    if (matters_collect(engine, &question, &matters) != OK) return;
    metrics_family(out, METRIC_GAUGE, "comity_matters", "Open matters that nobody has acknowledged, by kind: `comity matter`.");
    for (int kind = MATTER_NONE + 1; kind < MATTER_KIND_END; kind++)
        metrics_put(out, "kind", matter_kind_name((enum matter_kind)kind), matters.kinds[kind]);
    gauge(out, "comity_matters_urgent", "Urgent matters that nobody has acknowledged.", matters.urgent);
    gauge(out, "comity_matters_due", "Unacknowledged, non-urgent matters whose deadline is less than a day away, or past.",
          matters.due);
    matters_free(&matters);
}

/* Events that only other processes log would always be 0 here. */
static bool of_engine(enum log_event event) {
    return event != LOG_NODE_RUNNING && event != LOG_NODE_STOPPING && event != LOG_NODE_FATAL && event != LOG_ROLE_RESTART &&
           event != LOG_NET_FULL && event != LOG_WEB_LOST;
}

static void clients_put(const struct engine *engine, struct metrics *out) {
    uint64_t clients = 0, feeds = 0;
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        clients += engine->clients[i].used;
        feeds += engine->clients[i].used && query_client_of(&engine->clients[i])->feed.active &&
                 query_client_of(&engine->clients[i])->feed.follow;
    }
    gauge(out, "comity_sessions", "Local clients that are connected.", clients);
    gauge(out, "comity_sessions_following", "Local clients that follow the feed.", feeds);
    counter(out, "comity_sessions_opened_total", "Local clients that connected.", engine->counters.sessions);
    counter(out, "comity_questions_total", "Requests from local clients.", engine->counters.questions);
    metrics_family(out, METRIC_COUNTER, "comity_events_total", "Lines of the engine's log that have an id, by the id.");
    for (int event = LOG_EVENT_NONE + 1; event < LOG_EVENT_COUNT; event++)
        if (of_engine((enum log_event)event))
            metrics_put(out, "event", log_event_id((enum log_event)event), log_event_happened((enum log_event)event));
}

enum err metrics_tell(struct engine *engine, struct client *client, const struct frame *frame) {
    struct metrics figures = {0};
    struct buf body = {0};
    struct sums *sums = calloc(1, sizeof *sums);
    if (sums) {
        sums_make(engine, sums);
        node_put(engine, &figures);
        links_put(engine, &figures, sums);
        logs_put(engine, &figures, sums);
        agencies_put(engine, &figures, sums);
        store_put(engine, &figures);
        scrub_metrics(engine, &figures);
        backups_metrics(engine, &figures);
        publishing_put(engine, &figures);
        recalls_put(engine, &figures);
        matters_put(engine, &figures);
        expiries_metrics(engine, &figures);
        clients_put(engine, &figures);
        metrics_consumers(engine, &figures);
        EACH_APP (app)
            if (app->metrics) app->metrics(engine, &figures);
    }
    metrics_pack(&body, &figures);
    enum err err = sums && !body.failed ? OK : ERR_MEMORY;
    if (err == OK) {
        server_answer(client, FRAME_ANSWER_FIGURES, frame->tag, bytes_of_buf(&body));
        (void)server_counts(client, frame->tag, NULL, 0);
    }
    free(sums);
    buf_free(&figures.rows);
    buf_free(&body);
    return err;
}
