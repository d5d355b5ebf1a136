#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/text/person.h"

#include "node/formats/text/identifier_scan.h"

#include <stdio.h>

#define EXCERPT_BYTES 150

static const struct {
    const char *name, *text;
} grades[] = {
    [PERSON_ABSENT] = {"none", "no match"},
    [PERSON_SHORTER_NAME] = {"shorter-name", "weak: only a part of the name"},
    [PERSON_MORE_DIGITS] = {"more-digits", "weak: more digits follow the number"},
    [PERSON_SCATTERED] = {"scattered", "weak: the words do not stand together as a name"},
    [PERSON_CONSONANTS] = {"same-consonants", "similar: the same consonants"},
    [PERSON_NO_COUNTRY] = {"no-country", "similar: the same number, but one side does not name the country"},
    [PERSON_SPELLING] = {"similar-spelling", "close: one letter of a word differs"},
    [PERSON_SAME_WORDS] = {"same-words", "close: the same but for order, script, accents or blanks"},
    [PERSON_EXACT] = {"exact", "exact"},
};

const char *person_closeness_name(enum person_closeness closeness) { return grades[closeness].name; }
const char *person_closeness_text(enum person_closeness closeness) { return grades[closeness].text; }

/* --- the literal value --- */

static bool joins(uint32_t letter) {
    return ((letter | 0x20) >= 'a' && (letter | 0x20) <= 'z') || (letter >= '0' && letter <= '9') || letter >= 0x80;
}

static bool begins_with(struct bytes text, struct bytes value) {
    while (value.size > 0)
        if (text.size == 0 || latin_lower(latin_next(&text)) != latin_lower(latin_next(&value))) return false;
    if (text.size == 0) return true;
    const uint32_t behind = latin_next(&text);
    const bool part = behind == '.' || behind == '-' || behind == '_' || behind == '@';
    return !joins(behind) && !(part && text.size > 0 && joins(latin_next(&text)));
}

static const uint8_t *literal_find(struct bytes text, struct bytes value) {
    struct bytes rest = value;
    const uint32_t first = value.size > 0 ? latin_lower(latin_next(&rest)) : 0;
    uint32_t before = ' ';
    while (text.size > 0 && value.size > 0) {
        const uint8_t *at = text.data, *const end = text.data + text.size;
        while (at < end && (*at | 0x20u) != (first | 0x20u) && *at < 0x80 && *at != '\\') at++;
        if (at > text.data) before = at[-1];
        text = bytes_of(at, (size_t)(end - at));
        if (text.size == 0) break;
        const bool inside = joins(before) || before == '.' || before == '-' || before == '_' || before == '+' || before == '@';
        if (!inside && begins_with(text, value)) return text.data;
        before = latin_next(&text);
    }
    return NULL;
}

/* --- identifiers --- */

struct comparing {
    const struct identifier *wanted;
    size_t count;
    bool evident;
    struct person_match best;
};

static bool national_same(const struct identifier *one, const struct identifier *other) {
    char a[IDENTIFIER_TERM_BYTES], b[IDENTIFIER_TERM_BYTES];
    return bytes_equal(identifier_national_term(one, a), identifier_national_term(other, b));
}

static enum person_closeness identifiers_compare(const struct identifier *wanted, bool evident,
                                                 const struct identifier_found *found) {
    struct identifier dialled;
    const struct identifier *written = &found->identifier;
    if (wanted->kind != written->kind) return PERSON_ABSENT;
    if (strcmp(wanted->value, written->value) == 0) {
        if (found->guessed || (wanted->value[0] == '+' && !evident)) return PERSON_NO_COUNTRY;
        return evident ? PERSON_EXACT : PERSON_SAME_WORDS;
    }
    if (!identifier_national(wanted) && !identifier_national(written)) return PERSON_ABSENT;
    const bool same = national_same(wanted, written) ||
                      (identifier_dialled(&dialled, wanted) && national_same(&dialled, written)) ||
                      (identifier_dialled(&dialled, written) && national_same(wanted, &dialled));
    return same && !found->guessed ? PERSON_NO_COUNTRY : PERSON_ABSENT;
}

