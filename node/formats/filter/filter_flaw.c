#include "node/formats/filter/filter_flaw.h"

#include "node/base/texts.h"
#include "node/formats/filter/filter_tree.h"
#include "node/formats/text/suggestion.h"

#include <stdio.h>
#include <string.h>

/* Of STIX 2.1, and this program's own. `kind`: the type is that of a bare value, and is easily taken for this kind. */
static const struct {
    const char *name, *kind;
} types[] = {
    {"ipv4-addr", "ipv4"}, {"ipv6-addr", "ipv6"}, {"domain-name", "domain"}, {"url", "url"}, {"email-addr", "email"},
};
static const char *const other_types[] = {"indicator",
                                          "artifact",
                                          "attack-pattern",
                                          "autonomous-system",
                                          "campaign",
                                          "course-of-action",
                                          "directory",
                                          "email-message",
                                          "extension-definition",
                                          "file",
                                          "grouping",
                                          "identity",
                                          "incident",
                                          "infrastructure",
                                          "intrusion-set",
                                          "language-content",
                                          "location",
                                          "mac-addr",
                                          "malware",
                                          "malware-analysis",
                                          "marking-definition",
                                          "mutex",
                                          "network-traffic",
                                          "note",
                                          "observed-data",
                                          "opinion",
                                          "process",
                                          "relationship",
                                          "report",
                                          "sighting",
                                          "software",
                                          "threat-actor",
                                          "tool",
                                          "user-account",
                                          "vulnerability",
                                          "windows-registry-key",
                                          "x509-certificate",
                                          "x-comity-alert",
                                          "x-comity-findings",
                                          "x-comity-note",
                                          "x-comity-request",
                                          "x-comity-task",
                                          "x-misp-event",
                                          "x-misp-object"};

/* One value of one test. */
struct test {
    const struct filter_scene *scene;
    const struct filter_node *node;
    struct bytes text;
    bool decides; /* no object passes the filter unless it has this very value */
    struct filter_flaw *flaw;
};

static bool is_pattern(const struct test *test) {
    return (test->node->sign & (SIGN_LIKE | SIGN_UNLIKE)) &&
           (memchr(test->text.data, '*', test->text.size) || memchr(test->text.data, '?', test->text.size));
}

static bool is_absent(const struct test *test) {
    return test->scene->stored && !test->scene->stored(test->scene->context, test->flaw->field, test->text);
}

static bool misplaced(const struct test *test, const char *field, struct bytes value) {
    const bool negative = test->node->sign & (SIGN_NE | SIGN_UNLIKE);
    snprintf(test->flaw->meant, sizeof test->flaw->meant, "%s %s %.*s", field, negative ? "!=" : "=", (int)value.size,
             (const char *)value.data);
    return test->flaw->misplaced = true;
}

static bool tag_flawed(const struct test *test) {
    enum tlp tlp;
    enum pap pap;
    const bool named = bytes_begins(test->text, "tlp") || bytes_begins(test->text, "pap");
    bool label = tlp_parse(&tlp, test->text);
    for (int each = TLP_RED; named && is_pattern(test) && each >= TLP_CLEAR && !label; each--)
        label = filter_glob(test->text, bytes_of_text(tlp_name(tlp = (enum tlp)each)));
    if (label) return (named || is_absent(test)) && misplaced(test, "tlp", bytes_of_text(tlp_name(tlp)));
    return pap_parse(&pap, test->text) && misplaced(test, "pap", bytes_of_text(pap_name(pap)));
}

static bool type_flawed(const struct test *test) {
    struct suggestion near = {.typed = test->text};
    const bool blocks_none = test->scene->use == FILTER_FOR_BLOCKING && test->decides,
               values = test->scene->use != FILTER_FOR_OBJECTS;
    unsigned kinds = 0;
    if (is_pattern(test) || bytes_equal_text(test->text, "indicator")) return false;
    for (size_t i = 0; i < countof(types); i++) {
        if (bytes_equal_text(test->text, types[i].name))
            return (blocks_none || (values && test->node->value_count == 1 && is_absent(test))) &&
                   misplaced(test, "kind", bytes_of_text(types[i].kind));
        suggestion_offer(&near, "", types[i].name);
    }
    for (size_t i = 0; i < countof(other_types); i++) suggestion_offer(&near, "", other_types[i]);
    if (filter_kinds_read(&kinds, test->text)) return misplaced(test, "kind", test->text);
    if (near.best && near.distance == 0) return blocks_none && misplaced(test, "type", bytes_of_text("indicator"));
    /* Anybody may begin to send a type of their own. */
    const bool custom = bytes_begins(test->text, "x-");
    if (near.best) snprintf(test->flaw->meant, sizeof test->flaw->meant, "%s", near.best);
    if (!test->scene->stored) return near.best && !custom;
    return (!custom || near.best || (values && test->decides)) && is_absent(test);
}

