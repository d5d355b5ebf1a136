#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/values/logpersons.h"

#include "node/formats/text/date.h"
#include "node/formats/text/identifier_scan.h"
#include "node/formats/text/passport.h"
#include "node/formats/text/term.h"

#include <stdio.h>

#define DATE_GROUPS    5 /* of digits or letters; passports name the month in up to three languages */
#define DATE_BYTES_MAX 48
#define DATES_MAX      8 /* stored dates of birth in one line for which its words are tried */
#define WINDOW_WORDS   3 /* how many consecutive words of a line are considered together; any two of them may form a name */

static bool held(const struct logline *line, struct bytes term, enum logscan_doubt doubt) {
    if (!valueset_has(line->scan->set, OBSERVABLE_TEXT, term)) return false;
    logline_tell(line, (struct observable){OBSERVABLE_TEXT, term}, doubt);
    return true;
}

/* --- identifiers --- */

static void on_identifier(void *context, const struct identifier_found *found) {
    const struct logline *line = context;
    const struct identifier *identifier = &found->identifier;
    char room[IDENTIFIER_TERM_BYTES], dialled[IDENTIFIER_TERM_BYTES + 8];
    const bool digits = strspn(identifier->value, "0123456789") == strlen(identifier->value);
    /* A document's number of digits alone may be any number; so may a short plate. */
    const bool vague = found->cut || (identifier->kind == IDENTIFIER_DOCUMENT && digits) ||
                       (identifier->kind == IDENTIFIER_PLATE && (digits || strlen(identifier->value) < 6));
    const enum logscan_doubt doubt = found->guessed ? LOGSCAN_NO_COUNTRY : vague ? LOGSCAN_AMBIGUOUS : LOGSCAN_SURE;
    if (held(line, identifier_term(identifier, room), doubt) || identifier->kind != IDENTIFIER_PHONE || found->guessed) return;
    const struct bytes national = identifier_national_term(identifier, room);
    if (identifier_national(identifier)) {
        (void)held(line, national, LOGSCAN_NO_COUNTRY);
        return;
    }
    /* The line's telephone number has a country code and was not found, so only a number that is stored without a country can still
       match. */
    struct identifier home;
    if (identifier_dialled(&home, identifier))
        (void)held(line, identifier_term(&home, (char[IDENTIFIER_TERM_BYTES]){0}), LOGSCAN_NO_COUNTRY);
    snprintf(dialled, sizeof dialled, "phone:%s", identifier->value + 1);
    (void)held(line, bytes_of_text(dialled), LOGSCAN_NO_COUNTRY);
    for (int zeros = 0; zeros < 2; zeros++) {
        snprintf(dialled, sizeof dialled, "phone:%.*s%s", zeros, "0", strchr(room, ':') + 1);
        (void)held(line, bytes_of_text(dialled), LOGSCAN_NO_COUNTRY);
    }
}

/* --- persons --- */

struct naming {
    const struct logline *line;
    bool found;
};

static void on_person(void *context, struct bytes term) {
    struct naming *naming = context;
    naming->found = naming->found || held(naming->line, term, LOGSCAN_SIMILAR_NAME);
}

/* Airlines write the title onto the given name: "EXAMPLE/ANNAMRS". False: the word has none. */
static bool title_off(struct name_word *word, struct bytes line) {
    static const char *const titles[] = {"mr", "mrs", "ms", "miss", "mstr"};
    for (size_t i = 0; word->at > line.data && word->at[-1] == '/' && i < countof(titles); i++) {
        const size_t size = strlen(titles[i]);
        if (word->size < size + 2 || strcmp(word->latin + word->size - size, titles[i]) != 0) continue;
        word->size -= size;
        word->latin[word->size] = 0;
        return true;
    }
    return false;
}

