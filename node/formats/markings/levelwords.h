/* levelwords: names of national and alliance levels in words ("NATO RESTRICTED", "VS - Nur für den Dienstgebrauch"), as the levels
   of gossip/records/marks.h. A word that several authorities use ("SECRET") is a level that is not understood. Pure. */
#ifndef NODE_LEVELWORDS_H
#define NODE_LEVELWORDS_H

#include "node/formats/markings/scheme.h"

/* Recognises a text that is exactly a classification level's name. The text must be normalised by fold()
   (node/formats/text/fold.h). */
enum scheme_said levelwords_read(const char *folded, struct marks *marks) MUST_USE;

/* Finds the name of a classification level, such as "NATO RESTRICTED", inside a longer text. `text` is the text as written,
   `folded` the same text normalised by fold(). A name that is also an ordinary English word is recognised only in capitals. */
enum scheme_said levelwords_within(struct bytes text, const char *folded, struct marks *marks) MUST_USE;

/* Writes the name of a level, which levelwords_read reads back if it knows the level. */
void levelwords_put(struct buf *out, const struct marks_level *level);

#endif
