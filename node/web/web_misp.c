#include "node/web/web_misp.h"

#include "crypto/hash.h"
#include "node/base/clock.h"
#include "node/control/protocol.h"
#include "node/export/export_misp.h"
#include "node/formats/stix/properties.h"
#include "node/control/requests_objects.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define OTHERS         "others/"
#define FEEDS_MAX      4                   /* feeds cached at once, one for each token */
#define FEED_BYTES_MAX (128 * 1024 * 1024) /* size limit of one feed */
#define FEED_MS        (3600 * 1000ull)    /* a manifest's events stay available this long, unless something is withdrawn */

struct file {
    char name[UUID_CHARS + 8];
    size_t start, end; /* offsets in the feed's text */
};

/* A snapshot of the feed that one token may see. */
struct feed {
    uint8_t token[HASH_BYTES];
    bool others; /* for a MISP that is not the source of this agency's events */
    uint64_t news, gone, made_ms;
    struct buf text;
    struct file *files; /* sorted by name, once the feed is complete */
    size_t count, room;
};

/* The cache is global: this process runs one web server. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct feed feeds[FEEDS_MAX];

static void feed_free(struct feed *feed) {
    buf_free(&feed->text);
    free(feed->files);
    *feed = (struct feed){0};
}

/* --- building a feed --- */

static void file_end(struct feed *feed) {
    if (feed->count > 0) feed->files[feed->count - 1].end = feed->text.size;
}

