/* web_publish: publishes the objects that clients post, in order, on a thread of its own: TAXII's door to publish_send.h.
   Also writes the status resources that report the outcome, which the engine stores. Before a POST is answered, a provisional
   status is stored in case this process ends before publishing; the final status replaces it. */
#include "node/base/clock.h"
#include "node/client/publish_send.h"
#include "node/control/post_status.h"
#include "node/formats/json/json.h"
#include "node/web/web_offline.h"
#include "node/web/web_markings.h"
#include "node/web/web_state.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define POSTS_MAX        32 /* that wait */
#define POSTS_A_TOKEN    8  /* of them, so that one token keeps no other from posting */
#define REASON_BYTES_MAX 400
#define ROWS_BYTES_MAX   (CONTROL_KEPT_BYTES_MAX - 4096) /* that a status tells one by one; refused ones first */
#define INTERRUPTED      "the node was stopped before the result was known: post it again, which creates no duplicates"
#define BROKEN_OFF       "it may have been published before the post broke off; posting it again creates no duplicates"

/* The outcome for one object. */
struct row {
    char id[ITEM_ID_BYTES_MAX + 1];
    char version[MOMENT_TEXT_BYTES];
    char *message; /* owned; null: published */
};

/* One POST, from its body to its status. */
struct post {
    char id[UUID_CHARS + 1];
    char user[TOKENS_NAME_BYTES_MAX + 1];
    char *recipients;
    unsigned collection; /* the number of its label */
    enum tlp label_max;
    struct web_proof proof;
    uint64_t asked_ms;
    struct buf body;
    struct row *rows;
    size_t row_count, row_capacity;
    uint64_t total, successes, failures;
    bool given_up;                /* no object counts as published, also of those that have no row */
    char away[WEB_OFFLINE_BYTES]; /* recipients that get it later; "" */
};

struct web_publisher {
    struct web *web;
    pthread_t thread;
    pthread_mutex_t lock;
    pthread_cond_t changed;
    bool stopping;
    struct post *posts[POSTS_MAX]; /* a ring, oldest first */
    size_t first, count;
};

/* The work on one post, in the thread. */
struct work {
    struct publish_send send;
    struct post *post;
    struct answers answers;
    bool short_of_memory;
};

/* --- rows --- */

static size_t row_add(struct post *post, struct bytes id, uint64_t modified_ms, const char *message) {
    struct row *grown = array_room(post->rows, post->row_count, &post->row_capacity, sizeof *grown);
    if (!grown) return SIZE_MAX;
    post->rows = grown;
    struct row *row = &post->rows[post->row_count];
    *row = (struct row){0};
    if (id.size > 0 && id.size <= ITEM_ID_BYTES_MAX) memcpy(row->id, id.data, id.size);
    if (modified_ms) moment_text(row->version, modified_ms);
    if (message) row->message = strdup(message);
    return post->row_count++;
}

static void row_refuse(struct post *post, size_t at, struct bytes rule, struct bytes reason) {
    char text[REASON_BYTES_MAX];
    if (at >= post->row_count || post->rows[at].message) return;
    snprintf(text, sizeof text, "%.*s%s%.*s%s", (int)(reason.size < 300 ? reason.size : 300), (const char *)reason.data,
             rule.size > 0 ? " [" : "", (int)(rule.size < 64 ? rule.size : 64), (const char *)rule.data, rule.size > 0 ? "]" : "");
    post->rows[at].message = strdup(text);
}

/* --- the door --- */

static struct work *work_of(void *send) { return send; }

/* Why this token or collection does not take an object, or null. */
static const char *label_problem(const struct post *post, const struct item *item) {
    if (post->collection != COLLECTION_ALL && item->tlp > (enum tlp)post->collection)
        return "its own label is stricter than the collection's: post it to the collection of its label";
    if (item->tlp > post->label_max) return "its label is stricter than this token's";
    return NULL;
}

