#include "crypto/units.h"
#include "gossip/core/carriers.h"
#include "node/control/bodies.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/operation/health/missing.h"

#include "gossip/records/limits.h"
#include "node/engine/sharing/carriers/carriers_tell.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/forked.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/base/moment.h"
#include "node/identity/newnode.h"
#include "node/net/address_kind.h"
#include "node/engine/sharing/trust/own_chain.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/health.h"
#include "node/control/metrics.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/policy/follows.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#define STRANGER_MS  8000
#define NO_PATH_MS   HOUR_MS          /* a reader that runs, and that this node cannot dial, has so long to call */
#define NO_SOURCE_MS (10 * MINUTE_MS) /* and so long an author may be out of reach */

#define SAY(out, word, ...) ((out)->cause = (word), (void)snprintf((out)->text, sizeof(out)->text, __VA_ARGS__))

static void advise(struct missing *out, const char *advice, const char *more) {
    out->advice_at = strlen(out->text);
    (void)snprintf(out->text + out->advice_at, sizeof out->text - out->advice_at, "%s%s", advice, more);
}

static const char *what_to_do(const struct attempt *attempt) {
    switch (attempt->reach) {
    case REACH_NOT_ADMITTED:
        return ". If it does not know this node: give it `comity card`, for `comity trust add`. A revoked node is refused in the "
               "same way: see `comity node list` at another node";
    case REACH_REFUSED:
    case REACH_SILENT:
    case REACH_NO_NAME: return ". If it has moved: `comity trust update` with its new card";
    case REACH_NO_PROXY: return ". See `comity config show proxy.socks5`";
    case REACH_PROXY_LOGIN: return ". See `comity config show proxy.login`";
    case REACH_ADDRESS_KIND:
        if (address_kind(bytes_of_text(attempt->endpoint)) == 0) /* a card vouches for no address behind a name */
            return ". Its name leads there: see `getent hosts`. If that is right, have it advertise the address instead of the "
                   "name, "
                   "and `comity trust update` with its new card";
        return ". If it is right: `comity trust card`, and `comity trust update` with that";
    default: return "";
    }
}

/* Explains why the link to a node is missing, from the result of the last attempt to connect to that node. */
static void of_attempt(const struct engine *engine, const struct attempt *attempt, struct missing *out) {
    uint64_t ago_s = attempt->ended_ms ? (engine_monotonic_ms(engine) - attempt->ended_ms) / 1000 : 0;
    const char *text = attempt->reach != REACH_UNKNOWN ? reach_text(attempt->reach) : attempt->why;
    if (attempt->ended)
        SAY(out, "ended", "the link ended %llu s ago: %s", (unsigned long long)ago_s, text);
    else if (attempt->endpoint[0])
        SAY(out, attempt->reach != REACH_UNKNOWN ? reach_word(attempt->reach) : "handshake", "%s: %s", attempt->endpoint, text);
    else
        SAY(out, "handshake", "it connected, and the link ended in the handshake: %s", text);
    if (!attempt->ended && attempt->endpoint[0]) advise(out, what_to_do(attempt), "");
}

static bool told(const struct attempt *attempt) { return attempt && (attempt->reach != REACH_UNKNOWN || attempt->why[0]); }

/* For some seconds after an invitation's guest has called, its network reaches the invitation's key (node/net/net_invite.c). */
static bool may_pass(const struct attempt *attempt, uint64_t now_ms) {
    return attempt->reach == REACH_STRANGER && now_ms < attempt->failing_ms + STRANGER_MS;
}

/* Explains a missing link by an expired certificate of this node or of the peer, if there is one. A link between the two then only
   delivers new certificates (PROTOCOL.md 6.1). */
