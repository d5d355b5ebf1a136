#include "node/formats/file_text.h"

#include "node/formats/intake.h"
#include "node/formats/stix/prescan.h"

#include <stdio.h>

struct objects {
    struct textlabel *label;
    bool refused;
};

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct textlabel *label = ((struct objects *)context)->label;
    struct marks marks;
    (void)place;
    if (bytes_equal_text(item->type, "marking-definition") || marks_decode(&marks, item->marks) != OK) return OK;
    label->tlp = tlp_stricter(label->tlp, item->tlp);
    if (marks.pap > label->marks.pap) label->marks.pap = marks.pap;
    const bool more = marks.level_count > 0 || marks.handling != 0 || marks.personal || marks.police || marks.unknown.size > 0;
    if (more && !label->unknown[0]) snprintf(label->unknown, sizeof label->unknown, "TLP:CONDITIONS OF ITS OBJECTS");
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)place;
    (void)id;
    (void)reason;
    ((struct objects *)context)->refused = true;
}

void file_text_objects_label(struct textlabel *label, struct bytes text) {
    struct objects objects = {.label = label};
    const struct intake_options options = {.context = &objects, .accept = on_accept, .refuse = on_refuse};
    struct prescan prescan = {0};
    while (text.size > 0 && text.data[0] <= ' ') text = bytes_of(text.data + 1, text.size - 1);
    if (text.size == 0 || (text.data[0] != '{' && text.data[0] != '[')) return;
    if (intake_read(&options, intake_input_of(&text), NULL) == OK && !objects.refused) return;
    /* The values of a refused object are still in the text. */
    (void)prescan_feed(&prescan, text, true);
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++)
        if (prescan.labels >> tlp & 1) label->tlp = tlp_stricter(label->tlp, tlp);
}

void file_text_label(struct outer_label *label, struct bytes name, struct bytes text, bool document) {
    struct textlabel said = {0};
    if ((document ? textlabel_read : textlabel_tags)(&said, text) && textlabel_legend(&said)) {
        said = (struct textlabel){0};
        (void)textlabel_readme(&said, text);
    }
    /* Deep in a log, a word such as SECRET is no marking. */
    if (!document) said = (struct textlabel){.tlp = said.tlp, .marks.pap = said.marks.pap};
    file_text_objects_label(&said, text);
    outer_label_add(label, &said, name.size > 0 ? "the text of" : "the text", name);
}
