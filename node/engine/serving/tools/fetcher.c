#include "node/engine/serving/tools/fetcher.h"

#include "crypto/secret.h"
#include "crypto/units.h"
#include "node/engine/holdings/blocking/neverblock_edition.h"
#include "node/engine/sharing/editions/edition.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/table/layouts.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define LOOK_MS        MINUTE_MS /* the wall clock may be set meanwhile */
#define PUBLISHING_MS  (60 * MINUTE_MS)
#define PAUSE_FIRST_MS (5 * MINUTE_MS)
#define PAUSE_LAST_MS  (360 * MINUTE_MS) /* or the list's interval, if that is longer */
/* After this time even an unchanged list is published again. That reports its values again, and makes up for refused ones. */
#define REPUBLISH_MS (DAY_MS - 60 * MINUTE_MS)

uint64_t fetcher_wait_ms(const struct engine *engine, const struct fetched_list *list) {
    const uint64_t now_ms = engine_wall_ms(engine);
    return now_ms < list->tried_ms || now_ms - list->tried_ms >= list->pause_ms ? 0 : list->tried_ms + list->pause_ms - now_ms;
}

static uint64_t pause_after_failure(const struct fetched_list *list, const struct ask_fetch_done *done) {
    const uint64_t every_ms = list->wish.every_ms, last_ms = every_ms > PAUSE_LAST_MS ? every_ms : PAUSE_LAST_MS;
    /* Content that was refused will hardly be better in a few minutes. */
    const uint64_t first_ms = done->read ? PAUSE_LAST_MS : PAUSE_FIRST_MS;
    uint64_t pause_ms = every_ms < first_ms ? every_ms : first_ms, asked_ms = done->wait_ms;
    for (uint64_t i = 1; i < list->failures && pause_ms < last_ms; i++) pause_ms *= 2;
    if (pause_ms > last_ms) pause_ms = last_ms;
    if (asked_ms > DAY_MS) asked_ms = DAY_MS;
    return asked_ms > pause_ms ? asked_ms : pause_ms;
}

/* --- the end of a job --- */

static void account_take(struct fetched_list *list, const struct ask_fetch_done *done) {
    if (!done->same) list->downloading = done->downloading;
    if (!done->read) return;
    list->reading = done->reading;
    list->ended = done->ended;
    list->refused = done->refused;
    log_escape(list->refusal, sizeof list->refusal, bytes_of_text(done->refusal));
}

/* The fetch process has saved this layout, by which the list is read as before. A table without a header is read by it only if the
   list names it, which `words` then holds. */
static void reading_keep(struct fetched_list *list, struct bytes layout, struct buf *words) {
    char name[LAYOUT_NAME_BYTES], word[sizeof name + sizeof "--layout="];
    struct layouts read = {0};
    layout_name_kept(name, list->name);
    const bool numbered = layouts_add(&read, name, name, layout) && strcmp(read.list->columns->key, "1") == 0;
    layouts_free(&read);
    list->columns = FETCHED_KEPT;
    snprintf(word, sizeof word, "--layout=%s", name);
    buf_put(words, list->wish.words.values);
    pack_write_str(words, bytes_of_text(word));
    if (numbered && !words->failed && list->wish.words.count < FETCHER_WORDS_MAX)
        list->wish.words = (struct schema_list){list->wish.words.count + 1, bytes_of_buf(words)};
}

