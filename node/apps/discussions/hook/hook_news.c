/* hook_news: formats news as input lines for a hook's command: {"news": {"agency", "id", "kind", "time", "tlp"}}. A hook reads news
   as a user does, so the engine remembers what it has had, also across restarts. */
#include "node/apps/discussions/requests.h"
#include "node/formats/json/document.h"
#include "node/hook/hook_state.h"

struct taking {
    struct hook_noted *news;
    struct buf *lines;
    enum err err;
};

static void row_take(void *context, struct bytes row) {
    struct taking *taking = context;
    struct json_out json = json_out_of(taking->lines);
    struct pack_reader reader = pack_reader_of(row);
    json_out_object(&json);
    json_out_key(&json, "news");
    if (taking->err == OK) taking->err = document_json(&json, &reader);
    json_out_object_end(&json);
    json_out_line(&json);
    pack_write_str(&taking->news->ids, document_string(row, "id"));
    taking->news->count++;
}

static enum err list_take(void *context, const struct frame *frame) {
    struct taking *taking = context;
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    (void)document_each(frame->body, "news", row_take, taking);
    return taking->err == OK ? buf_result(&taking->news->ids) : taking->err;
}

static enum err news_lines(struct hook_work *work, struct hook_noted *out, struct buf *lines, char why[static HOOK_WHY_BYTES]) {
    struct taking taking = {out, lines, OK};
    const struct ask_verb ask = {asked_text("list")};
    buf_clear(&out->ids);
    out->count = 0;
    return hook_ask(work, QUESTION_OF(NEWS, ask_verb, &ask, .part = list_take, .context = &taking), why);
}

static enum err news_taken(struct hook_work *work, const struct hook_noted *news, char why[static HOOK_WHY_BYTES]) {
    const struct ask_news_read ask = {.ids = {news->count, bytes_of_buf(&news->ids)}};
    return hook_ask(work, QUESTION_OF(NEWS, ask_news_read, &ask, .part = link_document), why);
}

static bool wants_news(const struct hook *hook) { return hook->news; }

const struct hook_part hooks_of_news[] = {{wants_news, .lines = news_lines, .taken = news_taken}, {}};
