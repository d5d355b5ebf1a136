#define _GNU_SOURCE /* needed for memrchr */
#include "node/cmd/match/match_scan.h"

#include "node/formats/values/fingerprint.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* the most following matches that are examined to find out whether a possible match is followed by a certain one of the same value
   in the same line */
#define LOOK_AHEAD_MAX   64
#define PART_BYTES_LEAST (64 * 1024) /* the least text worth giving to a thread: less is scanned faster than a thread wakes up */

struct worker {
    struct match_scan *scan;
    struct logscan logscan;
    struct bytes lines;
    uint64_t first;   /* number of lines before this worker's share of the text */
    struct buf found; /* this worker's matches: each is a struct found, followed by the matched value and padding */
    struct buf met;   /* fingerprints of all values that this worker saw, as uint64_t */
    pthread_t thread;
    bool started;
};

struct found {
    uint64_t line;
    struct bytes text;
    uint16_t kind, doubt;
    uint32_t size;
};

struct match_scan {
    struct worker workers[MATCH_WORKERS_MAX];
    size_t worker_count;
    /* where the next match is read: the index of a worker, and the offset in that worker's buffer of matches */
    size_t reading, read;
    pthread_mutex_t lock; /* mutex that protects the members of this struct after it, which the worker threads share */
    pthread_cond_t changed;
    uint64_t run; /* counts the calls of match_scan_run that use the worker threads, so that a worker notices new work */
    size_t parts, busy;
    bool over;
    uint8_t key[FINGERPRINT_KEY_BYTES];
};

static void on_found(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    struct worker *worker = context;
    const struct found found = {worker->logscan.lines + 1, line, (uint16_t)held.kind, (uint16_t)doubt, (uint32_t)held.value.size};
    buf_put_raw(&worker->found, &found, sizeof found);
    buf_put(&worker->found, held.value);
    while (worker->found.size % sizeof(uint64_t) && !worker->found.failed) buf_put_u8(&worker->found, 0);
}

static void on_met(void *context, struct observable value) {
    struct worker *worker = context;
    uint64_t fingerprints[FINGERPRINTS_MAX];
    buf_put_raw(&worker->met, fingerprints, sizeof *fingerprints * fingerprints_of(fingerprints, worker->scan->key, value));
}

void match_scan_remember(struct match_scan *scan, const uint8_t *key) {
    if (key) memcpy(scan->key, key, sizeof scan->key);
    for (size_t i = 0; i < scan->worker_count; i++) scan->workers[i].logscan.met = key ? on_met : NULL;
}

struct bytes match_scan_met(const struct match_scan *scan, size_t worker) {
    return worker < scan->worker_count ? bytes_of_buf(&scan->workers[worker].met) : bytes_of(NULL, 0);
}

static void part_look(struct worker *worker) {
    buf_clear(&worker->found);
    buf_clear(&worker->met);
    worker->logscan.lines = 0;
    logscan_lines(&worker->logscan, worker->lines);
}

static void *work(void *context) {
    struct worker *worker = context;
    struct match_scan *scan = worker->scan;
    size_t number = (size_t)(worker - scan->workers);
    uint64_t run = 0;
    pthread_mutex_lock(&scan->lock);
    for (;;) {
        while (scan->run == run && !scan->over) pthread_cond_wait(&scan->changed, &scan->lock);
        if (scan->over) break;
        run = scan->run;
        if (number >= scan->parts) continue;
        pthread_mutex_unlock(&scan->lock);
        part_look(worker);
        pthread_mutex_lock(&scan->lock);
        if (--scan->busy == 0) pthread_cond_broadcast(&scan->changed);
    }
    pthread_mutex_unlock(&scan->lock);
    return NULL;
}

