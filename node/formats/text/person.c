#include "node/formats/text/person.h"

#include <string.h>

#define EXCERPT_BYTES 150

/* size limit of a word that is converted to its spelling-independent search key; a longer word is truncated */
#define WORD_BYTES 96

/* --- letters: their plain Latin equivalents --- */

/* Plain ASCII spellings of the Latin letters U+00C0 to U+017F. */
static const char *const latin[] = {
    "a", "a", "a", "a", "a", "a", "a", "c", "e", "e", "e", "e", "i", "i", "i", "i", "d", "n", "o", "o", "o", "o", "o", "",
    "o", "u", "u", "u", "u", "y", "t", "s", "a", "a", "a", "a", "a", "a", "a", "c", "e", "e", "e", "e", "i", "i", "i", "i",
    "d", "n", "o", "o", "o", "o", "o", "",  "o", "u", "u", "u", "u", "y", "t", "y", "a", "a", "a", "a", "a", "a", "c", "c",
    "c", "c", "c", "c", "c", "c", "d", "d", "d", "d", "e", "e", "e", "e", "e", "e", "e", "e", "e", "e", "g", "g", "g", "g",
    "g", "g", "g", "g", "h", "h", "h", "h", "i", "i", "i", "i", "i", "i", "i", "i", "i", "i", "i", "i", "j", "j", "k", "k",
    "k", "l", "l", "l", "l", "l", "l", "l", "l", "l", "l", "n", "n", "n", "n", "n", "n", "n", "n", "n", "o", "o", "o", "o",
    "o", "o", "o", "o", "r", "r", "r", "r", "r", "r", "s", "s", "s", "s", "s", "s", "s", "s", "t", "t", "t", "t", "t", "t",
    "u", "u", "u", "u", "u", "u", "u", "u", "u", "u", "u", "u", "w", "w", "y", "y", "y", "z", "z", "z", "z", "z", "z", "s"};

/* Latin spellings of the lower-case Cyrillic letters from U+0430 on (a capital's code point is 32 lower), then of those from U+0450
   on. */
static const char *const cyrillic[] = {"a", "b", "v", "g", "d", "e", "zh", "z",  "i",  "i",  "k", "l",  "m", "n", "o",  "p",
                                       "r", "s", "t", "u", "f", "h", "ts", "ch", "sh", "sh", "",  "i",  "",  "e", "iu", "ia",
                                       "e", "e", "d", "g", "e", "z", "i",  "i",  "i",  "l",  "n", "ch", "k", "i", "u",  "dz"};

/* Latin spellings of the Greek letters from U+03B1 on. */
static const char *const greek[] = {"a", "v", "g", "d", "e", "z", "i", "th", "i",  "k", "l", "m", "n", "x", "o",
                                    "p", "r", "s", "s", "t", "u", "f", "h",  "ps", "o", "i", "u", "o", "u", "o"};

#define COUNT(table) (sizeof(table) / sizeof *(table))

/* Returns the ASCII spelling of a Latin, Greek or Cyrillic letter; "" if the letter is dropped; null for any other character. */
static const char *plain(uint32_t letter) {
    if (letter >= 0xc0 && letter < 0xc0 + COUNT(latin)) return latin[letter - 0xc0];
    if (letter >= 0x410 && letter < 0x430) letter += 32;
    if (letter >= 0x400 && letter < 0x410) letter += 80;
    if (letter >= 0x430 && letter < 0x430 + COUNT(cyrillic)) return cyrillic[letter - 0x430];
    if (letter >= 0x391 && letter < 0x3aa) letter += 32;
    if (letter >= 0x386 && letter < 0x390) return &"a\0?\0e\0i\0i\0?\0o\0?\0u\0o"[2 * (letter - 0x386)];
    if (letter >= 0x3ac && letter < 0x3b0) return &"a\0e\0i\0i"[2 * (letter - 0x3ac)];
    if (letter >= 0x3b1 && letter < 0x3b1 + COUNT(greek)) return greek[letter - 0x3b1];
    return letter >= 0x300 && letter < 0x370 ? "" : NULL; /* combining accents are dropped */
}

/* --- the next character --- */

static int digit(uint8_t byte) {
    return byte >= '0' && byte <= '9' ? byte - '0' : (byte | 0x20) >= 'a' && (byte | 0x20) <= 'f' ? (byte | 0x20) - 'a' + 10 : -1;
}

/* Decodes an escape such as "\u00fc" at the start of the text; 0 if there is none. */
static uint32_t escaped(struct bytes text) {
    uint32_t letter = 0;
    if (text.size < 6 || text.data[0] != '\\' || text.data[1] != 'u') return 0;
    for (size_t i = 2; i < 6; i++) {
        int value = digit(text.data[i]);
        if (value < 0) return 0;
        letter = letter << 4 | (uint32_t)value;
    }
    return letter;
}

