/* console_pages: the data of the console's pages, as the engine returns it to this user. */
#include "node/apps/console/requests.h"
#include "node/apps/discussions/requests.h"
#include "node/control/requests_users.h"
#include "node/control/requests_node.h"
#include "node/control/requests_objects.h"
#include "node/apps/console/web/console.h"

#include "node/formats/json/document.h"

void console_document(struct console_ask *ask, const struct link_question *question, struct buf *out) {
    SCOPED struct buf told = {0};
    struct link_question asked = *question;
    asked.part = link_document;
    asked.context = &told;
    struct json_out json = json_out_of(out);
    if (console_engine(ask, &asked, NULL, out)) {
        struct pack_reader reader = pack_reader_of(bytes_of_buf(&told));
        if (document_json(&json, &reader) != OK || pack_done(&reader) != OK)
            console_refuse_as(ask, out, MHD_HTTP_INTERNAL_SERVER_ERROR, ERR_FORMAT, "console.answer-unreadable");
    }
}

void console_documents(struct console_ask *ask, const struct link_question *question, struct buf *out) {
    SCOPED struct buf told = {0};
    struct link_question asked = *question;
    asked.part = link_document;
    asked.context = &told;
    struct json_out json = json_out_of(out);
    if (console_engine(ask, &asked, NULL, out)) {
        struct pack_reader reader = pack_reader_of(bytes_of_buf(&told));
        enum err err = OK;
        json_out_array(&json);
        while (err == OK && reader.cursor.left > 0) err = document_json(&json, &reader);
        json_out_array_end(&json);
        if (err != OK) console_refuse_as(ask, out, MHD_HTTP_INTERNAL_SERVER_ERROR, ERR_FORMAT, "console.answer-unreadable");
    }
}

/* Responds with the current user, or with an empty object if nobody is logged in, which is not an error. */
void console_self(struct console_ask *ask, struct buf *out) {
    if (ask->logged_in) console_document(ask, QUESTION(USER, ask_verb, asked_text("self")), out);
    if (ask->logged_in && ask->status != MHD_HTTP_UNAUTHORIZED) return;
    ask->status = 0;
    buf_clear(out);
    buf_put_text(out, "{}");
}

void console_today(struct console_ask *ask, struct buf *out) {
    console_document(ask, QUESTION(TODAY, ask_number, console_number(ask, "hours", 24)), out);
}

/* Responds with the open matters: their rows, followed by one row with their counts. */
void console_matters(struct console_ask *ask, struct buf *out) {
    console_documents(
        ask, QUESTION(MATTER, ask_matters, .kind = console_text(ask, "kind"), .limit = console_number(ask, "limit", 100)), out);
}

/* A page asks this by itself, also while it is hidden, so it does not keep the session alive. */
void console_unread(struct console_ask *ask, struct buf *out) {
    ask->proof.bytes[0] = TOKEN_PROOF_GLANCE;
    console_document(ask, QUESTION(NEWS, ask_verb, asked_text("count")), out);
}

/* Responds with the policy's decision on this object for every pinned agency. */
void console_readers(struct console_ask *ask, struct buf *out) {
    console_document(ask, QUESTION(LOOK, ask_named, asked_text("readers"), console_text(ask, "id")), out);
}

/* Responds with the policy's decision on whether one agency may have an object, and with all facts that went into the decision. */
void console_why(struct console_ask *ask, struct buf *out) {
    console_document(ask, QUESTION(WHY, ask_why, console_text(ask, "id"), console_text(ask, "to")), out);
}

void console_work(struct console_ask *ask, struct buf *out) {
    console_document(ask, QUESTION(OFFICE, ask_verb, asked_text("work")), out);
}

/* Responds with {"peers": the nodes and links of the mesh, "links": why some links are missing}. */
void console_mesh(struct console_ask *ask, struct buf *out) {
    SCOPED struct buf peers = {0}, links = {0};
    console_document(ask, QUESTION(PEERS, ask_nothing), &peers);
    if (ask->status == 0) console_document(ask, QUESTION(LINKS, ask_flag, true), &links);
    if (ask->status != 0) {
        /* one of the two requests to the engine failed: respond with the error that the engine returned for it */
        buf_put(out, links.size > 0 ? bytes_of_buf(&links) : bytes_of_buf(&peers));
    } else {
        buf_put_text(out, "{\"peers\":");
        buf_put(out, bytes_of_buf(&peers));
        buf_put_text(out, ",\"links\":");
        buf_put(out, bytes_of_buf(&links));
        buf_put_text(out, "}");
    }
}

void console_ledger(struct console_ask *ask, struct buf *out) {
    console_document(ask,
                     QUESTION(OFFICE, ask_rows, console_number(ask, "before", 0), console_text(ask, "kind"),
                              console_text(ask, "by"), console_text(ask, "partner"), console_number(ask, "since", 0),
                              console_number(ask, "until", 0), console_text(ask, "value"), console_text(ask, "object")),
                     out);
}
