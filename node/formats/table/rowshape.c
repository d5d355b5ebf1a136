#include "node/formats/table/rowshape.h"

#include "node/formats/values/address.h"

const char *rowshape_fault(enum csvrow_fault fault) {
    switch (fault) {
    case CSVROW_TOO_LONG: return "the row is longer than 65536 bytes (is a quote left open?)";
    case CSVROW_TOO_MANY: return "the row has more than 256 fields";
    case CSVROW_BEHIND_QUOTE: return "text follows a closing quote; write a quote inside a field twice";
    case CSVROW_OPEN_QUOTE: return "a quote is opened and not closed; write a quote inside a field twice";
    case CSVROW_GOOD: break;
    }
    return NULL;
}

size_t rowshape_count(const struct csvrow *row, size_t columns) {
    size_t count = row->field_count;
    while (count > columns && csvrow_field(row, count - 1).size == 0) count--;
    return count;
}

struct bytes rowshape_alone(const struct csvrow *row) {
    struct bytes alone = {0};
    for (size_t i = 0; row->fault == CSVROW_GOOD && i < row->field_count; i++) {
        if (csvrow_field(row, i).size > 0 && alone.size > 0) return bytes_of(NULL, 0);
        if (csvrow_field(row, i).size > 0) alone = csvrow_field(row, i);
    }
    return alone;
}

enum err rowshape_mend(struct csvrow *row, struct buf *line) {
    buf_clear(line);
    buf_put(line, row->text);
    if (line->failed) return ERR_MEMORY;
    for (size_t i = 0; i + 1 < line->size; i++) {
        if (line->data[i] != '\\') continue;
        if (line->data[i + 1] == '"') line->data[i] = '"';
        i++;
    }
    if (memcmp(line->data, row->text.data, line->size) != 0) (void)csvrow_read(row, bytes_of_buf(line), true);
    return OK;
}

bool rowshape_has_address(struct csvrow *row, struct bytes line) {
    uint8_t address[ADDRESS_IPV6_BYTES];
    (void)csvrow_read(row, line, true);
    for (size_t i = 0; i < row->field_count; i++)
        if (address_ipv4(address, csvrow_field(row, i)) || address_ipv6(address, csvrow_field(row, i))) return true;
    return false;
}