/* Takes the next character off the start of the text. Invalid UTF-8, and JSON escapes of a line ending or tab, count as a space. */
static uint32_t next(struct bytes *text) {
    const uint8_t *at = text->data;
    uint32_t letter = escaped(*text);
    size_t size = letter ? 6 : 1;
    if (!letter && at[0] == '\\' && text->size > 1 && (at[1] == 'n' || at[1] == 'r' || at[1] == 't')) {
        letter = ' ';
        size = 2;
    }
    if (!letter) {
        letter = at[0] < 0x80 ? at[0] : ' ';
        if (at[0] >= 0xc2 && at[0] < 0xe0 && text->size > 1 && (at[1] & 0xc0) == 0x80) {
            letter = (at[0] & 0x1fu) << 6 | (at[1] & 0x3fu);
            size = 2;
        } else if (at[0] >= 0xe0 && at[0] < 0xf0 && text->size > 2 && (at[1] & 0xc0) == 0x80 && (at[2] & 0xc0) == 0x80) {
            letter = (at[0] & 0x0fu) << 12 | (at[1] & 0x3fu) << 6 | (at[2] & 0x3fu);
            size = 3;
        }
    }
    *text = bytes_of(at + size, text->size - size);
    return letter;
}

/* Takes the next word off *text, and writes it to `word` in plain Latin letters and digits. Returns its length; 0 at the text's
   end. */
static size_t word_next(struct bytes *text, char word[static WORD_BYTES]) {
    size_t size = 0;
    while (text->size > 0) {
        uint32_t letter = next(text);
        char one[2] = {(char)(letter < 0x80 ? letter | (letter >= 'A' && letter <= 'Z' ? 0x20 : 0) : 0), 0};
        bool simple = (one[0] >= 'a' && one[0] <= 'z') || (one[0] >= '0' && one[0] <= '9');
        const char *put = simple ? one : letter < 0x80 ? NULL : plain(letter);
        if (!put && letter == '\'') put = ""; /* drop apostrophes, as in O'Neill */
        if (!put && size > 0) break;
        for (; put && *put && size < WORD_BYTES; put++) word[size++] = *put;
    }
    return size;
}

/* --- keys: one normal form for all spellings of a name --- */

static const struct {
    const char *from, *to;
} ALIKE[] = {{"sch", "s"}, {"ae", "a"}, {"oe", "o"}, {"ue", "u"}, {"sh", "s"}, {"ch", "h"}, {"kh", "h"},
             {"zh", "z"},  {"ts", "z"}, {"tz", "z"}, {"ph", "f"}, {"th", "t"}, {"ck", "k"}, {"ou", "u"},
             {"y", "i"},   {"j", "i"},  {"w", "v"},  {"c", "k"},  {"q", "k"},  {"x", "ks"}};

static size_t key_of(char key[static PERSON_KEY_BYTES], const char *word, size_t size) {
    size_t length = 0;
    for (size_t at = 0; at < size && length + 2 < PERSON_KEY_BYTES;) {
        const char single[2] = {word[at], 0}, *to = single;
        size_t taken = 1;
        for (size_t i = 0; i < COUNT(ALIKE); i++) {
            if (ALIKE[i].from[0] != word[at]) continue;
            size_t from = strlen(ALIKE[i].from);
            if (from > size - at || memcmp(word + at, ALIKE[i].from, from) != 0) continue;
            to = ALIKE[i].to;
            taken = from;
            break;
        }
        for (; *to; to++)
            if (length == 0 || key[length - 1] != *to || (*to >= '0' && *to <= '9'))
                key[length++] = *to; /* a doubled letter is written to the search key only once, so that "Anna" matches "Ana" */
        at += taken;
    }
    key[length] = 0;
    return length;
}

/* True if the words differ by at most one inserted, deleted or replaced letter, or one transposition. */
static bool nearly(const char *a, size_t a_size, const char *b, size_t b_size) {
    size_t same = 0, end = 0;
    if (a_size > b_size) return nearly(b, b_size, a, a_size);
    if (b_size - a_size > 1) return false;
    while (same < a_size && a[same] == b[same]) same++;
    while (end < a_size - same && a[a_size - 1 - end] == b[b_size - 1 - end]) end++;
    size_t rest = a_size - same - end;
    if (b_size > a_size) return rest == 0;
    return rest <= 1 || (rest == 2 && a[same] == b[same + 1] && a[same + 1] == b[same]);
}

/* --- quick filter: a word's set of letters rules out most words --- */

#define LETTER(letter) (1u << ((letter) - 'a'))
#define DIGIT          (1u << 26)
/* flag for a byte that may belong to a word, but whose letter is known only after decoding: a backslash, an apostrophe or a
   non-ASCII byte */