static bool of_certificates(const struct agency_node *self, const struct agency_node *node, const struct attempt *attempt,
                            uint64_t now_ms, struct missing *out) {
    char date[MOMENT_TEXT_BYTES], more[200] = "";
    if (self && !agency_node_valid(self, now_ms)) {
        SAY(out, "certificate-here", "this node's own certificate is not valid now");
        advise(out, ": `comity node renew`, if it does not renew it itself", "");
        return true;
    }
    struct agency_term term = agency_node_term(node, now_ms);
    if (agency_node_valid(node, now_ms)) return false;
    bool early = now_ms < term.not_before_ms;
    moment_text(date, early ? term.not_before_ms : term.not_after_ms);
    if (early) {
        SAY(out, "clock", "its certificate is valid from %.10s: one of the two clocks is wrong", date);
        return true;
    }
    if (told(attempt) && !attempt->ended && attempt->reach != REACH_UNKNOWN)
        snprintf(more, sizeof more, ". %.60s: %s", attempt->endpoint, reach_text(attempt->reach));
    SAY(out, "certificate", "its certificate expired on %.10s, and it has sent no newer one", date);
    advise(out, ". There: `comity node renew`", more);
    return true;
}

static bool frozen(const struct engine *engine, const uint8_t *agency_id) {
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++)
        if (memcmp(gossip_agency(engine->gossip, i)->id, agency_id, AGENCY_ID_BYTES) == 0)
            return gossip_agency_split(engine->gossip, i);
    return false;
}

void missing_link(const struct engine *engine, const struct gossip_peer_view *view, struct missing *out) {
    uint64_t now_ms = engine_wall_ms(engine), monotonic_ms = engine_monotonic_ms(engine);
    const struct agency *agency = engine_agency(engine, view->agency_id);
    const struct agency_node *node = agency ? agency_node_find(agency, view->node_id) : NULL;
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    /* Minutes until this node stops refusing the peer; meaningless if the peer is not refused. */
    unsigned long long refused_minutes = (view->refused_until_ms - monotonic_ms) / 60000 + 1;
    *out = (struct missing){.cause = ""};
    if (view->self || view->linked || !node) return;
    const struct attempt *attempt = attempts_find(&engine->attempts, node->curve_public);
    if (view->revoked)
        SAY(out, "revoked", "its agency revoked it");
    else if (frozen(engine, view->agency_id))
        SAY(out, "frozen", "its root keys signed two chains that contradict each other: compare its card and trust it again");
    else if (self && self->revoked)
        SAY(out, "revoked-here", "this node was revoked by its agency");
    else if (monotonic_ms < view->refused_until_ms)
        SAY(out, "refused-here", "this node refuses it for %llu more minutes: %s", refused_minutes, err_text(view->misdeed));
    else if (of_certificates(self, node, attempt, now_ms, out))
        return;
    else if (carriers_through(engine, view->node_id)[0])
        SAY(out, "through", "it cannot be dialled; what needs a link passes through %s", carriers_through(engine, view->node_id));
    else if (told(attempt) && !may_pass(attempt, monotonic_ms))
        of_attempt(engine, attempt, out);
    else if (view->reachable)
        SAY(out, "dialling", "%s: being dialled, without an answer so far", node->endpoints[0].text);
    else if (self && self->endpoint_count == 0 && gossip_route(engine->gossip, view->node_id).possible)
        SAY(out, "no-pipe", "both nodes only dial out, and it does not answer through any carrier");
    else if (self && self->endpoint_count == 0 &&
             (gossip_level(engine->gossip, engine->node_id)->listed || gossip_level(engine->gossip, view->node_id)->listed))
        SAY(out, "dial-out",
            "both nodes only dial out, and have no carrier in common: no objects pass from a node that has a list in `carriers`, "
            "under any label");
    else if (self && self->endpoint_count == 0)
        SAY(out, "dial-out",
            "both nodes only dial out, and have no carrier in common: all but TLP:AMBER+STRICT and TLP:RED passes "
            "through other nodes");
    else
        SAY(out, "waits", "it only dials out, and has not connected since this node started");
    if (strcmp(out->cause, "revoked-here") == 0) advise(out, ": `comity node add`", "");
    if (strcmp(out->cause, "waits") == 0) advise(out, ". If this node has moved: give it the new `comity card`", "");
}

