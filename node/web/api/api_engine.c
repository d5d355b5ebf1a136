/* api_engine: a call's requests to the engine, as its token. */
#include "node/web/api/api_call.h"

#include "node/client/freed.h"
#include "node/web/request_json.h"
#include "node/formats/json/document.h"

#include <string.h>
#include <strings.h>

static bool linked_ask(struct api_call *call, struct link *link, const struct link_question *question) {
    struct link_end end = {0};
    const enum err err = link_ask(link, question, &end);
    if (err != OK) end.err = ERR_CLOSED;
    buf_clear(&call->done);
    buf_put(&call->done, end.done);
    return end.err == OK || api_failed(call, &end);
}

/* HTTP libraries send a header's text as UTF-8 or as Latin-1, and some take only ASCII. For those there is RFC 8187. */
static struct bytes header_text(struct buf *out, const char *header) {
    static const char mark[] = "UTF-8''";
    const bool encoded = strncasecmp(header, mark, strlen(mark)) == 0, latin = !encoded && !pack_utf8_valid(bytes_of_text(header));
    for (const char *at = header + (encoded ? strlen(mark) : 0); *at; at++) {
        uint8_t byte = (uint8_t)*at;
        if (encoded && byte == '%') {
            if (!at[1] || !at[2] || !hex_decode(&byte, 1, bytes_of(at + 1, 2)) || byte < ' ') return bytes_of(NULL, 0);
            at += 2;
        }
        if (latin && byte >= 0x80) buf_put_u8(out, (uint8_t)(0xc0 | byte >> 6));
        buf_put_u8(out, latin && byte >= 0x80 ? byte & 0xbf : byte);
    }
    return !out->failed && pack_utf8_valid(bytes_of_buf(out)) ? bytes_of_buf(out) : bytes_of(NULL, 0);
}

/* A reason holds for the next request on its connection. */
bool api_ask(struct api_call *call, const struct link_question *question) {
    const char *header = call->operation->reasoned ? web_header(call->request, "Comity-Reason") : NULL;
    struct buf text = {0};
    const struct bytes reason = header_text(&text, header ? header : "");
    if (header && (reason.size == 0 || reason.size > API_REASON_BYTES_MAX)) {
        buf_free(&text);
        return api_refuse(call, MHD_HTTP_BAD_REQUEST, "api.header-invalid", WITH(header, "Comity-Reason"),
                          WITH(bytes, API_REASON_BYTES_MAX));
    }
    struct link *link = link_pool_take(&call->request->web->links, bytes_of(call->proof.bytes, sizeof call->proof.bytes));
    const bool good = (!header || linked_ask(call, link, QUESTION(EVIDENCE, ask_named, asked_text("reason"), reason))) &&
                      linked_ask(call, link, question);
    link_pool_give(link);
    buf_free(&text);
    return good;
}

struct documents {
    struct buf *last;
    struct json_out *all;
};

/* ERR_FORMAT would end the connection, which all tokens share. */
static enum err document_take(void *context, const struct frame *frame) {
    const struct documents *documents = context;
    struct pack_reader reader = pack_reader_of(frame->body);
    if (frame->type != FRAME_ANSWER_DOCUMENT) return OK;
    buf_clear(documents->last);
    buf_put(documents->last, frame->body);
    return document_json(documents->all, &reader) == OK ? OK : ERR_INTERNAL;
}

bool api_ask_documents(struct api_call *call, const struct link_question *question, struct json_out *told) {
    struct link_question asked = *question;
    asked.part = document_take;
    asked.context = &(struct documents){&call->document, told};
    return api_ask(call, &asked);
}

bool api_ask_row_parts(struct api_call *call, link_part *part, void *context) {
    const struct api_operation *operation = call->operation;
    struct request_json made = {0};
    SCOPED struct buf members = {0};
    struct json_out json = json_out_of(&members);
    json_out_object(&json);
    api_input_members(call, &json);
    bool good = !operation->more || operation->more(call, &json);
    json_out_object_end(&json);
    const enum err err = good ? request_json_read(&made, bytes_of_text(operation->request), bytes_of_buf(&members)) : OK;
    if (err != OK) good = api_failed(call, &(struct link_end){.err = err, .why = "the members of this input do not go together"});
    good = good && api_ask(call, &(struct link_question){.type = made.type, .body = &made.body, .part = part, .context = context});
    buf_free(&made.body);
    return good;
}

bool api_ask_row(struct api_call *call, struct json_out *told) {
    return api_ask_row_parts(call, document_take, &(struct documents){&call->document, told});
}

static void act(struct api_call *call) {
    SCOPED struct buf told = {0}, freed = {0};
    struct json_out json = json_out_of(&told);
    freed_listen(&freed);
    if (call->operation->make)
        call->operation->make(call);
    else if (api_ask_row(call, &json))
        api_answer(call, bytes_of_buf(&told));
    freed_listen(NULL);
}

void api_run(struct api_call *call) {
    const char *key = call->operation->writes ? web_header(call->request, "Idempotency-Key") : NULL;
    if (key)
        api_once(call, key, act);
    else
        act(call);
}
