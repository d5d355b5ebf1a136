#include "node/fetcher/gather.h"

#include "node/base/fields.h"
#include "node/fetcher/download.h"
#include "node/fetcher/origin_url.h"
#include "node/formats/json/jsonpick.h"
#include "node/https/libcurl.h"
#include "node/process/sandbox.h"

#include <errno.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define TAXII_MEDIA  "application/taxii+json;version=2.1"
#define NEXT_BYTES   2048
#define PAGE_OBJECTS 1000

struct work {
    crypto_generichash_state digest; /* of the input */
    const struct fetcher_job *job;
    struct download *download;
    struct gathered *out;
    struct download_answer answer;
    struct origin_url address;
    struct buf url, page;
    int fd;
    bool same; /* as the last edition: the server says so */
};

#define FAIL(work, ...) (snprintf((work)->out->error, FETCHER_ERROR_BYTES, __VA_ARGS__), false)

static bool input_put(void *context, struct bytes piece) {
    struct work *work = context;
    crypto_generichash_update(&work->digest, piece.data, piece.size);
    for (ssize_t put; piece.size > 0; piece = bytes_of(piece.data + put, piece.size - (size_t)put))
        if ((put = write(work->fd, piece.data, piece.size)) <= 0) return FAIL(work, "it cannot be kept: %s", strerror(errno));
    return true;
}

static bool page_put(void *context, struct bytes piece) {
    struct work *work = context;
    buf_put(&work->page, piece);
    return !work->page.failed || FAIL(work, "%s", err_text(ERR_MEMORY));
}

/* The operator's address without a last part `tail`, then `name`, then the operator's query. */
static void url_begin(struct work *work, const char *tail, const char *name) {
    const char *url = work->job->wish.url;
    size_t end = work->address.query_at;
    while (end > work->address.path_at && url[end - 1] == '/') end--;
    if (end >= work->address.path_at + strlen(tail) && strncmp(url + end - strlen(tail), tail, strlen(tail)) == 0)
        end -= strlen(tail);
    buf_clear(&work->url);
    buf_put_format(&work->url, "%.*s/%s%s", (int)end, url, name, url + work->address.query_at);
}

/* Gets work->url into work->page. */
static bool page_get(struct work *work, const char *accept, const struct fetcher_seen *seen) {
    buf_put_u8(&work->url, 0);
    buf_clear(&work->page);
    if (work->url.failed) return FAIL(work, "%s", err_text(ERR_MEMORY));
    return download_get(work->download, &(struct download_request){(char *)work->url.data, accept, seen, page_put, work},
                        &work->answer);
}

static void validators_keep(struct work *work) {
    work->same = work->answer.status == 304;
    memcpy(work->out->seen.etag, work->answer.etag, FETCHER_VALIDATOR_BYTES);
    memcpy(work->out->seen.modified, work->answer.modified, FETCHER_VALIDATOR_BYTES);
}

/* --- a file --- */

static bool file_gather(struct work *work) {
    const struct download_request request = {work->job->wish.url, NULL, &work->job->seen, input_put, work};
    if (!download_get(work->download, &request, &work->answer)) return false;
    validators_keep(work);
    return true;
}

/* --- a MISP feed --- */

static bool event_get(struct work *work, struct event_cache *cache, const struct misp_listed *event) {
    char name[UUID_CHARS + sizeof ".json"], why[FETCHER_ERROR_BYTES];
    snprintf(name, sizeof name, "%s.json", event->uuid);
    url_begin(work, "/manifest.json", name);
    bool good = page_get(work, NULL, NULL);
    if (good && !jsonpick_exists(bytes_of_buf(&work->page), "Event") && !jsonpick_exists(bytes_of_buf(&work->page), "uuid"))
        good = FAIL(work, "it is no MISP event");
    if (good) event_cache_put(cache, event, bytes_of_buf(&work->page));
    memcpy(why, work->out->error, sizeof why);
    return good || FAIL(work, "%s: %.300s", name, why);
}

/* After a failure the cache is still carried over, so that a large feed is whole after some attempts. */
static bool events_gather(struct work *work, struct event_cache *cache, const struct misp_manifest *manifest) {
    bool good = input_put(work, bytes_of_text("["));
    for (size_t i = 0; i < manifest->event_count; i++) {
        const bool cached = event_cache_take(cache, &manifest->events[i], &work->page);
        good = good && (cached ? download_count(work->download, work->page.size) : event_get(work, cache, &manifest->events[i]));
        good = good && input_put(work, bytes_of_text(i > 0 ? ",\n" : "")) && input_put(work, bytes_of_buf(&work->page));
    }
    work->out->cached = cache->fd >= 0;
    return good && input_put(work, bytes_of_text("]\n"));
}

static bool misp_gather(struct work *work, struct event_cache *cache) {
    struct misp_manifest manifest = {0};
    struct intake_place place = {.line = 1, .column = 1};
    char reason[INTAKE_REASON_BYTES] = "";
    url_begin(work, "/manifest.json", "manifest.json");
    if (!page_get(work, NULL, &work->job->seen)) return false;
    validators_keep(work);
    if (work->same) return true;
    const enum err err = misp_manifest_read(&manifest, bytes_of_buf(&work->page), &place, reason);
    const bool good = err == OK ? events_gather(work, cache, &manifest)
                                : FAIL(work, "manifest.json, line %llu: %.300s", (unsigned long long)place.line,
                                       reason[0] ? reason : err_text(err));
    misp_manifest_free(&manifest);
    return good;
}

