/* extract: the values that a report tells of, each with the sentence around it. Pure. */
#ifndef NODE_EXTRACT_H
#define NODE_EXTRACT_H

#include "gossip/records/item.h"

#define EXTRACT_SENTENCE_BYTES 400

/* `defanged`: written so that nobody follows it by accident (refang.h). `sentence`: on one line, at most EXTRACT_SENTENCE_BYTES.
   Views end with the call. */
typedef void extract_found(void *context, struct observable value, bool defanged, struct bytes sentence);

/* Reports each value at its first occurrence. A value is any text that could be published as written, except a file name. */
enum err extract_text(struct bytes text, extract_found *found, void *context) MUST_USE;

/* The text of an HTML page: without tags, scripts and styles, with a line end for each block. */
enum err extract_html(struct buf *out, struct bytes page) MUST_USE;

#endif
