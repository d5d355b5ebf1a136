/* cover: the report that a title makes of a list, of pasted values or of any other input. It names the objects that went out, and
   has their strictest label and restrictions (marking_derive), since its words describe them. The same words and objects give
   the same report. Pure. */
#ifndef NODE_COVER_H
#define NODE_COVER_H

#include "node/formats/text/input.h"

#define COVER_PARTS_MAX     10000 /* that the report names; more do not fit into a block */
#define COVER_TITLE_BYTES   512
#define COVER_SUMMARY_BYTES 16384
#define COVER_SOURCE_BYTES  2048

/* `source` is a name, or an address that begins with http:// or https://. */
struct cover_words {
    struct bytes title, summary, source;
};
/* Null, or what is wrong with them. All may be empty: then no report is wanted. */
const char *cover_words_fault(const struct cover_words *words);

/* Zero-initialise. */
struct cover {
    /* Each: the label (TLP_NONE: dropped), the size of the id, the id, the size of the marks (2 bytes), the marks. */
    struct buf parts;
    size_t count;      /* that were not dropped */
    uint64_t left_out; /* parts beyond COVER_PARTS_MAX, which bind the report too, by these two: */
    enum tlp left_out_tlp;
    struct buf left_out_marks;
    size_t at; /* where the last drop was: refusals come in the order of the items */
};
void cover_free(struct cover *cover);

void cover_add(struct cover *cover, const struct item *item);
/* The object did not go out after all. A value can be guessed from its id, so the report must not name it. */
void cover_drop(struct cover *cover, struct bytes id);
/* Adds the restrictions of all parts to *marks, which then points into the cover, and returns their strictest label. */
enum tlp cover_terms(const struct cover *cover, struct marks *marks);
/* Passes the report to options->accept, unless there is no title or no part. Returns the result of that, or ERR_MEMORY. */
enum err cover_deliver(const struct cover *cover, const struct intake_options *options, const struct cover_words *words);

#endif
