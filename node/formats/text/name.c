#include "node/formats/text/name.h"

#include "node/formats/text/blanks.h"
#include "node/formats/text/date.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/passport.h"

#include <unistr.h>

#define MINOR_WORDS    "al el ul ud ad de del della der den des dos das von vom zu ter ibn bint bn ould mr mrs ms dr prof jr sr"
#define MINOR_OR_NAMES "ben bin van le la do da di du ten"

/* --- words --- */

static bool among(const char *words, const struct name_word *word) {
    return word->size <= 5 && word->script != LATIN_SYLLABLE && word->size > 0 && fold_find(words, word->latin);
}

static void letter_put(struct name_word *word, struct latin latin) {
    /* Greek "αυ" and "ευ" are spoken with a v. */
    if (latin.script == LATIN_GREEK && latin.text[0] == 'u' && word->size > 0 && strchr("ae", word->latin[word->size - 1]))
        latin.text[0] = 'v';
    /* Arabic and Hebrew omit vowels. An "e" is inserted after these consonants, so that an s followed by an h, for example, is not
       read as the one sound "sh". */
    if (latin.script == LATIN_ABJAD && latin.text[0] && !latin.text[1] && strchr("stkpdzg", latin.text[0])) latin.text[1] = 'e';
    const size_t size = strlen(latin.text);
    if (word->size + size >= NAME_WORD_BYTES) return;
    memcpy(word->latin + word->size, latin.text, size);
    word->size += size;
    if (latin.script != LATIN_PLAIN && word->script != LATIN_NONE) word->script = latin.script;
}

static bool hyphen(uint32_t letter) { return letter == '-' || letter == 0x2010 || letter == 0x2011; }
/* May this sign stand between the words of a name? "<" does in passports. Beyond ASCII: blanks, dashes, and the dots and commas of
   other scripts. */
static bool between_words(uint32_t letter) { return letter >= 0x80 || (letter != 0 && strchr(" -,.<\t", (int)letter)); }

static struct latin letter_of(uint32_t letter, bool former) { return former ? latin_former(letter) : latin_of(letter); }

/* Takes the ASCII letters and digits that continue a word, as letter_put would. Most of a text goes this way. */
static void ascii_take(struct name_word *word, struct bytes *text) {
    size_t taken = 0, size = word->size;
    for (; taken < text->size; taken++) {
        const uint8_t byte = text->data[taken], lower = byte | 0x20;
        if ((lower < 'a' || lower > 'z') && (byte < '0' || byte > '9')) break;
        if (size + 1 < NAME_WORD_BYTES) word->latin[size++] = (char)lower;
    }
    word->size = size;
    *text = bytes_of(text->data + taken, text->size - taken);
}

static bool word_next(struct name_word *out, struct bytes *text, bool former) {
    out->size = 0;
    out->script = LATIN_PLAIN;
    out->hyphenated = out->apart = false;
    for (bool begun = false; text->size > 0;) {
        const struct bytes before = *text;
        if (before.data[0] == ' ' && out->size > 0) break;
        const uint32_t letter = latin_next(text);
        const struct latin latin = letter_of(letter, former);
        if (latin.script == LATIN_MARK) continue;
        if (out->size > 0 && (latin.script == LATIN_GAP || latin.script == LATIN_SYLLABLE)) {
            *text = before;
            break;
        }
        if (latin.script == LATIN_GAP) {
            out->hyphenated = hyphen(letter);
            out->apart |= !between_words(letter);
            begun = false;
            continue;
        }
        if (!begun) {
            out->at = before.data;
            out->small = latin.small;
        }
        begun = true;
        letter_put(out, latin);
        if (latin.script == LATIN_SYLLABLE && out->size > 0) break;
        ascii_take(out, text);
    }
    out->latin[out->size] = 0;
    return out->size > 0;
}

bool name_word_next(struct name_word *out, struct bytes *text) { return word_next(out, text, false); }

struct name_word name_word_joined(const struct name_word *first, const struct name_word *second) {
    struct name_word word = *first;
    const size_t room = NAME_WORD_BYTES - 1 - word.size, size = second->size < room ? second->size : room;
    memcpy(word.latin + word.size, second->latin, size);
    word.size += size;
    word.latin[word.size] = 0;
    if (second->script == LATIN_NONE) word.script = LATIN_NONE;
    return word;
}

static bool never_name(const struct name_word *word) {
    const bool initials = word->size == 2 && word->script == LATIN_PLAIN && !strpbrk(word->latin, "aeiouy") && !among("ng", word);
    return initials || (word->size == 1 && word->script != LATIN_SYLLABLE) || among(MINOR_WORDS, word);
}

bool name_word_minor(const struct name_word *word) { return never_name(word) || among(MINOR_OR_NAMES, word); }

/* --- names --- */

/* A dot ends an initial; inside a word, it makes the text a domain or a file's name. */
static bool signs_fit(struct bytes text, bool former) {
    for (size_t letters = 0; text.size > 0;) {
        const uint32_t letter = latin_next(&text);
        const struct latin latin = letter_of(letter, former);
        if (latin.text[0] >= '0' && latin.text[0] <= '9') return false;
        if (latin.script == LATIN_GAP && !between_words(letter)) return false;
        if (letter == '.' && text.size > 0 && text.data[0] != ' ' && text.data[0] != ',' &&
            (letters > 1 || (text.data[0] >= 'a' && text.data[0] <= 'z')))
            return false;
        letters = latin.script == LATIN_GAP ? 0 : letters + 1;
    }
    return true;
}

