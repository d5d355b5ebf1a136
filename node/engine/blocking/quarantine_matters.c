/* Reports the quarantine entries that wait for a decision as open matters. The texts contain no values, because the labels of the
   values are not looked up. */
#include "node/engine/blocking/quarantine.h"
#include "node/control/matter.h"
#include "node/engine/runtime/runtime.h"

#include <string.h>

static void errors_cause(const struct engine *engine, struct matter *matter, const struct quarantine_entry *entry) {
    char why[QUARANTINE_WHY_BYTES];
    quarantine_errors_why(engine, why, sizeof why, entry);
    matter_cause(matter, "%s: %llu objects are quarantined from blocking exports", why, (unsigned long long)entry->objects);
}

static void cause(const struct engine *engine, struct matter *matter, const char *name, const struct quarantine_entry *entry) {
    if (entry->reason == QUARANTINE_JUMP)
        matter_cause(matter, "%s published far more than ever before: %llu objects are quarantined from blocking exports", name,
                     (unsigned long long)entry->objects);
    else if (entry->reason == QUARANTINE_ERRORS)
        errors_cause(engine, matter, entry);
    else
        matter_cause(matter, "the list %s flags a value that %s published: it is quarantined from blocking exports", entry->list,
                     name);
}

void quarantine_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct quarantine *all = quarantine_of(engine);
    for (size_t i = 0; i < all->count; i++)
        for (size_t j = 0; j < all->sources[i]->count; j++) {
            const struct quarantine_entry *entry = &all->sources[i]->entries[j];
            struct matter matter = {.source = secrecy_of_agency(), .since_ms = entry->since_ms};
            /* Objects that lack sources wait for another agency and need no decision. */
            if (entry->state != QUARANTINE_WAITS || entry->reason == QUARANTINE_SOURCES) continue;
            memcpy(matter.agency_id, entry->agency_id, AGENCY_ID_BYTES);
            matter_id(&matter, MATTER_HELD, "%u", (unsigned)entry->number);
            cause(engine, &matter, engine_agency_name(engine, entry->agency_id), entry);
            matter_command(&matter, "comity held release %u", (unsigned)entry->number);
            visitor->visit(visitor->context, &matter);
        }
}
