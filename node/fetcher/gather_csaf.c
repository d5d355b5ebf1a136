/* A folder of CSAF advisories: each line of changes.csv has a document's path and the time of its last change, which is the
   version in the cache. CSAF 2.0 quotes both, and 2.1 neither (section 7.1.13). */
#include "crypto/hash.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/fetcher/gathering.h"
#include "node/formats/csaf.h"
#include "node/formats/text/date.h"

#include <ctype.h>
#include <string.h>

#define PATH_BYTES 256
#define CHANGES    "changes.csv"

struct change {
    char path[PATH_BYTES];
    char name[UUID_CHARS + 1]; /* in the cache */
    uint64_t at_ms;
};

/* The path goes into an address, and must not lead out of the folder. */
static bool change_read(struct change *out, struct bytes line) {
    const struct bytes path = bytes_trimmed_of(fields_split(&line, ','), "\" \xef\xbb\xbf");
    uint8_t hash[HASH_BYTES];
    if (path.size >= PATH_BYTES || !bytes_ends(path, ".json") || path.data[0] == '/') return false;
    for (size_t i = 0; i < path.size; i++)
        if (path.data[i] == 0 || path.data[i] >= 0x80 || (!isalnum(path.data[i]) && !strchr("+-_./", path.data[i]))) return false;
    text_cut_copy(out->path, sizeof out->path, path);
    hash_of(hash, "comity csaf path", path, bytes_of(nullptr, 0));
    hex_encode(out->name, bytes_of(hash, UUID_CHARS / 2));
    return !strstr(out->path, "../") && date_parse(&out->at_ms, bytes_trimmed_of(line, "\" \r"), DATE_ORDER_UNKNOWN) == DATE_GOOD;
}

static bool document_gather(struct gathering *work, const struct change *change) {
    struct event_cached *entry = event_cache_find(work->cache, change->name);
    bool had = false;
    if (entry && entry->version >= change->at_ms && !gathering_event_cached(work, entry, &had)) return false;
    if (had) return true;
    gathering_url(work, "/" CHANGES, change->path);
    if (!gathering_get(work, (struct download_request){}) ||
        !(csaf_is_document(bytes_of_buf(&work->page)) || GATHERING_FAIL(work, "its file is damaged, or no CSAF document")))
        return gathering_missing(work, change->name, "document", change->path);
    work->failures = 0;
    work->out->resumes = true;
    event_cache_put(work->cache, change->name, change->at_ms, bytes_of_buf(&work->page));
    return gathering_event(work);
}

static bool changes_gather(struct gathering *work, struct bytes changes) {
    struct change change;
    size_t number = 0, listed = 0;
    uint64_t old = 0, odd = 0;
    while (changes.size > 0) {
        const struct bytes line = bytes_trimmed_of(fields_split(&changes, '\n'), " \r");
        number++;
        if (line.size == 0) continue;
        if (!change_read(&change, line)) {
            if (odd++ == 0) gathering_note(work, CHANGES ", line %zu: this is no path of a document with its time", number);
            continue;
        }
        listed++;
        if (change.at_ms / 1000 < work->since_s)
            old++;
        else if (!document_gather(work, &change))
            return false;
    }
    if (listed == 0) return GATHERING_FAIL(work, CHANGES " lists no CSAF document");
    if (old > 0) gathering_left_out(work, old, "documents that are older than --max-age");
    if (odd > 0) gathering_left_out(work, odd, "lines of " CHANGES " that cannot be read, for which no document ends");
    work->out->partial = odd > 0;
    return gathering_events_end(work);
}

bool gather_csaf(struct gathering *work) {
    gathering_url(work, "/" CHANGES, CHANGES);
    if (!gathering_get(work, (struct download_request){.seen = gathering_seen(work)})) return false;
    if (!gathering_version(work))
        return GATHERING_FAIL(work,
                              CHANGES " is older than the last one. If it is right: `comity fetch now %.64s --recall-missing`",
                              work->job->name);
    if (work->out->same) return true;
    SCOPED struct buf changes = work->page;
    work->page = (struct buf){};
    const bool good = changes_gather(work, bytes_of_buf(&changes));
    /* After a failure the cache is still carried over, so that a large folder is whole after some attempts. */
    if (!good) event_cache_keep_rest(work->cache);
    if (work->missing > 0) work->out->seen.etag[0] = work->out->seen.modified[0] = 0;
    work->out->cached = true;
    work->out->resumes &= !good && work->answer.limited;
    return good;
}