static enum err sink_open(void *context, const char *name) {
    struct feed *feed = context;
    struct file *grown = array_room(feed->files, feed->count, &feed->room, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    feed->files = grown;
    file_end(feed);
    struct file *file = &feed->files[feed->count++];
    *file = (struct file){.start = feed->text.size};
    snprintf(file->name, sizeof file->name, "%s", name ? name : "");
    return OK;
}

static enum err sink_write(void *context, struct bytes text) {
    struct feed *feed = context;
    buf_put(&feed->text, text);
    return buf_result(&feed->text);
}

struct making {
    struct export *export;
    enum err err;
};

static bool on_record(void *context, const struct web_record *record) {
    struct making *making = context;
    const struct answer answer = {.cursor = record->cursor,
                                  .author = record->author,
                                  .arrived_ms = record->added_us / 1000,
                                  .tlp = record->tlp,
                                  .item = *record->item,
                                  .verdict = record->verdict,
                                  .blockable = record->facts.blockable};
    making->err = export_add(making->export, &answer);
    return making->err == OK;
}

static bool on_withdrawal(void *context, const struct web_record *record) {
    struct making *making = context;
    uint8_t event[UUID_CHARS];
    export_misp_withdrawn(making->export, &(struct export_withdrawal){.author = record->author,
                                                                      .id = record->item->id,
                                                                      .event = property_withdrawn_event(record->item->text, event),
                                                                      .tlp = record->tlp,
                                                                      .time_ms = record->item->modified_ms});
    return true;
}

/* Fetches all pages of objects, or of withdrawals. */
static enum err pages_take(struct web_request *request, struct taxii_filter *filter, web_visit *visit, struct making *making) {
    struct told_page_end end = {.more = true};
    enum err err = OK;
    filter->position = 0;
    while (err == OK && end.more) {
        err = web_page(request->web, filter, token_labels_any(&request->user.token), visit, making, &end);
        if (err == OK) err = making->err;
        filter->position = end.after;
    }
    return err;
}

static int file_compare(const void *a, const void *b) {
    return strcmp(((const struct file *)a)->name, ((const struct file *)b)->name);
}

static enum err feed_make(struct feed *feed, struct web_request *request, bool others) {
    const struct export_options options = {.format = &export_misp_feed,
                                           .now_ms = clock_wall_ms(),
                                           .sink = {feed, sink_open, sink_write},
                                           .misp_source = others ? NULL : request->web->settings.agency_name};
    struct taxii_filter *filter = calloc(1, sizeof *filter);
    struct making making = {.export = export_new(&options)};
    enum err err = filter && making.export ? OK : ERR_MEMORY;
    feed_free(feed);
    buf_init(&feed->text, FEED_BYTES_MAX);
    memcpy(feed->token, request->user.token.hash, sizeof feed->token);
    feed->others = others;
    feed->news = atomic_load(&request->web->news);
    feed->gone = atomic_load(&request->web->newest_gone);
    feed->made_ms = clock_monotonic_ms();
    if (filter) {
        taxii_filter_init(filter);
        filter->exit = export_exit(options.format);
        filter->versions = CONTROL_VERSION_LAST;
        filter->limit = TAXII_LIMIT_MAX;
        filter->user = &request->user;
    }
    if (err == OK) err = web_scope(request->web, &request->user, &filter->scope);
    if (err == OK) err = pages_take(request, filter, on_record, &making);
    if (err == OK) {
        filter->gone = true;
        err = pages_take(request, filter, on_withdrawal, &making);
    }
    if (err == OK) err = export_finish(making.export);
    export_free(making.export);
    free(filter);
    file_end(feed);
    if (feed->count > 1) qsort(feed->files, feed->count, sizeof *feed->files, file_compare);
    if (err != OK) feed_free(feed);
    return err;
}

/* --- answers --- */

/* Returns the token's cached feed, or else the slot that another token has used longest. */
static struct feed *feed_place(const struct web_request *request) {
    struct feed *oldest = &feeds[0];
    for (size_t i = 0; i < FEEDS_MAX; i++) {
        if (memcmp(feeds[i].token, request->user.token.hash, HASH_BYTES) == 0) return &feeds[i];
        if (feeds[i].made_ms < oldest->made_ms) oldest = &feeds[i];
    }
    return oldest;
}

/* The manifest and the hashes must be current; events come from the snapshot whose manifest listed them. */
static bool feed_good(const struct feed *feed, const struct web_request *request, bool table) {
    const struct web *web = request->web;
    if (feed->count == 0 || memcmp(feed->token, request->user.token.hash, HASH_BYTES) != 0) return false;
    if (feed->gone != atomic_load(&web->newest_gone) || clock_monotonic_ms() - feed->made_ms > FEED_MS) return false;
    return !table || feed->news == atomic_load(&web->news);
}

static enum MHD_Result refuse(struct web_request *request, enum err err) {
    if (err == ERR_TOO_BIG)
        return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE,
                         "The feed for this token is larger than %d MB: ask for a token with fewer collections, or let the node "
                         "write the feed with `comity export misp-feed --out FOLDER`",
                         FEED_BYTES_MAX / 1000000);
    return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "The feed cannot be made at this moment: %s", err_text(err));
}

enum MHD_Result web_misp(struct web_request *request, const char *name) {
    const bool others = strncmp(name, OTHERS, strlen(OTHERS)) == 0;
    if (others) name += strlen(OTHERS);
    bool hashes = strcmp(name, "hashes.csv") == 0, table = hashes || strcmp(name, "manifest.json") == 0;
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = hashes ? "text/csv; charset=utf-8" : "application/json"};
    struct file wanted;
    const struct file *file = NULL;
    if (snprintf(wanted.name, sizeof wanted.name, "%s", name) >= (int)sizeof wanted.name) wanted.name[0] = 0;
    pthread_mutex_lock(&lock);
    struct feed *feed = feed_place(request);
    enum err err = feed->others == others && feed_good(feed, request, table) ? OK : feed_make(feed, request, others);
    if (err == OK && wanted.name[0]) file = bsearch(&wanted, feed->files, feed->count, sizeof *feed->files, file_compare);
    if (file) buf_put_raw(&answer.body, feed->text.data + file->start, file->end - file->start);
    pthread_mutex_unlock(&lock);
    if (err != OK) return refuse(request, err);
    if (file) return web_answer(request, &answer);
    return web_error(request, MHD_HTTP_NOT_FOUND, "There is no /misp/%.60s; /misp/manifest.json lists the events", name);
}
