#include "node/engine/sharing/leaving.h"

#include "node/engine/objects/recall_rows.h"
#include "node/engine/policy/facts.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/sharing/corrections.h"
#include "node/engine/sharing/exchange.h"
#include "node/engine/sharing/reshare.h"

#include <string.h>

struct leaving {
    const struct item *item; /* the statement, or the object in a share */
    const struct share_facts *share;
    struct marks marks;
    struct verdict verdict;
};

static bool was_excepted(const struct ledger_basis *cause) {
    for (size_t i = 0; i < LEDGER_RULES_MAX; i++)
        if (strcmp(cause->rules[i], POLICY_RULE_EXCEPTION) == 0) return true;
    return false;
}

/* The author's group mark is the permission for the admin of a hidden group. */
static bool is_for_group(const struct leaving *leaving) { return !leaving->share->permitted && leaving->marks.group.size > 0; }

static void decide(struct engine *engine, struct leaving *leaving, const uint8_t *reader, bool exception) {
    struct policy_permission permission = {.object_id = leaving->item->id, .verified = true};
    struct policy_object object;
    struct policy_facts facts;
    if (!policy_object_of(&object, &leaving->marks, leaving->item)) object.tlp = TLP_NONE; /* which is refused */
    object.foreign = leaving->share != NULL;
    policy_context_fill(&facts, engine, leaving->share ? POLICY_RESHARE : POLICY_PUBLISH, reader);
    facts.reader.exception = exception;
    if (leaving->share) {
        const struct proof_facts *proof = &leaving->share->object;
        policy_context_author(&facts, engine, proof->entry.agency_id);
        memcpy(permission.to, reader, AGENCY_ID_BYTES);
        facts.context.permissions = &permission;
        facts.context.permission_count =
            is_for_group(leaving) ? 1 : permission_facts(engine, &permission, 1, proof->leaf, proof->entry.agency_id, reader);
    }
    policy_decide(&leaving->verdict, &object, &facts.reader, &facts.context);
}

/* Keys and rosters come by themselves. */
static bool may_pass(const struct verdict *refusal) {
    return strncmp(refusal->rule, "keys.", strlen("keys.")) == 0 || strcmp(refusal->rule, "group.unknown") == 0;
}

/* A reader that does not get a correction, or a group's new version, loses the earlier ones. */
static enum err older_take_back(struct engine *engine, const struct leaving *leaving, const uint8_t *reader) {
    const struct item *item = leaving->item;
    if (!leaving->share || !(is_for_group(leaving) || corrections_is_one(item))) return OK;
    struct store_batch *batch = store_batch_new(engine->store);
    if (!batch) return ERR_MEMORY;
    reshare_take_back(engine, batch, leaving->share->object.entry.agency_id, item->id, item->modified_ms, reader);
    store_commit(engine->store, batch, 0);
    return OK;
}

/* The id of a request's message has the request's digits. */
static enum err drop(struct engine *engine, const struct item *statement, const uint8_t *reader, const char *why) {
    engine_notice(engine, "the message %.*s that waited is dropped, for it may no longer go to %s: %s", (int)statement->id.size,
                  (const char *)statement->id.data, engine_agency_name(engine, reader), why);
    return ERR_DENIED;
}

enum err leaving_judge(struct engine *engine, const struct item *statement, const uint8_t *reader,
                       const struct ledger_basis *queued, struct ledger_basis *cause) {
    struct leaving leaving = {.item = statement};
    struct share_facts share;
    struct item object;
    if (!engine_agency(engine, reader)) return drop(engine, statement, reader, "not pinned");
    if (bytes_equal_text(statement->type, SHARE_TYPE)) {
        const struct read_mark reads = store_read_mark(engine->store);
        if (share_read(&share, &object, statement->text) != OK) return ERR_DENIED;
        const bool recalled = reshare_was_recalled(engine, share.object.entry.node_id, share.object.entry.seq, share.item_index);
        if (store_read_since(engine->store, reads) != OK) return ERR_BUSY;
        if (recalled) return ERR_DENIED;
        leaving.item = &object;
        leaving.share = &share;
    }
    decide(engine, &leaving, reader, was_excepted(queued));
    if (leaving.verdict.allow) {
        ledger_basis_add(cause, NULL, leaving.verdict.rule);
        ledger_clause_add(cause->clauses, &leaving.verdict);
        return OK;
    }
    if (may_pass(&leaving.verdict) || older_take_back(engine, &leaving, reader) != OK) return ERR_BUSY;
    return drop(engine, statement, reader, leaving.verdict.rule);
}
