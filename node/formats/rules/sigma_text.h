/* sigma_text: Sigma's rules (specification 2.0), one YAML document each. Pure. */
#ifndef NODE_SIGMA_TEXT_H
#define NODE_SIGMA_TEXT_H

#include "node/formats/rules/rule.h"

#define SIGMA_TEXT_BYTES 256

/* Longer texts are cut; "": the rule has none. */
struct sigma_rule {
    char title[SIGMA_TEXT_BYTES + 1], id[SIGMA_TEXT_BYTES + 1], name[SIGMA_TEXT_BYTES + 1];
    struct textlabel label; /* of all but its detection, and of its comments */
    unsigned faulty;        /* a bit for each optional key that pySigma would refuse, and that sigma_put turns into a comment */
};

bool sigma_likely(struct bytes head);
/* Cuts the next document off `text`, and adds the number of lines to *lines. */
struct bytes sigma_document(struct bytes *text, uint64_t *lines);
/* Has it nothing but comments? */
bool sigma_blank(struct bytes document);

/* Adds the labels of all but its detection, for what a rule looks for may be a label that is not its own. */
void sigma_labels_read(struct textlabel *label, struct bytes document);

/* Reads and checks one document. A filter, a correlation and a part of a collection (sigma_collection.h) mean nothing without
   other rules, and are refused. */
bool sigma_read(struct sigma_rule *out, struct bytes document, struct budget *budget, struct rule_fault *fault);
/* Writes a document that was read, with another id or name where that is not null. Read the result to know that it has them. */
void sigma_put(struct buf *out, struct bytes document, unsigned faulty, const char *id, const char *name);
/* The first of these keys. */
const char *sigma_faulty_key(unsigned faulty);

#endif
