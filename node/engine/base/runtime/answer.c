#include "node/engine/base/runtime/answer.h"

#include "gossip/codec/pack.h"
#include "node/control/bodies.h"
#include "node/engine/base/runtime/connection.h"
#include "node/store/store.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void server_later(struct client *client, uint64_t tag, client_go_on *go_on) {
    client->later = true;
    client->tag = tag;
    client->go_on = go_on;
}

static enum err error_queue(struct client *client, uint64_t tag, enum err error, const char *text) {
    const struct told_error told = {.err = error, .text = bytes_of_text(text)};
    SCOPED struct buf body = {0};
    enum err err = told_error_write(&body, &told);
    if (err == OK) err = channel_queue(&client->channel, FRAME_ANSWER_ERROR, tag, bytes_of_buf(&body));
    return err;
}

void server_turn_begin(struct client *client, struct store *store) {
    client->reads.store = store;
    client->reads.mark = store_read_mark(store);
}

void server_turn_end(struct client *client) {
    client->reads.missed = server_missed(client);
    client->reads.store = NULL;
}

enum err server_missed(const struct client *client) {
    const struct reply_reads *reads = &client->reads;
    return reads->missed == OK && reads->whole && reads->store ? store_read_since(reads->store, reads->mark) : reads->missed;
}

static enum err incomplete_queue(struct client *client, uint64_t tag, enum err missed) {
    char text[CLIENT_WORDS_BYTES];
    snprintf(text, sizeof text, "the answer is incomplete: part of the store cannot be read (%s); see `comity status`",
             err_text(missed));
    return error_queue(client, tag, missed, text);
}

void server_answer(struct client *client, enum frame_type type, uint64_t tag, struct bytes body) {
    const bool last = type == FRAME_ANSWER_DONE || type == FRAME_ANSWER_ERROR;
    const enum err missed = last ? server_missed(client) : OK;
    const bool acknowledges = type == FRAME_ANSWER_DONE && client->reads.changes && client->reads.store;
    const enum err unstored = acknowledges ? store_durable(client->reads.store) : OK;
    if (last) client->reads = (struct reply_reads){0};
    if (last && tag == client->tag) {
        client->later = false;
        client->go_on = NULL;
    }
    enum err err;
    if (missed != OK) {
        err = incomplete_queue(client, tag, missed);
    } else if (unstored != OK) {
        err = error_queue(client, tag, unstored,
                          "the disk refused a write, so the change may be lost: repeat it when the node runs again");
    } else if (body.size > FRAME_BODY_BYTES_MAX) {
        /* Such as a frame that repeats a client's longest text. The request runs to its end, and the client passes over the
           rest. */
        err = error_queue(client, tag, ERR_TOO_BIG, "the answer is too long: shorten the request, or ask for less");
    } else {
        err = channel_queue(&client->channel, type, tag, body);
    }
    if (err != OK) client->closing = true;
}

enum err server_counts(struct client *client, uint64_t tag, const uint64_t *counts, uint32_t count) {
    SCOPED struct buf body = {0};
    pack_write_array(&body, count);
    for (uint32_t i = 0; i < count; i++) pack_write_uint(&body, counts[i]);
    server_answer(client, FRAME_ANSWER_DONE, tag, bytes_of_buf(&body));
    return OK;
}

void server_record(struct client *client, enum frame_type type, uint64_t tag, const struct schema *schema, const void *record) {
    SCOPED struct buf body = {0};
    if (schema_write(&body, schema, record) == OK)
        server_answer(client, type, tag, bytes_of_buf(&body));
    else
        client->closing = true; /* out of memory, or an internal error: do not leave the client waiting */
}

enum err server_bytes(struct client *client, enum frame_type type, uint64_t tag, struct bytes bytes) {
    server_record(client, type, tag, told_bytes_schema(), &(struct told_bytes){bytes});
    return server_counts(client, tag, NULL, 0);
}

enum err server_document(struct client *client, uint64_t tag, struct buf *document) {
    if (document->failed) {
        server_error(client, tag, ERR_MEMORY, "%s", err_text(ERR_MEMORY));
    } else {
        server_answer(client, FRAME_ANSWER_DOCUMENT, tag, bytes_of_buf(document));
        (void)server_counts(client, tag, NULL, 0);
    }
    buf_free(document);
    return OK;
}

void server_error(struct client *client, uint64_t tag, enum err err, const char *format, ...) {
    char text[CLIENT_WORDS_BYTES];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    pack_utf8_mend(text); /* user text may have been truncated in the middle of a character */
    server_record(client, FRAME_ANSWER_ERROR, tag, told_error_schema(),
                  &(struct told_error){.err = err, .text = bytes_of_text(text)});
}

void server_refusal(struct client *client, const char *id, const struct document_key *values) {
    refusal_make(&client->refusal, id, values);
    refusal_words(client->words, &client->refusal, REFUSAL_FOR_SHELL);
}

enum err server_refuse_with(struct client *client, enum err err, const struct refusal *refusal) {
    client->refusal = *refusal;
    refusal_words(client->words, refusal, REFUSAL_FOR_SHELL);
    return err;
}

void server_end(struct client *client, uint64_t tag, enum err err) {
    const struct refusal *refusal = &client->refusal;
    if (err != OK && client->words[0] && refusal->row) {
        const struct told_error told = {err, bytes_of_text(client->words), bytes_of_text(refusal->row->id),
                                        refusal_values(refusal)};
        server_record(client, FRAME_ANSWER_ERROR, tag, told_error_schema(), &told);
    } else if (err != OK) {
        server_error(client, tag, err, "%s", client->words[0] ? client->words : err_text(err));
    }
    client->words[0] = '\0'; /* clear the stored error message, even if it was set by a refusal that did not end the request */
}