/* Has a `direct` block of this node waited for one of the agency's nodes for so long? */
static bool direct_waits(const struct engine *engine, const struct agency *agency, uint64_t span_ms) {
    struct gossip_direct_view view;
    uint64_t forgotten;
    for (size_t i = 0; agency && i < gossip_direct_count(engine->gossip, &forgotten); i++) {
        gossip_direct_view(engine->gossip, i, &view);
        for (size_t k = 0; k < view.waiting && view.since_ms + span_ms <= engine_monotonic_ms(engine); k++)
            if (agency_node_find(agency, view.readers[k])) return true;
    }
    return false;
}

/* A matter for each reader that needs a link and gets none although it runs. One that is merely off fetches when it is back. */
static void pathless_matters(const struct engine *engine, const struct matter_visitor *visitor) {
    uint64_t forgotten;
    if (gossip_direct_count(engine->gossip, &forgotten) == 0) return;
    for (const struct name_of_agency *name = engine->names; name < engine->names + engine->name_count; name++) {
        const struct health health = health_of(engine, name->agency_id);
        if ((health.direct && health.state != HEALTH_UNREACHED) || partner_suspended(engine, name->agency_id)) continue;
        if (!direct_waits(engine, engine_agency(engine, name->agency_id), health.direct ? NO_PATH_MS : 0)) continue;
        struct matter matter = {.source = secrecy_unknown()}; /* it tells who reads the strictest labels */
        char hex[17];
        memcpy(matter.agency_id, name->agency_id, AGENCY_ID_BYTES);
        hex_encode(hex, bytes_of(name->agency_id, 8));
        matter_id(&matter, MATTER_PROBLEM, "no-path-%s", hex);
        matter_cause(&matter, "delivery.no-path",
                     "objects wait for %s, and neither side reaches the other: one of them needs a node that listens where the "
                     "other can dial it, or both need a carrier in common",
                     name->name);
        matter_command(&matter, "comity peers");
        visitor->visit(visitor->context, &matter);
    }
}

/* The same at the reader: a matter for each partner whose `direct` payloads nobody gives. */
static void sourceless_matters(const struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        uint64_t sought_ms = UINT64_MAX;
        for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++) {
            struct gossip_log_view log;
            if (!node->revoked && gossip_log_find(engine->gossip, node->id, &log) && !log.linked && log.sought_ms != 0)
                sought_ms = MIN(sought_ms, log.sought_ms);
        }
        if (sought_ms == UINT64_MAX || partner_suspended(engine, agency->id)) continue;
        if (engine_monotonic_ms(engine) < sought_ms + (health_of(engine, agency->id).direct ? NO_SOURCE_MS : STRANGER_MS)) continue;
        struct matter matter = {.source = secrecy_unknown()};
        char hex[17];
        memcpy(matter.agency_id, agency->id, AGENCY_ID_BYTES);
        hex_encode(hex, bytes_of(agency->id, 8));
        matter_id(&matter, MATTER_PROBLEM, "no-source-%s", hex);
        matter_cause(&matter, "delivery.no-source",
                     "%s has published objects for this agency that cannot be fetched: its node is off, or neither a link nor a "
                     "carrier reaches it",
                     engine_agency_name(engine, agency->id));
        matter_command(&matter, "comity peers");
        visitor->visit(visitor->context, &matter);
    }
}

/* Reports an open matter if this node may have been revoked. A revoked node is sent nothing, not even its revocation; it can only
   notice that nodes which once served it now refuse it. */
