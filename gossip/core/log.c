#include "gossip/core/log.h"

#include "crypto/bisect.h"
#include "gossip/records/limits.h"

#include <stdlib.h>
#include <string.h>

static void missing_free(struct missing *missing) {
    link_set_clear(&missing->refused_by);
    link_set_clear(&missing->silent_at);
    link_set_clear(&missing->offered_by);
}

void log_free(struct log *log) {
    for (size_t i = 0; i < log->missing_count; i++) missing_free(&log->missing[i]);
    free(log->missing);
    free(log->epochs);
    recalled_free(&log->recalled);
    lacking_free(&log->lacking);
    if (log->fork) buf_free(&log->fork->message);
    free(log->fork);
    *log = (struct log){0};
}

/* Index of the first row with a sequence number of at least `seq`. */
static size_t missing_at(const struct log *log, uint64_t seq) {
    return BISECT(i, 0, log->missing_count, log->missing[i].seq < seq);
}

static void missing_compact(struct log *log) {
    size_t kept = 0, unasked = 0;
    for (size_t i = 0; i < log->missing_count; i++) {
        if (i == log->missing_unasked) unasked = kept;
        if (log->missing[i].done)
            missing_free(&log->missing[i]);
        else
            log->missing[kept++] = log->missing[i];
    }
    if (log->missing_unasked >= log->missing_count) unasked = kept;
    log->missing_count = kept;
    log->missing_unasked = unasked;
    log->missing_done = 0;
}

size_t log_missing_live(const struct log *log) { return log->missing_count - log->missing_done; }

bool log_spare(const struct log *log, const struct block_body *body) {
    return body->carriage == CARRIAGE_DIRECT && !log_epoch_readable(log, body->epoch_seq);
}

bool log_awaits(const struct log *log, const struct missing *missing) { return !missing->done && !log_spare(log, &missing->body); }

size_t log_missing_awaited(const struct log *log) {
    size_t count = 0;
    for (size_t i = 0; i < log->missing_count; i++) count += log_awaits(log, &log->missing[i]);
    return count;
}

size_t log_missing_direct(const struct log *log) {
    size_t count = 0;
    for (size_t i = 0; i < log->missing_count; i++)
        count += log_awaits(log, &log->missing[i]) && log->missing[i].body.carriage == CARRIAGE_DIRECT;
    return count;
}

uint64_t log_sought_ms(const struct log *log) {
    for (size_t i = 0; i < log->missing_count; i++)
        if (log->missing[i].sought_ms != 0 && log_awaits(log, &log->missing[i])) return log->missing[i].sought_ms;
    return 0;
}

void log_scan_want(struct log *log, uint64_t from, uint64_t until) {
    if (log->scan_from == 0 || from < log->scan_from) log->scan_from = from;
    if (log->scan_until < until) log->scan_until = until;
}

bool log_missing_add(struct log *log, uint64_t seq, const struct block_body *body) {
    size_t at = missing_at(log, seq);
    if (at < log->missing_count && log->missing[at].seq == seq && !log->missing[at].done) return true;
    if (log_missing_live(log) >= LIMIT_MISSING_PER_LOG) return log_scan_want(log, seq, seq), false;
    struct missing *grown = array_room(log->missing, log->missing_count, &log->missing_capacity, sizeof *grown);
    if (!grown) return log_scan_want(log, seq, seq), false;
    log->missing = grown;
    memmove(log->missing + at + 1, log->missing + at, (log->missing_count - at) * sizeof *log->missing);
    log->missing[at] = (struct missing){.seq = seq, .body = *body};
    log->missing_count++;
    if (at < log->missing_unasked) log->missing_unasked = at;
    return true;
}

struct missing *log_missing_find(struct log *log, uint64_t seq) {
    for (size_t at = missing_at(log, seq); at < log->missing_count && log->missing[at].seq == seq; at++)
        if (!log->missing[at].done) return &log->missing[at];
    return NULL;
}

void log_missing_done(struct log *log, struct missing *missing) {
    missing->done = true;
    log->missing_done++;
    if (log->missing_done > 64 && log->missing_done > log->missing_count / 2) missing_compact(log);
}

void log_missing_offered(struct missing *missing, unsigned slot) {
    link_set_add(&missing->offered_by, slot);
    link_set_remove(&missing->refused_by, slot);
    link_set_remove(&missing->silent_at, slot);
}

void log_link_gone(struct log *log, uint32_t link, unsigned slot) {
    for (size_t i = 0; i < log->missing_count; i++) {
        struct missing *missing = &log->missing[i];
        link_set_remove(&missing->refused_by, slot);
        link_set_remove(&missing->silent_at, slot);
        link_set_remove(&missing->offered_by, slot);
        if (missing->asked_link != link || missing->done) continue;
        missing->asked_link = 0;
        if (i < log->missing_unasked) log->missing_unasked = i;
    }
    if (log->get_link == link) log->get_link = 0;
}

bool log_epoch_readable(const struct log *log, uint64_t seq) {
    const size_t low = BISECT(i, 0, log->epoch_count, log->epochs[i] < seq);
    return low < log->epoch_count && log->epochs[low] == seq;
}

bool log_epoch_wide(const struct log *log, uint64_t seq) {
    for (size_t i = 0; i < countof(log->wide); i++)
        if (log->wide[i] == seq) return true;
    return false;
}

bool log_epoch_add(struct log *log, uint64_t seq) {
    if (log_epoch_readable(log, seq)) return true;
    uint64_t *grown = array_room(log->epochs, log->epoch_count, &log->epoch_capacity, sizeof *grown);
    if (!grown) return false;
    log->epochs = grown;
    size_t at = log->epoch_count;
    while (at > 0 && log->epochs[at - 1] > seq) log->epochs[at] = log->epochs[at - 1], at--;
    log->epochs[at] = seq;
    log->epoch_count++;
    return true;
}
