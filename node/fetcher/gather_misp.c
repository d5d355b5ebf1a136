/* A MISP server, by its REST API. Its index lists the events with what shows a change, and only changed ones are downloaded. The
   cache has each event as it counts: as it was last published, without what later drafts took back (misp_draft.h). A kept
   list also has the events that were never published, as drafts. A
   sighting or an attribute's local tag shows nowhere in the index, so each event is also read again once a week.

   An event ends only when the server has said of that very event that it is gone or no longer selected. So the edition needs no
   further guard, and a recall never waits for a person because it leaves the list small. */
#include "crypto/units.h"
#include "gossip/records/list_id.h"
#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/fetcher/gathering.h"
#include "node/formats/json/jsontree_out.h"
#include "node/formats/misp/misp_draft.h"
#include "node/formats/misp/misp_select.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define JSON_MEDIA "application/json"
#define PAGE_ROWS  1000
#define FEW        5   /* so many events may be deleted at once from any list */
#define ROUND_DAYS 7   /* in which all events are read again */
#define AGAIN_MIN  100 /* one fetch reads again a day's share of the events, or so many */
/* These bits of a version in the cache say when the event was read. They wrap in seven years. */
#define HOUR_MASK   UINT64_C(0xffff)
#define VIEW_PARTS  "includeEventCorrelations:0/includeFeedCorrelations:0/includeWarninglistHits:0"
#define UNPUBLISHED "events that are not published; what they take back applies"
#define UNPUBLISHED_KEPT                                                                                                           \
    "new values of drafts, from the block lists; an event that was published before stays as it was, less what its draft takes "   \
    "back"

struct listed {
    char uuid[UUID_CHARS + 1];
    uint64_t version, timestamp;
    unsigned strictness;
    bool published;
    uint64_t due_h; /* it is to be read again, and was last read so many hours ago; 0: it is not */
};

struct server {
    struct gathering *work;
    struct misp_select select;
    struct jsontree tree;
    struct listed *events; /* those that are selected */
    size_t count, capacity;
    size_t deleted;
    uint64_t now_h; /* the wall clock, in hours */
    bool kept;      /* the events stay with this agency, which wants them whole */
};

static const char *const reasons[] = {[MISP_FROM_MESH] = "events that came into this MISP from a node's feed",
                                      [MISP_OTHER_CREATOR] = "events of other organisations than those of --org",
                                      [MISP_UNTAGGED] =
                                          "events that show none of the tags of --tag; MISP hides a tag that is not exportable",
                                      [MISP_BARRED_TAG] = "events with a tag that --tag excludes",
                                      [MISP_TOO_OLD] = GATHERING_OLD};

/* --- the index --- */

static bool row_take(struct server *server, uint32_t row) {
    const struct jsontree *tree = &server->tree;
    const struct bytes uuid = jsontree_string(tree, row, "uuid");
    char name[UUID_CHARS + 1] = "";
    if (uuid.size == UUID_CHARS) uuid_lower(name, uuid);
    if (strspn(name, "0123456789abcdef-") != UUID_CHARS)
        return GATHERING_FAIL(server->work, "the answer is no index of MISP events: give the server's address, without a path");
    const enum misp_selected selected = misp_select_judge(&server->select, tree, row);
    if (selected != MISP_SELECTED) {
        struct event_cached *entry = event_cache_find(server->work->cache, name);
        if (entry) entry->settled = true;
        gathering_left_out(server->work, 1, reasons[selected]);
        return true;
    }
    struct listed *events = array_room(server->events, server->count, &server->capacity, sizeof *events);
    if (!events) return GATHERING_FAIL(server->work, "%s", err_text(ERR_MEMORY));
    server->events = events;
    events[server->count] = (struct listed){.version = misp_select_version(tree, row) & ~HOUR_MASK,
                                            .timestamp = misp_select_number(tree, row, "timestamp"),
                                            .published = misp_select_number(tree, row, "published") != 0};
    if (server->kept) events[server->count].version ^= ~HOUR_MASK; /* what was cached without attachments is out of date */
    events[server->count].strictness = misp_select_strictness(tree, row);
    memcpy(events[server->count++].uuid, name, sizeof name);
    return true;
}

