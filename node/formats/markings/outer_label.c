#include "node/formats/markings/outer_label.h"

#include "node/base/texts.h"
#include "node/formats/markings/answers.h"
#include "node/formats/markings/unknown_markings.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/excerpt.h"

#include <stdio.h>

#define SHOWN_BYTES 60

/* Does `label` restrict more than this label and these marks, which may be null? TLP:CLEAR restricts nothing. */
static bool adds(const struct textlabel *label, enum tlp tlp, const struct marks *marks) {
    return label->tlp > tlp_stricter(tlp, TLP_CLEAR) || label->marks.pap > (marks ? marks->pap : PAP_NONE) ||
           label->marks.level_count > 0 || label->marks.unknown.size > 0 || label->unknown[0];
}

void outer_label_add(struct outer_label *outer, const struct textlabel *label, const char *place, struct bytes name) {
    char shown[EXCERPT_BYTES(SHOWN_BYTES)];
    if (!adds(label, outer->label.tlp, &outer->label.marks)) return;
    /* The earlier places no longer matter if they gave nothing but a weaker TLP label. */
    const bool replaces = label->tlp > outer->label.tlp && !textlabel_beyond(&outer->label, TLP_RED);
    const size_t used = replaces ? 0 : strlen(outer->where);
    textlabel_merge(&outer->label, label);
    (void)excerpt(shown, SHOWN_BYTES, name);
    if (used + strlen(place) + strlen(shown) + sizeof " and  \"\"" > sizeof outer->where) return;
    snprintf(outer->where + used, sizeof outer->where - used, "%s%s%s%s%s", used > 0 ? " and " : "", place, shown[0] ? " \"" : "",
             shown, shown[0] ? "\"" : "");
}

/* A folder that is called only "TLP" makes a marking with a name below it that is only a colour: "TLP/RED/", "tlp/red.txt". */
static void folder_read(struct outer_label *outer, struct bytes folder, struct bytes name) {
    struct textlabel label = {0};
    size_t stem = 0;
    if (!bytes_same_any_case(folder, "tlp") && !bytes_same_any_case(folder, "pap")) return;
    while (stem < name.size && name.data[stem] != '.') stem++;
    const struct bytes both = bytes_of(folder.data, (size_t)(name.data - folder.data) + stem);
    if (scheme_tag(both, &label.marks, &label.tlp) == SCHEME_GOOD) outer_label_add(outer, &label, "the name", both);
}

void outer_label_path(struct outer_label *outer, struct bytes path) {
    struct bytes folder = bytes_of(NULL, 0);
    for (size_t at = 0, size; at < path.size; at += size + 1) {
        struct textlabel label = {0};
        for (size = 0; at + size < path.size && path.data[at + size] != '/' && path.data[at + size] != '\\';) size++;
        const struct bytes name = bytes_of(path.data + at, size);
        if (textlabel_name(&label, name)) outer_label_add(outer, &label, "the name", name);
        folder_read(outer, folder, name);
        if (size > 0) folder = name;
    }
}

void outer_label_tell(const struct outer_label *outer, const struct intake_options *options) {
    SCOPED struct buf text = {0};
    if (!options->note || !adds(&outer->label, options->tlp, options->marks)) return;
    textlabel_put(&text, &outer->label);
    buf_put_format(&text, " stands in %s, and covers all of it%c", outer->where, 0);
    const struct intake_place start = {.line = 1, .sheet = options->sheet};
    if (!text.failed) options->note(options->context, &start, (const char *)text.data);
}

bool outer_label_apply(const struct outer_label *outer, struct intake_options *options, struct marks *room,
                       char reason[static INTAKE_REASON_BYTES]) {
    const struct textlabel *label = &outer->label;
    const struct bytes unknown = bytes_of_text(label->unknown), none = bytes_of(NULL, 0);
    const struct answer *answer = unknown.size > 0 ? answers_find(options->answers, options->source, unknown, none) : NULL;
    if (unknown.size > 0 && !answer) {
        snprintf(
            reason, INTAKE_REASON_BYTES,
            ADVISED("the marking \"%.50s\" in %.110s is not understood, so nothing is published", ": --marking says what it means"),
            label->unknown, outer->where);
        return false;
    }
    if (!adds(label, options->tlp, options->marks)) return true;
    outer_label_tell(outer, options);
    struct marks marks = options->marks ? *options->marks : (struct marks){0};
    unknown_markings_merge(&marks, &label->marks);
    if (label->tlp != TLP_CLEAR) options->tlp = tlp_stricter(options->tlp, label->tlp);
    if (answer) {
        unknown_markings_merge(&marks, &answer->marks);
        options->tlp = tlp_stricter(options->tlp, answer->tlp);
        if (options->answered) options->answered(options->context, answer, options->source);
    }
    *room = marks;
    if (!marks_empty(room)) options->marks = room;
    return true;
}
