#include "node/engine/base/policy/reading_facts.h"

#include "node/engine/base/runtime/runtime.h"

#include <string.h>

const struct policy_facts *reading_facts(struct engine *engine, const struct policy_facts *facts, const struct marks *marks,
                                         const uint8_t author[static AGENCY_ID_BYTES], const struct permit *grant) {
    static struct policy_facts reading;
    static struct policy_permission permission;
    const enum policy_exit exit = facts->reader.exit;
    if (!reading_facts_needed(marks) || memcmp(author, engine->agency_id, AGENCY_ID_BYTES) == 0) return facts;
    reading = *facts;
    if (marks->level_count > 0) policy_context_author(&reading, engine, author);
    /* The author's permission is for this agency alone, so do not apply it to an output channel that is open to the public. */
    if (!grant || facts->context.settings->exits[exit].world) return &reading;
    permission = (struct policy_permission){.object_id = grant->object_id, .handling = grant->codes, .verified = true};
    memcpy(permission.to, reading.reader.agency_id, AGENCY_ID_BYTES);
    reading.context.permissions = &permission;
    reading.context.permission_count = 1;
    return &reading;
}
