#include "node/formats/misp/misp_leaving.h"

#include "node/base/texts.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_distribution.h"
#include "node/formats/misp/misp_draft.h"
#include "node/formats/misp/misp_person.h"
#include "node/formats/text/advice.h"
#include "node/formats/values/cve.h"

#include <sys/param.h>

const char *misp_stay_text(enum misp_stay stay) {
    switch (stay) {
    case MISP_DRAFT: return "parts of an event that is not published in MISP";
    case MISP_INTERNAL: return "parts with distribution 0 (your organisation only)";
    case MISP_GROUP: return "parts with distribution 4 (a sharing group)";
    case MISP_TEXT: return ADVISED("texts and reports", ", which go with --texts");
    case MISP_FILE: return ADVISED("files", ", which go with --files");
    case MISP_PERSON: return "attributes about people";
    case MISP_VICTIM: return "attributes about victims and targets, which stay with your agency";
    case MISP_RECIPIENT: return "recipients of messages, which stay with your agency; give an attacker's address the type email";
    case MISP_INTERNAL_REFERENCE: return "internal references, which stay with your agency";
    case MISP_CREDENTIAL: return "credentials, which stay with your agency";
    case MISP_EXPIRED: return "attributes that a sighting says have expired";
    case MISP_UNSOUND: return "parts that are too large to send, or whose event is not stored whole";
    default: return NULL;
    }
}

const char *misp_stay_release(enum misp_stay stay) {
    return stay == MISP_DRAFT ? "published=true" : stay == MISP_INTERNAL || stay == MISP_GROUP ? "distribution=1" : NULL;
}

/* --- roles --- */

enum field { TYPE, CATEGORY, RELATION, OBJECT_NAME, META_CATEGORY, FIELD_COUNT };

/* The names are those of MISP's describeTypes.json and object templates, in lower case. The first row that fits counts. */
static const struct {
    enum misp_stay stay;
    enum field field;
    const char *const *names;
} roles[] = {
#define ROLE(stay, field, ...)                                                                                                     \
    {                                                                                                                              \
        stay, field, (const char *const[]) { __VA_ARGS__, NULL }                                                                   \
    }
    ROLE(MISP_VICTIM, CATEGORY, "targeting data"),
    ROLE(MISP_VICTIM, TYPE, "target-email", "target-external", "target-location", "target-machine", "target-org", "target-user"),
    ROLE(MISP_VICTIM, OBJECT_NAME, "victim", "target-system"),
    ROLE(MISP_VICTIM, RELATION, "victim", "target", "target-user"),
    ROLE(MISP_RECIPIENT, TYPE, "email-dst", "email-dst-display-name"),
    ROLE(MISP_RECIPIENT, RELATION, "to", "cc", "bcc", "to-name", "to-number", "to-user", "recipient"),
    ROLE(MISP_INTERNAL_REFERENCE, CATEGORY, "internal reference"),
    ROLE(MISP_INTERNAL_REFERENCE, OBJECT_NAME, "internal-reference"),
    ROLE(MISP_INTERNAL_REFERENCE, RELATION, "internal-reference"),
    ROLE(MISP_INTERNAL_REFERENCE, META_CATEGORY, "internal"),
    ROLE(MISP_CREDENTIAL, TYPE, "pgp-private-key"),
    ROLE(MISP_CREDENTIAL, OBJECT_NAME, "credential", "programmatic-credential"),
    ROLE(MISP_CREDENTIAL, RELATION, "password", "basicauth-password", "proxy-password", "credential", "api-key", "token",
         "private_keys"),
#undef ROLE
};

enum misp_stay misp_role(const struct misp_attribute *attribute, const struct misp_object *object) {
    const struct bytes none = bytes_of(NULL, 0);
    const struct bytes fields[FIELD_COUNT] = {attribute->type, attribute->category, attribute->relation,
                                              object ? object->name : none, object ? object->meta_category : none};
    for (size_t i = 0; i < countof(roles); i++)
        for (const char *const *name = roles[i].names; fields[roles[i].field].size > 0 && *name; name++)
            if (bytes_same_any_case(fields[roles[i].field], *name)) return roles[i].stay;
    return MISP_GOES;
}

enum judgement misp_judgement(const struct misp_put *put) {
    /* The templates "ddos" and "ddos-config" have these relations for the target. */
    static const char *const targets[][2] = {
        {"ddos", "ip-dst"}, {"ddos", "domain-dst"}, {"ddos-config", "host"}, {"ddos-config", "ip"}};
    const struct misp_span span = put->attribute->sightings;
    uint64_t seen_ms = 0, wrong_ms = 0;
    for (size_t i = 0; i < span.count; i++) { /* of its creator's sightings, the latest counts */
        const struct misp_sighting *sighting = &put->event->sightings[span.first + i];
        uint64_t *latest_ms = bytes_equal_text(sighting->type, "1") ? &wrong_ms : &seen_ms;
        if (!bytes_equal_text(sighting->type, "2") && misp_event_by_creator(put->event, sighting))
            *latest_ms = MAX(*latest_ms, misp_timestamp_ms(sighting->date) + 1);
    }
    if (wrong_ms > 0 && wrong_ms >= seen_ms) return JUDGED_HARMLESS;
    for (size_t i = 0; put->object && i < countof(targets); i++)
        if (bytes_equal_text(put->object->name, targets[i][0]) && bytes_equal_text(put->attribute->relation, targets[i][1]))
            return JUDGED_AFFECTED;
    return put->to_ids ? JUDGED_HOSTILE : JUDGED_UNKNOWN;
}