/* --- a TAXII collection --- */

static bool is_empty_object(struct bytes text) {
    size_t others = 0;
    for (size_t i = 0; i < text.size; i++) others += text.data[i] > ' ';
    return others == 0 || (others == 2 && memchr(text.data, '{', text.size) && memchr(text.data, '}', text.size));
}

/* OASIS's own server fails on `next` without a limit. A server may give less. */
static void page_url_begin(struct work *work, const char *resource) {
    const char *query = work->job->wish.url + work->address.query_at;
    url_begin(work, "/objects", resource);
    if (!strstr(query, "?limit=") && !strstr(query, "&limit="))
        buf_put_format(&work->url, "%climit=%d", *query ? '&' : '?', PAGE_OBJECTS);
}

/* Hands each page of a resource to `take`. A server pages by `next`, or by the date of its last object (TAXII 2.1, 3.5). */
static bool pages_walk(struct work *work, const char *resource, bool (*take)(void *context, struct bytes page), void *context) {
    uint8_t next[NEXT_BYTES], before[HASH_BYTES] = {0}, now[HASH_BYTES];
    page_url_begin(work, resource);
    while (page_get(work, TAXII_MEDIA, NULL)) {
        const struct bytes page = bytes_of_buf(&work->page);
        const bool objects = jsonpick_exists(page, "objects");
        if (!objects && !jsonpick_exists(page, "more") && !is_empty_object(page))
            return FAIL(work, "the answer is no TAXII 2.1 envelope");
        if (objects && !(take(context, page) && take(context, bytes_of_text("\n")))) return false;
        if (!jsonpick_true(page, "more")) return true;
        const struct bytes token = jsonpick_string(page, "next", next, sizeof next);
        hash_of(now, "comity-taxii-page", page, bytes_of(NULL, 0));
        if ((token.size == 0 && !work->answer.added_last[0]) || memcmp(before, now, sizeof now) == 0)
            return FAIL(work, "the server has more objects, but does not lead to them");
        memcpy(before, now, sizeof now);
        page_url_begin(work, resource);
        buf_put_format(&work->url, "&%s=", token.size > 0 ? "next" : "added_after");
        fields_percent_put(&work->url, token.size > 0 ? token : bytes_of_text(work->answer.added_last));
    }
    return false;
}

/* `next` may differ in each answer, so only the entries count. */
static bool entries_take(void *context, struct bytes page) {
    uint8_t room[NEXT_BYTES];
    const struct bytes next = jsonpick_string(page, "next", room, sizeof room);
    size_t at = 0;
    while (next.size > 0 && at + next.size <= page.size && memcmp(page.data + at, next.data, next.size) != 0) at++;
    const bool found = next.size > 0 && at + next.size <= page.size;
    crypto_generichash_update(context, page.data, found ? at : page.size);
    if (found) crypto_generichash_update(context, page.data + at + next.size, page.size - at - next.size);
    return true;
}

/* TAXII has no conditional request, and `added_after` does not show what was deleted. A hash of the manifest serves as the ETag. */
static bool taxii_gather(struct work *work) {
    crypto_generichash_state state;
    uint8_t hash[HASH_BYTES];
    crypto_generichash_init(&state, NULL, 0, sizeof hash);
    if (pages_walk(work, "manifest/", entries_take, &state)) {
        crypto_generichash_final(&state, hash, sizeof hash);
        hex_encode(work->out->seen.etag, bytes_of(hash, sizeof hash));
        work->same = strcmp(work->out->seen.etag, work->job->seen.etag) == 0;
    } else if (work->answer.status == 0 || work->answer.status == 401 || work->answer.status == 429 || work->answer.wait_ms > 0) {
        return false;
    }
    return work->same || pages_walk(work, "objects/", input_put, work);
}

void gather(const struct fetcher_job *job, int fd, struct event_cache *cache, struct gathered *out) {
    const char *const files[] = {download_authorities(&job->wish), LIBCURL_NAME_FILES};
    struct work work = {.job = job, .fd = fd, .out = out, .download = download_open(&job->wish, out->error)};
    crypto_generichash_init(&work.digest, NULL, 0, HASH_BYTES);
    if (work.download && !origin_url_read(&work.address, job->wish.url) &&
        sandbox_enter_folders(ROLE_FETCH, files, sizeof files / sizeof *files, out->error) == OK)
        out->whole = job->wish.kind == FETCHER_TAXII       ? taxii_gather(&work)
                     : job->wish.kind == FETCHER_MISP_FEED ? misp_gather(&work, cache)
                                                           : file_gather(&work);
    crypto_generichash_final(&work.digest, out->seen.digest, HASH_BYTES);
    if (work.same) out->seen = job->seen;
    out->changed = memcmp(out->seen.digest, job->seen.digest, HASH_BYTES) != 0;
    out->wait_ms = work.answer.wait_ms;
    download_close(work.download);
    buf_free(&work.url);
    buf_free(&work.page);
}