/* Puts a page of the index into the tree, or with a `uuid` that event's row. *first: its first row; 0: it is empty. */
static bool index_get(struct server *server, uint64_t page, const char *uuid, uint32_t *first) {
    struct gathering *work = server->work;
    struct jsonwalk_fault fault;
    struct buf body = {0};
    uint32_t root;
    misp_select_request(&body, &server->select, page, PAGE_ROWS, uuid);
    buf_put_u8(&body, 0);
    gathering_url(work, "/events/index", "events/index");
    const bool good =
        !body.failed && gathering_get(work, (struct download_request){.accept = JSON_MEDIA, .json = (char *)body.data});
    buf_free(&body);
    jsontree_clear(&server->tree);
    if (!good) return false;
    if (jsontree_add(&server->tree, bytes_of_buf(&work->page), &root, &fault) != OK ||
        jsontree_at(&server->tree, root)->kind != JSONTREE_ARRAY)
        return GATHERING_FAIL(work, "the answer is no index of MISP events: check the server's address and the key");
    *first = jsontree_at(&server->tree, root)->child;
    return true;
}

static int listed_order(const void *a, const void *b) { return memcmp(a, b, UUID_CHARS); }

static int due_order(const void *a, const void *b) {
    const struct listed *x = a, *y = b;
    return (x->due_h < y->due_h) - (x->due_h > y->due_h);
}

/* Marks the events whose day has come since they were read. After a long pause that is all, so the longest unread go first. */
static void due_mark(struct server *server) {
    const size_t share = server->count / ROUND_DAYS + 1;
    for (struct listed *each = server->events; each < server->events + server->count; each++) {
        const struct event_cached *entry = event_cache_find(server->work->cache, each->uuid);
        const uint64_t age_h = entry ? (server->now_h - entry->version) & HOUR_MASK : 0;
        /* Two edits within a second look like one, so a draft's day is every day. */
        const uint64_t round_h = each->published ? 24 * ROUND_DAYS : 24;
        const uint64_t into_h = (server->now_h + (each->version >> 16)) % round_h;
        each->due_h = age_h > into_h && age_h > 1 ? age_h : 0;
    }
    qsort(server->events, server->count, sizeof *server->events, due_order);
    for (size_t i = share > AGAIN_MIN ? share : AGAIN_MIN; i < server->count; i++) server->events[i].due_h = 0;
}

/* MISP cuts a page first, and then drops the protected events whose key it lacks. So a short page is not the last, and an empty one
   is only if the server counts no further rows. */
static bool index_read(struct server *server) {
    char before[UUID_CHARS] = "";
    for (uint64_t page = 1, total;; page++) {
        uint32_t row;
        if (!index_get(server, page, NULL, &row)) return false;
        if (!fields_number(&total, bytes_of_text(server->work->answer.result_count), UINT32_MAX)) total = 0;
        if (!row && total <= page * PAGE_ROWS) break;
        const struct bytes first = row ? jsontree_string(&server->tree, row, "uuid") : bytes_of(NULL, 0);
        if (bytes_equal(first, bytes_of(before, UUID_CHARS))) break; /* the server knows no pages */
        if (first.size == UUID_CHARS) memcpy(before, first.data, UUID_CHARS);
        for (; row; row = jsontree_at(&server->tree, row)->next)
            if (!row_take(server, row)) return false;
    }
    if (server->count == 0) return true;
    due_mark(server);
    qsort(server->events, server->count, sizeof *server->events, listed_order);
    return true;
}

