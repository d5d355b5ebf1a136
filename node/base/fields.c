#include "node/base/fields.h"

#include <string.h>

#define NUMBER_DIGITS 18

struct bytes fields_split(struct bytes *text, char end) {
    const uint8_t *at = text->size > 0 ? memchr(text->data, end, text->size) : NULL;
    size_t size = at ? (size_t)(at - text->data) : text->size;
    struct bytes part = bytes_of(text->data, size);
    size_t used = at ? size + 1 : size;
    *text = bytes_of(text->data ? text->data + used : NULL, text->size - used);
    return part;
}

bool fields_line(struct bytes *line, struct bytes *text, size_t *number) {
    while (text->size > 0) {
        *line = fields_split(text, '\n');
        ++*number;
        if (line->size > 0 && line->data[0] != '#') return true;
    }
    return false;
}

bool fields_number(uint64_t *out, struct bytes text, uint64_t most) {
    uint64_t value = 0;
    if (text.size == 0 || text.size > NUMBER_DIGITS) return false;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9') return false;
        value = value * 10 + (text.data[i] - '0');
    }
    *out = value;
    return value <= most;
}

bool fields_name_valid(struct bytes name) {
    static const char known[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-";
    if (name.size == 0 || name.size > FIELDS_NAME_BYTES_MAX) return false;
    for (size_t i = 0; i < name.size; i++)
        if (!name.data[i] || !strchr(known, name.data[i])) return false;
    return true;
}

void fields_percent_put(struct buf *out, struct bytes text) {
    for (size_t i = 0; i < text.size; i++) {
        if (fields_name_valid(bytes_of(text.data + i, 1)) || text.data[i] == '~')
            buf_put_u8(out, text.data[i]);
        else
            buf_put_format(out, "%%%02X", text.data[i]);
    }
}
