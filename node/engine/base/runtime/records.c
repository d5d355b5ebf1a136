#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"

#include <stdlib.h>
#include <string.h>

#define META_DIGITS_MIN 8

static struct records_row *row_new(struct records *records) {
    struct records_row *grown = array_room(records->rows, records->count, &records->capacity, sizeof *grown);
    if (!grown) return NULL;
    records->rows = grown;
    struct records_row *row = &records->rows[records->count++];
    *row = (struct records_row){0};
    return row;
}

static enum err row_load(void *context, const struct stored_row *stored) {
    const struct bytes value = stored->value;
    struct records *records = context;
    struct records_row *row = value.size < AGENCY_ID_BYTES ? NULL : row_new(records);
    if (!row) return value.size < AGENCY_ID_BYTES ? ERR_CORRUPT : ERR_MEMORY;
    row->number = stored->numbers[0];
    memcpy(row->agency_id, value.data, AGENCY_ID_BYTES);
    buf_put_raw(&row->value, value.data + AGENCY_ID_BYTES, value.size - AGENCY_ID_BYTES);
    if (row->number >= records->next) records->next = row->number + 1;
    return buf_result(&row->value);
}

enum err records_load(struct records *records, struct store *store, const struct row_kind *kind,
                      const uint8_t own_id[static AGENCY_ID_BYTES]) {
    records->kind = kind;
    records->next = 1;
    if (records->max == 0) records->max = RECORDS_MAX, records->each_max = RECORDS_EACH_MAX;
    memcpy(records->own_id, own_id, AGENCY_ID_BYTES);
    return rows_load(store, ROW_RANGE_AS(kind), row_load, records);
}

void records_free(struct records *records) {
    for (size_t i = 0; i < records->count; i++) buf_free(&records->rows[i].value);
    free(records->rows);
    records->rows = NULL;
    records->count = records->capacity = 0;
}

static enum err row_write(struct records *records, struct store_batch *batch, const struct records_row *row) {
    struct buf value = {0};
    buf_put_raw(&value, row->agency_id, AGENCY_ID_BYTES);
    buf_put(&value, bytes_of_buf(&row->value));
    enum err err = buf_result(&value);
    if (err == OK) rows_put(batch, ROW_KEY_AS(records->kind, row->number), bytes_of_buf(&value));
    records->writes++;
    buf_free(&value);
    return err;
}

static bool room_for(const struct records *records, const uint8_t *agency_id) {
    size_t held = 0;
    if (records->count >= records->max) return false;
    if (memcmp(agency_id, records->own_id, AGENCY_ID_BYTES) == 0) return true;
    for (size_t i = 0; i < records->count; i++) held += memcmp(records->rows[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0;
    return held < records->each_max;
}

enum err records_add(struct records *records, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                     struct bytes value) {
    if (!room_for(records, agency_id)) return ERR_FULL;
    struct records_row *row = row_new(records);
    if (!row) return ERR_MEMORY;
    row->number = records->next++;
    memcpy(row->agency_id, agency_id, AGENCY_ID_BYTES);
    buf_put(&row->value, value);
    enum err err = buf_result(&row->value);
    if (err == OK) err = row_write(records, batch, row);
    if (err != OK) {
        buf_free(&row->value);
        records->count--;
    }
    return err;
}

enum err records_change(struct records *records, struct store_batch *batch, size_t index, struct bytes value) {
    struct records_row *row = &records->rows[index];
    struct buf changed = {0};
    buf_put(&changed, value); /* copied first: `value` may be a view into the old value */
    enum err err = buf_result(&changed);
    if (err != OK) return err;
    buf_free(&row->value);
    row->value = changed;
    return row_write(records, batch, row);
}

void records_drop(struct records *records, struct store_batch *batch, size_t index) {
    rows_drop(batch, ROW_KEY_AS(records->kind, records->rows[index].number));
    buf_free(&records->rows[index].value);
    memmove(&records->rows[index], &records->rows[index + 1], (records->count - index - 1) * sizeof *records->rows);
    records->count--;
}

void records_sweep(struct records *records, struct store_batch *batch) {
    size_t kept = 0;
    for (size_t i = 0; i < records->count; i++) {
        struct records_row *row = &records->rows[i];
        if (row->gone) {
            rows_drop(batch, ROW_KEY_AS(records->kind, row->number));
            buf_free(&row->value);
        } else {
            records->rows[kept++] = *row;
        }
    }
    records->count = kept;
}

bool records_make_room(struct records *records, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                       records_may_go *may_go, const void *context) {
    for (size_t i = 0; i < records->count; i++) {
        if (memcmp(records->rows[i].agency_id, agency_id, AGENCY_ID_BYTES) != 0 || !may_go(context, records_at(records, i)))
            continue;
        records_drop(records, batch, i);
        return true;
    }
    return false;
}

enum err records_keep(struct records *records, struct store_batch *batch, size_t index, const struct schema *schema,
                      const void *record, const struct records_cause *cause) {
    struct buf value = {0};
    enum err err = schema_write(&value, schema, record);
    if (err == OK && index != SIZE_MAX) {
        err = records_change(records, batch, index, bytes_of_buf(&value));
    } else if (err == OK) {
        err = records_add(records, batch, cause->agency_id, bytes_of_buf(&value));
        if (err == ERR_FULL && cause->may_go && records_make_room(records, batch, cause->agency_id, cause->may_go, cause->context))
            err = records_add(records, batch, cause->agency_id, bytes_of_buf(&value));
    }
    buf_free(&value);
    return err;
}

bool meta_id_begins(const uint8_t id[static HASH_BYTES], struct bytes digits) {
    char hex[2 * HASH_BYTES + 1];
    hex_encode(hex, bytes_of(id, HASH_BYTES));
    return digits.size >= META_DIGITS_MIN && digits.size <= 2 * HASH_BYTES && memcmp(hex, digits.data, digits.size) == 0;
}

bool statement_is(struct bytes type) {
    size_t size = sizeof STATEMENT_PREFIX - 1;
    return type.size > size && memcmp(type.data, STATEMENT_PREFIX, size) == 0;
}