static void result_take(struct engine *engine, struct fetched_list *list, const struct ask_fetch_done *done) {
    const bool failed_before = list->failures > 0;
    list->tried_ms = engine_wall_ms(engine);
    list->runs++;
    list->failures = !done->error[0] ? 0 : done->resumes ? 1 : list->failures + 1;
    list->pause_ms = done->error[0] ? pause_after_failure(list, done) : list->wish.every_ms;
    account_take(list, done);
    list->error_quotes = done->read;
    log_escape(list->error, sizeof list->error, bytes_of_text(done->error));
    /* The log has no error's text, which may quote the content. */
    if (done->error[0] && !failed_before) log_warn("the list %s cannot be fetched: `comity fetch show %s`", list->name, list->name);
    if (done->error[0]) return;
    if (failed_before) log_info("the list %s was fetched again", list->name);
    if (memcmp(list->seen.digest, done->seen.digest, HASH_BYTES) != 0) list->changed_ms = list->tried_ms;
    list->checked_ms = list->tried_ms;
    list->seen = done->seen;
    if (!done->published) return;
    list->published_ms = list->tried_ms;
    list->objects = done->objects;
}

/* The process's connection loses its rights, and leaves the list to the next edition. */
static void job_forget(struct engine *engine) {
    struct fetched_lists *all = fetched_lists_of(engine);
    for (size_t i = 0; all->client != 0 && i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && engine->clients[i].number == all->client) {
            engine->clients[i].principal.role = 0;
            edition_left(engine, &engine->clients[i]);
        }
    all->running[0] = 0;
    all->client = 0;
    neverblock_edition_drop(engine);
    *fetcher_of(engine) = (struct fetcher){0};
    engine_wake_at(engine, 0);
}

static void job_end(struct engine *engine, const struct ask_fetch_done *done) {
    static struct fetched_list list;
    const size_t index = fetched_list_find(engine, bytes_of_text(fetched_lists_of(engine)->running), &list);
    const bool again = fetcher_of(engine)->again;
    job_forget(engine);
    if (index == SIZE_MAX) return;
    result_take(engine, &list, done);
    SCOPED struct buf words = {0};
    if (list.columns == FETCHED_GUESSED && done->published && done->layout.size == 0) list.columns = FETCHED_SETTLED;
    if (list.columns == FETCHED_GUESSED && done->published) reading_keep(&list, done->layout, &words);
    if (again) list.pause_ms = 0;
    list.certain &= again;
    const enum err err = fetched_list_keep(engine, index, &list);
    if (err != OK) engine_fail(engine, "the state of a fetched list cannot be stored: %s", err_text(err));
}

static void job_fail(struct engine *engine, const char *why) {
    static struct ask_fetch_done done;
    snprintf(done.error, sizeof done.error, "%s", why);
    job_end(engine, &done);
}

/* The parent ends the process that runs, and starts one for these settings, unless they are empty. */
static bool parent_tell(struct engine *engine, struct bytes settings) {
    return channel_send(&engine->child.parent, FRAME_FETCH, 0, settings) == OK;
}

void fetcher_stop(struct engine *engine, const char *name) {
    if (strcmp(fetched_lists_of(engine)->running, name) != 0) return;
    parent_tell(engine, bytes_of(NULL, 0));
    job_forget(engine);
}

void fetcher_left(struct engine *engine, struct client *client) {
    if (client->process == ROLE_FETCH && client->number == fetched_lists_of(engine)->client && !engine->stopping &&
        !fetcher_of(engine)->judged)
        job_fail(engine, "the fetch process ended without a result");
}

enum err fetcher_ask_done(struct engine *engine, struct client *client, const struct frame *frame) {
    static struct fetched_list list;
    static struct ask_fetch_done done;
    if (client->number != fetched_lists_of(engine)->client || fetcher_of(engine)->judged)
        return server_refuse_as(client, ERR_DENIED, "fetch.over");
    (void)server_counts(client, frame->tag, NULL, 0);
    done = *(const struct ask_fetch_done *)frame->record;
    const bool offered = done.published && !done.error[0] &&
                         fetched_list_find(engine, bytes_of_text(fetched_lists_of(engine)->running), &list) != SIZE_MAX &&
                         list.wish.kind == FETCHER_NEVER_BLOCK;
    /* A person who asked while this download was under way means the next one. */
    if (offered) done.layout = bytes_of(NULL, 0); /* it would not outlast the frame */
    if (offered && neverblock_edition_begin(engine, list.name, list.certain && !fetcher_of(engine)->again, done.error))
        fetcher_of(engine)->judged = &done;
    else
        job_end(engine, &done);
    engine_wake_at(engine, 0);
    return OK;
}

