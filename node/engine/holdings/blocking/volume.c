#include "node/engine/holdings/blocking/volume.h"

#include "gossip/codec/schema_table.h"

#include <string.h>

#define COUNT_MAX (VOLUME_JUMP - 1)
#define SCALE     256 /* logarithms are in units of 1/SCALE bit */
/* a day counts as a surge only if its number of values exceeds the daily mean by this many standard deviations */
#define SPREAD      4
#define FIELD_BYTES 8 /* size of one day on disk: its number (4 bytes) and its count (4 bytes) */

/* --- days --- */

uint32_t volume_day_of(uint32_t settled, uint32_t today, uint32_t dated) {
    if (dated == 0 || dated > today) return today;
    return dated < settled ? today : dated;
}

/* Once a week, advances `settled`, the day before which all of the agency's objects should already have arrived. An object that
   arrives later with an older date is added to the volume of its day of arrival instead of that date. */
static void contact_note(struct volume *volume, uint32_t today) {
    if (volume->contact == 0) volume->contact = today;
    if (today < volume->contact + VOLUME_DAYS_SETTLE) return;
    volume->settled = volume->contact;
    volume->contact = today;
}

/* Makes room for this day in the ring buffer of daily counts; false: the day is older than the remembered period. */
static bool day_open(struct volume *volume, uint32_t day) {
    if (volume->newest == 0) volume->newest = day;
    if (day + VOLUME_DAYS <= volume->newest) return false;
    if (day > volume->newest + VOLUME_DAYS) memset(volume->counts, 0, sizeof volume->counts);
    for (uint32_t next = volume->newest + 1; next <= day && next <= volume->newest + VOLUME_DAYS; next++)
        volume->counts[next % VOLUME_DAYS] = 0;
    if (day > volume->newest) {
        volume->newest = day;
        volume->revision++;
    }
    return true;
}

/* --- the usual volume --- */

/* Base-2 logarithm, interpolated linearly between powers of 2: accurate to a tenth of a bit. */
static uint32_t log_of(uint32_t value) {
    uint32_t bits = 0;
    while (value >> (bits + 1)) bits++;
    return bits * SCALE + (uint32_t)(((uint64_t)value * SCALE >> bits) - SCALE);
}

static uint64_t power_of(uint64_t log) {
    uint64_t bits = log / SCALE;
    return bits > 40 ? UINT64_MAX : ((SCALE + log % SCALE) << bits) / SCALE;
}

static uint64_t root_of(uint64_t square) {
    uint64_t root = 0;
    for (uint64_t bit = 1ull << 31; bit; bit >>= 1)
        if ((root + bit) * (root + bit) <= square) root += bit;
    return root;
}

static uint64_t larger(uint64_t a, uint64_t b) { return a > b ? a : b; }
static uint64_t smaller(uint64_t a, uint64_t b) { return a < b ? a : b; }

/* Computes, from the counts of the days before it, a day's usual number of values (`usual`) and the number above which it is a
   surge (`limit`). */
static void judge(const struct volume *volume, struct volume_day *out) {
    uint64_t days = 0, sum = 0, squares = 0, peak = 0, total = 0;
    for (uint32_t back = 1; back < VOLUME_DAYS && back <= out->day; back++) {
        uint32_t day = out->day - back, count = volume->counts[day % VOLUME_DAYS];
        if (day + VOLUME_DAYS <= volume->newest) break;
        if (count == 0 || count & VOLUME_JUMP) continue;
        uint64_t log = log_of(count);
        days++;
        total += count;
        sum += log;
        squares += log * log;
        peak = larger(peak, count);
    }
    out->revision = volume->revision;
    uint64_t mean = days > 0 ? sum / days : 0;
    out->usual = (uint32_t)larger(power_of(mean), VOLUME_USUAL_LEAST);
    out->limit = COUNT_MAX;
    if (days < VOLUME_DAYS_KNOWN) return;
    uint64_t variance = squares / days - smaller(squares / days, mean * mean);
    uint64_t limit = larger(VOLUME_FREE, VOLUME_TIMES * peak);
    limit = larger(limit, smaller(power_of(mean + SPREAD * root_of(variance)), VOLUME_TIMES_SPREAD * peak));
    if (total < VOLUME_TRIAL_VALUES || (days < VOLUME_TRIAL_DAYS && peak <= VOLUME_FREE)) limit = VOLUME_FIRST_LIST;
    if (volume->released != 0 && out->day < volume->released + VOLUME_DAYS_LENIENT)
        limit = larger(limit, VOLUME_TIMES_RELEASED * larger(peak, volume->released_max));
    out->limit = (uint32_t)smaller(limit, COUNT_MAX);
}

