#include "node/engine/base/runtime/health.h"

#include "gossip/core/carriers.h"
#include "gossip/core/delivery.h"
#include "node/engine/base/runtime/runtime.h"
#include "crypto/units.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#define LOOK_MS        5000
#define PROBES_MAX     16    /* in one look */
#define FAILING_MS     10000 /* dials must have failed for so long: a partner may just restart */
#define SETTLING_MS    60000
#define AGAIN_LEAST_MS 15000  /* a node whose dials fail is tried again after a quarter of the time for which they have, */
#define AGAIN_MOST_MS  300000 /* within these bounds */
#define DOUBT_NODES    3      /* so many nodes that begin to fail within DOUBT_MS put all others in doubt */
#define DOUBT_MS       120000
#define APART_MS       HOUR_MS       /* two partners or more whose dials have failed for so long are a problem, */
#define APART_SHARE    10            /* if they are one in so many */
#define TOLD_MS        1000          /* a link that is so old has brought the peer's heads */
#define QUIET_MS       (3 * DAY_MS)  /* most nodes publish a prekey every day, */
#define QUIET_MOST_MS  (16 * DAY_MS) /* and all within 14 days. PROTOCOL.md 4.2 */

const char *engine_node_name(const struct engine *engine, char out[static NODE_NAME_BYTES],
                             const uint8_t node_id[static NODE_ID_BYTES], const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    const char *name = engine_agency_name(engine, agency_id);
    size_t count = 0;
    char hex[9];
    for (size_t i = 0; agency && i < agency->node_count; i++) count += !agency->nodes[i].revoked;
    if (count < 2) return name;
    hex_encode(hex, bytes_of(node_id, 4));
    (void)snprintf(out, NODE_NAME_BYTES, "%s's node %s", name, hex);
    return out;
}

/* --- what is known --- */

static const struct agency_node *node_of(const struct engine *engine, const uint8_t *agency_id, const uint8_t *node_id) {
    const struct agency *agency = engine_agency(engine, agency_id);
    return agency ? agency_node_find(agency, node_id) : NULL;
}

static const struct attempt *attempt_of(const struct engine *engine, const struct agency_node *node) {
    static const struct attempt none;
    const struct attempt *attempt = node ? attempts_find(&engine->attempts, node->curve_public) : NULL;
    return attempt ? attempt : &none;
}

static uint64_t wall_of(const struct engine *engine, uint64_t monotonic_ms) {
    return monotonic_ms == 0 ? 0 : engine_wall_ms(engine) - (engine_monotonic_ms(engine) - monotonic_ms);
}

/* Any node of this agency serves its `direct` payloads. */
static bool agency_listens(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (size_t i = 0; i < own->node_count; i++)
        if (!own->nodes[i].revoked && own->nodes[i].endpoint_count > 0) return true;
    return false;
}

static bool is_settling(const struct engine *engine, const uint8_t *agency_id) {
    for (const struct name_of_agency *name = engine->names; name < engine->names + engine->name_count; name++)
        if (memcmp(name->agency_id, agency_id, AGENCY_ID_BYTES) == 0)
            return name->by_policy && name->pinned_ms != 0 && engine_monotonic_ms(engine) < name->pinned_ms + SETTLING_MS;
    return false;
}

