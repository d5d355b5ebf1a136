#include "node/formats/markings/file_label.h"

#include "node/formats/markings/unknown_markings.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/foreign.h"

#include <stdio.h>
#include <sys/param.h>

#define HEAD_BYTES 4096

/* A marking that is cut in two would not be understood. */
static struct bytes whole_words(struct bytes text) {
    while (text.size > 0 && text.data[text.size - 1] > ' ') text.size--;
    return text;
}

static void head_read(struct textlabel *said, struct bytes head) {
    if (head.size == 0 || foreign_binary(head) || foreign_noise(head)) return;
    if (!textlabel_read(said, head) || !textlabel_legend(said)) return;
    *said = (struct textlabel){0};
    (void)textlabel_readme(said, head);
}

void file_label_read(struct outer_label *label, struct bytes name, struct bytes content) {
    struct encoding encoding = {0};
    struct textlabel said = {0};
    struct bytes head = bytes_of(content.data, MIN(content.size, HEAD_BYTES));
    uint8_t narrow[HEAD_BYTES];
    if (encoding_unmarked_wide(head)) { /* its zeros would hide a marking */
        size_t size = 0;
        for (size_t at = 0; at < head.size; at++)
            if (head.data[at] != 0) narrow[size++] = head.data[at];
        head = bytes_of(narrow, size);
    }
    head = encoding_read(&encoding, head);
    head_read(&said, content.size > HEAD_BYTES ? whole_words(head) : head);
    encoding_free(&encoding);
    outer_label_path(label, name);
    outer_label_add(label, &said, name.size > 0 ? "the first lines of" : "the first lines", name);
}

bool file_label_bind(const struct outer_label *label, enum tlp tlp, struct marks *marks, char reason[static INTAKE_REASON_BYTES]) {
    if (label->label.unknown[0]) {
        snprintf(reason, INTAKE_REASON_BYTES, "the marking \"%.50s\" in %.110s is not understood, so the file is not sent",
                 label->label.unknown, label->where);
        return false;
    }
    if (label->label.tlp > tlp_stricter(tlp, TLP_CLEAR)) {
        snprintf(reason, INTAKE_REASON_BYTES, "%s stands in %.110s, so the file cannot go as %s: send it under its own label",
                 tlp_name(label->label.tlp), label->where, tlp_name(tlp));
        return false;
    }
    unknown_markings_merge(marks, &label->label.marks);
    return true;
}
