#include "node/apps/discussions/engine/comments/threads.h"

#include "node/apps/discussions/engine/comments/comment_news.h"
#include "node/apps/discussions/engine/comments/news_read.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/commonplace.h"

#include <stdlib.h>

/* An author hears of each comment on its object. */
bool threads_have(const struct engine *engine, const struct remark *row) {
    return row->in_topic || (row->for_readers && !agency_is_own(engine, row->about_author));
}

static int entry_compare(const void *one, const void *other) {
    const struct thread_entry *a = one, *b = other;
    if (a->thread != b->thread) return a->thread < b->thread ? -1 : 1;
    if (a->at_ms != b->at_ms) return a->at_ms > b->at_ms ? -1 : 1;
    return a->index > b->index ? -1 : a->index < b->index;
}

static uint64_t written_key(const struct engine *engine, struct bytes id) { return news_key("written", engine->agency_id, id, 0); }

enum err threads_written(struct engine *engine, const struct client *client, struct bytes id) {
    return news_read_put(engine, &client->principal, written_key(engine, id), engine_wall_ms(engine));
}

/* A tool hears only of partners' posts. */
static bool is_news(const struct threads *threads, const struct engine *engine, const struct client *client,
                    const struct remark *row) {
    if (row->at_ms < engine_wall_ms(engine) - NEWS_KEPT_MS) return false;
    if (!agency_is_own(engine, row->agency_id)) return true;
    return row->in_topic && (client->principal.role & (BY_USERS | BY_LOGIN)) &&
           !inflight_has(&threads->read, written_key(engine, row->id));
}

enum err threads_find(struct threads *out, struct engine *engine, const struct client *client) {
    const struct records *rows = &remarks_of(engine)->rows;
    struct remark row;
    *out = (struct threads){0};
    const enum err err = rows->count > 0 ? news_read_get(engine, &client->principal, &out->read) : OK;
    for (size_t i = 0; err == OK && i < rows->count; i++) {
        if (!remarks_at(engine, i, &row) || !threads_have(engine, &row)) continue;
        if (!secrecy_shown(engine, &client->principal, &row.least)) continue;
        const bool fresh = is_news(out, engine, client, &row);
        const struct thread_entry entry = {rows->rows[i].mark ^ get_be64(row.about_author), row.at_ms,
                                           fresh ? news_key("comment", row.agency_id, row.id, 0) : 0, i};
        buf_put_raw(&out->entries, &entry, sizeof entry);
    }
    if (err != OK) return err;
    if (out->entries.failed || out->entries.size == 0) return buf_result(&out->entries);
    qsort(out->entries.data, out->entries.size / sizeof(struct thread_entry), sizeof(struct thread_entry), entry_compare);
    return OK;
}

void threads_free(struct threads *threads) {
    buf_free(&threads->entries);
    inflight_free(&threads->read);
}

bool threads_next(const struct threads *threads, struct thread *thread) {
    const struct thread_entry *all = (const void *)threads->entries.data;
    const size_t count = threads->entries.size / sizeof *all;
    const size_t first = thread->entries ? (size_t)(thread->entries - all) + thread->count : 0;
    if (first >= count) return false;
    *thread = (struct thread){all + first, 1};
    while (first + thread->count < count && all[first + thread->count].thread == all[first].thread) thread->count++;
    return true;
}

size_t threads_unread(const struct threads *threads, struct thread thread, struct engine *engine, const struct client *client,
                      struct said *said, const struct thread_entry **newest) {
    size_t count = 0;
    struct remark row;
    for (const struct thread_entry *each = thread.entries; each < thread.entries + thread.count; each++) {
        if (each->news == 0) continue;
        if (count == THREAD_UNREAD_MAX || inflight_has(&threads->read, each->news)) break;
        if (remarks_at(engine, each->index, &row) && said_shown(said, engine, client, &row) && count++ == 0) *newest = each;
    }
    return count;
}

static enum err earlier_read(const struct threads *threads, struct thread thread, struct engine *engine,
                             const struct client *client, const struct inflight *keys) {
    const struct thread_entry *each = thread.entries, *end = thread.entries + thread.count;
    enum err err = OK;
    while (each < end && (each->news == 0 || !inflight_has(keys, each->news))) each++;
    for (size_t count = 0; err == OK && each < end && ++each < end && count < THREAD_UNREAD_MAX;) {
        if (each->news == 0) continue;
        if (inflight_has(&threads->read, each->news)) break;
        err = news_read_put(engine, &client->principal, each->news, each->at_ms);
        count++;
    }
    return err;
}

enum err threads_read(struct engine *engine, const struct client *client, const struct inflight *keys) {
    struct threads threads;
    enum err err = threads_find(&threads, engine, client);
    for (struct thread thread = {0}; err == OK && threads_next(&threads, &thread);)
        err = earlier_read(&threads, thread, engine, client, keys);
    threads_free(&threads);
    return err;
}

/* --- news --- */

/* A lead's index holds that of the row, and how many are unread. */
#define LEAD_ROWS (THREAD_UNREAD_MAX + 1)

static void thread_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct said *said = desk->said;
    struct remark row;
    if (!remarks_at(desk->engine, lead->index / LEAD_ROWS, &row) || said_load(said, desk->engine, &row) != OK) return;
    news->secrecy = said->secrecy;
    if (!news_subject_take(desk, news, row.about, row.about_author)) return;
    const struct group_known *known = row.in_topic ? said_group(desk->engine, &said->item) : NULL;
    if (known) news->group = bytes_of_text(group_name(known));
    news->agency = AGENCY(desk->engine, row.agency_id);
    news->comment = row.id;
    news->text = said->comment.text;
    news->further = lead->index % LEAD_ROWS - 1;
    desk->show(desk, news);
}

void threads_news(struct news_desk *desk) {
    struct threads threads;
    const enum err err = threads_find(&threads, desk->engine, desk->client);
    for (struct thread thread = {0}; err == OK && threads_next(&threads, &thread);) {
        const struct thread_entry *newest = NULL;
        const size_t unread = threads_unread(&threads, thread, desk->engine, desk->client, desk->said, &newest);
        struct remark row;
        if (!newest || !remarks_at(desk->engine, newest->index, &row)) continue;
        struct news_lead lead = news_lead_of(row.in_topic ? "topic" : "discussed", row.agency_id, row.id, 0);
        lead.key = newest->news;
        news_offer(desk, lead, thread_tell, newest->index * LEAD_ROWS + unread, newest->at_ms);
    }
    if (err != OK) desk->err = err;
    threads_free(&threads);
}