/* --- its start --- */

static void job_begin(struct engine *engine, const struct fetched_list *list) {
    static struct fetcher_job job;
    struct fetched_lists *all = fetched_lists_of(engine);
    SCOPED struct buf settings = {0};
    job = (struct fetcher_job){.log_level = engine->settings.log_level, .wish = list->wish, .certain = list->certain};
    const uint64_t age_ms = engine_wall_ms(engine) - list->published_ms, valid_ms = list->wish.valid_for_ms;
    job.seen = list->seen;
    job.keeps = list->columns == FETCHED_GUESSED && list->published_ms > 0;
    /* Values with an end are renewed by an edition in the second half of their time. */
    job.afresh = list->certain || age_ms >= REPUBLISH_MS || (valid_ms > 0 && age_ms >= valid_ms / 8);
    job.afresh |= omitted_list_outdated(engine, list->name, list->published_ms);
    snprintf(job.dir, sizeof job.dir, "%.*s", (int)sizeof job.dir - 1, engine->settings.dir);
    snprintf(job.name, sizeof job.name, "%s", list->name);
    fetched_list_to(engine, list, true, job.to);
    memcpy(job.key, list->key, sizeof job.key);
    randombytes_buf(job.ticket, sizeof job.ticket);
    memcpy(all->ticket, job.ticket, sizeof all->ticket);
    memcpy(all->running, list->name, sizeof all->running);
    fetcher_of(engine)->deadline_ms = engine_monotonic_ms(engine) + list->wish.timeout_ms + PUBLISHING_MS;
    if (!job.to[0])
        job_fail(engine, "none of its recipients is trusted any more: add it again with --replace");
    else if (fetcher_job_write(&settings, &job) != OK || !parent_tell(engine, bytes_of_buf(&settings)))
        job_fail(engine, "the fetch process cannot be started");
}

/* Of the lists that are due, the one that was tried longest ago begins. */
static void lists_look(struct engine *engine) {
    static struct fetched_list list;
    uint64_t wait_ms = LOOK_MS, oldest_ms = UINT64_MAX;
    size_t due = SIZE_MAX;
    for (size_t i = 0; i < fetched_lists_of(engine)->rows.count; i++) {
        if (!fetched_list_at(engine, i, &list)) continue;
        const uint64_t left_ms = fetcher_wait_ms(engine, &list);
        if (left_ms < wait_ms) wait_ms = left_ms;
        if (left_ms > 0 || list.tried_ms >= oldest_ms) continue;
        oldest_ms = list.tried_ms;
        due = i;
    }
    fetcher_of(engine)->look_ms = engine_monotonic_ms(engine) + wait_ms;
    if (due != SIZE_MAX && fetched_list_at(engine, due, &list)) job_begin(engine, &list);
}

void fetcher_work(struct engine *engine) {
    const struct fetched_lists *all = fetched_lists_of(engine);
    const struct fetcher *fetcher = fetcher_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (all->rows.count == 0 || engine->unbriefed) return;
    if (fetcher->judged) {
        if (neverblock_edition_turn(engine, fetcher->judged->error)) job_end(engine, fetcher->judged);
        engine_wake_at(engine, 0);
        return;
    }
    if (all->running[0] && now_ms >= fetcher->deadline_ms) {
        parent_tell(engine, bytes_of(NULL, 0));
        job_fail(engine, "the fetch process did not finish, and was ended");
    }
    if (!all->running[0] && now_ms >= fetcher->look_ms) lists_look(engine);
    engine_wake_at(engine, all->running[0] ? fetcher->deadline_ms : fetcher->look_ms);
}
