/* person: finds a name or an identifier in a text however it is written, and says how close the match is. It finds too much rather
   than too little: a person judges what it finds. Pure.

   Their normal forms are in identifier.h, name.h and passport.h, and the table of letters in latin.h. In node/formats/stix/,
   particulars.h derives them from an object, particular_terms.h gives what is indexed, and comparison_keys.h what two agencies
   compare. */
#ifndef NODE_PERSON_H
#define NODE_PERSON_H

#include "node/formats/text/identifier.h"
#include "node/formats/text/name.h"

#define PERSON_ENDING_WORDS 128

/* From the weakest match to the strongest. */
enum person_closeness {
    PERSON_ABSENT,
    PERSON_SHORTER_NAME, /* a record's name has two or more of the wanted words, and lacks others */
    PERSON_MORE_DIGITS,  /* the telephone number is there, but further groups of digits follow it */
    PERSON_SCATTERED,    /* the text has all longer words, but not together */
    PERSON_CONSONANTS,
    PERSON_NO_COUNTRY, /* the same telephone number, but one side does not name the country */
    PERSON_SPELLING,   /* one typing error in a word */
    PERSON_SAME_WORDS, /* in another order or script, or with other accents or blanks */
    PERSON_EXACT       /* the same text but for case; an identifier that shows its kind, with the same normal form */
};
/* A keyword for JSON ("same-consonants"), and words for people. */
const char *person_closeness_name(enum person_closeness closeness);
const char *person_closeness_text(enum person_closeness closeness);

/* A word of the wanted name, or two neighbours as one. */
struct person_word {
    char spelling[NAME_WORD_BYTES];
    size_t size;
    struct name_sounds sounds;
    enum latin_script script;
    unsigned words; /* a bit for each word of the name that it stands for */
    bool long_word; /* it has three letters or more, so it may be looked for by itself */
};

/* A value to search for in texts: literally, as a name if it may be one, and as each identifier that it may be. */
struct person_wanted {
    struct bytes value; /* the text to search for; not copied */
    bool named;
    uint32_t born; /* the date of birth that follows the name, as date_birth gives it; 0: none */
    size_t name_words;
    struct person_word words[2 * NAME_WORDS_MAX]; /* the name's words, then the pairs of neighbours */
    size_t word_count;
    /* What hit/no-hit would compare: the date of birth, and the name's keys. One word with a date has keys, but is not `named`. */
    uint32_t keyed_born;
    char keys[NAME_KEYS_MAX][NAME_KEY_BYTES];
    size_t key_count;
    /* For ruling texts out quickly. `anchor`: the index of the name's word with the most consonants; `anchor_classes`: the
       consonant classes that all its pronunciations have; `classes`: all consonant classes of the name. */
    size_t anchor;
    unsigned anchor_classes, classes;
    bool by_words; /* any text that contains the whole value also matches by the value's longer words */
    struct identifier identifiers[IDENTIFIER_GUESSES_MAX];
    size_t identifier_count;
    /* a bitmap of the last characters of `identifiers`, to rule texts out quickly (identifier_scan.h) */
    uint64_t endings[PERSON_ENDING_WORDS];
    /* the value's form shows it to be an identifier, namely identifiers[0], so that is no mere guess */
    bool evident;
};

void person_wanted_of(struct person_wanted *out, struct bytes value);

struct person_match {
    enum person_closeness closeness;
    const uint8_t *at; /* in the text */
};

/* The closest match in the text, whose JSON escapes (\u00fc) are decoded. `type` is the STIX type of the object that has the text,
   or empty. In records of persons and accounts, short words and parts of names count too; in other texts they would be chance. */
struct person_match person_find(const struct person_wanted *wanted, struct bytes text, struct bytes type);
bool person_mentioned(const struct person_wanted *wanted, struct bytes text);
bool person_record_type(struct bytes type);
/* How a person who has this name and date of birth would meet the wanted one in hit/no-hit (comparison_keys.h); PERSON_ABSENT: not
   at all. */
enum person_closeness person_keys_meet(const struct person_wanted *wanted, struct bytes name, uint32_t born);

/* True if the text has the value itself as a whole word: a match of PERSON_EXACT. */
bool person_exact_in(struct bytes text, struct bytes value);

/* For a text that matches: the words around the match, for a person to judge. */
struct bytes person_excerpt(const struct person_wanted *wanted, struct bytes text);
/* The same for a match that is known; null: the text's beginning. */
struct bytes person_passage(struct bytes text, const uint8_t *match);

/* What the search for this value cannot find, as a sentence for the user; null: nothing needs saying. */
const char *person_caveat(const struct person_wanted *wanted);

/* --- person_name.c, for person.c --- */

void person_name_prepare(struct person_wanted *out, const struct name *name);
struct person_match person_name_find(const struct person_wanted *wanted, struct bytes text, bool record);

#endif
