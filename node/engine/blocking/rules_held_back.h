/* rules_held_back: tells the operator of rules that an upgrade took out of the sensor's file. Up to release 0.4.0, trust_rules let
   every Suricata rule of a partner pass; now some wait (rule_gate.h). At its first start a node notes the end of its store, and
   counts such rules before that place. It counts again after each decision, until none is left. */
#ifndef NODE_RULES_HELD_BACK_H
#define NODE_RULES_HELD_BACK_H

#include "node/control/matter.h"
#include "node/engine/objects/follow.h"
#include "node/engine/runtime/state.h"

struct rules_held_back {
    uint64_t after, before; /* the cursors between which such rules may be; before 0: there are none */
    struct follow follow;   /* of the count under way */
    bool counting;
    struct rules_counted {
        uint64_t count, first;
    } so_far, found;
    uint64_t decisions; /* memory_count(FACT_RULE) when the count began */
};
MODULE_STATE(rules_held_back);

enum err rules_held_back_load(struct engine *engine) MUST_USE;
void rules_held_back_work(struct engine *engine);
void rules_held_back_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
