/* name: a person's name as words in Latin letters, and the keys that the spellings of a word share. Pure. */
#ifndef NODE_NAME_H
#define NODE_NAME_H

#include "node/formats/text/latin.h"

#define NAME_WORDS_MAX   8
#define NAME_WORD_BYTES  64 /* a longer word is cut; likewise its keys */
#define NAME_SOUND_BYTES 24
#define NAME_SOUNDS_MAX  11 /* 8 of the letters, and 3 of other spellings */

struct name_word {
    char latin[NAME_WORD_BYTES]; /* zero-terminated */
    size_t size;
    const uint8_t *at; /* where it begins in the text */
    /* the script of the word's last letter that is not Latin; LATIN_NONE if any letter has no Latin form */
    enum latin_script script;
    bool small;      /* it begins with a lower-case letter or a digit */
    bool hyphenated; /* a hyphen joins it to the word before */
    bool apart;      /* a quote, bracket or other sign that no name contains stands before it */
};

/* Takes the next word off the text. Each Chinese or Korean syllable is a word. False at the text's end. */
bool name_word_next(struct name_word *out, struct bytes *text);
/* The two as one word: "Jong" and "Un", "Abdul" and "Rahman". */
struct name_word name_word_joined(const struct name_word *first, const struct name_word *second);
/* True for an initial, a title, or a word such as "von" or "al", which many leave out. */
bool name_word_minor(const struct name_word *word);

/* A name's words, without the minor ones. Those that are also names ("Ben", "Le") stay if the name has only one other word. */
struct name {
    struct name_word words[NAME_WORDS_MAX];
    size_t count;
    struct bytes text; /* what the words were read from; may be empty */
};
/* False: the text has no such word, or has digits or signs that no name has. */
bool name_read(struct name *out, struct bytes text) MUST_USE;
/* Reads the name again by latin_former. False: that changes no letter, or it was no name then. */
bool name_read_former(struct name *out, const struct name *name) MUST_USE;

/* Writes the name's letters as they are written, in lower case, with one blank for any ASCII signs between words. No table of Latin
   letters or of sounds has a part in it. A longer text is cut. */
#define NAME_WRITTEN_BYTES 256
void name_written(char out[static NAME_WRITTEN_BYTES], const struct name *name);

/* Splits "Anna Example, born 4 March 1980" or a passport's machine-readable lines into the name and the date
   (date_birth). Without a date, *born is 0 and the name is the
   whole text. False: the date can be read in two ways. */
bool name_split_birth(struct bytes text, struct bytes *name, uint32_t *born) MUST_USE;

/* --- name_sound.c --- */

/* The word with letters that stand for each other made alike: "Mueller" and "Müller" give "muler". Returns its length. */
size_t name_spelling(char out[static NAME_WORD_BYTES], const char *latin, size_t size);

/* The word's consonants, by the classes P T K F S M N L R H: "Muhammad", "Mohamed" and "محمد" give "MHMT". A word has several
   readings if languages differ on a letter, as on "ch", "j" and "w"; the English one comes first. Greek
   and Cyrillic words have those of their passports' spellings too. Two words sound alike if they
   share a reading. */
struct name_sounds {
    char list[NAME_SOUNDS_MAX][NAME_SOUND_BYTES];
    size_t count;
    size_t own; /* the first so many are those of the word's own letters */
};
void name_sounds(struct name_sounds *out, const struct name_word *word);

/* The keys of a whole name: the sounds of any two of its words, in a fixed order ("KTP MHMT"); of a single word, its own. Visits
   each once: first up to 32 of its own letters, then those of other spellings, of name_read_former, and of words that the Arabic
   article joins. */
#define NAME_KEYS_MAX  56
#define NAME_KEY_BYTES (2 * NAME_SOUND_BYTES)
typedef void name_key_visit(void *context, const char *key);
void name_keys(const struct name *name, name_key_visit *visit, void *context);

/* Writes the spellings of all words in alphabetical order: equal for names that differ only in order, case, accents or script. */
#define NAME_SORTED_BYTES (NAME_WORDS_MAX * NAME_WORD_BYTES + 1)
void name_sorted(char out[static NAME_SORTED_BYTES], const struct name *name);

#endif
