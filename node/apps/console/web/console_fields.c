/* The form fields of a console request: application/x-www-form-urlencoded. */
#include "node/apps/console/web/console.h"

#include "gossip/codec/pack.h"
#include "node/base/fields.h"

#include <string.h>

struct bytes console_field(const struct console_ask *ask, const char *name) {
    for (size_t i = 0; i < ask->field_count; i++)
        if (bytes_equal_text(ask->fields[i].name, name)) return ask->fields[i].value;
    return bytes_of("", 0);
}

struct bytes console_text(const struct console_ask *ask, const char *name) {
    struct bytes text = console_field(ask, name);
    return pack_utf8_valid(text) ? text : bytes_of("", 0);
}

uint64_t console_number(const struct console_ask *ask, const char *name, uint64_t otherwise) {
    uint64_t number;
    struct bytes text = console_field(ask, name);
    return text.size > 0 && fields_number(&number, text, UINT64_MAX) ? number : otherwise;
}

/* Decodes a form value such as "%C3%A4+b" in place. */
static struct bytes unescape(uint8_t *text, size_t size) {
    size_t to = 0;
    for (size_t i = 0; i < size; i++) {
        uint8_t byte;
        if (text[i] == '%' && i + 2 < size && hex_decode(&byte, 1, bytes_of(text + i + 1, 2))) {
            text[to++] = byte;
            i += 2;
        } else
            text[to++] = text[i] == '+' ? ' ' : text[i];
    }
    return bytes_of(text, to);
}

void console_fields_read(struct console_ask *ask, struct buf *body) {
    for (size_t at = 0; at < body->size && ask->field_count < CONSOLE_FIELDS_MAX;) {
        uint8_t *name = body->data + at;
        const uint8_t *next = memchr(name, '&', body->size - at);
        const size_t size = next ? (size_t)(next - name) : body->size - at;
        const uint8_t *equals = memchr(name, '=', size);
        const size_t name_size = equals ? (size_t)(equals - name) : size, value_at = equals ? name_size + 1 : size;
        ask->fields[ask->field_count++] =
            (struct console_field){unescape(name, name_size), unescape(name + value_at, size - value_at)};
        at += size + 1;
    }
}
