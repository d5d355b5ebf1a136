/* letter_words: a letter is written as a template, which names each of its own texts by an id: "<th>{letter.line.from}". A value
   may follow the id: in {letter.missed.node|1a2b3c4d} it takes the place of {value} in the text, and it stands alone if there is no
   text of that id. The command line fills the template in English, and the console from its catalogues
   (node/apps/console/pages/letter.js). Stored text cannot name an id, because its braces are escaped. Pure. */
#ifndef NODE_LETTER_WORDS_H
#define NODE_LETTER_WORDS_H

#include "crypto/bytes.h"

void letter_text_put(struct buf *out, struct bytes text); /* appends stored text, as HTML */
void letter_own_put(struct buf *out, struct bytes text);  /* the same for a text that has ids */
/* Appends a word of a fixed list, such as "alert.kind." and "wanted", with the `words` to show if no catalogue has it. */
void letter_code_put(struct buf *out, const char *list, struct bytes code, struct bytes words);

const char *letter_words(const char *id); /* the English text; "" if there is none */
void letter_english(struct buf *letter);  /* fills a template */

#endif
