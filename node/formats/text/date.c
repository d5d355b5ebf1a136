#define _GNU_SOURCE /* makes the C library declare timegm and memmem */
#include "node/formats/text/date.h"

#include "crypto/units.h"
#include "node/base/texts.h"
#include "node/formats/text/blanks.h"
#include "node/base/moment.h"
#include "node/formats/text/month_words.h"
#include "node/formats/text/passport.h"
#include "node/formats/text/zone_words.h"

#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistr.h>

#define TEXT_BYTES_MAX 96

/* The unread part of a text. */
struct reader {
    const uint8_t *at, *end;
};

struct day {
    unsigned year, month, day;
};

static bool digit(uint8_t c) { return c >= '0' && c <= '9'; }
static bool letter(uint8_t c) { return (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z') || c >= 0x80; }
static bool left(const struct reader *reader) { return reader->at < reader->end; }

static bool take(struct reader *reader, char c) {
    if (!left(reader) || *reader->at != (uint8_t)c) return false;
    reader->at++;
    return true;
}

/* Skips white space, and the "de" in "31 de diciembre de 2031". */
static void blanks(struct reader *reader) {
    while (take(reader, ' ') || take(reader, ',')) continue;
    if (reader->end - reader->at > 3 && memcmp(reader->at, "de ", 3) == 0) reader->at += 3;
}

/* Reads a number and returns its digit count; 0 if there is no number, or it has more than `most` digits. */
static unsigned number(struct reader *reader, unsigned most, unsigned *out) {
    unsigned count = 0;
    for (*out = 0; left(reader) && digit(*reader->at) && count <= most; count++) *out = *out * 10 + (unsigned)(*reader->at++ - '0');
    return count > most ? 0 : count;
}

/* Reads a month's name ("Jan", "January"); 0 if there is none. */
static unsigned month_word(struct reader *reader) {
    size_t size = 0;
    unsigned month = 0;
    /* Four of the Arabic names have two words. */
    for (size_t words = 0; words < 2 && month == 0; words++) {
        if (words > 0 && !(size > 0 && *reader->at >= 0xd8 && reader->at + size < reader->end && reader->at[size++] == ' ')) break;
        while (reader->at + size < reader->end && letter(reader->at[size])) size++;
        month = month_of_word(bytes_of(reader->at, size));
    }
    if (month == 0) return 0;
    reader->at += size;
    (void)take(reader, '.'); /* skip the dot of an abbreviation: "Jan.", "sept." */
    return month;
}

static unsigned whole_year(unsigned year, unsigned digits) { return digits > 2 ? year : year + (year < 70 ? 2000 : 1900); }

/* `date` writes the year last, behind the time and the zone. */
static unsigned year_read(struct reader *reader, unsigned *out) {
    struct reader trial = *reader;
    const unsigned digits = number(&trial, 4, out);
    if (digits > 2 || !take(&trial, ':')) return number(reader, 4, out);
    if (reader->end - trial.at < 7 || reader->end[-5] != ' ') return 0;
    trial.at = reader->end - 4;
    reader->end -= 5;
    return number(&trial, 4, out) == 4 ? 4 : 0;
}

/* Reads a date whose month is a word: "Wed, 02 Dec 2026", "31-Jan-2031", "31/Jan/2031", "January 31st, 2031". */
static bool worded(struct reader *reader, struct day *out) {
    static const char *const endings[] = {"st", "nd", "rd", "th", "er"};
    struct reader trial = *reader;
    unsigned digits;
    if (left(&trial) && letter(*trial.at) && (out->month = month_word(&trial)) == 0) {
        while (left(&trial) && letter(*trial.at)) trial.at++; /* skip the day of the week */
    }
    bool month_first = out->month > 0;
    blanks(&trial);
    if (!month_first && left(&trial) && letter(*trial.at)) month_first = (out->month = month_word(&trial)) > 0;
    blanks(&trial);
    if (number(&trial, 2, &out->day) == 0) return false;
    for (size_t i = 0; i < countof(endings); i++)
        if (trial.end - trial.at >= 2 && memcmp(trial.at, endings[i], 2) == 0) trial.at += 2;
    (void)take(&trial, '.');
    blanks(&trial);
    if (!take(&trial, '-')) (void)take(&trial, '/');
    if (!month_first && (out->month = month_word(&trial)) == 0) return false;
    blanks(&trial);
    if (!take(&trial, '-')) (void)take(&trial, '/');
    digits = year_read(&trial, &out->year);
    if (digits != 2 && digits != 4) return false;
    out->year = whole_year(out->year, digits);
    *reader = trial;
    return true;
}

/* Reads a date whose month is a number. */
static enum date_said numbered(struct reader *reader, enum date_order order, struct day *out, enum date_order *proved) {
    unsigned parts[3], digits[3];
    char separator = 0;
    for (size_t i = 0; i < 3; i++) {
        if (i == 1) separator = left(reader) ? (char)*reader->at : 0;
        if (i > 0 && (!separator || !strchr("-/.", separator) || !take(reader, separator))) return DATE_NONE;
        if ((digits[i] = number(reader, 4, &parts[i])) == 0) return DATE_NONE;
    }
    *out = (struct day){parts[0], parts[1], parts[2]};
    if (digits[0] == 4 && digits[1] <= 2 && digits[2] <= 2) return DATE_GOOD;
    if (digits[0] > 2 || digits[1] > 2 || digits[2] == 3 || digits[2] == 1) return DATE_NONE;
    /* refuse a date with dashes and no four-digit year: 26-02-17 could begin with the year or the day */
    if (separator == '-' && digits[2] == 2) return DATE_NONE;
    *out = (struct day){whole_year(parts[2], digits[2]), parts[1], parts[0]};
    if (separator == '.') return DATE_GOOD;
    if (parts[0] > 12 || parts[1] > 12) *proved = order = parts[0] > 12 ? DATE_DAY_FIRST : DATE_MONTH_FIRST;
    if (order == DATE_MONTH_FIRST) {
        out->month = parts[0];
        out->day = parts[1];
    }
    return order != DATE_ORDER_UNKNOWN || parts[0] == parts[1] ? DATE_GOOD : DATE_UNCLEAR;
}

/* Reads the rest as a zone. Without one, *zone stays. */
static bool zone_read(struct reader *reader, struct zone *zone) {
    const struct bytes rest = bytes_of(reader->at, (size_t)(reader->end - reader->at));
    struct zone stated = {0};
    reader->at = reader->end;
    if (rest.size > 0 && !zone_words_read(&stated, rest)) return false;
    if (stated.known) *zone = stated;
    return true;
}

/* Reads "9:41", "09:41:07" or "094107". */
static bool clock_digits(struct reader *reader, struct tm *out) {
    unsigned hour, minute = 0, second = 0;
    const unsigned digits = number(reader, 6, &hour);
    if (digits == 6) {
        second = hour % 100;
        minute = hour / 100 % 100;
        hour /= 10000;
    } else if (digits == 0 || digits > 2 || !take(reader, ':') || number(reader, 2, &minute) != 2 ||
               (take(reader, ':') && number(reader, 2, &second) != 2)) {
        return false;
    }
    out->tm_hour = (int)hour;
    out->tm_min = (int)minute;
    out->tm_sec = (int)second;
    return hour < 24 && minute < 60 && second <= 60;
}

static unsigned fraction_ms(struct reader *reader) {
    unsigned ms = 0;
    if (take(reader, '.') || take(reader, ','))
        for (unsigned weight = 100; left(reader) && digit(*reader->at); weight /= 10)
            ms += weight * (unsigned)(*reader->at++ - '0');
    return ms;
}

/* Reads the rest of a text after its date: a time, if there is one, and the zone after that. */
static bool clock_time(struct reader *reader, struct tm *out, struct date_told *told, struct zone *zone) {
    if (!take(reader, 'T') && !take(reader, ':') && !take(reader, '_')) blanks(reader);
    told->timed = left(reader) && digit(*reader->at);
    if (!told->timed) return zone_read(reader, zone);
    if (!clock_digits(reader, out)) return false;
    told->ms = fraction_ms(reader);
    blanks(reader);
    const struct bytes rest = bytes_of(reader->at, (size_t)(reader->end - reader->at));
    const bool late = bytes_begins_any_case(rest, "pm"), halved = late || bytes_begins_any_case(rest, "am");
    if (halved && !(rest.size > 2 && letter(rest.data[2]))) {
        if (out->tm_hour < 1 || out->tm_hour > 12) return false;
        out->tm_hour = out->tm_hour % 12 + (late ? 12 : 0);
        reader->at += 2;
    }
    if (bytes_begins(rest, "Uhr")) reader->at += 3;
    blanks(reader);
    return zone_read(reader, zone);
}

/* Parses seconds or milliseconds since 1970, as ten or thirteen digits. A spreadsheet may have added a ".0". If the text is `sure`
   to be a time, also fractions, microseconds, nanoseconds, and the 18 digits of Windows. */
static bool epoch(struct bytes text, bool sure, uint64_t *out_ms) {
    struct reader reader = {text.data, text.data + text.size};
    uint64_t value = 0;
    while (left(&reader) && digit(*reader.at) && reader.at < text.data + 19) value = value * 10 + (uint64_t)(*reader.at++ - '0');
    const size_t size = (size_t)(reader.at - text.data);
    const unsigned ms = left(&reader) && *reader.at == '.' ? fraction_ms(&reader) : 0;
    const uint64_t windows_ms = 11644473600000; /* it counts from 1601, in 100 ns */
    if (left(&reader) || (!sure && (ms > 0 || size > 13)) || (size == 18 && value / 10000 < windows_ms)) return false;
    *out_ms = size == 10 ? value * 1000 + ms : size == 16 ? value / 1000 : size == 19 ? value / 1000000 : value;
    if (size == 18) *out_ms = value / 10000 - windows_ms;
    if (*out_ms == 0) *out_ms = 1; /* turn time 0 into 1 ms, because the caller takes 0 for "no time" */
    return size == 10 || size == 13 || size == 16 || size == 18 || size == 19;
}

/* Reads "20310131", which a time may follow without a sign. */
static bool compact(struct reader *reader, struct day *out) {
    struct reader trial = {reader->at, reader->end - reader->at >= 8 ? reader->at + 8 : reader->at};
    unsigned value;
    if (number(&trial, 8, &value) != 8) return false;
    *out = (struct day){value / 10000, value / 100 % 100, value % 100};
    reader->at = trial.at;
    return true;
}

/* Returns the date with Western digits and plain spaces, without the marks of a text's direction, and without a last word for
   "year" ("1985 г."). Empty if it is too long. */
static struct bytes plain_of(uint8_t room[static TEXT_BYTES_MAX], struct bytes text) {
    static const char *const years[] = {"г.р.", "р.н.", "года", "година", "год.", "року", "г.", "р.", "г", "р", "م"};
    size_t size = 0;
    if (text.size > TEXT_BYTES_MAX) return bytes_of(room, 0);
    for (size_t at = 0, length; at < text.size; at += length) {
        ucs4_t point = text.data[at];
        length = point < 0x80 ? 1 : (size_t)u8_mbtouc(&point, text.data + at, text.size - at);
        if (point == 0x200e || point == 0x200f || point == 0x61c) continue;
        if ((point >= 0x660 && point <= 0x669) || (point >= 0x6f0 && point <= 0x6f9)) point = '0' + (point & 15);
        if (point == 0xa0 || point == 0x202f || point == 0x60c) point = ' ';
        if (point < 0x80) room[size++] = (uint8_t)point;
        for (size_t i = 0; point >= 0x80 && i < length; i++) room[size++] = text.data[at + i];
    }
    text = blanks_off(bytes_of(room, size));
    for (size_t i = 0; text.size > 0 && !digit(text.data[text.size - 1]) && i < countof(years); i++)
        if (text.size > strlen(years[i]) && memcmp(text.data + text.size - strlen(years[i]), years[i], strlen(years[i])) == 0)
            return blanks_off(bytes_of(text.data, text.size - strlen(years[i])));
    return text;
}

/* Reads the forms that nearly all reports have: RFC 3339 in UTC, and the same with a space and without a zone. */
static bool quickly(struct date_told *out, struct bytes text, struct zone zone) {
    char whole[] = "2026-01-31T12:00:00Z";
    const size_t size = sizeof whole - 2;
    const bool bare = text.size == size && !zone.rules && zone.east == 0;
    out->zoned = !bare || zone.known;
    if (!bare && !(text.size == size + 6 && memcmp(text.data + size, "+00:00", 6) == 0)) return moment_parse(&out->ms, text);
    memcpy(whole, text.data, size);
    if (whole[10] == ' ') whole[10] = 'T';
    return moment_parse(&out->ms, bytes_of_text(whole));
}

/* `sure`: the text is known to be a time. */
static enum date_said parse(struct date_told *out, struct bytes text, enum date_order order, struct zone zone, bool sure) {
    struct day day = {0};
    uint8_t room[TEXT_BYTES_MAX];
    *out = (struct date_told){.timed = true};
    if (quickly(out, text, zone)) return DATE_GOOD;
    text = plain_of(room, blanks_off(text));
    if (bytes_begins(text, "[") && bytes_ends(text, "]")) text = bytes_of(text.data + 1, text.size - 2);
    struct reader reader = {text.data, text.data + text.size};
    out->zoned = true;
    if (text.size < 6) return DATE_NONE;
    if (epoch(text, sure, &out->ms)) return DATE_GOOD;
    const bool read = worded(&reader, &day) || (sure && compact(&reader, &day));
    const enum date_said said = read ? DATE_GOOD : numbered(&reader, order, &day, &out->proved);
    if (said == DATE_NONE || day.month < 1 || day.month > 12 || day.day < 1 || day.year < 1900) return DATE_NONE;
    struct tm tm = {.tm_year = (int)day.year - 1900, .tm_mon = (int)day.month - 1, .tm_mday = (int)day.day};
    int64_t seconds;
    out->ms = 0;
    if (!clock_time(&reader, &tm, out, &zone)) return DATE_NONE;
    out->twice = !zone_to_utc(&seconds, &zone, timegm(&tm)) && out->timed;
    out->zoned = zone.known;
    if (tm.tm_mon != (int)day.month - 1) return DATE_NONE; /* an impossible date, such as 31 April */
    const int64_t total = seconds * 1000 + (int64_t)out->ms;
    out->ms = total < 1 ? 1 : (uint64_t)total;
    return said;
}

enum date_said date_read(struct date_told *out, struct bytes text, enum date_order order, const struct zone *zone) {
    return parse(out, text, order, *zone, true);
}

enum date_said date_parse(uint64_t *out_ms, struct bytes text, enum date_order order) {
    struct date_told told;
    const enum date_said said = parse(&told, text, order, (struct zone){0}, false);
    if (said != DATE_NONE) *out_ms = told.ms;
    return said;
}

enum date_said date_parse_until(uint64_t *out_ms, struct bytes text, enum date_order order) {
    struct date_told told;
    const enum date_said said = parse(&told, text, order, (struct zone){0}, false);
    if (said != DATE_NONE) *out_ms = told.ms + (said == DATE_GOOD && !told.timed && !told.zoned ? DAY_MS : 0);
    return said;
}

enum date_order date_order_of(struct bytes text) {
    struct date_told told;
    return parse(&told, text, DATE_ORDER_UNKNOWN, (struct zone){0}, false) == DATE_GOOD ? told.proved : DATE_ORDER_UNKNOWN;
}

/* Reads "1980", "19800304", and the "00.00.1980" or "1980-00-00" of papers that know only the year. */
static bool birth_digits(struct bytes text, struct day *out) {
    struct reader reader = {text.data, text.data + text.size};
    unsigned value;
    const bool open = text.size == 10 && (memcmp(text.data, "00.00.", 6) == 0 || memcmp(text.data, "00/00/", 6) == 0);
    if (open) reader.at += 6;
    if (text.size == 10 && memcmp(text.data + 4, "-00-00", 6) == 0) reader.end -= 6;
    const unsigned digits = number(&reader, 8, &value);
    *out = digits == 8 ? (struct day){value / 10000, value / 100 % 100, value % 100} : (struct day){value, 0, 0};
    return !left(&reader) && (digits == 4 || digits == 8);
}

static enum date_said birth_read(uint32_t *out, struct bytes text, enum date_order order) {
    enum date_order proved;
    struct day day = {0};
    struct tm time = {0};
    char year[12];
    *out = 0;
    if (text.size < 4) return DATE_NONE;
    struct reader reader = {text.data, text.data + text.size};
    enum date_said said = DATE_GOOD;
    if (!birth_digits(text, &day)) {
        said = worded(&reader, &day) ? DATE_GOOD : numbered(&reader, order, &day, &proved);
        if (said == DATE_NONE || day.day == 0 || !clock_time(&reader, &time, &(struct date_told){0}, &(struct zone){0}))
            return DATE_NONE;
    }
    snprintf(year, sizeof year, "%04u", day.year);
    if (day.year < 1850 || day.year > 2199 || !memmem(text.data, text.size, year, 4)) return DATE_NONE;
    time = (struct tm){.tm_year = (int)day.year - 1900, .tm_mon = (int)day.month - 1, .tm_mday = (int)day.day};
    (void)timegm(&time); /* moves an impossible date into another month */
    if ((day.month != 0 || day.day != 0) && (time.tm_mon != (int)day.month - 1 || time.tm_mday != (int)day.day)) return DATE_NONE;
    if (said == DATE_GOOD) *out = day.year * 10000 + day.month * 100 + day.day;
    return said;
}

enum date_said date_birth(uint32_t *out, struct bytes text, enum date_order order) {
    uint8_t room[TEXT_BYTES_MAX];
    text = plain_of(room, blanks_off(text));
    const enum date_said said = birth_read(out, text, order);
    if (said != DATE_NONE) return said;
    *out = passport_date(text);
    return *out != 0 ? DATE_GOOD : DATE_NONE;
}

const char *date_birth_text(char out[static DATE_BIRTH_BYTES], uint32_t born) {
    snprintf(out, DATE_BIRTH_BYTES, "%04u-%02u-%02u", born / 10000 % 10000, born / 100 % 100, born % 100);
    if (born % 10000 == 0) out[4] = 0;
    return out;
}
