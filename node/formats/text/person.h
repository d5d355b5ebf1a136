/* person: finds a name in a text however it is written: in another order, without accents, transliterated (Latin, Greek, Cyrillic),
   or with a typing error. It finds too much rather than too little: a person judges what it finds. Pure. */
#ifndef NODE_PERSON_H
#define NODE_PERSON_H

#include "crypto/bytes.h"

#define PERSON_WORDS_MAX 8
#define PERSON_KEY_BYTES 32

/* The words of a name, each as the key under which its spellings are alike; the rarest first. */
struct person {
    char keys[PERSON_WORDS_MAX][PERSON_KEY_BYTES];
    size_t count;
};

/* False: there is no word of three letters or more in it. Shorter ones ("de", "J.") are passed over. */
bool person_parse(struct person *out, struct bytes name);

/* Does the text contain all the words? JSON escapes (\u00fc) are decoded. Any character other than a letter or digit separates
   words. */
bool person_in(const struct person *person, struct bytes text);

/* Does the value itself stand in the text, as a word of its own, in small or large letters? */
bool person_said(struct bytes text, struct bytes value);

/* A value that is looked for in texts: as it stands, and as a name where it may be one. */
struct person_wanted {
    struct bytes value; /* a view */
    struct person person;
    bool named;
};

void person_wanted_of(struct person_wanted *out, struct bytes value);
bool person_told(const struct person_wanted *wanted, struct bytes text);
/* The words around it, for a person who judges: of a text that tells of it. */
struct bytes person_excerpt(const struct person_wanted *wanted, struct bytes text);

#endif
