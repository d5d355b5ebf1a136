#include "node/export/misp_tags.h"
#include "node/formats/json/document_map.h"

#include "node/base/texts.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/leveltag.h"
#include "node/formats/markings/markrefs.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define ADMIRALTY "admiralty-scale:"

void misp_tag(struct json_out *json, struct bytes name, enum misp_tag_form form) {
    if (form == MISP_TAG_OF_API)
        json_out_map(json, KEY("name", name), KEY("local", (bool)false));
    else
        json_out_map(json, KEY("name", name));
}

void misp_tags_label(struct json_out *json, enum tlp tlp, unsigned before, enum misp_tag_form form) {
    misp_tag(json, bytes_of_text(misp_label_tag(tlp)), form);
    for (enum tlp other = TLP_CLEAR; other <= TLP_RED; other++)
        if (other != tlp && (before >> other & 1))
            json_out_map(json, KEY("name", misp_label_tag(other)), KEY("deleted", (bool)true));
}

bool misp_tag_labels(struct bytes tag, const char *space) {
    while (tag.size > 0 && tag.data[0] == ' ') tag = bytes_of(tag.data + 1, tag.size - 1);
    return tag.size > 4 && strncasecmp((const char *)tag.data, space, 4) == 0;
}

bool misp_tag_is_authors(struct bytes tag) {
    char lower[sizeof ADMIRALTY] = "";
    struct marks marks = {0};
    for (size_t i = 0; i < tag.size && i < sizeof lower; i++) lower[i] = (char)tolower(tag.data[i]);
    const struct bytes head = bytes_of(lower, sizeof lower);
    return !misp_tag_labels(tag, "tlp:") && !misp_tag_labels(tag, "pap:") && !bytes_begins(head, ADMIRALTY) &&
           !conditions_tag_is(head) && leveltag_read(tag, &marks) == LEVELTAG_OTHER;
}

struct tagging {
    struct json_out json;
    const struct misp_own_tags *own;
};

/* Adds a tag only once: an object made from a MISP attribute may already have it. */
static void tag_add(struct tagging *tagging, struct bytes tag) {
    for (size_t i = 0; tagging->own && i < tagging->own->count; i++)
        if (bytes_equal(tagging->own->tags[i], tag)) return;
    misp_tag(&tagging->json, tag, tagging->own ? tagging->own->form : MISP_TAG_OF_FILE);
}

/* Adds the tags for a grading such as "B2 (admiralty)". */
static bool admiralty_add(struct tagging *tagging, struct bytes text) {
    static const char scheme[] = " (admiralty)";
    const size_t size = text.size - (sizeof scheme - 1);
    if (text.size <= sizeof scheme - 1 || memcmp(text.data + size, scheme, sizeof scheme - 1) != 0) return false;
    for (size_t i = 0; i < size; i++) {
        struct buf tag = {0};
        const bool source = text.data[i] > '9';
        buf_put_format(&tag, ADMIRALTY "%s=\"%c\"", source ? "source-reliability" : "information-credibility",
                       source ? text.data[i] | 0x20 : text.data[i]);
        tag_add(tagging, bytes_of_buf(&tag));
        buf_free(&tag);
    }
    return true;
}

static void condition_add(void *context, const char *name, struct bytes text) {
    struct tagging *tagging = context;
    const char *level = strcmp(name, "level") == 0 ? leveltag_of(text) : NULL;
    struct buf tag = {0};
    /* make no MISP tag for two of the object's conditions of use: "actions" is already exported as the PAP tag, and "unclear" is
       not exported at all */
    if (strcmp(name, "actions") == 0 || strcmp(name, "unclear") == 0) return;
    if (strcmp(name, "grading") == 0 && admiralty_add(tagging, text)) return;
    if (level)
        buf_put_text(&tag, level);
    else
        conditions_tag(&tag, name, text);
    tagging->json.out->failed |= tag.failed;
    tag_add(tagging, bytes_of_buf(&tag));
    buf_free(&tag);
}

void misp_tags(struct json_out *json, const struct item *item, enum tlp tlp, const struct misp_own_tags *own) {
    struct marks marks;
    SCOPED struct buf conditions = {0};
    struct tagging tagging = {.json = json_out_of(&conditions), .own = own};
    const struct markrefs_label label = markrefs_label_of(item, tlp);
    const enum misp_tag_form form = own ? own->form : MISP_TAG_OF_FILE;
    tagging.json.comma = true; /* begin with a comma, because these tags will follow the TLP label's tag in the JSON array */
    if (item->marks.size > 0 && marks_decode(&marks, item->marks) == OK) conditions_each(&marks, condition_add, &tagging);
    if (own || label.pap != PAP_NONE || conditions.size > 0) {
        json_out_key(json, "Tag");
        json_out_array(json);
        misp_tags_label(json, label.tlp, own ? own->labels_before : 0, form);
        if (label.pap != PAP_NONE) misp_tag(json, bytes_of_text(pap_name(label.pap)), form);
        for (size_t i = 0; own && i < own->count; i++)
            if (own->tags[i].size > 0 && !misp_tag_labels(own->tags[i], "tlp:") && !misp_tag_labels(own->tags[i], "pap:"))
                misp_tag(json, own->tags[i], form);
        buf_put(json->out, bytes_of_buf(&conditions));
        json_out_array_end(json);
    }
    json->out->failed |= conditions.failed;
}
