/* textlabel: the label that a text gives itself, wherever in it that stands: in a banner, a subject, a footer or a sentence. Of
   several labels the strictest counts, but not those of a legend (legend.h). Pure. */
#ifndef NODE_TEXTLABEL_H
#define NODE_TEXTLABEL_H

#include "node/formats/markings/scheme.h"

#define TEXTLABEL_UNKNOWN_BYTES 200

/* Zeros: no label. */
struct textlabel {
    enum tlp tlp;
    unsigned colours; /* a bit for each enum tlp that was named */
    struct marks marks;
    char unknown[TEXTLABEL_UNKNOWN_BYTES + 1]; /* the first marking that is not understood */
};

/* Adds the labels of a running text. A word such as "secret" counts only in capitals, and where it stands by itself. Returns
   whether there are any. */
bool textlabel_read(struct textlabel *label, struct bytes text);
/* The same for a place where labels are expected, such as a page's header. There, such a word counts in any case. */
bool textlabel_banner(struct textlabel *label, struct bytes text);
/* Only TLP and PAP, which is many times faster. */
bool textlabel_tags(struct textlabel *label, struct bytes text);

/* The same for a read-me. Its sentences count only near its beginning, and a legend of all colours does not. */
bool textlabel_readme(struct textlabel *label, struct bytes text);
/* The same for the name of one file or folder, in which a marking also counts as people write it there: "iocs_TLP-RED.csv",
   "TLP-Rot", "TLP_A", "AMBER_iocs.csv". */
bool textlabel_name(struct textlabel *label, struct bytes name);
/* The same for a cell or a JSON value, which may be a list. `scheme` is what its place, called `name`, says about it. In any place
   a value counts that is wholly a marking, such as "TLP:RED"; the domain "tlp.red" is none. Returns textlabel_said. */
bool textlabel_value(struct textlabel *label, enum scheme_name scheme, struct bytes name, struct bytes value);
/* A quick test: false if the text cannot have a TLP or PAP marking. */
bool textlabel_possible(struct bytes text);

/* Does it name all four colours, as an explanation of TLP does? */
bool textlabel_legend(const struct textlabel *label);

void textlabel_merge(struct textlabel *label, const struct textlabel *more);
bool textlabel_said(const struct textlabel *label);
/* Does it say more than the label `tlp`? */
bool textlabel_beyond(const struct textlabel *label, enum tlp tlp);

/* Writes "TLP:RED; PAP:AMBER", which textlabel_read and a table's column of markings read back. */
void textlabel_put(struct buf *out, const struct textlabel *label);

/* A marking binds in whatever code page it was saved. Returns the line so that one in it can be read (encoding_legible). The
   functions above do that themselves. */
struct bytes textlabel_legible(struct buf *room, struct bytes line);

#endif
