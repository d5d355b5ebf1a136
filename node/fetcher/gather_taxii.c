/* A TAXII 2.1 collection. If a rate limit ends an attempt, its answers stay in the cache, and the next attempt asks only for the
   others. */
#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/fetcher/gathering.h"
#include "node/formats/json/jsonpick.h"

#include <string.h>

#define TAXII_MEDIA  "application/taxii+json;version=2.1"
#define NEXT_BYTES   2048
#define PAGE_OBJECTS 1000
#define RESUME_MS    (24 * 3600 * UINT64_C(1000)) /* an older answer is asked for again */

static bool is_empty_object(struct bytes text) {
    size_t others = 0;
    for (size_t i = 0; i < text.size; i++) others += text.data[i] > ' ';
    return others == 0 || (others == 2 && memchr(text.data, '{', text.size) && memchr(text.data, '}', text.size));
}

/* Gets work->url. In the cache, a page is followed by its header X-TAXII-Date-Added-Last. */
static bool page_get(struct gathering *work) {
    struct download_answer *answer = &work->answer;
    struct buf *page = &work->page;
    uint8_t hash[HASH_BYTES];
    char name[UUID_CHARS + 1];
    hash_of(hash, "comity-taxii-address", bytes_of_buf(&work->url), bytes_of(NULL, 0));
    hex_encode(name, bytes_of(hash, UUID_CHARS / 2));
    struct event_cached *entry = event_cache_find(work->cache, name);
    const bool cached = entry && clock_wall_ms() - entry->version < RESUME_MS && event_cache_read(work->cache, entry, page);
    if (cached) {
        *answer = (struct download_answer){.status = 200};
        event_cache_keep(work->cache, entry);
    } else {
        if (!gathering_get(work, (struct download_request){.accept = TAXII_MEDIA})) return false;
        buf_put_raw(page, answer->added_last, sizeof answer->added_last);
        event_cache_put(work->cache, name, clock_wall_ms(), bytes_of_buf(page));
        work->out->resumes = true;
    }
    if (page->failed || page->size < sizeof answer->added_last) return GATHERING_FAIL(work, "%s", err_text(ERR_MEMORY));
    page->size -= sizeof answer->added_last;
    memcpy(answer->added_last, page->data + page->size, sizeof answer->added_last - 1);
    return !cached || download_count(work->download, page->size);
}

struct walk {
    const char *resource;
    bool definitions; /* it asks for the definitions of markings, instead of what the operator's query selects */
    bool (*take)(void *context, struct bytes page);
    void *context;
    bool cut; /* a page said that there is more, and the next had nothing */
};

/* Does this parameter of a query select objects? Others, such as a key, have to stay. */
static bool selects(struct bytes parameter) {
    return (parameter.size > 5 && memcmp(parameter.data, "match", 5) == 0) ||
           (parameter.size > 12 && memcmp(parameter.data, "added_after=", 12) == 0);
}

/* OASIS's own server fails on `next` without a limit. A server may give less. */
static void page_url_begin(struct gathering *work, const struct walk *walk) {
    const char *query = work->job->wish.url + work->address.query_at;
    gathering_url(work, "/objects", walk->resource);
    if (walk->definitions && !work->url.failed) {
        work->url.size -= strlen(query);
        buf_put_text(&work->url, "?match%5Btype%5D=marking-definition");
        for (struct bytes rest = bytes_of_text(query + 1); rest.size > 0;) {
            const struct bytes parameter = fields_split(&rest, '&');
            if (!selects(parameter)) buf_put_format(&work->url, "&%.*s", (int)parameter.size, (const char *)parameter.data);
        }
    }
    if (!strstr(query, "?limit=") && !strstr(query, "&limit="))
        buf_put_format(&work->url, "%climit=%d", *query ? '&' : '?', PAGE_OBJECTS);
}

/* Without entries, a page has at most the braces of its envelope. */
static bool has_entries(struct bytes page) {
    const uint8_t *first = page.size > 0 ? memchr(page.data, '{', page.size) : NULL;
    return first && memchr(first + 1, '{', page.size - (size_t)(first + 1 - page.data));
}

