#include "gossip/policy/policy_rule.h"

#include <string.h>

/* TLP 2.0, who may publish what, and what an author's permission lifts. */

bool rule_label_missing(struct policy_question *question) {
    enum tlp tlp = question->object->tlp;
    return (tlp < TLP_CLEAR || tlp > TLP_RED) && policy_deny(question, "no TLP label: give --tlp or mark the object");
}

bool rule_marking_unknown(struct policy_question *question) {
    return question->marks->unknown.size > 0 &&
           policy_deny(question, "the marking %.*s is not understood here: its restrictions are unknown",
                       POLICY_TEXT(question->marks->unknown));
}

bool rule_recipients_none(struct policy_question *question) {
    return policy_to_agency(question) && question->reader->recipients == 0 && policy_deny(question, "no recipient is left");
}

bool rule_red_named(struct policy_question *question) {
    return policy_to_agency(question) && question->object->tlp == TLP_RED && !question->reader->named &&
           policy_deny(question, "TLP:RED goes to named recipients only: use --to, not --to-all");
}

bool rule_label_named(struct policy_question *question) {
    return policy_to_agency(question) && question->settings->labels[question->object->tlp].named && !question->reader->named &&
           policy_deny(question, "the policy file lets %s go to named recipients only: use --to, not --to-all",
                       tlp_name(question->object->tlp));
}

bool rule_green_community(struct policy_question *question) {
    return policy_to_agency(question) && question->object->tlp == TLP_GREEN && question->settings->green_to_communities &&
           !question->agency->community && !(question->reader->followed && !question->reader->agency) &&
           policy_deny(question, "%s is in no community of the policy file, and TLP:GREEN stays in the community",
                       policy_reader_name(question));
}

/* What a guest never gets, because its MISP or firewall could not keep to it. Null: the object is none of that. */
static const char *not_for_guests(const struct policy_question *question) {
    const struct policy_object *object = question->object;
    const struct policy_context *context = question->context;
    const struct marks *marks = question->marks;
    if (object->tlp == TLP_RED) return "TLP:RED";
    if (marks->personal || marks->police || (context->about_person && context->about_person(object->type, object->text)))
        return "personal data";
    if (marks->level_count > 0) return "a classified object";
    if (marks->handling != 0) return "an object with a handling code";
    if (marks->retain_until_ms != 0) return "an object with a retention date";
    if (marks->group.size > 0) return "a group's object";
    if (object->foreign && object->tlp > TLP_GREEN) return "a partner's object above TLP:GREEN";
    const bool sensitive = context->sensitive && context->sensitive(object->type, object->text);
    return sensitive ? "a finding, alert, request, task, comment or personal record" : nullptr;
}

bool rule_reader_guest(struct policy_question *question) {
    const enum tlp most = question->reader->guest_max, tlp = question->object->tlp;
    if (most == TLP_NONE) return false;
    const char *what = not_for_guests(question), *name = policy_reader_name(question);
    if (what) return policy_deny(question, "%s is a guest, and %s never goes to one", name, what);
    return tlp > most &&
           policy_deny(question, "the guest %s may have labels up to %s, and this object is %s: see `comity guest change`", name,
                       tlp_name(most), tlp_name(tlp));
}

bool rule_reader_label(struct policy_question *question) {
    enum tlp most = question->agency->label_max, introduced = question->reader->label_max;
    if (question->reader->suspended)
        return policy_deny(question, "%s is suspended, because a stolen node added it: see `comity grant list`",
                           policy_reader_name(question));
    if (question->reader->standing & STANDING_SUSPENDED)
        return policy_deny(question, "%s is suspended: `comity trust resume %s` ends that", policy_reader_name(question),
                           policy_reader_name(question));
    if (question->reader->unlisted)
        return policy_deny(question,
                           "%s is suspended, because no followed group lists it: `comity trust accept %s` keeps it as a partner",
                           policy_reader_name(question), policy_reader_name(question));
    if (question->reader->by_roster && question->object->tlp > introduced)
        return policy_deny(question, "%s is trusted through a group that is followed up to %s: `comity group follow` raises that",
                           policy_reader_name(question), tlp_name(introduced));
    if (introduced != TLP_NONE && question->object->tlp > introduced)
        return policy_deny(question, "%s was only introduced, and may have labels up to %s: `comity trust accept %s` lifts that",
                           policy_reader_name(question), tlp_name(introduced), policy_reader_name(question));
    return most != TLP_NONE && question->object->tlp > most &&
           policy_deny(question, "%s may have labels up to %s, and this object is %s", policy_reader_name(question), tlp_name(most),
                       tlp_name(question->object->tlp));
}