/* Reports the first name in the text that is stored with this date of birth. `capitals`: only words with a capital count. */
static void names_look(const struct logline *line, struct bytes text, uint32_t born, bool capitals) {
    struct naming naming = {.line = line};
    struct name window = {.count = 0};
    struct name_word word;
    const struct bytes whole = text;
    while (!naming.found && name_word_next(&word, &text)) {
        if (strpbrk(word.latin, "0123456789") || (name_word_minor(&word) && (word.small || word.size == 1))) continue;
        if (capitals && word.small) continue;
        if (window.count == WINDOW_WORDS) memmove(window.words, window.words + 1, --window.count * sizeof word);
        window.words[window.count++] = word;
        if (window.count == 1) continue;
        window.text = bytes_of(window.words[0].at, (size_t)(text.data - window.words[0].at));
        term_persons(&window, born, on_person, &naming);
        if (!title_off(&window.words[window.count - 1], whole)) continue;
        term_persons(&window, born, on_person, &naming);
        window.words[window.count - 1] = word;
    }
}

static bool alphanumeric(uint8_t byte) {
    return byte >= 0x80 || (byte >= '0' && byte <= '9') || ((byte | 0x20) >= 'a' && (byte | 0x20) <= 'z');
}

/* Finds where a date that begins at `at` may end: after eight digits, or after three or more groups of digits or letters. */
static size_t date_ends(const uint8_t *ends[static DATE_GROUPS], const uint8_t *at, const uint8_t *end) {
    const uint8_t *const first = at;
    size_t count = 0;
    if (end - at > DATE_BYTES_MAX) end = at + DATE_BYTES_MAX;
    for (size_t group = 0; group < DATE_GROUPS; group++) {
        const uint8_t *const before = at;
        while (group > 0 && at < end && at - before < 3 && *at != 0 && strchr("-./ ,", *at)) at++;
        if (at == end || !alphanumeric(*at)) break;
        const bool number = *at <= '9';
        while (at < end && alphanumeric(*at) && (*at <= '9') == number) at++;
        if (group >= 2 || (group == 0 && number && at - first == 8)) ends[count++] = at;
        if (count > 0 && number) break;
    }
    return count;
}

static bool born_held(const struct logline *line, uint32_t born) {
    char digits[12];
    snprintf(digits, sizeof digits, "%u", born);
    return valueset_has(line->scan->set, VALUESET_BORN, bytes_of_text(digits));
}

/* Reads six digits that are a word or a cell as a passport's YYMMDD or DD.MM.YY; 0: they are none. */
static uint32_t six_digits(const struct logline *line, const uint8_t *at) {
    static const char signs[] = " \t,;|\"";
    const uint8_t *const end = line->text.data + line->text.size;
    const ptrdiff_t size = end - at >= 8 && at[2] == '.' ? 8 : 6;
    if (end - at < size || (at > line->text.data && !strchr(signs, at[-1])) || (end - at > size && !strchr(signs, at[size])))
        return 0;
    if (size == 8) return passport_dotted(at);
    for (size_t i = 0; i < 6; i++)
        if (at[i] < '0' || at[i] > '9') return 0;
    return passport_digits(at);
}

/* Does a day or another language's month, and then a word, stand before these digits, as in "23JUL85" or "23 JUL/JUIL 85"? */
static bool after_month(const uint8_t *begin, const uint8_t *at) {
    at -= at > begin && !alphanumeric(at[-1]);
    const uint8_t *const word_end = at;
    while (at > begin && alphanumeric(at[-1]) && at[-1] > '9') at--;
    const bool word = word_end - at >= 3;
    at -= at > begin && (at[-1] == ' ' || at[-1] == '-');
    return word && at > begin && at[-1] >= '/' && at[-1] <= '9';
}

/* Does a number in the line have the year in which a stored person was born? */
static bool year_held(const struct logline *line) {
    const uint8_t *const end = line->text.data + line->text.size;
    for (const uint8_t *at = line->text.data; at < end; at += at < end) {
        const uint8_t *const first = at;
        while (at < end && *at >= '0' && *at <= '9') at++;
        if ((at - first == 4 || at - first == 8) && valueset_has(line->scan->set, VALUESET_BORN, bytes_of(first, 4))) return true;
        const uint32_t born = at - first == 6 || (at - first == 2 && at < end && *at == '.') ? six_digits(line, first) : 0;
        if (born != 0 && born_held(line, born)) return true;
        if (at - first == 2 && after_month(line->text.data, first) && born_held(line, passport_year(first))) return true;
    }
    return false;
}

