#include "node/formats/values/logpersons.h"

#include "node/formats/text/date.h"
#include "node/formats/text/identifier_scan.h"
#include "node/formats/text/term.h"

#include <stdio.h>

#define DATE_GROUPS    3
#define DATE_BYTES_MAX 24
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

/* Reports the first name in the line that is stored with this date of birth. */
static void names_look(const struct logline *line, uint32_t born) {
    struct naming naming = {.line = line};
    struct name window = {.count = 0};
    struct name_word word;
    for (struct bytes rest = line->text; !naming.found && name_word_next(&word, &rest);) {
        if (strpbrk(word.latin, "0123456789") || (name_word_minor(&word) && (word.small || word.size == 1))) continue;
        if (window.count == WINDOW_WORDS) memmove(window.words, window.words + 1, --window.count * sizeof word);
        window.words[window.count++] = word;
        if (window.count > 1) term_persons(&window, born, on_person, &naming);
    }
}

static bool alphanumeric(uint8_t byte) {
    return byte >= 0x80 || (byte >= '0' && byte <= '9') || ((byte | 0x20) >= 'a' && (byte | 0x20) <= 'z');
}

/* Returns the end of a date that begins at `at`: eight digits, or three groups of digits or letters. Null: there is none. */
static const uint8_t *date_end(const uint8_t *at, const uint8_t *end) {
    const uint8_t *const first = at;
    if (end - at > DATE_BYTES_MAX) end = at + DATE_BYTES_MAX;
    for (size_t group = 0; group < DATE_GROUPS; group++) {
        const uint8_t *const before = at;
        while (group > 0 && at < end && at - before < 2 && *at != 0 && strchr("-./ ,", *at)) at++;
        if (at == end || !alphanumeric(*at)) return NULL;
        const bool number = *at <= '9';
        while (at < end && alphanumeric(*at) && (*at <= '9') == number) at++;
        if (group == 0 && number && at - first == 8) break;
    }
    return at;
}

/* Does a number of four or eight digits begin with the year in which a stored person was born? */
static bool year_held(const struct logline *line) {
    const uint8_t *const end = line->text.data + line->text.size;
    for (const uint8_t *at = line->text.data; at < end; at += at < end) {
        const uint8_t *const first = at;
        while (at < end && *at >= '0' && *at <= '9') at++;
        if ((at - first == 4 || at - first == 8) && valueset_has(line->scan->set, VALUESET_BORN, bytes_of(first, 4))) return true;
    }
    return false;
}

/* Looks for stored persons in a log line. It looks for their dates of birth first, because few lines contain one. */
static void persons_look(const struct logline *line) {
    const uint8_t *const end = line->text.data + line->text.size;
    size_t tried = 0;
    for (const uint8_t *at = line->text.data; at < end && tried < DATES_MAX; at++) {
        if (!alphanumeric(*at) || *at >= 'a' || (at > line->text.data && alphanumeric(at[-1]))) continue;
        const uint8_t *stop = date_end(at, end);
        uint32_t born, before = 0;
        for (enum date_order order = DATE_DAY_FIRST; stop && order <= DATE_MONTH_FIRST; order++) {
            char digits[12];
            if (date_birth(&born, bytes_of(at, (size_t)(stop - at)), order) != DATE_GOOD || born == before) break;
            before = born;
            snprintf(digits, sizeof digits, "%u", born);
            if (!valueset_has(line->scan->set, VALUESET_BORN, bytes_of_text(digits))) continue;
            tried++;
            names_look(line, born);
        }
    }
}

void logpersons_look(struct logline *line) {
    const unsigned terms = line->scan->set->terms, identifiers = terms & (IDENTIFIER_BIT(IDENTIFIER_KIND_COUNT) - 1);
    const uint64_t *endings = line->scan->set->endings;
    if (identifiers != 0 && (!endings || identifier_endings_in(endings, VALUESET_ENDING_WORDS, line->text)))
        identifier_scan(line->text, identifiers, on_identifier, line);
    if ((terms >> TERM_PERSON & 1) && year_held(line)) persons_look(line);
}
