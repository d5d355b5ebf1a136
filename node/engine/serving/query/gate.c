#include "node/engine/serving/query/gate.h"

#include "node/engine/holdings/blocking/withheld.h"
#include "node/engine/holdings/objects/personal.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/principals.h"
#include "node/hook/settings/hook_file.h"

#include <stdio.h>

enum err gate_open(struct gate *out, struct engine *engine, const struct hook *hook) {
    const struct bytes filter = bytes_of_text(hook->filter ? hook->filter : "");
    struct filter_problem problem; /* reading hooks.yaml has reported it */
    *out = (struct gate){
        .hook = hook, .scope = principals_hook_scope(engine, hook), .selection.labels = selection_labels(hook->label_max)};
    out->scope.withheld &= ~(unsigned)GETS_PERSONAL; /* gate_ask sees to that, and names the hook's setting */
    if (!hook->personal) out->scope.withheld &= ~(unsigned)GETS_PROTECTED;
    const enum err err = filter.size > 0 ? filter_parse(&out->selection.asked, filter, &problem) : OK;
    if (err != OK) return err;
    if (out->selection.asked) {
        out->selection.asked_names = group_owner_hook(bytes_of_text(hook->name), filter);
        group_names_filter(engine, out->selection.asked_names, out->selection.asked, false);
    }
    sight_open(&out->sight, engine, POLICY_ONEWAY, out->selection.labels, &out->scope);
    return OK;
}

void gate_close(struct gate *gate) { selection_free(&gate->selection); }

bool gate_guards_files(const struct gate *gate) { return !gate->hook->personal || (gate->scope.withheld & WITHHELD_OF_FILES); }

enum gate_answer gate_ask(const struct gate *gate, const struct object_view *view) {
    const bool fresh = view->head.arrived_ms + WITHHELD_PART_MS > gate->sight.facts.context.now_ms;
    if (!selection_label(&gate->selection, view->item.tlp)) return GATE_LABEL;
    if (fresh && gate_guards_files(gate) && personal_part_alone(gate->sight.engine, &view->item)) return GATE_EARLY;
    if (!sight_allows(&gate->sight, view)) return GATE_POLICY;
    if (!selection_matches(&gate->selection, &gate->sight, view)) return GATE_FILTER;
    if (versions_superseded(gate->sight.engine, view)) return GATE_REPLACED;
    return !gate->hook->personal && personal_is(gate->sight.engine, &view->item) ? GATE_PERSONAL : GATE_OPEN;
}

static enum gate_answer hook_ask(struct engine *engine, const struct hook *hook, const struct object_view *view) {
    struct gate gate;
    if (gate_open(&gate, engine, hook) != OK) return GATE_FILTER;
    const enum gate_answer answer = gate_ask(&gate, view);
    gate_close(&gate);
    return answer;
}

void gate_explain(struct engine *engine, const struct object_view *view, struct verdict *verdict) {
    static const struct {
        const char *rule, *words;
    } limits[GATE_OPEN] = {[GATE_LABEL] = {"hook.label", "has a lower max-label"},
                           [GATE_POLICY] = {"default", "is not shown it, or lacks a kind in `gets`"},
                           [GATE_FILTER] = {"hook.filter", "has a filter that it does not match"},
                           [GATE_REPLACED] = {"default", "sends only the version that counts"},
                           [GATE_PERSONAL] = {"hook.personal", "lacks `personal-data: yes`"},
                           [GATE_EARLY] = {"hook.personal", "waits for the file that it is a part of, which may be personal data"}};
    const struct hook *hook;
    const char *rule = NULL;
    char reason[sizeof verdict->reason] = "";
    if (!verdict->allow) return;
    for (size_t i = 0; (hook = principals_hook_at(engine, i)) != NULL; i++) {
        if (!hook->parcels || hook->inward) continue;
        const enum gate_answer answer = hook_ask(engine, hook, view);
        if (answer == GATE_OPEN) {
            snprintf(verdict->reason, sizeof verdict->reason, "no rule forbids it, and it is within the limits of the hook %s",
                     hook->name);
            return;
        }
        const size_t used = strlen(reason);
        snprintf(reason + used, sizeof reason - used, "%sthe hook %s %s", rule ? "; " : "", hook->name, limits[answer].words);
        if (!rule) rule = limits[answer].rule;
    }
    verdict->allow = false;
    verdict->rule = rule ? rule : "hook.none";
    snprintf(verdict->reason, sizeof verdict->reason, "the policy allows it, but %.280s",
             rule ? reason : "no running hook has `parcels-to`");
}