/* --- forms --- */

/* A wallet, an alias, an organisation and a target are no real person's data. */
static bool about_person(const struct misp_put *put, enum person_field field) {
    const struct bytes type = put->attribute->type;
    if (person_field_identifier(field) == IDENTIFIER_WALLET || field == PERSON_ALIAS) return false;
    if (bytes_begins(type, "target-") || bytes_equal_text(type, "whois-registrant-org")) return false;
    return put->identifies || (put->type && misp_type_use(put->type) == MISP_USE_PRIVATE) ||
           (field != PERSON_FIELD_NONE && put->object);
}

enum err misp_form_find(struct misp_put *put, bool may_block, struct arena *arena, const char **invalid) {
    const struct misp_attribute *attribute = put->attribute;
    const enum person_field field = misp_person_field(attribute->type, attribute->relation);
    struct identifier identifier;
    SCOPED struct buf probe = {0};
    const char *why = *invalid = NULL;
    put->type = misp_type_find(attribute->type);
    /* STIX has no observables for identifiers, so they are indicators with or without to_ids. */
    const bool unused = put->type && (misp_type_use(put->type) > MISP_USE_RULE || !put->to_ids);
    const struct misp_type *identifies = unused ? misp_type_identifier(attribute->type, attribute->relation) : NULL;
    const bool blocks = (put->to_ids || identifies) && may_block && misp_judgement(put) <= JUDGED_HOSTILE;
    put->identifies = identifies != NULL;
    put->personal |= about_person(put, field);
    if (bytes_equal_text(attribute->type, "vulnerability"))
        put->name = arena_copy(arena, cve_read((uint8_t[CVE_BYTES_MAX]){0}, bytes_trimmed(attribute->value)));
    put->form = put->name.size > 0 ? MISP_VULNERABILITY : MISP_OTHER;
    if (put->form == MISP_VULNERABILITY) return OK;
    put->name = misp_archive_title(attribute->value);
    if (identifies) put->type = identifies;
    if (put->type && misp_type_use(put->type) == MISP_USE_RULE && blocks) put->form = MISP_INDICATOR;
    if (!put->type || misp_type_use(put->type) >= MISP_USE_RULE) return OK;
    enum err err = misp_type_value(&put->value, put->type, attribute->value, arena, &why);
    if (err == ERR_MEMORY) return err;
    if (err == OK && identifies && (why = identifier_read(&identifier, person_field_identifier(field), attribute->value)) != NULL)
        err = ERR_SYNTAX;
    if (err != OK)
        *invalid = why;
    else if (blocks)
        put->form = MISP_INDICATOR;
    else if (misp_type_observables(&probe, put->type, &put->value))
        put->form = MISP_OBSERVED;
    return OK;
}

/* --- the judgement --- */

static enum misp_stay content_stay(const struct misp_put *put, const struct misp_wanted *wanted) {
    const struct bytes type = put->attribute->type;
    if (misp_put_needs_terms(put) && !wanted->persons) return MISP_PERSON;
    if (put->form == MISP_OBJECT) return bytes_equal_text(put->object->name, "person") ? MISP_PERSON : MISP_GOES;
    if (put->form == MISP_HEAD || (put->form == MISP_OTHER && bytes_equal_text(type, "link")))
        return wanted->context ? MISP_GOES : MISP_TEXT;
    if (put->form == MISP_OTHER && bytes_equal_text(type, "attachment")) return wanted->files ? MISP_GOES : MISP_FILE;
    if (put->identifies && put->form != MISP_OTHER && wanted->persons) return MISP_GOES;
    return (put->form < MISP_OTHER && !put->identifies) || wanted->texts ? MISP_GOES : MISP_TEXT;
}

static enum misp_stay distribution_stay(struct bytes distribution) {
    enum tlp least = TLP_NONE;
    const char *bar = misp_distribution_bar(distribution, &least);
    if (!misp_distribution_keeps_back(bar)) return bar ? MISP_UNSOUND : MISP_GOES;
    return bytes_equal_text(distribution, "0") ? MISP_INTERNAL : MISP_GROUP;
}

/* What would stay in any case comes first, so that nobody is asked to release it. */
enum misp_stay misp_leaving(const struct misp_put *put, const struct misp_wanted *wanted, uint64_t now_ms, enum misp_form *holder) {
    enum misp_stay stay = misp_role(put->attribute, put->object);
    if (stay == MISP_GOES) stay = content_stay(put, wanted);
    if (stay == MISP_GOES && misp_put_expired(put, now_ms)) stay = MISP_EXPIRED;
    if (stay != MISP_GOES) return stay;
    *holder = MISP_HEAD;
    if ((stay = distribution_stay(put->event->distribution)) != MISP_GOES) return stay;
    if (!wanted->drafts && misp_draft_is(put->event)) return MISP_DRAFT;
    *holder = MISP_OBJECT;
    if (put->object && (stay = distribution_stay(put->object->distribution)) != MISP_GOES) return stay;
    *holder = put->form;
    return distribution_stay(put->attribute->distribution);
}