static enum publish_choice on_offer(struct publish_send *send, const struct item *item, struct intake_place *place) {
    struct work *work = work_of(send);
    const char *problem = label_problem(work->post, item);
    const size_t row = row_add(work->post, item->id, item->modified_ms, problem);
    work->short_of_memory |= row == SIZE_MAX;
    place->source = (uint32_t)row;
    return row == SIZE_MAX ? PUBLISH_STOP : problem ? PUBLISH_LEAVE : PUBLISH_TAKE;
}

static bool on_heeds(struct publish_send *send, struct intake_place *place) {
    (void)send;
    place->source = UINT32_MAX; /* it has no row yet */
    return true;
}

/* An object that is skipped because it was recalled is reported as refused, since it is not shared. */
static void on_told(struct publish_send *send, const struct publish_verdict *verdict) {
    struct work *work = work_of(send);
    const struct intake_place *place = verdict->place;
    char text[REASON_BYTES_MAX];
    if (verdict->state != PUBLISH_REFUSED && verdict->state != PUBLISH_RECALLED) return;
    const bool unread = place->source == UINT32_MAX;
    const size_t row = unread ? row_add(work->post, verdict->id, 0, NULL) : place->source;
    work->short_of_memory |= row == SIZE_MAX;
    snprintf(text, sizeof text, "line %llu (byte %llu): %.*s", (unsigned long long)place->line,
             (unsigned long long)place->byte_offset, (int)(verdict->reason.size < 300 ? verdict->reason.size : 300),
             (const char *)verdict->reason.data);
    row_refuse(work->post, row, verdict->rule, unread && verdict->rule.size == 0 ? bytes_of_text(text) : verdict->reason);
}

static const struct publish_door door = {.offer = on_offer, .heeds = on_heeds, .told = on_told};

static bool publication_open(struct work *work) {
    const char *names = work->post->recipients;
    bool all = strcmp(names, "*") == 0;
    struct buf recipients = {0};
    /* Of what the token may not read it hears nothing (node/engine/sharing/publish/sender.h). */
    struct ask_publish asked = {.tlp = (enum tlp)work->post->collection, /* the number of its label; everything has none */
                                .to_all = all,
                                .exit = POLICY_TAXII,
                                .labels = FETCH_LABELS_ALL,
                                .scope.any = true};
    for (; !all && *names; asked.recipients.count++) {
        size_t size = strcspn(names, ",");
        pack_write_str(&recipients, bytes_of(names, size));
        names += names[size] ? size + 1 : size;
    }
    asked.recipients.values = bytes_of_buf(&recipients);
    const bool open = publish_send_open(&work->send, &asked);
    buf_free(&recipients);
    return open;
}

/* The reason applies to all objects. The engine publishes before the commit, so some may be out once it has taken any. */
static void rows_refuse_all(const struct work *work, enum err err, const struct link_end *end) {
    const struct publish_batches *batches = &work->send.batches;
    char why[REASON_BYTES_MAX], unsure[sizeof BROKEN_OFF + sizeof why + 4];
    if (batches->lost != OK)
        snprintf(why, sizeof why, "the node does not answer (%s): post again, which creates no duplicates",
                 err_text(batches->lost));
    else
        snprintf(why, sizeof why, "%.300s", end->why[0] ? end->why : err_text(end->err != OK ? end->err : err));
    snprintf(unsure, sizeof unsure, BROKEN_OFF " (%s)", why);
    if (work->post->row_count == 0) (void)row_add(work->post, bytes_of(NULL, 0), 0, why);
    for (size_t i = 0; i < work->post->row_count; i++)
        row_refuse(work->post, i, bytes_of_text(""), bytes_of_text(batches->ring ? unsure : why));
    work->post->given_up = true;
}

