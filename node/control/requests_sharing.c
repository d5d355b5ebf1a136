/* The field tables (schemas) by which the request and reply bodies of requests_sharing.h are encoded and decoded. */
#include "node/control/requests_sharing.h"

#include "gossip/codec/schema_table.h"

SCHEMA_SHORT(ask_group_create, 10, NULL, WORD("create"), STR(name, 0, LIMIT_GROUP_NAME_BYTES), UINT(ceiling, 0, TLP_RED),
             BOOL(hidden), UINT(starts_ms), UINT(ends_ms), STR(purpose, 0, LIMIT_GROUP_TEXT_BYTES),
             UINT(history, 0, ROSTER_HISTORY_ALL), STRS(admins), UINT(threshold, 0, LIMIT_GROUP_ADMINS), STR(own_source));
SCHEMA(ask_group_members, STR(verb), STR(name), STRS_BEHIND(agencies));
SCHEMA(ask_group_admins, WORD("admins"), STR(name), STRS(admins), UINT(threshold), BOOL(foresee));
SCHEMA(ask_group_link, WORD("link"), STR(name), STR(agreement), STR(case_ref));
SCHEMA(ask_group_follow, WORD("follow"), STR(name), UINT(label_max, 0, TLP_RED), BIN(file));
SCHEMA(ask_group_card, WORD("card"), STR(name), BIN(card));
SCHEMA_SHORT(ask_group_profile, 11, NULL, WORD("profile"), STR(name), BOOL(anew), STR_OR_NIL(team), STR_OR_NIL(country),
             STR_OR_NIL(email), STR_OR_NIL(phone), STR_OR_NIL(release), STR_OR_NIL(networks), STR_OR_NIL(asns), STR_OR_NIL(domains),
             STR(own_source));
SCHEMA_SHORT(ask_agreement_propose, 2, NULL, WORD("propose"), BIN(text), STR(budgets));
SCHEMA_SHORT(ask_agreement_sign, 2, NULL, WORD("sign"), STR(name), STR(budgets));
SCHEMA(ask_permission, UINT(verb), STR(object), STR_OR_NIL(other), STRS(readers), STR(reason));
SCHEMA_OF(ask_permission_grant, ask_permission, UINT(verb), STR(object), STR_OR_NIL(other), STRS(readers), UINT(until_ms),
          UINT(codes, 0, PERMIT_CODES_MAX));

static bool ask_share_sound(const void *record) {
    const struct ask_share *ask = record;
    return ask->readers.count > 0;
}
SCHEMA_WITH(ask_share, 0, ask_share_sound, STR(object), STR_OR_NIL(author), STRS(readers));

static bool ask_sighting_sound(const void *record) {
    const struct ask_sighting *ask = record;
    return ask->kind != SIGHTING_OPINION || ask->count <= OPINION_STRONGLY_AGREE;
}
SCHEMA_WITH(ask_sighting, 0, ask_sighting_sound, STR(object), STR_OR_NIL(author), UINT(kind, 0, SIGHTING_OPINION),
            UINT(count, 0, SIGHTING_COUNT_MAX / 2));

SCHEMA_SHORT(ask_correct, 6, NULL, WORD("make"), STR(id), STR(reason), BIN(text), STRS(changes), STR(own_source), UINT(version_ms),
             UINT(tlp, 0, TLP_RED));
SCHEMA(ask_numbered, UINT(verb), STR(id));
SCHEMA_SHORT(ask_request_send, 10, NULL, IS(VERB_REQUEST_SEND), STR(asked), UINT(inquiry.kind), UINT(inquiry.urgency),
             UINT(inquiry.deadline_ms), UINT(inquiry.about), STR(inquiry.about_text), STR(inquiry.legal_basis),
             STR(inquiry.purpose), STR(inquiry.text), BIN(marks), UINT(tlp, 0, TLP_RED),
             UINT(inquiry.period_ms, 0, INQUIRY_PERIOD_MS_MAX), STR(inquiry.follows), NAMES(inquiry.attached, 1, ITEM_ID_BYTES_MAX),
             STR(own_source), UINT(retain_until_ms));
SCHEMA_SHORT(ask_request_tell, 5, NULL, IS(VERB_REQUEST_TELL), STR(id), UINT(state, INQUIRY_IN_WORK, INQUIRY_CANCEL_SENT),
             STR(reason), STRS(objects), STR(own_source), BOOL(no_record));
SCHEMA_SHORT(ask_request_extend, 4, NULL, IS(VERB_REQUEST_EXTEND), STR(id), UINT(by_ms), STR(reason), STR(own_source));
SCHEMA(ask_status, STR(id, 1, ITEM_ID_BYTES_MAX), STR(author));
