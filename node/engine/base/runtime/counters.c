#include "node/engine/base/runtime/counters.h"

#include <stdio.h>
#include <string.h>

void counters_refused(struct counters *counters, const char *rule) {
    counters->refused++;
    for (unsigned i = 0; i < COUNTERS_RULES_MAX; i++) {
        struct counters_rule *row = &counters->rules[i];
        if (row->count == 0) snprintf(row->name, sizeof row->name, "%s", rule && *rule ? rule : "form");
        if (row->count > 0 && strcmp(row->name, rule && *rule ? rule : "form") != 0) continue;
        row->count++;
        return;
    }
    counters->rules_other++;
}