static void post_publish(struct web *web, struct post *post) {
    struct work *work = calloc(1, sizeof *work);
    const struct bytes body = bytes_of_buf(&post->body);
    enum err err = OK;
    if (!work) {
        row_add(post, bytes_of(NULL, 0), 0, err_text(ERR_MEMORY));
        post->given_up = true;
        return;
    }
    struct publish_send *send = &work->send;
    work->post = post;
    web_markings_load(&work->answers, web);
    send->door = &door;
    send->options = (struct intake_options){.format = INTAKE_STIX,
                                            .now_ms = clock_wall_ms(),
                                            .tlp = (enum tlp)post->collection,
                                            .answers = &work->answers,
                                            .source = bytes_of_text(post->user)};
    memcpy(send->options.agency_id, web->settings.agency_id, sizeof send->options.agency_id);
    send->link = link_pool_take(&web->links, bytes_of(post->proof.bytes, sizeof post->proof.bytes));
    if (publication_open(work)) {
        web_offline(post->away, bytes_of_buf(&send->audience));
        err = publish_send_look(send, intake_input_of(&body), body.size);
        if (err == OK) err = publish_send_read(send);
        (void)publish_send_end(send);
    }
    link_pool_give(send->link);
    if (work->short_of_memory) err = ERR_MEMORY;
    if (err != OK || publish_send_failed(send)) rows_refuse_all(work, err, &send->batches.end);
    publish_send_free(send);
    answers_free(&work->answers);
    free(work);
}

/* --- how many --- */

static enum err on_value(void *context, struct bytes text, const struct intake_place *place) {
    (void)text, (void)place;
    ++*(uint64_t *)context;
    return OK;
}

static enum err on_shell(void *context, struct bytes text, const struct intake_place *place, bool complete, bool *enter) {
    (void)context, (void)text, (void)place, (void)complete;
    *enter = true;
    return OK;
}

static void on_json_refuse(void *context, const struct intake_place *place, const char *reason) {
    (void)place, (void)reason;
    ++*(uint64_t *)context;
}

/* Objects in an envelope; none of them was looked at. ERR_SYNTAX, ERR_TRUNCATED: this is no JSON. */
static enum err objects_count(struct bytes body, uint64_t *count) {
    struct json_handlers handlers = {.context = count, .value = on_value, .shell = on_shell, .refuse = on_json_refuse};
    size_t at = 0;
    while (at < body.size && strchr(" \t\r\n", body.data[at]) != NULL && body.data[at] != 0) at++;
    if (at == body.size || body.data[at] != '{') return ERR_SYNTAX;
    struct json *json = json_new(&handlers, ITEM_TEXT_BYTES_MAX, 0);
    enum err err = json ? json_feed(json, body) : ERR_MEMORY;
    if (err == OK) err = json_finish(json);
    json_free(json);
    return err;
}

/* --- status resources --- */

static struct post_row row_told(const struct row *row) {
    return (struct post_row){.id = bytes_of_text(row->id),
                             .version = bytes_of_text(row->version),
                             .message = row->message ? bytes_of_text(row->message) : bytes_of(NULL, 0)};
}

/* How many rows of this kind fit behind `bytes`. */
static uint32_t rows_fit(const struct post *post, bool refused, size_t *bytes) {
    uint32_t count = 0;
    for (size_t i = 0; i < post->row_count; i++) {
        struct post_row row = row_told(&post->rows[i]);
        if (post_row_refused(&row) != refused) continue;
        *bytes += post_row_bytes_max(&row);
        if (*bytes > ROWS_BYTES_MAX) break;
        count++;
    }
    return count;
}

static void rows_write(struct buf *out, const struct post *post, bool refused, uint32_t count) {
    for (size_t i = 0; count > 0 && i < post->row_count; i++) {
        struct post_row row = row_told(&post->rows[i]);
        if (post_row_refused(&row) != refused) continue;
        (void)post_row_write(out, &row);
        count--;
    }
}

static struct post_status pending(const struct post *post) {
    return (struct post_status){.asked_ms = post->asked_ms, .total = post->total};
}

static void complete_write(struct buf *out, const struct post *post) {
    size_t bytes = 0;
    struct buf rows = {0};
    uint32_t failures = rows_fit(post, true, &bytes), successes = rows_fit(post, false, &bytes);
    rows_write(&rows, post, true, failures);
    rows_write(&rows, post, false, successes);
    const struct post_status status = {.complete = true,
                                       .asked_ms = post->asked_ms,
                                       .total = post->total,
                                       .successes = post->successes,
                                       .failures = post->failures,
                                       .away = bytes_of_text(post->away),
                                       .rows = {failures + successes, bytes_of_buf(&rows)}};
    post_status_write(out, &status);
    out->failed |= rows.failed;
    buf_free(&rows);
}

