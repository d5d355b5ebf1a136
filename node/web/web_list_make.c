#include "node/web/web_list_make.h"

#include "node/base/clock.h"
#include "node/web/web_blocklist.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KNOWN_MAX 256
#define ETAG_LABEL                                                                                                                 \
    "\x0f"                                                                                                                         \
    "comity-web-list" /* behind its length, as hash_of has it */

/* --- the lists that were sent last, by ETag: with a list's position the engine can say at once that it is unchanged --- */

static struct {
    pthread_mutex_t lock;
    struct known_list {
        char etag[WEB_LIST_ETAG_BYTES];
        uint8_t name[HASH_BYTES]; /* a hash of what was asked for */
        uint64_t position;        /* of the values, or the stamp of the rows */
        uint64_t until_ms;        /* of the rows */
        struct web_list_headers headers;
    } lists[KNOWN_MAX];
    size_t next;
} known = {.lock = PTHREAD_MUTEX_INITIALIZER};

static struct known_list known_of(const struct web_list_wish *wish) {
    struct known_list list = {0};
    char text[2 * EXPORT_ZONE_BYTES_MAX + SUBSCRIPTION_NAME_BYTES_MAX + 100];
    snprintf(text, sizeof text, "%s %u %zu %zu %d %s %s %.64s", wish->format->name, wish->kinds, wish->limit, wish->offset,
             wish->merges, wish->taking.subscription, wish->zone ? wish->zone : "", wish->file ? wish->file : "");
    hash_of(list.name, "comity-web-list-name", bytes_of_text(text), bytes_of_text(wish->taking.filter));
    return list;
}

static bool same_list(const struct known_list *a, const struct known_list *b) { return memcmp(a->name, b->name, HASH_BYTES) == 0; }

/* Completes `list`, which has its name, if the client's If-None-Match names a list that is known. */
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

/* --- the body --- */

struct making {
    crypto_generichash_state hash; /* of the body so far */
    struct web_request *request;
    struct web_list_wish *wish;
    struct web_list_made *made;
    struct known_list list;
    struct export_options options;
    bool writing, found; /* the file under way is the one that is asked for; some file was */
    bool dated;          /* a head tells the time, and is no part of the ETag */
};

static enum err sink_open(void *context, const char *name) {
    struct making *making = context;
    making->writing = !name || strcmp(name, making->wish->file) == 0;
    making->found |= making->writing;
    return OK;
}

static void hash_add(struct making *making, struct bytes text) { crypto_generichash_update(&making->hash, text.data, text.size); }

static enum err sink_write(void *context, struct bytes text) {
    struct making *making = context;
    struct spool *body = &making->made->body;
    const bool head = making->wish->format->dated && body->size == 0;
    making->dated |= head;
    if (making->writing && !head) hash_add(making, text);
    if (making->writing) spool_put(body, text);
    return spool_result(body);
}

static void etag_make(struct making *making) {
    uint8_t hash[HASH_BYTES];
    char digits[33];
    if (making->wish->zone) hash_add(making, bytes_of_text(making->wish->zone));
    crypto_generichash_final(&making->hash, hash, sizeof hash);
    hex_encode(digits, bytes_of(hash, 16));
    snprintf(making->list.etag, sizeof making->list.etag, "%s\"%s\"", making->dated ? "W/" : "", digits);
}

/* --- from bare values, in little memory --- */

static enum err values_make(struct making *making, bool held) {
    struct web_blocklist reply = {.sorting = true};
    struct known_list *list = &making->list;
    const unsigned kinds = export_kinds(making->wish->format, making->wish->kinds);
    enum err err = web_blocklist_ask(&reply, making->request, kinds, held ? list->position : 0);
    const bool same = held && !reply.told.more && reply.told.position == list->position;
    if (err == OK && !same && !reply.told.reset) err = web_blocklist_ask(&reply, making->request, kinds, 0);
    if (err == OK && !same) err = web_blocklist_export(&reply, &making->options);
    if (err == OK && !same) {
        list->position = reply.told.position;
        etag_make(making);
        known_add(list);
    }
    web_blocklist_free(&reply);
    return err;
}

/* No other client's list is known for these, nor are they for others. */
static enum err given_make(struct making *making) {
    struct web_blocklist once = {.sorting = true};
    struct value_sort given = {0};
    struct observable value, last = {0};
    enum err err = making->wish->values(making->request, export_kinds(making->wish->format, making->wish->kinds), &given);
    for (; err == OK && value_sort_next(&given, &value); last = value) {
        if (value.kind == last.kind && bytes_equal(value.value, last.value)) continue;
        value_sort_add(&once.values, value);
        once.told.count++;
    }
    if (err == OK) err = given.failed ? ERR_MEMORY : web_blocklist_export(&once, &making->options);
    if (err == OK) etag_make(making);
    value_sort_free(&given);
    web_blocklist_free(&once);
    return err;
}

