#include "node/apps/console/web/console_act.h"

#include "node/base/clock.h"
#include "node/control/readers/evidence_file.h"
#include "node/web/request_json.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"

#include <sodium.h>

bool console_link_ask(struct console_ask *ask, struct link *link, const struct link_question *question, struct link_end *end,
                      struct buf *out) {
    enum err err = link_ask(link, question, end) == OK ? end->err : ERR_CLOSED;
    if (err != OK) console_refused(ask, out, err, end);
    return err == OK;
}

void console_link_give(struct console_ask *ask, struct link *link, struct buf *out) {
    link_pool_give(link);
    if (ask->status == MHD_HTTP_FORBIDDEN) console_session_check(ask, out);
}

bool console_reasoned_ask(struct console_ask *ask, struct link *link, const struct link_question *question, struct link_end *end,
                          struct buf *out) {
    const struct bytes reason = console_text(ask, "reason");
    if (reason.size > 0 && !console_link_ask(ask, link, QUESTION(EVIDENCE, ask_named, asked_text("reason"), reason), end, out))
        return false;
    return console_link_ask(ask, link, question, end, out);
}

bool console_content(struct buf *out, struct bytes text) {
    const size_t room = text.size / 4 * 3 + 3;
    return buf_reserve(out, room) && sodium_base642bin(out->data, room, (const char *)text.data, text.size, NULL, &out->size, NULL,
                                                       sodium_base64_VARIANT_URLSAFE_NO_PADDING) == 0;
}

/* --- any request --- */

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
    if (err != OK) console_refuse_as(ask, out, MHD_HTTP_INTERNAL_SERVER_ERROR, err, "console.answer-lost");
}

/* These requests have routes of their own, which fill in the browser's address, check the passphrase's length, and keep the new
   session's secret from the page's scripts. */
static bool sets_credentials(struct bytes request) {
    return bytes_equal_text(request, "factor enrol") || bytes_equal_text(request, "own passphrase");
}

void console_do(struct console_ask *ask, struct buf *out) {
    struct request_json made;
    SCOPED struct buf documents = {0};
    struct link_end end;
    if (sets_credentials(console_field(ask, "request"))) {
        console_refuse_as(ask, out, MHD_HTTP_NOT_FOUND, ERR_NOT_FOUND, "console.credentials");
        return;
    }
    enum err err = request_json_read(&made, console_field(ask, "request"), console_field(ask, "body"));
    if (err != OK) {
        console_refuse(ask, out, MHD_HTTP_BAD_REQUEST, err, made.problem);
        buf_free(&made.body);
        return;
    }
    const struct link_question question = {.type = made.type, .body = &made.body, .part = part_keep, .context = &documents};
    struct link *link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
    if (console_reasoned_ask(ask, link, &question, &end, out)) reply_put(ask, out, bytes_of_buf(&documents), end.done);
    console_link_give(ask, link, out);
    buf_free(&made.body);
}

/* --- evidence --- */

#define EVIDENCE_BYTES_MAX (24u << 20) /* of the versions, and again of the content of files */

/* A version that cannot be read fails this export, and not the shared connection. */
static enum err version_take(void *file, const struct frame *frame) {
    return evidence_file_take(file, frame) == OK ? OK : ERR_CORRUPT;
}

static void evidence_put(struct console_ask *ask, struct evidence_file *file, struct bytes id, struct buf *out) {
    const struct web_settings *settings = &ask->web->settings;
    struct json_out json = json_out_of(out);
    SCOPED struct buf text = {0};
    if (file->count == 0) {
        console_refuse_as(ask, out, MHD_HTTP_NOT_FOUND, ERR_NOT_FOUND, "why.unknown");
        return;
    }
    evidence_file_write(&text, file, id, settings->agency_name, settings->agency_id, clock_wall_ms());
    json_out_map(&json, KEY("file", bytes_of_buf(&text)), KEY("versions", file->count), KEY("unproved", file->unproved),
                 KEY("objects", file->whole.objects), KEY("missing", file->whole.missing),
                 KEY("cut", (bool)(file->whole.after != 0)));
    out->failed |= text.failed;
}

/* Ends early, with `whole.after` set, if the content of files would make the export too large for a browser. */
static bool steps_ask(struct console_ask *ask, struct link *link, struct ask_whole *asked, struct evidence_file *file,
                      struct buf *out) {
    struct link_end end;
    do {
        asked->after = file->whole.after;
        if (!console_reasoned_ask(ask, link, QUESTION_OF(WHOLE, ask_whole, asked, .part = version_take, .context = file), &end,
                                  out))
            return false;
        const bool large = file->versions.size > EVIDENCE_BYTES_MAX;
        if (large || !evidence_file_step(file, end.done)) {
            console_refuse_as(ask, out, MHD_HTTP_CONFLICT, large ? ERR_TOO_BIG : ERR_EXISTS,
                              large ? "evidence.too-large" : "evidence.changed");
            return false;
        }
    } while (file->whole.after != 0 && file->parts.size <= EVIDENCE_BYTES_MAX);
    if (file->whole.after == 0) return true;
    buf_clear(&file->parts);
    file->parts_open = false;
    return true;
}

void console_evidence(struct console_ask *ask, struct buf *out) {
    struct ask_whole asked = {.verb = asked_text("export"), .id = console_text(ask, "id"), .other = console_text(ask, "author")};
    struct evidence_file file;
    if (evidence_file_init(&file) != OK) {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
        return;
    }
    struct link *link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
    if (steps_ask(ask, link, &asked, &file, out)) evidence_put(ask, &file, asked.id, out);
    console_link_give(ask, link, out);
    evidence_file_free(&file);
}
