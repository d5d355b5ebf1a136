/* text_keys: keys by which an index can tell where person_find (person.h) need not look. A text that matches always has keys that
   text_keys_where asks for; a text that has them need not match. Pure. */
#ifndef NODE_TEXT_KEYS_H
#define NODE_TEXT_KEYS_H

#include "node/formats/text/person.h"

#define TEXT_KEYS_VERSION 2 /* raise it when a text gets other keys, or person_find matches in a new way */

/* Takes the next piece off a text: all up to a quotation mark. No word, name or identifier reaches across one. */
struct bytes text_keys_piece(struct bytes *text);

/* Visits the *seeds* of one piece, perhaps some twice. A seed is a key, or a word that stands for its many keys, so that an index
   need make those only once. `record`: the text is of a type for which person_record_type holds. */
typedef void text_key_visit(void *context, struct bytes key);
void text_keys_of(struct bytes piece, bool record, text_key_visit *visit, void *context);
/* Visits the keys of a seed. */
void text_keys_expand(struct bytes seed, text_key_visit *visit, void *context);
/* May text_keys_expand have made this key of a word? Every other key is its own seed. */
bool text_keys_of_word(struct bytes key);
/* The keys of a piece that is an id or a time stamp. It is found as it is written, and its parts are not taken for names or
   numbers. */
void text_keys_literal(struct bytes piece, text_key_visit *visit, void *context);
/* The keys of a person whom an object describes, for person_keys_meet. */
void text_keys_person(struct bytes name, uint32_t born, text_key_visit *visit, void *context);

/* For an index over 64 sets of texts: the callback `places` returns a bit for each set that has `key`, and text_keys_where returns
   a bit for each set that may contain a match for `wanted`. */
typedef uint64_t text_key_places(void *context, struct bytes key);
uint64_t text_keys_where(const struct person_wanted *wanted, text_key_places *places, void *context);
/* The same for the JSON texts that have this string, in any case. */
uint64_t text_keys_string_where(struct bytes string, text_key_places *places, void *context);

#endif
