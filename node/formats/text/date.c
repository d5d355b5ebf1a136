#define _GNU_SOURCE /* makes the C library declare timegm and memmem */
#include "node/formats/text/date.h"

#include "crypto/units.h"
#include "node/base/texts.h"
#include "node/formats/text/blanks.h"
#include "node/base/moment.h"
#include "node/formats/text/month_words.h"
#include "node/formats/text/passport.h"

#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistr.h>

#define TEXT_BYTES_MAX 64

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

/* Reads a date whose month is a word: "Wed, 02 Dec 2026", "31-Jan-2031", "January 31st, 2031". */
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
    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++)
        if (trial.end - trial.at >= 2 && memcmp(trial.at, endings[i], 2) == 0) trial.at += 2;
    (void)take(&trial, '.');
    blanks(&trial);
    (void)take(&trial, '-');
    if (!month_first && (out->month = month_word(&trial)) == 0) return false;
    blanks(&trial);
    (void)take(&trial, '-');
    digits = number(&trial, 4, &out->year);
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

/* Reads a time zone ("+02:00", "-0600", "Z", "UTC", "GMT", also in brackets) as seconds east of Greenwich. */
static bool zone(struct reader *reader, long *east) {
    unsigned hours, minutes = 0;
    bool bracket = take(reader, '(');
    *east = 0;
    for (size_t i = 0; i < 3; i++) {
        static const char *const names[] = {"utc", "gmt", "z"};
        size_t size = strlen(names[i]), same = 0;
        while (same < size && reader->at + same < reader->end && ascii_lower(reader->at[same]) == (uint8_t)names[i][same]) same++;
        if (same < size) continue;
        reader->at += size;
        return !bracket || take(reader, ')');
    }
    bool minus = take(reader, '-');
    if (!minus && !take(reader, '+')) return !left(reader) && !bracket;
    unsigned digits = number(reader, 4, &hours);
    if (digits == 4) {
        minutes = hours % 100;
        hours /= 100;
    }
    if (digits == 2 && take(reader, ':') && number(reader, 2, &minutes) != 2) return false;
    *east = (minus ? -1 : 1) * (long)(hours * 3600 + minutes * 60);
    return (digits == 2 || digits == 4) && hours <= 14 && minutes < 60;
}

/* Reads the time after a date, if there is one, and the zone after that. */
static bool clock_time(struct reader *reader, struct tm *out, unsigned *ms, long *east) {
    unsigned hour, minute, second = 0, weight = 100;
    *ms = 0;
    *east = 0;
    if (!take(reader, 'T')) blanks(reader);
    if (!left(reader)) return true;
    if (!digit(*reader->at)) return zone(reader, east);
    if (number(reader, 2, &hour) == 0 || !take(reader, ':') || number(reader, 2, &minute) != 2) return false;
    if (take(reader, ':') && number(reader, 2, &second) != 2) return false;
    if (take(reader, '.') || take(reader, ','))
        for (; left(reader) && digit(*reader->at); weight /= 10) *ms += weight * (unsigned)(*reader->at++ - '0');
    blanks(reader);
    if (reader->end - reader->at >= 2 && ascii_lower(reader->at[1]) == 'm' &&
        (ascii_lower(*reader->at) == 'a' || ascii_lower(*reader->at) == 'p')) {
        if (hour < 1 || hour > 12) return false;
        hour = hour % 12 + (ascii_lower(*reader->at) == 'p' ? 12 : 0);
        reader->at += 2;
        blanks(reader);
    }
    out->tm_hour = (int)hour;
    out->tm_min = (int)minute;
    out->tm_sec = (int)second;
    return hour < 24 && minute < 60 && second <= 60 && zone(reader, east);
}

