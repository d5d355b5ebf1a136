/* rule_gate: which detection rules may enter the files for this agency's sensors. A partner's rule is code: it needs a person's
   release, or an author that the policy names under trust_rules. Trust does not cover a Suricata rule that does more
   than alert: that would be a way to the firewall past the never-block lists. A rule that the node fetched for partners needs a
   release too.
   A decision holds for that text of that author, so a changed rule waits again. It is a fact of the agency's memory, and the latest
   one counts. gossip/AGENCY.md 6.8 */
#ifndef NODE_RULE_GATE_H
#define NODE_RULE_GATE_H

#include "node/engine/base/memory/fact_kinds.h"
#include "node/engine/holdings/objects/object.h"
#include "node/formats/rules/rule.h"

struct store_batch;

/* RULE_SUSPENDED: a stolen node had released it. It waits, whoever wrote it. */
enum rule_state { RULE_WAITS, RULE_RELEASED, RULE_REFUSED, RULE_SUSPENDED, RULE_TRUSTED, RULE_OWN };
const char *rule_state_name(enum rule_state state);
static inline bool rule_state_passes(enum rule_state state) {
    return state == RULE_RELEASED || state == RULE_TRUSTED || state == RULE_OWN;
}

/* A decision that cannot be read counts as a refusal. */
enum rule_state rule_gate_state(struct engine *engine, const struct object_view *view, const struct rule *rule);
/* Appends the first few values of never-block lists that a rule which does more than alert names, with commas between them. */
void rule_gate_protected(struct buf *out, const struct engine *engine, const struct rule *rule);
/* Is the object a rule of this language that passes? */
bool rule_gate_passes(struct engine *engine, const struct object_view *view, enum rule_language language);
enum err rule_gate_decide(struct engine *engine, struct store_batch *batch, const struct object_view *view, const struct rule *rule,
                          enum rule_state decision);
/* A theft_suspend (node/engine/sharing/siblings/theft_rules.h). Earlier releases read the suspended form as a refusal. */
bool rule_gate_suspend(struct buf *out, struct bytes value);

#endif