/* An older node of the own agency does not stop publishing: the policy file is about partners, and a matter names that node. */
bool rule_reader_keys(struct policy_question *question) {
    enum tlp tlp = question->object->tlp;
    bool label = question->settings->labels[tlp].ml_kem, wanted = label || question->agency->ml_kem;
    return policy_to_agency(question) && wanted && !(question->reader->strength_there & STRENGTH_ML_KEM) &&
           policy_deny(question,
                       "a node of %s runs a version without ML-KEM, or has announced no key yet, and the policy file lets "
                       "nothing%s%s be sealed to it with X25519 alone",
                       policy_reader_name(question), label ? " of " : "", label ? tlp_name(tlp) : "");
}

bool rule_reader_preshared(struct policy_question *question) {
    const char *keyless = question->reader->keyless;
    return policy_to_agency(question) && question->agency->preshared && !(question->reader->strength & STRENGTH_PRESHARED) &&
           policy_deny(question, "the policy file requires a pre-shared key for %s, and it is missing at %s: see `comity matter`",
                       policy_reader_name(question), keyless ? keyless : "a node");
}

bool rule_kept(struct policy_question *question) {
    return policy_to_agency(question) && question->marks->kept.size > 0 &&
           policy_deny(question, "it is kept for this agency alone (--to self): `comity share` publishes it as the agency's own");
}

bool rule_author_own(struct policy_question *question) {
    return question->reader->exit == POLICY_PUBLISH && question->object->foreign &&
           policy_deny(question, "another agency is its author: it can be re-shared, not published");
}

bool rule_author_foreign(struct policy_question *question) {
    return question->reader->exit == POLICY_RESHARE && !question->object->foreign &&
           policy_deny(question, "this agency is its author: publish it, nothing is re-shared");
}

bool policy_permitted(const struct policy_question *question, unsigned handling) {
    const struct policy_context *context = question->context;
    for (size_t i = 0; i < context->permission_count; i++) {
        const struct policy_permission *permission = &context->permissions[i];
        if (!permission->verified || (permission->handling & handling) != handling) continue;
        if (permission->until_ms != 0 && permission->until_ms <= context->now_ms) continue;
        if (!bytes_equal(permission->object_id, question->object->id)) continue;
        if (memcmp(permission->to, question->reader->agency_id, AGENCY_ID_BYTES) == 0) return true;
    }
    return false;
}

static bool reshared(const struct policy_question *question, enum tlp tlp) {
    return question->reader->exit == POLICY_RESHARE && question->object->tlp == tlp;
}

bool rule_reshare_red(struct policy_question *question) {
    return reshared(question, TLP_RED) && !policy_permitted(question, 0) &&
           policy_deny(
               question,
               "TLP:RED is only for the recipients that its author named: ask the author for permission to re-share with %s",
               policy_reader_name(question));
}

bool rule_reshare_strict(struct policy_question *question) {
    return reshared(question, TLP_AMBER_STRICT) && !policy_permitted(question, 0) &&
           policy_deny(question, "TLP:AMBER+STRICT stops at this agency: ask its author for a permission to re-share with %s",
                       policy_reader_name(question));
}

bool rule_reshare_amber(struct policy_question *question) {
    return reshared(question, TLP_AMBER) && !question->agency->client && !policy_permitted(question, 0) &&
           policy_deny(
               question,
               "TLP:AMBER may be passed to this agency's declared clients only, and %s is not one: ask its author for a permission",
               policy_reader_name(question));
}
