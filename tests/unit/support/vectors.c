#include "tests/unit/support/vectors.h"

#include <assert.h>

struct buf vectors;
static size_t count;

void vector_begin(const char *section, const char *name) {
    buf_put_format(&vectors, "%s {\"section\": \"%s\", \"name\": \"%s\"", count++ ? ",\n" : "", section, name);
}

static void digits_put(const uint8_t *data, size_t size) {
    char digits[3];
    buf_put_text(&vectors, "\"");
    for (size_t i = 0; i < size; i++) {
        hex_encode(digits, bytes_of(data + i, 1));
        buf_put_text(&vectors, digits);
    }
    buf_put_text(&vectors, "\"");
}

void vector_hex(const char *key, const void *data, size_t size) {
    buf_put_format(&vectors, ", \"%s\": ", key);
    digits_put(data, size);
}

void vector_bytes(const char *key, const struct buf *value) { vector_hex(key, value->data, value->size); }

void vector_hexes(const char *key, const void *data, size_t size, size_t number) {
    buf_put_format(&vectors, ", \"%s\": [", key);
    for (size_t i = 0; i < number; i++) {
        if (i) buf_put_text(&vectors, ", ");
        digits_put((const uint8_t *)data + i * size, size);
    }
    buf_put_text(&vectors, "]");
}

void vector_text(const char *key, const char *value) { buf_put_format(&vectors, ", \"%s\": \"%s\"", key, value); }
void vector_number(const char *key, uint64_t value) { buf_put_format(&vectors, ", \"%s\": %llu", key, (unsigned long long)value); }
void vector_json(const char *key, const char *value) { buf_put_format(&vectors, ", \"%s\": %s", key, value); }
void vector_end(void) { buf_put_text(&vectors, "}"); }

void vector_refused(enum err err) {
    assert(err != OK);
    vector_text("error", err_name(err));
    vector_end();
}
