/* For every record with a table of fields: whatever decodes must encode to the same bytes. */
#include "tests/unit/support/schemas.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static alignas(max_align_t) uint8_t record[SCHEMAS_STRUCT_MAX];
    const struct schema *schema = size > 0 ? schema_listed(data[0] % SCHEMAS_COUNT) : NULL;
    struct buf text = {0}, again = {0};
    if (!schema || schema_read(record, schema, bytes_of(data + 1, size - 1)) != OK) return 0;
    assert(schema_write(&text, schema, record) == OK);
    assert(schema->least > 0 || bytes_equal(bytes_of_buf(&text), bytes_of(data + 1, size - 1)));
    assert(schema_read(record, schema, bytes_of_buf(&text)) == OK && schema_write(&again, schema, record) == OK);
    assert(bytes_equal(bytes_of_buf(&text), bytes_of_buf(&again)));
    buf_free(&text);
    buf_free(&again);
    return 0;
}