static void on_identifier(void *context, const struct identifier_found *found) {
    struct comparing *comparing = context;
    for (size_t i = 0; i < comparing->count; i++) {
        enum person_closeness closeness = identifiers_compare(&comparing->wanted[i], comparing->evident && i == 0, found);
        if (closeness != PERSON_ABSENT && found->cut) closeness = PERSON_MORE_DIGITS;
        if (closeness > comparing->best.closeness) comparing->best = (struct person_match){closeness, found->text.data};
    }
}

static struct person_match identifier_find(struct comparing comparing, struct bytes text) {
    unsigned kinds = 0;
    for (size_t i = 0; i < comparing.count; i++) kinds |= IDENTIFIER_BIT(comparing.wanted[i].kind);
    if (kinds != 0) identifier_scan(text, kinds, on_identifier, &comparing);
    return comparing.best;
}

bool person_exact_in(struct bytes text, struct bytes value) {
    struct identifier identifier;
    if (!identifier_evident(&identifier, value)) return literal_find(text, value) != NULL;
    const struct comparing comparing = {.wanted = &identifier, .count = 1, .evident = true};
    return literal_find(text, value) || identifier_find(comparing, text).closeness == PERSON_EXACT;
}

/* --- all ways --- */

static void key_keep(void *context, const char *key) {
    struct person_wanted *wanted = context;
    snprintf(wanted->keys[wanted->key_count++], NAME_KEY_BYTES, "%s", key);
}

void person_wanted_of(struct person_wanted *out, struct bytes value) {
    struct name name;
    struct bytes words;
    out->value = value;
    out->name_words = out->word_count = out->key_count = 0;
    const bool read = name_split_birth(value, &words, &out->born) && name_read(&name, words);
    out->named = read && (out->born == 0 || name.count > 1);
    out->keyed_born = read && (name.count > 1 || out->born % 10000 != 0) ? out->born : 0;
    if (out->keyed_born != 0) name_keys(&name, key_keep, out);
    if (out->named) person_name_prepare(out, &name);
    if (!out->named) out->born = 0;
    out->evident = identifier_evident(out->identifiers, value);
    out->identifier_count = identifier_guess(out->identifiers, value);
    memset(out->endings, 0, sizeof out->endings);
    for (size_t i = 0; i < out->identifier_count; i++)
        identifier_endings_add(out->endings, PERSON_ENDING_WORDS, bytes_of_text(out->identifiers[i].value));
}

bool person_record_type(struct bytes type) {
    return bytes_equal_text(type, "identity") || bytes_equal_text(type, "threat-actor") || bytes_equal_text(type, "user-account");
}

struct meeting_keys {
    const struct person_wanted *wanted;
    bool met;
};

static void key_compare(void *context, const char *key) {
    struct meeting_keys *meeting = context;
    for (size_t i = 0; i < meeting->wanted->key_count; i++) meeting->met |= strcmp(meeting->wanted->keys[i], key) == 0;
}

enum person_closeness person_keys_meet(const struct person_wanted *wanted, struct bytes name, uint32_t born) {
    struct meeting_keys meeting = {wanted, false};
    struct name words;
    const bool born_alike = wanted->named ? born / 10000 == wanted->keyed_born / 10000 : born == wanted->keyed_born;
    if (wanted->key_count > 0 && born_alike && name_read(&words, name)) name_keys(&words, key_compare, &meeting);
    return !meeting.met ? PERSON_ABSENT : wanted->name_words > 2 ? PERSON_SHORTER_NAME : PERSON_CONSONANTS;
}

