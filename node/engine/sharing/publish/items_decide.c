#include "node/base/ids.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/suspended.h"
#include "node/formats/stix/about.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/comment.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/holdings/objects/personal.h"
#include "node/access/guests.h"
#include "node/formats/stix/sensitive.h"

#include <string.h>

/* Policy decisions on an item of a publication: one for each recipient agency. */

#define DECISION_HOLDS_MS 500 /* far shorter than any meaningful time limit */

/* Objects of one publication mostly have the same policy inputs, so a recent decision is reused for the next object. */
static bool decided_before(const struct engine *engine, const struct decision *decision, const struct item *item, enum tlp tlp,
                           uint64_t until_ms, uint64_t now_ms) {
    return decision->made_ms != 0 && decision->facts == engine->facts_changes && now_ms - decision->made_ms < DECISION_HOLDS_MS &&
           decision->tlp == tlp && decision->until_ms == until_ms && item->marks.size == decision->marks_bytes &&
           bytes_equal(item->marks, bytes_of(decision->marks, decision->marks_bytes)) &&
           bytes_equal_text(item->type, decision->type);
}

static void decision_remember(struct decision *decision, const struct item *item, enum tlp tlp, uint64_t until_ms,
                              uint64_t now_ms) {
    decision->made_ms = 0;
    if (item->marks.size > sizeof decision->marks) return;
    decision->made_ms = now_ms;
    decision->tlp = tlp;
    decision->until_ms = until_ms;
    decision->marks_bytes = item->marks.size;
    if (item->marks.size > 0) memcpy(decision->marks, item->marks.data, item->marks.size);
    memcpy(decision->type, item->type.data, item->type.size);
    decision->type[item->type.size] = 0;
}

/* What is for this agency's own nodes discloses nothing. Any other publication needs a recipient, but stays with its author if it
   has lost them all since it was acknowledged. */
static void decide_alone(struct engine *engine, const struct publication *publication, const struct policy_object *object,
                         bool local, struct verdict *out) {
    struct policy_facts facts;
    const bool kept = list_kept(publication->list);
    local = local || kept || publication->inside || publication->copy || publication->acknowledged;
    policy_context_fill(&facts, engine, local ? POLICY_LOCAL : POLICY_PUBLISH, NULL);
    facts.reader.recipients = 0, facts.reader.named = publication->named;
    policy_decide(out, object, &facts.reader, &facts.context);
    out->carriage = kept ? CARRIAGE_DIRECT : policy_carriage(object->tlp);
}

/* Decides for each agency. One refusal refuses the object, and one `direct` verdict makes it go direct. But an acknowledged
   object is not lost to the others because an agency that only waits for it is refused: its copy is decided again.
   False: the decision may depend on the object's earlier versions, and serves for no other. */
static bool decide_each(struct engine *engine, struct publication *publication, const struct item *item,
                        const struct policy_object *object, struct policy_facts *facts, struct verdict *out) {
    enum carriage carriage = CARRIAGE_RELAY;
    size_t asked = 0, allowed = 0;
    bool excepted = false;
    bool raised = false, general = true;
    bool barred = false; /* an agency that the block would be sealed to is refused */
    struct verdict each;
    struct buf notes = {0};
    memset(publication->decision.clauses, 0, sizeof publication->decision.clauses);
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES) {
        const uint8_t *id = publication->agencies.data + at;
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0) continue;
        policy_context_fill(facts, engine, POLICY_PUBLISH, id);
        facts->reader.recipients = publication->recipients, facts->reader.named = publication->named;
        facts->reader.exception = publication->exception;
        /* A missing key must not lose an acknowledged object. The partner's copy waits for the key, and a guest is judged
           again when it reads. */
        const bool waits = publication->acknowledged && (guest_is(id) || ids_have_agency(bytes_of_buf(&publication->away), id));
        if (waits) {
            facts->reader.strength |= STRENGTH_PRESHARED;
            facts->reader.strength_there |= STRENGTH_ML_KEM;
        }
        personal_facts(facts, engine, item);
        policy_decide(&each, object, &facts->reader, &facts->context);
        if (facts->reader.agreement_count > 0) publication->decision.agreements = true;
        bool spared = waits || (!each.allow && omitted_may(engine, publication, id));
        general &= each.allow || spared;
        if (!each.allow && !publication->acknowledged && omitted_for_label(engine, publication, item, id, &each))
            spared = raised = true;
        if (spared && !waits) omitted_note(&notes, id, &each);
        if (!barred && (each.allow || !spared || allowed == 0)) *out = each;
        barred |= !each.allow && !spared;
        asked++;
        if (barred && !publication->acknowledged) break;
        if (!each.allow) continue;
        if (each.carriage == CARRIAGE_DIRECT) carriage = CARRIAGE_DIRECT;
        if (strcmp(each.rule, POLICY_RULE_EXCEPTION) == 0) excepted = true;
        ledger_clause_add(publication->decision.clauses, &each);
        allowed++;
    }
    if (asked == 0) decide_alone(engine, publication, object, false, out);
    const bool alone =
        allowed == 0 && !out->allow && ((raised && !barred) || omitted_all_may(engine, publication, object->tlp, out));
    if (alone) decide_alone(engine, publication, object, true, out);
    if (!barred && out->allow) omitted_apply(engine, publication, &notes);
    if (notes.failed) *out = (struct verdict){.rule = "default", .reason = "out of memory"};
    buf_free(&notes);
    publication->decision.split = barred && allowed > 0 && publication->acknowledged;
    if (allowed == 0 || !out->allow) return general && !raised;
    out->carriage = carriage;
    if (excepted) out->rule = POLICY_RULE_EXCEPTION;
    return general && !raised;
}

