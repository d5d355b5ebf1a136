#define _GNU_SOURCE /* needed for memrchr */
#include "node/apps/logs/cmd/match_scan.h"

#include "node/formats/values/fingerprint.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* the most following matches that are examined to find out whether a possible match is followed by a certain one of the same value
   in the same line */
#define LOOK_AHEAD_MAX   64
#define PART_BYTES_LEAST (64 * 1024) /* the least text worth giving to a thread: less is scanned faster than a thread starts */
#define THREADS_MAX      15          /* beside the caller's */

/* A run's text is split into more parts than there are threads, so that no thread waits long for a slower one. */
struct part {
    struct match_scan *scan;
    struct logscan logscan;
    struct bytes lines;
    uint64_t first;   /* number of lines before this part of the text */
    struct buf found; /* the matches in this part: each is a struct found, followed by the matched value and padding */
    struct buf met;   /* fingerprints of all values in this part, as uint64_t */
};

struct found {
    uint64_t line;
    struct bytes text;
    uint16_t kind, doubt;
    uint32_t size;
};

struct match_scan {
    struct part parts[MATCH_PARTS_MAX];
    /* where the next match is read: the index of a part, and the offset in that part's buffer of matches */
    size_t reading, read;
    uint8_t key[FINGERPRINT_KEY_BYTES];
    uint8_t tail[LOGSCAN_BEFORE_BYTES]; /* the end of the last run's lines */
    size_t tail_size;
    size_t processors;
    size_t part_count;   /* of the last run */
    atomic_size_t taken; /* parts of it that a thread has begun */
};

static void on_found(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    struct part *part = context;
    const struct found found = {part->logscan.lines + 1, line, (uint16_t)held.kind, (uint16_t)doubt, (uint32_t)held.value.size};
    buf_put_raw(&part->found, &found, sizeof found);
    buf_put(&part->found, held.value);
    while (part->found.size % sizeof(uint64_t) && !part->found.failed) buf_put_u8(&part->found, 0);
}

static void on_met(void *context, struct observable value) {
    struct part *part = context;
    uint64_t fingerprints[FINGERPRINTS_MAX];
    buf_put_raw(&part->met, fingerprints, sizeof *fingerprints * fingerprints_of(fingerprints, part->scan->key, value));
}

void match_scan_remember(struct match_scan *scan, const uint8_t *key) {
    if (key) memcpy(scan->key, key, sizeof scan->key);
    for (size_t i = 0; i < MATCH_PARTS_MAX; i++) scan->parts[i].logscan.met = key ? on_met : NULL;
}

struct bytes match_scan_met(const struct match_scan *scan, size_t part) {
    return part < scan->part_count ? bytes_of_buf(&scan->parts[part].met) : bytes_of(NULL, 0);
}

static void part_look(struct part *part) {
    buf_clear(&part->found);
    buf_clear(&part->met);
    part->logscan.lines = 0;
    logscan_lines(&part->logscan, part->lines);
}

static void *parts_take(void *context) {
    struct match_scan *scan = context;
    for (size_t i; (i = atomic_fetch_add(&scan->taken, 1)) < scan->part_count;) part_look(&scan->parts[i]);
    return NULL;
}

/* No thread outlives a run: between runs the command may fork a document's converter, which would inherit the locks they hold. */
static void parts_look(struct match_scan *scan) {
    pthread_t threads[THREADS_MAX];
    size_t count = 0;
    atomic_store(&scan->taken, 0);
    while (count < THREADS_MAX && count + 1 < scan->processors && count + 1 < scan->part_count &&
           pthread_create(&threads[count], NULL, parts_take, scan) == 0)
        count++;
    (void)parts_take(scan);
    while (count > 0) pthread_join(threads[--count], NULL);
}

struct match_scan *match_scan_new(const struct valueset *set) {
    struct match_scan *scan = calloc(1, sizeof *scan);
    const long processors = sysconf(_SC_NPROCESSORS_ONLN);
    if (!scan) return NULL;
    scan->processors = processors > 1 ? (size_t)processors : 1;
    for (struct part *part = scan->parts; part < scan->parts + MATCH_PARTS_MAX; part++)
        *part = (struct part){.scan = scan, .logscan = {.set = set, .found = on_found, .context = part}};
    return scan;
}

void match_scan_free(struct match_scan *scan) {
    if (!scan) return;
    for (struct part *part = scan->parts; part < scan->parts + MATCH_PARTS_MAX; part++) {
        logscan_free(&part->logscan);
        buf_free(&part->found);
        buf_free(&part->met);
    }
    free(scan);
}

/* Splits the text into parts of whole lines, of about equal size. Returns their number. */
static size_t split(struct match_scan *scan, struct bytes lines) {
    size_t parts = lines.size / PART_BYTES_LEAST + 1, count = 0;
    if (parts > MATCH_PARTS_MAX) parts = MATCH_PARTS_MAX;
    for (size_t size = lines.size / parts + 1; count < parts && lines.size > 0; count++) {
        const uint8_t *end = lines.size > size && count + 1 < parts ? memchr(lines.data + size, '\n', lines.size - size) : NULL;
        size_t taken = end ? (size_t)(end - lines.data) + 1 : lines.size;
        scan->parts[count].lines = bytes_of(lines.data, taken);
        scan->parts[count].logscan.before = count > 0 ? scan->parts[count - 1].lines : bytes_of(scan->tail, scan->tail_size);
        lines = bytes_of(lines.data + taken, lines.size - taken);
    }
    return count;
}

bool match_scan_run(struct match_scan *scan, struct bytes lines, uint64_t *count) {
    bool whole = true;
    scan->reading = scan->read = 0;
    scan->part_count = split(scan, lines);
    parts_look(scan);
    scan->tail_size = lines.size < sizeof scan->tail ? lines.size : sizeof scan->tail;
    if (lines.size > 0) memcpy(scan->tail, lines.data + lines.size - scan->tail_size, scan->tail_size);
    *count = 0;
    for (struct part *part = scan->parts; part < scan->parts + scan->part_count; part++) {
        part->first = *count;
        *count += part->logscan.lines;
        whole = whole && !part->found.failed && !part->met.failed && !part->logscan.failed;
    }
    return whole;
}

void match_scan_again(struct match_scan *scan) { scan->reading = scan->read = 0; }

bool match_scan_next(struct match_scan *scan, struct match_hit *hit) {
    while (scan->reading < scan->part_count && scan->read == scan->parts[scan->reading].found.size) {
        scan->reading++;
        scan->read = 0;
    }
    if (scan->reading == scan->part_count) return false;
    const struct part *part = &scan->parts[scan->reading];
    const uint8_t *at = part->found.data + scan->read;
    struct found found;
    memcpy(&found, at, sizeof found);
    *hit = (struct match_hit){part->first + found.line,
                              found.text,
                              {(enum observable_kind)found.kind, bytes_of(at + sizeof found, found.size)},
                              (enum logscan_doubt)found.doubt};
    scan->read += (sizeof found + found.size + 7) / 8 * 8;
    return true;
}

bool match_scan_sure_follows(struct match_scan *scan, const struct match_hit *hit) {
    const size_t reading = scan->reading, read = scan->read;
    struct match_hit next;
    bool sure = false;
    for (size_t i = 0; i < LOOK_AHEAD_MAX && !sure && match_scan_next(scan, &next) && next.line == hit->line; i++)
        sure = next.doubt == LOGSCAN_SURE && next.value.kind == hit->value.kind && bytes_equal(next.value.value, hit->value.value);
    scan->reading = reading;
    scan->read = read;
    return sure;
}
