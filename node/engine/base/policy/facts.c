#include "node/engine/base/policy/facts.h"

#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/edited_policy.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/policy/preshared_keys.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/roles.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/sensitive.h"

#include <string.h>
#include <sys/param.h>

/* indexes of two buffers: one for the agreements with the recipient, one for those with the object's author */
enum { SLOT_READER, SLOT_AUTHOR };

static void strength_fill(struct policy_facts *facts, struct engine *engine) {
    struct policy_reader *reader = &facts->reader;
    reader->strength_there = sealing_agency(engine, reader->agency_id);
    reader->strength = reader->strength_there & sealing_agency(engine, engine->agency_id);
    if (!reader->agency || !reader->agency->preshared) return;
    if (!preshared_with(engine, reader->agency_id))
        reader->keyless = "this node";
    else if (sealing_weak_nodes(engine, reader->agency_id, STRENGTH_PRESHARED, facts->keyless) ||
             sealing_weak_nodes(engine, engine->agency_id, STRENGTH_PRESHARED, facts->keyless))
        reader->keyless = facts->keyless;
}

/* The limits of a partner that no person has accepted. One that the policy file pinned has the wider of its two. */
static void limits_fill(struct policy_reader *reader, const struct engine *engine) {
    const struct follow_tie tie = follows_tie(engine, reader->agency_id);
    const enum tlp introduced = engine->policy.introductions.label_max;
    reader->unlisted = tie.unlisted;
    reader->followed = tie.label_max >= TLP_GREEN;
    reader->by_roster = tie.by_roster;
    if (tie.by_roster)
        reader->label_max = tie.label_max;
    else if (engine_agency_by_policy(engine, reader->agency_id) && introduced != TLP_NONE)
        reader->label_max = MAX(introduced, tie.label_max);
}

static bool is_sensitive(struct bytes type, struct bytes text) {
    const struct item item = {.type = type, .text = text};
    return sensitive_itself(&item) != 0 || finding_part_is(&item);
}

/* A guest has none of the keys that a policy may require. One that is not known here may have nothing. */
static void guest_fill(struct policy_facts *facts, const struct engine *engine) {
    const struct guest_row *guest = guest_find(engine, facts->reader.agency_id);
    facts->reader.guest_max = guest ? guest->line.label_max : TLP_CLEAR;
    facts->reader.suspended |= !guest;
    facts->reader.keyless = "every guest";
    facts->context.sensitive = is_sensitive;
}

static uint64_t serials;

void policy_context_fill(struct policy_facts *out, struct engine *engine, enum policy_exit exit, const uint8_t *agency_id) {
    struct policy_reader *reader = &out->reader;
    *out = (struct policy_facts){.context = {.settings = &engine->policy,
                                             .now_ms = engine_wall_ms(engine),
                                             .roles_of = roles_of,
                                             .about_person = about_person},
                                 .serial = ++serials};
    *reader = (struct policy_reader){.exit = exit, .recipients = 1, .named = true, .agency = &engine->policy.own};
    if (exit == POLICY_PUBLISH || exit == POLICY_RESHARE || exit == POLICY_ONEWAY) out->context.edited = edited_policy_look(engine);
    if (agency_id) {
        memcpy(reader->agency_id, agency_id, AGENCY_ID_BYTES);
        reader->name = addressee_name(engine, agency_id);
        reader->agency = policy_settings_agency(&engine->policy, reader->name);
        reader->suspended = partner_pinned_by_thief(engine, agency_id);
        reader->standing = partner_standing(engine, agency_id);
        reader->exception = acting_of(engine)->exception;
        limits_fill(reader, engine);
        if (guest_is(agency_id))
            guest_fill(out, engine);
        else if (exit == POLICY_PUBLISH || exit == POLICY_RESHARE)
            strength_fill(out, engine);
        reader->agreement_count = agreements_facts(engine, SLOT_READER, agency_id, &reader->agreements);
    }
    /* A group whose member list this node lacks is left out, so the policy refuses its objects. */
    reader->group_count = groups_facts(engine, exit, agency_id ? agency_id : engine->agency_id, &reader->groups);
}

void policy_context_guest(struct policy_facts *out, struct engine *engine, enum policy_exit exit,
                          const uint8_t guest[static AGENCY_ID_BYTES]) {
    *out = (struct policy_facts){.context = {.settings = &engine->policy, .now_ms = engine_wall_ms(engine)},
                                 .reader = {.exit = exit, .name = addressee_name(engine, guest), .recipients = 1, .named = true},
                                 .serial = ++serials};
    memcpy(out->reader.agency_id, guest, AGENCY_ID_BYTES);
    out->reader.agency = policy_settings_agency(&engine->policy, out->reader.name);
    guest_fill(out, engine);
    out->context.sensitive = NULL;
}

void policy_context_hits(struct policy_facts *out, struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    policy_context_fill(out, engine, POLICY_PUBLISH, agency_id);
    out->reader.strength = out->reader.strength_there = STRENGTH_ALL;
    out->reader.suspended = out->reader.unlisted = false;
    out->reader.by_roster = out->reader.by_roster && out->reader.label_max != TLP_NONE;
    out->reader.standing = 0;
    out->reader.agreement_count = agreements_hit_facts(engine, agency_id, &out->reader.agreements);
}

void policy_context_author(struct policy_facts *facts, struct engine *engine, const uint8_t author_id[static AGENCY_ID_BYTES]) {
    struct policy_context *context = &facts->context;
    facts->serial = ++serials;
    context->author_agreement_count = agreements_facts(engine, SLOT_AUTHOR, author_id, &context->author_agreements);
}

void policy_grantee_decide(struct verdict *out, struct engine *engine, const struct item *item,
                           const uint8_t grantee[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]) {
    struct policy_permission permission = {.object_id = item->id, .handling = MARKS_H1 | MARKS_H2, .verified = true};
    struct policy_agreement agreements[AGREEMENTS_OF_PAIR_MAX];
    struct policy_facts facts;
    struct policy_object object;
    struct marks marks = {0};
    if (!policy_object_of(&object, &marks, item)) object.marks = NULL;
    policy_context_fill(&facts, engine, POLICY_RESHARE, reader);
    policy_context_author(&facts, engine, grantee);
    for (size_t i = 0; i < facts.context.author_agreement_count; i++) { /* as the grantee sees them */
        agreements[i] = facts.context.author_agreements[i];
        agreements[i].own = facts.context.author_agreements[i].other;
        agreements[i].other = facts.context.author_agreements[i].own;
    }
    facts.context.author_agreements = agreements;
    memcpy(permission.to, reader, AGENCY_ID_BYTES);
    facts.context.permissions = &permission;
    facts.context.permission_count = 1;
    const struct group_known *known = marks.group.size == HASH_BYTES ? groups_find(engine, marks.group.data) : NULL;
    if (known && !known->group) facts.reader.group_count = 0; /* only its admins know who is in a hidden group */
    policy_decide_for_grantee(out, &object, &facts.reader, &facts.context);
}

bool policy_object_of(struct policy_object *out, struct marks *marks, const struct item *item) {
    *out = (struct policy_object){.tlp = item->tlp,
                                  .valid_until_ms = item->valid_until_ms,
                                  .id = item->id,
                                  .type = item->type,
                                  .marks = marks,
                                  .text = item->text};
    if (marks_decode(marks, item->marks) != OK) return false;
    if (item->marks.size == 0) out->marks = NULL;
    return true;
}
