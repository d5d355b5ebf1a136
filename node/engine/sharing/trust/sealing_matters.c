#include "node/engine/sharing/trust/sealing_matters.h"

#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/policy/preshared_keys.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/identity/agency_secret.h"

#include <string.h>

static struct matter matter_about(const uint8_t *agency_id, const char *what) {
    struct matter matter = {.source = secrecy_of_agency()};
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    agency_fingerprint(fingerprint, agency_id);
    matter_id(&matter, MATTER_TRUST, "%s-%.9s", what, fingerprint);
    return matter;
}

static void partner_look(struct engine *engine, const struct matter_visitor *visitor, const uint8_t *agency_id) {
    const bool required = sealing_needs_key(engine, agency_id);
    const bool here = preshared_with(engine, agency_id) != NULL;
    const char *name = engine_agency_name(engine, agency_id);
    char nodes[SEALING_NAMES_BYTES];
    if ((!required && !here) || !sealing_weak_nodes(engine, agency_id, STRENGTH_PRESHARED, nodes)) return;
    struct matter matter = matter_about(agency_id, "keyless");
    memcpy(matter.agency_id, agency_id, AGENCY_ID_BYTES);
    if (here) {
        matter_cause(&matter, required ? "preshared.missing.required" : "preshared.missing",
                     "the pre-shared key is missing at %s: %s until the key is installed there", nodes,
                     required ? "no object goes to that agency" : "it protects no object for that agency");
        matter_command(&matter, "comity trust psk");
    } else {
        matter_cause(&matter, "preshared.required",
                     "the policy file requires a pre-shared key for %s, and this node has none: no object goes there", name);
        matter_command(&matter, "comity trust psk %s --file FILE", name);
    }
    visitor->visit(visitor->context, &matter);
}

static void own_nodes_look(struct engine *engine, const struct matter_visitor *visitor) {
    const bool required = sealing_needs_key(engine, engine->agency_id);
    const unsigned weakened = slots_of(engine)->weakened;
    char nodes[SEALING_NAMES_BYTES];
    if ((weakened & STRENGTH_ML_KEM) && sealing_weak_nodes(engine, engine->agency_id, STRENGTH_ML_KEM, nodes)) {
        struct matter matter = matter_about(engine->agency_id, "ml-kem");
        matter_cause(&matter, "sealing.no-ml-kem",
                     "ML-KEM does not protect what this agency publishes, because there is no ML-KEM key of %s: upgrade and start "
                     "such a node, or revoke it",
                     nodes);
        matter_command(&matter, "comity node list");
        visitor->visit(visitor->context, &matter);
    }
    if ((required || (weakened & STRENGTH_PRESHARED)) && sealing_weak_nodes(engine, engine->agency_id, STRENGTH_PRESHARED, nodes)) {
        struct matter matter = matter_about(engine->agency_id, "keyless");
        matter_cause(&matter, required ? "preshared.secret.required" : "preshared.secret",
                     "%s, because this node's " AGENCY_SECRET_FILE " is missing at %s: upgrade such a node if it runs an earlier "
                     "release, bring it the file by other means than the mesh, and run the command there",
                     required ? "no object goes to partners that require a pre-shared key" : "pre-shared keys protect nothing",
                     nodes);
        matter_command(&matter, "comity trust psk %s --file " AGENCY_SECRET_FILE, engine->own_name);
        visitor->visit(visitor->context, &matter);
    }
}

void sealing_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++)
        partner_look(engine, visitor, gossip_agency(engine->gossip, i)->id);
    own_nodes_look(engine, visitor);
}
