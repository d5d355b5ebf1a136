/* name_part: single words of names. Notes seldom repeat a whole name: they say "Mrs Müller", "MUELLER" or "Müllers Tochter". The
   hashes last only as long as the process. */
#ifndef NODE_NAME_PART_H
#define NODE_NAME_PART_H

#include "crypto/bytes.h"

struct name_part {
    uint64_t hash; /* the same whatever the word's case, accents or script */
    uint64_t stem; /* of the word without the "s" of a genitive; else the same as `hash` */
    bool small;    /* it begins with a lower-case letter */
    bool minor;    /* a title, or a word such as "von" */
};

/* Takes the next word of three letters or more off the text, whose JSON escapes are decoded. False at the text's end. */
bool name_part_next(struct name_part *out, struct bytes *text);

#endif
