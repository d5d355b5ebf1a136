#include "node/formats/text/passport.h"

#include "node/formats/text/month_words.h"

#define CENTURY_TURNS  30 /* the first year of two digits that is read as 19.. */
#define DATES_BYTES    15 /* in a machine-readable line: birth and its check digit, sex, expiry and its check digit */
#define NUMBER_BYTES   9
#define NUMBER_BEFORE  13 /* in zones of two lines the number, its check digit and the nationality stand before the dates */
#define HEAD_BYTES     5  /* the first line begins with the document's kind and the issuing state */
#define NAME_BYTES_MIN 4

static bool digit(uint8_t byte) { return byte >= '0' && byte <= '9'; }
static bool capital(uint8_t byte) { return byte >= 'A' && byte <= 'Z'; }
static bool in_name(uint8_t byte) { return capital(byte) || byte == '<'; }
static unsigned two_digits(const uint8_t *at) { return 10u * (at[0] - '0') + (at[1] - '0'); }
static unsigned year_of(unsigned two) { return two + (two < CENTURY_TURNS ? 2000 : 1900); }

static size_t digits_at(const uint8_t *at, const uint8_t *end) {
    size_t count = 0;
    while (at + count < end && digit(at[count])) count++;
    return count;
}

static uint32_t date_of(unsigned year, unsigned month, unsigned day) {
    static const uint8_t days[] = {31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    const bool leap = year % 4 == 0 && (year % 100 != 0 || year == 2000);
    if (year < 1850 || year > 2199 || month > 12) return 0;
    if (day == 0) return year * 10000;
    return month == 0 || day > days[month - 1] || (month == 2 && day == 29 && !leap) ? 0 : year * 10000 + month * 100 + day;
}

uint32_t passport_year(const uint8_t digits[static 2]) { return year_of(two_digits(digits)); }

uint32_t passport_digits(const uint8_t digits[static 6]) {
    const uint32_t date = date_of(year_of(two_digits(digits)), two_digits(digits + 2), two_digits(digits + 4));
    return date % 10000 != 0 ? date : 0;
}

uint32_t passport_dotted(const uint8_t text[static 8]) {
    const uint8_t digits[6] = {text[6], text[7], text[3], text[4], text[0], text[1]};
    return text[2] == '.' && text[5] == '.' && digits_at(digits, digits + 6) == 6 ? passport_digits(digits) : 0;
}

/* --- machine-readable lines --- */

/* Is the check digit behind these characters right? */
static bool checked(const uint8_t *at, size_t size) {
    static const unsigned weights[] = {7, 3, 1};
    unsigned sum = 0;
    for (size_t i = 0; i < size; i++) {
        if (!digit(at[i]) && !in_name(at[i])) return false;
        sum += weights[i % 3] * (unsigned)(digit(at[i]) ? at[i] - '0' : capital(at[i]) ? at[i] - 'A' + 10 : 0);
    }
    return at[size] == '0' + sum % 10;
}

/* Reads the date of birth if the dates begin here. Fillers stand for an unknown day or month. Nobody is born after the document has
   expired. */
static uint32_t dates_read(const uint8_t *at) {
    const size_t known = digits_at(at, at + 7);
    if (known < 2 || at[7] == 0 || !strchr("MFX<", at[7]) || !digit(at[6]) || digits_at(at + 8, at + DATES_BYTES) != 7) return 0;
    const unsigned year =
        year_of(two_digits(at)) - (two_digits(at) < CENTURY_TURNS && two_digits(at) > two_digits(at + 8) ? 100 : 0);
    if (known == 7) return date_of(year, two_digits(at + 2), two_digits(at + 4));
    return at[4] == '<' && at[5] == '<' ? year * 10000 : 0;
}

/* Finds the first or last name in these lines: capitals and fillers with a double filler, after `head` other characters. */
static struct bytes name_find(const uint8_t *at, const uint8_t *end, size_t head, bool last) {
    struct bytes name = {0};
    while (at < end && (last || name.size == 0)) {
        const uint8_t *first = at, *stop;
        while (at < end && in_name(*at)) at++;
        if ((size_t)(at - first) >= head + NAME_BYTES_MIN && capital(first[0]) && capital(first[head])) {
            bool doubled = false;
            for (stop = first += head; stop < at && !(at - stop >= 3 && memcmp(stop, "<<<", 3) == 0);) stop++;
            for (const uint8_t *each = first + 1; each < at; each++) doubled |= each[-1] == '<' && each[0] == '<';
            while (stop[-1] == '<') stop--;
            if (doubled && stop - first >= NAME_BYTES_MIN) name = bytes_of(first, (size_t)(stop - first));
        }
        at += at < end;
    }
    return name;
}

static struct bytes number_at(const uint8_t *at) {
    size_t size = checked(at, NUMBER_BYTES) ? NUMBER_BYTES : 0;
    while (size > 0 && at[size - 1] == '<') size--;
    return bytes_of(at, size);
}

/* An identity card has three lines: the number, the dates, the name. */
static void card_read(struct passport_zone *out, struct bytes text, const uint8_t *dates) {
    for (const uint8_t *at = text.data; dates - at > HEAD_BYTES + NUMBER_BYTES; at++) {
        const bool line = (*at == 'I' || *at == 'A' || *at == 'C') && (at == text.data || !(in_name(at[-1]) || digit(at[-1])));
        if (line && number_at(at + HEAD_BYTES).size > 0) out->document = number_at(at + HEAD_BYTES);
    }
    out->name = name_find(dates + DATES_BYTES, text.data + text.size, 0, false);
    if (out->name.size > 0) out->end = out->name.data + out->name.size;
}

bool passport_zone_find(struct passport_zone *out, struct bytes text) {
    for (size_t at = text.size < DATES_BYTES ? 0 : text.size - DATES_BYTES + 1; at-- > 0;) {
        const uint8_t *dates = text.data + at;
        const uint32_t born = digit(*dates) ? dates_read(dates) : 0;
        if (born == 0) continue;
        *out = (struct passport_zone){.born = born, .checked = checked(dates, 6), .dates = dates, .end = dates + DATES_BYTES};
        if (at >= NUMBER_BEFORE && digit(dates[-4]) && capital(dates[-3])) {
            out->document = number_at(dates - NUMBER_BEFORE);
            out->name = name_find(text.data, dates - NUMBER_BEFORE, HEAD_BYTES, true);
        } else {
            card_read(out, text, dates);
        }
        return true;
    }
    return false;
}

/* --- printed dates --- */

static const uint8_t *signs_skip(const uint8_t *at, const uint8_t *end) {
    while (at < end && *at != 0 && strchr(" -./", *at)) at++;
    return at;
}

/* Reads a month's name in one or more languages, of which the last known one counts; a row of X is 0. False: none is known. */
static bool month_take(unsigned *out, const uint8_t **at, const uint8_t *end) {
    bool known = false;
    for (size_t words = 0; words < 3 && *at < end && !digit(**at); words++) {
        const uint8_t *const first = *at;
        while (*at < end && **at >= 'A') ++*at;
        const struct bytes word = bytes_of(first, (size_t)(*at - first));
        const unsigned month = month_of_word(word);
        known |= month != 0 || (word.size >= 2 && word.size <= 3 && word.data[0] == 'X' && word.data[1] == 'X');
        if (month != 0) *out = month;
        *at = signs_skip(*at, end);
        if (*at < end && !digit(**at) && !memchr(first, '/', (size_t)(*at - first))) return false;
    }
    return known;
}

static uint32_t printed_read(struct bytes text) {
    const uint8_t *at = text.data, *const end = text.data + text.size;
    const size_t day_digits = digits_at(at, end);
    unsigned month = 0;
    if (day_digits > 2 || (day_digits == 0 && memcmp(at, "XX", 2) != 0)) return 0;
    const unsigned day = day_digits == 2 ? two_digits(at) : day_digits == 1 ? at[0] - (unsigned)'0' : 0;
    if (text.size == 10 && day_digits == 2 && at[2] == ' ' && digits_at(at + 3, end) == 2 && at[5] == ' ') {
        month = two_digits(at + 3);
        at += 6;
    } else {
        at = signs_skip(at + (day_digits == 1 ? 1 : 2), end);
        if (!month_take(&month, &at, end)) return 0;
    }
    const size_t year_digits = digits_at(at, end);
    if (at + year_digits != end || (year_digits != 2 && year_digits != 4)) return 0;
    return date_of(year_digits == 2 ? year_of(two_digits(at)) : 100 * two_digits(at) + two_digits(at + 2), month, day);
}

static bool no_day(const uint8_t digits[static 2]) { return two_digits(digits) > 31 || two_digits(digits) == 0; }

uint32_t passport_date(struct bytes text) {
    struct passport_zone zone;
    if (text.size < 6) return 0;
    if (text.size == 6 && digits_at(text.data, text.data + 6) == 6) return no_day(text.data) ? passport_digits(text.data) : 0;
    if (text.size == 8 && passport_dotted(text.data) != 0) return no_day(text.data + 6) ? passport_dotted(text.data) : 0;
    if (passport_zone_find(&zone, text)) return zone.checked ? zone.born : 0;
    return printed_read(text);
}
