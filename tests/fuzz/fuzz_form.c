/* The form fields of a console request. Any body gives fields that lie inside it, and any bytes come back unchanged from a field
   into which they were encoded. */
#include "gossip/codec/pack.h"
#include "node/apps/console/web/console.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static bool inside(struct bytes part, const struct buf *body) {
    return part.data >= body->data && part.data + part.size <= body->data + body->size;
}

/* The body gets a block of exactly its size, so that the sanitizer sees a read past its end. */
static void body_try(struct bytes input) {
    struct console_ask ask = {0};
    struct buf body = {.data = input.size > 0 ? malloc(input.size) : NULL, .size = input.size};
    assert(body.data || input.size == 0);
    if (body.data) memcpy(body.data, input.data, input.size);
    console_fields_read(&ask, &body);
    assert(ask.field_count <= CONSOLE_FIELDS_MAX);
    for (size_t i = 0; i < ask.field_count; i++) assert(inside(ask.fields[i].name, &body) && inside(ask.fields[i].value, &body));
    assert(pack_utf8_valid(console_text(&ask, "value")));
    assert(console_number(&ask, "limit", 7) == 7 || console_field(&ask, "limit").size > 0);
    free(body.data);
}

static void value_try(struct bytes input) {
    struct console_ask ask = {0};
    struct buf body = {0};
    buf_put_text(&body, "first=&value=");
    for (size_t i = 0; i < input.size; i++) {
        const uint8_t byte = input.data[i];
        if (byte == '%' || byte == '&' || byte == '+' || byte >= 0x80)
            buf_put_format(&body, i % 2 ? "%%%02x" : "%%%02X", byte);
        else
            buf_put_u8(&body, byte == ' ' ? '+' : byte);
    }
    console_fields_read(&ask, &body);
    assert(ask.field_count == 2 && bytes_equal(console_field(&ask, "value"), input));
    buf_free(&body);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    body_try(bytes_of(data, size));
    value_try(bytes_of(data, size));
    return 0;
}
