/* month_words: names of months in the languages whose column names are known (column_names.h). Pure. */
#ifndef NODE_MONTH_WORDS_H
#define NODE_MONTH_WORDS_H

#include "crypto/bytes.h"

/* Returns 1 to 12 for a month's name ("Jan", "January", "août"). Three letters suffice if they are unambiguous. 0: no month, or an
   ambiguous one. */
unsigned month_of_word(struct bytes word);

#endif
