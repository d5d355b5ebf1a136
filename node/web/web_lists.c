/* web_lists: stored values as plain lists and CSV, for firewalls and resolvers that pull: GET /lists/KIND.txt and KIND.csv, where
   KIND is ipv4, domain, url, ... or all. Supports ETag, so that a client with the current list gets no body, and gzip for clients
   that accept it. KIND.txt has the values to block, and KIND.jsonl?after=POSITION the changes to them. Lists and tables take
   ?filter=, and are then made anew for each request. */
#include "node/base/clock.h"
#include "node/control/protocol.h"
#include "node/export/export.h"
#include "node/web/web_state.h"
#include "node/control/requests_objects.h"
#include "node/web/web_blocklist.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#define ETAG_MAX  40
#define KNOWN_MAX 256

/* The positions of the lists sent last, by ETag. With its position the engine can say at once that a list is unchanged. */
static struct {
    pthread_mutex_t lock;
    struct known_list {
        char etag[ETAG_MAX];
        unsigned kinds;
        uint64_t position; /* of a list of values to block */
        /* Of a table: the hash of the token that it was made for, and the state of that consumer. */
        uint8_t token[HASH_BYTES];
        struct fetch_end end;
    } lists[KNOWN_MAX];
    size_t next;
} known = {.lock = PTHREAD_MUTEX_INITIALIZER};

static bool same_list(const struct known_list *a, const struct known_list *b) {
    return a->kinds == b->kinds && memcmp(a->token, b->token, HASH_BYTES) == 0;
}

/* Completes `list`, which has its kinds and token, if the client's If-None-Match names a list that is known. */
static bool known_find(struct known_list *list, const struct web_request *request) {
    const char *etags = web_header(request, "If-None-Match");
    bool found = false;
    pthread_mutex_lock(&known.lock);
    for (size_t i = 0; etags && i < KNOWN_MAX && !found; i++) {
        found = known.lists[i].etag[0] && same_list(&known.lists[i], list) && strstr(etags, known.lists[i].etag);
        if (found) *list = known.lists[i];
    }
    pthread_mutex_unlock(&known.lock);
    return found;
}

static void known_add(const struct known_list *list) {
    size_t at = 0;
    pthread_mutex_lock(&known.lock);
    while (at < KNOWN_MAX && !(same_list(&known.lists[at], list) && strcmp(known.lists[at].etag, list->etag) == 0)) at++;
    known.lists[at < KNOWN_MAX ? at : known.next++ % KNOWN_MAX] = *list;
    pthread_mutex_unlock(&known.lock);
}

static void etag_of(char out[static ETAG_MAX], const struct buf *body) {
    uint8_t hash[HASH_BYTES];
    char digits[33];
    hash_of(hash, "comity-web-list", bytes_of_buf(body), bytes_of(NULL, 0));
    hex_encode(digits, bytes_of(hash, 16));
    snprintf(out, ETAG_MAX, "\"%s\"", digits);
}

struct list_work {
    const char *filter;    /* null: none */
    struct export *export; /* takes the objects */
    /* or else the values of kinds that are asked for, of the indicators among them; with neither, only news is looked for */
    unsigned kinds;
    struct export_rows values;
    struct arena arena;
    enum err err;
    bool news, withdrawn;
};

static enum err sink_open(void *context, const char *name) {
    (void)context, (void)name;
    return OK;
}

static enum err sink_write(void *context, struct bytes text) {
    struct buf *out = context;
    buf_put(out, text);
    return buf_result(out);
}

static void values_keep(struct list_work *work, const struct item *item) {
    for (size_t i = 0; work->err == OK && !item->revoked && bytes_equal_text(item->type, "indicator") && i < item->observable_count;
         i++) {
        const struct observable value = item->observables[i];
        if (!(work->kinds & EXPORT_KIND(value.kind))) continue;
        const struct export_row row = {.value = {value.kind, arena_copy(&work->arena, value.value)}};
        work->err = row.value.value.size == value.value.size ? export_rows_add(&work->values, &row) : ERR_MEMORY;
    }
}

static bool on_record(void *context, const struct web_record *record) {
    struct list_work *work = context;
    work->news = true;
    work->withdrawn |= (record->versions & CONTROL_VERSION_GONE) != 0;
    if (work->kinds && !(record->versions & CONTROL_VERSION_GONE)) values_keep(work, record->item);
    if (!work->export || work->err != OK || (record->versions & CONTROL_VERSION_GONE)) return true;
    struct answer answer = {.cursor = record->cursor,
                            .author = record->author,
                            .arrived_ms = record->added_us / 1000,
                            .tlp = record->tlp,
                            .item = *record->item};
    work->err = export_add(work->export, &answer);
    return true;
}

