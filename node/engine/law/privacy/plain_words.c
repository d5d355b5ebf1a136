#include "node/engine/law/privacy/plain_words.h"

#include "node/base/texts.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/law/privacy/letter_words.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/person_field.h"

#include <stdio.h>

static const char *const TYPES[][2] = {{"identity", "letter.type.person"},
                                       {"threat-actor", "letter.type.actor"},
                                       {"user-account", "letter.type.account"},
                                       {"indicator", "letter.type.indicator"},
                                       {"file", "letter.type.file"},
                                       {"report", "letter.type.report"},
                                       {"note", "letter.type.note"},
                                       {"x-comity-note", "letter.type.note"},
                                       {"x-comity-case", "letter.type.case"},
                                       {"x-comity-alert", "letter.type.alert"},
                                       {"x-comity-task", "letter.type.task"},
                                       {"x-comity-request", "letter.type.copy"},
                                       {"x-comity-contact", "letter.type.contact"},
                                       {"x-comity-constituent", "letter.type.constituent"},
                                       {"x-comity-protected", "letter.type.protected"},
                                       {"x-comity-protected-note", "letter.type.protected.note"},
                                       {"x-comity-matter-note", "letter.type.matter"},
                                       {"x-comity-subscription", "letter.type.subscription"},
                                       {"x-comity-seen-here", "letter.type.seen"},
                                       {"comity-request", "letter.type.request"},
                                       {"comity-request-state", "letter.type.reply"},
                                       {"comity-request-term", "letter.type.reply"},
                                       {"comity-request-cancel", "letter.type.withdrawal"}};

static const char *const PROPERTIES[][2] = {
    {"created", "letter.line.created"},      {"modified", "letter.line.modified"},
    {"description", "letter.line.text"},     {"contact_information", "letter.line.contact"},
    {"pattern", "letter.line.pattern"},      {"labels", "letter.line.labels"},
    {"alert_kind", "letter.line.alert"},     {"request_kind", "letter.line.request"},
    {"x_comity_about", "letter.line.about"}, {"x_comity_correction", "letter.line.correction"},
    {"x_comity_roles", "letter.line.roles"}, {"due", "letter.line.due"},
    {"action_at", "letter.line.action"},     {"size", "letter.line.size"},
    {"about", "letter.line.about"},          {"question", "letter.line.question"},
    {"content", "letter.line.content"}};

static const char TECHNICAL[] =
    "id type spec_version identity_class pattern_type pattern_version lang revoked extension_type for_id "
    "task x_comity_answers " PERSON_REMEDY_MEMBER " "
    "MD5 SHA-1 SHA-256 SHA-512 payload_bin x_comity_parts x_comity_corrected x_comity_changed x_comity_changed_earlier";

const char *plain_type(struct bytes type) {
    for (size_t i = 0; i < countof(TYPES); i++)
        if (bytes_equal_text(type, TYPES[i][0])) return TYPES[i][1];
    return "letter.type.unknown";
}

bool plain_property(struct buf *out, struct bytes key) {
    static const char *const prefixes[] = {"x_", "misp_", "opencti_", "comity_"};
    char name[128];
    const char *at = name;
    const enum person_field field = person_field_of(key);
    (void)snprintf(name, sizeof name, "%.*s", (int)key.size, (const char *)key.data);
    if (name[0] && (fold_find(TECHNICAL, name) || text_ends(name, "_ref") || text_ends(name, "_refs"))) return false;
    for (size_t i = 0; i < countof(PROPERTIES); i++) {
        if (strcmp(name, PROPERTIES[i][0]) != 0) continue;
        buf_put_format(out, "{%s}", PROPERTIES[i][1]);
        return true;
    }
    if (person_fields[field].plain) {
        letter_code_put(out, "letter.field.", bytes_of_text(person_field_word(field)), bytes_of_text(person_fields[field].plain));
        return true;
    }
    for (size_t i = 0; i < countof(prefixes); i++)
        if (strncmp(at, prefixes[i], strlen(prefixes[i])) == 0) at += strlen(prefixes[i]);
    char words[sizeof name] = "";
    for (size_t i = 0; at[i]; i++) words[i] = (char)(at[i] == '_' ? ' ' : at[i]);
    letter_code_put(out, "person.field.", bytes_of_text(at), bytes_of_text(words));
    return true;
}