/* *listed: the index has the event, if it is asked for that one alone. */
static bool index_has(struct server *server, const char *uuid, bool *listed) {
    uint32_t row;
    *listed = false;
    if (!index_get(server, 1, uuid, &row)) return false;
    for (; row && !*listed; row = jsontree_at(&server->tree, row)->next) {
        const struct bytes name = jsontree_string(&server->tree, row, "uuid");
        *listed = name.size == UUID_CHARS && strncasecmp((const char *)name.data, uuid, UUID_CHARS) == 0;
    }
    return true;
}

/* --- one event --- */

/* Adds work->page to the tree, and returns its member "Event" if that is this event; otherwise 0. */
static uint32_t page_read(struct server *server, const char *uuid) {
    struct jsonwalk_fault fault;
    char name[UUID_CHARS + 1] = "";
    uint32_t root;
    if (jsontree_add(&server->tree, bytes_of_buf(&server->work->page), &root, &fault) != OK) return 0;
    const uint32_t event = jsontree_member(&server->tree, root, bytes_of_text("Event"));
    if (event && jsontree_string(&server->tree, event, "uuid").size == UUID_CHARS)
        uuid_lower(name, jsontree_string(&server->tree, event, "uuid"));
    return strcmp(name, uuid) == 0 ? event : 0;
}

/* 0: out->error says why not. */
static uint32_t event_get(struct server *server, const struct listed *listed) {
    struct gathering *work = server->work;
    char path[sizeof "events/view//includeAttachments:0/" VIEW_PARTS + UUID_CHARS];
    snprintf(path, sizeof path, "events/view/%s/includeAttachments:%d/" VIEW_PARTS, listed->uuid, server->kept);
    gathering_url(work, "/events/index", path);
    jsontree_clear(&server->tree);
    if (!gathering_get(work, (struct download_request){.accept = JSON_MEDIA})) return 0;
    const uint32_t event = page_read(server, listed->uuid);
    const bool stale = event && misp_select_number(&server->tree, event, "timestamp") < listed->timestamp;
    if (!event || stale)
        (void)GATHERING_FAIL(work, "%s", stale ? "it is older than the index says" : "the answer is not this event");
    return stale ? 0 : event;
}

static void unpublished_count(struct server *server) {
    gathering_left_out(server->work, 1, server->kept ? UNPUBLISHED_KEPT : UNPUBLISHED);
}

/* `event` is in the tree, and its text in work->page. */
static bool event_take(struct server *server, const struct listed *listed, uint32_t event) {
    struct gathering *work = server->work;
    struct event_cached *entry = event_cache_find(work->cache, listed->uuid);
    const enum misp_selected selected = misp_select_judge(&server->select, &server->tree, event);
    work->failures = 0;
    work->out->resumes = true;
    if (entry) entry->settled = true;
    if (selected != MISP_SELECTED) return true;
    if (!misp_select_number(&server->tree, event, "published")) {
        const uint32_t taken = event_cache_read(work->cache, entry, &work->page) ? page_read(server, listed->uuid) : 0;
        struct json_out json = json_out_of(&work->page);
        unpublished_count(server);
        buf_clear(&work->page);
        if (server->kept && !misp_select_number(&server->tree, taken, "published")) {
            json_out_object(&json);
            jsontree_member_out(&json, &server->tree, event);
            json_out_object_end(&json);
        } else if (!taken) {
            return true;
        } else {
            work->page.failed |= misp_draft_apply(&work->page, &server->tree, taken, event) != OK;
        }
        if (work->page.failed) return GATHERING_FAIL(work, "%s", err_text(ERR_MEMORY));
    }
    event_cache_put(work->cache, listed->uuid, listed->version | (server->now_h & HOUR_MASK), bytes_of_buf(&work->page));
    return gathering_event(work);
}

