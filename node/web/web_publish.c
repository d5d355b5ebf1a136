/* web_publish: publishes the objects that clients post, in order, on a thread of its own and through the engine's usual interface.
   Also writes the status resources that report the outcome, which the engine stores. Before a POST is answered, a provisional
   status is stored in case this process ends before publishing; the final status replaces it. */
#include "node/control/requests_publish.h"
#include "node/control/items_body.h"
#include "node/base/clock.h"
#include "node/control/post_status.h"
#include "node/formats/derived.h"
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
#define FRAME_BYTES      (512 * 1024)
#define FRAME_ITEMS_MAX  4096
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
    struct web *web;
    struct link *link;
    struct post *post;
    struct derived derived; /* facts about all objects of the body */
    struct buf references;  /* of the object under way */
    struct web_markings markings;
    struct buf frame;
    size_t rows[FRAME_ITEMS_MAX]; /* which row each item of the frame has */
    size_t items;
    size_t rows_sent; /* the rows below this were refused or sent to the engine, which publishes before the commit */
    bool failed;
    char why[REASON_BYTES_MAX];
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

static void rows_refuse_all(const struct work *work) {
    char unsure[sizeof BROKEN_OFF + sizeof work->why + 4];
    snprintf(unsure, sizeof unsure, BROKEN_OFF " (%s)", work->why);
    for (size_t i = 0; i < work->post->row_count; i++)
        row_refuse(work->post, i, bytes_of(NULL, 0), bytes_of_text(i < work->rows_sent ? unsure : work->why));
}

/* --- to the engine --- */

static void verdicts_read(struct work *work, struct bytes body) {
    struct pack_reader in = pack_reader_of(body);
    struct told_item told;
    for (uint32_t left = pack_read_array(&in); left > 0 && schema_next(&told, told_item_schema(), &in); left--) {
        /* An object that is skipped because it was recalled is reported as refused, since it is not shared. */
        bool passes = told.err == OK || (told.err == ERR_EXISTS && !bytes_equal_text(told.rule, CONTROL_RULE_RECALLED));
        if (told.index < work->items && !passes) row_refuse(work->post, work->rows[told.index], told.rule, told.reason);
    }
}

static enum err answer_read(void *context, const struct frame *frame) {
    struct work *work = context;
    if (frame->type == FRAME_ANSWER_ITEMS) verdicts_read(work, frame->body);
    if (frame->type == FRAME_ANSWER_AUDIENCE) web_offline(work->post->away, frame->body);
    return OK;
}

/* If the engine refuses the request, its reason applies to all objects that depend on the request. */
static enum err ask(struct work *work, struct link_question question) {
    struct link_end end;
    question.part = answer_read, question.context = work;
    enum err err = link_ask(work->link, &question, &end);
    if (err == OK && end.err == OK) return OK;
    work->failed = true;
    if (err == OK)
        snprintf(work->why, sizeof work->why, "%.300s", end.why);
    else
        snprintf(work->why, sizeof work->why, "the node does not answer (%s): post again, which creates no duplicates",
                 err_text(err));
    return err;
}

static enum err publication_open(struct work *work) {
    const char *names = work->post->recipients;
    bool all = strcmp(names, "*") == 0;
    struct buf recipients = {0};
    /* Of what the token may not read it hears nothing (node/engine/publish/sender.h). */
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
    enum err err = ask(work, *QUESTION_OF(PUBLISH, ask_publish, &asked));
    buf_free(&recipients);
    return err;
}

static enum err items_send(struct work *work) {
    if (work->items == 0 || work->failed) return OK;
    work->rows_sent = work->rows[work->items - 1] + 1;
    enum err err = ask(work, (struct link_question){.type = FRAME_ASK_ITEMS, .body = &work->frame});
    buf_clear(&work->frame);
    work->items = 0;
    return err;
}

/* --- from the body --- */

/* Why this token or collection does not take an object, or null. */
static const char *label_problem(const struct post *post, const struct item *item) {
    if (post->collection != COLLECTION_ALL && item->tlp > (enum tlp)post->collection)
        return "its own label is stricter than the collection's: post it to the collection of its label";
    if (item->tlp > post->label_max) return "its label is stricter than this token's";
    return NULL;
}

