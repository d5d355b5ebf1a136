#include "node/web/console/console_act.h"

#include "node/control/request_json.h"
#include "node/formats/json/document.h"

bool console_link_ask(struct console_ask *ask, struct link *link, const struct link_question *question, struct link_end *end,
                      struct buf *out) {
    enum err err = link_ask(link, question, end) == OK ? end->err : ERR_CLOSED;
    if (err != OK) console_refuse(ask, out, console_status(err), err, end->why[0] ? end->why : err_text(err));
    return err == OK;
}

void console_link_give(struct console_ask *ask, struct link *link, struct buf *out) {
    link_pool_give(link);
    if (ask->status == MHD_HTTP_FORBIDDEN) console_session_check(ask, out);
}

/* Keeps the documents of a reply. Other frames are dropped: an error would close the connection that all users share. */
static enum err part_keep(void *documents, const struct frame *frame) {
    return frame->type == FRAME_ANSWER_DOCUMENT ? link_document(documents, frame) : OK;
}

static void reply_put(struct console_ask *ask, struct buf *out, struct bytes documents, struct bytes done) {
    struct json_out json = json_out_of(out);
    struct pack_reader reader = pack_reader_of(documents), last = pack_reader_of(done);
    enum err err = OK;
    json_out_object(&json);
    json_out_key(&json, "documents");
    json_out_array(&json);
    while (err == OK && reader.cursor.left > 0) err = document_json(&json, &reader);
    json_out_array_end(&json);
    if (done.size > 0) json_out_key(&json, "done");
    if (done.size > 0 && err == OK) err = document_json(&json, &last);
    json_out_object_end(&json);
    if (err != OK)
        console_refuse(ask, out, MHD_HTTP_INTERNAL_SERVER_ERROR, err, "the request was carried out, but its answer is unreadable");
}

void console_do(struct console_ask *ask, struct buf *out) {
    const struct bytes reason = console_text(ask, "reason");
    struct request_json made;
    struct buf documents = {0};
    struct link_end end;
    enum err err = request_json_read(&made, console_field(ask, "request"), console_field(ask, "body"));
    if (err != OK) {
        console_refuse(ask, out, MHD_HTTP_BAD_REQUEST, err, made.problem);
        buf_free(&made.body);
        return;
    }
    const struct link_question question = {.type = made.type, .body = &made.body, .part = part_keep, .context = &documents};
    struct link *link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
    if ((reason.size == 0 || console_link_ask(ask, link, QUESTION(EVIDENCE, ask_named, asked_text("reason"), reason), &end, out)) &&
        console_link_ask(ask, link, &question, &end, out))
        reply_put(ask, out, bytes_of_buf(&documents), end.done);
    console_link_give(ask, link, out);
    buf_free(&made.body);
    buf_free(&documents);
}
