/* FRAME_ASK_NEWS: lists or counts the news, and marks it as read. */
#include "node/apps/discussions/requests.h"
#include "node/apps/discussions/engine/comments/news_read.h"
#include "node/apps/discussions/engine/comments/remarks.h"
#include "node/apps/discussions/engine/comments/threads.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/apps/discussions/engine/news/news.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>

#define ID_BYTES 17

static struct bytes id_of(char room[static ID_BYTES], const struct news *news) {
    snprintf(room, ID_BYTES, "%016llx", (unsigned long long)news->key);
    return bytes_of_text(room);
}

/* --- listing --- */

static void row_put(void *rows, const struct news *news, bool cut) {
    document_row((struct document_rows *)rows, KEY("about", news->about), KEY("agency", news->agency), KEY("case", news->case_name),
                 KEY("comment", news->comment), KEY("cut", cut), KEY("further", news->further), KEY("group", news->group),
                 KEY("id", id_of((char[ID_BYTES]){0}, news)), KEY("kind", news->kind),
                 KEY_IF(news->no_record, KEY("no_record", (bool)true)), KEY("request", news->request), KEY("text", news->text),
                 KEY("time_ms", news->at_ms), KEY("title", news->title), KEY("tlp", tlp_name(news->secrecy.tlp)),
                 KEY("type", news->type), KEY("value", news->value));
}

static void bare_put(void *rows, const struct news *news, bool cut) {
    (void)cut;
    document_row((struct document_rows *)rows, KEY("agency", news->agency), KEY("id", id_of((char[ID_BYTES]){0}, news)),
                 KEY("kind", news->kind), KEY("time_ms", news->at_ms), KEY("tlp", tlp_name(news->secrecy.tlp)));
}

static void id_put(void *context, const struct news *news, bool cut) {
    struct document_rows *rows = context;
    (void)cut;
    pack_write_str(&rows->values, id_of((char[ID_BYTES]){0}, news));
    rows->count++;
}

static enum err rows_answer(struct engine *engine, struct client *client, const struct frame *frame, const char *key,
                            news_visit *put) {
    struct document_rows rows = {0};
    bool more;
    enum err err = news_each(engine, client, put, &rows, &more);
    if (put == row_put && rows.count > 0 && client->principal.role == BY_LOGIN) ledger_access(engine, client, "news");
    if (put == row_put && rows.count > 0) accounts_look(engine, client, "news");
    if (err == OK) err = reply(client, frame, KEY("more", more), KEY(key, &rows));
    buf_free(&rows.values);
    return err;
}

enum err news_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    return rows_answer(engine, client, frame, "news", client->principal.role == BY_HOOK ? bare_put : row_put);
}

enum err news_ask_count(struct engine *engine, struct client *client, const struct frame *frame) {
    return rows_answer(engine, client, frame, "unread", id_put);
}

/* --- reading --- */

struct reading {
    struct engine *engine;
    const struct principal *principal;
    bool all;
    struct inflight named;
    uint64_t count;
    enum err err;
    struct inflight several; /* the keys of marked news that stand for further posts */
};

static bool is_named(const struct reading *reading, struct bytes name) {
    return name.size > 0 && inflight_has(&reading->named, remarks_mark(reading->engine, name));
}

/* Whoever opens what has ended learns nothing of its end, so that news stays until it is named itself. Only it has a type. */
static bool is_opened(const struct reading *reading, const struct news *news) {
    return news->type.size == 0 &&
           (is_named(reading, news->about) || is_named(reading, news->comment) || is_named(reading, bytes_of_text(news->request)));
}

static void news_mark(void *context, const struct news *news, bool cut) {
    struct reading *reading = context;
    (void)cut;
    if (reading->err != OK) return;
    if (!reading->all && !is_named(reading, id_of((char[ID_BYTES]){0}, news)) && !is_opened(reading, news)) return;
    reading->err = news_read_put(reading->engine, reading->principal, news->key, news->at_ms);
    reading->count++;
    if (news->further > 0) (void)inflight_add(&reading->several, news->key);
}

enum err news_ask_read(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_news_read *ask = frame->record;
    struct pack_reader ids = pack_reader_of(ask->ids.values);
    struct reading reading = {engine, &client->principal, ask->all, .err = OK};
    bool more;
    for (uint32_t i = 0; i < ask->ids.count; i++) (void)inflight_add(&reading.named, remarks_mark(engine, pack_read_str(&ids)));
    enum err err = news_each(engine, client, news_mark, &reading, &more);
    inflight_free(&reading.named);
    if (err == OK) err = reading.err;
    if (err == OK && reading.several.marks.count > 0) err = threads_read(engine, client, &reading.several);
    inflight_free(&reading.several);
    return err == OK ? reply(client, frame, KEY("more", more), KEY("read", reading.count)) : err;
}
