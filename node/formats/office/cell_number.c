#include "node/formats/office/cell_number.h"

#include "crypto/units.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <strings.h>
#include <time.h>

#define DAYS_MAX 2957004 /* the year 9999 in either count */
#define DAY_1970 25569   /* in the count from 1900 */
#define DAY_1904 1462
#define DAY_LEAP 60 /* 29 February 1900, which the count has although the calendar has not */

/* ECMA-376, part 1, 18.8.30; the numbers from 27 on are dates of Asian languages. */
struct cell_format cell_format_builtin(uint32_t id) {
    const bool time = (id >= 18 && id <= 21) || (id >= 45 && id <= 47) || id == 32 || id == 33;
    const bool date = (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 50 && id <= 58) || (id >= 71 && id <= 74);
    return (struct cell_format){.kind = time ? CELL_TIME : date ? CELL_DATE : id == 9 || id == 10 ? CELL_PERCENT : CELL_GENERAL};
}

struct cell_format cell_format_of(const char *code) {
    struct cell_format format = {.veils = strcmp(code, ";;;") == 0};
    bool day = false, month = false, time = false, percent = false, fraction = false;
    for (const char *at = code; *at && *at != ';'; at++) {
        const int c = tolower((uint8_t)*at);
        format.plus |= format.digits == 0 && (c == '+' || ((c == '"' || c == '\\') && at[1] == '+'));
        if (strncasecmp(at, "general", 7) == 0) break;
        if (c == '"' || c == '[') {
            time |= c == '[' && tolower((uint8_t)at[1]) == 'h';
            if (!(at = strchr(at + 1, c == '"' ? '"' : ']'))) break;
        }
        if ((c == '\\' || c == '_' || c == '*') && at[1]) at++;
        day |= c == 'd' || c == 'y';
        month |= c == 'm';
        time |= c == 'h' || c == 's';
        percent |= c == '%';
        fraction |= c == '.' || c == 'e' || c == '/';
        if (c == '0' && !fraction && format.digits < 32) format.digits++;
    }
    format.kind = day || (month && !time) ? CELL_DATE : time ? CELL_TIME : percent ? CELL_PERCENT : CELL_GENERAL;
    return format;
}

static void moment_put(struct buf *out, double days, bool date, bool from_1904) {
    const long long seconds = llround(days * DAY_SECONDS);
    const long long first = from_1904 ? DAY_1904 : days < DAY_LEAP ? 1 : 0;
    const time_t moment = (time_t)(seconds + (first - DAY_1970) * DAY_SECONDS);
    struct tm day = {0};
    (void)gmtime_r(&moment, &day);
    if (date) buf_put_format(out, "%04d-%02d-%02d", day.tm_year + 1900, day.tm_mon + 1, day.tm_mday);
    if (date && seconds % DAY_SECONDS == 0) return;
    buf_put_format(out, "%s%02lld:%02d:%02d", date ? " " : "", date ? day.tm_hour : seconds / 3600, day.tm_min, day.tm_sec);
}

void cell_number_put(struct buf *out, struct bytes stored, struct cell_format format, bool from_1904) {
    char text[64] = "", *end;
    if (stored.size > 0 && stored.size < sizeof text) memcpy(text, stored.data, stored.size);
    const double number = strtod(text, &end);
    if (end == text || *end || !isfinite(number) || fabs(number) >= 1e15)
        buf_put(out, stored);
    else if ((format.kind == CELL_DATE || format.kind == CELL_TIME) && number >= 0 && number < DAYS_MAX)
        moment_put(out, number, format.kind == CELL_DATE, from_1904);
    else if (format.kind == CELL_PERCENT)
        buf_put_format(out, "%.15g%%", number * 100);
    else if (number >= 0 && number == floor(number))
        buf_put_format(out, "%s%0*.0f", format.plus ? "+" : "", format.digits, number);
    else
        buf_put_format(out, "%.15g", number);
}
