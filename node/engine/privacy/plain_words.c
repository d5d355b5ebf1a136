#include "node/engine/privacy/plain_words.h"

#include "node/base/texts.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/person_field.h"

#include <stdio.h>

static const char *const TYPES[][2] = {{"identity", "A record about a person"},
                                       {"threat-actor", "A record about a suspected person or group"},
                                       {"user-account", "An account"},
                                       {"indicator", "A warning about an address, number or file"},
                                       {"file", "A photograph or document"},
                                       {"report", "A report"},
                                       {"note", "A note"},
                                       {"x-comity-note", "A note"},
                                       {"x-comity-alert", "An alert to other agencies"},
                                       {"x-comity-task", "A task in a joint operation"},
                                       {"x-comity-request", "The copy of a request between agencies"},
                                       {"comity-request", "A request between agencies"},
                                       {"comity-request-state", "A reply to a request between agencies"},
                                       {"comity-request-term", "A reply to a request between agencies"},
                                       {"comity-request-cancel", "The withdrawal of a request between agencies"}};

static const char *const PROPERTIES[][2] = {{"created", "recorded on"},        {"modified", "last changed on"},
                                            {"description", "text"},           {"contact_information", "contact details"},
                                            {"pattern", "looks for"},          {"labels", "keywords"},
                                            {"alert_kind", "kind of alert"},   {"request_kind", "kind of request"},
                                            {"x_comity_about", "about"},       {"x_comity_correction", "corrected because"},
                                            {"x_comity_roles", "recorded as"}, {"due", "to be done by"},
                                            {"action_at", "time of action"},   {"size", "size in bytes"}};

static const char TECHNICAL[] =
    "id type spec_version identity_class pattern_type pattern_version lang revoked extension_type for_id "
    "task x_comity_answers "
    "MD5 SHA-1 SHA-256 SHA-512 payload_bin x_comity_parts x_comity_corrected x_comity_changed x_comity_changed_earlier";

const char *plain_type(struct bytes type) {
    for (size_t i = 0; i < sizeof TYPES / sizeof *TYPES; i++)
        if (bytes_equal_text(type, TYPES[i][0])) return TYPES[i][1];
    return "Other information";
}

bool plain_property(struct buf *out, struct bytes key) {
    static const char *const prefixes[] = {"x_", "misp_", "opencti_", "comity_"};
    char name[128];
    const char *at = name, *plain = person_fields[person_field_of(key)].plain;
    (void)snprintf(name, sizeof name, "%.*s", (int)key.size, (const char *)key.data);
    if (name[0] && (fold_find(TECHNICAL, name) || text_ends(name, "_ref") || text_ends(name, "_refs"))) return false;
    for (size_t i = 0; i < sizeof PROPERTIES / sizeof *PROPERTIES; i++)
        if (strcmp(name, PROPERTIES[i][0]) == 0) plain = PROPERTIES[i][1];
    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        if (strncmp(at, prefixes[i], strlen(prefixes[i])) == 0) at += strlen(prefixes[i]);
    for (at = plain ? plain : at; *at; at++) buf_put_u8(out, *at == '_' ? ' ' : (uint8_t)*at);
    return true;
}