struct match_scan *match_scan_new(const struct valueset *set) {
    struct match_scan *scan = calloc(1, sizeof *scan);
    long processors = sysconf(_SC_NPROCESSORS_ONLN);
    if (!scan) return NULL;
    pthread_mutex_init(&scan->lock, NULL);
    pthread_cond_init(&scan->changed, NULL);
    for (size_t i = 0; i < MATCH_WORKERS_MAX && (i == 0 || (long)i < processors); i++) {
        struct worker *worker = &scan->workers[i];
        *worker = (struct worker){.scan = scan, .logscan = {.set = set, .found = on_found, .context = worker}};
        /* Worker 0 needs no thread: it runs on the caller's. */
        if (i > 0 && pthread_create(&worker->thread, NULL, work, worker) != 0) break;
        worker->started = i > 0;
        scan->worker_count++;
    }
    return scan;
}

void match_scan_free(struct match_scan *scan) {
    if (!scan) return;
    pthread_mutex_lock(&scan->lock);
    scan->over = true;
    pthread_cond_broadcast(&scan->changed);
    pthread_mutex_unlock(&scan->lock);
    for (size_t i = 0; i < scan->worker_count; i++) {
        if (scan->workers[i].started) pthread_join(scan->workers[i].thread, NULL);
        logscan_free(&scan->workers[i].logscan);
        buf_free(&scan->workers[i].found);
        buf_free(&scan->workers[i].met);
    }
    pthread_cond_destroy(&scan->changed);
    pthread_mutex_destroy(&scan->lock);
    free(scan);
}

/* Splits the text into parts of whole lines, of about equal size. Returns their number. */
static size_t split(struct match_scan *scan, struct bytes lines) {
    size_t parts = lines.size / PART_BYTES_LEAST + 1, count = 0;
    if (parts > scan->worker_count) parts = scan->worker_count;
    for (size_t size = lines.size / parts + 1; count < parts && lines.size > 0; count++) {
        const uint8_t *end = lines.size > size && count + 1 < parts ? memchr(lines.data + size, '\n', lines.size - size) : NULL;
        size_t taken = end ? (size_t)(end - lines.data) + 1 : lines.size;
        scan->workers[count].lines = bytes_of(lines.data, taken);
        lines = bytes_of(lines.data + taken, lines.size - taken);
    }
    return count;
}

bool match_scan_run(struct match_scan *scan, struct bytes lines, uint64_t *count) {
    size_t parts = split(scan, lines);
    scan->reading = scan->read = 0;
    *count = 0;
    if (parts > 1) {
        pthread_mutex_lock(&scan->lock);
        scan->parts = parts;
        scan->busy = parts - 1;
        scan->run++;
        pthread_cond_broadcast(&scan->changed);
        pthread_mutex_unlock(&scan->lock);
    }
    if (parts > 0) part_look(&scan->workers[0]);
    pthread_mutex_lock(&scan->lock);
    while (scan->busy > 0) pthread_cond_wait(&scan->changed, &scan->lock);
    pthread_mutex_unlock(&scan->lock);
    bool whole = true;
    for (size_t i = 0; i < scan->worker_count; i++) {
        struct worker *worker = &scan->workers[i];
        if (i >= parts) {
            buf_clear(&worker->found);
            buf_clear(&worker->met);
        }
        worker->first = *count;
        if (i < parts) *count += worker->logscan.lines;
        whole = whole && !worker->found.failed && !worker->met.failed && !worker->logscan.failed;
    }
    return whole;
}

void match_scan_again(struct match_scan *scan) { scan->reading = scan->read = 0; }

bool match_scan_next(struct match_scan *scan, struct match_hit *hit) {
    while (scan->reading < scan->worker_count && scan->read == scan->workers[scan->reading].found.size) {
        scan->reading++;
        scan->read = 0;
    }
    if (scan->reading == scan->worker_count) return false;
    const struct worker *worker = &scan->workers[scan->reading];
    const uint8_t *at = worker->found.data + scan->read;
    struct found found;
    memcpy(&found, at, sizeof found);
    *hit = (struct match_hit){worker->first + found.line,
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
