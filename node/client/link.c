#include "node/client/link.h"

#include "crypto/secret.h"
#include "gossip/codec/pack.h"
#include "node/client/freed.h"
#include "node/client/lacking.h"
#include "node/client/link_pool.h"
#include "node/formats/json/document.h"

#include <stdio.h>

/* --- sending requests --- */

enum err link_send(struct link *link, const struct link_question *question) {
    SCOPED struct buf written = {0};
    const struct schema *schema = question->schema ? question->schema : ask_nothing_schema();
    enum err err = question->body ? buf_result(question->body) : schema_write(&written, schema, question->record);
    struct bytes body = bytes_of_buf(question->body ? question->body : &written);
    if (err == OK && body.size > FRAME_BODY_BYTES_MAX) err = ERR_TOO_BIG;
    if (err == OK && link->pool) err = channel_queue(&link->channel, FRAME_ASK_AS, 0, link->as);
    if (err == OK) err = channel_send(&link->channel, question->type, ++link->asked, body);
    if (written.data) secret_wipe(written.data, written.size); /* wipe the encoded request, because it may contain secret keys */
    return err;
}

/* --- answers --- */

static enum err refusal_read(struct link_end *end, struct bytes body) {
    struct told_error told;
    if (!told_error_read(&told, body)) return ERR_FORMAT;
    end->err = told.err;
    refusal_take(&end->refusal, told.id, told.values);
    snprintf(end->why, sizeof end->why, "%.*s", (int)told.text.size, (const char *)told.text.data);
    return OK;
}

enum err link_answer(struct link *link, const struct link_question *question, struct link_end *end, int timeout_ms) {
    struct frame frame;
    enum err err;
    while ((err = channel_wait(&link->channel, &frame, timeout_ms)) == OK) {
        /* tag 0: an error that belongs to no request (node/control/protocol.h) */
        if (frame.tag == 0 && frame.type == FRAME_ANSWER_ERROR) return refusal_read(end, frame.body);
        if (frame.tag == 0 && frame.type == FRAME_ANSWER_DOCUMENT) freed_note(document_string(frame.body, "freed"));
        if (frame.tag == 0 && frame.type == FRAME_ANSWER_DOCUMENT && document_flag(frame.body, "incomplete")) lacking_note();
        if (frame.tag <= link->answered) continue; /* that, or a reply to an abandoned request */
        if (frame.tag > link->asked || frame.tag != link->answered + 1) return ERR_FORMAT;
        if (frame.type == FRAME_ANSWER_DONE || frame.type == FRAME_ANSWER_ERROR) break;
        if (end->err == OK) end->err = question->part ? question->part(question->context, &frame) : ERR_FORMAT;
        if (end->err == ERR_FORMAT) return ERR_FORMAT;
    }
    if (err != OK) return err;
    link->answered++;
    if (frame.type == FRAME_ANSWER_ERROR) return refusal_read(end, frame.body);
    end->done = frame.body;
    if (!question->told || end->err != OK) return OK;
    return schema_read(question->told, question->told_schema, frame.body) == OK ? OK : ERR_FORMAT;
}

enum err link_receive(struct link *link, link_part *part, void *context, int timeout_ms) {
    struct frame frame;
    enum err err = channel_wait(&link->channel, &frame, timeout_ms);
    if (err != OK) return err;
    while (err == OK) {
        err = part(context, &frame);
        if (err == OK) err = channel_wait(&link->channel, &frame, 0);
    }
    return err == ERR_TIMEOUT ? OK : err;
}

/* --- a request and its reply in one call --- */

enum err link_ask(struct link *link, const struct link_question *question, struct link_end *end) {
    int timeout_ms = question->timeout_ms == 0 && link->pool ? link->pool->timeout_ms : question->timeout_ms;
    *end = (struct link_end){0};
    link->answered = link->asked;
    enum err err = link_send(link, question);
    /* the request failed before anything was sent, so the connection is still usable */
    if (err != OK && link->asked == link->answered) {
        end->err = err;
        snprintf(end->why, sizeof end->why, "%s", err == ERR_RANGE ? "a text is too long, or not UTF-8" : err_text(err));
        return OK;
    }
    if (err == OK) err = link_answer(link, question, end, timeout_ms > 0 ? timeout_ms : -1);
    if (err != OK && link->pool) link_pool_break(link->pool, err_text(err));
    return err;
}

enum err link_document(void *context, const struct frame *frame) {
    struct buf *out = context;
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    if (out) buf_put(out, frame->body);
    return out ? buf_result(out) : OK;
}

enum err link_bytes(void *out, const struct frame *frame) {
    struct told_bytes told;
    const bool known = frame->type == FRAME_ANSWER_KEPT || frame->type == FRAME_ANSWER_CARD;
    if (!known || !told_bytes_read(&told, frame->body)) return ERR_FORMAT;
    buf_put(out, told.bytes);
    return buf_result(out);
}

enum err link_page(void *context, const struct frame *frame) {
    const struct link_records *records = context;
    struct cursor in = cursor_of(frame->body);
    enum err err = frame->type == FRAME_ANSWER_PAGE ? OK : ERR_FORMAT;
    while (in.left > 0 && err == OK) {
        struct page_record record;
        err = page_record_next(&record, &in) ? records->visit(records->context, &record) : ERR_FORMAT;
    }
    return err;
}

enum err link_once(const char *dir, const struct link_question *question, struct link_end *end) {
    struct link link = {0};
    *end = (struct link_end){0};
    enum err err = control_connect(&link.channel, dir);
    /* the path is too long for a socket, so no node can be listening there */
    if (err != OK) return err == ERR_TOO_BIG ? ERR_CLOSED : err;
    err = link_ask(&link, question, end);
    end->done = bytes_of(NULL, 0);
    channel_close(&link.channel);
    return err == ERR_CLOSED ? ERR_IO : err; /* we did connect, so do not return ERR_CLOSED, which means that no node is running */
}