/* Leaves out the basic partners for which the item is not. False: no other partner is left. */
static bool readers_fit(struct engine *engine, struct publication *publication, const struct item *item, struct verdict *refusal) {
    if (level_reach_of(engine, item) != GOES_TO_FULL) return true;
    struct buf notes = {0};
    bool some = false;
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES) {
        const uint8_t *id = publication->agencies.data + at;
        if (level_leave_out(engine, id, item, refusal)) {
            omitted_note(&notes, id, refusal);
            if (!publication->lint) omitted_basic(engine, id);
        } else {
            some |= memcmp(id, engine->agency_id, AGENCY_ID_BYTES) != 0;
        }
    }
    const bool fits = !notes.failed && (some || notes.size == 0);
    if (fits) omitted_apply(engine, publication, &notes);
    buf_free(&notes);
    return fits;
}

/* Findings go to the agency that they name and to no other, by whichever way they come here: a file, a copy, a group's history. */
static bool findings_stray(const struct engine *engine, const struct publication *publication, const struct item *item) {
    struct finding_head head;
    if (!finding_part_is(item)) return false;
    if (!finding_head_pick(&head, item) || item->observable_count > 0 || publication->everybody) return true;
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES) {
        const uint8_t *id = publication->agencies.data + at;
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) != 0 && memcmp(id, head.to, AGENCY_ID_BYTES) != 0) return true;
    }
    return false;
}

/* Is it of no kind that guests are refused for its text? */
static bool is_plain(struct engine *engine, const struct item *item) {
    return sensitive_itself(item) == 0 && !about_person(item->type, item->text) &&
           !personal_belongs(engine, item, UNKNOWN_IS_NOBODY);
}

static bool has_guests(const struct publication *publication) {
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES)
        if (guest_is(publication->agencies.data + at)) return true;
    return false;
}

const struct verdict *items_decide(struct engine *engine, struct publication *publication, const struct item *item) {
    struct marks marks;
    struct policy_facts facts;
    static struct verdict unfit;
    static const struct verdict internal = {.rule = "comment.internal", .reason = "it is an internal comment"};
    static const struct verdict stray = {.rule = FINDING_RULE, .reason = "findings go to their member alone: use `comity notify`"};
    struct decision *decision = &publication->decision;
    uint64_t now_ms = engine_wall_ms(engine);
    struct policy_object object = {.tlp = item->tlp,
                                   .valid_until_ms = item->valid_until_ms,
                                   .id = item->id,
                                   .type = item->type,
                                   .marks = &marks,
                                   .text = item->text};
    /* The client must merge --tlp into the item; otherwise the item's label is not trusted. */
    if (publication->tlp > item->tlp && item->tlp != TLP_NONE) object.tlp = TLP_NONE;
    /* Agreements need the exact end of validity; without them it only matters whether the item is still valid. */
    uint64_t until_ms = item->valid_until_ms;
    if (!decision->agreements && until_ms > now_ms) until_ms = UINT64_MAX;
    if (publication->agencies.size > AGENCY_ID_BYTES && comment_stays(item)) return &internal;
    if (findings_stray(engine, publication, item)) return &stray;
    if (!readers_fit(engine, publication, item, &unfit)) return &unfit;
    const bool by_text =
        (has_guests(publication) && !is_plain(engine, item)) ||
        (engine->policy.protected_roles.count > 0 && item->marks.size > 0) ||
        (suspended_partners_of(engine)->rows.size > 0 && (about_type_may_be_person(item->type) || personal_may_belong(item->type)));
    if (!by_text && decided_before(engine, decision, item, object.tlp, until_ms, now_ms)) return &decision->verdict;
    if (marks_decode(&marks, item->marks) != OK) object.tlp = TLP_NONE; /* cannot happen: the item was decoded */
    if (item->marks.size == 0) object.marks = NULL;
    const bool general = decide_each(engine, publication, item, &object, &facts, &decision->verdict);
    if (decision->agreements) until_ms = item->valid_until_ms;
    decision->facts = engine->facts_changes;
    decision_remember(decision, item, object.tlp, until_ms, now_ms);
    if (!general || by_text) decision->made_ms = 0;
    return &decision->verdict;
}
