#define _GNU_SOURCE /* memmem */
#include "node/fetcher/gather.h"

#include "node/base/clock.h"
#include "node/fetcher/gathering.h"
#include "node/https/libcurl.h"
#include "node/process/sandbox.h"

#include <string.h>

/* --- a file --- */

static bool file_put(void *context, struct bytes piece) {
    static const char link[] = "href=\"manifest.json\"";
    struct gathering *work = context;
    if (piece.size > 0 && memmem(piece.data, piece.size, link, strlen(link)))
        return GATHERING_FAIL(work, "this is the folder of a MISP feed: add it with --replace and --format misp-feed");
    return gathering_put(work, piece);
}

static bool size_add(void *size, struct bytes piece) {
    *(uint64_t *)size += piece.size;
    return true;
}

/* An answer without a length looks whole wherever it breaks off. It is believed if it ends as the last edition did and, if it is
   shorter than that, a second one is no longer. */
static bool unframed_whole(struct gathering *work) {
    const struct fetcher_seen *last = &work->job->seen, *now = &work->out->seen;
    uint64_t size = 0;
    bool whole = now->line_end || !last->line_end;
    if (whole && now->size < last->size) {
        const struct download_request again = {.url = work->job->wish.url, .take = size_add, .context = &size};
        if (!download_get(work->download, &again, &work->answer)) return false;
        whole = size <= now->size;
    }
    return whole || GATHERING_FAIL(work,
                                   "the answer has no length, and seems to be cut short. If it is whole: `comity fetch now %.64s "
                                   "--recall-missing`",
                                   work->job->name);
}

/* *stale: the server dates it before the last edition. */
static bool file_gather(struct gathering *work, bool *stale) {
    const struct download_request request = {
        .url = work->job->wish.url, .seen = gathering_seen(work), .take = file_put, .context = work};
    if (!download_get(work->download, &request, &work->answer)) return false;
    *stale = !gathering_version(work);
    memcpy(work->out->type, work->answer.type, sizeof work->out->type);
    return work->out->same || !work->answer.unframed || work->job->certain || unframed_whole(work);
}

/* --- any list --- */

static bool sandbox_enter_gathering(const struct fetcher_wish *wish, char *why) {
    const char *files[] = {NULL, NULL, download_authorities(wish), LIBCURL_NAME_FILES};
    size_t first = 2;
    if (wish->certificate[0]) files[--first] = wish->certificate;
    if (wish->key[0]) files[--first] = wish->key;
    return sandbox_enter_folders(ROLE_FETCH, files + first, countof(files) - first, why) == OK;
}

void gather(const struct fetcher_job *job, int fd, struct event_cache *cache, struct gathered *out) {
    const enum fetcher_kind kind = job->wish.kind;
    const uint64_t now_ms = clock_wall_ms(), age_ms = job->wish.age_max_ms;
    struct gathering work = {.job = job, .fd = fd, .cache = cache, .out = out, .download = download_open(job, out->error)};
    bool stale = false;
    work.since_s = age_ms > 0 && age_ms < now_ms ? (now_ms - age_ms) / 1000 : 0;
    crypto_generichash_init(&work.digest, NULL, 0, HASH_BYTES);
    /* Events that were read by an earlier mapping count as changed, and are published once more. */
    if (kind == FETCHER_MISP_FEED || kind == FETCHER_MISP_SERVER) crypto_generichash_update(&work.digest, (const uint8_t *)"2", 1);
    if (work.download && !origin_url_read(&work.address, job->wish.url) && sandbox_enter_gathering(&job->wish, out->error) &&
        event_cache_open(cache))
        out->whole = kind == FETCHER_TAXII         ? gather_taxii(&work)
                     : kind == FETCHER_MISP_FEED   ? gather_feed(&work)
                     : kind == FETCHER_CSAF_FOLDER ? gather_csaf(&work)
                     : kind == FETCHER_MISP_SERVER ? gather_misp(&work)
                                                   : file_gather(&work, &stale);
    crypto_generichash_final(&work.digest, out->seen.digest, HASH_BYTES);
    if (out->same) out->seen = job->seen;
    out->changed = memcmp(out->seen.digest, job->seen.digest, HASH_BYTES) != 0;
    if (out->whole && stale && out->changed)
        out->whole = GATHERING_FAIL(&work,
                                    "the server gives a copy of %.40s, which is older than the last edition. If it is right: "
                                    "`comity fetch now %.64s --recall-missing`",
                                    out->seen.modified, job->name);
    out->changed |= job->afresh;
    out->cached &= cache->fd >= 0;
    out->wait_ms = work.answer.wait_ms;
    event_cache_close(cache);
    download_close(work.download);
    buf_free(&work.url);
    buf_free(&work.page);
}