/* Looks for the persons with the date that begins at `at`. Returns the number of stored dates that it can be read as. */
static size_t date_look(const struct logline *line, const uint8_t *at) {
    const uint8_t *ends[DATE_GROUPS];
    uint32_t born = six_digits(line, at), before = 0;
    size_t tried = born != 0 && born_held(line, born);
    /* Logs are full of such numbers, and of small words that would pass for a name beside them. */
    if (tried > 0) names_look(line, line->text, born, true);
    const size_t count = born != 0 ? 0 : date_ends(ends, at, line->text.data + line->text.size);
    for (size_t i = 0; i < count; i++)
        for (enum date_order order = DATE_DAY_FIRST; order <= DATE_MONTH_FIRST; order++) {
            if (date_birth(&born, bytes_of(at, (size_t)(ends[i] - at)), order) != DATE_GOOD || born == before) break;
            before = born;
            if (!born_held(line, born)) continue;
            tried++;
            names_look(line, line->text, born, false);
        }
    return tried;
}

/* Looks for stored persons in a log line. It looks for their dates of birth first, because few lines contain one. */
static void persons_look(const struct logline *line) {
    const uint8_t *const end = line->text.data + line->text.size;
    size_t tried = 0;
    for (const uint8_t *at = line->text.data; at < end && tried < DATES_MAX; at++)
        if (alphanumeric(*at) && *at < 'a' && (at == line->text.data || !alphanumeric(at[-1]))) tried += date_look(line, at);
}

/* --- machine-readable lines --- */

static bool fillers_in(struct bytes text) {
    return text.size > 0 && memchr(text.data, '<', text.size) && memmem(text.data, text.size, "<<", 2);
}

void logpersons_zone(const struct logline *line, struct bytes before) {
    uint8_t room[2 * LOGSCAN_BEFORE_BYTES];
    char term[IDENTIFIER_TERM_BYTES];
    struct passport_zone zone;
    struct identifier document;
    struct bytes text = line->text;
    const size_t taken = text.size > LOGSCAN_BEFORE_BYTES     ? 0
                         : before.size < LOGSCAN_BEFORE_BYTES ? before.size
                                                              : LOGSCAN_BEFORE_BYTES;
    before = bytes_of(taken > 0 ? before.data + before.size - taken : NULL, taken);
    if (!fillers_in(text) && !fillers_in(before)) return;
    if (taken > 0) {
        memcpy(room, before.data, taken);
        memcpy(room + taken, text.data, text.size);
        text = bytes_of(room, taken + text.size);
    }
    if (!passport_zone_find(&zone, text) || zone.end <= text.data + taken) return;
    /* An identity card's number is told with its dates, and not again with its name. */
    const bool told = zone.name.size > 0 && zone.end == zone.name.data + zone.name.size && zone.dates < text.data + taken;
    if (!told && zone.document.size > 0 && !identifier_read(&document, IDENTIFIER_DOCUMENT, zone.document))
        (void)held(line, identifier_term(&document, term), LOGSCAN_SURE);
    if (zone.name.size > 0 && born_held(line, zone.born)) names_look(line, zone.name, zone.born, false);
}

void logpersons_look(struct logline *line) {
    const unsigned terms = line->scan->set->terms, identifiers = terms & (IDENTIFIER_BIT(IDENTIFIER_KIND_COUNT) - 1);
    const uint64_t *endings = line->scan->set->endings;
    if (identifiers != 0 && (!endings || identifier_endings_in(endings, VALUESET_ENDING_WORDS, line->text)))
        identifier_scan(line->text, identifiers, on_identifier, line);
    if ((terms >> TERM_PERSON & 1) && year_held(line)) persons_look(line);
}