/* --- from rows --- */

static enum err rows_take(void *export, const struct frame *frame) {
    struct listed_row row;
    enum err err = frame->type == FRAME_ANSWER_VALUES ? OK : ERR_FORMAT;
    for (struct pack_reader reader = pack_reader_of(frame->body); err == OK && reader.cursor.left > 0;) {
        if (!schema_next(&row, listed_row_schema(), &reader)) return ERR_FORMAT;
        err = export_add_row(export,
                             (struct export_row){.value = row.value,
                                                 .pair = row.pair,
                                                 .id = row.id,
                                                 .author = row.author,
                                                 .tlp = row.tlp,
                                                 .print = (enum tlsprint)row.print,
                                                 .score = (uint8_t)row.score,
                                                 .modified_ms = row.modified_ms,
                                                 .arrived_ms = row.arrived_ms,
                                                 .valid_until_ms = row.valid_until_ms},
                             row.marks);
    }
    return err;
}

/* Both are dictionaries of RFC 8941. Only values that this format cannot carry are told: the others are in no list. */
static void headers_make(struct making *making, const struct export_counts *counts) {
    static const enum export_reason told[] = {EXPORT_CHARACTERS, EXPORT_SCHEME, EXPORT_LONG, EXPORT_PORT, EXPORT_SITE};
    char *limit = making->list.headers.limit, *left_out = making->list.headers.left_out;
    limit[0] = left_out[0] = 0;
    if (making->wish->limit || making->wish->merges)
        snprintf(limit, WEB_LIST_HEADER_BYTES, "kept=%zu, cut=%zu", counts->limit.kept, counts->limit.cut);
    if (counts->limit.cut > 0 && counts->limit.kept > 0)
        snprintf(limit + strlen(limit), WEB_LIST_HEADER_BYTES - strlen(limit), ", lowest-score=%u", counts->limit.score);
    if (counts->limit.covered > 0)
        snprintf(limit + strlen(limit), WEB_LIST_HEADER_BYTES - strlen(limit), ", covered=%zu", counts->limit.covered);
    for (size_t i = 0; i < countof(told); i++) {
        const size_t at = strlen(left_out);
        if (counts->left_out[told[i]] == 0) continue;
        snprintf(left_out + at, WEB_LIST_HEADER_BYTES - at, "%s%s=%" PRIu64, at > 0 ? ", " : "", export_reason_name(told[i]),
                 counts->left_out[told[i]]);
    }
}

static enum err rows_make(struct making *making, bool held) {
    const struct web_list_wish *wish = making->wish;
    struct known_list *list = &making->list;
    struct told_listed told = {0};
    held = held && (list->until_ms == 0 || making->options.now_ms < list->until_ms);
    const struct ask_listing ask = {.format = bytes_of_text(wish->format->name),
                                    .kinds = wish->kinds,
                                    .filter = bytes_of_text(wish->taking.filter),
                                    .subscription = bytes_of_text(wish->taking.subscription),
                                    .scored = wish->limit > 0,
                                    .stamp = held ? list->position : 0};
    struct export *export = export_new(&making->options);
    if (!export) return ERR_MEMORY;
    enum err err =
        web_ask(making->request->web, &making->request->user.proof,
                QUESTION_OF(LISTED, ask_listing, &ask, .part = rows_take, .context = export, TOLD(told_listed, &told)), NULL, NULL);
    const bool same = told.stamp == ask.stamp;
    if (err == OK && !same) err = export_finish(export);
    if (err == OK && !same && !making->found) err = ERR_NOT_FOUND;
    if (err == OK && !same) {
        list->position = told.stamp;
        list->until_ms = told.until_ms;
        headers_make(making, export_counted(export));
        etag_make(making);
        known_add(list);
    }
    export_free(export);
    return err;
}

enum err web_list_make(struct web_request *request, struct web_list_wish *wish, struct web_list_made *out) {
    struct making making = {.request = request, .wish = wish, .made = out, .list = known_of(wish)};
    const bool selected = wish->limit > 0 || wish->merges || wish->taking.filter[0] || wish->taking.subscription[0];
    making.options = (struct export_options){.format = wish->format,
                                             .sink = {&making, sink_open, sink_write},
                                             .now_ms = clock_wall_ms(),
                                             .zone = wish->zone,
                                             .kinds_wanted = wish->kinds,
                                             .limit = {wish->limit, wish->offset, wish->merges}};
    crypto_generichash_init(&making.hash, NULL, 0, HASH_BYTES);
    hash_add(&making, bytes_of_text(ETAG_LABEL));
    const bool held = !wish->values && known_find(&making.list, request);
    const enum err err =
        wish->values ? given_make(&making) : (wish->format == &export_list && !selected ? values_make : rows_make)(&making, held);
    out->headers = making.list.headers;
    memcpy(out->etag, making.list.etag, sizeof out->etag);
    return err;
}
