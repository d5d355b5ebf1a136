/* fold: a text made comparable whatever its case, spaces and punctuation: words in lower case, one space between them. Pure. */
#ifndef NODE_FOLD_H
#define NODE_FOLD_H

#include "crypto/bytes.h"

/* Writes the text as lower-case words with single spaces. Letters and digits are kept, also non-ASCII ones; anything else separates
   words, including no-break spaces and dashes. With `camel`, so does a change from lower to upper case ("tlpMarking"). The result
   is zero-terminated. False: `out` was too small and is truncated. */
bool fold(char *out, size_t room, struct bytes text, bool camel);

/* The same without `camel`, and the punctuation of East Asian scripts separates words too, such as the wide colon U+FF1A. */
bool fold_wide(char *out, size_t room, struct bytes text);

/* The same as fold(), and Greek and Cyrillic are in lower case too, Greek without accents, and Arabic without vowel signs and with
   a plain alef. For words of the program's own; the index's terms are made by fold(). */
bool fold_scripts(char *out, size_t room, struct bytes text, bool camel);

/* Finds these whole words in folded text; null if they are absent. */
const char *fold_find(const char *folded, const char *words);
/* Is the folded text one of these phrases, which bars separate? An empty one is not. */
bool fold_among(const char *phrases, const char *folded);

#endif
