/* person: finds a name in a text however it is written: in another order, without accents, transliterated (Latin, Greek, Cyrillic),
   or with a typing error. It finds too much rather than too little: a person judges what it finds. Pure. */
#ifndef NODE_PERSON_H
#define NODE_PERSON_H

#include "crypto/bytes.h"

#define PERSON_WORDS_MAX 8
#define PERSON_KEY_BYTES 32

/* The words of a name, rarest first, each as a key that all its spellings share. */
struct person {
    char keys[PERSON_WORDS_MAX][PERSON_KEY_BYTES];
    size_t count;
};

/* Splits a name into words to search for. False if it has no word of three or more letters. Shorter words ("de", "J.") are
   ignored. */
bool person_parse(struct person *out, struct bytes name);

/* True if the text contains all words of the person's name. JSON escapes (\u00fc) are decoded. Any character other than a letter or
   digit separates words. */
bool person_in(const struct person *person, struct bytes text);

/* True if the text contains the value itself as a whole word, ignoring case. */
bool person_exact_in(struct bytes text, struct bytes value);

/* A value to search for in texts: literally, and as a name if it may be one. */
struct person_wanted {
    struct bytes value; /* the text to search for; not copied */
    struct person person;
    bool named;
};

void person_wanted_of(struct person_wanted *out, struct bytes value);
bool person_mentioned(const struct person_wanted *wanted, struct bytes text);
/* For a text that matches: the words around the match, for a person to judge. */
struct bytes person_excerpt(const struct person_wanted *wanted, struct bytes text);

#endif