static bool name_flawed(const struct test *test) {
    const struct filter_scene *scene = test->scene;
    const bool group = test->node->field == FILTER_GROUP, like = test->node->sign & (SIGN_LIKE | SIGN_UNLIKE);
    struct suggestion near = {.typed = test->text};
    size_t digits = 0;
    while (digits < test->text.size && hex_digit_value(test->text.data[digits]) >= 0) digits++;
    /* An object may name a group that is not known here. */
    if (!scene->names || (group && digits == test->text.size && digits >= FILTER_ID_DIGITS_MIN)) return false;
    for (const struct filter_name *each = scene->names; each < scene->names + scene->name_count; each++) {
        char name[sizeof test->flaw->meant];
        if (each->group != group || (each->former && (scene->kept || test->decides))) continue;
        if (like ? filter_glob(test->text, each->name) : filter_text_same(test->text, each->name)) return false;
        if (filter_id_begins(test->text, each->id, AGENCY_ID_BYTES)) return false;
        snprintf(name, sizeof name, "%.*s", (int)each->name.size, (const char *)each->name.data);
        const size_t before = near.best ? near.distance : SIZE_MAX;
        if (each->told && !each->former) suggestion_offer(&near, "", name);
        if (near.best && near.distance < before) memcpy(test->flaw->meant, name, sizeof name);
    }
    return true;
}

/* People copy the first digits of an id from a list. */
static bool id_flawed(const struct test *test) {
    for (size_t i = 1; i < test->text.size; i++)
        if (test->text.data[i - 1] == '-' && test->text.data[i] == '-') return false;
    if (is_pattern(test) || !is_absent(test)) return false;
    snprintf(test->flaw->meant, sizeof test->flaw->meant, "id %s *--%.*s*", test->node->sign & (SIGN_NE | SIGN_UNLIKE) ? "!~" : "~",
             (int)(test->text.size < 64 ? test->text.size : 0), (const char *)test->text.data);
    return test->flaw->misplaced = true;
}

static bool (*const checks[FILTER_FIELD_COUNT])(const struct test *) = {
    [FILTER_LABEL] = tag_flawed,  [FILTER_TYPE] = type_flawed, [FILTER_AUTHOR] = name_flawed,
    [FILTER_GROUP] = name_flawed, [FILTER_ID] = id_flawed,
};

static bool node_flawed(const struct filter *filter, uint16_t at, struct test test) {
    const struct filter_node *node = test.node = &filter->nodes[at];
    if (node->kind != FILTER_TEST) {
        test.decides = test.decides && node->kind == FILTER_AND;
        for (uint16_t child = node->child; child != 0; child = filter->nodes[child].next)
            if (node_flawed(filter, child, test)) return true;
        return false;
    }
    test.decides = test.decides && node->value_count == 1 && (node->sign & (SIGN_EQ | SIGN_LIKE));
    for (size_t i = 0; checks[node->field] && i < node->value_count; i++) {
        test.text = filter->values[node->value + i].text;
        *test.flaw = (struct filter_flaw){.field = filter_field_name(node->field), .value = test.text};
        if (checks[node->field](&test)) return true;
    }
    return false;
}

bool filter_flaw_find(const struct filter *filter, const struct filter_scene *scene, struct filter_flaw *out) {
    return filter->root != 0 && node_flawed(filter, filter->root, (struct test){.scene = scene, .decides = true, .flaw = out});
}

bool filter_asks_names(const struct filter *filter) {
    return filter_asks(filter, FILTER_AUTHOR) || filter_asks(filter, FILTER_GROUP);
}

bool filter_asks_words(const struct filter *filter) {
    return filter_asks_names(filter) || filter_asks(filter, FILTER_TYPE) || filter_asks(filter, FILTER_LABEL);
}