static bool year_in(struct bytes text, uint32_t born) {
    char year[12];
    snprintf(year, sizeof year, "%04u", born / 10000);
    return text.size > 0 && memmem(text.data, text.size, year, 4);
}

struct person_match person_find(const struct person_wanted *wanted, struct bytes text, struct bytes type) {
    const bool record = person_record_type(type);
    struct person_match match = {PERSON_ABSENT, NULL};
    /* A query of words followed by only a year need not be a name. So, outside a person's record, it is matched as a name only if
       the text contains that year too. */
    const bool only_year = wanted->born != 0 && wanted->born % 10000 == 0;
    if (wanted->named && (!only_year || record || year_in(text, wanted->born))) match = person_name_find(wanted, text, record);
    const struct comparing comparing = {wanted->identifiers, wanted->identifier_count, wanted->evident, match};
    if (wanted->identifier_count > 0 && identifier_endings_in(wanted->endings, PERSON_ENDING_WORDS, text))
        match = identifier_find(comparing, text);
    if (wanted->named && wanted->by_words && match.closeness == PERSON_ABSENT) return match;
    const uint8_t *literal = literal_find(text, wanted->value);
    return literal ? (struct person_match){PERSON_EXACT, literal} : match;
}

bool person_mentioned(const struct person_wanted *wanted, struct bytes text) {
    return person_find(wanted, text, bytes_of(NULL, 0)).closeness != PERSON_ABSENT;
}

struct bytes person_excerpt(const struct person_wanted *wanted, struct bytes text) {
    struct person_match match = person_find(wanted, text, bytes_of(NULL, 0));
    if (!match.at) match = person_find(wanted, text, bytes_of_text("identity"));
    return person_passage(text, match.at);
}

struct bytes person_passage(struct bytes text, const uint8_t *match) {
    const uint8_t *at = match ? match : text.data, *end = text.data + text.size;
    const uint8_t *from = at - text.data > EXCERPT_BYTES / 3 ? at - EXCERPT_BYTES / 3 : text.data;
    const uint8_t *until = end - from > EXCERPT_BYTES ? from + EXCERPT_BYTES : end;
    while (from < until && (*from & 0xc0) == 0x80) from++; /* do not start in the middle of a UTF-8 character */
    while (until > from && until < end && (*until & 0xc0) == 0x80) until--;
    return bytes_of(from, (size_t)(until - from));
}

/* Do as many digits as a date has follow a name of several words? */
static bool digits_follow_name(struct bytes text) {
    struct name name;
    size_t first = 0, digits = 0;
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] >= '0' && text.data[i] <= '9' && digits++ == 0) first = i;
    return digits >= 6 && digits <= 8 && first > 0 && text.data[first - 1] == ' ' && name_read(&name, bytes_of(text.data, first)) &&
           name.count > 1;
}

const char *person_caveat(const struct person_wanted *wanted) {
    struct bytes words;
    uint32_t born;
    if (!name_split_birth(wanted->value, &words, &born))
        return "the date can be read in two ways, so only this exact text was searched; write it as YYYY-MM-DD";
    if (identifier_mistyped(wanted->value)) return identifier_mistyped(wanted->value);
    if (born == 0 && digits_follow_name(words))
        return "the digits were not read as a date of birth, so no name was compared; write a date as YYYY-MM-DD";
    for (size_t i = 0; i < wanted->name_words; i++) {
        if (wanted->words[i].script == LATIN_NONE)
            return "this script has no Latin form here: the words were searched in any order, but only as they are written";
        if (wanted->words[i].script == LATIN_SYLLABLE)
            return "Chinese characters were read as Mandarin, and Korean letter by letter: search for other readings (Japanese, "
                   "Cantonese, Lee, Park) in Latin letters";
    }
    if (wanted->identifier_count > 0 && identifier_national(wanted->identifiers) && wanted->identifiers->value[0] == '0')
        return "the telephone number has no country code, so it was compared with the numbers of all countries";
    return NULL;
}
