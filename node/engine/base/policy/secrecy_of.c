#include "node/engine/base/policy/secrecy_of.h"

#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/reading_facts.h"
#include "node/engine/base/runtime/runtime.h"
#include "gossip/statements/share.h"
#include "gossip/statements/sighting.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/sensitive.h"

#include <string.h>

static_assert(1u << POLICY_EXIT_END <= SECRECY_INCIDENT, "an exit has the bit of incidents");

static struct secrecy of_marks(struct engine *engine, const struct item *item, const uint8_t *author, const struct permit *grant) {
    static const enum policy_exit exits[] = {POLICY_CONSOLE, POLICY_HOOK, POLICY_TAXII};
    struct policy_facts facts;
    struct marks marks;
    struct verdict verdict;
    struct secrecy secrecy = {.tlp = item->tlp};
    struct policy_object object;
    if (item->tlp == TLP_NONE) return secrecy_unknown();
    if (item->marks.size == 0) return secrecy;
    if (!policy_object_of(&object, &marks, item)) return secrecy_unknown();
    if (marks.group.size == HASH_BYTES) memcpy(secrecy.group_id, marks.group.data, HASH_BYTES);
    object.foreign = memcmp(author, engine->agency_id, AGENCY_ID_BYTES) != 0;
    /* ignore the object's expiry: data derived from it, such as the record that it ended, must still be shown afterwards */
    object.valid_until_ms = 0;
    for (size_t i = 0; i < countof(exits); i++) {
        policy_context_fill(&facts, engine, exits[i], NULL);
        const struct policy_facts *reading = reading_facts(engine, &facts, &marks, author, grant);
        policy_decide(&verdict, &object, &reading->reader, &reading->context);
        if (!verdict.allow) secrecy.closed |= 1u << exits[i];
    }
    return secrecy;
}

struct secrecy secrecy_of_marks(struct engine *engine, const struct item *item, const uint8_t author[static AGENCY_ID_BYTES]) {
    return of_marks(engine, item, author, NULL);
}

/* Findings have a right of their own. */
static struct secrecy with_kinds(struct secrecy secrecy, const struct item *item) {
    if (!finding_part_is(item)) secrecy.closed |= sensitive_itself(item) << SECRECY_GETS_SHIFT;
    return secrecy;
}

struct secrecy secrecy_of_item(struct engine *engine, const struct item *item, const uint8_t author[static AGENCY_ID_BYTES],
                               const struct permit *grant) {
    struct share_facts share;
    struct item original;
    if (bytes_equal_text(item->type, SHARE_TYPE)) {
        if (share_read(&share, &original, item->text) != OK) return secrecy_unknown();
        return with_kinds(of_marks(engine, &original, share.object.entry.agency_id, NULL), &original);
    }
    struct secrecy secrecy = with_kinds(of_marks(engine, item, author, grant), item);
    if (finding_part_is(item)) secrecy.closed |= 1u << POLICY_TAXII | 1u << POLICY_HOOK;
    /* A sighting carries its object's markings but not its group, so it could belong to any group. */
    if (bytes_equal_text(item->type, SIGHTING_TYPE)) secrecy.any_group = true;
    if (memcmp(author, engine->agency_id, AGENCY_ID_BYTES) == 0 && comment_stays(item)) secrecy.closed |= 1u << POLICY_TAXII;
    return secrecy;
}

unsigned secrecy_group_kinds(const struct engine *engine, struct bytes group) {
    const struct group_known *known = group.size == HASH_BYTES ? groups_find(engine, group.data) : NULL;
    return known && group_hidden(known) ? GETS_HIDDEN : 0;
}

unsigned secrecy_withheld(const struct engine *engine, const struct principal *principal, const struct secrecy *source) {
    if (principal->scope.withheld == 0) return 0;
    return principal->scope.withheld & (source->closed >> SECRECY_GETS_SHIFT | secrecy_group_kinds(engine, secrecy_group(source)));
}

bool secrecy_shown(const struct engine *engine, const struct principal *principal, const struct secrecy *source) {
    if (principal->role == BY_LOGIN) return true;
    const struct secrecy secrecy = source->tlp == TLP_NONE ? secrecy_unknown() : *source;
    const enum policy_exit exit = principal_exit(principal);
    const struct policy_exit_limits *limits = &engine->policy.exits[exit];
    if ((principal->exits >> exit & 1) == 0 || limits->closed || secrecy.tlp > limits->label_max) return false;
    if ((secrecy.closed >> exit & 1) != 0) return false;
    if (exit == POLICY_TAXII && limits->world && secrecy.tlp != TLP_CLEAR) return false;
    const bool entitled = principal->role == BY_HOOK || (principal->rights & RIGHT_RECORDS) != 0;
    const bool records = limits->own_records && entitled;
    const bool incidents = (principal->rights & RIGHT_CASES) != 0 && (entitled || (principal->role & BY_USERS) != 0);
    if ((secrecy.closed & SECRECY_OWN_RECORD) != 0 && !records) return false;
    if ((secrecy.closed & SECRECY_INCIDENT) != 0 && !records && !incidents) return false;
    /* A hook hears that there is news or a matter, without the words (node/engine/serving/matters/matters.c). */
    if (principal->role != BY_HOOK && secrecy_withheld(engine, principal, &secrecy) != 0) return false;
    if (secrecy.any_group && !principal->scope.any) return false;
    const struct bytes group = secrecy_group(&secrecy);
    const unsigned labels = principal->labels | (group.size > 0 ? principal->group_labels : 0);
    return (labels >> secrecy.tlp & 1) != 0 && scope_takes(&principal->scope, group);
}

bool item_within(const struct item *item, unsigned labels, const struct scope *scope) {
    struct marks marks;
    return (labels >> item->tlp & 1) != 0 && marks_decode(&marks, item->marks) == OK && scope_takes(scope, marks.group);
}
