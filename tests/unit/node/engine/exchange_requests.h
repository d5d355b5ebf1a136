/* exchange_requests: the control requests with which test_exchange.c drives its agencies. */
#ifndef TESTS_EXCHANGE_REQUESTS_H
#define TESTS_EXCHANGE_REQUESTS_H

#include "tests/unit/support/fixture_agencies.h"

#include "gossip/statements/permit.h"
#include "node/control/answer.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/formats/json/document.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/holdings/objects/object.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define A 0
#define B 1
#define C 2

static void text_put(struct buf *out, const char *text) {
    if (text)
        pack_write_str(out, bytes_of_text(text));
    else
        pack_write_nil(out);
}

static enum err asked(size_t which, enum frame_type type, struct buf *body, struct bytes *answer) {
    enum err err = fixture_ask(which, type, body, answer);
    buf_free(body);
    return err;
}

static struct bytes listed(size_t which, enum frame_type type) {
    struct buf body = {0};
    struct bytes answer;
    pack_write_array(&body, 1);
    pack_write_uint(&body, type == FRAME_ASK_REQUEST ? 2 : 4);
    assert_int_equal(asked(which, type, &body, &answer), OK);
    return answer;
}

static void state_add(void *context, struct bytes row) {
    struct buf *out = context;
    buf_put_format(out, "%s%.*s", out->size ? " " : "", (int)document_string(row, "state").size,
                   (const char *)document_string(row, "state").data);
}

/* Lists the agency's requests or permissions, and returns their states separated by spaces, such as "sent answered". */
static const char *states(size_t which, enum frame_type type) {
    static char text[1024];
    struct buf out = {0};
    document_each(listed(which, type), type == FRAME_ASK_REQUEST ? "requests" : "permissions", state_add, &out);
    snprintf(text, sizeof text, "%.*s", (int)out.size, (const char *)out.data);
    buf_free(&out);
    return text;
}

/* --- requests for information --- */

static const char *request_send(size_t from, const char *to, uint64_t in_ms) {
    static char id[2 * INQUIRY_ID_BYTES + 1];
    struct buf body = {0};
    struct bytes answer;
    pack_write_array(&body, 10);
    pack_write_uint(&body, 1);
    text_put(&body, to);
    pack_write_uint(&body, 2);
    pack_write_uint(&body, INQUIRY_URGENT);
    pack_write_uint(&body, fixture_wall_ms + in_ms);
    pack_write_uint(&body, INQUIRY_ABOUT_VALUE);
    text_put(&body, "198.51.100.7");
    text_put(&body, "Art. 4");
    text_put(&body, "case 7");
    text_put(&body, "Whose is it?");
    assert_int_equal(asked(from, FRAME_ASK_REQUEST, &body, &answer), OK);
    assert_true(bytes_equal_text(document_string(answer, "state"), "draft"));
    snprintf(id, sizeof id, "%.*s", (int)document_string(answer, "id").size, (const char *)document_string(answer, "id").data);
    return id;
}

static enum err request_tell_of(size_t from, const char *id, enum inquiry_state state, const char *reason, const char *object) {
    struct buf body = {0};
    struct bytes answer;
    pack_write_array(&body, 5);
    pack_write_uint(&body, 4);
    text_put(&body, id);
    pack_write_uint(&body, state);
    text_put(&body, reason);
    pack_write_array(&body, 1);
    text_put(&body, object);
    return asked(from, FRAME_ASK_REQUEST, &body, &answer);
}

static enum err request_tell(size_t from, const char *id, enum inquiry_state state, const char *reason) {
    return request_tell_of(from, id, state, reason, "indicator--1");
}

#endif