#define SPECIAL (1u << 27)

#define BOTH(letter, bits) [(letter)] = (bits), [(letter) - 'a' + 'A'] = (bits)

/* For each ASCII character, a bit set of the letters that it may become in a word's spelling-independent search key. 0: the
   character separates words. */
static const uint32_t GIVES[128] = {
    BOTH('a', LETTER('a')), BOTH('b', LETTER('b')), BOTH('c', LETTER('k')), BOTH('d', LETTER('d')),
    BOTH('e', LETTER('e')), BOTH('f', LETTER('f')), BOTH('g', LETTER('g')), BOTH('h', LETTER('h')),
    BOTH('i', LETTER('i')), BOTH('j', LETTER('i')), BOTH('k', LETTER('k')), BOTH('l', LETTER('l')),
    BOTH('m', LETTER('m')), BOTH('n', LETTER('n')), BOTH('o', LETTER('o')), BOTH('p', LETTER('p') | LETTER('f')),
    BOTH('q', LETTER('k')), BOTH('r', LETTER('r')), BOTH('s', LETTER('s')), BOTH('t', LETTER('t') | LETTER('z')),
    BOTH('u', LETTER('u')), BOTH('v', LETTER('v')), BOTH('w', LETTER('v')), BOTH('x', LETTER('k') | LETTER('s')),
    BOTH('y', LETTER('i')), BOTH('z', LETTER('z')), ['0'] = DIGIT,          ['1'] = DIGIT,
    ['2'] = DIGIT,          ['3'] = DIGIT,          ['4'] = DIGIT,          ['5'] = DIGIT,
    ['6'] = DIGIT,          ['7'] = DIGIT,          ['8'] = DIGIT,          ['9'] = DIGIT,
    ['\\'] = SPECIAL,       ['\''] = SPECIAL};

static uint32_t gives(uint8_t byte) { return byte < 0x80 ? GIVES[byte] : SPECIAL; }

static uint32_t letters_of(const char *key) {
    uint32_t letters = 0;
    for (; *key; key++) letters |= *key >= 'a' ? LETTER(*key) : DIGIT;
    return letters;
}

/* One word of the name that is searched for, as its spelling-independent key. Some word of the text must match it. */
struct wanted {
    const char *key;
    size_t size;
    uint32_t letters;
    bool exact; /* the word must match without a typing error, because it is a number or is short */
};

static struct wanted wanted_of(const char *key) {
    struct wanted wanted = {.key = key, .size = strlen(key), .letters = letters_of(key)};
    wanted.exact = wanted.size <= 3 || *key <= '9';
    return wanted;
}

/* A quick test whether a word with this set of `letters` can match the wanted word. It may lack at most one of the wanted letters,
   since only one typing error is allowed. */
static bool may_be(const struct wanted *wanted, uint32_t letters) {
    const uint32_t missing = wanted->letters & ~letters;
    return missing == 0 || (!wanted->exact && (missing & (missing - 1)) == 0);
}

static bool word_is(const struct wanted *wanted, const char *word, size_t size) {
    char key[PERSON_KEY_BYTES];
    const size_t length = size > 2 ? key_of(key, word, size) : 0;
    if (length == 0) return false;
    if (length == wanted->size && memcmp(key, wanted->key, length) == 0) return true;
    return !wanted->exact && length > 3 && nearly(key, length, wanted->key, wanted->size);
}

/* Finds one word of the wanted name in the text, in any spelling. Returns the match's position, or one shortly before it; null if
   the word is absent. */
static const uint8_t *word_in(const struct wanted *wanted, struct bytes text) {
    const uint8_t *at = text.data, *const end = text.data + text.size;
    char word[WORD_BYTES];
    while (at < end) {
        const uint8_t *const first = at;
        uint32_t letters = 0, bits = 0;
        for (; at < end && (bits = gives(*at)) != 0 && bits != SPECIAL; at++) letters |= bits;
        size_t size = (size_t)(at - first);
        if (at < end && bits == SPECIAL) {
            struct bytes rest = bytes_of(first, (size_t)(end - first));
            letters = 0;
            size = word_next(&rest, word);
            at = rest.data;
            for (size_t i = 0; i < size; i++) letters |= gives((uint8_t)word[i]);
            if (!may_be(wanted, letters)) continue;
        } else {
            at++; /* skip the word separator */
            if (size < 3 || !may_be(wanted, letters)) continue;
            if (size > WORD_BYTES) size = WORD_BYTES;
            /* setting bit 0x20 makes a letter lower case, and leaves a digit unchanged */
            for (size_t i = 0; i < size; i++) word[i] = (char)(first[i] | 0x20);
        }
        if (word_is(wanted, word, size)) return first;
    }
    return NULL;
}

