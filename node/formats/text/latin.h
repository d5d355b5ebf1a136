/* latin: the letters of all scripts as plain Latin letters. They come from letters.txt and from no library, because keys that are
   made from them travel and are stored. The table is read when the first letter beyond ASCII is met. Any thread may call. */
#ifndef NODE_LATIN_H
#define NODE_LATIN_H

#include "crypto/bytes.h"

enum latin_script {
    LATIN_GAP,   /* no letter or digit: it separates words */
    LATIN_MARK,  /* an accent or apostrophe: it belongs to the word, and is not written */
    LATIN_PLAIN, /* a Latin letter, or a digit of any script */
    LATIN_CYRILLIC,
    LATIN_GREEK,
    LATIN_ABJAD,    /* Arabic, Hebrew and Syriac, which leave most vowels out */
    LATIN_SYLLABLE, /* Chinese and Korean: each character is a syllable, and words may lack blanks between them */
    LATIN_OTHER,
    LATIN_NONE /* it has no Latin form; `text` is the letter itself in UTF-8 */
};

struct latin {
    char text[7];       /* lower case; zero-terminated */
    uint8_t script : 7; /* an enum latin_script */
    uint8_t small : 1;  /* it is a lower-case letter or a digit */
};

struct latin latin_of(uint32_t letter);
uint32_t latin_lower(uint32_t letter); /* returns the lower-case form of the letter, without converting it to Latin */

/* Takes the next character off a text that is not empty. JSON's escapes are decoded; invalid UTF-8 counts as a blank. */
uint32_t latin_next(struct bytes *text);

/* Release 0.3.0 took its letters from the system: on Debian 13 those of latin_of, on Debian 12 those of latin_former. */
struct latin latin_former(uint32_t letter);
bool latin_changed(uint32_t letter); /* do the two differ? */

#endif
