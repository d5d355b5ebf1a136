/* month_words: names of months in the languages whose column names are known (column_names.h). Pure. */
#ifndef NODE_MONTH_WORDS_H
#define NODE_MONTH_WORDS_H

#include "crypto/bytes.h"

/* "Jan", "January", "août": 1 to 12. Three letters suffice where they name one month; 0: no month, or two of them. */
unsigned month_of_word(struct bytes word);

#endif