/* Parses a Unix time: seconds or milliseconds since 1970, as ten or thirteen digits. A spreadsheet may have added a ".0". */
static bool epoch(struct bytes text, uint64_t *out_ms) {
    size_t size = 0;
    uint64_t value = 0;
    for (; size < text.size && digit(text.data[size]) && size < 14; size++) value = value * 10 + (uint64_t)(text.data[size] - '0');
    for (size_t i = size; i < text.size; i++)
        if (text.data[i] != (i == size ? '.' : '0')) return false;
    *out_ms = size == 10 ? value * 1000 : value;
    if (*out_ms == 0) *out_ms = 1; /* turn time 0 into 1 ms, because the caller takes 0 for "no time" */
    return size == 10 || size == 13;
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
    for (size_t i = 0; text.size > 0 && !digit(text.data[text.size - 1]) && i < sizeof years / sizeof *years; i++)
        if (text.size > strlen(years[i]) && memcmp(text.data + text.size - strlen(years[i]), years[i], strlen(years[i])) == 0)
            return blanks_off(bytes_of(text.data, text.size - strlen(years[i])));
    return text;
}

/* Parses a date with an optional time. `whole_day` tells the caller that the text has no time. */
static enum date_said parse(uint64_t *out_ms, struct bytes text, enum date_order order, enum date_order *proved, bool *whole_day) {
    struct reader reader;
    struct day day = {0};
    unsigned ms;
    long east;
    *whole_day = false;
    if (moment_parse(out_ms, text)) return DATE_GOOD;
    uint8_t room[TEXT_BYTES_MAX];
    text = plain_of(room, blanks_off(text));
    reader = (struct reader){text.data, text.data + text.size};
    if (text.size < 6) return DATE_NONE;
    if (epoch(text, out_ms)) return DATE_GOOD;
    enum date_said said = worded(&reader, &day) ? DATE_GOOD : numbered(&reader, order, &day, proved);
    if (said == DATE_NONE || day.month < 1 || day.month > 12 || day.day < 1 || day.year < 1900) return DATE_NONE;
    struct tm tm = {.tm_year = (int)day.year - 1900, .tm_mon = (int)day.month - 1, .tm_mday = (int)day.day}, back;
    *whole_day = !left(&reader);
    if (!clock_time(&reader, &tm, &ms, &east) || left(&reader)) return DATE_NONE;
    time_t seconds = timegm(&tm);
    /* Refuse an impossible date, such as 31 April. */
    if (!gmtime_r(&seconds, &back) || back.tm_mon != (int)day.month - 1) return DATE_NONE;
    int64_t total = ((int64_t)seconds - east) * 1000 + ms;
    *out_ms = total < 1 ? 1 : (uint64_t)total;
    return said;
}

enum date_said date_parse(uint64_t *out_ms, struct bytes text, enum date_order order) {
    enum date_order proved;
    bool whole_day;
    return parse(out_ms, text, order, &proved, &whole_day);
}

enum date_said date_parse_until(uint64_t *out_ms, struct bytes text, enum date_order order) {
    enum date_order proved;
    bool whole_day;
    enum date_said said = parse(out_ms, text, order, &proved, &whole_day);
    if (said == DATE_GOOD && whole_day) *out_ms += DAY_MS;
    return said;
}

enum date_order date_order_of(struct bytes text) {
    enum date_order proved = DATE_ORDER_UNKNOWN;
    uint64_t ms;
    bool whole_day;
    return parse(&ms, text, DATE_ORDER_UNKNOWN, &proved, &whole_day) == DATE_GOOD ? proved : DATE_ORDER_UNKNOWN;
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
    unsigned ms;
    long east;
    *out = 0;
    if (text.size < 4) return DATE_NONE;
    struct reader reader = {text.data, text.data + text.size};
    enum date_said said = DATE_GOOD;
    if (!birth_digits(text, &day)) {
        said = worded(&reader, &day) ? DATE_GOOD : numbered(&reader, order, &day, &proved);
        if (said == DATE_NONE || day.day == 0 || !clock_time(&reader, &time, &ms, &east) || left(&reader)) return DATE_NONE;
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
