#include "node/engine/sharing/exchange/leaving.h"

#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/holdings/objects/personal.h"

#include <string.h>

bool leaving_allowed(struct engine *engine, const struct leaving_question *leaving, const uint8_t reader[static AGENCY_ID_BYTES],
                     struct verdict *verdict, struct ledger_basis *cause) {
    struct policy_permission permission = {.object_id = leaving->item->id, .verified = true};
    struct policy_object object;
    struct policy_facts facts;
    struct marks marks = {0};
    if (!policy_object_of(&object, &marks, leaving->item)) object.tlp = TLP_NONE; /* which is refused */
    object.reply = leaving->reply;
    policy_context_fill(&facts, engine, leaving->author ? POLICY_RESHARE : POLICY_PUBLISH, reader);
    facts.reader.exception = leaving->exception;
    if (leaving->author) {
        object.foreign = true;
        object.author_removed = groups_shut_out(engine, marks.group, leaving->author, leaving->arrived_ms);
        policy_context_author(&facts, engine, leaving->author);
        if (leaving->permitted) permission.handling = MARKS_H1 | MARKS_H2;
        memcpy(permission.to, reader, AGENCY_ID_BYTES);
        facts.context.permissions = &permission;
        facts.context.permission_count = leaving->for_group || leaving->permitted
                                             ? 1
                                             : permission_facts(engine, &permission, 1, leaving->leaf, leaving->author, reader);
    }
    personal_facts(&facts, engine, leaving->item);
    policy_decide(verdict, &object, &facts.reader, &facts.context);
    if (!verdict->allow) return false;
    ledger_basis_add(cause, NULL, verdict->rule);
    ledger_clause_add(cause->clauses, verdict);
    return true;
}

bool leaving_may_pass(const struct verdict *refusal) {
    return strncmp(refusal->rule, "keys.", strlen("keys.")) == 0 || strcmp(refusal->rule, "group.unknown") == 0;
}
