#include "node/apps/misp/web/web_misp_search.h"

#include "node/base/clock.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CURRENT_WAIT_MS 60000
#define PAUSE_MS        2
#define BOOKMARKS       256
#define BOOKMARK_MS     600000

/* Remembers where a page of search results ended. MISP's clients ask for page after page by number; without a bookmark, each
   request would have to search through all earlier pages again. */
static struct bookmark {
    uint64_t key, passed, made_ms;
    struct misp_place after;
} bookmarks[BOOKMARKS];
static pthread_mutex_t bookmarks_lock = PTHREAD_MUTEX_INITIALIZER;

static void bookmark_set(const struct web_search *search) {
    pthread_mutex_lock(&bookmarks_lock);
    bookmarks[search->key % BOOKMARKS] = (struct bookmark){search->key, search->passed, clock_monotonic_ms(), search->ask.after};
    pthread_mutex_unlock(&bookmarks_lock);
}

static void bookmark_use(struct web_search *search) {
    pthread_mutex_lock(&bookmarks_lock);
    const struct bookmark mark = bookmarks[search->key % BOOKMARKS];
    pthread_mutex_unlock(&bookmarks_lock);
    if (mark.key != search->key || mark.passed > search->ask.skip || clock_monotonic_ms() - mark.made_ms > BOOKMARK_MS) return;
    search->ask.after = mark.after;
    search->ask.skip -= mark.passed;
    search->passed = mark.passed;
}

enum err web_search_begin(struct web_search *search, struct web_request *request, enum misp_query_kind kind, struct buf *address) {
    *search = (struct web_search){.web = request->web, .proof = request->user.proof, .address = *address, .body = request->body};
    *address = request->body = (struct buf){0};
    struct misp_query *query = malloc(sizeof *query);
    if (!query) return ERR_MEMORY;
    search->ask = (struct ask_misp_search){.kind = kind,
                                           .address = bytes_of_buf(&search->address),
                                           .body = bytes_of_buf(&search->body),
                                           .now_s = clock_wall_ms() / 1000};
    enum err err = misp_query_read(query, kind, search->ask.address, search->ask.body, search->ask.now_s);
    if (err == OK) err = buf_result(&search->address);
    snprintf(search->end.why, sizeof search->end.why, "%s", query->why);
    search->more = true;
    search->begun_ms = clock_monotonic_ms();
    search->key = query->fingerprint ^ get_be64(request->user.token.hash);
    search->ask.take = query->limit;
    search->ask.skip = err == OK ? (query->page - 1) * query->limit : 0;
    /* If the query has no limit, all results are on page 1. Later pages must be empty, or a client that fetches pages until one is
       empty would never stop. */
    if (query->limit == 0 && query->page > 1) search->more = false;
    if (search->ask.skip > 0) bookmark_use(search);
    search->event = (struct ask_misp_feed){.file = MISP_FEED_EVENT, .others = true, .published = true, .api = MISP_API};
    if (query->metadata) search->event.api |= MISP_API_METADATA;
    if (query->attachments) search->event.api |= MISP_API_ATTACHMENTS;
    if (query->warninglist) search->event.api |= MISP_API_WARNINGLIST;
    if (!misp_accepts(query->to_ids, false)) search->event.api |= MISP_API_WITH_IDS;
    if (!misp_accepts(query->to_ids, true)) search->event.api |= MISP_API_NO_IDS;
    if (misp_accepts(query->deleted, true)) search->event.api |= MISP_API_DELETED;
    search->as_text = query->as_text;
    misp_query_free(query);
    free(query);
    if (!search->as_text)
        buf_put_text(&search->text, kind == MISP_QUERY_EVENTS ? "{\"response\":[" : "{\"response\":{\"Attribute\":[");
    return err;
}

static enum err piece_ask(struct web_search *search, struct told_misp_search *told) {
    buf_clear(&search->found);
    search->found_at = 0;
    return web_ask(search->web, &search->proof,
                   QUESTION_OF(MISP_SEARCH, ask_misp_search, &search->ask, .part = link_bytes, .context = &search->found,
                               TOLD(told_misp_search, told)),
                   &search->end, NULL);
}