/* Writes the provisional status, which applies unless it is replaced. */
static void interrupted_write(struct buf *out, const struct post *post) {
    struct buf row = {0};
    (void)post_row_write(&row, &(struct post_row){.message = bytes_of_text(INTERRUPTED)});
    const struct post_status status = {.complete = true,
                                       .asked_ms = post->asked_ms,
                                       .total = post->total,
                                       .failures = post->total,
                                       .rows = {1, bytes_of_buf(&row)}};
    post_status_write(out, &status);
    out->failed |= row.failed;
    buf_free(&row);
}

static void post_free(struct post *post) {
    if (!post) return;
    for (size_t i = 0; i < post->row_count; i++) free(post->rows[i].message);
    free(post->rows);
    free(post->recipients);
    buf_free(&post->body);
    free(post);
}

static struct post *post_new(const struct web_user *user, const struct web_collection *collection, struct buf *body) {
    struct post *post = calloc(1, sizeof *post);
    uint8_t uuid[UUID_BYTES];
    if (!post) return NULL;
    randombytes_buf(uuid, sizeof uuid);
    uuid[6] = (uint8_t)((uuid[6] & 0x0f) | 0x40); /* version 4 */
    uuid[8] = (uint8_t)((uuid[8] & 0x3f) | 0x80);
    uuid_text(post->id, uuid);
    snprintf(post->user, sizeof post->user, "%s", user->name);
    post->recipients = strdup(collection->of_group ? collection->recipients : user->recipients);
    post->collection = collection->number;
    post->label_max = user->token.label_max;
    post->proof = user->proof;
    post->asked_ms = clock_wall_ms();
    post->body = *body;
    *body = (struct buf){0};
    if (post->recipients) return post;
    post_free(post);
    return NULL;
}

static enum err status_keep(struct web *web, const struct post *post, void (*write)(struct buf *out, const struct post *post)) {
    struct buf document = {0};
    write(&document, post);
    enum err err = buf_result(&document);
    if (err == OK) err = web_kept_put(web, post->user, post->id, post->asked_ms, bytes_of_buf(&document));
    buf_free(&document);
    return err;
}

/* Of all tokens, or of this one. Under the lock. */
static bool crowded(const struct web_publisher *publisher, const char *user) {
    size_t own = 0;
    for (size_t i = 0; i < publisher->count; i++)
        own += strcmp(publisher->posts[(publisher->first + i) % POSTS_MAX]->user, user) == 0;
    return publisher->count == POSTS_MAX || own >= POSTS_A_TOKEN;
}

static enum err post_queue(struct web_publisher *publisher, struct post *post, struct buf *status) {
    pthread_mutex_lock(&publisher->lock);
    bool room = publisher->count < POSTS_MAX;
    if (room) {
        const struct post_status waits = pending(post);
        web_status_write(status, post->id, &waits);
        publisher->posts[(publisher->first + publisher->count++) % POSTS_MAX] = post;
        pthread_cond_signal(&publisher->changed);
    }
    pthread_mutex_unlock(&publisher->lock);
    return room ? OK : ERR_FULL;
}

static bool full(struct web_publisher *publisher, const char *user) {
    pthread_mutex_lock(&publisher->lock);
    bool is_full = crowded(publisher, user);
    pthread_mutex_unlock(&publisher->lock);
    return is_full;
}

enum err web_publisher_post(struct web *web, const struct web_user *user, const struct web_collection *collection, struct buf *body,
                            struct buf *status) {
    uint64_t total = 0;
    enum err err = objects_count(bytes_of_buf(body), &total);
    if (err != OK) return err;
    if (total > WEB_POST_OBJECTS_MAX) return ERR_TOO_BIG;
    if (full(web->publisher, user->name)) return ERR_FULL;
    struct post *post = post_new(user, collection, body);
    if (!post) return ERR_MEMORY;
    post->total = total;
    err = status_keep(web, post, interrupted_write);
    if (err == OK) err = post_queue(web->publisher, post, status);
    if (err != OK) post_free(post);
    return err;
}