static void refused_matter(const struct engine *engine, const struct matter_visitor *visitor) {
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
    size_t refusing = 0;
    /* Partners refuse a restored node until it has introduced itself; meanwhile the status says what it waits for. */
    if (!self || self->revoked || engine->replaying) return;
    for (size_t i = 0; i < gossip_log_count(engine->gossip); i++) {
        struct gossip_peer_view view;
        struct gossip_log_view log;
        struct missing missing;
        gossip_peer_view(engine->gossip, i, &view);
        gossip_log_view(engine->gossip, i, &log);
        if (view.linked && !view.self) return;
        missing_link(engine, &view, &missing);
        refusing += log.head > 0 && strcmp(missing.cause, reach_word(REACH_NOT_ADMITTED)) == 0;
    }
    if (refusing == 0) return;
    matter_id(&matter, MATTER_PROBLEM, "not-admitted");
    matter_cause(
        &matter, "node.refused",
        "this node has no link, and is refused by %zu node%s whose data it holds: it was revoked (a node is not told that), "
        "or it is new to them, or they removed this agency. What it publishes reaches nobody. The agency's newest card, from "
        "another of its nodes, shows a revocation",
        refusing, refusing == 1 ? "" : "s");
    matter_command(&matter, "comity trust update CARD");
    visitor->visit(visitor->context, &matter);
}

void missing_matters(const struct engine *engine, const struct matter_visitor *visitor) {
    refused_matter(engine, visitor);
    pathless_matters(engine, visitor);
    sourceless_matters(engine, visitor);
}

/* --- for status --- */

/* It is suspended, or out of a group that it was pinned for or before. */
static bool is_excused(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct groups *groups = groups_of(engine);
    bool left = false;
    for (size_t i = 0; i < groups->count; i++) {
        const enum roster_place place = group_standing(engine, groups->list[i], agency_id);
        if (place == ROSTER_MEMBER && group_takes_place(engine, groups->list[i])) return partner_suspended(engine, agency_id);
        left |= place == ROSTER_REMOVED;
    }
    return left || partner_suspended(engine, agency_id);
}

/* Is it a problem that this node has no link to the peer? In a large mesh most healthy peers have none. */
static bool expected(const struct engine *engine, const struct gossip_peer_view *view, bool cut_off) {
    const struct health health = health_of_node(engine, view);
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    struct gossip_log_view log;
    if (view->revoked || health.settling || follows_tie(engine, view->agency_id).expelled) return false;
    if (!gossip_log_find(engine->gossip, view->node_id, &log) || log.pathless) return true;
    if (health.state == HEALTH_REFUSES || health.overdue || (cut_off && health.state == HEALTH_SILENT)) return true;
    if (gossip_route(engine->gossip, view->node_id).worked) return false;
    return gossip_mesh_full(engine->gossip) && (health.dialable || (self && self->endpoint_count > 0));
}

static bool agency_linked(const struct engine *engine, const uint8_t *agency_id, size_t count) {
    for (size_t i = 0; i < count; i++) {
        struct gossip_peer_view view;
        gossip_peer_view(engine->gossip, i, &view);
        if (view.linked && memcmp(view.agency_id, agency_id, AGENCY_ID_BYTES) == 0) return true;
    }
    return false;
}

static void rows_put(const struct engine *engine, struct buf *out, bool all, bool cut_off, bool advises) {
    size_t count = gossip_log_count(engine->gossip);
    uint32_t rows = 0, more = 0;
    SCOPED struct buf list = {0};
    for (size_t i = 0; i < count; i++) {
        struct gossip_peer_view view;
        struct missing missing;
        gossip_peer_view(engine->gossip, i, &view);
        if (view.self || view.linked || (!all && !expected(engine, &view, cut_off))) continue;
        if (rows == MISSING_ROWS_MAX) {
            more++;
            continue;
        }
        missing_link(engine, &view, &missing);
        if (!advises && missing.advice_at > 0) missing.text[missing.advice_at] = 0;
        document_map(&list, KEY("agency", engine_agency_name(engine, view.agency_id)),
                     KEY("agency_linked", agency_linked(engine, view.agency_id, count)), KEY("cause", missing.cause),
                     KEY_HEX("node", view.node_id, NODE_ID_BYTES),
                     KEY_IF(restored_in_place_of(engine, view.node_id), KEY("replaced", (bool)true)), KEY("why", missing.text));
        rows++;
    }
    document_put_list(out, "unlinked", rows, bytes_of_buf(&list));
    if (list.failed) out->failed = true;
    document_put_uint(out, "unlinked_more", more);
}

