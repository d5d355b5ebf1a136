#include "node/engine/operation/health/certificate_matters.h"

#include "crypto/units.h"
#include "node/base/moment.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define SILENT_MS (PREKEY_ROTATE_MS + DAY_MS)

static void web_early_tell(const struct matter_visitor *visitor, uint64_t begins_ms) {
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
    char moment[MOMENT_TEXT_BYTES];
    if (begins_ms <= visitor->now_ms) return;
    moment_text(moment, begins_ms);
    matter_id(&matter, MATTER_CERTIFICATE, "web-early");
    matter_cause(&matter, "certificate.web.early",
                 "the web certificate is not valid before %s, and tools refuse it until then: check the clock, or replace it and "
                 "restart the node",
                 moment);
    matter_command(&matter, "comity check-config");
    visitor->visit(visitor->context, &matter);
}

static void authority_tell(const struct matter_visitor *visitor, const struct engine_settings *settings) {
    struct matter matter = {.source = secrecy_of_agency()};
    if (!settings->web_unlimited && !settings->web_lacking[0]) return;
    matter_id(&matter, MATTER_CERTIFICATE, settings->web_unlimited ? "web-authority" : "web-name");
    if (settings->web_unlimited)
        matter_cause(
            &matter, "certificate.web.unlimited",
            "whoever has this node's web key can pose as any site to the browsers and tools that trust its web certificate. "
            "Make a limited one, restart the node, and give it to them in place of the old one");
    else
        matter_cause(
            &matter, "certificate.web.name",
            "the web certificate is not for %s, so tools that call the node by that name refuse it. Make a new one, restart "
            "the node, and give it to them",
            settings->web_lacking);
    matter_command(&matter, "comity node certificate");
    visitor->visit(visitor->context, &matter);
}

/* Reports a matter if another node of this agency seems to be down or cut off: its newest prekey is older than 14 days, although a
   running node publishes one at least that often. */
static void silence_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct agency_node *node) {
    const struct prekey *newest = gossip_prekey(engine->gossip, node->id);
    struct gossip_log_view log;
    char hex[2 * NODE_ID_BYTES + 1], moment[MOMENT_TEXT_BYTES];
    if (!newest || visitor->now_ms < newest->created_ms + SILENT_MS) return;
    if (gossip_log_find(engine->gossip, node->id, &log) && log.linked) return;
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = newest->created_ms + SILENT_MS};
    hex_encode(hex, bytes_of(node->id, NODE_ID_BYTES));
    moment_text(moment, newest->created_ms);
    matter_id(&matter, MATTER_PROBLEM, "silent-%.16s", hex);
    matter_cause(&matter, "node.silent",
                 "this agency's node %.8s has no link to this one, and its last prekey is of %.10s: start it, or revoke it", hex,
                 moment);
    matter_command(&matter, "comity peers");
    visitor->visit(visitor->context, &matter);
}

void certificate_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (size_t i = 0; i < own->node_count; i++) {
        const struct agency_node *node = &own->nodes[i];
        if (!node->revoked && memcmp(node->id, engine->node_id, NODE_ID_BYTES) != 0) silence_tell(engine, visitor, node);
    }
    authority_tell(visitor, &engine->settings);
    web_early_tell(visitor, engine->settings.web_begins_ms);
}
