/* Open matters about trusted keys and nodes: changes that a person has to review. */
#include "node/engine/sharing/trust/foreign_records.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/new_nodes.h"

#include <string.h>

static void foreign_tell(const struct matter_visitor *visitor, const struct foreign_record *record) {
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true, .once = true, .since_ms = record->heard_ms};
    matter_id(&matter, MATTER_TRUST, "record-%u", (unsigned)record->index);
    matter_cause(&matter, "trust.foreign-record",
                 "record %u of this agency's own trust chain was not made at this node: it %s. If you or a colleague made it "
                 "elsewhere, acknowledge this matter. If not, somebody else has the agency's ops.key",
                 (unsigned)record->index, record->text);
    matter_command(&matter, "comity root rotate --new-ops");
    visitor->visit(visitor->context, &matter);
}

static void node_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct agency *agency,
                      const struct agency_node *node) {
    bool waits = gossip_node_waits(engine->gossip, node->id);
    struct matter matter = {.source = secrecy_of_agency(), .once = !waits, .since_ms = new_node_made_ms(node, visitor->now_ms)};
    const char *name = engine_agency_name(engine, agency->id);
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node->id, NODE_ID_BYTES));
    memcpy(matter.agency_id, agency->id, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_TRUST, "node-%s", hex);
    matter_cause(&matter, waits ? "trust.new-node.waits" : "trust.new-node", "%s has a new node, %.8s at %s%s", name, hex,
                 node->endpoint_count > 0 ? node->endpoints[0].text : "no address",
                 waits ? "; nothing is sealed to it before somebody here confirms it. Ask them" : "");
    matter_command(&matter, "comity trust confirm %s", name);
    visitor->visit(visitor->context, &matter);
}

void trust_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct foreign_records *records = foreign_records_of(engine);
    for (size_t i = 0; i < records->count; i++)
        if (records->list[i].text[0]) foreign_tell(visitor, &records->list[i]);
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        for (size_t k = 0; k < agency->node_count; k++) {
            const struct agency_node *node = &agency->nodes[k];
            if (new_node_kind(engine, agency, node, visitor->now_ms) == NEW_NODE_MATTER) node_tell(engine, visitor, agency, node);
        }
    }
}