static void partners_put(const struct engine *engine, struct buf *out) {
    struct document_rows rows = {0};
    for (const struct name_of_agency *name = engine->names; name < engine->names + engine->name_count; name++) {
        const struct health health = health_of(engine, name->agency_id);
        if (health.state <= HEALTH_WELL && health.direct) continue;
        document_row(&rows, KEY("agency", name->name), KEY("direct", health.direct),
                     KEY("direct_waits", (bool)(!health.direct && !partner_suspended(engine, name->agency_id) &&
                                                direct_waits(engine, engine_agency(engine, name->agency_id), 0))),
                     KEY_TIME("heard", health.heard_ms), KEY("health", health_name(health.state)),
                     KEY("quiet_s", health.heard_ms ? (engine_wall_ms(engine) - health.heard_ms) / 1000 : 0));
    }
    document_keys(out, KEY("partners", &rows));
    buf_free(&rows.values);
}

void missing_figures(const struct engine *engine, struct metrics *out) {
    static const struct {
        const char *name, *help;
    } families[] = {
        {"comity_partner_refuses", "1 for each partner that refuses this node."},
        {"comity_partner_not_direct",
         "1 for each partner with which no link is possible, because both sides only dial out and share no carrier."},
        {"comity_partner_silent_seconds", "For each partner that cannot be dialled and is not heard: the time since it was."},
    };
    for (size_t family = 0; family < countof(families); family++) {
        metrics_family(out, METRIC_GAUGE, families[family].name, families[family].help);
        for (size_t i = 0, named = 0; i < engine->name_count && named < OWED_FIGURES_MAX; i++) {
            const struct health health = health_of(engine, engine->names[i].agency_id);
            const bool is[] = {health.state == HEALTH_REFUSES, !health.direct, health.state == HEALTH_SILENT};
            const uint64_t values[] = {1, 1, (engine_wall_ms(engine) - health.heard_ms) / 1000};
            if (is[family]) metrics_put(out, "agency", engine->names[i].name, values[family]);
            named += is[family];
        }
    }
    metrics_one(out, METRIC_GAUGE, "comity_partners_cut_off",
                "1 if most partners, or a tenth for an hour, cannot be dialled and are not heard.",
                health_census(engine, is_excused).cut_off);
}

enum err missing_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    /* The flag `all` asks for every node that has no link. Without it, the reply (for `comity status`) also has counts of objects
       of all labels. Only local Unix users (BY_LOGIN) may see those counts, so `all` is forced for everybody else. */
    const bool all = ((const struct ask_flag *)frame->record)->on || client->principal.role != BY_LOGIN;
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    uint64_t now_ms = engine_wall_ms(engine), web_ms = engine->settings.web_ends_ms;
    struct buf body = {0};
    const struct health_census census = health_census(engine, is_excused);
    const size_t map = document_open(&body);
    if (!all) {
        document_keys(&body, KEY("forked_objects", forked_count(engine)),
                      KEY("moved", (bool)(self && own_address_moved(engine, self))),
                      KEY("publications_dropped", log_event_happened(LOG_OUTBOX_DROPPED)));
    }
    if (!all)
        document_keys(&body, KEY("partners_cut_off", census.cut_off), KEY("partners_dialable", census.known),
                      KEY("partners_silent", census.silent));
    if (!all) partners_put(engine, &body);
    rows_put(engine, &body, all, census.cut_off, client->principal.role == BY_LOGIN);
    if (!all) {
        owed_status(engine, &body);
        document_keys(&body, web_ms ? KEY("web_certificate_days", web_ms > now_ms ? (web_ms - now_ms) / DAY_MS : 0)
                                    : KEY_NIL("web_certificate_days"));
    }
    document_close(&body, map);
    return server_document(client, frame->tag, &body);
}
