#include "crypto/layout.h"

uint64_t layout_number(const void *member, size_t size) {
    uint16_t two;
    uint32_t four;
    uint64_t eight;
    switch (size) {
    case 1: return *(const uint8_t *)member;
    case 2: memcpy(&two, member, size); return two;
    case 4: memcpy(&four, member, size); return four;
    default: memcpy(&eight, member, sizeof eight); return eight;
    }
}

void layout_number_set(void *member, size_t size, uint64_t value) {
    const uint16_t two = (uint16_t)value;
    const uint32_t four = (uint32_t)value;
    switch (size) {
    case 1: *(uint8_t *)member = (uint8_t)value; break;
    case 2: memcpy(member, &two, size); break;
    case 4: memcpy(member, &four, size); break;
    default: memcpy(member, &value, sizeof value);
    }
}

void layout_number_write(struct buf *out, size_t width, uint64_t value) {
    uint8_t bytes[8];
    put_be64(bytes, value);
    buf_put_raw(out, bytes + sizeof bytes - width, width);
}

uint64_t layout_number_read(struct cursor *in, size_t width) {
    const struct bytes bytes = cursor_take(in, width);
    uint64_t value = 0;
    for (size_t i = 0; i < bytes.size; i++) value = value << 8 | bytes.data[i];
    return value;
}

void layout_write(struct buf *out, const struct layout *layout, const void *record) {
    for (const struct layout_field *field = layout->fields; field < layout->fields + layout->count; field++) {
        const uint8_t *member = (const uint8_t *)record + field->at;
        if (field->width == 0)
            buf_put_raw(out, member, field->size);
        else
            layout_number_write(out, field->width, field->size > 0 ? layout_number(member, field->size) : field->is);
    }
}

void layout_put(uint8_t *out, const struct layout *layout, const void *record) {
    layout_write(&(struct buf){.data = out, .capacity = SIZE_MAX}, layout, record);
}

enum err layout_read(void *record, const struct layout *layout, struct cursor *in) {
    enum err error = OK;
    for (const struct layout_field *field = layout->fields; field < layout->fields + layout->count; field++) {
        uint8_t *member = (uint8_t *)record + field->at;
        const uint64_t number = layout_number_read(in, field->width);
        if (field->width == 0)
            cursor_copy(in, member, field->size);
        else if (field->size > 0)
            layout_number_set(member, field->size, number);
        else if (error == OK && number != field->is)
            error = field->otherwise;
    }
    return in->failed ? ERR_TRUNCATED : error;
}