static struct volume_day *judged(struct volume *volume, uint32_t day) {
    struct volume_day *out = &volume->judged[day % VOLUME_JUDGED];
    if (out->day != day) *out = (struct volume_day){.day = day, .revision = volume->revision - 1};
    if (out->revision != volume->revision) judge(volume, out);
    return out;
}

/* --- verdicts --- */

struct volume_verdict volume_add(struct volume *volume, const struct volume_seen *seen) {
    contact_note(volume, seen->today);
    struct volume_verdict verdict = {.day = volume_day_of(volume->settled, seen->today, seen->dated), .objects = 1};
    bool history = volume->settled == 0 && verdict.day < volume->contact;
    if (seen->values == 0 || !day_open(volume, verdict.day)) return verdict;
    uint32_t *slot = &volume->counts[verdict.day % VOLUME_DAYS], jump = *slot & VOLUME_JUMP;
    uint32_t count = (uint32_t)smaller((uint64_t)(*slot & COUNT_MAX) + seen->values, COUNT_MAX);
    *slot = count | jump;
    /* a past day's count has changed, so the cached surge limits of newer days must be computed again */
    if (verdict.day < volume->newest) volume->revision++;
    if (history) return verdict;
    struct volume_day *day = judged(volume, verdict.day);
    verdict.usual = day->usual;
    if (count <= day->usual) return verdict;
    if (day->cursor == 0) day->cursor = seen->cursor;
    day->objects++;
    if (jump) {
        verdict.word = VOLUME_GOES_ON;
    } else if (count > day->limit) {
        *slot |= VOLUME_JUMP;
        verdict.word = VOLUME_BEGINS;
        verdict.from = day->cursor;
        verdict.objects = day->objects;
    }
    return verdict;
}

void volume_past(struct volume *volume, uint32_t day, uint32_t values) {
    if (values == 0 || !day_open(volume, day)) return;
    uint32_t *slot = &volume->counts[day % VOLUME_DAYS];
    *slot = (uint32_t)smaller((uint64_t)(*slot & COUNT_MAX) + values, COUNT_MAX) | (*slot & VOLUME_JUMP);
    volume->revision++;
}

void volume_release(struct volume *volume, uint32_t today) {
    volume->released = today;
    volume->released_max = 0;
    for (size_t i = 0; i < VOLUME_DAYS; i++) {
        if ((volume->counts[i] & VOLUME_JUMP) == 0) continue;
        volume->counts[i] &= COUNT_MAX;
        volume->released_max = (uint32_t)larger(volume->released_max, volume->counts[i]);
    }
    /* Forget the days' surge state, so that a further surge today is reported as a new one. */
    memset(volume->judged, 0, sizeof volume->judged);
    volume->revision++;
}

/* --- disk format: the fields below, followed by each day that has a count --- */

LAYOUT_OF(volume, volume, IS8(1), U32(newest), U32(contact), U32(settled), U32(released), U32(released_max));

void volume_write(struct buf *out, const struct volume *volume) {
    (void)schema_write(out, volume_schema(), volume);
    for (uint32_t back = 0; back < VOLUME_DAYS && back < volume->newest; back++) {
        uint32_t day = volume->newest - back, count = volume->counts[day % VOLUME_DAYS];
        if (count > 0) {
            buf_put_u32(out, day);
            buf_put_u32(out, count);
        }
    }
}

enum err volume_read(struct volume *out, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    struct cursor *in = &reader.cursor;
    bool good = schema_next(out, volume_schema(), &reader) && in->left % FIELD_BYTES == 0 && in->left / FIELD_BYTES <= VOLUME_DAYS;
    while (good && in->left > 0) {
        uint32_t day = cursor_u32(in), count = cursor_u32(in);
        good = day <= out->newest && day + VOLUME_DAYS > out->newest && out->counts[day % VOLUME_DAYS] == 0;
        out->counts[day % VOLUME_DAYS] = count;
    }
    if (!good) *out = (struct volume){0};
    return good ? OK : ERR_FORMAT;
}
