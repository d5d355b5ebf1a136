#include "node/base/moment.h"

#include <string.h>
#include <time.h>

#define LAST_MS 253402300799999u /* 9999-12-31T23:59:59.999Z */

/* Two digits; 100 when they are none, which no part of a timestamp may be. */
static unsigned two(const uint8_t *at) {
    unsigned tens = at[0] - '0', ones = at[1] - '0';
    return tens > 9 || ones > 9 ? 100 : tens * 10 + ones;
}

#define SECOND_US 1000000u

/* The fraction's microseconds; SECOND_US when it is malformed. `at` stands on the '.', and the 'Z' is the last byte. */
static unsigned fraction_us(struct bytes text, size_t at) {
    unsigned us = 0, weight = SECOND_US / 10;
    if (text.data[at] != '.' || at + 2 >= text.size) return SECOND_US;
    for (size_t i = at + 1; i + 1 < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9') return SECOND_US;
        us += weight * (text.data[i] - '0');
        weight /= 10;
    }
    return us;
}

bool moment_parse(uint64_t *out_ms, struct bytes text) {
    uint64_t us;
    if (!moment_parse_us(&us, text)) return false;
    *out_ms = us < 1000 ? 1 : us / 1000;
    return true;
}

bool moment_parse_us(uint64_t *out_us, struct bytes text) {
    int64_t us;
    if (!moment_parse_signed(&us, text)) return false;
    *out_us = us < 1 ? 1 : (uint64_t)us;
    return true;
}

bool moment_parse_signed(int64_t *out_us, struct bytes text) {
    const uint8_t *at = text.data;
    if (text.size < 20 || at[text.size - 1] != 'Z') return false;
    if (at[4] != '-' || at[7] != '-' || at[10] != 'T' || at[13] != ':' || at[16] != ':') return false;
    unsigned century = two(at), rest = two(at + 2), month = two(at + 5), day = two(at + 8);
    unsigned hour = two(at + 11), minute = two(at + 14), second = two(at + 17), year = century * 100 + rest;
    if (century > 99 || rest > 99 || month < 1 || month > 12 || day < 1) return false;
    if (hour > 23 || minute > 59 || second > 60) return false;
    unsigned us = text.size > 20 ? fraction_us(text, 19) : 0;
    if (us >= SECOND_US) return false;
    static thread_local uint8_t last_day[10]; /* timegm is slow, and the times of one input mostly have the same day */
    static thread_local int64_t midnight;
    if (memcmp(last_day, at, sizeof last_day) != 0) {
        struct tm date = {.tm_year = (int)year - 1900, .tm_mon = (int)month - 1, .tm_mday = (int)day};
        const int64_t begins = (int64_t)timegm(&date);
        if (date.tm_mday != (int)day) return false; /* the month is shorter, and timegm has gone on into the next */
        memcpy(last_day, at, sizeof last_day);
        midnight = begins;
    }
    const int64_t seconds = midnight + hour * 3600 + minute * 60 + second;
    *out_us = seconds * SECOND_US + us;
    return true;
}

/* Digits by hand: a long answer has several moments in each line, and formats were a tenth of its cost. */
static char *digits_put(char *at, int value, unsigned width, char after) {
    for (unsigned i = width; i-- > 0; value /= 10) at[i] = (char)('0' + value % 10);
    at[width] = after;
    return at + width + 1;
}

void moment_text(char out[static MOMENT_TEXT_BYTES], uint64_t ms) {
    moment_text_us(out, (ms > LAST_MS ? LAST_MS : ms) * 1000);
    memcpy(out + 23, "Z", 2); /* milliseconds only */
}

void moment_text_us(char out[static MOMENT_TEXT_BYTES], uint64_t us) {
    if (us > LAST_MS * 1000) us = LAST_MS * 1000;
    struct tm date = {0};
    gmtime_r(&(time_t){(time_t)(us / SECOND_US)}, &date);
    out = digits_put(out, date.tm_year + 1900, 4, '-');
    out = digits_put(out, date.tm_mon + 1, 2, '-');
    out = digits_put(out, date.tm_mday, 2, 'T');
    out = digits_put(out, date.tm_hour, 2, ':');
    out = digits_put(out, date.tm_min, 2, ':');
    out = digits_put(out, date.tm_sec, 2, '.');
    *digits_put(out, (int)(us % SECOND_US), 6, 'Z') = 0;
}