enum err web_search_piece(struct web_search *search) {
    struct ask_misp_search *ask = &search->ask;
    struct told_misp_search told = {0};
    enum err err = piece_ask(search, &told);
    if (err != OK) return err;
    if (!told.current) {
        (void)poll(NULL, 0, PAUSE_MS);
        return clock_monotonic_ms() - search->begun_ms < CURRENT_WAIT_MS ? OK : ERR_BUSY;
    }
    ask->waited = true;
    const bool paged = ask->take > 0;
    ask->after = told.after;
    ask->skip -= told.skipped;
    if (paged) ask->take -= told.taken;
    search->passed += told.skipped + told.taken;
    search->reported += told.reported;
    search->more = told.more && (!paged || ask->take > 0);
    if (paged && !search->more && told.more) bookmark_set(search);
    return buf_result(&search->found);
}

/* Fetches the next event of the search results from the engine, and appends it to the answer. An event that has left the feed since
   the search found it is skipped. */
static enum err event_write(struct web_search *search) {
    struct told_misp_feed told;
    const size_t start = search->text.size;
    memcpy(search->event.uuid, search->found.data + search->found_at, UUID_BYTES);
    search->found_at += UUID_BYTES;
    if (search->any) buf_put_u8(&search->text, ',');
    const enum err err = web_ask(search->web, &search->proof,
                                 QUESTION_OF(MISP_FEED, ask_misp_feed, &search->event, .part = link_bytes, .context = &search->text,
                                             TOLD(told_misp_feed, &told)),
                                 &search->end, NULL);
    if (err == ERR_NOT_FOUND && !search->text.failed) search->text.size = start;
    search->any |= err == OK;
    return err == ERR_NOT_FOUND ? OK : err;
}

/* Appends the attributes that the engine found to the answer. The engine writes a comma before each, which is dropped for the
   answer's first attribute. */
static void attributes_write(struct web_search *search) {
    const size_t from = search->any ? 0 : 1;
    buf_put(&search->text, bytes_of(search->found.data + from, search->found.size - from));
    search->found_at = search->found.size;
    search->any = true;
}

/* Appends the lines that the engine found. As in MISP, a value stands once, however many attributes have it. */
static enum err lines_write(struct web_search *search) {
    while (search->found_at < search->found.size) {
        const uint8_t *start = search->found.data + search->found_at;
        const uint8_t *end = memchr(start, '\n', search->found.size - search->found_at);
        if (!end) return ERR_FORMAT;
        const struct bytes line = bytes_of(start, (size_t)(end + 1 - start));
        const enum err err = hashtable_note(&search->lines, hashtable_hash(line));
        if (err == ERR_MEMORY) return err;
        if (err == OK) buf_put(&search->text, line);
        search->found_at += line.size;
    }
    return OK;
}

enum err web_search_write(struct web_search *search, size_t bytes, uint64_t time_ms) {
    const uint64_t until_ms = clock_monotonic_ms() + time_ms;
    const bool events = search->ask.kind == MISP_QUERY_EVENTS;
    enum err err = OK;
    while (err == OK && !search->ended && !search->text.failed && search->text.size < bytes && clock_monotonic_ms() < until_ms) {
        const size_t left = search->found.size - search->found_at;
        if (events && left >= UUID_BYTES) {
            err = event_write(search);
        } else if (search->as_text && left > 0) {
            err = lines_write(search);
        } else if (!events && left > 0) {
            attributes_write(search);
        } else if (search->more) {
            err = web_search_piece(search);
        } else {
            if (!search->as_text) buf_put_text(&search->text, events ? "]}\n" : "]}}\n");
            search->ended = true;
        }
    }
    return err == OK ? buf_result(&search->text) : err;
}

static void charge_set(struct web_search *search, size_t bytes) {
    if (!search->share) return;
    atomic_fetch_add(&search->share->bytes, bytes);
    atomic_fetch_sub(&search->share->bytes, search->charged);
    atomic_fetch_add(&search->web->answers_bytes, bytes);
    atomic_fetch_sub(&search->web->answers_bytes, search->charged);
    search->charged = bytes;
}

void web_search_charge(struct web_search *search) {
    charge_set(search, search->text.capacity + search->found.capacity + search->body.capacity +
                           search->lines.capacity * search->lines.row_bytes);
}

void web_search_free(struct web_search *search) {
    charge_set(search, 0);
    buf_free(&search->address);
    buf_free(&search->body);
    buf_free(&search->found);
    hashtable_free(&search->lines);
    buf_free(&search->text);
}
