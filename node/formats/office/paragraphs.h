/* paragraphs: the text of an Office file's parts other than cells: a Word document with its headers, footers, notes and comments,
   text boxes, diagrams, and the file's properties. Pure. */
#ifndef NODE_PARAGRAPHS_H
#define NODE_PARAGRAPHS_H

#include "node/formats/office/conversion.h"
#include "node/formats/office/package.h"

/* Reads a Word document: its body, and then paragraphs_others. */
enum err paragraphs_word(struct conversion *out, struct package *package);

/* Reads the parts of a workbook that are no sheets. For tables, only their labels count. */
enum err paragraphs_others(struct conversion *out, struct package *package);

#endif