/* "domain.txt": which format and which kinds of values. */
static bool name_read(const char *file, struct export_options *out) {
    const char *dot = strchr(file, '.');
    if (!dot) return false;
    out->format = strcmp(dot, ".txt") == 0 || strcmp(dot, ".jsonl") == 0 ? &export_list
                  : strcmp(dot, ".csv") == 0                             ? &export_csv
                                                                         : NULL;
    size_t size = (size_t)(dot - file);
    if (size == 3 && memcmp(file, "all", 3) == 0) return out->format != NULL;
    for (int kind = 1; kind < OBSERVABLE_KIND_COUNT; kind++) {
        const char *name = observable_kind_name((enum observable_kind)kind);
        if (strlen(name) == size && memcmp(name, file, size) == 0) out->kinds_wanted = EXPORT_KIND(kind);
    }
    return out->format && out->kinds_wanted;
}

/* Reads on from `end`, and moves it. *sure: it still describes all that was read, with the same terms and no reset. */
static enum err objects_take(struct web_request *request, struct list_work *work, struct fetch_end *end, bool *sure) {
    struct web_taking *taking = calloc(1, sizeof *taking);
    enum err err = taking ? OK : ERR_MEMORY;
    if (!taking) return err;
    const bool all = work->export || work->kinds;
    *taking = (struct web_taking){.proof = request->user.proof, .table = true, .limit = all ? TAXII_LIMIT_MAX : 1, .end = *end};
    if (work->filter) snprintf(taking->filter, sizeof taking->filter, "%s", work->filter);
    *sure = true;
    do {
        err = web_take(request->web, taking, token_labels_any(&request->user.token), on_record, work);
        const uint64_t until_ms = taking->end.until_ms;
        if (end->terms == 0) end->terms = taking->end.terms;
        if (until_ms != 0 && (end->until_ms == 0 || until_ms < end->until_ms)) end->until_ms = until_ms;
        end->at = taking->end.at;
        *sure = *sure && !taking->end.reset && taking->end.terms == end->terms;
    } while (err == OK && taking->end.more && !taking->end.reset && (all || !work->news));
    if (err == OK && taking->end.reset && all) err = ERR_BUSY;
    free(taking);
    return err != OK ? err : work->err;
}

/* Sets list->etag. Writes no body if the client has the table. */
static enum err table_make(struct web_request *request, const struct export_options *options, const char *filter,
                           struct known_list *list) {
    struct list_work work = {0};
    bool sure = false;
    *list = (struct known_list){.kinds = options->kinds_wanted};
    memcpy(list->token, request->user.token.hash, HASH_BYTES);
    if (!filter && known_find(list, request) && (list->end.until_ms == 0 || options->now_ms < list->end.until_ms) &&
        objects_take(request, &work, &list->end, &sure) == OK && sure && !work.news) {
        known_add(list);
        return OK;
    }
    list->end = (struct fetch_end){0};
    work = (struct list_work){.filter = filter, .export = export_new(options)};
    enum err err = work.export ? objects_take(request, &work, &list->end, &sure) : ERR_MEMORY;
    if (err == OK) err = export_finish(work.export);
    export_free(work.export);
    etag_of(list->etag, options->sink.context);
    if (err == OK && sure && !work.withdrawn && !filter) known_add(list);
    return err;
}

static bool gzip(struct buf *body) {
    z_stream stream = {0};
    struct buf packed = {0};
    if (deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, 15 + 16, 8, Z_DEFAULT_STRATEGY) != Z_OK) return false;
    size_t room = deflateBound(&stream, body->size);
    stream.next_out = buf_grow(&packed, room);
    bool good = stream.next_out != NULL && body->size <= UINT32_MAX && room <= UINT32_MAX;
    stream.avail_out = (uInt)room;
    stream.next_in = body->data;
    stream.avail_in = (uInt)body->size;
    good = good && deflate(&stream, Z_FINISH) == Z_STREAM_END;
    packed.size = stream.total_out;
    deflateEnd(&stream);
    if (good) {
        buf_free(body);
        *body = packed;
    } else {
        buf_free(&packed);
    }
    return good;
}

/* Takes the body over. A null `etag`: the answer has none. */
static enum MHD_Result list_send(struct web_request *request, struct buf *body, const char *type, const char *etag) {
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = type};
    const char *held = web_header(request, "If-None-Match"), *encodings = web_header(request, "Accept-Encoding");
    size_t at = 0;
    answer.headers[at++] = etag ? "ETag" : "Cache-Control";
    answer.headers[at++] = etag ? etag : "no-store";
    answer.headers[at++] = "Vary";
    answer.headers[at++] = "Authorization, Accept-Encoding";
    if (etag && held && (strstr(held, etag) || strcmp(held, "*") == 0)) {
        answer.status = MHD_HTTP_NOT_MODIFIED;
        buf_free(body);
        atomic_fetch_add(&request->web->lists_same, 1);
    } else if (encodings && strstr(encodings, "gzip") && body->size > 0 && gzip(body)) {
        answer.headers[at++] = "Content-Encoding";
        answer.headers[at++] = "gzip";
    }
    if (answer.status == MHD_HTTP_OK) atomic_fetch_add(&request->web->lists_sent, 1);
    answer.body = *body;
    return web_answer(request, &answer);
}

