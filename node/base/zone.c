/* The C library knows one zone for the whole process, and opens its file when it is chosen. Neither suits the threads of a
   sandboxed process, so the files (TZif, RFC 8536) are read here. */
#define _GNU_SOURCE /* timegm */
#include "node/base/zone.h"

#include "crypto/bisect.h"
#include "node/base/texts.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define FOLDER     "/usr/share/zoneinfo/"
#define NAME_BYTES 64
#define FILE_BYTES 16384
#define HEAD_BYTES 44
#define DAY        86400

struct zone_rules {
    struct zone_rules *next;
    char name[NAME_BYTES];
    /* After the last change, a yearly rule holds, if the zone has one: "CET-1CEST,M3.5.0,M10.5.0/3". */
    struct yearly {
        int month, week, weekday; /* month 0: there is no rule. Week 5 is the last */
        int32_t clock, east;      /* when the clocks are changed, and to what */
    } summer, winter;
    size_t count;
    struct change {
        int64_t at;
        int32_t east;
    } changes[]; /* the first is the beginning of time */
};

static struct zone_rules *all;

/* "1", "-5:30" */
static int32_t hours_read(const char **at) {
    const int32_t sign = **at == '-' ? -1 : 1;
    char *end;
    long seconds = labs(strtol(*at, &end, 10)) % 200 * 3600;
    if (*end == ':') seconds += strtol(end + 1, &end, 10) % 60 * 60;
    *at = end;
    return sign * (int32_t)seconds;
}

static const char *abbreviation_skip(const char *at) { return at + strcspn(at, *at == '<' ? ">" : "0123456789+-,") + (*at == '<'); }

static bool yearly_read(struct yearly *out, const char **at) {
    int *const numbers[] = {&out->month, &out->week, &out->weekday};
    if (**at != ',') return false;
    ++*at;
    for (size_t i = 0; i < 3; i++) {
        char *end;
        if (**at != "M.."[i]) return false;
        *numbers[i] = (int)(strtol(*at + 1, &end, 10) % 13);
        *at = end;
    }
    const bool timed = **at == '/';
    *at += timed;
    out->clock = timed ? hours_read(at) : 2 * 3600;
    return true;
}

static void footer_read(struct zone_rules *rules, const char *at) {
    if (!strchr(at, ',') || (*at == '<' && !strchr(at, '>'))) return;
    at = abbreviation_skip(at);
    rules->winter.east = -hours_read(&at);
    if (*at == '<' && !strchr(at, '>')) return;
    at = abbreviation_skip(at);
    rules->summer.east = *at == ',' ? rules->winter.east + 3600 : -hours_read(&at);
    if (!yearly_read(&rules->summer, &at) || !yearly_read(&rules->winter, &at)) rules->summer.month = 0;
}

/* The size of a header and its data, whose times have `width` bytes. */
static uint64_t block_size(const uint8_t *head, uint64_t width) {
    return HEAD_BYTES + (uint64_t)get_be32(head + 20) + get_be32(head + 24) + get_be32(head + 28) * (width + 4) +
           get_be32(head + 32) * (width + 1) + get_be32(head + 36) * (uint64_t)6 + get_be32(head + 40);
}

/* A zero follows the file's bytes. Null: it is damaged. */
static struct zone_rules *rules_of(struct bytes file) {
    if (file.size < HEAD_BYTES || !bytes_begins(file, "TZif") || block_size(file.data, 4) + HEAD_BYTES > file.size) return NULL;
    const uint8_t *head = file.data + block_size(file.data, 4);
    const size_t count = get_be32(head + 32), kinds = get_be32(head + 36);
    if (kinds == 0 || block_size(head, 8) >= (size_t)(file.data + file.size - head)) return NULL;
    const uint8_t *times = head + HEAD_BYTES, *kind = times + 8 * count, *offsets = kind + count;
    struct zone_rules *rules = calloc(1, sizeof *rules + (count + 1) * sizeof *rules->changes);
    if (!rules) return NULL;
    rules->changes[rules->count++] = (struct change){INT64_MIN, (int32_t)get_be32(offsets)};
    for (size_t i = 0; i < count && kind[i] < kinds; i++)
        rules->changes[rules->count++] =
            (struct change){(int64_t)get_be64(times + 8 * i), (int32_t)get_be32(offsets + 6 * (size_t)kind[i])};
    footer_read(rules, (const char *)head + block_size(head, 8) + 1);
    return rules;
}

static void zone_load(const char *name, const char *target) {
    char path[sizeof FOLDER + NAME_BYTES];
    uint8_t data[FILE_BYTES];
    snprintf(path, sizeof path, FOLDER "%s", target);
    FILE *file = fopen(path, "re");
    if (!file) return;
    const size_t size = fread(data, 1, sizeof data - 1, file);
    fclose(file);
    data[size] = 0;
    struct zone_rules *rules = rules_of(bytes_of(data, size));
    if (!rules) return;
    text_cut_copy(rules->name, sizeof rules->name, bytes_of_text(name));
    rules->next = all;
    all = rules;
}

/* The database's source lists all names: "Z NAME ..." and "L TARGET NAME". A link may have no file of its own. */
static void all_load(void) {
    char line[256], name[NAME_BYTES], target[NAME_BYTES];
    FILE *file = fopen(FOLDER "tzdata.zi", "re");
    if (!file) return;
    while (fgets(line, sizeof line, file)) {
        if (sscanf(line, "Z %63s", name) == 1) zone_load(name, name);
        if (sscanf(line, "L %63s %63s", target, name) == 2) zone_load(name, target);
    }
    fclose(file);
}

void zones_load(void) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, all_load);
}

bool zone_named(struct zone *out, struct bytes name) {
    zones_load();
    const struct zone_rules *rules = name.size > 0 ? all : NULL;
    while (rules && !(strlen(rules->name) == name.size && strncasecmp(rules->name, (const char *)name.data, name.size) == 0))
        rules = rules->next;
    *out = (struct zone){.known = rules != NULL, .rules = rules};
    return out->known;
}

/* What the clocks show when they are changed in that year. */
static int64_t yearly_shown(const struct yearly *rule, int year) {
    struct tm day = {
        .tm_year = year, .tm_mon = rule->month - (rule->week < 5), .tm_mday = rule->week < 5 ? 7 * rule->week - 6 : -6};
    const int64_t week = timegm(&day);
    return week + (int64_t)((rule->weekday - day.tm_wday + 7) % 7) * DAY + rule->clock;
}

static int32_t east_at(const struct zone_rules *rules, int64_t moment) {
    const size_t upto = BISECT(i, 0, rules->count, rules->changes[i].at <= moment);
    const time_t seconds = moment;
    struct tm day;
    if (upto < rules->count || rules->summer.month == 0 || !gmtime_r(&seconds, &day)) return rules->changes[upto - 1].east;
    const int64_t begins = yearly_shown(&rules->summer, day.tm_year) - rules->winter.east;
    const int64_t ends = yearly_shown(&rules->winter, day.tm_year) - rules->summer.east;
    const bool summer = begins < ends ? moment >= begins && moment < ends : moment >= begins || moment < ends;
    return summer ? rules->summer.east : rules->winter.east;
}

bool zone_to_utc(int64_t *out, const struct zone *zone, int64_t shown) {
    *out = shown - zone->east;
    if (!zone->rules) return true;
    const int32_t before = east_at(zone->rules, shown - DAY), after = east_at(zone->rules, shown + DAY);
    const bool early = east_at(zone->rules, shown - before) == before, late = east_at(zone->rules, shown - after) == after;
    *out = shown - (late && !early ? after : before);
    return before == after || early != late;
}
