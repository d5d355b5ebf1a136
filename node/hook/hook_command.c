/* hook_command: a program that gets what came and went, as lines of JSON on its standard input. When it ends with 0 the batch was taken, and the
   position of the subscription moves; else the same is given again, later, without what was withdrawn meanwhile. So everything is given
   at least once, and twice only when the node, or the program, ended in between. */
#include "node/base/apps.h"
#include "node/hook/hook_state.h"

#include "node/control/requests_objects.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/base/moment.h"
#include "node/base/clock.h"
#include "node/control/verdict_told.h"

#include <stdio.h>
#include <string.h>

#define BATCH_BYTES_MAX (64 * 1024 * 1024)
#define MATTERS_MS      10000 /* nobody tells of a new matter, or of news: it is looked for so often */

struct batch {
    struct hook_work *work;
    struct buf lines;
    uint64_t objects, withdrawals;
    struct fetch_position known;    /* the position that the engine has on disk, as far as it is known here */
    struct hook_matters matters[2]; /* the matters already sent to the program, and those about to be sent */
    const struct hook_part *part;   /* an application's further lines; may be null */
    struct hook_noted noted;
};

/* One line, as the feeds of the web process have them: {"cursor","added","author","tlp","verdict",...,"object"}, or of what is gone
   {"cursor","time","author","tlp","withdrawn": ID,"type","why": {"cause": ...}}; why is the engine's own text. */
static void line_put(struct buf *out, const struct page_record *record, const struct answer *answer) {
    struct json_out json = json_out_of(out);
    char moment[MOMENT_TEXT_BYTES];
    json_out_object(&json);
    json_out_keys(&json, KEY("cursor", record->cursor));
    json_out_key(&json, page_record_gone(record) ? "time" : "added");
    page_record_gone(record) ? moment_text(moment, answer->item.modified_ms) : moment_text_us(moment, record->added_us);
    json_out_text(&json, moment);
    json_out_keys(&json, KEY("author", record->author), KEY("tlp", tlp_name(record->tlp)));
    if (page_record_gone(record)) {
        json_out_keys(&json, KEY("withdrawn", answer->item.id), KEY("type", answer->item.type));
        if (page_record_asserted(record->versions)) {
            json_out_key(&json, "asserted_by_others");
            json_out_raw(&json, bytes_of_text(page_record_asserted(record->versions)));
        }
    }
    verdict_json(&json, record->verdict.value);
    json_out_key(&json, page_record_gone(record) ? "why" : "object");
    if (page_record_gone(record))
        buf_put(out, answer->item.text);
    else
        answer_object(out, answer); /* one line, whatever the author wrote */
    buf_put_text(out, "}\n");
}

static enum err on_record(void *context, const struct page_record *record) {
    struct batch *batch = context;
    struct answer_reader *reader = batch->work->reader;
    if (batch->work->hook->no_objects) return OK;
    if (answer_of_item(reader, record->cursor, record->author, record->tlp, record->added_us / 1000, record->encoded) != OK)
        return ERR_FORMAT;
    /* An object that differs from its author's index data is not passed to any program. */
    if (!page_record_gone(record) && reader->answer.problem) return OK;
    line_put(&batch->lines, record, &reader->answer);
    *(page_record_gone(record) ? &batch->withdrawals : &batch->objects) += 1;
    return buf_result(&batch->lines);
}

/* Makes the subscription of a hook that names none. */
static enum err subscribe(struct hook_work *work, char why[static HOOK_WHY_BYTES]) {
    const struct ask_subscription_add ask = {
        .name = bytes_of_text(work->place), .exit = POLICY_HOOK, .from_start = !work->hook->from_now};
    enum err err = hook_ask(work, QUESTION_OF(SUBSCRIPTION, ask_subscription_add, &ask, .part = link_document), why);
    return err == ERR_EXISTS ? OK : err;
}

/* The batch was taken: the position of the subscription is behind it, on disk. */
static enum err acknowledge(struct hook_work *work, const struct fetch_end *taken, char why[static HOOK_WHY_BYTES]) {
    return hook_ask(work, QUESTION(TAKEN, acknowledge_question, bytes_of_text(work->place), taken->at, taken->count), why);
}

/* One batch; *more: another one waits. */
static enum err turn(struct batch *batch, bool *more, char why[static HOOK_WHY_BYTES]) {
    struct hook_work *work = batch->work;
    struct fetch_end taken = {0};
    buf_clear(&batch->lines);
    batch->objects = batch->withdrawals = 0;
    enum err err = hook_fetch(work, on_record, batch, &taken, why);
    if (err == ERR_NOT_FOUND && !work->hook->subscription) {
        err = subscribe(work, why);
        *more = err == OK;
        return err;
    }
    if (err == OK && taken.reset && !work->hook->no_objects) buf_put_text(&batch->lines, "{\"reset\":true}\n");
    if (err == OK && work->hook->matters) err = hook_matters(work, &batch->matters[0], &batch->matters[1], &batch->lines, why);
    if (err == OK && batch->part) err = batch->part->lines(work, &batch->noted, &batch->lines, why);
    if (err == OK && batch->lines.size > 0) err = hook_call(work, bytes_of_buf(&batch->lines), why);
    if (err == OK && batch->noted.count > 0) err = batch->part->taken(work, &batch->noted, why);
    bool same = memcmp(&taken.at, &batch->known, sizeof taken.at) == 0;
    if (err == OK && !(same && batch->lines.size == 0)) err = acknowledge(work, &taken, why);
    if (err != OK) return err;
    batch->known = taken.at;
    batch->matters[0] = batch->matters[1];
    if (batch->objects > 0) hook_count(work, &work->objects, batch->objects);
    if (batch->withdrawals > 0) hook_count(work, &work->withdrawals, batch->withdrawals);
    *more = taken.more;
    return OK;
}

void hook_command_main(struct hook_work *work) {
    struct batch batch = {.work = work};
    char why[HOOK_WHY_BYTES];
    uint64_t asked;
    bool more = false, over = false;
    buf_init(&batch.lines, BATCH_BYTES_MAX);
    EACH_APP_ROW (part, hooks, fits)
        if (part->lines && part->fits(work->hook)) batch.part = part;
    const bool polls = work->hook->matters || batch.part;
    while (!over && hook_await(work, more ? 1 : polls ? clock_monotonic_ms() + MATTERS_MS : 0, &asked)) {
        /* Wait, so that objects that arrive together are passed in one call. */
        if (!more && !hook_pause(work, clock_monotonic_ms() + work->hook->wait_ms, true)) break;
        why[0] = 0;
        enum err err = turn(&batch, &more, why);
        if (err == OK && !more) hook_succeeded(work, asked, 0);
        over = err == ERR_CLOSED;
        if (err == OK || over) continue;
        more = false;
        if (why[0] == 0) snprintf(why, sizeof why, "%s", err_text(err));
        over = !hook_pause(work, hook_failed(work, asked, why), true);
    }
    buf_free(&batch.lines);
    buf_free(&batch.noted.ids);
}