static struct health node_health(const struct engine *engine, const uint8_t *agency_id, const struct agency_node *node) {
    const struct attempt *attempt = attempt_of(engine, node);
    const struct prekey *prekey = gossip_prekey(engine->gossip, node->id);
    const uint64_t now_ms = engine_wall_ms(engine), monotonic_ms = engine_monotonic_ms(engine);
    struct gossip_log_view log;
    struct health health = {.state = HEALTH_LINKED, .heard_ms = now_ms, .dialable = node->endpoint_count > 0, .admits = true};
    const struct gossip_route route = gossip_route(engine->gossip, node->id);
    health.direct = health.dialable || agency_listens(engine) || route.possible;
    if (gossip_log_find(engine->gossip, node->id, &log) && log.linked) {
        health.direct = true;
        return health;
    }
    const uint64_t written_ms = MIN(MAX(attempt->entry_ms, prekey ? prekey->created_ms : 0), now_ms);
    const uint64_t failing_ms = route.worked ? 0 : health.dialable ? attempt->failing_ms : route.failing_ms;
    const bool fails = failing_ms != 0 && monotonic_ms >= failing_ms + FAILING_MS;
    health.heard_ms = MAX(written_ms, wall_of(engine, attempt->linked_ms));
    health.admits = route.worked || (attempt->linked_ms != 0 && attempt->failing_ms == 0);
    health.settling = is_settling(engine, agency_id);
    /* After a start, the entries that others wrote meanwhile have yet to arrive. */
    const uint64_t quiet_ms = monotonic_ms > engine->started_monotonic_ms + SETTLING_MS ? now_ms - health.heard_ms : 0;
    if (health.settling)
        health.state = HEALTH_WELL;
    else if (attempt->reach == REACH_NOT_ADMITTED)
        health.state = HEALTH_REFUSES;
    else if (quiet_ms > QUIET_MS || (fails && health.heard_ms <= wall_of(engine, failing_ms)))
        health.state = HEALTH_SILENT;
    else
        health.state = fails ? HEALTH_UNREACHED : HEALTH_WELL;
    health.overdue = health.state == HEALTH_SILENT && quiet_ms > (fails ? QUIET_MS : QUIET_MOST_MS);
    return health;
}

struct health health_of_node(const struct engine *engine, const struct gossip_peer_view *view) {
    const struct agency_node *node = node_of(engine, view->agency_id, view->node_id);
    return node ? node_health(engine, view->agency_id, node) : (struct health){.state = HEALTH_SILENT};
}

struct health health_of(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct agency *agency = engine_agency(engine, agency_id);
    struct health all = {.state = HEALTH_SILENT, .overdue = true};
    for (size_t i = 0; agency && i < agency->node_count; i++) {
        if (agency->nodes[i].revoked) continue;
        const struct health one = node_health(engine, agency_id, &agency->nodes[i]);
        /* A node without an address that has given no sign of trouble does not outweigh one that refuses. */
        const bool untried = one.state == HEALTH_WELL && !one.admits, all_untried = all.state == HEALTH_WELL && !all.admits;
        if (one.state == HEALTH_REFUSES && all_untried)
            all.state = HEALTH_REFUSES;
        else if (one.state < all.state && !(untried && all.state == HEALTH_REFUSES))
            all.state = one.state;
        all.heard_ms = MAX(all.heard_ms, one.heard_ms);
        all.direct |= one.direct;
        all.dialable |= one.dialable;
        all.admits |= one.admits;
        all.settling |= one.settling;
        all.overdue &= one.overdue;
    }
    return all;
}

const char *health_name(enum health_state state) {
    static const char *const names[] = {"linked", "well", "unreached", "refuses", "silent"};
    return names[state];
}

const char *health_admits(const struct health *health) {
    return health->state == HEALTH_REFUSES ? "no" : health->admits ? "yes" : "unknown";
}

/* Have the dials to all its nodes failed for long? */
static bool is_apart(const struct engine *engine, const struct agency *agency) {
    for (size_t i = 0; agency && i < agency->node_count; i++) {
        const uint64_t failing_ms = attempt_of(engine, &agency->nodes[i])->failing_ms;
        if (agency->nodes[i].revoked || agency->nodes[i].endpoint_count == 0) continue;
        if (failing_ms == 0 || engine_monotonic_ms(engine) < failing_ms + APART_MS) return false;
    }
    return true;
}

struct health_census health_census(const struct engine *engine, health_excuse *excused) {
    struct health_census census = {0};
    size_t apart = 0;
    for (size_t i = 0; i < engine->name_count; i++) {
        const struct health health = health_of(engine, engine->names[i].agency_id);
        if (health.state != HEALTH_LINKED && (!health.dialable || excused(engine, engine->names[i].agency_id))) continue;
        census.known++;
        census.silent += health.state == HEALTH_SILENT;
        apart += health.state == HEALTH_SILENT && is_apart(engine, engine_agency(engine, engine->names[i].agency_id));
    }
    census.cut_off = census.silent >= DOUBT_NODES && 2 * census.silent > census.known;
    /* The larger side of a partition. In a full mesh each missing link is a problem by itself. */
    census.cut_off |= !gossip_mesh_full(engine->gossip) && apart >= 2 && APART_SHARE * apart >= census.known;
    return census;
}

