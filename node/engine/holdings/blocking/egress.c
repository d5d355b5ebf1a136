#include "node/engine/holdings/blocking/egress.h"

#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/weak_labels.h"
#include "node/engine/holdings/blocking/withheld.h"
#include "node/engine/base/policy/reading_facts.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/policy/follows.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/comment.h"
#include "node/engine/holdings/objects/guest_objects.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <string.h>

/* A cache of the last policy decision. Most objects of a feed have no marks and agree in all other fields that the policy reads, so
   one decision also applies to the next object. */
struct alike {
    uint64_t serial; /* serial number of the policy facts used for the cached decision; 0: nothing is cached */
    uint64_t valid_until_ms;
    enum tlp tlp;
    bool foreign, author_removed, allow;
    size_t type_bytes;
    char type[ITEM_TYPE_BYTES_MAX];
};

static bool alike(const struct alike *last, const struct policy_facts *facts, const struct policy_object *object) {
    return last->serial == facts->serial && last->tlp == object->tlp && last->valid_until_ms == object->valid_until_ms &&
           last->foreign == object->foreign && last->author_removed == object->author_removed &&
           bytes_equal(bytes_of(last->type, last->type_bytes), object->type);
}

struct egress egress_of(const struct object_view *view, const struct scope *scope) {
    return (struct egress){.head = &view->head,
                           .author = view->author,
                           .item = &view->item,
                           .scope = scope,
                           .cursor = view->cursor,
                           .grant = view->via && view->facts.permitted ? &view->facts.grant : NULL};
}

bool egress_decide(const struct policy_facts *facts, const struct policy_object *object) {
    static struct alike last;
    struct verdict verdict;
    if (!object->marks && alike(&last, facts, object)) return last.allow;
    policy_decide(&verdict, object, &facts->reader, &facts->context);
    if (object->marks || facts->context.permission_count > 0 || object->type.size > sizeof last.type) return verdict.allow;
    last = (struct alike){facts->serial,          object->valid_until_ms, object->tlp,       object->foreign,
                          object->author_removed, verdict.allow,          object->type.size, ""};
    memcpy(last.type, object->type.data, object->type.size);
    return verdict.allow;
}

static bool refused(const char **rule, const char *name) {
    if (rule) *rule = name;
    return false;
}

/* The node behind a one-way link blocks what it gets, and knows neither the rosters nor this node's quarantine. */
static bool leads_to_blocking(enum policy_exit exit, const struct item *item) {
    return exit == POLICY_BLOCKING || (exit == POLICY_ONEWAY && bytes_equal_text(item->type, "indicator"));
}

/* A removed partner's recalls no longer arrive, so its mistakes would block for ever. */
const char *egress_disowned(const struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES]) {
    if (follows_unblocks(engine, author)) return "group.expelled";
    if (guest_is(author)) return guest_find(engine, author) ? NULL : EGRESS_REMOVED_RULE;
    const bool heard = author_is_ours(engine, author) || engine_agency(engine, author) || carried_author_name(engine, author);
    return heard ? NULL : EGRESS_REMOVED_RULE;
}

/* A guest is judged as when the object was addressed to it, by today's policy. */
static bool guest_may(struct engine *engine, const struct egress *leaving, const struct policy_object *object) {
    const uint8_t *guest = leaving->scope->guest;
    struct policy_facts facts;
    struct verdict verdict;
    if (!guest_has(engine, guest, item_place_of(leaving->head, leaving->cursor))) return false;
    policy_context_guest(&facts, engine, object->foreign ? POLICY_RESHARE : POLICY_PUBLISH, guest);
    if (object->foreign) policy_context_author(&facts, engine, leaving->author);
    policy_decide(&verdict, object, &facts.reader, &facts.context);
    return verdict.allow;
}

bool egress_policy(struct engine *engine, const struct policy_facts *facts, const struct egress *leaving, const char **rule) {
    struct marks marks;
    struct policy_object object;
    struct verdict verdict;
    if (rule) *rule = NULL;
    if (statement_is(leaving->item->type) || !policy_object_of(&object, &marks, leaving->item)) return refused(rule, "default");
    if (leaving->scope && !scope_takes(leaving->scope, marks.group)) return refused(rule, "group.member");
    /* Refuse an object that is past its retention time, even though it has not been removed from the store yet. */
    if (lifetime_over_here(engine, leaving->head, leaving->item, facts->context.now_ms)) return refused(rule, "expired");
    if (facts->reader.exit != POLICY_LOCAL && weak_labels_have(engine, leaving->cursor)) return refused(rule, WEAK_LABELS_RULE);
    const char *disowned = leads_to_blocking(facts->reader.exit, leaving->item) ? egress_disowned(engine, leaving->author) : NULL;
    if (disowned) return refused(rule, disowned);
    object.foreign = memcmp(leaving->author, engine->agency_id, AGENCY_ID_BYTES) != 0;
    /* Its label is that of its object, perhaps TLP:CLEAR, and a tool may hand on all that has this label. */
    const bool for_people = facts->reader.exit == POLICY_LOCAL || facts->reader.exit == POLICY_CONSOLE;
    if (!object.foreign && !for_people && comment_stays(leaving->item)) return refused(rule, "comment.internal");
    if (!for_people && !leaving->findings && finding_part_is(leaving->item)) return refused(rule, FINDING_RULE);
    if (withheld_from(engine, leaving, &marks, leads_to_blocking(facts->reader.exit, leaving->item)))
        return refused(rule, WITHHELD_RULE);
    object.author_removed = groups_shut_out(engine, marks.group, leaving->author, leaving->head->arrived_ms);
    if (scope_guest(leaving->scope) && !guest_may(engine, leaving, &object)) return refused(rule, "reader.guest");
    if (scope_guest(leaving->scope) && facts->reader.exit != POLICY_BLOCKING) return true;
    if (object.marks) facts = reading_facts(engine, facts, &marks, leaving->author, leaving->grant);
    if (egress_decide(facts, &object)) return true;
    if (!rule) return false;
    policy_decide(&verdict, &object, &facts->reader, &facts->context);
    return refused(rule, verdict.rule);
}

struct quarantine_verdict egress_held(struct engine *engine, enum policy_exit exit, const struct egress *leaving) {
    struct item one;
    const struct item *item = leaving->item;
    struct quarantine_object object = {leaving->head, leaving->author, leaving->cursor, item};
    if (!leads_to_blocking(exit, item)) return (struct quarantine_verdict){0};
    struct quarantine_verdict verdict = quarantine_verdict(engine, &object);
    /* A blocking export leaves out single values, but a parcel has the author's text. */
    if (verdict.reason != 0 || exit != POLICY_ONEWAY || quarantine_item(engine, &object, &one) == 0) return verdict;
    object.item = &one;
    one.observable_count = 1;
    for (size_t i = 0; verdict.reason == 0 && i < item->observable_count; i++) {
        one.observables[0] = item->observables[i];
        verdict = quarantine_verdict(engine, &object);
    }
    return verdict;
}

bool egress_allowed(struct engine *engine, const struct policy_facts *facts, const struct egress *leaving) {
    return egress_policy(engine, facts, leaving, NULL) && egress_held(engine, facts->reader.exit, leaving).reason == 0;
}