/* Is it one of those that are not published yet? */
static bool waiting(struct web_publisher *publisher, const struct web_user *user, const char *id, struct post_status *out) {
    bool waits = false;
    pthread_mutex_lock(&publisher->lock);
    for (size_t i = 0; !waits && i < publisher->count; i++) {
        const struct post *post = publisher->posts[(publisher->first + i) % POSTS_MAX];
        waits = strcmp(post->id, id) == 0 && strcmp(post->user, user->name) == 0;
        if (waits) *out = pending(post);
    }
    pthread_mutex_unlock(&publisher->lock);
    return waits;
}

enum err web_publisher_status(struct web *web, const struct web_user *user, const char *id, struct buf *status) {
    struct post_status told;
    struct buf document = {0};
    enum err err = OK;
    if (!waiting(web->publisher, user, id, &told)) {
        err = web_kept_get(web, user, id, &document);
        if (err == OK && !post_status_read(&told, bytes_of_buf(&document))) err = ERR_FORMAT;
    }
    if (err == OK) web_status_write(status, id, &told);
    buf_free(&document);
    return err == OK ? buf_result(status) : err;
}

/* --- the thread --- */

/* The oldest that waits, which stays in its place until its status is kept; null when the thread is to end. */
static struct post *post_take(struct web_publisher *publisher) {
    struct post *post = NULL;
    pthread_mutex_lock(&publisher->lock);
    while (!publisher->stopping && publisher->count == 0) pthread_cond_wait(&publisher->changed, &publisher->lock);
    if (!publisher->stopping) post = publisher->posts[publisher->first];
    pthread_mutex_unlock(&publisher->lock);
    return post;
}

static void *publish_all(void *context) {
    struct web_publisher *publisher = context;
    struct post *post;
    while ((post = post_take(publisher)) != NULL) {
        /* Readers of its status look at what was set before it was queued. */
        struct post work = *post;
        post_publish(publisher->web, &work);
        for (size_t i = 0; i < work.row_count; i++) work.failures += work.rows[i].message != NULL;
        /* Definitions that every node has are counted, although they get no row. */
        if (work.total < work.row_count) work.total = work.row_count;
        if (work.given_up) work.failures = work.total;
        work.successes = work.total - work.failures;
        enum err err = status_keep(publisher->web, &work, complete_write);
        if (err != OK) log_warn("the status of a POST cannot be kept: %s", err_text(err));
        pthread_mutex_lock(&publisher->lock);
        *post = work;
        publisher->first = (publisher->first + 1) % POSTS_MAX;
        publisher->count--;
        pthread_mutex_unlock(&publisher->lock);
        post_free(post);
    }
    return NULL;
}

enum err web_publisher_start(struct web *web) {
    struct web_publisher *publisher = calloc(1, sizeof *publisher);
    if (!publisher) return ERR_MEMORY;
    publisher->web = web;
    pthread_mutex_init(&publisher->lock, NULL);
    pthread_cond_init(&publisher->changed, NULL);
    web->publisher = publisher;
    if (pthread_create(&publisher->thread, NULL, publish_all, publisher) == 0) return OK;
    free(publisher);
    web->publisher = NULL;
    return ERR_MEMORY;
}

void web_publisher_stop(struct web *web) {
    struct web_publisher *publisher = web->publisher;
    if (!publisher) return;
    pthread_mutex_lock(&publisher->lock);
    publisher->stopping = true;
    pthread_cond_signal(&publisher->changed);
    pthread_mutex_unlock(&publisher->lock);
    pthread_join(publisher->thread, NULL);
    for (size_t i = 0; i < publisher->count; i++) post_free(publisher->posts[(publisher->first + i) % POSTS_MAX]);
    free(publisher);
    web->publisher = NULL;
}
