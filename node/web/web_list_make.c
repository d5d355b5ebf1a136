#include "node/web/web_list_make.h"

#include "node/base/clock.h"
#include "node/control/bodies.h"
#include "node/control/protocol.h"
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
        uint8_t name[HASH_BYTES]; /* a hash of what was asked for and, of an export, of the token */
        uint64_t position;        /* of a blocklist */
        struct fetch_end end;     /* of an export */
    } lists[KNOWN_MAX];
    size_t next;
} known = {.lock = PTHREAD_MUTEX_INITIALIZER};

static struct known_list known_of(const struct web_list_wish *wish, struct bytes token) {
    struct known_list list = {0};
    char text[2 * EXPORT_ZONE_BYTES_MAX];
    snprintf(text, sizeof text, "%s %u %.64s %s", wish->format->name, web_list_kinds(wish), wish->file ? wish->file : "",
             wish->zone ? wish->zone : "");
    hash_of(list.name, "comity-web-list-name", token, bytes_of_text(text));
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
    struct export *export; /* null: only news is looked for */
    bool writing, found;   /* the file under way is the one that is asked for; some file was */
    bool dated;            /* a head tells the time, and is no part of the ETag */
    enum err err;
    bool news, withdrawn;
    bool steady; /* list.end describes all that was read: the terms stayed the same, and there was no reset */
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

/* --- from the blocklist --- */

static enum err blocklist_make(struct making *making) {
    struct web_blocklist reply = {.sorting = true};
    struct known_list *list = &making->list;
    const unsigned kinds = web_list_kinds(making->wish);
    *list = known_of(making->wish, bytes_of(NULL, 0));
    const bool held = known_find(list, making->request);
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

/* --- from the objects --- */

static void until_lower(struct making *making, uint64_t until_ms) {
    uint64_t *so_far_ms = &making->list.end.until_ms;
    if (until_ms != 0 && (*so_far_ms == 0 || until_ms < *so_far_ms)) *so_far_ms = until_ms;
}

static bool on_record(void *context, const struct web_record *record) {
    struct making *making = context;
    const struct blockable *said = &record->facts.blockable;
    const bool gone = (record->versions & CONTROL_VERSION_GONE) != 0;
    making->news = true;
    making->withdrawn |= gone;
    if (!making->export || making->err != OK || gone) return true;
    const struct answer answer = {.cursor = record->cursor,
                                  .author = record->author,
                                  .arrived_ms = record->added_us / 1000,
                                  .tlp = record->tlp,
                                  .item = *record->item,
                                  .verdict = record->verdict,
                                  .blockable = *said};
    if (making->wish->format->blocking && said->from_ms > making->options.now_ms) until_lower(making, said->from_ms);
    if (making->wish->format->blocking && said->until_ms > making->options.now_ms) until_lower(making, said->until_ms);
    making->err = export_add(making->export, &answer);
    return true;
}

/* Reads on from list.end, and moves it. */
static enum err objects_take(struct making *making) {
    struct web_request *request = making->request;
    struct web_taking *taking = &making->wish->taking;
    struct fetch_end *end = &making->list.end;
    enum err err;
    taking->list_exit = export_exit(making->wish->format);
    taking->limit = making->export ? TAXII_LIMIT_MAX : 1;
    taking->end = *end;
    making->steady = true;
    making->news = making->withdrawn = false;
    do {
        err = web_take(request->web, taking, token_labels_any(&request->user.token), on_record, making);
        if (end->terms == 0) end->terms = taking->end.terms;
        until_lower(making, taking->end.until_ms);
        end->at = taking->end.at;
        making->steady = making->steady && !taking->end.reset && taking->end.terms == end->terms;
    } while (err == OK && taking->end.more && !taking->end.reset && (making->export || !making->news));
    if (err == OK && taking->end.reset) err = ERR_BUSY;
    return err != OK ? err : making->err;
}

static enum err scores_ask(void *context, const struct observable *values, size_t count, uint8_t *scores) {
    const struct web_request *request = context;
    struct buf list = {0}, done = {0};
    struct told_scores told;
    for (size_t i = 0; i < count; i++) observable_write(&list, &values[i]);
    const struct ask_values ask = {{(uint32_t)count, bytes_of_buf(&list)}};
    enum err err = buf_result(&list);
    if (err == OK) err = web_ask(request->web, &request->user.proof, QUESTION_OF(SCORES, ask_values, &ask), NULL, &done);
    if (err == OK && (!told_scores_read(&told, bytes_of_buf(&done)) || told.scores.size != count)) err = ERR_FORMAT;
    if (err == OK) memcpy(scores, told.scores.data, count);
    buf_free(&list);
    buf_free(&done);
    return err;
}

/* Both are dictionaries of RFC 8941. Only values that this format cannot carry are told: the others are in no list. */
static void headers_make(const struct making *making) {
    static const enum export_reason told[] = {EXPORT_CHARACTERS, EXPORT_SCHEME, EXPORT_LONG, EXPORT_PORT};
    const struct export_counts *counts = export_counted(making->export);
    char *limit = making->made->limit, *left_out = making->made->left_out;
    if (making->wish->limit || making->wish->merges)
        snprintf(limit, WEB_LIST_HEADER_BYTES, "kept=%zu, cut=%zu", counts->limit.kept, counts->limit.cut);
    if (counts->limit.cut > 0 && counts->limit.kept > 0)
        snprintf(limit + strlen(limit), WEB_LIST_HEADER_BYTES - strlen(limit), ", lowest-score=%u", counts->limit.score);
    if (counts->limit.covered > 0)
        snprintf(limit + strlen(limit), WEB_LIST_HEADER_BYTES - strlen(limit), ", covered=%zu", counts->limit.covered);
    for (size_t i = 0; i < sizeof told / sizeof *told; i++) {
        const size_t at = strlen(left_out);
        if (counts->left_out[told[i]] == 0) continue;
        snprintf(left_out + at, WEB_LIST_HEADER_BYTES - at, "%s%s=%" PRIu64, at > 0 ? ", " : "", export_reason_name(told[i]),
                 counts->left_out[told[i]]);
    }
}

/* A selection or a limit can change with the scores, of which no consumer hears: such a list is made for each request. */
static enum err export_make(struct making *making, bool selected) {
    struct known_list *list = &making->list;
    *list = known_of(making->wish, bytes_of(making->request->user.token.hash, HASH_BYTES));
    if (!selected && known_find(list, making->request) &&
        (list->end.until_ms == 0 || making->options.now_ms < list->end.until_ms) && objects_take(making) == OK && making->steady &&
        !making->news) {
        known_add(list);
        return OK;
    }
    list->end = (struct fetch_end){0};
    making->export = export_new(&making->options);
    enum err err = making->export ? objects_take(making) : ERR_MEMORY;
    if (err == OK) err = export_finish(making->export);
    if (err == OK && !making->found) err = ERR_NOT_FOUND;
    if (err == OK) {
        headers_make(making);
        etag_make(making);
    }
    if (err == OK && making->steady && !making->withdrawn && !selected) known_add(list);
    export_free(making->export);
    return err;
}

enum err web_list_make(struct web_request *request, struct web_list_wish *wish, struct web_list_made *out) {
    struct making making = {.request = request, .wish = wish, .made = out};
    const bool selected = wish->limit > 0 || wish->merges || wish->taking.filter[0] || wish->taking.subscription[0];
    making.options = (struct export_options){.format = wish->format,
                                             .sink = {&making, sink_open, sink_write},
                                             .now_ms = clock_wall_ms(),
                                             .zone = wish->zone,
                                             .kinds_wanted = wish->kinds,
                                             .limit = {wish->limit, scores_ask, request, wish->offset, wish->merges}};
    crypto_generichash_init(&making.hash, NULL, 0, HASH_BYTES);
    hash_add(&making, bytes_of_text(ETAG_LABEL));
    const enum err err = wish->format == &export_list && !selected ? blocklist_make(&making) : export_make(&making, selected);
    memcpy(out->etag, making.list.etag, sizeof out->etag);
    return err;
}
