#include "node/fetcher/gathering.h"

#include <errno.h>
#include <stdarg.h>
#include <string.h>
#include <unistd.h>

#define NAMED_MAX    10 /* events that cannot be downloaded */
#define FAILURES_MAX 10

bool gathering_put(void *context, struct bytes piece) {
    struct gathering *work = context;
    if (piece.size == 0) return true;
    crypto_generichash_update(&work->digest, piece.data, piece.size);
    work->out->seen.size += piece.size;
    work->out->seen.line_end = piece.data[piece.size - 1] == '\n';
    for (ssize_t put; piece.size > 0; piece = bytes_of(piece.data + put, piece.size - (size_t)put))
        if ((put = write(work->fd, piece.data, piece.size)) <= 0)
            return GATHERING_FAIL(work, "it cannot be kept: %s", strerror(errno));
    return true;
}

void gathering_left_out(struct gathering *work, uint64_t count, const char *reason) {
    fetcher_remarks_add(&work->out->remarks, FETCHER_LEFT_OUT, count, bytes_of_text(reason));
}

void gathering_note(struct gathering *work, const char *format, ...) {
    char text[FETCHER_REMARK_BYTES];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    fetcher_remarks_add(&work->out->remarks, FETCHER_NOTE, 0, bytes_of_text(text));
}

/* --- requests --- */

void gathering_url(struct gathering *work, const char *tail, const char *name) {
    const char *url = work->job->wish.url;
    size_t end = work->address.query_at;
    while (end > work->address.path_at && url[end - 1] == '/') end--;
    if (end >= work->address.path_at + strlen(tail) && strncmp(url + end - strlen(tail), tail, strlen(tail)) == 0)
        end -= strlen(tail);
    buf_clear(&work->url);
    buf_put_format(&work->url, "%.*s/%s%s", (int)end, url, name, url + work->address.query_at);
}

static bool page_put(void *context, struct bytes piece) {
    struct gathering *work = context;
    buf_put(&work->page, piece);
    return !work->page.failed || GATHERING_FAIL(work, "%s", err_text(ERR_MEMORY));
}

bool gathering_get(struct gathering *work, struct download_request request) {
    buf_put_u8(&work->url, 0);
    buf_clear(&work->page);
    if (work->url.failed) return GATHERING_FAIL(work, "%s", err_text(ERR_MEMORY));
    request.url = (char *)work->url.data;
    request.take = page_put;
    request.context = work;
    return download_get(work->download, &request, &work->answer);
}

const struct fetcher_seen *gathering_seen(const struct gathering *work) { return work->job->afresh ? NULL : &work->job->seen; }

bool gathering_version(struct gathering *work) {
    struct fetcher_seen *seen = &work->out->seen;
    work->out->same = work->answer.status == 304;
    memcpy(seen->etag, work->answer.etag, FETCHER_VALIDATOR_BYTES);
    memcpy(seen->modified, work->answer.modified, FETCHER_VALIDATOR_BYTES);
    seen->dated_ms = work->answer.modified_ms;
    return work->out->same || work->job->certain || seen->dated_ms == 0 || seen->dated_ms >= work->job->seen.dated_ms;
}

/* --- events --- */

bool gathering_event(struct gathering *work) {
    return gathering_put(work, bytes_of_text(work->events++ > 0 ? ",\n" : "[")) && gathering_put(work, bytes_of_buf(&work->page));
}

bool gathering_events_end(struct gathering *work) { return gathering_put(work, bytes_of_text(work->events > 0 ? "]\n" : "[]\n")); }

bool gathering_event_cached(struct gathering *work, struct event_cached *entry, bool *had) {
    *had = event_cache_read(work->cache, entry, &work->page);
    if (!*had) return true;
    event_cache_keep(work->cache, entry);
    return download_count(work->download, work->page.size) && gathering_event(work);
}

bool gathering_missing(struct gathering *work, const char *cached, const char *noun, const char *name) {
    const struct download_answer *answer = &work->answer;
    char why[FETCHER_ERROR_BYTES];
    bool had;
    memcpy(why, work->out->error, sizeof why);
    work->failures = answer->status == 200 || answer->status == 404 || answer->status == 410 ? 0 : work->failures + 1;
    if (answer->spent || answer->limited || work->failures == FAILURES_MAX)
        return GATHERING_FAIL(work, "%.8s %.60s: %.310s", noun, name, why);
    work->out->error[0] = 0;
    if (!gathering_event_cached(work, event_cache_find(work->cache, cached), &had)) return false;
    char reason[80];
    snprintf(reason, sizeof reason, "%.8ss that cannot be downloaded; they keep their last values", noun);
    gathering_left_out(work, 1, reason);
    if (work->missing++ < NAMED_MAX)
        gathering_note(work, "%s %s%s: %s", noun, name, had ? " keeps its last values" : " is missing", why);
    return true;
}