/* --- parsing a name --- */

/* Estimates how rare a word is, as its number of different letters. The rarest word of a name is searched for first, because it
   rules out most texts. */
static unsigned weight(const char *key) {
    unsigned weight = 0;
    for (uint32_t letters = letters_of(key) & (DIGIT - 1); letters; letters &= letters - 1) weight++;
    return weight;
}

bool person_parse(struct person *out, struct bytes name) {
    char word[WORD_BYTES], key[PERSON_KEY_BYTES];
    size_t size;
    out->count = 0;
    while (out->count < PERSON_WORDS_MAX && (size = word_next(&name, word)) > 0) {
        if (size <= 2 || key_of(key, word, size) == 0) continue;
        size_t at = out->count++;
        for (; at > 0 && weight(out->keys[at - 1]) < weight(key); at--) memcpy(out->keys[at], out->keys[at - 1], PERSON_KEY_BYTES);
        memcpy(out->keys[at], key, PERSON_KEY_BYTES);
    }
    return out->count > 0;
}

bool person_in(const struct person *person, struct bytes text) {
    for (size_t i = 0; i < person->count; i++) {
        const struct wanted wanted = wanted_of(person->keys[i]);
        if (!word_in(&wanted, text)) return false;
    }
    return true;
}

/* --- searching for the literal value --- */

static uint32_t small(uint32_t letter) { return letter >= 'A' && letter <= 'Z' ? letter | 0x20 : letter; }

static bool joins(uint32_t letter) {
    return (small(letter) >= 'a' && small(letter) <= 'z') || (letter >= '0' && letter <= '9') || letter >= 0x80;
}

static bool begins_with(struct bytes text, struct bytes value) {
    while (value.size > 0)
        if (text.size == 0 || small(next(&text)) != small(next(&value))) return false;
    if (text.size == 0) return true;
    uint32_t behind = next(&text);
    bool part = behind == '.' || behind == '-' || behind == '_' || behind == '@';
    return !joins(behind) && !(part && text.size > 0 && joins(next(&text)));
}

bool person_exact_in(struct bytes text, struct bytes value) {
    struct bytes rest = value;
    const uint32_t first = value.size > 0 ? small(next(&rest)) : 0;
    uint32_t before = ' ';
    while (text.size > 0 && value.size > 0) {
        const uint8_t *at = text.data, *const end = text.data + text.size;
        while (at < end && small(*at) != first && gives(*at) != SPECIAL) at++;
        if (at > text.data) before = at[-1];
        text = bytes_of(at, (size_t)(end - at));
        if (text.size == 0) break;
        bool inside = joins(before) || before == '.' || before == '-' || before == '_' || before == '+' || before == '@';
        if (!inside && begins_with(text, value)) return true;
        before = next(&text);
    }
    return false;
}

/* --- searching literally and as a name --- */

/* True if the value may be a person's name. An address or a number is not, and has no other spellings. */
static bool may_be_name(struct bytes value) {
    for (size_t i = 0; i < value.size; i++) {
        uint8_t byte = value.data[i];
        bool letter = (byte | 0x20) >= 'a' && (byte | 0x20) <= 'z';
        bool end = byte == '.' && (i + 1 == value.size || value.data[i + 1] == ' ');
        if (!letter && !end && byte < 0x80 && !strchr(" -',", byte)) return false;
    }
    return true;
}

void person_wanted_of(struct person_wanted *out, struct bytes value) {
    out->value = value;
    out->named = may_be_name(value) && person_parse(&out->person, value);
}

struct bytes person_excerpt(const struct person_wanted *wanted, struct bytes text) {
    const uint8_t *at = text.data, *end = text.data + text.size;
    if (wanted->named) {
        const struct wanted rarest = wanted_of(wanted->person.keys[0]);
        const uint8_t *found = word_in(&rarest, text);
        at = found ? found : at;
    } else {
        while (at < end && !begins_with(bytes_of(at, (size_t)(end - at)), wanted->value)) at++;
    }
    const uint8_t *from = at - text.data > EXCERPT_BYTES / 3 ? at - EXCERPT_BYTES / 3 : text.data;
    const uint8_t *until = end - from > EXCERPT_BYTES ? from + EXCERPT_BYTES : end;
    while (from < until && (*from & 0xc0) == 0x80) from++; /* do not start in the middle of a UTF-8 character */
    while (until > from && until < end && (*until & 0xc0) == 0x80) until--;
    return bytes_of(from, (size_t)(until - from));
}

bool person_mentioned(const struct person_wanted *wanted, struct bytes text) {
    return wanted->named ? person_in(&wanted->person, text) : person_exact_in(text, wanted->value);
}