static enum MHD_Result list_failed(struct web_request *request, struct buf *body, enum err err) {
    buf_free(body);
    return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "The list cannot be made at this moment: %s", err_text(err));
}

static unsigned kinds_of(const struct export_options *options) {
    return options->format->kinds & (options->kinds_wanted ? options->kinds_wanted : ~0u);
}

/* Sets list->etag. Writes no body if the client has the list. */
static enum err values_make(struct web_request *request, const struct export_options *options, struct known_list *list) {
    struct web_blocklist reply = {0};
    const unsigned kinds = kinds_of(options);
    *list = (struct known_list){.kinds = kinds};
    const bool held = known_find(list, request);
    enum err err = web_blocklist_ask(&reply, request, kinds, held ? list->position : 0);
    const bool same = held && !reply.told.more && reply.told.position == list->position;
    if (err == OK && !same && !reply.told.reset) err = web_blocklist_ask(&reply, request, kinds, 0);
    if (err == OK && !same) err = web_blocklist_export(&reply, options, NULL);
    if (err == OK && !same) {
        *list = (struct known_list){.kinds = kinds, .position = reply.told.position};
        etag_of(list->etag, options->sink.context);
        known_add(list);
    }
    web_blocklist_free(&reply);
    return err;
}

/* The values to block that an indicator names which passes the filter. Sets list->etag. */
static enum err filtered_make(struct web_request *request, const struct export_options *options, const char *filter,
                              struct known_list *list) {
    struct list_work work = {.filter = filter, .kinds = kinds_of(options)};
    struct web_blocklist reply = {0};
    struct fetch_end end = {0};
    bool sure;
    enum err err = objects_take(request, &work, &end, &sure);
    if (err == OK) err = export_rows_sort(&work.values);
    if (err == OK) err = web_blocklist_ask(&reply, request, work.kinds, 0);
    if (err == OK) err = web_blocklist_export(&reply, options, &work.values);
    etag_of(list->etag, options->sink.context);
    web_blocklist_free(&reply);
    export_rows_free(&work.values);
    arena_free(&work.arena);
    return err;
}

static const char *argument(const struct web_request *request, const char *name) {
    const char *value = MHD_lookup_connection_value(request->connection, MHD_GET_ARGUMENT_KIND, name);
    return value && *value ? value : NULL;
}

static enum MHD_Result changes_send(struct web_request *request, const struct export_options *options) {
    struct web_blocklist reply = {0};
    struct buf body = {0};
    uint8_t position[8] = {0};
    const char *after = MHD_lookup_connection_value(request->connection, MHD_GET_ARGUMENT_KIND, "after");
    if (after && (strlen(after) != 2 * sizeof position || !hex_decode(position, sizeof position, bytes_of_text(after))))
        return web_error(request, MHD_HTTP_BAD_REQUEST, "after: give the position from the last line of the previous answer");
    enum err err = web_blocklist_ask(&reply, request, kinds_of(options), get_be64(position));
    if (err == OK) web_blocklist_lines(&reply, &body);
    web_blocklist_free(&reply);
    if (err == OK) err = buf_result(&body);
    return err == OK ? list_send(request, &body, "application/x-ndjson", NULL) : list_failed(request, &body, err);
}

enum MHD_Result web_list(struct web_request *request, const char *file) {
    struct buf body = {0};
    struct known_list list;
    struct export_options options = {.now_ms = clock_wall_ms(), .sink = {&body, sink_open, sink_write}};
    if (!name_read(file, &options))
        return web_error(request, MHD_HTTP_NOT_FOUND,
                         "There is no list %.60s; valid values: all, ipv4, ipv6, domain, url, email, md5, sha1, sha256, sha512 and "
                         "text, as .txt, .csv and .jsonl",
                         file);
    const char *filter = argument(request, "filter");
    const bool changes = strcmp(strchr(file, '.'), ".jsonl") == 0;
    enum MHD_Result result;
    /* A firewall with little room must not get everything because a parameter of the feeds was passed over. */
    if (argument(request, "limit") || argument(request, "subscription") || (changes && filter))
        return web_error(request, MHD_HTTP_BAD_REQUEST,
                         "Lists take neither limit nor subscription: select with filter, on .txt or .csv");
    if (!web_filter_good(request, filter, &result)) return result;
    if (changes) return changes_send(request, &options);
    const bool csv = options.format == &export_csv;
    const enum err err = csv      ? table_make(request, &options, filter, &list)
                         : filter ? filtered_make(request, &options, filter, &list)
                                  : values_make(request, &options, &list);
    if (err != OK) return list_failed(request, &body, err);
    return list_send(request, &body, csv ? "text/csv; charset=utf-8" : "text/plain; charset=utf-8", list.etag);
}
