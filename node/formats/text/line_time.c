#define _GNU_SOURCE /* memmem */
#include "node/formats/text/line_time.h"

#include "crypto/units.h"
#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/formats/text/date.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define DAY_BYTES_MAX 32 /* of what stands before the time of day */
#define CLOCKS_MAX    3  /* tried in one line */

static bool is_gap(uint8_t sign) { return sign <= ' ' || strchr("\"[],;|=<>()", sign); }

static size_t digits_at(struct bytes line, size_t at) {
    size_t end = at;
    while (end < line.size && isdigit(line.data[end])) end++;
    return end - at;
}

static uint64_t epoch_at(struct bytes line, size_t at) {
    uint64_t ms = 0;
    while (at < line.size && (line.data[at] == ' ' || line.data[at] == '"' || line.data[at] == '[')) at++;
    const size_t size = digits_at(line, at);
    if ((size != 10 && size != 13) || line.data[at] != '1') return 0;
    return date_parse(&ms, bytes_of(line.data + at, size), DATE_ORDER_UNKNOWN) == DATE_GOOD ? ms : 0;
}

static bool names_epoch(struct bytes before) {
    return bytes_ends(before, "\"ts\":") || bytes_ends(before, "time\":") || bytes_ends(before, "timestamp\":") ||
           bytes_ends(before, "audit(") || bytes_ends(before, " rt=") || bytes_ends(before, "|rt=");
}

static uint64_t text_time(const char *text, uint64_t now_ms) {
    uint64_t one = 0, other = 0;
    const enum date_said said = date_parse(&one, bytes_of_text(text), DATE_ORDER_UNKNOWN);
    if (said != DATE_UNCLEAR) return one;
    if (date_parse(&other, bytes_of_text(text), DATE_MONTH_FIRST) != DATE_GOOD) return 0;
    return MAX(one, other) <= now_ms + DAY_MS ? MAX(one, other) : MIN(one, other);
}

/* `day` and `clock` as one time, with up to two of the words that follow: its zone, its year, or PM. */
static uint64_t pieces_time(struct bytes day, struct bytes clock, struct bytes rest, uint64_t now_ms) {
    char text[128], today[MOMENT_TEXT_BYTES];
    size_t ends[3] = {0}, at = 0;
    uint64_t ms = 0;
    if (bytes_ends(day, "time=")) day.size -= strlen("time=");
    day = bytes_trimmed(day);
    for (size_t word = 1; word < 3; ends[word++] = at)
        for (at += at < rest.size && rest.data[at] == ' '; at < MIN(rest.size, 24) && !is_gap(rest.data[at]);) at++;
    for (size_t word = 3; word-- > 0 && ms == 0;) {
        const int size = snprintf(text, sizeof text, "%.*s %.*s%.*s", (int)day.size, (const char *)day.data, (int)clock.size,
                                  (const char *)clock.data, (int)ends[word], (const char *)rest.data);
        if (size < (int)sizeof text) ms = text_time(text, now_ms);
    }
    moment_text(today, now_ms + DAY_MS);
    for (long year = strtol(today, NULL, 10), tries = 0; tries < 2 && ms == 0 && day.size > 0 && isalpha(day.data[0]); tries++) {
        const int size = snprintf(text, sizeof text, "%.*s %.*s %ld", (int)day.size, (const char *)day.data, (int)clock.size,
                                  (const char *)clock.data, year - tries);
        if (size < (int)sizeof text) ms = text_time(text, now_ms);
        if (ms > now_ms + DAY_MS) ms = 0;
    }
    return ms;
}

/* The time whose hour has its two digits before `colon`. */
static uint64_t clock_time(struct line_time *last, struct bytes line, size_t colon, uint64_t now_ms) {
    const size_t hour = colon - 1 - (colon > 1 && isdigit(line.data[colon - 2])), end = colon + strlen(":00:00");
    const size_t day_end = hour > 0 && (line.data[hour - 1] == 'T' || line.data[hour - 1] == ':') ? hour - 1 : hour;
    for (size_t start = hour > DAY_BYTES_MAX ? hour - DAY_BYTES_MAX : 0; start < day_end; start++) {
        if (is_gap(line.data[start]) || (start > 0 && !is_gap(line.data[start - 1]))) continue;
        const uint64_t ms = pieces_time(bytes_of(line.data + start, day_end - start), bytes_of(line.data + hour, end - hour),
                                        bytes_of(line.data + end, line.size - end), now_ms);
        if (ms == 0) continue;
        last->minute_size = colon + strlen(":00") - start;
        memcpy(last->minute, line.data + start, last->minute_size);
        return last->ms = ms;
    }
    return 0;
}

static bool is_clock(struct bytes line, size_t colon) {
    return colon > 0 && colon + 6 <= line.size && isdigit(line.data[colon - 1]) && digits_at(line, colon + 1) == 2 &&
           line.data[colon + 3] == ':' && digits_at(line, colon + 4) == 2 &&
           !(colon + 6 < line.size && line.data[colon + 6] == ':' && digits_at(line, colon + 7) == 2);
}

uint64_t line_time_of(struct line_time *last, struct bytes line, uint64_t now_ms) {
    uint64_t ms = epoch_at(line, 0);
    if (ms == 0 && last->minute_size > 0 && memmem(line.data, line.size, last->minute, last->minute_size)) return last->ms;
    for (size_t at = 0, clocks = 0; ms == 0 && at < line.size && clocks < CLOCKS_MAX; at++) {
        const uint8_t sign = line.data[at];
        if (sign != ':' && sign != '=' && sign != '(') continue;
        if (names_epoch(bytes_of(line.data, at + 1))) ms = epoch_at(line, at + 1);
        if (ms > 0 || sign != ':' || !is_clock(line, at)) continue;
        clocks++;
        ms = clock_time(last, line, at, now_ms);
    }
    const size_t day = strlen("2031-01-31");
    if (ms == 0 && line.size >= day && digits_at(line, 0) == 4 && line.data[4] == '-')
        return date_parse(&ms, bytes_of(line.data, day), DATE_ORDER_UNKNOWN) == DATE_GOOD ? ms : 0;
    return ms;
}