/* In the first minute after an automatic pin a refusal is no alarm, but whoever asks is told. */
static bool refuses_yet(const struct engine *engine, const struct agency *agency) {
    for (size_t i = 0; i < agency->node_count; i++)
        if (attempt_of(engine, &agency->nodes[i])->reach == REACH_NOT_ADMITTED) return true;
    return false;
}

const char *health_arrival(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t block) {
    const enum delivery delivery = gossip_delivery(engine->gossip, agency_id, block);
    if (delivery == DELIVERY_CONFIRMED) return "received";
    if (delivery == DELIVERY_OPEN) gossip_delivery_ask(engine->gossip); /* for the next look */
    const struct health health = health_of(engine, agency_id);
    if (health.state == HEALTH_REFUSES) return "refuses us";
    if (health.settling && !health.admits && refuses_yet(engine, engine_agency(engine, agency_id))) return "refuses us";
    return delivery == DELIVERY_OPEN && block != 0 ? "not yet" : "unknown";
}

/* --- probing --- */

void health_probe(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t pause_ms) {
    struct gossip_log_view log;
    if (!gossip_log_find(engine->gossip, node_id, &log) || log.linked || log.own) return;
    const struct attempt *attempt = attempt_of(engine, node_of(engine, log.agency_id, node_id));
    if (attempt->ended_ms == 0 || engine_monotonic_ms(engine) >= attempt->ended_ms + pause_ms)
        gossip_probe(engine->gossip, node_id);
}

bool health_tried(const struct engine *engine, const struct gossip_peer_view *view, uint64_t since_ms) {
    const struct attempt *attempt = attempt_of(engine, node_of(engine, view->agency_id, view->node_id));
    if (view->linked) return engine_monotonic_ms(engine) >= MAX(attempt->opened_ms, since_ms) + TOLD_MS;
    if (gossip_mesh_full(engine->gossip) && attempt->failing_ms != 0) return true; /* it is dialled all the time */
    return view->self || view->revoked || !view->reachable || attempt->ended_ms >= since_ms;
}

static bool is_doubted(const struct attempt *attempt, uint64_t doubt_ms, uint64_t now_ms) {
    if (attempt->trying != 0) return false;
    if (attempt->ended_ms == 0 || attempt->ended_ms < doubt_ms) return true;
    if (attempt->failing_ms == 0) return attempt->ended && attempt->linked_ms >= attempt->opened_ms + HEALTH_LASTING_MS;
    return now_ms >= attempt->ended_ms + MIN(MAX((now_ms - attempt->failing_ms) / 4, AGAIN_LEAST_MS), AGAIN_MOST_MS);
}

static void link_log(struct engine *engine, const struct gossip_peer_view *view, const struct agency_node *node) {
    char name[NODE_NAME_BYTES], hex[2 * NODE_ID_BYTES + 1];
    if (!attempts_log(&engine->attempts, node->curve_public)) return;
    hex_encode(hex, bytes_of(node->id, NODE_ID_BYTES));
    engine_tell(engine, LOG_LINK_UP,
                LOG_FIELDS(LOG_TEXT("agency", engine_agency_name(engine, view->agency_id)), LOG_TEXT("node", hex)),
                "linked with %s", engine_node_name(engine, name, node->id, view->agency_id));
}

void health_work(struct engine *engine) {
    struct health_watch *watch = health_watch_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    size_t probes = 0, fresh = 0;
    if (now_ms < watch->due_ms || gossip_mesh_full(engine->gossip)) return;
    watch->due_ms = now_ms + LOOK_MS;
    for (size_t i = 0; i < gossip_log_count(engine->gossip); i++) {
        struct gossip_peer_view view;
        gossip_peer_view(engine->gossip, i, &view);
        const struct agency_node *node = node_of(engine, view.agency_id, view.node_id);
        if (view.self || view.revoked || !node) continue;
        const struct attempt *attempt = attempt_of(engine, node);
        fresh += attempt->failing_ms > watch->doubt_ms && now_ms < attempt->failing_ms + DOUBT_MS;
        if (view.linked && attempt->open != 0 && now_ms >= attempt->opened_ms + HEALTH_LASTING_MS - LOOK_MS)
            link_log(engine, &view, node);
        if (view.linked || !view.reachable || probes == PROBES_MAX || !is_doubted(attempt, watch->doubt_ms, now_ms)) continue;
        gossip_probe(engine->gossip, view.node_id);
        probes++;
    }
    if (fresh >= DOUBT_NODES) watch->doubt_ms = now_ms;
}