/* Is this word a form of "Abd", which needs the next word? "Abd al-Rahman", "Abdul Rahman" and "Abdelrahman" all count as one
   word. */
static bool incomplete(const struct name_word *word) {
    return word->size <= 6 && fold_find("abd abde abdu abdul abdel abdal abdol abdur abdoul", word->latin);
}

static bool words_read(struct name *out, struct bytes text, bool former) {
    struct name_word word;
    size_t major = 0;
    out->count = 0;
    out->text = text;
    if (!signs_fit(text, former)) return false;
    for (struct bytes rest = text; word_next(&word, &rest, former);) major += !name_word_minor(&word);
    for (bool dropped = false; out->count < NAME_WORDS_MAX && word_next(&word, &text, former);) {
        word.hyphenated &= !dropped;
        dropped = major < 2 ? never_name(&word) : name_word_minor(&word);
        if (dropped) continue;
        if (major > 2 && out->count > 0 && incomplete(&out->words[out->count - 1]))
            out->words[out->count - 1] = name_word_joined(&out->words[out->count - 1], &word);
        else
            out->words[out->count++] = word;
    }
    return out->count > 0;
}

bool name_read(struct name *out, struct bytes text) { return words_read(out, text, false); }

bool name_read_former(struct name *out, const struct name *name) {
    for (struct bytes rest = name->text; rest.size > 0;)
        if (latin_changed(latin_next(&rest))) return words_read(out, name->text, true);
    return false;
}

void name_written(char out[static NAME_WRITTEN_BYTES], const struct name *name) {
    size_t size = 0;
    bool parted = false;
    for (struct bytes rest = name->text; rest.size > 0 && size + 6 <= NAME_WRITTEN_BYTES;) {
        const uint32_t letter = latin_lower(latin_next(&rest));
        const bool sign = letter < 0x80 && (letter < 'a' || letter > 'z');
        if (!sign && parted && size > 0) out[size++] = ' ';
        const int length = sign ? 0 : u8_uctomb((uint8_t *)out + size, letter, 4);
        size += length > 0 ? (size_t)length : 0;
        parted = sign;
    }
    out[size] = 0;
}

/* --- a name with a date of birth --- */

static struct bytes signs_off(struct bytes text) {
    while (text.size > 0 && text.data[text.size - 1] != 0 && strchr(" \t,;:.*()", text.data[text.size - 1])) text.size--;
    return text;
}

static size_t last_word_at(struct bytes text) {
    size_t at = text.size;
    while (at > 0 && text.data[at - 1] != ' ' && text.data[at - 1] != ',' && text.data[at - 1] != '(') at--;
    return at;
}

/* Takes "born on", "geb." and the like off the end. */
static struct bytes lead_off(struct bytes text) {
    char folded[16];
    for (text = signs_off(text);; text = signs_off(text)) {
        const size_t at = last_word_at(text);
        if (at == 0 || !fold(folded, sizeof folded, bytes_of(text.data + at, text.size - at), false) || !folded[0]) return text;
        if (strchr(folded, ' ') || !fold_find("born dob geb geboren né née nacido nacida", folded)) {
            const bool preposition = text.data[at] >= 'a' && fold_find("on in am le en el", folded);
            if (!preposition) return text;
        }
        text.size = at;
    }
}

/* After a word or two letters, six digits are rather the number of a document, a plate or a file than a date. */
static bool number_follows(struct bytes words, struct bytes digits) {
    struct name name;
    return digits.size == 6 && !(name_read(&name, words) && name.count > 1 && !name.words[name.count - 1].small);
}

/* Where the first digit of any script is; the text's size if it has none. */
static size_t first_digit_at(struct bytes text) {
    for (struct bytes rest = text; rest.size > 0;) {
        const size_t at = text.size - rest.size;
        const struct latin latin = latin_of(latin_next(&rest));
        if (latin.text[0] >= '0' && latin.text[0] <= '9') return at;
    }
    return text.size;
}

bool name_split_birth(struct bytes text, struct bytes *name, uint32_t *born) {
    struct passport_zone zone;
    if (passport_zone_find(&zone, text) && zone.checked && zone.name.size > 0) {
        *name = zone.name;
        *born = zone.born;
        return true;
    }
    *name = blanks_off(text);
    *born = 0;
    text = signs_off(*name);
    const size_t digit = first_digit_at(text);
    if (digit == 0 || digit == text.size || signs_off(bytes_of(text.data, digit)).size == digit) return true;
    if (number_follows(lead_off(bytes_of(text.data, digit)), bytes_of(text.data + digit, text.size - digit))) return true;
    /* The date begins with its first digit, or with the month's name before it. */
    const size_t starts[] = {digit, last_word_at(signs_off(bytes_of(text.data, digit)))};
    for (size_t i = 0; i < 2 && starts[i] > 0; i++) {
        const enum date_said said = date_birth(born, bytes_of(text.data + starts[i], text.size - starts[i]), DATE_ORDER_UNKNOWN);
        if (said == DATE_GOOD) *name = lead_off(bytes_of(text.data, starts[i]));
        if (said != DATE_NONE) return said == DATE_GOOD;
    }
    return true;
}
