#include "node/engine/operation/health/expiries.h"

#include "node/control/metrics.h"
#include "node/engine/serving/matters/matters.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/identity/newnode.h"

#include <sys/param.h>

#define BRIEF_MS (14 * DAY_MS) /* a shorter life is meant to end */
#define MONTH_MS (30 * DAY_MS)
#define FOR_EVER UINT64_MAX

/* The names are values of a metric's label, and never change. */
static const struct {
    const char *name;
    expiry_kind *look;
    uint64_t lead_ms, after_ms;
} kinds[] = {
    /* The renewal is a day overdue by then, whatever the cause: no ops key, a missing PIN, a full chain, an unconfirmed clock. */
    {"node-certificate", expiry_node_certificates, NEWNODE_RENEW_MS - DAY_MS, FOR_EVER},
    {"web-certificate", expiry_web_certificate, 14 * DAY_MS, FOR_EVER},
    {"token", expiry_tokens, MONTH_MS, MONTH_MS},
    {"live-client", expiry_clients, MONTH_MS, MONTH_MS},
    {"agreement", expiry_agreements, MONTH_MS, 0}, /* ended_agreements_matters takes over */
    {"never-block", expiry_never_block, 2 * MONTH_MS, FOR_EVER},
    {"tool", expiry_tools, 0, FOR_EVER},
    {"nodes", expiry_nodes, 0, 0},
    {"chain", expiry_chain, 0, 0},
    {"group-places", expiry_group_places, 0, 0},
    {"agreement-places", expiry_agreement_places, 0, 0},
    {"group-members", expiry_members, 0, 0},
    {"access", expiry_access, 0, 0},
};
#define KIND_COUNT countof(kinds)

bool expiry_near(const struct expiry_look *look, uint64_t begins_ms, uint64_t ends_ms, struct matter *out) {
    const uint64_t life_ms = ends_ms > begins_ms ? ends_ms - begins_ms : 0;
    if (life_ms < BRIEF_MS) return false;
    const bool ended = ends_ms <= look->now_ms;
    if (ended ? look->now_ms - ends_ms >= look->after_ms : ends_ms - look->now_ms > MIN(look->lead_ms, life_ms / 2)) return false;
    *out = (struct matter){.source = secrecy_of_agency(), .deadline_ms = ends_ms};
    return true;
}

bool expiry_fills(size_t used, size_t max, struct matter *out) {
    if (used < max - max / 4) return false;
    *out = (struct matter){.source = secrecy_of_agency()};
    return true;
}

void expiry_tell(const struct expiry_look *look, const struct matter *matter) {
    look->visitor->visit(look->visitor->context, matter);
}

static void kind_look(struct engine *engine, const struct matter_visitor *visitor, size_t kind) {
    kinds[kind].look(&(struct expiry_look){engine, visitor, visitor->now_ms, kinds[kind].lead_ms, kinds[kind].after_ms});
}

void expiries_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t kind = 0; kind < KIND_COUNT; kind++) kind_look(engine, visitor, kind);
}

struct counting {
    const struct engine *engine;
    struct acknowledgements acknowledgements;
    uint64_t count;
};

static void count(void *context, const struct matter *matter) {
    struct counting *counting = context;
    counting->count += !matter_acknowledged(counting->engine, &counting->acknowledgements, matter, &(struct acknowledgement){0});
}

void expiries_metrics(struct engine *engine, struct metrics *out) {
    struct counting counting = {.engine = engine};
    const struct matter_visitor visitor = {.visit = count, .context = &counting, .now_ms = engine_wall_ms(engine)};
    /* Acknowledgements that cannot be read silence nothing. */
    if (acknowledgements_read(&counting.acknowledgements, engine->store) != OK) counting.acknowledgements.count = 0;
    metrics_family(out, METRIC_GAUGE, "comity_ending",
                   "What ends soon, has ended or fills up, and nobody has acknowledged, by kind: `comity matter`.");
    for (size_t kind = 0; kind < KIND_COUNT; kind++) {
        counting.count = 0;
        kind_look(engine, &visitor, kind);
        metrics_put(out, "kind", kinds[kind].name, counting.count);
    }
    acknowledgements_free(&counting.acknowledgements);
}
