/* A MISP feed: manifest.json lists the events with their timestamps, which are the versions in the cache. */
#include "node/base/fields.h"
#include "node/fetcher/gathering.h"
#include "node/formats/misp/misp_manifest.h"

#include <string.h>

struct feed {
    struct gathering *work;
    struct misp_reader *reader;
    bool stale;        /* the manifest is older than one that was seen */
    uint64_t outgrown; /* events of the last edition that are too old now */
};

/* Checks that work->page is this event, and reads its timestamp; 0: it has none. */
static bool page_judge(struct feed *feed, const struct misp_listed *listed, uint64_t *timestamp) {
    struct jsonwalk_fault fault;
    char uuid[UUID_CHARS + 1] = "";
    const bool read = misp_reader_run(feed->reader, bytes_of_buf(&feed->work->page), &fault) == OK;
    const struct misp_event *event = misp_reader_event(feed->reader);
    if (read && event->uuid.size == UUID_CHARS) uuid_lower(uuid, event->uuid);
    if (!read || !fields_number(timestamp, event->timestamp, UINT64_MAX)) *timestamp = 0;
    if (strcmp(uuid, listed->uuid) == 0) return true;
    return GATHERING_FAIL(feed->work, "%s", uuid[0] ? "its file has another event" : "its file is damaged, or no MISP event");
}

/* A copy that is older than the manifest says is cached under its own timestamp, so that it is asked for again. */
static bool event_download(struct feed *feed, const struct misp_listed *listed, const struct event_cached *entry) {
    struct gathering *work = feed->work;
    char name[UUID_CHARS + sizeof ".json"];
    uint64_t timestamp;
    snprintf(name, sizeof name, "%s.json", listed->uuid);
    gathering_url(work, "/manifest.json", name);
    if (!gathering_get(work, (struct download_request){0}) || !page_judge(feed, listed, &timestamp))
        return gathering_event_missing(work, listed->uuid);
    const bool stale = timestamp != 0 && timestamp < listed->timestamp;
    if (stale && entry && timestamp < entry->version && entry->version != listed->timestamp) {
        (void)GATHERING_FAIL(work, "its file is older than the one that was taken");
        return gathering_event_missing(work, listed->uuid);
    }
    if (stale && work->missing++ == 0)
        gathering_note(work, "events such as %s are older than manifest.json says, and are asked for again", listed->uuid);
    work->failures = 0;
    work->out->resumes = true;
    event_cache_put(work->cache, listed->uuid, stale ? timestamp : listed->timestamp, bytes_of_buf(&work->page));
    return gathering_event(work);
}

static bool cached_current(struct feed *feed, const struct misp_listed *listed, const struct event_cached *entry) {
    struct gathering *work = feed->work;
    uint64_t timestamp;
    if (!entry || listed->timestamp == 0 || entry->version < listed->timestamp) return false;
    if (entry->version > listed->timestamp) return !work->job->certain;
    /* Release 0.4.0 cached a stale copy under the manifest's timestamp. */
    return !work->job->afresh || (event_cache_read(work->cache, entry, &work->page) && page_judge(feed, listed, &timestamp) &&
                                  (timestamp == 0 || timestamp >= listed->timestamp));
}

static bool event_gather(struct feed *feed, const struct misp_listed *listed) {
    struct gathering *work = feed->work;
    struct event_cached *entry = event_cache_find(work->cache, listed->uuid);
    bool had = false;
    if (listed->timestamp != 0 && listed->timestamp < work->since_s) {
        gathering_left_out(work, 1, GATHERING_OLD);
        feed->outgrown += entry != NULL;
        if (entry) entry->settled = true;
        return true;
    }
    if (cached_current(feed, listed, entry) && !gathering_event_cached(work, entry, &had)) return false;
    feed->stale |= had && entry->version > listed->timestamp;
    return had || event_download(feed, listed, entry);
}

/* The events that the manifest no longer lists end, unless it is stale. */
static bool unlisted_settle(struct feed *feed) {
    struct gathering *work = feed->work;
    struct event_cache *cache = work->cache;
    size_t unlisted = 0;
    bool good = true, had;
    for (size_t i = 0; i < cache->count && good; i++) {
        unlisted += !cache->entries[i].settled;
        if (!cache->entries[i].settled && feed->stale) good = gathering_event_cached(work, &cache->entries[i], &had);
    }
    if (feed->stale)
        gathering_note(work,
                       "manifest.json is older than the last one, so no event ends. If it is right: `comity fetch now %s "
                       "--recall-missing`",
                       work->job->name);
    work->out->certain = feed->outgrown > 0 && 2 * unlisted <= cache->count - feed->outgrown;
    return good;
}

bool gather_feed(struct gathering *work) {
    struct feed feed = {.work = work};
    struct misp_manifest manifest = {0};
    struct intake_place place = {.line = 1, .column = 1};
    char reason[INTAKE_REASON_BYTES] = "";
    gathering_url(work, "/manifest.json", "manifest.json");
    if (!gathering_get(work, (struct download_request){.seen = gathering_seen(work)})) return false;
    feed.stale = !gathering_version(work);
    if (work->out->same) return true;
    feed.reader = misp_reader_new();
    const enum err err = feed.reader ? misp_manifest_read(&manifest, bytes_of_buf(&work->page), &place, reason) : ERR_MEMORY;
    bool good = err == OK || GATHERING_FAIL(work, "manifest.json, line %llu: %.300s", (unsigned long long)place.line,
                                            reason[0] ? reason : err_text(err));
    for (size_t i = 0; i < manifest.event_count && good; i++) good = event_gather(&feed, &manifest.events[i]);
    good = good && unlisted_settle(&feed) && gathering_events_end(work);
    /* After a failure the cache is still carried over, so that a large feed is whole after some attempts. */
    if (!good) event_cache_keep_rest(work->cache);
    if (feed.stale) work->out->seen.dated_ms = work->job->seen.dated_ms;
    if (feed.stale || work->missing > 0) work->out->seen.etag[0] = work->out->seen.modified[0] = 0;
    work->out->cached = true;
    work->out->resumes &= !good && work->answer.limited;
    misp_manifest_free(&manifest);
    misp_reader_free(feed.reader);
    return good;
}
