/* pdf_words: the lines of a PDF, from the table of its words that `pdftotext -tsv` prints. The plain output of pdftotext drops a
   hyphen at the end of a line, and so makes names that are not in the document. Pure. */
#ifndef NODE_PDF_WORDS_H
#define NODE_PDF_WORDS_H

#include "crypto/bytes.h"

/* Appends the text, with an empty line after each block. */
void pdf_words_text(struct buf *out, struct bytes table);

#endif
