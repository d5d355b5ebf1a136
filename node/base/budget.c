#include "node/base/budget.h"

#include "node/base/clock.h"

#include <inttypes.h>
#include <stdio.h>

void budget_limit(struct budget *budget, struct budget_limits defaults) {
    const uint64_t objects = budget->asked.objects ? budget->asked.objects : defaults.objects;
    const uint64_t work_ms = budget->asked.work_ms ? budget->asked.work_ms : defaults.work_ms;
    const uint64_t until_ns = clock_thread_ns() + work_ms * 1000000;
    if (budget->limits.objects == 0 || objects < budget->limits.objects) budget->limits.objects = objects;
    if (budget->until_ns != 0 && budget->until_ns <= until_ns) return;
    budget->limits.work_ms = work_ms;
    budget->until_ns = until_ns;
}

static bool counts(const struct budget *budget) { return budget->until_ns != 0 && !budget->passed && !budget->why[0]; }

bool budget_spent(struct budget *budget) {
    if (!budget) return false;
    if (counts(budget) && clock_thread_ns() > budget->until_ns)
        snprintf(budget->why, sizeof budget->why,
                 "reading it takes more than %" PRIu64 " s of processor time; --max-work raises this limit",
                 budget->limits.work_ms / 1000);
    return budget->why[0] != 0;
}

bool budget_takes(struct budget *budget, uint64_t objects) {
    if (!budget) return true;
    if (counts(budget) && objects > budget->limits.objects)
        snprintf(budget->why, sizeof budget->why, "it has more than %" PRIu64 " objects; --max-objects raises this limit",
                 budget->limits.objects);
    return budget->why[0] == 0;
}

void budget_pass(struct budget *budget) {
    if (budget) budget->passed = true;
}