static enum err item_take(struct work *work, const struct item *item, const struct intake_place *place) {
    struct post *post = work->post;
    const char *problem = label_problem(post, item);
    size_t row = row_add(post, item->id, item->modified_ms, problem);
    if (row == SIZE_MAX) return ERR_MEMORY;
    if (problem || work->failed) return OK;
    char reason[DERIVED_REASON_BYTES];
    buf_clear(&work->references);
    const char *rule = derived_refuses(&work->derived, item, place, &work->references, reason);
    if (rule) {
        row_refuse(post, row, bytes_of_text(rule), bytes_of_text(reason));
        return OK;
    }
    const struct bytes references = bytes_of_buf(&work->references), answers = bytes_of_buf(&work->markings.used);
    enum err err = buf_result(&work->references);
    if (err == OK) err = items_body_put(&work->frame, 0, item, references, answers);
    if (err == ERR_TOO_BIG && work->items > 0) {
        /* The item did not fit behind the others; alone it may. */
        err = items_send(work);
        if (err != OK) return err;
        err = items_body_put(&work->frame, 0, item, references, answers);
    }
    if (err != OK) {
        row_refuse(post, row, bytes_of(NULL, 0), bytes_of_text(items_body_why(err)));
        return OK;
    }
    work->rows[work->items++] = row;
    return work->items == FRAME_ITEMS_MAX || work->frame.size > FRAME_BYTES ? items_send(work) : OK;
}

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct work *work = context;
    enum err err = item_take(work, item, place);
    buf_clear(&work->markings.used);
    return err;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct work *work = context;
    char text[REASON_BYTES_MAX];
    snprintf(text, sizeof text, "line %llu (byte %llu): %.300s", (unsigned long long)place->line,
             (unsigned long long)place->byte_offset, reason);
    if (row_add(work->post, id ? bytes_of_text(id) : bytes_of(NULL, 0), 0, text) == SIZE_MAX) work->failed = true;
}

static bool on_containers(void *context) { return derived_containers(&((const struct work *)context)->derived); }

static void on_unsure(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                      size_t count) {
    struct work *work = context;
    char text[REASON_BYTES_MAX];
    (void)place, (void)count;
    buf_clear(&work->markings.used);
    web_markings_reason(text, sizeof text, unsure);
    if (row_add(work->post, id, 0, text) == SIZE_MAX) work->failed = true;
}

static void on_answered(void *context, const struct answer *answer, struct bytes source) {
    struct work *work = context;
    (void)source;
    web_markings_answered(&work->markings, answer);
}

/* Examines all objects of the body before the first is published. False: the examination failed, and nothing is published. */
static bool body_look(struct work *work, const struct intake_options *options) {
    struct bytes body = bytes_of_buf(&work->post->body);
    struct derived *derived = &work->derived;
    enum err err = derived_begin(derived, options, body);
    if (err == OK && derived_wants_prescan(derived)) derived_prescan(derived, body, true);
    if (err == OK && derived_wants_full_pass(derived)) err = derived_feed(derived, body);
    if (err == OK) err = derived_finish(derived);
    if (err != ERR_MEMORY && !derived->full) return true; /* bad input is told of when it is read again */
    (void)row_add(work->post, bytes_of(NULL, 0), 0, err_text(err));
    work->failed = true;
    return false;
}

static void body_read(struct work *work) {
    struct intake_options options = {.format = INTAKE_STIX,
                                     .now_ms = clock_wall_ms(),
                                     .tlp = (enum tlp)work->post->collection,
                                     .context = work,
                                     .answers = &work->markings.answers,
                                     .source = bytes_of_text(work->post->user),
                                     .accept = on_accept,
                                     .refuse = on_refuse,
                                     .unsure = on_unsure,
                                     .answered = on_answered,
                                     .containers = on_containers};
    memcpy(options.agency_id, work->web->settings.agency_id, sizeof options.agency_id);
    if (!body_look(work, &options)) return;
    struct intake *intake = intake_new(&options);
    enum err err = intake ? intake_feed(intake, bytes_of_buf(&work->post->body)) : ERR_MEMORY;
    if (err == OK) err = intake_finish(intake);
    intake_free(intake);
    if (err == OK || err == ERR_SYNTAX || err == ERR_TRUNCATED) return; /* said through `refuse` */
    work->failed = true;
    snprintf(work->why, sizeof work->why, "%s", err_text(err));
}

static void post_publish(struct web *web, struct post *post) {
    struct work *work = calloc(1, sizeof *work);
    if (!work) {
        row_add(post, bytes_of(NULL, 0), 0, err_text(ERR_MEMORY));
        post->given_up = true;
        return;
    }
    *work = (struct work){.web = web, .post = post};
    web_markings_open(&work->markings, web); /* over a link of its own */
    work->link = link_pool_take(&web->links, bytes_of(post->proof.bytes, sizeof post->proof.bytes));
    enum err err = publication_open(work);
    if (err == OK) body_read(work);
    if (err == OK && !work->failed) err = items_send(work);
    if (err == OK && !work->failed) err = ask(work, (struct link_question){.type = FRAME_ASK_COMMIT});
    if (work->failed) rows_refuse_all(work);
    post->given_up = work->failed;
    link_pool_give(work->link);
    buf_free(&work->frame);
    buf_free(&work->references);
    derived_free(&work->derived);
    web_markings_close(&work->markings);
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
        post_row_write(out, &row);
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
    post_row_write(&row, &(struct post_row){.message = bytes_of_text(INTERRUPTED)});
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