/* The event cannot be downloaded. Its last values stay, unless the index shows that fewer may read them now. */
static bool listed_missing(struct server *server, const struct listed *listed, struct event_cached *entry) {
    struct gathering *work = server->work;
    const bool stopped = work->answer.spent || work->answer.limited;
    jsontree_clear(&server->tree);
    const uint32_t taken =
        entry && !stopped && event_cache_read(work->cache, entry, &work->page) ? page_read(server, listed->uuid) : 0;
    if (!taken || listed->strictness <= misp_select_strictness(&server->tree, taken))
        return gathering_event_missing(work, listed->uuid);
    entry->settled = true;
    work->out->error[0] = 0;
    gathering_left_out(work, 1, "events that cannot be downloaded, and have become stricter; their values end");
    gathering_note(work, "event %s has a stricter label or distribution, and cannot be downloaded", listed->uuid);
    return true;
}

static bool listed_gather(struct server *server, const struct listed *listed) {
    struct gathering *work = server->work;
    struct event_cached *entry = event_cache_find(work->cache, listed->uuid);
    bool had = false;
    if (1000 * listed->timestamp > work->out->seen.dated_ms) work->out->seen.dated_ms = 1000 * listed->timestamp;
    const bool current = entry && (entry->version & ~HOUR_MASK) == listed->version && listed->due_h == 0 &&
                         (listed->published || !work->job->afresh);
    if (current && !gathering_event_cached(work, entry, &had)) return false;
    if (had || (!entry && !listed->published && !server->kept)) {
        if (!listed->published) unpublished_count(server);
        return true;
    }
    const uint32_t event = event_get(server, listed);
    return event ? event_take(server, listed, event) : listed_missing(server, listed, entry);
}

/* An event that the index no longer lists is asked for: the index may be stale, or have changed between two pages. But it may
   also have got an excluding tag that only the index's filter knows. */
static bool unlisted_gather(struct server *server, struct event_cached *entry) {
    struct gathering *work = server->work;
    struct listed listed = {0};
    memcpy(listed.uuid, entry->name, sizeof listed.uuid);
    bool allowed = true;
    if (misp_select_excludes(&server->select) && !index_has(server, listed.uuid, &allowed)) return false;
    const uint32_t event = event_get(server, &listed);
    if (event && allowed) return event_take(server, &listed, event);
    if (event) {
        entry->settled = true;
        gathering_left_out(work, 1, "events that the server no longer selects; their values end");
        return true;
    }
    if (work->answer.status != 404) return gathering_event_missing(work, listed.uuid);
    work->out->error[0] = 0;
    server->deleted++;
    return true;
}

static bool events_gather(struct server *server) {
    struct gathering *work = server->work;
    const struct event_cache *cache = work->cache;
    bool good = true;
    for (size_t i = 0; i < server->count && good; i++)
        if (i == 0 || listed_order(&server->events[i - 1], &server->events[i]) != 0)
            good = listed_gather(server, &server->events[i]);
    for (size_t i = 0; i < cache->count && good; i++)
        if (!cache->entries[i].settled) good = unlisted_gather(server, &cache->entries[i]);
    if (good && !work->job->certain && server->deleted > FEW && 2 * server->deleted > cache->count)
        return GATHERING_FAIL(work,
                              "%zu of %zu events are gone from the server. If that is right: `comity fetch now %.64s "
                              "--recall-missing`",
                              server->deleted, cache->count, work->job->name);
    if (good && work->events == 0) gathering_note(work, "no published event is selected: check --tag, --org and --max-age");
    return good && gathering_events_end(work);
}

bool gather_misp(struct gathering *work) {
    const struct fetcher_wish *wish = &work->job->wish;
    struct server server = {
        .work = work, .select = {wish->tags, wish->organisations, work->since_s}, .now_h = clock_wall_ms() / (60 * MINUTE_MS)};
    server.kept = strcmp(work->job->to, LIST_SELF) == 0;
    const bool listed = jsontree_init(&server.tree) == OK && index_read(&server), good = listed && events_gather(&server);
    if (!good) event_cache_keep_rest(work->cache);
    work->out->cached = listed;
    work->out->certain = true;
    work->out->resumes &= !good && work->answer.limited;
    jsontree_free(&server.tree);
    free(server.events);
    return good;
}