/* Hands each page of a resource to `take`. A server pages by `next`, or by the date of its last object (TAXII 2.1, 3.5). */
static bool pages_walk(struct gathering *work, struct walk *walk) {
    uint8_t next[NEXT_BYTES], before[HASH_BYTES] = {0}, now[HASH_BYTES];
    page_url_begin(work, walk);
    for (bool by_date = false; page_get(work);) {
        const struct bytes page = bytes_of_buf(&work->page);
        const bool objects = jsonpick_exists(page, "objects");
        if (!objects && !jsonpick_exists(page, "more") && !is_empty_object(page))
            return GATHERING_FAIL(work, "the answer is no TAXII 2.1 envelope");
        if (objects && !(walk->take(walk->context, page) && walk->take(walk->context, bytes_of_text("\n")))) return false;
        walk->cut = by_date && !has_entries(page);
        if (!jsonpick_true(page, "more")) return true;
        const struct bytes token = jsonpick_string(page, "next", next, sizeof next);
        hash_of(now, "comity-taxii-page", page, bytes_of(NULL, 0));
        if ((token.size == 0 && !work->answer.added_last[0]) || memcmp(before, now, sizeof now) == 0)
            return GATHERING_FAIL(work, "the server has more objects, but does not lead to them");
        memcpy(before, now, sizeof now);
        by_date = token.size == 0;
        page_url_begin(work, walk);
        buf_put_format(&work->url, "&%s=", by_date ? "added_after" : "next");
        fields_percent_put(&work->url, by_date ? bytes_of_text(work->answer.added_last) : token);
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

/* After a failed walk: does the server only lack this resource or filter? */
static bool dispensable(struct gathering *work) {
    const struct download_answer *answer = &work->answer;
    if (answer->status == 0 || answer->status == 401 || answer->limited || answer->spent || answer->wait_ms > 0) return false;
    work->out->error[0] = 0;
    return true;
}

/* A query such as match[type]=indicator leaves out the markings to which its objects refer. */
static bool definitions_gather(struct gathering *work) {
    const char *query = work->job->wish.url + work->address.query_at;
    struct walk walk = {.resource = "objects/", .definitions = true, .take = gathering_put, .context = work};
    if (!strstr(query, "match") && !strstr(query, "added_after=")) return true;
    if (pages_walk(work, &walk)) return true;
    /* Without them the marked objects are refused, and would end. */
    return work->answer.status < 500 && dispensable(work);
}

/* TAXII has no conditional request, and `added_after` does not show what was deleted. A hash of the manifest serves as the ETag. */
static bool collection_gather(struct gathering *work) {
    crypto_generichash_state state;
    uint8_t hash[HASH_BYTES];
    struct walk manifest = {.resource = "manifest/", .take = entries_take, .context = &state};
    struct walk objects = {.resource = "objects/", .take = gathering_put, .context = work};
    crypto_generichash_init(&state, NULL, 0, sizeof hash);
    const bool listed = pages_walk(work, &manifest);
    if (!listed && !dispensable(work)) return false;
    crypto_generichash_final(&state, hash, sizeof hash);
    if (listed && !manifest.cut) hex_encode(work->out->seen.etag, bytes_of(hash, sizeof hash));
    work->out->same = work->out->seen.etag[0] && !work->job->afresh && strcmp(work->out->seen.etag, work->job->seen.etag) == 0;
    if (work->out->same) return true;
    if (!definitions_gather(work) || !pages_walk(work, &objects)) return false;
    work->out->partial = objects.cut && !work->job->certain;
    if (!work->out->partial) return true;
    work->out->seen.etag[0] = 0;
    gathering_note(work,
                   "objects may be missing, so none ends: the server says that it has more, and then gives none. If they share "
                   "one date, a larger ?limit= in the address may get them. `comity fetch now %s --recall-missing` ends the "
                   "missing ones",
                   work->job->name);
    return true;
}

bool gather_taxii(struct gathering *work) {
    const bool good = collection_gather(work);
    work->out->resumes &= !good && work->answer.limited;
    work->out->cached = !good && work->answer.limited;
    work->out->forgets = !work->out->cached;
    return good;
}
